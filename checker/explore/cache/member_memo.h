// Of `v \in [S -> T]` and `v \subseteq S`, where S and T are the same in every state: what was found to be in them.
//
//   std::optional<MemberMemo> memo = MemberMemo::Of(program, invariant);
//   if (!memo->Knows(value)) { ... evaluate; if it holds: memo->Accept(value); }
//
// That types are right is most of what many specifications check. A new value of a variable is put together of parts
// that other values had: such parts were looked at, and are known by their objects.
// Requires: values of one StateStore, whose equal parts are one object, and which outlive this. Memory: at most
// kPartsMax parts. Cost: O(parts) looks at a table. Threads: one.
#pragma once

#include <cstdint>
#include <optional>
#include <unordered_set>

#include "checker/program/program.h"
#include "checker/value/value.h"

namespace kelpie::explore {

class MemberMemo {
 public:
  // Nothing: the predicate is not of this form.
  [[nodiscard]] static std::optional<MemberMemo> Of(const program::Program& program, resolve::ExprId predicate);

  [[nodiscard]] std::uint32_t slot() const { return slot_; }
  // True: it is known to hold of this value of the variable.
  [[nodiscard]] bool Knows(const eval::Value& value) const;
  void Accept(const eval::Value& value);

 private:
  enum class Form : std::uint8_t { kFunctions, kSubset };
  static constexpr std::size_t kPartsMax = std::size_t{1} << 16;  // then all are forgotten
  struct Part {
    std::uint64_t identity = 0;
    std::uint32_t role = 0;  // kind of an element or value; kDomain and kLength tell DOMAINs
    friend bool operator==(const Part&, const Part&) = default;
  };
  struct HashOfPart {
    std::size_t operator()(const Part& part) const { return (part.identity + part.role) * 0x9e3779b97f4a7c15ULL >> 7; }
  };

  MemberMemo(Form form, std::uint32_t slot) : form_(form), slot_(slot) {}
  template <typename Visit>
  [[nodiscard]] bool AllParts(const eval::Value& value, const Visit& visit) const;

  Form form_;
  std::uint32_t slot_;
  std::unordered_set<Part, HashOfPart> parts_;
};

}  // namespace kelpie::explore
