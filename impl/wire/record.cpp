#include "impl/wire/record.h"

#include <isa-l/crc.h>

#include <array>
#include <limits>

#include "impl/wire/store_proto.h"

namespace kelpie::wire {
namespace {

constexpr std::size_t kFrameHeaderBytes = 12;

void AppendWord(std::uint32_t word, std::string& bytes) {
  for (unsigned shift = 0; shift < 32; shift += 8) bytes += static_cast<char>((word >> shift) & 0xFFU);
}

std::uint32_t WordAt(std::string_view bytes, std::size_t offset) {
  std::uint32_t word = 0;
  for (unsigned i = 0; i < 4; ++i) word |= std::uint32_t{static_cast<unsigned char>(bytes[offset + i])} << (8 * i);
  return word;
}

std::uint32_t ChecksumOf(std::string_view bytes) {
  // ISA-L only reads the bytes, but its signature lacks the const.
  auto* data = reinterpret_cast<unsigned char*>(const_cast<char*>(bytes.data()));
  return ~crc32_iscsi(data, static_cast<int>(bytes.size()), ~0U);
}

void EncodeOperation(const machines::Operation& operation, proto::Operation& out) {
  out.set_client(operation.client);
  out.set_key(operation.key);
  out.set_data(operation.data);
}

machines::Operation DecodeOperation(const proto::Operation& operation) {
  return {operation.client(), operation.key(), operation.data()};
}

struct RecordEncoder {
  proto::Record& out;

  void operator()(const RecordStart& body) const {
    proto::RecordStart& start = *out.mutable_start();
    start.set_format(body.has_digests ? kRecordFormat : 1);
    start.set_clock(body.clock);
    ToProto(body.cluster, *start.mutable_cluster());
    start.set_node(body.node);
    start.set_capacity(body.capacity);
    start.set_ttl_ms(body.ttl_ms);
    start.set_rho_per_thousand(body.rho_per_thousand);
    start.set_window(body.window);
    start.set_process(body.process);
  }
  void operator()(const machines::CallFact& body) const {
    proto::CallFact& fact = *out.mutable_call_fact();
    fact.set_kind(NumberOf(body.kind));
    fact.set_actor(body.actor);
    ToProto(body.operation, *fact.mutable_operation());
    EncodeOperation(body.call, *fact.mutable_call());
    fact.set_verdict(NumberOf(body.verdict));
    fact.set_tool(NumberOf(body.tool));
    fact.set_is_known(body.is_known);
    fact.set_is_late(body.is_late);
    fact.set_attempt(body.attempt);
    fact.set_outcome(NumberOf(body.outcome));
    fact.set_before(body.before);
    fact.set_after(body.after);
    fact.set_reply(body.reply);
    fact.set_tool_call(body.tool_call);
  }
  void operator()(const machines::WalFact& body) const {
    proto::WalFact& fact = *out.mutable_wal_fact();
    fact.set_kind(NumberOf(body.kind));
    EncodeOperation(body.operation, *fact.mutable_operation());
    fact.set_verdict(NumberOf(body.verdict));
    for (const machines::Operation& operation : body.log) EncodeOperation(operation, *fact.add_log());
    for (const machines::Operation& operation : body.index) EncodeOperation(operation, *fact.add_index());
    fact.set_synced_count(body.synced_count);
    fact.set_is_poisoned(body.is_poisoned);
  }
  void operator()(const Requests& body) const {
    proto::Requests& requests = *out.mutable_requests();
    for (const store::Transaction& transaction : body.transactions) ToProto(transaction, *requests.add_transactions());
  }
  void operator()(const store::TransactionReply& body) const { ToProto(body, *out.mutable_reply()); }
  void operator()(const machines::MembershipFact& body) const {
    proto::MembershipFact& fact = *out.mutable_membership_fact();
    fact.set_kind(NumberOf(body.kind));
    ToProto(body.operation, *fact.mutable_operation());
    fact.set_outcome(NumberOf(body.outcome));
    fact.set_peer(body.peer);
    fact.set_version(body.version);
    fact.set_reading_ms(body.reading_ms);
    fact.set_term(body.term);
    fact.set_view_number(body.view.number);
    for (const std::string& member : body.view.members) fact.add_view_members(member);
    fact.set_request_action(NumberOf(body.request.action));
    fact.set_request_sent_at_ms(body.request.sent_at_ms);
    fact.set_request_term(body.request.term);
    fact.set_request_subject(body.request.subject);
    fact.set_request_version(body.request.version);
    fact.set_request_from(body.request.from);
    for (const std::string& member : body.request.members) fact.add_request_members(member);
  }
  void operator()(const machines::MigrationFact& body) const {
    proto::MigrationFact& fact = *out.mutable_migration_fact();
    fact.set_kind(NumberOf(body.kind));
    ToProto(body.operation, *fact.mutable_operation());
    fact.set_outcome(NumberOf(body.outcome));
    fact.set_actor(body.actor);
    fact.set_is_active(body.activation.is_active);
    fact.set_token(body.activation.token);
    fact.set_version(body.activation.version);
    fact.set_request_action(NumberOf(body.request.action));
    fact.set_request_actor(body.request.actor);
    fact.set_request_target(body.request.target);
    fact.set_request_token(body.request.token);
    fact.set_request_id(body.request.id);
    fact.set_request_term(body.request.term);
  }
  void operator()(const Received& body) const { ToProto(body.transaction, *out.mutable_received()); }
  void operator()(const store::CommitRecord& body) const {
    proto::Commit& commit = *out.mutable_commit();
    commit.set_commit_version(body.commit_version);
    ToProto(body.operation, *commit.mutable_operation());
    ToProto(body.versions, *commit.mutable_versions());
  }
  void operator()(const ClientStart& body) const {
    out.mutable_client_start()->set_clock(body.clock);
    out.mutable_client_start()->set_window(body.window);
  }
  void operator()(const ClientFact& body) const {
    proto::ClientFact& fact = *out.mutable_client_fact();
    fact.set_kind(NumberOf(body.kind));
    fact.set_number(body.number);
    ToProto(body.call, *fact.mutable_call());
    fact.set_outcome(NumberOf(body.outcome));
    fact.set_text(body.text);
    fact.set_is_moving(body.is_moving);
    fact.set_awaits_tool(body.awaits_tool);
    fact.set_run_count(body.run_count);
    fact.set_absence_count(body.absence_count);
  }
  void operator()(const Seen& body) const { out.set_seen_commit_version(body.commit_version); }
  void operator()(const Clocks& body) const {
    out.mutable_clocks()->mutable_readings_us()->Assign(body.readings_us.begin(), body.readings_us.end());
  }
};

RecordStart StartOf(const proto::RecordStart& start) {
  if (start.format() == 0 || start.format() > kRecordFormat) {
    throw MalformedError("the records have format " + std::to_string(start.format()) +
                         ", and this program reads formats 1 to " + std::to_string(kRecordFormat));
  }
  return {start.clock(),     FromProto(start.cluster()), start.node(),   start.capacity(),
          start.ttl_ms(),    start.rho_per_thousand(),   start.window(), start.process(),
          start.format() > 1};
}

machines::CallFact FactOf(const proto::CallFact& fact) {
  return {.kind = EnumOf(fact.kind(), machines::CallFactKind::kAbandonTool),
          .actor = fact.actor(),
          .operation = FromProto(fact.operation()),
          .call = DecodeOperation(fact.call()),
          .verdict = EnumOf(fact.verdict(), machines::Verdict::kConflict),
          .tool = EnumOf(fact.tool(), actors::ToolClass::kOnce),
          .is_known = fact.is_known(),
          .attempt = fact.attempt(),
          .outcome = EnumOf(fact.outcome(), store::Outcome::kUnknown),
          .is_late = fact.is_late(),
          .before = fact.before(),
          .after = fact.after(),
          .reply = fact.reply(),
          .tool_call = fact.tool_call()};
}

machines::WalFact FactOf(const proto::WalFact& fact) {
  machines::WalFact out{.kind = EnumOf(fact.kind(), machines::WalFactKind::kScanFindsDamage),
                        .operation = DecodeOperation(fact.operation()),
                        .verdict = EnumOf(fact.verdict(), machines::Verdict::kConflict),
                        .synced_count = fact.synced_count(),
                        .is_poisoned = fact.is_poisoned()};
  for (const proto::Operation& operation : fact.log()) out.log.push_back(DecodeOperation(operation));
  for (const proto::Operation& operation : fact.index()) out.index.push_back(DecodeOperation(operation));
  return out;
}

machines::MembershipFact FactOf(const proto::MembershipFact& fact) {
  return {.kind = EnumOf(fact.kind(), machines::MembershipFactKind::kReadView),
          .operation = FromProto(fact.operation()),
          .request = {.action = EnumOf(fact.request_action(), machines::MembershipAction::kDrain),
                      .sent_at_ms = fact.request_sent_at_ms(),
                      .term = fact.request_term(),
                      .subject = fact.request_subject(),
                      .version = fact.request_version(),
                      .from = fact.request_from(),
                      .members = {fact.request_members().begin(), fact.request_members().end()}},
          .outcome = EnumOf(fact.outcome(), store::Outcome::kUnknown),
          .peer = fact.peer(),
          .version = fact.version(),
          .reading_ms = fact.reading_ms(),
          .term = fact.term(),
          .view = {fact.view_number(), {fact.view_members().begin(), fact.view_members().end()}}};
}

machines::MigrationFact FactOf(const proto::MigrationFact& fact) {
  return {.kind = EnumOf(fact.kind(), machines::MigrationFactKind::kFenced),
          .operation = FromProto(fact.operation()),
          .request = {.action = EnumOf(fact.request_action(), machines::MigrationAction::kReleaseActor),
                      .actor = fact.request_actor(),
                      .target = fact.request_target(),
                      .token = fact.request_token(),
                      .id = fact.request_id(),
                      .term = fact.request_term()},
          .outcome = EnumOf(fact.outcome(), store::Outcome::kUnknown),
          .actor = fact.actor(),
          .activation = {fact.is_active(), fact.token(), fact.version()}};
}

ClientFact FactOf(const proto::ClientFact& fact) {
  return {.kind = EnumOf(fact.kind(), ClientFactKind::kToolRuns),
          .number = fact.number(),
          .call = FromProto(fact.call()),
          .outcome = EnumOf(fact.outcome(), ClientOutcome::kInvalid),
          .text = fact.text(),
          .is_moving = fact.is_moving(),
          .awaits_tool = fact.awaits_tool(),
          .run_count = fact.run_count(),
          .absence_count = fact.absence_count()};
}

RecordBody DecodeRecord(const proto::Record& in) {
  switch (in.body_case()) {
    case proto::Record::kStart: return StartOf(in.start());
    case proto::Record::kRequests: {
      Requests requests;
      for (const proto::Transaction& one : in.requests().transactions())
        requests.transactions.push_back(FromProto(one));
      return requests;
    }
    case proto::Record::kReply: return FromProto(in.reply());
    case proto::Record::kMembershipFact: return FactOf(in.membership_fact());
    case proto::Record::kMigrationFact: return FactOf(in.migration_fact());
    case proto::Record::kCallFact: return FactOf(in.call_fact());
    case proto::Record::kWalFact: return FactOf(in.wal_fact());
    case proto::Record::kClientStart: return ClientStart{in.client_start().clock(), in.client_start().window()};
    case proto::Record::kClientFact: return FactOf(in.client_fact());
    case proto::Record::kReceived: return Received{FromProto(in.received())};
    case proto::Record::kCommit: {
      const proto::Commit& commit = in.commit();
      return store::CommitRecord{commit.commit_version(), FromProto(commit.operation()), VersionsOf(commit.versions())};
    }
    case proto::Record::kClocks: return Clocks{{in.clocks().readings_us().begin(), in.clocks().readings_us().end()}};
    case proto::Record::kSeenCommitVersion: return Seen{in.seen_commit_version()};
    case proto::Record::BODY_NOT_SET: break;
  }
  throw MalformedError("the record is of no known kind");
}

}  // namespace

void AppendRecord(const Record& record, std::string& bytes) {
  // A call has about ten records, so their messages are not allocated one by one.
  alignas(std::max_align_t) std::array<char, 4096> block;  // NOLINT(*-member-init): the arena writes before it reads
  google::protobuf::ArenaOptions options;
  options.initial_block = block.data();
  options.initial_block_size = block.size();
  google::protobuf::Arena arena(options);
  proto::Record& out = *proto::Record::default_instance().New(&arena);
  out.set_time_ns(record.time_ns);
  std::visit(RecordEncoder{out}, record.body);
  const std::size_t begin = bytes.size();
  bytes.append(kFrameHeaderBytes, '\0');
  (void)out.AppendToString(&bytes);
  const std::string_view payload = std::string_view(bytes).substr(begin + kFrameHeaderBytes);
  const auto size = static_cast<std::uint32_t>(payload.size());
  std::string header;
  for (const std::uint32_t word : {size, ~size, ChecksumOf(payload)}) AppendWord(word, header);
  bytes.replace(begin, kFrameHeaderBytes, header);
}

tl::expected<std::optional<Record>, std::string> RecordReader::Next() {
  const auto fail = [this](const std::string& problem) {
    return tl::make_unexpected("byte " + std::to_string(offset_) + ": " + problem);
  };
  const std::string_view rest = bytes_.substr(offset_);
  if (rest.size() < kFrameHeaderBytes) return std::nullopt;
  const std::uint32_t size = WordAt(rest, 0);
  if (WordAt(rest, 4) != ~size || size > std::numeric_limits<int>::max()) return fail("the record's size is damaged");
  if (rest.size() - kFrameHeaderBytes < size) return std::nullopt;
  const std::string_view payload = rest.substr(kFrameHeaderBytes, size);
  proto::Record in;
  if (WordAt(rest, 8) != ChecksumOf(payload) || !in.ParseFromArray(payload.data(), static_cast<int>(size))) {
    return fail("the record is damaged");
  }
  try {
    Record record{in.time_ns(), DecodeRecord(in)};
    offset_ += kFrameHeaderBytes + size;
    return record;
  } catch (const MalformedError& error) {
    return fail(error.what());
  }
}

}  // namespace kelpie::wire
