#include "node/storage/disk_watch.hpp"

#include <gtest/gtest.h>

namespace synod {
namespace {

class StorageWithSpace final : public Storage {
 public:
  void load(LoadDone /*done*/) override {}
  WriteStart write(const WriteBatch& /*batch*/, WriteDone /*done*/) override { return {}; }
  void save(const SnapshotPart& /*part*/, WriteDone /*done*/) override {}
  void read(const SnapshotRange& /*range*/, SnapshotReadDone /*done*/) override {}
  void hold(const std::set<RoundNum>& /*rounds*/) override {}
  std::uint64_t size() const override { return 0; }
  std::optional<std::uint64_t> space_left() override { return left; }

  std::uint64_t left = 0;
};

TEST(DiskWatchTest, SaysOnceHowMuchIsFreeAndHowMuchToPlanFor) {
  constexpr std::uint64_t kSnapshot = 10'000'000;
  const auto at = [](int second) { return Timestamp().after(std::chrono::seconds(second)); };
  DiskWatch watch;
  StorageWithSpace storage;
  storage.left = 100'000'000;
  EXPECT_FALSE(watch.look_at_space(storage, kSnapshot, at(0)).has_value());
  storage.left = 9'000'000;
  const std::string text = watch.look_at_space(storage, kSnapshot, at(1)).value().text;
  EXPECT_NE(text.find("9000000 bytes are free"), std::string::npos) << text;
  EXPECT_NE(text.find("Plan for 249715200 bytes"), std::string::npos) << text;
  EXPECT_FALSE(watch.look_at_space(storage, kSnapshot, at(2)).has_value());
}

}  // namespace
}  // namespace synod
