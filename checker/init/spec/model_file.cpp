#include "checker/init/spec/model_file.h"

#include <algorithm>
#include <fstream>
#include <set>

#include "checker/init/proposal/names.h"
#include "checker/load/second_model.h"
#include "checker/load/spec_loading.h"
#include "tla/syntax/model_file.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

// The statements of a model file again, without those that mention one of these names.
std::string WithoutNames(const std::string& model_text, const std::set<std::string>& unknown) {
  tla::SourceMap sources;
  tla::Diagnostics ignored;
  const syntax::ModelFile file = syntax::ParseModelFile(sources.Add("", model_text), sources, ignored);
  std::string text;
  const auto add = [&](const std::string& keyword, const std::vector<syntax::ModelName>& names) {
    for (const syntax::ModelName& name : names) {
      if (!unknown.contains(name.text)) text.append(keyword).append(" ").append(name.text).append("\n");
    }
  };
  const auto is_unknown = [&](const syntax::ModelName& name) { return unknown.contains(name.text); };
  add("SPECIFICATION", file.specification);
  if (std::ranges::none_of(file.init, is_unknown) && std::ranges::none_of(file.next, is_unknown)) {
    add("INIT", file.init);
    add("NEXT", file.next);
  }
  for (const syntax::ModelAssignment& one : file.assignments) {
    if (is_unknown(one.name) || (one.replacement && is_unknown(*one.replacement))) continue;
    const tla::Span end = one.value ? one.value->span : one.replacement.value_or(one.name).span;
    text.append("CONSTANT ").append(sources.TextOf(tla::Cover(one.name.span, end))).append("\n");
  }
  add("INVARIANT", file.invariants);
  add("PROPERTY", file.properties);
  add("CONSTRAINT", file.constraints);
  add("ACTION_CONSTRAINT", file.action_constraints);
  add("SYMMETRY", file.symmetry);
  add("VIEW", file.view);
  add("ALIAS", file.alias);
  add("POSTCONDITION", file.postconditions);
  for (const auto& [is_checked, span] : file.check_deadlock)
    text += is_checked ? "CHECK_DEADLOCK TRUE\n" : "CHECK_DEADLOCK FALSE\n";
  return text;
}

// The definition of that name, or else the only one of the root module whose name ends in it.
std::string DefinitionNamedLike(const resolve::ResolvedSpec& spec, const std::string& ending) {
  if (spec.FindDefinition(ending)) return ending;
  std::vector<std::string> found;
  for (const auto& [name, id] : spec.top_level) {
    const resolve::Definition& definition = spec.definition(id);
    if (name.ends_with(ending) && definition.module == spec.name && definition.parameters.empty())
      found.push_back(name);
  }
  return found.size() == 1 ? found[0] : "";
}

std::string BehaviorText(const resolve::ResolvedSpec& spec) {
  if (const std::string name = DefinitionNamedLike(spec, "Spec"); !name.empty()) return "SPECIFICATION " + name + "\n";
  const std::string init = DefinitionNamedLike(spec, "Init");
  const std::string next = DefinitionNamedLike(spec, "Next");
  return init.empty() || next.empty() ? "" : "INIT " + init + "\nNEXT " + next + "\n";
}

// An empty path stands for no model file. `model.text` becomes the decoded text of the file.
tla::Diagnostics LoadModelInto(const std::shared_ptr<const resolve::ResolvedSpec>& spec, const std::string& path,
                               LoadedModel& model) {
  resolve::ModelOptions options;
  for (const resolve::Constant& constant : spec->constants) options.constants_supplied.insert(constant.name);
  tla::SourceMap& sources = *model.sources;
  tla::Diagnostics diagnostics;
  const auto file = static_cast<std::uint32_t>(sources.file_count());
  const auto loaded = path.empty() ? resolve::DefaultModel(*spec, options, sources, diagnostics)
                                   : resolve::LoadModel(path, *spec, options, sources, diagnostics);
  if (file < sources.file_count()) model.text = sources.text({file});
  if (!model.text.empty() && !model.text.ends_with('\n')) model.text += '\n';
  model.program = loaded ? load::MakeProgram(spec, loaded, true, diagnostics) : nullptr;
  return diagnostics;
}

void RemoveUnknownNames(const tla::Diagnostics& diagnostics, LoadedModel& model) {
  std::set<std::string> unknown;
  for (const tla::Diagnostic& one : diagnostics.list()) {
    if (one.kind == tla::DiagnosticKind::kModelSyntax) return;
    if (one.kind == tla::DiagnosticKind::kModelUnknownName) unknown.insert(one.found);
  }
  if (unknown.empty()) return;
  model.text = WithoutNames(model.text, unknown);
  model.repairs.push_back(
      "the model file names " + trace::Joined(unknown) +
      ", which the specification does not define; the new model file leaves that out, but "
      "inherits the formulas of the old one, so correct them there or name the new one by --config");
}

void AddBehavior(const resolve::ResolvedSpec& spec, LoadedModel& model) {
  tla::SourceMap sources;
  tla::Diagnostics ignored;
  const syntax::ModelFile file = syntax::ParseModelFile(sources.Add("", model.text), sources, ignored);
  if (!file.specification.empty() || !file.init.empty() || !file.next.empty()) return;
  std::string behavior = BehaviorText(spec);
  model.text = behavior + model.text;
  if (model.program || behavior.empty()) return;
  behavior.pop_back();
  std::ranges::replace(behavior, '\n', ' ');
  model.repairs.push_back("no behavior was given; the new model file has " + behavior);
}

void ReplaceUnboundedChoices(const resolve::ResolvedSpec& spec, LoadedModel& model) {
  for (const auto& [name, id] : spec.top_level) {
    const resolve::Expr& body = spec.expr(spec.definition(id).body);
    if (body.kind != resolve::ExprKind::kChoose || body.bounds[0].set.is_valid() ||
        body.level != resolve::Level::kConstant || !spec.definition(id).parameters.empty() ||
        !std::ranges::all_of(name, IsWordCharacter) || model.program->model->definitions.contains(id))
      continue;
    model.text.append("CONSTANT ").append(name).append(" = ").append(name).append("\n");
    model.repairs.push_back(name + " is an unbounded CHOOSE; the new model file makes it a model value");
  }
}

std::set<std::string> PureLivenessNames(const program::Program& program) {
  std::set<std::string> names;
  for (const program::LivenessProperty& property : program.liveness) names.insert(property.name);
  for (const program::Invariant& invariant : program.invariants) names.erase(invariant.name);
  for (const program::ActionProperty& property : program.action_properties) names.erase(property.name);
  for (const std::string& name : program.initial_properties) names.erase(name);
  if (const auto behavior = program.model->specification) names.erase(program.spec->definition(*behavior).name);
  return names;
}

std::string AssignmentText(const ConstantProposal& constant) {
  return constant.name +
         (constant.definition.empty() ? " = " + ModelTextOf(constant.value) : " <- " + constant.definition);
}

}  // namespace

tl::expected<LoadedModel, std::string> LoadAndRepairModel(const InitOptions& options, const std::string& folder) {
  const std::lock_guard loading(load::LoadingMutex());
  LoadedModel model;
  tla::SourceMap& sources = *model.sources;
  tla::Diagnostics diagnostics;
  const auto spec = resolve::LoadSpec(options.spec, {.library_paths = options.library}, sources, diagnostics);
  if (!spec) return tl::unexpected(tla::Render(sources, diagnostics.list()));
  const std::string config = options.config.empty() ? load::DefaultConfig(options.spec, true) : options.config;
  diagnostics = LoadModelInto(spec, config, model);
  const auto reload = [&] {
    std::ofstream(folder + "/repaired.cfg") << model.text;
    LoadModelInto(spec, folder + "/repaired.cfg", model);
  };
  RemoveUnknownNames(diagnostics, model);
  AddBehavior(*spec, model);
  const auto is_unreadable = [](const tla::Diagnostic& one) {
    return one.severity == tla::Severity::kError && !tla::CodeOf(one.kind).starts_with("model-");
  };
  if (!model.repairs.empty() && std::ranges::none_of(diagnostics.list(), is_unreadable)) reload();
  if (model.program) {
    const std::size_t count = model.repairs.size();
    ReplaceUnboundedChoices(*spec, model);
    if (model.repairs.size() > count) reload();
  }
  if (!model.program) return tl::unexpected(tla::Render(sources, diagnostics.list()));
  const std::set<std::string> liveness = PureLivenessNames(*model.program);
  model.trial_text = liveness.empty() ? model.text : WithoutNames(model.text, liveness);
  return model;
}

std::string WithoutInherited(const LoadedModel& model) {
  if (model.program->model->file.empty()) return model.text;
  tla::SourceMap sources;
  tla::Diagnostics ignored;
  const syntax::ModelFile file = syntax::ParseModelFile(sources.Add("", model.text), sources, ignored);
  std::set<std::string> names;
  for (const auto* const behavior : {&file.specification, &file.init, &file.next}) {
    for (const syntax::ModelName& name : *behavior) names.insert(name.text);
  }
  for (const syntax::ModelAssignment& one : file.assignments) {
    if (load::IsInheritable(one, *model.program->spec)) names.insert(one.name.text);
  }
  // WithoutNames would also drop an assignment that mentions one of them on its right side.
  for (const syntax::ModelAssignment& one : file.assignments) {
    if (one.replacement) names.erase(one.replacement->text);
  }
  return "\\* The behavior and the constants that are not given here come from the specification's model file.\n" +
         WithoutNames(model.text, names);
}

std::string WithConstants(const std::string& model_text, const std::vector<ConstantProposal>& proposals) {
  tla::SourceMap sources;
  tla::Diagnostics ignored;
  const tla::FileId file = sources.Add("", model_text);
  const std::string_view original = sources.text(file);
  std::string text;
  std::set<std::string> replaced;
  std::size_t copied = 0;
  for (const syntax::ModelAssignment& assignment : syntax::ParseModelFile(file, sources, ignored).assignments) {
    const auto proposal = std::ranges::find(proposals, assignment.name.text, &ConstantProposal::name);
    if (proposal == proposals.end() || proposal->value.is_unknown() || !assignment.value) continue;
    const std::string_view old = sources.TextOf(tla::Cover(assignment.name.span, assignment.value->span));
    const auto begin = static_cast<std::size_t>(old.data() - original.data());
    text.append(original.substr(copied, begin - copied)).append(AssignmentText(*proposal));
    copied = begin + old.size();
    replaced.insert(proposal->name);
  }
  text.append(original.substr(copied));
  for (const ConstantProposal& proposal : proposals) {
    if (replaced.contains(proposal.name)) continue;
    text += proposal.value.is_unknown() ? "\\* Give this constant a value: CONSTANT " + proposal.name + " = ...\n"
                                        : "CONSTANT " + AssignmentText(proposal) + "\n";
  }
  return text;
}

}  // namespace kelpie::init
