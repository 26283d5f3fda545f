#include "impl/server/record_files.h"

#include <fcntl.h>

#include <cerrno>
#include <filesystem>
#include <set>

#include "trace/io/destination.h"

namespace kelpie::server {
namespace {

std::string RecordPath(const std::string& folder, const std::string& node, std::uint64_t process) {
  return folder + "/" + (node.empty() ? "store" : node) + "." + std::to_string(process) + ".rec";
}

tl::expected<std::uint64_t, std::string> LastCommitIn(const std::string& bytes, const wire::RecordStart& start) {
  wire::RecordReader reader(bytes);
  for (std::uint64_t version = 0;;) {
    const auto next = reader.Next();
    if (!next) return tl::make_unexpected(next.error());
    const std::optional<wire::Record>& record = *next;
    if (!record) return version;
    if (const auto* commit = std::get_if<store::CommitRecord>(&record->body)) version = commit->commit_version;
    const auto* earlier = std::get_if<wire::RecordStart>(&record->body);
    if (earlier != nullptr && (earlier->cluster != start.cluster || earlier->clock != start.clock)) {
      return tl::make_unexpected("the file is of another cluster, machine or boot, so this recording cannot go on");
    }
  }
}

}  // namespace

tl::expected<RecordWriter, std::string> RecordWriter::Create(const std::string& folder, std::uint64_t process,
                                                             const wire::RecordStart& start) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) return tl::make_unexpected("cannot create " + folder + ": " + error.message());
  const std::string path = RecordPath(folder, start.node, process);
  Descriptor file(open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644));
  if (!file.is_open()) return tl::make_unexpected(SystemError("cannot create " + path));
  RecordWriter writer(path, std::move(file));
  writer.Append(NowNs(), start);
  if (std::string problem = writer.Flush(); !problem.empty()) return tl::make_unexpected(std::move(problem));
  return writer;
}

std::string RecordWriter::Flush() {
  errno = trace::io::WriteAll(file_.number(), buffer_);
  if (errno != 0) return SystemError("cannot write " + path_);
  buffer_.clear();
  return "";
}

tl::expected<std::uint64_t, std::string> LastRecordedCommit(const std::string& folder, std::uint64_t last_process,
                                                            const wire::RecordStart& start) {
  // The store's first process has the number 1.
  for (std::uint64_t process = last_process; process > 0; --process) {
    const std::string path = RecordPath(folder, "", process);
    if (std::error_code error; !std::filesystem::exists(path, error)) continue;
    const auto bytes = ReadWholeFile(path);
    if (!bytes) return tl::make_unexpected(bytes.error());
    const auto version = LastCommitIn(*bytes, start);
    if (!version) return tl::make_unexpected(path + ": " + version.error());
    if (*version != 0) return *version;
  }
  return 0;
}

tl::expected<std::vector<node::RecordFile>, std::string> ReadRecordFiles(const std::string& folder) {
  std::error_code error;
  std::set<std::string> paths;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    if (entry.path().extension() == ".rec") paths.insert(entry.path().string());
  }
  if (error) return tl::make_unexpected("cannot read " + folder + ": " + error.message());
  if (paths.empty()) return tl::make_unexpected(folder + " holds no .rec file; name the folder that --record named");
  std::vector<node::RecordFile> files;
  for (const std::string& path : paths) {
    auto bytes = ReadWholeFile(path);
    if (!bytes) return tl::make_unexpected(bytes.error());
    files.push_back({path, std::move(*bytes)});
  }
  return files;
}

}  // namespace kelpie::server
