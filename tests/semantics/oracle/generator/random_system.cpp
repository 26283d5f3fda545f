// Every number of a system is a digit, 0 to 2. Its variables are some of: x, a digit; f, a function from processes to
// digits; q, a sequence of up to two digits; s, a set of digits; r, a record; pc; and the clock.
//
// Random operands stand in braced lists, which C++ evaluates from left to right.
#include <algorithm>

#include "tests/semantics/oracle/generator/system.h"

namespace kelpie::oracle {

namespace {

constexpr std::size_t kSystemStatesMin = 8;
constexpr std::size_t kSystemStatesMax = 200;

Value Digits(std::int64_t first, std::int64_t last) {
  std::vector<Value> digits;
  for (std::int64_t digit = first; digit <= last; ++digit) digits.push_back(Value::Int(digit));
  return Value::Set(digits);
}

Expression Text(const std::string& text) { return Literal(Value::String(text)); }

class SystemMaker {
 public:
  explicit SystemMaker(Random& random) : random_(random) {}

  System Make() {
    ChooseVariables();
    const std::vector<std::string> names = {"Put", "Take", "Move", "Swap"};
    for (std::size_t i = 0, count = 2 + random_.Below(3); i < count; ++i) {
      system_.actions.push_back(MakeAction(names[i], Has("pc") && (i < 2 || random_.OneIn(2)), i));
    }
    if (Has("pc")) system_.actions.push_back(Terminating());
    digit_locals_.clear();
    process_locals_.clear();
    if (random_.OneIn(3)) {
      const Expression is_reached = Apply(Op::kEqual, {StateDigit(), Literal(1 + random_.Below(3))});
      system_.invariant = Apply(Op::kNot, {Apply(Op::kAnd, {is_reached, Guard()})});
    }
    if (random_.OneIn(3)) system_.refinement = Refinement{StateDigit(), random_.Below(4), random_.Below(3)};
    return system_;
  }

 private:
  [[nodiscard]] bool Has(const std::string& variable) const { return system_.initial_values.contains(variable); }

  [[nodiscard]] Value ForAllProcesses(const Value& value) const {
    std::map<Value, Value> entries;
    for (const Value& process : system_.processes.items()) entries.emplace(process, value);
    return Value::Function(entries);
  }

  void ChooseVariables() {
    system_.processes = random_.Pick<Value>({Value::Set({Value::ModelValue("p1"), Value::ModelValue("p2")}),
                                             Value::Set({Value::String("ann"), Value::String("bob")}), Digits(1, 2)});
    const Value record = Value::Function({{Value::String("n"), Value::Int(0)}, {Value::String("on"), Value()}});
    const std::map<std::string, Value> optional = {
        {"f", ForAllProcesses(Value::Int(0))}, {"q", Value::Sequence({})}, {"s", Digits(1, 1)}, {"r", record}};
    data_ = {"x"};
    system_.initial_values = {{"x", Digits(0, static_cast<std::int64_t>(random_.Below(3)))}, {kClock, Digits(0, 0)}};
    for (const auto& [name, value] : optional) {
      if (data_.size() == 3 || !random_.OneIn(3)) continue;
      data_.push_back(name);
      system_.initial_values.emplace(name, Value::Set({value}));
    }
    if (random_.OneIn(3)) system_.initial_values.emplace("pc", Value::Set({ForAllProcesses(Value::String("even"))}));
  }

  Expression Process() {
    return process_locals_.empty() ? Literal(random_.Pick(system_.processes.items()))
                                   : Local(random_.Pick(process_locals_));
  }

  Expression StateDigit() {
    const std::string name = random_.Pick(data_);
    if (name == "f") return Apply(Op::kAt, {Variable(name), Process()});
    if (name == "q") return Apply(Op::kLength, {Variable(name)});
    if (name == "s") return Apply(Op::kCardinality, {Apply(Op::kErase, {Variable(name), Literal(0)})});
    return name == "r" ? Apply(Op::kAt, {Variable(name), Text("n")}) : Variable(name);
  }

  Expression SimpleDigit() {
    if (!digit_locals_.empty() && !random_.OneIn(4)) return Local(random_.Pick(digit_locals_));
    return random_.OneIn(2) ? StateDigit() : Literal(random_.Below(3));
  }

  Expression Digit() {
    switch (random_.Below(8)) {
      case 0: return Apply(Op::kMix, {StateDigit(), SimpleDigit()});
      case 1: return Apply(Op::kModulo, {Apply(Op::kAdd, {StateDigit(), SimpleDigit()}), Literal(3)});
      case 2: return Apply(Op::kIf, {Guard(), SimpleDigit(), SimpleDigit()});
      default: return SimpleDigit();
    }
  }

  Expression Guard() {
    if (Has("s") && random_.OneIn(4)) return Apply(Op::kIn, {SimpleDigit(), Variable("s")});
    if (random_.OneIn(6)) return Apply(Op::kEqual, {Variable(kClock), Literal(random_.Below(2))});
    return Apply(Op::kNot, {Apply(random_.OneIn(2) ? Op::kLess : Op::kEqual, {StateDigit(), SimpleDigit()})});
  }

  Update UpdateOfX(std::vector<Expression>& guards) {
    const Expression x = Variable("x");
    const Expression operand = SimpleDigit();
    switch (random_.Below(6)) {
      case 0:
        guards.push_back(Apply(Op::kLess, {Apply(Op::kAdd, {x, operand}), Literal(3)}));
        return {"x", Apply(Op::kAdd, {x, operand})};
      case 1:
        guards.push_back(Apply(Op::kNot, {Apply(Op::kLess, {x, operand})}));
        return {"x", Apply(Op::kSubtract, {x, operand})};
      case 2: return {"x", Apply(Op::kMix, {x, operand})};
      case 3: return {"x", Apply(Op::kErase, {Literal(Digits(0, 2)), operand}), true};
      default: return {"x", Digit()};
    }
  }

  Update MakeUpdate(const std::string& name, std::vector<Expression>& guards) {
    const Expression old = Variable(name);
    if (name == "x") return UpdateOfX(guards);
    if (name == "f") return {name, Apply(Op::kExcept, {old, Process(), Digit()})};
    if (name == "s") return {name, Apply(random_.OneIn(2) ? Op::kInsert : Op::kErase, {old, Digit()})};
    if (name == "r") {
      const Expression toggled = Apply(Op::kNot, {Apply(Op::kAt, {old, Text("on")})});
      return {name, random_.OneIn(3) ? Apply(Op::kExcept, {old, Text("on"), toggled})
                                     : Apply(Op::kExcept, {old, Text("n"), Digit()})};
    }
    if (random_.OneIn(3)) {
      guards.push_back(Apply(Op::kLess, {Literal(0), Apply(Op::kLength, {old})}));
      return {name, Apply(Op::kTail, {old})};
    }
    guards.push_back(Apply(Op::kLess, {Apply(Op::kLength, {old}), Literal(2)}));
    return {name, Apply(random_.OneIn(2) ? Op::kAppend : Op::kPrepend, {old, Digit()})};
  }

  Binder DigitBinder(const std::string& name) {
    if (Has("s") && random_.OneIn(4)) return {name, Variable("s"), Digits(0, 2)};
    const Value digits = random_.Pick<Value>({Digits(0, 1), Digits(1, 2), Digits(0, 2)});
    return {name, Literal(digits), digits};
  }

  void AddProcessParameter(Action& action, const std::string& parameter, const std::string& binder) {
    action.parameters.push_back(parameter);
    action.binders.push_back({binder, Literal(system_.processes), system_.processes});
    action.arguments.push_back(Local(binder));
    process_locals_.push_back(parameter);
  }

  // The argument is mostly the bound variable itself, but also a function of it, or a value of the state.
  void AddDigitParameter(Action& action, const std::string& parameter, const std::string& binder) {
    action.parameters.push_back(parameter);
    digit_locals_.push_back(parameter);
    if (random_.OneIn(8)) {
      action.arguments.push_back(Variable("x"));
      return;
    }
    action.binders.push_back(DigitBinder(binder));
    const std::vector<Expression> computed = {Apply(Op::kSubtract, {Literal(2), Local(binder)}),
                                              Apply(Op::kModulo, {Local(binder), Literal(2)}),
                                              Apply(Op::kMix, {Variable("x"), Local(binder)})};
    action.arguments.push_back(random_.OneIn(4) ? random_.Pick(computed) : Local(binder));
  }

  Branch MakeBranch() {
    Branch branch;
    if (random_.OneIn(3)) {
      branch.binders.push_back(DigitBinder(random_.OneIn(2) ? "u" : "v"));
      digit_locals_.push_back(branch.binders.back().name);
    }
    if (random_.OneIn(2)) branch.guards.push_back(Guard());
    for (const std::string& name : data_) {
      if (random_.Below(5) < 3) branch.updates.push_back(MakeUpdate(name, branch.guards));
    }
    if (!branch.binders.empty()) digit_locals_.pop_back();
    return branch;
  }

  Action MakeAction(const std::string& name, bool is_process_step, std::size_t index) {
    Action action{.name = name, .advances_clock = random_.OneIn(2), .is_process_step = is_process_step};
    digit_locals_.clear();
    process_locals_.clear();
    if (is_process_step) AddProcessParameter(action, "self", "self");
    // The binders have the names of the parameters, other names, or the same names crosswise.
    const auto binders = random_.Pick<std::vector<std::string>>({{"a", "b"}, {"i", "j"}, {"b", "a"}});
    for (std::size_t i = 0, count = random_.Below(3); i < count; ++i) {
      const std::string parameter = i == 0 ? "a" : "b";
      if (Has("f") && process_locals_.empty() && random_.OneIn(2)) {
        AddProcessParameter(action, parameter, binders[i]);
      } else {
        AddDigitParameter(action, parameter, binders[i]);
      }
    }
    for (std::size_t i = 0, count = 1 + random_.Below(2); i < count; ++i) {
      Branch& branch = action.branches.emplace_back(MakeBranch());
      if (!is_process_step) continue;
      const std::string label = index % 2 == 0 ? "even" : "odd";
      const std::string next = index % 2 == 0 ? "odd" : random_.Pick<std::string>({"even", "even", "Done"});
      branch.guards.insert(branch.guards.begin(), IsAt(Local("self"), label));
      branch.updates.push_back({"pc", Apply(Op::kExcept, {Variable("pc"), Local("self"), Text(next)})});
    }
    return action;
  }

  static Expression IsAt(const Expression& process, const std::string& label) {
    return Apply(Op::kEqual, {Apply(Op::kAt, {Variable("pc"), process}), Text(label)});
  }

  [[nodiscard]] Action Terminating() const {
    Branch branch;
    for (const Value& process : system_.processes.items()) branch.guards.push_back(IsAt(Literal(process), "Done"));
    return {.name = "Terminating", .branches = {branch}};
  }

  Random& random_;
  System system_;
  std::vector<std::string> data_;  // the variables other than pc and the clock
  std::vector<std::string> digit_locals_;
  std::vector<std::string> process_locals_;
};

}  // namespace

System RandomSystem(Random& random) {
  while (true) {
    System system = SystemMaker(random).Make();
    const std::size_t state_count = BuildGraph(system, {}).nodes.size();
    if (state_count >= kSystemStatesMin && state_count <= kSystemStatesMax) return system;
  }
}

}  // namespace kelpie::oracle
