// The verbs check, report, init, recheck, explore and parse. Each returns its exit code (docs/cli.md);
// with --json one object goes to `out` and nothing else, people's text goes to `err`.
#pragma once

#include <iosfwd>

namespace kelpie::cli {

// argv[0] is the verb.
int RunCheck(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunDrive(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunReport(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunInit(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunLines(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunDiff(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunRecheck(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunExplore(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunPcal(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunParse(int argc, const char* const* argv, std::ostream& out, std::ostream& err);

}  // namespace kelpie::cli
