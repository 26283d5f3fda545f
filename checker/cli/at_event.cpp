#include "checker/cli/at_event.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <ostream>

#include "checker/cli/at_least_one.h"
#include "checker/load/spec_loading.h"
#include "checker/report/text.h"
#include "trace/file/run.h"
#include "trace/io/temporary_path.h"
#include "trace/order/merged_trace.h"

namespace kelpie::cli {

namespace fs = std::filesystem;
using report::Json;

namespace {

constexpr const char* kModule = "KelpieAtEvent";
constexpr std::uint32_t kLinesBefore = 3;  // of the module in front of the expression

// Texts of the front end speak of a file that the user never wrote.
std::string AboutExpression(std::string text, const std::string& file) {
  for (std::size_t at = text.find(file); at != std::string::npos; at = text.find(file, at)) {
    std::size_t end = at + file.size();
    std::string name = "--eval";
    if (end < text.size() && text[end] == ':') {
      const std::size_t digits = text.find_first_not_of("0123456789", end + 1);
      const unsigned long line = std::strtoul(text.c_str() + end + 1, nullptr, 10);
      name += ":" + std::to_string(line > kLinesBefore ? line - kLinesBefore : 1);
      end = std::min(digits, text.size());
    }
    text.replace(at, end - at, name);
    at += name.size();
  }
  return text;
}

// An expression in the words of a specification.
class Expression {
 public:
  // Null program(): it cannot be read, and error() says why.
  Expression(const report::CheckCase& c, const std::string& text, const driver::CheckOptions& options, tla::SourceMap& sources)
      : sources_(sources) {
    std::error_code ignored;
    const auto folder = trace::io::TemporaryPath::Create(fs::temp_directory_path(ignored).string(),
                                                         trace::io::TemporaryPath::Kind::kFolder);
    if (!folder.ok()) {
      error_ = folder.error().Render();
      return;
    }
    file_ = (fs::path(folder->path()) / (std::string(kModule) + ".tla")).string();
    const std::string spec = fs::path(c.spec_file).stem().string();
    std::ofstream(file_, std::ios::binary)
        << "---- MODULE " << kModule << " ----\nEXTENDS " << spec << "\nKelpieValue ==\n"
        << text << "\n====\n";
    Load(c, options);
  }

  [[nodiscard]] bool is_ready() const { return evaluator_ != nullptr; }
  [[nodiscard]] const std::string& error() const { return error_; }

  // Nothing: error() says why.
  std::optional<eval::Value> In(const eval::State& state, const program::Program& of) {
    eval::State here(program_->spec->variables.size());
    for (std::size_t slot = 0; slot < state.size(); ++slot) {
      if (const auto variable = program_->spec->FindVariable(of.spec->variables[slot].name))
        here[variable->index] = state[slot];
    }
    const auto value = evaluator_->Evaluate(program_->Body(*program_->spec->FindDefinition("KelpieValue")), &here);
    if (value.ok()) return value.value();
    error_ = AboutExpression(report::ErrorText(value.error(), sources_), file_);
    return std::nullopt;
  }

 private:
  void Load(const report::CheckCase& c, const driver::CheckOptions& options) {
    trace::Header header;
    if (!trace::file::IsReadOnce(c.trace)) {
      const auto trace = trace::order::MergedTrace::Open({c.trace}, options.reading);
      if (trace.ok()) header = trace->header();
    }
    resolve::ModelOptions model_options;
    for (const auto& [name, value] : header.constants) model_options.constants_supplied.insert(name);
    tla::Diagnostics diagnostics;
    const fs::path beside = fs::path(c.spec_file).parent_path();
    resolve::LoadOptions load{.library_paths = {beside.empty() ? "." : beside.string()}};
    load.library_paths.insert(load.library_paths.end(), options.library.begin(), options.library.end());
    const auto spec = resolve::LoadSpec(file_, load, sources_, diagnostics);
    const auto model = !spec ? nullptr
                       : c.config_file.empty()
                           ? resolve::DefaultModel(*spec, model_options, sources_, diagnostics)
                           : resolve::LoadModel(c.config_file, *spec, model_options, sources_, diagnostics);
    const auto built = model ? program::BuildProgram(spec, model, diagnostics) : nullptr;
    error_ = AboutExpression(tla::Render(sources_, diagnostics.list()), file_);
    if (!built) return;
    auto program = std::make_shared<program::Program>(*built);
    if (c.program) program->words_as_read = c.program->words_as_read;  // CHOOSE takes what it takes there
    program_ = std::move(program);
    auto constants = observe::ReadConstants(*program_, header);
    if (!constants.ok()) {
      error_ = constants.error().message + "\n";
      return;
    }
    evaluator_ = std::make_unique<eval::Evaluator>(program_, std::move(constants.value()), options.eval);
  }

  tla::SourceMap& sources_;
  std::string file_;
  std::string error_;
  std::shared_ptr<const program::Program> program_;
  std::unique_ptr<eval::Evaluator> evaluator_;
};

std::string StateText(const eval::State& state, const program::Program& program) {
  std::string text;
  for (std::size_t slot = 0; slot < state.size(); ++slot)
    text += "  /\\ " + program.spec->variables[slot].name + " = " + eval::ToString(state[slot]) + "\n";
  return text;
}

Json StateToJson(const eval::State& state, const program::Program& program) {
  Json json = Json::object();
  for (std::size_t slot = 0; slot < state.size(); ++slot)
    json[program.spec->variables[slot].name] = report::ToItf(state[slot]);
  return json;
}

// Events that were taken in another order than the trace has them, as numbers.
Json OrderTaken(const refine::CheckResult& result) {
  if (!result.orders) return nullptr;
  Json order = Json::array();
  for (const refine::OrderedEvent& one : result.orders->order) {
    if (one.kind == refine::OrderedEvent::Kind::kEvent) order.push_back(one.event.index);
  }
  return order;
}

std::string OtherOrder(const refine::CheckResult& result) {
  constexpr std::size_t kShownMax = 20;
  const Json order = OrderTaken(result);
  if (std::is_sorted(order.begin(), order.end())) return "";
  std::string text = ", of the events in the order";
  for (std::size_t i = 0; i < std::min(order.size(), kShownMax); ++i) text += " " + order[i].dump(-1, ' ', false, Json::error_handler_t::replace);
  return text + (order.size() > kShownMax ? " ..." : "");
}

}  // namespace

AtEvent::AtEvent(CLI::App& app, driver::CheckOptions& options) : options_(options) {
  app.add_option("--at", options.at, "show the states that explain the trace up to this event, and stop there")
      ->check(AtLeastOne())
      ->type_name("N");
  app.add_option("--eval", expression_, "with --at: the value of this TLA+ expression in each of them")
      ->type_name("EXPR");
}

bool AtEvent::Finish(std::ostream& err) const {
  if (expression_.empty() || is_wanted()) return true;
  err << "--eval: at which event? Say so with --at N\n";
  return false;
}

int AtEvent::Show(const std::vector<report::CheckCase>& cases, tla::SourceMap& sources, bool is_json, std::ostream& out,
                  std::ostream& err) const {
  Json checks = Json::array();
  int exit = 0;
  for (const report::CheckCase& c : cases) {
    const bool is_refused = c.result.verdict == refine::Verdict::kViolates;
    const std::uint64_t event_count = c.result.event_count + c.result.ignored_count;
    if (c.result.verdict == refine::Verdict::kConforms && event_count < c.at) {
      err << "--at " << c.at << ": " << c.trace << " has " << event_count
          << (event_count == 1 ? " event\n" : " events\n");
      exit = 3;
      continue;
    }
    if (!c.program || c.frontier.empty()) {
      (is_json ? err : out) << report::CheckText(c);
      exit = 3;
      continue;
    }
    const std::uint64_t index = is_refused && c.result.failed_at ? c.result.failed_at->index : c.at;
    // Later events of other nodes may come before it, and are not looked at.
    const std::string refused = c.result.orders
                                    ? ", which is refused among the first " + std::to_string(c.at) + " events"
                                    : ", which is refused";
    Json states = Json::array();
    Json values = Json::array();
    std::string text = c.trace + ": " + c.result.spec + (is_refused ? " before event " : " after event ") +
                       std::to_string(index) + (is_refused ? refused : "") + ": " + std::to_string(c.frontier.size()) +
                       (c.frontier.size() == 1 ? " state" : " states") + OtherOrder(c.result) + "\n";
    std::optional<Expression> expression;
    if (!expression_.empty()) expression.emplace(c, expression_, options_, sources);
    for (const eval::State& state : c.frontier) {
      if (!expression) {
        states.push_back(StateToJson(state, *c.program));
        text += StateText(state, *c.program) + (&state == &c.frontier.back() ? "" : "\n");
        continue;
      }
      const auto value = expression->is_ready() ? expression->In(state, *c.program) : std::nullopt;
      if (!value) {
        err << expression->error();
        return 3;
      }
      values.push_back(report::ToItf(*value));
      text += "  " + eval::ToString(*value) + "\n";
    }
    checks.push_back({{"trace", c.trace},
                      {"spec", c.result.spec},
                      {"event", index},
                      {"refused", is_refused},
                      {"order", OrderTaken(c.result)},
                      {"states", expression ? Json(nullptr) : std::move(states)},
                      {"values", expression ? std::move(values) : Json(nullptr)}});
    if (!is_json) out << text;
  }
  if (is_json) {
    const Json result{{"format", "kelpie.at/1"}, {"exit", exit}, {"checks", std::move(checks)}};
    out << result.dump(2, ' ', false, Json::error_handler_t::replace) << "\n";
  }
  return exit;
}

}  // namespace kelpie::cli
