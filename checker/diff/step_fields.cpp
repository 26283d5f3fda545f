#include "checker/diff/step_fields.h"

#include <utility>

#include "checker/observe/state_terms.h"
#include "trace/value/event_names.h"

namespace kelpie::diff {

namespace {

// Appends the parts of one event to a step.
class FieldWriter {
 public:
  FieldWriter(const trace::diff::IgnoredFields& ignored, trace::EventKind kind, Step& step)
      : ignored_(ignored), kind_(kind), step_(step) {
    step.action.clear();
    step.is_line = false;
    step.fields.clear();
  }

  void BeginPart(const std::string& action, const char* separator) {
    if (!step_.action.empty()) {
      ++part_;
      step_.action += separator;
    }
    step_.action += action.empty() ? "(" + std::string(trace::NameOf(kind_)) + ")" : action;
  }

  void AddArgument(const std::string& name, const eval::Value& value, Field::Kind kind = Field::Kind::kArgument) {
    if (!ignored_.Has("args", name)) step_.fields.push_back({kind, trace::UpdateOp::kSet, part_, name, {}, value});
  }

  void AddFact(Field::Kind kind, trace::UpdateOp op, const std::string& variable, std::vector<eval::Value> path,
               const observe::Pattern& pattern) {
    if (ignored_.Has(kind == Field::Kind::kRead ? "reads" : "updates", variable)) return;
    if (pattern.is_unknown() && op == trace::UpdateOp::kSet) return;
    const bool is_exact = pattern.is_exact();
    step_.fields.push_back({kind, op, part_, variable, std::move(path),
                            is_exact ? pattern.value() : eval::Value::String(pattern.ToString()), !is_exact});
  }

 private:
  const trace::diff::IgnoredFields& ignored_;
  trace::EventKind kind_;
  Step& step_;
  std::uint32_t part_ = 0;
};

void AddObserved(const program::Program& program, const observe::ObservedStep& part, FieldWriter& writer) {
  if (part.action) {
    const auto& parameters = program.spec->definition(part.action->paths->definition).parameters;
    for (std::size_t i = 0; i < part.action->parameters.size(); ++i) {
      if (part.action->parameters[i]) writer.AddArgument(parameters[i].name, *part.action->parameters[i]);
    }
    for (const auto& [name, value] : part.action->bound) writer.AddArgument(name, value);
  }
  // What the mapping computes from the state depends on the line alone once the states are equal.
  if (part.terms && part.terms->plan().is_computed()) {
    const eval::Value& line = part.terms->states().EventOf(part.terms->frame());
    for (std::size_t i = 0; line.is_record() && i < line.size(); ++i)
      writer.AddArgument(line.Key(i).symbol().text(), line.item(i), Field::Kind::kLine);
  }
  for (const Field::Kind kind : {Field::Kind::kRead, Field::Kind::kUpdate}) {
    for (const observe::Fact& fact : kind == Field::Kind::kRead ? part.reads : part.updates)
      writer.AddFact(kind, fact.op, program.spec->variables[fact.path.slot].name, fact.path.steps, fact.pattern);
  }
}

void AddWritten(const trace::Claim& claim, const observe::ValueReader& values, FieldWriter& writer) {
  for (const trace::Claim& part : claim.steps) AddWritten(part, values, writer);
  if (!claim.steps.empty()) return;
  writer.BeginPart(claim.action, " \\cdot ");
  const auto add_argument = [&](const std::string& name, const trace::Value& written) {
    if (const eval::Value value = values.TryExact(written); !value.is_unset()) writer.AddArgument(name, value);
  };
  for (const auto& [name, value] : claim.args.named) add_argument(name, value);
  for (std::size_t i = 0; i < claim.args.positional.size(); ++i)
    add_argument("argument" + std::to_string(i + 1), claim.args.positional[i]);
  const auto add_fact = [&](Field::Kind kind, trace::UpdateOp op, const trace::Location& place,
                            const trace::Value& written) {
    std::vector<eval::Value> path;
    for (const trace::Value& key : place.path) {
      if (path.emplace_back(values.TryExact(key)).is_unset()) return;
    }
    const observe::Result<observe::Pattern> pattern = values.Read(written);
    if (pattern.ok()) writer.AddFact(kind, op, place.variable, std::move(path), pattern.value());
  };
  for (const trace::Read& read : claim.reads)
    add_fact(Field::Kind::kRead, trace::UpdateOp::kSet, read.location, read.value);
  for (const trace::Update& update : claim.updates)
    add_fact(Field::Kind::kUpdate, update.op, update.location, update.value);
}

}  // namespace

void DescribeObserved(const program::Program& program, const trace::diff::IgnoredFields& ignored, Step& step) {
  FieldWriter writer(ignored, step.observation.kind, step);
  for (const observe::ObservedStep& part : step.observation.steps) {
    const observe::StateTerms::Branches* const branches = observe::BranchesOf(part);
    if (branches == nullptr) {
      writer.BeginPart(part.action_name, " \\cdot ");
      AddObserved(program, part, writer);
      continue;
    }
    for (const std::vector<observe::ObservedStep>& branch : *branches) {
      for (const observe::ObservedStep& one : branch) {
        writer.BeginPart(one.action_name, &one == branch.data() ? " \\/ " : " \\cdot ");
        AddObserved(program, one, writer);
      }
    }
  }
}

void DescribeWritten(const trace::Event& event, const observe::ValueReader& values,
                     const trace::diff::IgnoredFields& ignored, Step& step) {
  FieldWriter writer(ignored, event.kind, step);
  for (const trace::Claim& claim : event.claims) AddWritten(claim, values, writer);
}

void DescribeLogLine(const LogLine& line, Step& step) {
  step.action = "`" + line.kind + "`";
  step.is_line = true;
  step.fields.clear();
  for (const LineValue& value : line.values) {
    if (value.form == LineValue::Form::kName)
      step.fields.push_back({.name = value.name, .value = eval::Value::String(value.text)});
  }
}

}  // namespace kelpie::diff
