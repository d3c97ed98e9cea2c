// The order of write-ahead logs, and errors of the disk.
#include <atomic>
#include <system_error>
#include <thread>

#include <rocksdb/db.h>
#include <rocksdb/file_system.h>

#include "unit/rocksdb/rocksdb_under_test.hpp"

namespace synod::testing {
namespace {

// While `error` is set, no file with the suffix can be created.
class FaultyFiles final : public ::rocksdb::FileSystemWrapper {
 public:
  explicit FaultyFiles(std::string suffix)
      : FileSystemWrapper(FileSystem::Default()), suffix_(std::move(suffix)) {}
  [[nodiscard]] const char* Name() const override { return "faulty"; }
  void set_error(int error) { error_ = error; }

  ::rocksdb::IOStatus NewWritableFile(const std::string& path,
                                      const ::rocksdb::FileOptions& options,
                                      std::unique_ptr<::rocksdb::FSWritableFile>* file,
                                      ::rocksdb::IODebugContext* debug) override {
    const int error = path.ends_with(suffix_) ? error_.load() : 0;
    if (error == 0) return target()->NewWritableFile(path, options, file, debug);
    const std::string text = std::generic_category().message(error);
    return error == ENOSPC ? ::rocksdb::IOStatus::NoSpace(path, text)
                           : ::rocksdb::IOStatus::IOError(path, text);
  }

 private:
  const std::string suffix_;
  std::atomic<int> error_ = 0;
};

struct FaultyRocks {
  explicit FaultyRocks(const char* suffix) : files(std::make_shared<FaultyFiles>(suffix)) {}

  // Makes a flush fail, and returns the error of the next commit.
  absl::Status fail(int error) {
    own.write("key", "old");
    files->set_error(error);
    EXPECT_FALSE(own.rocks().handle().Flush({}).ok());
    absl::Status status = try_write();
    files->set_error(0);
    return status;
  }
  absl::Status try_write() {
    absl::Status status = own->begin();
    if (status.ok()) status = own->commit(std::vector{own.head(1, "new")});
    own->roll_back();
    return status;
  }

  std::shared_ptr<FaultyFiles> files;
  std::unique_ptr<::rocksdb::Env> environment = ::rocksdb::NewCompositeEnv(files);
  RocksDriver own = opened_rocks({.configure = [this](::rocksdb::Options& options) {
    options.env = environment.get();
    options.bgerror_resume_retry_interval = 1000;
  }});
};

TEST(RocksLogs, EachIsSyncedBeforeTheNextExists) {
  RocksDriver own = opened_rocks({});
  own.write("key", "value");
  std::vector<std::string> calls;
  const std::vector<std::string> before = own.folder().names("synod-1");
  const FileCallWatch watch([&](const std::string& call) {
    EXPECT_EQ(own.folder().names("synod-1"), before);
    return calls.push_back(call), 0;
  });
  EXPECT_TRUE(own.rocks().handle().Flush({}).ok());
  EXPECT_THAT(calls, ::testing::ElementsAre(::testing::EndsWith(".log"), "fsync directory"));
}

TEST(RocksTrouble, AfterALastingErrorOnlyClearCommits) {
  FaultyRocks faulty(".sst");
  EXPECT_TRUE(absl::IsInternal(faulty.fail(EIO)));
  EXPECT_TRUE(absl::IsInternal(faulty.try_write()));
  RocksDriver& own = faulty.own;
  own.begin();
  EXPECT_TRUE(absl::IsInternal(own->trouble()));
  own.expect(own->clear());
  own.commit();
  own.write("key", "new");
  own.reopen();
  EXPECT_EQ(own.committed("key"), "new");
}

TEST(RocksTrouble, AShortagePasses) {
  for (const auto& [suffix, error] :
       {std::pair(".sst", EDQUOT), {".log", EMFILE}, {".log", ENOSPC}}) {
    FaultyRocks faulty(suffix);
    absl::Status status = faulty.fail(error);
    // RocksDB recovers on a thread of its own.
    while (absl::IsResourceExhausted(status) || absl::IsUnavailable(status)) {
      std::this_thread::yield();
      status = faulty.try_write();
    }
    EXPECT_TRUE(status.ok()) << status;
    while (status.ok() && !faulty.own.rocks().handle().Flush({}).ok()) std::this_thread::yield();
    faulty.own.reopen();
    EXPECT_EQ(faulty.own.committed("key"), "old");
  }
}

}  // namespace
}  // namespace synod::testing
