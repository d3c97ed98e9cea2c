// File: old_append.hpp
//
// Appends an entry that brings its own id, with the results that release 0.1 gave (ADR 56). Not for
// applications.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <synod/compat/own_ids.hpp>
#include <synod/detail/typed_append.hpp>

namespace synod::compat {

SYNOD_OLD_NAMES_BEGIN
// Without a label, and for a later state, it works like TypedCalls with one entry.
template <class S, class R, class Done>
class OldAppend final : public PendingAppends {
 public:
  using Result = AppendEnding<R, S>;

  // `id` is nil unless it belongs in a label.
  OldAppend(StateAdapter<S>& adapter, Done done, const OldId& id)
      : adapter_(&adapter), done_(std::move(done)), label_{id} {}

  void finish_entry() override {
    if (!has_label()) return;
    // The copies of a session's entry must have the same bytes, and none can come too late.
    const bool is_fresh = !may_be_elsewhere() && !options.session.has_value();
    began_ = adapter_->applied();
    label_ = adapter_->label_for(label_.id, is_fresh);
    if (options.last_round != RoundNum::max()) label_.last_round = options.last_round;
    attach(entries[0], label_);
  }
  bool complete(std::size_t /*only*/, const RunResult& ended) override {
    const absl::StatusOr<AppendReceipt>& receipt = ended.first;
    done_(receipt.ok() ? result(*receipt) : failure(receipt.status()));
    return Done::kCompletion == Completion::kHeld;
  }
  void deliver(std::size_t /*only*/) override { done_.deliver(); }

 private:
  [[nodiscard]] bool has_id() const { return label_.id != OldId(); }
  [[nodiscard]] bool has_label() const { return has_id() || options.last_round != RoundNum::max(); }
  [[nodiscard]] bool is_as_in_0_1() const { return has_label() || is_old<S>(); }
  // Whether an earlier append may have had the same id.
  [[nodiscard]] bool may_be_elsewhere() const { return has_id() && !options.id_minted_here.value; }

  // The node does not know that the state's adapter skips repeats and expired entries.
  [[nodiscard]] Result result(const AppendReceipt& receipt) {
    std::optional<OutcomeValue<S>> outcome = adapter_->take(receipt.round);
    if (receipt.kept_outcome.has_value()) {
      outcome = StateAdapter<S>::decode_outcome(*receipt.kept_outcome);
    }
    if (outcome.has_value()) return append_request::project<R, S>(*std::move(outcome));
    const bool may_have_expired = adapter_->may_have_expired(receipt.round, label_);
    if (receipt.round == RoundNum() || !may_have_expired) {
      return earlier_outcome(receipt.id, may_have_expired);
    }
    if (has_id() && !may_be_elsewhere() && may_be_overtaken()) {
      return earlier_outcome(receipt.id, !adapter_->ids().has(label_.id));
    }
    return failure(to_status({.kind = AppendErrorKind::kClosed,
                              .fate = Fate::kDidNotHappen,
                              .detail = "the entry's last round is past, or too far ahead"}));
  }
  // Whether a repeat may have taken effect since this append began.
  [[nodiscard]] bool may_be_overtaken() const {
    return adapter_->ids().has(label_.id) ||
           adapter_->applied().above(began_) > label_.remembered_rounds;
  }
  [[nodiscard]] Result failure(const absl::Status& status) {
    std::optional<AppendError> error = append_error(status);
    if (!error.has_value() || !is_as_in_0_1()) return Result(status);
    if (error->fate == Fate::kHappened) {
      return earlier_outcome(error->id, adapter_->may_have_expired(RoundNum(), label_));
    }
    if (!may_be_elsewhere()) return Result(status);
    error->fate = Fate::kUnknown;
    return Result(to_status(*error));
  }
  // For an entry that is in the log.
  [[nodiscard]] Result earlier_outcome(const EntryId& given, bool may_have_had_no_effect) {
    std::optional<OutcomeValue<S>> outcome;
    if (is_as_in_0_1())
      outcome = adapter_->repeat(entry_id_of(has_id() ? label_.id : halves_of(given)));
    if (outcome.has_value()) return append_request::project<R, S>(*std::move(outcome));
    if (!may_have_had_no_effect) {
      return Result(append_request::happened("this node does not have the outcome of the entry"));
    }
    return Result(
        to_status({.kind = AppendErrorKind::kSessionEnded,
                   .fate = Fate::kUnknown,
                   .detail = "the entry may have expired, and its id is not remembered"}));
  }

  StateAdapter<S>* adapter_;
  Done done_;
  Label label_;
  RoundNum began_;  // The last applied round when the node took the append.
};

// As synod::begin_append(), for a state that may be one of 0.1.
template <class S, class R, class Handler>
void begin_old_append(const NodeCorePtr& core, StateAdapter<S>& adapter, const R& request,
                      AppendOptions options, Handler handler) {
  Entry entry;
  EntryId id;
  std::string refusal = append_request::encode<R, S>(request, entry, &id);
  const bool keeps_id = !options.id_minted_here.value || options.last_round != RoundNum::max() ||
                        needs_label<S>(id, entry.payload.bytes());
  CancellationPtr cancellation = cancellation_of(handler, [&] { return core->executor(); });
  auto done = append_request::done_for<AppendEnding<R, S>>(core, std::move(handler));
  auto pending = std::make_unique<OldAppend<S, R, decltype(done)>>(
      adapter, std::move(done), keeps_id ? halves_of(id) : OldId());
  pending->add({std::move(entry), std::move(refusal)}, options);
  pending->options = std::move(options);
  pending->cancellation = std::move(cancellation);
  core->append(std::move(pending));
}
SYNOD_OLD_NAMES_END

}  // namespace synod::compat
