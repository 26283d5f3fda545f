#include "checker/tlc/settings.h"

#include <algorithm>
#include <chrono>
#include <filesystem>

#include "checker/os/worker_pool.h"
#include "trace/value/text.h"

namespace kelpie::tlc {

namespace {

constexpr std::int64_t kWorkerCountMax = 256;
constexpr std::uint64_t kStepCountDefault = 100;
constexpr std::size_t kListedViolationsMax = 10'000;

// Keeps the first error.
class NumberReader {
 public:
  std::uint64_t Read(const std::string& option, const std::string& text, std::int64_t min,
                     std::int64_t max = INT64_MAX) {
    std::int64_t number = 0;
    if (trace::ParseNumber(text, number) && number >= min && number <= max) return static_cast<std::uint64_t>(number);
    if (error_.empty()) {
      error_ = option + " needs an integer" + (min > INT64_MIN ? " from " + std::to_string(min) : "") +
               (max < INT64_MAX ? " to " + std::to_string(max) : "") + ", not `" + text + "`";
    }
    return 1;
  }
  [[nodiscard]] const std::string& error() const { return error_; }

 private:
  std::string error_;
};

std::string WithExtension(const std::string& name, const char* extension) {
  return name.ends_with(extension) ? name : name + extension;
}

// TLC looks for the model file and for modules in the specification's folder, the working folder, and then the library.
SpecOptions FilesOf(const CommandLine& line, const std::string& spec) {
  namespace fs = std::filesystem;
  SpecOptions files{.file = WithExtension(spec, ".tla"), .config = line.Value("-config")};
  const fs::path folder = fs::path(files.file).parent_path();
  files.library = {folder.string(), ""};
  for (std::string& listed : LibraryOf(line)) files.library.push_back(std::move(listed));
  std::error_code error;
  if (files.config.empty()) files.config = fs::path(files.file).replace_extension(".cfg").string();
  if (!files.config.ends_with(".tla")) files.config = WithExtension(files.config, ".cfg");
  if (!fs::exists(files.config, error) && fs::exists(folder / files.config, error))
    files.config = (folder / files.config).string();
  return files;
}

// In TLC each worker runs `num` behaviors, and -depth counts steps.
void ApplySimulation(const CommandLine& line, NumberReader& numbers, Settings& settings) {
  ExploreOptions& explore = settings.explore;
  explore.is_called_generate = line.Has("-generate");
  explore.is_depth_in_steps = true;
  explore.depth_max = !line.Has("-depth")            ? kStepCountDefault
                      : line.Value("-depth") == "-1" ? UINT64_MAX
                                                     : numbers.Read("-depth", line.Value("-depth"), 1);
  explore.behavior_count = UINT64_MAX;
  if (line.Has("-simulate num")) {
    const std::uint64_t count = numbers.Read("num=", line.Value("-simulate num"), 1);
    settings.traces.behaviors_per_worker = count;
    if (count < UINT64_MAX / kWorkerCountMax) explore.behavior_count = count * explore.worker_count;
  }
  if (!line.Has("-seed"))
    explore.seed = static_cast<std::uint64_t>(std::chrono::system_clock::now().time_since_epoch().count());
}

// Java takes at most 1 GiB. A call of an operator takes several of Java's frames, so more than 256 bytes.
void ApplyStackSize(std::string size, NumberReader& numbers, ExploreOptions& explore) {
  const std::size_t unit = size.empty() ? std::string::npos : std::string_view("kKmMgG").find(size.back());
  const std::size_t shift = unit == std::string::npos ? 0 : 10 * (unit / 2 + 1);
  if (shift > 0) size.pop_back();
  const std::size_t bytes = numbers.Read("-Xss", size, 0, std::int64_t{1} << (30 - shift)) << shift;
  explore.tlc.stack_bytes = 2 * bytes;
  explore.evaluation.limits.depth_max = std::max(explore.evaluation.limits.depth_max, bytes / 256);
}

std::string ApplyOption(const Option& option, NumberReader& numbers, Settings& settings) {
  const std::string& name = option.name;
  const std::string value = option.values.empty() ? "" : option.values.back();
  if (option.support == Support::kRejected) return name + " is not supported by Kelpie";
  if (option.support == Support::kNeedless) settings.needless.push_back(name);
  if (option.support == Support::kIgnored) settings.ignored.push_back(name);
  if (name == "-workers") {
    settings.explore.worker_count = value == "auto" ? os::CoreCount() : numbers.Read(name, value, 1, kWorkerCountMax);
  } else if (name == "-Xss") {
    ApplyStackSize(value, numbers, settings.explore);
  } else if (name == "-seed") {
    settings.explore.seed = numbers.Read(name, value, INT64_MIN);
  } else if (name == kStopAfter) {
    settings.explore.stop_seconds.reset();  // -1 is TLC's default
    if (value != "-1") settings.explore.stop_seconds = static_cast<double>(numbers.Read(name, value, 0));
  } else if (name == "-maxSetSize") {
    settings.explore.evaluation.limits.set_size_max = numbers.Read(name, value, 1);
  } else if (name == "-inv") {
    settings.model.invariants.push_back(value);
  } else if (name == "-invlevel") {
    settings.model.invariants.push_back("LET Runtime_ == INSTANCE TLC Numbers_ == INSTANCE Naturals IN Numbers_!>(" +
                                        std::to_string(numbers.Read(name, value, 0)) + ", Runtime_!TLCGet(\"level\"))");
  } else if (name == "-postCondition") {
    if (value.find('!') == std::string::npos) return "-postCondition needs Module!Operator, not `" + value + "`";
    settings.model.postconditions.push_back(value);
  } else if (name == "-suppressMessages") {
    for (const std::string& code : trace::SplitAt(trace::Trimmed(value), ','))
      settings.hidden_codes.insert(numbers.Read(name, std::string(trace::Trimmed(code)), 1));
  } else if (name == "-dump") {
    settings.is_dump_dot = option.values.size() > 1;
    settings.dump_file = WithExtension(value, settings.is_dump_dot ? ".dot" : ".dump");
    settings.has_action_labels = settings.is_dump_dot && option.values[0].find("actionlabels") != std::string::npos;
    if (settings.is_dump_dot && option.values[0] != "dot" && option.values[0] != "dot,actionlabels")
      settings.ignored.push_back("-dump " + option.values[0].substr(4));
  }
  return numbers.error();
}

}  // namespace

std::string ApplyCommandLine(const CommandLine& line, const std::string& spec, Settings& settings) {
  settings.model.spec = FilesOf(line, spec);
  settings.traces = TraceFilesOf(line);
  settings.user_file = line.Value("-userFile");
  settings.only_changes = line.Has("-difftrace");
  settings.with_coverage = line.Has("-coverage");
  settings.explore.tlc = {.properties = PropertiesOf(line), .has_coverage = settings.with_coverage};
  NumberReader numbers;
  for (const Option& option : line.options) {
    if (std::string error = ApplyOption(option, numbers, settings); !error.empty()) return error;
  }
  ExploreOptions& explore = settings.explore;
  if (line.Has("-deadlock")) explore.check_deadlock = false;
  explore.continues = line.Has("-continue");
  explore.listed_violations_max = kListedViolationsMax;
  explore.refine_all = true;
  explore.progress_seconds = 60;
  if (line.Has("-simulate file") && !line.Has("-simulate num"))
    return "file= needs num=, as in -simulate num=5,file=run";

  const bool is_simulation = line.Has("-simulate") || line.Has("-generate");
  if (is_simulation) ApplySimulation(line, numbers, settings);
  if (!is_simulation && line.Has("-depth")) settings.needless.emplace_back("-depth");
  if (is_simulation || line.Has("-loadTrace")) {
    if (line.Has("-recover")) return "-recover cannot be used with -simulate, -generate or -loadTrace";
    for (const char* name : {"-dump", "-continue"}) {
      if (line.Has(name)) settings.ignored.emplace_back(name);
    }
    if (line.Has("-checkpoint")) settings.needless.emplace_back("-checkpoint");
    settings.dump_file.clear();
  } else if (line.Value(kStateQueue) == "StateDeque") {
    if (line.Has("-recover")) return "-recover cannot be used with StateDeque";
    if (line.Has("-checkpoint") && line.Value("-checkpoint") != "0")
      settings.ignored.emplace_back("-checkpoint with StateDeque");
    explore.is_depth_first = true;
    explore.worker_count = 1;
  } else {
    explore.checkpoint = CheckpointsOf(line);
    // An editor stops each run with a signal, and must not find a checkpoint after each.
    explore.handles_signals = line.Has("-checkpoint") || line.Has("-recover");
  }
  return numbers.error().empty() ? UnsupportedFormat(settings.traces) : numbers.error();
}

}  // namespace kelpie::tlc
