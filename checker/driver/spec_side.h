// One specification's side of a pass over a trace: what judges its events, and what comes of it.
//
//   SpecSide side = SpecSide::Load("specs/Stock.tla", "run", header, options, mappings, sources);
//   while (!side.is_over()) side.Feed(event, where);
//
// A side without a checker has its result already: the specification, its model or its mapping cannot be used.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "checker/driver/trace_check.h"
#include "checker/load/mapping_loading.h"
#include "checker/load/spec_loading.h"
#include "checker/observe/mapping.h"
#include "checker/refine/checker.h"
#include "checker/report/results.h"

namespace kelpie::driver {

struct SpecSide {
  load::LoadedSpec loaded;
  refine::Budget budget;
  std::unique_ptr<refine::Checker> checker;
  std::unique_ptr<observe::Mapping> mapping;  // null: events are read by name
  std::optional<eval::EvalError> mapping_error;
  refine::EventReference erred_at;
  report::CheckCase c;

  [[nodiscard]] static SpecSide Load(const std::string& file, const std::string& trace_path,
                                     const trace::Header& header, const CheckOptions& options,
                                     const load::MappingFiles& mappings, tla::SourceMap& sources);

  [[nodiscard]] bool is_judged() const { return !checker || checker->is_final() || mapping_error; }
  [[nodiscard]] bool is_over() const { return !checker || !checker->wants_more() || mapping_error; }
  void Feed(const trace::Event& event, const refine::EventReference& where);
  // Translates by the mapping, and refuses what would make a rule's reading of the line wrong. Requires: a mapping.
  [[nodiscard]] eval::Result<observe::SaidEvent> Translate(const trace::Event& event,
                                                           const refine::EventReference* where = nullptr);
  // Warns if a rule would have taken a line that its `kind` kept from the mapping.
  void WarnOfWithheld();
  void Fail(observe::BadInput bad);
  // Tells what the mapping did: one that is wrong is told apart from a violation. True: there is nothing more to say.
  // `is_read_whole`: the trace, as far as the verdict needs it.
  bool CloseMapping(bool is_read_whole, const tla::SourceMap& sources);
  // Tells which parts of the model file a check of a trace does not use.
  void ListIgnored();
  // What its verdict hangs on besides the trace, as a checkpoint compares it. Reads the files again.
  [[nodiscard]] CheckedBy JudgedBy(const trace::Header& header, const load::MappingFiles& mappings) const;

 private:
  void StartChecker(const trace::Header& header, const CheckOptions& options, const load::MappingFiles& mappings,
                    tla::SourceMap& sources);
  // Whether a rule would take the event. The mapping does not count it.
  [[nodiscard]] bool WouldTake(const trace::Event& event, observe::LinePlace place);
  // The first field that differs between call and return, and without which no rule takes the operation.
  [[nodiscard]] std::optional<std::string> FindReadDifference(const trace::Event& operation, observe::LinePlace place);

  std::function<std::unique_ptr<observe::Mapping>()> bind_;
  std::unique_ptr<observe::Mapping> trial_mapping_;  // bound when it is first needed
  std::optional<trace::file::ReadWarning> withheld_;
};

}  // namespace kelpie::driver
