// The options of a verb: declares them, parses them and prints --help.
//
//   Command command("kelpie check", "Checks traces.");
//   command.Add("--jobs", jobs, "traces to check in parallel").Range(1, 1024).ShowDefault();
//   if (const auto exit = command.Parse(argc, argv, out, err)) return *exit;
//
// Parse writes into the variables that the options were declared with, so these have to outlive it.
#pragma once

#include <cstdint>
#include <functional>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace kelpie::trace::options {

// Refers to an option of a Command.
class Option {
 public:
  explicit Option(CLI::Option* option) : option_(option) {}

  Option& Required();
  // What --help calls the value.
  Option& ValueName(const std::string& name);
  // --help shows the present value of the variable as the default.
  Option& ShowDefault();
  // The option may be given without its value.
  Option& OptionalValue();
  // Of a list: each occurrence of the option takes one value only.
  Option& SingleValue();
  // Of a list: values may be separated by commas.
  Option& CommaSeparated();
  // Requires: `other` is declared already.
  Option& Needs(const std::string& other);
  Option& Excludes(const std::string& other);

  // `check` is called for each value. It returns what is wrong with the value, or an empty string.
  Option& Check(std::function<std::string(const std::string&)> check);
  Option& Range(std::int64_t min, std::int64_t max);
  Option& AtLeastOne();
  Option& NonNegative();
  Option& OneOf(const std::vector<std::string>& choices);
  Option& ExistingDirectory();

 private:
  CLI::Option* option_;
};

class Command {
 public:
  struct Example {
    std::string command;
    std::string explanation;
  };

  Command(const std::string& name, const std::string& description);

  // Exactly one of the subcommands has to be given.
  [[nodiscard]] Command AddSubcommand(const std::string& name, const std::string& description);
  // --help lists the options that are declared from now on under this heading.
  void BeginGroup(const std::string& heading);
  // The end of --help.
  void SetExamples(const std::vector<Example>& examples);
  // --help shows only these options and the first three examples; --help-all shows everything.
  // Requires: the options are declared already.
  void SetShortHelp(const std::vector<std::string>& names);

  // A name without dashes declares a positional argument.
  Option Add(const std::string& name, std::string& value, const std::string& help);
  Option Add(const std::string& name, std::vector<std::string>& values, const std::string& help);
  Option Add(const std::string& name, std::int32_t& value, const std::string& help);
  Option Add(const std::string& name, std::uint32_t& value, const std::string& help);
  Option Add(const std::string& name, std::int64_t& value, const std::string& help);
  // std::uint64_t and std::size_t, which are different types on some systems.
  Option Add(const std::string& name, unsigned long& value, const std::string& help);
  Option Add(const std::string& name, unsigned long long& value, const std::string& help);
  Option Add(const std::string& name, double& value, const std::string& help);
  Option AddFlag(const std::string& name, bool& value, const std::string& help);
  // The flag sets `value` to false.
  Option AddOffFlag(const std::string& name, bool& value, const std::string& help);

  // Returns nothing if the verb should run. Otherwise it returns the exit code: 0 after printing the help to `out`, 3
  // after printing an error to `err`. Ignores argv[0].
  [[nodiscard]] std::optional<int> Parse(int argc, const char* const* argv, std::ostream& out, std::ostream& err);

  // After Parse.
  [[nodiscard]] bool is_chosen() const;  // of a subcommand
  [[nodiscard]] bool IsGiven(const std::string& name) const;
  // The last value of an option, as it was typed. Requires: IsGiven(name).
  [[nodiscard]] std::string TextOf(const std::string& name) const;

 private:
  explicit Command(std::shared_ptr<CLI::App> app);

  std::shared_ptr<CLI::App> app_;  // a subcommand shares the ownership of its parent
};

}  // namespace kelpie::trace::options
