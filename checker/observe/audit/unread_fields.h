// The fields of the checked lines that a mapping does not read.
//
//   UnreadFields unread(read, spec_names);
//   unread.Note(event, claim, place);                      // for each line that a rule takes
//   for (const auto& [name, field] : unread.found()) ...
//
// A record is listed by its fields, unless it is named like a variable or a parameter. A null is no value.
// Cost of a line: one look-up for each of its fields that is not inside a field that is read.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <span>
#include <string>

#include "checker/observe/audit/field_reads.h"
#include "checker/observe/mapping/line_variables.h"
#include "checker/observe/name_table.h"

namespace kelpie::observe {

[[nodiscard]] std::uint64_t HashOfFieldName(const std::string& name);
// Equal for lines that have the same names of fields.
[[nodiscard]] std::uint64_t ShapeOfLine(const trace::Claim& claim);

class UnreadFields {
 public:
  static constexpr std::size_t kFieldsMax = 1'000;  // further ones are listed only if they have a namesake
  static constexpr std::size_t kDepthMax = 4;       // a record that lies deeper is listed as a whole

  struct Field {
    std::string namesake;  // "the variable level"; empty if there is none
    std::string file;      // of its first line
    std::uint64_t line = 0;
    bool is_of_text = false;  // it is a pair in a line of text
  };
  using Found = std::map<std::string, Field>;

  // `namesakes`: by PlainName.
  UnreadFields(FieldNames read, std::map<std::string, std::string> namesakes);

  // Returns ShapeOfLine(claim).
  std::uint64_t Note(const trace::Event& event, const trace::Claim& claim, LinePlace place);
  [[nodiscard]] Found& found() { return found_; }

 private:
  struct Node {
    std::string name;  // with those of the records around it
    std::uint64_t hash = 0;
    bool is_settled = false;  // it is read, or listed
    std::unique_ptr<NameTable<Node*>> children = {};
  };

  std::uint64_t NoteFields(Node& parent, std::span<const trace::Value::Field> fields, std::size_t depth);
  // Null: there are too many nodes.
  Node* Child(Node& parent, const std::string& key);
  void NoteValue(Node& node, const trace::Value& value, std::size_t depth);
  [[nodiscard]] const std::string* NamesakeOf(std::string_view name) const;

  FieldNames read_;
  std::map<std::string, std::string> namesakes_;
  std::deque<Node> nodes_;  // the first is the line
  Found found_;
  LinePlace place_;
  bool is_text_ = false;
};

}  // namespace kelpie::observe
