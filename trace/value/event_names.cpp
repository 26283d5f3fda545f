#include "trace/value/event_names.h"

#include <array>
#include <cstring>
#include <memory>

#include "trace/value/lookup.h"
#include "trace/value/printable.h"

namespace kelpie::trace {

namespace {

constexpr std::array<std::string_view, 8> kEventKinds = {"step", "observe", "call", "return",
                                                         "lost", "init",    "mark", "end"};
constexpr std::array<std::string_view, 4> kOutcomes = {"ok", "failed", "unknown", "refused"};
constexpr std::array<std::string_view, 4> kUpdateOps = {"set", "remove", "add", "append"};
constexpr std::array<std::string_view, 10> kValueKinds = {"a Boolean",     "an integer",      "an integer", "a string",
                                                          "a model value", "a sequence",      "a record",   "a set",
                                                          "a map",         "an unknown value"};

template <typename Enum, std::size_t N>
std::optional<Enum> Find(const std::array<std::string_view, N>& names, std::string_view name) {
  for (std::size_t i = 0; i < N; ++i) {
    if (names[i] == name) return static_cast<Enum>(i);
  }
  return std::nullopt;
}

// Walks what is written and remembers the first thing that cannot be.
class WritableCheck {
 public:
  explicit WritableCheck(const WriteLimits& limits) : depth_max_(limits.depth_max) {}

  void Text(std::string_view text) {
    if (ValidUtf8Prefix(text) != text.size()) Fail("a text is not UTF-8, and traces hold UTF-8 only", "");
  }

  void Of(const Value& value, int depth) {
    if (depth > depth_max_) return TooDeep();
    if (!value.text().empty()) Text(value.text());
    for (const Value& element : value.elements()) Of(element, depth + 1);
    const std::string* previous = nullptr;
    for (const auto& [name, field] : value.fields()) {
      Text(name);
      if (previous != nullptr && *previous == name) Fail("a record has two fields of one name", name);
      previous = &name;
      Of(field, depth + 1);
    }
    for (const auto& [key, entry] : value.entries()) {
      Of(key, depth + 1);
      Of(entry, depth + 1);
    }
  }

  void Of(const Location& location) {
    Text(location.variable);
    for (const Value& step : location.path) Of(step, 1);
  }

  void Of(const Claim& claim, int depth) {
    if (depth > depth_max_) return TooDeep();
    Text(claim.spec);
    Text(claim.action);
    if (!claim.args.named.empty() && !claim.args.positional.empty()) {
      Fail("a claim has arguments by name and by position; they are one or the other", claim.action);
    }
    Named(claim.args.named, "a claim has two arguments of one name");
    for (const Value& argument : claim.args.positional) Of(argument, 1);
    for (const Read& read : claim.reads) {
      Of(read.location);
      Of(read.value, 1);
    }
    for (const Update& update : claim.updates) {
      Of(update.location);
      Of(update.value, 1);
    }
    for (const auto& [variable, closed] : claim.frame_closed) Text(variable);
    for (const Claim& step : claim.steps) Of(step, depth + 1);
  }

  void Of(const Event& event) {
    if (event.id.seq == 0) Fail("an event has no seq; they count from 1", "0");
    Text(event.id.node);
    Text(event.operation);
    Text(event.group);
    Of(event.input, 1);
    for (const Claim& claim : event.claims) Of(claim, 1);
    for (const EventId& cause : event.causes) Text(cause.node);
    for (const auto& [node, position] : event.vclock) Text(node);
    for (const auto& [object, version] : event.versions) Text(object);
    if (event.lost_count && event.kind != EventKind::kLost) {
      Fail("lost_count belongs to events of kind lost", std::string(NameOf(event.kind)));
    }
    if (error_) error_->message = "event " + ToText(event.id) + ": " + error_->message;
  }

  void Of(const Header& header) {
    Text(header.format);
    Text(header.run);
    Text(header.node);
    for (const std::string& node : header.nodes) Text(node);
    for (const SpecReference& spec : header.specs) {
      Text(spec.name);
      Text(spec.digest);
    }
    Named(header.constants, "a header has two constants of one name");
  }

  Status Take() { return error_ ? Status(std::move(*error_)) : Status(); }

 private:
  // `twice`: the message about a repeated name.
  void Named(const std::vector<Value::Field>& fields, const char* twice) {
    for (const auto& [name, value] : fields) {
      Text(name);
      Of(value, 1);
      if (FieldNamed(fields, name) != &value) Fail(twice, name);
    }
  }
  void TooDeep() { Fail("nesting is deeper than " + std::to_string(depth_max_) + ", the limit depth_max", ""); }

  void Fail(std::string message, std::string found) {
    if (error_) return;
    error_ = std::make_unique<Error>(
        Error{.kind = ErrorKind::kUnwritable, .message = std::move(message), .found = std::move(found)});
  }

  int depth_max_;
  std::unique_ptr<Error> error_;
};

}  // namespace

std::string_view NameOf(EventKind kind) { return kEventKinds[static_cast<std::size_t>(kind)]; }
std::string_view NameOf(Outcome outcome) { return kOutcomes[static_cast<std::size_t>(outcome)]; }
std::string_view NameOf(UpdateOp op) { return kUpdateOps[static_cast<std::size_t>(op)]; }
std::string_view NameOf(ValueKind kind) { return kValueKinds[static_cast<std::size_t>(kind)]; }

std::optional<EventKind> ParseEventKind(std::string_view name) { return Find<EventKind>(kEventKinds, name); }
std::optional<Outcome> ParseOutcome(std::string_view name) { return Find<Outcome>(kOutcomes, name); }
std::optional<UpdateOp> ParseUpdateOp(std::string_view name) { return Find<UpdateOp>(kUpdateOps, name); }

std::string ToText(const EventId& id) {
  if (id.node.empty()) return "event " + std::to_string(id.seq);
  return id.node + "/" + std::to_string(id.incarnation) + "/" + std::to_string(id.seq);
}

std::size_t ValidUtf8Prefix(std::string_view text) {
  std::size_t i = 0;
  while (i < text.size()) {
    // Nearly all text is ASCII: eight bytes at a time.
    std::uint64_t eight = 0;
    while (text.size() - i >= sizeof eight) {
      std::memcpy(&eight, text.data() + i, sizeof eight);
      if ((eight & 0x8080808080808080U) != 0) break;
      i += sizeof eight;
    }
    while (i < text.size() && static_cast<unsigned char>(text[i]) < 0x80) ++i;
    if (i == text.size()) break;
    const std::size_t length = FirstCodePoint(text.substr(i)).size_bytes;
    if (length == 0) return i;
    i += length;
  }
  return i;
}

Status CheckWritable(const Event& event, const WriteLimits& limits) {
  WritableCheck check(limits);
  check.Of(event);
  return check.Take();
}

Status CheckWritable(const Header& header, const WriteLimits& limits) {
  WritableCheck check(limits);
  check.Of(header);
  return check.Take();
}

}  // namespace kelpie::trace
