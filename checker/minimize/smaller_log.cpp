#include "checker/minimize/smaller_log.h"

#include <algorithm>
#include <filesystem>
#include <span>
#include <vector>

#include "checker/base/delta_debugging.h"
#include "checker/driver/refusal.h"
#include "checker/minimize/log_pieces.h"
#include "checker/os/result_folder.h"

namespace kelpie::minimize {

namespace {

// Delta debugging over the units of a log.
class SmallerLog {
 public:
  SmallerLog(const report::CheckCase& refused, const CheckOptions& check, const MinimizeOptions& options)
      : refused_(refused),
        check_(driver::ForVerdictOnly(check)),
        options_(options),
        reason_(driver::RefusalOf(refused, refused.result)),
        index_(refused.result.failed_at ? refused.result.failed_at->index : 0),
        folder_(options.folder) {
    check_.specs = {refused.spec_file};
  }

  tl::expected<MinimizeResult, std::string> Run() {
    if (folder_.fresh().empty()) return tl::unexpected(folder_.Commit({}));
    error_ = pieces_.Read(refused_.trace, *refused_.reading, options_.events_max);
    const std::vector<std::size_t>& units = pieces_.unit_of_event();
    is_kept_.assign(pieces_.unit_count(), true);
    if (error_.empty() && (units.size() < index_ || !Fails()) && error_.empty())
      error_ = "a copy of the log is not refused for the same reason";
    if (!error_.empty()) return tl::unexpected(error_);
    const std::vector<std::size_t> all = Removable();
    const std::size_t last = *std::max_element(units.begin(), units.begin() + static_cast<std::ptrdiff_t>(index_));
    TryWithout({std::ranges::upper_bound(all, last), all.end()});
    const base::DeltaDebugging search{[this] { return Removable(); },
                                      [this](std::span<const std::size_t> some) { return TryWithout(some); }};
    do {
      for (std::size_t longest = Removable().size(); search.RemoveRanges(longest, 1);) longest = 1;
    } while (search.RemovePair());
    const auto written = pieces_.Write(folder_.fresh(), is_kept_, index_);
    if (error_.empty()) error_ = written ? folder_.Commit(written->names) : written.error();
    if (!error_.empty()) return tl::unexpected(error_);
    const auto kept_count = std::ranges::count_if(units, [this](std::size_t unit) { return is_kept_[unit]; });
    return MinimizeResult{static_cast<std::size_t>(kept_count), units.size(), 0, 0, tries_, is_over()};
  }

 private:
  [[nodiscard]] bool is_over() const { return tries_ >= options_.tries_max || !error_.empty(); }
  // Among several orders, another line may be the one that is blamed.
  [[nodiscard]] bool is_line_fixed() const { return !refused_.result.orders; }

  [[nodiscard]] std::vector<std::size_t> Removable() const {
    std::vector<std::size_t> units;
    for (std::size_t unit = 0; unit < is_kept_.size(); ++unit) {
      if (is_kept_[unit] && !(is_line_fixed() && unit == pieces_.unit_of_event()[index_ - 1])) units.push_back(unit);
    }
    return units;
  }

  bool Fails() {
    namespace fs = std::filesystem;
    ++tries_;
    const auto written = pieces_.Write(folder_.fresh(), is_kept_, index_);
    if (!written) error_ = written.error();
    if (!written || written->names.empty()) return false;
    std::error_code ignored;
    fs::path path = folder_.fresh();
    if (!fs::is_directory(refused_.trace, ignored)) path /= written->names.front();
    const std::vector<report::CheckCase> cases = driver::CheckTrace(path.string(), check_);
    if (cases.size() != 1 || driver::RefusalOf(cases.front(), cases.front().result) != reason_) return false;
    const std::optional<refine::EventReference>& at = cases.front().result.failed_at;
    return !is_line_fixed() ||
           (at && fs::path(at->file).filename() == written->marked_name && at->offset == written->marked_offset);
  }

  bool TryWithout(std::span<const std::size_t> units) {
    if (units.empty() || is_over()) return false;
    for (const std::size_t unit : units) is_kept_[unit] = false;
    if (Fails()) return true;
    for (const std::size_t unit : units) is_kept_[unit] = true;
    return false;
  }

  const report::CheckCase& refused_;
  CheckOptions check_;
  const MinimizeOptions& options_;
  driver::Refusal reason_;
  std::uint64_t index_;  // of the rejected event
  os::ResultFolder folder_;
  LogPieces pieces_;
  std::vector<bool> is_kept_;  // by unit
  std::uint64_t tries_ = 0;
  std::string error_;
};

}  // namespace

tl::expected<MinimizeResult, std::string> MinimizeLog(const report::CheckCase& refused, const CheckOptions& check,
                                                      const MinimizeOptions& options) {
  return SmallerLog(refused, check, options).Run();
}

}  // namespace kelpie::minimize
