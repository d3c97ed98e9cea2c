// File: versioned_answer.hpp
//
// Serialises the answer to a query, unless clients of the previous release could not read it. Not
// for applications.
#pragma once

#include <string>
#include <variant>

#include <synod/state.hpp>

namespace synod {

// Whether the state's answers, for each kind of query, can be serialised.
template <class S, class Query = S::Query>
inline constexpr bool kHasSerializableAnswers =
    // NOLINTNEXTLINE(readability-redundant-typename): a template argument needs it.
    Serializable<OrSilence<typename AnswerOf<S, Query>::Type>>;
template <class S, class... Kinds>
inline constexpr bool kHasSerializableAnswers<S, std::variant<Kinds...>> =
    // NOLINTNEXTLINE(readability-redundant-typename): a template argument needs it.
    (Serializable<OrSilence<typename AnswerOf<S, Kinds>::Type>> && ...);

// Whether a test can ask the state as a client would, without a database.
template <class S>
concept AnswersBytesFromMemory = !AnswersFromDatabase<S> && Serializable<typename S::Query> &&
                                 std::default_initializable<typename S::Query> &&
                                 AnswersQueries<S> && kHasSerializableAnswers<S>;

// A client does not know the cluster's version, so snapshot_version() cannot hide a new field of an
// answer from it. Until the upgrade, an answer that relies on that is refused: the operator can
// then still go back. Returns the reason, or nothing if the empty `out` has got the bytes.
template <class S, class Answer>
[[nodiscard]] std::string encode_answer(const Answer& answer, StateVersion version, Bytes& out) {
  if (!encode_value(answer, out)) return "the answer cannot be serialised";
  if (version >= versions_of<S>().newest.state) return {};
  Bytes hidden;
  guarded::write(answer, hidden, version, guarded::kEveryVersion);
  if (hidden == out) return {};
  return "the answer has a field that snapshot_version() hides at the cluster's version " +
         std::to_string(version) +
         ", but that guard works only in snapshots, and older clients could not read the answer. "
         "Give the answer a type without that field, or update all clients and raise the version";
}

}  // namespace synod
