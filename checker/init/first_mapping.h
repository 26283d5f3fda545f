// Proposes a first mapping from a specification and a log.
//
//   const auto mapping = ProposeMapping({.spec = "Lock.tla", .log = "app.log", .module = "LockMap"});
//   if (mapping) std::cout << mapping->module_text;
#pragma once

#include <cstdint>
#include <string>
#include <tl/expected.hpp>
#include <vector>

namespace kelpie::init {

struct InitOptions {
  std::string spec;                       // --spec
  std::string log;                        // a file or a folder
  std::string module;                     // the name of the mapping
  std::string config = {};                // --config; empty: the model file that `check` would take, if there is one
  std::vector<std::string> library = {};  // --library
  std::uint64_t lines_max = 20'000;       // --max-lines
  std::string kind = {};                  // --kind: the field that gives the kind of a line; empty: init chooses
};

struct FirstMapping {
  struct Kind {
    std::string label;  // empty: lines without the field, or all lines if there is no such field
    std::uint64_t line_count = 0;
    std::string action;  // with its arguments; empty: the rule is a comment
    bool is_by_replay = false;
    std::vector<std::string> unread_fields;
    std::vector<std::string> bindings = {};  // the comparisons of fields with the state or with parts of arguments
  };
  struct Constant {
    std::string name;
    std::string value;  // empty: the user has to give one
    std::string reason;
  };

  // A binding that the log contradicts.
  struct Refuted {
    std::string binding;
    std::uint64_t held_count = 0;  // lines on which it held
    std::uint64_t line_count = 0;  // lines that have its field
    std::string place;             // FILE:LINE of the first failure
    std::string reason;            // may be empty
    bool is_suspect = false;       // it held long enough that the line may show a bug
    bool is_kept = false;          // it is a conjunct all the same; otherwise it is a comment
  };
  enum class Verdict : std::uint8_t { kNotRun, kConforms, kViolates, kInconclusive, kError };
  // The check of the lines that were read, through the mapping.
  struct Replay {
    Verdict verdict = Verdict::kNotRun;
    std::uint64_t explained_count = 0;  // lines, the ignored ones too
    std::uint64_t ignored_count = 0;    // lines that no rule takes
    std::string place;                  // of the line at which it ended; may be empty
    std::string reason;                 // may be empty
  };
  // Checks of the log with one value changed.
  struct Edits {
    std::uint64_t count = 0;
    std::uint64_t noticed_count = 0;
    std::vector<std::string> unnoticed_fields;  // in which no edit was noticed
  };

  std::string module_text;
  std::string model_text;  // empty: the model file of the specification serves
  std::uint64_t lines_read = 0;
  bool is_log_read_whole = true;
  std::string kind_field;  // empty: none was found
  std::string order;       // one sentence on LogFields
  std::vector<Kind> kinds;
  std::vector<Constant> constants;
  std::vector<std::string> unpaired_actions;
  std::string warnings;            // of the log's reader, rendered
  std::vector<std::string> notes;  // a sentence for each repair of the model file or the draft
  std::vector<Refuted> refuted;
  Replay replay;
  Edits edits;

  // Whether the mapping has an active rule, each constant has a value, and the replay met no error.
  [[nodiscard]] bool CanRun() const;
};

// Tries its drafts in a temporary folder. The error is the rendered message about bad input.
[[nodiscard]] tl::expected<FirstMapping, std::string> ProposeMapping(const InitOptions& options);

}  // namespace kelpie::init
