#include "tla/syntax/model_file.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>
#include <utility>

#include "tla/syntax/model_lexer.h"
#include "tla/syntax/utf8.h"

namespace kelpie::syntax {
namespace {

using tla::DiagnosticKind;
using tla::Span;

constexpr std::size_t kSetDepthMax = 100;

class ModelParser {
 public:
  ModelParser(tla::FileId file, std::string_view text, tla::Diagnostics& diagnostics)
      : lexer_(file, text, diagnostics), diagnostics_(diagnostics) {
    Take();
    Take();
  }

  ModelFile Run() {
    while (token_.kind != ModelToken::kEnd) {
      const std::string_view keyword = token_.text;
      if (!IsKeyword(token_)) {
        Expected("a statement such as CONSTANT, INIT, NEXT, SPECIFICATION or INVARIANT");
        Recover();
        continue;
      }
      Take();
      Statement(keyword);
    }
    return std::move(file_);
  }

 private:
  using Names = std::vector<ModelName> ModelFile::*;
  struct Keyword {
    std::string_view text;
    Names names;   // null: CONSTANT and CHECK_DEADLOCK
    bool is_list;  // several names may follow
  };

  static const Keyword* FindKeyword(std::string_view text) {
    static constexpr std::array kKeywords = {
        Keyword{"CONSTANT", nullptr, true},
        Keyword{"CONSTANTS", nullptr, true},
        Keyword{"INIT", &ModelFile::init, false},
        Keyword{"NEXT", &ModelFile::next, false},
        Keyword{"SPECIFICATION", &ModelFile::specification, false},
        Keyword{"INVARIANT", &ModelFile::invariants, true},
        Keyword{"INVARIANTS", &ModelFile::invariants, true},
        Keyword{"PROPERTY", &ModelFile::properties, true},
        Keyword{"PROPERTIES", &ModelFile::properties, true},
        Keyword{"CONSTRAINT", &ModelFile::constraints, true},
        Keyword{"CONSTRAINTS", &ModelFile::constraints, true},
        Keyword{"ACTION_CONSTRAINT", &ModelFile::action_constraints, true},
        Keyword{"ACTION_CONSTRAINTS", &ModelFile::action_constraints, true},
        Keyword{"SYMMETRY", &ModelFile::symmetry, false},
        Keyword{"VIEW", &ModelFile::view, false},
        Keyword{"ALIAS", &ModelFile::alias, false},
        Keyword{"POSTCONDITION", &ModelFile::postconditions, true},
        Keyword{"POSTCONDITIONS", &ModelFile::postconditions, true},
        Keyword{"_PERIODIC", &ModelFile::periodic, false},
        Keyword{"_RL_REWARD", &ModelFile::reward, false},
        Keyword{"_POSSIBLE", &ModelFile::possible, true},
        Keyword{"CHECK_DEADLOCK", nullptr, false},
    };
    for (const Keyword& keyword : kKeywords) {
      if (keyword.text == text) return &keyword;
    }
    return nullptr;
  }
  static bool IsKeyword(const Lexeme& lexeme) {
    return lexeme.kind == ModelToken::kWord && FindKeyword(lexeme.text) != nullptr;
  }

  void Take() {
    previous_ = token_;
    token_ = next_;
    next_ = lexer_.Next();
  }
  [[nodiscard]] bool IsSymbol(std::string_view text) const {
    return token_.kind == ModelToken::kSymbol && token_.text == text;
  }
  [[nodiscard]] bool IsTruth() const { return token_.text == "TRUE" || token_.text == "FALSE"; }
  [[nodiscard]] bool IsName() const { return token_.kind == ModelToken::kWord && !IsKeyword(token_); }

  void Expected(std::string what) {
    std::string found = token_.kind == ModelToken::kEnd ? "the end of the file" : "`" + std::string(token_.text) + "`";
    diagnostics_.Add(DiagnosticKind::kModelSyntax, token_.span,
                     {.found = std::move(found), .expected = std::move(what), .hint = ExpressionHint()});
  }

  // An error behind `S =` or `S <-`, on that line, is most likely an expression such as 0..4.
  [[nodiscard]] std::string ExpressionHint() const {
    const bool is_missing = (token_.kind == ModelToken::kEnd || IsKeyword(token_)) &&
                            previous_.kind == ModelToken::kSymbol && previous_.text != ")" && previous_.text != "]";
    if (assigned_.text.empty() || previous_.span.line != assigned_.span.line || is_missing) return "";
    return "a model file has no expressions; define the value in a module as `Def == ...`, and write `" +
           assigned_.text + " <- Def` here";
  }

  void Recover() {
    while (token_.kind != ModelToken::kEnd && !IsKeyword(token_)) Take();
  }

  ModelName Name() {
    ModelName name{std::string(token_.text), token_.span};
    Take();
    return name;
  }

  void Statement(std::string_view keyword) {
    const Keyword& info = *FindKeyword(keyword);
    assigned_ = {};
    if (keyword == "CHECK_DEADLOCK") {
      if (!IsTruth()) {
        Expected("TRUE or FALSE");
        return Recover();
      }
      file_.check_deadlock.emplace_back(token_.text == "TRUE", token_.span);
      Take();
    } else if (info.names == nullptr) {
      while (IsName() || token_.kind == ModelToken::kNumber) {
        if (!Assignment()) return Recover();
      }
    } else {
      // TLC accepts an empty list; a generated or half commented file may have one.
      if (info.is_list && (IsKeyword(token_) || token_.kind == ModelToken::kEnd)) return;
      if (!IsName()) {
        Expected("a name");
        return Recover();
      }
      do {
        (file_.*info.names).push_back(Name());
        if (info.is_list && IsSymbol(",")) Take();
      } while (info.is_list && IsName());
    }
  }

  bool Assignment() {
    ModelAssignment assignment{.name = Name()};
    if (IsSymbol("(") && !Arguments(assignment)) return false;
    if (IsSymbol("=") || IsSymbol("<-")) assigned_ = assignment.name;
    if (IsSymbol("=")) {
      Take();
      if (!Module(assignment)) return false;
      ModelValue value;
      if (!Value(value, 0)) return false;
      assignment.value = std::move(value);
    } else if (IsSymbol("<-") && assignment.arguments.empty()) {
      Take();
      if (!Module(assignment)) return false;
      if (!IsName()) return Expected("the name of a definition"), false;
      if (IsTruth()) {
        (void)Value(assignment.value.emplace(), 0);  // `<- TRUE` is `= TRUE`
      } else {
        assignment.replacement = Name();
      }
    } else {
      Expected("`=` or `<-`");
      return false;
    }
    file_.assignments.push_back(std::move(assignment));
    if (IsSymbol(",")) Take();
    return true;
  }

  // The values of `Op(1, a) = 2`.
  bool Arguments(ModelAssignment& assignment) {
    do {
      Take();
      ModelValue value;
      if (!Value(value, 0)) return false;
      assignment.arguments.push_back(std::move(value));
    } while (IsSymbol(","));
    if (!IsSymbol(")")) return Expected("`,` or `)`"), false;
    Take();
    return true;
  }

  // `[Module]` after `=` or `<-`, which may be missing.
  bool Module(ModelAssignment& assignment) {
    if (!IsSymbol("[")) return true;
    Take();
    if (!IsName()) return Expected("a module's name"), false;
    assignment.module = Name();
    if (!IsSymbol("]")) return Expected("`]`"), false;
    Take();
    return true;
  }

  bool Value(ModelValue& value, std::size_t depth) {
    value.span = token_.span;
    if (depth > kSetDepthMax) {
      diagnostics_.Add(DiagnosticKind::kNestingTooDeep, token_.span, {.expected = std::to_string(kSetDepthMax)});
      return false;
    }
    if (token_.kind == ModelToken::kNumber) return Number(value);
    if (token_.kind == ModelToken::kString) {
      value.kind = ModelValue::Kind::kString;
      value.text = token_.text.substr(
          1, token_.text.size() >= 2 && token_.text.ends_with('"') ? token_.text.size() - 2 : std::string_view::npos);
      Take();
      return true;
    }
    if (IsSymbol("{")) return Set(value, depth);
    if (!IsName()) {
      Expected("a value: a number, a string, TRUE, FALSE, a model value or a set of these");
      return false;
    }
    const bool is_bool = IsTruth();
    value.kind = is_bool ? ModelValue::Kind::kBool : ModelValue::Kind::kName;
    value.integer = token_.text == "TRUE" ? 1 : 0;
    if (!is_bool) value.text = token_.text;
    Take();
    return true;
  }

  bool Number(ModelValue& value) {
    value.kind = ModelValue::Kind::kInt;
    const auto [end, error] =
        std::from_chars(token_.text.data(), token_.text.data() + token_.text.size(), value.integer);
    if (error != std::errc()) {
      constexpr std::size_t kDigitsMax = 10'000;
      const std::string_view digits = std::string_view(token_.text).substr(token_.text.find_first_not_of("-0"));
      if (digits.size() > kDigitsMax) return Expected("a number of at most 10000 digits"), false;
      value.integer = 0;
      value.text = std::string(token_.text.starts_with('-') ? "-" : "").append(digits);
    }
    Take();
    return true;
  }

  bool Set(ModelValue& value, std::size_t depth) {
    value.kind = ModelValue::Kind::kSet;
    Take();
    while (!IsSymbol("}")) {
      ModelValue element;
      if (!Value(element, depth + 1)) return false;
      value.elements.push_back(std::move(element));
      if (IsSymbol("}")) break;
      if (!IsSymbol(",")) return Expected("`,` or `}`"), false;
      Take();
    }
    value.span = tla::Cover(value.span, token_.span);
    Take();
    return true;
  }

  ModelLexer lexer_;
  tla::Diagnostics& diagnostics_;
  Lexeme previous_;
  Lexeme token_;
  Lexeme next_;
  ModelName assigned_;  // the last name before `=` or `<-` in this statement
  ModelFile file_;
};

// A specification may have its model file behind it, from a line `---- CONFIG Name ----` to a line `====`. Empty: it
// has none. Lines keep their numbers.
std::string PartOfSpecification(std::string_view text) {
  std::string part;
  bool is_inside = false;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    const std::string_view line = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    if (is_inside && line.starts_with("====")) return part;
    if (is_inside) part += line;
    part += '\n';
    const std::size_t word = line.find_first_not_of("- \t");
    is_inside =
        is_inside || (line.starts_with("----") && word < line.size() && line.substr(word).starts_with("CONFIG "));
  }
  return is_inside ? part : "";
}

}  // namespace

ModelFile ParseModelFile(tla::FileId file, const tla::SourceMap& sources, tla::Diagnostics& diagnostics) {
  const std::string_view whole = sources.text(file);
  const std::string part = PartOfSpecification(whole);
  const std::string_view text = part.empty() ? whole : part;
  if (const auto bad = FindInvalidUtf8(text)) {
    std::uint32_t line = 1;
    std::uint32_t column = 1;
    for (std::size_t i = 0; i < *bad; i += CodePointSize(text[i])) {
      column = text[i] == '\n' ? 1 : column + 1;
      if (text[i] == '\n') ++line;
    }
    diagnostics.Add(DiagnosticKind::kInvalidUtf8, Span{file, line, column, line, column + 1},
                    {.found = std::to_string(static_cast<unsigned char>(text[*bad]))});
    return {};
  }
  return ModelParser(file, text, diagnostics).Run();
}

}  // namespace kelpie::syntax
