// A checkpoint as a file: one JSON object (kelpie.checkpoint/1). checker/stored converts those of earlier releases.
//
//   std::string text = CheckpointText(checkpoint);
//   std::optional<TraceCheckpoint> back = ReadCheckpoint(text);     // nothing: it is none
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/driver/mapping_digest.h"
#include "checker/refine/checkpoint.h"
#include "trace/value/digest.h"

namespace kelpie::driver {

using Digest = trace::Digest;

// What the verdict hangs on besides the trace.
struct CheckedBy {
  std::string spec;     // name
  std::string modules;  // digests
  std::string model;    // of the model file and the constants of the trace
  std::string mapping;  // empty: none
  MappingDigest present_mapping = {};  // of a running check; it is not stored
};

struct SideCheckpoint {
  CheckedBy by;
  refine::Checkpoint known;
  std::vector<std::uint64_t> rules_taken;  // of the mapping
  std::vector<observe::IgnoredLines> ignored;
  std::vector<std::vector<std::string>> audit;  // observe::MappingAudit::Rows
};

struct TraceCheckpoint {
  std::uint64_t events = 0;  // of the trace that are behind it
  std::string trace;         // digest of them
  std::string options;       // those that say which behaviors explain a trace
  std::vector<SideCheckpoint> sides;
};

[[nodiscard]] std::string CheckpointText(const TraceCheckpoint& checkpoint);
[[nodiscard]] std::optional<TraceCheckpoint> ReadCheckpoint(const std::string& text);

}  // namespace kelpie::driver
