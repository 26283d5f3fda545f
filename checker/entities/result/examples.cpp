#include "checker/entities/result/examples.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "checker/driver/log/mapped_lines.h"
#include "checker/driver/page/event_table.h"
#include "checker/driver/page/pack_run.h"
#include "checker/entities/replayer.h"
#include "checker/entities/storage/state_codec.h"
#include "checker/report/entity_causes.h"
#include "checker/slice/proof.h"
#include "checker/stored/former_titles.h"
#include "trace/file/log/related_logs.h"

namespace kelpie::entities {

namespace {

// Finding a line in a compressed file takes as long as reading all before it.
bool IsInFile(const refine::EventReference& where, const trace::file::ReaderOptions* reader) {
  return reader != nullptr && !trace::file::HasCompressedName(where.file);
}

std::string TextOfLine(const EntityLine& line, const refine::EventReference& where,
                       const trace::file::ReaderOptions* reader) {
  std::string text = IsInFile(where, reader) ? driver::LineOf(where, *reader) : "";
  if (!text.empty()) return text;
  const trace::Event& event = line.event;
  for (std::size_t i = 0; event.log && event.log->is_text && i < event.claims.size(); ++i) {
    const auto& fields = event.claims[i].args.named;
    const auto whole = std::ranges::find(fields, "text", &trace::Value::Field::first);
    if (whole != fields.end()) return driver::QuoteRecord(whole->second.text());
  }
  return driver::QuoteRecord(driver::FieldsText(event));
}

Replay WithEarlierLines(Replay replay) {
  if (!replay.earlier) return replay;
  replay.earlier->lines += replay.segment.lines;
  replay.segment = *std::exchange(replay.earlier, std::nullopt);
  return replay;
}

// A checkpoint may have a broader title.
bool Repeats(const report::CheckCase& c, const Failure& failure) {
  return c.result.verdict == failure.verdict &&
         (failure.verdict == refine::Verdict::kConforms ||
          report::CoversTitle(report::PrintedTitle(failure.cause), stored::TitlesOfCause(c)));
}

// Sets `replay` to the one that is shown. `key`: as for DecodeFrontier.
report::CheckCase ReplayFailure(Replayer& replayer, const Failure& failure, const eval::Value* key, Replay& replay) {
  const auto explain = [&] {
    Origin& origin = replay.segment.origin;
    refine::Stepper& stepper = *replayer.side().stepper();
    if (key != nullptr && origin.kind == Origin::Kind::kStates)
      origin.states = EncodeFrontier(DecodeFrontier(origin.states, stepper, key), stepper);
    return replayer.Explain(replay);
  };
  replay = WithEarlierLines(failure.replay);
  report::CheckCase c = explain();
  // The states between the two segments may have come from a solver that this replay does not ask as often.
  if (Repeats(c, failure)) return c;
  replay = failure.replay;
  return explain();
}

// The key is a string unless one of the kept lines shows otherwise.
eval::Value KeyValueOf(EntitySide& side, const Replay& replay) {
  for (const EntityLine& line : DecodeLines(WithEarlierLines(replay).segment.lines)) {
    (void)side.Map(line, replay.key);
    if (const eval::Value keys = side.declarations().FindSelected(); keys.size() > 0) return keys.item(0);
  }
  return eval::Value::String(replay.key);
}

struct KeyedReplayer {
  std::optional<Setup> setup;
  std::optional<Replayer> replayer;
};

// With the key in place of the placeholder of ThisEntity. Nothing: there is no placeholder, or the result differs.
std::optional<report::CheckCase> ReplayWithKey(EntitySide& side, const CheckOptions& options, const Failure& failure,
                                               bool is_text, KeyedReplayer& keyed, Replay& replay) {
  const program::Program& spec = *side.spec().loaded.program;
  const std::optional<resolve::ConstantId> ids = slice::FindIdConstant(spec);
  if (!ids || failure.replay.key.empty()) return std::nullopt;
  const eval::Value key = is_text ? eval::Value::String(failure.replay.key) : KeyValueOf(side, failure.replay);
  keyed.replayer.reset();
  Setup& setup = keyed.setup.emplace(side.setup());
  setup.header.constants.emplace_back(spec.spec->constants[ids->index].name,
                                      observe::ToTrace(eval::Value::SetFromSorted({key})));
  try {
    keyed.replayer.emplace(setup, options);
  } catch (const std::runtime_error&) {
    return std::nullopt;  // the key breaks an ASSUME
  }
  report::CheckCase c = ReplayFailure(*keyed.replayer, failure, &key, replay);
  return Repeats(c, failure) ? std::optional(std::move(c)) : std::nullopt;
}

void AddExplorer(Replayer& replayer, const std::vector<EntityLine>& lines, std::uint64_t earlier_count,
                 const trace::file::ReaderOptions* reader, report::CheckCase& c) {
  driver::KeptLines kept{.reader = reader != nullptr ? *reader : trace::file::ReaderOptions()};
  for (const EntityLine& line : lines) {
    const refine::EventReference& where = replayer.side().Where(line, earlier_count + kept.lines.size() + 1);
    kept.lines.push_back(
        {&line.event, where, line.time_ns, IsInFile(where, reader) ? "" : TextOfLine(line, where, nullptr)});
  }
  driver::AddPackedRun(replayer.side().spec(), replayer.side().setup().options, c, &kept);
}

// Of a violation at that line.
std::string FindHint(Replayer& replayer, const report::EntityExample& example, const EntityLine& line) {
  observe::MappedEntities& declarations = replayer.side().declarations();
  const std::vector<refine::Explanation>& explanations = example.check.result.explanations;
  if (explanations.empty() || observe::TimeOfTick(line.event)) return "";
  if (example.line_count == 1 && !declarations.has_start()) {
    return "this is the entity's first line; if entities may have begun before the log, define EntityStart in the "
           "mapping";
  }
  if (example.line_count == 1 || !declarations.has_done() || explanations.front().before.empty()) return "";
  if (!declarations.IsDone(explanations.front().before).value_or(false)) return "";
  Replay alone{.key = example.key};
  AppendLine(line, alone.segment.lines);
  if (!replayer.Search(std::move(alone), {}).conforms()) return "";
  return "the entity was done, and this line could begin a new one; if ids are reused, the specification must allow "
         "that step after EntityDone, or the key in Entities must tell the two lives apart";
}

// The indexes of the last lines before `end`. A tick is left out if the next event quotes the same line, or if not all
// lines fit. The last event stays, and so does the entity's first, or the report would speak of an earlier line.
std::vector<std::size_t> ChooseQuotedLines(const std::vector<EntityLine>& lines, std::size_t end, bool has_first_event,
                                           std::size_t count_max) {
  const auto is_quoted = [&](std::size_t i) {
    if (!observe::TimeOfTick(lines[i].event) || i + 1 == end || (i == 0 && has_first_event)) return true;
    return end <= count_max && lines[i + 1].position.index != lines[i].position.index;
  };
  std::vector<std::size_t> chosen;
  for (std::size_t i = end; i-- > 0 && chosen.size() < count_max;) {
    if (is_quoted(i)) chosen.push_back(i);
  }
  std::ranges::reverse(chosen);
  return chosen;
}

}  // namespace

report::EntityExample ExplainEntity(const Setup& setup, const Failure& failure,
                                    const trace::file::ReaderOptions* reader) {
  const std::size_t quoted_max = setup.entities.key ? 1'000 : 20;
  CheckOptions options = setup.options;
  options.with_coverage = false;
  options.evaluation.print = nullptr;
  options.budget.kept_steps_min = 2 * PageOptions::kEventsMax;
  Replayer replayer(setup, options);
  KeyedReplayer keyed;
  Replay replay;
  std::optional<report::CheckCase> with_key = ReplayWithKey(replayer.side(), options, failure, false, keyed, replay);
  // The other id of a step is a string, which only a string can be compared with.
  if (!with_key) with_key = ReplayWithKey(replayer.side(), options, failure, true, keyed, replay);
  Replayer& explainer = with_key && keyed.replayer ? *keyed.replayer : replayer;
  report::CheckCase c = with_key ? std::move(*with_key) : ReplayFailure(replayer, failure, nullptr, replay);
  const Segment& first = failure.replay.earlier ? *failure.replay.earlier : failure.replay.segment;
  report::EntityExample example{.key = replay.key,
                                .is_assumed = replay.is_assumed,
                                .lacks_first_lines = first.earlier_count > 0,
                                .line_count = failure.line_count,
                                .index = failure.position.index};
  const std::vector<EntityLine> lines = DecodeLines(replay.segment.lines);
  const std::uint64_t earlier_count = replay.segment.earlier_count;
  const bool has_failed_line = !replay.is_at_end && failure.line_count > earlier_count;
  const std::size_t end = has_failed_line ? failure.line_count - earlier_count : lines.size();
  const std::size_t shown_count = std::min(end, lines.size());
  for (std::size_t i = 0; i < shown_count && !c.result.liveness.empty(); ++i)
    c.owed_since.push_back(replayer.side().Where(lines[i], earlier_count + i + 1));
  for (const std::size_t i : ChooseQuotedLines(lines, shown_count, earlier_count == 0, quoted_max)) {
    const refine::EventReference& where = replayer.side().Where(lines[i], earlier_count + i + 1);
    const std::string prefix = observe::TimeOfTick(lines[i].event) ? "the time of " : "";
    example.lines.push_back({where.index, where.file, where.line, prefix + TextOfLine(lines[i], where, reader)});
    if (c.result.failed_at && c.result.failed_at->index == where.index) c.line_text = example.lines.back().text;
  }
  if (lines.empty() && failure.verdict != refine::Verdict::kConforms) {
    c.result.failed_at = {
        .index = earlier_count, .file = setup.files->NameOf(failure.position.file), .line = failure.position.line};
  }
  if (options.page.is_wanted && !lines.empty()) AddExplorer(explainer, lines, earlier_count, reader, c);
  c.result.way = nullptr;
  example.check = std::move(c);
  if (failure.verdict == refine::Verdict::kViolates && has_failed_line && end <= lines.size())
    example.hint = FindHint(explainer, example, lines[end - 1]);
  return example;
}

}  // namespace kelpie::entities
