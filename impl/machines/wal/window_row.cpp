#include "impl/machines/wal/window_row.h"

#include <sstream>

namespace kelpie::machines {

store::Key WindowKey(const std::string& client) { return "window/" + client; }

// One line a field: the mark, then the operations.
std::string Encode(const WindowRow& row) {
  std::string text = std::to_string(row.low_water);
  for (const auto& [key, operation] : row.results) text += "\n" + ToText(operation);
  return text;
}

std::string Encode(const EffectsRow& row) { return std::to_string(row.count) + "\n" + ToText(row.last); }

WindowRow DecodeWindow(const store::Row& row) {
  WindowRow decoded;
  if (!row.value) return decoded;
  std::istringstream lines(*row.value);
  lines >> decoded.low_water;
  std::string line;
  std::getline(lines, line);
  while (std::getline(lines, line)) {
    const Operation operation = OperationOf(line);
    decoded.results[operation.key] = operation;
  }
  return decoded;
}

EffectsRow DecodeEffects(const store::Row& row) {
  EffectsRow decoded;
  if (!row.value) return decoded;
  std::istringstream lines(*row.value);
  lines >> decoded.count;
  std::string line;
  std::getline(lines, line);
  std::getline(lines, line);
  decoded.last = OperationOf(line);
  return decoded;
}

std::optional<Verdict> VerdictOf(const WindowRow& row, const Operation& operation) {
  if (row.IsExpired(operation.key)) return Verdict::kExpired;
  const Operation* known = row.Find(operation.key);
  if (known == nullptr) return std::nullopt;
  return *known == operation ? Verdict::kCommitted : Verdict::kMismatch;
}

}  // namespace kelpie::machines
