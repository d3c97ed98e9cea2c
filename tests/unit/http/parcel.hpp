// A type with every kind of field that JSON has a rule for.
#pragma once

#include <array>
#include <cstdint>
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

}  // namespace post
