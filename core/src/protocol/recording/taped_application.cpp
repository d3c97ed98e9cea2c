#include "protocol/recording/taped_application.hpp"

namespace synod::protocol {

class TapedApplication::Pieces final : public FrozenState {
 public:
  Pieces(TapedApplication& owner, std::unique_ptr<FrozenState> pieces)
      : owner_(owner), pieces_(std::move(pieces)) {}
  Next save_piece(Bytes& out) override {
    return owner_.fill(out, [&] { return pieces_->save_piece(out); });
  }

 private:
  TapedApplication& owner_;
  std::unique_ptr<FrozenState> pieces_;
};

std::unique_ptr<FrozenState> TapedApplication::taped(std::unique_ptr<FrozenState> pieces) {
  return std::make_unique<Pieces>(*this, std::move(pieces));
}

std::unique_ptr<FrozenState> TapedApplication::freeze() {
  std::unique_ptr<FrozenState> pieces = state_ != nullptr ? state_->freeze() : nullptr;
  return answer([&] { return pieces != nullptr; }) ? taped(std::move(pieces)) : nullptr;
}

// The replica asks after each round, so the tape holds only the changes.
std::shared_ptr<const Cluster> TapedApplication::cluster() const {
  const std::shared_ptr<const Cluster> wanted = state_ != nullptr ? state_->cluster() : nullptr;
  if (tape_ == nullptr) return wanted;
  if (tape_->flag(wanted && cluster_ ? *wanted != *cluster_ : wanted != cluster_)) {
    cluster_ = answer([&] { return wanted ? std::make_shared<const Cluster>(*wanted) : nullptr; });
  }
  return cluster_;
}

std::string_view TapedApplication::text_of(std::string_view (StateMachine::*method)() const) const {
  return text_ = answer([&] { return std::string((state_->*method)()); });
}

template <class Call>
std::invoke_result_t<Call> TapedApplication::vote(Call call) {
  auto result = answer([&]() -> std::optional<std::invoke_result_t<Call>> {
    try {
      return call();
    } catch (...) {
      return std::nullopt;
    }
  });
  // The replica catches the exception from value(), in place of the voter's.
  return std::move(result).value();
}

CandidateVote TapedApplication::vote_on_candidate(const Candidacy& candidacy) {
  return vote([&] { return voter_->vote_on_candidate(candidacy); });
}

ProposalVote TapedApplication::vote_on_proposal(const Proposal& proposal) {
  return vote([&] { return voter_->vote_on_proposal(proposal); });
}

void TapedApplication::observe_commit(const Proposal& committed) {
  vote([&] {
    voter_->observe_commit(committed);
    return std::monostate();
  });
}

}  // namespace synod::protocol
