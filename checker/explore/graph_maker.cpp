#include "checker/explore/graph_maker.h"

namespace kelpie::explore {

using eval::State;

GraphMaker::GraphMaker(eval::Evaluator& evaluator, std::uint64_t states_max, std::uint64_t memory_max,
                       bool leaves_out_broken)
    : evaluator_(evaluator),
      states_max_(states_max),
      memory_max_(memory_max),
      leaves_out_broken_(leaves_out_broken),
      constraints_(evaluator),
      key_(evaluator, false),
      store_(evaluator.program().spec->variables.size(), 1, key_.width()) {
  kept_.behavior().load = [this](std::uint32_t i, State& state) { store_.Load(i, state); };
  kept_.behavior().bytes_left = [this](std::uint64_t) {
    return memory_max_ - std::min(memory_max_, store_.memory_bytes() + kept_.memory_bytes());
  };
}

eval::Status GraphMaker::Run() {
  if ((error_ = key_.Prepare())) return error_;
  const auto status = evaluator_.InitialStates([&](const State& state) {
    if (IsAllowed(constraints_.Allow(state)) && Add(state)) kept_.behavior().initial.push_back(probe_.found);
    return !error_;
  });
  if (!error_ && status) error_ = status;
  for (std::uint32_t i = 0; i < store_.size() && !error_; ++i) {
    constexpr std::uint32_t kStatesBetweenLooks = 1024;
    is_cut_by_memory_ = i % kStatesBetweenLooks == 0 && graph().bytes_left(0) == 0;
    is_cut_ = is_cut_by_memory_ || store_.size() > states_max_;
    if (is_cut_ || !Expand(i)) break;
  }
  return error_;
}

bool GraphMaker::IsAllowed(const eval::Result<bool>& allowed) {
  if (!allowed.ok()) error_ = allowed.error();
  return allowed.ok() && allowed.value();
}

bool GraphMaker::IsAllowed(const State& state, const State& next) {
  if (!IsAllowed(constraints_.Allow(state, next))) return false;
  if (!leaves_out_broken_) return true;
  const auto broken = evaluator_.FirstBroken(evaluator_.program().action_properties, state, next);
  if (!broken.ok()) error_ = broken.error();
  return broken.ok() && !broken.value();
}

bool GraphMaker::Add(const State& state) {
  if (key_.is_plain()) return store_.Put(probe_, state, nullptr, kNoParent, nullptr, 1);
  const auto key = key_.Of(state);
  if (!key.ok()) error_ = key.error();
  return key.ok() && store_.Put(probe_, state, &key.value(), kNoParent, nullptr, 1);
}

bool GraphMaker::Expand(std::uint32_t index) {
  const State state = store_.state(index);
  const auto status = evaluator_.Successors(state, {}, [&](const eval::Successor& next) {
    if (!IsAllowed(state, next.state)) return !error_;
    const bool is_new = Add(next.state);
    if (!error_) kept_.Add(index, probe_.found, {}, !is_new && probe_.is_other ? &next.state : nullptr);
    return !error_;
  });
  if (!error_ && status) error_ = status;
  kept_.EndState();
  return !error_;
}

}  // namespace kelpie::explore
