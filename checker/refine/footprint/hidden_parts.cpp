#include "checker/refine/footprint/hidden_parts.h"

#include <algorithm>
#include <utility>

#include "checker/eval/work_meter.h"
#include "checker/refine/footprint/term_evaluator.h"
#include "checker/refine/time_limit.h"

namespace kelpie::refine {

namespace {

// Claims that together have the same steps as `open`, which has no arguments.
std::vector<eval::ClaimedAction> ListInstances(TermEvaluator& terms, const eval::ClaimedAction& open) {
  std::vector<eval::ClaimedAction> claims = {open};
  const program::ClaimPaths& paths = *open.paths;
  const auto split = [&](const program::ExpandedAction::Argument& argument, bool is_around_claim) {
    const std::uint32_t local = terms.expander().LocalOf(argument.name).index;
    const bool is_parameter = is_around_claim && paths.parameter_of_binder.contains(local);
    if (argument.is_component || argument.source == nullptr || (!is_parameter && !paths.bound_names.contains(local)))
      return;
    const eval::Value set = terms.Known(*argument.source);
    if (!set.is_set() || set.size() < 2 || set.size() * claims.size() > HiddenParts::kInstancesMax) return;
    for (const eval::ClaimedAction& claim : std::exchange(claims, {})) {
      for (const eval::Value& element : set.items()) {
        eval::ClaimedAction& instance = claims.emplace_back(claim);
        if (is_parameter) {
          instance.parameters[paths.parameter_of_binder.at(local)] = element;
        } else {
          instance.bound.emplace_back(paths.bound_names.at(local), element);
        }
      }
    }
  };
  program::ForEachCommonNode(terms.Begin(&open), [&](const program::ExpandedAction& node) {
    if (node.kind != program::ExpandedAction::Kind::kExists || !paths.is_direct) return;
    for (const auto& argument : node.arguments) split(argument, node.term->has_claim);
  });
  return claims;
}

}  // namespace

HiddenParts::HiddenParts(FootprintFinder& finder, const HiddenSteps& steps, std::vector<Footprint> properties,
                         const TimeLimit* time_limit)
    : properties_(std::move(properties)) {
  // A mapping's HiddenStep may allow a step in one gap and not in the next.
  for (std::size_t action = 0; action < steps.claims().size() && !steps.has_rule() && !finder.is_opaque(); ++action) {
    for (eval::ClaimedAction& claim : ListInstances(finder.terms(), steps.claims()[action])) {
      if (TimeLimit::IsReached(time_limit)) {
        parts_.clear();
        return;
      }
      Footprint footprint = finder.Of({.action = claim});
      footprint.AddReadsOf(properties_);
      if (footprint.has_write()) Add({std::move(footprint), {{action, std::move(claim)}}});
    }
  }
}

void HiddenParts::Add(Part added) {
  eval::WorkMeter::Count(eval::Work::kFootprint, parts_.size());
  const auto is_apart = [&](const Part& part) { return !part.footprint.ConflictsWith(added.footprint); };
  const auto first =
      static_cast<std::size_t>(std::stable_partition(parts_.begin(), parts_.end(), is_apart) - parts_.begin());
  parts_.push_back(std::move(added));
  Part& joined = parts_[first];
  for (std::size_t i = first + 1; i < parts_.size(); ++i) {
    joined.footprint.Join(parts_[i].footprint);
    joined.instances.insert(joined.instances.end(), parts_[i].instances.begin(), parts_[i].instances.end());
  }
  parts_.resize(first + 1);
}

const HiddenSteps::Instances& HiddenParts::Join(Footprint& footprint) {
  Footprint checked = footprint;
  checked.AddReadsOf(properties_);
  std::vector<std::size_t> touched;
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    if (parts_[i].footprint.ConflictsWith(checked)) touched.push_back(i);
  }
  const auto [known, is_new] = unions_.try_emplace(std::move(touched));
  Part& joined = known->second;
  for (std::size_t i = 0; is_new && i < known->first.size(); ++i) {
    const Part& part = parts_[known->first[i]];
    joined.footprint.Join(part.footprint);
    joined.instances.insert(joined.instances.end(), part.instances.begin(), part.instances.end());
  }
  footprint.Join(joined.footprint);
  return joined.instances;
}

}  // namespace kelpie::refine
