#include "tla/pluscal/algorithm.h"

#include <algorithm>
#include <initializer_list>
#include <map>
#include <utility>

#include "tla/pluscal/words.h"

namespace kelpie::pluscal {

namespace {

using Words = std::vector<std::string_view>;

bool IsOneOf(std::string_view word, std::initializer_list<std::string_view> choices) {
  return std::find(choices.begin(), choices.end(), word) != choices.end();
}

bool IsKeyword(std::string_view word) {
  return IsOneOf(word, {"assert", "await", "begin",     "call",     "define",    "do",      "either", "else",   "elsif",
                        "end",    "fair",  "goto",      "if",       "macro",     "or",      "print",  "return", "skip",
                        "then",   "when",  "procedure", "variable", "variables", "process", "while",  "with"});
}

bool EndsOperand(std::string_view word) {
  if (IsOneOf(word, {"IF", "THEN", "ELSE", "IN", "CASE", "UNION", "SUBSET", "DOMAIN"})) return false;
  return IsAlphanumeric(word) || word.starts_with('"') || IsOneOf(word, {")", "]", "}", ">>"});
}

class AlgorithmScanner {
 public:
  explicit AlgorithmScanner(const Words& words) : words_(words), has_braces_(words.size() > 1 && words[1] == "{") {}

  std::optional<Algorithm> Run() {
    while (!is_ended_ && at_ < words_.size()) ScanStatement();
    if (!is_ended_) return std::nullopt;
    algorithm_.words.insert(words_.begin(), words_.begin() + static_cast<std::ptrdiff_t>(at_));
    // A macro is defined before its uses, so its callers come later.
    for (; !macro_order_.empty(); macro_order_.pop_back()) {
      const Macro& macro = macros_[macro_order_.back()];
      if (!called_.contains(macro_order_.back())) continue;
      called_.insert(macro.called.begin(), macro.called.end());
      algorithm_.phrases.insert(algorithm_.phrases.end(), macro.phrases.begin(), macro.phrases.end());
    }
    return std::move(algorithm_);
  }

 private:
  struct Macro {
    Words parameters;
    std::set<std::string_view> used_parameters;
    std::set<std::string_view> called;
    std::vector<Phrase> phrases;
  };
  enum class Scope { kGlobal, kProcess, kProcedure };

  [[nodiscard]] std::string_view Peek(std::size_t ahead = 0) const {
    return at_ + ahead < words_.size() ? words_[at_ + ahead] : std::string_view();
  }
  std::string_view Take() { return at_ < words_.size() ? words_[at_++] : std::string_view(); }
  bool Accept(std::string_view word) { return Peek() == word && !Take().empty(); }

  Words TakeExpression(bool ends_at_comma = false) {
    Words taken;
    for (std::size_t depth = 0; at_ < words_.size(); taken.push_back(Take())) {
      const std::string_view word = Peek();
      const std::string_view before = taken.empty() ? "" : taken.back();
      const bool closes = IsOneOf(word, {")", "]", "}", ">>"});
      if (depth == 0 && (closes || IsOneOf(word, {";", ":=", "||"}) || (ends_at_comma && word == ",") ||
                         (IsKeyword(word) && before != ".") || (word == "{" && EndsOperand(before)))) {
        break;
      }
      if (closes) --depth;
      if (IsOneOf(word, {"(", "[", "{", "<<"})) ++depth;
    }
    return taken;
  }

  // `(a, b)`, if it follows.
  std::vector<Words> TakeArguments() {
    std::vector<Words> arguments;
    if (!Accept("(")) return arguments;
    do {
      arguments.push_back(TakeExpression(true));
    } while (Accept(","));
    Accept(")");
    return arguments;
  }

  void Emit(const Words& words, bool is_required = true) {
    Phrase phrase{.words = {}, .source = words_[at_ - 1], .is_required = is_required};
    const auto flush = [&] {
      if (!phrase.words.empty()) (macro_ != nullptr ? macro_->phrases : algorithm_.phrases).push_back(phrase);
      phrase.words.clear();
    };
    for (std::size_t i = 0; i < words.size(); ++i) {
      // A comparison may become x' = e too.
      if (i > 0 && words[i] == "=") ++algorithm_.assignment_counts[words[i - 1]];
      if (words[i] == "[" && i + 3 < words.size() && words[i + 2] == "EXCEPT") {
        // In the translation, x := [x EXCEPT ![i] = e] looks the same as x[i] := e.
        if (!phrase.words.empty() && phrase.words.back() == "=") phrase.words.pop_back();
        flush();
        Emit({words[i + 1]}, false);
        i += 3;
      } else if (words[i] == "[" && i + 2 < words.size() && IsSubstituted(words[i + 1]) && words[i + 2] == "]") {
        flush();
        i += 2;
      } else if (IsSubstituted(words[i])) {
        flush();
      } else if (!IsOneOf(words[i], {"(", ")", "'"})) {
        phrase.words.push_back(words[i] == "==" ? "=" : words[i]);
      }
    }
    flush();
  }

  bool IsSubstituted(std::string_view word) {
    const bool is_parameter =
        macro_ != nullptr && std::count(macro_->parameters.begin(), macro_->parameters.end(), word);
    if (is_parameter) macro_->used_parameters.insert(word);
    return is_parameter || word == "self";
  }

  void EmitBetween(std::string_view first, Words words, std::string_view last = {}) {
    words.insert(words.begin(), first);
    if (!last.empty()) words.push_back(last);
    Emit(words);
  }

  void ScanStatement() {
    if (IsAlphanumeric(Peek()) && !IsKeyword(Peek())) return ScanNamed();
    const std::string_view word = Take();
    if (word == "{") {
      ++brace_depth_;
    } else if (word == "}") {
      is_ended_ = --brace_depth_ == 0;
      if (brace_depth_ == 1) macro_ = nullptr;
    } else if (word == "end") {
      const std::string_view ended = Take();
      is_ended_ = ended == "algorithm";
      if (ended == "macro") macro_ = nullptr;
    } else if (IsOneOf(word, {"if", "elsif", "while"})) {
      if (has_braces_) Accept("(");
      const Words test = TakeExpression();
      const bool is_dropped = word == "while" && std::count(test.begin(), test.end(), "TRUE") > 0;
      if (!is_dropped) return EmitBetween("IF", test, "THEN");
      Emit(test, false);
      Emit({"IF"}, false);
    } else if (word == "assert" || word == "print") {
      EmitBetween(word == "assert" ? "Assert" : "PrintT", TakeExpression());
    } else if (word == "await" || word == "when") {
      Emit(TakeExpression());
    } else if (word == "goto") {
      Take();
    } else if (word == "call") {
      Take();
      for (const Words& argument : TakeArguments()) Emit(argument);
    } else {
      ScanDeclaration(word);
    }
  }

  void ScanDeclaration(std::string_view keyword) {
    if (keyword == "variable" || keyword == "variables") {
      while (IsAlphanumeric(Peek()) && !IsKeyword(Peek())) {
        Declare(TakeExpression(true));
        if (!Accept(",")) Accept(";");
      }
    } else if (keyword == "process") {
      scope_ = Scope::kProcess;
      Accept("(");
      Take();
      Take();
      Emit(TakeExpression());
    } else if (keyword == "procedure") {
      scope_ = Scope::kProcedure;
      Take();
      for (const Words& parameter : TakeArguments()) Declare(parameter);
    } else if (keyword == "macro") {
      macro_order_.push_back(Take());
      macro_ = &macros_[macro_order_.back()];
      for (const Words& parameter : TakeArguments())
        macro_->parameters.push_back(parameter.empty() ? "" : parameter[0]);
    } else if (keyword == "define") {
      ScanDefinitions();
    }
  }

  void ScanDefinitions() {
    Words taken;
    if (has_braces_) Accept("{");
    for (int depth = 1; at_ < words_.size() && !(Peek() == "end" && Peek(1) == "define"); taken.push_back(Take())) {
      depth += Peek() == "{" ? 1 : Peek() == "}" ? -1 : 0;
      if (depth == 0) break;
    }
    if (has_braces_) Accept("}");
    if (!taken.empty() && taken.back() == ";") taken.pop_back();
    Emit(taken);
  }

  // The translator makes a function over the processes of a local variable.
  void Declare(const Words& declaration) {
    if (declaration.empty()) return;
    if (scope_ == Scope::kGlobal) {
      Emit(declaration);
      algorithm_.assignment_counts.erase(declaration[0]);
      return;
    }
    algorithm_.local_variables.insert(declaration[0]);
    if (scope_ == Scope::kProcedure) algorithm_.procedure_variables.insert(declaration[0]);
    if (declaration.size() > 2) Emit({declaration.begin() + 2, declaration.end()});
  }

  // A label, a call of a macro, an assignment, or a binding of `with`.
  void ScanNamed() {
    if (Peek(1) == ":") {
      // A process that is one endless loop has no pc, and its action has the name of the process.
      const bool is_endless = Peek(2) == "while" && (Peek(3) == "TRUE" || Peek(4) == "TRUE");
      return Emit({Take()}, !is_endless);
    }
    if (const auto macro = macros_.find(Peek()); macro != macros_.end() && Peek(1) == "(") {
      (macro_ != nullptr ? macro_->called : called_).insert(Take());
      const std::vector<Words> arguments = TakeArguments();
      const Words& parameters = macro->second.parameters;
      for (const Words& argument : arguments) algorithm_.macro_words.insert(argument.begin(), argument.end());
      for (std::size_t i = 0; i < arguments.size(); ++i)
        Emit(arguments[i],
             arguments.size() == parameters.size() && macro->second.used_parameters.contains(parameters[i]));
      return;
    }
    const bool follows_other = words_[at_ - 1] == "||";
    Words words = TakeExpression(true);
    if (Accept(":=")) {
      const Words value = TakeExpression();
      if (words.size() > 1) ++algorithm_.assignment_counts[words.front()];
      if (macro_ != nullptr) algorithm_.macro_words.insert(words.front());
      // Simultaneous assignments to parts of one variable share an EXCEPT, which names the variable once.
      if ((follows_other || Peek() == "||") && words.size() > 1) {
        Emit({words.front()}, false);
        words.erase(words.begin());
      }
      words.emplace_back("=");
      words.insert(words.end(), value.begin(), value.end());
    }
    Emit(words);
  }

  const Words& words_;
  const bool has_braces_;
  std::size_t at_ = 1;
  int brace_depth_ = 0;
  bool is_ended_ = false;
  Scope scope_ = Scope::kGlobal;
  std::map<std::string_view, Macro> macros_;
  Words macro_order_;
  Macro* macro_ = nullptr;  // whose body is being read
  std::set<std::string_view> called_;
  Algorithm algorithm_;
};

}  // namespace

std::optional<Algorithm> ReadAlgorithm(const std::vector<std::string_view>& words) {
  return AlgorithmScanner(words).Run();
}

}  // namespace kelpie::pluscal
