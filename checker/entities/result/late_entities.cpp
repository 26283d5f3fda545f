#include "checker/entities/result/late_entities.h"

#include <string>
#include <utility>
#include <vector>

#include "checker/driver/files/late_start.h"
#include "checker/observe/mapping/entity_tick.h"

namespace kelpie::entities {

namespace {

driver::KeptRejection KeptRejectionOf(const FinishedPass& pass, const report::EntityExample& example) {
  driver::KeptRejection kept{.key = example.key, .result = &example.check.result};
  const auto place_of = [&](const LinePosition& at) {
    return refine::EventReference{.index = at.index, .file = pass.setup.files->NameOf(at.file), .line = at.line};
  };
  for (const auto& [title, cause] : pass.findings.state().causes) {
    const Replay& replay = cause.example.replay;
    if (replay.key != example.key || cause.example.position.index != example.index) continue;
    kept.where = place_of(cause.example.position);
    for (EntityLine& line : DecodeLines((replay.earlier ? replay.earlier->lines : "") + replay.segment.lines)) {
      // The analysis allows any number of ticks between two lines.
      if (!observe::TimeOfTick(line.event)) kept.lines.emplace_back(std::move(line.event), place_of(line.position));
    }
    break;
  }
  return kept;
}

}  // namespace

void DoubtLateEntities(const FinishedPass& pass, driver::TraceInput& input, report::CheckCase& c) {
  if (!c.entities || !driver::Violates(c.result) || driver::MayReadEntitiesAgain(pass.setup.options)) return;
  // The parts that the checkpoint covers may be gone, so only it knows whether the check began in a rotated log.
  std::vector<driver::PartAfterGap> gaps = driver::FindPartsAfterGaps(pass.result.rotated_logs, true);
  if (!pass.result.oldest_part.empty() && !c.entities->has_start)
    gaps.insert(gaps.begin(), {{pass.result.oldest_part}, true});
  if (gaps.empty()) return;
  std::vector<driver::KeptRejection> rejections;
  for (const report::EntityCause& cause : c.entities->causes) {
    if (cause.verdict == refine::Verdict::kViolates && !cause.is_accepted)
      rejections.push_back(KeptRejectionOf(pass, cause.example));
  }
  // The lost lines of one log may belong between any two kept lines of the others.
  if (pass.events.merged().files().size() > 1) rejections.clear();
  driver::DoubtKeptRejections(input, gaps, rejections, c);
}

}  // namespace kelpie::entities
