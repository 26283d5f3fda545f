#include "trace/order/happens_before.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "trace/value/event_names.h"

namespace kelpie::trace::order {

namespace {

Judgement Blocked(Blocker blocker) { return {.kind = Judgement::Kind::kBlocked, .blocker = std::move(blocker)}; }

// Not decided without an event that is not there yet, of this lane or a shared file.
Judgement Undecided(const Lanes& lanes, std::size_t lane) {
  if (lanes.CanRead(lane)) return {.kind = Judgement::Kind::kReadLane, .blocker = {}, .lane = lane};
  return {.kind = Judgement::Kind::kReadShared};
}

bool CanGrow(const Lanes& lanes, std::size_t lane) { return lanes.CanRead(lane) || !lanes.unread_shared().empty(); }

Error VersionError(ErrorKind kind, const file::LocatedEvent& event, const std::string& object, std::uint64_t version,
                   const EventId& before, std::uint64_t version_before) {
  return {.kind = kind,
          .place = PlaceOf(event),
          .message = kind == ErrorKind::kRepeatedVersion
                         ? "two events name the same version of an object"
                         : "an event names an older version of an object than an event before it",
          .found = ToText(event.event.id) + " has version " + std::to_string(version) + " of " + object + ", " +
                   ToText(before) + " version " + std::to_string(version_before),
          .expected = "each version once, counting up along every node and cause"};
}

// The first buffered event of the lane that has this version of the object; null if there is none.
const file::LocatedEvent* FindVersion(const Lanes& lanes, std::size_t lane, const std::string& object,
                                      std::uint64_t version) {
  for (const Lanes::Held& held : lanes.Buffered(lane)) {
    const auto named = held.located->event.versions.find(object);
    if (named != held.located->event.versions.end() && named->second == version) return held.located.get();
  }
  return nullptr;
}

auto FindLane(ObjectVersions& object, std::size_t lane) {
  return std::ranges::find(object.buffered_lanes, lane, &std::pair<std::size_t, std::size_t>::first);
}

void AddBuffered(ObjectVersions& object, std::uint64_t version, std::size_t lane) {
  object.buffered.emplace_back(version, lane);
  std::push_heap(object.buffered.begin(), object.buffered.end(), std::greater<>());
  const auto counted = FindLane(object, lane);
  if (counted == object.buffered_lanes.end()) {
    object.buffered_lanes.emplace_back(lane, 1);
  } else {
    ++counted->second;
  }
}

void RemoveBufferedUpTo(ObjectVersions& object, std::uint64_t version) {
  while (!object.buffered.empty() && object.buffered.front().first <= version) {
    const auto counted = FindLane(object, object.buffered.front().second);
    if (--counted->second == 0) {
      *counted = object.buffered_lanes.back();
      object.buffered_lanes.pop_back();
    }
    std::pop_heap(object.buffered.begin(), object.buffered.end(), std::greater<>());
    object.buffered.pop_back();
  }
}

}  // namespace

void HappensBefore::Buffered(std::size_t lane, const Event& event) {
  for (const auto& [name, version] : event.versions) AddBuffered(ObjectOf(name).second, version, lane);
  if (!clock_error_ns_ || !event.hybrid_ns) return;
  timed_counts_.resize(std::max(timed_counts_.size(), lane + 1));
  ++timed_counts_[lane];
}

void HappensBefore::ForgetBuffered() {
  objects_.clear();
  last_object_ = nullptr;
  timed_counts_.clear();
}

Result<Judgement> HappensBefore::Judge(std::size_t lane) {
  missing_of_event_ = 0;
  Result<Judgement> judged = JudgeEvent(lane);
  // An event is judged ready once, but may be blocked often before.
  if (judged.ok() && judged->kind == Judgement::Kind::kReady) missing_causes_ += missing_of_event_;
  return judged;
}

// A definite blocker outweighs what is undecided: it spares reading ahead.
Result<Judgement> HappensBefore::JudgeEvent(std::size_t lane) {
  if (lanes_.HasPlainClock(lane)) [[unlikely]] {
    Result<Judgement> judged = JudgePlainClock(lane);
    if (!judged.ok() || judged->kind != Judgement::Kind::kReady) return judged;
  }
  const file::LocatedEvent& head = *lanes_.Head(lane);
  Judgement worst;
  // Whether the judgement is final; takes it over unless another undecided one came first.
  const auto is_final = [&worst](const Result<Judgement>& judged) {
    if (!judged.ok()) return true;
    if (judged->kind == Judgement::Kind::kBlocked) return true;
    if (judged->kind != Judgement::Kind::kReady && worst.kind == Judgement::Kind::kReady) worst = *judged;
    return false;
  };
  for (const EventId& cause : head.event.causes) {
    const bool is_cause = true;
    Result<Judgement> judged = JudgePosition(head, lane, cause.node, PositionOf(cause), is_cause);
    if (is_final(judged)) return judged;
  }
  for (const auto& [node, position] : head.event.vclock) {
    const bool is_cause = false;
    Result<Judgement> judged = JudgePosition(head, lane, node, position, is_cause);
    if (is_final(judged)) return judged;
  }
  for (const auto& [name, version] : head.event.versions) {
    Result<Judgement> judged = JudgeVersion(head, lane, name, version);
    if (is_final(judged)) return judged;
  }
  Result<Judgement> judged = JudgeHybrid(head.event, lane);
  if (is_final(judged)) return judged;
  return worst;
}

// Ready: the clock is translated, and can be judged like any other.
Result<Judgement> HappensBefore::JudgePlainClock(std::size_t lane) {
  auto awaited = lanes_.TranslateClock(lane);
  if (!awaited.ok()) return awaited.TakeError();
  if (!*awaited) return Judgement();
  const std::size_t other = *lanes_.Find((*awaited)->node);
  if (lanes_.Done(other) < (*awaited)->after)
    return Blocked({.kind = Blocker::Kind::kPosition, .lane = other, .position = (*awaited)->after});
  if (CanGrow(lanes_, other)) return Undecided(lanes_, other);
  return PlainClocks::Changed(*lanes_.Head(lane), (*awaited)->node);
}

Result<Judgement> HappensBefore::JudgePosition(const file::LocatedEvent& event, std::size_t own_lane,
                                               const std::string& node, Lanes::Position position, bool is_cause) {
  const EventId named{.node = node, .incarnation = position.first, .seq = position.second};
  const std::optional<std::size_t> lane = lanes_.Find(node);
  // A vector clock's entry with seq 0 knows of an incarnation, but of no event in it.
  const bool names_event = is_cause || position.second != 0;
  if (lane == own_lane) {
    const Lanes::Position own = PositionOf(event.event.id);
    const bool is_earlier = is_cause ? position < own : position <= own;
    if (!is_earlier) {
      return Error{
          .kind = ErrorKind::kOrderCycle,
          .place = PlaceOf(event),
          .message = "an event names itself or a later event of its node as earlier",
          .found = ToText(event.event.id) + " names " + ToText(named) + (is_cause ? " as a cause" : " in its vclock"),
          .expected = "an event before it"};
    }
    if (position == own || !names_event || lanes_.WasPopped(*lane, position)) return Judgement();
    return JudgeMissing(event, named);
  }
  if (!lane) {
    if (!lanes_.unread_shared().empty()) return Judgement{.kind = Judgement::Kind::kReadShared};
    return names_event ? JudgeMissing(event, named) : Judgement();
  }
  if (lanes_.Done(*lane) >= position) {
    return !names_event || lanes_.WasPopped(*lane, position) ? Judgement() : JudgeMissing(event, named);
  }
  const file::LocatedEvent* head = lanes_.Head(*lane);
  if (head != nullptr && PositionOf(head->event.id) <= position) {
    return Blocked({.kind = Blocker::Kind::kPosition, .lane = *lane, .position = position});
  }
  if (head == nullptr && CanGrow(lanes_, *lane)) return Undecided(lanes_, *lane);
  return names_event ? JudgeMissing(event, named) : Judgement();
}

Result<Judgement> HappensBefore::JudgeMissing(const file::LocatedEvent& event, const EventId& missing) {
  if (allow_missing_causes_ || (allow_lost_causes_ && lanes_.Find(missing.node))) {
    ++missing_of_event_;
    return Judgement();
  }
  return Error{.kind = ErrorKind::kMissingCause,
               .place = PlaceOf(event),
               .message = "an event names an earlier one that no file holds",
               .found = ToText(event.event.id) + " names " + ToText(missing),
               .expected = "every named event to be recorded",
               .hint = "a file of the run is missing, or its end was lost"};
}

Status HappensBefore::CheckVersion(const file::LocatedEvent& event, const std::string& name, std::uint64_t version,
                                   const ObjectVersions& object) const {
  if (!object.is_named || version > object.version) return Status();
  const ErrorKind kind = version == object.version ? ErrorKind::kRepeatedVersion : ErrorKind::kVersionOrder;
  return VersionError(kind, event, name, version, IdAt(object.lane, object.position), object.version);
}

Result<Judgement> HappensBefore::JudgeVersion(const file::LocatedEvent& event, std::size_t own_lane,
                                              const std::string& name, std::uint64_t version) {
  auto& entry = ObjectOf(name);
  ObjectVersions& object = entry.second;
  Status consistent = CheckVersion(event, name, version, object);
  if (!consistent.ok()) return consistent.TakeError();
  // The version before it is out (or it is the first): nothing can lie between.
  if (object.is_named ? version == object.version + 1 : version <= 1) return Judgement();
  // The event's own version is among the buffered ones.
  const auto [smallest, smallest_lane] = object.buffered.front();
  if (smallest < version && smallest_lane == own_lane) {
    if (const file::LocatedEvent* later = FindVersion(lanes_, own_lane, name, smallest))
      return VersionError(ErrorKind::kVersionOrder, *later, name, smallest, event.event.id, version);
  }
  if (smallest < version)
    return Blocked({.kind = Blocker::Kind::kVersion, .object = &entry, .version = smallest, .own_version = version});
  // A node's versions count up, so its first naming decides for all its later ones.
  for (std::size_t lane = 0; lane < lanes_.size(); ++lane) {
    if (lane == own_lane || !lanes_.CanRead(lane)) continue;
    const bool is_named = FindLane(object, lane) != object.buffered_lanes.end();
    if (!is_named) return Judgement{.kind = Judgement::Kind::kReadLane, .blocker = {}, .lane = lane};
  }
  if (!lanes_.unread_shared().empty()) return Judgement{.kind = Judgement::Kind::kReadShared};
  return Judgement();
}

bool HappensBefore::IsApart(std::int64_t earlier, std::int64_t later) const {
  if (later <= earlier) return false;
  const std::uint64_t distance = static_cast<std::uint64_t>(later) - static_cast<std::uint64_t>(earlier);
  return *clock_error_ns_ >= 0 && distance > static_cast<std::uint64_t>(*clock_error_ns_);
}

Judgement HappensBefore::JudgeHybrid(const Event& event, std::size_t own_lane) const {
  if (!clock_error_ns_ || !event.hybrid_ns) return {};
  for (std::size_t lane = 0; lane < lanes_.size(); ++lane) {
    if (lane == own_lane) continue;
    if (lane >= timed_counts_.size() || timed_counts_[lane] == 0) {
      if (lanes_.CanRead(lane)) return {.kind = Judgement::Kind::kReadLane, .blocker = {}, .lane = lane};
      continue;
    }
    const auto timed = std::ranges::find_if(
        lanes_.Buffered(lane), [](const Lanes::Held& other) { return other.located->event.hybrid_ns.has_value(); });
    if (!IsApart(*timed->located->event.hybrid_ns, *event.hybrid_ns)) continue;
    return Blocked(
        {.kind = Blocker::Kind::kHybridTime, .lane = lane, .position = PositionOf(timed->located->event.id)});
  }
  return {};
}

bool HappensBefore::IsStillBlocked(std::size_t lane, Blocker& blocker) const {
  if (blocker.kind != Blocker::Kind::kVersion) {
    const file::LocatedEvent* head = lanes_.Head(blocker.lane);
    return head != nullptr && PositionOf(head->event.id) <= blocker.position;
  }
  const ObjectVersions& object = blocker.object->second;
  if (!object.is_named || object.version < blocker.version) return true;
  // Where all nodes name one object, each event unblocks one head, and the others wait for that one: as JudgeVersion
  // would find, unless the next version is in the lane itself, which is an error.
  if (object.version + 1 >= blocker.own_version || object.buffered.empty()) return false;
  blocker.version = object.buffered.front().first;
  return blocker.version < blocker.own_version && object.buffered.front().second != lane;
}

HappensBefore::Reason HappensBefore::Explain(const Blocker& blocker) const {
  if (blocker.kind != Blocker::Kind::kVersion) {
    const bool is_named = blocker.kind == Blocker::Kind::kPosition;
    return {.lane = blocker.lane,
            .id = IdAt(blocker.lane, blocker.position),
            .text = is_named ? "which it names as earlier" : "earlier by hybrid time"};
  }
  const std::string text = "which has version " + std::to_string(blocker.version) + " of " + blocker.object->first;
  for (std::size_t lane = 0; lane < lanes_.size(); ++lane) {
    if (const file::LocatedEvent* found = FindVersion(lanes_, lane, blocker.object->first, blocker.version))
      return {.lane = lane, .id = found->event.id, .text = text};
  }
  return {.text = text};
}

bool HappensBefore::IsNextVersion(const Event& event, const std::vector<std::string>& objects) const {
  return std::any_of(objects.begin(), objects.end(), [&](const std::string& name) {
    const auto version = event.versions.find(name);
    if (version == event.versions.end()) return false;
    const auto object = objects_.find(name);
    if (object == objects_.end() || !object->second.is_named) return version->second <= 1;
    return version->second == object->second.version + 1;
  });
}

// Of two neighbours in an order that respects all causes, a relation over a third event would
// put that event between them; so direct relations decide.
bool HappensBefore::FollowsPrevious(std::size_t lane, const Event& event) {
  if (event_count_ == 0 || lane == previous_lane_) return true;
  const std::string& node = lanes_.NodeOf(previous_lane_);
  for (const EventId& cause : event.causes) {
    if (cause.node == node && PositionOf(cause) == previous_position_) return true;
  }
  const auto clock = event.vclock.find(node);
  if (clock != event.vclock.end() && Lanes::Position(clock->second) >= previous_position_) return true;
  for (const auto& [name, version] : event.versions) {
    const ObjectVersions& object = ObjectOf(name).second;
    if (object.is_named && object.event_number == event_count_) return true;
  }
  return clock_error_ns_ && previous_hybrid_ && event.hybrid_ns && IsApart(*previous_hybrid_, *event.hybrid_ns);
}

Status HappensBefore::Emit(std::size_t lane, const file::LocatedEvent& located) {
  const Event& event = located.event;
  if (!FollowsPrevious(lane, event)) ++unordered_pairs_;
  last_hybrid_.resize(std::max(last_hybrid_.size(), lane + 1));
  if (clock_error_ns_ && event.hybrid_ns && last_hybrid_[lane] && *event.hybrid_ns < *last_hybrid_[lane]) {
    return Error{.kind = ErrorKind::kTimeOrder,
                 .place = PlaceOf(located),
                 .message = "hybrid time goes back within a node, and the header orders by it",
                 .found = ToText(event.id) + " at " + std::to_string(*event.hybrid_ns),
                 .expected = "at least " + std::to_string(*last_hybrid_[lane]),
                 .hint = event.log
                             ? "if a stamp may go back within a node, let clock_error order the lines without seq "
                               "or vclock, or remove time and clock_error"
                             : ""};
  }
  if (event.hybrid_ns) last_hybrid_[lane] = event.hybrid_ns;
  if (clock_error_ns_ && event.hybrid_ns) --timed_counts_[lane];
  ++event_count_;
  for (const auto& [name, version] : event.versions) {
    ObjectVersions& object = ObjectOf(name).second;
    Status consistent = CheckVersion(located, name, version, object);
    if (!consistent.ok()) return consistent;
    RemoveBufferedUpTo(object, version);
    object.is_named = true;
    object.version = version;
    object.lane = lane;
    object.position = PositionOf(event.id);
    object.event_number = event_count_;
  }
  previous_lane_ = lane;
  previous_position_ = PositionOf(event.id);
  previous_hybrid_ = event.hybrid_ns;
  if (previous_hybrid_) *previous_hybrid_ += event.uncertainty_ns;
  return Status();
}

}  // namespace kelpie::trace::order
