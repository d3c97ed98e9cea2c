#include "store/node/memory_limit.hpp"

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <limits>

#include <gtest/gtest.h>

namespace store {
namespace {

// An imitation of the files of /proc and /sys.
class MemoryLimitTest : public ::testing::Test {
 protected:
  MemoryLimitTest() { EXPECT_NE(::mkdtemp(root_.data()), nullptr); }
  void TearDown() override { std::filesystem::remove_all(root_); }

  void put(const std::string& path, const std::string& text) const {
    std::filesystem::create_directories(std::filesystem::path(root_ + path).parent_path());
    std::ofstream(root_ + path) << text << '\n';
  }
  [[nodiscard]] std::uint64_t limit() const { return control_group_limit(root_); }

 private:
  std::string root_ = std::filesystem::temp_directory_path() / "store-limit-XXXXXX";
};

TEST_F(MemoryLimitTest, IsTheLowestOfTheOwnGroupAndItsAncestors) {
  put("/proc/self/cgroup", "0::/system.slice/a:b.service");
  put("/sys/fs/cgroup/system.slice/memory.max", "max");
  put("/sys/fs/cgroup/system.slice/other.service/memory.max", "1");
  EXPECT_EQ(limit(), std::numeric_limits<std::uint64_t>::max());
  put("/sys/fs/cgroup/system.slice/a:b.service/memory.max", "400");
  EXPECT_EQ(limit(), 400u);
  put("/sys/fs/cgroup/system.slice/memory.max", "300");
  EXPECT_EQ(limit(), 300u);
  put("/sys/fs/cgroup/system.slice/a:b.service/memory.high", "200");
  EXPECT_EQ(limit(), 200u);
  put("/sys/fs/cgroup/memory.max", "100");
  EXPECT_EQ(limit(), 100u);
}

TEST_F(MemoryLimitTest, IsFoundInVersion1) {
  put("/proc/self/cgroup", "5:cpu:/other\n4:blkio,memory:/a/b\n0::/other");
  put("/sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
  put("/sys/fs/cgroup/memory/other/memory.limit_in_bytes", "1");
  put("/sys/fs/cgroup/memory/a/memory.limit_in_bytes", "400");
  EXPECT_EQ(limit(), 400u);
  put("/sys/fs/cgroup/memory/a/b/memory.stat", "cache 1\nhierarchical_memory_limit 300");
  EXPECT_EQ(limit(), 300u);
}

TEST_F(MemoryLimitTest, IsFoundWhereAPartOfTheTreeIsMounted) {
  put("/proc/self/cgroup", "4:memory:/docker/7/store");
  put("/proc/self/mountinfo",
      "30 20 0:25 /docker/7 /my\\040groups rw shared:9 - cgroup cgroup rw,memory\n"
      "31 20 0:25 /docker/77 /others rw - cgroup cgroup rw,memory");
  put("/my groups/store/memory.limit_in_bytes", "400");
  put("/others/memory.limit_in_bytes", "1");
  EXPECT_EQ(limit(), 400u);
}

TEST_F(MemoryLimitTest, IsTheContainersWithoutProc) {
  put("/sys/fs/cgroup/memory.max", "400");
  EXPECT_EQ(limit(), 400u);
}

}  // namespace
}  // namespace store
