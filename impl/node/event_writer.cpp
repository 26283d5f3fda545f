#include "impl/node/event_writer.h"

namespace kelpie::node {

using trace::Claim;
using trace::Event;
using trace::EventKind;

trace::Location Place(std::string variable, std::vector<trace::Value> path) {
  return {std::move(variable), std::move(path)};
}

void AddUpdate(Claim& claim, trace::Location location, trace::Value value, trace::UpdateOp op) {
  claim.updates.push_back({std::move(location), op, std::move(value)});
}

Claim EventWriter::MakeClaim(const char* action, std::vector<std::pair<std::string, trace::Value>> args) const {
  Claim claim;
  claim.spec = spec_;
  claim.action = action;
  claim.args.named = std::move(args);
  return claim;
}

void EventWriter::Write(const Tag& tag, Event event) {
  event.true_ns = time_.TrueMs() * 1'000'000;
  if (waiting_.empty()) return WriteNow(tag, std::move(event));
  waiting_.push_back({tag, *event.true_ns, std::move(event), false});
}

void EventWriter::WriteNow(const Tag& tag, Event event) {
  event.id = {tag.first, tag.second, ++sequence_[tag]};
  event.versions["world"] = ++world_version_;
  sink_.Take(std::move(event));
}

bool EventWriter::IsReplaced(const Tag& tag) const {
  const auto next = sequence_.upper_bound(tag);
  return next != sequence_.end() && next->first.first == tag.first;
}

EventWriter::PlaceId EventWriter::KeepPlace() {
  waiting_.push_back({{}, time_.TrueMs() * 1'000'000, std::nullopt, true});
  return first_waiting_ + waiting_.size() - 1;
}

EventWriter::Waiting* EventWriter::KeptAt(PlaceId place) {
  if (place < first_waiting_ || !waiting_[place - first_waiting_].is_kept) return nullptr;
  return &waiting_[place - first_waiting_];
}

bool EventWriter::StepAt(PlaceId place, const Tag& tag, Claim claim) {
  Waiting* kept = KeptAt(place);
  if (kept == nullptr) return false;
  kept->tag = tag;
  kept->event.emplace();
  kept->event->kind = EventKind::kStep;
  kept->event->true_ns = kept->true_ns;
  kept->event->claims.push_back(std::move(claim));
  kept->is_kept = false;
  WriteWaiting();
  return true;
}

void EventWriter::GiveUp(PlaceId place) {
  if (Waiting* kept = KeptAt(place); kept != nullptr) kept->is_kept = false;
  WriteWaiting();
}

void EventWriter::GiveUpAll() {
  for (Waiting& waiting : waiting_) waiting.is_kept = false;
  WriteWaiting();
}

void EventWriter::WriteWaiting() {
  for (; !waiting_.empty() && !waiting_.front().is_kept; waiting_.pop_front(), ++first_waiting_) {
    Waiting& next = waiting_.front();
    if (next.event) WriteNow(next.tag, std::move(*next.event));
  }
}

void EventWriter::Step(const Tag& tag, Claim claim) {
  std::vector<Claim> claims;
  claims.push_back(std::move(claim));
  Step(tag, std::move(claims));
}

void EventWriter::Step(const Tag& tag, std::vector<Claim> claims) {
  Event event;
  event.kind = EventKind::kStep;
  event.claims = std::move(claims);
  Write(tag, std::move(event));
}

void EventWriter::Observe(const Tag& tag, Claim claim) {
  Event event;
  event.kind = EventKind::kObserve;
  event.claims.push_back(std::move(claim));
  Write(tag, std::move(event));
}

}  // namespace kelpie::node
