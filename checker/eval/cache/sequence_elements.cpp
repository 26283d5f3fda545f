#include "checker/eval/cache/sequence_elements.h"

#include "checker/value/value_order.h"

namespace kelpie::eval {

std::optional<Value> SequenceElements::Of(const Value& sequence) {
  const bool is_remembered = sequence.size() >= kRememberedMin;
  if (is_remembered && known_.empty()) known_.resize(kEntries);
  std::optional<Value> elements = is_remembered ? Grown(sequence) : std::nullopt;
  if (!elements) elements = MakeSet({sequence.items().begin(), sequence.items().end()});
  if (elements && is_remembered) PlaceOf(sequence, sequence.size()) = {sequence, *elements};
  return elements;
}

SequenceElements::Known& SequenceElements::PlaceOf(const Value& sequence, std::size_t size) {
  return known_[MixHash(size, sequence.item(size - 1).hash()) % kEntries];
}

std::optional<Value> SequenceElements::Grown(const Value& sequence) {
  for (std::size_t size = sequence.size(); size + kAppendedMax >= sequence.size(); --size) {
    const Known& known = PlaceOf(sequence, size);
    if (known.sequence.is_unset() || known.sequence.size() != size || !sequence.StartsWith(known.sequence)) continue;
    Value elements = known.elements;
    for (std::size_t i = size; i < sequence.size(); ++i) {
      bool is_refused = false;
      (void)CompareChecked(elements.SomeElement(), sequence.item(i), &is_refused);
      if (is_refused) return std::nullopt;
      elements = elements.WithElement(sequence.item(i));
    }
    return elements;
  }
  return std::nullopt;
}

}  // namespace kelpie::eval
