// The entities that a line of a log is about.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

namespace kelpie::observe {

// A key is a value as text: a string or a model value as it is, and any other value as TLA+ writes it.
class LineKeys {
 public:
  void Clear() {
    count_ = 0;
    is_all_ = false;
  }
  void Add(std::string_view key) {
    for (const std::string& known : keys()) {
      if (known == key) return;
    }
    if (count_ == keys_.size()) keys_.emplace_back();
    keys_[count_++] = key;
  }
  void AddAll() { is_all_ = true; }

  [[nodiscard]] std::span<const std::string> keys() const { return {keys_.data(), count_}; }
  [[nodiscard]] bool is_all() const { return is_all_; }

 private:
  std::vector<std::string> keys_;  // those beyond `count_` are kept for their memory
  std::size_t count_ = 0;
  bool is_all_ = false;
};

}  // namespace kelpie::observe
