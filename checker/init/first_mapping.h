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
};

struct FirstMapping {
  struct Kind {
    std::string label;  // empty: lines without the field, or all lines if there is no such field
    std::uint64_t line_count = 0;
    std::string action;  // with its arguments; empty: the rule is a comment
    bool is_by_replay = false;
    std::vector<std::string> unread_fields;
  };
  struct Constant {
    std::string name;
    std::string value;  // empty: the user has to give one
    std::string reason;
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
  std::string warnings;  // of the log's reader, rendered

  // Whether the mapping has an active rule, and each constant a value.
  [[nodiscard]] bool CanRun() const;
};

// The error is the rendered message about bad input.
[[nodiscard]] tl::expected<FirstMapping, std::string> ProposeMapping(const InitOptions& options);

}  // namespace kelpie::init
