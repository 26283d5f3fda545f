#include <map>
#include <string>
#include <type_traits>
#include <utility>

#include "trace.pb.h"
#include "trace/value/proto.h"
#include "trace/value/value_decoder.h"
#include "trace/value/wire_reader.h"

namespace kelpie::trace {

namespace {

void ResetScalars(Event& event) {
  event.id.node.clear();
  event.id.incarnation = 0;
  event.id.seq = 0;
  event.operation.clear();
  event.outcome.reset();
  event.lost_count.reset();
  event.hybrid_ns.reset();
  event.wall_ns.reset();
  event.true_ns.reset();
  event.group.clear();
  if (event.has_input()) event.input.AssignUnknown();
}

// Builds headers and events from bytes and remembers the first thing that is wrong. Field
// numbers are those of the generated code, so that they stand in trace.proto alone.
class Decoder : public ValueDecoder {
 public:
  using ValueDecoder::ValueDecoder;

  void ReadEvent(std::string_view bytes, Event& event) {
    ResetScalars(event);
    bool has_kind = false;
    Refill<Claim> claims(event.claims);
    Refill<EventId> causes(event.causes);
    RefillMap vclock(event.vclock);
    RefillMap versions(event.versions);
    for (WireReader in(bytes); NextField(in);) {
      switch (in.tag()) {
        case BytesTag(v1::Event::kIdFieldNumber): MergeId(in.Bytes(), event.id); break;
        case NumberTag(v1::Event::kKindFieldNumber):
          has_kind = true;
          event.kind = ReadEnum<EventKind>(in.Varint() - 1, static_cast<int>(EventKind::kEnd), "kind of event");
          break;
        case BytesTag(v1::Event::kClaimsFieldNumber): ReadClaim(in.Bytes(), claims.Add(), 1); break;
        case BytesTag(v1::Event::kVersionsFieldNumber):
          ReadNamedNumber(in.Bytes(), versions, "an event names an object twice in its versions");
          break;
        case BytesTag(v1::Event::kCausesFieldNumber): ReadId(in.Bytes(), causes.Add()); break;
        case BytesTag(v1::Event::kVclockFieldNumber): ReadClock(in.Bytes(), vclock); break;
        default: ReadScalar(in, event);
      }
    }
    if (event.id.seq == 0) Bad("an event has no seq; they count from 1", "");
    if (!has_kind) Bad("an event is of no kind that this version knows", "0");
    if (event.lost_count && event.kind != EventKind::kLost) Bad("lost_count belongs to events of kind lost", "");
  }

  Header ReadHeader(std::string_view bytes) {
    Header header;
    header.format.clear();
    Refill<std::string> nodes(header.nodes);
    Refill<SpecReference> specs(header.specs);
    Refill<Value::Field> constants(header.constants);
    for (WireReader in(bytes); NextField(in);) {
      switch (in.tag()) {
        case BytesTag(v1::Header::kFormatFieldNumber): Text(in, header.format); break;
        case BytesTag(v1::Header::kRunFieldNumber): Text(in, header.run); break;
        case BytesTag(v1::Header::kNodeFieldNumber): Text(in, header.node); break;
        case NumberTag(v1::Header::kIncarnationFieldNumber): header.incarnation = in.Varint(); break;
        case BytesTag(v1::Header::kNodesFieldNumber): Text(in, nodes.Add()); break;
        case BytesTag(v1::Header::kSpecsFieldNumber): ReadSpec(in.Bytes(), specs.Add()); break;
        case BytesTag(v1::Header::kConstantsFieldNumber): ReadNamed(in.Bytes(), constants, 1, "constant"); break;
        case NumberTag(v1::Header::kClockErrorNsFieldNumber):
          header.clock_error_ns = static_cast<std::int64_t>(in.Varint());
          break;
        case NumberTag(v1::Header::kReplayCountFieldNumber): header.replay_count = in.Varint(); break;
        case NumberTag(v1::Header::kReproducedCountFieldNumber): header.reproduced_count = in.Varint(); break;
        default: SkipUnknown(in);
      }
    }
    return header;
  }

 private:
  void ReadScalar(WireReader& in, Event& event) {
    switch (in.tag()) {
      case NumberTag(v1::Event::kHybridNsFieldNumber): event.hybrid_ns = static_cast<std::int64_t>(in.Varint()); return;
      case NumberTag(v1::Event::kTrueNsFieldNumber): event.true_ns = static_cast<std::int64_t>(in.Varint()); return;
      case NumberTag(v1::Event::kWallNsFieldNumber): event.wall_ns = static_cast<std::int64_t>(in.Varint()); return;
      case BytesTag(v1::Event::kOperationFieldNumber): return Text(in, event.operation);
      case NumberTag(v1::Event::kLostCountFieldNumber): event.lost_count = in.Varint(); return;
      case BytesTag(v1::Event::kGroupFieldNumber): return Text(in, event.group);
      case BytesTag(v1::Event::kInputFieldNumber): return ReadValue(in.Bytes(), event.input, 1);
      case NumberTag(v1::Event::kOutcomeFieldNumber): {
        const std::uint64_t number = in.Varint();
        event.outcome.reset();
        if (number != 0) event.outcome = ReadEnum<Outcome>(number - 1, static_cast<int>(Outcome::kRefused), "outcome");
        return;
      }
      default: SkipUnknown(in);
    }
  }

  void ReadClaim(std::string_view bytes, Claim& claim, int depth) {
    if (depth > depth_max()) return TooDeep();
    claim.spec.clear();
    claim.action.clear();
    Refill<Value::Field> named(claim.args.named);
    Refill<Value> positional(claim.args.positional);
    Refill<Read> reads(claim.reads);
    Refill<Update> updates(claim.updates);
    RefillMap frame(claim.frame_closed);
    Refill<Claim> steps(claim.steps);
    for (WireReader in(bytes); NextField(in);) {
      switch (in.tag()) {
        case BytesTag(v1::Claim::kSpecFieldNumber): Text(in, claim.spec); break;
        case BytesTag(v1::Claim::kActionFieldNumber): Text(in, claim.action); break;
        case BytesTag(v1::Claim::kNamedArgsFieldNumber): ReadNamed(in.Bytes(), named, 1, "argument"); break;
        case BytesTag(v1::Claim::kPositionalArgsFieldNumber): ReadValue(in.Bytes(), positional.Add(), 1); break;
        case BytesTag(v1::Claim::kUpdatesFieldNumber): ReadFact<v1::Update>(in.Bytes(), updates.Add()); break;
        case BytesTag(v1::Claim::kReadsFieldNumber): ReadFact<v1::Read>(in.Bytes(), reads.Add()); break;
        case BytesTag(v1::Claim::kFrameFieldNumber):
          ReadNamedNumber(in.Bytes(), frame, "a frame names a variable twice");
          break;
        case BytesTag(v1::Claim::kStepsFieldNumber): ReadClaim(in.Bytes(), steps.Add(), depth + 1); break;
        default: SkipUnknown(in);
      }
    }
    if (named.count() != 0 && positional.count() != 0)
      Bad("a claim has arguments by name and by position", claim.action);
  }

  // An Update, or a Read, which has no op and the same numbers otherwise.
  template <typename Message, typename Fact>
  void ReadFact(std::string_view bytes, Fact& fact) {
    constexpr bool kHasOp = std::is_same_v<Fact, Update>;
    [[maybe_unused]] UpdateOp op = UpdateOp::kSet;
    fact.location.variable.clear();
    Refill<Value> path(fact.location.path);
    MessageField given;
    for (WireReader in(bytes); NextField(in);) {
      if (in.tag() == BytesTag(Message::kVariableFieldNumber)) {
        Text(in, fact.location.variable);
      } else if (in.tag() == BytesTag(Message::kPathFieldNumber)) {
        ReadValue(in.Bytes(), path.Add(), 1);
      } else if (in.tag() == BytesTag(Message::kValueFieldNumber)) {
        Gather(in, given);
      } else if (kHasOp && in.tag() == NumberTag(v1::Update::kOpFieldNumber)) {
        op = ReadEnum<UpdateOp>(in.Varint(), static_cast<int>(UpdateOp::kAppend), "op of an update");
      } else {
        SkipUnknown(in);
      }
    }
    if constexpr (kHasOp) fact.op = op;
    ReadValue(given, fact.value, 1);
  }

  // A FrameEntry or an ObjectVersion. `twice`: the message about a repeated name.
  template <typename Number>
  void ReadNamedNumber(std::string_view bytes, RefillMap<std::map<std::string, Number>>& map, const char* twice) {
    static_assert(int{v1::FrameEntry::kVariableFieldNumber} == int{v1::ObjectVersion::kObjectFieldNumber} &&
                  int{v1::FrameEntry::kClosedFieldNumber} == int{v1::ObjectVersion::kVersionFieldNumber});
    std::string_view name;
    Number number{};
    for (WireReader in(bytes); NextField(in);) {
      if (in.tag() == BytesTag(v1::FrameEntry::kVariableFieldNumber)) {
        name = TextView(in);
      } else if (in.tag() == NumberTag(v1::FrameEntry::kClosedFieldNumber)) {
        number = static_cast<Number>(in.Varint());
      } else {
        SkipUnknown(in);
      }
    }
    const auto [entry, is_new] = map.Add(name);
    *entry = number;
    if (!is_new) Bad(twice, "");
  }

  void ReadClock(std::string_view bytes,
                 RefillMap<std::map<std::string, std::pair<std::uint64_t, std::uint64_t>>>& vclock) {
    EventId id;
    ReadId(bytes, id);
    const auto [entry, is_new] = vclock.Add(id.node);
    *entry = {id.incarnation, id.seq};
    if (!is_new) Bad("an event names a node twice in its vclock", "");
  }

  void ReadId(std::string_view bytes, EventId& id) {
    id.node.clear();
    id.incarnation = 0;
    id.seq = 0;
    MergeId(bytes, id);
  }

  void MergeId(std::string_view bytes, EventId& id) {
    for (WireReader in(bytes); NextField(in);) {
      switch (in.tag()) {
        case BytesTag(v1::EventId::kNodeFieldNumber): Text(in, id.node); break;
        case NumberTag(v1::EventId::kIncarnationFieldNumber): id.incarnation = in.Varint(); break;
        case NumberTag(v1::EventId::kSeqFieldNumber): id.seq = in.Varint(); break;
        default: SkipUnknown(in);
      }
    }
  }

  void ReadSpec(std::string_view bytes, SpecReference& spec) {
    for (WireReader in(bytes); NextField(in);) {
      if (in.tag() == BytesTag(v1::SpecReference::kNameFieldNumber)) {
        Text(in, spec.name);
      } else if (in.tag() == BytesTag(v1::SpecReference::kDigestFieldNumber)) {
        Text(in, spec.digest);
      } else {
        SkipUnknown(in);
      }
    }
  }

  template <typename Enum>
  Enum ReadEnum(std::uint64_t number, int last, const char* what) {
    if (number <= static_cast<std::uint64_t>(last)) return static_cast<Enum>(number);
    Bad(std::string("a number that this version does not know as ") + what, "");
    return {};
  }
};

Status CheckSize(std::string_view bytes, const DecodeLimits& limits) {
  if (bytes.size() <= limits.message_bytes_max) return Status();
  return Error{.kind = ErrorKind::kTooLong,
               .message = "a message is longer than " + std::to_string(limits.message_bytes_max) +
                          " bytes, the limit message_bytes_max",
               .found = std::to_string(bytes.size()) + " bytes"};
}

}  // namespace

Status DecodeEvent(std::string_view bytes, const DecodeLimits& limits, Event& out, bool* has_unknown_fields) {
  Status size = CheckSize(bytes, limits);
  if (!size.ok()) return size;
  Decoder decoder(limits);
  decoder.ReadEvent(bytes, out);
  if (decoder.failed()) return decoder.TakeError();
  if (has_unknown_fields != nullptr) *has_unknown_fields = decoder.has_unknown_fields();
  return Status();
}

Result<Event> DecodeEvent(std::string_view bytes, const DecodeLimits& limits) {
  Event event;
  Status decoded = DecodeEvent(bytes, limits, event);
  if (!decoded.ok()) return decoded.TakeError();
  return event;
}

Result<Header> DecodeHeader(std::string_view bytes, const DecodeLimits& limits, bool* has_unknown_fields) {
  Status size = CheckSize(bytes, limits);
  if (!size.ok()) return size.TakeError();
  Decoder decoder(limits);
  Header header = decoder.ReadHeader(bytes);
  if (decoder.failed()) return decoder.TakeError();
  if (has_unknown_fields != nullptr) *has_unknown_fields = decoder.has_unknown_fields();
  return header;
}

}  // namespace kelpie::trace
