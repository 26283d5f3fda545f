#include "checker/driver/at_event.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>

#include "checker/driver/input/event_stream.h"
#include "checker/driver/settings.h"
#include "checker/load/mapping_loading.h"
#include "checker/load/second_model.h"
#include "checker/load/spec_loading.h"
#include "checker/observe/mapping/mapping_uses.h"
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

// An expression in the words of a specification and its mapping.
class Expression {
 public:
  // Null program(): it cannot be read, and error() says why.
  Expression(const report::CheckCase& c, const std::string& text, std::string option, const CheckOptions& options)
      : option_(std::move(option)) {
    std::error_code ignored;
    const auto folder = trace::io::TemporaryPath::Create(fs::temp_directory_path(ignored).string(),
                                                         trace::io::TemporaryPath::Kind::kFolder);
    if (!folder.ok()) {
      error_ = folder.error().Render();
      return;
    }
    file_ = (fs::path(folder->path()) / (std::string(kModule) + ".tla")).string();
    Load(c, text, OutermostModule(c, options), options);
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
    error_ = AboutExpression(report::ErrorText(value.error(), sources_), file_, option_);
    return std::nullopt;
  }

 private:
  // A name that is undefined and a model value becomes a constant of the module. So a bound variable may have that name.
  std::shared_ptr<const resolve::ResolvedSpec> LoadModule(const std::string& text, const fs::path& extended,
                                                          const resolve::LoadOptions& load,
                                                          const program::LogWords& words,
                                                          tla::Diagnostics& diagnostics) {
    while (true) {
      std::string constants;
      for (const std::string& name : model_values_) constants += " CONSTANT " + name;
      std::ofstream(file_, std::ios::binary)
          << "---- MODULE " << kModule << " ----\nEXTENDS " << extended.stem().string() << constants
          << "\nKelpieValue ==\n" << text << "\n====\n";
      diagnostics = tla::Diagnostics();
      sources_ = tla::SourceMap();
      auto spec = resolve::LoadSpec(file_, load, sources_, diagnostics);
      const std::size_t known_count = model_values_.size();
      for (const tla::Diagnostic& one : diagnostics.list()) {
        const std::string_view name = sources_.TextOf(one.span);
        if (one.kind == tla::DiagnosticKind::kUndefinedName && words.model_values.contains(name))
          model_values_.emplace(name);
      }
      if (model_values_.size() == known_count) return spec;
    }
  }

  void Load(const report::CheckCase& c, const std::string& text, const fs::path& extended, const CheckOptions& options) {
    trace::Header header;
    if (!trace::file::IsReadOnce(c.trace)) {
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
                           ? resolve::DefaultModel(*spec, model_options, sources_, diagnostics)
                           : resolve::LoadModel(c.config_file, *spec, model_options, sources_, diagnostics);
    const std::string parent = extended == c.spec_file ? "" : load::ParentConfig(c.config_file, extended, c.spec_file);
    const auto built =
        model ? program::BuildProgram(spec, load::WithBehaviorOf(parent, model, *spec), diagnostics) : nullptr;
    error_ = AboutExpression(tla::Render(sources_, diagnostics.list()), file_, option_);
    if (!built) return;
    auto program = std::make_shared<program::Program>(*built);
    if (c.program) program->words_as_read = c.program->words_as_read;  // CHOOSE takes what it takes there
    if (c.program) program->log = c.program->log;
    program_ = std::move(program);
    const resolve::ExprId body = program_->Body(*program_->spec->FindDefinition("KelpieValue"));
    if (c.program && extended != c.spec_file && observe::UseFinder(*c.program, *program_).Of(body).reads_event) {
      error_ = option_ + ": the expression reads `event`, which has no value between two lines\n";
      return;
    }
    auto constants = observe::ReadConstants(*program_, header);
    if (!constants.ok()) {
      error_ = constants.error().message + "\n";
      return;
    }
    for (const std::string& name : model_values_)
      constants.value()[spec->FindConstant(name)->index] = eval::Value::ModelValue(name);
    evaluator_ = std::make_unique<eval::Evaluator>(program_, std::move(constants.value()),
                                                   EvalOptionsOf(options.evaluation));
  }

  std::string option_;
  tla::SourceMap sources_;
  std::string file_;
  std::string error_;
  std::set<std::string> model_values_;  // that the expression names
  std::shared_ptr<const program::Program> program_;
  std::unique_ptr<eval::Evaluator> evaluator_;
};

}  // namespace

tl::expected<StateFunction, std::string> CompileExpression(const report::CheckCase& c, const std::string& expression,
                                                           const std::string& option, const CheckOptions& options) {
  const auto compiled = std::make_shared<Expression>(c, expression, option, options);
  if (!compiled->is_ready()) return tl::make_unexpected(compiled->error());
  return [compiled, program = c.program](const eval::State& state) -> tl::expected<eval::Value, std::string> {
    if (auto value = compiled->In(state, *program)) return std::move(*value);
    return tl::make_unexpected(compiled->error());
  };
}

tl::expected<std::vector<eval::Value>, std::string> EvaluateInFrontier(const report::CheckCase& c,
                                                                       const std::string& expression,
                                                                       const CheckOptions& options) {
  Expression compiled(c, expression, "--eval", options);
  std::vector<eval::Value> values;
  for (const eval::State& state : c.frontier) {
    auto value = compiled.is_ready() ? compiled.In(state, *c.program) : std::nullopt;
    if (!value) return tl::make_unexpected(compiled.error());
    values.push_back(std::move(*value));
  }
  return values;
}

}  // namespace kelpie::driver
