#include <memory>
#include <ostream>
#include <utility>

#include "trace/cli/commands.h"
#include "trace/cli/strict.h"
#include "trace/file/run.h"

namespace kelpie::trace::cli {

namespace {

struct FileReport {
  std::string path;
  std::optional<file::Format> format;  // absent: the reader did not know what it was
  std::uint64_t event_count = 0;
  bool torn = false;
  std::uint64_t torn_offset = 0;
  std::unique_ptr<Error> error;
  // Of a damaged file: all that would have to be passed over to read the rest of it.
  std::vector<file::Damage> damage;
  std::uint64_t damage_count = 0;
  std::uint64_t dropped_bytes = 0;
  std::uint64_t salvaged_count = 0;  // events in the whole of the file, `lost` ones among them
  file::ReadWarnings warnings;
};

struct RunReport {
  std::vector<FileReport> files;
  std::unique_ptr<Error> error;  // of the run as a whole: its folder, or its order
  bool is_ordered = false;       // the order was looked at
  std::uint64_t unordered_pairs = 0;
  std::uint64_t missing_causes = 0;
  file::ReadWarnings warnings;
  int exit = kExitOk;
};

Status ReadToEnd(auto& reader) {
  return ForEachEvent(reader, [](const Event&) { return Status(); });
}

// A second reading around the damage, to say how much of it there is.
void FindAllDamage(const std::string& path, file::ReaderOptions options, FileReport& report) {
  options.salvage = true;
  Result<file::TraceReader> reader = file::TraceReader::Open(path, options);
  if (!reader.ok()) return;  // the beginning is damaged, and nothing behind it can be told
  (void)ReadToEnd(*reader);  // the report has the first error already
  report.warnings = reader->Warnings();
  report.damage = reader->damage();
  report.damage_count = reader->damage_count();
  report.dropped_bytes = reader->dropped_bytes();
  report.salvaged_count = reader->event_count();
}

FileReport VerifyFile(const std::string& path, file::ReaderOptions options) {
  options.allows_plain_clocks = true;  // the merge checks them
  FileReport report{.path = path};
  Result<file::TraceReader> reader = file::TraceReader::Open(path, options);
  if (!reader.ok()) {
    report.error = std::make_unique<Error>(reader.TakeError());
    return report;
  }
  report.format = reader->format();
  if (Status read = ReadToEnd(*reader); !read.ok()) report.error = std::make_unique<Error>(read.TakeError());
  report.event_count = reader->event_count();
  report.torn = reader->torn_tail();
  report.torn_offset = reader->torn_offset();
  report.warnings = reader->Warnings();
  const bool is_damaged = report.error && ClassOf(report.error->kind) == ErrorClass::kDamage;
  if (is_damaged && !file::IsReadOnce(path)) FindAllDamage(path, options, report);
  return report;
}

// Only of files that are whole: an order with holes says nothing.
Status VerifyOrder(const ReadOptions& options, RunReport& run) {
  order::MergeOptions merge = options.merge;
  merge.allow_missing_causes = true;  // a node may have lost its end; that is counted, and no damage
  Result<order::MergedTrace> trace = order::MergedTrace::Open(options.paths, merge);
  if (!trace.ok()) return trace.TakeError();
  if (Status read = ReadToEnd(*trace); !read.ok()) return read;
  run.is_ordered = true;
  run.unordered_pairs = trace->unordered_pairs();
  run.missing_causes = trace->missing_causes();
  return Status();
}

// Fails with the error of the run as a whole. Exit 3 outweighs 1: what cannot be read is not known to be only damaged.
Status VerifyRun(const ReadOptions& options, RunReport& run) {
  run.warnings = file::UnreadEntries(options.paths);
  bool has_pipe = false;
  for (const std::string& path : options.paths) {
    Result<std::vector<std::string>> files = file::OpenRun(path);
    if (!files.ok()) return files.TakeError();
    for (const std::string& name : *files) {
      const FileReport& report = run.files.emplace_back(VerifyFile(name, options.merge.lanes.reader));
      if (report.error) run.exit = std::max(run.exit, ExitOf(*report.error));
      run.warnings.insert(run.warnings.end(), report.warnings.begin(), report.warnings.end());
      has_pipe = has_pipe || file::IsReadOnce(name);
    }
  }
  return run.exit != kExitOk || has_pipe ? Status() : VerifyOrder(options, run);
}

std::string_view ResultName(int exit) {
  if (exit == kExitBadInput) return "unreadable";
  return exit == kExitOk ? "ok" : exit == kExitDiffers ? "damaged" : "inconclusive";
}

std::string_view FormatName(file::Format format) {
  switch (format) {
    case file::Format::kKtrace: return "ktrace";
    case file::Format::kItf: return "itf";
    case file::Format::kTlcJson: return "tlc-json";
    case file::Format::kDelimited: return "protobuf";
    case file::Format::kJsonLines: break;
  }
  return "jsonl";
}

std::string FindingsJson(const RunReport& run) {
  file::JsonBuilder json;
  json.Object().Key("format").Text("kelpie.trace.verify/1").Key("result").Text(ResultName(run.exit));
  json.Key("exit").Number(static_cast<std::uint64_t>(run.exit)).Key("files").Array();
  for (const FileReport& file : run.files) {
    json.Object().Key("file").Text(file.path).Key("format");
    json.Raw(file.format ? file::JsonString(FormatName(*file.format)) : "null");
    json.Key("result").Text(ResultName(file.error ? ExitOf(*file.error) : kExitOk));
    json.Key("events").Number(file.event_count);
    json.Key("damage");
    AppendDamage(file.damage, json);
    json.Key("damage_count").Number(file.damage_count).Key("dropped_bytes").Number(file.dropped_bytes);
    json.Key("salvaged_events").Number(file.salvaged_count);
    json.Key("torn_offset").Raw(file.torn ? std::to_string(file.torn_offset) : "null").Key("error");
    AppendError(file.error.get(), json);
    json.End();
  }
  json.End().Key("order");
  if (run.is_ordered) {
    json.Object().Key("total_order").Boolean(run.unordered_pairs == 0);
    json.Key("unordered_pairs").Number(run.unordered_pairs).Key("missing_causes").Number(run.missing_causes).End();
  } else {
    json.Null();
  }
  file::AppendWarnings(run.warnings, json.Key("warnings"));
  json.Key("error");
  AppendError(run.error.get(), json);
  json.End();
  return json.text();
}

void PrintFindings(const RunReport& run, const std::string& warnings_text, std::ostream& out, std::ostream& err) {
  for (const FileReport& file : run.files) {
    out << file.path << ": " << ResultName(file.error ? ExitOf(*file.error) : kExitOk) << ", " << file.event_count
        << " events";
    if (file.error) out << " before byte " << file.error->place.offset;
    if (file.torn) out << ", cut off at byte " << file.torn_offset << " (the history ends there)";
    out << "\n";
    if (file.error) err << file.error->Render();
    if (file.damage_count != 0) {
      out << "  " << file.dropped_bytes << " bytes damaged in " << file.damage_count << " places; with --salvage "
          << file.salvaged_count << " events can be read, those that say what is lost included\n";
    }
  }
  err << warnings_text;
  if (run.error) err << run.error->Render();
  if (run.is_ordered) {
    out << "order: "
        << (run.unordered_pairs == 0 ? "total" : std::to_string(run.unordered_pairs) + " unordered neighbours");
    if (run.missing_causes != 0) out << ", " << run.missing_causes << " causes that no file holds";
    out << "\n";
  }
  out << ResultName(run.exit) << "\n";
}

}  // namespace

int Verify(const ReadOptions& options, std::ostream& out, std::ostream& err) {
  RunReport run;
  if (Status verified = VerifyRun(options, run); !verified.ok()) {
    run.error = std::make_unique<Error>(verified.TakeError());
    run.exit = std::max(run.exit, ExitOf(*run.error));
  }
  const auto [exit, text] = WeighWarnings(run.exit, run.warnings, options.merge.lanes.is_strict, options.accepted_doubts);
  run.exit = exit;
  if (options.json) {
    out << FindingsJson(run) << "\n";
  } else {
    PrintFindings(run, text, out, err);
  }
  return run.exit;
}

}  // namespace kelpie::trace::cli
