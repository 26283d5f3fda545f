// Runs a search with the values that an event shows assigned first, and again in text order if that fails.
//
//   const SearchErrors errors = SearchPinned(request, RetryOn::kAnyError, search, discard);
//
// A pinned value turns `x \in S` into a membership test, which fails if the value is of another kind than the elements
// of S. Such an error is none of the specification: the event merely disagrees.
#pragma once

#include <cstdint>

#include "checker/eval/evaluator.h"

namespace kelpie::refine {

enum class RetryOn : std::uint8_t { kAnyError, kIncomparable };

// Both are empty if a run succeeded.
struct SearchErrors {
  eval::Status pinned;
  eval::Status unpinned;  // empty: there was no second run

  [[nodiscard]] const eval::Status& last() const { return unpinned ? unpinned : pinned; }
};

// `search()` evaluates `request` and returns an eval::Status. `discard()` drops what the first run found.
template <typename Search, typename Discard>
[[nodiscard]] SearchErrors SearchPinned(eval::SuccessorRequest& request, RetryOn retry, const Search& search,
                                        const Discard& discard) {
  SearchErrors errors{search(), std::nullopt};
  if (!errors.pinned || request.pinned == nullptr) return errors;
  if (retry == RetryOn::kIncomparable && errors.pinned->kind != eval::ErrorKind::kIncomparable) return errors;
  discard();
  request.pinned = nullptr;
  errors.unpinned = search();
  if (!errors.unpinned) errors.pinned.reset();
  return errors;
}

}  // namespace kelpie::refine
