#include "checker/cli/tlc_options.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string_view>

namespace kelpie::cli {

namespace {

// TLC's random behaviors go on until somebody stops them.
constexpr const char* kBehaviorsUnlessSaid = "10000";

struct Translation {
  std::string_view tlc;
  std::string_view ours;    // empty: ignored
  std::size_t value_count;  // of TLC's
  std::string_view value;   // given instead of TLC's value; empty: TLC's
};

constexpr std::array kTranslations = {
    Translation{"-config", "--config", 1, ""},
    Translation{"-workers", "--workers", 1, ""},
    Translation{"-depth", "--depth", 1, ""},
    Translation{"-seed", "--seed", 1, ""},
    Translation{"-maxSetSize", "--max-set", 1, ""},
    Translation{"-deadlock", "--deadlock", 0, "off"},
    Translation{"-continue", "--continue", 0, ""},
    Translation{"-difftrace", "--difftrace", 0, ""},
    Translation{"-help", "--help", 0, ""},
    Translation{"-metadir", "", 1, ""},
    Translation{"-fp", "", 1, ""},
    Translation{"-fpbits", "", 1, ""},
    Translation{"-fpmem", "", 1, ""},
    Translation{"-checkpoint", "", 1, ""},
    Translation{"-lncheck", "", 1, ""},
    Translation{"-userFile", "", 1, ""},
    Translation{"-teSpecOutDir", "", 1, ""},
    Translation{"-cleanup", "", 0, ""},
    Translation{"-gzip", "", 0, ""},
    Translation{"-nowarning", "", 0, ""},
    Translation{"-terse", "", 0, ""},
    Translation{"-tool", "", 0, ""},
    Translation{"-modelcheck", "", 0, ""},
    Translation{"-view", "", 0, ""},
    Translation{"-debug", "", 0, ""},
    Translation{"-noTE", "", 0, ""},
    Translation{"-noTEBin", "", 0, ""},
    Translation{"-noGenerateSpecTEBin", "", 0, ""},
    Translation{"-generateSpecTE", "", 0, ""},
    Translation{"-noGenerateSpecTE", "", 0, ""},
};

bool IsNumber(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

// The number in `num=20,file=traces`; empty: there is none.
std::string BehaviorCount(std::string_view text) {
  const std::size_t at = text.find("num=");
  if (at == std::string_view::npos) return "";
  const std::string_view rest = text.substr(at + 4);
  return std::string(rest.substr(0, rest.find(',')));
}

// The name of a file that is there, which may have been given without its extension.
std::string Completed(const std::string& name, const char* extension) {
  return !std::filesystem::exists(name) && std::filesystem::exists(name + extension) ? name + extension : name;
}

}  // namespace

TlcOptions TlcOptions::From(const std::vector<std::string>& given) {
  TlcOptions options;
  std::vector<std::string>& out = options.arguments;
  for (std::size_t i = 0; i < given.size(); ++i) {
    const std::string& word = given[i];
    const std::string_view next = i + 1 < given.size() ? std::string_view(given[i + 1]) : std::string_view();
    const auto known = std::find_if(kTranslations.begin(), kTranslations.end(),
                                    [&](const Translation& translation) { return translation.tlc == word; });
    if (known != kTranslations.end()) {
      if (known->ours.empty()) options.ignored.push_back(word);
      if (!known->ours.empty()) out.emplace_back(known->ours);
      if (!known->value.empty()) out.emplace_back(known->value);
      if (known->value_count > 0 && !next.empty()) {
        if (!known->ours.empty()) out.push_back(word == "-config" ? Completed(given[i + 1], ".cfg") : given[i + 1]);
        ++i;
      }
    } else if (word == "-simulate" || word == "-generate") {
      const std::string count = BehaviorCount(next);
      if (next.find('=') != std::string_view::npos) ++i;
      out.insert(out.end(), {"-" + word, count.empty() ? kBehaviorsUnlessSaid : count});
    } else if (word == "-coverage") {
      if (IsNumber(next)) ++i;
      out.emplace_back("--coverage");
    } else if (word == "-dump" && next.starts_with("dot") && i + 2 < given.size()) {
      const std::string& file = given[i + 2];
      out.insert(out.end(), {"--dump-graph", "dot", "--out", file.ends_with(".dot") ? file : file + ".dot"});  // as TLC
      i += 2;
    } else {
      const bool is_value = i + 1 < given.size() && !out.empty() && out.back().starts_with("--");
      out.push_back(is_value || word.starts_with('-') ? word : Completed(word, ".tla"));
    }
  }
  return options;
}

}  // namespace kelpie::cli
