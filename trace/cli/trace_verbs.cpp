#include "trace/cli/trace_verbs.h"

#include <exception>
#include <ostream>
#include <string>
#include <vector>

#include "trace/cli/commands.h"
#include "trace/cli/literal_diff.h"
#include "trace/cli/strict.h"
#include "trace/io/program.h"
#include "trace/options/command.h"

namespace kelpie::trace::cli {

namespace {

using options::Command;

void AddPaths(Command& verb, ReadOptions& options) {
  verb.Add("TRACE", options.paths, "trace files, folders with one file per node, or - for standard input")
      .Required()
      .ValueName("");
}

// Declared last, because it begins groups of options.
void AddReading(Command& verb, ReadOptions& options, bool can_salvage) {
  order::LaneOptions& lanes = options.merge.lanes;
  verb.BeginGroup("Reading");
  verb.AddFlag("--strict", lanes.is_strict, "exit with 2 also for advice; a doubt does so without this option");
  AddAcceptDoubtOption(verb, options.accepted_doubts);
  verb.AddFlag("--any-first-seq", lanes.reader.any_first_seq,
               "let seq begin at any number, for a part of a longer trace");
  verb.AddFlag("--skip-text", lanes.reader.skip_text, "skip lines of text, and the text around the JSON of a line");
  if (can_salvage) {
    verb.AddFlag("--salvage", lanes.reader.salvage, "skip damaged data and put a `lost` event in its place");
  }

  verb.BeginGroup("Limits");
  verb.Add("--unpacked-bytes-max", lanes.reader.unpacked_bytes_max, "maximum content of a gzip or zstd file")
      .ShowDefault();
  verb.Add("--depth-max", lanes.reader.depth_max, "maximum nesting of a value").ShowDefault();
  verb.Add("--line-bytes-max", lanes.reader.line_bytes_max, "maximum length of a JSON line").ShowDefault();
  verb.Add("--frame-bytes-max", lanes.reader.frame_bytes_max, "maximum length of a .ktrace frame").ShowDefault();
  verb.Add("--block-bytes-max", lanes.reader.block_bytes_max, "maximum length of a block after decompression")
      .ShowDefault();
  verb.Add("--itf-bytes-max", lanes.reader.itf_bytes_max, "maximum length of an ITF file").ShowDefault();
  verb.Add("--buffered-events-max", lanes.buffered_events_max, "events to read ahead for the causal order")
      .ShowDefault();
  if (can_salvage) {
    verb.Add("--damage-reports-max", lanes.reader.damage_reports_max, "damaged regions to report for each file")
        .ShowDefault();
  }
  verb.BeginGroup("Help");
}

void AddWriting(Command& verb, WriteOptions& write) {
  verb.Add("--format", write.format, "the output format (default: by the file name)").OneOf({"ktrace", "jsonl", "itf"});
  verb.AddFlag("--zstd", write.zstd, "compress .ktrace files");
  verb.Add("--zstd-level", write.zstd_level, "the compression level").Range(1, 19).ShowDefault();
  verb.Add("--block-bytes", write.block_bytes, "size of a block before compression")
      .Range(1U, 32U << 20U)
      .ShowDefault();
  verb.Add("--index-interval", write.index_interval, "events between two index entries; 0: no index").ShowDefault();
}

void AddJson(Command& verb, bool& json) { verb.AddFlag("--json", json, "print the result as one JSON object"); }

template <typename Run>
int ParseAndRun(Command& app, int argc, const char* const* argv, std::ostream& out, std::ostream& err, Run run) {
  if (const auto exit = app.Parse(argc, argv, out, err)) return *exit;
  try {
    return run();
  } catch (const std::exception& error) {
    err << "internal error: " << error.what() << "\n";
    return kExitInternal;
  }
}

}  // namespace

int RunTrace(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  Command app("kelpie trace", "Prints, verifies, converts and recovers trace files.");
  ReadOptions read;
  WriteOptions write;

  Command cat = app.AddSubcommand("cat", "print all events as JSON lines, in canonical order");
  AddPaths(cat, read);
  cat.AddFlag("--json", read.json, "after a failure, print the error as the last JSON line");
  cat.AddFlag("--by-file", read.by_file, "print file after file as recorded, without a header line");
  cat.AddOffFlag("--no-header", read.with_header, "omit the header line");
  cat.Add("--from", read.from,
          "the first event to print: a number, an id such as n1/1/7, or a byte offset such as @4711")
      .ValueName("EVENT");
  cat.Add("--to", read.to, "the last event to print, in the same forms").ValueName("EVENT");
  AddReading(cat, read, true);

  Command stats = app.AddSubcommand("stats", "count the events by node, kind, specification and action");
  Command verify = app.AddSubcommand("verify", "check the structure; exit code 0 intact, 1 damaged, 2 in doubt, 3 unreadable");
  for (Command verb : {stats, verify}) {
    AddPaths(verb, read);
    AddJson(verb, read.json);
  }
  AddReading(stats, read, true);
  AddReading(verify, read, false);

  Command convert = app.AddSubcommand("convert", "convert a file or folder to another format");
  std::string from;
  convert.Add("IN", from, "a trace file, a folder of them, or - for standard input").Required().ValueName("");
  convert
      .Add("OUT", write.to,
           "a file (.ktrace: binary, .itf.json: ITF, else JSON lines), a folder, or - for standard output")
      .Required()
      .ValueName("");
  Command merge = app.AddSubcommand("merge", "merge all files into one, in canonical order");
  AddPaths(merge, read);
  merge.Add("-o,--out", write.to, "a file (.ktrace: binary, .itf.json: ITF, else JSON lines), or - for standard output")
      .ValueName("FILE")
      .Required();
  for (Command verb : {convert, merge}) {
    AddWriting(verb, write);
    AddJson(verb, write.json);
    AddReading(verb, read, true);
  }

  Command recover = app.AddSubcommand("recover", "complete the trace files of a recorder that was killed");
  RecoverOptions recovery;
  recover.Add("DIR", recovery.directory, "the folder of the run").Required().ValueName("");
  AddJson(recover, recovery.json);

  cat.SetExamples({{"kelpie trace cat run-7 --from 100 --to 120", "Print a part of a run."}});
  convert.SetExamples({{"kelpie trace convert app.jsonl app.ktrace --zstd", "Write a compressed binary trace."}});
  merge.SetExamples({{"kelpie trace merge run-7 -o run-7.jsonl", "Write the events of all nodes to one file."}});

  return ParseAndRun(app, argc, argv, out, err, [&] {
    if (recover.is_chosen()) return RecoverRun(recovery, out, err);
    if (cat.is_chosen()) {
      io::SetOutputKind(io::OutputKind::kLines);
      return Cat(read, out, err);
    }
    if (stats.is_chosen()) return Stats(read, out, err);
    if (verify.is_chosen()) return Verify(read, out, err);
    if (convert.is_chosen()) read.paths = {from};
    return ConvertOrMerge(read, write, merge.is_chosen(), out, err);
  });
}

int RunDiff(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  Command app("kelpie diff",
              "Compares two traces node by node, ignoring timestamps. Exit code: 0 equal, 1 different, 2 in doubt, "
              "3 bad input.");
  std::string left;
  std::string right;
  app.Add("A", left, "a trace file or folder").Required().ValueName("");
  app.Add("B", right, "the trace to compare it with").Required().ValueName("");
  LiteralDiff literal;
  literal.DeclareOwn(app);
  literal.DeclareShared(app);
  return ParseAndRun(app, argc, argv, out, err, [&] { return literal.Run(left, right, out, err); });
}

}  // namespace kelpie::trace::cli
