// The benchmarks of one file. Several files share a program, which runs the suite whose name it was called by.
//
//   void Register() { BENCHMARK(ParseLease); }
//   const Suite kSuite("parse_bench", Register);
#pragma once

namespace kelpie::bench {

class Suite {
 public:
  Suite(const char* name, void (*register_benchmarks)());
};

}  // namespace kelpie::bench
