// The operations on terms and unknown values that this thread has made, and that no eval::WorkLimit has seen yet.
// SymEvaluator::SpendWork passes them on. The count does not depend on the machine.
#pragma once

#include <cstdint>

namespace kelpie::symbolic {

inline thread_local std::uint64_t term_work = 0;

}  // namespace kelpie::symbolic
