#include "checker/refine/explain/writers.h"

#include <algorithm>
#include <utility>

#include "checker/refine/explain/abridged_text.h"
#include "checker/value/function_changes.h"
#include "checker/value/object_hash.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::Value;

namespace {

// Whether a long sequence has lost or gained items at its beginning, which gives all others another position.
bool HasMoved(const Value& before, const Value& after) {
  if (!before.is_sequence() || !after.is_sequence()) return false;
  if (after.is_slice() && after.slice_offset() > before.slice_offset()) return true;
  return after.size() > before.size() && before.size() > Value::kBlockMax && !eval::Same(before.item(0), after.item(0)) &&
         eval::Same(before.item(0), after.item(after.size() - before.size()));
}

// Whether another large table has taken the place of a row, as in [rows EXCEPT ![t] = table].
bool IsReplaced(const Value& before, const Value& after) {
  constexpr std::size_t kChangesMax = 64;  // the first edit of a table shares nothing with it either
  if (!before.is_function() || !after.is_function() || eval::AreCheapToCompare(before, after)) return false;
  std::size_t change_count = 0;
  return !eval::ForEachEntryChange(before, after, [&](const Value&, const Value* was, const Value* is) {
    return (was != nullptr && is != nullptr && eval::Same(*was, *is)) || ++change_count <= kChangesMax;
  });
}

}  // namespace

eval::Symbol Writers::AddSymbol(std::string_view text) {
  constexpr std::size_t kKnownMax = 100'000;
  const eval::Symbol symbol = eval::Intern(text);
  if (texts_.size() < kKnownMax) texts_.Add(text, symbol);
  return symbol;
}

std::shared_ptr<Writing> Writers::Write(const EventReference& event, std::string_view action) {
  auto writing = std::allocate_shared<Writing>(eval::PoolAllocator<Writing>());
  writing->index = event.index;
  writing->incarnation = event.id.incarnation;
  writing->seq = event.id.seq;
  writing->offset = event.offset;
  writing->line = event.line;
  writing->node = SymbolOf(event.id.node);
  writing->file = SymbolOf(event.file);
  writing->action = SymbolOf(action);
  return writing;
}

std::size_t Writers::KeyHash::operator()(const Value& key) const { return eval::ObjectHash(key); }

std::size_t Writers::Place::IndexOf(const Value& wanted) const {
  if (index != nullptr) {
    const auto known = index->find(wanted);
    return known != index->end() ? known->second : below.size();
  }
  std::size_t at = 0;
  for (const Place& place : below) {
    if (eval::Same(place.key, wanted)) break;
    ++at;
  }
  return at;
}

Writers::Place& Writers::Place::Below(const Value& wanted) {
  constexpr std::size_t kFew = 8;
  if (const std::size_t at = IndexOf(wanted); at < below.size()) return below[at];
  below.emplace_back().key = wanted;
  if (below.size() > kFew) {
    if (index == nullptr) index = std::make_unique<decltype(index)::element_type>();
    for (std::size_t at = index->size(); at < below.size(); ++at) index->emplace(below[at].key, at);
  }
  return below.back();
}

// One that is gone stays when no other would: that there are places below says that the rest was never written.
void Writers::Place::ForgetGone(const Value& function) {
  constexpr std::size_t kGoneMin = 64;  // so that a small map is not gone through in each step
  if (below.size() <= 2 * function.size() + kGoneMin) return;
  const auto is_gone = [&](const Place& place) { return function.Apply(place.key) == nullptr; };
  std::vector<Place> all = std::exchange(below, {});
  index.reset();
  for (Place& place : all) {
    if (!is_gone(place) || (&place == &all.back() && below.empty())) Below(place.key) = std::move(place);
  }
}

// Requires: functions of one DOMAIN. Nothing is noted where all items are equal.
void Writers::NoteItems(const Value& before, const Value& after, const std::shared_ptr<const Writing>& writing,
                        int depth, Place& place) {
  after.ForEachChange(before, [&](std::size_t i) {
    if (!IsReplaced(before.item(i), after.item(i)) && eval::Same(before.item(i), after.item(i))) return true;
    place.writing = writing;
    NoteValue(before.item(i), after.item(i), writing, depth - 1, place.Below(after.Key(i)));
    return true;
  });
}

// Requires: the two differ.
void Writers::NoteValue(const Value& before, const Value& after, const std::shared_ptr<const Writing>& writing,
                        int depth, Place& place) {
  place.writing = writing;
  if (depth == 0) return;
  const bool has_moved = HasMoved(before, after) || (depth < kDepth && IsReplaced(before, after));
  if (has_moved || !before.is_function() || !after.is_function()) {
    // It is new as a whole, so the writers of the parts that it once had no longer count.
    place.below.clear();
    place.index.reset();
    place.of_other_items = has_moved ? writing : nullptr;
    return;
  }
  if (eval::HaveOneDomain(before, after)) return NoteItems(before, after, writing, depth, place);
  place.ForgetGone(after);
  const auto note = [&](const Value& key, const Value* was, const Value& is) {
    if (was == nullptr || !eval::Same(*was, is))
      NoteValue(was != nullptr ? *was : Value(), is, writing, depth - 1, place.Below(key));
  };
  if (eval::AreComparedByKey(before, after) || after.is_slice()) {
    eval::ForEachEntryChange(before, after, [&](const Value& key, const Value* was, const Value* is) {
      if (is != nullptr) note(key, was, *is);
      if (is == nullptr && place.below.empty()) place.Below(key).writing = writing;
      return true;
    });
    return;
  }
  for (std::size_t i = 0; i < after.size(); ++i) {
    const Value key = after.Key(i);
    note(key, before.Apply(key), after.item(i));
  }
  // Without a place below, the parts that stay would seem to be written by this step.
  for (std::size_t i = before.size(); i-- > 0 && place.below.empty();) {
    if (after.Apply(before.Key(i)) == nullptr) place.Below(before.Key(i)).writing = writing;
  }
}

void Writers::Note(const eval::State& before, const eval::State& after, const std::shared_ptr<const Writing>& writing) {
  const std::size_t count = after.size();
  for (std::size_t slot = 0; (slot = eval::FirstOtherObject(before.data(), after.data(), slot, count)) < count;
       ++slot) {
    const Value& was = before[slot];
    const Value& is = after[slot];
    if (!eval::HaveOneDomain(was, is) || HasMoved(was, is)) {
      if (!eval::Same(was, is)) NoteValue(was, is, writing, kDepth, places_[slot]);
    } else {
      NoteItems(was, is, writing, kDepth, places_[slot]);
    }
  }
}

std::optional<EventReference> Writers::Tell(const Writing* written) {
  if (written == nullptr) return std::nullopt;
  const Writing& writing = *written;
  EventReference event;
  event.id = {writing.node.text(), writing.incarnation, writing.seq};
  event.index = writing.index;
  event.file = writing.file.text();
  event.offset = writing.offset;
  event.line = writing.line;
  event.action = writing.action.text();
  event.is_hidden_step = writing.is_hidden_step;
  for (const auto& [name, value] : writing.arguments) event.arguments.emplace_back(name.text(), AbridgedText(value));
  return event;
}

std::optional<EventReference> Writers::Find(std::uint32_t slot, const std::vector<Value>& path) const {
  const Place* place = &places_[slot];
  for (const Value& step : path) {
    const std::size_t at = place->IndexOf(step);
    if (at == place->below.size()) {
      if (place->of_other_items) return Tell(place->of_other_items.get());
      // Something below was written, but never this part.
      return place->below.empty() ? Tell(place->writing.get()) : std::nullopt;
    }
    place = &place->below[at];
  }
  return Tell(place->writing.get());
}

void Writers::AddAll(const Place& place, WrittenPlace& at, std::vector<WrittenPlace>& all) {
  at.writing = place.writing;
  if (at.writing != nullptr) all.push_back(at);
  if (place.of_other_items) all.push_back({at.slot, at.path, place.of_other_items, true});
  std::vector<const Place*> below;
  below.reserve(place.below.size());
  for (const auto& part : place.below) below.push_back(&part);
  std::sort(below.begin(), below.end(), [](const auto* a, const auto* b) { return eval::Compare(a->key, b->key) < 0; });
  for (const auto* part : below) {
    at.path.push_back(part->key);
    AddAll(*part, at, all);
    at.path.pop_back();
  }
}

std::vector<WrittenPlace> Writers::All() const {
  std::vector<WrittenPlace> all;
  WrittenPlace at;
  for (at.slot = 0; at.slot < places_.size(); ++at.slot) AddAll(places_[at.slot], at, all);
  return all;
}

void Writers::Put(const WrittenPlace& written) {
  if (written.slot >= places_.size()) return;
  Place* place = &places_[written.slot];
  for (const Value& step : written.path) place = &place->Below(step);
  (written.is_of_other_items ? place->of_other_items : place->writing) = written.writing;
}

}  // namespace kelpie::refine
