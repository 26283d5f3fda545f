#include "checker/driver/mapping_digest.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include "checker/load/spec_loading.h"
#include "trace/value/digest.h"
#include "trace/value/text.h"

namespace kelpie::driver {

namespace {

constexpr std::array<std::string_view, 6> kAskedDeclarations = {"IgnoredLines", "OtherLines", "IgnoredFiles",
                                                                "UnreadFields", "Unlogged",   "EntityStart"};
constexpr std::array<std::string_view, 4> kKeysOfOrder = {"clock_error", "order", "seq", "node"};

struct AskedDeclaration {
  std::uint32_t end_line = 0;
  std::string essence;
  std::string shortest;  // its text before Kelpie asked for a part of it; empty: it was absent
};

// What LogFields says besides the order. Nothing if that cannot be told apart.
std::optional<std::string> FieldsBesideOrder(const resolve::ResolvedSpec& module, const resolve::Definition& fields,
                                             const tla::SourceMap& sources) {
  const resolve::Expr& body = module.expr(fields.body);
  if (body.kind == resolve::ExprKind::kTuple && body.operands.empty()) return "";
  if (body.kind != resolve::ExprKind::kRecord) return std::nullopt;
  std::vector<std::string> kept;
  for (std::size_t i = 0; i < body.fields.size(); ++i) {
    if (std::ranges::count(kKeysOfOrder, body.fields[i]) == 0)
      kept.push_back(body.fields[i] + " |-> " + std::string(sources.TextOf(module.expr(body.operands[i]).span)));
  }
  return trace::Joined(kept, ", ");
}

bool SharesLine(const resolve::ResolvedSpec& module, const resolve::Definition& one) {
  return std::ranges::any_of(module.definitions, [&](const resolve::Definition& other) {
    return &other != &one && !other.is_local && other.span.file == one.span.file &&
           other.span.line <= one.span.end_line && one.span.line <= other.span.end_line;
  });
}

// By their first line.
std::map<std::uint32_t, AskedDeclaration> FindAskedDeclarations(const resolve::ResolvedSpec& module,
                                                                const std::string& file,
                                                                const tla::SourceMap& sources) {
  std::map<std::uint32_t, AskedDeclaration> found;
  for (const resolve::Definition& one : module.definitions) {
    const bool is_fields = one.name == "LogFields";
    if (!is_fields && std::ranges::count(kAskedDeclarations, one.name) == 0) continue;
    if (!one.span.is_known() || sources.name(one.span.file) != file || SharesLine(module, one)) continue;
    if (!is_fields) {
      found[one.span.line] = {one.span.end_line, "", ""};
    } else if (const std::optional<std::string> kept = FieldsBesideOrder(module, one, sources)) {
      found[one.span.line] = {one.span.end_line, *kept, "LogFields == " + (kept->empty() ? "<<>>" : "[" + *kept + "]")};
    }
  }
  return found;
}

// With their line breaks.
std::vector<std::string> LinesWithBreaks(const std::string& text) {
  std::vector<std::string> lines;
  for (std::size_t begin = 0; begin < text.size(); begin += lines.back().size())
    lines.push_back(text.substr(begin, std::min(text.find('\n', begin), text.size() - 1) + 1 - begin));
  return lines;
}

stored::MappingPiece PieceOfLine(const std::string& line) {
  constexpr std::string_view kOwnModule = ", Kelpie";
  const std::size_t first = line.find_first_not_of(" \t\r\n");
  if (first == std::string::npos || line.compare(first, 2, "\\*") == 0) return {"", {line}};
  const std::string_view words = trace::Trimmed(line);
  if (words == "INSTANCE Kelpie" || words == "Kelpie == INSTANCE Kelpie") return {"", {line, ""}};
  const std::size_t own = line.compare(first, 8, "EXTENDS ") == 0 ? line.find(kOwnModule) : std::string::npos;
  const std::size_t next = own == std::string::npos ? own : line.find_first_of(", \r\n", own + kOwnModule.size());
  if (next != own + kOwnModule.size()) return {line, {line}};
  const std::string without = line.substr(0, own) + line.substr(next);
  return {without, {line, without}};
}

stored::MappingPiece PieceOfDeclaration(const AskedDeclaration& declaration, std::span<const std::string> lines) {
  stored::MappingPiece piece{declaration.essence, {}};
  std::string text;
  for (const std::string& line : lines) piece.forms.push_back(text += line);
  if (!declaration.shortest.empty())
    piece.forms.push_back(declaration.shortest + (text.ends_with("\r\n") ? "\r\n" : "\n"));
  if (declaration.essence.empty()) piece.forms.emplace_back();
  return piece;
}

}  // namespace

MappingDigest::MappingDigest(const resolve::ResolvedSpec& module, const tla::SourceMap& sources) {
  for (const std::string& file : module.module_files) {
    const std::vector<std::string> lines = LinesWithBreaks(load::ReadBytes(file).value_or(""));
    const std::map<std::uint32_t, AskedDeclaration> asked = FindAskedDeclarations(module, file, sources);
    for (std::uint32_t line = 1; line <= lines.size(); ++line) {
      const auto found = asked.find(line);
      if (found == asked.end() || found->second.end_line > lines.size()) {
        pieces_.push_back(PieceOfLine(lines[line - 1]));
        continue;
      }
      const AskedDeclaration& declaration = found->second;
      pieces_.push_back(
          PieceOfDeclaration(declaration, std::span(lines).subspan(line - 1, declaration.end_line + 1 - line)));
      line = declaration.end_line;
    }
  }
}

std::string MappingDigest::Text() const {
  if (pieces_.empty()) return "";
  trace::Digest digest;
  for (const stored::MappingPiece& piece : pieces_) digest.Add(piece.essence);
  return "rules " + digest.Text();
}

bool MappingDigest::Continues(const std::string& digest) const {
  return digest == Text() || stored::HadTextWithDigest(pieces_, digest);
}

}  // namespace kelpie::driver
