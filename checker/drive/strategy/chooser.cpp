#include "checker/drive/strategy/chooser.h"

#include <algorithm>
#include <utility>

namespace kelpie::drive {

namespace {

// For each request, the exploration may list this many inputs and the planning of `aim` may visit this many links.
// Short paths to goals need the first states of the model early. Without a goal, or if the system keeps
// leaving the paths of the model, the exploration only counts the pairs.
constexpr std::uint64_t kFirstExploredInputs = 20'000;
constexpr std::uint64_t kEarlyStateCount = 50'000;
constexpr std::uint64_t kEarlyInputsPerRequest = 32;
constexpr std::uint64_t kLateInputsPerRequest = 8;
constexpr std::uint64_t kInputsPerRequestWithoutGoal = 2;
constexpr std::uint64_t kLinksPerRequest = 200;

bool IsObserve(const Choice& choice) { return choice.input->action == Input::kNoAction; }

const Choice* ChoiceOfPair(const Position& position, PairId pair) {
  const auto found = std::ranges::find(position.choices, pair, &Choice::pair);
  return pair != kNoId && found != position.choices.end() ? &*found : nullptr;
}

}  // namespace

Strategies::Strategies(InputGraph& known, const DriveOptions& options, std::size_t actions)
    : graph(known),
      strategy(options.strategy),
      depth_max(options.depth_max),
      action_count(actions),
      random(options.seed) {}

std::optional<PairCoverage> Strategies::FinishCoverage(bool are_runs_complete) {
  if (strategy == Strategy::kRandom || graph.start() == kNoId) return std::nullopt;
  if (!are_runs_complete) return graph.Coverage();
  cover.Refresh(true);
  const bool is_exhausted =
      graph.nodes()[graph.start()].untried_count == 0 && cover.FirstStep(graph.start(), depth_max) == kNoId;
  // The rest of a model is worth about as much work as the runs were.
  constexpr std::uint64_t kRestFactor = 10;
  if (is_exhausted) graph.Explore(kFirstExploredInputs + kRestFactor * graph.pairs().size());
  PairCoverage coverage = graph.Coverage();
  if (!is_exhausted) return coverage;
  coverage.exhausted_after = std::max<std::uint64_t>(last_new_run, 1);
  graph.ListUnreached(coverage);
  return coverage;
}

void Chooser::BeginRun(std::uint64_t number, std::uint64_t depth) {
  number_ = number;
  remaining_ = depth;
  has_tried_new_ = false;
  trip_.reset();
  position_.reset();
  sent_ = nullptr;
  // Very unequal weights reach what equal ones rarely do, such as a full queue. Source: Groce et al., Swarm Testing.
  constexpr std::size_t kWeightSteps = 6;
  constexpr std::size_t kProbeShift = 2;
  weights_.clear();
  for (std::size_t i = 0; i < 2 * shared_.action_count + 1; ++i) {
    const bool is_probe = i % 2 == 1;
    weights_.push_back(std::uint64_t{1} << (shared_.random.Below(kWeightSteps) + (is_probe ? 0 : kProbeShift)));
  }
}

void Chooser::Start(const Position& position) {
  if (shared_.strategy == Strategy::kRandom) return;
  graph_.NoteStart(position.node);
  const std::uint64_t request_count = std::exchange(shared_.request_count, 0);
  const bool may_aim = shared_.strategy != Strategy::kCover && !graph_.goals().empty() && graph_.is_predictive();
  const std::uint64_t rate =
      graph_.explored_count() < kEarlyStateCount ? kEarlyInputsPerRequest : kLateInputsPerRequest;
  graph_.Explore(graph_.explored_count() == 0 ? kFirstExploredInputs
                                              : request_count * (may_aim ? rate : kInputsPerRequestWithoutGoal));
  shared_.cover.Refresh(false);
  shared_.aim.Earn(request_count * kLinksPerRequest);
  const bool aims =
      shared_.strategy == Strategy::kAim || (shared_.strategy == Strategy::kCoverAndAim && number_ % 2 == 0);
  if (aims) trip_ = shared_.aim.Plan(shared_.depth_max);
}

const Choice* Chooser::Next(std::span<const trace::Event> answer, const PositionRef& position) {
  if (position_ == nullptr) {
    Start(*position);
  } else if (const LinkId link = graph_.NoteResult(*sent_, position->node); trip_ && link != kNoId) {
    trip_->walked.push_back(link);
  }
  if (position->goal && (position_ == nullptr || !position_->goal))
    ++graph_.goals()[*position->goal].count.reached_count;
  const auto is_step = [](const trace::Event& event) { return event.kind == trace::EventKind::kStep; };
  const bool is_silent = sent_ != nullptr && IsObserve(*sent_) && std::ranges::none_of(answer, is_step);
  position_ = position;
  if (remaining_ == 0 || (is_silent && IsObserve(position->choices.back()))) return nullptr;
  sent_ = Choose(*position);
  if (sent_ == nullptr) return nullptr;
  --remaining_;
  ++shared_.request_count;
  if (graph_.NoteSent(*sent_)) {
    has_tried_new_ = true;
    shared_.last_new_run = std::max(shared_.last_new_run, number_);
  }
  for (const GoalId goal : sent_->goals) {
    GoalCount& count = graph_.goals()[goal].count;
    count.reached_count += count.kind != GoalCount::Kind::kPredicate ? 1 : 0;
  }
  return sent_;
}

const Choice* Chooser::Choose(const Position& position) {
  if (const Choice* const choice = FollowTrip(position)) return choice;
  trip_.reset();
  const bool covers = shared_.strategy == Strategy::kCover || shared_.strategy == Strategy::kCoverAndAim;
  if (covers && !position.has_drawn) return Cover(position);
  return Draw(position, [](const Choice&) { return true; });
}

const Choice* Chooser::FollowTrip(const Position& position) {
  if (!trip_) return nullptr;
  std::vector<LinkId>& path = trip_->path;
  if (path.empty() || graph_.links()[path.back()].from != position.node) {
    const Choice* last = nullptr;
    for (const Choice& choice : position.choices) {
      const bool reaches = IsSequential(choice.kind) && std::ranges::count(choice.goals, trip_->goal) > 0;
      if (reaches && (last == nullptr || TriesOf(choice) < TriesOf(*last))) last = &choice;
    }
    if (last != nullptr) {
      shared_.aim.NoteArrival(*trip_);
      trip_.reset();
      return last;
    }
    if (!shared_.aim.Redirect(*trip_, position.node) || path.empty()) return nullptr;
  }
  const PairId pair = graph_.links()[path.back()].pair;
  path.pop_back();
  return ChoiceOfPair(position, pair);
}

const Choice* Chooser::Cover(const Position& position) {
  const bool is_alone = shared_.strategy == Strategy::kCover;
  const auto is_untried = [this](const Choice& choice) { return TriesOf(choice) == 0 && !IsObserve(choice); };
  // An input that leaves the state as it is costs no second way here.
  const auto stays = [&](const Choice& choice) {
    if (!is_untried(choice) || choice.pair == kNoId) return false;
    const LinkId link = graph_.pairs()[choice.pair].first_link;
    return link == kNoId ? choice.kind == InputKind::kProbe : graph_.links()[link].to == position.node;
  };
  const Choice* choice = is_alone ? Draw(position, stays) : nullptr;
  if (choice == nullptr) choice = Draw(position, is_untried);
  if (choice != nullptr) return choice;
  const Choice& last = position.choices.back();
  if (IsObserve(last) && TriesOf(last) == 0) return &last;
  if (position.node != kNoId) choice = ChoiceOfPair(position, shared_.cover.FirstStep(position.node, remaining_));
  if (choice != nullptr || (is_alone && has_tried_new_)) return choice;
  std::uint32_t least = UINT32_MAX;
  for (const Choice& one : position.choices) {
    if (IsSequential(one.kind)) least = std::min(least, TriesOf(one));
  }
  return Draw(position, [&](const Choice& one) { return TriesOf(one) == least; });
}

template <typename IsEligible>
const Choice* Chooser::Draw(const Position& position, const IsEligible& is_eligible, bool may_block) {
  const auto group_of = [&](const Choice& choice) {
    const bool may_be_sent = IsSequential(choice.kind) || (may_block && choice.kind == InputKind::kBlocking);
    if (!may_be_sent || !is_eligible(choice)) return weights_.size();
    if (IsObserve(choice)) return weights_.size() - 1;
    return std::size_t{2} * choice.input->action + (choice.kind == InputKind::kProbe ? 1 : 0);
  };
  counts_.assign(weights_.size() + 1, 0);
  for (const Choice& choice : position.choices) ++counts_[group_of(choice)];
  std::size_t group = 0;
  std::uint64_t total = 0;
  for (std::size_t i = 0; i < weights_.size(); ++i) {
    if (counts_[i] > 0 && shared_.random.Replaces(weights_[i], total)) group = i;
  }
  if (total == 0) return nullptr;
  std::size_t skipped = shared_.random.Below(counts_[group]);
  return &*std::ranges::find_if(position.choices,
                                [&](const Choice& choice) { return group_of(choice) == group && skipped-- == 0; });
}

const Choice* Chooser::DrawForClient(const Position& position) {
  return Draw(
      position, [](const Choice& choice) { return !IsObserve(choice); }, true);
}

std::uint32_t Chooser::TriesOf(const Choice& choice) const {
  return choice.pair == kNoId ? 0 : graph_.pairs()[choice.pair].try_count;
}

}  // namespace kelpie::drive
