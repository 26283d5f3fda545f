#include "trace/file/itf_writer.h"

#include <algorithm>
#include <utility>

#include "trace/file/file_access.h"
#include "trace/file/json_parts.h"
#include "trace/file/json_write.h"
#include "trace/file/observed_state.h"
#include "trace/value/event_names.h"

namespace kelpie::trace::file {

namespace {

constexpr std::size_t kItfBufferBytes = 64U << 10U;

}  // namespace

void CollectVariables(const Claim& claim, std::set<std::string>& variables) {
  for (const Read& read : claim.reads) variables.insert(read.location.variable);
  for (const Update& update : claim.updates) variables.insert(update.location.variable);
  for (const Claim& step : claim.steps) CollectVariables(step, variables);
}

void CollectVariables(const Event& event, std::set<std::string>& variables) {
  for (const Claim& claim : event.claims) CollectVariables(claim, variables);
}

ItfWriter::ItfWriter(Output output, const Header& header, const std::set<std::string>& variables)
    : output_(std::move(output)), variables_(variables), constants_(header.constants) {
  std::string& out = output_.buffer();
  std::string line;
  AppendJson(header, line);
  out +=
      "{\"#meta\":{\"format\":\"ITF\",\"format-description\":"
      "\"https://apalache-mc.org/docs/adr/015adr-trace.html\",\"header\":";
  AppendJsonString(line, out);
  out += "," + JsonString(kItfVersionKey) + ":" + JsonString(kItfVersion) + "}";
  if (!constants_.empty()) {
    out += ",\n\"params\":";
    const auto append_name = [](const Value::Field& field, std::string& to) { AppendJsonString(field.first, to); };
    AppendJsonArray(constants_, append_name, out);
  }
  out += ",\n\"vars\":";
  AppendJsonArray(variables_, AppendJsonString, out);
  out += ",\n\"states\":[";
}

Status ItfWriter::Append(const Event& event) {
  Status writable = CheckWritable(event);
  if (!writable.ok()) return writable;
  if (state_count_ == 0 && event.kind != EventKind::kInit) AppendState(nullptr);
  AppendState(&event);
  return output_.FlushIfFull();
}

Status ItfWriter::Close() {
  if (!output_.is_open()) return Status();
  output_.buffer() += "\n]";
  if (loop_ && *loop_ < state_count_) output_.buffer() += ",\n\"loop\":" + std::to_string(*loop_);
  output_.buffer() += "}\n";
  return output_.Close();
}

// Null: the initial state of a trace that does not show it.
void ItfWriter::AppendState(const Event* event) {
  std::string& out = output_.buffer();
  out += state_count_ == 0 ? "\n{\"#meta\":{\"index\":" : ",\n{\"#meta\":{\"index\":";
  AppendInteger(state_count_++, out);
  if (event != nullptr) {
    std::string line;
    AppendJson(*event, line);
    out += ",\"event\":";
    AppendJsonString(line, out);
  }
  out += '}';
  // Parameters belong into the first state; further ones have them, too, so that each state
  // can be looked at alone.
  for (const auto& [name, value] : constants_) AppendMember(name, value);
  const ItfState state = event != nullptr ? StateGivenBy(*event) : ItfState();
  for (const std::string& variable : variables_) {
    const Value& value = ValueIn(state, variable);
    if (value.is_unknown()) ++unknown_count_;
    AppendMember(variable, value);
  }
  out += '}';
}

void ItfWriter::AppendMember(const std::string& name, const Value& value) {
  std::string& out = output_.buffer();
  out += ',';
  AppendJsonString(name, out);
  out += ':';
  AppendValue(value, Tags::kItf, out);
}

Result<ItfWriter> ItfWriter::Create(const std::string& path, const Header& header,
                                    const std::set<std::string>& variables) {
  Status writable = CheckWritable(header);
  for (const auto& [name, value] : header.constants) {
    if (!writable.ok() || !variables.contains(name)) continue;
    writable = Error{.kind = ErrorKind::kUnwritable,
                     .message = "a constant of the header and a variable have one name, and ITF keeps them together",
                     .found = name};
  }
  const auto is_meta = [](const Value::Field& constant) { return constant.first == "#meta"; };
  if (variables.contains("#meta") || std::any_of(header.constants.begin(), header.constants.end(), is_meta)) {
    writable = Error{.kind = ErrorKind::kUnwritable, .message = "ITF reserves the name #meta", .found = "#meta"};
  }
  if (!writable.ok()) return ErrorAt({.file = path}, writable.TakeError());
  Result<Output> output = Output::Open(path, kItfBufferBytes, false);
  if (!output.ok()) return output.TakeError();
  return ItfWriter(std::move(*output), header, variables);
}

}  // namespace kelpie::trace::file
