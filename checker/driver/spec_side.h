// One specification's side of a pass over a trace: what judges its events, and what comes of it.
//
//   SpecSide side = input.LoadSide("specs/Stock.tla");
//   while (!side.is_over()) side.Feed(event, where);
//
// A side without a checker has its result already: the specification, its model or its mapping cannot be used.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "checker/driver/checkpoint_file.h"
#include "checker/driver/input/event_mapper.h"
#include "checker/driver/settings.h"
#include "checker/load/mapping_loading.h"
#include "checker/load/spec_loading.h"
#include "checker/observe/mapping.h"
#include "checker/refine/checker.h"
#include "checker/report/results.h"

namespace kelpie::driver {

class SearchHistory;  // input/search_history.h
class SharedLog;      // log/log_lines.h

struct SpecSide {
  load::LoadedSpec loaded;
  eval::ConstantValues constants;
  SearchSettings search;  // with what the mapping adds to the options
  std::unique_ptr<refine::Checker> checker;
  std::unique_ptr<observe::Mapping> mapping;  // null: events are read by name
  std::unique_ptr<EventMapper> mapper;        // of `mapping`
  std::optional<eval::EvalError> mapping_error;
  refine::EventReference erred_at;
  report::CheckCase c;
  // Of a search over orders. Null: the checker has the repairs of the result.
  std::function<void(refine::CheckResult&)> add_repairs;
  std::set<std::string> unchecked_assumptions = {};  // the places of those of instantiated modules
  // Points to `mapper` and owns nothing. Weak pointers to it expire with the side.
  std::shared_ptr<EventMapper> mapper_handle = {};

  // `target`: as in load::SpecChoice::files.
  [[nodiscard]] static SpecSide Load(const std::string& target, const std::string& trace_path,
                                     const trace::Header& header, const CheckOptions& options,
                                     const load::MappingFiles& mappings, tla::SourceMap& sources,
                                     bool is_one_of_several, SharedLog* shared = nullptr,
                                     SearchHistory* history = nullptr,
                                     const std::vector<std::string>& later_parts = {});

  [[nodiscard]] bool is_judged() const { return !checker || checker->is_final() || mapping_error; }
  [[nodiscard]] bool is_over() const { return !checker || !checker->wants_more() || mapping_error; }
  void Feed(const trace::Event& event, const refine::EventReference& where);
  void Fail(observe::BadInput bad);
  // Tells what the mapping did: one that is wrong is told apart from a violation. True: there is nothing more to say.
  // `is_read_whole`: the trace, as far as the verdict needs it. False without a mapping.
  bool CloseMapping(bool is_read_whole);
  // Tells which parts of the model file a check of a trace does not use.
  void ListIgnored();
  // What its verdict hangs on besides the trace, as a checkpoint compares it. Reads the files again.
  [[nodiscard]] CheckedBy JudgedBy(const trace::Header& header, const load::MappingFiles& mappings) const;

 private:
  void StartChecker(const trace::Header& header, const CheckOptions& options, const load::MappingFiles& mappings,
                    tla::SourceMap& sources);
};

}  // namespace kelpie::driver
