// A copy of the specification and the mapping that shares no value with another one, so that any thread may own it.
//
//   EntitySide side(setup, options);
//   if (side.Map(line, "order-7") == EntitySide::Mapped::kTaken) ... side.observation() ...
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "checker/driver/entity_options.h"
#include "checker/driver/spec_side.h"
#include "checker/entities/entity_line.h"
#include "checker/observe/mapping/mapped_entities.h"
#include "checker/refine/stepper.h"

namespace kelpie::entities {

// By action: EntityStarts::MayFollowAStep. The threads share it, so that only one of them needs a solver for it.
struct SharedAnswers {
  std::mutex mutex;
  std::map<std::string, bool> may_follow_a_step;
};

// What all threads of a check read. It does not change while they work.
struct Setup {
  std::string path;
  std::string spec_file;
  trace::Header header;
  CheckOptions options;
  driver::EntityOptions entities;
  LineOrder order;
  bool does_start_count_lines = false;                   // EntityStart reads LineNumber
  std::map<std::string, std::string> oldest_parts = {};  // then, for a folder of several logs: of each of their files
  observe::LineChoices line_choices = {};
  std::shared_ptr<FileNames> files = std::make_shared<FileNames>();
  std::shared_ptr<SharedAnswers> answers = std::make_shared<SharedAnswers>();
  std::vector<std::string> later_parts = {};  // as in driver::Reading
};

class EntitySide {
 public:
  enum class Mapped : std::uint8_t { kIgnored, kTaken, kError };

  // `setup` outlives the object. Requires: its files have been loaded without an error before.
  EntitySide(const Setup& setup, const CheckOptions& options);

  // `key`: empty for a line that is translated for all entities at once. `is_counted`: if no rule takes the line, the
  // report lists it as ignored.
  [[nodiscard]] Mapped Map(const EntityLine& line, std::string_view key, bool is_counted = false);
  // For EntityStart, after Map: LineNumber becomes EntityLine::number_in_log, which no rotation changes.
  void ReadAsStart(const EntityLine& line);
  // Of the line that was taken last.
  [[nodiscard]] observe::Observation& observation() { return observation_; }
  // `number`: of the line among those of its entity.
  [[nodiscard]] const refine::EventReference& Where(const EntityLine& line, std::uint64_t number);

  [[nodiscard]] const Setup& setup() const { return setup_; }
  [[nodiscard]] driver::SpecSide& spec() { return spec_; }
  [[nodiscard]] observe::Mapping& mapping() const { return *spec_.mapping; }
  [[nodiscard]] observe::MappedEntities& declarations() const { return *spec_.mapping->entities(); }
  [[nodiscard]] const std::shared_ptr<refine::Stepper>& stepper() const { return stepper_; }
  // For a changed copy of the specification, which has no LogInit.
  [[nodiscard]] std::shared_ptr<refine::Stepper> MakeStepper(std::shared_ptr<const program::Program> program,
                                                             bool has_hidden_steps = true) const;

 private:
  const Setup& setup_;
  std::shared_ptr<tla::SourceMap> sources_ = std::make_shared<tla::SourceMap>();
  std::optional<load::MappingFiles> mappings_;
  driver::SpecSide spec_;
  std::shared_ptr<refine::Stepper> stepper_;
  std::optional<observe::Observer> observer_;
  observe::Observation observation_;
  refine::EventReference where_;
  std::optional<std::uint32_t> file_;  // of `where_`
};

// As a check of the trace loads them.
[[nodiscard]] load::MappingFiles LoadMappings(const std::string& trace, const CheckOptions& options,
                                              tla::SourceMap& sources);

}  // namespace kelpie::entities
