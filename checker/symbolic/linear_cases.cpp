#include "checker/symbolic/linear_cases.h"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <optional>
#include <string>

namespace kelpie::symbolic {

namespace {

void AddCase(LinearSystem system, std::vector<LinearSystem>& systems) {
  for (std::size_t i = systems.size(); i-- > 0;) {
    if (!system.TryUnite(systems[i])) continue;
    systems.erase(systems.begin() + static_cast<std::ptrdiff_t>(i));
    i = systems.size();
  }
  if (systems.size() == LinearCases::kCasesMax) throw TooComplex();
  systems.push_back(std::move(system));
}

std::uint32_t IndexOfUnknown(const TermNode& node) { return static_cast<std::uint32_t>(node.value); }

class LinearSolver final : public Solver {
 public:
  void Restart(const TermPool& pool) override {
    pool_ = &pool;
    asserted_.clear();
    levels_.clear();
    model_.reset();
  }
  void Push() override { levels_.push_back(asserted_.size()); }
  void Pop() override {
    asserted_.resize(levels_.back());
    levels_.pop_back();
  }
  void Assert(Term term) override { asserted_.push_back(term); }

  Answer Check(std::string_view /*name*/, std::span<const Term> assumptions) override {
    assumption_count_ = assumptions.size();
    model_.reset();
    try {
      LinearCases cases(*pool_);
      for (const Term term : asserted_) cases.Require(term);
      for (const Term term : assumptions) cases.Require(term);
      for (const LinearSystem& system : cases.all()) {
        std::optional<std::vector<std::int64_t>> values = system.Solve(pool_->unknowns().size());
        if (!values) continue;
        values->resize(pool_->unknowns().size());
        model_ = {{values->begin(), values->end()}, {}};
        return Answer::kSat;
      }
      return Answer::kUnsat;
    } catch (const TooComplex&) {
      return Answer::kUnknown;
    }
  }

  std::optional<Assignment> Model() override { return model_; }
  std::vector<std::size_t> Core() override {
    std::vector<std::size_t> all(assumption_count_);
    std::iota(all.begin(), all.end(), 0);
    return all;
  }
  [[nodiscard]] const std::string& reason() const override { return reason_; }
  [[nodiscard]] StopCause cause() const override { return StopCause::kUndecided; }

 private:
  const TermPool* pool_ = nullptr;
  std::vector<Term> asserted_;
  std::vector<std::size_t> levels_;
  std::optional<Assignment> model_;
  std::size_t assumption_count_ = 0;
  std::string reason_ = "the formula is not linear, or too large";
};

}  // namespace

std::unique_ptr<Solver> MakeLinearSolver() { return std::make_unique<LinearSolver>(); }

void LinearCases::Spend() {
  if (work_left_-- == 0) throw TooComplex();
}

template <typename Option>
void LinearCases::Branch(std::size_t count, const Option& option, Systems& systems) {
  Systems all;
  for (LinearSystem& system : systems) {
    Systems own;
    for (std::size_t i = 0; i < count && !(own.size() == 1 && own.front() == system); ++i) {
      Systems narrowed = {system};
      option(i, narrowed);
      for (LinearSystem& one : narrowed) AddCase(std::move(one), own);
    }
    for (LinearSystem& one : own) {
      if ((own.size() == 1 && systems.size() == 1) || !one.IsRefuted()) AddCase(std::move(one), all);
    }
  }
  systems = std::move(all);
}

void LinearCases::Narrow(Term term, bool truth, Systems& systems) {
  if (systems.empty()) return;
  Spend();
  const TermNode& node = pool_.node(term);
  const std::vector<Term>& parts = node.parts;
  const auto by_first_part = [&](std::size_t i, Systems& own) {
    const bool is_first_true = i == 0;
    Narrow(parts[0], is_first_true, own);
    if (node.kind == TermKind::kIte) return Narrow(parts[i + 1], truth, own);
    Narrow(parts[1], is_first_true == truth, own);
  };
  const auto by_part = [&](std::size_t i, Systems& own) { Narrow(parts[i], truth, own); };
  switch (node.kind) {
    case TermKind::kBoolConstant:
      if ((node.value != 0) != truth) systems.clear();
      return;
    case TermKind::kBoolUnknown:
      for (LinearSystem& system : systems) system.Fix(IndexOfUnknown(node), truth ? 1 : 0);
      break;
    case TermKind::kNot: return Narrow(parts[0], !truth, systems);
    case TermKind::kAnd:
    case TermKind::kOr:
      if ((node.kind == TermKind::kOr) == truth) return Branch(parts.size(), by_part, systems);
      for (const Term part : parts) Narrow(part, truth, systems);
      return;
    case TermKind::kIff:
    case TermKind::kIte: return Branch(2, by_first_part, systems);
    default: Compare(node, truth, systems);
  }
  std::erase_if(systems, [](const LinearSystem& system) { return system.is_false(); });
}

void LinearCases::Compare(const TermNode& node, bool truth, Systems& systems) {
  const auto bound = [&](Interval difference, Systems& own) {
    for (LinearSystem& system : std::exchange(own, {})) {
      for (auto& [first, left] : Evaluate(node.parts[0], std::move(system))) {
        for (auto& [second, right] : Evaluate(node.parts[1], std::move(first))) {
          second.Add(Sum(left, -1, right), difference);
          if (!second.is_false()) own.push_back(std::move(second));
        }
      }
    }
    if (own.size() > kCasesMax) throw TooComplex();
  };
  if (node.kind != TermKind::kEqual) {
    const std::int64_t high = node.kind == TermKind::kLess ? -1 : 0;
    return bound(truth ? Interval{.high = high} : Interval{.low = high + 1}, systems);
  }
  if (truth) return bound({0, 0}, systems);
  Branch(
      2, [&](std::size_t i, Systems& own) { bound(i == 0 ? Interval{.high = -1} : Interval{.low = 1}, own); }, systems);
}

LinearCases::Sums LinearCases::Evaluate(Term term, LinearSystem system) {
  Spend();
  const TermNode& node = pool_.node(term);
  Sums sums;
  if (node.kind == TermKind::kBigConstant) throw TooComplex();
  if (node.kind == TermKind::kIntConstant) {
    sums.emplace_back(std::move(system), Linear{.constant = Interval::Point(node.value).low});
  } else if (node.kind == TermKind::kIntUnknown) {
    sums.emplace_back(std::move(system), Linear::Of(IndexOfUnknown(node)));
  } else if (node.kind == TermKind::kIte) {
    for (const bool truth : {true, false}) {
      Systems narrowed = {system};
      Narrow(node.parts[0], truth, narrowed);
      for (LinearSystem& one : narrowed)
        std::ranges::move(Evaluate(node.parts[truth ? 1 : 2], std::move(one)), std::back_inserter(sums));
    }
  } else {
    for (auto& [first, a] : Evaluate(node.parts[0], std::move(system))) {
      for (auto& [second, b] : Evaluate(node.parts[1], std::move(first))) {
        Linear sum = Combine(node, a, b, second);
        sums.emplace_back(std::move(second), std::move(sum));
      }
    }
  }
  if (sums.size() > kCasesMax) throw TooComplex();
  return sums;
}

Linear LinearCases::Combine(const TermNode& node, const Linear& a, const Linear& b, LinearSystem& system) {
  if (node.kind == TermKind::kAdd) return Sum(a, 1, b);
  if (node.kind == TermKind::kSubtract) return Sum(a, -1, b);
  if (node.kind == TermKind::kMultiply && a.factors.empty()) return Sum({}, a.constant, b);
  if (!b.factors.empty()) throw TooComplex();
  if (node.kind == TermKind::kMultiply) return Sum({}, b.constant, a);
  if (b.constant < 1) throw TooComplex();
  const auto [known, is_new] = quotients_.try_emplace({node.parts[0].index, b.constant}, unknown_count_);
  if (is_new) ++unknown_count_;
  const Linear quotient = Linear::Of(known->second);
  Linear remainder = Sum(a, -b.constant, quotient);
  system.Add(remainder, {0, b.constant - 1});
  return node.kind == TermKind::kDivide ? quotient : remainder;
}

const TermNode* LinearCases::FindEquated(Term term, std::int64_t value) const {
  const TermNode& node = pool_.node(term);
  for (std::size_t i = 0; node.kind == TermKind::kEqual && i < 2; ++i) {
    const TermNode& unknown = pool_.node(node.parts[i]);
    if (unknown.kind == TermKind::kIntUnknown && pool_.known(node.parts[1 - i]) == value) return &unknown;
  }
  return nullptr;
}

void LinearCases::Equate(std::uint32_t name, const TermNode& unknown) {
  for (LinearSystem& system : all_) system.Add(Sum(Linear::Of(name), -1, Linear::Of(IndexOfUnknown(unknown))), {0, 0});
}

// Flags and choices that a step leaves alone must not multiply the cases, so their terms are recognised.
std::uint32_t LinearCases::Name(Term term) {
  const std::uint32_t name = unknown_count_++;
  const TermNode& node = pool_.node(term);
  const TermNode* const equated = FindEquated(term, 1);
  const auto has_flag = [&](const LinearSystem& system) {
    return Interval{0, 1}.Contains(system.BoundsOf(IndexOfUnknown(*equated)));
  };
  const auto by_truth = [&](std::size_t i, Systems& own) {
    Narrow(term, i == 1, own);
    for (LinearSystem& system : own) system.Fix(name, static_cast<std::int64_t>(i));
  };
  if (node.kind == TermKind::kBoolUnknown) {
    Equate(name, node);
    for (LinearSystem& system : all_) system.Add(Linear::Of(name), {0, 1});
  } else if (equated != nullptr && std::ranges::all_of(all_, has_flag)) {
    Equate(name, *equated);
  } else if (node.is_bool) {
    Branch(2, by_truth, all_);
  } else {
    for (LinearSystem& system : std::exchange(all_, {})) {
      for (auto& [one, sum] : Evaluate(term, std::move(system))) {
        one.Add(Sum(sum, -1, Linear::Of(name)), {0, 0});
        all_.push_back(std::move(one));
      }
    }
    if (all_.size() > kCasesMax) throw TooComplex();
  }
  return name;
}

std::uint32_t LinearCases::NameChoice(std::span<const Term> conditions) {
  const std::uint32_t name = unknown_count_++;
  const TermNode* index = FindEquated(conditions.front(), 0);
  for (std::size_t i = 1; i < conditions.size(); ++i) {
    if (FindEquated(conditions[i], static_cast<std::int64_t>(i)) != index) index = nullptr;
  }
  if (index != nullptr) {
    Equate(name, *index);
    for (LinearSystem& system : all_) system.Add(Linear::Of(name), {0, std::ssize(conditions) - 1});
    return name;
  }
  const auto by_position = [&](std::size_t i, Systems& own) {
    Narrow(conditions[i], true, own);
    for (LinearSystem& system : own) system.Fix(name, static_cast<std::int64_t>(i));
  };
  Branch(conditions.size(), by_position, all_);
  return name;
}

}  // namespace kelpie::symbolic
