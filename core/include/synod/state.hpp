// File: state.hpp
//
// The application supplies a deterministic state machine as a plain class. docs/how-to/state.md
// writes one.
//
//   struct Calculator {              // No base class.
//     using Entry = Operation;       // For cereal, a Protobuf message, or a Payload of bytes.
//     using Outcome = Result;        // For the caller; a refusal is an outcome, too.
//     Outcome apply(const synod::ApplyContext&, const Operation&);
//                                    // Or std::variant<Outcome, synod::Eject>. If Outcome is
//                                    // void: void, or std::optional<synod::Eject>.
//     template <class Archive> void serialize(Archive&, std::uint32_t version);  // Snapshots.
//   };
//
// A state may also have
//   std::shared_ptr<const Cluster> cluster() const;
//                                    // The members that it wants; null: the founders.
//   std::uint64_t concurrency() const;
//                                    // Rounds under way at once; 1024 without it.
//   void skip(RoundNum);             // A round without an entry for the state (H24).
//   std::uint64_t digest() const;    // Equal states, equal digests.
//   std::optional<LogTime> wake_at() const;
//                                    // When it next wants on_time(); empty: never. Keep it cheap.
//   void on_time(const ApplyContext&);
//                                    // That time has come. It takes a Local or a Database as
//                                    // apply() does, and is repeated until wake_at() changes.
//   static constexpr bool kUsesDate = true;
//                                    // The nodes append the date for ApplyContext::date().
//   std::optional<QueryTopic> waits_for(const Query&) const;
//                                    // Empty: answer() may run. It may take a View if that does.
//   auto components() { return std::tie(members, leases); }
//                                    // Replicated parts of decorations; serialize() omits them.
//   using Local = …;                 // Not replicated: one for each node, kept across snapshots.
//                                    // apply() gets it as a third argument, `Local&`.
//   void on_loaded(Local&) const;    // The state came from a snapshot.
//   using Piece = …;                 // For a large state: docs/how-to/databases.md.
//   auto freeze() const;             // A function that returns each piece, then std::nullopt.
//   void restore(Piece);
//   static constexpr synod::StateVersion kVersion = …, kOldestVersion = …;
//                                    // For later releases: docs/how-to/change-state.md.
//   static synod::StateVersion version_of(const Entry&);  // Required with kVersion.
//   static synod::StateVersion version_of_query(const Query&);
//   void upgrade(synod::StateVersion to);
//   using Database = …;              // For a state on disk: docs/how-to/databases.md.
//
// If Query is a std::variant, each kind may have its own answer() and waits_for(), in place of
// those for the whole Query, and so its own type of answer. An outcome or an answer may be a
// std::expected.
//
// To learn who has called, apply() takes a CallContext in place of the ApplyContext, and answer()
// and waits_for() take a `const Caller&` before the query: docs/how-to/tls.md.
//
// Its constructor may take arguments: synod/state_arguments.hpp.
//
// Everything must be deterministic: no clock, no random numbers, nothing of the machine. All calls
// come on the node's thread, unless the state is on disk. An exception never ends the node: while
// the node saves the state, it makes that snapshot fail; otherwise it ejects the state.
#pragma once

#include <concepts>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <type_traits>
#include <variant>
#include <vector>

#include <synod/added_fields.hpp>
#include <synod/bytes.hpp>
#include <synod/caller.hpp>
#include <synod/cluster.hpp>
#include <synod/component.hpp>
#include <synod/detail/component_census.hpp>
#include <synod/detail/or_silence.hpp>
#include <synod/detail/service/apply_link.hpp>
#include <synod/detail/service/query_calls.hpp>
#include <synod/detail/stand_in.hpp>
#include <synod/entry.hpp>
#include <synod/guarded_archive.hpp>
#include <synod/log_time.hpp>
#include <synod/query_topic.hpp>
#include <synod/state_machine.hpp>
#include <synod/types.hpp>

namespace synod {

class Database;  // synod/database.hpp

// Where an entry takes effect: the same on every node. There is no coordination number in it,
// because nodes may learn one entry under different ones.
struct ApplyContext {
  RoundNum round;
  EntryId id;                // Of the process or session that appended it, and its number there.
  StateVersion version = 0;  // The cluster's, in this round.
  // The node sets it. A test that calls apply() itself may give a LogTime, which now() returns.
  ApplyLink link = {};

  // The replicated time, which never steps back. The first call starts the state's clock at zero,
  // so all nodes must make it in the same round.
  [[nodiscard]] LogTime now() const { return link.now(); }
  // A deadline that now() does not reach before `duration` has passed by the clocks of a majority.
  template <std::convertible_to<Duration> Length = Duration>
  [[nodiscard]] LogTime after(Length duration) const {
    return now() + kTimeResolution + duration;
  }
  // The date that a node has last written into the log, ahead of an append. Empty before the first
  // one, which needs kUsesDate. It trusts one clock, so make deadlines with after().
  [[nodiscard]] std::optional<LogDate> date() const { return link.date(); }
  // Makes the node call waits_for() again, after this round, for the queries that wait for `topic`.
  void notify(QueryTopic topic) const { link.notify(topic); }
  // The same for something that one caller takes, such as a job. Each node answers only its oldest
  // query that is ready. It answers further ones step by step, as long as the state stays ready.
  void notify_one(QueryTopic topic) const { link.notify(topic, /*is_for_one=*/true); }

  SYNOD_PRINTED(round, id, version, link);
};

// If apply() takes this in place of an ApplyContext, each entry carries its caller through the log.
struct CallContext : ApplyContext {
  Caller caller = {};

  SYNOD_PRINTED(round, id, version, link, caller);
};

// apply() may also return synod::Eject{reason} if the state has become unusable. The node then runs
// without a state until it gets a snapshot.

// The number of rounds in flight if the state has no concurrency().
inline constexpr std::uint64_t kDefaultConcurrency = 1024;

// --- The pieces, each with a name that shows up in messages --------------------------------------

template <class S>
concept NamesEntryType = requires { typename S::Entry; };
template <class S>
concept NamesOutcomeType = requires { typename S::Outcome; };
template <class S>
concept HasLocal = requires { typename S::Local; };
template <class S>
struct LocalOf {
  using Type = std::monostate;
};
template <HasLocal S>
struct LocalOf<S> {
  using Type = typename S::Local;
};

// A state on disk: docs/how-to/databases.md.
template <class S>
concept OnDisk =
    requires { typename S::Database::View; } && std::is_base_of_v<Database, typename S::Database>;
// The database takes the place of the Local. Only the object that applies the entries has one.
template <OnDisk S>
  requires(!HasLocal<S>)
struct LocalOf<S> {
  using Type = typename S::Database*;
};
template <class S>
concept HasCreate =
    requires(const S& state, typename S::Database& database) { state.create(database); };
template <class S>
concept HasPrevious =
    requires(S& state, const typename S::Previous& previous, typename S::Database& database) {
      state.import(previous, database);
    };
template <class S>
concept UpgradesDatabase =
    OnDisk<S> && requires(const S& state, StateVersion to, typename S::Database& database) {
      state.upgrade(to, database);
    };
template <class S>
concept DigestsDatabase = OnDisk<S> && requires(const S& state, typename S::Database& database) {
  { state.digest(database) } -> std::convertible_to<std::uint64_t>;
};

template <class S>
concept AnswersFromDatabase = OnDisk<S> && query_calls::Answers<S, typename S::Database::View>;

template <OnDisk S>
auto call_apply(S& state, const auto& context, const typename S::Entry& entry,
                typename S::Database* database)
    -> decltype(state.apply(context, entry, *database)) {
  return state.apply(context, entry, *database);
}
template <HasLocal S>
auto call_apply(S& state, const auto& context, const typename S::Entry& entry,
                typename S::Local& local) -> decltype(state.apply(context, entry, local)) {
  return state.apply(context, entry, local);
}
template <class S>
  requires(!HasLocal<S>)
auto call_apply(S& state, const auto& context, const typename S::Entry& entry, std::monostate&)
    -> decltype(state.apply(context, entry)) {
  return state.apply(context, entry);
}
template <class S, class Context>
concept AppliesIn =
    requires(S& state, const Context& context, const typename S::Entry& entry,
             typename LocalOf<S>::Type& local) { call_apply(state, context, entry, local); };
// Whether the state's entries need an envelope.
template <class S>
concept AsksForCallers = !AppliesIn<S, ApplyContext> && AppliesIn<S, CallContext>;
template <class S>
using ContextOf = std::conditional_t<AsksForCallers<S>, CallContext, ApplyContext>;
template <class S>
using ApplyReturn = decltype(call_apply(std::declval<S&>(), std::declval<const ContextOf<S>&>(),
                                        std::declval<const typename S::Entry&>(),
                                        std::declval<typename LocalOf<S>::Type&>()));
template <class S>
concept AppliesEntries = requires { typename ApplyReturn<S>; };

// A client only writes entries, while a node also reads them.
template <class S>
concept HasWritableEntry =
    Serializable<typename S::Entry> ||
    cereal::traits::is_output_serializable<typename S::Entry, GuardedOutputArchive>::value;
template <class S>
concept HasSoundEntry =
    Serializable<typename S::Entry> && std::default_initializable<typename S::Entry>;

// The state's Entry and Outcome. A stand-in takes the place of one that check_state() refuses.
template <class S>
using EntryOf = typename stand_in::Entry<S, HasWritableEntry<S>>::Type;
template <class S>
using DecodedEntryOf = typename stand_in::Entry<S, HasSoundEntry<S>>::Type;
template <class S>
using OutcomeOf = typename stand_in::Outcome<S, NamesOutcomeType<S>>::Type;
// What the library keeps of an outcome: Silence for `void`.
template <class S>
using OutcomeValue = OrSilence<OutcomeOf<S>>;

template <class S>
concept ApplyCanEject =
    AppliesEntries<S> &&
    std::same_as<ApplyReturn<S>,
                 std::conditional_t<std::is_void_v<typename S::Outcome>, std::optional<Eject>,
                                    std::variant<OutcomeValue<S>, Eject>>>;
template <class S>
concept AppliesToOutcome =
    AppliesEntries<S> &&
    (ApplyCanEject<S> || std::convertible_to<ApplyReturn<S>, typename S::Outcome>);

template <class S>
concept HasCluster = requires(const S& state) {
  { state.cluster() } -> std::convertible_to<std::shared_ptr<const Cluster>>;
};
template <class S>
concept HasConcurrency = requires(const S& state) {
  { state.concurrency() } -> std::convertible_to<std::uint64_t>;
};
template <class S>
concept HasSkip = requires(S& state, RoundNum round) { state.skip(round); };
template <class S>
concept HasDigest = requires(const S& state) {
  { state.digest() } -> std::convertible_to<std::uint64_t>;
};
template <class S>
concept HasWakeAt = requires(const S& state) {
  { state.wake_at() } -> std::convertible_to<std::optional<LogTime>>;
};
template <class S>
concept HasOnTime = requires(S& state, const ApplyContext& context) { state.on_time(context); };
template <class S>
concept HasOnTimeWithLocal = requires(
    S& state, const ApplyContext& context,
    std::conditional_t<OnDisk<S>, std::remove_pointer_t<typename LocalOf<S>::Type>,
                       typename LocalOf<S>::Type>& local) { state.on_time(context, local); };
template <class S>
concept TiesComponents =
    requires(S& state) { std::tuple_size<decltype(state.components())>::value; };
// A program that chooses its components at run time returns a vector.
template <class S>
concept HasComponents = TiesComponents<S> || requires(S& state) {
  { state.components() } -> std::same_as<std::vector<Component*>>;
};
template <class S>
concept HasOnLoaded =
    requires(const S& state, typename S::Local& local) { state.on_loaded(local); };
// The function that freeze() returns may read the live state instead of a copy. In that case,
// apply() must save the old value whenever it changes data that the function has not returned yet.
// To set that up, freeze() may change the state, so it need not be const. Several such functions
// may exist at once, and the node may destroy one early. None outlives the state.
template <class S>
concept HasPieces =
    Serializable<typename S::Piece> && std::default_initializable<typename S::Piece> &&
    requires(S& state, typename S::Piece piece, std::decay_t<decltype(state.freeze())> next) {
      { next() } -> std::same_as<std::optional<typename S::Piece>>;
      state.restore(std::move(piece));
    };

template <class S>
concept HasVersion = requires { S::kVersion; };
template <class S>
concept HasVersionOf = requires(const typename S::Entry& entry) {
  { S::version_of(entry) } -> std::same_as<StateVersion>;
};
template <class S>
concept HasUpgrade = requires(S& state, StateVersion to) { state.upgrade(to); };

template <class S>
consteval VersionRange versions_of() {
  VersionRange range;
  if constexpr (HasVersion<S>) range.newest.state = StateVersion{S::kVersion};
  if constexpr (requires { S::kOldestVersion; })
    range.oldest.state = StateVersion{S::kOldestVersion};
  return range;
}

// What version_of() says. The added fields of the entry may need more.
template <class S>
[[nodiscard]] StateVersion version_needed_by([[maybe_unused]] const EntryOf<S>& entry) {
  if constexpr (HasVersionOf<S> && HasWritableEntry<S>) return S::version_of(entry);
  return 0;
}

template <class S>
concept HasVersionOfQuery = requires(const typename S::Query& query) {
  { S::version_of_query(query) } -> std::same_as<StateVersion>;
};
template <class S>
[[nodiscard]] StateVersion version_needed_by_query(
    [[maybe_unused]] const typename S::Query& query) {
  if constexpr (HasVersionOfQuery<S>) return S::version_of_query(query);
  return 0;
}

// These detect a member with the right name but a wrong signature, which the node would ignore.
template <class S>
concept MentionsCluster = requires { &S::cluster; };
template <class S>
concept MentionsClusterAt =
    requires { &S::cluster_at; } || requires(S& state, RoundNum round) { state.cluster_at(round); };
template <class S>
concept EntryBringsId = requires(const typename S::Entry& entry) {
  { auto(entry.id()) } -> std::same_as<EntryId>;
};
template <class S>
concept MentionsConcurrency = requires { &S::concurrency; };
template <class S>
concept MentionsSkip = requires { &S::skip; };
template <class S>
concept MentionsPieces = requires(S& state) {
  state.freeze();
} || requires(S& state, typename S::Piece piece) { state.restore(std::move(piece)); };
template <class S>
concept MentionsDigest = requires { &S::digest; };
template <class S>
concept MentionsWakeAt = requires(S& state) {
  { state.wake_at() } -> std::convertible_to<std::optional<LogTime>>;
};
template <class S>
concept MentionsOnTime = HasOnTime<S> || HasOnTimeWithLocal<S> || requires {
  requires std::is_member_function_pointer_v<decltype(&S::on_time)>;
};
template <class S>
concept MentionsComponents = requires { &S::components; };
template <class S>
concept MentionsUpgrade = HasVersion<S> && requires { &S::upgrade; };
template <class S>
concept MentionsVersionOfQuery = requires { &S::version_of_query; };
template <class S>
concept MentionsOnLoaded = HasLocal<S> && requires { &S::on_loaded; };

template <class S>
concept State =
    NamesEntryType<S> && NamesOutcomeType<S> && HasSoundEntry<S> &&
    std::copyable<OutcomeValue<S>> && AppliesToOutcome<S> && (Serializable<S> || OnDisk<S>);

// These two parts of check_state() also concern a client.
template <class S>
consteval bool check_entry() {
  static_assert(NamesEntryType<S>,
                "synod::State: the type of the entries is missing, `using Entry = …;`");
  if constexpr (NamesEntryType<S>) {
    static_assert(std::default_initializable<typename S::Entry>,
                  "synod::State: Entry needs a default constructor");
    static_assert(guarded::check_serializable<typename S::Entry>());
  }
  return true;
}
template <class S>
consteval bool check_outcome() {
  static_assert(NamesOutcomeType<S>,
                "synod::State: the result type of apply() is missing, `using Outcome = …;`. It may "
                "be void");
  return true;
}

// Sessions need it: the cluster keeps outcomes for retries, and sends them to other processes.
template <class S>
concept KeepsOutcomes = NamesOutcomeType<S> && Serializable<OutcomeValue<S>> &&
                        std::default_initializable<OutcomeValue<S>>;
template <class S>
consteval bool check_kept_outcomes() {
  static_assert(std::default_initializable<OutcomeValue<S>>,
                "synod::State: sessions, clients and a state on disk need an Outcome that has a "
                "default constructor");
  return guarded::check_serializable<OutcomeValue<S>>() && check_outcome<S>();
}

// Whether clients in other processes can ask the state (synod/client.hpp).
template <class S>
concept AnswersQueries = AnswersFromDatabase<S> || query_calls::Answers<S>;
// Whether each kind of query has its own answer().
template <class S>
concept AnswersByKind = AnswersQueries<S> && !query_calls::AnswersWhole<S>;
// Whether the state decides what each user may read.
template <class S>
concept AnswersByCaller =
    (AnswersFromDatabase<S> && query_calls::AsksForCaller<S, typename S::Database::View>) ||
    (!AnswersFromDatabase<S> && query_calls::AsksForCaller<S>);
// What a caller may ask: one kind of query if each has its own answer(), and otherwise anything
// that converts to the Query.
template <class Q, class S>
concept QueryFor =
    (AnswersByKind<S> && query_calls::kIsKind<std::remove_cvref_t<Q>, typename S::Query>) ||
    (AnswersQueries<S> && !AnswersByKind<S> && std::convertible_to<const Q&, typename S::Query>);
// What answer() gets when a caller asks a Q.
template <class Q, class S>
using AskedAs = std::conditional_t<AnswersByKind<S>, std::remove_cvref_t<Q>, typename S::Query>;
template <class S>
concept MentionsQuery = requires { typename S::Query; };

// The type of a state's answer to a Q.
template <class S, class Q = typename S::Query>
struct AnswerOf {
  using Type = query_calls::Answer<S, AskedAs<Q, S>>;
};
template <AnswersFromDatabase S, class Q>
struct AnswerOf<S, Q> {
  using Type = query_calls::Answer<S, AskedAs<Q, S>, typename S::Database::View>;
};

template <class S>
concept WaitsInDatabase = OnDisk<S> && requires(const S& state, const typename S::Query& query,
                                                typename S::Database::View& view) {
  { call_waits_for(state, {}, query, view) } -> std::same_as<std::optional<QueryTopic>>;
};
// Whether a query may have to wait until the state is ready for it.
template <class S>
concept LetsQueriesWait =
    WaitsInDatabase<S> || requires(const S& state, const typename S::Query& query) {
      { call_waits_for(state, {}, query) } -> std::same_as<std::optional<QueryTopic>>;
    };
template <class S>
concept MentionsWaitsFor = requires(S& state, const typename S::Query& query) {
  requires std::same_as<decltype(call_waits_for(state, {}, query)), std::optional<QueryTopic>> ||
               std::same_as<decltype(call_waits_for(state, {}, query)), QueryTopic>;
};

template <class S>
consteval bool check_time_and_waiting() {
  static_assert(!(MentionsWakeAt<S> || MentionsOnTime<S>) ||
                    (HasWakeAt<S> && (HasOnTime<S> || HasOnTimeWithLocal<S>)),
                "synod::State: a state that wants to be called at a time needs both "
                "`std::optional<synod::LogTime> wake_at() const` and "
                "`void on_time(const synod::ApplyContext&)`");
  static_assert(!MentionsWaitsFor<S> || LetsQueriesWait<S>,
                "synod::State: waits_for() must have the signature "
                "`std::optional<synod::QueryTopic> waits_for(const Query&) const`");
  static_assert(!WaitsInDatabase<S> || AnswersFromDatabase<S>,
                "synod::State: if waits_for() takes a View, answer() must take one too");
  return true;
}

template <class S>
consteval bool check_versions() {
  static_assert(
      HasVersion<S> == HasVersionOf<S> || !NamesEntryType<S>,
      "synod::State: a state with versions needs both `static constexpr synod::StateVersion "
      "kVersion` and `static synod::StateVersion version_of(const Entry&)`");
  static_assert(versions_of<S>().newest.includes(versions_of<S>().oldest),
                "synod::State: kOldestVersion must not exceed kVersion");
  static_assert(
      !MentionsUpgrade<S> || HasUpgrade<S> || OnDisk<S>,
      "synod::State: upgrade() must have the signature `void upgrade(synod::StateVersion to)`");
  static_assert(!MentionsVersionOfQuery<S> || HasVersionOfQuery<S>,
                "synod::State: version_of_query() must have the signature `static "
                "synod::StateVersion version_of_query(const Query&)`");
  return true;
}

template <class S>
consteval bool check_disk_state() {
  if constexpr (OnDisk<S>) {
    static_assert((AppliesEntries<S> || !NamesEntryType<S>) && !HasLocal<S>,
                  "synod::State: a state on disk has no Local, and needs "
                  "`Outcome apply(const synod::ApplyContext&, const Entry&, Database&)`");
    static_assert(check_kept_outcomes<S>());
    static_assert(!MentionsPieces<S>,
                  "synod::State: the database gives the pieces of a state on disk");
    static_assert(
        !requires { &S::create; } || HasCreate<S>,
        "synod::State: create() must have the signature `void create(Database&) const`");
    static_assert(
        !requires { typename S::Previous; } || HasPrevious<S>,
        "synod::State: a state with a Previous needs `void import(const Previous&, Database&)`");
    static_assert(!MentionsUpgrade<S> || HasUpgrade<S> || UpgradesDatabase<S>,
                  "synod::State: upgrade() must have the signature "
                  "`void upgrade(synod::StateVersion to, Database&) const`");
  }
  return true;
}

// Returns true, or makes the compiler name the missing member.
template <class S>
consteval bool check_state() {
  if constexpr (check_entry<S>() && check_outcome<S>() && NamesEntryType<S> &&
                NamesOutcomeType<S>) {
    static_assert(std::copyable<OutcomeValue<S>>, "synod::State: Outcome must be copyable");
    static_assert(
        HasLocal<S> || OnDisk<S> || AppliesEntries<S>,
        "synod::State: `Outcome apply(const synod::ApplyContext&, const Entry&)` is missing");
    static_assert(!HasLocal<S> || OnDisk<S> || AppliesEntries<S>,
                  "synod::State: a state with a Local needs "
                  "`Outcome apply(const synod::ApplyContext&, const Entry&, Local&)`");
    static_assert(!AppliesEntries<S> || AppliesToOutcome<S>,
                  "synod::State: apply() must return Outcome or std::variant<Outcome, "
                  "synod::Eject>. If it returns nothing, write `using Outcome = void;`");
  }
  static_assert(
      Serializable<S> || OnDisk<S>,
      "synod::State: the state needs cereal's serialize(), or save() and load(), for snapshots");
  static_assert(!EntryBringsId<S>,
                "synod::State: the node ignores an entry's id(), so a retry would take effect "
                "twice: remove it, and use sessions for retries");
  static_assert(!MentionsClusterAt<S>,
                "synod::State: instead of cluster_at(round), return the members that the state "
                "wants from `std::shared_ptr<const synod::Cluster> cluster() const`");
  static_assert(!MentionsCluster<S> || HasCluster<S>,
                "synod::State: cluster() must have the signature "
                "`std::shared_ptr<const synod::Cluster> cluster() const`");
  static_assert(!MentionsConcurrency<S> || HasConcurrency<S>,
                "synod::State: concurrency() must have the signature "
                "`std::uint64_t concurrency() const`");
  static_assert(!MentionsQuery<S> || AnswersQueries<S>,
                "synod::State: a state with a Query needs `auto answer(const Query&) const`, or "
                "one answer() for each kind in the variant");
  static_assert(!MentionsSkip<S> || HasSkip<S>,
                "synod::State: skip() must have the signature `void skip(synod::RoundNum)`");
  static_assert(
      !MentionsPieces<S> || HasPieces<S> || OnDisk<S>,
      "synod::State: a state in pieces needs a serialisable `Piece`, `void restore(Piece)`, and a "
      "`freeze()` that returns a function like `std::optional<Piece>()`");
  static_assert(!MentionsDigest<S> || HasDigest<S> || DigestsDatabase<S>,
                "synod::State: digest() must have the signature `std::uint64_t digest() const`");
  static_assert(!MentionsComponents<S> || HasComponents<S>,
                "synod::State: `auto components()` must return a std::tie of components");
  static_assert(component_census::lists_all<S>(),
                "synod::State: `auto components()` must list each member that is a component");
  static_assert(std::default_initializable<typename LocalOf<S>::Type>,
                "synod::State: Local needs a default constructor");
  static_assert(!MentionsOnLoaded<S> || HasOnLoaded<S>,
                "synod::State: on_loaded() must have the signature `void on_loaded(Local&) const`");
  return check_versions<S>() && check_disk_state<S>() && check_time_and_waiting<S>();
}

// --- Typed commands ------------------------------------------------------------------------------

// Something that can be appended and has a result type of its own:
//   struct Add { using Result = double; Operation entry() const; static Result project(const
//   Outcome&); };
template <class C, class S>
concept CommandFor = requires(const C& command, const OutcomeValue<S>& outcome) {
  typename C::Result;
  { command.entry() } -> std::convertible_to<EntryOf<S>>;
  { C::project(outcome) } -> std::convertible_to<typename C::Result>;
};
template <class R, class S>
concept Appendable = std::same_as<R, EntryOf<S>> || CommandFor<R, S>;
// Such as one alternative of an entry that is a std::variant.
template <class R, class S>
concept ConvertsToEntry =
    !Appendable<std::remove_cvref_t<R>, S> && std::convertible_to<R, EntryOf<S>>;

}  // namespace synod
