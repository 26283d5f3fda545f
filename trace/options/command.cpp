#include "trace/options/command.h"

#include <CLI/CLI.hpp>
#include <sstream>
#include <utility>

namespace kelpie::trace::options {

namespace {

constexpr std::size_t kHelpColumns = 100;
constexpr std::size_t kOptionHelpColumns = kHelpColumns - 30;  // CLI11 indents the help of an option by 30

std::string WrapLines(const std::string& text, std::size_t columns) {
  std::istringstream words(text);
  std::string lines;
  std::size_t line_begin = 0;
  for (std::string word; words >> word; lines += word) {
    if (lines.empty()) continue;
    const bool fits = lines.size() - line_begin + 1 + word.size() <= columns;
    lines += fits ? ' ' : '\n';
    if (!fits) line_begin = lines.size();
  }
  return lines;
}

template <typename Value>
Option AddValue(CLI::App& app, const std::string& name, Value& value, const std::string& help) {
  return Option(app.add_option(name, value, WrapLines(help, kOptionHelpColumns)));
}

}  // namespace

Option& Option::Required() {
  option_->required();
  return *this;
}

Option& Option::ValueName(const std::string& name) {
  option_->type_name(name);
  return *this;
}

Option& Option::ShowDefault() {
  option_->capture_default_str();
  return *this;
}

Option& Option::OptionalValue() {
  option_->expected(0, 1);
  return *this;
}

Option& Option::SingleValue() {
  option_->allow_extra_args(false);
  return *this;
}

Option& Option::CommaSeparated() {
  option_->delimiter(',');
  return *this;
}

Option& Option::Needs(const std::string& other) {
  option_->needs(other);
  return *this;
}

Option& Option::Excludes(const std::string& other) {
  option_->excludes(other);
  return *this;
}

Option& Option::Check(std::function<std::string(const std::string&)> check) {
  option_->check(std::move(check));
  return *this;
}

Option& Option::Range(std::int64_t min, std::int64_t max) {
  option_->check(CLI::Range(min, max).description(std::to_string(min) + ".." + std::to_string(max)));
  return *this;
}

Option& Option::AtLeastOne() {
  return Check([](const std::string& text) {
    const bool is_number = !text.empty() && text.find_first_not_of("0123456789") == std::string::npos;
    const bool is_zero = text.find_first_not_of('0') == std::string::npos;
    return is_number && !is_zero ? std::string() : text + " is no whole number from 1 on";
  });
}

Option& Option::NonNegative() {
  option_->check(CLI::NonNegativeNumber.description(""));
  return *this;
}

Option& Option::OneOf(const std::vector<std::string>& choices) {
  option_->check(CLI::IsMember(choices));
  return *this;
}

Option& Option::ExistingDirectory() {
  option_->check(CLI::ExistingDirectory.description(""));
  return *this;
}

Command::Command(const std::string& name, const std::string& description)
    : app_(std::make_shared<CLI::App>(WrapLines(description, kHelpColumns), name)) {}

Command::Command(std::shared_ptr<CLI::App> app) : app_(std::move(app)) {}

Command Command::AddSubcommand(const std::string& name, const std::string& description) {
  app_->require_subcommand(1);
  return Command(std::shared_ptr<CLI::App>(app_, app_->add_subcommand(name, description)));
}

void Command::BeginGroup(const std::string& heading) { app_->option_defaults()->group(heading); }

void Command::SetExamples(const std::vector<Example>& examples) {
  std::string text = "Examples:";
  for (const Example& example : examples) text += "\n  " + example.command + "\n      " + example.explanation;
  app_->footer(text);
}

Option Command::Add(const std::string& name, std::string& value, const std::string& help) {
  return AddValue(*app_, name, value, help);
}

Option Command::Add(const std::string& name, std::vector<std::string>& values, const std::string& help) {
  return AddValue(*app_, name, values, help);
}

Option Command::Add(const std::string& name, std::int32_t& value, const std::string& help) {
  return AddValue(*app_, name, value, help);
}

Option Command::Add(const std::string& name, std::uint32_t& value, const std::string& help) {
  return AddValue(*app_, name, value, help);
}

Option Command::Add(const std::string& name, std::int64_t& value, const std::string& help) {
  return AddValue(*app_, name, value, help);
}

Option Command::Add(const std::string& name, std::uint64_t& value, const std::string& help) {
  return AddValue(*app_, name, value, help);
}

Option Command::Add(const std::string& name, double& value, const std::string& help) {
  return AddValue(*app_, name, value, help);
}

Option Command::AddFlag(const std::string& name, bool& value, const std::string& help) {
  return Option(app_->add_flag(name, value, WrapLines(help, kOptionHelpColumns)));
}

Option Command::AddOffFlag(const std::string& name, bool& value, const std::string& help) {
  const auto turn_off = [&value] { value = false; };
  return Option(app_->add_flag_callback(name, turn_off, WrapLines(help, kOptionHelpColumns)));
}

std::optional<int> Command::Parse(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  constexpr int kExitBadInput = 3;
  // Declared anew, --help comes last and does not open a group of its own in front of the others.
  app_->set_help_flag("-h,--help", "print this help and exit");
  try {
    app_->parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app_->exit(error, out, err) == 0 ? 0 : kExitBadInput;
  }
  return std::nullopt;
}

bool Command::is_chosen() const { return app_->parsed(); }

bool Command::IsGiven(const std::string& name) const { return app_->count(name) > 0; }

std::string Command::TextOf(const std::string& name) const { return app_->get_option(name)->results().back(); }

}  // namespace kelpie::trace::options
