#include "checker/driver/log/line_use.h"

#include <algorithm>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

namespace kelpie::driver {

std::optional<trace::Event> WithoutLineText(const trace::Event& line) {
  using Field = trace::Value::Field;
  if (!line.log || line.log->parts.empty() || line.claims.empty()) return std::nullopt;
  const auto is_text = [](const Field& field) { return field.first == "text"; };
  // A field `text` that a call or a return has itself is among the operation's fields, or the two differ in it.
  const std::vector<Field>& own = line.claims[0].args.named;
  const bool are_both_own = line.log->is_text || std::ranges::count(line.log->differing, "text") > 0;
  const auto is_added_text = [&](const Field& field) {
    return is_text(field) && !are_both_own && !field.second.is_unknown() && std::ranges::count(own, field) == 0;
  };
  trace::LogLine log = *line.log;
  std::size_t removed = std::erase_if(log.parts, is_text);
  for (auto& [name, part] : log.parts) {
    if (name != "call" && name != "return") continue;
    std::vector<Field> fields = part.fields();
    removed += std::erase_if(fields, is_added_text);
    part = trace::Value::Record(std::move(fields));
  }
  if (removed == 0) return std::nullopt;
  trace::Event without = line;
  without.log = std::make_shared<const trace::LogLine>(std::move(log));
  return without;
}

}  // namespace kelpie::driver
