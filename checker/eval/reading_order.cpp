#include "checker/eval/reading_order.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <string_view>
#include <unordered_map>

#include "checker/value/value_order.h"

namespace kelpie::eval {
namespace {

using resolve::Expr;
using resolve::ExprKind;

// --- in which order the words of a specification are read

// Where a word stands: identifiers before strings, then file, line and column. Of what stands in one place, a field is
// before its value, and bound names have their own order.
struct Sighting {
  std::uint32_t pass = 0;
  std::uint32_t file = 0;
  std::uint32_t line = 0;
  std::uint32_t column = 0;
  std::uint32_t nth = 0;
  std::string_view word;
  friend auto operator<=>(const Sighting&, const Sighting&) = default;
};

class WordReader {
 public:
  explicit WordReader(const program::Program& program) : spec_(*program.spec) {}

  std::vector<Sighting> Read() {
    for (const auto& variable : spec_.variables) Identifier(variable.name, variable.span);
    for (const auto& constant : spec_.constants) Identifier(constant.name, constant.span);
    for (const auto& definition : spec_.definitions) {
      Identifier(definition.name, definition.name_span);
      for (const auto& parameter : definition.parameters) Identifier(parameter.name, parameter.span);
      module_of_.try_emplace(definition.span.file.index, definition.module);
    }
    for (const Expr& e : spec_.exprs) Look(e);
    PlaceModules();
    for (Sighting& string : strings_) string.file = PlaceOf(string.file);
    sightings_.insert(sightings_.end(), strings_.begin(), strings_.end());
    std::sort(sightings_.begin(), sightings_.end());
    return std::move(sightings_);
  }

 private:
  void Identifier(std::string_view name, const resolve::Span& span, std::uint32_t nth = 0) {
    if (span.is_known()) sightings_.push_back({0, span.file.index, span.line, span.column, nth, name});
  }

  void Look(const Expr& e) {
    for (const resolve::Bound& bound : e.bounds) {
      for (std::uint32_t i = 0; i < bound.locals.size(); ++i)
        Identifier(spec_.local_names[bound.locals[i].index], bound.span, i);
    }
    if (e.kind != ExprKind::kLabel) {
      for (std::size_t i = 0; i < e.fields.size() && i < e.operands.size(); ++i)
        Identifier(e.fields[i], spec_.expr(e.operands[i]).span);
    }
    switch (e.kind) {
      case ExprKind::kString: strings_.push_back({1, e.span.file.index, e.span.line, e.span.column, 0, e.text}); break;
      case ExprKind::kField: {
        const resolve::Span end{e.span.file, e.span.end_line, e.span.end_column, 0, 0};
        Identifier(e.text, end);
        break;
      }
      case ExprKind::kVariable: Identifier(spec_.variables[e.variable.index].name, e.span, 1); break;
      case ExprKind::kConstant: Identifier(spec_.constants[e.constant.index].name, e.span, 1); break;
      case ExprKind::kApply: Identifier(spec_.definition(e.definition).name, e.span, 1); break;
      default: break;
    }
  }

  // Modules that are needed come before those that need them.
  void PlaceModules() {
    if (spec_.module_files.empty()) return;
    for (const auto& [file, module] : module_of_) {
      if (module != spec_.name) Place(module);
    }
    Place(spec_.name);
  }
  void Place(const std::string& module) {
    if (!place_of_.try_emplace(module, 0).second) return;
    const auto imports = spec_.imports.find(module);
    for (const auto& [file, other] : module_of_) {
      if (imports != spec_.imports.end() && imports->second.count(other) != 0) Place(other);
    }
    place_of_[module] = ++placed_count_;
  }
  [[nodiscard]] std::uint32_t PlaceOf(std::uint32_t file) const {
    const auto module = module_of_.find(file);
    const auto place = module == module_of_.end() ? place_of_.end() : place_of_.find(module->second);
    return place == place_of_.end() ? 0 : place->second;
  }

  const resolve::ResolvedSpec& spec_;
  std::vector<Sighting> sightings_;
  std::vector<Sighting> strings_;
  std::map<std::uint32_t, std::string> module_of_;  // by file, in the order of reading
  std::map<std::string, std::uint32_t> place_of_;
  std::uint32_t placed_count_ = 0;
};

// --- the order

constexpr std::uint32_t kNotRead = UINT32_MAX;

int CompareWords(Symbol a, Symbol b, const WordPlaces& places) {
  if (a == b) return 0;
  const auto place = [&](Symbol word) { return word.index() < places.size() ? places[word.index()] : kNotRead; };
  const std::uint32_t left = place(a);
  const std::uint32_t right = place(b);
  return left != right ? (left < right ? -1 : 1) : CompareText(a, b);
}

// --- values

bool HasWords(const Value& value) {
  if (value.is_name()) return true;
  if (value.kind() == ValueKind::kFunction && HasWords(value.domain_ref())) return true;
  return std::ranges::any_of(value.items(), HasWords);
}

// Orders the elements of one set. Their own sets and DOMAINs, which are sorted by text, are mostly the same objects.
class ReadingOrder {
 public:
  explicit ReadingOrder(const WordPlaces& places) : places_(places) {}

  [[nodiscard]] int Compare(const Value& a, const Value& b) {
    if (a.is_same_object(b)) return 0;
    if (a.kind() != b.kind()) return eval::Compare(a, b);
    if (a.is_name()) return CompareWords(a.symbol(), b.symbol(), places_);
    if (a.kind() < ValueKind::kSet || a.is_lazy() || a.is_unset()) return eval::Compare(a, b);
    if (a.size() != b.size()) return a.size() < b.size() ? -1 : 1;
    if (a.is_sequence()) {
      for (std::size_t i = 0; i < a.size(); ++i) {
        if (const int order = Compare(a.item(i), b.item(i))) return order;
      }
      return 0;
    }
    const Value& of_left = a.is_set() ? a : a.domain_ref();
    const Value& of_right = b.is_set() ? b : b.domain_ref();
    const std::vector<std::uint32_t>& left = OrderOf(of_left);
    const std::vector<std::uint32_t>& right = of_left.is_same_object(of_right) ? left : OrderOf(of_right);
    if (a.is_set()) return CompareIn(a, left, b, right);
    if (const int order = CompareIn(of_left, left, of_right, right)) return order;
    return CompareIn(a, left, b, right);
  }

 private:
  int CompareIn(const Value& a, const std::vector<std::uint32_t>& left, const Value& b,
                const std::vector<std::uint32_t>& right) {
    if (a.is_same_object(b)) return 0;
    for (std::size_t i = 0; i < left.size(); ++i) {
      if (const int order = Compare(a.item(left[i]), b.item(right[i]))) return order;
    }
    return 0;
  }

  // Places of a set's elements among its items, as they were read.
  const std::vector<std::uint32_t>& OrderOf(const Value& set) {
    if (last_ != nullptr && last_->first == set.Identity()) return last_->second;  // records of one set: one DOMAIN
    const auto known = known_.find(set.Identity());
    if (known != known_.end()) return (last_ = &*known)->second;
    std::vector<std::uint32_t> order(set.size());
    std::iota(order.begin(), order.end(), 0U);
    std::stable_sort(order.begin(), order.end(),
                     [&](std::uint32_t a, std::uint32_t b) { return Compare(set.item(a), set.item(b)) < 0; });
    return known_.emplace(set.Identity(), std::move(order)).first->second;
  }

  const WordPlaces& places_;
  using Orders = std::unordered_map<std::uint64_t, std::vector<std::uint32_t>>;
  Orders known_;  // by Identity of sets that the elements keep
  const Orders::value_type* last_ = nullptr;
};

// The first element that may stand elsewhere; all behind it may, too. What has no words is smaller, in either order.
std::size_t FirstOrdered(const WordPlaces& words, std::span<const Value> elements) {
  const auto first = std::find_if(elements.begin(), elements.end(),
                                  [&](const Value& element) { return IsOrderedAsRead(words, element); });
  const auto count = static_cast<std::size_t>(elements.end() - first);
  return count < 2 || count > kOrderedAsReadMax ? elements.size() : elements.size() - count;
}

}  // namespace

WordPlaces WordsAsRead(const program::Program& program) {
  WordPlaces places;
  std::uint32_t count = 0;
  const auto note = [&](std::string_view word) {
    const std::uint32_t index = Intern(word).index();
    if (index >= places.size()) places.resize(index + 1, kNotRead);
    if (places[index] == kNotRead) places[index] = count++;
  };
  for (const std::string& value : program.model->words) note(value);
  for (const Sighting& sighting : WordReader(program).Read()) note(sighting.word);
  return places;
}

bool IsOrderedAsRead(const WordPlaces& places, const Value& element) { return !places.empty() && HasWords(element); }

std::vector<std::size_t> OrderAsRead(const WordPlaces& words, std::span<const Value> elements) {
  std::vector<std::size_t> places(elements.size());
  std::iota(places.begin(), places.end(), std::size_t{0});
  ReadingOrder order(words);
  std::stable_sort(places.begin() + static_cast<std::ptrdiff_t>(FirstOrdered(words, elements)), places.end(),
                   [&](std::size_t a, std::size_t b) { return order.Compare(elements[a], elements[b]) < 0; });
  return places;
}

}  // namespace kelpie::eval
