#include "impl/actors/registry.h"

#include <utility>

#include "impl/actors/samples.h"

namespace kelpie::actors {

std::string_view TypeNameOf(std::string_view actor) {
  const std::size_t end = actor.find(kTypeSeparator);
  return end == std::string_view::npos ? "counter" : actor.substr(0, end);
}

std::string CheckType(std::string_view actor, const std::vector<std::string>& types) {
  std::string list;
  for (const std::string& type : types) {
    if (type == TypeNameOf(actor)) return "";
    list += (list.empty() ? "" : ",") + type;
  }
  return "there is no actor type '" + std::string(TypeNameOf(actor)) + "'; the types are " + list;
}

void Registry::Add(std::string name, std::shared_ptr<const ActorType> type) {
  types_[std::move(name)] = std::move(type);
}

const ActorType* Registry::TypeOf(std::string_view actor) const {
  const auto found = types_.find(TypeNameOf(actor));
  return found == types_.end() ? nullptr : found->second.get();
}

std::vector<std::string> Registry::names() const {
  std::vector<std::string> names;
  names.reserve(types_.size());
  for (const auto& entry : types_) names.push_back(entry.first);
  return names;
}

const Registry& SampleTypes() {
  static const Registry registry = [] {
    Registry types;
    types.Add("counter", std::make_shared<Counter>());
    types.Add("account", std::make_shared<Account>());
    types.Add("agent", std::make_shared<Agent>());
    return types;
  }();
  return registry;
}

}  // namespace kelpie::actors
