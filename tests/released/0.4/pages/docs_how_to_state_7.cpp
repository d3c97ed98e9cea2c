#line 7 "docs/how-to/state.md"
#include <cereal/types/variant.hpp>
#include <synod/node.hpp>

struct Increment {
  std::int64_t by = 0;
  void serialize(auto& archive) { archive(by); }
};

struct Counted {
  bool refused = false;
  std::int64_t value = 0;
  void serialize(auto& archive) { archive(refused, value); }  // For clients and sessions.
};

struct Counter {
  using Entry = std::variant<Increment>;
  using Outcome = Counted;

  Outcome apply(const synod::ApplyContext&, const Entry& entry) {
    const std::int64_t by = std::get<Increment>(entry).by;
    if (by > 1000) return {.refused = true, .value = value};
    value += by;
    return {.refused = false, .value = value};
  }
  void serialize(auto& archive) { archive(value); }  // For snapshots.

  std::int64_t value = 0;
};

static_assert(synod::State<Counter>);
static_assert(synod::State<Counter>);
