#include "groups/recovery/recoveries.hpp"

#include <functional>
#include <string>
#include <utility>
#include <variant>

#include <synod/fields.hpp>

namespace synod::groups {

Recoveries::Recoveries(RecoveryParts parts) : parts_(std::move(parts)) {
  parts_.machine.mailbox().receive = std::bind_front(&Recoveries::receive, this);
  for (const std::string& name : parts_.files->find()) {
    const std::uint64_t number = ++last_work_;
    const auto run = std::make_shared<RecoveryRun>(
        parts_, [this, number](const absl::Status& /*logged*/) { works_.erase(number); });
    works_.emplace(number, Work{run});
    run->resume(name);
  }
}

void Recoveries::recover(RecoveryWish wish, RecoveryCommand::Done done) {
  constexpr std::size_t kWorksMax = 16;
  if (works_.size() >= kWorksMax) {
    return done(
        absl::UnavailableError("too many recoveries are under way on this machine: its log "
                               "says what they wait for"));
  }
  const std::uint64_t number = ++last_work_;
  const auto command = std::make_shared<RecoveryCommand>(
      parts_, *borrower_, std::move(wish), [this, number](absl::StatusOr<RecoveryReport> report) {
        works_.extract(number).mapped().done(std::move(report));
      });
  works_.emplace(number, Work{command, std::move(done)});
  command->start();
}

void Recoveries::stop() {
  for (auto& [number, work] : std::exchange(works_, {})) {
    if (work.done == nullptr) continue;
    work.done(absl::CancelledError(
        "the host was shut down. If the recovery has begun, it goes on at the next start. "
        "Otherwise the group may stay suspended until you repeat the command, or resume it"));
  }
}

// The work waits for the end of the turn.
void Recoveries::receive(NodeId from, std::span<const std::byte> bytes) {
  CopyNote note;
  if (!from_bytes(bytes, note)) return;
  parts_.back<CopyNote>(lender_,
                        std::bind_front(&Recoveries::deliver, this, from))(std::move(note));
}

void Recoveries::deliver(NodeId from, const CopyNote& note) {
  if (const auto* const request = std::get_if<CopyRequest>(&note)) lender_->on(from, *request);
  if (const auto* const release = std::get_if<CopyRelease>(&note)) lender_->on(from, *release);
  if (const auto* const delay = std::get_if<CopyDelay>(&note)) borrower_->on(from, *delay);
  if (const auto* const piece = std::get_if<CopyPiece>(&note)) borrower_->on(from, *piece);
}

}  // namespace synod::groups
