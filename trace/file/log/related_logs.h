// Files that may belong to a log in another way than their names suggest: copies of its lines, and its older parts.
//
//   for (const CopiedLog& copy : FindCopiedLogs(logs, is_step)) options.left_out.push_back(copy.path);
#pragma once

#include <string>
#include <vector>

#include "trace/file/log/log_folder.h"
#include "trace/value/audit_cap.h"

namespace kelpie::trace::file {

// A log all of whose steps are also steps of another one, in the same order, as those of an error.log often are.
struct CopiedLog {
  std::string path;
  std::string original;
};

inline constexpr AuditCap kComparedLogsCap{500, "logs in one folder",
                                           "no log was compared with the others to find copies"};

// Compares the text of lines, unless kComparedLogsCap is reached. Of two logs with the same steps, the later
// one is the copy. `is_step` is asked about more than a log's first step only if another log has that line too.
[[nodiscard]] std::vector<CopiedLog> FindCopiedLogs(const std::vector<Log>& logs, const IsStep& is_step);

// The rotated parts that lie beside the file at `path`, oldest first. Empty unless that file is the newest part.
[[nodiscard]] std::vector<std::string> FindOlderParts(const std::string& path);
// The later parts of a log whose names have a date that is more than a day after that of the part before.
[[nodiscard]] std::vector<std::string> FindPartsAfterMissingDays(const Log& log);
// Whether the names of two files differ only in a number, a date or a word such as `old`.
[[nodiscard]] bool AreNamedAlike(const std::string& path, const std::string& other);
// Whether the file may be read as a log although it is not named like one.
[[nodiscard]] bool MayBeLog(const std::string& path);
// The name that all parts of its log share, such as app.log for logs/app.log.2.gz.
[[nodiscard]] std::string LogNameOf(const std::string& path);
[[nodiscard]] bool HasCompressedName(const std::string& path);

}  // namespace kelpie::trace::file
