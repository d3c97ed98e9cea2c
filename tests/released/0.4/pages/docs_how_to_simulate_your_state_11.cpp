#line 11 "docs/how-to/simulate-your-state.md"
#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>
#include <gtest/gtest.h>
#include <synod/simulation/check.hpp>

struct Order {
  std::string what;
  std::int64_t pieces = 0;

  void serialize(auto& archive) { archive(what, pieces); }
  friend std::ostream& operator<<(std::ostream& out, const Order& order) {
    return out << order.pieces << " " << order.what;
  }
};

struct Shop {
  using Entry = Order;
  using Outcome = std::string;

  std::string apply(const synod::ApplyContext&, const Order& order) {
    std::int64_t& left = stock.try_emplace(order.what, 1000).first->second;
    if (order.pieces > left) return "sold out";
    left -= order.pieces;
    return ++customers % 10 == 0 ? "sold, with a present" : "sold";
  }
  void serialize(auto& archive) { archive(stock); }

  std::map<std::string, std::int64_t> stock;
  std::int64_t customers = 0;
};

TEST(ShopTest, SurvivesFaults) {
  const auto result = synod::simulation::check<Shop>({
      .nodes = 5,
      .seeds = 100,
      .entries = [](synod::Prng& prng) { return Order{prng.chance(0.5) ? "cups" : "lamps", 1}; },
      .invariant = [](const Shop& shop) { return !shop.stock.contains("unicorns"); },
      .read = [](const Shop& shop) { return shop.customers; },
  });
  EXPECT_TRUE(result) << result;
}
