#include "checker/refine/order/walk_audit.h"

#include <algorithm>

namespace kelpie::refine {

void WalkAudit::Add(const trace::Event& event, std::uint64_t index) {
  if (pending_.empty()) first_index_ = index;
  while (first_index_ + pending_.size() <= index) pending_.emplace_back();
  Pending& added = pending_.back();
  added.is_walked = false;
  order_.Describe(event, added.stamp);
  if (event.operation.empty()) return;
  if (event.kind == trace::EventKind::kCall) open_calls_[event.operation] = index;
  if (event.kind != trace::EventKind::kReturn) return;
  if (const auto call = open_calls_.extract(event.operation)) added.call = call.mapped();
}

WalkAudit::Pending* WalkAudit::FindUnwalked(std::uint64_t index) {
  if (index < first_index_ || index - first_index_ >= pending_.size()) return nullptr;
  Pending& pending = pending_[index - first_index_];
  return pending.is_walked ? nullptr : &pending;
}

void WalkAudit::WalkEvent(const EventReference& where) {
  Pending* const event = FindUnwalked(where.index);
  if (event == nullptr) return Fail(where.index, "is walked twice");
  // A cause that no file holds is walked under the index of the event that names it.
  if (event->stamp.node->name != where.id.node) return;
  const auto fault = order_.Take(event->stamp);
  // The merge has audited the canonical order, unless it is the order of a file, which outranks clocks and versions.
  if (fault && where.index < walked_index_max_)
    Fail(where.index, std::string("comes after ") + trace::order::OrderAudit::RivalText(*fault));
  walked_index_max_ = std::max(walked_index_max_, where.index);
  event->is_walked = true;
  for (; !pending_.empty() && pending_.front().is_walked; ++first_index_) pending_.pop_front();
}

void WalkAudit::WalkEffect(const EventReference& where, bool is_optional) {
  const Pending* const event = FindUnwalked(where.index);
  if (event == nullptr && !is_optional) return Fail(where.index, "returns before its operation takes effect");
  if (event != nullptr && (event->call == 0 || FindUnwalked(event->call) != nullptr))
    Fail(where.index, "belongs to an operation that takes effect before its call");
}

std::optional<std::string> WalkAudit::Finish() {
  if (!pending_.empty()) Fail(first_index_, "is left out");
  return fault_;
}

void WalkAudit::Fail(std::uint64_t index, const std::string& what) {
  if (!fault_) fault_ = "event " + std::to_string(index) + " " + what;
}

}  // namespace kelpie::refine
