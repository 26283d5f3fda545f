#include "trace/options/command.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cctype>
#include <set>
#include <sstream>
#include <string_view>
#include <utility>

namespace kelpie::trace::options {

namespace {

constexpr std::size_t kHelpColumns = 100;
constexpr std::size_t kTextColumn = 30;  // where the text of an option begins
constexpr int kShortHelpExamples = 3;

// CLI11 appends the description of each validator to the name of the value, after a colon. These two have one.
constexpr std::string_view kRangeMark = ":from ";  // "UINT:from 1 to 8"
constexpr std::string_view kChoicesMark = ":{";    // "TEXT:{on,off}"

// Breaks `text` into lines, for a place that is `indent` columns from the left.
std::string WrapLines(const std::string& text, std::size_t indent) {
  std::istringstream words(text);
  std::string lines;
  std::size_t line_begin = 0;
  for (std::string word; words >> word; lines += word) {
    if (lines.empty()) continue;
    const bool fits = indent + lines.size() - line_begin + 1 + word.size() <= kHelpColumns;
    lines += fits ? " " : "\n" + std::string(indent, ' ');
    if (!fits) line_begin = lines.size();
  }
  return lines + "\n";
}

std::string UpperCase(std::string text) {
  for (char& c : text) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  return text;
}

bool IsList(const CLI::Option& option) { return option.get_expected_max() > 1; }

// What stands for the value of an option: "FILE", "N" or "on|off".
std::string ValueNameOf(const CLI::Option& option) {
  std::string name = option.get_type_name();
  if (const std::size_t at = name.find(kChoicesMark); at != std::string::npos) {
    name = name.substr(at + kChoicesMark.size());
    std::replace(name.begin(), name.end(), ',', '|');
    return name.substr(0, name.find('}'));
  }
  name = name.substr(0, name.find(kRangeMark));
  if (name == "UINT" || name == "INT") return "N";
  return name == "FLOAT" ? "NUMBER" : name;
}

// "--a, --b". Sorted, because CLI11 orders such a set by address.
std::string NamesOf(const std::set<CLI::Option*>& options) {
  std::set<std::string> names;
  for (const CLI::Option* option : options) names.insert(option->get_name());
  return CLI::detail::join(names, ", ");
}

// The text of an option, followed by its default and constraints in words.
std::string TextOfOption(const CLI::Option& option) {
  std::vector<std::string> notes;
  if (option.get_required() && option.nonpositional()) notes.emplace_back("required");
  if (!option.get_default_str().empty()) notes.push_back("default: " + option.get_default_str());
  const std::string type = option.get_type_name();
  if (const std::size_t at = type.find(kRangeMark); at != std::string::npos) notes.push_back(type.substr(at + 1));
  if (!option.get_needs().empty()) notes.push_back("only with " + NamesOf(option.get_needs()));
  if (!option.get_excludes().empty()) notes.push_back("not with " + NamesOf(option.get_excludes()));

  const std::string& text = option.get_description();
  if (notes.empty()) return text;
  const bool ends_with_default = text.ends_with(')') && text.find("(default: ") != std::string::npos;
  const std::string opening = ends_with_default ? text.substr(0, text.size() - 1) + "; " : text + " (";
  return opening + CLI::detail::join(notes, "; ") + ")";
}

// Writes --help without CLI11's notation for types and constraints. The man page and the completion read this layout.
class HelpFormatter : public CLI::Formatter {
 public:
  HelpFormatter() { label("Positionals", "Arguments"); }

  std::string make_help(const CLI::App* app, std::string name, CLI::AppFormatMode /*mode*/) const override {
    std::string text = make_description(app) + make_usage(app, std::move(name)) + make_positionals(app);
    text += make_subcommands(app, CLI::AppFormatMode::Normal);
    for (const std::string& group : app->get_groups()) {
      const auto options = app->get_options(
          [&group](const CLI::Option* option) { return option->get_group() == group && option->nonpositional(); });
      if (!group.empty() && !options.empty()) text += make_group(group, false, options);
    }
    return app->get_footer().empty() ? text : text + "\n" + make_footer(app);
  }

  // The description of a subcommand is a phrase, because the parent lists it.
  std::string make_description(const CLI::App* app) const override {
    const std::string text = app->get_description();
    return WrapLines(app->get_parent() == nullptr ? text : UpperCase(text.substr(0, 1)) + text.substr(1) + ".", 0);
  }

  std::string make_option_name(const CLI::Option* option, bool is_positional) const override {
    return is_positional ? UpperCase(option->get_name(true, false)) : option->get_name(false, true);
  }

  std::string make_option(const CLI::Option* option, bool is_positional) const override {
    std::string term = "  " + make_option_name(option, is_positional);
    if (!is_positional && option->get_items_expected_max() > 0) {
      term += option->get_expected_min() == 0 ? " [" + ValueNameOf(*option) + "]" : " " + ValueNameOf(*option);
    }
    if (IsList(*option)) term += "...";
    const bool fits = term.size() + 2 <= kTextColumn;
    term += fits ? std::string(kTextColumn - term.size(), ' ') : "\n" + std::string(kTextColumn, ' ');
    return term + WrapLines(TextOfOption(*option), kTextColumn);
  }
};

// For a verb whose options do not fit on one screen.
class ShortHelpFormatter : public HelpFormatter {
 public:
  explicit ShortHelpFormatter(std::vector<const CLI::Option*> options) : options_(std::move(options)) {}

  std::string make_help(const CLI::App* app, std::string name, CLI::AppFormatMode mode) const override {
    if (mode == CLI::AppFormatMode::All) return HelpFormatter::make_help(app, std::move(name), mode);
    std::string text = make_description(app) + make_usage(app, std::move(name)) + make_positionals(app);
    text += make_group("Options", false, options_) + make_option(app->get_help_all_ptr(), false);
    std::istringstream examples(app->get_footer());
    std::string line;
    // A heading, and two lines for each example.
    for (int i = 0; i <= 2 * kShortHelpExamples && std::getline(examples, line); ++i)
      text.append(i == 0 ? "\n" : "").append(line).append("\n");
    return text;
  }

 private:
  std::vector<const CLI::Option*> options_;
};

// Every verb accepts --help-all, but only one with a short help lists it.
void AddHelpFlags(CLI::App& app) {
  const bool is_short = dynamic_cast<const ShortHelpFormatter*>(app.get_formatter().get()) != nullptr;
  app.set_help_flag("-h,--help", is_short ? "print the main options and exit" : "print this help and exit");
  CLI::Option* all = app.set_help_all_flag("--help-all", "print all options and exit");
  if (is_short) return;
  all->group("");
  // The message of CLI11 would name the hidden flag as an empty word.
  app.failure_message([](const CLI::App*, const CLI::Error& error) {
    return std::string(error.what()) + "\nRun with --help for more information.\n";
  });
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
  option_->check(CLI::Range(min, max).description("from " + std::to_string(min) + " to " + std::to_string(max)));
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
    : app_(std::make_shared<CLI::App>(description, name)) {
  app_->formatter(std::make_shared<HelpFormatter>());  // subcommands inherit it
}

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

void Command::SetShortHelp(const std::vector<std::string>& names) {
  std::vector<const CLI::Option*> options;
  options.reserve(names.size());
  for (const std::string& name : names) options.push_back(app_->get_option(name));
  app_->formatter(std::make_shared<ShortHelpFormatter>(std::move(options)));
}

Option Command::Add(const std::string& name, std::string& value, const std::string& help) {
  return Option(app_->add_option(name, value, help));
}

Option Command::Add(const std::string& name, std::vector<std::string>& values, const std::string& help) {
  return Option(app_->add_option(name, values, help));
}

Option Command::Add(const std::string& name, std::int32_t& value, const std::string& help) {
  return Option(app_->add_option(name, value, help));
}

Option Command::Add(const std::string& name, std::uint32_t& value, const std::string& help) {
  return Option(app_->add_option(name, value, help));
}

Option Command::Add(const std::string& name, std::int64_t& value, const std::string& help) {
  return Option(app_->add_option(name, value, help));
}

Option Command::Add(const std::string& name, unsigned long& value, const std::string& help) {
  return Option(app_->add_option(name, value, help));
}

Option Command::Add(const std::string& name, unsigned long long& value, const std::string& help) {
  return Option(app_->add_option(name, value, help));
}

Option Command::Add(const std::string& name, double& value, const std::string& help) {
  return Option(app_->add_option(name, value, help));
}

Option Command::AddFlag(const std::string& name, bool& value, const std::string& help) {
  return Option(app_->add_flag(name, value, help));
}

Option Command::AddOffFlag(const std::string& name, bool& value, const std::string& help) {
  const auto turn_off = [&value] { value = false; };
  return Option(app_->add_flag_callback(name, turn_off, help));
}

std::optional<int> Command::Parse(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  constexpr int kExitBadInput = 3;
  // Declared anew, --help comes last and does not open a group of its own in front of the others.
  std::vector<CLI::App*> apps = app_->get_subcommands({});
  apps.push_back(app_.get());
  for (CLI::App* app : apps) AddHelpFlags(*app);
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
