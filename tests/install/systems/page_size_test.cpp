// The recorder on machines with larger pages. The linker puts this file's mmap and sysconf in front of the system's:
// they report such a page, and refuse the offsets and addresses that its kernel would.
#include <gtest/gtest.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <filesystem>
#include <string>

#include "tests/support/places.h"
#include "tests/traces/record_support.h"
#include "trace/record/recover.h"

namespace {
std::size_t page_bytes = 4096;
}  // namespace

// The linker defines the names in the labels.
extern "C" {
void* RealMmap(void* address, std::size_t bytes, int protection, int flags, int descriptor,
               off_t offset) asm("__real_mmap");
void* WrapMmap(void* address, std::size_t bytes, int protection, int flags, int descriptor,
               off_t offset) asm("__wrap_mmap");
long RealSysconf(int name) asm("__real_sysconf");
long WrapSysconf(int name) asm("__wrap_sysconf");

long WrapSysconf(int name) { return name == _SC_PAGESIZE ? static_cast<long>(page_bytes) : RealSysconf(name); }

void* WrapMmap(void* address, std::size_t bytes, int protection, int flags, int descriptor, off_t offset) {
  if (offset % page_bytes != 0 || reinterpret_cast<std::uintptr_t>(address) % page_bytes != 0) {
    errno = EINVAL;
    return MAP_FAILED;
  }
  if (address == nullptr) {
    void* space = RealMmap(nullptr, bytes + page_bytes, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (space == MAP_FAILED) return space;
    address = static_cast<char*>(space) + (page_bytes - reinterpret_cast<std::uintptr_t>(space) % page_bytes);
  }
  return RealMmap(address, bytes, protection, flags | MAP_FIXED, descriptor, offset);
}
}

namespace kelpie::trace::record::test::page_size_test {
namespace {

namespace fs = std::filesystem;
using trace::test::TempDir;

class PageSize : public testing::TestWithParam<std::size_t> {
 protected:
  void SetUp() override {
    if (RealSysconf(_SC_PAGESIZE) != 4096) GTEST_SKIP() << "this machine cannot imitate pages of 4 KiB";
    page_bytes = GetParam();
  }
};

LiveOptions WithRingOf(std::uint64_t bytes, const std::string& directory) {
  LiveOptions options = SmallOptions(directory);
  options.ring_bytes = bytes;
  return options;
}

// Kills a recorder whose undrained records cross the end of its ring. Returns the number of its events.
std::int64_t LeaveWrappedRing(const LiveOptions& options) {
  const Shared count;
  InChild([&]() -> int {
    Rig rig(options);
    const RingHeader* ring = nullptr;
    {
      Emission first = rig.emitter.Step(rig.stream, rig.action);
      ring = &EmissionProbe::RingOf(first);
    }
    while (ring->head < ring->capacity + 1024 && rig.Emit(count[0] + 1) != 0) {
      ++count[0];
      if (ring->head < ring->capacity - 1024 && !rig.recorder.Flush().ok()) return 1;
    }
    count[1] = ring->tail < ring->capacity && ring->head > ring->capacity ? 1 : 0;
    KillMyself();
  });
  EXPECT_EQ(count[1], 1);
  return count[0];
}

TEST_P(PageSize, RingsOfEverySizeWrapAround) {
  for (const std::uint64_t ring_bytes : {4096U, 1U << 14U, 1U << 17U}) {
    const TempDir dir;
    Rig rig(WithRingOf(ring_bytes, dir.path()));
    constexpr std::int64_t kEventCount = 2000;
    for (std::int64_t number = 1; number <= kEventCount; ++number) {
      ASSERT_NE(rig.Emit(number), 0U);
      ASSERT_TRUE(number % 7 != 0 || rig.recorder.Flush().ok());
    }
    ASSERT_TRUE(rig.recorder.Close().ok());
    ExpectNumbered(dir.path(), kEventCount);
  }
}

TEST_P(PageSize, RingsOfEveryMachineAreRecovered) {
  for (const std::size_t writer_page_bytes : {4096U, 1U << 14U, 1U << 16U}) {
    for (const std::uint64_t ring_bytes : {4096U, 1U << 17U}) {
      const TempDir dir;
      page_bytes = writer_page_bytes;
      const std::int64_t count = LeaveWrappedRing(WithRingOf(ring_bytes, dir.path()));
      page_bytes = GetParam();
      ExpectRecovers(dir.path(), count, "written with pages of " + std::to_string(writer_page_bytes));
    }
  }
}

TEST_P(PageSize, ARingOfTheFirstReleaseIsRecovered) {
  const TempDir dir;
  CopyRun(std::string(kSourceDir) + "/tests/logs/testdata/release/killed-recorder", dir.File("run"));
  for (const std::string name : {"run/rings/control", "run/rings/definitions"})
    fs::rename(dir.File(name + ".bin"), dir.File(name));
  const Result<Recovery> recovery = Recover(dir.File("run"));
  ASSERT_TRUE(recovery.ok()) << recovery.error().Render();
  const trace::test::ReadResult trace = trace::test::ReadAll(dir.File("run/n1.1.ktrace"));
  ASSERT_EQ(trace.events.size(), 2U);
  EXPECT_EQ(trace.events[1].event.claims.at(0).args.named.at(0).second, Value::String("bob"));
}

TEST_P(PageSize, ARingThatLostItsEndIsRefused) {
  const TempDir dir;
  LeaveWrappedRing(WithRingOf(1U << 17U, dir.path()));
  const std::string ring = dir.File("rings/0001.ring");
  fs::resize_file(ring, fs::file_size(ring) - 12288);  // the padding for pages of 16 KiB
  const Result<Recovery> recovery = Recover(dir.path());
  ASSERT_FALSE(recovery.ok());
  EXPECT_EQ(recovery.error().kind, ErrorKind::kBadFrame);
}

INSTANTIATE_TEST_SUITE_P(Bytes, PageSize, testing::Values(4096, 16384, 65536), testing::PrintToStringParamName());

}  // namespace
}  // namespace kelpie::trace::record::test::page_size_test
