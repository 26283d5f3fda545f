#include "checker/driver/following.h"

#include <poll.h>

#include <algorithm>
#include <filesystem>

#include "trace/file/run.h"
#include "trace/file/trace_reader.h"
#include "trace/value/log_lanes.h"
#include "trace/value/text.h"

namespace kelpie::driver {

namespace fs = std::filesystem;

namespace {

constexpr int kPauseMs = 20;  // as long as nobody notices, and as seldom as nobody pays for

void Pause() { (void)poll(nullptr, 0, kPauseMs); }

bool AwaitReadable(int descriptor, int timeout_ms) {
  pollfd pipe{.fd = descriptor, .events = POLLIN, .revents = 0};
  return poll(&pipe, 1, timeout_ms) > 0;
}

// n1.2.jsonl -> n1 and 2; 0: the name has no incarnation.
std::pair<std::string, std::uint64_t> FollowedLane(const fs::path& file) {
  const std::string stem = file.stem().string();
  const std::size_t dot = stem.rfind('.');
  std::uint64_t incarnation = 0;
  if (dot == std::string::npos || stem.size() - dot >= 20 || !trace::ParseNumber(stem.substr(dot + 1), incarnation))
    return {stem, 0};
  return {stem.substr(0, dot), incarnation};
}

// Is there a file of a later process of the same node?
bool IsReplaced(const fs::path& file) {
  const auto own = FollowedLane(file);  // node and incarnation
  if (own.second == 0) return false;
  const auto files = trace::file::OpenRun(file.parent_path().empty() ? "." : file.parent_path().string());
  return files.ok() && std::any_of(files->begin(), files->end(), [&](const std::string& other) {
           const auto [other_node, later] = FollowedLane(other);
           return other_node == own.first && later > own.second;
         });
}

// A node that is listed may have something to say from the beginning on. Files of several nodes tell of all.
bool HasAllNodes(const std::vector<std::string>& files) {
  std::set<std::string> listed;
  std::set<std::string> here;
  for (const std::string& file : files) {
    if (trace::file::IsReadOnce(file)) return true;
    auto reader = trace::file::TraceReader::Open(file);
    if (!reader.ok()) return true;  // who reads it says why
    const trace::Header& header = reader->header();
    if (header.node.empty()) {
      const auto event = reader->Next();
      if (!event.ok() || event->has_value()) return true;
      continue;  // nothing is in it yet
    }
    listed.insert(header.nodes.begin(), header.nodes.end());
    here.insert(header.node);
  }
  return !here.empty() && std::includes(here.begin(), here.end(), listed.begin(), listed.end());
}

}  // namespace

bool Following::HasNewFiles(const std::string& path, const std::vector<trace::order::FileFacts>& known,
                            const trace::file::Follower::Wait& wait) {
  const auto files = trace::file::Follower::ListFiles(wait, path);
  return files.ok() && std::any_of(files->begin(), files->end(), [&](const std::string& file) {
           return std::none_of(known.begin(), known.end(), [&](const auto& facts) { return facts.path == file; });
         });
}

trace::file::Follower Following::NewFollower(const std::string& path, bool reads_logs) {
  return {path, [this](const std::string& file) { return Wait(file); },
          [handles_signals = interrupt_.has_value()] { return handles_signals && os::Interrupt::is_met(); },
          [this](int descriptor) {
            if (idle_ && !AwaitReadable(descriptor, 0)) idle_();
            return AwaitReadable(descriptor, kPauseMs);
          },
          reads_logs};
}

bool Following::WaitForStart(const std::string& path, bool reads_logs) const {
  std::error_code error;
  while (!os::Interrupt::is_met()) {
    if (path == "-") return true;
    if (fs::is_directory(path, error)) {
      const auto files = trace::file::Follower::FilesOfFolder(path, reads_logs);
      if (files.ok() && HasAllNodes(*files)) return true;
    } else if (fs::exists(path, error)) {
      return true;
    }
    Pause();
  }
  return false;
}

bool Following::Wait(const std::string& file) {
  if (wait_) {
    wait_();
    return true;
  }
  if (os::Interrupt::is_met()) return false;
  // What it wrote last may have come after its end was met, and before the other file was: it is looked at once more.
  if (replaced_.contains(file)) return false;
  if (IsReplaced(file)) {
    replaced_.insert(file);
    return true;
  }
  if (idle_) idle_();
  Pause();
  return true;
}

Watermark::Watermark(const trace::order::MergedTrace& trace) : settled_(trace) {
  for (const std::string& node : trace.header().nodes) is_open_.emplace(node, true);
  for (const trace::order::FileFacts& file : trace.files()) {
    if (file.header.node.empty()) {
      silent_files_.insert(file.path);
      continue;
    }
    is_open_.emplace(file.header.node, true);
    std::uint64_t& last = incarnation_[file.header.node];
    last = std::max(last, file.header.incarnation);
  }
}

void Watermark::Note(const trace::file::LocatedEvent& located) {
  const trace::Event& event = located.event;
  if (!silent_files_.empty()) silent_files_.erase(located.file);
  is_open_[event.id.node] = event.kind != trace::EventKind::kEnd || event.id.incarnation < incarnation_[event.id.node];
  awaited_.erase(event.id.node);
  last_ = event.id.node;
  settled_.Note(located);
  // A sorted log that has opened a further lane may open another, as a silent file may name another node.
  if (located.settled_ns && trace::WithoutLane(event.id.node) != event.id.node) silent_files_.insert("");
}

void Watermark::Begin() {
  begin_ = settled_;
  for (const auto& [node, is_open] : is_open_) {
    if (is_open && node != last_) awaited_.insert(node);
  }
}

}  // namespace kelpie::driver
