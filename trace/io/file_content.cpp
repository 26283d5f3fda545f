#include "trace/io/file_content.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <initializer_list>
#include <string_view>
#include <system_error>

#include "trace/file/frame.h"

namespace kelpie::trace::io {

namespace {

using Tokens = std::initializer_list<std::string_view>;

// White space may stand before each token.
bool ConsumeTokens(std::string_view& text, Tokens tokens) {
  std::string_view rest = text;
  for (const std::string_view token : tokens) {
    rest.remove_prefix(std::min(rest.find_first_not_of(" \t\r\n"), rest.size()));
    if (!rest.starts_with(token)) return false;
    rest.remove_prefix(token.size());
  }
  text = rest;
  return true;
}

bool BeginsWithTokens(std::string_view text, Tokens tokens) { return ConsumeTokens(text, tokens); }

// The text begins with the first part, and has the others behind it.
bool HasPartsInOrder(std::string_view text, Tokens parts) {
  if (!text.starts_with(*parts.begin())) return false;
  std::size_t at = 0;
  for (const std::string_view part : parts) at = text.find(part, at);
  return at != std::string_view::npos;
}

// Other formats of Kelpie, such as those in the data folder of a node, are no outputs.
bool HasFormat(std::string_view text, Tokens names) {
  (void)ConsumeTokens(text, {"{", R"("witness")", ":"});
  return ConsumeTokens(text, {"{", R"("format")", ":", R"("kelpie.)"}) &&
         std::ranges::any_of(names, [&](std::string_view name) { return text.starts_with(name); });
}

bool IsOwnReport(std::string_view text) {
  const std::string_view start = text.substr(0, 1024);
  return HasFormat(text, {"check/", "diff", "explore/", "inductive/", "export/", "bench_comparison/", "error/"}) ||
         text.starts_with("<!-- kelpie ") || HasPartsInOrder(start, {"<?xml", "?>\n<testsuites name=\"kelpie "}) ||
         HasPartsInOrder(text, {"<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"/>", "--soft:"}) ||
         HasPartsInOrder(start, {"<!doctype html>", "content=\"kelpie.bench_page/"}) ||
         (BeginsWithTokens(text, {"{", R"("$schema")"}) &&
          HasPartsInOrder(start, {"{", "sarif", R"("driver")", R"("Kelpie")"})) ||
         (text.starts_with("TN:\nSF:") && text.substr(0, text.find('\n', 4)).ends_with(".tla"));
}

// The file of --partition.
bool IsPartitionLine(std::string_view line) {
  if (line == "times") return true;
  const bool is_end = ConsumeTokens(line, {"end "});
  const auto blank_count = std::ranges::count(line, ' ');
  return line.find_first_not_of("0123456789 ,*") == std::string_view::npos &&
         (is_end ? line.starts_with("0 0 0 ") : blank_count == 4 && HasPartsInOrder(line, {"", " 1 "}));
}

bool IsOwnResult(std::string_view text) {
  const std::string_view line = text.substr(0, text.find('\n'));
  return HasFormat(text, {"witness/", "checkpoint/", "entity_checkpoint/", "states/", "baseline/", "bench_baseline/",
                          "graph/", "at/", "recheck/"}) ||
         HasPartsInOrder(line, {R"({"spec":)", R"(,"trace":)", R"(,"index":)", R"(,"node":)", R"(,"kind":)"}) ||
         HasPartsInOrder(line, {R"({"entity":)", R"(,"verdict":)", R"(,"cause":)", R"(,"accepted":)", R"(,"file":)"}) ||
         (line.starts_with("digraph \"") &&
          text.substr(line.size()).starts_with("\n  node [shape=box, fontname=\"monospace\"];\n")) ||
         line == "digraph DiskGraph {" || line == "strict digraph DiskGraph {" || line == "State 1:" ||
         IsPartitionLine(line);
}

bool IsOwnTrace(std::string_view text) {
  return text.starts_with(file::kMagic) || text.starts_with(R"({"header":{"format":"kelpie.trace/)") ||
         HasPartsInOrder(text.substr(0, text.find('\n')), {R"({"#meta":{"format":"ITF")", R"(\"kelpie.trace/)"}) ||
         BeginsWithTokens(text, {"{", R"("counterexample")", ":", "{"}) ||
         (BeginsWithTokens(text, {"{", R"("vars")"}) && HasPartsInOrder(text, {"{", R"("counterexample")"}));
}

}  // namespace

FileContent ContentOf(const std::string& path) {
  constexpr std::size_t kHeadSizeBytes = std::size_t{1} << 16U;
  std::ifstream file(path, std::ios::binary);
  if (!file) return FileContent::kUnreadable;
  std::string head(kHeadSizeBytes, '\0');
  file.read(head.data(), kHeadSizeBytes);
  head.resize(static_cast<std::size_t>(file.gcount()));
  if (IsOwnReport(head)) return FileContent::kReport;
  if (IsOwnResult(head)) return FileContent::kResult;
  if (IsOwnTrace(head)) return FileContent::kTrace;
  std::error_code error;
  for (const std::filesystem::path& name : {std::filesystem::path(path), std::filesystem::canonical(path, error)}) {
    if (name.extension() == ".tla") return FileContent::kSpecification;
    if (name.extension() == ".cfg") return FileContent::kModelFile;
  }
  return head.empty() ? FileContent::kEmpty : FileContent::kForeign;
}

}  // namespace kelpie::trace::io
