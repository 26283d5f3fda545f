#include "trace/io/temporary_path.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <filesystem>
#include <system_error>
#include <utility>

#include "trace/io/destination.h"

namespace kelpie::trace::io {

// Removes the files of a folder, without allocating: a signal handler does that. The constructor may allocate.
class FolderSweeper {
 public:
  FolderSweeper() = default;
#if defined(__linux__) && !defined(KELPIE_POSIX_FALLBACKS)
  explicit FolderSweeper(const std::string& /*folder*/) {}

  // Uses getdents64 because opendir allocates.
  void UnlinkFilesIn(const char* folder) const {
    const int descriptor = open(folder, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (descriptor < 0) return;
    alignas(dirent64) std::array<char, 4096> buffer{};
    for (ssize_t size = 0; (size = getdents64(descriptor, buffer.data(), buffer.size())) > 0;) {
      for (ssize_t offset = 0; offset < size;) {
        const auto* file = reinterpret_cast<const dirent64*>(buffer.data() + offset);
        unlinkat(descriptor, file->d_name, 0);
        offset += file->d_reclen;
      }
    }
    close(descriptor);
  }
#else
  explicit FolderSweeper(const std::string& folder) : listing_(opendir(folder.c_str())) {}

  void UnlinkFilesIn(const char* /*folder*/) const {
    if (!listing_) return;
    rewinddir(listing_.get());
    while (const dirent* file = readdir(listing_.get())) unlinkat(dirfd(listing_.get()), file->d_name, 0);
  }

 private:
  struct Close {
    void operator()(DIR* listing) const { closedir(listing); }
  };
  std::unique_ptr<DIR, Close> listing_;
#endif
};

struct TemporaryPath::Entry {
  std::string path;
  Kind kind = Kind::kFile;
  bool exists = false;
  Entry* next = nullptr;
  FolderSweeper sweeper;  // for signal handlers
};

namespace {

// A signal handler walks this list, so a spin lock guards it. The holder blocks signals and does not allocate: a
// handler that waits in another thread may have interrupted malloc.
TemporaryPath::Entry* first_entry = nullptr;
std::atomic_flag is_list_locked;

sigset_t LockList() {
  sigset_t all;
  sigset_t before;
  sigfillset(&all);
  pthread_sigmask(SIG_BLOCK, &all, &before);
  while (is_list_locked.test_and_set(std::memory_order_acquire)) {
  }
  return before;
}

class ListLock {
 public:
  ListLock() : signals_before_(LockList()) {}
  ListLock(const ListLock&) = delete;
  ListLock& operator=(const ListLock&) = delete;
  ~ListLock() {
    is_list_locked.clear(std::memory_order_release);
    pthread_sigmask(SIG_SETMASK, &signals_before_, nullptr);
  }

 private:
  sigset_t signals_before_;
};

FolderSweeper SweeperOf(const TemporaryPath::Entry& entry) {
  return entry.kind == TemporaryPath::Kind::kFolder ? FolderSweeper(entry.path) : FolderSweeper();
}

void RemoveEntry(const TemporaryPath::Entry& entry, const FolderSweeper& sweeper) {
  if (!entry.exists) return;
  if (entry.kind == TemporaryPath::Kind::kFile) {
    unlink(entry.path.c_str());
    return;
  }
  // Another thread may still be creating files in the folder.
  constexpr int kAttemptsMax = 100;
  for (int i = 0; i < kAttemptsMax && rmdir(entry.path.c_str()) != 0 && errno == ENOTEMPTY; ++i) {
    sweeper.UnlinkFilesIn(entry.path.c_str());
  }
}

// Returns 0 or an errno value.
int CreateEntry(TemporaryPath::Entry& entry) {
  const ListLock lock;
  if (entry.kind == TemporaryPath::Kind::kFolder) {
    if (mkdir(entry.path.c_str(), 0777) != 0) return errno;
  } else {
    const int descriptor = open(entry.path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
    if (descriptor < 0) return errno;
    close(descriptor);
  }
  entry.exists = true;
  entry.next = std::exchange(first_entry, &entry);
  return 0;
}

// Returns 0 or an errno value.
int RenameEntry(TemporaryPath::Entry& entry, const char* target, TemporaryPath::Entry* displaced) {
  FolderSweeper sweeper = displaced != nullptr ? FolderSweeper(target) : FolderSweeper();
  const ListLock lock;
  if (displaced != nullptr && std::rename(target, displaced->path.c_str()) != 0) return errno;
  if (std::rename(entry.path.c_str(), target) == 0) {
    if (displaced != nullptr) std::swap(displaced->sweeper, sweeper);
    entry.exists = false;
    return 0;
  }
  const int reason = errno;
  if (displaced != nullptr) std::rename(displaced->path.c_str(), target);
  return reason;
}

}  // namespace

Result<TemporaryPath> TemporaryPath::Create(const std::string& parent, Kind kind) {
  constexpr int kAttemptsMax = 1000;  // names that killed processes with the same id left behind
  static std::atomic<std::uint64_t> serial = 0;
  auto entry = std::make_unique<Entry>();
  entry->kind = kind;
  int reason = EEXIST;
  for (int i = 0; i < kAttemptsMax && reason == EEXIST; ++i) {
    entry->path = parent + "/.kelpie-" + std::to_string(getpid()) + "-" + std::to_string(serial++) + ".tmp";
    reason = CreateEntry(*entry);
  }
  if (reason != 0) return CannotWrite(parent, reason);
  FolderSweeper sweeper = SweeperOf(*entry);
  {
    const ListLock lock;
    std::swap(entry->sweeper, sweeper);
  }
  return TemporaryPath(std::move(entry));
}

Result<TemporaryPath> TemporaryPath::CreateScratchFolder() {
  std::error_code error;
  const std::string parent = std::filesystem::temp_directory_path(error).string();
  return Create(error ? "/tmp" : parent, Kind::kFolder);
}

Result<TemporaryPath> TemporaryPath::CreateFor(const std::string& output, Kind kind) {
  Result<Destination> destination = FindDestination(output);
  if (!destination.ok()) return destination.TakeError();
  const std::string& target = destination->path;
  const std::string parent = std::filesystem::path(target).parent_path().string();
  const bool exists = destination->kind != Destination::Kind::kAbsent;
  if (kind == Kind::kFolder) {
    if (exists && destination->kind != Destination::Kind::kFolder) return CannotWrite(output, ENOTDIR);
    std::error_code error;
    std::filesystem::create_directories(parent, error);
    if (error) return CannotWrite(output, error.value());
  } else {
    if (destination->is_stream()) return CannotWrite(output, ESPIPE);
    if (destination->kind == Destination::Kind::kFolder || output.ends_with('/')) return CannotWrite(output, EISDIR);
    // A rename would succeed on a write-protected file.
    if (exists && access(target.c_str(), W_OK) != 0) return CannotWrite(output, errno);
  }
  Result<TemporaryPath> created = Create(parent, kind);
  if (!created.ok()) return created;
  created->target_ = target;
  // At once, so that the text of a private file is never readable. Some file systems have no modes.
  if (struct stat old{}; kind == Kind::kFile && stat(target.c_str(), &old) == 0)
    chmod(created->path().c_str(), (old.st_mode & 0777U) | S_IWUSR);
  return created;
}

TemporaryPath::TemporaryPath(std::unique_ptr<Entry> entry) : entry_(std::move(entry)) {}

TemporaryPath::TemporaryPath(TemporaryPath&& other) noexcept = default;

TemporaryPath::~TemporaryPath() {
  if (!entry_) return;
  RemoveEntry(*entry_, SweeperOf(*entry_));
  const ListLock lock;
  Entry** link = &first_entry;
  while (*link != entry_.get()) link = &(*link)->next;
  *link = entry_->next;
}

const std::string& TemporaryPath::path() const { return entry_->path; }

Status TemporaryPath::Commit() {
  const auto rename_over = [this](Entry* displaced) {
    const int reason = RenameEntry(*entry_, target_.c_str(), displaced);
    if (reason != 0) return Status(CannotWrite(target_, reason));
    target_.clear();  // a second Commit would put the displaced folder back
    return Status();
  };
  struct stat old {};
  if (entry_->kind == Kind::kFile || lstat(target_.c_str(), &old) != 0 || !S_ISDIR(old.st_mode))
    return rename_over(nullptr);
  chmod(path().c_str(), old.st_mode & 07777U);
  // Only an empty folder can be renamed over, so the earlier one first takes the place of an empty temporary folder.
  Result<TemporaryPath> displaced = Create(std::filesystem::path(target_).parent_path().string(), Kind::kFolder);
  if (!displaced.ok()) return displaced.TakeError();
  Status renamed = rename_over(displaced->entry_.get());
  if (renamed.ok()) std::swap(entry_, displaced->entry_);
  return renamed;
}

void RemoveTemporaryPaths() {
  LockList();
  for (const TemporaryPath::Entry* entry = first_entry; entry != nullptr; entry = entry->next)
    RemoveEntry(*entry, entry->sweeper);
}

void EndBySignal(int signal) {
  RemoveTemporaryPaths();
  std::signal(signal, SIG_DFL);
  sigset_t only_this;
  sigemptyset(&only_this);
  sigaddset(&only_this, signal);
  pthread_sigmask(SIG_UNBLOCK, &only_this, nullptr);
  std::raise(signal);
  _exit(128 + signal);  // process 1 of a container is not ended by a signal without a handler
}

}  // namespace kelpie::trace::io
