// Where the ids lie in a value, as a type would describe it.
//
//   Shape::SetOf(Shape::Struct({"\"id", "\"n"}, {Shape::Id(), Shape()}))     // {[id |-> k, n |-> 3], ...}
//
// An element of a set and an entry of a table are the parts of a collection. The id in a part is its owner.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace kelpie::slice {

struct Shape {
  enum class Kind : std::uint8_t {
    kNone,    // no value is known to have this shape yet
    kBlank,   // a literal without parts, such as {}, <<>>, 0 or a model value
    kData,    // any value without an id
    kId,      //
    kSet,     // of parts[0]
    kTable,   // a function from parts[0], which has an id, to parts[1]
    kStruct,  // a record, a tuple, or a function whose domain has no id
    kMixed,   // an id in some values, and something else at the same place in others
  };

  Kind kind = Kind::kData;
  bool has_owner = false;  // every value is an id, or a kStruct with a field that has an owner
  // Of a kStruct, by part: the literal that selects it. An empty name stands for all other indices.
  std::vector<std::string> names = {};
  std::vector<Shape> parts = {};
  std::string domain = {};  // a name for the domain that all values have; empty if there is none

  static constexpr const char* kAllIds = "all ids";  // a `domain`

  [[nodiscard]] static Shape None() { return {.kind = Kind::kNone, .has_owner = true}; }
  [[nodiscard]] static Shape Blank() { return {.kind = Kind::kBlank}; }
  [[nodiscard]] static Shape Id() { return {.kind = Kind::kId, .has_owner = true}; }
  [[nodiscard]] static Shape SetOf(Shape element);
  // A kTable or a kStruct, as the key requires.
  [[nodiscard]] static Shape Function(Shape key, Shape entry, std::string domain = "");
  [[nodiscard]] static Shape Struct(std::vector<std::string> names, std::vector<Shape> parts);

  [[nodiscard]] bool Contains(Kind wanted) const;
  [[nodiscard]] bool has_id() const { return Contains(Kind::kId); }
  [[nodiscard]] bool is_owned() const { return has_owner && has_id(); }
  [[nodiscard]] bool is_collection() const { return (kind == Kind::kSet || kind == Kind::kTable) && has_id(); }
  [[nodiscard]] bool is_blank() const { return kind == Kind::kNone || kind == Kind::kBlank; }
  // Whether each id lies in a part that has an owner, so that the value can be cut into one slice for each id.
  [[nodiscard]] bool IsSliceable() const;

  // Of a set, or of the domain of a function.
  [[nodiscard]] Shape Element() const;
  // Of a function. An empty name is an index that is no literal.
  [[nodiscard]] Shape Entry(const std::string& name = "") const;
  [[nodiscard]] Shape WithEntry(const std::string& name, const Shape& entry) const;
  // Parts that lie deeper become kData, or kMixed if they have an id.
  [[nodiscard]] Shape Clipped(std::size_t depth) const;

  friend bool operator==(const Shape&, const Shape&) = default;
};

// The least shape that has the values of both.
[[nodiscard]] Shape Merge(const Shape& a, const Shape& b);

}  // namespace kelpie::slice
