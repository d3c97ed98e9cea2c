// Leases, the window and the members together, with all other decorations, under the swarm's
// faults.
#include <map>

#include <gtest/gtest.h>
#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>
#include <synod/decorations/leases.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/decorations/window.hpp>
#include <synod/simulation/check.hpp>

#include "decorations/component_cluster.hpp"
#include "simulation/tool/decorate.hpp"

namespace synod::simulation {
namespace {

// Keeps its own list of the holders, from what it is told.
struct Office : CountingBase {
  auto components() { return std::tie(members, window, leases); }
  std::uint64_t concurrency() const { return 8; }
  std::uint64_t digest() const { return entries + 31 * changes; }
  void on_lease(const LeaseChange& change) {
    const bool is_taken = change.kind == LeaseChange::Kind::kTaken;
    is_sound = is_sound && holders.contains(change.name) != is_taken;
    is_taken ? void(holders[change.name] = change.token) : void(holders.erase(change.name));
    ++changes;
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(entries, holders, changes, is_sound);
  }

  Membership members;
  Window window;
  Leases leases;
  std::map<std::string, std::uint64_t> holders;
  std::uint64_t changes = 0;
  bool is_sound = true;
};

TEST(Components, StayAlikeAndSoundUnderAllFaults) {
  std::uint64_t most_changes = 0;
  std::uint64_t most_versions = 0;
  const auto result = check<Office>({
      .seeds = 20,
      .appends = 100,
      .entries = [](Prng&) { return std::uint8_t{1}; },
      .invariant =
          [&](const Office& office) {
            most_changes = std::max(most_changes, office.changes);
            most_versions = std::max(most_versions, office.members.version());
            const auto agrees = [&](const auto& holder) {
              return office.leases.is_held(holder.first, holder.second);
            };
            return office.is_sound && office.holders.size() == office.leases.lines().size() &&
                   std::ranges::all_of(office.holders, agrees);
          },
      .decorations = tool::decorate,
  });
  EXPECT_TRUE(result) << result;
  EXPECT_GT(most_changes, 10u);
  EXPECT_GT(most_versions, 3u);
}

}  // namespace
}  // namespace synod::simulation
