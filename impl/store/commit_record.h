// A store's own account of a commit (docs/instrumenting.md, R4).
#pragma once

#include <cstdint>
#include <map>

#include "impl/store/transaction.h"

namespace kelpie::store {

// What a commit did, for whoever watches: never what it compared or wrote as values.
struct CommitRecord {
  std::uint64_t commit_version = 0;
  OperationId operation;
  std::map<Key, std::uint64_t> versions;  // of the rows that it wrote
  friend bool operator==(const CommitRecord&, const CommitRecord&) = default;
};

}  // namespace kelpie::store
