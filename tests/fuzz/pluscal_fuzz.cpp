// Any text as a PlusCal algorithm.
#include "tests/fuzz/fuzz.h"
#include "tla/pluscal/module.h"
#include "tla/syntax/parse.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace kelpie;
  tla::SourceMap sources;
  const std::string algorithm(reinterpret_cast<const char*>(data), size);
  const tla::FileId file = sources.Add("M.tla", "---- MODULE M ----\n(* " + algorithm + " *)\n====\n");
  tla::Diagnostics of_writing;
  const std::optional<std::string> written = pluscal::WithTranslation(file, sources, {}, of_writing);
  fuzz::Require(written.has_value() == !of_writing.has_errors(), "a translation exactly when there is no error");
  (void)tla::Render(sources, of_writing.list());

  const tla::FileId read = written ? sources.Add("M.tla", *written) : file;
  tla::Diagnostics of_reading;
  const std::optional<ast::Module> module = syntax::ParseModule(read, sources, {}, of_reading);
  if (!module) return 0;
  const pluscal::Reading reading = pluscal::ReadAlgorithm(read, *module, sources, of_reading);
  fuzz::Require((reading == pluscal::Reading::kFailed) == of_reading.has_errors(), "a failure has an error");
  fuzz::Require(!written || of_reading.list().empty(), "a written translation is not stale");
  if (reading == pluscal::Reading::kInserted) (void)syntax::ParseModule(read, sources, {}, of_reading);
  (void)tla::Render(sources, of_reading.list());
  return 0;
}
