// An adapter for Ring.tla whose system is a std::deque. With --bug, Put accepts one value too many.
#include <deque>
#include <iostream>
#include <string>

// The requests for this specification are so simple that a search can stand in for a JSON parser.
static std::size_t NumberAfter(const std::string& request, const std::string& key) {
  return std::stoul(request.substr(request.find(key) + key.size()));
}

int main(int argc, char** /*argv*/) {
  std::cout << R"({"format": "kelpie.drive/1", "inputs": {"Put": ["v"], "Get": [], "Clear": []},)"
            << R"( "probes": ["Put", "Get"]})" << std::endl;
  std::deque<std::size_t> ring;
  std::size_t capacity = 0;
  for (std::string request; std::getline(std::cin, request);) {
    const auto has = [&request](const char* text) { return request.find(text) != std::string::npos; };
    std::string answer = "{}";
    if (has(R"("kind": "init")")) {
      ring.clear();
      capacity = NumberAfter(request, R"("Capacity":)") + (argc > 1 ? 1 : 0);
    } else if (has(R"("action": "Put")") && ring.size() < capacity) {
      ring.push_back(NumberAfter(request, R"("v":)"));
    } else if (has(R"("action": "Get")") && !ring.empty()) {
      answer = R"({"args": {"v": )" + std::to_string(ring.front()) + "}}";
      ring.pop_front();
    } else if (has(R"("action": "Clear")")) {
      ring.clear();
    } else if (has(R"("action":)")) {
      answer = R"({"outcome": "refused"})";
    }
    std::cout << answer << std::endl;  // which flushes
  }
}
