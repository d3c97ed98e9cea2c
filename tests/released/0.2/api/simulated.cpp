// The simulator passes a sound state and finds a planted bug; so do the two other checks.
#include <map>
#include <optional>

#include <cereal/types/map.hpp>
#include <synod/decorations/delegation.hpp>
#include <synod/simulation/check.hpp>
#include <synod/simulation/compatibility.hpp>
#include <synod/simulation/register_model.hpp>

#include "expect.hpp"

namespace sim = synod::simulation;

bool forgets_customers = false;

struct Order {
  std::uint64_t what = 0;
  std::int64_t pieces = 0;
  void serialize(auto& archive) { archive(what, pieces); }
  friend std::ostream& operator<<(std::ostream& out, const Order& order) {
    return out << order.pieces << " of " << order.what;
  }
};
struct Shop {
  using Entry = Order;
  using Outcome = std::int64_t;
  Outcome apply(const synod::ApplyContext&, const Order& order) {
    return sold[order.what] += order.pieces + ++customers % 2;
  }
  void serialize(auto& archive) {
    archive(sold);
    if (!forgets_customers) archive(customers);
  }
  bool operator==(const Shop&) const = default;
  std::map<std::uint64_t, std::int64_t> sold;
  std::int64_t customers = 0;
};
struct DearerShop : Shop {
  Outcome apply(const synod::ApplyContext& context, const Order& order) {
    return Shop::apply(context, order) + 1;
  }
};

Order any_order(synod::Prng& prng) { return {prng.below(4), prng.chance(0.5) ? 1 : 2}; }

sim::CheckResult check(sim::Faults faults, bool exactly) {
  return sim::check<Shop>({
      .nodes = 3,
      .seeds = 4,
      .appends = 60,
      .faults = faults,
      .exactly = exactly,
      .first_seed = 1,
      .entries = any_order,
      .invariant = [](const Shop& shop) { return shop.sold.size() <= 4; },
      .across_nodes =
          [](const std::vector<sim::NodeState<Shop>>& all) -> std::optional<std::string> {
        for (const auto& each : all) {
          if (each.state.customers > static_cast<std::int64_t>(each.applied.value()))
            return "too many at " + to_string(each.node);
        }
        return std::nullopt;
      },
      .read = [](const Shop& shop, synod::Prng& prng) { return shop.sold.count(prng.below(4)); },
      .state = [] { return std::make_unique<Shop>(); },
      .decorations =
          [](synod::NodeId) {
            std::vector<std::unique_ptr<synod::Decoration>> list;
            list.push_back(std::make_unique<synod::Delegation>());
            return list;
          },
      .voter = [](synod::NodeId) { return std::make_unique<synod::IndiscriminateVoter>(); },
  });
}

int main() {
  const Scratch scratch;
  sim::Faults some = sim::Faults::none();
  some.set(sim::Fault::kCrash);
  some.set(sim::Fault::kLoss);
  some.set(sim::Fault::kPartition);
  for (const sim::CheckResult& result : {check(sim::everything(), false), check(some, true)}) {
    if (!result) std::cerr << result << '\n';
    SYNOD_EXPECT(result.ok() && result.seeds == 4 && result.acknowledged > 0 && result.rounds > 0 &&
                 result.reads > 0);
    SYNOD_EXPECT(result.compared.states > 0 && result.compared.outcomes > 0 &&
                 result.compared.copies > 0);
  }

  forgets_customers = true;
  const sim::CheckResult found = check(some, true);
  SYNOD_EXPECT(!found && found.failed_seed >= 1 && found.fails_again &&
               found.text().find("S3") != std::string::npos);
  SYNOD_EXPECT(!found.violations.empty() && found.replay.find("SYNOD_SEED") != std::string::npos);
  forgets_customers = false;

  SYNOD_EXPECT(sim::find_incompatibility<Shop, Shop>(any_order, 100).empty());
  SYNOD_EXPECT(!sim::find_incompatibility<Shop, DearerShop>(any_order).empty());

  sim::RegisterHistory history = {
      {.client = 1, .input = sim::write_of(7, 40), .invoked = 1, .returned = 2},
      {.client = 2, .input = sim::write_of(7, 41), .invoked = 3},
      {.client = 3, .input = sim::read_of(7), .output = 41, .invoked = 4, .returned = 5},
  };
  SYNOD_EXPECT(sim::check_linearizable(sim::RegisterModel(), history).ok());
  history.push_back(
      {.client = 1, .input = sim::read_of(7), .output = 40, .invoked = 6, .returned = 7});
  SYNOD_EXPECT(!sim::check_linearizable(sim::RegisterModel(), history).ok());
}
