#include "checker/ci/project_results.h"

#include <isa-l/crc.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <set>
#include <system_error>

#include "checker/ci/source_root.h"
#include "tla/source/text.h"
#include "trace/value/digest.h"
#include "trace/value/text.h"

namespace kelpie::ci {

namespace {

namespace fs = std::filesystem;

// That of zlib. The verb `bench` is written in Python, which computes it quickly.
class Crc32 {
 public:
  void Add(std::string_view text) {
    bits_ = crc32_gzip_refl(bits_, reinterpret_cast<const unsigned char*>(text.data()), text.size());
  }
  [[nodiscard]] std::string Text() const { return trace::HexText(bits_, 8); }

 private:
  std::uint32_t bits_ = 0;
};

template <typename Digest>
void AddContent(const fs::path& file, Digest& digest) {
  std::ifstream stream(file, std::ios::binary);
  std::array<char, 1U << 16U> buffer{};
  while (stream.read(buffer.data(), buffer.size()) || stream.gcount() > 0)
    digest.Add({buffer.data(), static_cast<std::size_t>(stream.gcount())});
}

std::string DigestOfPath(const fs::path& path) {
  std::error_code error;
  trace::Digest digest;
  if (fs::is_regular_file(path, error)) {
    AddContent(path, digest);
    return digest.Text();
  }
  if (!fs::is_directory(path, error)) return "";
  std::set<fs::path> files;
  for (fs::recursive_directory_iterator entry(path, error); !error && entry != fs::end(entry); entry.increment(error)) {
    if (std::error_code ignored; entry->is_regular_file(ignored)) files.insert(entry->path());
  }
  for (const fs::path& file : files) {
    digest.Add(file.lexically_relative(path).string() + '\0');
    AddContent(file, digest);
  }
  return digest.Text();
}

StaleResult Stale(const ResultOrigin& origin, const std::string& reason) {
  const std::string what = origin.verb == "bench" ? "benchmarks" : origin.verb + " " + tla::Quoted(origin.name);
  return {origin, "the result of the " + what + " is of other inputs: " + reason};
}

class ResultVerifier {
 public:
  ResultVerifier(const Project& project, const std::vector<ResultOrigin>& origins, bool is_partial)
      : project_(project), origins_(origins), is_partial_(is_partial), digests_(project.file) {}

  [[nodiscard]] Expected<Freshness> Run() {
    Expected<void> status;
    const auto verify_all = [&](const std::string& verb, const auto& entries) {
      for (const ProjectCheck& entry : entries) status = status.and_then([&] { return VerifyEntry(verb, entry); });
    };
    verify_all("check", project_.checks);
    verify_all("diff", project_.diffs);
    if (HasResult("drive")) verify_all("drive", project_.drives);
    if (!status) return tl::make_unexpected(status.error());
    if (project_.bench_line > 0 && !is_partial_ && !HasResult("bench"))
      return Missing(project_.bench_line, "the benchmarks have no result", "bench");
    for (const ResultOrigin& origin : origins_) {
      if (origin.inputs && origin.verb != "bench" && !verified_.contains(&origin))
        AddStale(origin, project_.file + " has no " + origin.verb + " of that name");
    }
    Freshness freshness{stale_, absent_.size(), absent_};
    std::erase_if(freshness.absent_sources,
                  [](const std::string& name) { return !name.ends_with(".tla") && !name.ends_with(".cfg"); });
    return freshness;
  }

 private:
  [[nodiscard]] bool HasResult(const std::string& verb) const {
    return std::ranges::find(origins_, verb, &ResultOrigin::verb) != origins_.end();
  }

  [[nodiscard]] tl::unexpected<std::string> Missing(std::uint64_t line, const std::string& message,
                                                    const std::string& verb) const {
    return InputError(FileAndLine(project_.file, line), message,
                      "add the JSON result of `kelpie " + verb + "`, or report a part of the project with --partial");
  }

  void AddStale(const ResultOrigin& origin, const std::string& reason) {
    if (reported_.insert(&origin).second) stale_.push_back(Stale(origin, reason));
  }

  // X.trace.cfg takes precedence over X.cfg.
  [[nodiscard]] bool HasTraceModel(const std::string& name) {
    return name.ends_with(".cfg") && !digests_.DigestOf(fs::path(name).replace_extension(".trace.cfg")).empty();
  }

  // The job that wrote the result may have generated the input, so its absence alone proves nothing.
  void VerifyAbsentInput(const ResultOrigin& origin, const ProjectCheck& entry, const std::string& name) {
    absent_.insert(name);
    const auto library = std::ranges::find(entry.settings, "--library", &Setting::option);
    if (!name.ends_with(".tla") || library == entry.settings.end()) return;
    for (const std::string& folder : library->paths) {
      std::string moved = digests_.NameOf(folder / fs::path(name).filename());
      const std::string& digest = digests_.DigestOf(moved);
      if (digest.empty()) continue;
      if (digest != origin.inputs->files.at(name)) AddStale(origin, moved.append(" has replaced ").append(name));
      return;
    }
  }

  [[nodiscard]] Expected<void> VerifyEntry(const std::string& verb, const ProjectCheck& entry) {
    const ResultOrigin* last = nullptr;
    std::set<std::string> names;
    for (const ResultOrigin& origin : origins_) {
      if (origin.verb != verb || origin.name != entry.name) continue;
      if (last == nullptr || origin.inputs) last = &origin;
      if (!origin.inputs) continue;
      verified_.insert(&origin);
      if (origin.inputs->entry != entry.digest) AddStale(origin, "its keys in " + project_.file + " have changed");
      for (const auto& [name, digest] : origin.inputs->files) {
        names.insert(name);
        const std::string& present = digests_.DigestOf(name);
        if (present.empty()) VerifyAbsentInput(origin, entry, name);
        if (!present.empty() && present != digest) AddStale(origin, name + " has changed");
      }
      for (const std::string& name : origin.inputs->absent) {
        if (!digests_.DigestOf(name).empty() && !HasTraceModel(name))
          AddStale(origin, name + " is new, and would be read now");
      }
    }
    if (last == nullptr && !is_partial_)
      return Missing(entry.line, "the " + verb + " " + tla::Quoted(entry.name) + " has no result", verb);
    if (last == nullptr || !last->inputs) return {};
    // The job that writes the report need not have the traces.
    for (const std::string& trace : ExpandTraces(project_, entry).value_or(std::vector<std::string>())) {
      const std::string name = digests_.NameOf(trace);
      if (!names.contains(name) && !digests_.DigestOf(name).empty()) AddStale(*last, "it lacks " + name);
    }
    return {};
  }

  const Project& project_;
  const std::vector<ResultOrigin>& origins_;
  bool is_partial_;
  InputDigests digests_;
  std::set<const ResultOrigin*> verified_;
  std::set<const ResultOrigin*> reported_;
  std::vector<StaleResult> stale_;
  std::set<std::string> absent_;
};

}  // namespace

InputDigests::InputDigests(const std::string& project_file) {
  std::error_code ignored;
  folder_ = fs::absolute(project_file, ignored).lexically_normal().parent_path();
}

std::string InputDigests::NameOf(const std::string& path) const {
  std::error_code ignored;
  return fs::absolute(path, ignored).lexically_normal().lexically_relative(folder_);
}

const std::string& InputDigests::DigestOf(const std::string& name) {
  const auto [known, is_new] = digests_.try_emplace(name);
  if (is_new) known->second = DigestOfPath(fs::path(folder_) / name);
  return known->second;
}

report::ProjectInputs InputDigests::Describe(const std::string& entry_digest, const std::vector<std::string>& paths) {
  report::ProjectInputs inputs{.entry = entry_digest};
  for (const std::string& path : paths) {
    const std::string name = path.empty() ? "" : NameOf(path);
    if (!name.empty() && !DigestOf(name).empty()) inputs.files[name] = DigestOf(name);
  }
  return inputs;
}

void InputDigests::AddSources(const tla::SourceMap& sources, report::ProjectInputs& inputs) {
  std::vector<std::string> paths(sources.searched_paths().begin(), sources.searched_paths().end());
  for (std::uint32_t i = 0; i < sources.file_count(); ++i) paths.push_back(sources.name({i}));
  std::set<fs::path> used_folders;
  for (const auto& [name, digest] : Describe("", paths).files) {
    inputs.files[name] = digest;
    used_folders.insert(fs::path(name).parent_path());
  }
  for (const std::string& path : sources.searched_paths()) {
    const std::string name = NameOf(path);
    // Other folders, such as that of the shipped specifications, differ from machine to machine.
    const bool is_of_project = !name.starts_with("../") || used_folders.contains(fs::path(name).parent_path());
    if (is_of_project && DigestOf(name).empty()) inputs.absent.insert(name);
  }
}

Expected<Freshness> VerifyResults(const Project& project, const std::vector<ResultOrigin>& origins, bool is_partial) {
  return ResultVerifier(project, origins, is_partial).Run();
}

void VerifyBenchResults(const std::string& project_file, const std::vector<ResultOrigin>& origins,
                        Freshness& freshness) {
  const fs::path folder = fs::path(".") / fs::path(project_file).parent_path();
  const fs::path root = FindRepositoryRoot(folder).value_or(folder);
  for (const ResultOrigin& origin : origins) {
    if (origin.verb != "bench" || !origin.inputs) continue;
    std::error_code ignored;
    // Without the file that lists the hot paths, this is another project, whose files may have the same names.
    const bool is_checkout = fs::exists(root / origin.inputs->entry, ignored);
    for (const auto& [name, digest] : origin.inputs->files) {
      if (!is_checkout || !fs::is_regular_file(root / name, ignored)) {
        ++freshness.absent_count;
        continue;
      }
      Crc32 present;
      AddContent(root / name, present);
      if (present.Text() == digest) continue;
      freshness.stale.push_back(Stale(origin, trace::PrintableLine(name) + " has changed"));
      break;
    }
  }
}

}  // namespace kelpie::ci
