// File: check_functions.hpp
//
// Wraps the functions that the user passes to check(). A static_assert explains a wrong signature.
// Each wrapper is empty by default.
#pragma once

#include <concepts>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include <synod/detail/service/versioned_answer.hpp>
#include <synod/prng.hpp>
#include <synod/simulation/detail/value_text.hpp>
#include <synod/state.hpp>
#include <synod/types.hpp>

namespace synod::simulation {

// A rule's result: empty, or a description of the violation.
using Complaint = std::optional<std::string>;

[[nodiscard]] inline Complaint complaint_of(bool holds) {
  return holds ? Complaint() : Complaint("it does not hold");
}
[[nodiscard]] inline Complaint complaint_of(Complaint complaint) { return complaint; }

template <class F, class... Arguments>
concept Rule = requires(F& rule, Arguments... arguments) {
  { complaint_of(rule(arguments...)) } -> std::same_as<Complaint>;
};

// A state of one node, as it is after `applied`.
template <class S>
struct NodeState {
  NodeId node;
  RoundNum applied;
  const S& state;
};

// Makes the next entry: `Entry(synod::Prng&)`.
template <class S>
class EntrySource {
 public:
  EntrySource() = default;
  template <class F>
    requires(!std::same_as<std::decay_t<F>, EntrySource>)
  EntrySource(F source) {
    constexpr bool kFits = std::is_invocable_r_v<EntryOf<S>, F&, Prng&>;
    static_assert(
        kFits,
        "synod::simulation::check: .entries must be callable with `synod::Prng&` and return "
        "a value convertible to the state's Entry");
    if constexpr (kFits) source_ = std::move(source);
  }
  explicit operator bool() const { return source_ != nullptr; }
  [[nodiscard]] EntryOf<S> operator()(Prng& prng) const { return source_(prng); }

 private:
  std::function<EntryOf<S>(Prng&)> source_;
};

// An invariant that a state must satisfy after every round: `bool(const S&)`, or a function that
// returns the violation as a std::optional<std::string>.
template <class S>
class StateRule {
 public:
  StateRule() = default;
  template <class F>
    requires(!std::same_as<std::decay_t<F>, StateRule>)
  StateRule(F rule) {
    static_assert(
        Rule<F, const S&>,
        "synod::simulation::check: .invariant must be callable with `const State&` and return a "
        "bool, or a std::optional<std::string> with the error");
    if constexpr (Rule<F, const S&>) {
      rule_ = [rule = std::move(rule)](const S& state) mutable {
        return complaint_of(rule(state));
      };
    }
  }
  explicit operator bool() const { return rule_ != nullptr; }
  [[nodiscard]] Complaint operator()(const S& state) const { return rule_(state); }

 private:
  std::function<Complaint(const S&)> rule_;
};

// An invariant over the states of all running nodes, which may be at different rounds.
template <class S>
class ClusterRule {
 public:
  using States = std::vector<NodeState<S>>;
  ClusterRule() = default;
  template <class F>
    requires(!std::same_as<std::decay_t<F>, ClusterRule>)
  ClusterRule(F rule) {
    static_assert(Rule<F, const States&>,
                  "synod::simulation::check: .across_nodes must be callable with "
                  "`const std::vector<synod::simulation::NodeState<State>>&` and return a bool, or "
                  "a std::optional<std::string> with the error");
    if constexpr (Rule<F, const States&>) {
      rule_ = [rule = std::move(rule)](const States& states) mutable {
        return complaint_of(rule(states));
      };
    }
  }
  explicit operator bool() const { return rule_ != nullptr; }
  [[nodiscard]] Complaint operator()(const States& states) const { return rule_(states); }

 private:
  std::function<Complaint(const States&)> rule_;
};

// A client's read: a function of `const S&`, and optionally of a Prng& that selects the data. Its
// result must have operator<< or be serialisable, and must depend only on the arguments.
template <class S>
class StateReading {
 public:
  StateReading() = default;
  template <class F>
    requires(!std::same_as<std::decay_t<F>, StateReading>)
  StateReading(F reading) {
    constexpr bool kDraws = std::is_invocable_v<F&, const S&, Prng&>;
    static_assert(kDraws || std::is_invocable_v<F&, const S&>,
                  "synod::simulation::check: .read must be callable with `const State&`, or with "
                  "`(const State&, synod::Prng&)`");
    if constexpr (kDraws) {
      keep([reading](const S& state, Prng& prng) { return reading(state, prng); });
    } else if constexpr (std::is_invocable_v<F&, const S&>) {
      keep([reading](const S& state, Prng&) { return reading(state); });
    }
  }
  explicit operator bool() const { return reading_ != nullptr; }
  // The same seed selects the same data.
  [[nodiscard]] std::string operator()(const S& state, std::uint64_t seed) const {
    Prng prng(seed);
    return reading_(state, prng);
  }

 private:
  template <class F>
  void keep(F reading) {
    using Value = OrSilence<std::decay_t<std::invoke_result_t<F&, const S&, Prng&>>>;
    static_assert(
        Streamable<Value> || Serializable<Value>,
        "synod::simulation::check: the result of .read must have operator<< or serialize()");
    reading_ = [reading](const S& state, Prng& prng) {
      return text_of(call_or_silence([&] { return reading(state, prng); }));
    };
  }

  std::function<std::string(const S&, Prng&)> reading_;
};

// --- For a state on disk, these functions also get a view of its database.

template <OnDisk S>
class StateRule<S> {
 public:
  using View = typename S::Database::View;
  StateRule() = default;
  template <class F>
    requires(!std::same_as<std::decay_t<F>, StateRule>)
  StateRule(F rule) {
    static_assert(Rule<F, const S&, View&>,
                  "synod::simulation::check: for a state on disk, .invariant must be callable with "
                  "`(const State&, State::Database::View&)` and return a bool, or a "
                  "std::optional<std::string> with the error");
    if constexpr (Rule<F, const S&, View&>) {
      rule_ = [rule = std::move(rule)](const S& state, View& view) mutable {
        return complaint_of(rule(state, view));
      };
    }
  }
  explicit operator bool() const { return rule_ != nullptr; }
  [[nodiscard]] Complaint operator()(const S& state, View& view) const {
    return rule_(state, view);
  }

 private:
  std::function<Complaint(const S&, View&)> rule_;
};

template <OnDisk S>
class StateReading<S> {
 public:
  using View = typename S::Database::View;
  StateReading() = default;
  template <class F>
    requires(!std::same_as<std::decay_t<F>, StateReading>)
  StateReading(F reading) {
    constexpr bool kDraws = std::is_invocable_v<F&, const S&, View&, Prng&>;
    static_assert(kDraws || std::is_invocable_v<F&, const S&, View&>,
                  "synod::simulation::check: for a state on disk, .read must be callable with "
                  "`(const State&, State::Database::View&)`, and may also take a `synod::Prng&`");
    reading_ = [reading](const S& state, View& view, [[maybe_unused]] Prng& prng) {
      if constexpr (kDraws) {
        return shown(
            call_or_silence([&]() -> decltype(auto) { return reading(state, view, prng); }));
      } else {
        return shown(call_or_silence([&]() -> decltype(auto) { return reading(state, view); }));
      }
    };
  }
  explicit operator bool() const { return reading_ != nullptr; }
  // The same seed selects the same data.
  [[nodiscard]] std::string operator()(const S& state, View& view, std::uint64_t seed) const {
    Prng prng(seed);
    return reading_(state, view, prng);
  }

 private:
  template <class Value>
  [[nodiscard]] static std::string shown(const Value& value) {
    static_assert(
        Streamable<Value> || Serializable<Value>,
        "synod::simulation::check: the result of .read must have operator<< or serialize()");
    return text_of(value);
  }

  std::function<std::string(const S&, View&, Prng&)> reading_;
};

// The type of CheckOptions::queries.
template <class S>
struct QuerySourceOf {
  using Type = std::nullptr_t;
};
template <class S>
  requires((AnswersBytesFromMemory<S> && !OnDisk<S>) || LetsQueriesWait<S>)
struct QuerySourceOf<S> {
  using Type = std::function<typename S::Query(Prng&)>;
};

// The type of CheckOptions::database.
template <class S>
struct DatabaseSourceOf {
  using Type = std::nullptr_t;
};
template <OnDisk S>
struct DatabaseSourceOf<S> {
  using Type = std::function<std::unique_ptr<typename S::Database>(const std::string& directory)>;
};

}  // namespace synod::simulation
