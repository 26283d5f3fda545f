// The step by which the log's time passes for the entities (docs/logs/entities.md#deadlines).
//
//   std::optional<std::int64_t> time = mapping.ReadTime(event, place);
//   MarkAsTick(*time, copy_of_event);
//   mapping.Translate(copy_of_event, place);       // claims the action of the tick with that time
//
// A mapping declares it as EntityTick, or checker/slice finds it in the rules.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "checker/observe/mapping/mapped_states.h"
#include "tla/source/diagnostic.h"

namespace kelpie::observe {

// checker/slice adds this definition to a mapping whose rules set a clock. It is a string with the name of the action
// that the rules compose with other steps, or else the variable that the actions set themselves.
inline constexpr std::string_view kTickOfRules = "Kelpie!Tick";
// In the latter case it adds this action to the specification, which only sets the variable.
inline constexpr const char* kAddedTick = "(tick)";
inline constexpr const char* kAddedTickParameter = "time";

struct EntityTick {
  enum class Kind : std::uint8_t {
    kDeclared,  // all entities take it before a line whose time is greater than all earlier ones
    kOfChange,  // the other entities take it with a line whose time differs from the last one
    kOfLine,    // the other entities take it with each line that has a time
  };

  Kind kind = Kind::kDeclared;
  std::string action;
  std::string parameter;
  ExprId body;       // of the definition
  ExprId time = {};  // of kDeclared
  // Of the other kinds: the actions that may change the clock, with their parameter for it; empty: they have none.
  std::map<std::string, std::string> setters = {};
};

// Nothing: the mapping has none, or an error was added.
[[nodiscard]] std::optional<EntityTick> FindEntityTick(MappedStates& states, tla::Diagnostics& diagnostics);
// The slot in `program` of the variable that a tick of kind kDeclared sets. `tick` may be null.
[[nodiscard]] std::optional<std::uint32_t> FindDeclaredClock(const Program& program, const EntityTick* tick);

// The event keeps its fields, so that a report can quote the line that showed the time.
void MarkAsTick(std::int64_t time, trace::Event& event);
// Nothing: the event is no tick.
[[nodiscard]] std::optional<std::int64_t> TimeOfTick(const trace::Event& event);

}  // namespace kelpie::observe
