#include <cstdint>
#include <limits>
#include <stdexcept>
#include <string>

#include "impl/actors/samples.h"
#include "impl/actors/words.h"

namespace kelpie::actors {

// The state is "ENTRIES BALANCE".
Step Account::Receive(std::string_view state, std::string_view message) const {
  const auto fields = Words(state.empty() ? "0 0" : state);
  std::uint64_t entries = Number(fields.at(0));
  std::uint64_t balance = Number(fields.at(1));
  const auto reply = [&](const std::string& result) {
    return result + " entry=" + std::to_string(entries) + " balance=" + std::to_string(balance);
  };
  if (IsReadOnly(message)) return {.state = Bytes(state), .reply = reply("ok")};

  const auto words = Words(message);
  if (words.size() != 2 || (words[0] != "deposit" && words[0] != "withdraw")) {
    throw std::invalid_argument("an account takes 'deposit N', 'withdraw N' or 'balance'");
  }
  const bool is_deposit = words[0] == "deposit";
  const std::uint64_t amount = Number(words[1]);
  if (amount > (is_deposit ? std::numeric_limits<std::uint64_t>::max() - balance : balance)) {
    return {.state = Bytes(state), .reply = reply("declined")};
  }
  ++entries;
  balance = is_deposit ? balance + amount : balance - amount;
  return {.state = std::to_string(entries) + " " + std::to_string(balance), .reply = reply("ok")};
}

}  // namespace kelpie::actors
