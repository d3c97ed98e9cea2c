#include "groups/recovery/copy_borrower.hpp"

#include <string>

namespace synod::groups {

void CopyBorrower::fetch(NodeId lender, GroupId group, CopyPortion portion, Done done) {
  const std::uint64_t nonce = parts_.process.random();
  Fetch begun{lender, {nonce, group, portion}, std::move(done), parts_.shared().now()};
  ask(fetches_.emplace(nonce, std::move(begun)).first->second);
  watch(nonce);
}

void CopyBorrower::ask(Fetch& fetch) {
  fetch.asked_at = parts_.shared().now();
  fetch.request.offset = fetch.bytes.size();
  parts_.send(fetch.lender, fetch.request);
}

void CopyBorrower::watch(std::uint64_t nonce) {
  const auto found = fetches_.find(nonce);
  if (found == fetches_.end()) return;
  Fetch& fetch = found->second;
  const Tuning& tuning = parts_.shared().options.tuning;
  const Timestamp now = parts_.shared().now();
  if (now.since(fetch.answered_at) > tuning.append_timeout) {
    const std::string why =
        fetch.was_answered
            ? " has stopped answering. Repeat the command when it runs again, or is down"
            : " does not answer. If it has just stopped, repeat the command";
    return end(nonce, absl::UnavailableError(machine_name(fetch.lender) + why));
  }
  if (now.since(fetch.asked_at) >= tuning.retransmit_after) ask(fetch);
  parts_.after(tuning.retransmit_after, weak_from_this(), [this, nonce] { watch(nonce); });
}

CopyBorrower::Fetch* CopyBorrower::hear(NodeId lender, std::uint64_t nonce) {
  const auto found = fetches_.find(nonce);
  if (found == fetches_.end() || found->second.lender != lender) return nullptr;
  found->second.answered_at = parts_.shared().now();
  found->second.was_answered = true;
  return &found->second;
}

void CopyBorrower::on(NodeId lender, const CopyDelay& delay) {
  std::ignore = hear(lender, delay.nonce);
}

void CopyBorrower::on(NodeId lender, const CopyPiece& piece) {
  Fetch* const fetch = hear(lender, piece.nonce);
  if (fetch == nullptr) return;
  if (piece.head.state == CopyState::kStuck) {
    return end(piece.nonce,
               absl::UnavailableError("the copy on " + machine_name(lender) +
                                      " does not start or stop. Read the log there. If the group "
                                      "hangs, restart that process"));
  }
  if (std::exchange(fetch->edition, piece.edition) != piece.edition) fetch->bytes.clear();
  if (piece.offset != fetch->bytes.size()) return;
  fetch->bytes.append_range(piece.bytes.bytes());
  if (fetch->bytes.size() < piece.size) return ask(*fetch);
  end(piece.nonce, FetchedPortion{piece.head, std::move(fetch->bytes)});
}

void CopyBorrower::end(std::uint64_t nonce, absl::StatusOr<FetchedPortion> result) {
  auto ended = fetches_.extract(nonce);
  parts_.send(ended.mapped().lender, CopyRelease{nonce});
  ended.mapped().done(std::move(result));
}

}  // namespace synod::groups
