#include "checker/driver/pass/pass_basis.h"

#include "trace/file/log/stamp_order.h"

namespace kelpie::driver {

std::shared_ptr<const report::Basis> BasisOfPass(const TraceInput& input, const trace::order::MergedTrace& trace,
                                                 report::Basis::Order without_times) {
  using Order = report::Basis::Order;
  auto basis = std::make_shared<report::Basis>();
  basis->file_count = trace.files().size();
  const auto& stamps = input.reading().lanes.reader.stamp_order;
  if (stamps && (!stamps->stated_clock || !stamps->is_declared)) {
    basis->order = Order::kStamps;
    if (!stamps->learns_clocks) basis->file_count = stamps->log_count;
    basis->stamped_file_count = stamps->learns_clocks ? basis->file_count : stamps->clocks.size();
    basis->clock_error_ns = stamps->clock_error_ns;
  } else if (trace.is_total() || trace.is_as_written()) {
    basis->order = Order::kOne;
  } else if (trace.header().clock_error_ns) {
    basis->order = Order::kTimes;
  } else {
    basis->order = without_times;
  }
  return basis;
}

}  // namespace kelpie::driver
