#include "trace/file/log/stack_trace.h"

#include <algorithm>

#include "trace/file/log/line_split.h"
#include "trace/file/log/log_text.h"

namespace kelpie::trace::file {

namespace {

bool IsCodeDigit(char c) { return c >= '0' && c <= '9'; }
bool IsCodeLetter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || IsCodeDigit(c); }
bool IsIndented(std::string_view line) { return line.starts_with("  ") || line.starts_with('\t'); }

// A collector's prefix has the same letters in each line, but its time has other digits, and perhaps more.
std::string WithoutDigits(std::string_view text) {
  std::string rest(text);
  std::erase_if(rest, IsCodeDigit);
  return rest;
}

// A frame of Java, JavaScript, .NET or gdb.
bool IsFrame(std::string_view line) {
  const std::string_view text = TrimBlanks(line);
  if (text.find('(') >= text.find_first_of("={")) return false;
  if (text.starts_with("at ")) return IsIndented(line);
  const std::size_t after = text.find_first_not_of("0123456789", 1);
  return text.starts_with('#') && after > 1 && after < text.size() &&
         (text.substr(after).starts_with("  ") || text.substr(after).starts_with(" 0x"));
}

bool IsExceptionLine(std::string_view line) {
  if (line.starts_with("Caused by: ") || line.starts_with("Exception in thread ") || line.starts_with(" at [Source: "))
    return true;
  const std::string_view name = line.substr(0, line.find(": "));
  const auto is_of_name = [](char c) { return IsCodeLetter(c) || c == '.' || c == '$'; };
  return (name.ends_with("Exception") || (name.ends_with("Error") && name != "Error")) &&
         std::ranges::all_of(name, is_of_name);
}

// Whether the first pair or object of the line is an argument of a call, or stands after an assignment.
bool IsCallOrAssignment(std::string_view line) {
  std::size_t depth = 0;
  for (std::size_t at = 1; at < line.size(); ++at) {
    const bool is_after_name = IsCodeLetter(line[at - 1]);
    if (line.substr(at).starts_with(" = ") || line.substr(at).starts_with(" := ")) return true;
    if (line[at] == '{' || (line[at] == '=' && is_after_name))
      return depth > 0 || TrimBlanks(line.substr(0, at)) == "return";
    if (line[at] == '(' && (is_after_name || depth > 0)) ++depth;
    if (line[at] == ')' && depth > 0) --depth;
  }
  return false;
}

}  // namespace

bool StackTraces::IsQuotedSource(std::string_view line) const {
  constexpr std::size_t kDigitsMax = 64;
  return frame_prefix_ && (frame_prefix_->find_first_not_of(" |") == std::string::npos
                               ? std::string(line.substr(0, frame_prefix_->size() + 2))
                               : WithoutDigits(line.substr(0, frame_prefix_->size() + kDigitsMax)))
                              .starts_with(*frame_prefix_ + "  ");
}

bool StackTraces::Note(std::string_view line, bool is_json_log) {
  if (IsQuotedSource(line)) return true;
  const bool is_after_frame = frame_prefix_.has_value();
  frame_prefix_.reset();
  if (const std::size_t file = line.find("  File \""); file != std::string_view::npos) {
    const bool is_frame = line.find("\", line ", file) != std::string_view::npos &&
                          line.substr(0, file).find_first_of("={\n") == std::string_view::npos;
    if (is_frame) frame_prefix_ = WithoutDigits(line.substr(0, file + 2));
    if (is_frame) return true;
  }
  if ((is_json_log || is_after_frame) && IsExceptionLine(line)) return true;
  if (!IsIndented(line) && !line.starts_with('#')) return false;
  return IsFrame(line) || (is_json_log && IsIndented(line) && IsCallOrAssignment(line));
}

std::string StackTraces::Remove(std::string_view message) {
  StackTraces traces;
  std::string rest;
  bool has_trace = false;
  for (const std::string_view line : SplitAtLineEnds(message)) {
    const bool is_part = traces.Note(line, false);
    has_trace = has_trace || is_part;
    if (!is_part) rest.append(rest.empty() ? "" : "\n").append(line);
  }
  return has_trace ? rest : std::string(message);
}

}  // namespace kelpie::trace::file
