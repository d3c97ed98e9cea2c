// Three releases of one application, as in docs/how-to/change-state.md. The first knows nothing of
// versions.
#pragma once

#include <cereal/types/variant.hpp>
#include <synod/state.hpp>

namespace shelves {

struct Buy {
  std::int64_t books = 0;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(books);
  }
};
struct Lend {
  template <class Archive>
  void serialize(Archive& /*archive*/) {}
};

struct First {
  using Entry = std::variant<Buy>;
  using Outcome = std::int64_t;
  Outcome apply(const synod::ApplyContext& /*context*/, const Entry& entry) {
    return books += std::get<Buy>(entry).books;
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(books);
  }
  std::int64_t books = 0;
};

struct Second {
  using Entry = std::variant<Buy, Lend>;
  using Outcome = std::int64_t;
  static constexpr synod::StateVersion kVersion = 1;
  static synod::StateVersion version_of(const Entry& entry) {
    return std::holds_alternative<Lend>(entry) ? 1 : 0;
  }
  Outcome apply(const synod::ApplyContext& context, const Entry& entry) {
    const Buy* const buy = std::get_if<Buy>(&entry);
    if (buy == nullptr) return --available;
    if (context.version >= 1) available += buy->books;
    return books += buy->books;
  }
  void upgrade(synod::StateVersion /*to*/) { available = books; }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(books);
    if (synod::snapshot_version(archive) >= 1) archive(available);
  }
  std::int64_t books = 0;
  std::int64_t available = 0;
};

struct Third : Second {
  static constexpr synod::StateVersion kOldestVersion = 1;
};

}  // namespace shelves
