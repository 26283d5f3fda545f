// Sends the requests of a recorded run again.
//
//   const Script script = MakeScript(events, lines, program);
//   Replayer replayer(script, lister);
//   runner.RunToEnd(replayer);
//
// A request that is neither enabled nor a probe any more is skipped. A string that first appeared in an answer is an id
// of the system, and later requests get what the new answer has in its place.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "checker/drive/input_source.h"

namespace kelpie::drive {

struct RecordedRequest {
  trace::Value request;
  trace::Value answer;
  std::set<std::string> ids;  // the strings that first appear in this answer
  std::uint64_t line = 0;
};

struct Script {
  RecordedRequest init;
  std::vector<RecordedRequest> requests;
};

// `lines`: of the events; empty: they have none. Events without an input are left out.
[[nodiscard]] Script MakeScript(std::span<const trace::Event> events, std::span<const std::uint64_t> lines,
                                const program::Program& program);

class Replayer : public InputSource {
 public:
  // Both outlive the object.
  Replayer(const Script& script, const InputLister& lister) : script_(script), observe_{lister.observe()} {}

  [[nodiscard]] const Choice* Next(std::span<const trace::Event> answer, const PositionRef& position) override;

  [[nodiscard]] const std::vector<const RecordedRequest*>& skipped() const { return skipped_; }
  // The requests that the run did not come to.
  [[nodiscard]] std::span<const RecordedRequest> unsent() const { return std::span(script_.requests).subspan(next_); }
  // By the number of events before a request: the position in which it was chosen.
  [[nodiscard]] const std::map<std::size_t, PositionRef>& positions() const { return positions_; }

 private:
  void MatchIds(const trace::Value& recorded, const trace::Value& fresh);
  [[nodiscard]] trace::Value WithNewIds(const trace::Value& value) const;

  const Script& script_;
  Choice observe_;
  const RecordedRequest* sent_ = &script_.init;
  std::size_t next_ = 0;
  std::size_t event_count_ = 0;
  std::map<std::string, std::string> new_ids_;
  std::vector<const RecordedRequest*> skipped_;
  std::map<std::size_t, PositionRef> positions_;
};

}  // namespace kelpie::drive
