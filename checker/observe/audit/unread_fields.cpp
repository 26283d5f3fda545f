#include "checker/observe/audit/unread_fields.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "checker/observe/audit/field_copies.h"

namespace kelpie::observe {

namespace {

bool IsFieldPartlyRead(const FieldNames& read, const std::string& name) {
  const auto inner = read.lower_bound(name + ".");
  return inner != read.end() && inner->starts_with(name + ".");
}

bool IsFieldReadAtAll(const FieldNames& read, const std::string& name) {
  return CoversField(read, name) || IsFieldPartlyRead(read, name);
}

template <typename IsNamesake>
bool HoldsNamesake(const trace::Value::Field& field, const IsNamesake& is_namesake) {
  const auto holds = [&](const trace::Value::Field& inner) { return HoldsNamesake(inner, is_namesake); };
  return is_namesake(field.first) || std::ranges::any_of(field.second.fields(), holds);
}

}  // namespace

std::uint64_t HashOfFieldName(const std::string& name) {
  std::uint64_t hash = 0;
  for (const char c : name) hash = eval::MixHash(hash, static_cast<unsigned char>(c));
  return hash;
}

std::uint64_t ShapeOfLine(const trace::Claim& claim) {
  std::uint64_t shape = 0;
  for (const auto& [name, value] : claim.args.named) shape += HashOfFieldName(name);
  return shape;
}

UnreadFields::UnreadFields(FieldNames read, std::map<std::string, std::string> namesakes)
    : read_(std::move(read)), namesakes_(std::move(namesakes)), nodes_(1) {}

const std::string* UnreadFields::NamesakeOf(std::string_view name) const {
  const auto found = namesakes_.find(PlainName(name.substr(name.rfind('.') + 1)));
  return found != namesakes_.end() ? &found->second : nullptr;
}

UnreadFields::Node* UnreadFields::Child(Node& parent, const std::string& key) {
  if (!parent.children) parent.children = std::make_unique<NameTable<Node*>>();
  if (Node* const* const known = parent.children->Find(key)) return *known;
  if (nodes_.size() > kFieldsMax && (nodes_.size() > 2 * kFieldsMax || NamesakeOf(key) == nullptr)) return nullptr;
  Node& child = nodes_.emplace_back();
  child.name = parent.name.empty() ? key : parent.name + "." + key;
  child.hash = HashOfFieldName(key);
  child.is_settled = CoversField(read_, child.name);
  parent.children->Add(key, &child);
  return &child;
}

std::uint64_t UnreadFields::NoteFields(Node& parent, std::span<const trace::Value::Field> fields, std::size_t depth) {
  std::uint64_t shape = 0;
  std::optional<FieldCopies> copies;
  // Of a value that a line has under two names, the copy counts if the mapping reads it, and otherwise the original.
  const auto note_in_line = [&](Node& node, const trace::Value::Field& field) {
    if (!copies) copies.emplace(fields);
    const trace::Value::Field* const holder = copies->HolderOf(field);
    if (holder != nullptr && !IsFieldPartlyRead(read_, field.first) &&
        (holder->second.kind() == trace::ValueKind::kRecord || CoversField(read_, holder->first)))
      return;
    const auto is_read_as_copy = [&](const trace::Value::Field& inner) {
      return copies->IsCopied(field, inner) && IsFieldReadAtAll(read_, inner.first);
    };
    if (std::ranges::none_of(field.second.fields(), is_read_as_copy)) return NoteValue(node, field.second, 1);
    for (const trace::Value::Field& inner : field.second.fields()) {
      if (!is_read_as_copy(inner)) NoteFields(node, {&inner, 1}, 1);
    }
  };
  for (const trace::Value::Field& field : fields) {
    Node* const child = Child(parent, field.first);
    shape += child != nullptr ? child->hash : HashOfFieldName(field.first);
    if (child == nullptr &&
        HoldsNamesake(field, [this](const std::string& key) { return NamesakeOf(key) != nullptr; })) {
      const std::string path = parent.name.empty() ? "" : parent.name + ".";
      if (!IsFieldReadAtAll(read_, path + field.first))
        found_.try_emplace(path + "*", Field{"*", std::string(place_.path), place_.line});
    }
    if (child == nullptr || child->is_settled) continue;
    if (depth == 0) {
      note_in_line(*child, field);
    } else {
      NoteValue(*child, field.second, depth + 1);
    }
  }
  return shape;
}

void UnreadFields::NoteValue(Node& node, const trace::Value& value, std::size_t depth) {
  if (value.is_unknown()) return;
  if (!node.children || value.kind() != trace::ValueKind::kRecord) {
    const std::string* const namesake = NamesakeOf(node.name);
    const bool is_partly_read = IsFieldPartlyRead(read_, node.name);
    const bool is_whole = value.kind() != trace::ValueKind::kRecord || depth == kDepthMax;
    if (is_partly_read ? is_whole : is_whole || namesake != nullptr) {
      node.is_settled = !is_partly_read;
      if (node.is_settled)
        found_.try_emplace(
            node.name, Field{namesake != nullptr ? *namesake : "", std::string(place_.path), place_.line, is_text_});
      return;
    }
  }
  NoteFields(node, value.fields(), depth);
}

std::uint64_t UnreadFields::Note(const trace::Event& event, const trace::Claim& claim, LinePlace place) {
  place_ = place;
  is_text_ = event.log && event.log->is_text;
  Node& line = nodes_.front();
  const auto note = [&](Node& parent, const std::string& key) {
    Node* const child = Child(parent, key);
    if (child != nullptr && !child->is_settled) NoteValue(*child, trace::Value::Bool(true), 1);
  };
  const auto note_variable = [&](const std::string& key, const trace::Location& location) {
    if (Node* const parent = Child(line, key)) note(*parent, location.variable);
  };
  for (const trace::Read& read : claim.reads) note_variable("reads", read.location);
  for (const trace::Update& update : claim.updates) note_variable("updates", update.location);
  if (!claim.args.positional.empty()) note(line, "args");
  if (!claim.steps.empty()) note(line, "steps");
  if (event.log) {
    for (const auto& [name, part] : event.log->parts) NoteFields(line, part.fields(), 0);
    // The fields of an operation are those of its call and its return.
    if (std::ranges::count(event.log->parts, "call", &trace::Value::Field::first) > 0) return ShapeOfLine(claim);
  }
  return NoteFields(line, claim.args.named, 0);
}

}  // namespace kelpie::observe
