#include "impl/machines/registry/handled_row.h"

#include <sstream>

#include "impl/machines/row_text.h"

namespace kelpie::machines {

store::Key HandledKey(const std::string& actor) { return "handled/" + actor; }

// Of each client: name, mark, and the messages with their places: "clients=n1/4/6@11,7@12;n2/0/3@10".
std::string Encode(const HandledRow& row) {
  std::string text = "1 token=" + std::to_string(row.token) + " count=" + std::to_string(row.count) + " clients=";
  const char* next_client = "";
  for (const auto& [client, window] : row.windows) {
    text += next_client + client + "/" + std::to_string(window.low_water);
    char next = '/';
    for (const auto& [number, position] : window.results) {
      text += next + std::to_string(number) + "@" + std::to_string(position);
      next = ',';
    }
    next_client = ";";
  }
  return text;
}

HandledRow DecodeHandled(const store::Row& row) {
  HandledRow handled;
  if (!row.value) return handled;
  handled.token = NumberIn<std::int64_t>(*row.value, "token");
  handled.count = NumberIn<std::uint64_t>(*row.value, "count");
  std::istringstream clients(std::string(FieldIn(*row.value, "clients")));
  for (std::string client; std::getline(clients, client, '/');) {
    HandledRow::Window& window = handled.windows[client];
    clients >> window.low_water;
    char next = 0;
    while (clients.get(next) && next != ';') {
      std::uint64_t number = 0;
      clients >> number;
      clients.ignore() >> window.results[number];
    }
    IMPL_CHECK(!window.results.empty(), "row with a bad window: " + *row.value);
  }
  return handled;
}

std::uint64_t PositionOf(const HandledRow& row, const MessageId& message) {
  const auto window = row.windows.find(message.client);
  if (window == row.windows.end()) return 0;
  const std::uint64_t* position = window->second.Find(message.number);
  return position == nullptr ? 0 : *position;
}

bool IsExpired(const HandledRow& row, const MessageId& message) {
  const auto window = row.windows.find(message.client);
  return window != row.windows.end() && window->second.IsExpired(message.number);
}

void TakeIn(HandledRow& row, const MessageId& message, std::size_t window_size) {
  row.windows[message.client].Add(message.number, ++row.count, window_size);
}

}  // namespace kelpie::machines
