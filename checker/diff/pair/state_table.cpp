#include "checker/diff/pair/state_table.h"

#include <algorithm>
#include <optional>
#include <set>

#include "checker/report/phrases.h"
#include "checker/value/value_order.h"

namespace kelpie::diff {

namespace {

using eval::Value;

constexpr std::size_t kChangedRowsMax = 200;
constexpr std::size_t kValueBytesMax = 2'000;
constexpr std::size_t kShortSetBytesMax = 40;

// The value at a place, or the text that stands for its absence.
struct Cell {
  std::optional<Value> value;
  std::string text;

  [[nodiscard]] bool is_known() const { return value || text == "-"; }
};
using Cells = std::array<Cell, 4>;  // left before, left after, right before, right after

bool AreDifferent(const Cell& a, const Cell& b) {
  if (a.value && b.value) return !eval::Same(*a.value, *b.value);
  return a.is_known() && b.is_known() && a.value.has_value() != b.value.has_value();
}

Cell CellOf(const States& states, std::size_t slot) {
  if (states.empty()) return {};
  const Value& value = states.front()[slot];
  const bool is_sure =
      std::ranges::all_of(states, [&](const eval::State& state) { return eval::Same(state[slot], value); });
  return is_sure && !value.is_unset() ? Cell{value, ""} : Cell{std::nullopt, "?"};
}

std::string CellText(const Cell& cell) {
  return cell.value ? report::Shorten(eval::ToString(*cell.value), kValueBytesMax) : cell.text;
}

std::string AfterText(const Cell& before, const Cell& after) {
  std::string text = CellText(after);
  if (text.size() <= kShortSetBytesMax || !before.value || !after.value || !before.value->is_set() ||
      !after.value->is_set()) {
    return text;
  }
  text.clear();
  after.value->ForEachDifference(*before.value, [&text](const Value& element, bool is_in) {
    text.append(text.empty() ? "" : ", ").append(is_in ? "gains " : "loses ").append(eval::ToString(element));
    return text.size() < kValueBytesMax;
  });
  return text.empty() ? "unchanged" : report::Shorten(text, kValueBytesMax);
}

bool IsChanged(const Cells& cells) {
  // Without a state before, all that can be seen is where the two states after differ.
  const bool has_before = cells[0].is_known() && cells[2].is_known();
  return AreDifferent(cells[0], cells[1]) || AreDifferent(cells[2], cells[3]) ||
         (!has_before && AreDifferent(cells[1], cells[3]));
}

StateRow RowOf(std::string place, const Cells& cells) {
  const bool is_changed = IsChanged(cells);
  const bool has_both = cells[1].is_known() && cells[3].is_known();
  const auto after = [&](std::size_t i) {
    return is_changed ? AfterText(cells[i], cells[i + 1]) : CellText(cells[i + 1]);
  };
  return {std::move(place),
          {CellText(cells[0]), CellText(cells[2])},
          {after(0), after(2)},
          is_changed,
          is_changed && (!has_both || AreDifferent(cells[1], cells[3]))};
}

void AddChangedPlaces(const std::string& variable, std::vector<Value>& path, const Cells& cells,
                      std::vector<StateRow>& rows) {
  if (!IsChanged(cells) || rows.size() >= kChangedRowsMax) return;
  const auto has_parts = [](const Cell& cell) {
    if (!cell.value) return !cell.is_known();
    return cell.value->is_function() && (!cell.value->is_sequence() || cell.value->size() > 4);
  };
  const auto is_empty = [](const Cell& cell) {
    return cell.value && cell.value->is_function() && cell.value->size() == 0;
  };
  const bool descends = std::ranges::all_of(cells, [&](const Cell& cell) { return has_parts(cell) || is_empty(cell); });
  if (!descends) return rows.push_back(RowOf(observe::PathText(variable, path), cells));
  std::set<Value, eval::ValueLess> keys;
  for (const Cell& cell : cells) {
    for (std::size_t i = 0; cell.value && i < cell.value->size(); ++i) keys.insert(cell.value->Key(i));
  }
  for (const Value& key : keys) {
    Cells parts = cells;
    for (Cell& part : parts) {
      if (!part.value) continue;
      const Value* const item = part.value->Apply(key);
      part = item != nullptr ? Cell{*item, ""} : Cell{std::nullopt, "-"};
    }
    path.push_back(key);
    AddChangedPlaces(variable, path, parts, rows);
    path.pop_back();
  }
}

}  // namespace

std::vector<StateRow> CompareChanges(const program::Program& program, const std::array<StateChange, 2>& changes) {
  std::vector<StateRow> rows;
  std::vector<StateRow> unchanged;
  for (std::size_t slot = 0; slot < program.spec->variables.size(); ++slot) {
    const Cells cells = {CellOf(changes[0].before, slot), CellOf(changes[0].after, slot),
                         CellOf(changes[1].before, slot), CellOf(changes[1].after, slot)};
    const std::string& variable = program.spec->variables[slot].name;
    std::vector<Value> path;
    AddChangedPlaces(variable, path, cells, rows);
    const bool has_any = std::ranges::any_of(cells, [](const Cell& cell) { return cell.value || !cell.text.empty(); });
    if (!IsChanged(cells) && has_any) unchanged.push_back(RowOf(variable, cells));
  }
  std::stable_partition(rows.begin(), rows.end(), [](const StateRow& row) { return row.is_different; });
  rows.insert(rows.end(), unchanged.begin(), unchanged.end());
  return rows;
}

}  // namespace kelpie::diff
