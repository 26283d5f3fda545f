#include "checker/cli/trace_list.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <atomic>
#include <charconv>
#include <mutex>
#include <optional>
#include <ostream>
#include <utility>

#include "checker/os/worker_pool.h"
#include "checker/value/symbol.h"

namespace kelpie::cli {

namespace {

// "2/8" -> 2 and 8.
bool ReadShard(const std::string& text, std::size_t& which, std::size_t& count) {
  const char* const end = text.data() + text.size();
  const auto [slash, first_error] = std::from_chars(text.data(), end, which);
  if (first_error != std::errc() || slash == end || *slash != '/') return false;
  const auto [last, error] = std::from_chars(slash + 1, end, count);
  return error == std::errc() && last == end && which >= 1 && which <= count;
}

}  // namespace

TraceList::TraceList(CLI::App& app, driver::CheckOptions& options) : options_(options) {
  app.add_option("TRACE", traces_, "a trace file, a directory of per-node files, or - for standard input")->required();
  app.add_option("--jobs", jobs_, "traces to check at a time; the result is the same")
      ->check(CLI::Range(1, 1024))
      ->capture_default_str();
  app.add_option("--shard", shard_,
                 "I/N: every N-th trace alone, beginning with the I-th, so that N machines share them")
      ->type_name("I/N");
  app.add_flag(
      "--follow", is_followed_,
      "the trace is still written: wait for more, and end with its last `end` event, with a violation, or with "
      "SIGINT and the verdict so far");
  auto* const file = app.add_option("--checkpoint", options.checkpoint.file,
                                    "write there now and then how far the check is, and at SIGINT, which ends it")
                         ->type_name("FILE");
  app.add_option("--checkpoint-every", options.checkpoint.seconds, "seconds between two checkpoints, at least")
      ->needs(file)
      ->check(CLI::NonNegativeNumber)
      ->capture_default_str();
  app.add_option("--resume", options.checkpoint.resume,
                 "go on from a checkpoint: of the same trace, which may have grown, specifications and options")
      ->type_name("FILE");
}

bool TraceList::Finish(std::ostream& err) {
  if (is_followed_ && traces_.size() != 1) {
    err << "--follow: one trace at a time; each of several needs a call of its own\n";
    return false;
  }
  if (options_.checkpoint.is_wanted() && traces_.size() != 1) {
    err << "--checkpoint and --resume: one trace at a time\n";
    return false;
  }
  if (is_followed_) options_.following = std::make_shared<driver::Following>();
  if (shard_.empty()) return true;
  std::size_t which = 0;
  std::size_t count = 0;
  if (!ReadShard(shard_, which, count)) {
    err << "--shard " << shard_ << ": expected I/N, where I is a number from 1 to N\n";
    return false;
  }
  std::vector<std::string> mine;
  for (std::size_t i = which - 1; i < traces_.size(); i += count) mine.push_back(traces_[i]);
  if (mine.empty()) {
    err << "--shard " << shard_ << ": there is none of the " << traces_.size()
        << " traces in it, and nothing checked is no pass; use at most " << traces_.size() << " shards\n";
    return false;
  }
  traces_ = std::move(mine);
  return true;
}

std::vector<report::CheckCase> TraceList::Check(const std::function<std::string(const std::string&)>& command_of) {
  const std::size_t count = traces_.size();
  std::vector<std::vector<report::CheckCase>> by_trace(count);
  for (std::size_t i = 0; i < count; ++i) sources_.push_back(std::make_unique<tla::SourceMap>());
  std::mutex loading;
  std::atomic<std::size_t> next = 0;
  const auto work = [&](std::size_t) {
    for (std::size_t i = next++; i < count; i = next++) {
      driver::CheckOptions options = options_;
      options.command = command_of(traces_[i]);
      options.loading = &loading;
      by_trace[i] = driver::CheckTrace(traces_[i], options, *sources_[i]);
    }
  };
  const std::size_t jobs = std::min(jobs_, count);
  std::optional<eval::CountedStrings> strings;
  if (jobs == 1) strings.emplace();
  os::WorkerPool(jobs).Run(jobs, work);
  std::vector<report::CheckCase> cases;
  for (std::vector<report::CheckCase>& of_trace : by_trace) {
    cases.insert(cases.end(), std::make_move_iterator(of_trace.begin()), std::make_move_iterator(of_trace.end()));
  }
  return cases;
}

}  // namespace kelpie::cli
