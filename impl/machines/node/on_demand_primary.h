// A MigrationPrimary without a list of actors. It looks at an actor while a move is asked for or its journal is open.
//
//   primary.Step(now, standing, MoveInput{"a1", "n2"});
//   primary.Step(now, standing, MoveInput{"a1", ""});   // somebody has found the actor's migration unfinished
//
// The ResumeScan finds the migrations of earlier primaries, and gives an actor the activation that a migration has
// left it without.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "impl/machines/migration/migration_primary.h"
#include "impl/machines/node/resume_scan.h"

namespace kelpie::machines {

class OnDemandPrimary final : private MigrationPrimary {
 public:
  // Requires: the scan outlives the primary.
  OnDemandPrimary(const NodeOptions& options, ResumeScan& scan)
      : MigrationPrimary(HostOptionsOf(options)), scan_(scan) {}

  MigrationOutputs Step(const env::Moment& now, const Standing& standing, PrimaryInput input);

 private:
  void NoteJournals(const env::Moment& now, const store::ReadReply& reply);
  void ForgetFinished(std::int64_t reading_ms, bool is_in_office);

  // A start without a reply may still land. Its actor is looked at for so many polls.
  static constexpr std::int64_t kPollsAfterStart = 90;

  ResumeScan& scan_;
  std::map<std::string, std::int64_t> starting_;  // until when; of actors whose start has not been seen in the journal
  std::set<std::string> finished_;                // actors whose journal was not open when it was last read
};

}  // namespace kelpie::machines
