#include "checker/load/ignored_files.h"

#include <algorithm>

namespace kelpie::load {

namespace {

const resolve::Definition* FindIgnoredFiles(const resolve::ResolvedSpec& mapping) {
  const std::optional<resolve::DefinitionId> id = mapping.FindDefinition("IgnoredFiles");
  return id ? &mapping.definition(*id) : nullptr;
}

}  // namespace

void CheckIgnoredFiles(const resolve::ResolvedSpec& mapping, tla::Diagnostics& diagnostics) {
  const resolve::Definition* const definition = FindIgnoredFiles(mapping);
  if (definition == nullptr) return;
  const auto is_pattern = [&](resolve::ExprId id) {
    const resolve::Expr& e = mapping.expr(id);
    return e.kind == resolve::ExprKind::kString && e.text.find('/') == std::string::npos;
  };
  const resolve::Expr& set = mapping.expr(definition->body);
  if (definition->parameters.empty() && set.kind == resolve::ExprKind::kSetEnumeration &&
      std::ranges::all_of(set.operands, is_pattern))
    return;
  diagnostics.Add(
      tla::DiagnosticKind::kLevel, definition->name_span,
      {.found = "IgnoredFiles is no list of names in braces",
       .expected = R"(patterns without a slash, for the files and subfolders that are no logs: {"*.pid", "data"})"});
}

std::optional<std::vector<std::string>> ReadIgnoredFiles(const std::vector<const resolve::ResolvedSpec*>& mappings) {
  std::optional<std::vector<std::string>> patterns;
  for (const resolve::ResolvedSpec* const mapping : mappings) {
    const resolve::Definition* const definition = FindIgnoredFiles(*mapping);
    if (definition == nullptr) continue;
    if (!patterns) patterns.emplace();
    for (const resolve::ExprId element : mapping->expr(definition->body).operands)
      patterns->push_back(mapping->expr(element).text);
  }
  return patterns;
}

}  // namespace kelpie::load
