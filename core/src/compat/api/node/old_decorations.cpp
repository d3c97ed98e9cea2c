#include "compat/api/node/old_decorations.hpp"

#include <utility>
#include <variant>

#include <synod/status.hpp>

SYNOD_OLD_NAMES_BEGIN
namespace synod::compat {
namespace {

using Ending = absl::StatusOr<AppendReceipt>;

AppendError error_of(const Ending& ending) {
  if (ending.ok()) return {.kind = AppendErrorKind::kAlreadyApplied, .fate = Fate::kHappened};
  return append_error(ending.status())
      .value_or(AppendError{.kind = AppendErrorKind::kDecoration,
                            .detail = std::string(ending.status().message())});
}

// The entry as release 0.1 had it. `plain` is `entry` without its label, if it has one.
Entry as_appended(const Entry& entry, const std::optional<Unlabelled>& plain) {
  Entry shown = plain.has_value() ? plain->entry : entry;
  const bool has_own_id = plain.has_value() && plain->label.id != OldId();
  shown.id = has_own_id ? entry_id_of(plain->label.id) : entry.id.with_halves();
  return shown;
}

bool has_same_content(const Entry& a, const Entry& b) {
  return a.kind == b.kind && a.tag == b.tag && a.payload == b.payload;
}

AppendRequest copy_of(const AppendRequest& request, Entry entry, AppendDone done) {
  return {.entry = std::move(entry),
          .importance = request.importance,
          .rounds = request.rounds,
          .deadline = request.deadline,
          .on_behalf_of = request.on_behalf_of,
          .is_first = request.is_first,
          .until_certain = request.until_certain,
          .certain_within = request.certain_within,
          .retry = request.retry,
          .done = std::move(done)};
}

class UnlabelledVoter final : public Voter {
 public:
  UnlabelledVoter(std::unique_ptr<Voter> inner, const Labeller& labeller)
      : inner_(std::move(inner)), labeller_(labeller) {}

  CandidateVote vote_on_candidate(const Candidacy& candidacy) override {
    return inner_->vote_on_candidate(candidacy);
  }
  ProposalVote vote_on_proposal(const Proposal& proposal) override {
    const Entry entry = as_appended(proposal.entry, labeller_.unlabelled(proposal.entry));
    return inner_->vote_on_proposal({proposal.round, proposal.coord, entry, proposal.now});
  }
  void observe_commit(const Proposal& committed) override {
    const Entry entry = as_appended(committed.entry, labeller_.unlabelled(committed.entry));
    inner_->observe_commit({committed.round, committed.coord, entry, committed.now});
  }

 private:
  std::unique_ptr<Voter> inner_;
  const Labeller& labeller_;
};

}  // namespace

// --- The hook of 0.1 -----------------------------------------------------------------------------

// Stands between the caller's `done` and the one that the decoration gets.
struct OldDecorations::Relay {
  AppendDone caller;
  bool is_taken = true;
  bool has_ended = false;             // The node has ended the append.
  std::optional<AppendError> answer;  // Of the decoration that took it.

  void tell_caller(Ending ending) {
    if (caller) std::exchange(caller, nullptr)(std::move(ending));
  }
};

AppendDone OldDecorations::done_for_hook(std::shared_ptr<Relay> relay, DecorationContext& context,
                                         const EntryId& id) {
  return [relay = std::move(relay), &context, id](Ending ending) {
    if (!relay->is_taken) return relay->tell_caller(std::move(ending));
    if (relay->has_ended) return;
    // If the entry was applied here, the append ends with its outcome before this counts.
    relay->answer = error_of(ending);
    relay->answer->id = id;
    context.fail(id, *relay->answer);
  };
}

// The node knows the fate of its own entry, but the decoration may have appended another for it.
// The decoration in turn knows nothing of earlier attempts.
AppendDone OldDecorations::done_if_taken(std::shared_ptr<Relay> relay, Loans::iterator loan,
                                         bool may_have_happened) {
  return [this, relay = std::move(relay), loan, may_have_happened](Ending ending) {
    loans_.erase(loan);
    relay->has_ended = true;
    std::optional<AppendError> error = append_error(ending.status());
    if (!error.has_value() || error->fate == Fate::kHappened) {
      return relay->tell_caller(std::move(ending));
    }
    error->fate = Fate::kUnknown;
    AppendError told = relay->answer.value_or(*error);
    if (may_have_happened && told.fate == Fate::kDidNotHappen) told.fate = Fate::kUnknown;
    relay->tell_caller(to_status(told));
  };
}

AppendVerdict OldDecorations::offer(Decoration& decoration, DecorationContext& context,
                                    AppendRequest& request, bool may_have_happened) {
  // Release 0.1 had none of the entries that the node appends for itself.
  if (request.entry.kind > EntryKind::kComponent) return AppendVerdict::kProceed;
  const std::optional<Unlabelled> plain = unlabelled(request.entry);
  const Entry shown = as_appended(request.entry, plain);
  const auto relay = std::make_shared<Relay>();
  AppendRequest lent = copy_of(request, shown, done_for_hook(relay, context, request.entry.id));
  lent.id_minted_here.value = !plain.has_value() || plain->label.last_round != RoundNum::max();
  // The hook may send a copy to another node, which labels it. So the original needs that label.
  const bool lacks_label = !plain.has_value() && labeller_ != nullptr && !shown.id.is_nil() &&
                           request.entry.kind == EntryKind::kState;
  const auto loan = loans_.emplace(shown.id, Loan{request.entry, shown});
  if (lacks_label) attach(loan->second.original, labeller_->label_for(halves_of(shown.id), false));
  if (decoration.offer_as_in_0_1(context, lent) != AppendVerdict::kProceed) {
    request.entry = loan->second.original;
    request.retry = do_not_retry();  // The decoration's answer is final.
    relay->caller = std::exchange(request.done, done_if_taken(relay, loan, may_have_happened));
    return AppendVerdict::kTaken;
  }
  loans_.erase(loan);
  if (!decoration.may_have_old_hook()) return AppendVerdict::kProceed;
  relay->is_taken = false;
  relay->caller = std::exchange(request.done, nullptr);
  const bool has_new_id = lent.entry.id != shown.id && labeller_ != nullptr;
  if (plain.has_value() || has_new_id || lacks_label) {
    Label label = plain.has_value() ? plain->label : labeller_->label_for({}, false);
    if (has_new_id || lacks_label) label.id = halves_of(lent.entry.id);
    set_label(lent.entry, label);
  }
  lent.entry.id = request.entry.id;
  lent.entry.released_below = request.entry.released_below;
  if (!lent.done) lent.done = std::move(relay->caller);
  request = std::move(lent);
  return AppendVerdict::kProceed;
}

// --- Appends of decorations ----------------------------------------------------------------------

void OldDecorations::adopt(AppendRequest& request) {
  Entry& entry = request.entry;
  if (entry.id.is_nil()) return;
  const auto [first, end] = loans_.equal_range(entry.id);
  for (auto loan = first; loan != end; ++loan) {
    if (!has_same_content(loan->second.shown, entry)) continue;
    entry = loan->second.original;
    return;
  }
  // Under the node's id, other content would be refused.
  if (first == end && !has_chosen_id(request)) return;
  const OldId id = halves_of(std::exchange(entry.id, {}));
  if (labeller_ == nullptr || !can_have_label(entry)) return;
  const bool is_fresh = request.id_minted_here.value;
  const Label label = labeller_->label_for(id, is_fresh);
  set_label(entry, label);
  if (request.done) request.done = done_if_labelled(std::move(request.done), label, !is_fresh);
}

bool OldDecorations::has_chosen_id(const AppendRequest& request) const {
  const Entry& entry = request.entry;
  if (entry.id.goes_by_halves()) return true;
  // An id from a Prng, which a later program may use too. Another node has judged its own.
  return entry.id.origin.is_nil() && can_have_label(entry) && request.on_behalf_of == NodeId() &&
         labeller_ != nullptr && (is_old_program() || labeller_->needs_label(entry));
}

AppendDone OldDecorations::done_if_labelled(AppendDone done, const Label& label,
                                            bool may_be_elsewhere) const {
  return [this, done = std::move(done), label, may_be_elsewhere](Ending ending) mutable {
    if (ending.ok() && labeller_->may_have_expired(ending->round, label)) {
      return done(to_status({.kind = AppendErrorKind::kClosed,
                             .fate = Fate::kUnknown,
                             .detail = "the entry's last round is past"}));
    }
    std::optional<AppendError> error = append_error(ending.status());
    if (!may_be_elsewhere || !error.has_value() || error->fate != Fate::kDidNotHappen) {
      return done(std::move(ending));
    }
    error->fate = Fate::kUnknown;
    done(to_status(*error));
  };
}

// --- Labels --------------------------------------------------------------------------------------

std::optional<Unlabelled> OldDecorations::unlabelled(const Entry& entry) const {
  return labeller_ != nullptr ? labeller_->unlabelled(entry) : std::nullopt;
}

// A decoration may have copied a payload with its label from an event.
void OldDecorations::set_label(Entry& entry, const Label& label) const {
  if (std::optional<Unlabelled> plain = unlabelled(entry)) entry = std::move(plain->entry);
  if (can_have_label(entry)) attach(entry, label);
}

std::unique_ptr<Voter> OldDecorations::hide_labels_from(std::unique_ptr<Voter> voter) const {
  if (!hides_labels_ || dynamic_cast<UnlabelledVoter*>(voter.get()) != nullptr) return voter;
  return std::make_unique<UnlabelledVoter>(std::move(voter), *labeller_);
}

std::optional<Event> OldDecorations::without_label(const Event& event) const {
  const auto* const applied = std::get_if<Applied>(&event);
  if (applied == nullptr) return std::nullopt;
  std::optional<Unlabelled> plain = unlabelled(applied->placed.entry);
  if (!plain.has_value()) return std::nullopt;
  Applied shown = *applied;
  shown.placed.entry = std::move(plain->entry);
  return Event(std::move(shown));
}

}  // namespace synod::compat
SYNOD_OLD_NAMES_END
