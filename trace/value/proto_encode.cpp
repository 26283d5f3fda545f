// Writes the bytes that protobuf's generated classes would: fields in the order of their numbers, and no default value
// of a field without presence. Those classes supply only the numbers.
#include <cstdint>
#include <protozero/pbf_writer.hpp>
#include <string>
#include <vector>

#include "trace.pb.h"
#include "trace/value/proto.h"

namespace kelpie::trace {

namespace {

using protozero::pbf_tag_type;
using protozero::pbf_writer;

void PutText(pbf_writer& out, pbf_tag_type field, const std::string& text) {
  if (!text.empty()) out.add_string(field, text);
}

void PutNumber(pbf_writer& out, pbf_tag_type field, std::uint64_t number) {
  if (number != 0) out.add_uint64(field, number);
}

class Encoder {
 public:
  explicit Encoder(std::string& bytes) : bytes_(bytes) {}

  void PutEvent(const Event& event) {
    pbf_writer out(bytes_);
    PutId(out, v1::Event::kIdFieldNumber, event.id.node, event.id.incarnation, event.id.seq);
    out.add_enum(v1::Event::kKindFieldNumber, static_cast<int>(event.kind) + 1);
    for (const Claim& claim : event.claims) PutClaim(out, v1::Event::kClaimsFieldNumber, claim);
    for (const auto& version : event.versions) {
      PutMessage(out, v1::Event::kVersionsFieldNumber, [&](pbf_writer& entry) {
        PutText(entry, v1::ObjectVersion::kObjectFieldNumber, version.first);
        PutNumber(entry, v1::ObjectVersion::kVersionFieldNumber, version.second);
      });
    }
    if (event.hybrid_ns) out.add_int64(v1::Event::kHybridNsFieldNumber, *event.hybrid_ns);
    if (event.true_ns) out.add_int64(v1::Event::kTrueNsFieldNumber, *event.true_ns);
    for (const EventId& cause : event.causes)
      PutId(out, v1::Event::kCausesFieldNumber, cause.node, cause.incarnation, cause.seq);
    for (const auto& [node, position] : event.vclock)
      PutId(out, v1::Event::kVclockFieldNumber, node, position.first, position.second);
    PutText(out, v1::Event::kOperationFieldNumber, event.operation);
    if (event.outcome) out.add_enum(v1::Event::kOutcomeFieldNumber, static_cast<int>(*event.outcome) + 1);
    if (event.wall_ns) out.add_int64(v1::Event::kWallNsFieldNumber, *event.wall_ns);
    if (event.lost_count) out.add_uint64(v1::Event::kLostCountFieldNumber, *event.lost_count);
    PutText(out, v1::Event::kGroupFieldNumber, event.group);
    if (event.has_input()) PutValue(out, v1::Event::kInputFieldNumber, event.input);
  }

  void PutHeader(const Header& header) {
    pbf_writer out(bytes_);
    PutText(out, v1::Header::kFormatFieldNumber, header.format);
    PutText(out, v1::Header::kRunFieldNumber, header.run);
    PutText(out, v1::Header::kNodeFieldNumber, header.node);
    PutNumber(out, v1::Header::kIncarnationFieldNumber, header.incarnation);
    for (const std::string& node : header.nodes) out.add_string(v1::Header::kNodesFieldNumber, node);
    for (const SpecReference& spec : header.specs) {
      PutMessage(out, v1::Header::kSpecsFieldNumber, [&](pbf_writer& reference) {
        PutText(reference, v1::SpecReference::kNameFieldNumber, spec.name);
        PutText(reference, v1::SpecReference::kDigestFieldNumber, spec.digest);
      });
    }
    PutNamedValues(out, v1::Header::kConstantsFieldNumber, header.constants);
    if (header.clock_error_ns) out.add_int64(v1::Header::kClockErrorNsFieldNumber, *header.clock_error_ns);
    PutNumber(out, v1::Header::kReplayCountFieldNumber, header.replay_count);
    PutNumber(out, v1::Header::kReproducedCountFieldNumber, header.reproduced_count);
  }

 private:
  // protozero drops a nested message that stays empty, but here that is a value, such as the empty set.
  template <typename Fill>
  void PutMessage(pbf_writer& parent, pbf_tag_type field, const Fill& fill) {
    const std::size_t size_before = bytes_.size();
    pbf_writer message(parent, field);
    fill(message);
    message.commit();
    if (bytes_.size() == size_before) parent.add_message(field, "", 0);
  }

  void PutId(pbf_writer& parent, pbf_tag_type field, const std::string& node, std::uint64_t incarnation,
             std::uint64_t seq) {
    PutMessage(parent, field, [&](pbf_writer& out) {
      PutText(out, v1::EventId::kNodeFieldNumber, node);
      PutNumber(out, v1::EventId::kIncarnationFieldNumber, incarnation);
      PutNumber(out, v1::EventId::kSeqFieldNumber, seq);
    });
  }

  void PutValue(pbf_writer& parent, pbf_tag_type field, const Value& value) {
    const auto put_elements = [&](pbf_writer& out) {
      PutValues(out, v1::Values::kElementsFieldNumber, value.elements());
    };
    const auto put_fields = [&](pbf_writer& out) {
      PutNamedValues(out, v1::Fields::kFieldsFieldNumber, value.fields());
    };
    const auto put_entries = [&](pbf_writer& out) {
      for (const Value::Entry& entry : value.entries()) {
        PutMessage(out, v1::Entries::kEntriesFieldNumber, [&](pbf_writer& pair) {
          PutValue(pair, v1::Entry::kKeyFieldNumber, entry.first);
          PutValue(pair, v1::Entry::kValueFieldNumber, entry.second);
        });
      }
    };
    PutMessage(parent, field, [&](pbf_writer& out) {
      switch (value.kind()) {
        case ValueKind::kBool: return out.add_bool(v1::Value::kBooleanFieldNumber, value.as_bool());
        case ValueKind::kInt: return out.add_sint64(v1::Value::kIntegerFieldNumber, value.as_int());
        case ValueKind::kBigInt: return out.add_string(v1::Value::kBigIntegerFieldNumber, value.text());
        case ValueKind::kString: return out.add_string(v1::Value::kTextFieldNumber, value.text());
        case ValueKind::kModelValue: return out.add_string(v1::Value::kModelValueFieldNumber, value.text());
        case ValueKind::kSequence: return PutMessage(out, v1::Value::kSequenceFieldNumber, put_elements);
        case ValueKind::kSet: return PutMessage(out, v1::Value::kSetFieldNumber, put_elements);
        case ValueKind::kRecord: return PutMessage(out, v1::Value::kRecordFieldNumber, put_fields);
        case ValueKind::kMap: return PutMessage(out, v1::Value::kMapFieldNumber, put_entries);
        case ValueKind::kUnknown: return out.add_message(v1::Value::kUnknownFieldNumber, "", 0);
      }
    });
  }

  void PutValues(pbf_writer& parent, pbf_tag_type field, const std::vector<Value>& values) {
    for (const Value& value : values) PutValue(parent, field, value);
  }

  void PutNamedValues(pbf_writer& parent, pbf_tag_type field, const std::vector<Value::Field>& values) {
    for (const Value::Field& named : values) {
      PutMessage(parent, field, [&](pbf_writer& out) {
        PutText(out, v1::NamedValue::kNameFieldNumber, named.first);
        PutValue(out, v1::NamedValue::kValueFieldNumber, named.second);
      });
    }
  }

  // The fields that v1::Read and v1::Update have in common.
  template <typename Message>
  void PutFact(pbf_writer& out, const Location& location, const Value& value) {
    PutText(out, Message::kVariableFieldNumber, location.variable);
    PutValues(out, Message::kPathFieldNumber, location.path);
    PutValue(out, Message::kValueFieldNumber, value);
  }

  void PutClaim(pbf_writer& parent, pbf_tag_type field, const Claim& claim) {
    PutMessage(parent, field, [&](pbf_writer& out) {
      PutText(out, v1::Claim::kSpecFieldNumber, claim.spec);
      PutText(out, v1::Claim::kActionFieldNumber, claim.action);
      PutNamedValues(out, v1::Claim::kNamedArgsFieldNumber, claim.args.named);
      PutValues(out, v1::Claim::kPositionalArgsFieldNumber, claim.args.positional);
      for (const Update& update : claim.updates) {
        PutMessage(out, v1::Claim::kUpdatesFieldNumber, [&](pbf_writer& fact) {
          PutFact<v1::Update>(fact, update.location, update.value);
          PutNumber(fact, v1::Update::kOpFieldNumber, static_cast<std::uint64_t>(update.op));
        });
      }
      for (const Read& read : claim.reads) {
        PutMessage(out, v1::Claim::kReadsFieldNumber,
                   [&](pbf_writer& fact) { PutFact<v1::Read>(fact, read.location, read.value); });
      }
      for (const auto& frame : claim.frame_closed) {
        PutMessage(out, v1::Claim::kFrameFieldNumber, [&](pbf_writer& entry) {
          PutText(entry, v1::FrameEntry::kVariableFieldNumber, frame.first);
          PutNumber(entry, v1::FrameEntry::kClosedFieldNumber, frame.second ? 1 : 0);
        });
      }
      for (const Claim& step : claim.steps) PutClaim(out, v1::Claim::kStepsFieldNumber, step);
    });
  }

  std::string& bytes_;
};

}  // namespace

void AppendEvent(const Event& event, std::string& out) { Encoder(out).PutEvent(event); }

std::string EncodeEvent(const Event& event) {
  std::string bytes;
  AppendEvent(event, bytes);
  return bytes;
}

std::string EncodeHeader(const Header& header) {
  std::string bytes;
  Encoder(bytes).PutHeader(header);
  return bytes;
}

}  // namespace kelpie::trace
