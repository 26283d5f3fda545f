#include "checker/report/basis.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "checker/report/entity_report.h"
#include "checker/report/phrases.h"
#include "trace/value/text.h"

namespace kelpie::report {

namespace {

template <typename Names>
std::string FirstNames(const Names& names, std::size_t shown_max) {
  constexpr std::size_t kLengthMax = 80;
  return trace::JoinedAtMost(names, shown_max, [](const std::string& name) { return Shorten(name, kLengthMax); });
}

// Empty where the order is obvious, or is the one that the trace states.
std::string OrderText(const Basis& basis) {
  constexpr double kNsPerMs = 1e6;
  if (basis.order == Basis::Order::kUnordered) return "any, because nothing orders the events of different nodes";
  if (basis.order != Basis::Order::kStamps) return "";
  std::string text = "the time stamps of ";
  if (basis.stamped_file_count < basis.file_count) text += fmt::format("{} of ", basis.stamped_file_count);
  text += Counted(basis.file_count, "file");
  if (basis.clock_error_ns > 0)
    text += fmt::format("; clock error {:g} ms", static_cast<double>(basis.clock_error_ns.value_or(0)) / kNsPerMs);
  return text;
}

std::string EntityScopeText(const Basis* basis) {
  std::string text = "no relation between entities was checked";
  if (basis != nullptr && (basis->order == Basis::Order::kStamps || basis->order == Basis::Order::kTimes))
    text += ", and the order of concurrent lines was chosen for each entity separately";
  return text;
}

// A result that was merged from shards has no specification, and keeps the order of the alphabet.
std::vector<std::string> InParameterOrder(const CheckCase& c, const std::string& action,
                                          const std::set<std::string>& names) {
  std::vector<std::string> ordered(names.begin(), names.end());
  const auto definition = c.program ? c.program->spec->FindDefinition(action) : std::nullopt;
  if (!definition) return ordered;
  const auto& parameters = c.program->spec->definition(*definition).parameters;
  std::ranges::stable_sort(ordered, {}, [&](const std::string& name) {
    return std::ranges::find(parameters, name, &resolve::Parameter::name) - parameters.begin();
  });
  return ordered;
}

}  // namespace

const char* NameOf(Basis::Order order) {
  constexpr std::array kNames = {"total", "causes", "times", "time_stamps", "none"};
  return kNames[static_cast<std::size_t>(order)];
}

std::vector<std::string> UncomparedVariables(const CheckCase& c) {
  if (!c.program && c.entities) return c.entities->merged_uncompared;
  std::vector<std::string> names;
  for (std::size_t slot = 0; c.program && slot < c.program->spec->variables.size(); ++slot) {
    const std::string& name = c.program->spec->variables[slot].name;
    if (!c.program->IsCarried(slot) && !c.result.basis.variables.contains(name)) names.push_back(name);
  }
  std::ranges::sort(names);
  return names;
}

std::vector<std::string> BasisLines(const CheckCase& c) {
  constexpr std::size_t kNamesMax = 10;
  constexpr std::size_t kActionsMax = 5;
  const refine::CheckResult& r = c.result;
  const bool is_withheld = r.limit && r.limit->withholds_pass() && r.explanations.empty();
  if (!c.expectation.empty()) return {c.expectation};
  if (r.verdict != refine::Verdict::kConforms && !is_withheld) return {};
  const observe::Basis& basis = r.basis;
  const std::string share = std::to_string(basis.variables.size()) + " of " +
                            Counted(basis.variables.size() + UncomparedVariables(c).size(), "variable");
  std::vector<std::string> calls;
  calls.reserve(basis.arguments.size());
  for (const auto& [action, names] : basis.arguments)
    calls.push_back(action + "(" + FirstNames(InParameterOrder(c, action, names), kNamesMax) + ")");
  std::vector<std::string> lines = {
      "compared with the log: " +
      (basis.variables.empty() ? "no state (" + share : share + " (" + FirstNames(basis.variables, kNamesMax)) + "); " +
      (calls.empty() ? "no argument" : "arguments " + FirstNames(calls, kActionsMax))};
  if (!basis.unread_fields.empty()) {
    lines.push_back((basis.unread_fields.size() == 1 ? "no rule reads the field " : "no rule reads the fields ") +
                    FirstNames(basis.unread_fields, kNamesMax));
  }
  const std::string switches = c.program    ? FirstNames(c.program->model->switches, kNamesMax)
                               : c.entities ? FirstNames(c.entities->merged_switches, kNamesMax)
                                            : "";
  if (!switches.empty()) lines.push_back("switches that the trace's header sets: " + switches);
  if (c.entities) lines.push_back(EntityScopeText(c.basis.get()));
  if (!c.basis) return lines;
  if (const std::string order = OrderText(*c.basis); !order.empty()) lines.push_back("order: " + order);
  std::vector<std::string> sets;
  for (const auto& [name, size] : c.basis->logged_sets) sets.push_back(name + " has " + Counted(size, "element"));
  for (const auto& [name, value] : c.basis->logged_values) sets.emplace_back(name).append(" = ").append(value);
  if (!sets.empty()) lines.push_back("from the log: " + FirstNames(sets, kNamesMax));
  return lines;
}

}  // namespace kelpie::report
