#include "journal/reuse/spares.hpp"

#include <utility>

#include "journal/format.hpp"

namespace synod::journal_format {

std::string Spares::Spare::name() const {
  return segment_name(sequence) + std::string(kTemporarySuffix);
}

std::optional<Spares::Spare> Spares::claim(std::uint64_t sequence, std::uint64_t bytes) {
  const auto enlisted = enlisted_.extract(sequence);
  if (enlisted.empty() || bytes != segment_bytes_) return std::nullopt;
  on_space_measured(files_.space_left());
  if (!has_room_ || waiting_.size() >= count_max_) return std::nullopt;
  return Spare{sequence, enlisted.mapped()};
}

std::optional<Spares::Spare> Spares::take() {
  if (!waiting_.empty()) on_space_measured(files_.space_left());
  if (waiting_.empty()) return std::nullopt;
  const Spare oldest = waiting_.front();
  waiting_.pop_front();
  return oldest;
}

void Spares::on_space_measured(std::optional<std::uint64_t> left) {
  has_room_ = !left.has_value() || *left >= low_space_ + kept_free_;
  if (!has_room_) release();
}

bool Spares::release() {
  const std::deque<Spare> released = std::exchange(waiting_, {});
  for (const Spare& spare : released) {
    files_.remove(spare.name(), [](const absl::Status& /*the next start tries again*/) {});
  }
  return !released.empty();
}

}  // namespace synod::journal_format
