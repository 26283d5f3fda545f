#include "trace/file/json_write.h"

#include <cstdint>

#include "trace/file/json_parts.h"
#include "trace/value/event_names.h"

namespace kelpie::trace::file {

namespace {

void AppendNumber(std::string_view name, auto number, Commas& commas, std::string& out) {
  commas.Key(name);
  AppendInteger(number, out);
}

// These three leave out a field that is empty.
void AppendText(std::string_view name, std::string_view text, Commas& commas, std::string& out) {
  if (text.empty()) return;
  commas.Key(name);
  AppendJsonString(text, out);
}

void AppendArray(std::string_view name, const auto& items, const auto& append, Commas& commas, std::string& out) {
  if (items.empty()) return;
  commas.Key(name);
  AppendJsonArray(items, append, out);
}

void AppendObject(std::string_view name, const auto& map, const auto& append, Commas& commas, std::string& out) {
  if (map.empty()) return;
  commas.Key(name);
  AppendJsonObject(map, append, out);
}

void AppendFrameWord(bool is_closed, std::string& out) { out += is_closed ? "\"closed\"" : "\"open\""; }

void AppendPath(const Location& location, std::string& out) {
  out += "\"path\":[";
  AppendJsonString(location.variable, out);
  for (const Value& step : location.path) {
    out += ',';
    AppendJson(step, out);
  }
  out += ']';
}

UpdateOp OpOf(const Read&) { return UpdateOp::kSet; }
UpdateOp OpOf(const Update& update) { return update.op; }

// The short form {"x": v} holds whole variables that are set, each once.
template <typename Fact>
bool FitsObject(const std::vector<Fact>& facts) {
  for (std::size_t i = 0; i < facts.size(); ++i) {
    if (!facts[i].location.path.empty() || OpOf(facts[i]) != UpdateOp::kSet) return false;
    for (std::size_t j = 0; j < i; ++j) {
      if (facts[j].location.variable == facts[i].location.variable) return false;
    }
  }
  return true;
}

template <typename Fact>
void AppendFacts(std::string_view name, const std::vector<Fact>& facts, Commas& outer, std::string& out) {
  if (facts.empty()) return;
  outer.Key(name);
  const bool as_object = FitsObject(facts);
  out += as_object ? '{' : '[';
  Commas commas(out);
  for (const Fact& fact : facts) {
    if (as_object) {
      commas.AnyKey(fact.location.variable);
      AppendJson(fact.value, out);
      continue;
    }
    commas.Next();
    out += '{';
    AppendPath(fact.location, out);
    if (OpOf(fact) != UpdateOp::kSet) {
      out += ",\"op\":";
      AppendJsonString(NameOf(OpOf(fact)), out);
    }
    if (OpOf(fact) != UpdateOp::kRemove || !fact.value.is_unknown()) {
      out += ",\"value\":";
      AppendJson(fact.value, out);
    }
    out += '}';
  }
  out += as_object ? '}' : ']';
}

void AppendClaim(const Claim& claim, std::string& out);

void AppendClaimFields(const Claim& claim, Commas& commas, std::string& out) {
  AppendText("spec", claim.spec, commas, out);
  AppendText("action", claim.action, commas, out);
  if (!claim.args.empty()) {
    commas.Key("args");
    if (claim.args.positional.empty()) {
      AppendNamed(claim.args.named, out);
    } else {
      AppendList(claim.args.positional, out);
    }
  }
  AppendFacts("reads", claim.reads, commas, out);
  AppendFacts("updates", claim.updates, commas, out);
  AppendObject("frame", claim.frame_closed, AppendFrameWord, commas, out);
  AppendArray("steps", claim.steps, AppendClaim, commas, out);
}

void AppendClaim(const Claim& claim, std::string& out) {
  out += '{';
  Commas commas(out);
  AppendClaimFields(claim, commas, out);
  out += '}';
}

void AppendEventClaims(const Event& event, Commas& commas, std::string& out) {
  // A single claim that says nothing would leave no field behind in the short form.
  if (event.claims.size() == 1 && event.claims[0] != Claim()) {
    AppendClaimFields(event.claims[0], commas, out);
    return;
  }
  AppendArray("claims", event.claims, AppendClaim, commas, out);
}

void AppendCause(const EventId& cause, std::string& out) {
  out += '[';
  AppendJsonString(cause.node, out);
  out += ',';
  AppendInteger(cause.incarnation, out);
  out += ',';
  AppendInteger(cause.seq, out);
  out += ']';
}

void AppendClockEntry(const std::pair<std::uint64_t, std::uint64_t>& position, std::string& out) {
  out += '[';
  AppendInteger(position.first, out);
  out += ',';
  AppendInteger(position.second, out);
  out += ']';
}

void AppendSpec(const SpecReference& spec, std::string& out) {
  out += "{\"name\":" + JsonString(spec.name);
  if (!spec.digest.empty()) out += ",\"digest\":" + JsonString(spec.digest);
  out += '}';
}

}  // namespace

void AppendJson(const Event& event, std::string& out) {
  out += '{';
  Commas commas(out);
  AppendText("node", event.id.node, commas, out);
  if (event.id.incarnation != 0) AppendNumber("incarnation", event.id.incarnation, commas, out);
  AppendNumber("seq", event.id.seq, commas, out);
  if (event.kind != EventKind::kStep) AppendText("kind", NameOf(event.kind), commas, out);
  if (event.lost_count) AppendNumber("lost_count", *event.lost_count, commas, out);
  AppendText("operation", event.operation, commas, out);
  if (event.outcome) AppendText("outcome", NameOf(*event.outcome), commas, out);
  AppendEventClaims(event, commas, out);
  AppendArray("causes", event.causes, AppendCause, commas, out);
  AppendObject("vclock", event.vclock, AppendClockEntry, commas, out);
  AppendObject("versions", event.versions, AppendInteger<std::uint64_t>, commas, out);
  if (event.hybrid_ns) AppendNumber("hybrid_ns", *event.hybrid_ns, commas, out);
  if (event.wall_ns) AppendNumber("wall_ns", *event.wall_ns, commas, out);
  if (event.true_ns) AppendNumber("true_ns", *event.true_ns, commas, out);
  AppendText("group", event.group, commas, out);
  if (event.has_input()) {
    commas.Key("input");
    AppendJson(event.input, out);
  }
  out += '}';
}

void AppendJson(const Header& header, std::string& out) {
  out += "{\"header\":";
  out += HeaderFieldsJson(header);
  out += '}';
}

std::string HeaderFieldsJson(const Header& header) {
  std::string out = "{";
  Commas commas(out);
  commas.Key("format");
  AppendJsonString(header.format, out);
  AppendText("run", header.run, commas, out);
  AppendText("node", header.node, commas, out);
  if (header.incarnation != 0) AppendNumber("incarnation", header.incarnation, commas, out);
  AppendArray("nodes", header.nodes, AppendJsonString, commas, out);
  AppendArray("specs", header.specs, AppendSpec, commas, out);
  if (!header.constants.empty()) {
    commas.Key("constants");
    AppendNamed(header.constants, out);
  }
  if (header.clock_error_ns) AppendNumber("clock_error_ns", *header.clock_error_ns, commas, out);
  if (header.replay_count != 0 || header.reproduced_count != 0) {
    AppendNumber("replay_count", header.replay_count, commas, out);
    AppendNumber("reproduced_count", header.reproduced_count, commas, out);
  }
  return out + '}';
}

}  // namespace kelpie::trace::file
