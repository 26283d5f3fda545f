#include "checker/driver/log/mixed_fields.h"

#include <algorithm>

#include "checker/refine/verdict.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::driver {

namespace {

bool IsLoggedInteger(const trace::Value& value) {
  return value.kind() == trace::ValueKind::kInt || value.kind() == trace::ValueKind::kBigInt;
}

bool IsIdToken(const std::string& text) {
  return std::ranges::all_of(text, trace::IsLetterOrDigit) && std::ranges::any_of(text, trace::IsDigit);
}

std::string PathOfPart(const std::string& path, const std::string& name) { return path + "." + name; }

}  // namespace

void MixedFields::Add(const std::string& path, const trace::Value& value, const std::string& file, std::uint64_t line) {
  constexpr std::size_t kFieldsMax = 1'000;
  constexpr std::size_t kShownBytesMax = 80;
  for (const auto& [name, part] : value.fields()) Add(PathOfPart(path, name), part, file, line);
  const bool is_integer = IsLoggedInteger(value);
  if (!is_integer && value.kind() != trace::ValueKind::kString) return;
  if (fields_.size() == kFieldsMax && !fields_.contains(path)) return;
  Census& census = fields_[path];
  MixedField::Lines& lines = is_integer ? census.field.integers : census.field.texts;
  if (lines.count++ == 0) {
    lines = {
        1,
        is_integer ? refine::ScalarText(value) : trace::QuotedString(trace::Utf8Prefix(value.text(), kShownBytesMax)),
        file, line};
  }
  if (is_integer) {
    const std::string digits = refine::ScalarText(value);
    census.digits_max = std::max(census.digits_max, digits.size());
    census.has_negative = census.has_negative || digits.starts_with('-');
  } else if (!value.is_whole_float() && IsIdToken(value.text())) {
    census.token_sizes.insert(value.text().size());
  }
}

std::vector<MixedField> MixedFields::Found() const {
  constexpr std::size_t kIdDigitsMin = 4;
  std::vector<MixedField> found;
  for (const auto& [path, census] : fields_) {
    if (census.field.integers.count == 0 || census.field.texts.count == 0) continue;
    MixedField& field = found.emplace_back(census.field);
    field.path = path;
    field.is_id =
        !census.has_negative && census.digits_max >= kIdDigitsMin && census.token_sizes.contains(census.digits_max);
  }
  return found;
}

void DigitsToText(const std::set<std::string>& paths, const std::string& path, trace::Value& value) {
  if (IsLoggedInteger(value) && paths.contains(path)) value = trace::Value::String(refine::ScalarText(value));
  if (value.kind() != trace::ValueKind::kRecord) return;
  for (auto& [name, part] : value.AssignFields()) DigitsToText(paths, PathOfPart(path, name), part);
}

}  // namespace kelpie::driver
