#include <synod/testing/storage_contract.hpp>

#include "unit/groups/journal/machine.hpp"

namespace synod::testing {
namespace {

// Before each life of the group, a neighbour writes until the journal has been compacted.
class GroupAmongOthers final : public StorageUnderTest {
 public:
  explicit GroupAmongOthers(std::uint64_t small_snapshot_bytes_max) {
    machine_.options.small_snapshot_bytes_max = small_snapshot_bytes_max;
    machine_.restart();
    machine_.populate(1, 1, {kIdentity});
    EXPECT_TRUE(machine_.create(2).ok());
    machine_.populate(3, 1, {kIdentity, promise(9)});
  }
  Storage& storage() override { return machine_.storage(2); }
  void run_until(absl::FunctionRef<bool()> done) override {
    while (!done() && machine_.loop.step()) {
    }
  }
  void reopen() override {
    machine_.cut_power();
    machine_.restart();
    machine_.churn_until_compacted(1);
    machine_.restart();
  }

 private:
  Machine machine_;
};

StorageFactory with_small_snapshots(std::string name, std::uint64_t bytes_max) {
  return {std::move(name), true,
          [bytes_max] { return std::make_unique<GroupAmongOthers>(bytes_max); }};
}

}  // namespace

INSTANTIATE_TEST_SUITE_P(SharedJournal, StorageContract,
                         ::testing::Values(with_small_snapshots("files", 0),
                                           with_small_snapshots("mixed", 4),
                                           with_small_snapshots("growing", 50'000),
                                           with_small_snapshots("items", 1 << 20)),
                         storage_name);

}  // namespace synod::testing
