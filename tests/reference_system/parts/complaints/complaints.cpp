#include "tests/reference_system/parts/complaints/complaints.h"

namespace kelpie::impl_test {

std::string ComplaintAbout(const std::string& system, std::uint64_t seed) {
  constexpr machines::Bug kNone = machines::Bug::kNone;
  if (system == "log") return ComplaintAboutLog(seed, kNone);
  if (system == "migration") return ComplaintAboutMigration(seed, kNone);
  if (system == "membership") return ComplaintAboutMembership(seed, kNone);
  if (system == "ownership") return ComplaintAboutOwnership(seed, kNone);
  if (system == "agent") return ComplaintAboutAgents(seed, kNone);
  if (system == "registry") return ComplaintAboutRegistry(seed, kNone);
  if (system == "store") return ComplaintAboutStore(seed, kNone);
  return "";
}

}  // namespace kelpie::impl_test
