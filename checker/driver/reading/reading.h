// One way to read a log: with the mapping and the options, it decides which events a check sees, and in which order.
//
//   Reading other = input.corrected_reading();
//   other.left_out = {"logs/error.log"};
//   TraceInput again(other, options);
//
// A reading is a value, and a TraceInput never changes the one that it was given. settle.h chooses it.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "checker/observe/mapping/line_choices.h"
#include "trace/file/log/step_lines.h"

namespace kelpie::driver {

class PipeCopy;   // input/pipe_copy.h
class SharedLog;  // log/log_lines.h

// Where the lines stand that a declared `clock_error` orders.
enum class Placement : std::uint8_t {
  kSorted,
  kInPlace,     // `time` moves no line, as a checkpoint needs it of a log that may still get late ones
  kAsReleased,  // sorted, with the lanes by which stored witnesses and checkpoints may name their events
};

struct Reading {
  std::string path;                           // a file, a folder or "-"
  std::vector<std::string> later_parts = {};  // `path` is then the oldest part of a rotated log
  std::vector<std::string> left_out = {};     // logs of the folder
  std::vector<std::string> constants = {};    // beside those of --constant
  // Null: the options and LogFields order the lines.
  std::shared_ptr<const trace::file::StampOrder> stamp_order = {};
  bool is_file_order = false;  // as under --order file
  // Every late line is a doubt unless LogFields states an order, and whoever chose the reading resolves that doubt.
  bool is_order_guessed = false;
  bool keeps_stamps = false;  // each line has its stamp or its `time`, also where that orders nothing
  bool is_plain_log = false;  // the lines are a log although there is no mapping, and no field name is reserved
  Placement placement = Placement::kSorted;
  observe::LineChoices line_choices = {};
  bool finds_ignored_lines = false;  // so their stamps make no step late, also where lines stay in their places
  // These two are what a restart corrects.
  trace::file::LateLines::Reach reach = trace::file::LateLines::Reach::kNone;
  trace::file::OwnFields own_fields = {};
  // What checks under other readings have parsed, which changes no result. Null: this is the first.
  std::shared_ptr<SharedLog> shared = {};
  std::size_t stamp_choice = 0;  // among the meanings of stamps such as 03/04/2026; 0 is the most plausible
  std::shared_ptr<const trace::file::ResentLines> resent_lines = {};  // not null: they are left out
  std::shared_ptr<const PipeCopy> copy_of_pipe = {};  // not null: it has the `path`, and lines get the name of the pipe
  bool shares_line_time = true;  // false: each log counts it by itself, as stored witnesses may need
};

}  // namespace kelpie::driver
