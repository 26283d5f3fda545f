#include "checker/load/spec_choice.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "checker/load/shared_specs.h"
#include "checker/load/spec_loading.h"
#include "trace/file/run.h"
#include "trace/order/merged_trace.h"
#include "trace/value/text.h"

namespace kelpie::load {

namespace fs = std::filesystem;

namespace {

// Names of the specs that claims mention, for traces whose header does not list them.
trace::Result<std::set<std::string>> NamedSpecs(const std::string& path, const trace::order::MergeOptions& reading) {
  auto trace = trace::order::MergedTrace::Open({path}, reading);
  if (!trace.ok()) return trace.TakeError();
  std::set<std::string> names;
  while (true) {
    auto next = trace->Next();
    if (!next.ok()) return next.TakeError();
    if (!next->has_value()) return names;
    for (const trace::Claim& claim : (**next).event.claims) {
      if (!claim.spec.empty()) names.insert(claim.spec);
    }
  }
}

std::string WithoutInstance(const std::string& name) { return name.substr(0, name.find('@')); }

bool IsInHeader(const std::string& module, const trace::Header& header) {
  return std::ranges::any_of(header.specs, [&](const auto& spec) { return WithoutInstance(spec.name) == module; });
}

// Adds the file itself, unless the header names a specification beside it that has taken its place in such traces.
void AddFileOrSuccessor(const std::string& file, const trace::Header& header, SpecChoice& choice) {
  const std::string name = fs::path(file).stem().string();
  const bool is_named = IsInHeader(name, header);
  for (const auto& spec : header.specs) {
    if (is_named || spec.name.find('/') != std::string::npos) continue;
    const std::string model = "\n" + ReadBytes(fs::path(file).replace_filename(spec.name + ".trace.cfg")).value_or("");
    for (const char* const line_end : {"\n", "\r\n"}) {
      if (model.find("\n\\* REPLACES " + name + line_end) == std::string::npos) continue;
      choice.replaced[name] = fs::path(file).replace_filename(spec.name + ".tla").string();
      return choice.files.push_back(choice.replaced[name]);
    }
  }
  choice.files.push_back(file);
}

// Null after an error, which a check against the file reports.
std::shared_ptr<const resolve::ResolvedSpec> LoadQuietly(const fs::path& file, tla::SourceMap& sources) {
  tla::Diagnostics diagnostics;
  return LoadSharedSpec(file.string(), {}, sources, diagnostics);
}

// Whether the specification has `ASSUME S` or `ASSUME ~S`, and the header gives the switch S the other value.
bool AssumesOtherSwitch(const resolve::ResolvedSpec& spec, const resolve::ModelOptions& header) {
  return std::ranges::any_of(spec.assumptions, [&](const auto& assumption) {
    const resolve::Expr& whole = spec.expr(assumption.body);
    const bool is_negated = whole.kind == resolve::ExprKind::kBuiltin && whole.builtin == resolve::Builtin::kNot;
    const resolve::Expr& name = is_negated ? spec.expr(whole.operands[0]) : whole;
    if (name.kind != resolve::ExprKind::kApply || !resolve::IsSwitch(spec, name.definition)) return false;
    const auto value = header.switches.find(spec.definition(name.definition).name);
    return value != header.switches.end() && value->second == is_negated;
  });
}

// A file is checked once for each instance of the nearest module that the header names.
std::vector<std::string> WithInstances(const std::vector<std::string>& files, const trace::Header& header,
                                       tla::SourceMap& sources) {
  std::multimap<std::string, std::string> suffixes;
  for (const auto& spec : header.specs)
    suffixes.emplace(WithoutInstance(spec.name), spec.name.substr(WithoutInstance(spec.name).size()));
  if (std::ranges::all_of(suffixes, [](const auto& one) { return one.second.empty(); })) return files;
  std::vector<std::string> targets;
  for (const std::string& file : files) {
    std::vector<std::string> modules = {fs::path(file).stem().string()};
    const auto spec = suffixes.contains(modules.front()) ? nullptr : LoadQuietly(file, sources);
    if (spec) modules = spec->ImportClosure(spec->name);
    const auto named = std::ranges::find_if(modules, [&](const std::string& name) { return suffixes.contains(name); });
    if (named == modules.end() || !SplitTarget(file).second.empty()) {
      targets.push_back(file);
      continue;
    }
    for (auto [one, end] = suffixes.equal_range(*named); one != end; ++one) targets.push_back(file + one->second);
  }
  return targets;
}

// Whether the module extends one that the header names. Most do not even mention one, and are not read further.
bool ExtendsNamed(const fs::path& file, const trace::Header& header, tla::SourceMap& sources) {
  const std::string text = ReadBytes(file).value_or("");
  const auto is_mentioned = [&](const auto& one) { return text.find(WithoutInstance(one.name)) != std::string::npos; };
  if (std::ranges::none_of(header.specs, is_mentioned)) return false;
  const auto spec = LoadQuietly(file, sources);
  if (!spec) return true;
  const auto is_named = [&](const std::string& name) { return IsInHeader(name, header); };
  return !AssumesOtherSwitch(*spec, ModelOptionsOf(header)) &&
         std::ranges::any_of(spec->ImportClosure(spec->name), is_named);
}

std::set<fs::path> ModulesWithModel(const std::string& folder) {
  std::set<fs::path> files;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(folder, error)) {
    if (entry.path().extension() == ".tla" && !DefaultConfig(entry.path(), true).empty()) files.insert(entry.path());
  }
  return files;
}

SpecChoice ChooseFiles(const std::string& trace_path, const trace::Header& header, const WantedSpecs& wanted,
                       const std::vector<std::string>& mapped, tla::SourceMap& sources) {
  SpecChoice choice;
  std::error_code error;
  std::vector<std::string> given = wanted.is_all ? SpecFolders(trace_path) : wanted.files;
  for (std::string& word : given) {
    const bool is_name = word.find_first_of("./") == std::string::npos && !fs::exists(word, error);
    if (std::string file = is_name ? FindSpecFile(word, trace_path, &sources) : ""; !file.empty()) word = std::move(file);
  }
  const auto is_folder = [&](const std::string& path) { return fs::is_directory(path, error); };
  const bool is_any_folder = std::any_of(given.begin(), given.end(), is_folder);
  if (!given.empty() && !is_any_folder) {
    for (const std::string& file : given) AddFileOrSuccessor(file, header, choice);
    return choice;
  }
  std::set<std::string> names;
  for (const auto& spec : header.specs) names.insert(WithoutInstance(spec.name));
  if (names.empty() && (mapped.empty() || is_any_folder) && !trace::file::IsReadOnce(trace_path)) {
    auto named = NamedSpecs(trace_path, wanted.reading);
    if (!named.ok()) return {.trace_error = named.TakeError()};
    names = std::move(*named);
  }
  std::set<std::string> met;  // of several modules of one name, --all-specs takes the first folder's alone
  const auto add_module = [&](const fs::path& file) {
    const std::string name = file.stem().string();
    if (wanted.is_all && !met.insert(name).second) return;
    const bool has_trace_model = fs::exists(fs::path(file).replace_extension(".trace.cfg"), error);
    if (names.contains(name) || (has_trace_model && ExtendsNamed(file, header, sources))) {
      choice.files.push_back(file.string());
    } else {
      choice.unseen.push_back(name);
    }
  };
  for (const std::string& one : given) {
    if (!is_folder(one)) {
      AddFileOrSuccessor(one, header, choice);
    } else if (const std::set<fs::path> modules = ModulesWithModel(one); !modules.empty()) {
      std::ranges::for_each(modules, add_module);
    } else if (!wanted.is_all && given.size() > 1) {
      choice.bad = {"no-spec", "a folder of --spec has no specification", one, "a module with a model file",
                    "name a trace before the options"};
      return choice;
    }
  }
  for (const std::string& file : mapped) {
    if (std::find(choice.files.begin(), choice.files.end(), file) == choice.files.end()) choice.files.push_back(file);
    std::erase(choice.unseen, fs::path(file).stem().string());
  }
  for (const std::string& file : choice.files) names.erase(fs::path(file).stem().string());
  const bool is_any_missing = wanted.is_all && !names.empty();
  if (is_any_folder && choice.files.empty() && !is_any_missing) {
    const std::string list = trace::Joined(choice.unseen);
    choice.bad = {"no-spec", "no specification of the folder sees any event of the trace",
                  list.empty() ? "no module with a model file" : list, "one that claims of the trace name",
                  "compare the claims' `spec`: kelpie trace cat TRACE"};
    return choice;
  }
  if (is_any_folder && !is_any_missing) return choice;
  if (names.empty() && choice.files.empty()) {
    choice.bad = {"no-spec", "the trace names no spec", "", "a spec to check against", "give one with --spec FILE.tla"};
  }
  for (const std::string& name : names) {
    const std::string file = FindSpecFile(name, trace_path, &sources);
    if (!file.empty()) {
      choice.files.push_back(file);
      continue;
    }
    choice.bad = {"spec-not-found", "the spec " + name + " is neither beside the trace nor among the shipped ones",
                  name, name + ".tla", "give its file with --spec"};
    break;
  }
  return choice;
}

}  // namespace

std::pair<std::string, std::string> SplitTarget(const std::string& target) {
  constexpr std::string_view kMark = ".tla@";
  const std::size_t at = target.rfind(kMark);
  if (at == std::string::npos || target.find('/', at) != std::string::npos) return {target, ""};
  return {target.substr(0, at + kMark.size() - 1), target.substr(at + kMark.size())};
}

SpecChoice ChooseSpecs(const std::string& trace_path, const trace::Header& header, const WantedSpecs& wanted,
                       const std::vector<std::string>& mapped, tla::SourceMap& sources) {
  SpecChoice choice = ChooseFiles(trace_path, header, wanted, mapped, sources);
  choice.files = WithInstances(choice.files, header, sources);
  return choice;
}

}  // namespace kelpie::load
