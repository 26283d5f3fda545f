#include "checker/eval/cache/loop_table.h"

#include <vector>

#include "checker/eval/expr/set_operations.h"

namespace kelpie::eval {

namespace {

class ImageTable final : public LoopTable {
 public:
  static constexpr Loop::Result kResult = Loop::Result::kImage;
  [[nodiscard]] const Value& images() const { return images_; }

 private:
  void Add(const Value& /*row*/, const Value& value) override {
    if (counts_[value]++ == 0) changed_.push_back(value);
  }
  void Remove(const Value& /*row*/, const Value& value) override {
    const auto count = counts_.find(value);
    if (--count->second > 0) return;
    counts_.erase(count);
    changed_.push_back(value);
  }
  bool Finish() override {
    std::vector<Value> gained;
    for (Value& image : std::exchange(changed_, {})) {
      if (counts_.contains(image)) {
        gained.push_back(std::move(image));
      } else {
        images_ = images_.WithoutElement(image);
      }
    }
    if (gained.empty()) return true;
    std::optional<Value> all = MakeSet(std::move(gained));
    if (all && images_.size() > 0) all = Combine(Opcode::kUnion, images_, *all);
    if (all) images_ = std::move(*all);
    return all.has_value();
  }

  std::unordered_map<Value, std::size_t, ValueHash, ValueSame> counts_;
  std::vector<Value> changed_;  // images that have come or gone since the last Finish
  Value images_ = Value::SetFromSorted({});
};

// It takes only integers of 64 bits.
class SumTable final : public LoopTable {
 public:
  static constexpr Loop::Result kResult = Loop::Result::kSum;
  [[nodiscard]] Value sum() const { return Value::Int(sum_); }

 private:
  void Add(const Value& /*row*/, const Value& value) override {
    is_exact_ = is_exact_ && value.is_int() && !__builtin_add_overflow(sum_, value.as_int(), &sum_);
  }
  void Remove(const Value& /*row*/, const Value& value) override {
    is_exact_ = is_exact_ && !__builtin_sub_overflow(sum_, value.as_int(), &sum_);
  }
  bool Finish() override { return is_exact_; }

  std::int64_t sum_ = 0;
  bool is_exact_ = true;
};

}  // namespace

bool LoopTable::Update(Interpreter& in, const LoopRun& run, Value* f, ElementFunction evaluate) {
  origin_ += run.shift();
  const auto row_of = [this](const Value& element) {
    return origin_ != 0 && element.is_int() ? Value::Int(element.as_int() + origin_) : element;
  };
  for (const Value& element : run.goes_on() ? run.removed().items() : std::span<const Value>()) {
    if (const auto old = values_.extract(row_of(element))) Remove(old.key(), old.mapped());
  }
  (void)run.pending().ForEach(in, f, [&](const Value& element) {
    Value value = evaluate(element);
    if (value.is_unset()) return true;
    const auto entry = values_.emplace(row_of(element), std::move(value)).first;
    Add(entry->first, entry->second);
    return true;
  });
  return Finish();
}

std::optional<Value> FollowImage(Interpreter& in, const Loop& loop, const LoopElements& elements, Value* f,
                                 std::span<const Value> operands, ElementFunction image_of) {
  const auto table = FollowTable<ImageTable>(in, loop, elements, f, operands,
                                             [&](ImageTable&, const Value& element) { return image_of(element); });
  return table ? std::optional(table->images()) : std::nullopt;
}

std::optional<Value> FollowSum(Interpreter& in, const Loop& loop, const LoopElements& elements, Value* f,
                               std::span<const Value> operands, ElementFunction term_of) {
  const auto table = FollowTable<SumTable>(in, loop, elements, f, operands,
                                           [&](SumTable&, const Value& element) { return term_of(element); });
  return table ? std::optional(table->sum()) : std::nullopt;
}

}  // namespace kelpie::eval
