// Finds two clocks whose readings prove that one of them broke the bound on clock rates.
//
//   ClockRates rates(rho_per_thousand);
//   for (const wire::Record& record : records_of_a_file) rates.Add(node, clock_name, record);
//   const std::string proof = rates.FindBreach();
//
// A request precedes its commit, and a commit precedes each record that has seen it. So commits can nest an interval of
// one clock inside an interval of another, and the inner one cannot be longer in true time. Clocks within the bound
// never give a proof, but clocks beyond it need not. Cost: O(clocks * records * log records).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "impl/wire/record.h"

namespace kelpie::node {

class ClockRates {
 public:
  explicit ClockRates(std::int64_t rho_per_thousand) : rho_per_thousand_(rho_per_thousand) {}

  // The store's records have no node. Requires: the records of one file are added in their order.
  void Add(const std::string& node, const std::string& clock_name, const wire::Record& record);
  // Returns a sentence that names the nodes and the two intervals, or an empty string.
  [[nodiscard]] std::string FindBreach() const;

 private:
  struct Stamp {
    std::int64_t reading_ms = 0;
    std::uint64_t version = 0;
    bool is_request = false;  // of the commit with that version; otherwise the commit was seen
  };
  struct Clock {
    std::set<std::string> nodes;
    std::map<store::OperationId, std::int64_t> requests_ms;
    std::vector<Stamp> sightings;
  };
  struct Nesting {
    std::int64_t inner_ms = 0;
    std::int64_t outer_ms = 0;
  };
  class Bounds;

  // In the order of their readings.
  [[nodiscard]] std::vector<Stamp> StampsOf(const Clock& clock) const;
  // In thousandths of a millisecond. Positive: the nesting is impossible within the bound.
  [[nodiscard]] std::int64_t ExcessOf(const Nesting& nesting) const;
  [[nodiscard]] Nesting WorstNesting(const std::vector<Stamp>& inner, const Bounds& outer) const;

  std::int64_t rho_per_thousand_;
  std::map<std::string, Clock> clocks_;                   // by name
  std::map<store::OperationId, std::uint64_t> versions_;  // of the commits
};

}  // namespace kelpie::node
