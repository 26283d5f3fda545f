// Turns the raw records of a run into its trace (docs/adr/0017-traces-of-real-processes.md).
//
//   const auto projector = Projector::Open(std::move(files));
//   RunDirectory directory(options, projector->header());
//   const auto events = projector->Project(directory);
//
// The projector merges the records by time or, if they are of several clocks, by CausalOrder. It
// rebuilds the rows from the store's commits, and drives the emitters. It repeats no guard of a specification and does
// not know which bug is planted. Records that are damaged, incomplete or of different runs are an error that names the
// file. Memory: the files, and O(commits).
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "impl/node/client_replay.h"
#include "impl/node/event_sink.h"
#include "impl/node/event_writer.h"
#include "impl/node/migration_emit.h"
#include "impl/node/node_emit.h"
#include "impl/node/session_ttls.h"
#include "impl/wire/record.h"

namespace kelpie::node {

struct RecordFile {
  std::string name;  // for messages
  std::string bytes;
};

class Projector {
 public:
  // Requires: the files are all that the run's processes and its store wrote, since the store was created.
  // The file of a test's clients may be among them, or be the only one.
  [[nodiscard]] static tl::expected<Projector, std::string> Open(std::vector<RecordFile> files);

  [[nodiscard]] trace::Header header() const;
  // What proves that a clock broke the bound on rates; the header then says so. Empty: nothing does.
  [[nodiscard]] const std::string& clock_breach() const { return clock_breach_; }
  // The run is of whole nodes, and one of them recorded no digests. The trace then has none.
  [[nodiscard]] bool lacks_digests() const { return run_.window != 0 && !found_.has_digests; }
  // Returns the number of events.
  [[nodiscard]] tl::expected<std::uint64_t, std::string> Project(EventSink& sink) const;

 private:
  struct Source {
    RecordFile file;
    std::int64_t start_ns = 0;
    Tag process;               // the processes of a node count from 1; no node: the store or the simulator
    std::uint64_t number = 0;  // wire::RecordStart::process
    std::string clock;
  };

  Projector() = default;
  [[nodiscard]] std::string Add(RecordFile file);
  [[nodiscard]] std::string FindClockBreach() const;
  [[nodiscard]] trace::Header HeaderOfNodes() const;
  // Writes the remaining events of the clients, and returns the number of all events.
  [[nodiscard]] tl::expected<std::uint64_t, std::string> Finish(ClientReplay& clients, const EventWriter& writer) const;
  [[nodiscard]] tl::expected<std::uint64_t, std::string> ProjectByTime(EventSink& sink) const;
  [[nodiscard]] tl::expected<std::uint64_t, std::string> ProjectByCauses(EventSink& sink) const;
  // Those that the cluster was founded with, and then those that the records have.
  [[nodiscard]] MigrationNames Names() const;

  std::vector<Source> sources_;  // in the order of their start
  wire::RecordStart run_;
  bool has_several_clocks_ = false;
  bool has_unnumbered_file_ = false;
  NodeRunNames found_;
  SessionTtls ttls_;
  std::set<store::OperationId> committed_;
  std::string clock_breach_;
  std::optional<wire::ClientStart> clients_;
  RecordFile clients_file_;
};

}  // namespace kelpie::node
