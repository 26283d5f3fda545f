// kelpie-disk.so: replaces the C library's functions that change or sync files. For the journal's folder they append to
// the journal and inject its fault. A change through any other function counts as synced at once.
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdarg>
#include <cstdio>
#include <cstdlib>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "impl/disk/journal.h"

// The C library's function of this name.
#define KELPIE_NEXT(name)                                                                  \
  ([] {                                                                                    \
    static const auto next = reinterpret_cast<decltype(&::name)>(dlsym(RTLD_NEXT, #name)); \
    return next;                                                                           \
  }())

namespace kelpie::disk {
namespace {

constexpr useconds_t kHeldPollUs = 1000;

Journal* journal = nullptr;
std::mutex journal_mutex;
bool is_write_cut = false;  // Fault::kFailedWrite has done its first half

// Programs that the process starts run without the library.
[[gnu::constructor]] void Attach() {
  const char* path = std::getenv(kJournalVariable);
  if (path == nullptr) return;
  const int file = KELPIE_NEXT(openat)(AT_FDCWD, path, O_RDWR | O_CLOEXEC);
  void* memory = mmap(nullptr, sizeof(Journal), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (memory == MAP_FAILED) {
    std::perror(path);
    _exit(EXIT_FAILURE);
  }
  close(file);
  unsetenv(kJournalVariable);
  unsetenv("LD_PRELOAD");
  journal = static_cast<Journal*>(memory);
  if (journal->is_changing) journal->Forget();
  journal->is_changing = false;
}

// Keeps a change and its entry together.
class Changing {
 public:
  Changing() { journal->is_changing = true; }
  ~Changing() { journal->is_changing = false; }

 private:
  std::lock_guard<std::mutex> lock_{journal_mutex};
};

std::string LinkOf(int file) { return "/proc/self/fd/" + std::to_string(file); }

// Returns the journal's form of a canonical path. None: it is neither in the folder nor the folder's parent.
std::optional<std::string> Relative(std::string_view path) {
  const std::string_view folder = journal->folder.data();
  const std::size_t parent_size = folder.rfind('/');
  if (path == folder.substr(0, std::max<std::size_t>(parent_size, 1))) return "";
  if (!path.starts_with(folder) || (path.size() > folder.size() && path[folder.size()] != '/')) return std::nullopt;
  return std::string(path.substr(parent_size + 1));
}

struct OpenFile {
  std::string path;
  struct stat status;
};

std::optional<OpenFile> FindOpenFile(int file) {
  struct stat status {};
  if (journal == nullptr || fstat(file, &status) != 0 || status.st_nlink == 0) return std::nullopt;
  if (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode)) return std::nullopt;
  std::array<char, PATH_MAX> target;
  const ssize_t size = readlink(LinkOf(file).c_str(), target.data(), target.size());
  auto path = Relative({target.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0))});
  if (!path) return std::nullopt;
  return OpenFile{std::move(*path), status};
}

struct Name {
  std::string path;
  std::string canonical;
};

std::optional<Name> FindName(int folder, const char* name) {
  if (journal == nullptr) return std::nullopt;
  const std::string start = folder == AT_FDCWD ? "." : LinkOf(folder);
  const std::string whole = name[0] == '/' ? name : start + "/" + name;
  const std::size_t slash = whole.rfind('/');
  std::array<char, PATH_MAX> parent;
  if (realpath(whole.substr(0, slash + 1).c_str(), parent.data()) == nullptr) return std::nullopt;
  std::string canonical = parent.data() + whole.substr(slash);
  auto path = Relative(canonical);
  if (!path || path->empty()) return std::nullopt;
  return Name{std::move(*path), std::move(canonical)};
}

// The inode is 0 if there is no such file.
struct stat StatusOf(const std::string& path) {
  struct stat status {};
  if (stat(path.c_str(), &status) != 0) status = {};
  return status;
}

// Returns a change of the file, with the fields that describe it as it is.
Change ChangeOf(Change::Kind kind, const struct stat& status) {
  return {.kind = kind, .inode = status.st_ino, .old_size_bytes = static_cast<std::uint64_t>(status.st_size)};
}

// The process may have opened the file only for writing.
std::string ReadRange(const std::string& path, off_t begin, off_t end) {
  if (begin >= end) return "";
  std::string bytes(static_cast<std::size_t>(end - begin), '\0');
  const int file = KELPIE_NEXT(openat)(AT_FDCWD, path.c_str(), O_RDONLY | O_CLOEXEC);
  if (pread(file, bytes.data(), bytes.size(), begin) != end - begin) {
    std::perror(path.c_str());
    std::abort();
  }
  close(file);
  return bytes;
}

Fault FaultAt(const std::string& path) {
  const Fault fault = journal->fault;
  return fault != Fault::kNone && path.starts_with(journal->scope.data()) ? fault : Fault::kNone;
}

int Fail() {
  ++journal->hit_count;
  errno = EIO;
  return -1;
}

// Without an offset it writes at the file's position.
ssize_t Write(int file, const void* bytes, std::size_t size, std::optional<off_t> offset) {
  const auto write_out = [&] {
    return offset ? KELPIE_NEXT(pwrite)(file, bytes, size, *offset) : KELPIE_NEXT(write)(file, bytes, size);
  };
  const std::optional<OpenFile> open = FindOpenFile(file);
  if (!open) return write_out();
  const Changing changing;
  const Fault fault = FaultAt(open->path);
  if (fault == Fault::kFailedWrite && !(is_write_cut = !is_write_cut)) {
    journal->fault = Fault::kNone;
    return Fail();
  }
  if (fault == Fault::kShortWrites) ++journal->hit_count;
  if (fault == Fault::kShortWrites || fault == Fault::kFailedWrite) size -= size / 2;
  const struct stat status = StatusOf(LinkOf(file));
  const bool appends = (fcntl(file, F_GETFL) & O_APPEND) != 0;
  const off_t at = appends ? status.st_size : offset.value_or(lseek(file, 0, SEEK_CUR));
  const std::string old = ReadRange(LinkOf(file), at, std::min(status.st_size, at + static_cast<off_t>(size)));
  const ssize_t count = write_out();
  if (count <= 0) return count;
  Change change = ChangeOf(Change::kWrite, status);
  change.offset = static_cast<std::uint64_t>(at);
  change.size_bytes = static_cast<std::uint64_t>(count);
  journal->Append(change, "", "", std::string_view(old).substr(0, change.size_bytes));
  return count;
}

int Truncate(int file, off_t size) {
  if (!FindOpenFile(file)) return KELPIE_NEXT(ftruncate)(file, size);
  const Changing changing;
  const struct stat status = StatusOf(LinkOf(file));
  const std::string old = ReadRange(LinkOf(file), std::max<off_t>(size, 0), status.st_size);
  if (KELPIE_NEXT(ftruncate)(file, size) != 0) return -1;
  Change change = ChangeOf(Change::kTruncate, status);
  change.offset = static_cast<std::uint64_t>(size);
  if (size != status.st_size) journal->Append(change, "", "", old);
  return 0;
}

int Allocate(int file, off_t offset, off_t size) {
  const std::optional<OpenFile> open = FindOpenFile(file);
  if (!open || FaultAt(open->path) != Fault::kNoSpace) return KELPIE_NEXT(posix_fallocate)(file, offset, size);
  ++journal->hit_count;
  return ENOSPC;
}

int Sync(int file, int (*sync)(int)) {
  const std::optional<OpenFile> open = FindOpenFile(file);
  if (!open) return sync(file);
  if (FaultAt(open->path) == Fault::kHeldSyncs) ++journal->hit_count;
  while (FaultAt(open->path) == Fault::kHeldSyncs) usleep(kHeldPollUs);
  const bool is_folder = S_ISDIR(open->status.st_mode);
  Change change = ChangeOf(is_folder ? Change::kSyncFolder : Change::kSync, open->status);
  change.offset = journal->end();
  if (sync(file) != 0) return -1;
  const Changing changing;
  if (FaultAt(open->path) == Fault::kFailedSyncs && journal->pattern.exchange(journal->pattern / 2) % 2 == 1) {
    change.kind = Change::kFailedSync;
    if (!is_folder) journal->Append(change);
    return Fail();
  }
  journal->Append(change, is_folder ? open->path : "");
  return 0;
}

int Open(int folder, const char* path, int flags, va_list arguments) {
  const bool has_mode = (flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE;
  const mode_t mode = has_mode ? va_arg(arguments, mode_t) : 0;
  const std::optional<Name> name = (flags & (O_CREAT | O_TRUNC)) != 0 ? FindName(folder, path) : std::nullopt;
  if (!name) return KELPIE_NEXT(openat)(folder, path, flags, mode);
  const Changing changing;
  const struct stat status = StatusOf(name->canonical);
  const bool truncates = (flags & O_TRUNC) != 0 && S_ISREG(status.st_mode) && status.st_size > 0;
  const std::string old = ReadRange(name->canonical, 0, truncates ? status.st_size : 0);
  const int file = KELPIE_NEXT(openat)(folder, path, flags, mode);
  if (file < 0) return file;
  if (truncates) journal->Append(ChangeOf(Change::kTruncate, status), "", "", old);
  if (status.st_ino == 0) journal->Append(ChangeOf(Change::kCreate, StatusOf(name->canonical)), name->path);
  return file;
}

int MakeFolder(int folder, const char* path, mode_t mode) {
  const std::optional<Name> name = FindName(folder, path);
  if (!name) return KELPIE_NEXT(mkdirat)(folder, path, mode);
  const Changing changing;
  if (KELPIE_NEXT(mkdirat)(folder, path, mode) != 0) return -1;
  journal->Append(ChangeOf(Change::kCreate, StatusOf(name->canonical)), name->path);
  return 0;
}

// Calls `replace`, which removes the name, or gives it to the file that has the name `source`.
template <typename Function>
int Replace(const Name& name, const Name& source, const Function& replace) {
  const struct stat status = StatusOf(name.canonical);
  const std::string old = ReadRange(name.canonical, 0, S_ISREG(status.st_mode) ? status.st_size : 0);
  Change change = ChangeOf(Change::kReplace, status);
  change.other_inode = StatusOf(source.canonical).st_ino;
  if (replace() != 0) return -1;
  journal->Append(change, name.path, source.path, old);
  return 0;
}

int Unlink(int folder, const char* path, int flags) {
  const auto remove = [&] { return KELPIE_NEXT(unlinkat)(folder, path, flags); };
  const std::optional<Name> name = FindName(folder, path);
  if (!name || flags != 0) return remove();
  const Changing changing;
  return Replace(*name, {}, remove);
}

int Rename(int old_folder, const char* old_path, int new_folder, const char* new_path) {
  const auto move = [&] { return KELPIE_NEXT(renameat)(old_folder, old_path, new_folder, new_path); };
  const std::optional<Name> from = FindName(old_folder, old_path);
  const std::optional<Name> to = FindName(new_folder, new_path);
  if (!from && !to) return move();
  const Changing changing;
  const auto parent = [](const Name& name) { return name.canonical.substr(0, name.canonical.rfind('/')); };
  if (!from || !to || parent(*from) != parent(*to) || from->path == to->path ||
      S_ISDIR(StatusOf(from->canonical).st_mode)) {
    journal->Forget();  // it has no entry for such a change
    return move();
  }
  return Replace(*to, *from, move);
}

}  // namespace
}  // namespace kelpie::disk

namespace disk = kelpie::disk;

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): the C library's names are reserved
#pragma GCC visibility push(default)
extern "C" {

int open(const char* path, int flags, ...) {
  va_list arguments;
  va_start(arguments, flags);
  const int file = disk::Open(AT_FDCWD, path, flags, arguments);
  va_end(arguments);
  return file;
}

int openat(int folder, const char* path, int flags, ...) {
  va_list arguments;
  va_start(arguments, flags);
  const int file = disk::Open(folder, path, flags, arguments);
  va_end(arguments);
  return file;
}

ssize_t write(int file, const void* bytes, size_t size) { return disk::Write(file, bytes, size, std::nullopt); }
ssize_t pwrite(int file, const void* bytes, size_t size, off_t offset) {
  return disk::Write(file, bytes, size, offset);
}
int ftruncate(int file, off_t size) noexcept { return disk::Truncate(file, size); }
int posix_fallocate(int file, off_t offset, off_t size) { return disk::Allocate(file, offset, size); }
int fsync(int file) { return disk::Sync(file, KELPIE_NEXT(fsync)); }
int fdatasync(int file) { return disk::Sync(file, KELPIE_NEXT(fdatasync)); }
int mkdir(const char* path, mode_t mode) noexcept { return disk::MakeFolder(AT_FDCWD, path, mode); }
int mkdirat(int folder, const char* path, mode_t mode) noexcept { return disk::MakeFolder(folder, path, mode); }
int unlink(const char* path) noexcept { return disk::Unlink(AT_FDCWD, path, 0); }
int unlinkat(int folder, const char* path, int flags) noexcept { return disk::Unlink(folder, path, flags); }
int rename(const char* from, const char* to) noexcept { return disk::Rename(AT_FDCWD, from, AT_FDCWD, to); }
int renameat(int old_folder, const char* from, int new_folder, const char* to) noexcept {
  return disk::Rename(old_folder, from, new_folder, to);
}

// A library that was compiled with _FILE_OFFSET_BITS=64 calls these.
[[gnu::alias("open")]] int open64(const char* path, int flags, ...);
[[gnu::alias("openat")]] int openat64(int folder, const char* path, int flags, ...);
ssize_t pwrite64(int file, const void* bytes, size_t size, off_t offset) { return pwrite(file, bytes, size, offset); }
int posix_fallocate64(int file, off_t offset, off_t size) { return posix_fallocate(file, offset, size); }
int ftruncate64(int file, off_t size) noexcept { return ftruncate(file, size); }

}  // extern "C"
#pragma GCC visibility pop
// NOLINTEND(readability-inconsistent-declaration-parameter-name)
