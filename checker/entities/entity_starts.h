// The first states of an entity: those of Init, and those of EntityStart.
//
//   EntityStarts starts(side);
//   if (const refine::Frontier* listed = starts.ListInit()) ...
//
// The methods about EntityStart require that the side has read the entity's first line last, with ReadAsStart.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/entities/entity_side.h"
#include "checker/entities/storage/state_codec.h"

namespace kelpie::entities {

// Of an entity's lines, the one that was read first. Null: there are none.
[[nodiscard]] const EntityLine* FindFirstRead(const std::vector<EntityLine>& lines);
// The line with the earliest stamp, if it was read later than that one but may have happened before it. Otherwise null.
[[nodiscard]] const EntityLine* FindLateStart(const LineOrder& order, const std::vector<EntityLine>& lines);
// Whether the line, which was mapped last, meets the conditions of EntityStart. True after an error, which a replay
// reports.
[[nodiscard]] bool AllowsStartAt(EntitySide& side, const EntityLine& line);

class EntityStarts {
 public:
  // `side` outlives the object.
  explicit EntityStarts(EntitySide& side) : side_(side) {}

  // Null: only the ordinary checker can begin there, because the states are too many, depend on the first line, or need
  // a remark.
  [[nodiscard]] const refine::Frontier* ListInit();

  struct Assumed {
    std::optional<refine::Frontier> listed;    // it may be empty
    std::shared_ptr<refine::Stepper> stepper;  // else: of the specification with EntityStart in place of Init
    eval::Status error;                        // else: why there is neither
  };
  [[nodiscard]] const Assumed& FindAssumed();

  // EntityStart as regions. Null: its states are so few that a list is faster, or regions cannot hold them.
  [[nodiscard]] const Regions* FindRegions();
  // The next two require that FindRegions has just succeeded.
  // Whether it is known to be finite, with more states than that.
  [[nodiscard]] bool HasMoreStatesThan(std::size_t count);
  // Whether it has a set beyond --max-set, such as 0..LineTime. The ordinary checker cannot begin there.
  [[nodiscard]] bool has_too_large_set() const { return described_ && described_->has_too_large_set; }

  // Whether a change of state may precede the action in a state of EntityStart. If none can, an entity whose first line
  // is that action has not begun before the log. The answer is true where it cannot be decided.
  [[nodiscard]] bool MayFollowAStep(const std::string& action);

 private:
  struct Described {
    std::shared_ptr<const program::Program> program =
        nullptr;  // with EntityStart in place of Init; null: there is none
    std::optional<Regions> regions = std::nullopt;
    bool is_few = false;
    bool has_too_large_set = false;
  };

  void Describe();
  // Up to `count_max` + 1.
  [[nodiscard]] eval::Result<std::size_t> CountStates(std::size_t count_max) const;
  // Without those that break an invariant. Nothing: they are more than the frontier may hold.
  [[nodiscard]] std::optional<refine::Frontier> ToFrontier(std::vector<eval::State> states) const;
  // From some state of EntityStart. An empty name is any action.
  [[nodiscard]] bool AllowsSteps(const std::vector<std::string>& actions, bool change_state);
  // Without `states`, from the initial states of the program.
  [[nodiscard]] bool AllowsStepsFrom(const refine::Frontier* states, std::shared_ptr<program::Program> program,
                                     const std::vector<std::string>& actions);

  EntitySide& side_;
  bool has_listed_init_ = false;
  std::optional<refine::Frontier> init_;
  std::optional<Assumed> assumed_;
  std::optional<Described> described_;
};

}  // namespace kelpie::entities
