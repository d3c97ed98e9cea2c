// File: compatibility.hpp
//
// Tests whether two releases of a state can share a cluster: docs/how-to/change-state.md.
#pragma once

#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <variant>

#include <synod/detail/service/versioned_answer.hpp>
#include <synod/detail/state_adapter.hpp>
#include <synod/prng.hpp>
#include <synod/simulation/detail/checked_entries.hpp>
#include <synod/simulation/detail/value_text.hpp>

namespace synod::simulation {

namespace compatibility_detail {
using MakeState = std::unique_ptr<StateMachine> (*)();
using MakeEntry = std::function<Entry(Prng&, std::string& text)>;

template <class S>
std::unique_ptr<StateMachine> make_state() {
  return std::make_unique<StateAdapter<S>>(std::make_unique<S>());
}
// Returns how the answers of the two states differ; empty if they do not.
using CompareAnswers = std::function<std::string(const StateMachine&, const StateMachine&, Prng&)>;
std::string compare(MakeState make_old, MakeState make_new, const MakeEntry& make_entry,
                    std::uint64_t count, const CompareAnswers& answers = nullptr);

template <class New>
MakeEntry entry_maker(const std::function<typename New::Entry(Prng&)>& entries) {
  return [&entries](Prng& prng, std::string& text) {
    const typename New::Entry typed = entries(prng);
    text = text_of(typed);
    Bytes bytes;
    const StateVersion of_fields = write_value(typed, bytes);
    Entry entry{.id = {},
                .kind = EntryKind::kState,
                .tag = std::max(of_fields, version_needed_by<New>(typed)),
                .payload = Payload::of(bytes)};
    if constexpr (AsksForCallers<New>) entry.enclose(draw_caller(prng));
    return entry;
  };
}

// What a client of the old release reads for the bytes of a query: the bytes of the answer without
// the fields that it skips, or why there are none.
template <class S>
std::variant<Bytes, std::string> reply_of(const StateMachine& machine, const Bytes& asked) {
  const S& state = *static_cast<const StateAdapter<S>&>(machine).state();
  typename S::Query query{};
  if (!decode_value(asked, query).empty()) return "the query does not decode";
  std::variant<Bytes, std::string> reply = "the query waits";
  const Caller caller = Caller::server();
  const std::string thrown = adapter::caught("answer()", [&] {
    if constexpr (LetsQueriesWait<S>) {
      if (call_waits_for(state, caller, query).has_value()) return;
    }
    with_answer(state, caller, query, [&](const auto& answer) {
      guarded::write(answer, reply.template emplace<Bytes>(), guarded::kEveryVersion,
                     machine.version());
    });
  });
  if (!thrown.empty()) reply = "the query fails";
  return reply;
}

template <class Old, class New>
CompareAnswers answer_comparer(std::function<typename New::Query(Prng&)> queries) {
  return [queries](const StateMachine& older, const StateMachine& newer, Prng& prng) {
    const typename New::Query query = queries(prng);
    Bytes asked;
    StateVersion of_fields = 0;
    if (version_needed_by_query<New>(query) > older.version() ||
        !adapter::caught("serialize()", [&] { of_fields = write_value(query, asked); }).empty() ||
        of_fields > older.version() || reply_of<Old>(older, asked) == reply_of<New>(newer, asked)) {
      return std::string();
    }
    return "the answers to the query " + text_of(query) +
           " differ: a new answer needs an added field, or a new kind of query, with its version "
           "in "
           "version_of_query(). snapshot_version() hides no field from a client";
  };
}
}  // namespace compatibility_detail

// Runs both releases at the old one's version, on the entries that this version allows. After each
// entry it compares their outcomes, snapshots, digests, members and windows, and their answers to
// a default-constructed Query. Returns the first difference; empty if there is none.
template <State Old, State New>
[[nodiscard]] std::string find_incompatibility(std::function<typename New::Entry(Prng&)> entries,
                                               std::uint64_t count = 1000) {
  using namespace compatibility_detail;
  CompareAnswers answers;
  if constexpr (AnswersBytesFromMemory<Old> && AnswersBytesFromMemory<New>) {
    answers = answer_comparer<Old, New>([](Prng& /*prng*/) { return typename New::Query{}; });
  }
  return compare(make_state<Old>, make_state<New>, entry_maker<New>(entries), count, answers);
}

// The same, with the answers to what `queries` makes, as far as the old version allows it.
template <State Old, State New>
[[nodiscard]] std::string find_incompatibility(std::function<typename New::Entry(Prng&)> entries,
                                               std::function<typename New::Query(Prng&)> queries,
                                               std::uint64_t count = 1000) {
  using namespace compatibility_detail;
  return compare(make_state<Old>, make_state<New>, entry_maker<New>(entries), count,
                 answer_comparer<Old, New>(std::move(queries)));
}

}  // namespace synod::simulation
