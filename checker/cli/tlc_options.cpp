#include "checker/cli/tlc_options.h"

#include <map>
#include <set>
#include <string_view>

namespace kelpie::cli {

namespace {

// TLC's random behaviors go on until somebody stops them.
constexpr const char* kBehaviorsUnlessSaid = "10000";

void Translate(const tlc::Option& option, TlcOptions& options) {
  static const std::map<std::string_view, const char*> kRenamed = {
      {"-config", "--config"},      {"-workers", "--workers"},   {"-depth", "--depth"},         {"-seed", "--seed"},
      {"-maxSetSize", "--max-set"}, {"-continue", "--continue"}, {"-difftrace", "--difftrace"}, {"-help", "--help"}};
  static const std::set<std::string_view> kReadFromLine = {"-DTLA-Library", "-dumpTrace", "-loadTrace",
                                                           "-checkpoint",   "-recover",   "-simulate num",
                                                           "-simulate file", "-explain"};
  const std::string& name = option.name;
  std::vector<std::string>& out = options.arguments;
  if (const auto renamed = kRenamed.find(name); renamed != kRenamed.end()) {
    out.emplace_back(renamed->second);
    out.insert(out.end(), option.values.begin(), option.values.end());
  } else if (name == "-deadlock") {
    out.insert(out.end(), {"--deadlock", "off"});
  } else if (name == "-simulate" || name == "-generate") {
    const std::string count = options.line.Value("-simulate num");
    out.insert(out.end(), {"-" + name, count.empty() ? kBehaviorsUnlessSaid : count});
  } else if (name == "-coverage") {
    out.emplace_back("--coverage");
  } else if (name == "-dump" && option.values.size() > 1) {
    const std::string& file = option.values.back();
    out.insert(out.end(), {"--dump-graph", "dot", "--out", file.ends_with(".dot") ? file : file + ".dot"});  // as TLC
  } else if (option.support == tlc::Support::kRejected) {
    options.line.error = name + " is not supported";
  } else if (name == "-dump" || name == "-inv" || name == "-invlevel" || name == "-postCondition") {
    options.line.error = name + " is not supported by explore; use kelpie tlc";
  } else if (!kReadFromLine.contains(name) && !tlc::IsUserProperty(name) &&
             !(name == "-metadir" && (options.line.Has("-checkpoint") || options.line.dumps_to_run_folder))) {
    options.ignored.push_back(name);
  }
}

}  // namespace

TlcOptions TlcOptions::From(const std::vector<std::string>& given) {
  TlcOptions options{.arguments = {}, .ignored = {}, .line = tlc::SplitCommandLine(given)};
  options.arguments = options.line.rest;
  for (const tlc::Option& option : options.line.options) Translate(option, options);
  return options;
}

}  // namespace kelpie::cli
