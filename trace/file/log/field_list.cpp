#include "trace/file/log/field_list.h"

#include <algorithm>
#include <span>
#include <utility>

#include "trace/file/json_write.h"

namespace kelpie::trace::file {

namespace {

using Occurrences = std::span<const LogField*>;

void AppendMember(std::string_view key, std::string_view json, std::string& out) {
  if (out.size() > 1) out += ',';
  AppendJsonString(key, out);
  out.append(1, ':').append(json);
}

void AppendOccurrences(Occurrences all, std::vector<std::string>& ambiguous, std::string& out) {
  using Rank = LogField::Rank;
  if (all.size() == 1 && all[0]->rank != Rank::kDamaged) return AppendMember(all[0]->key, all[0]->json, out);
  const LogField& best = **std::ranges::max_element(all, {}, &LogField::rank);
  bool is_repeated = false;
  bool has_value = best.rank != Rank::kDamaged;
  for (const LogField* field : all) {
    if (field->json == best.json) continue;
    is_repeated = is_repeated || field->rank != Rank::kCopy;
    has_value = has_value && field->rank != best.rank;
  }
  if (has_value) AppendMember(best.key, best.json, out);
  if (best.rank == Rank::kCopy || (has_value && !is_repeated)) return;
  if (!has_value) ambiguous.push_back(best.key);
  std::size_t number = 0;
  for (const LogField* field : all) {
    if (field->rank != Rank::kCopy) AppendMember(field->key + "#" + std::to_string(++number), field->json, out);
  }
}

}  // namespace

std::string JoinFields(const FieldList& fields, std::vector<std::string>& ambiguous) {
  std::vector<const LogField*> by_key;
  by_key.reserve(fields.size());
  for (const LogField& field : fields) by_key.push_back(&field);
  std::ranges::sort(by_key, [](const LogField* a, const LogField* b) {
    const int order = a->key.compare(b->key);
    return order != 0 ? order < 0 : a < b;
  });
  std::vector<Occurrences> at_first(fields.size());
  for (auto begin = by_key.begin(); begin != by_key.end();) {
    const auto end = std::find_if(begin, by_key.end(), [&](const LogField* one) { return one->key != (*begin)->key; });
    at_first[static_cast<std::size_t>(*begin - fields.data())] = {begin, end};
    begin = end;
  }
  std::string json = "{";
  json.reserve(32 * fields.size());
  for (const Occurrences all : at_first) {
    if (!all.empty()) AppendOccurrences(all, ambiguous, json);
  }
  json += '}';
  return json;
}

const LogField* FindField(const FieldList& fields, std::string_view key) {
  const auto found = std::ranges::find(fields, key, &LogField::key);
  return found == fields.end() ? nullptr : &*found;
}

}  // namespace kelpie::trace::file
