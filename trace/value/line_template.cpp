#include "trace/value/line_template.h"

#include <algorithm>

#include "trace/value/printable.h"

namespace kelpie::trace {

namespace {

bool IsTokenBlank(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; }

class LineTokenizer {
 public:
  LineTokenizer(std::string_view text, const std::set<std::string>& names) : text_(text), names_(names) {}

  std::vector<LineToken> Run() {
    constexpr std::size_t kUsualTokens = 32;
    tokens_.reserve(kUsualTokens);
    while (at_ < text_.size()) {
      if (IsLetter(at_) || (At(at_) == '-' && IsDigit(at_ + 1))) {
        const std::size_t end = EndOfWord();
        Take(KindOfWord(end), end);
        continue;
      }
      const bool is_pair = At(at_) == '=' && !tokens_.empty() && tokens_.back().kind == Kind::kKey;
      std::size_t end = at_ + 1;
      while (!IsAscii(at_) && !IsAscii(end)) ++end;
      Take(Kind::kMark, end);
      if (is_pair) TakeValue();
    }
    return std::move(tokens_);
  }

 private:
  using Kind = LineToken::Kind;

  [[nodiscard]] char At(std::size_t at) const { return at < text_.size() ? text_[at] : '\0'; }
  [[nodiscard]] bool IsAscii(std::size_t at) const { return static_cast<unsigned char>(At(at)) < 0x80; }
  [[nodiscard]] bool IsDigit(std::size_t at) const { return At(at) >= '0' && At(at) <= '9'; }
  [[nodiscard]] bool IsLetter(std::size_t at) const {
    const char c = At(at);
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || IsDigit(at);
  }

  void Take(Kind kind, std::size_t end) {
    tokens_.push_back({kind, text_.substr(at_, end - at_)});
    at_ = end;
  }

  // A word may contain single dots and hyphens, as host names do, and the punctuation of a time.
  [[nodiscard]] std::size_t EndOfWord() const {
    std::size_t end = at_ + (At(at_) == '-' ? 1 : 0);
    for (bool is_time = false; IsLetter(end);) {
      if (!IsLetter(++end + 1)) continue;
      const bool joins_time = IsDigit(end - 1) && IsDigit(end + 1) && (At(end) == ':' || (is_time && At(end) == ','));
      is_time = is_time || joins_time;
      if (joins_time || At(end) == '.' || At(end) == '-') ++end;
    }
    return end;
  }

  [[nodiscard]] bool IsCalendarWord(std::string_view word, std::size_t end) const {
    constexpr std::string_view kMonths = " Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec ";
    constexpr std::string_view kDays = " Mon Tue Wed Thu Fri Sat Sun ";
    const auto is_in = [](std::string_view list, std::string_view name) {
      return name.size() == 3 && name[0] >= 'A' && name[0] <= 'Z' && list.find(name) != std::string_view::npos;
    };
    if (word == "AM" || word == "PM") return at_ > 1 && IsDigit(at_ - 2);
    const bool is_before_number = IsDigit(end + 1) || IsDigit(end + 2);
    if (is_in(kMonths, word)) return is_before_number;
    return is_in(kDays, word) && (is_before_number || is_in(kMonths, text_.substr(std::min(end + 1, text_.size()), 3)));
  }

  [[nodiscard]] Kind KindOfWord(std::size_t end) const {
    const std::string_view word = text_.substr(at_, end - at_);
    const char before = at_ > 0 ? At(at_ - 1) : ' ';
    const bool is_quoted = (before == '\'' || before == '"') && At(end) == before;
    const bool is_key = is_quoted ? At(end + 1) == ':' : At(end) == '=' && At(end + 1) != '=' && At(end + 1) != '>';
    if (is_key && !IsDigit(at_) && At(at_) != '-') return Kind::kKey;
    const bool is_date = word.size() >= 10 && word[4] == '-' && word[7] == '-';
    const auto is_clock = [&] {
      return word.find(':') == 2 || word.find(':') != word.rfind(':') || word.find(',') < word.size();
    };
    if (IsDigit(at_) ? is_date || is_clock() : IsCalendarWord(word, end)) return Kind::kTime;
    const bool is_name = is_quoted || std::ranges::any_of(word, [](char c) { return c >= '0' && c <= '9'; }) ||
                         (!names_.empty() && names_.contains(std::string(word)));
    return is_name ? Kind::kName : Kind::kWord;
  }

  // Where the quote or the bracket at the position is closed, within a limit that keeps the cost linear.
  [[nodiscard]] std::size_t FindCloser() const {
    constexpr std::size_t kEnclosedBytesMax = 1'000;
    const std::size_t index = std::string_view("\"'([{").find(At(at_));
    if (index == std::string_view::npos) return index;
    const char closer = std::string_view("\"')]}")[index];
    for (std::size_t at = at_ + 1, depth = 1; at < std::min(text_.size(), at_ + kEnclosedBytesMax); ++at) {
      if (At(at) == closer && --depth == 0) return at;
      if (At(at) == At(at_)) ++depth;
      if (At(at) == '\\') ++at;
    }
    return std::string_view::npos;
  }

  void TakeValue() {
    if (const std::size_t closer = FindCloser(); closer != std::string_view::npos) {
      Take(Kind::kMark, at_ + 1);
      Take(Kind::kEnclosed, closer);
      return Take(Kind::kMark, closer + 1);
    }
    std::size_t end = at_;
    while (end < text_.size() && !IsTokenBlank(text_[end])) ++end;
    while (end > at_ && std::string_view(",;.)]}\"'").find(At(end - 1)) != std::string_view::npos) --end;
    Take(Kind::kBare, end);
  }

  std::string_view text_;
  const std::set<std::string>& names_;
  std::size_t at_ = 0;
  std::vector<LineToken> tokens_;
};

// Stops once it has more than `bytes_max`.
std::string JoinTemplate(const std::vector<LineToken>& tokens, std::size_t bytes_max) {
  std::string result;
  for (const LineToken& token : tokens) {
    if (token.is_value()) {
      if (result.ends_with("* ")) result.pop_back();
      if (!result.ends_with('*')) result += '*';
    } else if (!IsTokenBlank(token.text[0])) {
      result += token.text;
    } else if (!result.ends_with(' ')) {
      result += ' ';
    }
    if (result.size() > bytes_max) break;
  }
  return result;
}

constexpr std::size_t kReadBytesMax = 2'000;

}  // namespace

std::vector<LineToken> TokensOf(std::string_view text, const std::set<std::string>& names) {
  return LineTokenizer(text, names).Run();
}

std::string TemplateOf(std::string_view text, const std::set<std::string>& names) {
  std::string result = JoinTemplate(TokensOf(Utf8Prefix(text, kReadBytesMax), names), kTemplateBytesMax);
  if (result.size() <= kTemplateBytesMax && text.size() <= kReadBytesMax) return result;
  return std::string(Utf8Prefix(result, kTemplateBytesMax)) + "...";
}

std::string EndOfTemplate(std::string_view text) {
  const std::string head = TemplateOf(text);
  const std::string whole = JoinTemplate(TokensOf(text), SIZE_MAX);
  const auto cut = std::ranges::mismatch(whole, head).in1;
  return cut == whole.end() ? "" : whole.substr(whole.rfind(' ', cut - whole.begin()) + 1);
}

}  // namespace kelpie::trace
