// A node that also has the actor type `cell`, which holds one value.
#include <memory>
#include <stdexcept>
#include <string_view>

#include "impl/server/node_main.h"

namespace actors = kelpie::actors;

class Cell : public actors::ActorType {
 public:
  [[nodiscard]] bool IsQuery(std::string_view message) const override { return message == "get"; }

  [[nodiscard]] actors::Step Receive(std::string_view state, std::string_view message) const override {
    if (message == "get") return {.state = actors::Bytes(state), .reply = actors::Bytes(state)};
    if (!message.starts_with("set ")) throw std::invalid_argument("a cell takes 'get' or 'set VALUE'");
    return {.state = actors::Bytes(message.substr(4)), .reply = "ok"};
  }
};

int main(int argc, char** argv) {
  actors::Registry types = actors::SampleTypes();
  types.Add("cell", std::make_shared<Cell>());
  return kelpie::server::NodeMain(argc, argv, types);
}
