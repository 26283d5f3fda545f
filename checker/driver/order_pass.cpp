#include "checker/driver/order_pass.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "checker/base/assert.h"
#include "checker/refine/order/order_check.h"
#include "checker/refine/verdict_builder.h"

namespace kelpie::driver {

namespace {

// Which nodes may still say something.
class OpenNodes {
 public:
  explicit OpenNodes(const trace::order::MergedTrace& trace) : trace_(trace) {}

  void Note(const trace::Event& event) {
    Said& said = said_[event.id.node];
    said.incarnation = event.id.incarnation;
    said.is_over = event.kind == trace::EventKind::kEnd;
  }

  // Nothing: a file of several nodes does not tell which. A node is over behind its last process's `end`; one that
  // only stops may have lost events, which others may still name.
  [[nodiscard]] std::optional<std::set<std::string>> Get() const {
    std::set<std::string> nodes(trace_.header().nodes.begin(), trace_.header().nodes.end());
    std::map<std::string, std::uint64_t> last;  // incarnation, by node
    bool is_any_mixed = false;
    for (const trace::order::FileFacts& file : trace_.files()) {
      const std::string& node = file.header.node;
      const bool is_nodeless = trace_.files().size() == 1 && said_.contains("");
      if (node.empty() && file.header.nodes.empty() && !is_nodeless) return std::nullopt;
      is_any_mixed = is_any_mixed || node.empty();
      if (!node.empty()) last[node] = std::max(last[node], file.header.incarnation);
    }
    for (const auto& [node, incarnation] : last) nodes.insert(node);
    for (const auto& [node, said] : said_) nodes.insert(node);
    for (const auto& [node, said] : said_) {
      const auto own = last.find(node);
      if (said.is_over && !is_any_mixed && own != last.end() && said.incarnation >= own->second) nodes.erase(node);
    }
    return nodes;
  }

 private:
  struct Said {
    std::uint64_t incarnation = 0;
    bool is_over = false;
  };
  const trace::order::MergedTrace& trace_;
  std::map<std::string, Said> said_;
};

// When to look whether the events so far are enough: soon, and ever more rarely, since each look is at all of them.
std::uint64_t NextLook(std::uint64_t index, std::uint64_t refused, bool is_still_written) {
  constexpr std::uint64_t kFirst = 64;
  const std::uint64_t behind = index - std::min(index, refused);
  return is_still_written ? index + 1 + behind / 4 + index / 64 : refused + std::max(kFirst, 4 * behind);
}

refine::OrderCheck::ReadOperation OperationReader(SpecSide& side) {
  return [&side](const trace::Event& effect) -> observe::Result<observe::SaidEvent> {
    const trace::Event operation = side.mapper->JoinOperation(effect);
    EventMapper::Mapped mapped = side.mapper->MapOperation(operation);
    if (!mapped.ok()) {
      side.mapping_error = mapped.error();
      return observe::BadInput{"bad-mapping", "the mapping cannot read an operation", "", "", ""};
    }
    if (operation.log)
      side.mapping->NoteIgnored(mapped.value(), operation.log->call_file, operation.log->call_line, true);
    return std::move(mapped.value());
  };
}

// Returns false if the mapping fails, or if the search takes no more events.
bool FeedMapped(trace::Event& event, const EventStream& events, SpecSide& side, refine::OrderCheck& check) {
  const refine::EventReference& where = events.where();
  const std::string& group = events.written().event.group;
  if (!side.mapper) return check.Feed(event, where, {}, group);
  side.mapper->NoteOperation(event, where);
  const EventMapper::Mapped mapped = side.mapper->MapLine(event, where);
  if (!mapped.ok()) {
    side.mapping_error = mapped.error();
    side.erred_at = where;
    return false;
  }
  side.mapping->NoteIgnored(mapped.value(), where.file, where.line);
  return check.Feed(mapped.value().event, where, mapped.value().terms, group);
}

// Feeds events until the trace ends, or until those so far are enough for a violation.
void FeedAll(EventStream& events, const CheckOptions& options, SpecSide& side, refine::OrderCheck& check) {
  OpenNodes open(events.merged());
  // Where nothing was walked yet, any event may be the first that is refused.
  const std::optional<refine::EventReference>& failed_at = side.c.result.failed_at;
  const std::uint64_t refused = failed_at ? failed_at->index : UINT64_MAX;
  std::uint64_t next_look = failed_at ? NextLook(refused, refused, options.follow) : UINT64_MAX;
  while (trace::Event* const event = events.Next()) {
    const std::uint64_t index = events.where().index;
    if (!FeedMapped(*event, events, side, check) || index == options.at) return;
    open.Note(events.written().event);
    if (index < next_look) continue;
    next_look = NextLook(index, refused, options.follow);
    const auto nodes = open.Get();
    if (nodes && !nodes->empty() && check.IsRefuted(*nodes, refused)) return;
  }
}

}  // namespace

bool NeedsOrders(const SpecSide& side, bool is_one_order) {
  return side.checker->needs_orders() || (refine::DependsOnOrder(side.c.result) && !is_one_order);
}

bool SearchOrders(const EventStream& first_pass, const CheckOptions& options, SpecSide& side) {
  KELPIE_ASSERT(side.checker && !side.mapping_error, "the first pass ended without an error");
  refine::CheckResult& result = side.c.result;
  if (side.mapper) side.mapper->Rewind();
  if (!first_pass.can_rewind()) {
    refine::VerdictBuilder::HitLimit(result, {"orders", 0, "a file in place of -"}, result.failed_at);
    return !side.CloseMapping(true);
  }
  EventStream events = first_pass.Rewind();
  if (events.is_open()) {
    refine::Budget budget = side.search.budget;
    budget.orders.is_order_assumed = options.assume_order;
    budget.orders.is_still_written = options.follow;
    refine::OrderCheck check(side.loaded.program, events.merged().header(), side.constants, budget, side.search.eval,
                             side.search.guards);
    if (side.mapper) check.set_read_operation(OperationReader(side));
    FeedAll(events, options, side, check);
    const bool has_line_failed = side.mapping_error && side.erred_at.index > 0;
    if (!events.error() && !has_line_failed) {
      result = check.Finish();
      side.c.frontier = check.States();
      if (side.mapping_error && result.failed_at) side.erred_at = *result.failed_at;
    }
  }
  if (const std::optional<StreamError>& error = events.error())
    refine::VerdictBuilder::RejectInput(result, error->bad, error->where);
  return !side.CloseMapping(!result.bad_input) && !events.error();
}

}  // namespace kelpie::driver
