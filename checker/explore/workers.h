// Several expanders at work: each with an evaluator of its own, all finding and adding states in one store.
//
//   Workers workers(evaluator, store, 2, {}, execute);
//   const Batch& batch = workers.Expand(first, last, [&] { ... });       // what the first worker does before it helps
//   for (const Expansion& expansion : batch.expansions) Merge(expansion);     // in the order of the states
//
// The order in which threads finish changes nothing: new states get their numbers when the expansions are merged. With
// one worker its evaluator is the caller's; with several there are clones, so that values of the store, which are gone
// with it, are held by nobody who lives longer.
#pragma once

#include <algorithm>
#include <array>
#include <functional>
#include <memory>
#include <vector>

#include "checker/explore/executor.h"
#include "checker/explore/expander.h"

namespace kelpie::explore {

// What states first, first + 1, ... lead to.
struct Batch {
  std::uint32_t first = 0;
  std::vector<Expansion> expansions;
  bool has_values = false;  // ExpansionLog::has_values: to be merged while nobody is at work
};

class Workers {
 public:
  // Without an executor they work one after the other.
  Workers(eval::Evaluator& evaluator, StateStore& store, std::size_t count, Expander::Options options,
          Executor execute);

  [[nodiscard]] eval::Status Prepare();
  // The expansions of states first to last - 1, valid until the next call but one. `meanwhile` is called once, by this
  // thread, and may give numbers to the states of the batch before.
  [[nodiscard]] const Batch& Expand(std::uint32_t first, std::uint32_t last, const std::function<void()>& meanwhile);
  // The same of one state by the first worker alone, valid until the next call.
  [[nodiscard]] Expansion ExpandAlone(std::uint32_t index) {
    alone_.Clear();
    return workers_.front()->expander.Expand(index, static_cast<std::uint32_t>(store_.size()), alone_);
  }
  // Forgets all that was remembered, and lets go of all values of the store; what was expanded must have been merged.
  void BeginAnew();
  // The same without the evaluators, after the layout of the store has changed.
  void ForgetCodes();
  // How many states are best expanded at a time: so many that waiting for one another costs little, also where other
  // programs want the processors, and so few that what they lead to is not much more than what is wanted.
  [[nodiscard]] std::uint32_t states_at_once() const {
    const std::uint32_t wanted = std::clamp(kStepsAWorker / steps_a_state_, kStatesAWorkerMin, kStatesAWorkerMax);
    return static_cast<std::uint32_t>(workers_.size()) * wanted;
  }
  [[nodiscard]] std::size_t size() const { return workers_.size(); }

  // Of the first worker, for what is evaluated while the others wait.
  [[nodiscard]] eval::Evaluator& evaluator() { return *main_; }
  [[nodiscard]] SuccessorChecker& checker() { return workers_.front()->expander.checker(); }

 private:
  struct Worker {
    Worker(eval::Evaluator& evaluator, StateStore& store, Expander::Options options)
        : expander(evaluator, store, options) {}
    Expander expander;
    // While one batch is merged the next one is expanded. A log is cleared by this worker alone: its values are its
    // own.
    std::array<ExpansionLog, 2> logs;
    bool must_clear = false;  // before it expands the first state
  };

  static constexpr std::uint32_t kStatesAWorkerMin = 64;
  static constexpr std::uint32_t kStatesAWorkerMax = 2048;
  static constexpr std::uint32_t kStepsAWorker = 8192;
  static constexpr std::uint32_t kSharesAWorker = 32;  // that these are taken in, so that all end together
  static constexpr std::uint32_t kStatesWorthAThread = 16;

  // Expands those states of `open_` whose numbers it takes; what there was no room for is left in it.
  void ExpandOpen(Batch& batch, const std::function<void()>& meanwhile);

  const eval::Evaluator& original_;
  StateStore& store_;
  const Expander::Options options_;
  Executor execute_;
  std::vector<std::unique_ptr<eval::Evaluator>> clones_;
  eval::Evaluator* main_;
  std::vector<std::unique_ptr<Worker>> workers_;
  std::array<Batch, 2> batches_;
  std::size_t turn_ = 0;             // which of them is the last one
  std::uint32_t steps_a_state_ = 4;  // that had to be told, in the last one
  std::vector<std::uint32_t> open_;  // states to expand
  ExpansionLog alone_;
};

}  // namespace kelpie::explore
