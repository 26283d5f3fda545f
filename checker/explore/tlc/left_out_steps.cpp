#include "checker/explore/tlc/left_out_steps.h"

#include "checker/explore/outcome.h"

namespace kelpie::explore {

void LeftOutSteps::Add(std::uint32_t index, const JudgedStep& step) {
  if (result_.left_out_count++ > 0 && store_.level(index) <= store_.level(from_)) return;
  from_ = index;
  to_ = step.next;
  result_.left_out = program_.action_properties[*step.broken_property].name;
}

void LeftOutSteps::Save(ValueWriter& out) const {
  out.Number(result_.left_out_count);
  if (result_.left_out_count == 0) return;
  out.Text(result_.left_out);
  out.Number(from_);
  out.State(to_);
}

void LeftOutSteps::Restore(ValueReader& in) {
  result_.left_out_count = in.Number();
  if (result_.left_out_count == 0) return;
  result_.left_out = in.Text();
  from_ = in.Below(store_.size());
  to_ = in.State(program_.spec->variables.size());
}

void LeftOutSteps::JudgeAcceptance() {
  const bool is_refused = result_.outcome == Outcome::kPostcondition ||
                          (result_.outcome == Outcome::kProperty && trace_spec_.Accepts(result_.violated));
  if (!is_refused || result_.left_out_count == 0) return;
  result_.trace.clear();
  result_.loop_to.reset();
  behaviors_.WriteTo(from_, &to_, result_.trace);
  (void)Fail(result_, Outcome::kProperty, result_.left_out);
}

}  // namespace kelpie::explore
