// An adapter for Tickets.tla. With --bug, Take lets go of its lock between reading and writing.
#include <cstdlib>

#include "kelpie_drive.h"

int main(int argc, char** /*argv*/) try {
  using kelpie_drive::Json;
  std::mutex mutex;
  std::condition_variable changed;
  int next = 0;
  int run = 0;
  const auto apply = [&](const std::string& name, const Json& /*args*/, std::size_t /*client*/) {
    std::unique_lock lock(mutex);
    const int ticket = next;
    if (name == "init") {
      next = 0;
      ++run;
    } else if (name == "Await") {
      changed.wait(lock, [&, own = run] { return next >= 2 || run != own; });
    } else if (name == "Take") {
      if (argc > 1) changed.wait_for(lock, std::chrono::milliseconds(2), [] { return false; });
      next = ticket + 1;
    }
    changed.notify_all();
    return name == "Take" ? Json{{"args", {{"ticket", ticket}}}} : Json();
  };
  kelpie_drive::Serve(R"({"inputs": {"Take": [], "Await": []}, "clients": 3, "blocking": ["Await"]})", apply);
  std::quick_exit(0);  // a call may still wait
} catch (const std::exception& error) {
  std::cerr << error.what() << "\n";
  return 1;
}
