#include "checker/driver/log/ambiguous_fields.h"

#include <algorithm>
#include <memory>
#include <span>
#include <utility>
#include <vector>

namespace kelpie::driver {

namespace {

using AmbiguousKeys = std::span<const std::string>;

constexpr trace::AuditCap kValuesCap{8, "values of one field", "this line was ignored without trying further ones"};
constexpr trace::AuditCap kKeysCap{64, "repeated fields", "this line was ignored without trying further ones"};

// Gives each of the keys its value with the suffix, such as "#2". Returns whether the fields have such a value.
bool ChooseValues(std::vector<trace::Value::Field>& fields, AmbiguousKeys keys, const std::string& suffix) {
  bool is_chosen = false;
  for (auto& [name, value] : fields) {
    if (value.kind() == trace::ValueKind::kRecord) {
      std::vector<trace::Value::Field> inner = value.fields();
      if (ChooseValues(inner, keys, suffix)) {
        value = trace::Value::Record(std::move(inner));
        is_chosen = true;
      }
    }
    if (!name.ends_with(suffix)) continue;
    std::string key = name.substr(0, name.size() - suffix.size());
    if (std::ranges::count(keys, key) == 0 || std::ranges::count(fields, key, &trace::Value::Field::first) > 0)
      continue;
    name = std::move(key);
    is_chosen = true;
  }
  return is_chosen;
}

}  // namespace

std::optional<std::string> FindNeededAmbiguity(const trace::Event& line,
                                               const std::function<bool(const trace::Event&)>& is_taken) {
  if (!line.log || line.log->differing.empty() || line.claims.size() != 1) return std::nullopt;
  const auto has_taken_reading = [&](AmbiguousKeys keys) {
    for (std::size_t number = 1; number <= kValuesCap.max; ++number) {
      const std::string suffix = "#" + std::to_string(number);
      trace::Event reading = line;
      trace::LogLine log = *line.log;
      log.own_fields.insert(log.own_fields.end(), keys.begin(), keys.end());
      const bool is_in_parts = ChooseValues(log.parts, keys, suffix);
      if (!ChooseValues(reading.claims[0].args.named, keys, suffix) && !is_in_parts) break;
      reading.log = std::make_shared<const trace::LogLine>(std::move(log));
      if (is_taken(reading)) return true;
    }
    return false;
  };
  const AmbiguousKeys all = line.log->differing;
  for (std::size_t i = 0; i < std::min(all.size(), kKeysCap.max); ++i) {
    if (has_taken_reading(all.subspan(i, 1))) return all[i];
  }
  if (all.size() < 2 || !has_taken_reading(all)) return std::nullopt;
  // The keys before the needed one can be left out together.
  std::size_t first = 0;
  while (first + 1 < std::min(all.size(), kKeysCap.max) && has_taken_reading(all.subspan(first + 1))) ++first;
  return all[first];
}

const trace::AuditCap* FindCapOfAmbiguity(const trace::Event& line, const LineUse& use) {
  const AmbiguousKeys all = line.log->differing;
  for (std::size_t i = 0; i < all.size() && line.claims.size() == 1; ++i) {
    const auto is_inside = [&](const std::string& name) { return (name + ".").find("." + all[i] + ".") < name.size(); };
    if (!use.MayRead(all[i]) && std::ranges::none_of(use.names(), is_inside)) continue;
    if (kKeysCap.IsReached(i)) return &kKeysCap;
    for (std::vector<trace::Value::Field> fields : {line.claims[0].args.named, line.log->parts}) {
      if (ChooseValues(fields, all.subspan(i, 1), "#" + std::to_string(kValuesCap.max + 1))) return &kValuesCap;
    }
  }
  return nullptr;
}

}  // namespace kelpie::driver
