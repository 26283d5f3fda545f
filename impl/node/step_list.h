// Several actions of one specification that one event stands for.
//
//   StepList steps("KelpieLease");
//   AddUpdate(steps.Add("CommitWrite", {{"n", node}}), Place("writes"), value);
//   steps.Write(writer, tag);
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "impl/node/event_writer.h"

namespace kelpie::node {

using NamedValues = std::vector<std::pair<std::string, trace::Value>>;

class StepList {
 public:
  explicit StepList(std::string spec) { claim_.spec = std::move(spec); }

  // The reference is valid until the next Add.
  trace::Claim& Add(std::string action, NamedValues args = {}) {
    trace::Claim& step = claim_.steps.emplace_back();
    step.spec = claim_.spec;
    step.action = std::move(action);
    step.args.named = std::move(args);
    return step;
  }
  // Requires: the list is not empty.
  [[nodiscard]] trace::Claim& last() { return claim_.steps.back(); }
  [[nodiscard]] bool empty() const { return claim_.steps.empty(); }

  [[nodiscard]] const std::vector<trace::Claim>& steps() const { return claim_.steps; }

  // Requires: the list is not empty.
  [[nodiscard]] trace::Claim Take() { return std::move(claim_.steps.size() == 1 ? claim_.steps.front() : claim_); }
  // An empty list writes no event.
  void Write(EventWriter& writer, const Tag& tag) {
    if (!empty()) writer.Step(tag, Take());
  }

 private:
  trace::Claim claim_;
};

}  // namespace kelpie::node
