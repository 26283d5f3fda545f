#include "checker/driver/input/pipe_copy.h"

#include <filesystem>
#include <utility>

namespace kelpie::driver {

// The name of a pipe may give its format, so the copy has the same.
PipeCopy::PipeCopy(trace::io::TemporaryPath folder, const std::string& pipe)
    : folder_(std::move(folder)),
      path_((folder_.path() / std::filesystem::path(pipe).filename()).string()),
      name_(pipe == "-" ? "<stdin>" : pipe),
      file_(path_, std::ios::binary) {}

std::shared_ptr<PipeCopy> PipeCopy::Create(const std::string& pipe) {
  std::error_code error;
  const std::string parent = std::filesystem::temp_directory_path(error).string();
  if (error) return nullptr;
  auto folder = trace::io::TemporaryPath::Create(parent, trace::io::TemporaryPath::Kind::kFolder);
  return folder.ok() ? std::make_shared<PipeCopy>(std::move(*folder), pipe) : nullptr;
}

std::function<void(std::string_view)> PipeCopy::Writer(const std::shared_ptr<PipeCopy>& copy) {
  return [weak = std::weak_ptr(copy)](std::string_view bytes) {
    if (const std::shared_ptr<PipeCopy> alive = weak.lock()) alive->Append(bytes);
  };
}

void PipeCopy::Append(std::string_view bytes) {
  if (!file_.is_open()) return;
  byte_count_ += bytes.size();
  const bool is_written = !is_capped() && file_.write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  if (is_written && !bytes.empty()) return;
  file_.close();
  is_whole_ = is_written && file_.good();
  std::error_code ignored;
  if (!is_whole_) std::filesystem::remove(path_, ignored);
}

}  // namespace kelpie::driver
