// Pairs kinds of lines with actions, and their fields with the parameters.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "checker/init/actions.h"
#include "checker/init/kinds.h"

namespace kelpie::init {

struct Argument {
  const Column* whole = nullptr;                             // null: the argument is open
  std::vector<std::pair<std::string, const Column*>> parts;  // the known fields of an open record
};

// Points into the kinds and the actions that it was made from.
struct Rule {
  enum class Evidence : std::uint8_t { kNone, kName, kReplay };

  const Kind* kind = nullptr;
  const Action* action = nullptr;  // without evidence: the most likely one, or null
  std::vector<Argument> arguments;
  Evidence evidence = Evidence::kNone;

  [[nodiscard]] bool is_active() const { return evidence != Evidence::kNone; }
  [[nodiscard]] std::size_t KnownArgumentCount() const;
};

// The rule that reads `kind` as `action`, without evidence.
[[nodiscard]] Rule PairArguments(const Kind& kind, const Action& action);

// One rule for each kind. It is active if the kind and the action are each other's single best match by name.
[[nodiscard]] std::vector<Rule> PairByName(const std::vector<Kind>& kinds, const std::vector<Action>& actions);

}  // namespace kelpie::init
