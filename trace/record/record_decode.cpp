#include "trace/record/record_decode.h"

#include <cstring>
#include <limits>
#include <utility>

#include "trace/value/proto.h"

namespace kelpie::trace::record {

namespace {

// Reads the parts of one record. The first failure sticks, and all reads behind it give zeros.
class PartReader {
 public:
  PartReader(std::string_view bytes, const Definitions& definitions)
      : bytes_(bytes), definitions_(definitions), at_(sizeof(RecordHead)) {}

  [[nodiscard]] bool failed() const { return failure_ != nullptr; }
  [[nodiscard]] Error TakeError() {
    return {.kind = ErrorKind::kBadFrame,
            .place = {.file = {}, .line = 0, .column = 0, .offset = at_},
            .message = std::string("a record in a ring is damaged: ") + failure_};
  }

  template <typename T>
  T Take() {
    T value{};
    if (failed() || bytes_.size() - at_ < sizeof value) {
      Fail("it ends in the middle of a part");
      return value;
    }
    std::memcpy(&value, bytes_.data() + at_, sizeof value);
    at_ += sizeof value;
    return value;
  }

  const std::string& TextOf(DefinitionKind kind, std::uint64_t id) {
    static const std::string kNone;
    const Definition* definition = definitions_.Find(kind, id);
    if (definition == nullptr) {
      Fail("it names something that was not defined");
      return kNone;
    }
    return definition->texts[0];
  }

  void TakeScalar(Value& out) { TakeScalar(Take<std::uint8_t>(), out); }

  void TakeScalar(std::uint8_t kind, Value& out) {
    const auto bits = Take<std::uint64_t>();
    switch (static_cast<ScalarKind>(kind)) {
      case ScalarKind::kFalse: return out.AssignBool(false);
      case ScalarKind::kTrue: return out.AssignBool(true);
      case ScalarKind::kInt: return out.AssignInt(static_cast<std::int64_t>(bits));
      case ScalarKind::kUnsigned:
        if (bits <= std::numeric_limits<std::int64_t>::max()) return out.AssignInt(static_cast<std::int64_t>(bits));
        out = Value::BigInt(std::to_string(bits));
        return;
      case ScalarKind::kName: return out.AssignText(ValueKind::kString, TextOf(DefinitionKind::kName, bits));
      case ScalarKind::kModelName: return out.AssignText(ValueKind::kModelValue, TextOf(DefinitionKind::kName, bits));
      case ScalarKind::kText: return out.AssignText(ValueKind::kString, TakeText(bits));
      case ScalarKind::kModelText: return out.AssignText(ValueKind::kModelValue, TakeText(bits));
      case ScalarKind::kUnknown: return out.AssignUnknown();
    }
    Fail("a value is of no kind");
  }

  std::string TakeScalarText() {
    Value value;
    TakeScalar(value);
    return value.text();
  }

  void TakeFact(Location& location, Value& value) {
    const auto path_count = Take<std::uint8_t>();
    RefillText(location.variable, TextOf(DefinitionKind::kVariable, Take<std::uint32_t>()));
    location.path.resize(path_count);
    for (Value& step : location.path) TakeScalar(step);
    TakeScalar(value);
  }

  void Fail(const char* why) {
    if (!failed()) failure_ = why;
  }

 private:
  std::string_view TakeText(std::uint64_t size) {
    if (failed() || size > bytes_.size() - at_) {
      Fail("a text is longer than the record");
      return {};
    }
    at_ += size;
    return bytes_.substr(at_ - size, size);
  }

  std::string_view bytes_;
  const Definitions& definitions_;
  std::size_t at_;
  const char* failure_ = nullptr;
};

// Overwrites a claim with the parts of a record. What an earlier record left is gone when the object is.
class ClaimFiller {
 public:
  // `action` may be null.
  ClaimFiller(const Definition* action, PartReader& reader, Claim& claim)
      : action_(action),
        reader_(reader),
        named_(claim.args.named),
        positional_(claim.args.positional),
        reads_(claim.reads),
        updates_(claim.updates) {
    RefillText(claim.spec, action != nullptr ? action->texts[0] : std::string_view());
    RefillText(claim.action, action != nullptr ? action->texts[1] : std::string_view());
    claim.frame_closed.clear();
    claim.steps.clear();
  }

  void AddArgument(std::uint8_t kind) {
    constexpr std::size_t kFirstParameter = 2;
    const std::size_t parameter = kFirstParameter + argument_count_++;
    if (action_ == nullptr || action_->texts.size() == kFirstParameter) {
      reader_.TakeScalar(kind, positional_.Add());
    } else if (parameter >= action_->texts.size()) {
      reader_.Fail("it has more arguments than its action has parameters");
    } else if (static_cast<ScalarKind>(kind) == ScalarKind::kUnknown) {
      reader_.Take<std::uint64_t>();
    } else {
      auto& [name, value] = named_.Add();
      RefillText(name, action_->texts[parameter]);
      reader_.TakeScalar(kind, value);
    }
  }

  void AddUpdate() {
    const auto op = reader_.Take<std::uint8_t>();
    if (op > static_cast<std::uint8_t>(UpdateOp::kAppend)) return reader_.Fail("an update is of no kind");
    Update& update = updates_.Add();
    update.op = static_cast<UpdateOp>(op);
    reader_.TakeFact(update.location, update.value);
  }

  void AddRead() {
    reader_.Take<std::uint8_t>();
    Read& read = reads_.Add();
    reader_.TakeFact(read.location, read.value);
  }

  [[nodiscard]] bool is_empty() const {
    return action_ == nullptr && argument_count_ + reads_.count() + updates_.count() == 0;
  }

 private:
  const Definition* action_;
  PartReader& reader_;
  Refill<Value::Field> named_;
  Refill<Value> positional_;
  Refill<Read> reads_;
  Refill<Update> updates_;
  std::size_t argument_count_ = 0;
};

void AddPart(PartTag tag, PartReader& reader, ClaimFiller& claim, Event& event) {
  switch (tag) {
    case PartTag::kUpdate: return claim.AddUpdate();
    case PartTag::kRead: return claim.AddRead();
    case PartTag::kVersion: {
      const std::string& object = reader.TextOf(DefinitionKind::kName, reader.Take<std::uint32_t>());
      event.versions[object] = reader.Take<std::uint64_t>();
      return;
    }
    case PartTag::kCause: {
      const std::string& node = reader.TextOf(DefinitionKind::kName, reader.Take<std::uint32_t>());
      const auto incarnation = reader.Take<std::uint64_t>();
      event.causes.push_back({node, incarnation, reader.Take<std::uint64_t>()});
      return;
    }
    case PartTag::kHybridNs: event.hybrid_ns = reader.Take<std::int64_t>(); return;
    case PartTag::kWallNs: event.wall_ns = reader.Take<std::int64_t>(); return;
    case PartTag::kTrueNs: event.true_ns = reader.Take<std::int64_t>(); return;
    case PartTag::kOperation: event.operation = reader.TakeScalarText(); return;
    case PartTag::kGroup: event.group = reader.TakeScalarText(); return;
    case PartTag::kOutcome: {
      const auto outcome = reader.Take<std::uint64_t>();
      if (outcome > static_cast<std::uint64_t>(Outcome::kUnknown)) return reader.Fail("an outcome is of no kind");
      event.outcome = static_cast<Outcome>(outcome);
      return;
    }
    case PartTag::kEnd: break;
  }
  reader.Fail("a part is of no kind");
}

Status DecodeParts(std::string_view bytes, const RecordHead& head, const Definitions& definitions, Event& event) {
  PartReader reader(bytes, definitions);
  std::vector<Claim> claims = std::move(event.claims);
  claims.resize(1);
  event = Event();
  const Definition* action = nullptr;
  if (head.event_kind > static_cast<std::uint8_t>(EventKind::kEnd)) reader.Fail("an event is of no kind");
  event.kind = static_cast<EventKind>(head.event_kind);
  if (head.action != 0) {
    action = definitions.Find(DefinitionKind::kAction, head.action);
    if (action == nullptr) reader.Fail("its action was not defined");
  }
  ClaimFiller claim(action, reader, claims.front());
  while (!reader.failed()) {
    const auto tag = reader.Take<std::uint8_t>();
    if (tag == static_cast<std::uint8_t>(PartTag::kEnd)) break;
    if (tag < static_cast<std::uint8_t>(PartTag::kUpdate)) {
      claim.AddArgument(tag);
    } else {
      AddPart(static_cast<PartTag>(tag), reader, claim, event);
    }
  }
  if (reader.failed()) return reader.TakeError();
  if (!claim.is_empty()) event.claims.swap(claims);
  return {};
}

}  // namespace

RecordHead HeadOf(std::string_view bytes) {
  RecordHead head;
  std::memcpy(&head, bytes.data(), sizeof head);
  return head;
}

Status DecodeRecord(std::string_view bytes, const Definitions& definitions, Event& out) {
  const RecordHead head = HeadOf(bytes);
  switch (head.type) {
    case RecordType::kParts: return DecodeParts(bytes, head, definitions, out);
    case RecordType::kEvent:
      if (head.payload_bytes <= bytes.size() - sizeof head) {
        return DecodeEvent(bytes.substr(sizeof head, head.payload_bytes), {}, out);
      }
      break;
  }
  return Error{.kind = ErrorKind::kBadFrame,
               .message = "a record in a ring is damaged: its type or length is impossible",
               .found = "type " + std::to_string(static_cast<int>(head.type))};
}

}  // namespace kelpie::trace::record
