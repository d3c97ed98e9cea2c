// Two releases of a state. In the second, one struct has gained a field. The struct is the entry,
// the outcome, the query, the answer, and a part of the snapshot.
#pragma once

#include <cstdint>

#include <synod/state.hpp>

namespace synod::orders {

inline constexpr std::int64_t kUsualPrice = 5;

struct OldOrder {
  std::int64_t books = 0;
  void serialize(auto& archive) {
    archive(CEREAL_NVP(books));
    added_fields(archive, *this);
  }
};
struct Order {
  std::int64_t books = 0;
  std::int64_t price = kUsualPrice;
  void serialize(auto& archive) {
    archive(CEREAL_NVP(books));
    added_fields(archive, *this, since(1, "price", &Order::price));
  }
  friend bool operator==(const Order&, const Order&) = default;
};

struct OldShop {
  using Entry = OldOrder;
  using Outcome = OldOrder;
  using Query = OldOrder;
  Outcome apply(const ApplyContext& /*context*/, const Entry& entry) {
    last = entry;
    return {books += entry.books};
  }
  [[nodiscard]] OldOrder answer(const Query& /*query*/) const { return {books}; }
  void serialize(auto& archive) { archive(books, last); }

  std::int64_t books = 0;
  OldOrder last;
};

// It never looks at the cluster's version, and replies with twice the price that it was given.
struct Shop {
  using Entry = Order;
  using Outcome = Order;
  using Query = Order;
  static constexpr StateVersion kVersion = 1;
  static StateVersion version_of(const Entry& /*entry*/) { return 0; }
  Outcome apply(const ApplyContext& /*context*/, const Entry& entry) {
    last = entry;
    return {books += entry.books, 2 * entry.price};
  }
  [[nodiscard]] Order answer(const Query& query) const { return {books, 2 * query.price}; }
  void serialize(auto& archive) { archive(books, last); }

  std::int64_t books = 0;
  Order last;
};

}  // namespace synod::orders
