#include <stdexcept>
#include <string>

#include "impl/actors/samples.h"
#include "impl/actors/words.h"

namespace kelpie::actors {

Step Counter::Receive(std::string_view state, std::string_view message) const {
  const std::uint64_t count = state.empty() ? 0 : Number(state);
  if (IsReadOnly(message)) return {.state = Bytes(state), .reply = std::to_string(count)};
  if (!message.empty() && message != "add") throw std::invalid_argument("a counter takes 'add' or 'get'");
  const Bytes next = std::to_string(count + 1);
  return {.state = next, .reply = next};
}

}  // namespace kelpie::actors
