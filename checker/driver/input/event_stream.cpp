#include "checker/driver/input/event_stream.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/driver/input/read_warnings.h"
#include "trace/file/run.h"

namespace kelpie::driver {

namespace {

std::map<std::string, std::string> ListedNodesOf(const trace::order::MergedTrace& trace) {
  std::map<std::string, std::string> nodes;
  for (const trace::order::FileFacts& file : trace.files()) {
    if (file.has_header && !file.header.node.empty()) nodes[file.header.node] = file.path;
    for (const std::string& node : file.header.nodes) nodes.try_emplace(node, file.path);
  }
  return nodes;
}

}  // namespace

StreamError ToStreamError(const trace::Error& error) {
  StreamError converted{
      {std::string(trace::CodeOf(error.kind)), error.message, error.found, error.expected, error.hint},
      {.file = error.place.file, .offset = error.place.offset, .line = error.place.line},
      error};
  if (error.kind == trace::ErrorKind::kUnknownField && error.hint.empty())
    converted.bad.hint = "a log with fields of its own is read by a mapping: --map M.tla (docs/mappings.md)";
  return converted;
}

EventStream::EventStream(std::string path, trace::order::MergeOptions reading)
    : path_(std::move(path)), reading_(std::move(reading)) {
  auto merged = trace::order::MergedTrace::Open({path_}, reading_);
  if (merged.ok()) {
    merged_.emplace(std::move(*merged));
    if (merged_->header().node.empty()) silent_nodes_ = ListedNodesOf(*merged_);
  } else {
    error_ = ToStreamError(merged.error());
  }
}

trace::Event* EventStream::Next() {
  if (error_ || NextAsWritten() == nullptr) return nullptr;
  return written_->event.group.empty() ? &written_->event : Join(written_->event);
}

const trace::Event* EventStream::NextAsWritten() {
  if (!ahead_.empty()) ahead_.pop_front();
  written_ = ahead_.empty() ? Read() : &ahead_.front();
  if (written_ == nullptr) return nullptr;
  where_.id = written_->event.id;
  ++where_.index;
  where_.file = written_->file;
  where_.offset = written_->offset;
  where_.line = written_->line;
  return &written_->event;
}

void EventStream::SkipToEnd() {
  while (Read() != nullptr) {
  }
}

EventStream EventStream::Rewind() const {
  KELPIE_ASSERT(can_rewind(), "a pipe is read only once");
  // A later pass mostly searches or only reads, so a reading thread has too little to overlap with.
  trace::order::MergeOptions reading = reading_;
  reading.thread_after = 0;
  EventStream again(path_, std::move(reading));
  if (end_) again.TrackEnd(is_step_);
  return again;
}

void EventStream::TrackEnd(trace::file::IsStep is_step) {
  is_step_ = std::move(is_step);
  end_.emplace();
  if (merged_) end_->Expect(CheckedHeader());
}

trace::Header EventStream::CheckedHeader() const {
  trace::Header header = merged().header();
  const std::map<std::string, std::string> listed = ListedNodesOf(merged());
  std::erase_if(header.nodes, [&](const std::string& node) { return !listed.contains(node); });
  return header;
}

bool EventStream::can_rewind() const { return !trace::file::IsReadOnce(path_); }

const trace::order::MergedTrace& EventStream::merged() const {
  KELPIE_ASSERT(merged_.has_value(), "the trace is open");
  return *merged_;
}

trace::file::LocatedEvent* EventStream::Read() {
  if (!merged_) return nullptr;
  const auto next = merged_->NextInPlace();
  if (!next.ok()) {
    error_ = ToStreamError(next.error());
    return nullptr;
  }
  if (*next == nullptr) return nullptr;
  const trace::Event& event = (*next)->event;
  if (event.kind == trace::EventKind::kLost && !first_loss_) first_loss_ = trace::order::PlaceOf(**next);
  has_end_event_ = has_end_event_ || event.kind == trace::EventKind::kEnd;
  has_logged_order_ = has_logged_order_ || trace::file::HasLoggedOrder(**next);
  // Events without a node may be of any node.
  if (!silent_nodes_.empty() && silent_nodes_.erase(event.id.node) == 0 && event.id.node.empty()) silent_nodes_.clear();
  for (const trace::Claim& claim : event.claims) {
    if (!claim.spec.empty()) NoteSpec(claim.spec, **next);
  }
  if (end_) NoteForEnd(**next);
  return *next;
}

void EventStream::NoteForEnd(const trace::file::LocatedEvent& located) {
  const trace::Event& event = located.event;
  if (event.kind == trace::EventKind::kEnd) stepping_nodes_.clear();
  const bool is_plain_line = event.log && event.kind == trace::EventKind::kStep && event.group.empty() &&
                             event.claims.size() == 1 && event.claims[0].steps.empty();
  if (is_step_ && is_plain_line && !stepping_nodes_.contains(event.id.node)) {
    if (!is_step_(located)) return;
    stepping_nodes_.insert(event.id.node);
  }
  end_->Note(event, located.file, located.line);
}

void EventStream::NoteSpec(const std::string& spec, const trace::file::LocatedEvent& located) {
  const std::vector<trace::SpecReference>& listed = merged().header().specs;
  if (std::ranges::find(listed, spec, &trace::SpecReference::name) != listed.end()) return;
  if (!kUnlistedSpecsCap.IsReached(unlisted_specs_.size()) && !unlisted_specs_.contains(spec))
    unlisted_specs_.emplace(spec, trace::order::PlaceOf(located));
}

trace::Event* EventStream::Join(const trace::Event& member) {
  joined_ = member;  // reading ahead overwrites `member`
  if (!groups_) groups_.emplace(CountGroups());
  if (error_) return nullptr;
  const observe::Result<const trace::Event*> whole = groups_->Join(joined_, where_.index);
  if (!whole.ok()) {
    error_ = {whole.error(), where_};
    DisownGroupField(joined_);
    return nullptr;
  }
  if (whole.value() != nullptr) return &(joined_ = *whole.value());
  joined_.claims.clear();
  joined_.group.clear();
  if (reading_.lanes.reader.is_foreign) joined_.kind = trace::EventKind::kMark;  // no rule is asked about it
  return &joined_;
}

// A trace that is still being written has no sizes, which makes each group an error.
observe::GroupSizes EventStream::CountGroups() {
  observe::GroupSizes sizes;
  const auto count = [&sizes](const trace::Event& event) {
    if (!event.group.empty()) ++sizes[event.group];
  };
  if (can_rewind() && !reading_.lanes.reader.wait) {
    EventStream all = Rewind();
    while (const trace::Event* event = all.NextAsWritten()) count(*event);
    error_ = all.error();
  } else if (may_read_ahead_) {
    for (trace::file::LocatedEvent* next = written_; next != nullptr; next = Read())
      count(ahead_.emplace_back(*next).event);
    written_ = &ahead_.front();
  }
  return sizes;
}

// Lines of a log that cannot be one step show that its field `group` means something else.
void EventStream::DisownGroupField(const trace::Event& member) const {
  const trace::file::ReaderOptions& reader = reading_.lanes.reader;
  const bool is_plain = member.claims.size() == 1 && member.claims[0].spec.empty();
  if (!reader.is_foreign || reader.envelope || !reader.own_fields || !is_plain) return;
  for (const trace::order::FileFacts& file : merged().files()) {
    if (!file.has_header) reader.own_fields->Add(file.path, "group", {.file = where_.file, .line = where_.line});
  }
}

}  // namespace kelpie::driver
