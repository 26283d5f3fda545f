#include "checker/observe/operation_join.h"

#include <algorithm>
#include <utility>

namespace kelpie::observe {

std::optional<BadInput> AddResult(const trace::Claim& result, const std::string& operation, trace::Claim& claim) {
  const auto refuse = [&](const std::string& message, std::string found, std::string expected) {
    return BadInput{"operation-contradiction", "call and return of the operation " + operation + " " + message,
                    std::move(found), std::move(expected),
                    "say a thing once: arguments at the call, results at the return"};
  };
  if (!result.action.empty() && !claim.action.empty() && result.action != claim.action)
    return refuse("name different actions", result.action, claim.action);
  if (claim.action.empty()) claim.action = result.action;
  if (!result.args.positional.empty() && !claim.args.positional.empty())
    return refuse("both give arguments by position", "two lists", "names for those of one of them");
  if (!result.args.positional.empty()) claim.args.positional = result.args.positional;
  for (const auto& [name, value] : result.args.named) {
    const auto known = std::ranges::find(claim.args.named, name, &trace::Value::Field::first);
    if (known == claim.args.named.end()) {
      claim.args.named.emplace_back(name, value);
    } else if (known->second.kind() == trace::ValueKind::kUnknown) {
      known->second = value;
    } else if (!(known->second == value)) {
      return refuse("give the argument " + name + " different values", "", "");
    }
  }
  claim.reads.insert(claim.reads.end(), result.reads.begin(), result.reads.end());
  claim.updates.insert(claim.updates.end(), result.updates.begin(), result.updates.end());
  claim.frame_closed.insert(result.frame_closed.begin(), result.frame_closed.end());
  return std::nullopt;
}

}  // namespace kelpie::observe
