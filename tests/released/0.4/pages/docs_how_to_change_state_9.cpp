#line 9 "docs/how-to/change-state.md"
#include <cereal/types/variant.hpp>
#include <synod/state.hpp>

struct Buy {
  std::int64_t books = 0;
  void serialize(auto& archive) { archive(books); }
};
struct Lend {  // New.
  void serialize(auto& /*archive*/) {}
};

struct Shelf {
  using Entry = std::variant<Buy, Lend>;
  using Outcome = std::int64_t;

  static constexpr synod::StateVersion kVersion = 1;
  // A node refuses an entry until the cluster has this version.
  static synod::StateVersion version_of(const Entry& entry) { return std::holds_alternative<Lend>(entry) ? 1 : 0; }
  // Optional. All nodes call it in the same round, once for each new version.
  void upgrade(synod::StateVersion to) {
    if (to == 1) available = books;
  }

  Outcome apply(const synod::ApplyContext& context, const Entry& entry) {
    const Buy* buy = std::get_if<Buy>(&entry);
    if (buy == nullptr) return --available;
    if (context.version >= 1) available += buy->books;
    return books += buy->books;
  }
  void serialize(auto& archive) {
    archive(books);
    if (synod::snapshot_version(archive) >= 1) archive(available);
  }

  std::int64_t books = 0;
  std::int64_t available = 0;  // New.
};
