// Which condition of the machines is left out, how often each one decided, and what the machines did.
//
//   LeftOut().number = 17;  Simulate();
//   LeftOut().decided[17]  // how often it was asked, and was not what leaving it out takes it for
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <string>
#include <utility>
#include <vector>

namespace kelpie::guards {

struct Choice {
  std::size_t number = std::numeric_limits<std::size_t>::max();  // none
  std::uint32_t from = 1;                                        // the first decision that it does not take part in
  bool is_alone = false;                                         // and the last one
  std::vector<std::uint32_t> decided;
  std::size_t step = 0;                             // steps of machines that have ended
  std::function<bool(std::size_t number)> decides;  // asked at each decision: shall it be left out from here on?
  std::function<void(const std::string&)> asks;     // hears of each transaction of the step that ended
};

inline Choice& LeftOut() {
  static Choice choice;
  return choice;
}

inline bool LeaveOut(std::size_t number, bool neutral, bool value) {
  Choice& choice = LeftOut();
  if (value == neutral) return value;
  if (choice.decided.size() <= number) choice.decided.resize(number + 1);
  const std::uint32_t count = ++choice.decided[number];
  if (choice.decides && choice.decides(number)) {
    choice.decides = nullptr;
    choice.number = number;
    choice.from = count;
  }
  const bool is_left_out = choice.is_alone ? count == choice.from : count >= choice.from;
  return choice.number == number && is_left_out ? neutral : value;
}

// Stands around what the step of a machine returns.
template <typename Outputs>
Outputs Ended(Outputs outputs) {
  Choice& choice = LeftOut();
  ++choice.step;
  if constexpr (requires { outputs.transactions; }) {
    for (const auto& transaction : outputs.transactions) {
      std::string text = transaction.label;
      for (const auto& compare : transaction.compares)
        text += " " + compare.key + "@" + std::to_string(compare.version);
      for (const auto& write : transaction.writes) text += " " + write.key + "=" + write.value.value_or("");
      if (choice.asks) choice.asks(text + " by " + ToString(transaction.operation));
    }
  }
  return outputs;
}

}  // namespace kelpie::guards
