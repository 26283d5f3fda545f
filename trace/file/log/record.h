// One entry of a text file as a JSON object, whatever its notation. Private to this library.
//
//   Translation translation;
//   translation.fields.push_back({"who", "\"a\""});
//   translation.Finish(record);        // record.json is {"who":"a"}
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/file/log/field_list.h"
#include "trace/value/doubt.h"

namespace kelpie::trace::file {

struct Translation;

struct Record {
  enum class Form : std::uint8_t {
    kJson,   // `json` is a part of the file, and begins where `prefix` ends
    kEdn,    // a map, perhaps with pairs around it
    kMixed,  // a JSON object that was rewritten, perhaps with pairs around it
    kNamed,  // a row of a table, or a record of a log collector: no name is reserved
    kLogfmt,
    kText,  // {"text": line}, and the pairs key=value in the line
  };
  Form form = Form::kJson;
  bool has_pairs = false;  // of kText
  bool is_repaired = false;
  std::string_view json;
  std::string_view prefix;
  std::string_view text;                     // the line; empty if `json` has all of it
  const Translation* translation = nullptr;  // null if the record is read as it is written
};

// The storage of a record that is not JSON as it is written.
struct Translation {
  FieldList fields;
  FieldList originals;                 // the unconverted form of what `fields` has, which a mapping can read too
  std::vector<std::string> ambiguous;  // keys that have no single value
  std::vector<std::string> own_names;  // keys that never have a reserved meaning
  std::optional<DoubtKind> doubt;      // empty: all of the record was read
  std::string warning;
  std::string line;
  std::string json;

  void Clear() {
    fields.clear();
    originals.clear();
    ambiguous.clear();
    own_names.clear();
    doubt.reset();
  }
  void Finish(Record& record) {
    json = JoinFields(fields, ambiguous);
    record.json = json;
    record.translation = this;
  }
};

}  // namespace kelpie::trace::file
