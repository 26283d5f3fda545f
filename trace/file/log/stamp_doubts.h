// Reports what was guessed or not read in the time stamps that a check uses.
//
//   doubts.Note(stamp, place);
//   for (const ReadWarning& warning : doubts.found()) ...
//   ProposeTimeFormat("16MAR2026 09:00");   // %d%b%Y %H:%M
//
// A proposal is only text for a message, so it may be wrong.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "trace/file/log/time_stamp.h"
#include "trace/file/read_warning.h"

namespace kelpie::trace::file {

// In the notation of strptime. Empty if the text does not look like a stamp.
[[nodiscard]] std::string ProposeTimeFormat(std::string_view text);
struct TimeKeys {
  std::string time;  // an expression
  std::string format;
};
// A sentence with the keys of LogFields that would read the stamp of the line. Empty if nothing looks like one.
// `keys`, unless it is null, then gets them too.
[[nodiscard]] std::string ProposeTimeFields(const Event& line, TimeKeys* keys = nullptr);

// Such as UTC+5:30.
[[nodiscard]] std::string ZoneText(std::int64_t minutes);

// An envelope that keeps a `time` which it cannot read, because the stamp of the line then takes its place.
class TimedEnvelope : public Envelope {
 public:
  std::string unread_time;  // of the last line
};

// Of one log. It keeps the first doubt of each kind.
class StampDoubts {
 public:
  // The key of the doubt missing-date, if a part of a stamp was not read and may change a difference of times.
  static constexpr const char* kUnreadKey = "unread";

  // `options` must outlive this.
  explicit StampDoubts(const ReaderOptions& options)
      : options_(options), envelope_(dynamic_cast<const TimedEnvelope*>(options.envelope.get())) {}

  // `is_line_time`: the stamp measures time, and does not only order the lines.
  void Note(const TimeStamp& stamp, bool is_line_time, const LocatedEvent& line, const std::string& file) {
    ++stamp_count_;
    NoteRests(stamp, line, file);
    if (stamp.guess != TimeStamp::Guess::kNone || stamp.is_cyclic()) [[unlikely]]
      NoteIncomplete(stamp, is_line_time, line, file);
  }
  // LineTime has no value for the line.
  void NoteUnread(const LocatedEvent& line, const std::string& file);
  [[nodiscard]] ReadWarnings found() const;

 private:
  // Of a stamp in a field: its size, its last character, its tick, and whether it has a zone.
  using Shape = std::tuple<std::size_t, char, std::int64_t, bool>;

  void NoteRests(const TimeStamp& stamp, const LocatedEvent& line, const std::string& file);
  // `rest` is what follows the stamp in `field`, and was not read.
  void NoteRest(const std::string& field, std::string_view rest, const LocatedEvent& line, const std::string& file);
  void NoteIncomplete(const TimeStamp& stamp, bool is_line_time, const LocatedEvent& line, const std::string& file);
  // Whether the line has another date than an earlier one, outside the fields that the mapping takes for data.
  [[nodiscard]] bool HasOtherDate(const Event& line);

  const ReaderOptions& options_;
  const TimedEnvelope* envelope_;
  std::map<std::string, std::string> first_rests_;  // by field; the `time` of LogFields has the empty name
  std::size_t whole_index_ = SIZE_MAX;              // of the last field whose stamp had no rest
  Shape whole_shape_;
  std::uint64_t stamp_count_ = 0;
  std::uint64_t one_zone_count_ = 0;  // of stamps whose zone is guessed as that of the first
  std::optional<std::int16_t> first_zone_;
  std::optional<TimeStamp> last_;     // of those without a year
  std::optional<std::int64_t> date_;  // the first that a line has apart from its time of day
  std::optional<ReadWarning> guessed_;
  std::optional<ReadWarning> missing_;
  std::optional<ReadWarning> rest_;    // a note, until a rest changes
  std::optional<ReadWarning> unread_;  // it counts only if the log has no stamp at all
};

}  // namespace kelpie::trace::file
