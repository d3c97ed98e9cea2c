#include "node/storage/scrub_loop.hpp"

#include <utility>

namespace synod {

void ScrubLoop::end_step(Timestamp now, std::uint64_t bytes) {
  status_.bytes += bytes;
  step_at_ =
      now.after(Duration(std::max(bytes, kBytesMin) * 1'000'000 / tuning_.scrub_bytes_per_second));
}

std::vector<ScrubLoop::Part> ScrubLoop::end_pass() {
  std::vector<Part> repaired;
  for (auto& [part, damage] : damage_) {
    if (damage.state == Damage::State::kFoundInThisPass) {
      damage.state = Damage::State::kFoundEarlier;
    } else if (note_repair(part)) {
      repaired.push_back(part);
    }
  }
  std::erase_if(damage_,
                [](const auto& each) { return each.second.state == Damage::State::kRepaired; });
  if (is_on() && damage_.empty()) ++status_.passes;
  return repaired;
}

bool ScrubLoop::note_damage(Part part) {
  const Damage::State before = std::exchange(damage_[part].state, Damage::State::kFoundInThisPass);
  if (before != Damage::State::kRepaired) return false;
  ++status_.damage_found;
  return true;
}

bool ScrubLoop::note_repair(Part part) {
  const auto found = damage_.find(part);
  if (found == damage_.end() || found->second.state == Damage::State::kRepaired) return false;
  found->second.state = Damage::State::kRepaired;
  ++status_.damage_repaired;
  return true;
}

bool ScrubLoop::begins_repair(Part part, Timestamp now) {
  constexpr int kDoublingsMax = 8;
  Damage& damage = damage_[part];
  if (now < damage.may_repair_at) return false;
  damage.may_repair_at = now.after(pause() * (1 << damage.doublings));
  damage.doublings = std::min(damage.doublings + 1, kDoublingsMax);
  return true;
}

}  // namespace synod
