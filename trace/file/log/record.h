// One entry of a text file as JSON or as a list of fields, whatever its notation. Private to this library.
//
//   Translation translation;
//   translation.fields.push_back(TextField("who", "a"));
//   translation.Finish(record);        // translation.values() has who: "a"
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "trace/file/log/field_list.h"
#include "trace/file/log/inner_lines.h"
#include "trace/value/doubt.h"

namespace kelpie::trace::file {

struct Translation;

// The process and the logger of a record of OpenTelemetry, as hashes.
struct RecordSource {
  std::size_t resource = 0;
  std::size_t scope = 0;
};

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
  RecordSource source;
  bool has_values = false;  // Translation::values() has the fields, and there is no `json`
};

// The storage of a record that is not JSON as it is written.
struct Translation {
  FieldList fields;
  FieldList originals;                 // the unconverted form of what `fields` has, which a mapping can read too
  std::vector<std::string> ambiguous;  // keys that have no single value
  std::vector<std::string> own_names;  // keys that never have a reserved meaning
  std::optional<DoubtKind> doubt;      // empty: all of the record was read
  std::string warning;
  InnerLines::Cause inner_cause = InnerLines::Cause::kLineEnds;
  std::optional<TimeTie> tie;
  Continuation continuation;
  bool is_continued = false;  // an indented line follows, so a quote may stay open
  bool has_carriage_return = false;
  std::string line;
  std::string line_without_trace;
  std::string json;                 // of an EDN map
  std::optional<FieldList> chosen;  // after Finish: ChooseValues(fields)
  std::vector<Value> inner_lines;   // the record of each inner line

  void Clear() {
    fields.clear();
    originals.clear();
    ambiguous.clear();
    own_names.clear();
    doubt.reset();
    inner_lines.clear();
    tie.reset();
    continuation = {};
    is_continued = has_carriage_return = false;
  }
  void Warn(DoubtKind kind, std::string message) {
    doubt = kind;
    warning = std::move(message);
  }
  // Leaves out a line whose values cannot be read.
  void AddInnerLine(const FieldList& line_fields, int depth_max) {
    std::vector<std::string> unused;
    if (std::optional<Value> inner = RecordOfFields(line_fields, depth_max, unused))
      inner_lines.push_back(std::move(*inner));
  }
  void Finish(Record& record) {
    chosen = ChooseValues(fields, ambiguous);
    record.has_values = true;
    record.json = {};
    record.translation = this;
  }
  // After Finish: the fields, each key once.
  [[nodiscard]] const FieldList& values() const { return chosen ? *chosen : fields; }
};

}  // namespace kelpie::trace::file
