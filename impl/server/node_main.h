// The entry point of a program that runs a node with actor types of its own. Link the CMake target kelpie::node.
//
//   int main(int argc, char** argv) {
//     kelpie::actors::Registry types = kelpie::actors::SampleTypes();
//     types.Add("cell", std::make_shared<Cell>());
//     return kelpie::server::NodeMain(argc, argv, types);
//   }
#pragma once

#include "impl/actors/registry.h"

namespace kelpie::server {

// Takes the options of `kelpie node`, runs a node until SIGINT or SIGTERM, and returns that verb's exit code. It sets
// the signal handlers of the process, so call it once, from `main`.
[[nodiscard]] int NodeMain(int argc, const char* const* argv, const actors::Registry& types);

}  // namespace kelpie::server
