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
#include "tools/simulate/decorate.hpp"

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

// Gives its node another address now and then. For a user's state, the swarm changes no members.
class Mover final : public Decoration {
 public:
  explicit Mover(MemberControl& control) : control_(control) {}
  std::string_view name() const override { return "mover"; }
  void on_start(DecorationContext& context) override { due_ = context.now(); }
  Timestamp deadline() const override { return due_; }
  void on_deadline(DecorationContext& context) override {
    due_ = --moves_ > 0 ? context.now().after(std::chrono::seconds(2)) : Timestamp::max();
    const std::string address = std::to_string(context.prng().below(9));
    control_.change(MemberChange().set_address(context.replica().id, address), [](absl::Status) {});
  }

 private:
  MemberControl& control_;
  int moves_ = 3;
  Timestamp due_ = Timestamp::max();
};

std::vector<std::unique_ptr<Decoration>> with_mover(NodeId node) {
  auto decorations = tool::decorate(node);
  const auto control = std::ranges::find(decorations, MemberControl::kName, &Decoration::name);
  decorations.push_back(std::make_unique<Mover>(static_cast<MemberControl&>(**control)));
  return decorations;
}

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
      .decorations = with_mover,
  });
  EXPECT_TRUE(result) << result;
  EXPECT_GT(most_changes, 10u);
  EXPECT_GT(most_versions, 3u);
}

}  // namespace
}  // namespace synod::simulation
