#include "impl/drive/adapter.h"

#include <algorithm>
#include <istream>
#include <optional>
#include <ostream>
#include <utility>

#include "impl/drive/target.h"
#include "trace/file/json_builder.h"
#include "trace/file/json_read.h"

namespace kelpie::drive {
namespace {

constexpr int kRequestDepthMax = 32;

std::optional<TargetKind> KindOf(std::string_view system) {
  if (system == "lease") return LeaseKind();
  if (system == "membership") return MembershipKind();
  if (system == "log") return LogKind();
  return std::nullopt;
}

class Dialog {
 public:
  Dialog(TargetKind kind, machines::Bug bug) : kind_(std::move(kind)), bug_(bug), steps_(kind_.spec) {}

  [[nodiscard]] std::string Greeting() const {
    trace::file::JsonBuilder json;
    json.Object().Key("format").Text("kelpie.drive/1").Key("probes").Array();
    for (const TargetInput& input : kind_.inputs) {
      if (input.is_probe) json.Text(input.action);
    }
    json.End().Key("inputs").Object();
    for (const TargetInput& input : kind_.inputs) {
      json.Key(input.action).Array();
      for (const std::string_view parameter : input.parameters) json.Text(parameter);
      json.End();
    }
    return json.End().End().text();
  }

  [[nodiscard]] std::string Answer(const std::string& line) {
    trace::Value value;
    trace::file::JsonFailure failure;
    if (!trace::file::ReadJsonValue(line, kRequestDepthMax, value, failure)) throw BadRequest(failure.message);
    const Fields request(value);
    if (!request.Has("kind")) return Apply(request.Name("action"), request.Object("args"));
    if (request.Name("kind") == "init") target_ = kind_.make(request.Object("constants"), bug_, steps_);
    return "{}";  // between inputs, nothing happens
  }

 private:
  std::string Apply(const std::string& action, const Fields& args) {
    if (!target_) throw BadRequest("the first request must be `init`");
    if (std::ranges::find(kind_.inputs, action, &TargetInput::action) == kind_.inputs.end()) {
      throw BadRequest(action + " is no input of " + kind_.spec);
    }
    target_->Apply(action, args);
    trace::Event event;
    event.claims.emplace_back().steps = steps_.TakeSteps();
    if (event.claims.front().steps.empty()) return R"({"outcome":"failed"})";
    std::string text;
    trace::file::AppendJson(event, text);
    // The steps are the last field. The event's id before them is not for an adapter to give.
    return "{" + text.substr(text.find(R"("steps":)"));
  }

  TargetKind kind_;
  machines::Bug bug_;
  StepRecorder steps_;
  std::unique_ptr<Target> target_;
};

}  // namespace

std::string RunAdapter(std::string_view system, machines::Bug bug, std::istream& in, std::ostream& out) {
  std::optional<TargetKind> kind = KindOf(system);
  if (!kind) return "the system " + std::string(system) + " has no adapter; lease, membership and log have one";
  Dialog dialog(std::move(*kind), bug);
  out << dialog.Greeting() << std::endl;
  std::string line;
  for (std::uint64_t number = 1; out && std::getline(in, line); ++number) {
    try {
      out << dialog.Answer(line) << std::endl;
    } catch (const BadRequest& error) {
      return "line " + std::to_string(number) + " of standard input: " + error.what();
    }
  }
  return "";
}

}  // namespace kelpie::drive
