#include "checker/init/log/change_lists.h"

#include <algorithm>
#include <map>

#include "checker/init/proposal/names.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kGroupsMax = 100;

bool IsVariableName(const std::string& name, const resolve::ResolvedSpec& spec) {
  return std::ranges::any_of(spec.variables,
                             [&](const resolve::Variable& one) { return Similarity(name, one.name) == kSameName; });
}

// The entries of one list in all lines, and what their fields mean.
class Entries {
 public:
  Entries(const Column& list, const resolve::ResolvedSpec& spec) : list_(list), spec_(spec) {
    for (const auto& [line, value] : list.values) {
      for (const trace::Value& entry : value.elements()) entries_.push_back({entry, "", 0, true, line, line});
    }
    columns_ = ColumnsOf(entries_, FreshName(spec, "entry"));
    operation_ = Named({"op", "operation", "tag", "type", "kind", "action", "access"});
    keys_ = Named({"path", "indices", "indexes", "index", "keys", "key"});
    value_ = Named({"args", "arguments", "value", "val", "new", "newvalue"});
    old_ = Named({"old", "oldvalue", "previous", "before"});
    if (operation_ != nullptr && !IsCommonString(*operation_)) operation_ = nullptr;
    if (IsVariableName(list.name, spec)) return;
    std::size_t most = 0;
    for (const Column& column : columns_) {
      if (!IsCommonString(column) || &column == value_ || &column == old_ || &column == operation_) continue;
      const std::size_t count = std::ranges::count_if(
          column.DistinctScalars(), [&](const std::string& name) { return IsVariableName(name, spec); });
      if (count > most) variable_ = &column;
      most = std::max(most, count);
    }
  }

  // A variable that holds a sequence of records also gives an array of records, but these name no operation and keys.
  [[nodiscard]] bool AreChanges() const {
    if (variable_ != nullptr) return value_ != nullptr;
    return IsVariableName(list_.name, spec_) && operation_ != nullptr && keys_ != nullptr && value_ != nullptr &&
           keys_->HasOnly(trace::ValueKind::kSequence);
  }

  [[nodiscard]] std::vector<ChangeGroup> Groups() const {
    std::map<std::string, std::vector<std::size_t>> members;
    for (std::size_t i = 0; i < entries_.size(); ++i) {
      std::vector<std::string> tests;
      for (const Column* const column : {variable_, operation_}) {
        if (column != nullptr) tests.push_back(column->expression + " = " + LiteralOf(*column->At(i)).value_or("\"\""));
      }
      const std::string test = tests.empty() ? "TRUE" : trace::Joined(tests, " /\\ ");
      if (members.size() < kGroupsMax || members.contains(test)) members[test].push_back(i);
    }
    std::vector<ChangeGroup> groups;
    for (const auto& [test, entries] : members) {
      std::map<std::size_t, std::vector<std::size_t>> by_key_count;
      for (const std::size_t i : entries) by_key_count[KeyCount(i)].push_back(i);
      for (const auto& [count, alike] : by_key_count) {
        groups.push_back(GroupOf(test + KeyCountTest(count), alike));
        ChangeGroup old = groups.back();
        old.operation = "old";
        old.arguments = PartsOf(old_, false, alike);
        if (!old.arguments.empty() && groups.back().arguments.size() == 1) groups.push_back(std::move(old));
      }
    }
    return groups;
  }

 private:
  [[nodiscard]] const Column* Named(std::initializer_list<std::string_view> names) const {
    const auto found =
        std::ranges::find_if(columns_, [&](const Column& one) { return one.depth == 1 && IsOneOf(one.name, names); });
    return found == columns_.end() ? nullptr : &*found;
  }

  [[nodiscard]] bool IsCommonString(const Column& column) const {
    return column.values.size() == entries_.size() && column.HasOnly(trace::ValueKind::kString);
  }

  [[nodiscard]] bool HasKeyArrays() const { return keys_ != nullptr && keys_->HasOnly(trace::ValueKind::kSequence); }

  [[nodiscard]] std::size_t KeyCount(std::size_t entry) const {
    if (keys_ == nullptr || keys_->At(entry) == nullptr) return 0;
    return HasKeyArrays() ? keys_->At(entry)->elements().size() : 1;
  }

  [[nodiscard]] std::string KeyCountTest(std::size_t count) const {
    if (keys_ == nullptr) return "";
    const std::string length = "Len(" + keys_->expression + ") = " + std::to_string(count);
    if (HasKeyArrays() && keys_->values.size() == entries_.size()) return " /\\ " + length;
    std::string test = LiteralOf(keys_->path[0].key).value_or("") + " \\in DOMAIN " + keys_->path[0].parent;
    if (HasKeyArrays()) test += count == 0 ? " /\\ " + keys_->expression + " # <<>>" : " /\\ " + length;
    return count == 0 ? " /\\ ~(" + test + ")" : " /\\ " + test;
  }

  // The elements of the array if `is_array`, else the column itself. Only those that all the entries have.
  [[nodiscard]] std::vector<Column> PartsOf(const Column* whole, bool is_array,
                                            const std::vector<std::size_t>& entries) const {
    std::vector<Column> parts;
    for (const Column& column : columns_) {
      const bool is_element = whole != nullptr && column.position > 0 && column.path.back().parent == whole->expression;
      if (is_array ? !is_element : &column != whole) continue;
      if (Column part = column.Among(entries); part.values.size() == entries.size()) parts.push_back(std::move(part));
    }
    return parts;
  }

  [[nodiscard]] ChangeGroup GroupOf(const std::string& test, const std::vector<std::size_t>& entries) const {
    const std::string nth = FreshName(spec_, "nth");
    ChangeGroup group;
    group.variable = variable_ != nullptr ? variable_->At(entries[0])->text() : list_.name;
    if (operation_ != nullptr) group.operation = operation_->At(entries[0])->text();
    group.list = list_.Among({});
    group.binder = nth + " \\in DOMAIN " + list_.expression;
    group.entry = "LET " + FreshName(spec_, "entry") + " == " + list_.expression + "[" + nth + "] IN ";
    group.test = test;
    group.keys = PartsOf(keys_, HasKeyArrays(), entries);
    group.arguments = PartsOf(value_, value_->name.starts_with("arg"), entries);
    for (const std::size_t i : entries) {
      if (group.lines.empty() || group.lines.back() != entries_[i].first) group.lines.push_back(entries_[i].first);
    }
    return group;
  }

  const Column& list_;
  const resolve::ResolvedSpec& spec_;
  std::vector<Line> entries_;  // `first` is the index of the line that has the entry
  std::vector<Column> columns_;
  const Column* variable_ = nullptr;
  const Column* operation_ = nullptr;
  const Column* keys_ = nullptr;
  const Column* value_ = nullptr;
  const Column* old_ = nullptr;
};

bool IsListOfRecords(const Column& column) {
  const auto is_record = [](const trace::Value& value) { return value.kind() == trace::ValueKind::kRecord; };
  return column.HasOnly(trace::ValueKind::kSequence) && std::ranges::all_of(column.values, [&](const auto& entry) {
           return std::ranges::all_of(entry.second.elements(), is_record);
         });
}

}  // namespace

std::vector<ChangeList> FindChangeLists(const EnvelopeProposal& envelope, const resolve::ResolvedSpec& spec) {
  std::vector<ChangeList> lists;
  for (const Column& column : envelope.columns) {
    if (!IsListOfRecords(column) || (!lists.empty() && IsPartOf(column.expression, lists.back().list.expression)))
      continue;
    if (const Entries entries(column, spec); entries.AreChanges()) lists.push_back({column, entries.Groups()});
  }
  return lists;
}

}  // namespace kelpie::init
