#include "node/storage/scrubber.hpp"

#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

#include "node/storage/scrub_pace.hpp"

namespace synod {
namespace {

constexpr int kRepairDoublingsMax = 8;

}  // namespace

Duration Scrubber::pause() const { return ScrubPace(shared_.options.replica).pause(); }

void Scrubber::start() {
  if (ScrubPace(shared_.options.replica).is_on()) check_at_ = shared_.now.after(pause());
}

void Scrubber::note_damage() {
  if (status_.has_damage()) return;
  ++status_.damage_found;
  if (shared_.options.replica.scrub_bytes_per_second == 0) ++status_.damage_repaired;
}

void Scrubber::run_timers() {
  if (shared_.now < check_at_) return;
  // The start has reported this damage, and no checkpoint can replace it yet.
  if (shared_.replica->view().floor != RoundNum(0)) return start();
  check_at_ = Timestamp::max();
  const auto done = [this, alive = std::weak_ptr<bool>(alive_)](const Scrubbed& scrubbed) {
    if (!alive.expired() && shared_.active()) driver_.run_as_turn([&] { on(scrubbed); });
  };
  const std::uint64_t bytes_max = ScrubPace(shared_.options.replica).step_bytes();
  if (!storage_.scrub(bytes_max, done)) check_snapshot(bytes_max, done);
}

void Scrubber::check_snapshot(std::uint64_t bytes_max, ScrubDone done) {
  const SavedSnapshot saved{schedule_.saved_round(), schedule_.last_size()};
  if (saved.size == 0) return start();
  if (snapshot_offset_ >= saved.size) snapshot_offset_ = 0;
  const std::uint64_t size = std::min(bytes_max, saved.size - snapshot_offset_);
  auto on_read = [this, alive = std::weak_ptr<bool>(alive_), saved, size,
                  done = std::move(done)](const absl::StatusOr<Payload>& read) mutable {
    if (alive.expired()) return;
    if (read.ok()) return done({size, (snapshot_offset_ += size) == saved.size});
    const bool is_replaced = saved != SavedSnapshot{schedule_.saved_round(), schedule_.last_size()};
    const bool is_sound = is_replaced || absl::IsResourceExhausted(read.status());
    done({.damage = is_sound ? "" : "its snapshot: " + std::string(read.status().message())});
  };
  storage_.read({saved.round, snapshot_offset_, size}, std::move(on_read));
}

void Scrubber::on(const Scrubbed& scrubbed) {
  status_.bytes += scrubbed.bytes;
  if (!scrubbed.damage.empty()) return on_damage(scrubbed.damage);
  if (status_.has_damage()) {
    SYNOD_MARK("scrubber.sees-the-repair");
    ++status_.damage_repaired;
    driver_.show(Warning{"this node has repaired its storage"});
  }
  Duration wait = ScrubPace(shared_.options.replica).wait_after(scrubbed.bytes);
  if (scrubbed.is_last) {
    ++status_.passes;
    repairs_ = 0;
    may_repair_at_ = shared_.now;
    if (!SYNOD_BUGGIFY("scrubber.hardly-pauses")) wait += pause();
  }
  check_at_ = shared_.now.after(wait);
}

void Scrubber::on_damage(const std::string& damage) {
  check_at_ = shared_.now.after(shared_.options.replica.storage_retry);
  if (!status_.has_damage()) {
    SYNOD_MARK("scrubber.finds-damage");
    ++status_.damage_found;
    driver_.show(Warning{"this node's storage is damaged (" + damage +
                         "), so the node writes it anew from memory. Do not restart the node "
                         "before it reports the repair, and check the disk"});
  }
  const bool is_saving = shared_.replica->view().snapshots.work != SnapshotWork::kNone;
  if (shared_.now < may_repair_at_ || is_saving || schedule_.is_about_to_free()) return;
  // A disk that damages every new file must not keep the node busy with snapshots.
  may_repair_at_ = shared_.now.after(pause() * (1 << repairs_));
  repairs_ = std::min(repairs_ + 1, kRepairDoublingsMax);
  shared_.step(protocol::TakeSnapshot{});
}

}  // namespace synod
