#include "protocol/proposer/commit_sender.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "base/add_once.hpp"

namespace synod::protocol {

void CommitSender::add(const OwnProposal& proposal) {
  SYNOD_CHECK(!proposal.is_open(), "a leader commits only chosen entries");
  const ReplicaOptions& options = shared_.options;
  const PlacedRun& run = proposal.run();
  const ProposalNotes& notes = proposal.notes();
  const Electorate& electorate = *proposal.electorate();
  const bool needs_whole = !options.acceptances_to_learners &&
                           electorate.members().size() > electorate.acceptors().size();
  std::uint64_t bytes = 0;
  for (std::size_t i = 0; needs_whole && i < run.entries.size(); ++i)
    bytes += room_of(run.entries[i]);
  // A commit with whole entries must fit into a frame, like a proposal.
  const bool is_full = whole_bytes_ + bytes > options.limits.batch_bytes_max;
  if (electorate_ != nullptr && (electorate_ != proposal.electorate() || is_full)) flush();
  whole_bytes_ += bytes;
  electorate_ = proposal.electorate();

  const bool joins =
      !by_id_.empty() && by_id_.back().first.plus(by_id_.back().ids.size()) == run.first;
  if (by_id_.empty()) by_id_ = take_buffer<CommitRun>();
  if (!joins) {
    by_id_.push_back({run.first, run.coord, take_buffer<EntryId>()});
    by_id_.back().ids.reserve(run.entries.size());
  }
  for (const Entry& entry : run.entries) by_id_.back().ids.push_back(entry.id);
  if (needs_whole) std::ranges::move(entries_of(run), std::back_inserter(whole_));

  // Acceptors that have refused the entries get them whole, at once.
  if (const AcceptorSet without = notes.rejected | notes.refused; without != 0) {
    SYNOD_MARK("proposer.tells-who-refused");
    shared_.outbox.send(shared_.without_self(electorate.ids(without)), Commit{entries_of(run), {}});
  }
  const NodeId origin = notes.provenance.tell_at_once;
  if (origin != NodeId(0) && origin != options.id) add_once(origins_, origin);
  flush_at_ = std::min(flush_at_, shared_.now.after(delay_for(notes.sent_at)));
}

// Where commits may wait, the next append and the last acceptance wait in the same queues as the
// proposal did. With a fixed delay, a commit would leave alone just when the machine is busiest.
Duration CommitSender::delay_for(Timestamp proposed_at) const {
  constexpr int kTimesAsLongMax = 50;
  const Duration usual = shared_.options.commit_delay;
  if (!shared_.options.commits_may_wait || proposed_at <= hurried_at_) return usual;
  const Duration took = shared_.now.since(proposed_at);
  return took / kTimesAsLongMax >= usual ? usual * kTimesAsLongMax : std::max(took, usual);
}

void CommitSender::hurry() {
  hurried_at_ = shared_.now;
  if (flush_at_ != Timestamp::max())
    flush_at_ = std::min(flush_at_, shared_.now.after(shared_.options.commit_delay));
}

void CommitSender::ride_on(Propose& propose, const ElectoratePtr& electorate,
                           const std::vector<NodeId>& to) {
  if (electorate_ != nullptr && electorate_ != electorate) flush();
  if (SYNOD_BUGGIFY("proposer.commits-do-not-ride") || by_id_.empty() || to.empty()) return;
  std::erase_if(origins_, [&to](NodeId origin) { return std::ranges::contains(to, origin); });
  tell_origins();
  propose.commits = std::exchange(by_id_, {});
  if (whole_.empty()) flush_at_ = Timestamp::max();
}

void CommitSender::send_to_origins() {
  std::vector<NodeId> origins = std::exchange(origins_, {});
  if (!by_id_.empty()) shared_.outbox.send(std::move(origins), Commit{whole_, by_id_});
}

[[gnu::noinline]] void CommitSender::flush() {
  flush_at_ = Timestamp::max();
  origins_.clear();
  whole_bytes_ = 0;
  if (electorate_ == nullptr) return;
  const ReplicaOptions& options = shared_.options;
  const ElectoratePtr electorate = std::exchange(electorate_, nullptr);
  if (!whole_.empty()) {
    shared_.outbox.send(shared_.without_self(electorate->non_acceptors()),
                        Commit{std::exchange(whole_, {}), {}});
  }
  if (by_id_.empty()) return;
  const auto& to =
      options.acceptances_to_learners ? electorate->members() : electorate->acceptors();
  shared_.outbox.send(shared_.without_self(to), Commit{{}, std::exchange(by_id_, {})});
}

}  // namespace synod::protocol
