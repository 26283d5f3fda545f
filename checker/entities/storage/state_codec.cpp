#include "checker/entities/storage/state_codec.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/base/assert.h"
#include "checker/entities/storage/bytes.h"
#include "checker/liveness/progress.h"
#include "checker/observe/mapping/mapped_entities.h"
#include "checker/refine/coverage/coverage_tracker.h"
#include "checker/value/value_order.h"

namespace kelpie::entities {

template <typename Io, OfType<liveness::SavedObligations::Property> T>
void Transfer(Io& io, T& property) {
  io(property.conjuncts, property.since, property.violated_at);
}

template <typename Io, OfType<liveness::SavedObligations> T>
void Transfer(Io& io, T& saved) {
  io(saved.properties, saved.event, saved.error);
}

namespace {

using eval::Value;
using eval::ValueKind;

// In place of the size of a state: counts of hidden steps follow. They are those of the next state, or else the
// entity's.
constexpr std::uint64_t kCountsMark = UINT32_MAX;
// Likewise, for the next state: its correction of the counts of actions, and the invariants that it has tested.
constexpr std::uint64_t kCorrectionMark = UINT32_MAX - 2;
constexpr std::uint64_t kTestedMark = UINT32_MAX - 3;
// In place of the size of the first state: a text with regions follows. No size of a state begins with these bytes.
constexpr std::string_view kRegionsMark = "\xFE\xFF\xFF\xFF\x0F";

void WriteValue(const Value& value, ByteWriter& io) {
  KELPIE_ASSERT(!value.is_lazy() && !value.is_unset(), "a state has only finite values");
  io(value.kind());
  if (value.is_bool() || value.is_int()) return io(value.as_int());
  if (value.is_scalar()) return io(value.symbol().text());
  io(value.size());
  std::size_t index = 0;
  for (const Value& item : value.items()) {
    if (value.kind() == ValueKind::kFunction) WriteValue(value.Key(index++), io);
    WriteValue(item, io);
  }
}

Value ReadValue(ByteReader& io, const Value* key) {
  const auto kind = io.Read<ValueKind>();
  switch (kind) {
    case ValueKind::kBool: return Value::Bool(io.Read<std::int64_t>() != 0);
    case ValueKind::kInt: return Value::Int(io.Read<std::int64_t>());
    case ValueKind::kBigInt: return Value::BigInt(io.Read<std::string_view>());
    case ValueKind::kModelValue: return Value::ModelValue(io.Read<std::string_view>());
    case ValueKind::kString: {
      const auto text = io.Read<std::string_view>();
      return key != nullptr && text == observe::kEntityPlaceholder ? *key : Value::String(text);
    }
    default: break;
  }
  std::vector<std::pair<Value, Value>> entries(io.Read<std::size_t>());
  for (auto& [first, second] : entries) {
    first = ReadValue(io, key);
    if (kind == ValueKind::kFunction) second = ReadValue(io, key);
  }
  if (kind != ValueKind::kSequence) std::ranges::sort(entries, eval::ValueLess(), &std::pair<Value, Value>::first);
  if (kind == ValueKind::kFunction) return Value::FunctionFromSorted(std::move(entries));
  eval::ValueBuilder items(entries.size());
  for (auto& entry : entries) items.Add(std::move(entry.first));
  return kind == ValueKind::kSequence ? items.TakeSequence() : items.TakeSet();
}

void WriteShape(const symbolic::Shape& shape, ByteWriter& io) {
  io(shape.kind, shape.unknown, shape.parts.size());
  WriteValue(shape.value, io);
  for (const symbolic::Shape& part : shape.parts) WriteShape(part, io);
}

void ReadShape(ByteReader& io, symbolic::Shape& shape) {
  io(shape.kind, shape.unknown);
  shape.parts.resize(io.Read<std::size_t>());
  shape.value = ReadValue(io, nullptr);
  for (symbolic::Shape& part : shape.parts) ReadShape(io, part);
}

// Requires: HasRegions.
std::string_view RegionsTextOf(std::string_view bytes) {
  return ByteReader(bytes.substr(kRegionsMark.size())).Read<std::string_view>();
}

// `counts` gets those that follow the last state.
refine::Frontier ReadFrontier(std::string_view bytes, refine::Stepper& stepper, const Value* key,
                              HiddenCounts& counts) {
  refine::Frontier frontier;
  refine::Candidate next;
  counts.clear();
  for (ByteReader io(bytes.substr(RegionBytesOf(bytes).size())); !io.is_at_end();) {
    const auto size = io.Read<std::size_t>();
    if (size == kCountsMark) {
      io(counts);
    } else if (size == kCorrectionMark) {
      refine::CoverageTracker::SetCorrection(io.Read<refine::CoverageTracker::ActionCounts>(), next);
    } else if (size == kTestedMark) {
      for (const std::size_t invariant : io.Read<std::vector<std::size_t>>()) next.tested.set(invariant);
    } else {
      next.hidden = TrailOf(std::exchange(counts, {}));
      next.state.resize(size);
      for (Value& value : next.state) value = ReadValue(io, key);
      if (const liveness::Progress* const progress = stepper.progress())
        next.owed = progress->Restore(io.Read<liveness::SavedObligations>());
      frontier.push_back(std::exchange(next, {}));
    }
  }
  return frontier;
}

}  // namespace

std::string EncodeFrontier(const refine::Frontier& frontier, refine::Stepper& stepper, bool keeps_events) {
  std::string bytes;
  ByteWriter io(bytes);
  for (const refine::Candidate& candidate : frontier) {
    if (candidate.hidden) io(kCountsMark, CountsOf(candidate.hidden));
    if (const auto* const correction = refine::CoverageTracker::CorrectionOf(candidate))
      io(kCorrectionMark, *correction);
    if (candidate.tested.any()) io(kTestedMark, refine::PositionsOf(candidate.tested));
    io(candidate.state.size());
    for (const Value& value : candidate.state) WriteValue(value, io);
    if (stepper.progress() == nullptr) continue;
    liveness::SavedObligations saved = liveness::Progress::Save(candidate.owed);
    if (!keeps_events) saved.event = 0;
    io(saved);
  }
  return bytes;
}

std::string EncodeRegions(const Regions& regions, refine::Stepper& stepper) {
  std::string text;
  ByteWriter io(text);
  io(regions.strings.all().size());
  for (const Value& string : regions.strings.all()) WriteValue(string, io);
  for (const auto& [region, owed] : regions.parts) {
    for (const symbolic::Shape& shape : region.state) WriteShape(shape, io);
    io(region.leaf_count, region.unknown_count, region.constraints.rows().size());
    for (const auto& [factors, range] : region.constraints.rows()) io(factors, range.low, range.high);
    if (stepper.progress() != nullptr) io(liveness::Progress::Save(owed));
  }
  std::string bytes(kRegionsMark);
  ByteWriter{bytes}(text);
  return bytes;
}

bool HasRegions(std::string_view bytes) { return bytes.starts_with(kRegionsMark); }

std::string_view RegionBytesOf(std::string_view bytes) {
  if (!HasRegions(bytes)) return {};
  const std::string_view text = RegionsTextOf(bytes);
  return bytes.substr(0, static_cast<std::size_t>(text.data() - bytes.data()) + text.size());
}

Regions DecodeRegions(std::string_view bytes, refine::Stepper& stepper) {
  Regions regions;
  ByteReader io(RegionsTextOf(bytes));
  for (auto left = io.Read<std::size_t>(); left > 0; --left) (void)regions.strings.NumberOf(ReadValue(io, nullptr));
  while (!io.is_at_end()) {
    auto& [region, owed] = regions.parts.emplace_back();
    region.state.resize(stepper.program().spec->variables.size());
    for (symbolic::Shape& shape : region.state) ReadShape(io, shape);
    io(region.leaf_count, region.unknown_count);
    for (auto left = io.Read<std::size_t>(); left > 0; --left) {
      symbolic::Linear sum;
      symbolic::Interval range;
      io(sum.factors, range.low, range.high);
      region.constraints.Add(std::move(sum), range);
    }
    if (const liveness::Progress* const progress = stepper.progress())
      owed = progress->Restore(io.Read<liveness::SavedObligations>());
  }
  return regions;
}

std::string EncodeStatesOf(const Entity& entity, refine::Stepper& stepper) {
  std::string bytes = EncodeFrontier(entity.frontier, stepper);
  ByteWriter io(bytes);
  if (!entity.counted_hidden.empty()) io(kCountsMark, entity.counted_hidden);
  return bytes;
}

refine::Frontier DecodeFrontier(std::string_view bytes, refine::Stepper& stepper, const Value* key) {
  HiddenCounts counts;
  return ReadFrontier(bytes, stepper, key, counts);
}

void DecodeStatesOf(std::string_view bytes, refine::Stepper& stepper, Entity& entity) {
  entity.frontier = ReadFrontier(bytes, stepper, nullptr, entity.counted_hidden);
}

}  // namespace kelpie::entities
