// Finds the returns of operations that a search over orders does not use, and that could hide a violation.
//
//   audit.Note(event, where);                  // each event, as its file has it
//   audit.NoteTaken(operation);                // a rule has taken an operation that has no result
//   for (const trace::Doubt& doubt : audit.Doubts()) ...
//
// A call without a return need not take effect. So a return that ends no call matters only if a checked call that it
// might belong to never returns, or has an unknown outcome. Memory: the open operations, and those with that outcome.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "checker/refine/verdict.h"
#include "trace/value/doubt.h"
#include "trace/value/event.h"

namespace kelpie::driver {

class ReturnAudit {
 public:
  // `is_mapped`: rules decide which calls are checked, and not the name of the specification.
  ReturnAudit(std::string spec, bool is_mapped) : spec_(std::move(spec)), is_mapped_(is_mapped) {}

  void Note(const trace::Event& event, const refine::EventReference& where);
  void NoteTaken(const std::string& operation);
  [[nodiscard]] trace::Doubts Doubts() const;

 private:
  struct Call {
    std::uint64_t index = 0;
    std::size_t first_unpaired = 0;  // of those that might be its return
    bool has_claim = false;
    bool is_checked = false;
    std::string file = {};
    std::uint64_t line = 0;
  };
  struct Unpaired {
    trace::Place place;
    std::string cause;
  };

  void NoteUnpaired(const trace::Event& event, const refine::EventReference& where, std::string cause);
  void NoteValues(const trace::Event& event, const refine::EventReference& where, const Call& call);

  std::string spec_;
  bool is_mapped_;
  std::unordered_map<std::string, Call> open_;
  std::vector<Unpaired> unpaired_;  // the first ones, and the last one
  std::size_t unpaired_count_ = 0;
  std::unordered_map<std::string, std::size_t> early_;  // unpaired returns whose call may come later in this order
  std::optional<trace::Doubt> unread_values_;
  std::unordered_set<std::string> timed_out_;  // checked operations whose return had an unknown outcome
  std::optional<trace::Doubt> late_return_;    // of one of those
};

}  // namespace kelpie::driver
