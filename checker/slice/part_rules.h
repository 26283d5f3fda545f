// The sorts of values. An operator may take a spread value only if it treats the parts of each id separately, so that
// cutting out one id's slice before the operator or after it gives the same result.
//
// `at` is the expression that a refusal quotes.
#pragma once

#include <string>
#include <vector>

#include "checker/slice/proof_state.h"

namespace kelpie::slice {

[[nodiscard]] Sort AllIds();
// `sort` as a set or a table that has `rest` for the other ids.
[[nodiscard]] Sort Collection(Sort sort, Shape shape, Term rest, bool is_batched);

class PartRules {
 public:
  explicit PartRules(ProofState& state) : state_(state) {}

  // Adds the dependencies of `other`, which must be about the same id or none.
  void Join(Sort& sort, const Sort& other, ExprId at);
  [[nodiscard]] Sort Joined(const Sort& a, const Sort& b, ExprId at);
  // A formula becomes a Boolean.
  [[nodiscard]] Sort AsValue(const Sort& sort, ExprId at);
  // For an operator that compares ids at most. The result is data.
  [[nodiscard]] Sort AsLocal(const Sort& sort, ExprId at);
  [[nodiscard]] Sort AsData(const Sort& sort, ExprId at);
  // For a value that meets values of another shape. It learns which values of the line are ids.
  Shape Fit(const Sort& value, const Shape& other, ExprId at);
  Shape Unify(const Sort& a, const Sort& b, ExprId at);
  // Whether an outsider owns `part`, so that the term of the collection holds for it.
  [[nodiscard]] bool IsInRest(const Sort& part, const Sort& collection);

  [[nodiscard]] Sort ListedSet(std::vector<Sort> items, ExprId at);
  // A record or a tuple; `names` are literals.
  [[nodiscard]] Sort Struct(const std::vector<std::string>& names, std::vector<Sort> items, ExprId at);
  [[nodiscard]] Sort Singleton(const Sort& index, const Sort& entry, ExprId at);
  [[nodiscard]] Sort Index(const Sort& function, const Sort& index, ExprId at);
  // [function EXCEPT ![index] = entry]; `old` is function[index].
  [[nodiscard]] Sort Replace(const Sort& function, const Sort& index, const Sort& old, const Sort& entry, ExprId at);
  // \cup, \cap, \, @@, (+) and (-).
  [[nodiscard]] Sort Combine(resolve::Builtin builtin, const Sort& a, const Sort& b, ExprId at);
  // One of the values, as `guards` decides.
  [[nodiscard]] Sort OneOf(const Sort& guards, const std::vector<Sort>& values, ExprId at);
  [[nodiscard]] Sort Domain(const Sort& function);
  [[nodiscard]] Sort BagOf(const Sort& set, ExprId at);
  // A set whose elements are computed from the parts of `source`. They must keep their owners, unless the set stands on
  // the left of \subseteq, which tests each element alone.
  [[nodiscard]] Sort Image(const Sort& source, const Shape& shape, Term rest, bool is_subset, ExprId at);
  [[nodiscard]] Sort Range(const Sort& function, bool is_subset, ExprId at);
  [[nodiscard]] Sort Restrict(const Sort& function, const Sort& set, ExprId at);
  // What a table has for the other ids, if its domain has `domain` for them and its entries are those of `table`.
  [[nodiscard]] Term RestOfTable(Term domain, Term table);

  // Sets that serve as types.
  [[nodiscard]] Sort PowerSet(const Sort& set);
  [[nodiscard]] Sort StructSet(const std::vector<std::string>& names, const std::vector<Sort>& sets, ExprId at);
  [[nodiscard]] Sort FunctionSet(const Sort& domain, const Sort& range, const std::string& domain_name, ExprId at);

 private:
  void LearnLineIds(const Sort& value, const Shape& wanted);
  // Before its elements are put together with those of another set, or taken apart.
  void RequireParts(const Sort& set, ExprId at);

  ProofState& state_;
};

// The literals 1 to `count`, and those of the fields of a record.
[[nodiscard]] std::vector<std::string> TupleNames(std::size_t count);
[[nodiscard]] std::string StringLiteral(const std::string& text);

}  // namespace kelpie::slice
