// What all readers of one followed trace share: its files with their rotated parts, and the way to wait for more.
//
//   options.wait = Follower("run-7", pause, is_stopped, await_pipe);
//   Result<std::vector<std::string>> files = Follower::ListFiles(options.wait, "run-7");
//
// Copies share the files. Threads: one at a time.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "trace/value/result.h"

namespace kelpie::trace::file {

class FollowedFile;

class Follower {
 public:
  using Wait = std::function<bool(const std::string& file)>;  // as ReaderOptions::wait
  // Blocks for a moment. True: a read of the pipe will not block.
  using AwaitPipe = std::function<bool(int descriptor)>;

  // Once `is_stopped` is true, each file is read only as far as it goes then. `reads_logs`: as in FilesOfFolder.
  Follower(const std::string& trace, Wait wait, std::function<bool()> is_stopped, AwaitPipe await_pipe,
           bool reads_logs = false);

  // Null if `wait` holds another function.
  [[nodiscard]] static const Follower* Of(const Wait& wait) { return wait.target<Follower>(); }
  // For a reader that ends where the files end at present. Empty if `wait` is no Follower, or no file was rotated.
  [[nodiscard]] static Wait WithoutWaiting(const Wait& wait);
  // As OpenRun. With `reads_logs`, also the files that are named like logs, without their rotated parts.
  [[nodiscard]] static Result<std::vector<std::string>> FilesOfFolder(const std::string& trace, bool reads_logs);
  // The same for the trace of `wait`. A Follower adds a log that is absent during its rotation, and leaves out the
  // parts of rotated logs.
  [[nodiscard]] static Result<std::vector<std::string>> ListFiles(const Wait& wait, const std::string& trace);
  // Those parts.
  [[nodiscard]] static std::set<std::string> EarlierFiles(const Wait& wait);

  bool operator()(const std::string& file) const;

  // Null for a pipe, and beyond the first 256 files, which are then read without their rotations.
  [[nodiscard]] std::shared_ptr<FollowedFile> Open(const std::string& file) const;
  [[nodiscard]] bool is_whole_trace(const std::string& file) const { return file == shared_->trace; }
  [[nodiscard]] bool is_stopped() const { return shared_->is_stopped(); }
  [[nodiscard]] bool IsPipeReady(int descriptor) const { return shared_->await_pipe(descriptor); }

 private:
  struct Shared {
    std::string trace;
    std::function<bool()> is_stopped;
    std::map<std::string, std::shared_ptr<FollowedFile>> files;
    AwaitPipe await_pipe;
    bool reads_logs;
  };

  std::shared_ptr<Shared> shared_;
  Wait wait_;  // empty: the files end where they end
};

}  // namespace kelpie::trace::file
