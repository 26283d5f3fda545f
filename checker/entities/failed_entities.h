// The causes for which the entities of one thread have failed, and the later lines that nothing has checked.
//
//   slot.cause = causes.NumberOf(failure.cause);
//   causes.NoteUnchecked(slot.cause, line.position, is_counted);
//
// The lines are counted for every cause, because a resumed check may have another file of --accept.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checker/driver/entity_options.h"
#include "checker/entities/result/tally.h"
#include "checker/program/program.h"

namespace kelpie::entities {

// Whether a line of --accept is that title, or a broader one.
[[nodiscard]] bool IsListed(const driver::EntityOptions& options, const std::string& title);

// Whether the action gives each variable a value that does not depend on the state before it.
[[nodiscard]] bool SetsAllVariables(const program::Program& program, const std::string& action);

class FailedEntities {
 public:
  // `options` outlives the object.
  explicit FailedEntities(const driver::EntityOptions& options) : options_(options) {}

  // 0, with an empty title, stands for a cause that is not known: the checkpoint lacks it, or there are too many.
  [[nodiscard]] std::uint16_t NumberOf(const std::string& title);
  [[nodiscard]] const std::string& TitleOf(std::uint16_t cause) const { return rows_[cause].title; }
  [[nodiscard]] bool is_listed(std::uint16_t cause) const { return rows_[cause].is_listed; }

  // `is_counted`: Tally::taken_count has the line for this entity.
  void NoteUnchecked(std::uint16_t cause, const LinePosition& position, bool is_counted);
  void AddCounts(Tally& tally) const;

 private:
  struct Row {
    std::string title;
    bool is_listed = false;
    UncheckedLines unchecked = {};
  };

  const driver::EntityOptions& options_;
  std::vector<Row> rows_ = std::vector<Row>(1);
};

}  // namespace kelpie::entities
