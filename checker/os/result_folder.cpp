#include "checker/os/result_folder.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "trace/value/folder_list.h"

namespace kelpie::os {

namespace fs = std::filesystem;

namespace {

std::vector<std::string> ListedIn(const fs::path& folder) {
  std::vector<std::string> names{trace::kFolderListName};
  std::ifstream list(folder / trace::kFolderListName);
  for (std::string line; std::getline(list, line);) names.push_back(line);
  return names;
}

std::string FolderErrorText(const trace::Error& error) {
  return "cannot write " + error.place.file + ": " + error.found;
}

}  // namespace

std::string WhyNotWritten(const std::string& folder) {
  const fs::path whole = folder;
  std::error_code failure;
  if (!fs::exists(whole, failure)) return "";
  if (!fs::is_directory(whole, failure)) return folder + " is there and no folder";
  const std::vector<std::string> own = ListedIn(whole);
  for (fs::directory_iterator entry(whole, failure), end; !failure && entry != end; entry.increment(failure)) {
    const std::string name = entry->path().filename().string();
    if (std::find(own.begin(), own.end(), name) == own.end() || !fs::is_regular_file(entry->symlink_status(failure)))
      return folder + " holds " + name + ", which check did not write";
  }
  return failure ? folder + " cannot be read: " + failure.message() : "";
}

ResultFolder::ResultFolder(const std::string& folder) : folder_(folder) {
  auto output = trace::io::TemporaryPath::CreateFor(folder, trace::io::TemporaryPath::Kind::kFolder);
  if (output.ok()) {
    fresh_ = output_.emplace(std::move(*output)).path();
  } else {
    error_ = FolderErrorText(output.error());
  }
}

std::string ResultFolder::Commit(const std::vector<std::string>& files) {
  if (!error_.empty()) return error_;
  std::ofstream list(fs::path(fresh_) / trace::kFolderListName);
  for (const std::string& file : files) list << file << "\n";
  list.close();
  if (!list) return "cannot write to " + fresh_;
  if (std::string why = WhyNotWritten(folder_); !why.empty()) return why;
  const trace::Status committed = output_->Commit();
  if (!committed.ok()) return FolderErrorText(committed.error());
  output_.reset();  // and with it the earlier files
  return "";
}

}  // namespace kelpie::os
