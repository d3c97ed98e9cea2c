#include "disk/health.hpp"

#include <algorithm>
#include <memory>

namespace synod::disk {

bool Health::report(std::uint64_t era, const absl::Status& status) {
  if (!absl::IsDataLoss(status) || era != era_ || !has_commit_) return false;
  if (!fault_.empty()) return true;
  ++counts_.damage_found;
  fault_ = "its database is damaged (" + std::string(status.message()) +
           "). It fetches another one from a peer: make sure that one runs, and check the disk";
  return true;
}

void Health::on_commit() {
  if (std::exchange(has_commit_, true) || counts_.damage_found == counts_.damage_repaired) return;
  counts_.damage_repaired = counts_.damage_found;
  warning_ = "this node has replaced its damaged database";
}

void Health::on_drop() {
  ++era_;
  has_commit_ = false;
  fault_.clear();
}

void Health::scrub(Timestamp now, std::uint64_t bytes_per_second, Duration pause) {
  // Syncs share the lane, and wait for a step.
  constexpr double kStepBytesMax = 8 << 20;
  static constexpr int kPausesAfterAPass = 5;
  if (now < scrub_at_ || is_scrubbing_ || !has_commit_ || bytes_per_second == 0) return;
  scrub_at_ = now.after(pause);
  if (!database_.can_scrub()) return;
  const std::chrono::duration<double> passed =
      std::min(now.since(std::exchange(scrubbed_at_, now)), kPausesAfterAPass * pause);
  const auto bytes = static_cast<std::uint64_t>(
      std::clamp(passed.count() * static_cast<double>(bytes_per_second), 1.0, kStepBytesMax));
  const auto result = std::make_shared<absl::StatusOr<std::uint64_t>>();
  const auto job = [this, result, bytes] {
    *result = without_exception([&] { return database_.scrub(bytes); });
  };
  is_scrubbing_ = true;
  work_.run(Lane::kBackground, Duration::zero(), job, [this, result, pause, era = era_] {
    is_scrubbing_ = false;
    counts_.scrubbed_bytes += result->value_or(0);
    if (result->ok() && **result == 0) scrub_at_ = scrubbed_at_.after(kPausesAfterAPass * pause);
    report(era, result->status());
  });
}

}  // namespace synod::disk
