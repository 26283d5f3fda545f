#include "checker/symbolic/solver.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include <dlfcn.h>

#include "checker/symbolic/solver_reuse.h"

namespace kelpie::symbolic {

const char* NameOf(Answer answer) {
  switch (answer) {
    case Answer::kSat: return "sat";
    case Answer::kUnsat: return "unsat";
    case Answer::kUnknown: return "unknown";
  }
  return "?";
}

namespace {

using MakeSolver = Solver* (*)(const TermPool*, const SolverLimits*, SolverCounts*);

struct Module {
  MakeSolver make = nullptr;
  std::string error;
};

// Loaded once a process and never unloaded: Z3 keeps state of its own.
const Module& LoadModule() {
  static const Module module = [] {
    Module loaded;
    void* handle = dlopen(KELPIE_Z3_MODULE, RTLD_NOW | RTLD_LOCAL);
    void* symbol = handle != nullptr ? dlsym(handle, "kelpie_make_solver") : nullptr;
    if (symbol == nullptr) {
      const char* text = dlerror();
      loaded.error = text != nullptr ? text : "unknown error of the loader";
    } else {
      loaded.make = reinterpret_cast<MakeSolver>(symbol);
    }
    return loaded;
  }();
  return module;
}

SolverStart StartNewSolver(const TermPool& pool, const SolverLimits& limits, SolverCounts& counts) {
  const Module& module = LoadModule();
  if (module.make == nullptr) return {nullptr, "the solver's module cannot be loaded: " + module.error};
  Solver* made = module.make(&pool, &limits, &counts);
  if (made == nullptr) return {nullptr, "the solver did not start"};
  return {std::unique_ptr<Solver>(made), ""};
}

// A solver with counts of its own, so that it can outlive its user.
struct KeptSolver {
  SolverLimits limits;
  SolverCounts counts = {};
  std::unique_ptr<Solver> solver = nullptr;
};

struct IdleSolvers;
thread_local IdleSolvers* idle_solvers = nullptr;
thread_local bool is_reusing_solvers = false;
thread_local bool are_solvers_banned = false;
thread_local std::uint64_t started_solver_count = 0;

struct IdleSolvers {
  static constexpr std::size_t kCountMax = 8;

  IdleSolvers() { idle_solvers = this; }
  ~IdleSolvers() { idle_solvers = nullptr; }
  IdleSolvers(const IdleSolvers&) = delete;
  IdleSolvers& operator=(const IdleSolvers&) = delete;

  std::vector<std::unique_ptr<KeptSolver>> all;
};

// Requires: the thread has made a solver. The list is then destroyed before the thread's context of Z3.
IdleSolvers& ThreadIdleSolvers() {
  thread_local IdleSolvers idle;
  return idle;
}

class LentSolver final : public Solver {
 public:
  LentSolver(std::unique_ptr<KeptSolver> kept, SolverCounts& counts)
      : kept_(std::move(kept)), counts_(counts), home_(&ThreadIdleSolvers()) {}
  ~LentSolver() override {
    if (idle_solvers == home_ && home_->all.size() < IdleSolvers::kCountMax) home_->all.push_back(std::move(kept_));
  }
  LentSolver(const LentSolver&) = delete;
  LentSolver& operator=(const LentSolver&) = delete;

  void Restart(const TermPool& pool) override { kept_->solver->Restart(pool); }
  void Push() override { kept_->solver->Push(); }
  void Pop() override { kept_->solver->Pop(); }
  void Assert(Term term) override { kept_->solver->Assert(term); }
  Answer Check(std::string_view name, std::span<const Term> assumptions) override {
    kept_->counts = counts_;
    const Answer answer = kept_->solver->Check(name, assumptions);
    counts_ = kept_->counts;
    return answer;
  }
  [[nodiscard]] std::optional<Assignment> Model() override { return kept_->solver->Model(); }
  [[nodiscard]] std::vector<std::size_t> Core() override { return kept_->solver->Core(); }
  [[nodiscard]] const std::string& reason() const override { return kept_->solver->reason(); }
  [[nodiscard]] StopCause cause() const override { return kept_->solver->cause(); }

 private:
  std::unique_ptr<KeptSolver> kept_;
  SolverCounts& counts_;
  IdleSolvers* home_;
};

std::unique_ptr<KeptSolver> TakeIdleSolver(const SolverLimits& limits) {
  if (idle_solvers == nullptr) return nullptr;
  const auto fields = [](const SolverLimits& of) {
    return std::tie(of.resource_max, of.timeout_ms, of.nonlinear_ms, of.seed, of.is_interrupted);
  };
  auto& all = idle_solvers->all;
  const auto fitting =
      std::ranges::find_if(all, [&](const auto& one) { return fields(one->limits) == fields(limits); });
  if (fitting == all.end()) return nullptr;
  std::unique_ptr<KeptSolver> kept = std::move(*fitting);
  all.erase(fitting);
  return kept;
}

}  // namespace

SolverReuse::SolverReuse() : was_reusing_(std::exchange(is_reusing_solvers, true)) {}
SolverReuse::~SolverReuse() { is_reusing_solvers = was_reusing_; }

SolverBan::SolverBan() { are_solvers_banned = true; }
SolverBan::~SolverBan() { are_solvers_banned = false; }

std::uint64_t StartedSolverCount() { return started_solver_count; }

SolverStart StartSolver(const TermPool& pool, const SolverLimits& limits, SolverCounts& counts) {
  if (are_solvers_banned) throw SolverBan::Breach();
  ++started_solver_count;
  if (!is_reusing_solvers) return StartNewSolver(pool, limits, counts);
  std::unique_ptr<KeptSolver> kept = TakeIdleSolver(limits);
  if (kept) {
    kept->solver->Restart(pool);
  } else {
    kept = std::make_unique<KeptSolver>(KeptSolver{limits});
    SolverStart start = StartNewSolver(pool, limits, kept->counts);
    if (!start.solver) return start;
    kept->solver = std::move(start.solver);
  }
  return {std::make_unique<LentSolver>(std::move(kept), counts), ""};
}

std::vector<std::size_t> ShrinkCore(Solver& solver, std::string_view name, std::span<const Term> assumptions) {
  // In the order of the assumptions: which order the solver answers in depends on what it was asked before.
  std::vector<std::size_t> core = solver.Core();
  std::sort(core.begin(), core.end());
  for (std::size_t i = 0; i < core.size();) {
    std::vector<std::size_t> rest;
    std::vector<Term> terms;
    for (std::size_t j = 0; j < core.size(); ++j) {
      if (j == i) continue;
      rest.push_back(core[j]);
      terms.push_back(assumptions[core[j]]);
    }
    if (solver.Check(name, terms) != Answer::kUnsat) {
      ++i;
      continue;
    }
    std::vector<std::size_t> smaller;
    for (const std::size_t position : solver.Core()) smaller.push_back(rest[position]);
    // What stood before i cannot be left out; the new core has all of it, in front.
    std::sort(smaller.begin(), smaller.end());
    core = std::move(smaller);
  }
  return core;
}

}  // namespace kelpie::symbolic
