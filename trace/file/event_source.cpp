#include "trace/file/event_source.h"

#include <algorithm>
#include <utility>

#include "trace/value/doubt_kind.h"

namespace kelpie::trace::file {

namespace {

constexpr std::uint64_t kWarningsOfCodeMax = 20;  // of one file; further ones are counted

}  // namespace

void EventSource::Warn(ReadWarning warning) {
  if (++warning_counts_[warning.code] <= kWarningsOfCodeMax) warnings_.push_back(std::move(warning));
}

void EventSource::WarnOfUnknownFields(Place place) {
  if (std::exchange(has_unknown_fields_, true)) return;
  std::string message = "the message at byte " + std::to_string(place.offset) +
                        " is the first with fields that this version does not know; such fields are not read";
  Warn({DoubtKind::kUnknownFields, std::move(place), std::move(message)});
}

ReadWarnings EventSource::Warnings() const {
  ReadWarnings all = warnings_;
  for (const auto& [code, count] : warning_counts_) {
    if (count <= kWarningsOfCodeMax) continue;
    Doubt rest = *std::ranges::find(warnings_, code, &Doubt::code);
    rest.place = {.file = rest.place.file};
    rest.count = count - kWarningsOfCodeMax;
    rest.message = std::to_string(rest.count) + " more warnings of this kind";
    all.push_back(std::move(rest));
  }
  return all;
}

}  // namespace kelpie::trace::file
