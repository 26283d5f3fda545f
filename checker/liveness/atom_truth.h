// The truth of atoms in states and steps of a graph, each evaluated when first asked for and remembered in two bits.
//
//   AtomTruth truth(evaluator, graph);
//   if (truth.OfState(atom, s)) ...            // may throw AtomFailure
//   if (truth.OfStep(atom, s, step, t)) ...    // step: index in graph.targets, or graph.step_count() + s to stay at s
//
// Memory: 2 bits for each atom and state, or each atom and step, that are asked about. AtomFailure stays in this room.
#pragma once

#include <algorithm>
#include <functional>
#include <utility>

#include "checker/eval/evaluator.h"
#include "checker/liveness/behavior_graph.h"

namespace kelpie::liveness {

struct AtomFailure {
  eval::EvalError error;
  std::uint32_t state;
};

class AtomTruth {
 public:
  // `look_at`: as LivenessOptions has it; outlives this.
  AtomTruth(eval::Evaluator& evaluator, const BehaviorGraph& graph, const std::function<void(std::uint32_t)>& look_at)
      : evaluator_(evaluator), graph_(graph), look_at_(look_at) {}

  bool OfState(eval::AtomId atom, std::uint32_t s) {
    const std::uint8_t bits = Get(state_truth_, atom, s);
    return bits != 0 ? bits == kTrue : EvaluateState(atom, s);
  }

  bool OfStep(eval::AtomId atom, std::uint32_t s, std::uint64_t step, std::uint32_t t) {
    const std::uint8_t bits = Get(step_truth_, atom, step);
    return bits != 0 ? bits == kTrue : EvaluateStep(atom, s, step, t);
  }

  [[nodiscard]] std::uint64_t memory_bytes() const { return memory_bytes_; }

 private:
  [[gnu::noinline]] bool EvaluateState(eval::AtomId atom, std::uint32_t s) {
    return Put(Known(state_truth_, atom, graph_.size()), s, Evaluate(atom, s, nullptr));
  }

  [[gnu::noinline]] bool EvaluateStep(eval::AtomId atom, std::uint32_t s, std::uint64_t step, std::uint32_t t) {
    std::vector<std::uint8_t>& known = Known(step_truth_, atom, graph_.step_count() + graph_.size());
    const bool is_arrival = step < graph_.arrivals.size() && graph_.arrivals[step] != BehaviorGraph::kAtTarget;
    if (!is_arrival && (t == s || t % kLoadedMax != s % kLoadedMax)) return Put(known, step, Evaluate(atom, s, &Load(t)));
    const eval::State next = is_arrival ? graph_.arrival(graph_.arrivals[step]) : graph_.state(t);
    return Put(known, step, Evaluate(atom, s, &next));
  }

  const eval::State& Load(std::uint32_t s) {
    Loaded& loaded = loaded_[s % kLoadedMax];
    if (std::exchange(loaded.number, s) != s) graph_.load(s, loaded.state);
    return loaded.state;
  }

  static constexpr std::uint32_t kLoadedMax = 256;
  static constexpr std::uint8_t kTrue = 3;
  static constexpr std::uint8_t kFalse = 2;
  using ByAtom = std::vector<std::vector<std::uint8_t>>;

  std::vector<std::uint8_t>& Known(ByAtom& all, eval::AtomId atom, std::uint64_t size) {
    if (all.size() <= atom) all.resize(atom + 1);
    if (all[atom].empty()) {
      all[atom].resize(size / 4 + 1);
      memory_bytes_ += all[atom].size();
    }
    return all[atom];
  }
  static std::uint8_t Get(const ByAtom& all, eval::AtomId atom, std::uint64_t i) {
    return atom >= all.size() || all[atom].empty() ? 0 : (all[atom][i / 4] >> (i % 4 * 2)) & 3;
  }
  static bool Put(std::vector<std::uint8_t>& known, std::uint64_t i, bool value) {
    known[i / 4] = static_cast<std::uint8_t>(known[i / 4] | ((value ? kTrue : kFalse) << (i % 4 * 2)));
    return value;
  }

  bool Evaluate(eval::AtomId atom, std::uint32_t s, const eval::State* next) {
    if (look_at_) look_at_(s);
    const auto holds = evaluator_.HoldsAtom(atom, Load(s), next);
    if (!holds.ok()) throw AtomFailure{holds.error(), s};
    return holds.value();
  }

  eval::Evaluator& evaluator_;
  const BehaviorGraph& graph_;
  const std::function<void(std::uint32_t)>& look_at_;
  ByAtom state_truth_;
  ByAtom step_truth_;
  std::uint64_t memory_bytes_ = 0;
  // Each atom of the fairness is asked about the same few states in turn.
  struct Loaded {
    std::uint32_t number = UINT32_MAX;
    eval::State state;
  };
  std::vector<Loaded> loaded_ = std::vector<Loaded>(std::min(graph_.size(), kLoadedMax));
};

}  // namespace kelpie::liveness
