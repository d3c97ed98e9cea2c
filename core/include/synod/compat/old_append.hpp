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
#include <synod/voter.hpp>

namespace synod::compat {

template <class S, class R, class Done>
class OldAppend final : public PendingAppend {
 public:
  using Result = absl::StatusOr<AppendResult<R, S>>;

  // `may_be_elsewhere`: another append may have had the same id.
  OldAppend(StateAdapter<S>& adapter, Done done, const Label& label, bool may_be_elsewhere)
      : adapter_(&adapter),
        done_(std::move(done)),
        label_(label),
        may_be_elsewhere_(may_be_elsewhere) {}

  Completion complete(const absl::StatusOr<AppendReceipt>& receipt) override {
    done_(receipt.ok() ? result(*receipt) : failure(receipt.status()));
    return Done::kCompletion;
  }
  void deliver() override { done_.deliver(); }

 private:
  // The node does not know that the state's adapter skips repeats and expired entries.
  [[nodiscard]] Result result(const AppendReceipt& receipt) {
    std::optional<typename S::Outcome> outcome = adapter_->take(receipt.round);
    if (receipt.kept_outcome.has_value()) {
      outcome = StateAdapter<S>::decode_outcome(*receipt.kept_outcome);
    }
    if (outcome.has_value()) return append_request::project<R, S>(*std::move(outcome));
    if (receipt.round == RoundNum()) return earlier_outcome(receipt.id, false);
    if (!adapter_->ids().has_expired(receipt.round, label_)) {
      return earlier_outcome(receipt.id, true);
    }
    return failure(to_status({.kind = AppendErrorKind::kClosed,
                              .fate = Fate::kDidNotHappen,
                              .detail = "AppendOptions::last_round is past, or too far ahead"}));
  }
  [[nodiscard]] Result failure(const absl::Status& status) {
    std::optional<AppendError> error = append_error(status);
    if (!error.has_value()) return Result(status);
    if (error->fate == Fate::kHappened) return earlier_outcome(error->id, false);
    if (!may_be_elsewhere_) return Result(status);
    error->fate = Fate::kUnknown;
    return Result(to_status(*error));
  }
  // For an entry that is in the log. Unless `was_in_time`, it may have expired there.
  [[nodiscard]] Result earlier_outcome(const EntryId& given, bool was_in_time) {
    const OldId id = label_.id != OldId() ? label_.id : halves_of(given);
    if (std::optional<typename S::Outcome> outcome = adapter_->repeat(entry_id_of(id))) {
      return append_request::project<R, S>(*std::move(outcome));
    }
    if (was_in_time || label_.last_round == RoundNum::max() || adapter_->ids().has(id)) {
      return Result(append_request::happened("this node does not have the outcome of the entry"));
    }
    return Result(to_status({.kind = AppendErrorKind::kSessionEnded,
                             .fate = Fate::kUnknown,
                             .detail = "a snapshot has passed over the round of the entry"}));
  }

  StateAdapter<S>* adapter_;
  Done done_;
  Label label_;
  bool may_be_elsewhere_;
};

SYNOD_OLD_NAMES_BEGIN
// As synod::begin_append(), for a state that may be one of 0.1.
template <class S, class R, class Handler>
void begin_old_append(const NodeCorePtr& core, StateAdapter<S>& adapter, R request,
                      AppendOptions options, Handler handler) {
  Entry entry;
  EntryId id;
  std::string refusal = append_request::encode<R, S>(request, entry, &id);
  const Label label{halves_of(id), options.last_round, adapter.remembered_rounds()};
  const bool may_be_elsewhere = !options.id_minted_here && !id.is_nil();
  const bool has_label =
      needs_label<S>(id) || may_be_elsewhere || label.last_round != RoundNum::max();
  if (has_label) entry.payload = with_label(entry.payload.bytes(), label);
  const bool is_old_append = has_label || is_old<S>();
  std::unique_ptr<PendingAppend> pending =
      is_old_append ? prepare_append<S, R, OldAppend>(core, adapter, std::move(options),
                                                      std::move(handler), label, may_be_elsewhere)
                    : prepare_append<S, R>(core, adapter, std::move(options), std::move(handler));
  pending->entry = std::move(entry);
  pending->refusal = std::move(refusal);
  core->append(std::move(pending));
}
SYNOD_OLD_NAMES_END

// Shows a voter each entry of type E as it was appended: with its own id, and without a label.
template <class E>
class UnlabelledVoter final : public Voter {
 public:
  explicit UnlabelledVoter(std::unique_ptr<Voter> inner) : inner_(std::move(inner)) {}

  CandidateVote vote_on_candidate(const Candidacy& candidacy) override {
    return inner_->vote_on_candidate(candidacy);
  }
  ProposalVote vote_on_proposal(const Proposal& proposal) override {
    const Entry entry = unlabelled(proposal.entry);
    return inner_->vote_on_proposal({proposal.round, proposal.coord, entry, proposal.now});
  }
  void observe_commit(const Proposal& committed) override {
    const Entry entry = unlabelled(committed.entry);
    inner_->observe_commit({committed.round, committed.coord, entry, committed.now});
  }

 private:
  [[nodiscard]] static Entry unlabelled(Entry entry) {
    if (entry.kind != EntryKind::kState) return entry;
    const std::optional<Labelled> split = labelled<E>(entry.payload.bytes());
    if (!split.has_value()) return entry;
    if (split->label.id != OldId()) entry.id = entry_id_of(split->label.id);
    entry.payload = entry.payload.slice(0, split->payload.size());
    return entry;
  }

  std::unique_ptr<Voter> inner_;
};

}  // namespace synod::compat
