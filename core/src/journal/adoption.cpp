#include "journal/adoption.hpp"

#include <algorithm>
#include <memory>
#include <utility>
#include <variant>

#include "journal/image.hpp"
#include "journal/set_aside.hpp"
#include "journal/steps.hpp"

namespace synod::journal_format {
namespace {

using Places = Image::Places;

// Whether the record shows that the node may have cast a vote that it must not forget.
struct IsVote {
  bool operator()(const IdentityRecord&) const { return false; }
  bool operator()(const GenesisRecord&) const { return false; }
  // A checkpoint has this record even if the node never promised.
  bool operator()(const PromiseRecord& promise) const { return promise.coord.counter > 0; }
  bool operator()(const AcceptedRecord&) const { return true; }
  bool operator()(const CommittedRecord&) const { return false; }
  bool operator()(const CommitMarkRecord&) const { return false; }
  bool operator()(const AdmissionRecord&) const { return true; }
  bool operator()(const GenesisVoteRecord&) const { return true; }
  bool operator()(const ReplacementRecord&) const { return false; }
  bool operator()(const LeaseRecord&) const { return true; }
  bool operator()(const SuccessorRecord&) const { return false; }
  bool operator()(const PeerVoteRecord&) const { return false; }
  bool operator()(const SkipRecord& skips) const { return !skips.pledges.empty(); }
};

bool replaces(const Record& record) { return std::holds_alternative<ReplacementRecord>(record); }

// A memory has certainly not voted only if it replaced another and holds no vote.
bool may_have_voted(const Scan& scan) {
  return std::ranges::none_of(scan.records(), replaces) ||
         std::ranges::any_of(scan.records(),
                             [](const Record& each) { return std::visit(IsVote{}, each); });
}

absl::Status verdict(const Scan& scan) {
  if (!scan.status().ok()) return scan.status();
  if (scan.damaged()) {
    return absl::DataLossError(
        "the journal is damaged, perhaps because it was copied while the node ran: see "
        "`synod-journal verify`");
  }
  if (scan.empty()) return absl::NotFoundError("the directory contains no journal");
  return absl::OkStatus();
}

class Adopter : public std::enable_shared_from_this<Adopter> {
 public:
  using Done = absl::AnyInvocable<void(absl::StatusOr<Adoption>)>;

  Adopter(FileSystem& files, AdoptionMode mode, Done done)
      : files_(files), mode_(mode), done_(std::move(done)) {}

  void start() {
    files_.lock([self = shared_from_this()](absl::Status status) {
      if (!status.ok()) return self->done_(std::move(status));
      read_image(self->files_, [self](absl::StatusOr<Image> image) {
        if (!image.ok()) return self->done_(image.status());
        self->image_ = *std::move(image);
        self->judge_and_act();
      });
    });
  }

 private:
  void judge_and_act();
  absl::Status judge();
  absl::Status choose();
  absl::Status choose_the_incomplete();
  absl::Status choose_among_the_copies();
  [[nodiscard]] std::string describe(const std::string& what, const Places& places) const;
  void act();

  FileSystem& files_;
  AdoptionMode mode_;
  Done done_;
  Image image_;
  Places chosen_;
  std::string set_;  // The chosen set; empty if the chosen files are in place.
  std::size_t mark_slot_ = 0;
  Adoption adoption_;
};

void Adopter::judge_and_act() {
  if (absl::Status judged = judge(); !judged.ok()) return done_(std::move(judged));
  if (mode_ == AdoptionMode::kLook || !adoption_.is_a_copy) return done_(std::move(adoption_));
  act();
}

absl::Status Adopter::judge() {
  if (absl::Status status = choose(); !status.ok()) return status;
  const Scan scan = image_.scan(chosen_);
  if (absl::Status status = verdict(scan); !status.ok()) return status;
  if (!image_.has_snapshot(chosen_, scan)) {
    return absl::DataLossError(snapshot_name(scan.checkpoint_round()) +
                               ", which the records need, is missing or bad");
  }
  adoption_.owner = image_.owner();
  adoption_.incarnation = scan.incarnation();
  adoption_.is_shared = image_.is_shared();
  adoption_.last_round = Image::last_round(scan);
  adoption_.copied = image_.copied(chosen_, scan);
  mark_slot_ = scan.mark_slot();
  adoption_.is_a_copy = !set_.empty() || !adoption_.copied.empty();
  return absl::OkStatus();
}

// No file shows which of two copies is the later one, so there must be only one.
absl::Status Adopter::choose() {
  if (image_.incomplete.has_value()) return choose_the_incomplete();
  chosen_ = image_.in_place;
  return image_.copies.empty() ? absl::OkStatus() : choose_among_the_copies();
}

absl::Status Adopter::choose_the_incomplete() {
  set_ = *image_.incomplete;
  if (set_.starts_with(kDamaged)) {
    return absl::DataLossError("the journal is damaged, and a start was setting it aside");
  }
  chosen_ = image_.in_place;
  const auto moved = image_.copies.find(set_);
  if (moved == image_.copies.end()) return absl::OkStatus();
  for (const auto& [name, stored] : moved->second) {
    if (chosen_.emplace(name, stored).second) continue;
    return absl::FailedPreconditionError(
        "the directory contains " + name + " and " + stored +
        ", so files were put into it while a start was setting a journal aside: put each copy into "
        "a directory of its own");
  }
  return absl::OkStatus();
}

absl::Status Adopter::choose_among_the_copies() {
  // A memory that never voted lacks nothing that another copy has.
  std::map<std::string, Places> copies = image_.copies;
  std::erase_if(copies, [this](const auto& copy) {
    const Scan scan = image_.scan(copy.second);
    return verdict(scan).ok() && !may_have_voted(scan);
  });
  if (copies.empty()) copies = image_.copies;
  std::string found;
  for (const auto& [set, places] : copies) found += describe(set + "-*", places) + "; ";
  std::size_t count = copies.size();
  Scan in_place = image_.scan(image_.in_place);
  const absl::Status status = verdict(in_place);
  const bool votes = !absl::IsNotFound(status) && (!status.ok() || may_have_voted(in_place));
  if (votes && !image_.copied(image_.in_place, in_place).empty()) {
    found += describe("the files without a prefix", image_.in_place) + "; ";
    ++count;
  } else if (votes) {
    return absl::FailedPreconditionError(
        "the copy is not the latest: since then the node began a new memory, which " +
        std::string(status.ok() ? "may have voted" : "is damaged"));
  }
  if (count > 1) {
    return absl::FailedPreconditionError("the directory contains more than one copy: " + found +
                                         "move all but the latest to other directories");
  }
  set_ = copies.begin()->first;
  chosen_ = copies.begin()->second;
  adoption_.brings_back = true;
  return absl::OkStatus();
}

std::string Adopter::describe(const std::string& what, const Places& places) const {
  const Scan scan = image_.scan(places);
  if (!verdict(scan).ok()) return what + " (damaged)";
  return what + " (incarnation " + to_string(scan.incarnation()) + ", rounds up to " +
         to_string(Image::last_round(scan)) + ")";
}

// The mark and the snapshots first, then the segments from last to first. So a crash leaves an
// earlier, whole journal.
std::vector<std::string> removal_order(const Places& places) {
  std::vector<std::string> order;
  std::vector<std::string> segments;
  for (const auto& [name, stored] : places) {
    (segment_sequence(name).has_value() ? segments : order).push_back(stored);
  }
  order.insert(order.end(), segments.rbegin(), segments.rend());
  return order;
}

// After a crash at any step, the next start finds a copy, or the memory that replaced it.
void Adopter::act() {
  std::vector<Step> steps;
  if (adoption_.brings_back) {
    for (const std::string& stored : removal_order(image_.in_place)) {
      steps.push_back(
          [this, stored](FileSystem::Done next) { files_.remove(stored, std::move(next)); });
    }
    steps.push_back(mark_incomplete(files_, set_));
  }
  for (const auto& [name, stored] : chosen_) {
    if (name == stored) continue;
    steps.push_back([this, name, stored](FileSystem::Done next) {
      files_.rename(stored, name, std::move(next));
    });
  }
  for (const CopiedFile& file : adoption_.copied) {
    auto bytes = std::make_shared<Bytes>(kHeaderBytes);
    put(file.found, *bytes);
    const std::size_t at = file.name == kMarkName ? mark_slot_ * kMarkSlotBytes : 0;
    steps.push_back([this, name = file.name, at, bytes](FileSystem::Done next) {
      files_.write(name, at + kHeaderBytes, *bytes, true,
                   [bytes, next = std::move(next)](absl::Status status) mutable {
                     next(std::move(status));
                   });
    });
  }
  if (!set_.empty()) steps.push_back(mark_complete(files_, set_));
  run_in_turn(std::move(steps), [self = shared_from_this()](const absl::Status& status) {
    if (!status.ok()) return self->done_(status);
    self->done_(std::move(self->adoption_));
  });
}

}  // namespace

void adopt(FileSystem& files, AdoptionMode mode,
           absl::AnyInvocable<void(absl::StatusOr<Adoption>)> done) {
  std::make_shared<Adopter>(files, mode, std::move(done))->start();
}

}  // namespace synod::journal_format
