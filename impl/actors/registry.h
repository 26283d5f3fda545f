// The actor types that a node knows. An actor's name selects its type: "account:alice" has the type "account".
//
//   Registry types = SampleTypes();
//   types.Add("echo", std::make_shared<Echo>());
//   const ActorType* type = types.TypeOf("echo:one");
//
// The type is part of the name so that the store needs no row for it, and no call can reach a state of another type.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "impl/actors/actor_type.h"

namespace kelpie::actors {

inline constexpr char kTypeSeparator = ':';

// A name without the separator has the type "counter".
[[nodiscard]] std::string_view TypeNameOf(std::string_view actor);

// Returns an empty string if the actor's type is among `types`, and otherwise a message that lists them.
[[nodiscard]] std::string CheckType(std::string_view actor, const std::vector<std::string>& types);

class Registry {
 public:
  // Replaces an earlier type of the same name.
  void Add(std::string name, std::shared_ptr<const ActorType> type);
  // Returns null if the actor's type is not registered.
  [[nodiscard]] const ActorType* TypeOf(std::string_view actor) const;
  [[nodiscard]] std::vector<std::string> names() const;

 private:
  std::map<std::string, std::shared_ptr<const ActorType>, std::less<>> types_;
};

// The types counter, account and agent of samples.h. The registry lives as long as the process.
[[nodiscard]] const Registry& SampleTypes();

}  // namespace kelpie::actors
