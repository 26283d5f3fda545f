#include "tests/semantics/oracle/models/model_text.h"

#include <algorithm>
#include <filesystem>

#include "tests/semantics/oracle/files.h"

namespace kelpie::oracle {

namespace {

std::string ConfigKeyword(const std::string& word) {
  static const std::set<std::string> keywords = {
      "CONSTANT", "INIT", "NEXT",  "SPECIFICATION", "INVARIANT",      "PROPERTY",  "CONSTRAINT", "ACTION_CONSTRAINT",
      "SYMMETRY", "VIEW", "ALIAS", "POSTCONDITION", "CHECK_DEADLOCK", "_PERIODIC", "_POSSIBLE",  "_RL_REWARD"};
  if (word == "PROPERTIES") return "PROPERTY";
  const std::string singular = word.ends_with('S') && word != "ALIAS" ? word.substr(0, word.size() - 1) : word;
  return keywords.contains(singular) ? singular : "";
}

// The start of the definition whose `==` is at `at`: the first token on the line of its name.
std::size_t DefinitionStart(Tokens tokens, std::size_t at) {
  std::size_t start = at - 1;
  while (start > 0 && tokens[start - 1].depth > tokens[at].depth) --start;
  while (start > 0 && tokens[start - 1].line == tokens[start].line) --start;
  return start;
}

bool IsFieldName(Tokens tokens, std::size_t at) {
  const std::string before = at > 0 ? tokens[at - 1].text : "";
  const std::string after = at + 1 < tokens.size() ? tokens[at + 1].text : "";
  return before == "." || ((before == "[" || before == ",") && (after == "|->" || after == ":"));
}

// Declarations, definitions, assumptions and theorems.
std::vector<Tokens> SplitUnits(Tokens tokens) {
  static const std::set<std::string> keywords = {
      "EXTENDS", "VARIABLE",  "VARIABLES", "CONSTANT", "CONSTANTS",   "ASSUME",   "AXIOM",     "ASSUMPTION", "THEOREM",
      "LEMMA",   "COROLLARY", "USE",       "LOCAL",    "PROPOSITION", "INSTANCE", "RECURSIVE", "HIDE"};
  std::set<std::size_t> starts = {tokens.size()};
  int let_depth = 0;
  for (std::size_t i = 1; i < tokens.size(); ++i) {
    const std::string& text = tokens[i].text;
    if (text == "LET") ++let_depth;
    if (text == "IN") --let_depth;
    if (let_depth != 0) continue;
    if (text == "==") starts.insert(DefinitionStart(tokens, i));
    const bool continues = tokens[i - 1].text == "==" || tokens[i - 1].text == "LOCAL";
    if ((keywords.contains(text) && !continues) || text.starts_with("----") || text.starts_with("===="))
      starts.insert(i);
  }
  std::vector<Tokens> units;
  for (auto start = starts.begin(); *start != tokens.size() && !tokens[*start].text.starts_with("===="); ++start) {
    units.push_back(tokens.subspan(*start, *std::next(start) - *start));
  }
  return units;
}

}  // namespace

ModelText::ModelText(const std::string& spec, const std::string& config)
    : module_(std::filesystem::path(spec).stem().string()),
      folder_(std::filesystem::absolute(spec).parent_path().string()) {
  ReadConfig(config);
  ReadModule(module_, true);
  for (const auto& entry : overrides_) definitions_[entry.first].is_copyable = false;
}

void ModelText::ReadConfig(const std::string& config) {
  const Tokens tokens = files_.emplace_back(Tokenize(ReadFile(config)));
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const std::string keyword = ConfigKeyword(tokens[i].text);
    if (!keyword.empty()) {
      sections_.emplace_back(keyword, tokens.subspan(i + 1, 0));
    } else if (!sections_.empty()) {
      Tokens& section = sections_.back().second;
      section = Tokens(section.data(), section.size() + 1);
    }
    if (i == 0 || i + 1 == tokens.size() || (tokens[i].text != "<-" && tokens[i].text != "=")) continue;
    const std::size_t length = tokens[i + 1].text == "[" ? 6 : 3;  // A <- [M] B
    overrides_.emplace(tokens[i - 1].text, tokens.subspan(i - 1, std::min(length, tokens.size() - i + 1)));
  }
}

void ModelText::ReadModule(const std::string& name, bool is_copyable) {
  const std::string path = folder_ + "/" + name + ".tla";
  if (!modules_.insert(name).second || !std::filesystem::exists(path)) return;
  const std::string text = ReadFile(path);
  const std::size_t header = text.rfind('\n', text.find("MODULE", text.find("----")));
  const Tokens tokens = files_.emplace_back(Tokenize(text.substr(header == std::string::npos ? 0 : header)));
  for (const Tokens unit : SplitUnits(tokens)) ReadUnit(unit, is_copyable);
}

void ModelText::ReadUnit(Tokens unit, bool is_copyable) {
  if (unit.front().text == "LOCAL" && unit.size() > 1) {
    ReadUnit(unit.subspan(1), false);
    return;
  }
  if (unit.front().text == "EXTENDS") {
    for (const Token& name : unit.subspan(1)) ReadModule(name.text, is_copyable);
    return;
  }
  if (unit.front().text == "INSTANCE" && unit.size() > 1) {
    ReadModule(unit[1].text, is_copyable && unit.size() == 2);  // WITH changes what the names of the module mean
    return;
  }
  const auto sign = std::find_if(unit.begin(), unit.end(), [](const Token& token) { return token.text == "=="; });
  if (sign == unit.end() || sign == unit.begin() || sign + 1 == unit.end()) return;
  if (unit.front().text == "<") return;  // a step of a proof
  const Tokens head(unit.begin(), sign);
  Definition definition{.body = Tokens(sign + 1, unit.end()), .is_copyable = is_copyable};
  const bool is_infix = head.size() > 1 && head[1].text != "(" && head[1].text != "[";
  for (std::size_t i = 1; i < head.size(); ++i) {
    if (IsWord(head[i])) definition.parameters.push_back(head[i].text);
    if (is_infix || head[i].text == "[" || head[i].text == "_") definition.is_copyable = false;
  }
  definitions_.emplace(head[is_infix ? 1 : 0].text, std::move(definition));
}

const Definition* ModelText::Find(const std::string& name) const {
  const auto found = definitions_.find(name);
  return found == definitions_.end() ? nullptr : &found->second;
}

std::vector<Tokens> ModelText::Closure(Tokens text) const {
  std::vector<Tokens> texts = {text};
  std::set<std::string> seen;
  for (std::size_t i = 0; i < texts.size(); ++i) {
    const Tokens part = texts[i];
    for (std::size_t k = 0; k < part.size(); ++k) {
      const Token& token = part[k];
      const Definition* const definition = Find(token.text);
      if (definition == nullptr || IsFieldName(part, k) || !seen.insert(token.text).second) continue;
      texts.push_back(definition->body);
      const auto [first, last] = overrides_.equal_range(token.text);
      for (auto entry = first; entry != last; ++entry) texts.push_back(entry->second);
    }
  }
  return texts;
}

Tokens ModelText::Section(const std::string& keyword) const {
  for (const auto& [name, tokens] : sections_) {
    if (name == keyword) return tokens;
  }
  return {};
}

std::string ModelText::ConfigWithout(const std::set<std::string>& keywords) const {
  std::string text;
  for (const auto& [keyword, tokens] : sections_) {
    if (!keywords.contains(keyword)) text += keyword + Verbatim(tokens);
  }
  return text;
}

}  // namespace kelpie::oracle
