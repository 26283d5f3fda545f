// kelpie-node: all verbs that need gRPC or RocksDB. The first argument names the verb.
#include <exception>
#include <ostream>
#include <string_view>

#include "impl/main/exit_codes.h"
#include "impl/server/verbs.h"
#include "impl/torture/torture_verb.h"
#include "trace/io/program.h"

namespace {

struct Verb {
  std::string_view name;
  int (*run)(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
};

constexpr Verb kVerbs[] = {{"node", kelpie::server::RunNode},       {"call", kelpie::server::RunCall},
                           {"status", kelpie::server::RunStatus},   {"move", kelpie::server::RunMove},
                           {"drain", kelpie::server::RunDrain},     {"project", kelpie::server::RunProject},
                           {"torture", kelpie::torture::RunTorture}};

int RunVerb(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  for (const Verb& verb : kVerbs) {
    if (argc < 2 || verb.name != argv[1]) continue;
    try {
      return verb.run(argc - 1, argv + 1, out, err);
    } catch (const std::exception& error) {
      err << verb.name << ": internal error: " << error.what() << "\n";
      return kelpie::cluster::kExitInternal;
    }
  }
  err << "kelpie-node: the first argument must be one of";
  for (const Verb& verb : kVerbs) err << " " << verb.name;
  err << "\n";
  return kelpie::cluster::kExitBadInput;
}

}  // namespace

int main(int argc, char** argv) {
  return kelpie::trace::io::RunProgram(
      argc, argv, [&](std::ostream& out, std::ostream& err) { return RunVerb(argc, argv, out, err); });
}
