#include "host/watch/death_notes.hpp"

#include <link.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <utility>

#include <synod/hash.hpp>

#include "protocol/values/lineage.hpp"

namespace synod::watch {
namespace {

// A node can run without these calls. They stand in the order of CallSlot::suspicions.
constexpr std::array kAvoidable = {StallPlace::kApply, StallPlace::kSave, StallPlace::kDigest};

unsigned bit_of(StallPlace kind) { return 1U << static_cast<unsigned>(kind); }
Suspicion& suspicion_of_entry(CallSlot& slot) { return slot.suspicions.front(); }

bool follows_crash(const FoundStorage& storage) { return !storage.is_new() && !storage.was_closed; }

int add_program_file(dl_phdr_info* loaded, std::size_t /*size*/, void* digest) {
  struct stat file = {};
  const bool is_main = loaded->dlpi_name[0] == 0;
  if (::stat(is_main ? "/proc/self/exe" : loaded->dlpi_name, &file) != 0) return 0;
  *static_cast<std::uint64_t*>(digest) +=
      mix(mix(static_cast<std::uint64_t>(file.st_size)) +
          static_cast<std::uint64_t>(file.st_mtim.tv_sec) * 1'000'000'000 +
          static_cast<std::uint64_t>(file.st_mtim.tv_nsec));
  return 0;
}

// Changes with the executable and its libraries. Inodes would also change with each container.
std::uint64_t program_digest() {
  static const std::uint64_t kDigest = [] {
    std::uint64_t digest = 0;
    ::dl_iterate_phdr(add_program_file, &digest);
    return digest;
  }();
  return kDigest;
}

// Release 0.3 wrote the round in which its processes died into a file of text. This reads and
// removes the file. 0: there is none.
RoundNum take_released_note(const std::string& directory, std::optional<std::uint64_t> group) {
  const std::string path = directory + "/deaths" + (group ? '-' + std::to_string(*group) : "");
  std::ifstream file(path);
  if (!file.is_open()) return {};
  ::unlink(path.c_str());
  file.imbue(std::locale::classic());
  std::uint64_t round = 0;
  return file >> round ? RoundNum(round) : RoundNum(0);
}

// The strand applies entries in order, so a mark in one round shows that it has applied the
// earlier.
RoundNum last_applied_in(const Whereabouts& marks) {
  const std::uint64_t place = marks.places[Whereabouts::kStrand];
  const std::uint64_t round =
      Whereabouts::kind_of(place) == StallPlace::kApply ? Whereabouts::detail_of(place) : 0;
  return RoundNum(round > marks.applied ? round - 1 : marks.applied.load());
}

// Whether the slot, together with the storage, shows every round that the node has ever applied.
bool shows_all_applied(const CallFile::Claim& claim, bool is_of_journal,
                       const FoundStorage& storage) {
  if (storage.is_new()) return true;
  // The volume may have run elsewhere or been rolled back, or a reboot may have cost stores.
  if (!storage.is_fresh) return false;
  // A node that stops in order gives its slot up only if the storage says as much.
  if (!is_of_journal) return storage.was_closed && !claim.file->may_have_lost_slots();
  const std::uint64_t complete_in = claim.slot->complete_in;
  return complete_in == claim.file->identity() || (complete_in != 0 && storage.was_closed);
}

std::vector<std::uint64_t> take_places(Whereabouts& whereabouts) {
  std::vector<std::uint64_t> places;
  for (std::atomic<std::uint64_t>& lane : whereabouts.places) {
    const std::uint64_t place = lane.exchange(0);
    if (place != 0 && !std::ranges::contains(places, place)) places.push_back(place);
  }
  return places;
}

}  // namespace

absl::StatusOr<DeathNotes::Findings> DeathNotes::open(const std::string& directory,
                                                      std::optional<std::uint64_t> group,
                                                      const FoundStorage& storage) {
  const absl::StatusOr<CallFile::Claim> claim =
      CallFile::claim(directory, group.value_or(0), follows_crash(storage));
  if (!claim.ok()) {
    go_without(directory, storage);
    return claim.status();
  }
  const std::lock_guard lock(mutex_);
  file_ = claim->file;
  slot_ = claim->slot;
  Whereabouts& marks = slot_->whereabouts;

  // The rounds of another journal may belong to another history.
  const std::uint64_t journal = protocol::lineage_of(storage.incarnation).value();
  const bool is_of_journal =
      !storage.is_new() && slot_->journal == journal && marks.applied == ~marks.applied_complement;
  RoundNum applied = is_of_journal ? last_applied_in(marks) : RoundNum(0);
  const bool is_complete = shows_all_applied(*claim, is_of_journal, storage);
  const RoundNum died_in = take_released_note(directory, group);
  if (died_in > applied && !storage.is_new()) applied = died_in.previous();
  slot_->complete_in = is_complete ? file_->identity() : 0;
  marks.set_applied(applied);
  slot_->journal = journal;

  std::vector<std::uint64_t> ended_in = take_places(marks);
  if (std::exchange(slot_->program, program_digest()) == program_digest() && is_of_journal) {
    // A group that resumes must not end the process that the other groups share.
    count_deaths(ended_in, group > 0 ? claim->age : CallFile::SlotAge::kOfEarlierProcess);
  } else {
    slot_->suspicions = {};
  }
  return Findings{&marks, std::move(ended_in), {entry_hold(), applied, is_complete}};
}

void DeathNotes::count_deaths(const std::vector<std::uint64_t>& ended_in, CallFile::SlotAge age) {
  using enum Suspicion;
  for (std::size_t at = 0; at < kAvoidable.size(); ++at) {
    Suspicion& suspicion = slot_->suspicions[at];
    const auto place = std::ranges::find(ended_in, kAvoidable[at], Whereabouts::kind_of);
    if (place != ended_in.end()) {
      const std::uint64_t round = Whereabouts::detail_of(*place);
      const bool is_same_call = kAvoidable[at] != StallPlace::kApply ||
                                std::exchange(slot_->suspect_round, round) == round;
      suspicion = is_same_call && suspicion != kNone ? kAvoid : kOneDeath;
    } else if (suspicion == kTryAgain) {
      suspicion = age == CallFile::SlotAge::kOfThisProcess ? kAvoid : kOneDeath;
    } else if (suspicion != kAvoid && kAvoidable[at] != StallPlace::kApply) {
      suspicion = kNone;  // These calls have no round, so only deaths in a row are the same.
    }
    if (suspicion == kAvoid) avoided_ |= bit_of(kAvoidable[at]);
  }
}

std::optional<EntryHold> DeathNotes::entry_hold() const {
  const RoundNum round(slot_->suspect_round);
  if (!avoids(StallPlace::kApply) || round == RoundNum(0)) return std::nullopt;
  if (slot_->hung_round == round.value())
    return EntryHold{round, FailureKind::kHangs, "apply() hung there until the process was ended"};
  return EntryHold{round, FailureKind::kDied,
                   "the process died twice in apply(): it crashed, or was killed, as for lack of "
                   "memory"};
}

void DeathNotes::go_without(const std::string& directory, const FoundStorage& storage) {
  CallFile::discard(directory, follows_crash(storage));
}

void DeathNotes::erase(const std::string& directory, std::uint64_t group) {
  (void)take_released_note(directory, group);
  CallFile::release_in(directory, group);
}

bool DeathNotes::avoids(StallPlace kind) const { return (avoided_ & bit_of(kind)) != 0; }

void DeathNotes::belong_to(Incarnation incarnation) {
  const std::lock_guard lock(mutex_);
  if (slot_ != nullptr) slot_->journal = protocol::lineage_of(incarnation).value();
}

void DeathNotes::note_caught_up() {
  const std::lock_guard lock(mutex_);
  if (slot_ != nullptr) slot_->complete_in = file_->identity();
}

void DeathNotes::note_hang(RoundNum round) {
  const std::lock_guard lock(mutex_);
  if (slot_ != nullptr) slot_->hung_round = round.value();
}

void DeathNotes::acquit(RoundNum round) {
  const std::lock_guard lock(mutex_);
  if (slot_ == nullptr) return;
  if (slot_->hung_round == round.value()) slot_->hung_round = 0;
  if (slot_->suspect_round == round.value()) suspicion_of_entry(*slot_) = Suspicion::kNone;
}

absl::Status DeathNotes::order_hold(RoundNum round) {
  const std::lock_guard lock(mutex_);
  if (slot_ == nullptr) return absl::FailedPreconditionError("it keeps no notes of its calls");
  slot_->suspect_round = round.value();
  suspicion_of_entry(*slot_) = Suspicion::kAvoid;
  has_order_ = true;
  return absl::OkStatus();
}

void DeathNotes::use_up_holds() {
  const std::lock_guard lock(mutex_);
  if (slot_ == nullptr || has_order_) return;
  std::ranges::replace(slot_->suspicions, Suspicion::kAvoid, Suspicion::kTryAgain);
}

std::shared_ptr<CallFile> DeathNotes::close(std::optional<RoundNum> journaled) {
  use_up_holds();
  const std::lock_guard lock(mutex_);
  CallSlot* const slot = std::exchange(slot_, nullptr);
  if (slot == nullptr) return nullptr;
  if (journaled >= RoundNum(slot->suspect_round)) suspicion_of_entry(*slot) = Suspicion::kNone;
  const bool suspects = std::ranges::max(slot->suspicions) > Suspicion::kOneDeath;
  if (slot->complete_in == 0 || journaled < RoundNum(slot->whereabouts.applied)) {
    if (journaled.has_value()) file_->leave_trace();
  } else if (!suspects) {
    file_->release(slot->group);
  }
  return std::exchange(file_, nullptr);
}

}  // namespace synod::watch
