// What the body of a loop reads besides its element, and which part of that it reads for a given element.
//
//   \A m \in msgs : m.id \in paid                        reads `paid` at the member m.id
//   \A j \in Jobs : \E n \in Nodes : log[n][j] = 1       reads each entry of `log` at the key j
//   \A r \in replies : \E m \in asks : m.id = r.id       reads those members of `asks` whose id is r.id
//   \A n \in done : needs[n] \subseteq done              reads any member of `done`, but no new one matters
//
// So a change of an input concerns only the elements that have the changed key (affected_elements.h). The analysis
// covers all that the body may read, whatever its conditions are. One error may go unseen: a value that was in a union
// is not asked for again if another part of the union grows, although that part might refuse it by then.
// Cost: O(nodes), and O(nodes below) for each key.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "checker/eval/analysis/element_tests.h"
#include "checker/eval/context.h"

namespace kelpie::eval {

// What a loop evaluates for each of its elements.
struct LoopBody {
  std::vector<NodeId> parts;
  std::vector<SlotId> memo_slots;  // of operators around the parts, which the loop clears
  std::vector<SlotId> bound;       // the slots that it sets
  std::vector<SlotId> element;     // those of them that hold the element, or the parts of a tuple
  bool is_tuple = false;
  bool can_be_indexed = false;  // a binder sets `element`
  bool catches_errors = false;  // so a run may have read what did not exist
  // The rest of this node's variables, from the binder and slot on, are bound inside the loop.
  NodeId rest = kNoNode;
  std::uint32_t rest_binder = 0;
  std::uint32_t rest_slot = 0;
  // The loop asks this set for the element, or else for some other value, and goes on only if the set has it.
  NodeId asked = kNoNode;
  bool asks_for_element = false;
  bool keeps_witnesses = false;  // as in witness_table.h
};

struct LoopReads {
  static constexpr std::size_t kInputsMax = 24;

  struct Input {
    NodeId node = kNoNode;
    bool is_computed = false;  // it has to be evaluated, and that may fail
  };
  // How a key or a member follows from the element.
  struct Key {
    enum class Kind : std::uint8_t { kAny, kElement, kComputed, kWitness };
    Kind kind = Kind::kAny;
    NodeId node = kNoNode;         // computes it
    std::vector<Value> path = {};  // it is only this part of a tuple or record
  };
  struct Use {
    enum class Kind : std::uint8_t {
      kWhole,
      kEntry,   // the function is applied to the key
      kKey,     // the key is sought in the DOMAIN
      kMember,  // the key is sought in the set
      // The key is compared with the value, or with its length. A change then concerns only the keys between the old
      // and the new limit, and those near them.
      kLimit,
      kLength,
    };
    Kind kind = Kind::kWhole;
    Key key = {};
    // A new key or member changes nothing, because the loop goes on only if it finds all. Of a whole formula: the loop
    // goes on only if that is true.
    bool is_required = false;
    std::vector<Value> way = {};  // the input is first applied to these; unset: to any value
    std::int64_t offset = 0;      // the most that is added to the key, or subtracted from it
    bool is_equality = false;     // of a limit: the key itself is compared by = or #
    bool is_lower = false;        // of a required limit: it may fall, where another one may rise
    std::size_t input = 0;
    // Of an entry with a computed key, which many elements may share: how the entry itself is used.
    std::shared_ptr<const Use> of_entry = nullptr;
    // Of a required member: the inputs in any of which the loop may find it. Empty: they are not known.
    std::vector<std::size_t> alternatives = {};
    // Only this use lets a loop over the positions of a sequence move along with the items.
    [[nodiscard]] bool is_item() const {
      return kind == Kind::kEntry && key.kind == Key::Kind::kElement && key.path.empty() && way.empty();
    }
  };
  // An inner loop for which only those members of its set matter that pass the tests and have the element's key.
  struct Selection {
    NodeId set = kNoNode;
    const Binder* binder = nullptr;
    std::size_t slot = 0;
    bool is_choice = false;  // a CHOOSE, so the order of the members matters too
    std::vector<ElementTest> tests = {};
    // Keys of the member that are compared in another way, between the tests and the equality. Only their types count.
    std::vector<NodeId> compared = {};
    NodeId key_of_member = kNoNode;
    Key key = {};
    mutable Value last_passed = Value::Unset();  // a member that has passed the tests
  };

  std::vector<Input> inputs;
  std::vector<Use> uses;
  std::vector<Selection> selections;
  std::vector<SlotId> memo_slots;  // to be cleared before a part is evaluated by itself
  bool reads_position = false;     // it reads the element other than by Use::is_item
  bool observes_errors = false;    // an application outside a DOMAIN may give a value, such as a rule
  bool observes_kinds = false;     // SubSeq fails once a new key has made a sequence another function
};

// Nothing: the body has effects, assigns variables, or is too large. `frame` is that of the loop. Only `is_followed`
// allows computed inputs, computed keys and selections, which pay along one behavior alone.
[[nodiscard]] std::optional<LoopReads> FindLoopReads(const Compiled& compiled, const LoopBody& body, const Value* frame,
                                                     bool is_followed);

}  // namespace kelpie::eval
