#include "simulation/database/simulated_database.hpp"

#include <string>
#include <utility>

namespace synod::simulation {

std::unique_ptr<Database> SimulatedDatabase::connect() {
  was_left_dirty_ = is_dirty_;
  return is_foreign() ? foreign_->connect() : files_->connect();
}

absl::Status SimulatedDatabase::meet_damage(double probability) {
  if (is_foreign() || damage_ == Damage::kNone) return absl::OkStatus();
  if (damage_ == Damage::kHidden && !prng_.chance(probability)) return absl::OkStatus();
  damage_ = Damage::kFound;
  may_not_fit = true;
  return absl::DataLossError(std::string(kLastingError) + ": damaged bytes");
}

void SimulatedDatabase::cleared() {
  trust_ = Trust::kSound;
  damage_ = Damage::kNone;
}

absl::Status SimulatedDatabase::attempt(DatabaseCall call) {
  using enum DatabaseCall;
  if (call == kQuery || call == kRow || call == kNextPiece) {
    if (absl::Status status = meet_damage(0.02); !status.ok()) return status;
  }
  if ((faults_.broken & bit_of(call)) != 0) {
    faults_.broken = 0;
    ++lasting_errors;
    has_failed = true;
    has_failed_a_sync = has_failed_a_sync || call == kSync;
    return absl::DataLossError(std::string(kLastingError));
  }
  if ((faults_.busy & bit_of(call)) == 0 || !prng_.chance(faults_.busy_share))
    return absl::OkStatus();
  ++passing_errors;
  // For these two calls, only Unavailable means that the error will pass.
  const bool is_full =
      call != DatabaseCall::kSync && call != DatabaseCall::kOpen && prng_.chance(0.3);
  return is_full ? absl::ResourceExhaustedError(std::string(kPassingError))
                 : absl::UnavailableError(std::string(kPassingError));
}

void SimulatedDatabase::before_commit() {
  if (!std::exchange(is_dirty_, true)) {
    commits_that_survive_ = prng_.chance(0.5) ? 0 : prng_.below(1 + prng_.below(64));
  }
  if (survivor_.has_value() || commits_that_survive_-- > 0) return;
  survivor_ = {files_->copy(), trust_, damage_};
}

void SimulatedDatabase::synced() {
  if (is_foreign()) return;
  is_dirty_ = was_left_dirty_ = false;
  survivor_.reset();
}

void SimulatedDatabase::set_trust(Trust trust) {
  trust_ = trust;
  if (survivor_.has_value()) survivor_->trust = trust;
}

void SimulatedDatabase::process_ended() {
  foreign_.reset();
  has_failed = has_failed_a_sync = false;
}

void SimulatedDatabase::lose_power() {
  if (survivor_.has_value()) {
    files_->become(survivor_->files);
    trust_ = survivor_->trust;
    damage_ = survivor_->damage;
  }
  synced();
}

SimulatedDatabase::Content SimulatedDatabase::copy() const {
  return {files_->copy(), trust_ == Trust::kCondemned ? trust_ : Trust::kSound, damage_};
}

void SimulatedDatabase::become(const Content& content) {
  before_commit();
  files_->become(content.files);
  trust_ = content.trust;
  damage_ = content.damage;
  may_not_fit = was_replaced_ = true;
}

}  // namespace synod::simulation
