// The requests of a recorded run, and the ids in them that the system has invented.
//
//   const Script script = MakeScript(events, lines, program);
//   ids.NoteAnswer(script.requests[0], claims, before, after);
//   const trace::Value request = ids.Translate(script.requests[1].request);
//
// A string is an id if it first appeared in an answer. An integer is one if it was an output that entered the state.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "checker/drive/run/protocol.h"

namespace kelpie::drive {

struct RecordedRequest {
  trace::Value request;
  std::vector<trace::Claim> answer = {};
  std::set<std::string> ids = {};  // the strings that first appear in this answer
  std::uint64_t line = 0;
  std::int64_t round = 0;  // neighbors with the same number are sent together; 0: it is an ordinary request
  std::int64_t client = 0;
};

struct Script {
  RecordedRequest init;
  std::vector<RecordedRequest> requests;
  // By action and name: the arguments that may be integer ids. Each has the name of an output, or only their values.
  std::set<std::pair<std::string, std::string>> id_arguments = {};
};

// `lines`: of the events; empty: they have none. Events without a request are left out.
[[nodiscard]] Script MakeScript(std::span<const trace::Event> events, std::span<const std::uint64_t> lines,
                                const program::Program& program);

// Sets may be in any order.
[[nodiscard]] bool IsSameRequest(const trace::Value& a, const trace::Value& b);

// What the ids of a script are called in a new run.
class NewIds {
 public:
  // The script outlives the object.
  explicit NewIds(const Script& script) : script_(script) {}

  // The states are possible ones before and after the new answer.
  void NoteAnswer(const RecordedRequest& recorded, const std::vector<trace::Claim>& answer, const eval::State& before,
                  const eval::State& after);
  [[nodiscard]] trace::Value Translate(const trace::Value& request) const;

 private:
  void MatchIds(const std::set<std::string>& ids, const trace::Value& recorded, const trace::Value& fresh);
  [[nodiscard]] trace::Value WithNewIds(const trace::Value& value, bool has_numbers) const;

  const Script& script_;
  std::map<std::string, std::string> new_ids_;
  std::map<std::int64_t, std::int64_t> new_numbers_;
};

}  // namespace kelpie::drive
