#include "checker/entities/entity_side.h"
#include "checker/driver/log/unknown_lines.h"

#include <stdexcept>
#include <utility>
#include <vector>

namespace kelpie::entities {

load::MappingFiles LoadMappings(const std::string& trace, const CheckOptions& options, tla::SourceMap& sources) {
  tla::Diagnostics reported_elsewhere;
  std::vector<std::string> places = options.specs;
  places.insert(places.end(), options.library.begin(), options.library.end());
  return {options.maps, places, trace, sources, reported_elsewhere};
}

EntitySide::EntitySide(const Setup& setup, const CheckOptions& options)
    : setup_(setup),
      mappings_(LoadMappings(setup.path, options, *sources_)),
      spec_(driver::SpecSide::Load(setup.spec_file, setup.path, setup.header, options, *mappings_, *sources_, false,
                                   nullptr, nullptr, setup.later_parts)) {
  if (!spec_.checker || !spec_.mapping || spec_.mapping->entities() == nullptr)
    throw std::runtime_error("the specification or the mapping has changed while the check began");
  spec_.c.sources = sources_;
  spec_.checker.reset();
  driver::GoOnPastUnknownLines(spec_, setup.path, setup.options);
  spec_.mapping->ReadAs(setup.line_choices);
  if (setup.options.shows_ignored) spec_.mapping->KeepIgnoredText();
  refine::Budget& budget = spec_.search.budget;
  budget.strategy = refine::Strategy::kFrontier;
  budget.holds_unknown = true;
  budget.progress = nullptr;
  budget.assumes_end = false;  // only the replays at the end of the log are closed
  stepper_ = std::make_shared<refine::Stepper>(spec_.loaded.program, spec_.constants, budget, spec_.search.eval,
                                               spec_.search.guards);
  observer_.emplace(spec_.loaded.program, setup.header, &stepper_->evaluator());
}

std::shared_ptr<refine::Stepper> EntitySide::MakeStepper(std::shared_ptr<const program::Program> program,
                                                         bool has_hidden_steps) const {
  refine::Budget budget = spec_.search.budget;
  budget.log_start = nullptr;
  if (!has_hidden_steps) budget.hidden = {};
  return std::make_shared<refine::Stepper>(std::move(program), spec_.constants, std::move(budget), spec_.search.eval,
                                           spec_.search.guards);
}

const refine::EventReference& EntitySide::Where(const EntityLine& line, std::uint64_t number) {
  if (std::exchange(file_, line.position.file) != line.position.file)
    where_.file = setup_.files->NameOf(line.position.file);
  if (where_.id.node != line.event.id.node) where_.id.node = line.event.id.node;
  where_.id.incarnation = line.event.id.incarnation;
  where_.id.seq = line.event.id.seq;
  where_.index = number;
  where_.offset = line.offset;
  where_.line = line.position.line;
  return where_;
}

EntitySide::Mapped EntitySide::Map(const EntityLine& line, std::string_view key, bool is_counted) {
  declarations().Select(key);
  const refine::EventReference& where = Where(line, line.position.index);
  driver::EventMapper::Mapped mapped = spec_.mapper->MapLine(line.event, where);
  if (!mapped.ok()) return Mapped::kError;
  if (is_counted) mapping().NoteIgnored(mapped.value(), where.file, where.line, false, where.index);
  const bool is_bad = observer_->Observe(mapped.value().event, mapped.value().terms, observation_).has_value();
  mapping().Recycle(std::move(mapped.value()));
  if (is_bad) return Mapped::kError;
  return observation_.is_seen ? Mapped::kTaken : Mapped::kIgnored;
}

// If the line cannot be read, Map has reported that.
void EntitySide::ReadAsStart(const EntityLine& line) {
  if (line.number_in_log > 0) (void)mapping().ReadFirstLine(line.event, {where_.file, line.number_in_log});
}

}  // namespace kelpie::entities
