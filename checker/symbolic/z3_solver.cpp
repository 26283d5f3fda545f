// The module that is Z3's door: only the files z3_* see its headers, types and exceptions.
// Built apart from the checker, loaded by solver.cpp, and uses nothing of it but inline functions.
#include <z3++.h>

#include <chrono>
#include <system_error>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "checker/symbolic/query_watchdog.h"
#include "checker/symbolic/solver.h"
#include "checker/symbolic/z3_evaluator.h"
#include "checker/symbolic/z3_operators.h"
#include "checker/value/integer.h"

namespace kelpie::symbolic {
namespace {

// Making a context costs milliseconds, a solver in it none: a thread has one, and what no solver
// holds any more is freed in it.
z3::context& ThreadContext() {
  thread_local z3::context context;
  return context;
}

QueryWatchdog& ThreadWatchdog() {
  thread_local QueryWatchdog watchdog;
  return watchdog;
}

class Z3Solver final : public Solver {
 public:
  Z3Solver(const TermPool& pool, const SolverLimits& limits, SolverCounts& counts)
      : pool_(&pool),
        limits_(limits),
        counts_(counts),
        context_(ThreadContext()),
        watchdog_(ThreadWatchdog()),
        solver_(context_) {
    z3::params params(context_);
    params.set("random_seed", limits.seed);
    if (limits.resource_max > 0)
      params.set("rlimit", static_cast<unsigned>(std::min<std::uint64_t>(limits.resource_max, UINT32_MAX)));
    params.set("ctrl_c", false);
    // Z3's procedure for nonlinear reals does not count its work in resource units.
    params.set("smt.arith.nl.nra", false);
    solver_.set(params);
  }

  // Requires: this comes before any other call. The first push makes Z3's solver, which closed queries never need.
  void Restart(const TermPool& pool) override {
    if (!std::exchange(is_started_, true)) solver_.push();  // so that the first use is as all others
    solver_.pop(static_cast<unsigned>(levels_.size()) + 1);
    solver_.push();
    pool_ = &pool;
    translated_.clear();
    literals_.clear();
    levels_.clear();
    asserted_.clear();
    is_asserted_.clear();
    core_.clear();
    reason_.clear();
    failure_.clear();
    is_nonlinear_ = false;
  }

  void Push() override {
    solver_.push();
    levels_.push_back(asserted_.size());
  }
  void Pop() override {
    solver_.pop();
    while (asserted_.size() > levels_.back()) {
      is_asserted_.erase(asserted_.back());
      asserted_.pop_back();
    }
    levels_.pop_back();
  }
  void Assert(Term term) override {
    try {
      solver_.add(Translate(term));
    } catch (const z3::exception& error) {
      failure_ = error.msg();
    }
  }

  Answer Check(std::string_view name, std::span<const Term> assumptions) override {
    const auto begin = std::chrono::steady_clock::now();
    const Answer answer = CheckAll(assumptions);
    const std::chrono::duration<double, std::milli> elapsed = std::chrono::steady_clock::now() - begin;
    ++counts_.queries;
    counts_.ms += elapsed.count();
    if (answer == Answer::kUnknown) {
      ++counts_.unknown;
      if (counts_.unknown_reason.empty()) counts_.unknown_reason = std::string(name) + ": " + reason_;
    }
    return answer;
  }

  std::optional<Assignment> Model() override {
    try {
      const z3::model model = solver_.get_model();
      Assignment values;
      values.small.resize(pool_->unknowns().size());
      for (std::size_t i = 0; i < values.small.size(); ++i) {
        values.small[i] = pool_->known(pool_->unknowns()[i]);
        const auto known = translated_.find(pool_->unknowns()[i].index);
        if (values.small[i] || known == translated_.end()) continue;
        const z3::expr value = model.eval(known->second, true);
        std::int64_t number = 0;
        if (value.is_bool()) {
          values.small[i] = value.is_true() ? 1 : 0;
        } else if (value.is_numeral_i64(number)) {
          values.small[i] = number;
        } else if (std::string digits; value.is_numeral(digits) && digits.size() <= eval::kIntegerDigitsMax) {
          values.big.emplace(i, std::move(digits));
        } else {
          return std::nullopt;
        }
      }
      return values;
    } catch (const z3::exception&) {
      return std::nullopt;
    }
  }

  std::vector<std::size_t> Core() override { return core_; }
  const std::string& reason() const override { return reason_; }
  StopCause cause() const override { return cause_; }

 private:
  Answer CheckAll(std::span<const Term> assumptions) {
    core_.clear();
    reason_ = failure_;
    cause_ = counts_.is_interrupted ? StopCause::kInterrupted : StopCause::kUndecided;
    if (!failure_.empty() || counts_.is_interrupted) return Answer::kUnknown;
    // Z3 4.13 can say "incomplete" when a nonlinear query runs out of resources, so these are counted too.
    std::optional<unsigned> units_before;
    try {
      z3::expr_vector literals(context_);
      std::unordered_map<unsigned, std::size_t> position;
      for (std::size_t i = 0; i < assumptions.size(); ++i) {
        const z3::expr literal = Literal(assumptions[i]);
        if (position.emplace(literal.id(), i).second) literals.push_back(literal);
      }
      if (is_nonlinear_ && limits_.resource_max > 0) units_before = ResourceUnits();
      watchdog_.Begin(limits_, is_nonlinear_, [this] { Z3_solver_interrupt(context_, solver_); });
      const z3::check_result result = solver_.check(literals);
      if (result != z3::unknown) (void)watchdog_.End();
      switch (result) {
        case z3::sat: return Answer::kSat;
        case z3::unsat:
          for (const z3::expr& literal : solver_.unsat_core()) core_.push_back(position.at(literal.id()));
          return Answer::kUnsat;
        case z3::unknown: break;
      }
      reason_ = solver_.reason_unknown();
    } catch (const z3::exception& error) {
      reason_ = error.msg();
    }
    // Z3 says "canceled" whatever stopped it.
    const bool is_spent = reason_ == "unknown" ||  // it was stopped before the search began
                          (units_before && ResourceUnits() - *units_before >= limits_.resource_max) ||
                          reason_.find("canceled") != std::string::npos || reason_.find("resource") != std::string::npos;
    cause_ = watchdog_.End().value_or(is_spent ? StopCause::kResources : StopCause::kUndecided);
    if (cause_ == StopCause::kResources) reason_ = "its resources are used up";
    if (cause_ == StopCause::kTime) reason_ = "its time is up";
    if (cause_ == StopCause::kInterrupted) reason_ = "it was interrupted";
    counts_.is_interrupted = cause_ == StopCause::kInterrupted;
    return Answer::kUnknown;
  }

  // The resource units that this thread's context has used, modulo 2^32.
  unsigned ResourceUnits() const {
    const z3::stats statistics = solver_.statistics();
    for (unsigned i = 0; i < statistics.size(); ++i) {
      if (statistics.key(i) != "rlimit count") continue;
      if (statistics.is_uint(i)) return statistics.uint_value(i);
      return static_cast<unsigned>(static_cast<std::uint64_t>(statistics.double_value(i)));
    }
    return 0;
  }

  // Assumptions of Z3 are literals: a new one stands for each formula.
  z3::expr Literal(Term term) {
    const auto known = literals_.find(term.index);
    const z3::expr literal = known != literals_.end()
                                 ? known->second
                                 : context_.bool_const(("assumed!" + std::to_string(term.index)).c_str());
    if (known == literals_.end()) literals_.emplace(term.index, literal);
    if (is_asserted_.insert(term.index).second) {
      asserted_.push_back(term.index);
      solver_.add(z3::implies(literal, Translate(term)));
    }
    return literal;
  }

  z3::expr Translate(Term root) {
    std::vector<Term> open{root};
    while (!open.empty()) {
      const Term term = open.back();
      if (translated_.contains(term.index)) {
        open.pop_back();
        continue;
      }
      const TermNode& node = pool_->node(term);
      bool is_ready = true;
      for (const Term part : node.parts) {
        if (translated_.contains(part.index)) continue;
        open.push_back(part);
        is_ready = false;
      }
      if (!is_ready) continue;
      open.pop_back();
      translated_.emplace(term.index, TranslateNode(node));
      is_nonlinear_ = is_nonlinear_ || IsNonlinear(node);
    }
    return translated_.at(root.index);
  }

  bool IsNonlinear(const TermNode& node) const {
    const auto is_open = [&](std::size_t i) {
      const TermNode& part = pool_->node(node.parts[i]);
      return !part.is_known && part.kind != TermKind::kBigConstant;
    };
    if (node.kind == TermKind::kMultiply) return is_open(0) && is_open(1);
    return (node.kind == TermKind::kDivide || node.kind == TermKind::kModulo) && is_open(1);
  }

  z3::expr_vector Parts(const TermNode& node) {
    z3::expr_vector all(context_);
    for (const Term part : node.parts) all.push_back(translated_.at(part.index));
    return all;
  }

  z3::expr TranslateNode(const TermNode& node) {
    switch (node.kind) {
      case TermKind::kBoolConstant: return context_.bool_val(node.value != 0);
      case TermKind::kIntConstant: return context_.int_val(node.value);
      case TermKind::kBigConstant: return context_.int_val(pool_->DigitsOf(node).c_str());
      // A lifted unknown is its value, so that Z3 computes with it and does not search for it.
      case TermKind::kBoolUnknown:
        return node.is_known ? context_.bool_val(node.known != 0) : context_.bool_const(UniqueName(node).c_str());
      case TermKind::kIntUnknown:
        return node.is_known ? context_.int_val(node.known) : context_.int_const(UniqueName(node).c_str());
      default: return ApplyOperator(node.kind, Parts(node));
    }
  }

  std::string UniqueName(const TermNode& node) const {
    const auto unknown = static_cast<std::size_t>(node.value);
    return pool_->NameOf(unknown) + "!" + std::to_string(unknown);
  }

  const TermPool* pool_;
  SolverLimits limits_;
  SolverCounts& counts_;
  z3::context& context_;
  QueryWatchdog& watchdog_;
  z3::solver solver_;
  std::unordered_map<std::uint32_t, z3::expr> translated_;
  std::unordered_map<std::uint32_t, z3::expr> literals_;
  std::vector<std::size_t> levels_;      // the size of `asserted_` at each Push
  std::vector<std::uint32_t> asserted_;  // terms whose literals imply them
  std::unordered_set<std::uint32_t> is_asserted_;
  std::vector<std::size_t> core_;
  std::string reason_;
  StopCause cause_ = StopCause::kUndecided;
  bool is_started_ = false;
  bool is_nonlinear_ = false;  // some term since the last restart is
  std::string failure_;  // of a term that could not be asserted: no answer can be trusted
};

// Gives closed queries to the evaluator. From the first other one until the next restart, the solver gets everything.
class EvaluatingSolver final : public Solver {
 public:
  EvaluatingSolver(const TermPool& pool, const SolverLimits& limits, SolverCounts& counts)
      : pool_(&pool), counts_(counts), solver_(pool, limits, counts), evaluator_(ThreadContext()) {}

  void Restart(const TermPool& pool) override {
    pool_ = &pool;
    asserted_.clear();
    levels_.clear();
    is_solving_ = false;
  }
  void Push() override { is_solving_ ? solver_.Push() : levels_.push_back(asserted_.size()); }
  void Pop() override {
    if (is_solving_) return solver_.Pop();
    asserted_.resize(levels_.back());
    levels_.pop_back();
  }
  void Assert(Term term) override { is_solving_ ? solver_.Assert(term) : asserted_.push_back(term); }

  Answer Check(std::string_view name, std::span<const Term> assumptions) override {
    // The core of several assumptions needs the solver.
    const bool is_closed = pool_->lifted().size() == pool_->unknowns().size() && assumptions.size() <= 1;
    if (!is_solving_ && is_closed && !counts_.is_interrupted) {
      if (const std::optional<bool> holds = Evaluate(assumptions)) return *holds ? Answer::kSat : Answer::kUnsat;
    }
    if (!is_solving_) BeginSolving();
    return solver_.Check(name, assumptions);
  }

  std::optional<Assignment> Model() override {
    if (is_solving_) return solver_.Model();
    Assignment values;
    for (const Term unknown : pool_->unknowns()) values.small.push_back(pool_->known(unknown));
    return values;
  }
  std::vector<std::size_t> Core() override {
    return is_solving_ ? solver_.Core() : std::vector<std::size_t>(assumption_count_, 0);
  }
  const std::string& reason() const override { return solver_.reason(); }
  StopCause cause() const override { return solver_.cause(); }

 private:
  std::optional<bool> Evaluate(std::span<const Term> assumptions) {
    const auto begin = std::chrono::steady_clock::now();
    std::vector<Term> terms = asserted_;
    terms.insert(terms.end(), assumptions.begin(), assumptions.end());
    assumption_count_ = assumptions.size();
    try {
      const std::optional<bool> holds = evaluator_.Decide(*pool_, terms);
      counts_.queries += holds ? 1 : 0;
      counts_.ms += std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - begin).count();
      return holds;
    } catch (const z3::exception&) {
      return std::nullopt;  // the solver reports it
    }
  }

  void BeginSolving() {
    is_solving_ = true;
    solver_.Restart(*pool_);
    std::size_t next = 0;
    for (const std::size_t level : levels_) {
      while (next < level) solver_.Assert(asserted_[next++]);
      solver_.Push();
    }
    while (next < asserted_.size()) solver_.Assert(asserted_[next++]);
  }

  const TermPool* pool_;
  SolverCounts& counts_;
  Z3Solver solver_;
  ClosedEvaluator evaluator_;
  bool is_solving_ = false;
  std::vector<Term> asserted_;        // until it is solving
  std::vector<std::size_t> levels_;   // the size of `asserted_` at each Push
  std::size_t assumption_count_ = 0;  // of the last query that was evaluated
};

}  // namespace
}  // namespace kelpie::symbolic

extern "C" kelpie::symbolic::Solver* kelpie_make_solver(const kelpie::symbolic::TermPool* pool,
                                                        const kelpie::symbolic::SolverLimits* limits,
                                                        kelpie::symbolic::SolverCounts* counts) {
  try {
    return new kelpie::symbolic::EvaluatingSolver(*pool, *limits, *counts);
  } catch (const z3::exception&) {
    return nullptr;
  } catch (const std::system_error&) {
    return nullptr;  // no thread for the watchdog
  }
}
