#include "checker/driver/expression.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "checker/driver/input/event_stream.h"
#include "checker/driver/settings.h"
#include "checker/load/mapping_loading.h"
#include "checker/load/second_model.h"
#include "checker/load/spec_loading.h"
#include "checker/observe/mapping/mapping_uses.h"
#include "checker/program/expr_facts.h"
#include "checker/report/text.h"
#include "trace/file/run.h"
#include "trace/io/temporary_path.h"
#include "trace/order/merged_trace.h"

namespace kelpie::driver {

namespace fs = std::filesystem;

namespace {

constexpr const char* kModule = "KelpieAtEvent";
constexpr std::uint32_t kLinesBefore = 3;  // of the module in front of the expression

// Texts of the front end speak of a file that the user never wrote.
std::string AboutExpression(std::string text, const std::string& file, const std::string& option) {
  for (std::size_t at = text.find(file); at != std::string::npos; at = text.find(file, at)) {
    std::size_t end = at + file.size();
    std::string name = option;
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

// The file of the mapping that extends the specification, because the model file may name its definitions. Without
// one, the file of the specification.
std::string OutermostModule(const report::CheckCase& c, const CheckOptions& options) {
  tla::SourceMap sources;
  tla::Diagnostics reported_before;
  std::vector<std::string> places = options.library;
  places.push_back(c.spec_file);
  const load::MappingFiles mappings(options.maps, places, c.trace, sources, reported_before);
  const resolve::ResolvedSpec* const mapping = mappings.Find(fs::path(c.spec_file).stem().string());
  return mapping != nullptr ? mapping->file : c.spec_file;
}

}  // namespace

Expression::Expression(const report::CheckCase& c, const std::string& text, std::string option,
                       const CheckOptions& options, const eval::EvalOptions* evaluation)
    : option_(std::move(option)) {
  const auto folder = trace::io::TemporaryPath::CreateScratchFolder();
  if (!folder.ok()) {
    error_ = folder.error().Render();
    return;
  }
  file_ = (fs::path(folder->path()) / (std::string(kModule) + ".tla")).string();
  const std::shared_ptr<const program::Program> program = Load(c, text, OutermostModule(c, options), options);
  if (!program) return;
  evaluator_ = std::make_unique<eval::Evaluator>(
      program, constants_, evaluation != nullptr ? *evaluation : EvalOptionsOf(options.evaluation));
}

eval::State Expression::OwnState(const eval::State& state, const program::Program& of) const {
  const resolve::ResolvedSpec& spec = *evaluator_->program().spec;
  eval::State own(spec.variables.size());
  for (std::size_t slot = 0; slot < state.size(); ++slot) {
    if (const auto variable = spec.FindVariable(of.spec->variables[slot].name)) own[variable->index] = state[slot];
  }
  return own;
}

std::optional<eval::Value> Expression::In(const eval::State& state, const program::Program& of) {
  const eval::State own = OwnState(state, of);
  const auto value = evaluator_->Evaluate(body_, &own);
  if (value.ok()) return value.value();
  error_ = AboutExpression(report::ErrorText(value.error(), *sources_), file_, option_);
  reason_ = value.error().message;
  return std::nullopt;
}

std::vector<std::uint32_t> Expression::SlotsIn(const program::Program& of) const {
  program::ExprFacts facts(evaluator_->program());
  std::vector<std::uint32_t> slots;
  for (const std::uint32_t own : facts.Of(body_).variables) {
    if (const auto variable = of.spec->FindVariable(evaluator_->program().SlotName(own)))
      slots.push_back(variable->index);
  }
  std::ranges::sort(slots);
  return slots;
}

// A name that is undefined and a model value becomes a constant of the module. So a bound variable may have that name.
std::shared_ptr<const resolve::ResolvedSpec> Expression::LoadModule(const std::string& text, const fs::path& extended,
                                                                    const resolve::LoadOptions& load,
                                                                    const program::LogWords& words,
                                                                    tla::Diagnostics& diagnostics) {
  while (true) {
    std::string constants;
    for (const std::string& name : model_values_) constants += " CONSTANT " + name;
    std::ofstream(file_, std::ios::binary) << "---- MODULE " << kModule << " ----\nEXTENDS " << extended.stem().string()
                                           << constants << "\nKelpieValue ==\n"
                                           << text << "\n====\n";
    diagnostics = tla::Diagnostics();
    sources_ = std::make_shared<tla::SourceMap>();
    auto spec = resolve::LoadSpec(file_, load, *sources_, diagnostics);
    const std::size_t known_count = model_values_.size();
    for (const tla::Diagnostic& one : diagnostics.list()) {
      const std::string_view name = sources_->TextOf(one.span);
      if (one.kind == tla::DiagnosticKind::kUndefinedName && words.model_values.contains(name))
        model_values_.emplace(name);
    }
    if (model_values_.size() == known_count) return spec;
  }
}

std::shared_ptr<const program::Program> Expression::Load(const report::CheckCase& c, const std::string& text,
                                                         const fs::path& extended, const CheckOptions& options) {
  trace::Header header;
  if (!c.trace.empty() && !trace::file::IsReadOnce(c.trace)) {
    const EventStream events(c.trace, MergeOptionsOf(options));
    if (events.is_open()) header = events.merged().header();
  }
  resolve::ModelOptions model_options =
      c.program ? load::ModelOptionsOf(header, *c.program->model) : load::ModelOptionsOf(header);
  const std::lock_guard loading(load::LoadingMutex());
  tla::Diagnostics diagnostics;
  resolve::LoadOptions load;
  for (const fs::path& beside : {extended.parent_path(), fs::path(c.spec_file).parent_path()})
    load.library_paths.push_back(beside.empty() ? "." : beside.string());
  load.library_paths.insert(load.library_paths.end(), options.library.begin(), options.library.end());
  const program::LogWords words = c.program ? observe::ModelValueNames(*c.program, header) : program::LogWords();
  const auto spec = LoadModule(text, extended, load, words, diagnostics);
  model_options.constants_supplied.insert(model_values_.begin(), model_values_.end());
  const auto model = !spec ? nullptr
                     : c.config_file.empty()
                         ? resolve::DefaultModel(*spec, model_options, *sources_, diagnostics)
                         : resolve::LoadModel(c.config_file, *spec, model_options, *sources_, diagnostics);
  const std::string parent = extended == c.spec_file ? "" : load::ParentConfig(c.config_file, extended, c.spec_file);
  const auto built =
      model ? program::BuildProgram(spec, load::WithBehaviorOf(parent, model, *spec), diagnostics) : nullptr;
  error_ = AboutExpression(tla::Render(*sources_, diagnostics.list()), file_, option_);
  if (!built) return nullptr;
  auto program = std::make_shared<program::Program>(*built);
  if (c.program) program->words_as_read = c.program->words_as_read;  // CHOOSE takes what it takes there
  if (c.program) program->log = c.program->log;
  body_ = program->Body(*program->spec->FindDefinition("KelpieValue"));
  if (c.program && extended != c.spec_file && observe::UseFinder(*c.program, *program).Of(body_).reads_event) {
    error_ = option_ + ": the expression reads `event`, which has no value between two lines\n";
    return nullptr;
  }
  auto constants = observe::ReadConstants(*program, header);
  if (!constants.ok()) {
    error_ = constants.error().message + "\n";
    return nullptr;
  }
  for (const std::string& name : model_values_)
    constants.value()[spec->FindConstant(name)->index] = eval::Value::ModelValue(name);
  constants_ = std::move(constants.value());
  return program;
}

}  // namespace kelpie::driver
