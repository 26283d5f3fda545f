// A finite TLA+ value in normal form. The oracle has its own, so that it shares no equality with the checker.
//
//   const Value pair = Value::Sequence({Value::Int(1), Value::String("a")});
//   pair.json();  // [1,"a"]
//
// Two values are equal exactly when their JSON texts are. Sequences and records are functions.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace kelpie::oracle {

class Value {
 public:
  enum class Kind { kBool, kInt, kString, kModelValue, kSet, kFunction };

  Value() : Value(Bool(false)) {}
  static Value Bool(bool truth);
  static Value Int(std::int64_t number);
  static Value String(const std::string& text);
  static Value ModelValue(const std::string& name);
  static Value Set(std::vector<Value> elements);
  static Value Sequence(const std::vector<Value>& items);
  static Value Function(const std::map<Value, Value>& entries);

  [[nodiscard]] Kind kind() const { return data_->kind; }
  [[nodiscard]] std::int64_t number() const { return data_->number; }  // of an integer; 0 or 1 of a Boolean
  [[nodiscard]] const std::vector<Value>& keys() const { return data_->keys; }
  [[nodiscard]] const std::vector<Value>& items() const { return data_->items; }  // of a set, or by key
  [[nodiscard]] const std::string& json() const { return data_->json; }           // as in a trace
  [[nodiscard]] bool is_sequence() const { return data_->json.front() == '['; }

  [[nodiscard]] std::string ToTla() const;
  [[nodiscard]] bool Contains(const Value& element) const;
  // Null outside the domain.
  [[nodiscard]] const Value* Apply(const Value& key) const;
  // Requires: a function.
  [[nodiscard]] Value With(const Value& key, const Value& item) const;

  friend bool operator==(const Value& a, const Value& b) { return a.json() == b.json(); }
  friend bool operator<(const Value& a, const Value& b);

 private:
  struct Data {
    Kind kind = Kind::kBool;
    std::int64_t number = 0;
    std::string text;
    std::vector<Value> keys;
    std::vector<Value> items;
    std::string json;
  };
  explicit Value(Data data) : data_(std::make_shared<const Data>(std::move(data))) {}

  std::shared_ptr<const Data> data_;
};

[[nodiscard]] std::string Join(const std::vector<std::string>& parts, const std::string& separator);
[[nodiscard]] std::string JsonString(const std::string& text);

}  // namespace kelpie::oracle
