#include "impl/disk/faulty_disk.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <system_error>

namespace kelpie::disk {
namespace {

void SetText(std::array<char, PATH_MAX>& field, const std::string& text) {
  field[text.copy(field.data(), field.size() - 1)] = '\0';
}

// Unlike a file's own path, this one has no space or colon, at which the loader would split it.
std::string SharedPathOf(int file) { return "/proc/" + std::to_string(getpid()) + "/fd/" + std::to_string(file); }

}  // namespace

FaultyDisk::FaultyDisk(const std::string& library, const std::filesystem::path& folder)
    : folder_(std::filesystem::weakly_canonical(std::filesystem::absolute(folder))),
      library_(open(library.c_str(), O_RDONLY | O_CLOEXEC)) {
  if (library_ < 0) throw std::system_error(errno, std::generic_category(), "cannot load " + library);
  memory_ = memfd_create("journal", MFD_CLOEXEC);
  const bool is_sized = memory_ >= 0 && ftruncate(memory_, sizeof(Journal)) == 0;
  void* memory = is_sized ? mmap(nullptr, sizeof(Journal), PROT_READ | PROT_WRITE, MAP_SHARED, memory_, 0) : MAP_FAILED;
  if (memory == MAP_FAILED) {
    const int error = errno;
    close(memory_);
    close(library_);
    throw std::system_error(error, std::generic_category(), "cannot make the journal of " + folder_.string());
  }
  journal_ = static_cast<Journal*>(memory);
  SetText(journal_->folder, folder_);
}

FaultyDisk::~FaultyDisk() {
  munmap(journal_, sizeof(Journal));
  close(memory_);
  close(library_);
}

std::vector<std::string> FaultyDisk::Environment() const {
  const auto inherited = [](const char* name) {
    const char* value = std::getenv(name);
    return value == nullptr ? "" : std::string(":") + value;
  };
  // The address sanitizer refuses to start behind another library, unless it has this option.
  return {"LD_PRELOAD=" + SharedPathOf(library_) + inherited("LD_PRELOAD"),
          kJournalVariable + ("=" + SharedPathOf(memory_)),
          "ASAN_OPTIONS=verify_asan_link_order=0" + inherited("ASAN_OPTIONS")};
}

void FaultyDisk::Inject(Fault fault, const std::string& subfolder, std::uint64_t pattern) {
  journal_->fault = Fault::kNone;
  if (fault == Fault::kNone) return;
  SetText(journal_->scope, subfolder.empty() ? "" : (folder_.filename() / subfolder).string());
  journal_->pattern = pattern;
  journal_->hit_count = 0;
  journal_->fault = fault;
}

std::uint64_t FaultyDisk::LosePower(const Survival& survives) {
  Inject(Fault::kNone);
  const std::uint64_t count = journal_->is_changing ? 0 : UndoUnsynced(folder_, journal_->Entries(), survives);
  journal_->Forget();
  return count;
}

}  // namespace kelpie::disk
