// A MigrationPrimary without a list of actors. It looks at an actor while a move is asked for or its journal is open.
//
//   primary.Step(now, standing, MoveInput{"a1", "n2"});
//   primary.Step(now, standing, MoveInput{"a1", ""});   // a host has found the actor's migration unfinished
//
// A new primary does not search for its predecessor's migrations. One that is left open harms nobody until the actor is
// called, and then the host that reads its journal reports it.
#pragma once

#include <set>
#include <string>

#include "impl/machines/migration/migration_primary.h"
#include "impl/machines/node/node_types.h"

namespace kelpie::machines {

class OnDemandPrimary final : private MigrationPrimary {
 public:
  explicit OnDemandPrimary(const NodeOptions& options) : MigrationPrimary(HostOptionsOf(options)) {}

  MigrationOutputs Step(const env::Moment& now, const Standing& standing, PrimaryInput input);

 private:
  void NoteJournals(const store::ReadReply& reply);
  void ForgetFinished(std::int64_t reading_ms, bool is_in_office);

  std::set<std::string> finished_;  // actors whose journal was not open when it was last read
};

}  // namespace kelpie::machines
