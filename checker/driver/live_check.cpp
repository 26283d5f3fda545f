#include "checker/driver/live_check.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "checker/base/allocation_failure.h"
#include "checker/base/assert.h"
#include "checker/driver/following.h"
#include "checker/driver/reading/engine.h"
#include "checker/driver/settings.h"
#include "checker/refine/solver/guards.h"

namespace kelpie::driver {

LiveCheck::~LiveCheck() { StopWatching(); }

trace::Status LiveCheck::Open(const trace::Header& header, CheckOptions options) {
  KELPIE_ASSERT(path_.empty(), "a live check is opened once");
  auto folder = trace::io::TemporaryPath::CreateScratchFolder();
  if (!folder.ok()) return folder.TakeError();
  path_ = folder_.emplace(std::move(*folder)).path() + "/events.jsonl";
  auto writer = trace::file::TraceWriter::Create(
      path_, header, {.format = trace::file::Format::kJsonLines, .any_first_seq = options.budget.start.has_value()});
  if (!writer.ok()) return writer.TakeError();
  if (trace::Status flushed = writer_.emplace(std::move(*writer)).Flush(); !flushed.ok()) return flushed;
  options = ForVerdictOnly(std::move(options));
  options.follow = true;
  watcher_.emplace([this, options = std::move(options)] { Watch(options); }, 2);
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return is_waiting_ || is_watch_over_; });
  return {};
}

bool LiveCheck::Append(const trace::Event& event) {
  if (!writer_ || !status_.ok()) return false;
  status_ = writer_->Append(event);
  if (status_.ok()) status_ = writer_->Flush();
  if (!status_.ok()) return false;
  std::unique_lock lock(mutex_);
  is_waiting_ = false;
  changed_.notify_all();
  changed_.wait(lock, [this] { return is_waiting_ || is_watch_over_; });
  return !is_violated_;
}

const trace::Status& LiveCheck::Close() {
  StopWatching();
  if (writer_ && status_.ok()) status_ = writer_->Close();
  writer_.reset();
  return status_;
}

void LiveCheck::Watch(const CheckOptions& options) {
  bool is_violated = false;
  try {
    Following following([this] { WaitForEvent(); });
    is_violated = std::ranges::any_of(CheckTrace(path_, options, LastStep::kNone, &following), Violates,
                                      &report::CheckCase::result);
  } catch (const refine::Disagreement&) {
    disagreement_ = std::current_exception();
  } catch (const std::exception& error) {
    // The caller has called Close, or the check failed. The check of the complete file reports other failures.
    if (base::IsImpossibleSize(error)) disagreement_ = std::current_exception();
  }
  const std::lock_guard lock(mutex_);
  is_violated_ = is_violated;
  is_watch_over_ = true;
  changed_.notify_all();
}

void LiveCheck::WaitForEvent() {
  std::unique_lock lock(mutex_);
  is_waiting_ = true;
  changed_.notify_all();
  changed_.wait(lock, [this] { return !is_waiting_ || is_closed_; });
  // At the end of the file the check would go on to a search over orders, whose result is not needed.
  if (is_closed_) throw std::runtime_error("the live check is closed");
}

void LiveCheck::StopWatching() {
  {
    const std::lock_guard lock(mutex_);
    is_closed_ = true;
  }
  changed_.notify_all();
  watcher_.reset();
}

}  // namespace kelpie::driver
