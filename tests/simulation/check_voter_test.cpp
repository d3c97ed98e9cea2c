// check<>() with a voter that sees the state, and with a state whose outcomes are void.
#include <gtest/gtest.h>

#include <synod/simulation/check.hpp>
#include <synod/state_voter.hpp>

namespace synod::simulation::check_voter_test {
namespace {

struct Pile {
  using Entry = std::uint64_t;
  using Outcome = void;

  void apply(const ApplyContext& /*context*/, const Entry& amount) { sum += amount; }
  void serialize(auto& archive) { archive(sum); }

  std::uint64_t sum = 0;
  std::uint64_t start = 0;  // Which start of a node has made it; 0 after a snapshot.
};

struct Sights {
  std::uint64_t starts = 0;
  std::uint64_t own = 0;  // Of states that have applied something.
  std::uint64_t foreign = 0;
  std::uint64_t wrong_entries = 0;
};

class Onlooker final : public StateVoter<Pile> {
 public:
  explicit Onlooker(Sights& sights) : sights_(sights), start_(sights.starts) {}

  ProposalAnswer judge_entry(const Proposal& /*proposal*/, const std::uint64_t& amount,
                             const Pile* pile) override {
    sights_.wrong_entries += amount != 7;
    if (pile != nullptr && pile->start != 0 && pile->sum > 0) {
      ++(pile->start == start_ ? sights_.own : sights_.foreign);
    }
    return ProposalAnswer::yes();
  }

 private:
  Sights& sights_;
  std::uint64_t start_;
};

TEST(CheckVoter, SeesTheStateOfItsOwnNode) {
  Sights sights;
  const CheckResult result = check<Pile>({
      .seeds = 3,
      .entries = [](Prng& /*prng*/) { return std::uint64_t{7}; },
      .read = [](const Pile& /*pile*/) {},
      .state = [&sights] { return std::make_unique<Pile>(Pile{0, ++sights.starts}); },
      .voter = [&sights](NodeId /*node*/) { return std::make_unique<Onlooker>(sights); },
  });
  EXPECT_TRUE(result) << result;
  EXPECT_GT(sights.own, 0u);
  EXPECT_EQ(sights.foreign, 0u);
  EXPECT_EQ(sights.wrong_entries, 0u);
}

}  // namespace
}  // namespace synod::simulation::check_voter_test
