// Keeps RocksDB's block cache no larger than the store's tables.
//
//   options.listeners.push_back(std::make_shared<CacheSizer>(cache));
//
// RocksDB leaves the blocks of deleted tables in the cache until it is full. A small store whose rows keep changing
// would fill all of it with them. Cost: O(tables) after each flush.
#pragma once

#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/listener.h>
#include <rocksdb/table_properties.h>
#if __has_include(<rocksdb/advanced_cache.h>)  // defines Cache from RocksDB 8 on
#include <rocksdb/advanced_cache.h>
#endif

#include <algorithm>
#include <cstddef>
#include <memory>
#include <utility>

namespace kelpie::store {

class CacheSizer : public rocksdb::EventListener {
 public:
  // The cache's present capacity is its largest.
  explicit CacheSizer(std::shared_ptr<rocksdb::Cache> cache)
      : cache_(std::move(cache)), bytes_max_(cache_->GetCapacity()) {}

  void OnFlushCompleted(rocksdb::DB* db, const rocksdb::FlushJobInfo& /*flush*/) override {
    rocksdb::TablePropertiesCollection tables;
    if (!db->GetPropertiesOfAllTables(&tables).ok()) return;
    std::size_t size_bytes = kSlackBytes;
    for (const auto& [path, table] : tables) size_bytes += (table->raw_key_size + table->raw_value_size) * 5 / 4;
    cache_->SetCapacity(std::min(size_bytes, bytes_max_));
  }

 private:
  static constexpr std::size_t kSlackBytes = std::size_t{2} << 20U;  // the cache's shards fill unevenly

  std::shared_ptr<rocksdb::Cache> cache_;
  std::size_t bytes_max_;
};

}  // namespace kelpie::store
