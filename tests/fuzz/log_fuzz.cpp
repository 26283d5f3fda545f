// Any bytes as the log of another program, in each of the ways that a check reads one.
#include <string>

#include "tests/fuzz/fuzz.h"
#include "trace/file/json_write.h"
#include "trace/order/merged_trace.h"
#include "trace/value/event_names.h"

namespace {

using namespace kelpie;
using namespace kelpie::trace;

using fuzz::kUnpackedBytesMax;

void ReadLog(const std::string& path, const order::MergeOptions& options, std::size_t size) {
  auto trace = order::MergedTrace::Open({path}, options);
  if (!trace.ok()) {
    (void)trace.error().Render();
    return;
  }
  std::uint64_t last_line = 0;
  int late_count = 0;
  file::LocatedEvent line;
  for (std::size_t count = 0;; ++count) {
    fuzz::Require(count <= 2 * (size + kUnpackedBytesMax), "reading ends");
    const kelpie::trace::Result<bool> more = trace->Next(line);
    if (!more.ok()) (void)more.error().Render();
    if (!more.ok() || !*more) break;
    if (!line.event.log) continue;
    // A container's line whose last piece never came is read at the end; each of the two streams may have one.
    late_count += line.line < last_line ? 1 : 0;
    fuzz::Require(!options.lanes.is_file_order || late_count <= 2, "lines come in the order of the file");
    fuzz::Require(line.offset <= 3 * (size + kUnpackedBytesMax), "a line begins within the file");
    last_line = line.line;
    std::string json;
    for (const Claim& claim : line.event.claims) file::AppendJson(Value::Record(claim.args.named), json);
    file::AppendJson(Value::Record(line.event.log->parts), json);
    fuzz::Require(ValidUtf8Prefix(json) == json.size(), "what was read is UTF-8");
  }
  (void)trace->Warnings();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const fuzz::MemoryFile memory;
  memory.Write({reinterpret_cast<const char*>(data), size});
  order::MergeOptions options;
  file::ReaderOptions& reader = options.lanes.reader;
  reader = {.depth_max = 50,
            .line_bytes_max = 1U << 16U,
            .frame_bytes_max = 1U << 16U,
            .buffer_bytes = 64,
            .unpacked_bytes_max = kUnpackedBytesMax,
            .skip_text = true};
  ReadLog(memory.path(), options, size);
  reader.skip_text = false;
  reader.is_foreign = true;
  ReadLog(memory.path(), options, size);
  reader.reads_field = [](const std::string& field) { return field != "text"; };
  reader.is_verbatim = reader.salvage = options.lanes.is_file_order = true;
  ReadLog(memory.path(), options, size);
  return 0;
}
