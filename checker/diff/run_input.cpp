#include "checker/diff/run_input.h"

#include <mutex>
#include <utility>

#include "checker/driver/log_fields.h"
#include "checker/load/spec_choice.h"
#include "checker/report/text.h"
#include "trace/file/run.h"

namespace kelpie::diff {

tl::unexpected<Failure> Fail(const report::CheckCase& failed) {
  return tl::unexpected<Failure>(
      {failed.result.bad_input ? failed.result.bad_input->code : "evaluation", report::CheckText(failed)});
}

RunInput::RunInput(std::string path, const ReadOptions& options)
    : path_(std::move(path)), options_(options), reading_(options.check.reading) {
  reading_.lanes.reader.own_fields = std::make_shared<trace::file::OwnFields>();
}

Result<void> RunInput::Open() {
  if (trace::file::IsReadOnce(path_))
    return Fail("not-a-file", path_, "this comparison reads a run more than once", "save the stream in a file");
  {
    const std::lock_guard loading(load::LoadingMutex());
    tla::Diagnostics diagnostics;
    std::vector<std::string> places = options_.check.specs;
    places.insert(places.end(), options_.check.library.begin(), options_.check.library.end());
    mappings_.emplace(options_.check.maps, places, path_, *sources_, diagnostics);
    if (diagnostics.has_errors())
      return tl::unexpected<Failure>({"bad-mapping", tla::Render(*sources_, diagnostics.list())});
  }
  // LogFields says how to read the log, which then has no header that the specifications could depend on.
  if (mappings_->Defines("LogFields"))
    return ChooseSpecs().and_then([this] { return UseLogFields(); }).and_then([this] { return ReadHeader(); });
  return ReadHeader().and_then([this] { return ChooseSpecs(); });
}

Result<void> RunInput::ReadHeader() {
  auto merged = trace::order::MergedTrace::Open({path_}, reading_);
  while (!merged.ok() && MustRestart()) merged = trace::order::MergedTrace::Open({path_}, reading_);
  if (!merged.ok()) return Fail(merged.error());
  if (const auto missing = merged->MissingNodes(); !missing.empty()) {
    return Fail("missing-node", merged->files()[missing.front().second].path,
                "the header lists the node " + missing.front().first + ", and the run has no file of it",
                "add that node's file");
  }
  header_ = merged->header();
  return {};
}

Result<void> RunInput::ChooseSpecs() {
  const std::lock_guard loading(load::LoadingMutex());
  load::SpecChoice choice =
      load::ChooseSpecs(path_, header_, {options_.check.specs, false, reading_}, mappings_->SpecFiles(), *sources_);
  if (choice.trace_error) return Fail(*choice.trace_error);
  const bool is_none_named = choice.bad && choice.bad->code == "no-spec" && options_.check.specs.empty();
  if (choice.bad && !is_none_named) return Fail(choice.bad->code, path_, choice.bad->message, choice.bad->hint);
  spec_files_ = std::move(choice.files);
  return {};
}

Result<void> RunInput::UseLogFields() {
  if (spec_files_.size() != 1) {
    return Fail("log-fields", path_, "a mapping that defines LogFields decides how the log is read",
                "compare under one specification at a time");
  }
  const Result<driver::SpecSide> side = LoadSpec(spec_files_.front());
  if (!side) return tl::unexpected<Failure>(side.error());
  if (!side->mapping) return Fail("log-fields", path_, "the mapping does not extend the specification", "");
  const trace::Status bound = driver::BindLogFields(side->mapping->module(), *sources_, options_.check.eval,
                                                    options_.check.order, path_, reading_);
  if (!bound.ok()) return Fail(bound.error());
  return {};
}

Result<driver::SpecSide> RunInput::LoadSpec(const std::string& file) {
  const std::lock_guard loading(load::LoadingMutex());
  driver::SpecSide side = driver::SpecSide::Load(file, path_, header_, options_.check, *mappings_, *sources_);
  side.c.sources = sources_;
  if (!side.checker) return Fail(side.c);
  return side;
}

bool RunInput::MustRestart() {
  const std::size_t count = reading_.lanes.reader.own_fields->count();
  return std::exchange(own_field_count_, count) < count;
}

}  // namespace kelpie::diff
