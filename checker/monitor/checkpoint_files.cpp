#include "checker/monitor/checkpoint_files.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <set>
#include <utility>
#include <vector>

#include "trace/io/output_file.h"
#include "trace/value/digest.h"

namespace kelpie::monitor {

namespace {

constexpr std::string_view kFormatPrefix = R"({"format":"kelpie.states/)";
constexpr std::string_view kFormatLine = "{\"format\":\"kelpie.states/1\"}\n";
constexpr std::size_t kChecksumSize = 16;

// Another checkout may have other line ends.
void AddText(std::string_view text, trace::Digest& digest) {
  for (std::size_t end = 0; (end = text.find('\r')) != std::string_view::npos; text.remove_prefix(end + 1))
    digest.Add(text.substr(0, end));
  digest.Add(text);
}

// The words with which a specification can name an environment variable: IOEnv.NAME and IOEnv["NAME"].
std::set<std::string> StringsOf(const program::Program& program) {
  std::set<std::string> strings(program.model->words.begin(), program.model->words.end());
  for (const resolve::Expr& e : program.spec->exprs) {
    strings.insert(e.text);
    strings.insert(e.fields.begin(), e.fields.end());
  }
  return strings;
}

}  // namespace

// Keeps a digest of each file and environment variable that the specification has read.
class CheckpointFiles::RecordingOutside final : public eval::Outside {
 public:
  struct Inputs {
    std::map<std::string, std::string> files;  // digests by path
    std::string environment;                   // empty: it was not read
  };

  RecordingOutside(std::shared_ptr<eval::Outside> inner, std::set<std::string> names)
      : inner_(std::move(inner)), names_(std::move(names)) {}

  eval::Variables Environment() override {
    eval::Variables variables = inner_->Environment();
    trace::Digest digest;
    for (const auto& [name, value] : std::map<std::string, std::string>(variables.begin(), variables.end())) {
      if (names_.contains(name)) digest.Add(trace::DigestOf(name) + trace::DigestOf(value));
    }
    const std::lock_guard lock(mutex_);
    inputs_.environment = digest.Text();
    return variables;
  }
  std::int64_t Seconds() override { return inner_->Seconds(); }
  void NoteMissingKey(const tla::Span& update, std::size_t step) override { inner_->NoteMissingKey(update, step); }
  std::optional<std::string> Read(const std::string& path, eval::Refusal& refusal) override {
    std::optional<std::string> text = inner_->Read(path, refusal);
    const std::lock_guard lock(mutex_);
    if (!outputs_.contains(path)) inputs_.files.try_emplace(path, text ? trace::DigestOf(*text) : "");
    return text;
  }
  void Write(const std::string& path, const std::string& text, bool is_appended, eval::Refusal& refusal) override {
    inner_->Write(path, text, is_appended, refusal);
    const std::lock_guard lock(mutex_);
    outputs_.insert(path);
    inputs_.files.erase(path);
  }
  eval::ProgramResult Run(const std::vector<std::string>& command, const eval::Variables& added,
                          eval::Refusal& refusal) override {
    return inner_->Run(command, added, refusal);
  }

  [[nodiscard]] Inputs inputs() const {
    const std::lock_guard lock(mutex_);
    return inputs_;
  }

 private:
  std::shared_ptr<eval::Outside> inner_;
  std::set<std::string> names_;
  mutable std::mutex mutex_;
  Inputs inputs_;
  std::set<std::string> outputs_;
};

CheckpointFiles::CheckpointFiles(std::string written, std::string resumed, const program::Program& program,
                                 const tla::SourceMap& sources, std::string options,
                                 std::shared_ptr<eval::Outside> outside)
    : written_(std::move(written)),
      resumed_(std::move(resumed)),
      spec_name_(program.spec->name),
      options_(std::move(options)),
      outside_(std::make_shared<RecordingOutside>(std::move(outside), StringsOf(program))) {
  trace::Digest modules;
  trace::Digest model;
  for (std::uint32_t i = 0; i < sources.file_count(); ++i) {
    const bool is_model = i > 0 && sources.name({i}) == program.model->file;
    AddText(sources.text({i}), is_model ? model : modules);
  }
  modules_digest_ = modules.Text();
  model_digest_ = model.Text();
  if (!resumed_.empty()) Read();
}

void CheckpointFiles::Reject(const std::string& reason) { error_ = "cannot resume from " + resumed_ + ": " + reason; }

std::shared_ptr<eval::Outside> CheckpointFiles::outside() const { return outside_; }

void CheckpointFiles::FreeResumed() {
  resumed_search_ = {};
  std::string().swap(resumed_bytes_);
}

void CheckpointFiles::Read() {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(resumed_, error);
  if (error) return Reject(error.message());
  std::ifstream file(resumed_, std::ios::binary);
  std::string line(kFormatLine.size(), '\0');
  if (!file) return Reject("it cannot be read");
  file.read(line.data(), static_cast<std::streamsize>(line.size()));
  if (!line.starts_with(kFormatPrefix)) return Reject("it is not a checkpoint of kelpie explore or kelpie tlc");
  if (!line.starts_with(kFormatLine.substr(0, kFormatLine.size() - 1)))
    return Reject("its format is not kelpie.states/1; use the version of Kelpie that wrote it");
  resumed_bytes_.resize(size);
  file.seekg(0).read(resumed_bytes_.data(), static_cast<std::streamsize>(size));
  const std::string_view bytes = resumed_bytes_;
  if (!file || size <= kFormatLine.size() + kChecksumSize ||
      !bytes.ends_with(trace::DigestOf(bytes.substr(0, size - kChecksumSize)))) {
    return Reject("it is cut off or damaged");
  }
  try {
    explore::ValueReader in(bytes.substr(kFormatLine.size(), size - kFormatLine.size() - kChecksumSize));
    CompareOrigin(in);
    resumed_search_ = in.rest();
  } catch (const explore::BadCheckpoint& bad) {
    Reject(bad.reason);
  }
}

void CheckpointFiles::CompareOrigin(explore::ValueReader& in) {
  const auto require = [](bool holds, const std::string& reason) {
    if (!holds) throw explore::BadCheckpoint{reason + "; restore that, or start anew without the checkpoint"};
  };
  const std::string name = in.Text();
  require(name == spec_name_, "it belongs to the specification " + name);
  require(in.Text() == modules_digest_, "a module of the specification has changed");
  require(in.Text() == model_digest_, "it belongs to another model, or the model file has changed");
  const std::string options = in.Text();
  require(options == options_, "it was written with `" + options + "`, and this run has `" + options_ + "`");
  const std::string environment = in.Text();
  if (!environment.empty()) (void)outside_->Environment();
  require(environment == outside_->inputs().environment,
          "an environment variable that the specification reads differs");
  for (std::size_t count = in.Count(); count > 0; --count) {
    const std::string path = in.Text();
    eval::Refusal refusal;
    const std::optional<std::string> text = outside_->Read(path, refusal);
    require(in.Text() == (text ? trace::DigestOf(*text) : ""), path + ", which the specification reads, has changed");
  }
  require(!in.rest().empty(), "it holds no search");
}

std::string CheckpointFiles::Write(const std::function<void(explore::ValueWriter&)>& save) const {
  // A caller may name a folder that is needed only if the run lasts long enough.
  std::error_code ignored;
  std::filesystem::create_directories(std::filesystem::path(written_).parent_path(), ignored);
  trace::io::OutputFile file(written_);
  trace::Digest checksum;
  const auto require = [](const trace::Status& status) {
    if (!status.ok()) throw explore::BadCheckpoint{status.error().message};
  };
  const auto append = [&](std::string_view bytes) {
    checksum.Add(bytes);
    require(file.Append(bytes));
  };
  try {
    append(kFormatLine);
    explore::ValueWriter out(append);
    const RecordingOutside::Inputs inputs = outside_->inputs();
    for (const std::string& text : {spec_name_, modules_digest_, model_digest_, options_, inputs.environment})
      out.Text(text);
    out.Number(inputs.files.size());
    for (const auto& [path, digest] : inputs.files) {
      out.Text(path);
      out.Text(digest);
    }
    save(out);
    out.Flush();
    require(file.Append(checksum.Text()));
    require(file.Commit());
  } catch (const explore::BadCheckpoint& bad) {
    return "no checkpoint was written to " + written_ + ": " + bad.reason;
  }
  return "";
}

}  // namespace kelpie::monitor
