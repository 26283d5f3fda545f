#include "checker/entities/storage/entity_checkpoint.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string_view>
#include <utility>

#include "trace/value/digest.h"

namespace kelpie::entities {

template <typename Io, OfType<EntityCheckpoint> T>
void Transfer(Io& io, T& checkpoint) {
  io(checkpoint.by.spec, checkpoint.by.modules, checkpoint.by.model, checkpoint.by.mapping, checkpoint.options,
     checkpoint.files, checkpoint.parts, checkpoint.router, checkpoint.tally, checkpoint.findings, checkpoint.workers);
}

namespace {

constexpr std::array<std::string_view, 5> kVersions = {"1", "1.1", "1.3", "1.4", "1.5"};
constexpr std::ptrdiff_t kFirstWithTimers = 2;  // index in kVersions

std::string FormatLine(std::string_view version) {
  return R"({"format":"kelpie.entity_checkpoint/)" + std::string(version) + "\"}\n";
}

}  // namespace

EntityCheckpoint CheckpointOf(const Setup& setup, driver::CheckedBy by) {
  std::string options;
  for (const refine::HiddenAction& hidden : setup.options.budget.hidden.actions)
    options += " --hidden " + hidden.Text();
  const driver::EntityOptions& entities = setup.entities;
  if (entities.shard_count > 1)
    options += " --shard " + std::to_string(entities.shard + 1) + "/" + std::to_string(entities.shard_count);
  return {std::move(by), std::move(options)};
}

std::string CheckpointBytes(const EntityCheckpoint& checkpoint) {
  std::string bytes = FormatLine(kVersions.back());
  const RouterState& router = checkpoint.router;
  ByteWriter io(bytes);
  io(checkpoint, checkpoint.tally.has_observed, checkpoint.tally.unchecked, checkpoint.failed);
  io(EncodeTimelines(checkpoint.findings));
  io(router.tick_time, checkpoint.timers, router.run, checkpoint.tally.ties);
  if (router.scale_ns) {
    io(*router.scale_ns, router.run, router.runs_by_node, router.clock_shift_ns);
    for (const LogPart& part : checkpoint.parts) io(part.last_line, part.sample_offset, part.sample_digest);
  }
  return bytes += trace::DigestOf(bytes);
}

tl::expected<EntityCheckpoint, observe::BadInput> ReadEntityCheckpoint(const std::string& path,
                                                                       const EntityCheckpoint& own) {
  constexpr std::size_t kDigestBytes = 16;
  const auto fail = [&](std::string message, std::string hint) {
    return tl::make_unexpected(observe::BadInput{"bad-checkpoint", std::move(message), path, "", std::move(hint)});
  };
  const std::string anew = "check the log from its beginning, without --resume";
  std::error_code ignored;
  std::ifstream file(path, std::ios::binary);
  if (!std::filesystem::is_regular_file(path, ignored) || !file) return fail("the checkpoint cannot be read", anew);
  std::string start = FormatLine(kVersions.back());
  start.resize(static_cast<std::size_t>(file.read(start.data(), std::ssize(start)).gcount()));
  const auto* const version =
      std::ranges::find_if(kVersions, [&](std::string_view one) { return start.starts_with(FormatLine(one)); });
  if (version == kVersions.end()) return fail("this is no checkpoint of a mapping that defines Entities", anew);
  const std::string format = FormatLine(*version);
  std::ostringstream content;
  content << start << file.rdbuf();
  const std::string bytes = std::move(content).str();
  const std::string_view body = std::string_view(bytes).substr(0, bytes.size() - kDigestBytes);
  if (body.size() < format.size() || !bytes.ends_with(trace::DigestOf(body)))
    return fail("the checkpoint is damaged", anew);
  ByteReader io(body.substr(format.size()));
  auto checkpoint = io.Read<EntityCheckpoint>();
  checkpoint.tally.has_observed = io.is_at_end() || io.Read<bool>();  // the last fields are optional
  if (!io.is_at_end()) io(checkpoint.tally.unchecked, checkpoint.failed);
  DecodeTimelines(io.is_at_end() ? "" : io.Read<std::string_view>(), checkpoint.findings);
  RouterState& router = checkpoint.router;
  if (version - kVersions.begin() >= kFirstWithTimers)
    io(router.tick_time, checkpoint.timers, router.run, checkpoint.tally.ties);
  router.scale_ns = io.is_at_end() ? std::nullopt : std::optional(io.Read<std::int64_t>());
  if (!io.is_at_end()) {
    io(router.run, router.runs_by_node, router.clock_shift_ns);
    for (LogPart& part : checkpoint.parts) io(part.last_line, part.sample_offset, part.sample_digest);
  }
  const driver::CheckedBy& by = checkpoint.by;
  if (by.spec != own.by.spec || by.modules != own.by.modules)
    return fail("the specification has changed since the checkpoint", anew);
  if (by.model != own.by.model) return fail("the model has changed since the checkpoint", anew);
  if (!own.by.present_mapping.Continues(by.mapping)) {
    return fail("the mapping has changed since the checkpoint",
                "restore its rules, or " + anew + "; declarations such as IgnoredLines may be added");
  }
  if (checkpoint.options != own.options) {
    return fail("the checkpoint was written with other options",
                checkpoint.options.empty() ? "leave out --hidden and --shard" : "give" + checkpoint.options);
  }
  checkpoint.by = own.by;
  return checkpoint;
}

}  // namespace kelpie::entities
