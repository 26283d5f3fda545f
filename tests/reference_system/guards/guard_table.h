// What the tables in testdata/ say of each condition, one a line, with tabs between: the condition; the step that is
// taken without it, and with it is not, or `-`; the verdict without it; the run that shows it, as seed and decision;
// the reason. A decision that is `alone' is the only one without the condition. README.md says what counts as a guard.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace kelpie::guards {

struct Row {
  std::string condition;
  std::string takes = "-";
  // refused, noticed, burdens, falls, allowed; `-`: no step depends on it, and nobody was seen to miss it; `model', which is
  // model-labelled: it stands for what users, their code or chance do, and decides nothing for the protocol
  std::string verdict = "-";
  std::uint64_t seed = 0;
  std::uint32_t from = 0;
  bool is_alone = false;
  std::string reason;  // of what is refused and falls: what was broken; of the others, model-labelled: why it stays
  [[nodiscard]] bool decides_step() const { return takes != "-"; }
  // A specification, clients, operators or the program itself say that something is wrong without it.
  [[nodiscard]] bool is_missed() const {
    return verdict == "refused" || verdict == "noticed" || verdict == "burdens" || verdict == "falls";
  }
  [[nodiscard]] bool is_guard() const { return decides_step() && verdict != "model"; }
};
using Rows = std::vector<Row>;

// Empty, if there is no such file.
[[nodiscard]] Rows ReadRows(const std::string& path);
void WriteRows(const std::string& path, const Rows& rows);
// Null: not there.
[[nodiscard]] const Row* Find(const Rows& rows, const std::string& condition);

}  // namespace kelpie::guards
