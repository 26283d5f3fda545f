#include "checker/driver/stuck/file_lines.h"

#include <algorithm>
#include <set>

namespace kelpie::driver {

namespace {

bool HoldsObject(const eval::Value& whole, const eval::Value& part, int depth) {
  const auto holds = [&](const eval::Value& item) { return HoldsObject(item, part, depth - 1); };
  return whole.is_same_object(part) || (depth > 0 && std::ranges::any_of(whole.items(), holds));
}

// The entry is the line or a part of it, or has such a field.
bool ComesFromLine(const eval::Value& entry, const eval::Value& line) {
  constexpr int kDepthMax = 4;
  const auto is_shared = [&](const eval::Value& part) {
    return !part.items().empty() && HoldsObject(line, part, kDepthMax);
  };
  return is_shared(entry) || std::ranges::any_of(entry.items(), is_shared);
}

std::optional<trace::Place> FindInFiles(const eval::Evaluator& evaluator, const eval::Value& entry) {
  std::optional<trace::Place> found;
  for (const auto& [file, content] : evaluator.files()) {
    const bool is_table = file.first == resolve::Builtin::kCsvRead;
    const std::span<const eval::Value> numbers = content.items()[0].items();
    const std::span<const eval::Value> lines = content.items()[1].items();
    for (std::size_t i = 0; i < lines.size() && (is_table || numbers.size() == lines.size()); ++i) {
      if (!ComesFromLine(entry, lines[i])) continue;
      if (found) return std::nullopt;
      found = {.file = file.second, .line = is_table ? i + 1 : static_cast<std::uint64_t>(numbers[i].as_int())};
    }
  }
  return found;
}

}  // namespace

void AddFileLines(const eval::Evaluator& evaluator, const LogPosition& log, report::Stuck& stuck) {
  std::set<std::uint64_t> positions = {stuck.position};
  for (const report::Stuck::Step& step : stuck.steps) positions.insert(step.event.line);
  for (const refine::Explanation& explanation : stuck.explanations()) {
    for (const refine::Writer& writer : explanation.written_by) positions.insert(writer.event.line);
    for (const refine::BlamedElement& element : explanation.elements) positions.insert(element.event.line);
  }
  for (const std::uint64_t position : positions) {
    const std::optional<eval::Value> entry = log.LineAt(static_cast<std::int64_t>(position));
    if (const auto place = entry ? FindInFiles(evaluator, *entry) : std::nullopt) stuck.places[position] = *place;
  }
}

}  // namespace kelpie::driver
