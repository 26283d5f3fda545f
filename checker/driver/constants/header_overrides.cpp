#include "checker/driver/constants/header_overrides.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <string>
#include <string_view>

#include "checker/value/value_order.h"
#include "tla/syntax/model_file.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::driver {
namespace {

// The bound model keeps only the header's value of a switch, so this looks at the text of the model file.
std::set<std::string> OverriddenSwitches(const resolve::Model& model, const trace::Header& header,
                                         const tla::SourceMap& sources) {
  std::set<std::string> names;
  const resolve::ModelOptions of_header = load::ModelOptionsOf(header);
  for (std::uint32_t file = 0; !model.switches.empty() && file < sources.file_count(); ++file) {
    if (sources.name(tla::FileId{file}) != model.file) continue;
    tla::Diagnostics reported_before;
    const syntax::ModelFile written = syntax::ParseModelFile(tla::FileId{file}, sources, reported_before);
    for (const syntax::ModelAssignment& one : written.assignments) {
      const std::string name = one.name.text.substr(one.name.text.rfind('!') + 1);
      if (!model.switches.contains(name)) continue;
      const bool is_same = one.value && one.value->kind == syntax::ModelValue::Kind::kBool &&
                           (one.value->integer != 0) == of_header.switches.at(name);
      if (!is_same) names.insert(name);
    }
    break;
  }
  return names;
}

bool IsShippedFile(const std::string& file) {
  std::error_code ignored;
  const std::filesystem::path own = std::filesystem::absolute(file, ignored).parent_path();
  return std::ranges::any_of(load::ShippedSpecFolders(), [&](const std::string& folder) {
    return std::filesystem::equivalent(folder, own, ignored);
  });
}

}  // namespace

trace::Doubts FindHeaderOverrides(const load::LoadedSpec& loaded, const trace::Header& header,
                                  const eval::ConstantValues& constants, eval::EvalOptions options,
                                  const tla::SourceMap& sources, bool is_config_named) {
  if (loaded.config_file.empty()) return {};
  const program::Program& program = *loaded.program;
  trace::Doubts doubts;
  const auto add = [&](trace::DoubtKind kind, const std::string& change) {
    doubts.emplace_back(kind, "the trace's header overrides " + loaded.config_file + ": " + change);
  };
  for (const std::string& name : OverriddenSwitches(*program.model, header, sources))
    add(trace::DoubtKind::kOverriddenModel, "the switch " + name + " has another value");
  const bool is_for_exploring = !is_config_named && loaded.config_file == load::DefaultConfig(loaded.spec_file, false);
  options.print = nullptr;
  for (const auto& [id, replacement] : program.model->constants) {
    const auto of_header = constants.find(id.index);
    if (of_header == constants.end()) continue;
    eval::ConstantValues others = constants;
    others.erase(id.index);
    const eval::Result<eval::Value> written = eval::Evaluator(loaded.program, others, options).ConstantValue(id);
    // A literal lacks a value only if the specification never reads the constant.
    const bool changes_nothing =
        written.ok() ? eval::Equal(written.value(), of_header->second).value_or(false) : replacement.term.has_value();
    if (changes_nothing) continue;
    // Where a shipped model file puts a definition in the place of a constant, that is only a fallback.
    const bool is_fallback = !is_config_named && !replacement.term && IsShippedFile(loaded.config_file);
    add(is_for_exploring || is_fallback ? trace::DoubtKind::kHeaderConstant : trace::DoubtKind::kOverriddenModel,
        trace::PrintableLine(program.spec->constants[id.index].name + " is " + eval::ShortText(of_header->second) +
                             (written.ok() ? ", not " + eval::ShortText(written.value()) : "")));
  }
  return doubts;
}

trace::Doubts FindMissingDigests(const load::LoadedSpec& loaded, const trace::Header& header,
                                 const tla::SourceMap& sources) {
  constexpr std::string_view kDirective = "\n\\* DIGESTS ";
  for (std::uint32_t file = 0; !header.specs.empty() && file < sources.file_count(); ++file) {
    if (sources.name(tla::FileId{file}) != loaded.config_file) continue;
    const std::string text = "\n" + std::string(sources.text(tla::FileId{file}));
    const std::size_t line = text.find(kDirective);
    if (line == std::string::npos) break;
    const std::size_t begin = line + kDirective.size();
    const std::string name = text.substr(begin, text.find_first_of(" \r\n", begin) - begin);
    if (std::ranges::count(header.specs, name, &trace::SpecReference::name) > 0) break;
    return {{trace::DoubtKind::kNoDigests, "the trace has no digests of states and replies, so " +
                                               trace::PrintableLine(name) + " cannot check them"}};
  }
  return {};
}

}  // namespace kelpie::driver
