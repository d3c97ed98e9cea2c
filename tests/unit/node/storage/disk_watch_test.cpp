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

TEST(DiskWatchTest, IsQuietOnlyWhileItHasNothingToDo) {
  const auto at = [](int time) { return Timestamp().after(std::chrono::milliseconds(time)); };
  constexpr Duration kPatience = std::chrono::seconds(5);
  DiskWatch watch;
  StorageWithSpace storage;
  storage.left = 100'000'000;
  const auto is_quiet_at = [&](int time, Duration patience) {
    (void)watch.look_at_space(storage, 0, at(time));
    return watch.is_quiet(at(time), patience, 0);
  };
  EXPECT_TRUE(is_quiet_at(0, kPatience));
  EXPECT_FALSE(watch.is_quiet(at(500), kPatience, 0)) << "it must measure the space again";
  EXPECT_FALSE(watch.is_quiet(at(0), kPatience, 200'000'000)) << "no snapshot fits";
  watch.began(at(0));
  EXPECT_TRUE(is_quiet_at(1000, kPatience));
  EXPECT_FALSE(is_quiet_at(1000, std::chrono::seconds(1)));
  EXPECT_FALSE(is_quiet_at(2000, kPatience)) << "the write is late";
  watch.ended(at(2000));
  EXPECT_FALSE(is_quiet_at(2000, kPatience)) << "it was late";
  EXPECT_TRUE(watch.look(at(2000)).has_value());
  watch.began(at(2000));
  watch.ended(at(2001));
  EXPECT_FALSE(is_quiet_at(2001, kPatience)) << "it must tell that writes are in time again";
  EXPECT_TRUE(watch.look(at(2001)).has_value());
  EXPECT_TRUE(is_quiet_at(2001, kPatience));
}

}  // namespace
}  // namespace synod
