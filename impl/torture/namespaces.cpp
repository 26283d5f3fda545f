#include "impl/torture/namespaces.h"

#include <fcntl.h>
#include <sched.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string_view>
#include <system_error>
#include <utility>

#include "impl/torture/child_process.h"

namespace kelpie::torture {
namespace {

constexpr const char* kSubnet = "192.0.2.";  // reserved for documentation by RFC 5737
constexpr const char* kEmptyTable =
    "add table bridge kelpie\n"
    "add chain bridge kelpie faults { type filter hook forward priority 0; }\n"
    "flush chain bridge kelpie faults\n";

void CheckCall(bool has_succeeded, const std::string& what) {
  if (!has_succeeded) throw std::system_error(errno, std::generic_category(), what);
}

void WriteText(const std::string& path, const std::string& text) {
  std::ofstream file(path);
  CheckCall(static_cast<bool>(file << text << std::flush), "cannot write " + path);
}

// Moves the calling thread into a new network namespace, and returns it.
server::Descriptor EnterNewNamespace() {
  CheckCall(unshare(CLONE_NEWNET) == 0, "the kernel refuses a network namespace");
  server::Descriptor net(open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC));
  CheckCall(net.get() >= 0, "cannot open /proc/thread-self/ns/net");
  return net;
}

// The user becomes root in a new user namespace, so that `ip` and `nft` keep their capabilities when they start.
void EnterUserNamespace() {
  const std::string user = std::to_string(geteuid());
  const std::string group = std::to_string(getegid());
  CheckCall(unshare(CLONE_NEWUSER) == 0,
            "this user has no privilege for them, and the kernel refuses a user namespace");
  WriteText("/proc/self/setgroups", "deny");
  WriteText("/proc/self/uid_map", "0 " + user + " 1");
  WriteText("/proc/self/gid_map", "0 " + group + " 1");
}

server::Descriptor LeaveMachineNamespace() {
  try {
    return EnterNewNamespace();
  } catch (const std::system_error& error) {
    if (error.code() != std::errc::operation_not_permitted) throw;
  }
  EnterUserNamespace();
  return EnterNewNamespace();
}

}  // namespace

Namespaces::Namespaces(const std::string& folder, std::vector<std::string> names)
    : folder_(folder + "/network"), names_(std::move(names)) {
  std::filesystem::create_directories(folder_);
  try {
    ip_program_ = FindProgram("ip", "iproute2");
    nft_program_ = FindProgram("nft", "nftables");
    openssl_program_ = FindProgram("openssl", "openssl");
    hub_.net = LeaveMachineNamespace();
    hub_.ip = kSubnet + std::string("1");
    RunScript(ip_program_, "-batch",
              "link set dev lo up\nlink add name hub type bridge\naddress add " + hub_.ip +
                  "/24 dev hub\nlink set dev hub up\n",
              hub_.net);
    for (const std::string& name : names_) {
      Host& host = hosts_[name];
      host.ip = kSubnet + std::to_string(10 + hosts_.size());
      Connect(host, "host" + std::to_string(hosts_.size()));
    }
    RunScript(nft_program_, "--file", kEmptyTable, hub_.net);
    Drop({{names_, names_, 1}});  // it needs every part of nftables that a fault needs
    Drop({});
  } catch (const std::system_error& error) {
    throw NoNamespacesError(error.what());
  }
  Certify("ca", hub_);
  for (auto& [name, host] : hosts_) Certify(name, host);
  Certify("client", hub_);
  const auto read = [](const std::string& path) { return server::ReadWholeFile(path).value_or(""); };
  client_tls_ = {read(hub_.authority_path), read(hub_.certificate_path), read(hub_.key_path)};
}

void Namespaces::Connect(Host& host, const std::string& link) {
  host.net = EnterNewNamespace();
  CheckCall(setns(hub_.net.get(), CLONE_NEWNET) == 0, "cannot return to the namespace of the bridge");
  const std::string hub_path = "/proc/" + std::to_string(getpid()) + "/fd/" + std::to_string(hub_.net.get());
  RunScript(ip_program_, "-batch",
            "link set dev lo up\nlink add name eth0 type veth peer name " + link + " netns " + hub_path +
                "\naddress add " + host.ip + "/24 dev eth0\nlink set dev eth0 up\n",
            host.net);
  RunScript(ip_program_, "-batch", "link set dev " + link + " master hub up\n", hub_.net);
}

// The name "ca" makes the authority.
void Namespaces::Certify(const std::string& name, Host& host) {
  host.authority_path = folder_ + "/ca.pem";
  host.certificate_path = folder_ + "/" + name + ".pem";
  host.key_path = folder_ + "/" + name + ".key";
  const std::string config = folder_ + "/openssl.cnf";
  WriteText(config,
            name == "ca" ? "[own]\nbasicConstraints=critical,CA:TRUE\n" : "[own]\nsubjectAltName=IP:" + host.ip + "\n");
  std::vector<std::string> command = {openssl_program_, "req", "-x509", "-config", config, "-extensions", "own"};
  command.insert(command.end(), {"-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2"});
  command.insert(command.end(), {"-subj", "/CN=" + name, "-keyout", host.key_path, "-out", host.certificate_path});
  if (name != "ca") command.insert(command.end(), {"-CA", host.authority_path, "-CAkey", folder_ + "/ca.key"});
  Run(command, hub_.net);
}

std::uint64_t Namespaces::Drop(const std::vector<PacketLoss>& losses) {
  constexpr std::string_view kCounter = "counter packets ";
  const std::string rules = Run({nft_program_, "list", "table", "bridge", "kelpie"}, hub_.net);
  std::uint64_t dropped = 0;
  for (std::size_t at = rules.find(kCounter); at != std::string::npos; at = rules.find(kCounter, at + 1)) {
    dropped += std::strtoull(rules.c_str() + at + kCounter.size(), nullptr, 10);
  }
  std::string script = kEmptyTable;
  for (const PacketLoss& loss : losses) {
    script += "add rule bridge kelpie faults ip saddr " + AddressSet(loss.senders) + " ip daddr " +
              AddressSet(loss.receivers);
    if (loss.percent < 100) script += " numgen random mod 100 < " + std::to_string(loss.percent);
    script += " counter drop\n";
  }
  RunScript(nft_program_, "--file", script, hub_.net);
  return dropped;
}

std::string Namespaces::AddressSet(const std::vector<std::string>& names) const {
  std::string set;
  for (const std::string& name : names) set += (set.empty() ? "{ " : ", ") + HostOf(name).ip;
  return set + " }";
}

std::string Namespaces::Run(const std::vector<std::string>& command, const server::Descriptor& net) {
  // Without a descriptor the program would stay in whichever namespace this thread is in.
  CheckCall(net.get() >= 0, "there is no namespace for " + command.front());
  const std::string path = folder_ + "/output";
  std::filesystem::remove(path);
  const int exit = ChildProcess(command, path, net.get()).Wait();
  std::string output = server::ReadWholeFile(path).value_or("");
  if (exit == 0) return output;
  throw std::system_error(ENOTSUP, std::generic_category(),
                          command.front() + " failed (" + output.substr(0, output.find('\n')) + ")");
}

std::string Namespaces::RunScript(const std::string& program, const char* option, const std::string& script,
                                  const server::Descriptor& net) {
  WriteText(folder_ + "/input", script);
  return Run({program, option, std::filesystem::absolute(folder_ + "/input")}, net);
}

}  // namespace kelpie::torture
