#include "checker/driver/order_pass.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "trace/order/merged_trace.h"

namespace kelpie::driver {

using refine::Verdict;

observe::BadInput FromTraceError(const trace::Error& error) {
  std::string hint = error.hint;
  if (error.kind == trace::ErrorKind::kUnknownField && hint.empty())
    hint = "a log with fields of its own is read by a mapping: --map M.tla (docs/mappings.md)";
  return {std::string(trace::CodeOf(error.kind)), error.message, error.found, error.expected, std::move(hint)};
}

refine::EventReference PlaceOfError(const trace::Error& error) {
  refine::EventReference where;
  where.file = error.place.file;
  where.line = error.place.line;
  where.offset = error.place.offset;
  return where;
}

void Locate(const trace::file::LocatedEvent& located, std::uint64_t index, refine::EventReference& where) {
  where.id = located.event.id;
  where.index = index;
  where.file = located.file;
  where.offset = located.offset;
  where.line = located.line;
}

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

}  // namespace

bool NeedsOrders(const refine::Checker& checker, const refine::CheckResult& result, bool is_total) {
  return checker.needs_orders() || (refine::DependsOnOrder(result) && !is_total);
}

std::optional<refine::CheckResult> CheckOrders(const std::string& path,
                                               const std::shared_ptr<const program::Program>& program,
                                               const CheckOptions& options, refine::Budget budget,
                                               const ReadEvent& read, const trace::order::MergeOptions& reading,
                                               refine::CheckResult first, std::vector<eval::State>& states) {
  if (path == "-") {  // a pipe cannot be read again
    first.verdict = Verdict::kInconclusive;
    first.bad_input.reset();
    first.is_complete = false;
    first.limit = refine::LimitReached{"orders", 0, "a file in place of -"};
    return first;
  }
  // What this reading meets the first one would have met, unless the file changed: then the first one's word stands.
  auto trace = trace::order::MergedTrace::Open({path}, reading);
  if (!trace.ok()) return first;
  auto constants = observe::ReadConstants(*program, trace->header());
  if (!constants.ok()) return first;
  budget.orders.is_order_assumed = options.assume_order;
  const bool is_still_written = budget.orders.is_still_written = options.following != nullptr;
  refine::OrderCheck check(program, trace->header(), constants.value(), budget, options.eval, options.guards);
  const auto finish = [&] {
    refine::CheckResult result = check.Finish();
    states = check.States();
    return result;
  };
  if (read.operation) check.set_read_operation(read.operation);
  trace::file::LocatedEvent located;
  refine::EventReference where;
  OpenNodes open(*trace);
  // Where nothing was walked yet, any event may be the first that is refused.
  const std::uint64_t refused = first.failed_at ? first.failed_at->index : UINT64_MAX;
  std::uint64_t next_look = refused == UINT64_MAX ? refused : NextLook(refused, refused, is_still_written);
  for (std::uint64_t index = 1;; ++index) {
    const auto more = trace->Next(located);
    if (!more.ok()) {
      first.verdict = Verdict::kBadInput;
      first.check = refine::Check::kWellFormed;
      first.bad_input = FromTraceError(more.error());
      first.failed_at = PlaceOfError(more.error());
      return first;
    }
    if (!*more) return finish();
    Locate(located, index, where);
    const ReadableEvent readable = read.event(located.event, where);
    if (readable.event == nullptr) return std::nullopt;
    if (!check.Feed(*readable.event, where, readable.terms, readable.group) || index == options.at) return finish();
    open.Note(located.event);
    if (index < next_look) continue;
    next_look = NextLook(index, refused, is_still_written);
    const auto nodes = open.Get();
    if (nodes && !nodes->empty() && check.IsRefuted(*nodes, refused)) return finish();
  }
}

}  // namespace kelpie::driver
