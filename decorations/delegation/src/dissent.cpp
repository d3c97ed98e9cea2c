#include "dissent.hpp"

#include <utility>

namespace synod::delegation {
namespace {

// Two voters that refuse each other's entries must not keep the cluster busy with elections.
constexpr Duration kDissentPause = std::chrono::seconds(10);

class SharedVoter final : public Voter {
 public:
  explicit SharedVoter(std::shared_ptr<Voter> voter) : voter_(std::move(voter)) {}

  CandidateVote vote_on_candidate(const Candidacy& candidacy) override {
    return voter_->vote_on_candidate(candidacy);
  }
  ProposalVote vote_on_proposal(const Proposal& proposal) override {
    return voter_->vote_on_proposal(proposal);
  }
  void observe_commit(const Proposal& committed) override { voter_->observe_commit(committed); }

 private:
  std::shared_ptr<Voter> voter_;
};

bool may_lead(const ReplicaView& view) {
  const Member* const self = view.cluster != nullptr ? view.cluster->find(view.id) : nullptr;
  return self != nullptr && self->roles.propose && view.participation == Participation::kActive;
}

}  // namespace

std::unique_ptr<Voter> Dissent::share(std::unique_ptr<Voter> voter) {
  // The node asks any other voter about each single entry.
  if (dynamic_cast<const IndiscriminateVoter*>(voter.get()) != nullptr) {
    voter_ = std::make_shared<IndiscriminateVoter>();
    return voter;
  }
  voter_ = std::move(voter);
  return std::make_unique<SharedVoter>(voter_);
}

void Dissent::on_failure(DecorationContext& context, const Entry& entry, const AppendError& error) {
  const bool is_refused = error.kind == AppendErrorKind::kUnacceptable && !error.rejections.empty();
  if (!is_refused || voter_ == nullptr || context.now() < not_before_) return;
  const ReplicaView view = context.replica();
  if (!may_lead(view) || view.leader.id() != error.rejections.front().node) return;
  if (!would_accept({view.applied.next(), view.leader.coord, entry, context.now()})) return;
  not_before_ = context.now().after(kDissentPause);
  // The node does not offer this append to this decoration, so it campaigns for it.
  AppendRequest request;
  request.entry.kind = EntryKind::kNoop;
  request.deadline = not_before_;
  context.append(std::move(request));
}

bool Dissent::would_accept(const Proposal& proposal) const {
  try {
    return voter_->vote_on_proposal(proposal).yea;
  } catch (...) {
    return false;
  }
}

}  // namespace synod::delegation
