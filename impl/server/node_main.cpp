#include "impl/server/node_main.h"

#include <exception>
#include <ostream>

#include "impl/main/exit_codes.h"
#include "impl/server/verbs.h"
#include "impl/wire/schema.h"
#include "trace/io/program.h"

namespace kelpie::server {
namespace {

std::string CheckTypeNames(const actors::Registry& types) {
  if (types.names().empty()) return "the program registers no actor type";
  for (const std::string& name : types.names()) {
    const std::string problem = wire::CheckName(name);
    if (!problem.empty()) return "cannot register an actor type: " + problem;
    if (types.TypeOf(name + actors::kTypeSeparator) == nullptr) return "the actor type " + name + " is a null pointer";
  }
  return "";
}

}  // namespace

int NodeMain(int argc, const char* const* argv, const actors::Registry& types) {
  return trace::io::RunProgram([&](std::ostream& out, std::ostream& err) {
    if (const std::string problem = CheckTypeNames(types); !problem.empty()) {
      err << "node: " << problem << "\n";
      return cluster::kExitBadInput;
    }
    try {
      return RunNodeWith(types, argc, argv, out, err);
    } catch (const std::exception& error) {
      err << "node: internal error: " << error.what() << "\n";
      return cluster::kExitInternal;
    }
  });
}

}  // namespace kelpie::server
