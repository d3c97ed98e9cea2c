#line 11 "docs/how-to/databases.md"
#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>
#include <cereal/types/utility.hpp>
#include <synod/node.hpp>

struct Table {
  using Entry = std::pair<std::uint64_t, std::string>;
  using Outcome = std::uint64_t;
  using Piece = std::map<std::uint64_t, std::string>;
  static constexpr std::uint64_t kKeysPerPage = 16;

  Outcome apply(const synod::ApplyContext&, const Entry& put) {
    std::shared_ptr<Piece>& page = pages[put.first / kKeysPerPage];
    if (page == nullptr) page = std::make_shared<Piece>();
    if (page.use_count() > 1) page = std::make_shared<Piece>(*page);  // A snapshot needs the old one.
    (*page)[put.first] = put.second;
    return ++puts;
  }
  auto freeze() const {
    return [frozen = pages]() mutable -> std::optional<Piece> {
      if (frozen.empty()) return std::nullopt;
      return *frozen.extract(frozen.begin()).mapped();
    };
  }
  void restore(Piece piece) {
    if (piece.empty()) return;
    const std::uint64_t number = piece.begin()->first / kKeysPerPage;
    pages[number] = std::make_shared<Piece>(std::move(piece));
  }
  void serialize(auto& archive) { archive(puts); }  // Everything that is not in a piece.

  std::map<std::uint64_t, std::shared_ptr<Piece>> pages;
  std::uint64_t puts = 0;
};
static_assert(synod::State<Table>);
