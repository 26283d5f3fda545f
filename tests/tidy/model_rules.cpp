#include "tests/tidy/model_rules.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <tuple>

#include "tests/tidy/spec_files.h"
#include "tla/resolve/expr_parts.h"
#include "tla/resolve/load.h"

namespace kelpie::tidy {

namespace {

using resolve::Definition;
using resolve::DefinitionId;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using resolve::LocalId;
using resolve::ResolvedSpec;

// Files of tla/specs with this ending, sorted.
std::vector<std::string> SpecNames(const std::string& root, std::string_view ending) {
  std::vector<std::string> names;
  for (const auto& entry : std::filesystem::directory_iterator(root + "/tla/specs")) {
    std::string name = entry.path().filename().string();
    if (name.ends_with(ending)) names.push_back(std::move(name));
  }
  std::sort(names.begin(), names.end());
  return names;
}

std::string SpecPath(const std::string& name) { return "tla/specs/" + name; }

void AddDiagnostics(const std::string& name, const tla::Diagnostics& diagnostics, Findings& findings) {
  for (const tla::Diagnostic& diagnostic : diagnostics.list()) {
    findings.push_back({SpecPath(name), diagnostic.span.line, diagnostic.message});
  }
}

// All that the text of a definition refers to, and what that refers to; itself, too.
std::set<DefinitionId> ReadBy(const ResolvedSpec& spec, DefinitionId id) {
  std::set<DefinitionId> reached;
  std::vector<DefinitionId> open{id};
  while (!open.empty()) {
    const DefinitionId next = open.back();
    open.pop_back();
    if (!reached.insert(next).second || !spec.definition(next).body.is_valid()) continue;
    std::vector<ExprId> parts{spec.definition(next).body};
    while (!parts.empty()) {
      const Expr& e = spec.expr(parts.back());
      parts.pop_back();
      if (e.definition.is_valid()) open.push_back(e.definition);
      open.insert(open.end(), e.definitions.begin(), e.definitions.end());
      ForEachPart(e, [&parts](ExprId inner) { parts.push_back(inner); });
    }
  }
  return reached;
}

// The lines of a model file, without spaces around them and comments.
std::set<std::string> LinesOf(const std::string& root, const std::string& config) {
  std::set<std::string> lines;
  std::ifstream file(root + "/" + SpecPath(config));
  for (std::string line; std::getline(file, line);) {
    std::string said = Trim(line.substr(0, line.find("\\*")));
    if (!said.empty()) lines.insert(std::move(said));
  }
  return lines;
}

// The one that says what stands for `name`; empty when there is none of its own.
std::string LineOf(const std::set<std::string>& lines, const std::string& name) {
  const auto found = lines.lower_bound(name + " ");
  return found != lines.end() && found->starts_with(name + " ") ? *found : "";
}

// --- guards

enum class Owner { kNode, kShared, kWorld };

// Walks the actions of one specification, and in them the conjuncts that say nothing of the next state.
class GuardWalk {
 public:
  GuardWalk(const ResolvedSpec& spec, const tla::SourceMap& sources, Findings& findings)
      : spec_(spec), sources_(sources), findings_(findings) {}

  void Run(DefinitionId next) {
    for (const resolve::Variable& variable : spec_.variables) owners_.push_back(OwnerOf(variable));
    WalkAction(spec_.definition(next).body, {}, false);
  }

 private:
  using Own = std::set<LocalId>;  // names of the node whose step it is

  Owner OwnerOf(const resolve::Variable& variable) {
    static const std::map<std::string, Owner, std::less<>> kOwners = {
        {"memory", Owner::kNode},    {"node", Owner::kNode},    {"process", Owner::kShared},
        {"network", Owner::kShared}, {"store", Owner::kShared}, {"world", Owner::kWorld}};
    const std::string_view line = sources_.Line(variable.span.file, variable.span.line);
    const std::size_t comment = line.find("\\*");
    const std::string said = comment == std::string_view::npos ? "" : Trim(line.substr(comment + 2));
    const auto owner = kOwners.find(said.substr(0, said.find_first_of(" ,:")));
    if (owner != kOwners.end()) return owner->second;
    Report(variable.span, "the comment at `" + variable.name + "` does not begin with who has it, as `store:` does");
    return Owner::kShared;
  }

  // Below the last line of dashes before it: \* The environment.
  bool IsOfEnvironment(const Definition& definition) const {
    std::uint32_t line = definition.span.line;
    while (line > 1 && !sources_.Line(definition.span.file, line).starts_with("-----")) --line;
    return sources_.Line(definition.span.file, line + 1).find("environment") != std::string_view::npos;
  }

  // `is_step`: of an action that Next names; its first parameter is who takes the step.
  Own Bind(const Definition& definition, const Expr& application, const Own& own, bool is_step) const {
    Own bound = own;
    for (std::size_t i = 0; i < definition.parameters.size() && i < application.operands.size(); ++i) {
      if (IsOwn(application.operands[i], own) || (is_step && i == 0)) bound.insert(definition.parameters[i].local);
    }
    return bound;
  }

  void WalkAction(ExprId id, const Own& own, bool is_in_step) {
    const Expr& e = spec_.expr(id);
    if (e.level < resolve::Level::kAction) {
      if (is_in_step) WalkGuard(id, own);
      return;
    }
    switch (e.kind) {
      case ExprKind::kApply: {
        const Definition& definition = spec_.definition(e.definition);
        if (IsOfEnvironment(definition)) return;
        return WalkAction(definition.body, Bind(definition, e, own, own.empty()), true);
      }
      case ExprKind::kAnd:
      case ExprKind::kOr:
      case ExprKind::kIf:
      case ExprKind::kCase:
      case ExprKind::kLet:
      case ExprKind::kLabel:
      case ExprKind::kExists: return ForEachPart(e, [&](ExprId part) { WalkAction(part, own, is_in_step); });
      default: return;  // an effect
    }
  }

  bool IsOwn(ExprId id, const Own& own) const {
    const Expr& e = spec_.expr(id);
    return e.kind == ExprKind::kLocal && own.contains(e.local);
  }
  bool IsVariable(ExprId id) const { return spec_.expr(id).kind == ExprKind::kVariable; }

  void WalkGuard(ExprId id, const Own& own) {
    const Expr& e = spec_.expr(id);
    const auto is_node_part = [&](std::size_t variable, std::size_t index) {
      return e.operands.size() == 2 && IsVariable(e.operands[variable]) && IsOwn(e.operands[index], own) &&
             owners_[spec_.expr(e.operands[variable]).variable.index] == Owner::kNode;
    };
    if (e.kind == ExprKind::kFunctionApply && is_node_part(0, 1)) return;
    const bool is_membership =
        e.kind == ExprKind::kBuiltin && (e.builtin == resolve::Builtin::kIn || e.builtin == resolve::Builtin::kNotIn);
    if (is_membership && is_node_part(1, 0)) return;
    if (e.kind == ExprKind::kVariable && owners_[e.variable.index] != Owner::kShared) {
      const bool is_world = owners_[e.variable.index] == Owner::kWorld;
      Report(e.span, "a guard reads `" + spec_.variables[e.variable.index].name +
                         (is_world ? "`, which nobody can know" : "` of other nodes"));
    }
    if (e.kind == ExprKind::kApply) {
      const Definition& definition = spec_.definition(e.definition);
      if (definition.body.is_valid() && !definition.is_recursive) {
        WalkGuard(definition.body, Bind(definition, e, own, false));
      }
    }
    ForEachPart(e, [&](ExprId part) { WalkGuard(part, own); });
  }

  void Report(const tla::Span& span, const std::string& message) {
    const std::string file = std::filesystem::path(sources_.name(span.file)).filename().string();
    if (told_.insert({file, span.line, message}).second) findings_.push_back({SpecPath(file), span.line, message});
  }

  const ResolvedSpec& spec_;
  const tla::SourceMap& sources_;
  Findings& findings_;
  std::vector<Owner> owners_;  // by variable
  std::set<std::tuple<std::string, std::uint32_t, std::string>> told_;
};

}  // namespace

Findings CheckMistakes(const std::string& root) {
  Findings findings;
  for (const std::string& config : SpecNames(root, ".cfg")) {
    if (!IsBroken(config)) continue;
    tla::SourceMap sources;
    tla::Diagnostics diagnostics;
    const auto spec = resolve::LoadSpec(root + "/" + SpecPath(ModuleOf(config) + ".tla"), {}, sources, diagnostics);
    const auto model =
        spec ? resolve::LoadModel(root + "/" + SpecPath(config), *spec, {}, sources, diagnostics) : nullptr;
    if (!model) {
      AddDiagnostics(config, diagnostics, findings);
      continue;
    }
    // What correct models of the specification say, too, is no mistake.
    std::set<std::string> allowed;
    for (const std::string& other : SpecNames(root, ".cfg")) {
      if (ModuleOf(other) + "Broken" == ModuleOf(config)) allowed.merge(LinesOf(root, other));
    }
    const std::set<std::string> text = LinesOf(root, config);
    std::vector<DefinitionId> asked = model->invariants;
    asked.insert(asked.end(), model->properties.begin(), model->properties.end());
    for (const DefinitionId id : asked) {
      for (const DefinitionId read : ReadBy(*spec, id)) {
        const auto replaced = model->definitions.find(read);
        if (replaced == model->definitions.end()) continue;
        // A model file names a definition of an instance without the instance.
        const std::string& name = spec->definition(read).name;
        if (allowed.contains(LineOf(text, name.substr(name.rfind('!') + 1)))) continue;
        findings.push_back({SpecPath(config), 0,
                            "replaces `" + spec->definition(read).name + "`, which `" + spec->definition(id).name +
                                "` reads: it asks something else"});
      }
    }
  }
  return findings;
}

Findings CheckGuards(const std::string& root) {
  Findings findings;
  for (const std::string& file : SpecNames(root, ".tla")) {
    if (IsBroken(file.substr(0, file.size() - 4))) continue;
    tla::SourceMap sources;
    tla::Diagnostics diagnostics;
    const auto spec = resolve::LoadSpec(root + "/" + SpecPath(file), {}, sources, diagnostics);
    if (!spec) {
      AddDiagnostics(file, diagnostics, findings);
      continue;
    }
    const auto next = spec->FindDefinition("Next");
    // What extends another specification has its actions from there.
    if (next && spec->definition(*next).module + ".tla" == file) GuardWalk(*spec, sources, findings).Run(*next);
  }
  return findings;
}

}  // namespace kelpie::tidy
