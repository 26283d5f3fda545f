// kelpie-trace: the verbs of this room as a program of their own, for who needs no checker.
#include <ostream>
#include <string_view>

#include "trace/cli/trace_verbs.h"
#include "trace/io/program.h"

namespace {

int Dispatch(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  const std::string_view verb = argc > 1 ? argv[1] : "";
  if (verb == "trace") return kelpie::trace::cli::RunTrace(argc - 1, argv + 1, out, err);
  if (verb == "diff") return kelpie::trace::cli::RunDiff(argc - 1, argv + 1, out, err);
  const bool wants_help = verb == "--help" || verb == "-h";
  (wants_help ? out : err) << "usage: kelpie-trace trace cat|stats|verify|convert|merge ...\n"
                              "       kelpie-trace diff A B\n"
                              "Each takes --help.\n";
  return wants_help ? 0 : 3;
}

}  // namespace

int main(int argc, char** argv) {
  return kelpie::trace::io::RunProgram(
      argc, argv, [&](std::ostream& out, std::ostream& err) { return Dispatch(argc, argv, out, err); });
}
