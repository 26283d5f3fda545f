#include "tests/reference_system/parts/lossy_files.h"

#include <filesystem>
#include <utility>

namespace kelpie::impl_test {

using rocksdb::IODebugContext;
using rocksdb::IOOptions;
using rocksdb::IOStatus;
using rocksdb::Slice;

class LossyFile final : public rocksdb::FSWritableFileOwnerWrapper {
 public:
  LossyFile(std::unique_ptr<rocksdb::FSWritableFile> file, LossyFiles& files, std::string name)
      : rocksdb::FSWritableFileOwnerWrapper(std::move(file)), files_(files), name_(std::move(name)) {}

  IOStatus Append(const Slice& data, const IOOptions& options, IODebugContext* context) override {
    const IOStatus status = files_.Append(name_, data.size());
    return status.ok() ? rocksdb::FSWritableFileOwnerWrapper::Append(data, options, context) : status;
  }
  IOStatus Append(const Slice& data, const IOOptions& options, const rocksdb::DataVerificationInfo& /*checksum*/,
                  IODebugContext* context) override {
    return Append(data, options, context);
  }
  IOStatus Sync(const IOOptions& /*options*/, IODebugContext* /*context*/) override { return files_.Sync(name_); }
  IOStatus Fsync(const IOOptions& /*options*/, IODebugContext* /*context*/) override { return files_.Sync(name_); }
  IOStatus RangeSync(std::uint64_t /*offset*/, std::uint64_t /*size*/, const IOOptions& /*options*/,
                     IODebugContext* /*context*/) override {
    return IOStatus::OK();  // starts writing, promises nothing
  }

 private:
  LossyFiles& files_;
  const std::string name_;
};

class LossyFolder final : public rocksdb::FSDirectoryWrapper {
 public:
  LossyFolder(std::unique_ptr<rocksdb::FSDirectory> folder, LossyFiles& files, std::string name)
      : rocksdb::FSDirectoryWrapper(std::move(folder)), files_(files), name_(std::move(name)) {}

  IOStatus Fsync(const IOOptions& /*options*/, IODebugContext* /*context*/) override {
    return files_.SyncFolder(name_);
  }
  IOStatus FsyncWithDirOptions(const IOOptions& /*options*/, IODebugContext* /*context*/,
                               const rocksdb::DirFsyncOptions& /*reason*/) override {
    return files_.SyncFolder(name_);
  }

 private:
  LossyFiles& files_;
  const std::string name_;
};

void LossyFiles::CrashAt(std::uint64_t change) {
  const std::lock_guard lock(mutex_);
  crash_at_ = change;
}

void LossyFiles::FailSyncs(std::uint64_t first_sync) {
  const std::lock_guard lock(mutex_);
  fail_sync_ = first_sync;
}

void LossyFiles::FillDisk() {
  const std::lock_guard lock(mutex_);
  is_full_ = true;
}

std::uint64_t LossyFiles::changes() const {
  const std::lock_guard lock(mutex_);
  return changes_;
}

std::uint64_t LossyFiles::syncs() const {
  const std::lock_guard lock(mutex_);
  return syncs_;
}

IOStatus LossyFiles::Change() {
  return ++changes_ >= crash_at_ ? IOStatus::IOError("the machine is down") : IOStatus::OK();
}

IOStatus LossyFiles::Append(const std::string& name, std::uint64_t size_bytes) {
  const std::lock_guard lock(mutex_);
  const IOStatus status = Change();
  if (!status.ok()) return status;
  if (is_full_) return IOStatus::NoSpace("no space left on device");
  files_[name].written += size_bytes;
  return status;
}

IOStatus LossyFiles::Sync(const std::string& name) {
  const std::lock_guard lock(mutex_);
  const IOStatus status = Change();
  if (!status.ok()) return status;
  Bytes& bytes = files_[name];
  if (++syncs_ == fail_sync_) {
    bytes.is_lost = true;
    return IOStatus::IOError("the sync failed");
  }
  if (!bytes.is_lost) bytes.synced = bytes.written;
  return status;
}

IOStatus LossyFiles::SyncFolder(const std::string& name) {
  const std::lock_guard lock(mutex_);
  const IOStatus status = Change();
  if (status.ok()) names_.Sync(name);
  return status;
}

void LossyFiles::LoseUnsynced(Tail tail) {
  const std::lock_guard lock(mutex_);
  for (const auto& [name, bytes] : files_) {
    std::error_code error;
    const std::uint64_t size_bytes = std::filesystem::file_size(name, error);
    if (error || size_bytes <= bytes.synced) continue;
    const std::uint64_t unsynced = size_bytes - bytes.synced;
    const bool keeps_all = tail == Tail::kAll && !bytes.is_lost;
    const std::uint64_t kept = keeps_all ? unsynced : (tail == Tail::kHalf && !bytes.is_lost ? unsynced / 2 : 0);
    std::filesystem::resize_file(name, bytes.synced + kept);
  }
  files_.clear();
  names_.Lose(tail == Tail::kAll ? names_.size() : tail == Tail::kHalf ? names_.size() / 2 : 0);
}

IOStatus LossyFiles::NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                                     std::unique_ptr<rocksdb::FSWritableFile>* file, IODebugContext* context) {
  {
    const std::lock_guard lock(mutex_);
    const IOStatus status = Change();
    if (!status.ok()) return status;
    files_[name] = {};
    if (!std::filesystem::exists(name)) names_.Make(name);
  }
  std::unique_ptr<rocksdb::FSWritableFile> opened;
  const IOStatus status = rocksdb::FileSystemWrapper::NewWritableFile(name, options, &opened, context);
  if (status.ok()) *file = std::make_unique<LossyFile>(std::move(opened), *this, name);
  return status;
}

IOStatus LossyFiles::ReopenWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                                        std::unique_ptr<rocksdb::FSWritableFile>* file, IODebugContext* context) {
  {
    const std::lock_guard lock(mutex_);
    const IOStatus status = Change();
    if (!status.ok()) return status;
    std::error_code error;
    const std::uint64_t size_bytes = std::filesystem::file_size(name, error);
    if (error) names_.Make(name);
    if (files_.count(name) == 0 && !error) files_[name] = {size_bytes, size_bytes, false};
  }
  std::unique_ptr<rocksdb::FSWritableFile> opened;
  const IOStatus status = rocksdb::FileSystemWrapper::ReopenWritableFile(name, options, &opened, context);
  if (status.ok()) *file = std::make_unique<LossyFile>(std::move(opened), *this, name);
  return status;
}

IOStatus LossyFiles::NewDirectory(const std::string& name, const IOOptions& options,
                                  std::unique_ptr<rocksdb::FSDirectory>* folder, IODebugContext* context) {
  std::unique_ptr<rocksdb::FSDirectory> opened;
  const IOStatus status = rocksdb::FileSystemWrapper::NewDirectory(name, options, &opened, context);
  if (status.ok()) *folder = std::make_unique<LossyFolder>(std::move(opened), *this, name);
  return status;
}

IOStatus LossyFiles::CreateDir(const std::string& name, const IOOptions& options, IODebugContext* context) {
  const std::lock_guard lock(mutex_);
  IOStatus status = Change();
  if (status.ok()) status = rocksdb::FileSystemWrapper::CreateDir(name, options, context);
  if (status.ok()) names_.Make(name);
  return status;
}

IOStatus LossyFiles::CreateDirIfMissing(const std::string& name, const IOOptions& options, IODebugContext* context) {
  return std::filesystem::is_directory(name) ? IOStatus::OK() : CreateDir(name, options, context);
}

IOStatus LossyFiles::LinkFile(const std::string& from, const std::string& to, const IOOptions& options,
                              IODebugContext* context) {
  const std::lock_guard lock(mutex_);
  IOStatus status = Change();
  if (status.ok()) status = rocksdb::FileSystemWrapper::LinkFile(from, to, options, context);
  if (!status.ok()) return status;
  names_.Make(to);
  if (const auto bytes = files_.find(from); bytes != files_.end()) files_[to] = bytes->second;
  return status;
}

// What is known of the bytes goes with the file, or with the folder.
void LossyFiles::Move(const std::string& from, const std::string& to) {
  std::map<std::string, Bytes> moved;
  std::erase_if(files_, [&](const auto& file) {
    const auto& [name, bytes] = file;
    const bool is_moved = name == from || name.starts_with(from + "/");
    if (is_moved) moved[to + name.substr(from.size())] = bytes;
    return is_moved || name == to;
  });
  files_.merge(moved);
}

IOStatus LossyFiles::RenameFile(const std::string& from, const std::string& to, const IOOptions& /*options*/,
                                IODebugContext* /*context*/) {
  const std::lock_guard lock(mutex_);
  const IOStatus status = Change();
  if (!status.ok()) return status;
  if (!std::filesystem::exists(from)) return IOStatus::PathNotFound(from);
  const std::string replaced = names_.Rename(from, to);
  if (!replaced.empty()) Move(to, replaced);
  Move(from, to);
  return status;
}

IOStatus LossyFiles::DeleteFile(const std::string& name, const IOOptions& /*options*/, IODebugContext* /*context*/) {
  const std::lock_guard lock(mutex_);
  const IOStatus status = Change();
  if (!status.ok()) return status;
  if (!std::filesystem::exists(name)) return IOStatus::PathNotFound(name);
  Move(name, names_.Remove(name));
  return status;
}

}  // namespace kelpie::impl_test
