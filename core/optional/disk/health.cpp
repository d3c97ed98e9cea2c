#include "disk/health.hpp"

#include <memory>

namespace synod::disk {
namespace {

std::string text_of_damage(const absl::Status& damage) {
  return "its database is damaged (" + std::string(damage.message()) +
         "). It fetches another one from a peer: make sure that one runs, and check the disk";
}

}  // namespace

bool Health::report(std::uint64_t era, const absl::Status& status) {
  if (!absl::IsDataLoss(status) || era != era_ || !has_commit_) return false;
  if (!fault_.empty()) return true;
  ++counts_.damage_found;
  fault_ = damage_ = text_of_damage(status);
  return true;
}

void Health::found_at_start(const absl::Status& damage) {
  ++counts_.damage_found;
  damage_ = text_of_damage(damage);
}

void Health::on_commit() {
  if (std::exchange(has_commit_, true) || counts_.damage_found == counts_.damage_repaired) return;
  counts_.damage_repaired = counts_.damage_found;
  damage_.clear();
  warning_ = "this node has replaced its damaged database";
}

void Health::on_drop() {
  ++era_;
  has_commit_ = false;
  fault_.clear();
}

bool Health::scrub(std::uint64_t bytes, const StoreLife::ScrubStepDone& done) {
  if (is_scrubbing_ || !has_commit_ || !database_.can_scrub()) return false;
  const auto result = std::make_shared<absl::StatusOr<std::uint64_t>>();
  const auto job = [this, result, bytes] {
    *result = without_exception([&] { return database_.scrub(bytes); });
  };
  is_scrubbing_ = true;
  work_.run(Lane::kBackground, Duration::zero(), job, [this, result, done, era = era_] {
    is_scrubbing_ = false;
    counts_.scrubbed_bytes += result->value_or(0);
    report(era, result->status());
    done(result->value_or(0));
  });
  return true;
}

}  // namespace synod::disk
