#include <algorithm>
#include <filesystem>
#include <ostream>
#include <set>
#include <system_error>
#include <utility>

#include "trace/cli/commands.h"
#include "trace/cli/strict.h"
#include "trace/cli/trace_output.h"
#include "trace/file/file_access.h"
#include "trace/file/run.h"
#include "trace/io/program.h"

namespace kelpie::trace::cli {

namespace fs = std::filesystem;

namespace {

struct Copied {
  std::uint64_t event_count = 0;
  std::uint64_t unknown_count = 0;  // values that ITF states lack
  std::vector<order::FileFacts> files;
  file::ReadWarnings warnings;
};

// Of all events: a first reading, which ITF needs because each of its states shows them all.
Status FindVariables(const std::vector<std::string>& paths, const auto& open, std::set<std::string>& variables) {
  auto pipe = std::ranges::find(paths, "-");
  if (pipe == paths.end()) pipe = std::ranges::find_if(paths, file::IsReadOnce);
  if (pipe != paths.end()) {
    return Error{.kind = ErrorKind::kCannotRead,
                 .place = {.file = *pipe},
                 .message = "a trace is read twice to become ITF, and standard input or a pipe cannot be",
                 .expected = "a file"};
  }
  auto reader = open();
  if (!reader.ok()) return reader.TakeError();
  return ForEachEvent(*reader, [&variables](const Event& event) {
    file::CollectVariables(event, variables);
    return Status();
  });
}

// `open` gives a reader of `paths`. `finish` gets it and the output after the last event.
Status CopyEvents(const std::vector<std::string>& paths, const auto& open, const std::string& to,
                  const WriteOptions& write, Copied& copied, const auto& finish) {
  std::set<std::string> variables;
  if (FormatOf(write, to) == file::Format::kItf) {
    if (Status found = FindVariables(paths, open, variables); !found.ok()) return found;
  }
  auto reader = open();
  if (!reader.ok()) return reader.TakeError();
  Result<TraceOutput> output = TraceOutput::Create(write, to, reader->header(), variables);
  if (!output.ok()) return output.TakeError();
  Status read = ForEachEvent(*reader, [&](const Event& event) {
    ++copied.event_count;
    return output->Append(event);
  });
  if (!read.ok()) return read;
  copied.unknown_count += output->unknown_count();
  finish(*reader, *output);
  return output->Commit();
}

Status ConvertFile(const std::string& from, const std::string& to, const ReadOptions& options,
                   const WriteOptions& write, Copied& copied) {
  const auto open = [&] { return file::TraceReader::Open(from, options.merge.lanes.reader); };
  return CopyEvents({from}, open, to, write, copied, [&](file::TraceReader& reader, TraceOutput& output) {
    order::NoteEnd(reader, copied.files.emplace_back(order::FileFacts{.path = from}));
    const bool is_loop_kept = reader.loop() && output.SetLoop(*reader.loop());
    for (const file::ReadWarning& warning : copied.files.back().warnings) {
      if (!is_loop_kept || warning.code != "itf-loop") copied.warnings.push_back(warning);
    }
  });
}

Status ConvertAll(const ReadOptions& options, const WriteOptions& write, Copied& copied) {
  const std::string& from = options.paths[0];
  std::error_code error;
  if (from == "-" || !fs::is_directory(from, error)) return ConvertFile(from, write.to, options, write, copied);
  Result<std::vector<std::string>> files = file::OpenRun(from);
  if (!files.ok()) return files.TakeError();
  copied.warnings = file::UnreadEntries({from});
  fs::create_directories(write.to, error);
  if (error) return file::FileError(ErrorKind::kCannotWrite, write.to, "the directory cannot be made", error.value());
  for (const std::string& name : *files) {
    Status converted = ConvertFile(name, ConvertedPath(name, write), options, write, copied);
    if (!converted.ok()) return converted;
  }
  return Status();
}

Status MergeAll(const ReadOptions& options, const WriteOptions& write, Copied& copied) {
  const auto open = [&] { return order::MergedTrace::Open(options.paths, options.merge); };
  return CopyEvents(options.paths, open, write.to, write, copied, [&](order::MergedTrace& trace, TraceOutput&) {
    copied.files = trace.files();
    copied.warnings = trace.Warnings();
  });
}

int Report(std::string_view format, Copied& copied, const ReadOptions& options, const WriteOptions& write,
           std::ostream& out, std::ostream& err) {
  const auto [exit, text] = WeighWarnings(kExitOk, copied.warnings, options.merge.lanes.is_strict, options.accepted_doubts);
  err << text;
  if (copied.unknown_count != 0) {
    err << copied.unknown_count << " values of states are unknown, since no event gives them; they are written "
        << "{\"#unserializable\":\"unknown\"}\n";
  }
  std::ostream& people = write.to == "-" ? err : out;
  if (!write.json) {
    people << copied.event_count << " events of " << copied.files.size() << " files written to " << write.to << "\n";
    return exit;
  }
  file::JsonBuilder json;
  json.Object().Key("format").Text(format).Key("result").Text(exit == kExitOk ? "ok" : "inconclusive");
  json.Key("exit").Number(exit);
  json.Key("events").Number(copied.event_count).Key("files").Number(copied.files.size()).Key("to").Text(write.to);
  json.Key("unknown_values").Number(copied.unknown_count);
  std::vector<file::Damage> damage;
  for (const order::FileFacts& one : copied.files) damage.insert(damage.end(), one.damage.begin(), one.damage.end());
  AppendDamage(damage, json.Key("damage"));
  json.Key("torn").Array();
  for (const order::FileFacts& one : copied.files) {
    if (one.torn_tail) json.Object().Key("file").Text(one.path).Key("offset").Number(one.torn_offset).End();
  }
  json.End();
  file::AppendWarnings(copied.warnings, json.Key("warnings"));
  json.Key("error").Null().End();
  people << json.text() << "\n";
  return exit;
}

}  // namespace

int ConvertOrMerge(const ReadOptions& options, WriteOptions write, bool is_merge, std::ostream& out,
                   std::ostream& err) {
  const std::string_view format = is_merge ? "kelpie.trace.merge/1" : "kelpie.trace.convert/1";
  Status status = CheckTraceOutputs(options, write, is_merge);
  if (!status.ok()) return FailVerb(format, status.error(), write.json, out, err);
  DetectStandardOutput(write);
  if (write.to == "-") io::SetOutputKind(io::OutputKind::kFile);
  Copied copied;
  status = is_merge ? MergeAll(options, write, copied) : ConvertAll(options, write, copied);
  if (!status.ok()) return FailVerb(format, status.error(), write.json, out, err);
  return Report(format, copied, options, write, out, err);
}

}  // namespace kelpie::trace::cli
