// A server of a stock whose queries wait. Each process gives the same JSON other bytes, as two
// releases of a program may.
#include <unistd.h>

#include <cstdint>
#include <optional>

#include <synod/config.hpp>
#include <synod/http.hpp>

namespace {

struct Delivery {
  template <class Archive>
  void serialize(Archive& archive) {
    archive(CEREAL_NVP(amount));
    if constexpr (!cereal::traits::is_text_archive<Archive>::value) archive(writer);
  }

  std::uint64_t amount = 0;
  std::int64_t writer = ::getpid();
};

struct Stock {
  using Entry = Delivery;
  using Outcome = std::uint64_t;
  using Query = std::uint64_t;  // The amount to wait for.

  Outcome apply(const synod::ApplyContext& context, const Entry& delivery) {
    context.notify("delivery");
    return left += delivery.amount;
  }
  [[nodiscard]] std::optional<synod::QueryTopic> waits_for(const Query& wanted) const {
    if (left >= wanted) return std::nullopt;
    return "delivery";
  }
  [[nodiscard]] std::uint64_t answer(const Query& /*wanted*/) const { return left; }
  void serialize(auto& archive, std::uint32_t /*version*/) { archive(left); }

  std::uint64_t left = 0;
};

}  // namespace

int main(int count, char** words) {
  return synod::serve<Stock>(
      count, words,
      {.node = {.cluster = "stock"}, .client_port = {.http = synod::http_for<Stock>()}});
}
