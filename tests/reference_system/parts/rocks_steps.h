// A store in files, and a client that takes numbered steps in it, so that it shows what is missing.
//
//   const auto store = Open(files);
//   EXPECT_EQ(TakeSteps(*store, 20), 20U);
//   EXPECT_EQ(StepsIn(*store), 20U);
#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>

#include "impl/rocks/rocks_store.h"
#include "tests/reference_system/parts/lossy_files.h"
#include "tests/support/temp_dir.h"

namespace kelpie::impl_test {

using store::OpenedStore;
using store::Outcome;
using store::Refusal;
using store::RocksOptions;
using store::RocksStore;
using store::Row;
using store::Transaction;
using store::TransactionReply;

class RocksStoreTest : public testing::Test {
 protected:
  void Clear() { std::filesystem::remove_all(Options().path); }
  [[nodiscard]] RocksOptions Options(std::shared_ptr<LossyFiles> files = nullptr) const {
    return {.path = folder_.File("store"), .files = std::move(files)};
  }
  [[nodiscard]] std::unique_ptr<RocksStore> Open(std::shared_ptr<LossyFiles> files = nullptr) const {
    OpenedStore opened = RocksStore::Open(Options(std::move(files)));
    EXPECT_TRUE(opened.store) << opened.error;
    return std::move(opened.store);
  }

  const test::TempDir folder_;
};

inline Row At(store::Store& from, const store::Key& key) { return from.Read({{"r", 1, 1}, {key}}).rows.at(key); }

// The n-th of a client that writes two rows each time, so that half a commit shows.
inline Transaction Step(std::uint64_t n) {
  const std::string value = std::to_string(n);
  return {{"c", 1, n}, "step", {{"last", n - 1}}, {{"last", value}, {"k" + std::to_string(n % 7), value}}};
}

// How many steps the rows show; every row has to be that of the same moment.
inline std::uint64_t StepsIn(store::Store& from) {
  const std::uint64_t steps = At(from, "last").version;
  for (std::uint64_t n = steps; n > 0 && n + 7 > steps; --n) {
    const Row row = At(from, "k" + std::to_string(n % 7));
    EXPECT_EQ(row.value, std::to_string(n));
    EXPECT_EQ(row.writer.number, n);
    EXPECT_EQ(row.version, (n + 6) / 7);
  }
  for (std::uint64_t key = steps + 1; key < 7; ++key) EXPECT_EQ(At(from, "k" + std::to_string(key % 7)).version, 0U);
  return steps;
}

// Steps until one is not ok; how many were.
inline std::uint64_t TakeSteps(store::Store& on, std::uint64_t steps, TransactionReply* last = nullptr) {
  for (std::uint64_t n = 1; n <= steps; ++n) {
    const TransactionReply reply = on.Commit(Step(n));
    if (last != nullptr) *last = reply;
    if (reply.outcome != Outcome::kOk) return n - 1;
  }
  return steps;
}

}  // namespace kelpie::impl_test
