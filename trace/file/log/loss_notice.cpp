#include "trace/file/log/loss_notice.h"

#include <algorithm>
#include <array>
#include <utility>

#include "trace/file/log/field_use.h"

namespace kelpie::trace::file {

bool IsLossNotice(std::string_view text) {
  // A number stands between the two texts of each.
  constexpr std::array<std::pair<std::string_view, std::string_view>, 7> kNotices = {{
      {"Suppressed ", " messages from "},
      {"Missed ", " kernel messages"},
      {"Forwarding to syslog missed ", " messages"},
      {"imuxsock lost ", " messages"},
      {" ", " messages lost due to rate-limiting"},
      {"last message repeated ", " time"},
      {"** ", " printk messages dropped"},
  }};
  if (text.ends_with(" blob data]")) return true;
  if (text.find(" message") == std::string_view::npos) return false;
  if (text.find(" messages due to rate-limiting") != std::string_view::npos) return true;
  return std::ranges::any_of(kNotices, [text](const auto& notice) {
    const std::string_view before = text.substr(0, text.find(notice.second));
    const std::size_t number = before.find_last_not_of("0123456789") + 1;
    return before.size() < text.size() && number < before.size() && before.substr(0, number).ends_with(notice.first);
  });
}

std::optional<std::string> FindJournalLoss(const FieldList& fields, const ReaderOptions& options) {
  for (const LogField& field : fields) {
    if (field.key == "N_DROPPED") return "journald reports that it has dropped entries here";
    if (field.json == "null" && (field.key == "MESSAGE" || NamesField(options, field.key)))
      return "journalctl has left out the value of " + field.key + " because it is long; export with --all";
    if (field.key == "MESSAGE" && field.value && field.value->kind() == ValueKind::kSequence)
      return "this entry has several values of MESSAGE, which were not read as lines";
  }
  return std::nullopt;
}

}  // namespace kelpie::trace::file
