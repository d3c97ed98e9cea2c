// Does not compile: each mistake in a state gives one message, however the state is used.
#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <variant>

#include <asio/use_future.hpp>

#include <synod/client.hpp>
#include <synod/roster.hpp>
#include <synod/serve.hpp>
#include <synod/simulation/check.hpp>

using synod::ApplyContext;

// If g++ 16 first meets these types between several errors, it wrongly finds no destructor in them.
std::optional<int> outcome;
std::optional<std::monostate> local;

struct Sound {
  using Entry = int;
  using Outcome = int;
  int apply(const ApplyContext&, const int&);
  void serialize(auto& archive) { archive(value); }
  int value = 0;
};
// Each type is named once, wherever it is used.
template <int kUse>
struct Opaque {
  int value = 0;
};

struct NoEntry {  // error: the type of the entries is missing
  using Outcome = int;
  int apply(const ApplyContext&, const int&);
  void serialize(auto&) {}
};
struct NoOutcome {  // error: the result type of apply() is missing
  using Entry = int;
  void apply(const ApplyContext&, const int&);
  void serialize(auto&) {}
};
struct OpaqueEntry : Sound {  // error: this type cannot be serialised
  // first: include_the_cereal_header_for() [with T = Opaque<1>]
  using Entry = Opaque<1>;
  int apply(const ApplyContext&, const Entry&);
};
struct EntryWithoutDefault : Sound {  // error: Entry needs a default constructor
  struct Entry {
    Entry(int);
    void serialize(auto&) {}
  };
  int apply(const ApplyContext&, const Entry&);
};
struct NoContext : Sound {  // error: const Entry&)` is missing
  int apply(const int&);
};
struct ReturnsNothing : Sound {  // error: If it returns nothing, write
  void apply(const ApplyContext&, const int&);
};
struct NoSnapshots {  // error: the state needs cereal's serialize()
  using Entry = int;
  using Outcome = int;
  int apply(const ApplyContext&, const int&);
};
struct NoHeaderOfCereal : Sound {  // error: such as <cereal/types/string.hpp>
  void serialize(auto& archive) { archive(text); }
  std::u32string text;
};
struct NoDefault : Sound {  // error: the state needs a default constructor
  explicit NoDefault(int);
};
struct OpaqueOutcome : Sound {  // error: this type cannot be serialised
  // first: include_the_cereal_header_for() [with T = Opaque<2>]
  using Outcome = std::expected<int, Opaque<2>>;
  Outcome apply(const ApplyContext&, const int&);
};
struct NoAnswer : Sound {  // error: a state with a Query needs
  using Query = int;
};
struct OpaqueAnswer : Sound {  // error: this type cannot be serialised
  // first: include_the_cereal_header_for() [with T = Opaque<3>]
  using Query = int;
  Opaque<3> answer(const int&) const;
};
struct LocalIsUnused : Sound {  // error: a state with a Local needs
  using Local = int;
};
struct WithClusterAt : Sound {  // error: instead of cluster_at(round), return the members
  std::shared_ptr<const synod::Cluster> cluster_at(synod::RoundNum) const;
};
struct WithGenericClusterAt : Sound {  // error: instead of cluster_at(round), return the members
  std::shared_ptr<const synod::Cluster> cluster_at(auto) const { return nullptr; }
};
struct WithOwnId : Sound {  // error: the node ignores an entry's id()
  struct Entry {
    const synod::EntryId& id() const;
    void serialize(auto& /*archive*/) {}
  };
  Outcome apply(const synod::ApplyContext&, const Entry&);
};
struct WrongDigest : Sound {  // error: digest() must have the signature
  std::uint64_t digest();
};
struct HalfVersioned : Sound {  // error: a state with versions needs both
  static constexpr synod::StateVersion kVersion = 1;
};
struct MisspeltWakeAt : Sound {  // error: a state that wants to be called at a time needs both
  std::optional<synod::LogTime> wakeup_at() const;
  void on_time(const ApplyContext&);
};
struct OmitsAComponent : Sound {  // error: must list each member that is a component
  synod::Membership members;
};

// As a program would use it.
template <class S, class Entry = int>
void use(const Entry& entry = 1) {
  asio::io_context io;
  synod::Node<S> node(io, {}, nullptr, nullptr);
  synod::Client<S> client(io, {});
  (void)node.async_append(entry, asio::use_future).get().ok();
  node.async_read([](const S&) { return 1; }, [](absl::StatusOr<int>) {});
  client.async_append(entry, [](const auto&) {});
  (void)synod::serve<S>({});
}
template <class S, class Entry = int>
void simulate(const Entry& entry = 1) {
  (void)synod::simulation::check<S>({.entries = [entry](synod::Prng&) { return entry; }});
}

void use_all() {
  use<NoEntry>();
  use<NoOutcome>();
  use<EntryWithoutDefault>();
  use<NoContext>();
  use<ReturnsNothing>();
  use<NoSnapshots>();
  use<NoHeaderOfCereal>();
  use<NoDefault>();
  use<OpaqueOutcome>();
  use<NoAnswer>();
  use<OpaqueAnswer>();
  use<LocalIsUnused>();
  use<WithClusterAt>();
  use<WithGenericClusterAt>();
  use<WithOwnId>(WithOwnId::Entry());
  use<WrongDigest>();
  use<HalfVersioned>();
  use<MisspeltWakeAt>();
  use<OmitsAComponent>();
  use<OpaqueEntry>(Opaque<1>());
  simulate<NoEntry>();
  simulate<NoOutcome>();
  simulate<NoContext>();
  simulate<NoSnapshots>();
  simulate<OpaqueEntry>(Opaque<1>());
}
