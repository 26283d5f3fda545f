#include "checker/report/unknown_lines.h"

#include <algorithm>
#include <map>
#include <vector>

#include "checker/report/phrases.h"
#include "checker/report/text.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::report {

namespace {

using KindEntries = std::vector<observe::KindList::Entry>;
using RunsOfMapping = std::vector<const UnknownLines*>;

const resolve::Definition* DefinitionOfMapping(const UnknownLines& run, std::string_view name) {
  const auto id = run.mapping->spec->FindDefinition(name);
  return id ? &run.mapping->spec->definition(*id) : nullptr;
}

std::string FileOfMapping(const UnknownLines& run) {
  return run.sources->PlaceOf(DefinitionOfMapping(run, "Mapping")->name_span).file;
}

std::string LinesOfKinds(const KindEntries& entries) {
  std::uint64_t count = 0;
  for (const observe::KindList::Entry& entry : entries) count += entry.count;
  return Counted(count, "line") + " of " + Counted(entries.size(), "kind");
}

// Of the only argument of an operator: the whole application.
std::string FalseConditionText(const tla::SourceMap& sources, const tla::Span& span) {
  const std::string_view text = sources.TextOf(span);
  const std::string_view line = sources.Line(span.file, span.line);
  const std::size_t at = line.find("(" + std::string(text) + ")");
  std::size_t begin = at;
  while (at != std::string_view::npos && begin > 0 && trace::IsNameCharacter(line[begin - 1])) --begin;
  return OneLine(begin == at ? text : line.substr(begin, at - begin + text.size() + 2));
}

void WriteKindEntries(const KindEntries& entries, const RunsOfMapping& runs, std::string& out) {
  constexpr std::size_t kSampleBytesMax = 200;
  constexpr std::size_t kCountWidth = 7;
  const auto place_of = [](const observe::KindList::Entry& entry) {
    return trace::PrintableLine(entry.first->file) + ":" + std::to_string(entry.first->line);
  };
  std::size_t width = 0;
  for (const observe::KindList::Entry& entry : entries) width = std::max(width, place_of(entry).size());
  for (const observe::KindList::Entry& entry : entries) {
    out += PadLeft(std::to_string(entry.count), kCountWidth) + "  " + Pad(place_of(entry), width) + "  " +
           Shorten(trace::PrintableLine(entry.first->sample), kSampleBytesMax) + "\n";
    const observe::Resemblance& near = entry.resemblance;
    const std::string indent(kCountWidth + 4, ' ');
    if (entry.first->tests.empty())
      out += indent + "no field tells its kind; to declare it, write a pattern for event.text\n";
    if (near.reason.empty()) continue;
    const tla::SourceMap& sources = *runs[entry.run]->sources;
    out += indent + trace::PrintableLine(near.reason) + "\n";
    if (!near.rule.is_known()) continue;
    out += indent + "the nearest rule is at " + PlaceText(sources, near.rule);
    if (near.condition.is_known())
      out += "; false there: " + Shorten(FalseConditionText(sources, near.condition), kSampleBytesMax);
    out += "\n";
  }
}

// How a mapping gets at Matches.
struct MatchesAccess {
  std::string name = "Matches";
  std::string instance = {};  // the line that it lacks for that; may be empty
};

MatchesAccess FindMatchesAccess(const UnknownLines& run) {
  const resolve::ResolvedSpec& module = *run.mapping->spec;
  const std::string_view text = run.sources->text(DefinitionOfMapping(run, "Mapping")->name_span.file);
  if (const std::size_t at = text.find(" == INSTANCE Kelpie"); at != std::string_view::npos) {
    const std::size_t begin = text.find_last_of(" \n", at - 1) + 1;
    return {std::string(text.substr(begin, at - begin)) + "!Matches"};
  }
  const auto imports_it = [](const auto& entry) { return entry.second.contains("Kelpie"); };
  if (std::ranges::any_of(module.imports, imports_it)) return {};
  const auto is_taken = [&](const char* name) {
    return module.FindDefinition(name) || module.FindVariable(name) || module.FindConstant(name);
  };
  const auto names = {"Matches", "Captures", "Repeat", "LogLines", "LogNull", "LineNumber", "LineFile", "LineTime"};
  if (std::ranges::any_of(names, is_taken)) return {"Kelpie!Matches", "Kelpie == INSTANCE Kelpie\n"};
  return {"Matches", "INSTANCE Kelpie\n"};
}

// The present text of IgnoredLines, in a form that further disjuncts may follow, and the beginning of their lines.
std::pair<std::string, std::string> BeginIgnoredLines(const UnknownLines& run) {
  const resolve::Definition* const present = DefinitionOfMapping(run, "IgnoredLines");
  if (present == nullptr) return {"IgnoredLines ==\n", "  "};
  // With its column kept, its bullets stay aligned.
  const std::string text = std::string(present->span.column - 1, ' ').append(run.sources->TextOf(present->span));
  const std::size_t sign = text.find("==") + 2;
  const std::string_view last_line = run.sources->Line(present->span.file, present->span.end_line);
  const std::size_t comment = last_line.find("\\*", present->span.end_column - 1);
  const std::string end =
      (comment != std::string_view::npos ? "   " + std::string(last_line.substr(comment)) : "") + "\n";
  const tla::Span& body = run.mapping->expr(present->body).span;
  if (run.sources->TextOf(body).starts_with("\\/") && text.find('(', sign) > text.find("\\/", sign))
    return {text + end, std::string(body.column - 1, ' ')};
  const auto binds_weakly = [&](const char* word) { return text.find(word, sign) != std::string::npos; };
  const auto words = {"/\\", "\\land", "=>", "\\equiv", "IF", "CASE", "LET", "\\E", "\\A", "CHOOSE"};
  if (std::ranges::none_of(words, binds_weakly)) return {text + end, "  "};
  return {text.substr(0, sign) + " (\n" + std::string(sign, ' ') + text.substr(sign) + end + "  )\n", "  "};
}

std::string IgnoredLinesText(const observe::KindList& list, const UnknownLines& run) {
  const MatchesAccess matches = FindMatchesAccess(run);
  auto [text, indent] = BeginIgnoredLines(run);
  if (text != "IgnoredLines ==\n" && !list.conditions.empty()) text += indent + "\\* New:\n";
  bool has_pattern = false;
  const auto disjunct = [&](const std::vector<observe::LineTest>& tests) {
    const auto text_of = [&](const observe::LineTest& test) { return test.Text(matches.name); };
    has_pattern = has_pattern || std::ranges::count(tests, "", &observe::LineTest::literal) > 0;
    const std::string all = trace::Joined(tests, " /\\ ", text_of);
    return "\\/ " + (tests.size() > 1 ? "(" + all + ")" : all);
  };
  for (const observe::KindList::Condition& condition : list.conditions)
    text += indent + disjunct(condition.tests) + (condition.is_of_source ? "   \\* no step comes from there\n" : "\n");
  if (text == "IgnoredLines ==\n") text += "  \\/ FALSE\n";
  std::vector<std::string> undecided;
  for (const observe::KindList::Entry& entry : list.probable) {
    if (entry.first->tests.empty()) continue;
    const char* const end = entry.tests.empty() ? "   \\* it would also hide any faulty step of this kind\n" : "\n";
    const std::string line = indent + "\\* " + disjunct(entry.tests.empty() ? entry.first->tests : entry.tests) + end;
    if (std::ranges::count(undecided, line) == 0) undecided.push_back(line);
  }
  if (list.conditions.empty() && undecided.empty()) return "";
  if (!undecided.empty())
    text += indent + "\\* These may be steps. Add only those that are none:\n" + trace::Joined(undecided, "");
  return (has_pattern ? matches.instance : "") + text;
}

std::string KindListText(const RunsOfMapping& runs) {
  std::vector<const observe::UnknownKinds*> kinds;
  kinds.reserve(runs.size());
  for (const UnknownLines* const run : runs) kinds.push_back(&run->kinds);
  const UnknownLines& run = *runs.front();
  const resolve::Definition* const present = DefinitionOfMapping(run, "IgnoredLines");
  const observe::KindList list = observe::ListKinds(kinds, present != nullptr);
  std::string out;
  if (!list.probable.empty()) {
    out += "\nProbable steps, " + LinesOfKinds(list.probable) +
           ". Give each kind a rule, or correct the rule or the program:\n";
    WriteKindEntries(list.probable, runs, out);
  }
  if (!list.others.empty()) {
    out += "\nOther lines, " + LinesOfKinds(list.others) +
           ". Read them, because a step in new words looks like any of these:\n";
    WriteKindEntries(list.others, runs, out);
  }
  if (list.unlisted_count > 0)
    out += "\nThe list lacks " + Counted(list.unlisted_count, "line") + "; the next check shows their kinds.\n";
  const std::string declaration = IgnoredLinesText(list, run);
  if (declaration.empty()) return out;
  return out + "\nTo declare the lines that are no steps, paste this " +
         (present != nullptr ? "in place of the definition at " + PlaceText(*run.sources, present->name_span)
                             : "at the end of " + trace::PrintableLine(FileOfMapping(run)) + ", above its ====") +
         ":\n\n" + declaration;
}

}  // namespace

std::string UnknownLinesText(std::span<const CheckCase> cases) {
  std::vector<RunsOfMapping> mappings;
  std::string results;
  for (const CheckCase& c : cases) {
    if (!c.unknown) continue;
    const auto is_its_mapping = [&](const RunsOfMapping& runs) {
      return FileOfMapping(*runs.front()) == FileOfMapping(*c.unknown);
    };
    const auto runs = std::ranges::find_if(mappings, is_its_mapping);
    (runs != mappings.end() ? *runs : mappings.emplace_back()).push_back(c.unknown.get());
    if (c.unknown->without) results += "\n" + StoredCheckText(*c.unknown->without);
  }
  std::string out;
  for (const RunsOfMapping& runs : mappings) out += KindListText(runs);
  return results.empty() ? out : out + "\nIf none of the unknown lines is a step, this remains:\n" + results;
}

}  // namespace kelpie::report
