// Events that arrive one by one: stores them in a temporary trace file and watches that file for a violation.
//
//   LiveCheck live;
//   if (live.Open(header, options).ok()) while (live.Append(NextEvent())) ...
//   if (live.Close().ok()) CheckTrace(live.path(), options);
//
// A second thread runs the check of `--follow` on the file. Append waits until that thread has used all events, so its
// answer does not depend on timing. Threads: one caller at a time.
#pragma once

#include <condition_variable>
#include <exception>
#include <mutex>
#include <optional>
#include <string>

#include "checker/driver/trace_check.h"
#include "checker/os/stack.h"
#include "trace/file/trace_writer.h"
#include "trace/io/temporary_path.h"

namespace kelpie::driver {

class LiveCheck {
 public:
  ~LiveCheck();

  // Throws os::ThreadStartError.
  [[nodiscard]] trace::Status Open(const trace::Header& header, CheckOptions options);
  // False if the events contain a final violation, if one could not be stored, or after Close. Requires: Open
  // succeeded.
  bool Append(const trace::Event& event);
  // Ends the watching and completes the file. Returns the first error of storing.
  [[nodiscard]] const trace::Status& Close();
  // The refine::Disagreement or impossible allocation that ended the watching, or null. Requires: Close was called.
  [[nodiscard]] const std::exception_ptr& disagreement() const { return disagreement_; }
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  void Watch(const CheckOptions& options);
  // On the watching thread, at the end of the file.
  void WaitForEvent();
  void StopWatching();

  std::optional<trace::io::TemporaryPath> folder_;
  std::string path_;
  std::optional<trace::file::TraceWriter> writer_;
  trace::Status status_;
  std::exception_ptr disagreement_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool is_waiting_ = false;  // the watching thread has used all events
  bool is_watch_over_ = false;
  bool is_violated_ = false;
  bool is_closed_ = false;
  std::optional<os::LargeStackThread> watcher_;
};

}  // namespace kelpie::driver
