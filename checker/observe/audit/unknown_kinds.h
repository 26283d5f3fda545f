// The lines that a mapping neither takes nor declares, by kind, and the conditions that would declare them.
//
//   unknown.Add(kind, {path, line}, index);
//   const KindList list = ListKinds({&unknown, &of_another_run}, false);
//
// No condition of the list is true of the first line of a kind of step, or of a kind that resembles one.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "checker/observe/audit/line_kind.h"
#include "checker/observe/mapping/line_variables.h"

namespace kelpie::observe {

struct UnknownKinds {
  static constexpr std::size_t kKindsMax = 5'000;  // of unknown lines, and of steps
  static constexpr std::size_t kValuesMax = 100'000;

  struct Counted {
    std::shared_ptr<const LineKind> kind;
    std::uint64_t count = 0;
  };
  struct First {
    std::uint64_t line = 0;
    std::uint64_t index = 0;  // among all events; 0: it is not known
  };

  std::uint64_t count = 0;
  std::map<std::string, First, std::less<>> first_lines = {};  // by file
  // Both by LineKind::Key. Lines that were only counted have no kind.
  std::map<std::string, Counted> kinds = {};
  std::map<std::string, std::shared_ptr<const LineKind>> steps = {};
  std::set<std::string> values = {};  // that rules have read from steps

  [[nodiscard]] bool empty() const { return first_lines.empty(); }
  // `kind` may be null.
  void Add(const std::shared_ptr<const LineKind>& kind, LinePlace place, std::uint64_t index);
  // Of other lines of the same run.
  void operator+=(const UnknownKinds& other);
  // For another pass over the same lines.
  void ResetCounts();
};

struct KindList {
  struct Entry {
    std::vector<LineTest> tests;  // of a probable step: empty if they would cover a step too
    const LineKind* first = nullptr;
    std::size_t run = 0;  // of `first`
    std::uint64_t count = 0;
    Resemblance resemblance = {};
  };
  struct Condition {
    std::vector<LineTest> tests;
    bool is_of_source = false;  // it covers a whole level or logger
  };

  std::vector<Entry> probable;        // the likeliest steps are first
  std::vector<Entry> others;          // in the order of their first lines
  std::vector<Condition> conditions;  // together they cover `others`, as far as these have tests
  std::uint64_t unlisted_count = 0;   // lines beyond the limit on kinds
};

// The list points into the runs, which have one mapping. `is_addition`: that mapping declares lines already. A kind is
// then new, and so may be a step if it has any value that rules have read. In a first list most such kinds are noise.
[[nodiscard]] KindList ListKinds(std::span<const UnknownKinds* const> runs, bool is_addition);

}  // namespace kelpie::observe
