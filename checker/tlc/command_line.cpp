#include "checker/tlc/command_line.h"

#include <algorithm>
#include <filesystem>

#include "checker/tlc/messages.h"
#include "trace/value/text.h"

namespace kelpie::tlc {

namespace {

struct KnownOption {
  std::string_view name;
  std::size_t value_count;
  Support support = Support::kFull;
};

constexpr KnownOption kKnownOptions[] = {
    {"-checkpoint", 1},
    {"-config", 1},
    {"-continue", 0},
    {"-coverage", 0},
    {"-deadlock", 0},
    {"-depth", 1},
    {"-difftrace", 0},
    {"-dump", 1},
    {"-dumpTrace", 2},
    {"-explain", 0},
    {"-generate", 0},
    {"-help", 0},
    {"-inv", 1},
    {"-invlevel", 1},
    {"-loadTrace", 2},
    {"-maxSetSize", 1},
    {"-metadir", 1},
    {"-modelcheck", 0},
    {"-noGenerateSpecTE", 0},
    {"-noGenerateSpecTEBin", 0},
    {"-noTE", 0},
    {"-noTEBin", 0},
    {"-nowarning", 0},
    {"-postCondition", 1},
    {"-recover", 1},
    {"-seed", 1},
    {"-simulate", 0},
    {"-suppressMessages", 1},
    {"-tool", 0},
    {"-userFile", 1},
    {"-workers", 1},
    {"-cleanup", 0, Support::kNeedless},
    {"-debug", 0, Support::kNeedless},
    {"-fp", 1, Support::kNeedless},
    {"-fpbits", 1, Support::kNeedless},
    {"-fpmem", 1, Support::kNeedless},
    {"-gzip", 0, Support::kNeedless},
    {"-lncheck", 1, Support::kNeedless},
    {"-generateSpecTE", 0, Support::kIgnored},
    {"-teSpecOutDir", 1, Support::kIgnored},
    {"-terse", 0, Support::kIgnored},
    {"-view", 0, Support::kIgnored},
    {"-aril", 1, Support::kRejected},
    {"-debugger", 0, Support::kRejected},
    {"-dfid", 1, Support::kRejected},
    {"-messagesAsErrors", 1, Support::kRejected},
};

bool IsDigits(std::string_view text) {
  return !text.empty() && text.size() < 10 && text.find_first_not_of("0123456789") == std::string_view::npos;
}

// TLC takes several of its options in any case.
const KnownOption* FindOption(std::string_view word) {
  for (const KnownOption& known : kKnownOptions) {
    if (trace::EqualsIgnoringCase(word, known.name)) return &known;
  }
  return nullptr;
}

// Is `next` a value of the option, beyond those that it always has?
bool TakesOptionalValue(std::string_view name, std::string_view next, std::size_t left_count) {
  if (name == "-coverage") return IsDigits(next);
  if (name == "-dump") return (next == "dot" || next.starts_with("dot,")) && left_count > 1;
  if (name == "-debugger") {
    const std::string_view first = next.substr(0, next.find_first_of(",="));
    return first == "port" || first == "suspend" || first == "nosuspend" || first == "halt" || first == "nohalt";
  }
  if (name == "-generateSpecTE") return next == "nomonolith";
  return (name == "-simulate" || name == "-generate") && !next.starts_with('-') && next.find('=') != std::string::npos;
}

void AddSimulationSettings(const std::string& settings, std::vector<Option>& options) {
  for (const std::string& setting : trace::SplitAt(settings, ',')) {
    const std::string key = setting.substr(0, setting.find('='));
    options.push_back({"-simulate " + key,
                       {setting.substr(std::min(key.size() + 1, setting.size()))},
                       key == "num" || key == "file" ? Support::kFull : Support::kIgnored});
  }
}

// An option of the Java runtime.
Option JavaOption(const std::string& word) {
  if (word.starts_with("-Xss")) return {"-Xss", {word.substr(4)}};
  const std::string name = word.substr(0, word.find('='));
  return {name,
          {word.substr(std::min(name.size() + 1, word.size()))},
          IsUserProperty(name) || name == kStopAfter || word == std::string(kStateQueue) + "=StateDeque"
              ? Support::kFull
              : Support::kNeedless};
}

std::string RunFolderOf(const CommandLine& line) {
  const std::string parent = line.Has("-metadir") ? line.Value("-metadir") : "states";
  return line.Has("-recover") ? line.Value("-recover") : parent + "/" + RunName();
}

void ExpandMetadir(CommandLine& line) {
  constexpr std::string_view kVariable = "${metadir}";
  for (Option& option : line.options) {
    if (option.name != "-dump") continue;
    line.dumps_to_run_folder = option.values.back().starts_with(kVariable);
    if (line.dumps_to_run_folder)
      option.values.back() = line.run_folder + option.values.back().substr(kVariable.size());
  }
}

}  // namespace

bool CommandLine::Has(std::string_view name) const {
  return std::any_of(options.begin(), options.end(), [&](const Option& option) { return option.name == name; });
}

std::string CommandLine::Value(std::string_view name) const {
  std::string value;
  for (const Option& option : options) {
    if (option.name == name && !option.values.empty()) value = option.values.back();
  }
  return value;
}

CommandLine SplitCommandLine(const std::vector<std::string>& words) {
  CommandLine line;
  for (std::size_t i = 0; i < words.size();) {
    const std::string& word = words[i++];
    const KnownOption* known = FindOption(word == "-h" ? "-help" : word);
    if (known == nullptr) {
      if (word.starts_with("-D") || word.starts_with("-X")) {
        line.options.push_back(JavaOption(word));
      } else {
        line.rest.push_back(word);
      }
      continue;
    }
    Option option{std::string(known->name), {}, known->support};
    const bool has_more = i < words.size() && TakesOptionalValue(known->name, words[i], words.size() - i);
    const std::size_t count = known->value_count + (has_more ? 1 : 0);
    if (count > words.size() - i) {
      line.error = word + (count == 1 ? " needs a value" : " needs a format and a file name");
      break;
    }
    for (const std::size_t end = i + count; i < end; ++i) option.values.push_back(words[i]);
    if (option.name == "-dump" && option.values[0].starts_with("class,"))
      option = {"-dump class", {}, Support::kRejected};
    if (option.name == "-checkpoint" && !IsDigits(option.values[0]))
      line.error = "-checkpoint needs a number of minutes";
    line.options.push_back(option);
    if (has_more && (option.name == "-simulate" || option.name == "-generate"))
      AddSimulationSettings(option.values[0], line.options);
  }
  line.run_folder = RunFolderOf(line);
  ExpandMetadir(line);
  return line;
}

std::string CompleteFileName(const std::string& name, std::string_view extension) {
  std::error_code error;
  const std::string completed = name + std::string(extension);
  const bool is_file = std::filesystem::exists(name, error) && !std::filesystem::is_directory(name, error);
  const bool has_extension = std::filesystem::path(name).has_extension();
  return !(is_file && has_extension) && std::filesystem::is_regular_file(completed, error) ? completed : name;
}

bool IsUserProperty(std::string_view name) {
  const auto others = {"-Dtlc2.", "-Dtla2sany.", "-Dutil.", "-Djava.", "-Dsun.", "-Dfile."};
  return name.starts_with("-D") && std::ranges::none_of(others, [&](const char* one) { return name.starts_with(one); });
}

std::map<std::string, std::string> PropertiesOf(const CommandLine& line) {
  std::map<std::string, std::string> properties;
  for (const Option& option : line.options) {
    if (option.name.starts_with("-D")) properties[option.name] = option.values.back();
  }
  return properties;
}

std::vector<std::string> LibraryOf(const CommandLine& line) { return trace::SplitAt(line.Value("-DTLA-Library"), ':'); }

void CreateDumpFolder(const CommandLine& line) {
  std::error_code ignored;
  if (line.dumps_to_run_folder && !line.Has("-recover")) std::filesystem::create_directories(line.run_folder, ignored);
}

driver::CheckpointOptions CheckpointsOf(const CommandLine& line) {
  constexpr const char* kFileName = "/kelpie.checkpoint";
  const double minutes = line.Has("-checkpoint") ? std::stod(line.Value("-checkpoint")) : 30;
  driver::CheckpointOptions options{.file = {}, .resume = {}, .seconds = 60 * minutes};
  if (line.Has("-recover")) options.resume = line.run_folder + kFileName;
  if (minutes != 0) options.file = line.run_folder + kFileName;
  return options;
}

}  // namespace kelpie::tlc
