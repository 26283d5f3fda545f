#include "tests/semantics/oracle/models/labelled_module.h"

#include <algorithm>

namespace kelpie::oracle {

namespace {

constexpr const char* kRecord = "oracle_record";

struct Junction {
  std::string symbol;  // empty: the text is no conjunction and no disjunction
  std::vector<Tokens> operands;
};

bool IsJunction(const Token& token) { return token.text == "/\\" || token.text == "\\/"; }

Junction SplitList(Tokens text) {
  Junction list{text.front().text};
  std::size_t start = 1;
  for (std::size_t i = 1; i < text.size(); ++i) {
    if (text[i].column > text.front().column) continue;
    if (text[i].column < text.front().column || text[i].text != list.symbol) return {};
    list.operands.push_back(text.subspan(start, i - start));
    start = i + 1;
  }
  list.operands.push_back(text.subspan(start));
  return list;
}

Junction SplitJunction(Tokens text) {
  static const std::set<std::string> open_ended = {"\\E", "\\A", "LET", "IF", "CASE", "CHOOSE"};
  static const std::set<std::string> weaker = {"=>", "<=>", "\\equiv", "~>", "::"};
  if (IsJunction(text.front())) return SplitList(text);
  Junction junction;
  std::size_t start = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i].depth > text.front().depth) continue;
    if (weaker.contains(text[i].text)) return {};
    if (open_ended.contains(text[i].text) || (i == start && IsJunction(text[i]))) break;
    if (!IsJunction(text[i])) continue;
    if (!junction.symbol.empty() && junction.symbol != text[i].text) return {};
    junction.symbol = text[i].text;
    junction.operands.push_back(text.subspan(start, i - start));
    start = i + 1;
  }
  junction.operands.push_back(text.subspan(start));
  return junction;
}

// The index of the `word` that belongs to the first token, which is `opener`; the size of the text if there is none.
std::size_t FindPartner(Tokens text, const std::string& opener, const std::string& word) {
  int open_count = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i].depth != text.front().depth) continue;
    if (text[i].text == opener) ++open_count;
    if (text[i].text == word && --open_count == 0) return i;
  }
  return text.size();
}

bool IsParenthesized(Tokens text) { return text.front().text == "(" && FindPartner(text, "(", ")") == text.size() - 1; }

// The names that the quantifier at the start of `text` binds.
std::vector<std::string> BoundNames(Tokens text) {
  std::vector<std::string> names;
  bool is_in_set = false;
  for (const Token& token : text.subspan(1, FindPartner(text, text.front().text, ":") - 1)) {
    if (token.depth == text.front().depth && (token.text == "\\in" || token.text == ",")) is_in_set = token.text != ",";
    if (!is_in_set && IsWord(token)) names.push_back(token.text);
  }
  return names;
}

std::string Enclosed(Tokens text) { return "(" + Verbatim(text) + ")"; }

}  // namespace

LabelledModule::LabelledModule(const ModelText& model, const std::vector<std::string>& variables) : model_(model) {
  std::string init = model.Section("INIT").empty() ? "TRUE" : Enclosed(model.Section("INIT"));
  Tokens next = model.Section("NEXT");
  SplitSpecification(model.Section("SPECIFICATION"), init, next);
  text_ = Join({"---- MODULE ", kName, " ----\nEXTENDS ", model.module(), "\nVARIABLE ", kRecord,
                "\nOracleSequences == INSTANCE Sequences\n"},
               "");
  const std::string step = Copy(next, "<<>>");
  text_ +=
      Join({"OracleInit == ", init, " /\\ ", kRecord, " = <<>>\nOracleNext == IF OracleSequences!Len(", kRecord,
            ") = 0 THEN ", step, " ELSE ", kRecord, "' = <<>> /\\ UNCHANGED <<", Join(variables, ", "), ">>\n====\n"},
           "");
}

bool LabelledModule::Mentions(Tokens text, const std::set<std::string>& words) const {
  const std::vector<Tokens> texts = model_.Closure(text);
  return std::any_of(texts.begin(), texts.end(), [&](Tokens one) {
    return std::any_of(one.begin(), one.end(), [&](const Token& token) { return words.contains(token.text); });
  });
}

bool LabelledModule::IsAction(Tokens text) const { return Mentions(text, {"'", "UNCHANGED"}); }

void LabelledModule::SplitSpecification(Tokens formula, std::string& init, Tokens& next) const {
  if (formula.empty()) return;
  const Junction junction = SplitJunction(formula);
  const Definition* const definition = formula.size() == 1 ? model_.Find(formula.front().text) : nullptr;
  if (!Mentions(formula, {"WF_", "SF_", "<>", "~>", "'", "UNCHANGED"})) {
    init += " /\\ " + Enclosed(formula);
  } else if (junction.symbol == "/\\") {
    for (const Tokens conjunct : junction.operands) SplitSpecification(conjunct, init, next);
  } else if (definition != nullptr) {
    SplitSpecification(definition->body, init, next);
  } else if (formula.size() > 2 && formula[0].text == "[]" && formula[1].text == "[") {
    next = formula.subspan(2, FindPartner(formula.subspan(1), "[", "]") - 1);
  }
}

std::string LabelledModule::Record(const std::string& record, Mark mark, const std::string& values) {
  marks_.push_back(std::move(mark));
  return Join({"OracleSequences!Append(", record, ", <<", std::to_string(marks_.size() - 1), ", <<", values, ">> >>)"},
              "");
}

// For text that is copied without marks.
std::string LabelledModule::RecordPossible(const std::string& record, const std::vector<Tokens>& texts) {
  Mark mark;
  for (const Tokens text : texts) {
    for (const Tokens part : model_.Closure(text)) {
      for (std::size_t i = 0; i < part.size(); ++i) {
        if (model_.Find(part[i].text) != nullptr) mark.possible_names.insert(part[i].text);
        if (part[i].text != "\\E") continue;
        for (const std::string& name : BoundNames(part.subspan(i))) mark.possible_names.insert(name);
      }
    }
  }
  return Record(record, std::move(mark), "");
}

// An action that is `text` and also sets the variable to `record`, extended by the marks of its branch.
std::string LabelledModule::Copy(Tokens text, const std::string& record) {
  if (text.empty()) return "FALSE";
  if (IsParenthesized(text)) return Copy(text.subspan(1, text.size() - 2), record);
  const Junction junction = SplitJunction(text);
  if (junction.symbol == "/\\") return CopyConjunction(junction.operands, record);
  if (junction.symbol == "\\/") {
    std::vector<std::string> disjuncts;
    disjuncts.reserve(junction.operands.size());
    for (const Tokens disjunct : junction.operands) disjuncts.push_back(Copy(disjunct, record));
    return "(" + Join(disjuncts, " \\/ ") + ")";
  }
  std::string copy = CopyPrefixed(text, record);
  if (copy.empty()) copy = CopyApplication(text, record);
  if (copy.empty())
    copy = Join({"(", Enclosed(text), " /\\ ", kRecord, "' = ", RecordPossible(record, {text}), ")"}, "");
  return copy;
}

// One conjunct gets marks: the first that applies an action or binds a variable in one.
std::string LabelledModule::CopyConjunction(const std::vector<Tokens>& conjuncts, const std::string& record) {
  auto marked = std::find_if(conjuncts.begin(), conjuncts.end(), [&](Tokens conjunct) {
    const auto leads_on = [&](const Token& token) {
      return token.text == "\\E" || (model_.Find(token.text) != nullptr && IsAction({&token, 1}));
    };
    return IsAction(conjunct) && std::any_of(conjunct.begin(), conjunct.end(), leads_on);
  });
  if (marked == conjuncts.end()) --marked;
  std::vector<Tokens> others(conjuncts.begin(), marked);
  others.insert(others.end(), marked + 1, conjuncts.end());
  std::vector<std::string> parts;
  for (auto conjunct = conjuncts.begin(); conjunct != conjuncts.end(); ++conjunct) {
    parts.push_back(conjunct == marked ? Copy(*conjunct, RecordPossible(record, others)) : Enclosed(*conjunct));
  }
  return "(" + Join(parts, " /\\ ") + ")";
}

// \E, LET and IF; empty for other text.
std::string LabelledModule::CopyPrefixed(Tokens text, const std::string& record) {
  static const std::map<std::string, std::string> partners = {{"\\E", ":"}, {"LET", "IN"}, {"IF", "THEN"}};
  const std::string& keyword = text.front().text;
  if (!partners.contains(keyword) || !IsAction(text)) return "";
  const std::size_t split = FindPartner(text, keyword, partners.at(keyword));
  if (split == text.size()) return "";
  const Tokens head = text.first(split + 1);
  std::string inner = RecordPossible(record, {head.subspan(1)});
  if (keyword == "\\E") inner = Record(inner, {.names = BoundNames(text)}, Join(BoundNames(text), ", "));
  if (keyword != "IF") return "(" + Verbatim(head) + Copy(text.subspan(split + 1), inner) + ")";
  const std::size_t otherwise = FindPartner(text, "IF", "ELSE");
  if (otherwise == text.size()) return "";
  return Join({"(", Verbatim(head), Copy(text.subspan(split + 1, otherwise - split - 1), inner), " ELSE ",
               Copy(text.subspan(otherwise + 1), inner), ")"},
              "");
}

// The application of an action to values; empty for other text.
std::string LabelledModule::CopyApplication(Tokens text, const std::string& record) {
  const std::string& name = text.front().text;
  const Definition* const definition = model_.Find(name);
  if (definition == nullptr || !definition->is_copyable || !IsAction(text.first(1))) return "";
  if (text.size() > 1 && !IsParenthesized(text.subspan(1))) return "";
  const Tokens arguments = text.size() > 1 ? text.subspan(2, text.size() - 3) : Tokens();
  if (IsAction(arguments)) return "";
  if (copies_.emplace(name, false).second) {
    const std::string parameters = Join(definition->parameters, ", ");
    const std::string body =
        Copy(definition->body, Record("oracle_so_far", {name, definition->parameters}, parameters));
    text_ +=
        Join({"Oracle_", name, "(oracle_so_far", parameters.empty() ? "" : ", ", parameters, ") == ", body, "\n"}, "");
    copies_[name] = true;
  }
  if (!copies_[name]) return "";  // a recursive application
  return "Oracle_" + name + "(" + RecordPossible(record, {arguments}) +
         (arguments.empty() ? "" : "," + Verbatim(arguments)) + ")";
}

Label LabelledModule::ReadLabel(const Value& record) const {
  Label label;
  std::vector<Binding> bound;
  for (const Value& entry : record.items()) {
    const Mark& mark = marks_.at(entry.items().at(0).number());
    std::vector<Binding> parameters;
    for (std::size_t i = 0; i < mark.names.size(); ++i) {
      (mark.action.empty() ? bound : parameters).push_back({mark.names[i], entry.items().at(1).items().at(i)});
    }
    if (!mark.action.empty()) label.applications.push_back({mark.action, parameters});
    label.possible_names.insert(mark.possible_names.begin(), mark.possible_names.end());
  }
  for (Application& application : label.applications) application.bound = bound;
  return label;
}

bool LabelledModule::AddLabels(const Graph& explored, Graph& graph) const {
  std::map<State, std::size_t> indices;
  for (const Node& node : graph.nodes) indices.emplace(node.state, indices.size());
  const auto index_of = [&](State state) {
    state.erase(kRecord);
    const auto found = indices.find(state);
    return found == indices.end() ? graph.nodes.size() : found->second;
  };
  std::map<Value, std::shared_ptr<const Label>> labels;  // by record
  std::vector<std::vector<Edge>> edges(graph.nodes.size() + 1);
  for (const Node& node : explored.nodes) {
    if (!node.state.at(kRecord).items().empty()) continue;
    std::vector<Edge>& of_node = edges[index_of(node.state)];
    for (const Edge& edge : node.edges) {
      const State& target = explored.nodes[edge.to].state;
      std::shared_ptr<const Label>& label = labels[target.at(kRecord)];
      if (!label) label = std::make_shared<const Label>(ReadLabel(target.at(kRecord)));
      of_node.push_back({index_of(target), label});
    }
  }
  const auto targets = [](const std::vector<Edge>& of_node) {
    std::set<std::size_t> all;
    for (const Edge& edge : of_node) all.insert(edge.to);
    return all;
  };
  for (std::size_t i = 0; i < graph.nodes.size(); ++i) {
    if (graph.nodes[i].is_expanded && targets(edges[i]) != targets(graph.nodes[i].edges)) return false;
  }
  for (std::size_t i = 0; i < graph.nodes.size(); ++i) {
    if (graph.nodes[i].is_expanded) graph.nodes[i].edges = std::move(edges[i]);
  }
  return true;
}

}  // namespace kelpie::oracle
