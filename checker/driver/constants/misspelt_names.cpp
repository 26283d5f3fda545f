#include "checker/driver/constants/misspelt_names.h"

#include <algorithm>
#include <filesystem>

#include "checker/load/shared_specs.h"
#include "tla/resolve/scope.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::driver {
namespace {

std::string LettersOf(const std::string& name) {
  std::string letters;
  for (const char c : name) {
    if (trace::IsLetterOrDigit(c)) letters += trace::ToLower(c);
  }
  return letters;
}

// The same but for case and punctuation. A longer name may also have a typing error.
bool LooksLike(const std::string& written, const std::string& declared) {
  constexpr std::size_t kLongNameMin = 4;
  const std::string letters = LettersOf(written);
  resolve::NearestName nearest(letters);
  if (letters.size() >= kLongNameMin) nearest.Offer(LettersOf(declared));
  return letters == LettersOf(declared) || !nearest.Hint().empty();
}

// Constants and switches.
std::vector<std::string> SettableNames(const resolve::ResolvedSpec& spec) {
  std::vector<std::string> names;
  names.reserve(spec.constants.size());
  for (const resolve::Constant& constant : spec.constants) names.push_back(constant.name);
  for (std::uint32_t i = 0; i < spec.definitions.size(); ++i) {
    const std::string& name = spec.definitions[i].name;
    if (resolve::IsSwitch(spec, {i})) names.push_back(name.substr(name.rfind('!') + 1));
  }
  return names;
}

bool IsSettable(const resolve::ResolvedSpec& spec, const std::string& name) {
  return std::ranges::count(SettableNames(spec), name) > 0;
}

bool IsOfNamedSpec(const std::string& name, const trace::Header& header, const std::string& spec_file,
                   const std::string& trace_path) {
  return std::ranges::any_of(header.specs, [&](const auto& named) {
    const std::string module = named.name.substr(0, named.name.find('@'));
    if (module.find('/') != std::string::npos) return false;
    std::string file = std::filesystem::path(spec_file).replace_filename(module + ".tla").string();
    if (std::error_code error; !std::filesystem::exists(file, error)) file = load::FindSpecFile(module, trace_path);
    tla::SourceMap sources;
    tla::Diagnostics ignored;
    const auto spec = file.empty() ? nullptr : load::LoadSharedSpec(file, {}, sources, ignored);
    return spec && IsSettable(*spec, name);
  });
}

}  // namespace

trace::Doubts FindMisspeltConstants(const load::LoadedSpec& loaded, const trace::Header& header,
                                    const std::string& trace_path,
                                    const std::vector<const resolve::ResolvedSpec*>& checked) {
  const program::Program& program = *loaded.program;
  const resolve::ModelOptions of_header = load::ModelOptionsOf(header);
  std::vector<std::string> open = SettableNames(*program.spec);
  std::erase_if(open, [&](const std::string& name) {
    return of_header.constants_supplied.contains(name) || program.model->given.contains(name);
  });
  trace::Doubts doubts;
  for (const std::string& name : of_header.constants_supplied) {
    const auto meant = std::ranges::find_if(open, [&](const std::string& own) { return LooksLike(name, own); });
    const auto declares = [&](const resolve::ResolvedSpec* spec) { return IsSettable(*spec, name); };
    if (meant == open.end() || std::ranges::any_of(checked, declares) ||
        IsOfNamedSpec(name, header, loaded.spec_file, trace_path))
      continue;
    doubts.emplace_back(trace::DoubtKind::kUnknownConstant,
                        trace::PrintableLine("the constant " + name + " of the trace's header was not used; " +
                                             program.spec->name + " declares " + *meant));
  }
  return doubts;
}

trace::Doubts FindMisspeltOverrides(const program::Program& program, const std::vector<tla::Diagnostic>& diagnostics,
                                    const tla::SourceMap& sources) {
  trace::Doubts doubts;
  for (const tla::Diagnostic& unused : diagnostics) {
    if (unused.kind != tla::DiagnosticKind::kModelUnusedValue) continue;
    const auto meant = std::ranges::find_if(program.spec->top_level, [&](const auto& named) {
      return program.spec->definition(named.second).level == resolve::Level::kConstant &&
             !program.model->definitions.contains(named.second) && LooksLike(unused.found, named.first);
    });
    if (meant == program.spec->top_level.end()) continue;
    const tla::Place place = sources.PlaceOf(unused.span);
    doubts.push_back(
        {trace::DoubtKind::kUnknownConstant,
         {.file = place.file, .line = place.line},
         "the value of " + unused.found + " was not used; " + program.spec->name + " defines " + meant->first});
  }
  return doubts;
}

}  // namespace kelpie::driver
