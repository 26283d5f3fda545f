// The state behind operators with side effects: the registers of TLCSet, random draws, and files that were read. It
// also answers TLCGet about the running exploration (running.h).
//
//   in.runtime().SetRegister(key, value);
//   if (const Value* known = in.runtime().Register(key)) ...
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "checker/eval/chance.h"
#include "checker/eval/context.h"

namespace kelpie::eval {

// Values of files by operator and path, as they were when an evaluator first read them. Each is the second item of a
// pair, after the line numbers of JSON lines or the format of a table.
using FileValues = std::map<std::pair<Builtin, std::string>, Value>;

class TlcRuntime {
 public:
  explicit TlcRuntime(Interpreter& in) : in_(in) {}

  [[nodiscard]] static bool IsRegister(const Value& key);
  // Null: it was never set.
  [[nodiscard]] const Value* Register(const Value& key) const;
  [[nodiscard]] const std::map<Value, Value, ValueLess>& registers() const { return registers_; }
  void SetRegister(const Value& key, Value value) { registers_[key] = std::move(value); }

  // TLCGet and TLCSet of a key that is no register with a value. Errors are reported at the node `id`.
  Value RunningValue(const Value& key, bool is_primed, NodeId id);
  void SetRunning(const Value& key, const Value& value, NodeId id);
  // Trace; _TETrace and _TEPosition.
  Value TraceValue(NodeId id);
  Value ToolboxValue(Builtin builtin, NodeId id);

  // Records that only some outcomes of a draw were tried: Evaluator::sampled_draw.
  void NoteSampled(const Span& draw);
  [[nodiscard]] const std::optional<Span>& sampled_draw() const { return sampled_draw_; }
  [[nodiscard]] const Span& last_draw() const { return last_draw_; }
  void set_last_draw(const Span& draw) { last_draw_ = draw; }
  [[nodiscard]] Chance& chance() { return chance_; }
  [[nodiscard]] FileValues& files() { return files_; }

 private:
  Interpreter& in_;
  std::map<Value, Value, ValueLess> registers_;  // of TLCSet
  FileValues files_;
  Chance chance_;
  Span last_draw_;  // of those that were enumerated
  std::optional<Span> sampled_draw_;
};

}  // namespace kelpie::eval
