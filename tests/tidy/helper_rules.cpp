// Helpers of a file have names of their own in their room: its files may be compiled together
// (cmake/build_time.cmake), and what two of them need stands in one place.
#include <map>
#include <optional>
#include <regex>

#include "tests/tidy/rules.h"

namespace kelpie::tidy {

namespace {

// What a line at the left margin declares: a type, another name for one, a function or a constant.
std::optional<std::string> DeclaredIn(const std::string& line) {
  static const std::regex type(R"(^(struct|class|enum class|enum) (alignas\(\d+\) )?(\w+))");
  static const std::regex alias(R"(^using (\w+) =)");
  static const std::regex other(R"(([A-Za-z_]\w*)\s*(\(|\[\]|=|\{))");
  if (line.empty() || std::string(" }/#):").find(line.front()) != std::string::npos) return std::nullopt;
  std::smatch match;
  if (std::regex_search(line, match, type)) return match[3];
  if (std::regex_search(line, match, alias)) return match[1];
  if (line.starts_with("using") || line.starts_with("template") || line.starts_with("friend")) return std::nullopt;
  return std::regex_search(line, match, other) ? std::optional<std::string>(match[1]) : std::nullopt;
}

std::string Stem(const SourceFile& file) { return file.path.substr(0, file.path.size() - file.Extension().size()); }

}  // namespace

Findings CheckHelpers(const SourceTree& tree) {
  Findings findings;
  std::map<std::pair<std::string, std::string>, const SourceFile*> places;  // by room and name
  const auto visit = [&](bool headers) {
    for (const SourceFile& file : tree.files()) {
      const std::string room = RoomOf(file.path);
      if (room.empty() || file.Extension() != (headers ? ".h" : ".cpp")) continue;
      bool is_inside = headers;
      for (std::size_t i = 0; i < file.lines.size(); ++i) {
        const std::string& line = file.lines[i];
        if (!headers && line == "namespace {") is_inside = true;
        if (!headers && line == "}  // namespace") is_inside = false;
        const std::optional<std::string> name = is_inside ? DeclaredIn(line) : std::nullopt;
        if (!name || *name == "namespace") continue;
        const SourceFile* other = places.emplace(std::pair(room, *name), &file).first->second;
        if (headers || Stem(*other) == Stem(file)) continue;
        findings.push_back({file.path, i + 1, "`" + *name + "` is declared in " + other->path + ", too"});
      }
    }
  };
  visit(true);
  visit(false);
  return findings;
}

}  // namespace kelpie::tidy
