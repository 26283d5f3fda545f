// The verbs that run and use real nodes (docs/reference-system/node.md). Each takes its own name as argv[0], and
// returns its exit code.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "impl/actors/registry.h"
#include "impl/machines/bugs.h"
#include "impl/server/etcd_flags.h"

namespace kelpie::server {

inline constexpr int kExitFailed = 1;
inline constexpr int kExitInconclusive = 2;

int RunNode(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunNodeWith(const actors::Registry& types, int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunCall(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunStatus(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunMove(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunDrain(int argc, const char* const* argv, std::ostream& out, std::ostream& err);
int RunProject(int argc, const char* const* argv, std::ostream& out, std::ostream& err);

// A bug of the state machines that a real node runs.
[[nodiscard]] tl::expected<machines::Bug, std::string> FindNodeBug(const std::string& name);

// What is wrong with a value of --etcd, or an empty string.
[[nodiscard]] std::string CheckEtcdEndpoint(const std::string& text);

struct ProjectOptions {
  std::string records;
  std::string out;
  bool is_json_lines = true;
  bool force = false;
  std::vector<std::string> etcd;  // endpoints, if the commits are in its history
  EtcdAccess etcd_access = {};
  std::ostream* warnings = nullptr;  // gets a line if a clock broke its bound; may be null
};
// Returns the number of events.
[[nodiscard]] tl::expected<std::uint64_t, std::string> ProjectRecords(const ProjectOptions& options);

}  // namespace kelpie::server
