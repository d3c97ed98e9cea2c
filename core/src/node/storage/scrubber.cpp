#include "node/storage/scrubber.hpp"

#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

namespace synod {

void Scrubber::note_damage() {
  loop_.note_damage(ScrubLoop::kJournal);
  awaits_checkpoint_ = true;
  checkpoint_.reset();
  look_for_cure();
}

void Scrubber::note_lost_votes() {
  loop_.note_damage(ScrubLoop::kJournal);
  awaits_admission_ = true;
}

void Scrubber::await_cure() {
  if (!shared_.active()) return;
  const ReplicaView view = shared_.replica->view();
  // A checkpoint replaces the older files only once its snapshot is durable too.
  if (checkpoint_.has_value() && *checkpoint_ <= schedule_.saved_round())
    awaits_checkpoint_ = false;
  if (!view.is_unsure) awaits_admission_ = false;
  if (awaits_checkpoint_) {
    // A node that has fetched its lost entries takes a snapshot by itself, within this pause.
    if (view.floor == RoundNum(0) && deadline() == Timestamp::max()) loop_.pause_from(shared_.now);
    return;
  }
  loop_.set_step_at(Timestamp::max());
  if (awaits_admission_) return;
  loop_.note_repair(ScrubLoop::kJournal);
  loop_.end_pass();
}

void Scrubber::run_timers() {
  if (shared_.now < deadline()) return;
  // The start has reported this damage, and no checkpoint can replace it yet.
  if (shared_.replica->view().floor != RoundNum(0)) return start();
  if (!loop_.is_on()) return ask_for_repair();
  loop_.set_step_at(Timestamp::max());
  const auto done = lifetime_.guard([this](const Scrubbed& scrubbed) {
    if (shared_.active()) driver_.run_as_turn([&] { on(scrubbed); });
  });
  const std::uint64_t bytes_max = loop_.step_bytes();
  if (!storage_.scrub(bytes_max, done)) check_snapshot(bytes_max, done);
}

void Scrubber::check_snapshot(std::uint64_t bytes_max, ScrubDone done) {
  const SavedSnapshot saved{schedule_.saved_round(), schedule_.last_size()};
  if (saved.size == 0) return start();
  if (snapshot_offset_ >= saved.size) snapshot_offset_ = 0;
  const std::uint64_t size = std::min(bytes_max, saved.size - snapshot_offset_);
  auto on_read = lifetime_.guard([this, saved, size, done = std::move(done)](
                                     const absl::StatusOr<Payload>& read) mutable {
    if (read.ok()) return done({size, (snapshot_offset_ += size) == saved.size});
    const bool is_replaced = saved != SavedSnapshot{schedule_.saved_round(), schedule_.last_size()};
    const bool is_sound = is_replaced || absl::IsResourceExhausted(read.status());
    done({.damage = is_sound ? "" : "its snapshot: " + std::string(read.status().message())});
  });
  storage_.read({saved.round, snapshot_offset_, size}, std::move(on_read));
}

void Scrubber::on(const Scrubbed& scrubbed) {
  loop_.end_step(shared_.now, scrubbed.bytes);
  if (!scrubbed.damage.empty()) {
    if (loop_.note_damage(ScrubLoop::kJournal)) {
      SYNOD_MARK("scrubber.finds-damage");
      driver_.show(Warning{"this node's storage is damaged (" + scrubbed.damage +
                           "), so the node writes it anew from memory. Do not restart the node "
                           "before it reports the repair, and check the disk"});
    }
    return ask_for_repair();
  }
  if (loop_.note_repair(ScrubLoop::kJournal)) {
    SYNOD_MARK("scrubber.sees-the-repair");
    driver_.show(Warning{"this node has repaired its storage"});
  }
  if (!scrubbed.is_last) return;
  loop_.end_pass();
  if (!SYNOD_BUGGIFY("scrubber.hardly-pauses")) loop_.pause_from(loop_.step_at());
}

void Scrubber::ask_for_repair() {
  loop_.retry(shared_.now);
  const bool is_saving = shared_.replica->view().snapshots.work != SnapshotWork::kNone;
  if (is_saving || schedule_.is_about_to_free()) return;
  if (loop_.begins_repair(ScrubLoop::kJournal, shared_.now)) shared_.step(protocol::TakeSnapshot{});
}

}  // namespace synod
