// Records each EXCEPT that changes nothing, because its function lacks the key.
//
//   options.outside = missing;      // before the evaluators are made
//   const trace::Doubts doubts = missing->Doubts(program, sources, false);
//
// It keeps only places in the text, so neither the order nor the number of evaluations matters. Threads: any.
#pragma once

#include <mutex>
#include <utility>
#include <vector>

#include "checker/os/outside.h"
#include "checker/program/program.h"
#include "trace/value/doubt.h"

namespace kelpie::driver {

class MissingKeys final : public os::ProcessOutside {
 public:
  using ProcessOutside::ProcessOutside;

  void NoteMissingKey(const tla::Span& update, std::size_t step) override;
  // Returns whether anything was recorded.
  bool Clear();
  // `only_fields` leaves out computed keys, which a check also tries with values that the trace does not have.
  [[nodiscard]] trace::Doubts Doubts(const program::Program& program, const tla::SourceMap& sources, bool only_fields);

 private:
  std::mutex mutex_;
  std::vector<std::pair<tla::Span, std::size_t>> missed_;
};

}  // namespace kelpie::driver
