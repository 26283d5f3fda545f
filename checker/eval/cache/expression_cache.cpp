#include "checker/eval/cache/expression_cache.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "checker/eval/cache/expression_shape.h"
#include "checker/eval/closure/general.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

namespace {

// While reads are recorded, they must not depend on what is cached.
bool IsBypassed(const Interpreter& in, CacheSite& site) {
  return site.table != nullptr && ((site.reads_state && in.now().reads != nullptr) || !site.table->IsOn());
}

Value EvalCached(Interpreter& in, const Closure& self, Value* f) {
  CacheSite& site = in.now().compiled->cache_sites[self.site];
  return IsBypassed(in, site) ? site.eval(in, self, f) : in.expressions().Evaluate(site, self, f, false);
}

bool TestCached(Interpreter& in, const Closure& self, Value* f) {
  CacheSite& site = in.now().compiled->cache_sites[self.site];
  return IsBypassed(in, site) ? site.test(in, self, f) : in.expressions().Evaluate(site, self, f, true).as_bool();
}

Value EvalUncached(Interpreter& in, const CacheSite& site, const Closure& self, Value* f, bool is_test) {
  return is_test ? Value::Bool(site.test(in, self, f)) : site.eval(in, self, f);
}

bool IsLoop(const Code& code, const Node& node) {
  switch (node.op) {
    case Opcode::kForAll:
    case Opcode::kExists:
    case Opcode::kChoose:
    case Opcode::kSetFilter:
    case Opcode::kSetMap:
    case Opcode::kBigUnion:
    case Opcode::kFunction:
    case Opcode::kSelectSeq:
    case Opcode::kSubsetEq:
    case Opcode::kModuleOperator: return true;
    case Opcode::kIn:
    case Opcode::kNotIn: return code.node(node.b).is_described() && code.node(node.b).op != Opcode::kNatSet;
    default: return false;
  }
}

}  // namespace

// The sites are the loops, the operators that contain one, and the bodies of called operators.
std::vector<CacheSite> AddCacheSites(const Code& code, std::vector<Closure>& closures) {
  std::vector<bool> is_unit_body(closures.size(), false);
  for (std::size_t unit = 1; unit < code.units.size(); ++unit) is_unit_body[code.units[unit].body] = true;
  std::vector<bool> has_loop(closures.size(), false);
  std::vector<CacheSite> sites;
  for (Closure& closure : closures) {
    const Node& node = code.node(closure.id);
    if (node.op == Opcode::kOnce || node.op == Opcode::kConstant) continue;
    const bool is_loop = IsLoop(code, node);
    bool contains_loop = is_loop || node.op == Opcode::kCall || node.op == Opcode::kRecursiveFunction;
    program::ForEachChild(code, node, [&](NodeId child) { contains_loop = contains_loop || has_loop[child]; });
    has_loop[closure.id] = contains_loop;
    const bool is_operator = node.op == Opcode::kInline && contains_loop && !node.is_of_state() &&
                             code.node(node.a).op != Opcode::kInline && !IsLoop(code, code.node(node.a));
    if (!(is_loop || is_operator || is_unit_body[closure.id]) || closure.can_find || node.op == Opcode::kApply)
      continue;
    closure.site = static_cast<std::uint32_t>(sites.size());
    sites.push_back({.test = closure.test, .eval = closure.eval});
    if (closure.test != TestValue) closure.test = TestCached;
    if (closure.eval != EvalTruth) closure.eval = EvalCached;
  }
  return sites;
}

Value ExpressionCache::Evaluate(CacheSite& site, const Closure& self, Value* f, bool is_test) {
  if (site.table == nullptr) return Measure(site, self, f, is_test);
  std::array<const Value*, ExpressionShape::kInputsMax> found;
  std::size_t count = 0;
  for (const Closure* input : site.inputs) {
    const Value* value = found[count++] = input->find(in_, *input, f);
    if (value == nullptr || value->is_lazy()) {  // a rule may read any variable
      site.table->Skip();
      return EvalUncached(in_, site, self, f, is_test);
    }
  }
  const ResultTable::Inputs inputs(found.data(), count);
  const std::uint64_t hash = ResultTable::HashOf(inputs);
  const ResultTable::Entry* entry = site.table->Find(hash, inputs);
  if (entry != nullptr && (!is_test || entry->value.is_bool()) &&
      in_.now().depth + entry->depth < in_.options().limits.depth_max) {
    in_.cache().NoteDepth(in_.now().depth + entry->depth);
    return entry->value;
  }
  for (const Value* input : inputs) open_inputs_.push_back(*input);
  return EvaluateAndInsert(site, self, f, is_test, hash);
}

// Requires: the inputs are the last of open_inputs_.
Value ExpressionCache::EvaluateAndInsert(CacheSite& site, const Closure& self, Value* f, bool is_test,
                                         std::uint64_t hash) {
  const std::size_t first_input = open_inputs_.size() - site.inputs.size();
  const OperatorCache::DepthScope depth(in_.cache(), in_.now().depth);
  const std::uint64_t work_before = in_.work_count();
  Value value;
  try {
    value = EvalUncached(in_, site, self, f, is_test);
  } catch (...) {
    open_inputs_.resize(first_input);
    throw;
  }
  if (!value.is_lazy()) {
    const std::uint64_t work = in_.work_count() - work_before + site.fixed_work;
    site.table->Insert(hash, std::span(open_inputs_).subspan(first_input),
                       {value, static_cast<std::uint32_t>(std::min<std::uint64_t>(work, UINT32_MAX)),
                        static_cast<std::uint32_t>(depth.nested())});
  }
  open_inputs_.resize(first_input);
  return value;
}

Value ExpressionCache::Measure(CacheSite& site, const Closure& self, Value* f, bool is_test) {
  const std::uint64_t work_before = in_.work_count();
  Value value = EvalUncached(in_, site, self, f, is_test);
  const bool was_cold = site.work < in_.options().cached_work_min;
  site.work += 1 + in_.work_count() - work_before;
  if (was_cold && site.work >= in_.options().cached_work_min) Analyze(site, self.id);
  return value;
}

void ExpressionCache::Analyze(CacheSite& site, NodeId id) {
  Compiled& compiled = *in_.now().compiled;
  std::optional<ExpressionShape> shape = FindShape(compiled, id);
  if (!shape) {
    compiled.closures[id].test = site.test;
    compiled.closures[id].eval = site.eval;
    return;
  }
  constexpr std::size_t kTokensPerWork = 16;
  constexpr std::size_t kFixedWorkMax = 8;  // a large expression evaluates only some of its branches
  site.fixed_work = static_cast<std::uint32_t>(std::min(kFixedWorkMax, 1 + shape->tokens.size() / kTokensPerWork));
  site.reads_state = shape->reads_state;
  for (const NodeId input : shape->inputs) site.inputs.push_back(&compiled.closures[input]);
  const std::size_t held_max = in_.CachedItemsMax();
  site.table = &tables_.try_emplace(std::move(shape->tokens), site.inputs.size(), held_count_, held_max).first->second;
}

}  // namespace kelpie::eval
