// Events -> observations, by name: variables, actions and arguments are found by the names
// that the spec gives them.
//
//   auto observer = Observer::Make(program, header);       // reads the header's constants
//   Result<Observation> o = observer.value().Observe(event);
//
// A name that the spec does not have, a surplus argument or two facts of one claim that
// contradict each other are BadInput. Immutable after Make but for memory of action names.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "checker/observe/observation.h"
#include "checker/program/program.h"
#include "trace/value/event.h"

namespace kelpie::observe {

// Values that a trace's header gives constants, made the evaluator's.
[[nodiscard]] Result<eval::ConstantValues> ReadConstants(const program::Program& program, const trace::Header& header);

// Names that stand for model values in this trace (program/log_words.h).
[[nodiscard]] program::LogWords ModelValueNames(const program::Program& program, const trace::Header& header);

// The spec whose claims this one reads: itself; or a module that it extends, when the header names that one alone.
[[nodiscard]] std::string ClaimedSpec(const program::Program& program, const trace::Header& header);

class ClaimConversion;

class Observer {
 public:
  // `evaluator`: as ValueReader has it.
  Observer(std::shared_ptr<const program::Program> program, const trace::Header& header,
           eval::Evaluator* evaluator = nullptr);
  Observer(Observer&& other) noexcept;
  ~Observer();

  [[nodiscard]] Result<Observation> Observe(const trace::Event& event);
  // The same into one that is there already, whose memory is used again. After an error, and of an event that is not
  // seen, its steps mean nothing.
  [[nodiscard]] std::optional<BadInput> Observe(const trace::Event& event, Observation& out);
  // The same with what a mapping adds. Facts of a rule that contradict each other are no bad input: the rule is false.
  [[nodiscard]] std::optional<BadInput> Observe(const trace::Event& event, const EventTerms& terms, Observation& out);
  // One step of a mapping's branch.
  [[nodiscard]] std::optional<BadInput> ObserveMapped(const trace::Claim& claim, ObservedStep& out);
  [[nodiscard]] const std::string& claimed_spec() const { return claimed_spec_; }
  // An event whose input the system has rejected (exchange.h) says more than its Observation holds. It is bad input
  // unless the caller promises with this call to check rejected_input().
  void AllowRejectedInputs() { allows_rejected_inputs_ = true; }
  // Of the last such event. It has no action if the request was `init` or `observe`.
  [[nodiscard]] const ObservedStep& rejected_input() const { return rejected_input_; }

 private:
  struct ClaimedOperator {
    bool is_disjunct = false;
    program::ClaimPaths paths;
    NameTable<std::size_t> arguments = {};  // by name, as program::FindArgument answers
  };

  // False, or null: bad_ says why.
  bool ReadEvent(const trace::Event& event, Observation& observation);
  bool ReadClaims(const trace::Event& event, Observation& observation);
  [[gnu::noinline]] bool ReadExchange(const trace::Event& event, Observation& observation);
  bool ReadClaim(const trace::Claim& claim, ObservedStep& step);
  [[gnu::cold]] const ClaimedOperator* AddOperator(const std::string& name);
  bool ReadArguments(const trace::Claim& claim, const ClaimedOperator& claimed, eval::ClaimedAction& action);
  bool ReadExact(const trace::Value& given, const char* what, std::string_view name, eval::Value& value);
  const std::uint32_t* SlotOf(const std::string& variable);
  bool ReadFact(const trace::Location& location, trace::UpdateOp op, const trace::Value& value, Fact& fact);
  [[gnu::cold]] bool ReadPartly(const std::string& variable, const trace::Value& value, Fact& fact);
  bool ReadFacts(const trace::Claim& claim, ObservedStep& step);
  [[gnu::noinline]] void Convert(const trace::Claim& claim, ObservedStep& step);
  bool CheckContradictions(const std::vector<Fact>& facts);
  [[gnu::cold]] bool Refuse(BadInput bad);
  void Resize(std::vector<Fact>& facts, std::size_t count);

  std::shared_ptr<const program::Program> program_;
  std::string claimed_spec_;
  ValueReader values_;
  eval::Evaluator* evaluator_;
  trace::Header header_;  // only its constants
  std::unique_ptr<ClaimConversion> conversion_;  // made for the first claim that needs it
  bool needs_conversion_ = false;                // of the claim at hand
  bool may_have_word_as_text_;                   // the spec has model values, and places for any string
  NameTable<std::uint32_t> slots_;
  NameTable<std::unique_ptr<ClaimedOperator>> operators_;  // by the name that events use
  std::vector<std::vector<eval::Value>> spare_paths_;      // for their memory
  bool is_mapped_ = false;                                 // the claim being read
  bool allows_rejected_inputs_ = false;
  ObservedStep rejected_input_;
  BadInput bad_;
};

}  // namespace kelpie::observe
