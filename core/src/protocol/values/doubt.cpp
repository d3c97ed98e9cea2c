#include <synod/doubt.hpp>

#include <algorithm>
#include <array>
#include <cstddef>

namespace synod {
namespace {

constexpr std::array<std::string_view, 3> kDoubtNames = {"never", "unless-fresh", "every-start"};

}  // namespace

std::string_view to_string(Doubt doubt) { return kDoubtNames.at(static_cast<std::size_t>(doubt)); }

std::optional<Doubt> parse_doubt(std::string_view name) {
  const auto* const found = std::ranges::find(kDoubtNames, name);
  if (found == kDoubtNames.end()) return std::nullopt;
  return static_cast<Doubt>(found - kDoubtNames.begin());
}

}  // namespace synod
