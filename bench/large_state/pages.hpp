// A state of any size, in pages that are copied on write.
#pragma once

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include <cereal/types/string.hpp>
#include <cereal/types/utility.hpp>
#include <synod/hash.hpp>
#include <synod/state.hpp>

namespace synod::bench {

inline Member member(std::uint64_t id) {
  return {.id = NodeId(id), .address = "127.0.0.1:" + std::to_string(29'870 + id)};
}

struct Pages {
  static constexpr std::uint64_t kValueBytes = 1024;
  static constexpr std::uint64_t kValuesPerPage = 4;
  using Entry = std::pair<std::uint64_t, std::string>;  // Without a value: node 4 joins.
  using Outcome = bool;
  using Piece = std::string;

  bool apply(const ApplyContext& /*context*/, const Entry& put) {
    const auto& [key, value] = put;
    if (value.empty()) return has_four = true;
    while (pages.size() <= key / kValuesPerPage) restore(Piece(kValueBytes * kValuesPerPage, ' '));
    std::shared_ptr<Piece>& page = pages[key / kValuesPerPage];
    if (page.use_count() > 1) page = std::make_shared<Piece>(*page);
    page->replace(key % kValuesPerPage * kValueBytes, kValueBytes, value);
    return true;
  }
  [[nodiscard]] std::shared_ptr<const Cluster> cluster() const {
    static const auto kFour =
        std::make_shared<const Cluster>(Cluster{{member(1), member(2), member(3), member(4)}, {}});
    return has_four ? kFour : nullptr;
  }
  // Not digest(), which each status would compute.
  [[nodiscard]] std::uint64_t checksum() const {
    std::uint64_t sum = 0;
    for (const auto& page : pages) sum = mix(sum ^ fingerprint(std::as_bytes(std::span(*page))));
    return sum;
  }

  [[nodiscard]] auto freeze() const {
    return [frozen = pages, next = std::size_t{0}]() mutable -> std::optional<Piece> {
      if (next == frozen.size()) return std::nullopt;
      return *std::exchange(frozen[next++], nullptr);
    };
  }
  void restore(Piece piece) { pages.push_back(std::make_shared<Piece>(std::move(piece))); }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(has_four);
  }

  std::vector<std::shared_ptr<Piece>> pages;
  bool has_four = false;
};

}  // namespace synod::bench
