#include "checker/slice/shape.h"

#include <algorithm>
#include <set>
#include <utility>

namespace kelpie::slice {

namespace {

using ShapeKind = Shape::Kind;

Shape Flattened(const Shape& shape) {
  return {.kind = shape.has_id() || shape.Contains(ShapeKind::kMixed) ? ShapeKind::kMixed : ShapeKind::kData};
}

// An empty name asks for the part that stands for all other indices.
Shape NamedPart(const Shape& shape, const std::string& name) {
  auto found = std::ranges::find(shape.names, name);
  if (found == shape.names.end()) found = std::ranges::find(shape.names, "");
  if (found == shape.names.end()) return Shape::None();
  return shape.parts[static_cast<std::size_t>(found - shape.names.begin())];
}

}  // namespace

Shape Shape::SetOf(Shape element) { return {.kind = Kind::kSet, .parts = {std::move(element)}}; }

Shape Shape::Function(Shape key, Shape entry, std::string domain) {
  if (key.kind == Kind::kNone) return key;
  if (key.has_id())
    return {.kind = Kind::kTable, .parts = {std::move(key), std::move(entry)}, .domain = std::move(domain)};
  return {.kind = Kind::kStruct, .names = {""}, .parts = {std::move(entry)}, .domain = std::move(domain)};
}

Shape Shape::Struct(std::vector<std::string> names, std::vector<Shape> parts) {
  if (parts.empty()) return Blank();
  std::string domain;
  for (const std::string& name : std::set(names.begin(), names.end())) domain += name + ",";
  const bool has_owner = std::ranges::any_of(parts, &Shape::has_owner);
  return {Kind::kStruct, has_owner, std::move(names), std::move(parts), std::move(domain)};
}

bool Shape::Contains(Kind wanted) const {
  return kind == wanted || std::ranges::any_of(parts, [&](const Shape& part) { return part.Contains(wanted); });
}

bool Shape::IsSliceable() const {
  if (kind == Kind::kStruct) return std::ranges::all_of(parts, &Shape::IsSliceable);
  return is_collection() ? parts.front().has_owner : !has_id();
}

Shape Shape::Element() const {
  if (kind == Kind::kSet || kind == Kind::kTable) return parts.front();
  return is_blank() ? None() : Shape();
}

Shape Shape::Entry(const std::string& name) const {
  if (kind == Kind::kTable) return parts.back();
  if (kind != Kind::kStruct) return is_blank() ? None() : Flattened(*this);
  if (!name.empty()) return NamedPart(*this, name);
  Shape any = None();
  for (const Shape& part : parts) any = Merge(any, part);
  return any;
}

Shape Shape::WithEntry(const std::string& name, const Shape& entry) const {
  if (is_blank()) return *this;
  if (kind != Kind::kTable && kind != Kind::kStruct) return Merge(Flattened(*this), entry);
  Shape changed = *this;
  changed.has_owner = has_owner && (entry.has_owner || !Entry(name).has_id());
  if (kind == Kind::kTable) {
    changed.parts.back() = Merge(parts.back(), entry);
    return changed;
  }
  const bool is_named = !name.empty() && std::ranges::count(names, name) > 0;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (name.empty() || names[i] == (is_named ? name : "")) changed.parts[i] = Merge(parts[i], entry);
  }
  return changed;
}

Shape Shape::Clipped(std::size_t depth) const {
  if (depth == 0 && !parts.empty()) return Flattened(*this);
  Shape clipped = *this;
  for (Shape& part : clipped.parts) part = part.Clipped(depth - 1);
  return clipped;
}

Shape Merge(const Shape& a, const Shape& b) {
  if (a.kind == ShapeKind::kNone || b.kind == ShapeKind::kNone) return a.kind == ShapeKind::kNone ? b : a;
  const Shape& fuller = a.kind == ShapeKind::kBlank ? b : a;
  const Shape& other = a.kind == ShapeKind::kBlank ? a : b;
  const bool is_alike = a.kind == b.kind || (other.kind == ShapeKind::kBlank && fuller.kind != ShapeKind::kId);
  if (!is_alike) return Flattened({.parts = {a, b}});
  Shape both = fuller;
  both.has_owner = a.has_owner && b.has_owner;
  if (a.domain != b.domain) both.domain.clear();
  if (a.kind != b.kind) return both;
  for (const std::string& name : b.names) {
    if (std::ranges::count(both.names, name) == 0) both.names.push_back(name);
  }
  both.parts.resize(std::max(both.parts.size(), both.names.size()));
  for (std::size_t i = 0; i < both.parts.size(); ++i) {
    both.parts[i] = both.names.empty() ? Merge(a.parts[i], b.parts[i])
                                       : Merge(NamedPart(a, both.names[i]), NamedPart(b, both.names[i]));
  }
  return both;
}

}  // namespace kelpie::slice
