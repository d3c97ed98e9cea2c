// Types with every kind of field that JSON has a rule for.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <expected>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include <cereal/types/array.hpp>
#include <cereal/types/map.hpp>
#include <cereal/types/optional.hpp>
#include <cereal/types/set.hpp>
#include <cereal/types/string.hpp>
#include <cereal/types/utility.hpp>
#include <cereal/types/variant.hpp>
#include <cereal/types/vector.hpp>

#include <synod/json.hpp>

namespace post {

enum class Speed : std::uint8_t { kSlow, kFast };
constexpr std::array<std::string_view, 2> json_names(Speed /*speed*/) { return {"slow", "fast"}; }

struct Street {
  std::string name;
  std::uint8_t number = 0;

  void serialize(auto& archive) { archive(CEREAL_NVP(name), CEREAL_NVP(number)); }
};
struct Locker {
  static constexpr std::string_view kJsonName = "box";
  std::int64_t row = 0;
  float height = 0;

  void serialize(auto& archive, std::uint32_t /*version*/) { archive(row, height); }
};
using Address = std::variant<std::monostate, Street, Locker, std::int64_t, std::int8_t, std::string,
                             synod::Bytes, std::vector<bool>>;

struct Parcel {
  Speed speed = Speed::kSlow;
  std::vector<Address> stops;
  std::optional<double> weight;
  std::map<std::string, synod::RoundNum> stamps;
  std::optional<std::pair<std::set<int>, synod::Payload>> extra;

  void serialize(auto& archive) {
    archive(CEREAL_NVP(speed), CEREAL_NVP(stops), CEREAL_NVP(weight), CEREAL_NVP(stamps),
            CEREAL_NVP(extra));
  }
};

inline Parcel full_parcel() {
  return {.speed = Speed::kFast,
          .stops = {{},
                    Street{"a\"\\\n\x01é", 7},
                    Locker{-1, 0.5},
                    std::int64_t{1},
                    std::int8_t{2},
                    "x",
                    synod::Bytes{std::byte{0xff}},
                    std::vector{true}},
          .weight = 2,
          .stamps = {{"k", synod::RoundNum(9)}},
          .extra = {{{1, 2}, synod::Payload::copy_of("abc")}}};
}

enum class Refusal : std::int16_t { kLost = -1, kMissing = 404 };
constexpr auto json_names(Refusal /*refusal*/) {
  return std::array{std::pair{Refusal::kLost, "lost"}, std::pair{Refusal::kMissing, "missing"}};
}

struct Order {
  Street to = {"High Street", 1};
  std::vector<int> sizes = {3};
  std::optional<bool> is_insured = true;
  std::chrono::milliseconds wait = std::chrono::milliseconds(1500);
  std::chrono::sys_seconds due;
  synod::LogTime taken;
  std::expected<std::int64_t, Refusal> paid = 0;
  std::map<Refusal, std::expected<void, std::string>> appeals;

  void serialize(auto& archive) {
    archive(CEREAL_NVP(to), CEREAL_NVP(sizes), CEREAL_NVP(is_insured), CEREAL_NVP(wait),
            CEREAL_NVP(due), CEREAL_NVP(taken), CEREAL_NVP(paid), CEREAL_NVP(appeals));
  }
};

inline Order extreme_order() {
  Order order;
  order.is_insured.reset();
  order.wait = std::chrono::milliseconds::min();
  order.due = std::chrono::sys_seconds::max();
  order.taken = {synod::Duration::max()};
  order.paid = std::numeric_limits<std::int64_t>::min();
  order.appeals = {{Refusal::kLost, {}}, {Refusal::kMissing, std::unexpected("no")}};
  return order;
}

}  // namespace post
