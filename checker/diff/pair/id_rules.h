// Which values of one run are ids, and the hash of a step that does not depend on them.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/diff/spec_names.h"
#include "checker/diff/step.h"

namespace kelpie::diff {

// What a window knows of a step without comparing it with another one.
struct StepShape {
  static constexpr std::size_t kIdsMax = 4;

  std::uint64_t hash = 0;          // equal for steps that are equal under some renaming
  std::vector<std::uint64_t> ids;  // ScalarHash of the first kIdsMax distinct ids outside of sets and sequences
  std::size_t weight = 0;          // about the number of values that the step holds
};

class IdRules {
 public:
  // `declared`: the names of --id; it outlives this object. `is_automatic`: every name with a class is an id.
  IdRules(SpecNames names, const std::set<std::string>& declared, bool is_automatic)
      : names_(std::move(names)), declared_(declared), is_automatic_(is_automatic) {}

  // Nothing unless the value is an id wherever it stands. Only ids of one class can be paired.
  [[nodiscard]] std::optional<std::uint64_t> ClassOf(const eval::Value& value) const {
    return is_automatic_ ? names_.ClassOf(value) : std::nullopt;
  }
  [[nodiscard]] bool IsDeclared(const std::string& name) const { return has_declared() && declared_.contains(name); }
  [[nodiscard]] bool has_declared() const { return !declared_.empty(); }
  // Whether the key is a field name, so that no renaming changes it.
  [[nodiscard]] bool IsFieldName(const eval::Value& key) const {
    return key.kind() == eval::ValueKind::kString && !names_.ClassOf(key);
  }

  void FindShape(const Step& step, StepShape& shape) const;

 private:
  [[nodiscard]] std::uint64_t HashOf(const eval::Value& value, bool is_declared, bool is_plain_argument,
                                     StepShape& shape) const;

  SpecNames names_;
  const std::set<std::string>& declared_;
  bool is_automatic_;
};

}  // namespace kelpie::diff
