#include "tests/reference_system/guards/guard_runs.h"

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <functional>
#include <optional>
#include <stdexcept>
#include <utility>

#include "impl/node/event_sink.h"
#include "tests/reference_system/guards/left_out.h"
#include "tests/reference_system/parts/complaints/complaints.h"
#include "trace/file/json_write.h"

namespace kelpie::guards {
namespace {

// Hears what the steps of machines do, but for what the store, the tools and the world say.
class DeedSink final : public node::EventSink {
 public:
  using Deed = std::function<void(const std::string& text)>;
  DeedSink(Deed deed, Deed accepted) : deed_(std::move(deed)), accepted_(std::move(accepted)) {
    LeftOut().asks = deed_;
  }
  ~DeedSink() override { LeftOut().asks = nullptr; }
  void Write(const trace::Event& event) override {
    const bool is_ok = event.kind == trace::EventKind::kReturn && event.outcome == trace::Outcome::kOk;
    if (is_ok) accepted_(event.operation);
    static const std::set<std::string> others = {"store", "commits", "tools", "world"};
    if (event.kind != trace::EventKind::kStep || others.contains(event.id.node)) return;
    // Not heard, which is as if it were lost; and what is asked for, which the transaction says.
    static const std::set<std::string> no_deeds = {"DropMessage", "AskToLead", "AskToLeave", "KeepSession"};
    if (no_deeds.contains(event.claims.front().action)) return;
    trace::Event step;
    step.claims = event.claims;
    std::string deed = event.claims.front().action + " ";
    trace::file::AppendJson(step, deed);
    deed_(deed);
  }

 private:
  Deed deed_;
  Deed accepted_;  // hears operations
};

// A process of its own from here on, which may fall over or never end.
class Child {
 public:
  Child() {
    if (::pipe(ends_) != 0) throw std::runtime_error("no pipe");
    id_ = ::fork();
    if (id_ != 0) {
      ::close(ends_[1]);
      return;
    }
    const rlimit seconds{5, 5};
    const rlimit bytes{2'000'000'000, 2'000'000'000};
    const rlimit none{0, 0};
    ::setrlimit(RLIMIT_CPU, &seconds);
    ::setrlimit(RLIMIT_AS, &bytes);
    ::setrlimit(RLIMIT_CORE, &none);
    if (std::freopen("/dev/null", "w", stderr) == nullptr) ::_exit(1);
  }
  [[nodiscard]] bool is_here() const { return id_ == 0; }
  // In the child.
  [[noreturn]] void End(const std::string& text) const { ::_exit(::write(ends_[1], text.data(), text.size()) < 0); }
  // In the parent: what it ended with; empty: it fell.
  [[nodiscard]] std::string Wait() {
    std::string told;
    char buffer[4096];
    for (ssize_t size = 0; (size = ::read(ends_[0], buffer, sizeof buffer)) > 0;) {
      told.append(buffer, static_cast<std::size_t>(size));
    }
    ::close(ends_[0]);
    int status = 0;
    ::waitpid(id_, &status, 0);
    is_killed_ = WIFSIGNALED(status);
    return told;
  }
  [[nodiscard]] bool is_killed() const { return is_killed_; }

 private:
  int ends_[2] = {};
  pid_t id_ = 0;
  bool is_killed_ = false;
};

// Transactions end with ` by ` and their operation, whose number says nothing.
std::string NamelessOf(const std::string& deed) { return deed.substr(0, deed.rfind(" by ")); }

// What an operator sees of a run: inputs to machines, and faults, in a minute of simulated time.
std::uint64_t StepsAMinute(const cluster::Summary& summary) {
  const auto count = [&](std::string_view name) {
    const auto found = std::find_if(summary.begin(), summary.end(), [&](const auto& one) { return one.first == name; });
    return found->second;
  };
  return 60'000 * count("steps") / std::max<std::uint64_t>(1, count("true_ms"));
}

// Evenly over the run.
bool IsTried(std::uint32_t decision, std::uint32_t count) {
  constexpr std::uint32_t kTried = 8;
  return (decision - 1) % std::max(1U, count / kTried) == 0;
}

}  // namespace

cluster::SystemOptions GuardRuns::OptionsOf(std::uint64_t seed) const {
  cluster::SystemOptions options;
  options.system = system_;
  options.lease.seed = seed;
  return options;
}

const GuardRuns::Clean& GuardRuns::CleanOf(std::uint64_t seed) {
  const auto [entry, is_new] = clean_.try_emplace(seed);
  if (is_new) {
    LeftOut() = {};
    const auto keep = [&](const std::string& deed) { entry->second.deeds[LeftOut().step].insert(NamelessOf(deed)); };
    DeedSink sink(keep, [](const std::string&) {});
    entry->second.steps_a_minute = StepsAMinute(cluster::RunSystem(OptionsOf(seed), sink).summary);
    entry->second.decided = LeftOut().decided;
  }
  return entry->second;
}

std::map<std::size_t, std::string> GuardRuns::TakenWithout(std::uint64_t seed) {
  const Clean& clean = CleanOf(seed);
  std::map<std::size_t, std::string> taken;
  std::optional<Child> child;                // in the child, from the decision on
  std::size_t left_in = 0;                   // the step in which it was made
  std::map<std::string, std::string> asked;  // by operation: the name of a transaction of that step
  const auto decides = [&](std::size_t number) {
    if (taken.contains(number) || !IsTried(LeftOut().decided[number], clean.decided[number])) return false;
    child.emplace();
    if (child->is_here()) {
      left_in = LeftOut().step + 1;
      return true;
    }
    if (const std::string name = child->Wait(); !name.empty()) taken[number] = name;
    child.reset();
    return false;
  };
  const auto hear = [&](const std::string& deed) {
    if (!child || LeftOut().step < left_in) return;
    if (LeftOut().step > left_in) {
      if (asked.empty()) child->End("");  // nothing more will come of it
      return;
    }
    const auto usual = clean.deeds.find(left_in);
    if (usual != clean.deeds.end() && usual->second.contains(NamelessOf(deed))) return;
    const std::string name = deed.substr(0, deed.find(' '));
    const std::size_t operation = deed.rfind(" by ");
    if (operation == std::string::npos) child->End(name);
    asked[deed.substr(operation + 4)] = name;
  };
  const auto accepted = [&](const std::string& operation) {
    if (const auto found = asked.find(operation); child && found != asked.end()) child->End(found->second);
  };
  LeftOut() = {.decides = decides};
  DeedSink sink(hear, accepted);
  try {
    (void)cluster::RunSystem(OptionsOf(seed), sink);
  } catch (const std::exception&) {
    if (!child) throw;
  }
  if (child) child->End("");
  LeftOut() = {};
  return taken;
}

namespace {

// `judge' runs in a process of its own, and gives the kind and the reason.
Ending EndingOf(const Omission& omission, const std::function<std::string()>& judge) {
  Child child;
  if (child.is_here()) {
    LeftOut() = {.number = omission.condition, .from = omission.from, .is_alone = omission.is_alone};
    try {
      child.End(judge());
    } catch (const std::exception& problem) {
      child.End(std::string("falls ") + problem.what());
    }
  }
  const std::string told = child.Wait();
  const std::size_t space = told.find(' ');
  if (space != std::string::npos) return {told.substr(0, space), told.substr(space + 1)};
  return {"falls", child.is_killed() ? "killed, or without end" : "a check of its own"};
}

}  // namespace

Ending GuardRuns::Without(const Omission& omission) {
  const std::uint64_t usual = CleanOf(omission.seed).steps_a_minute;
  return EndingOf(omission, [&] {
    const cli::JudgedRun run = runs_.Judge(OptionsOf(omission.seed));
    if (run.exit > 1) return "falls the check ends with exit " + std::to_string(run.exit);
    if (run.exit == 1) return "refused " + run.reason;
    const std::uint64_t steps = StepsAMinute(run.run.summary);
    if (steps < 2 * usual) return std::string("allowed ");
    return "burdens operators: " + std::to_string(steps) + " steps a minute, not " + std::to_string(usual);
  });
}

Ending GuardRuns::HeardWithout(const Omission& omission) const {
  return EndingOf(omission, [&] {
    const std::string complaint = impl_test::ComplaintAbout(system_, omission.seed);
    return complaint.empty() ? "allowed " : "noticed clients: " + complaint;
  });
}

}  // namespace kelpie::guards
