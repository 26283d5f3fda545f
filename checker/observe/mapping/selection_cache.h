// Remembers which branch takes a line, for a formula whose conditions only compare fields with fixed values, or
// search one field for fixed texts.
//
//   const auto* branches = cache.Find(event, log);
//   if (branches == nullptr) ... selector.Select(frame, log) ... cache.Add(event, log, selector.branches());
//
// The selection then depends only on the values of the compared fields, on which texts occur, and on which fields the
// line has.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/eval/modules/text_pattern.h"
#include "checker/observe/mapping/branch_selector.h"
#include "checker/value/value_order.h"

namespace kelpie::observe {

class SelectionCache {
 public:
  static constexpr std::size_t kEntriesMax = 64;
  static constexpr std::size_t kTextsMax = 32;  // each is sought in every line
  using Branches = std::vector<BranchSelector::Selected>;

  SelectionCache(const MappingFormula& formula, MappedStates& states) : is_usable_(states.evaluator().uses_caches()) {
    const auto is_plain = [](const FieldPath& field) { return field.names.size() == 1; };
    for (const MappingFormula::Node& node : formula.nodes) {
      if (node.uses != nullptr && !std::ranges::all_of(node.uses->fields, is_plain)) is_usable_ = false;
      if (node.kind != MappingFormula::Kind::kCondition) continue;
      const std::optional<MappedStates::FieldTest> test = states.FieldTestOf(node.expr);
      conditions_.push_back(node.expr);
      if (!test && !AddSearch(states.TextSearchOf(node.expr))) is_usable_ = false;
      if (!test) continue;
      const auto is_tested = [&](const FieldPath* known) { return known->Text() == test->field->Text(); };
      if (std::ranges::none_of(fields_, is_tested)) fields_.push_back(test->field);
    }
  }

  // Whether it may be asked about the line in `frame`, which no condition may read in a converted form.
  [[nodiscard]] bool Applies(const eval::State& frame, const MappedStates& states, EventConversion& conversion) const {
    const auto reads_as_written = [&](ExprId condition) { return &conversion.FrameFor(condition, frame) == &frame; };
    return is_usable_ && !states.IsResultUnknown(frame) && std::ranges::all_of(conditions_, reads_as_written);
  }

  // Null: no such line was added. The result is valid until the next Add.
  [[nodiscard]] const Branches* Find(const eval::Value& event, const trace::LogLine* log) {
    tested_.clear();
    for (const FieldPath* const field : fields_) tested_.push_back(field->In(event));
    if (searched_ != nullptr) Search(searched_->In(event));
    const auto is_same = [](const eval::Value* value, const eval::Value& known) {
      return value == nullptr || known.is_unset() ? value == nullptr && known.is_unset() : eval::Same(*value, known);
    };
    for (const Entry& entry : entries_) {
      if (found_ == entry.found && std::ranges::equal(tested_, entry.tested, is_same) &&
          eval::Same(event.Domain(), entry.domain) && entry.is_verbatim == (log != nullptr && log->is_verbatim) &&
          (log != nullptr ? entry.own_fields == log->own_fields : entry.own_fields.empty()))
        return &entry.branches;
    }
    return nullptr;
  }

  // Requires: Find has just been asked about the line. It keeps only a line that one branch takes.
  void Add(const eval::Value& event, const trace::LogLine* log, const Branches& branches) {
    if (branches.size() != 1 || entries_.size() == kEntriesMax) return;
    Entry& entry = entries_.emplace_back(Entry{.found = found_, .domain = event.Domain(), .branches = branches});
    for (const eval::Value* const value : tested_)
      entry.tested.push_back(value != nullptr ? *value : eval::Value::Unset());
    entry.is_verbatim = log != nullptr && log->is_verbatim;
    if (log != nullptr) entry.own_fields = log->own_fields;
  }

  void Clear() { entries_.clear(); }

 private:
  struct Entry {
    std::vector<eval::Value> tested = {};  // unset: the line lacks the field
    std::uint32_t found = 0;
    eval::Value domain;
    bool is_verbatim = false;
    std::vector<std::string> own_fields = {};
    Branches branches;
  };

  bool AddSearch(MappedStates::TextSearch search) {
    if (search.field == nullptr) return false;
    if (searched_ == nullptr) searched_ = search.field;
    texts_.push_back(search.text);
    return texts_.size() <= kTextsMax && searched_->Text() == search.field->Text();
  }

  // A value that is no string is compared as a whole.
  void Search(const eval::Value* value) {
    found_ = 0;
    if (value == nullptr || value->kind() != eval::ValueKind::kString) return tested_.push_back(value);
    const std::string_view line = value->symbol().text();
    for (const std::string_view text : texts_)
      found_ = found_ << 1U | (eval::TextPattern::LiteralOccursIn(text, line) ? 1U : 0U);
  }

  bool is_usable_;
  const FieldPath* searched_ = nullptr;
  std::vector<std::string_view> texts_;
  std::uint32_t found_ = 0;  // a bit for each text that the last line has
  std::vector<ExprId> conditions_;
  std::vector<const FieldPath*> fields_;    // that the conditions test
  std::vector<const eval::Value*> tested_;  // their values in the last line
  std::vector<Entry> entries_;
};

}  // namespace kelpie::observe
