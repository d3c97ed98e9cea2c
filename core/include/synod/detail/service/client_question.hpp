// File: client_question.hpp
//
// Puts a client's query to a typed state. Not for applications: they use synod/client_port.hpp.
#pragma once

#include <optional>
#include <string>
#include <variant>

#include <absl/cleanup/cleanup.h>

#include <synod/detail/client_service.hpp>
#include <synod/detail/service/typed_query.hpp>
#include <synod/detail/service/versioned_answer.hpp>
#include <synod/fields.hpp>

namespace synod {

// A Question, as synod/detail/service/typed_query.hpp describes it.
template <class S>
struct ClientQuestion {
  using Result = absl::StatusOr<Payload>;

  [[nodiscard]] bool has_caller() const { return observer == nullptr || observer->has_client(); }
  [[nodiscard]] std::variant<QueryTopic, Result> put(StateVersion version, const S& state,
                                                     auto&... view) const {
    if (observer != nullptr && !observer->on_enter())
      return Result(append_request::invalid("the client has gone"));
    const absl::Cleanup at_return = [this] {
      if (observer != nullptr) observer->on_return();
    };
    const QueryWait waiting = observer != nullptr ? observer->waiting() : QueryWait::kForAnswer;
    const std::optional<QueryTopic> topic = query_detail::topic_of(state, *caller, query, view...);
    if (topic.has_value() && waiting != QueryWait::kNever) return *topic;
    if (topic.has_value() || waiting == QueryWait::kForReadiness) return Result(not_ready_status());

    Bytes bytes;
    const auto encode = [&](const auto& answer) {
      return encode_answer<S>(answer, version, bytes);
    };
    const std::string refusal = with_answer(state, *caller, query, encode, view...);
    if (!refusal.empty()) return Result(append_request::invalid(refusal));
    if (observer != nullptr && !observer->on_answered(bytes.size()))
      return Result(append_request::invalid("nobody can take the answer"));
    const Payload payload = Payload::of(std::move(bytes));
    return Result(with_round ? to_payload(WithRound<Payload>{round(view...), payload}) : payload);
  }
  [[nodiscard]] RoundNum round() const { return core->view().applied; }
  [[nodiscard]] static RoundNum round(const auto& view) { return view.round(); }

  S::Query query;
  CallerPtr caller;
  bool with_round = false;
  QueryObserverPtr observer;  // May be null.
  const NodeCore* core;       // It calls put(), so it lives.
};

}  // namespace synod
