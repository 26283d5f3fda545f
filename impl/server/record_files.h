// The folder of raw records that the processes of a run share: NODE.PROCESS.rec for each, and store.PROCESS.rec.
//
//   auto writer = RecordWriter::Create("records", process, start);
//   writer->Append(now_ns, fact);
//   if (writer->Flush().empty()) Send(message);
//
// A file that reaches the process's limit on file sizes continues in NAME.rec.1, NAME.rec.2 and so on, so that the
// full-disk fault of `torture` hits the data directory and not the records. A flushed record survives the death of its
// process, but not that of the machine. One thread for each writer.
#pragma once

#include <cstdint>
#include <string>
#include <tl/expected.hpp>
#include <utility>
#include <vector>

#include "impl/node/projector.h"
#include "impl/server/node_clock.h"
#include "impl/server/posix.h"
#include "impl/wire/record.h"

namespace kelpie::server {

class RecordWriter {
 public:
  // Creates the folder if it is absent. An existing file is an error.
  [[nodiscard]] static tl::expected<RecordWriter, std::string> Create(const std::string& folder, std::uint64_t process,
                                                                      const wire::RecordStart& start,
                                                                      NodeClock clock = {});

  void Append(std::int64_t time_ns, wire::RecordBody body) { wire::AppendRecord({time_ns, std::move(body)}, buffer_); }
  // Returns what went wrong, or an empty string. After a failure the caller must not act on what it appended.
  [[nodiscard]] std::string Flush();

 private:
  RecordWriter(std::string path, Descriptor file) : path_(std::move(path)), file_(std::move(file)) {}

  std::string path_;
  Descriptor file_;
  int part_ = 0;
  std::string buffer_;
};

// The version of the last commit that the store's processes up to `last_process` recorded; 0: none. Records of another
// cluster are an error.
[[nodiscard]] tl::expected<std::uint64_t, std::string> LastRecordedCommit(const std::string& folder,
                                                                          std::uint64_t last_process,
                                                                          const wire::RecordStart& start);

// All files, in the order of their names.
[[nodiscard]] tl::expected<std::vector<node::RecordFile>, std::string> ReadRecordFiles(const std::string& folder);

}  // namespace kelpie::server
