// A store that a process uses from many threads, with all that is asked of it, heard from it and committed by it in
// rings that outlive the process (docs/instrumenting.md, R1 to R5).
//
//   auto recording = StoreRecording::Open({.directory = "run-7", .node = "n1", .incarnation = 2});
//   RocksOptions options{.path = "store", .commits_seen = recording.value()->commits_seen()};
//   options.on_commit = [&](const CommitRecord& commit) { recording.value()->Committed(commit); };
//   OpenedStore opened = RocksStore::Open(options);
//   TransactionReply reply = recording.value()->Commit(*opened.store, transaction);
//
// The folder is a run: `kelpie check run-7`. Commits that a process was killed before it recorded are recorded by the
// next one. Requires: a store without ranges, in its first epoch; what else raises versions is in no commit. ORDER. A
// commit names its call as its cause, a return its commit; the first commit of a process names the last thing that the
// ones before it said. Events are lost only as LiveRecorder says, and never silently: what cannot be written at all,
// such as a key that is no text, Close tells.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "impl/store/commit_record.h"
#include "impl/store/store.h"
#include "trace/record/live_recorder.h"

namespace kelpie::cluster {

struct StoreRecordingOptions {
  std::string directory;  // of the run; one process at a time
  std::string node;       // who asks
  std::uint64_t incarnation = 1;
};

class StoreRecording {
 public:
  // Finishes first what an earlier process left in its rings.
  [[nodiscard]] static trace::Result<std::unique_ptr<StoreRecording>> Open(const StoreRecordingOptions& options);
  StoreRecording(const StoreRecording&) = delete;
  StoreRecording& operator=(const StoreRecording&) = delete;

  // The place of the last commit that is in the files of earlier incarnations.
  [[nodiscard]] std::uint64_t commits_seen() const { return commits_seen_; }
  // By the store, of each commit, before it answers; from one thread at a time.
  void Committed(const store::CommitRecord& commit);
  // From any thread. The call is recorded before the store sees the transaction, the return before the caller does.
  store::TransactionReply Commit(store::Store& store, const store::Transaction& transaction);

  // Requires: no thread is in Commit or Committed. An error: the trace is not whole.
  [[nodiscard]] trace::Status Close();

 private:
  StoreRecording(const StoreRecordingOptions& options, trace::record::LiveRecorder recorder)
      : options_(options), recorder_(std::move(recorder)) {}
  trace::record::Emitter TakeEmitter();
  trace::EventId Record(const trace::record::Stream& stream, const std::string& node, trace::Event event);

  const StoreRecordingOptions options_;
  trace::record::LiveRecorder recorder_;
  trace::record::Stream caller_;
  trace::record::Stream commits_;
  std::uint64_t commits_seen_ = 0;

  std::mutex mutex_;
  std::condition_variable given_back_;
  std::vector<trace::record::Emitter> idle_;              // rings that no thread uses at the moment
  std::optional<trace::Error> refused_;                   // the first event that could not be written
  std::map<store::OperationId, trace::EventId> last_of_;  // of operations under way: call, then commit
  std::optional<trace::EventId> last_before_;             // of earlier processes, until a commit has named it
};

}  // namespace kelpie::cluster
