#include "groups/journal/group_files.hpp"

#include <bit>
#include <iterator>
#include <utility>

#include <absl/strings/str_cat.h>

namespace synod::groups::shared_format {
namespace {

class PrefixedFiles final : public FileSystem {
 public:
  PrefixedFiles(FileSystem& files, std::string prefix)
      : files_(files), prefix_(std::move(prefix)) {}

  void lock(Done done) override { files_.lock(std::move(done)); }
  void list(ListDone done) override { files_.list(std::move(done)); }
  void read_part(const std::string& name, std::uint64_t offset, std::uint64_t size,
                 ReadDone done) override {
    files_.read_part(prefix_ + name, offset, size, std::move(done));
  }
  void read_uncached(const std::string& name, std::uint64_t offset, std::uint64_t size,
                     ReadDone done) override {
    files_.read_uncached(prefix_ + name, offset, size, std::move(done));
  }
  void create(const std::string& name, std::uint64_t size, Done done) override {
    files_.create(prefix_ + name, size, std::move(done));
  }
  void write(const std::string& name, std::uint64_t offset, std::span<const std::byte> bytes,
             bool sync, Done done) override {
    files_.write(prefix_ + name, offset, bytes, sync, std::move(done));
  }
  void rename(const std::string& from, const std::string& to, Done done) override {
    files_.rename(prefix_ + from, prefix_ + to, std::move(done));
  }
  void remove(const std::string& name, Done done) override {
    files_.remove(prefix_ + name, std::move(done));
  }
  void identify(const std::string& name, IdentifyDone done) override {
    files_.identify(prefix_ + name, std::move(done));
  }

 private:
  FileSystem& files_;
  std::string prefix_;
};

}  // namespace

std::string files_prefix(Incarnation journal) {
  return absl::StrCat(std::string(kGroupFilePrefix), absl::Hex(journal.value(), absl::kZeroPad16),
                      "-");
}

std::string files_prefix(Incarnation journal, std::uint64_t creation) {
  return absl::StrCat(files_prefix(journal), absl::Hex(creation, absl::kZeroPad16), "-");
}

// The header names the group too, so that no file passes for another group's.
GroupFiles::GroupFiles(FileSystem& files, journal_format::Owner owner, Incarnation journal,
                       const ItemLabel& creation)
    : owner_(owner),
      memory_(journal.value() ^ creation.number ^ std::rotl(creation.group, 32)),
      prefix_(files_prefix(journal, creation.number)),
      prefixed_(std::make_unique<PrefixedFiles>(files, prefix_)),
      snapshots_(std::make_shared<journal_format::SnapshotFiles>(*prefixed_, owner)) {}

void GroupFiles::verify(RoundNum round_min,
                        const std::shared_ptr<journal_format::CarefulReader>& reader,
                        FileSystem::Done done) {
  verify_below(RoundNum::max(), round_min, reader, std::move(done));
}

void GroupFiles::verify_below(RoundNum end, RoundNum round_min,
                              const std::shared_ptr<journal_format::CarefulReader>& reader,
                              FileSystem::Done done) {
  const auto above = unverified_.lower_bound(end);
  if (above == unverified_.begin() || *std::prev(above) < round_min) return done({});
  const RoundNum round = *std::prev(above);
  auto verified = [self = shared_from_this(), round, round_min, reader, done = std::move(done)](
                      const absl::Status& read, absl::StatusOr<SavedSnapshot> sound) mutable {
    if (!read.ok()) return done(read);
    if (!sound.ok()) return self->verify_below(round, round_min, reader, std::move(done));
    self->unverified_.erase(round);
    self->sizes_[round] = sound->size;
    // The content was synced before the file got its name, but the name may not be durable yet.
    const std::string name = journal_format::snapshot_name(round);
    self->prefixed_->rename(name, name, std::move(done));
  };
  snapshots_->verify(round, memory_, reader, prefix_ + journal_format::snapshot_name(round),
                     std::move(verified));
}

void GroupFiles::save(const SnapshotPart& part, WriteDone done) {
  has_unfinished_ = is_saving_ = true;
  unverified_.erase(part.round);  // Otherwise remove_before() could follow the rename.
  auto saved = [self = shared_from_this(), part,
                done = std::move(done)](const absl::Status& status) mutable {
    self->is_saving_ = false;
    self->visit_.reset();
    if (status.ok() && part.is_last) {
      self->has_unfinished_ = false;
      self->sizes_[part.round] = part.offset + part.bytes.size();
    }
    done(status);
  };
  snapshots_->save(part, memory_, nullptr, std::move(saved));
}

void GroupFiles::read(const SnapshotRange& range, SnapshotReadDone done) {
  snapshots_->read(range, std::move(done));
}

void GroupFiles::scrub(RoundNum round, std::uint64_t bytes_max, ScrubDone done) {
  if (!visit_.has_value() || visit_->round != round) {
    visit_.emplace(Visit{round, journal_format::SnapshotCheck(owner_, memory_, round)});
  }
  prefixed_->read_uncached(journal_format::snapshot_name(round), visit_->offset, bytes_max,
                           [self = shared_from_this(), bytes_max,
                            done = std::move(done)](const absl::StatusOr<Bytes>& read) mutable {
                             done(self->on_scrub_read(read, bytes_max));
                           });
}

Scrubbed GroupFiles::on_scrub_read(const absl::StatusOr<Bytes>& read, std::uint64_t wanted) {
  if (absl::IsResourceExhausted(read.status())) return {};  // No file descriptor, for now.
  Scrubbed result{.bytes = read.ok() ? read->size() : 0, .is_last = true};
  if (visit_.has_value() && !is_saving_ && contains(visit_->round)) {
    result.damage = read.ok() ? visit_->check.add(*read, result.bytes < wanted)
                              : std::string(read.status().message());
    visit_->offset += result.bytes;
    result.is_last = !result.damage.empty() || visit_->check.is_done();
  }
  if (result.is_last) visit_.reset();
  return result;
}

void GroupFiles::remove_unfinished() {
  if (!std::exchange(has_unfinished_, false)) return;
  remove(std::string(journal_format::kUnfinishedSnapshotName));
}

void GroupFiles::remove_before(RoundNum round) {
  for (const RoundNum older : snapshots_->forget_before(round)) {
    sizes_.erase(older);
    remove(journal_format::snapshot_name(older));
  }
  for (const RoundNum useless : std::exchange(unverified_, {})) {
    remove(journal_format::snapshot_name(useless));
  }
}

void GroupFiles::remove_all() {
  hold({});
  remove_before(RoundNum::max());
  remove_unfinished();
}

void GroupFiles::remove(const std::string& name) {
  prefixed_->remove(name, [](const absl::Status& /*a start tries again*/) {});
}

std::optional<SavedSnapshot> GroupFiles::newest() const {
  if (sizes_.empty()) return std::nullopt;
  return SavedSnapshot{sizes_.rbegin()->first, sizes_.rbegin()->second};
}

std::uint64_t GroupFiles::bytes() const {
  std::uint64_t bytes = 0;
  for (const auto& [round, size] : sizes_) bytes += size;
  return bytes;
}

}  // namespace synod::groups::shared_format
