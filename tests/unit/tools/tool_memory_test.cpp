// The commands for journals and backups need much less memory than their files have bytes.
#include <gtest/gtest.h>
#include <sys/resource.h>

#include "journal/format.hpp"
#include "tools/journal/new_journal.hpp"
#include "tools/journal/synod_journal.hpp"
#include "unit/journal/posix_support.hpp"
#include "unit/tools/recovery_sources.hpp"

namespace synod::testing {
namespace {

constexpr std::uint64_t kMebibyte = 1u << 20;
constexpr std::uint64_t kFileMebibytes = 128;
constexpr std::uint64_t kMemoryBytesMax = 100'000'000;
constexpr RoundNum kSnapshotRound(5);

class BatchCounter final : public tools::Output {
 public:
  void write(Stream /*stream*/, std::string_view text) override {
    if (text.starts_with("batch=")) ++batches;
  }
  void set(tools::Fields /*fields*/) override {}
  void add(const char* /*list*/, tools::Fields /*fields*/) override {}

  std::uint64_t batches = 0;
};

std::uint64_t peak_memory_bytes() {
  rusage usage = {};
  EXPECT_EQ(::getrusage(RUSAGE_SELF, &usage), 0);
  return static_cast<std::uint64_t>(usage.ru_maxrss) * 1024;
}

// The state is one section, as that of a plain serialize() is.
absl::Status read_large_state(TakeBytes take) {
  Bytes length;
  ByteWriter(length).u64(kFileMebibytes * kMebibyte);
  absl::Status status = take(length);
  const Bytes part(kMebibyte, std::byte{7});
  for (std::uint64_t i = 0; i < kFileMebibytes; ++i) status.Update(take(part));
  return status;
}

void write_large_journal(const std::string& directory) {
  const JournalOptions options{.cluster = ClusterId(7), .node = NodeId(1)};
  const protocol::SnapshotHead head =
      *protocol::head_of(*whole_snapshot_of(kSnapshotRound.value()));
  const Snapshot stateless{kSnapshotRound, protocol::sealed(protocol::begin_snapshot(head))};
  const protocol::Salvage::Memory memory{
      {IdentityRecord{incarnation_of(1)}, GenesisRecord{three_founders()}},
      std::make_shared<Snapshot>(stateless)};
  {
    Disk disk(directory);
    ASSERT_EQ(write_new_journal(disk, options, memory, {.read = read_large_state}),
              absl::OkStatus());
  }
  Disk disk(directory);
  Journal journal(disk.files(), options);
  ASSERT_TRUE(disk.wait<absl::StatusOr<Loaded>>([&](auto done) { journal.load(done); }).ok());
  Entry entry;
  entry.kind = EntryKind::kState;
  entry.payload = Payload::of(Bytes(kMebibyte, std::byte{8}));
  for (std::uint64_t i = 1; i <= kFileMebibytes; ++i) {
    entry.id = EntryId{{}, i};
    WriteBatch batch;
    batch.records = {CommittedRecord{{kSnapshotRound.plus(i), CoordNum(), entry}}};
    ASSERT_TRUE(disk.wait<absl::Status>([&](auto done) { (void)journal.write(batch, done); }).ok());
  }
}

TEST(ToolMemory, DoesNotGrowWithSnapshotsOrSegments) {
  const TemporaryDirectory folder;
  const std::string node = folder.path() + "/node";
  const std::string backup = node + "/" + journal_format::snapshot_name(kSnapshotRound);
  const std::string restored = folder.path() + "/restored";
  ASSERT_NO_FATAL_FAILURE(write_large_journal(node));
  ASSERT_LT(peak_memory_bytes(), kMemoryBytesMax) << "before any command";

  BatchCounter output;
  for (const tools::Words& words :
       {tools::Words{"verify", node}, tools::Words{"inspect", node}, tools::Words{"verify", backup},
        tools::Words{"recover", backup, "--into", restored}, tools::Words{"verify", restored}}) {
    SCOPED_TRACE(words[0] + " " + words[1]);
    EXPECT_EQ(tools::run_journal(words, output), 0);
    ASSERT_LT(peak_memory_bytes(), kMemoryBytesMax);
  }
  EXPECT_GT(output.batches, kFileMebibytes);
}

}  // namespace
}  // namespace synod::testing
