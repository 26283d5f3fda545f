#include "trace/value/doubt_text.h"

#include <set>
#include <sstream>
#include <utility>

#include "trace/value/printable.h"

namespace kelpie::trace {

std::string LabelledDoubt(const Doubt& doubt) {
  return (doubt.is_note ? "note: " : "warning: ") + PrintableLine(doubt.Text());
}

std::string RemedyLines(std::span<const Doubt> doubts, std::string_view indent) {
  std::string out;
  std::set<std::pair<std::string_view, std::string_view>> written;
  for (const Doubt& doubt : doubts) {
    if (!doubt.prevents_pass(true) || !written.emplace(doubt.code, doubt.cure).second) continue;
    std::istringstream lines(doubt.cure);
    std::string label = "to resolve " + PrintableLine(doubt.code) + ": ";
    for (std::string line; std::getline(lines, line); label = "  ")
      out.append(indent).append(label).append(PrintableLine(line)).append("\n");
  }
  return out;
}

std::string DoubtLines(std::span<const Doubt> doubts, std::string_view indent) {
  std::string out;
  for (const Doubt& doubt : doubts) out.append(indent).append(LabelledDoubt(doubt)).append("\n");
  return out + RemedyLines(doubts, indent);
}

}  // namespace kelpie::trace
