// Tells RocksDB for which keys to remember their place in the memtable.
//
//   options.memtable_insert_with_hint_prefix_extractor = std::make_shared<InsertHints>();
//
// A key's next version goes right before its last one, so RocksDB need not search for the place of a busy row.
//
// Invariant: no key at which a DeleteRange begins has a hint. RocksDB before its pull request 12558 shares one hint
// between a key and such a deletion, although they are in different skip lists, and so corrupts the memtable.
#pragma once

#include <rocksdb/slice.h>
#include <rocksdb/slice_transform.h>

namespace kelpie::store {

class InsertHints final : public rocksdb::SliceTransform {
 public:
  [[nodiscard]] const char* Name() const override { return "kelpie.InsertHints"; }
  [[nodiscard]] rocksdb::Slice Transform(const rocksdb::Slice& key) const override { return key; }
  // Only the records of commits (CommitsKey) are deleted by range. Each is written once, so it needs no hint.
  [[nodiscard]] bool InDomain(const rocksdb::Slice& key) const override { return !key.starts_with("c/"); }
};

}  // namespace kelpie::store
