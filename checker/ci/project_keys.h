// The keys of the tables in `kelpie.toml`, and their types. Private to this library.
#pragma once

#include <cstdint>
#include <string_view>

namespace kelpie::ci {

enum class KeyType : std::uint8_t { kFlag, kNumber, kDecimal, kText, kTexts, kTextOrFlag, kPath, kPaths, kOutput };

struct ProjectKey {
  std::string_view name;
  KeyType type;
};

// --allow-exec and --allow-write are missing on purpose: a file in a checkout must not grant them to itself.
inline constexpr ProjectKey kCheckKeys[] = {
    {"spec", KeyType::kPaths},
    {"config", KeyType::kPath},
    {"constant", KeyType::kTexts},
    {"map", KeyType::kPaths},
    {"library", KeyType::kPaths},
    {"explored", KeyType::kPaths},
    {"hidden", KeyType::kTexts},
    {"start", KeyType::kTextOrFlag},
    {"order", KeyType::kText},
    {"guards", KeyType::kText},
    {"strict", KeyType::kFlag},
    {"accept-doubt", KeyType::kTexts},
    {"accept", KeyType::kPath},
    {"keep-going", KeyType::kFlag},
    {"write-failures", KeyType::kOutput},
    {"max-entities", KeyType::kNumber},
    {"require-coverage", KeyType::kFlag},
    {"require-end", KeyType::kFlag},
    {"assume-end", KeyType::kFlag},
    {"expect-violation", KeyType::kTextOrFlag},
    {"all-specs", KeyType::kFlag},
    {"salvage", KeyType::kFlag},
    {"skip-text", KeyType::kFlag},
    {"assume-order", KeyType::kFlag},
    {"depth-first", KeyType::kFlag},
    {"coverage", KeyType::kFlag},
    {"sensitivity", KeyType::kFlag},
    {"show-ignored", KeyType::kFlag},
    {"no-caches", KeyType::kFlag},
    {"jobs", KeyType::kNumber},
    {"seconds", KeyType::kNumber},
    {"list-hidden", KeyType::kNumber},
    {"repairs", KeyType::kNumber},
    {"unpacked-bytes-max", KeyType::kNumber},
    {"max-back", KeyType::kNumber},
    {"max-backtrack", KeyType::kNumber},
    {"max-cuts", KeyType::kNumber},
    {"max-depth", KeyType::kNumber},
    {"max-exec", KeyType::kNumber},
    {"max-explain", KeyType::kNumber},
    {"max-forks", KeyType::kNumber},
    {"max-frontier", KeyType::kNumber},
    {"max-hidden", KeyType::kNumber},
    {"max-lost", KeyType::kNumber},
    {"max-open", KeyType::kNumber},
    {"max-queries", KeyType::kNumber},
    {"max-set", KeyType::kNumber},
    {"max-terms", KeyType::kNumber},
    {"max-text", KeyType::kNumber},
    {"max-unknown-sequence", KeyType::kNumber},
    {"max-witnesses", KeyType::kNumber},
    {"solver-resources", KeyType::kNumber},
    {"solver-timeout", KeyType::kNumber},
};

// Those that `check` has too, with the same meaning, so that [defaults] may give them.
inline constexpr ProjectKey kSharedDriveKeys[] = {
    {"spec", KeyType::kPaths},         {"config", KeyType::kPath},       {"map", KeyType::kPaths},
    {"library", KeyType::kPaths},      {"explored", KeyType::kPaths},    {"hidden", KeyType::kTexts},
    {"strict", KeyType::kFlag},        {"coverage", KeyType::kFlag},     {"no-caches", KeyType::kFlag},
    {"repairs", KeyType::kNumber},     {"max-depth", KeyType::kNumber},  {"max-frontier", KeyType::kNumber},
    {"max-hidden", KeyType::kNumber},  {"max-set", KeyType::kNumber},    {"constant", KeyType::kTexts},
    {"accept-doubt", KeyType::kTexts}, {"show-ignored", KeyType::kFlag},
};

inline constexpr ProjectKey kDriveKeys[] = {
    {"runs", KeyType::kNumber},     {"depth", KeyType::kNumber},      {"seconds", KeyType::kNumber},
    {"seed", KeyType::kNumber},     {"jobs", KeyType::kNumber},       {"timeout", KeyType::kNumber},
    {"strategy", KeyType::kText},   {"goal", KeyType::kText},         {"covered", KeyType::kPaths},
    {"out", KeyType::kOutput},      {"max-states", KeyType::kNumber}, {"max-shrink", KeyType::kNumber},
    {"max-line", KeyType::kNumber}, {"max-log", KeyType::kNumber},    {"keep-going", KeyType::kFlag},
};

// [defaults] may give these too.
inline constexpr ProjectKey kSharedDiffKeys[] = {
    {"spec", KeyType::kPaths},         {"config", KeyType::kPath},       {"map", KeyType::kPaths},
    {"library", KeyType::kPaths},      {"hidden", KeyType::kTexts},      {"order", KeyType::kText},
    {"skip-text", KeyType::kFlag},     {"strict", KeyType::kFlag},       {"constant", KeyType::kTexts},
    {"accept-doubt", KeyType::kTexts}, {"show-ignored", KeyType::kFlag},
};

inline constexpr ProjectKey kDiffKeys[] = {
    {"baseline", KeyType::kPath},      {"accept", KeyType::kPath},       {"id", KeyType::kTexts},
    {"ignore", KeyType::kTexts},       {"latency", KeyType::kTexts},     {"false-alarm-rate", KeyType::kDecimal},
    {"min-change", KeyType::kDecimal}, {"same-machine", KeyType::kFlag}, {"fail-faster", KeyType::kFlag},
    {"no-guards", KeyType::kFlag},     {"top", KeyType::kNumber},        {"jobs", KeyType::kNumber},
};

inline constexpr ProjectKey kReportKeys[] = {
    {"sarif", KeyType::kOutput},     {"markdown", KeyType::kOutput}, {"lcov", KeyType::kOutput},
    {"junit", KeyType::kOutput},     {"html", KeyType::kOutput},     {"html-title", KeyType::kText},
    {"save-json", KeyType::kOutput},
};

}  // namespace kelpie::ci
