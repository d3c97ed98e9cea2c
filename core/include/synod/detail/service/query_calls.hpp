// File: query_calls.hpp
//
// Finds and calls a state's answer() and waits_for(). Each may take a caller before the query, and
// a view after it. Each takes the whole Query, or else has overloads for the kinds in the variant.
// Below, `View…` is nothing, or the view of the state's database. Not for applications.
#pragma once

#include <optional>
#include <type_traits>
#include <utility>
#include <variant>

#include <synod/caller.hpp>
#include <synod/detail/or_silence.hpp>
#include <synod/query_topic.hpp>

namespace synod {
namespace query_calls {

template <class Kind, class Query>
inline constexpr bool kIsKind = false;
template <class Kind, class... Kinds>
inline constexpr bool kIsKind<Kind, std::variant<Kinds...>> = (std::is_same_v<Kind, Kinds> || ...);

// --- answer() ------------------------------------------------------------------------------------

template <class S, class Q, class... View>
concept TakesWithCaller = requires(const S& state, const Caller& caller, const Q& query,
                                   View&... view) { state.answer(caller, query, view...); };
template <class S, class Q, class... View>
concept Takes =
    TakesWithCaller<S, Q, View...> ||
    requires(const S& state, const Q& query, View&... view) { state.answer(query, view...); };
template <class S, class Q, class... View>
concept TakesWithOrWithoutView = Takes<S, Q, View...> || Takes<S, Q>;
template <class S, class Q, class... View>
concept GetsCaller =
    TakesWithCaller<S, Q, View...> || (!Takes<S, Q, View...> && TakesWithCaller<S, Q>);

// A view is needed as soon as one kind takes it.
template <class S, class Query, class... View>
inline constexpr bool kTakesEachKind = false;
template <class S, class... Kinds, class... View>
inline constexpr bool kTakesEachKind<S, std::variant<Kinds...>, View...> =
    (TakesWithOrWithoutView<S, Kinds, View...> && ...) && (Takes<S, Kinds, View...> || ...);
template <class S, class Query, class... View>
inline constexpr bool kOneKindGetsCaller = false;
template <class S, class... Kinds, class... View>
inline constexpr bool kOneKindGetsCaller<S, std::variant<Kinds...>, View...> =
    (GetsCaller<S, Kinds, View...> || ...);

// An answer() for the whole Query comes first, so overloads beside it do not change its bytes.
template <class S>
concept AnswersWhole =
    Takes<S, typename S::Query> || Takes<S, typename S::Query, typename S::Database::View>;
template <class S, class... View>
concept Answers = Takes<S, typename S::Query, View...> ||
                  (!AnswersWhole<S> && kTakesEachKind<S, typename S::Query, View...>);
template <class S, class... View>
concept AsksForCaller = TakesWithCaller<S, typename S::Query, View...> ||
                        (!AnswersWhole<S> && kOneKindGetsCaller<S, typename S::Query, View...>);

// --- waits_for() ---------------------------------------------------------------------------------

template <class S, class Q, class... View>
auto topic_for(S& state, const Caller& caller, const Q& query, View&... view)
    -> decltype(state.waits_for(caller, query, view...)) {
  return state.waits_for(caller, query, view...);
}
template <class S, class Q, class... View>
auto topic_for(S& state, const Caller& /*caller*/, const Q& query, View&... view)
    -> decltype(state.waits_for(query, view...)) {
  return state.waits_for(query, view...);
}
template <class S, class Q, class... View>
concept Waits = requires(S& state, const Caller& caller, const Q& query, View&... view) {
  query_calls::topic_for(state, caller, query, view...);
};

template <class S, class Query, class... View>
inline constexpr bool kOneKindWaits = false;
template <class S, class... Kinds, class... View>
inline constexpr bool kOneKindWaits<S, std::variant<Kinds...>, View...> =
    (Waits<S, Kinds, View...> || ...);

// A kind without a waits_for() never waits.
template <class S, class Kind, class... View>
std::optional<QueryTopic> topic_for_kind([[maybe_unused]] S& state,
                                         [[maybe_unused]] const Caller& caller,
                                         [[maybe_unused]] const Kind& kind,
                                         [[maybe_unused]] View&... view) {
  if constexpr (Waits<S, Kind, View...>) {
    return query_calls::topic_for(state, caller, kind, view...);
  } else if constexpr (Waits<S, Kind>) {
    return query_calls::topic_for(state, caller, kind);
  } else {
    using Mutable = std::remove_const_t<S>;
    static_assert(!Waits<Mutable, Kind, View...> && !Waits<Mutable, Kind>,
                  "synod::State: each waits_for() must be const");
    return std::nullopt;
  }
}

}  // namespace query_calls

// `asked` is what answer() takes: the whole Query, or one kind.
template <class S, class Asked, class... View>
  requires query_calls::TakesWithOrWithoutView<S, Asked, View...>
decltype(auto) call_answer(const S& state, [[maybe_unused]] const Caller& caller,
                           const Asked& asked, [[maybe_unused]] View&... view) {
  if constexpr (query_calls::TakesWithCaller<S, Asked, View...>) {
    return state.answer(caller, asked, view...);
  } else if constexpr (query_calls::Takes<S, Asked, View...>) {
    return state.answer(asked, view...);
  } else if constexpr (query_calls::TakesWithCaller<S, Asked>) {
    return state.answer(caller, asked);
  } else {
    return state.answer(asked);
  }
}

// Returns `use(asked)`, where `asked` is what the state's answer() takes of the query.
template <class S, class Use>
decltype(auto) with_asked(const typename S::Query& query, const Use& use) {
  if constexpr (query_calls::AnswersWhole<S>) {
    return use(query);
  } else {
    return std::visit(use, query);
  }
}

// Returns `use(answer)`, where the answer has the type for this kind of query, or is a Silence.
template <class S, class Use, class... View>
auto with_answer(const S& state, const Caller& caller, const typename S::Query& query,
                 const Use& use, View&... view) {
  return with_asked<S>(query, [&](const auto& asked) {
    return use(call_or_silence(
        [&]() -> decltype(auto) { return call_answer(state, caller, asked, view...); }));
  });
}

template <class S, class... View>
  requires query_calls::Waits<S, typename S::Query, View...>
decltype(auto) call_waits_for(S& state, const Caller& caller, const typename S::Query& query,
                              View&... view) {
  return query_calls::topic_for(state, caller, query, view...);
}
template <class S, class... View>
  requires(!query_calls::Waits<S, typename S::Query, View...> &&
           query_calls::kOneKindWaits<S, typename S::Query, View...>)
std::optional<QueryTopic> call_waits_for(S& state, const Caller& caller,
                                         const typename S::Query& query, View&... view) {
  return std::visit(
      [&](const auto& kind) { return query_calls::topic_for_kind(state, caller, kind, view...); },
      query);
}

namespace query_calls {

template <class S, class Asked, class... View>
using Answer =
    std::decay_t<decltype(call_answer(std::declval<const S&>(), std::declval<const Caller&>(),
                                      std::declval<const Asked&>(), std::declval<View&>()...))>;

}  // namespace query_calls
}  // namespace synod
