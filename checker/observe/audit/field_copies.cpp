#include "checker/observe/audit/field_copies.h"

#include <algorithm>

namespace kelpie::observe {

namespace {

bool RecordHasField(const trace::Value& record, const trace::Value::Field& field) {
  const auto found = std::ranges::lower_bound(record.fields(), field.first, {}, &trace::Value::Field::first);
  return found != record.fields().end() && *found == field;
}

const std::string& NameOfLineField(const trace::Value::Field* field) { return field->first; }

}  // namespace

FieldCopies::FieldCopies(std::span<const Field> line) {
  for (const Field& field : line) {
    const std::vector<trace::Value>& elements = field.second.elements();
    if (!elements.empty() && !elements.front().fields().empty()) holders_.push_back(&field);
    const std::vector<Field>& inner = field.second.fields();
    if (inner.empty() || std::ranges::find(line, inner.front().first, &Field::first) == line.end()) continue;
    if (sorted_.empty()) {
      for (const Field& one : line) sorted_.push_back(&one);
      std::ranges::sort(sorted_, {}, NameOfLineField);
    }
    if (std::ranges::all_of(inner, [&](const Field& one) { return Find(one.first) != nullptr; }))
      holders_.push_back(&field);
  }
}

const FieldCopies::Field* FieldCopies::Find(const std::string& name) const {
  const auto found = std::ranges::lower_bound(sorted_, name, {}, NameOfLineField);
  return found != sorted_.end() && (*found)->first == name ? *found : nullptr;
}

const FieldCopies::Field* FieldCopies::HolderOf(const Field& field) const {
  const auto has_it = [&](const trace::Value& record) { return RecordHasField(record, field); };
  const auto found = std::ranges::find_if(holders_, [&](const Field* holder) {
    const trace::Value& value = holder->second;
    return value.elements().empty() ? has_it(value) : std::ranges::all_of(value.elements(), has_it);
  });
  return found != holders_.end() ? *found : nullptr;
}

bool FieldCopies::IsCopied(const Field& holder, const Field& inner) const {
  if (std::ranges::find(holders_, &holder) == holders_.end()) return false;
  const Field* const copy = Find(inner.first);
  return copy != nullptr && copy->second == inner.second;
}

}  // namespace kelpie::observe
