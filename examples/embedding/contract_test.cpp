// The library's four contract tests on the four parts, and what the contracts cannot know of them.
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>
#include <asio/io_context.hpp>
#include <synod/testing/communicator_contract.hpp>
#include <synod/testing/decoration_contract.hpp>
#include <synod/testing/storage_contract.hpp>
#include <synod/testing/voter_contract.hpp>

#include "file_storage.hpp"
#include "pipe_communicator.hpp"
#include "policy_voter.hpp"
#include "roll_call.hpp"

namespace board {
namespace {

using synod::testing::CommunicatorContract;
using synod::testing::DecorationContract;
using synod::testing::StorageContract;
using synod::testing::VoterContract;

struct TemporaryDirectory {
  TemporaryDirectory() { EXPECT_NE(mkdtemp(path.data()), nullptr); }
  ~TemporaryDirectory() { std::filesystem::remove_all(path); }
  std::string path = testing::TempDir() + "board-XXXXXX";
};

// --- The communicator ---

class PipeWorld final : public synod::testing::CommunicatorWorld {
 public:
  std::unique_ptr<synod::Communicator> make(synod::NodeId id) override {
    return PipeCommunicator::open(synod::Strand(io_.get_executor()), address(id)).value();
  }
  std::string address(synod::NodeId id) override { return directory_.path + "/" + to_string(id); }
  void run() override {
    io_.restart();
    io_.poll();
  }
  std::size_t payload_bytes_max() override { return 3 * PIPE_BUF / 4; }

 private:
  TemporaryDirectory directory_;
  asio::io_context io_;
};

INSTANTIATE_TEST_SUITE_P(Pipes, CommunicatorContract,
                         testing::Values([] { return std::make_unique<PipeWorld>(); }));

// --- The voter ---

synod::Payload payload_of(const Notice& notice) {
  synod::Bytes bytes;
  EXPECT_TRUE(synod::encode_value(notice, bytes));
  return synod::Payload::of(bytes);
}

INSTANTIATE_TEST_SUITE_P(
    Policy, VoterContract,
    testing::Values(synod::testing::VoterFactory{
        .make = [] { return std::make_unique<PolicyVoter>(Policy{5, {synod::NodeId(1)}}); },
        .payloads = {payload_of({"short"}), payload_of({"longer"})}}));

// --- The decoration ---

INSTANTIATE_TEST_SUITE_P(RollCall, DecorationContract,
                         testing::Values(synod::testing::DecorationFactory{
                             [] { return std::make_unique<RollCall>(RollCall::Options{"me"}); }}));

// --- The storage ---

struct FileUnderTest final : synod::testing::StorageUnderTest {
  synod::Storage& storage() override { return *opened; }
  void run_until(absl::FunctionRef<bool()> done) override {
    for (io.restart(); !done(); io.restart()) io.run_one();
  }
  void reopen() override {
    opened = nullptr;  // It holds the lock.
    opened = FileStorage::open(runtime, directory.path).value();
  }

  TemporaryDirectory directory;
  asio::io_context io;
  synod::AsioRuntime runtime{io.get_executor()};
  std::unique_ptr<synod::Storage> opened = FileStorage::open(runtime, directory.path).value();
};

const synod::testing::StorageFactory kFile{"file", true,
                                           [] { return std::make_unique<FileUnderTest>(); }};
INSTANTIATE_TEST_SUITE_P(OneFile, StorageContract, testing::Values(kFile),
                         synod::testing::storage_name);

// It borrows the contract's helpers.
class FileStorageTest : public StorageContract {
 protected:
  void SetUp() override {
    load();
    ASSERT_TRUE(write({synod::IdentityRecord{kMemory}, accepted(1, "text")}).ok());
  }
  FileUnderTest& file_ = static_cast<FileUnderTest&>(*under_test_);
  const std::string path_ = file_.directory.path + "/memory";
};
INSTANTIATE_TEST_SUITE_P(OneFile, FileStorageTest, testing::Values(kFile),
                         synod::testing::storage_name);

TEST_P(FileStorageTest, ReportsDamageAndThenBeginsAnew) {
  std::fstream(path_).seekp(-1, std::ios::end).put('?');
  file_.reopen();
  const synod::Loaded loaded = load();
  EXPECT_EQ(loaded.memory, synod::MemoryKind::kDamaged);
  EXPECT_TRUE(loaded.records.empty());
  ASSERT_TRUE(write({synod::IdentityRecord{synod::Incarnation(2)}}).ok());
  expect_after_reopening({synod::IdentityRecord{synod::Incarnation(2)}});
}

TEST_P(FileStorageTest, TakesAnEmptyFileForDamage) {
  std::filesystem::resize_file(path_, 0);
  file_.reopen();
  EXPECT_EQ(load().memory, synod::MemoryKind::kDamaged);
}

TEST_P(FileStorageTest, FailsForGoodAfterAFailedWrite) {
  std::filesystem::create_directory(path_ + ".new");
  EXPECT_FALSE(write({promise(1)}).ok());
  std::filesystem::remove(path_ + ".new");
  EXPECT_FALSE(write({promise(2)}).ok());
  expect_after_reopening({synod::IdentityRecord{kMemory}, accepted(1, "text")});
}

TEST_P(FileStorageTest, RefusesASecondUser) {
  EXPECT_FALSE(FileStorage::open(file_.runtime, file_.directory.path).ok());
}

}  // namespace
}  // namespace board
