#include "impl/node/node_fence_emit.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include "impl/node/step_list.h"

namespace kelpie::node {

void NodeFenceEmitter::Request(const Tag& tag, const std::string& actor, const store::Transaction& transaction) {
  std::vector<std::string_view> others;
  // A key is "cluster/KIND", "KIND/NAME" or "KIND/NAME/...".
  const auto add = [&](Rows& rows, std::string_view key) {
    const std::string_view kind = key.substr(0, key.find('/'));
    key.remove_prefix(std::min(key.size(), kind.size() + 1));
    const std::string_view name = key.substr(0, key.find('/'));
    const bool is_of_node =
        kind == "session" || kind == "process" || kind == "member" || kind == "load" || kind == "grant";
    const bool is_own = kind == "cluster" || name == (is_of_node ? tag.first : actor);
    if (!is_own && std::ranges::count(others, name) == 0) others.push_back(name);
    rows.emplace(kind == "cluster" ? name : kind, is_own ? 0 : std::ranges::find(others, name) - others.begin() + 1);
  };
  Rows compared;
  Rows written;
  for (const store::Compare& compare : transaction.compares) add(compared, compare.key);
  for (const store::Write& write : transaction.writes) add(written, write.key);
  const auto [shown, is_new] = shown_.emplace(transaction.label, std::move(compared), std::move(written));
  if (!is_new) return;
  const auto term_of = [](const Rows& rows) {
    std::vector<trace::Value> terms;
    for (const auto& [kind, of] : rows)
      terms.push_back(trace::Value::Sequence({trace::Value::String(kind), Count(of)}));
    return trace::Value::Set(std::move(terms));
  };
  StepList steps(kNodeFencesSpec);
  steps.Add("Send", {{"kind", trace::Value::String(transaction.label)},
                     {"compared", term_of(std::get<1>(*shown))},
                     {"written", term_of(std::get<2>(*shown))}});
  steps.Write(writer_, writer_.IsReplaced(tag) ? kWorldTag : tag);
}

}  // namespace kelpie::node
