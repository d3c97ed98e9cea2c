#include "journal/sweeper.hpp"

#include <utility>

#include <synod/probe.hpp>

#include "journal/format.hpp"

namespace synod::journal_format {

void Sweeper::remove(std::string name, std::uint64_t bytes, std::uint64_t sequence) {
  waiting_.push_back({std::move(name), bytes, sequence});
  if (!is_busy_) step();
}

std::uint64_t Sweeper::bytes() const {
  std::uint64_t bytes = 0;
  for (const File& file : waiting_) bytes += file.bytes;
  return bytes;
}

// After a failure, the next step removes the file.
void Sweeper::make_spare(const Spares::Spare& spare) {
  files_.rename(waiting_.front().name, spare.name(),
                [weak = weak_from_this(), spare](const absl::Status& status) {
                  const auto self = weak.lock();
                  if (self == nullptr) return;
                  if (status.ok()) {
                    self->waiting_.pop_front();
                    self->spares_->add(spare);
                  }
                  self->step();
                });
}

void Sweeper::ask_for_holders() {
  files_.is_held_by_others(waiting_.front().name, [weak = weak_from_this()](bool is_held) {
    const auto self = weak.lock();
    if (self == nullptr) return;
    File& file = self->waiting_.front();
    file.may_be_cut = !is_held;
    if (is_held) file.bytes = 0;
    self->step();
  });
}

void Sweeper::step() {
  is_busy_ = !waiting_.empty();
  if (!is_busy_) return;
  const auto next = [weak = weak_from_this()](const absl::Status& /*status*/) {
    if (const auto self = weak.lock()) self->step();
  };
  File& file = waiting_.front();
  if (const auto spare = spares_->claim(file.sequence, file.bytes)) return make_spare(*spare);
  if (file.bytes <= step_bytes_) {
    files_.remove(file.name, next);
    return waiting_.pop_front();
  }
  if (file.name.ends_with(kTemporarySuffix)) {
    if (!file.may_be_cut) return ask_for_holders();
    SYNOD_MARK("journal.removes-a-file-in-steps");
    file.bytes -= step_bytes_;
    return files_.shrink(file.name, file.bytes, next);
  }
  // Under its own name, half a file would look like damage.
  std::string temporary = file.name + std::string(kTemporarySuffix);
  files_.rename(file.name, temporary,
                [weak = weak_from_this(), &file, temporary, next](const absl::Status& status) {
                  if (weak.expired()) return;
                  file = status.ok() ? File{temporary, file.bytes} : File{file.name, 0};
                  next(status);
                });
}

}  // namespace synod::journal_format
