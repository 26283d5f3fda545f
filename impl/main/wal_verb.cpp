#include "impl/main/wal_verb.h"

#include <algorithm>
#include <exception>
#include <filesystem>
#include <ostream>
#include <string>

#include "impl/main/exit_codes.h"
#include "impl/wal/log.h"
#include "impl/wal/posix_folder.h"
#include "impl/wal/repair.h"
#include "impl/wal/segment_names.h"
#include "trace/file/json_write.h"
#include "trace/io/program.h"
#include "trace/options/command.h"

namespace kelpie::cluster {
namespace {

struct WalVerbOptions {
  std::string path;
  std::string cluster = "kelpie";
  bool json = false;
  bool applies = false;
};

// Printable bytes as they are, all others as \xNN.
std::string Printable(std::string_view bytes) {
  std::string text;
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte >= 0x20 && byte < 0x7f && c != '\\') {
      text += c;
    } else {
      constexpr char kDigits[] = "0123456789abcdef";
      text += std::string("\\x") + kDigits[byte >> 4U] + kDigits[byte & 15U];
    }
  }
  return text;
}

int Fail(const std::string& problem, std::ostream& err) {
  err << "wal: " << problem << "\n";
  return kExitBadInput;
}

// What is known of the end of the log, and what is not.
void PrintEnd(const wal::Log& log, std::ostream& out) {
  const std::uint64_t torn = log.counts().torn_bytes;
  if (log.was_closed()) {
    out << "  it was closed: all that was confirmed is there\n";
    return;
  }
  out << "  it was not closed: all up to number " << log.vouched()
      << " was confirmed and is there; damage that left no trace behind " << log.last() << " would not show\n";
  if (torn > 0) {
    out << "  " << torn << " bytes behind number " << log.last()
        << " are no whole record: a write that a crash cut off, which was never confirmed, or damage to the last one, "
           "which may have been; the next start leaves them out\n";
  }
}

// Of any age and in any state. That nothing is damaged where nothing is would say nothing.
bool HasLog(const std::string& folder) {
  const std::filesystem::directory_iterator files(folder);
  return std::any_of(begin(files), end(files), [](const std::filesystem::directory_entry& entry) {
    const std::string name = entry.path().filename().string();
    return wal::ParseSegmentName(name) || wal::ParseMarkName(name);
  });
}

// Nobody else has it open as long as it lives.
wal::OpenedFolder OpenLog(const WalVerbOptions& options) {
  if (!std::filesystem::is_directory(options.path)) return {nullptr, options.path + " is not a folder"};
  if (!HasLog(options.path)) return {nullptr, options.path + " holds no log: no file in it is a segment or a mark"};
  if (options.cluster.size() > wal::kClusterNameBytesMax) return {nullptr, "no cluster has so long a name"};
  return wal::OpenFolder(options.path);
}

wal::LogOptions LogOptionsOf(const WalVerbOptions& options) {
  wal::LogOptions log_options;
  log_options.cluster = options.cluster;
  return log_options;
}

int ReadLog(const WalVerbOptions& options, bool dumps, std::ostream& out, std::ostream& err) {
  const wal::OpenedFolder opened = OpenLog(options);
  if (!opened.folder) return Fail(opened.error, err);
  wal::Log log(*opened.folder, LogOptionsOf(options));
  std::uint64_t operations = 0;
  std::uint64_t payload_bytes = 0;
  const wal::Status scanned = log.Scan([&](const wal::Entry& entry) {
    ++operations;
    payload_bytes += entry.payload.size();
    if (!dumps) return;
    if (options.json) {
      out << "{\"number\":" << entry.number << ",\"bytes\":" << entry.payload.size()
          << ",\"payload\":" << trace::file::JsonString(Printable(entry.payload)) << "}\n";
    } else {
      out << entry.number << "  " << entry.payload.size() << "  " << Printable(entry.payload) << "\n";
    }
  });
  if (!scanned.ok()) return Fail(options.path + "/" + scanned.text, err);
  if (dumps) return kExitOk;
  if (options.json) {
    out << "{\"format\":\"kelpie.wal/1\",\"operations\":" << operations << ",\"payload_bytes\":" << payload_bytes
        << ",\"last\":" << log.last() << ",\"checkpoint\":" << log.checkpoint() << ",\"confirmed\":" << log.vouched()
        << ",\"closed\":" << (log.was_closed() ? "true" : "false") << ",\"torn_bytes\":" << log.counts().torn_bytes
        << "}\n";
    return kExitOk;
  }
  out << options.path << ": " << operations << " operations, " << payload_bytes << " bytes in them, numbers up to "
      << log.last() << "; " << log.checkpoint() << " are settled\n";
  PrintEnd(log, out);
  return kExitOk;
}

void PrintPlan(const WalVerbOptions& options, const wal::RepairPlan& plan, std::ostream& out) {
  const std::uint64_t kept = plan.last - plan.checkpoint;
  if (options.json) {
    out << "{\"format\":\"kelpie.wal-repair/1\",\"found\":" << trace::file::JsonString(plan.found.text)
        << ",\"kept\":" << kept << ",\"last\":" << plan.last << ",\"checkpoint\":" << plan.checkpoint
        << ",\"cut_at\":" << trace::file::JsonString(plan.cut_at) << ",\"bytes_cut\":" << plan.bytes_cut
        << ",\"whole_cut\":" << plan.whole_cut << ",\"confirmed_cut\":" << plan.confirmed_cut
        << ",\"applied\":" << (options.applies ? "true" : "false") << "}\n";
    return;
  }
  out << options.path << ": " << plan.found.text << "\n  kept: " << kept << " operations that are not settled";
  if (kept > 0) out << ", numbers " << plan.checkpoint + 1 << " to " << plan.last;
  out << "\n  cut off: all from number " << plan.last + 1 << " on";
  if (!plan.cut_at.empty()) out << ", which begins at " << plan.cut_at;
  out << "; " << plan.bytes_cut << " bytes, with " << plan.whole_cut << " operations that are whole\n"
      << "  lost: at least " << plan.confirmed_cut << " operations that had been confirmed\n"
      << (options.applies ? "  done; the files as they were are beside it, as *"
                          : "  nothing was changed; --apply does it, and keeps the files as they are, as *")
      << wal::kCutOff << "\n";
}

int RepairLog(const WalVerbOptions& options, std::ostream& out, std::ostream& err) {
  const wal::OpenedFolder opened = OpenLog(options);
  if (!opened.folder) return Fail(opened.error, err);
  wal::RepairPlan plan;
  const wal::Status planned = wal::PlanRepair(*opened.folder, LogOptionsOf(options), plan);
  if (!planned.ok()) return Fail(options.path + "/" + planned.text, err);
  if (plan.found.ok()) {
    out << (options.json ? "{\"format\":\"kelpie.wal-repair/1\",\"found\":null}" : options.path + ": nothing to repair")
        << "\n";
    return kExitOk;
  }
  if (options.applies) {
    const wal::Status done = wal::Repair(*opened.folder, LogOptionsOf(options), plan);
    if (!done.ok()) return Fail(done.text + "; the log is not repaired, and can be once that is mended", err);
  }
  PrintPlan(options, plan, out);
  return kExitOk;
}

}  // namespace

int RunWal(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  WalVerbOptions options;
  using trace::options::Command;
  Command app("kelpie wal", "Verifies, prints or repairs the write-ahead log of a stopped node.");
  Command verify = app.AddSubcommand("verify", "check that every acknowledged operation is in the log");
  Command dump = app.AddSubcommand("dump", "print one line for each operation: number, size, payload");
  Command repair = app.AddSubcommand("repair", "report what truncating a damaged end would lose");
  repair.AddFlag("--apply", options.applies, "truncate the log, and keep the original files under other names");
  for (Command verb : {verify, dump, repair}) {
    verb.Add("folder", options.path, "the folder of the log").Required();
    verb.Add("--cluster", options.cluster, "the name of the cluster").ShowDefault();
    verb.AddFlag("--json", options.json, "print JSON; dump prints one object for each line");
  }
  if (const auto exit = app.Parse(argc, argv, out, err)) return *exit;
  if (dump.is_chosen()) trace::io::SetOutputKind(trace::io::OutputKind::kLines);
  try {
    return repair.is_chosen() ? RepairLog(options, out, err) : ReadLog(options, dump.is_chosen(), out, err);
  } catch (const std::exception& error) {
    err << "wal: internal error: " << error.what() << "\n";
    return kExitInternal;
  }
}

}  // namespace kelpie::cluster
