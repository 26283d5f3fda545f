#include "trace/file/log/continued_lines.h"

#include <algorithm>
#include <array>
#include <vector>

#include "trace/file/log/line_pairs.h"
#include "trace/file/log/line_split.h"
#include "trace/file/log/log_text.h"
#include "trace/file/log/time_stamp.h"
#include "trace/value/line_template.h"
#include "trace/value/text.h"

namespace kelpie::trace::file {

namespace {

using LineRole = Continuation::Role;

constexpr std::size_t kAbsent = std::string_view::npos;
constexpr std::size_t kPrefixBytesMax = 128;

bool IsIndented(std::string_view line) { return line.starts_with("  ") || line.starts_with('\t'); }

// The size of the indentation, or of the frame of a box, or of a mark such as `>`.
std::size_t DecorationSize(std::string_view line) {
  const auto is_decoration = [](char c) {
    return static_cast<unsigned char>(c) >= 0x80 || std::string_view(" \t>|+-^~").find(c) != kAbsent;
  };
  return static_cast<std::size_t>(std::ranges::find_if_not(line, is_decoration) - line.begin());
}

enum class Severity : std::uint8_t { kNone, kUsual, kError };

Severity SeverityOf(std::string_view word) {
  constexpr std::array<std::string_view, 6> kUsual = {"info", "debug", "trace", "notice", "fine", "verbose"};
  constexpr std::array<std::string_view, 8> kErrors = {"error", "err",    "warn",     "warning",
                                                       "fatal", "severe", "critical", "wrn"};
  const auto is_word = [word](std::string_view level) { return EqualsIgnoringCase(word, level); };
  if (std::ranges::any_of(kUsual, is_word)) return Severity::kUsual;
  return std::ranges::any_of(kErrors, is_word) ? Severity::kError : Severity::kNone;
}

// "Error: ..." is an exception, and "error: ..." or "ERROR ..." a record.
bool HasRecordPrefix(std::string_view line) {
  if (FindLeadingStamp(line)) return true;
  const std::string_view rest = line.substr(line.starts_with('[') ? 1 : 0);
  const std::string_view word(rest.begin(), std::ranges::find_if_not(rest, IsNameCharacter));
  constexpr std::size_t kEpochDigits = 10;
  const bool is_epoch = word.size() >= kEpochDigits && std::ranges::all_of(word, IsDigit);
  return is_epoch || (SeverityOf(word) != Severity::kNone && !line.starts_with("Error:"));
}

bool ReportsError(std::string_view record) {
  for (const LineToken& token : TokensOf(record)) {
    if (const Severity severity = SeverityOf(token.text); severity != Severity::kNone)
      return severity == Severity::kError;
  }
  return false;
}

// Whether it has a file name and a line, as in app.js:3.
bool NamesSourceLine(std::string_view text) {
  for (std::size_t colon = text.find(':'); colon < text.size() - 1; colon = text.find(':', colon + 1)) {
    std::size_t dot = colon;
    while (dot > 0 && IsNameCharacter(text[dot - 1])) --dot;
    if (IsDigit(text[colon + 1]) && dot > 1 && text[dot - 1] == '.' && !IsDigit(text[dot])) return true;
  }
  return false;
}

// Whether the first pair or object of the line, or else the whole line, is part of a call or of an assignment.
bool IsSourceCode(std::string_view line) {
  std::size_t depth = 0;
  bool has_call = false;
  for (std::size_t at = 1; at < line.size(); ++at) {
    const bool is_after_name = IsNameCharacter(line[at - 1]);
    if (line.substr(at).starts_with(" = ") || line.substr(at).starts_with(" := ")) return true;
    if (line[at] == '{' || (line[at] == '=' && is_after_name))
      return depth > 0 || TrimBlanks(line.substr(0, at)) == "return";
    if (line[at] == '(' && (is_after_name || depth > 0)) ++depth;
    has_call = has_call || depth > 0;
    if (line[at] == ')' && depth > 0) --depth;
  }
  return has_call;
}

// Whether a name such as KeyError or java.io.Closed, and a colon, stand before the first field of the line.
bool NamesException(std::string_view line) {
  const std::string_view head = line.substr(0, std::min(line.find_first_of("={"), kPrefixBytesMax));
  if (head.find("Error: ") != kAbsent || head.find("Exception: ") != kAbsent) return true;
  if (constexpr std::string_view kCause = "Caused by: "; head.starts_with(kCause))
    return NamesException(head.substr(kCause.size()));
  const std::string_view name = head.substr(0, head.find(": "));
  const std::size_t dot = name.rfind('.');
  return name.size() < head.size() && name.find(' ') == kAbsent && dot < name.size() - 1 && name[dot + 1] >= 'A' &&
         name[dot + 1] <= 'Z';
}

// What a collector has put before an indented line, and the rest.
std::pair<std::string_view, std::string_view> SplitAtIndentation(std::string_view line) {
  if (line.find('\t') == kAbsent && line.find("  ") == kAbsent) return {{}, line};
  const std::string_view head = line.substr(0, std::min(line.find_first_of("\"(={"), kPrefixBytesMax));
  const std::size_t gap = std::max(head.rfind("  ") + 1, head.rfind('\t') + 1);
  const std::size_t end = gap == 0 ? 0 : head.find_last_not_of(" \t", gap - 1) + 1;
  return {line.substr(0, end), line.substr(end)};
}

bool MaySurroundTrace(std::string_view line) {
  constexpr std::array<std::string_view, 10> kHeadings = {
      "Exception in thread ", "Exception ignored in", "Caused by: ", "panic: ",   "fatal error: ",
      "[signal SIG",          "exit status ",         "node:",       "Node.js v", "Emitted 'error' event"};
  // Node.js prints the statement that has thrown, and the properties of the error.
  constexpr std::array<std::string_view, 11> kIndented = {"Suppressed: ", "at node:", "throw ",    "^",
                                                          "code: ",       "errno: ",  "syscall: ", "address: ",
                                                          "port: ",       "path: ",   "dest: "};
  const std::string_view text = TrimBlanks(line);
  const auto begins = [text](std::string_view beginning) { return text.starts_with(beginning); };
  if (IsIndented(line) && (std::ranges::any_of(kIndented, begins) || (begins("at ") && text.ends_with(" {"))))
    return true;
  const bool is_name = text.find(' ') == kAbsent && (text.ends_with("Exception") || text.ends_with("Error"));
  const bool is_ellipsis = begins("... ") && (text.ends_with(" more") || text.ends_with(" frames omitted"));
  return is_name || is_ellipsis || text == "}" || text.ends_with("Traceback (most recent call last):") ||
         std::ranges::any_of(kHeadings, begins);
}

// A runtime prints these when a thread or the process dies. A logger prints a traceback below an error.
bool AnnouncesCrash(std::string_view line, bool follows_usual_record) {
  constexpr std::array<std::string_view, 4> kHeadings = {"panic: ", "fatal error: ", "Exception in thread ",
                                                         "Node.js v"};
  return std::ranges::any_of(kHeadings, [line](std::string_view heading) { return line.starts_with(heading); }) ||
         (follows_usual_record && line.starts_with("Traceback "));
}

// The lines may be inside the records of a collector.
bool HasFrameAhead(std::string_view ahead) {
  constexpr int kLineCount = 8;
  constexpr std::array<std::string_view, 5> kFrames = {"goroutine ", "  File ", "\tat ", "\\tat ", "    at "};
  std::size_t end = 0;
  for (int i = 0; i < kLineCount && end != kAbsent; ++i) end = ahead.find('\n', end + 1);
  const auto is_ahead = [&](std::string_view frame) { return ahead.substr(0, end).find(frame) != kAbsent; };
  return std::ranges::any_of(kFrames, is_ahead);
}

}  // namespace

bool TraceMargins::LooksAhead(std::string_view line) {
  return !line.empty() && !IsDigit(line[0]) && MaySurroundTrace(line);
}

bool TraceMargins::Note(std::string_view line, Continuation continuation, std::string_view ahead) {
  if (!continuation.is_record()) {
    is_in_trace_ = is_in_trace_ || continuation.role == LineRole::kFrame;
    return false;
  }
  const bool follows_usual_record = !is_in_trace_ && continuation.role == LineRole::kUnprefixed;
  is_in_trace_ = LooksAhead(line) && (is_in_trace_ || HasFrameAhead(ahead));
  return is_in_trace_ && !AnnouncesCrash(line, follows_usual_record);
}

bool ContinuedLines::IsQuotedSource(std::string_view line) const {
  if (!margin_ || !quotes_source_) return false;
  if (margin_->empty()) return line.substr(0, DecorationSize(line)).find("    ") != kAbsent;
  const auto [margin, rest] = SplitAtIndentation(line);
  return rest.starts_with("    ") && TemplateOf(margin) == *margin_;
}

// A frame names a place in the source code, and has no fields but the arguments of a call.
bool ContinuedLines::NoteFrame(std::string_view line) {
  const std::size_t decoration = DecorationSize(line);
  const auto [margin, rest] =
      decoration > 0 || line.starts_with('#') ? std::pair(std::string_view(), line) : SplitAtIndentation(line);
  const std::string_view text = rest.substr(DecorationSize(rest));
  const std::string_view word = text.substr(0, text.find(' '));
  const bool is_inset = text.size() < rest.size();
  const bool is_file = is_inset && text.starts_with("File \"") && text.find("\", line ") != kAbsent;
  const bool is_call = is_inset && word == "at" &&
                       (margin.empty() ? text.find('(') != kAbsent || NamesSourceLine(text) : text.ends_with(')'));
  const bool is_numbered = word.size() > 1 && word[0] == '#' && IsDigit(word[1]) &&
                           (text.substr(word.size()).starts_with("  ") || text.substr(word.size()).starts_with(" 0x"));
  const bool is_path = word.starts_with('/') && !word.ends_with(':') && NamesSourceLine(word) &&
                       (is_inset || word.size() == text.size());
  if (!is_file && !is_call && !(margin.empty() && (is_numbered || is_path))) return false;
  if (text.find_first_of("={") < text.find('(')) return false;
  margin_ = TemplateOf(margin);
  quotes_source_ = is_file || is_path;
  return true;
}

// Go names a goroutine, and then each function above its indented place.
bool ContinuedLines::NoteGoroutine(std::string_view line) {
  if (!is_in_goroutine_ && !line.starts_with("goroutine ")) return false;
  const bool is_call = line.ends_with(')') && line.find('(') < line.find_first_of(" =");
  const bool is_place = line.starts_with('\t') && NamesSourceLine(line);
  is_in_goroutine_ = (line.starts_with("goroutine ") && line.ends_with("]:")) ||
                     (is_in_goroutine_ && (is_call || is_place || line.starts_with("created by ")));
  return is_in_goroutine_;
}

Continuation ContinuedLines::Note(std::string_view line) {
  if (TrimBlanks(line).empty()) return {};
  const bool is_indented = DecorationSize(line) > 0;
  if (NoteGoroutine(line) || NoteFrame(line)) return {LineRole::kFrame, true};
  const bool has_prefix = HasRecordPrefix(line);
  const bool is_in_trace = margin_ && margin_->empty() && is_indented && !has_prefix;
  // Below a frame that quotes nothing, an indented line may be what the program printed next.
  const bool is_next_output = is_in_trace && !quotes_source_ && !IsSourceCode(line) && !NamesException(line);
  if (IsQuotedSource(line) || (is_in_trace && !is_next_output))
    return {IsSourceCode(line) || NamesException(line) ? LineRole::kTrace : LineRole::kPart, true};
  const std::optional<std::string> margin = std::exchange(margin_, std::nullopt);
  if (margin && !margin->empty() && quotes_source_ && NamesException(line)) return {LineRole::kTrace, false};
  if (!has_prefix) return {RoleOfUnprefixed(line, margin.has_value()), is_indented};
  last_ = Last::kPrefixed;
  record_ = line.substr(0, kPrefixBytesMax);
  is_error_.reset();
  return {};
}

bool ContinuedLines::FollowsError() {
  if (!is_error_) is_error_ = ReportsError(record_);
  return *is_error_;
}

Continuation::Role ContinuedLines::RoleOfUnprefixed(std::string_view line, bool is_after_trace) {
  const std::string_view text = TrimBlanks(line);
  if (IsLogfmt(text) || text.starts_with('{')) {
    if (last_ == Last::kPrefixed) return FollowsError() ? LineRole::kAfterError : LineRole::kUnprefixed;
    last_ = Last::kStructure;
    return LineRole::kRecord;
  }
  // A trace that quotes source code ends with its exception, whatever that is called.
  const std::string_view first_word = text.substr(0, text.find(' '));
  const bool is_named = is_after_trace && quotes_source_ && (first_word.ends_with(':') || first_word == text);
  // These join the traces of two exceptions.
  if (text.ends_with("another exception occurred:") || text.ends_with("the following exception:"))
    return LineRole::kTrace;
  // Without a record before it, the line may have a prefix of an unknown form.
  const bool may_be_exception =
      last_ != Last::kNone || is_after_trace || first_word.ends_with("Error:") || first_word.ends_with("Exception:");
  if (may_be_exception && NamesException(text)) return is_after_trace ? LineRole::kTrace : LineRole::kPart;
  if (is_named) return LineRole::kPart;
  if (last_ == Last::kStructure && IsIndented(line) && IsSourceCode(line) && line.find_first_of("={") != kAbsent)
    return LineRole::kPart;
  if (last_ != Last::kPrefixed) return LineRole::kRecord;
  if (!FollowsError()) return LineRole::kUnprefixed;
  // Node.js closes the properties of an error with a brace in the first column.
  return IsIndented(line) || text == "}" ? LineRole::kPart : LineRole::kAfterError;
}

std::string ContinuedLines::WithoutTraces(std::string_view message) {
  ContinuedLines reader;
  std::vector<std::string_view> kept;
  std::size_t certain_count = 0;  // the lines after these describe an error, if a frame follows them
  bool has_trace = false;
  for (const std::string_view line : SplitAtLineEnds(message)) {
    const LineRole role = reader.Note(line).role;
    has_trace = has_trace || role == LineRole::kFrame;
    if (role == LineRole::kFrame) kept.resize(certain_count);
    if (role == LineRole::kFrame || role == LineRole::kTrace) continue;
    kept.push_back(line);
    if (role != LineRole::kPart || kept.size() == 1) certain_count = kept.size();
  }
  if (!has_trace) return std::string(message);
  return Joined(kept, "\n");
}

}  // namespace kelpie::trace::file
