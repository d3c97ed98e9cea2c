#include "protocol/snapshots/stream_stager.hpp"

#include <utility>
#include <vector>

#include <synod/detail/check.hpp>

#include "protocol/snapshots/head_rows.hpp"

namespace synod::protocol {

void StreamStager::begin(RoundNum round) {
  SYNOD_CHECK(is_idle(), "a node fetches one stream at a time");
  job_ = Job{.round = round};
}

void StreamStager::add(const std::deque<Payload>& chunks) {
  using enum StreamSections::Verdict;
  std::vector<Payload> pieces;
  for (const Payload& chunk : chunks) {
    job_->bytes += chunk.size();
    for (Payload& section : job_->sections.add(chunk.bytes())) {
      const std::string why = take(std::move(section), pieces);
      if (!why.empty()) return refuse(why);
    }
  }
  const StreamSections::Verdict verdict = job_->sections.verdict();
  if (verdict == kDamaged || (verdict == kSound && job_->pieces + pieces.size() == 0)) {
    return refuse(saver_.refusal(job_->round, std::nullopt));
  }
  if (verdict == kSound) job_->phase = Phase::kFetched;
  // Even without pieces, the store's answer to the end brings the turn for the switch.
  if (pieces.empty() && verdict != kSound) return;
  const std::uint64_t first = std::exchange(job_->pieces, job_->pieces + pieces.size());
  store().stage(first, std::move(pieces));
}

std::string StreamStager::take(Payload section, std::vector<Payload>& pieces) {
  if (!job_->head.has_value()) {
    job_->head = std::move(section);
    const std::optional<SnapshotHead> head = decode_head(job_->round, job_->head->bytes());
    if (!head.has_value() || shared_.versions.newest.includes(head->version)) {
      return saver_.refusal_of_foreign(job_->round, head);
    }
    return "the snapshot of round " + to_string(job_->round) +
           " is too new: " + refusal(shared_.versions, head->version);
  }
  if (job_->fields.has_value()) {
    pieces.push_back(std::move(section));
  } else {
    job_->fields = std::move(section);
  }
  return {};
}

void StreamStager::refuse(const std::string& why) {
  abandon();
  if (std::exchange(warned_of_refusal_, true)) return;
  shared_.outbox.event(Warning{why + ": this node does not install it. Check where it comes from"});
}

void StreamStager::watch() {
  const StoreProgress progress = store().progress();
  if (job_->pieces > 0 && !progress.is_busy && progress.staged != job_->pieces) abandon();
}

void StreamStager::abandon() {
  if (job_.has_value() && job_->pieces > 0) store().stage(0, {});
  job_.reset();
}

bool StreamStager::is_staged() const {
  if (!job_.has_value() || job_->phase != Phase::kFetched) return false;
  const StoreProgress progress = store().progress();
  return !progress.is_busy && progress.staged == job_->pieces;
}

void StreamStager::begin_switch() {
  job_->phase = Phase::kSwitching;
  SnapshotHead head = *decode_head(job_->round, job_->head->bytes());
  state_.set_version(head.version.state);
  state_.set_snapshot_round(job_->round);
  std::vector<HeadRow> rows = rows_of(std::move(head), shared_.options.cluster);
  rows.push_back({kSilenceRow, {}});  // The staged database may have that of its source.
  store().begin_switch(rows.front());
  if (!state_.load(job_->fields->bytes())) return;
  store().commit(job_->round, std::move(rows));
  job_->sync = store().sync(job_->round);
}

std::optional<LoadedSnapshot> StreamStager::end_switch() {
  if (!is_switching()) return std::nullopt;
  using Next = FrozenState::Next;
  Bytes none;
  const Next next = job_->sync != nullptr && state_.fault().empty() ? job_->sync->save_piece(none)
                                                                    : Next::kFailed;
  if (next == Next::kLater) return std::nullopt;
  const std::span<const std::byte> head = job_->head->bytes();
  LoadedSnapshot result{{job_->round}, 0, Bytes(head.begin(), head.end()), next == Next::kEnd};
  if (result.has_state) warned_of_refusal_ = false;
  result.has_state ? job_.reset() : abandon();
  return result;
}

void StreamStager::show(SnapshotStatus& status) const {
  if (!job_.has_value()) return;
  status.work = is_switching() ? SnapshotWork::kLoading : SnapshotWork::kFetching;
  status.bytes_done = job_->bytes;
  status.bytes_total = {};
  if (has_all()) status.bytes_total = job_->bytes;
}

}  // namespace synod::protocol
