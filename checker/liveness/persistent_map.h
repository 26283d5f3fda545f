// An ordered map from numbers whose copies share their nodes.
//
//   PersistentMap<Entry> next = known;      // O(1)
//   next.Set(7, entry);                     // `known` is unchanged
//
// A change copies the shared nodes on one path. The shape depends on the keys alone, so a comparison skips what two
// maps share. Threads: one. Source: Okasaki and Gill, Fast Mergeable Integer Maps (1998).
#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <memory>
#include <utility>

#include "checker/base/assert.h"

namespace kelpie::liveness {

template <typename T>
class PersistentMap {
 public:
  // Null: the key is absent. The result is valid until the map changes.
  [[nodiscard]] const T* Find(std::uint64_t key) const {
    const Node* node = root_.get();
    while (node != nullptr && node->bit != 0) node = node->parts[node->SideOf(key)].get();
    return node != nullptr && node->key == key ? &node->value : nullptr;
  }

  void Set(std::uint64_t key, T value) {
    Link* at = &root_;
    while (*at && (*at)->bit != 0 && (*at)->Spans(key)) at = &Own(*at).parts[(*at)->SideOf(key)];
    Link made = std::make_shared<Node>(Node{.key = key, .value = std::move(value)});
    if (*at && !(*at)->Spans(key)) {
      const std::uint64_t bit = std::bit_floor(key ^ (*at)->key);
      Link branch = std::make_shared<Node>(Node{.key = key & ~(bit | (bit - 1)), .bit = bit});
      branch->parts[1 - branch->SideOf(key)] = std::move(*at);
      branch->parts[branch->SideOf(key)] = std::move(made);
      made = std::move(branch);
    }
    *at = std::move(made);
  }

  void Erase(std::uint64_t key) {
    KELPIE_ASSERT(Find(key) != nullptr, "the map has the key");
    Link* at = &root_;
    while ((*at)->bit != 0 && (*at)->parts[(*at)->SideOf(key)]->bit != 0) at = &Own(*at).parts[(*at)->SideOf(key)];
    *at = Link((*at)->parts[1 - (*at)->SideOf(key)]);  // a leaf has null parts
  }

  // Calls visit(key, value) for the keys from `first` to `last`, in order. The visitor must not change the map.
  template <typename Visit>
  void ForEach(const Visit& visit, std::uint64_t first = 0, std::uint64_t last = UINT64_MAX) const {
    if (root_) Walk(*root_, visit, first, last);
  }

  friend bool operator==(const PersistentMap& a, const PersistentMap& b) { return AreEqual(a.root_, b.root_); }

 private:
  struct Node;
  using Link = std::shared_ptr<Node>;
  struct Node {
    std::uint64_t key = 0;  // of a branch: the lowest key that it spans
    std::uint64_t bit = 0;  // that tells the parts of a branch apart; 0: a leaf
    std::array<Link, 2> parts = {};
    T value = {};

    [[nodiscard]] std::uint64_t last_key() const { return bit == 0 ? key : key | bit | (bit - 1); }
    [[nodiscard]] bool Spans(std::uint64_t other) const { return key <= other && other <= last_key(); }
    [[nodiscard]] std::size_t SideOf(std::uint64_t other) const { return (other & bit) != 0 ? 1 : 0; }
  };

  static Node& Own(Link& link) {
    if (link.use_count() > 1) link = std::make_shared<Node>(*link);
    return *link;
  }

  template <typename Visit>
  static void Walk(const Node& node, const Visit& visit, std::uint64_t first, std::uint64_t last) {
    if (node.key > last || node.last_key() < first) return;
    if (node.bit == 0) return visit(node.key, node.value);
    for (const Link& part : node.parts) Walk(*part, visit, first, last);
  }

  static bool AreEqual(const Link& a, const Link& b) {
    return a == b || (a && b && a->key == b->key && a->bit == b->bit && a->value == b->value &&
                      AreEqual(a->parts[0], b->parts[0]) && AreEqual(a->parts[1], b->parts[1]));
  }

  Link root_;
};

}  // namespace kelpie::liveness
