// Verbs check, report, init, recheck, explore and parse. Runs them on a thread with a large stack, since specs may
// recurse as deep as --max-depth allows.
#include <csignal>
#include <exception>
#include <ostream>
#include <string_view>

#include "checker/base/allocation_failure.h"
#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"
#include "checker/os/stack.h"
#include "checker/tlc/tlc_verb.h"
#include "trace/io/program.h"

namespace {

int Dispatch(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  const std::string_view verb = argc > 1 ? argv[1] : "";
  if (verb == "check") return kelpie::cli::RunCheck(argc - 1, argv + 1, out, err);
  if (verb == "drive") return kelpie::cli::RunDrive(argc - 1, argv + 1, out, err);
  if (verb == "report") return kelpie::cli::RunReport(argc - 1, argv + 1, out, err);
  if (verb == "init") return kelpie::cli::RunInit(argc - 1, argv + 1, out, err);
  if (verb == "lines") return kelpie::cli::RunLines(argc - 1, argv + 1, out, err);
  if (verb == "diff") return kelpie::cli::RunDiff(argc - 1, argv + 1, out, err);
  if (verb == "recheck") return kelpie::cli::RunRecheck(argc - 1, argv + 1, out, err);
  if (verb == "explore") return kelpie::cli::RunExplore(argc - 1, argv + 1, out, err);
  if (verb == "tlc") return kelpie::tlc::RunTlc(argc - 1, argv + 1, out, err);
  if (verb == "parse") return kelpie::cli::RunParse(argc - 1, argv + 1, out, err);
  if (verb == "pcal") return kelpie::cli::RunPcal(argc - 1, argv + 1, out, err);
  err << "usage: kelpie check|drive|report|init|lines|recheck|explore|tlc|parse|pcal ... (each has --help)\n";
  return 3;
}

template <typename Body>
int ExitCodeOf(std::ostream& err, const Body& body) {
  using Kind = kelpie::Error::Kind;
  try {
    return body();
  } catch (const kelpie::os::ThreadStartError& error) {
    return kelpie::cli::ReportError({Kind::kNoThread, error.what()}, err);
  } catch (const std::exception& error) {
    if (kelpie::base::IsOutOfMemory(error)) return kelpie::cli::ReportError({Kind::kNoMemory, "out of memory"}, err);
    return kelpie::cli::ReportError({Kind::kInternal, error.what()}, err);
  }
}

// Blocks the signals that end the program in the calling thread, until a thread calls Accept.
class EndSignals {
 public:
  EndSignals() {
    sigset_t blocked;
    sigemptyset(&blocked);
    for (const int signal : kelpie::trace::io::kEndSignals) sigaddset(&blocked, signal);
    pthread_sigmask(SIG_BLOCK, &blocked, &earlier_mask_);
  }
  EndSignals(const EndSignals&) = delete;
  EndSignals& operator=(const EndSignals&) = delete;
  ~EndSignals() { Accept(); }

  void Accept() const { pthread_sigmask(SIG_SETMASK, &earlier_mask_, nullptr); }

 private:
  sigset_t earlier_mask_{};
};

}  // namespace

int main(int argc, char** argv) {
  return kelpie::trace::io::RunProgram(argc, argv, [&](std::ostream& out, std::ostream& err) {
    return ExitCodeOf(err, [&] {
      int exit = 70;
      {
        // The verb's thread takes the signals. If this thread handled them, the verb would keep running meanwhile.
        // Ctrl-C also ends the writer of a pipe, so the verb could then report a verdict for part of the trace.
        const EndSignals signals;
        const auto run = [&] {
          signals.Accept();
          exit = ExitCodeOf(err, [&] { return Dispatch(argc, argv, out, err); });
        };
        const kelpie::os::LargeStackThread thread(run, 1);
      }
      return exit;
    });
  });
}
