// Who wrote each place of the state last: found by comparing the states around a step.
//
// Kept two levels deep (f[k], f[k].field): deeper places answer with what contains them.
// A step that gives a large row over 64 new values counts as the writer of the whole row.
// Cost: O(what changed) a step, memory O(places of the state, two levels deep): keys that have left a map are
// forgotten when they are more than those that it has.
#pragma once

#include <memory>
#include <optional>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "checker/observe/name_table.h"
#include "checker/refine/verdict.h"
#include "checker/value/block_pool.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

// An event that wrote. Its texts, which are those of few files, nodes and actions, are kept once, and written out when
// somebody asks.
struct Writing {
  std::uint64_t index = 0;
  std::uint64_t incarnation = 0;
  std::uint64_t seq = 0;
  std::uint64_t offset = 0;
  std::uint64_t line = 0;
  eval::Symbol node;
  eval::Symbol file;
  eval::Symbol action;
  using Argument = std::pair<eval::Symbol, eval::Value>;
  std::vector<Argument, eval::PoolAllocator<Argument>> arguments;
  bool is_hidden_step = false;
};

// A place that was written, and by whom last.
struct WrittenPlace {
  std::uint32_t slot = 0;
  std::vector<eval::Value> path;
  std::shared_ptr<const Writing> writing;
  bool is_of_other_items = false;  // it wrote the items below `path` that have no place of their own
};

class Writers {
 public:
  static constexpr int kDepth = 2;

  explicit Writers(std::size_t slot_count) : places_(slot_count) {}

  // The same text gives the same symbol, at the cost of a look at it.
  [[nodiscard, gnu::always_inline]] eval::Symbol SymbolOf(std::string_view text) {
    const eval::Symbol* const known = texts_.Find(text);
    return known != nullptr ? *known : AddSymbol(text);
  }
  // To be noted; its arguments are still to be said.
  [[nodiscard]] std::shared_ptr<Writing> Write(const EventReference& event, std::string_view action);
  // Cost: what differs, two levels deep. Memory: one writing for each place.
  void Note(const eval::State& before, const eval::State& after, const std::shared_ptr<const Writing>& writing);
  // Nothing: the place has its initial value.
  [[nodiscard]] std::optional<EventReference> Find(std::uint32_t slot, const std::vector<eval::Value>& path) const;

  // All that is known, first what contains others; and one of these, put back. Cost of All: O(places).
  [[nodiscard]] std::vector<WrittenPlace> All() const;
  void Put(const WrittenPlace& place);

 private:
  struct KeyHash {
    std::size_t operator()(const eval::Value& key) const;
  };
  struct Place {
    eval::Value key;
    std::shared_ptr<const Writing> writing;
    std::vector<Place> below;
    // Of a long queue that has moved: who wrote the items that are not in `below`.
    std::shared_ptr<const Writing> of_other_items;
    // Where each key is in `below`; null: they are few, as the fields of a record are.
    std::unique_ptr<std::unordered_map<eval::Value, std::size_t, KeyHash, eval::ValueSame>> index;

    [[nodiscard]] std::size_t IndexOf(const eval::Value& wanted) const;  // below.size(): it is not there
    Place& Below(const eval::Value& wanted);                             // made when it is new
    void ForgetGone(const eval::Value& function);
  };
  [[gnu::noinline]] eval::Symbol AddSymbol(std::string_view text);
  static void NoteItems(const eval::Value& before, const eval::Value& after,
                        const std::shared_ptr<const Writing>& writing, int depth, Place& place);
  static void NoteValue(const eval::Value& before, const eval::Value& after,
                        const std::shared_ptr<const Writing>& writing, int depth, Place& place);
  static std::optional<EventReference> Tell(const Writing* written);
  static void AddAll(const Place& place, WrittenPlace& at, std::vector<WrittenPlace>& all);
  std::vector<Place> places_;
  observe::NameTable<eval::Symbol> texts_;
};

}  // namespace kelpie::refine
