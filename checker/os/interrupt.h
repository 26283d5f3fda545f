// SIGINT and SIGTERM as a question, for work that wants to end in good order. A signal that comes more than a
// second after the first one kills. An earlier one is the same request: `timeout` signals a process and then its group.
//
//   const Interrupt interrupt;
//   while (!Interrupt::is_met()) ...
//
// Threads: one object at a time; the signals may reach any thread.
#pragma once

namespace kelpie::os {

class Interrupt {
 public:
  Interrupt();   // forgets what was met before
  ~Interrupt();  // puts the earlier handlers back; later work is not interrupted
  Interrupt(const Interrupt&) = delete;
  Interrupt& operator=(const Interrupt&) = delete;

  [[nodiscard]] static bool is_met();

 private:
  void (*earlier_int_)(int) = nullptr;
  void (*earlier_term_)(int) = nullptr;
};

}  // namespace kelpie::os
