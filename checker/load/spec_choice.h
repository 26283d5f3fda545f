// Which specifications judge a trace.
//
//   SpecChoice choice = ChooseSpecs(path, header, {files, is_all}, mappings.SpecFiles(), sources);
//   if (choice.bad) ...
//
// Files that --spec names are taken as they are. Of a folder, and this is how one run is judged by all that there is to
// say about it: each specification that claims of the trace name, and each that extends one of the header's and has a
// model for traces (F.trace.cfg). The others are listed: they see no event, which is no pass. Without --spec: those
// that the header or the claims name, found beside the trace or among the shipped ones, and those of the mappings.
// --all-specs is as --spec with the trace's own folder and those of the shipped ones, but that a specification which
// the trace names has to be there.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/observe/pattern.h"
#include "tla/source/source.h"
#include "trace/order/merged_trace.h"
#include "trace/value/event.h"
#include "trace/value/result.h"

namespace kelpie::load {

struct WantedSpecs {
  std::vector<std::string> files;  // and folders, as given
  bool is_all = false;             // --all-specs
  trace::order::MergeOptions reading;
};

struct SpecChoice {
  std::vector<std::string> files;               // FILE.tla, or FILE.tla@INSTANCE for each instance that the trace has
  std::map<std::string, std::string> replaced;  // by the name of a wanted specification: the file in its place
  std::vector<std::string> unseen;  // names of specifications in the folders that see no event of the trace
  std::optional<observe::BadInput> bad;
  std::optional<trace::Error> trace_error;
};

// The file and the instance, which may be empty, of an element of SpecChoice::files.
[[nodiscard]] std::pair<std::string, std::string> SplitTarget(const std::string& target);

[[nodiscard]] SpecChoice ChooseSpecs(const std::string& trace_path, const trace::Header& header,
                                     const WantedSpecs& wanted, const std::vector<std::string>& mapped,
                                     tla::SourceMap& sources);

}  // namespace kelpie::load
