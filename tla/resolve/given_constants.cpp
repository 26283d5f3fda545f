#include "tla/resolve/given_constants.h"

#include <cstdint>
#include <sstream>

#include "tla/source/text.h"

namespace kelpie::resolve {
namespace {

std::string WithIntervalListed(const std::string& text) {
  constexpr std::int64_t kIntervalSizeMax = 100'000;
  const std::size_t value = text.find('=') + 1;
  std::istringstream in(text.substr(value));
  std::int32_t low = 0;
  std::int32_t high = 0;
  char rest = 0;
  const bool is_interval =
      (in >> low >> std::ws) && in.get() == '.' && in.get() == '.' && (in >> high) && !(in >> rest);
  if (!is_interval || std::int64_t{high} - low >= kIntervalSizeMax) return text;
  std::string listed = text.substr(0, value) + "{";
  for (std::int64_t i = low; i <= high; ++i) listed += (i > low ? ", " : "") + std::to_string(i);
  return listed + "}";
}

// False if anything follows, such as an INVARIANT.
bool IsOneAssignment(const syntax::ModelFile& parsed, tla::FileId file, const tla::SourceMap& sources) {
  if (parsed.assignments.size() != 1) return false;
  const syntax::ModelAssignment& one = parsed.assignments.front();
  const tla::Span last = one.value ? one.value->span : one.replacement.value_or(one.name).span;
  const std::size_t end = sources.TextOf({file, 1, 1, last.end_line, last.end_column}).size();
  return !one.module && one.arguments.empty() && sources.text(file).find_first_not_of(' ', end) == std::string::npos;
}

}  // namespace

std::vector<GivenConstant> ReadGivenConstants(const std::vector<std::string>& texts, tla::SourceMap& sources,
                                              tla::Diagnostics& diagnostics) {
  std::vector<GivenConstant> given;
  for (const std::string& text : texts) {
    const tla::FileId file = sources.Add("--constant", "CONSTANT " + WithIntervalListed(text));
    tla::Diagnostics errors;
    syntax::ModelFile parsed = syntax::ParseModelFile(file, sources, errors);
    if (errors.has_errors() || !IsOneAssignment(parsed, file, sources)) {
      diagnostics.Add(tla::DiagnosticKind::kSyntax, {},
                      {.found = tla::Quoted(text) + " in --constant",
                       .expected = "NAME=VALUE",
                       .hint = "values are written as in a model file: 3, TRUE, \"text\", name, {1, 2}; or 1..4, with "
                               "up to 100,000 elements"});
      continue;
    }
    std::erase_if(given,
                  [&](const auto& earlier) { return earlier.assignment.name.text == parsed.assignments[0].name.text; });
    given.push_back({text, std::move(parsed.assignments[0])});
  }
  return given;
}

}  // namespace kelpie::resolve
