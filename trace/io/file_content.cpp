#include "trace/io/file_content.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <initializer_list>
#include <string_view>
#include <system_error>

#include "trace/file/frame.h"

namespace kelpie::trace::io {

namespace {

std::string_view SkipAny(std::string_view text, std::string_view characters) {
  return text.substr(std::min(text.find_first_not_of(characters), text.size()));
}

// Consumes `token` and the white space before it.
bool ConsumeToken(std::string_view& text, std::string_view token) {
  const std::string_view rest = SkipAny(text, " \t\r\n");
  if (!rest.starts_with(token)) return false;
  text = rest.substr(token.size());
  return true;
}

bool HasKeysInOrder(std::string_view line, std::initializer_list<std::string_view> keys) {
  std::size_t at = 0;
  for (const std::string_view key : keys) at = line.find(key, at);
  return at != std::string_view::npos;
}

bool IsEarlierResult(std::string_view text) {
  for (const std::string_view start : {"<?xml", "<!DOCTYPE html", "digraph ", "strict digraph ", "<!-- kelpie "}) {
    if (text.starts_with(start)) return true;
  }
  // The lines of --write-order and --write-failures.
  const std::string_view line = text.substr(0, text.find('\n'));
  if (HasKeysInOrder(line, {R"({"spec":)", R"(,"trace":)", R"(,"index":)", R"(,"node":)", R"(,"kind":)"}) ||
      HasKeysInOrder(line, {R"({"entity":)", R"(,"verdict":)", R"(,"cause":)", R"(,"accepted":)", R"(,"file":)"}))
    return true;
  if (!ConsumeToken(text, "{")) return false;
  if (ConsumeToken(text, R"("$schema")")) return text.substr(0, text.find(',')).find("sarif") != std::string_view::npos;
  if (ConsumeToken(text, R"("witness")") && !(ConsumeToken(text, ":") && ConsumeToken(text, "{"))) return false;
  return ConsumeToken(text, R"("format")") && ConsumeToken(text, ":") && ConsumeToken(text, R"("kelpie.)");
}

bool IsModuleHeader(std::string_view line) {
  const std::size_t dashes = line.find("----");
  return dashes != std::string_view::npos && SkipAny(line.substr(dashes), "- \t").starts_with("MODULE");
}

bool IsModelStatement(std::string_view line) {
  constexpr auto kKeywords = std::to_array<std::string_view>(
      {"SPECIFICATION", "INIT", "NEXT", "CONSTANT", "CONSTANTS", "INVARIANT", "INVARIANTS", "PROPERTY", "PROPERTIES",
       "CONSTRAINT", "CONSTRAINTS", "CHECK_DEADLOCK", "POSTCONDITION"});
  return std::find(kKeywords.begin(), kKeywords.end(), line.substr(0, line.find_first_of(" \t"))) != kKeywords.end();
}

FileContent ContentOfText(std::string_view text) {
  if (text.starts_with(file::kMagic)) return FileContent::kTrace;
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  if (SkipAny(text, " \t\r\n").starts_with("{\"")) return FileContent::kTrace;
  FileContent content = FileContent::kOther;
  for (std::string_view rest = text; !(rest = SkipAny(rest, " \t\r\n")).empty();) {
    const std::string_view line = rest.substr(0, rest.find_first_of("\r\n"));
    rest.remove_prefix(line.size());
    if (IsModuleHeader(line)) return FileContent::kSpecification;
    if (content != FileContent::kOther) continue;
    if (line.starts_with('{')) content = FileContent::kTrace;
    if (IsModelStatement(line)) content = FileContent::kModelFile;
  }
  const auto is_binary = [](unsigned char c) { return c < ' ' && (c < '\t' || c > '\r') && c != '\x1b'; };
  return content == FileContent::kOther && std::any_of(text.begin(), text.end(), is_binary) ? FileContent::kBinary
                                                                                            : content;
}

}  // namespace

FileContent ContentOf(const std::string& path) {
  constexpr std::size_t kHeadSizeBytes = std::size_t{1} << 20U;
  std::ifstream file(path, std::ios::binary);
  if (!file) return FileContent::kUnreadable;
  std::string head(kHeadSizeBytes, '\0');
  file.read(head.data(), kHeadSizeBytes);
  head.resize(static_cast<std::size_t>(file.gcount()));
  if (IsEarlierResult(head)) return FileContent::kOther;
  std::error_code error;
  for (const std::filesystem::path& name : {std::filesystem::path(path), std::filesystem::canonical(path, error)}) {
    if (name.extension() == ".tla") return FileContent::kSpecification;
    if (name.extension() == ".cfg") return FileContent::kModelFile;
  }
  return ContentOfText(head);
}

}  // namespace kelpie::trace::io
