#include "impl/server/record_files.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <set>

namespace kelpie::server {
namespace {

std::string RecordPath(const std::string& folder, const std::string& node, std::uint64_t process) {
  return folder + "/" + (node.empty() ? "store" : node) + "." + std::to_string(process) + ".rec";
}

std::string PartPath(const std::string& path, int part) { return path + "." + std::to_string(part); }

Descriptor CreateRecordFile(const std::string& path) {
  return Descriptor(open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644));
}

tl::expected<std::string, std::string> ReadAllParts(const std::string& path) {
  auto bytes = ReadWholeFile(path);
  std::error_code error;
  for (int part = 1; bytes && std::filesystem::exists(PartPath(path, part), error); ++part) {
    auto more = ReadWholeFile(PartPath(path, part));
    if (!more) return more;
    *bytes += *more;
  }
  return bytes;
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
    if (earlier != nullptr &&
        (earlier->cluster != start.cluster || (earlier->process == 0 && earlier->clock != start.clock))) {
      return tl::make_unexpected("the file is of another cluster, machine or boot, so this recording cannot go on");
    }
  }
}

}  // namespace

tl::expected<RecordWriter, std::string> RecordWriter::Create(const std::string& folder, std::uint64_t process,
                                                             const wire::RecordStart& start, NodeClock clock) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) return tl::make_unexpected("cannot create " + folder + ": " + error.message());
  const std::string path = RecordPath(folder, start.node, process);
  Descriptor file = CreateRecordFile(path);
  if (file.get() < 0) return tl::make_unexpected(SystemError("cannot create " + path));
  RecordWriter writer(path, std::move(file));
  writer.Append(clock.ReadNs(), start);
  if (std::string problem = writer.Flush(); !problem.empty()) return tl::make_unexpected(std::move(problem));
  return writer;
}

std::string RecordWriter::Flush() {
  while (!buffer_.empty()) {
    const ssize_t count = write(file_.get(), buffer_.data(), buffer_.size());
    if (count >= 0) {
      buffer_.erase(0, static_cast<std::size_t>(count));
    } else if (errno == EFBIG && lseek(file_.get(), 0, SEEK_CUR) > 0) {
      file_ = CreateRecordFile(PartPath(path_, ++part_));
      if (file_.get() < 0) return SystemError("cannot create " + PartPath(path_, part_));
    } else if (errno != EINTR) {
      return SystemError("cannot write " + path_);
    }
  }
  return "";
}

tl::expected<std::uint64_t, std::string> LastRecordedCommit(const std::string& folder, std::uint64_t last_process,
                                                            const wire::RecordStart& start) {
  // The store's first process has the number 1.
  for (std::uint64_t process = last_process; process > 0; --process) {
    const std::string path = RecordPath(folder, "", process);
    if (std::error_code error; !std::filesystem::exists(path, error)) continue;
    const auto bytes = ReadAllParts(path);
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
    auto bytes = ReadAllParts(path);
    if (!bytes) return tl::make_unexpected(bytes.error());
    files.push_back({path, std::move(*bytes)});
  }
  return files;
}

}  // namespace kelpie::server
