#include "tla/pluscal/stale_translation.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <span>
#include <string>

#include "tla/pluscal/algorithm.h"
#include "tla/pluscal/words.h"

namespace kelpie::pluscal {

namespace {

constexpr std::size_t kNowhere = std::string_view::npos;
constexpr std::size_t kTranslationBytesMax = std::size_t{1} << 20U;  // a longer one is compared by its checksum only

// The checksum in `...(pcal) = "1a2b"`; nothing for `...(pcal) \in STRING`.
std::optional<std::uint32_t> ChecksumAfter(std::string_view line, std::initializer_list<std::string_view> names) {
  for (const std::string_view name : names) {
    if (line.find(name) == kNowhere) continue;
    const std::vector<std::string_view> words = SplitWords(line.substr(line.find(name) + name.size()));
    std::uint32_t checksum = 0;
    if (words.size() < 2 || words[0] != "=") break;
    const char* digits = words[1].data() + 1;
    if (std::from_chars(digits, digits + words[1].size() - 1, checksum, 16).ec == std::errc()) return checksum;
  }
  return std::nullopt;
}

// CRC-32 (IEEE 802.3) of the text without its line breaks.
std::uint32_t ChecksumOfLines(std::string_view text) {
  std::uint32_t crc = UINT32_MAX;
  for (const char c : text) {
    if (c == '\n' || c == '\r') continue;
    crc ^= static_cast<unsigned char>(c);
    for (int bit = 0; bit < 8; ++bit) crc = (crc >> 1U) ^ ((crc & 1U) != 0 ? 0xEDB88320U : 0);
  }
  return ~crc;
}

bool IsGeneratedName(std::string_view word) {
  static const std::set<std::string_view> kNames = {
      "Assert",  "CASE",      "CONSTANT",  "Done",     "ELSE",        "EXCEPT",      "Error",  "Head",
      "IF",      "IN",        "Init",      "LET",      "Next",        "OTHER",       "PrintT", "ProcSet",
      "Spec",    "THEN",      "TRUE",      "Tail",     "Terminating", "Termination", "pc",     "procedure",
      "self",    "UNCHANGED", "VARIABLES", "VARIABLE", "stack",       "vars",        "_vars",  "defaultInitValue",
      "WF_vars", "SF_vars"};
  return kNames.contains(word) || word.starts_with("Lbl_");
}

// The words of a translation in the form of phrases, and which of them the algorithm accounts for.
class Translation {
 public:
  Translation(std::string_view text, const Algorithm& algorithm) : algorithm_(algorithm) {
    const std::vector<std::string_view> all = SplitWords(text);
    const auto at = [&](std::size_t i) { return i < all.size() ? all[i] : std::string_view(); };
    std::size_t generated_end = 0;  // the words before this index need no counterpart
    for (std::size_t i = 0; i < all.size(); ++i) {
      const bool starts_line = all[i].data() == text.data() || all[i].data()[-1] == '\n';
      if (starts_line && IsAlphanumeric(all[i])) BeginDefinition(all[i]);
      if (all[i] == "UNCHANGED") {
        for (generated_end = i + 2; at(i + 1) == "<<" && generated_end < all.size() && all[generated_end - 1] != ">>";)
          ++generated_end;
      }
      const bool is_assignment = at(i + 1) == "'" && at(i + 2) == "=";
      if (is_assignment && at(i + 3) == all[i]) generated_end = i + 4;
      if (all[i] == "[" && at(i + 1) == "self" && at(i + 2) == "]") {
        i += 2;
      } else if (all[i] != "(" && all[i] != ")" && all[i] != "'") {
        Add(all[i], i < generated_end);
        // What follows the x of x' = x shows whether an expression goes on.
        const std::string_view after = at(i + 4);
        const bool is_unchanged = at(i + 3) == all[i] && (after.empty() || IsAlphanumeric(after) || after == "/\\" ||
                                                          after == "\\/" || after == ")");
        if (is_assignment && is_in_action_ && !is_unchanged) assigned_.push_back(words_.back());
        // x' = [x EXCEPT ![i] = e] stands for x[i] := e.
        if (is_assignment && at(i + 3) == "[" && at(i + 4) == all[i] && at(i + 5) == "EXCEPT") i += 6;
      }
    }
  }

  // Marks each occurrence, and returns their number.
  std::size_t Find(const std::vector<std::string_view>& phrase) {
    std::size_t count = 0;
    for (const std::size_t begin : positions_[phrase.front()]) {
      const auto first = words_.begin() + static_cast<std::ptrdiff_t>(begin);
      const auto is_same = [](std::string_view wanted, const Word& word) { return wanted == word.text; };
      if (begin + phrase.size() > words_.size() || !std::equal(phrase.begin(), phrase.end(), first, is_same)) continue;
      ++count;
      for (std::size_t i = 0; i < phrase.size(); ++i) words_[begin + i].is_explained = true;
    }
    return count;
  }

  [[nodiscard]] bool Has(std::string_view word) const { return positions_.contains(word); }

  // The first assignment beyond the number that the algorithm has for its variable.
  [[nodiscard]] std::optional<std::string_view> FindSurplusAssignment() const {
    std::map<std::string_view, std::size_t> left = algorithm_.assignment_counts;
    for (const Word& word : assigned_) {
      const bool is_counted = !IsGeneratedName(word.text) && !algorithm_.procedure_variables.contains(word.text) &&
                              !algorithm_.macro_words.contains(word.text);
      if (is_counted && left[word.text]-- == 0) return word.written;
    }
    return std::nullopt;
  }

  // Requires: all phrases were looked for.
  [[nodiscard]] std::optional<std::string_view> FindUnexplained() const {
    for (const Word& word : words_) {
      if (!word.is_explained && NeedsCounterpart(word)) return word.written;
    }
    return std::nullopt;
  }

 private:
  struct Word {
    std::string_view text;  // as the algorithm has it
    std::string_view written;
    bool is_in_action = false;
    bool is_explained = false;
  };

  void BeginDefinition(std::string_view name) {
    is_in_action_ = (is_in_action_ || definition_ == "Init") && name != "Terminating" && name != "Next";
    definition_ = name;
  }

  void Add(std::string_view written, bool is_generated) {
    std::string_view text = written == "==" ? "=" : written;
    // The translator makes names unique by appending `_` and a part of the process's name.
    for (std::string_view stem = text; !algorithm_.words.contains(text) && stem.rfind('_') != kNowhere;) {
      stem = stem.substr(0, stem.rfind('_'));
      if (algorithm_.words.contains(stem)) text = stem;
    }
    if (definition_ == "vars" && IsAlphanumeric(text)) variables_.insert(text);
    positions_[text].push_back(words_.size());
    words_.push_back({text, written, is_in_action_, is_generated});
  }

  [[nodiscard]] bool NeedsCounterpart(const Word& word) const {
    const std::string_view text = word.text;
    if (text.starts_with('"')) {
      const std::string_view content = text.substr(1, text.size() - 2);
      const std::string_view stem = content.substr(0, content.rfind('_'));
      return !IsGeneratedName(content) && !content.starts_with("Failure of assertion") && !Has(content) && !Has(stem);
    }
    if (!IsAlphanumeric(text)) return false;
    if (word.is_in_action && (text == "Assert" || text == "PrintT" || text == "IF")) return true;
    if (IsGeneratedName(text)) return false;
    if (!algorithm_.words.contains(text)) return true;
    const bool is_variable = variables_.contains(text) && !algorithm_.procedure_variables.contains(text);
    return word.is_in_action && (is_variable || (text[0] >= '0' && text[0] <= '9'));
  }

  const Algorithm& algorithm_;
  std::vector<Word> words_;
  std::vector<Word> assigned_;  // the variable of each assignment
  std::map<std::string_view, std::vector<std::size_t>> positions_;
  std::set<std::string_view> variables_;
  std::string_view definition_;  // that is being read
  bool is_in_action_ = false;
};

// A phrase must occur in the translation as often as in the algorithm, where it may be a part of other phrases too.
const Phrase* FindLackingPhrase(const Algorithm& algorithm, Translation& translation) {
  std::map<std::string_view, std::vector<std::span<const std::string_view>>> suffixes;  // by their first word
  std::map<std::vector<std::string_view>, std::size_t> found_counts;
  for (const Phrase& phrase : algorithm.phrases) {
    const auto [found, is_new] = found_counts.try_emplace(phrase.words);
    if (is_new) found->second = translation.Find(phrase.words);
    if (!phrase.is_required) continue;
    if (found->second == 0) return &phrase;
    for (std::span rest(phrase.words); !rest.empty(); rest = rest.subspan(1)) suffixes[rest.front()].push_back(rest);
  }
  for (const Phrase& phrase : algorithm.phrases) {
    if (!phrase.is_required) continue;
    std::size_t count = 0;
    for (const std::span<const std::string_view> rest : suffixes[phrase.words.front()]) {
      if (rest.size() >= phrase.words.size() && std::equal(phrase.words.begin(), phrase.words.end(), rest.begin()))
        ++count;
    }
    if (count > found_counts[phrase.words]) return &phrase;
  }
  return nullptr;
}

struct Difference {
  const char* place;  // in the module's text
  std::string description;
};

std::optional<Difference> Compare(const Algorithm& algorithm, std::string_view text, bool is_fair) {
  Translation translation(text, algorithm);
  if (const Phrase* lacking = FindLackingPhrase(algorithm, translation))
    return Difference{lacking->source.data(), "the translation lacks this"};
  for (const std::string_view variable : algorithm.local_variables) {
    if (!translation.Has(variable)) return Difference{variable.data(), "the translation lacks this variable"};
  }
  if (const auto word = translation.FindUnexplained()) return Difference{word->data(), "the algorithm lacks this"};
  if (const auto word = translation.FindSurplusAssignment())
    return Difference{word->data(), "the algorithm has fewer assignments to this variable"};
  if (is_fair && !translation.Has("WF_vars") && !translation.Has("SF_vars"))
    return Difference{text.data(), "the translation has no fairness"};
  return std::nullopt;
}

tla::Span LineAt(tla::FileId file, const tla::SourceMap& sources, const char* place) {
  const auto line = static_cast<std::uint32_t>(std::count(sources.text(file).data(), place, '\n') + 1);
  const std::string_view text = sources.Line(file, line);
  const auto is_first_byte = [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; };
  const auto end = static_cast<std::uint32_t>(std::count_if(text.begin(), text.end(), is_first_byte) + 1);
  return {file, line, static_cast<std::uint32_t>(std::min(text.find_first_not_of(" \t"), text.size()) + 1), line, end};
}

}  // namespace

void WarnIfStale(tla::FileId file, const tla::SourceMap& sources, tla::Diagnostics& diagnostics) {
  const std::string_view text = sources.text(file);
  const std::size_t marker = text.find("BEGIN TRANSLATION");
  if (marker == kNowhere) return;
  const std::size_t begin = text.find('\n', marker);
  const std::size_t end = text.find("END TRANSLATION", begin);
  const std::size_t start = std::min(text.find("--algorithm"), text.find("--fair"));
  if (end == kNowhere || start == kNowhere || text.find("algorithm", start) == kNowhere) return;
  const std::string_view line = text.substr(marker, begin - marker);
  const std::string_view translation = text.substr(begin + 1, text.rfind('\n', end) - begin);

  const std::optional<std::uint32_t> checksum = ChecksumAfter(line, {"(tla)", "(tla+)", "(TLA)", "(TLA+)"});
  if (checksum && *checksum != ChecksumOfLines(translation)) {
    diagnostics.Add(tla::DiagnosticKind::kStaleTranslation, LineAt(file, sources, line.data()),
                    {.found = "the TLA+ translation of the PlusCal algorithm has changed",
                     .expected = "its checksum differs",
                     .hint = "translate the algorithm again, or remove the checksums to keep the change"});
    return;
  }
  if (!ChecksumAfter(line, {"(pcal)", "(pluscal)", "(PCal)", "(PlusCal)"}) || translation.size() > kTranslationBytesMax)
    return;
  const std::size_t name = text.find("algorithm", start) + std::string_view("algorithm").size();
  const std::optional<Algorithm> algorithm = ReadAlgorithm(SplitWords(text.substr(name)));
  if (!algorithm) return;
  const bool is_fair = (text.substr(start).starts_with("--fair") || algorithm->words.contains("fair")) &&
                       text.find("PlusCal options") == kNowhere;
  if (const std::optional<Difference> difference = Compare(*algorithm, translation, is_fair)) {
    diagnostics.Add(tla::DiagnosticKind::kStaleTranslation, LineAt(file, sources, difference->place),
                    {.found = "the PlusCal algorithm has changed",
                     .expected = difference->description,
                     .hint = "only the translation is checked; run `java -cp tla2tools.jar pcal.trans FILE`"});
  }
}

}  // namespace kelpie::pluscal
