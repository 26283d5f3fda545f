// Any lines as those of an adapter: as its first line, and as the answer to each kind of request.
#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "checker/drive/run/protocol.h"
#include "tests/fuzz/fuzz.h"
#include "trace/file/json_write.h"

namespace {

using kelpie::fuzz::Require;
namespace drive = kelpie::drive;
namespace trace = kelpie::trace;

void ReadAnswer(const trace::Value& request, std::string_view line, bool has_mapping) {
  auto events = drive::AnswerReader(has_mapping).Read(request, line);
  if (!events) return Require(!events.error().message.empty(), "an error has a message");
  Require(!events->empty() && events->front().input == request, "the first event has the request");
  for (trace::Event& event : *events) {
    event.id.seq = 1;
    std::string saved;
    trace::file::AppendJson(event, saved);
    trace::file::ParsedLine parsed;
    trace::file::JsonFailure failure;
    Require(ReadJsonLine(saved, {.is_foreign = has_mapping, .is_driven = true}, parsed, failure),
            "a saved event is read");
    std::string again;
    trace::file::AppendJson(parsed.event, again);
    Require(has_mapping || again == saved, "a saved event keeps its meaning");
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  for (std::string_view rest(reinterpret_cast<const char*>(data), size); !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    const auto hello = drive::ReadGreeting(line);
    Require(!hello || !hello->inputs.empty(), "an adapter has an input");
    const auto round = drive::AnswerReader(false).ReadExtended(drive::RequestOfKind("round"), line);
    Require(round || !round.error().message.empty(), "an error in a round has a message");
    for (const trace::Value& request : {drive::InitRequest({}, {}), drive::ObserveRequest(),
                                        drive::ActionRequest("Put", {{"k", trace::Value::Int(1)}})}) {
      for (const bool has_mapping : {false, true}) ReadAnswer(request, line, has_mapping);
    }
  }
  return 0;
}
