#include "trace/file/event_source.h"

#include <algorithm>
#include <utility>

#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::trace::file {

namespace {

constexpr std::uint64_t kWarningsOfCodeMax = 20;  // of one file; further ones are counted

// A number without a sign or leading zeros.
bool ParseVersionPart(std::string_view text, std::uint64_t& number) {
  return ParseNumber(text, number) && (text.size() == 1 || text[0] != '0');
}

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

Result<std::uint64_t> MinorVersionOf(std::string_view format) {
  constexpr std::string_view kFamily = "kelpie.trace/";
  constexpr std::uint64_t kMajor = 1;
  const std::string_view version = format.starts_with(kFamily) ? format.substr(kFamily.size()) : "";
  const std::size_t dot = version.find('.');
  std::uint64_t major = 0;
  std::uint64_t minor = 0;
  const bool is_ours = ParseVersionPart(version.substr(0, dot), major) &&
                       (dot == std::string_view::npos || ParseVersionPart(version.substr(dot + 1), minor));
  if (is_ours && major == kMajor) return minor;
  return Error{
      .kind = is_ours ? ErrorKind::kNewerFormat : ErrorKind::kUnknownFormat,
      .message = is_ours ? "the header states a format that this reader does not know"
                         : "the header states a format that is none of ours",
      .found = std::string(format),
      .expected = std::string(kFamily) + std::to_string(kMajor),
      .hint = is_ours && major > kMajor ? "the trace was written by a newer version, and needs one to be read" : ""};
}

}  // namespace kelpie::trace::file
