// Measures of every line of a log, whether or not a mapping takes it: how often each kind occurs, and its values.
//
//   LineMeasures lines;
//   reader.ObserveLines([&](const ReadLine& line) { lines.Add(line); });
//   lines.AddTo(spec, profile);
//
// They leave out what the measures of steps have: the rate of a line that a rule takes, and a field whose value its
// step has. So one change is one finding, and a file of --accept that names it still does.
// A run cannot know whether a field is an id, an amount or one of a few values, so it is measured as each, and
// ForgetNoise chooses by the whole base. Memory: kKindsMax kinds and kFieldsMax samples.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/diff/sets/profile.h"
#include "checker/diff/step_reader.h"

namespace kelpie::diff {

class LineMeasures {
 public:
  static constexpr std::size_t kKindsMax = 1'000;
  static constexpr std::size_t kFieldsMax = 8'192;
  static constexpr std::size_t kRoutesMax = 256;  // of one status; further ones count only in its sum

  void Add(const ReadLine& read);
  void AddTo(const std::string& spec, Profile& profile) const;
  // Of the limits that were reached.
  [[nodiscard]] const trace::Doubts& doubts() const { return doubts_; }

 private:
  enum class Limit : std::uint8_t { kKinds, kFields, kRoutes, kDepth, kElements };
  struct Values {
    bool has_key = true;
    std::uint64_t count = 0;
    std::uint64_t carried_count = 0;       // the step has the value too
    Tally lines;                           // that have the field
    std::uint64_t last_line = 0;           // the latest of them
    std::map<std::string, Tally> texts;    // the first few distinct ones that are not missing
    std::map<std::string, Tally> missing;  // by their spelling
    Tally unlisted;                        // those that `texts` has no place for
    std::map<LineValue::Form, Sample> numbers;
    std::map<std::string, Tally> signs;  // of the numbers that are no times
    std::uint64_t number_count = 0;
    std::uint64_t fall_count = 0;  // of a number below the one before it
    std::uint64_t rise_count = 0;
    double last_number = 0;
    bool has_fraction = false;
    bool is_volatile = false;
    bool may_be_setting = false;
    bool is_backlog = false;
    std::map<std::string, std::map<std::string, Tally>> by_route;  // the texts of a status

    void Add(const LineValue& value, LazyExample& example);
    [[nodiscard]] bool IsGrowing(const Sample& sample) const;
    [[nodiscard]] bool IsAmount(const Sample& sample) const;
  };
  // The lines of one action, or those of one kind that no rule takes.
  struct Lines {
    std::uint64_t count = 0;
    bool has_records = false;  // whose kind does not show their keys
    std::map<std::string, Values> fields;
  };
  struct Group {
    std::string action;  // of the measures; it identifies the group
    std::string text;    // in their titles
    friend bool operator<(const Group& a, const Group& b) { return a.action < b.action; }
  };

  void AddValues(const Group& group, const ReadLine& read, const std::vector<bool>& is_carried, bool has_key,
                 LazyExample& example);
  void NoteLimit(const ReadLine& read, const std::string& what, Limit limit);  // once for each limit
  void NoteCutFields(const ReadLine& read);
  static void AddFieldTo(MeasureKey key, const Values& values, Profile& profile);

  std::map<std::string, std::map<std::string, Tally>> taken_;  // by action and kind
  std::map<std::string, std::map<std::string, Tally>> other_;  // by what the mapping calls them, and kind
  std::set<std::string> operation_kinds_;                      // their rates are those of actions
  std::map<Group, Lines> groups_;
  std::map<std::string, std::pair<std::int64_t, std::int64_t>> times_ns_;  // the first and the last of each file
  std::size_t kind_count_ = 0;
  std::size_t field_count_ = 0;
  std::set<Limit> reached_;
  trace::Doubts doubts_;
};

}  // namespace kelpie::diff
