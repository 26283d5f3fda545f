#include "impl/server/data_directory.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <filesystem>
#include <sstream>

#include "impl/rpc/address.h"
#include "impl/wire/schema.h"
#include "trace/io/destination.h"

namespace kelpie::server {
namespace {

constexpr const char* kIdentityFile = "identity";
constexpr const char* kJoinFile = "join";
// The first format differs only in having no write-ahead log. A program that does not know the log must not open a
// directory that has one.
constexpr const char* kFirstDirectoryFormat = "kelpie.node/1";
constexpr const char* kDirectoryFormat = "kelpie.node/2";
constexpr std::array<const char*, 3> kStoreNames = {"embedded", "remote", "etcd"};

std::string NextFileOf(const std::string& name) { return name + ".new"; }

std::string IdentityText(const Identity& identity, const std::string& format = kDirectoryFormat) {
  std::ostringstream text;
  text << "format " << format << "\nnode " << identity.node << "\ncluster " << identity.cluster.id << "\nmembers "
       << JoinNames(identity.cluster.members) << "\nactors " << JoinNames(identity.cluster.actors) << "\nstore "
       << kStoreNames.at(static_cast<std::size_t>(identity.store)) << "\nfirst-process " << identity.first_process
       << "\nprocess " << identity.process << "\n";
  return text.str();
}

tl::expected<Identity, std::string> ParseIdentity(const std::string& bytes) {
  std::istringstream text(bytes);
  std::string label;
  std::string format;
  text >> label >> format;
  const bool is_known = format == kDirectoryFormat || format == kFirstDirectoryFormat;
  if (label == "format" && format.starts_with("kelpie.node/") && !is_known) {
    return tl::make_unexpected("has the format " + format + ", and this program reads " + kDirectoryFormat +
                               "; use the program that wrote it");
  }
  Identity identity;
  std::string members;
  std::string actors;
  std::string store;
  text >> label >> identity.node >> label >> identity.cluster.id >> label >> members >> label >> actors >> label >>
      store >> label >> identity.first_process >> label >> identity.process;
  identity.cluster.members = SplitNames(members);
  identity.cluster.actors = SplitNames(actors);
  for (const StoreKind kind : {StoreKind::kRemote, StoreKind::kEtcd}) {
    if (store == kStoreNames.at(static_cast<std::size_t>(kind))) identity.store = kind;
  }
  if (!is_known || IdentityText(identity, format) != bytes || !wire::CheckCluster(identity.cluster).empty()) {
    return tl::make_unexpected("is damaged; restore it from a copy");
  }
  return identity;
}

}  // namespace

std::string JoinNames(const std::vector<std::string>& names) {
  std::string list;
  for (const std::string& name : names) list += (list.empty() ? "" : ",") + name;
  return list;
}

std::vector<std::string> SplitNames(const std::string& list) {
  std::vector<std::string> names;
  std::istringstream text(list);
  for (std::string name; std::getline(text, name, ',');) names.push_back(name);
  return names;
}

tl::expected<DataDirectory, std::string> DataDirectory::Open(const std::string& path) {
  std::error_code error;
  std::filesystem::create_directories(path, error);
  if (error) return tl::make_unexpected("cannot create the data directory " + path + ": " + error.message());
  Descriptor folder(open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (folder.get() < 0 || access(path.c_str(), W_OK) != 0) {
    return tl::make_unexpected(SystemError("cannot write to the data directory " + path));
  }
  if (flock(folder.get(), LOCK_EX | LOCK_NB) != 0) {
    return tl::make_unexpected(errno == EWOULDBLOCK
                                   ? "another process uses the data directory " + path + "; stop it first"
                                   : SystemError("cannot lock the data directory " + path));
  }
  DataDirectory directory(path, std::move(folder));
  const std::string file = path + "/" + kIdentityFile;
  if (!std::filesystem::exists(file, error)) {
    for (const auto& entry : std::filesystem::directory_iterator(path, error)) {
      if (entry.path().filename() == NextFileOf(kIdentityFile) || entry.path().filename() == "lost+found") continue;
      return tl::make_unexpected(path + " is not empty and is not a node's data directory; name another with --data");
    }
    return directory;
  }
  const auto bytes = ReadWholeFile(file);
  if (!bytes) return tl::make_unexpected(bytes.error());
  auto identity = ParseIdentity(*bytes);
  if (!identity) return tl::make_unexpected(file + " " + identity.error());
  directory.has_had_wal_ = identity->process >= identity->first_process && *bytes == IdentityText(*identity);
  directory.identity_ = std::move(*identity);
  return directory;
}

tl::expected<std::string, std::string> DataDirectory::ReadJoin() const {
  const std::string file = path_ + "/" + kJoinFile;
  if (std::error_code error; !std::filesystem::exists(file, error)) return std::string();
  auto line = ReadWholeFile(file);
  if (!line) return line;
  if (line->ends_with('\n')) {
    line->pop_back();
    if (rpc::ParseAddress(*line, true)) return line;
  }
  return tl::make_unexpected(file + " is not one line with an address; start the node with --join");
}

std::string DataDirectory::SaveJoin(const std::string& address) {
  return ReadJoin().value_or("") == address ? "" : ReplaceFile(kJoinFile, address + "\n");
}

std::string DataDirectory::ReplaceFile(const std::string& name, const std::string& text) {
  const int folder = folder_.get();
  const std::string failure = "cannot write " + path_ + "/" + name;
  const std::string next = NextFileOf(name);
  const Descriptor file(openat(folder, next.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0644));
  if (file.get() < 0) return SystemError(failure);
  errno = trace::io::WriteAll(file.get(), text);
  if (errno != 0 || fsync(file.get()) != 0 || renameat(folder, next.c_str(), folder, name.c_str()) != 0 ||
      fsync(folder) != 0) {
    return SystemError(failure);
  }
  return "";
}

std::string DataDirectory::Save(const Identity& identity) {
  if (std::string problem = ReplaceFile(kIdentityFile, IdentityText(identity)); !problem.empty()) return problem;
  if (!identity_) {
    const Descriptor parent(openat(folder_.get(), "..", O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (parent.get() < 0 || fsync(parent.get()) != 0) return SystemError("cannot sync the parent of " + path_);
  }
  identity_ = identity;
  return "";
}

}  // namespace kelpie::server
