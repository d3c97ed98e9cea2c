#include "journal/reading/careful_reader.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace synod::journal_format {
namespace {

constexpr int kFailuresOfASector = 3;
constexpr std::uint64_t kStepBytesMax = 256u << 10;
// The search for a witness tries so many places in each file, until so many reads have failed.
constexpr std::size_t kWitnessPlaces = 9;
constexpr int kWitnessFailuresMax = 16;

std::uint64_t salvage_unit(const FileSystem& files) {
  const std::uint32_t bytes = files.write_status().sector_bytes;
  return is_sector_size(bytes) ? bytes : 512;
}

}  // namespace

// One read that has met an unreadable sector. It goes past the cache, which fails in larger units
// and could hide that the disk is gone. Its steps double, and shrink to one sector after a failure.
class CarefulReader::Detour : public std::enable_shared_from_this<Detour> {
 public:
  Detour(std::shared_ptr<CarefulReader> reader, std::string name, std::uint64_t offset,
         std::uint64_t size, FileSystem::ReadDone done)
      : reader_(std::move(reader)),
        name_(std::move(name)),
        first_(offset),
        size_(size),
        done_(std::move(done)) {}

  void go_on() {
    while (bytes_.size() < size_ && is_known_bad()) bytes_.insert(bytes_.end(), wanted(), kJunk);
    if (bytes_.size() == size_) return done_(std::move(bytes_));
    files_.read_uncached(name_, position(), wanted(),
                         [self = shared_from_this()](const auto& read) { self->on_read(read); });
  }

 private:
  struct Place {
    std::string name;
    std::uint64_t offset = 0;
  };

  [[nodiscard]] std::uint64_t position() const { return first_ + bytes_.size(); }
  [[nodiscard]] std::uint64_t wanted() const {
    const std::uint64_t sectors = is_known_bad() ? 1 : step_;
    return std::min(size_ - bytes_.size(), sectors * unit_ - position() % unit_);
  }
  [[nodiscard]] bool is_known_bad() const {
    const auto file = reader_->unreadable_.find(name_);
    return file != reader_->unreadable_.end() && file->second.contains(position() / unit_);
  }

  void on_read(const absl::StatusOr<Bytes>& read) {
    if (!read.ok()) return is_unreadable(read.status()) ? on_failure(read.status()) : done_(read);
    const bool ends_file = read->size() < wanted();
    ByteWriter(bytes_).raw(*read);
    if (ends_file) return done_(std::move(bytes_));
    failures_ = 0;
    step_ = std::min(2 * step_, kStepBytesMax / unit_);
    go_on();
  }

  void on_failure(const absl::Status& failure) {
    failure_ = failure;
    if (std::exchange(step_, 1) > 1) return go_on();
    if (++failures_ < kFailuresOfASector)
      return witness_.has_value() ? ask_witness() : list_files();
    failures_ = 0;
    reader_->unreadable_[name_].insert(position() / unit_);
    reader_->unreadable_bytes_ += unit_;
    if (reader_->unreadable_bytes_ <= reader_->unreadable_bytes_max_) return go_on();
    give_up("More than " + std::to_string(reader_->unreadable_bytes_max_) +
            " bytes are unreadable, so the disk itself is failing: replace it");
  }

  void list_files() {
    files_.list([self = shared_from_this()](absl::StatusOr<std::vector<std::string>> names) {
      if (!names.ok()) return self->done_(names.status());
      self->names_ = *std::move(names);
      self->try_witness(0);
    });
  }

  // The first sector of each file, then the second, the fourth, the eighth and so on. Zeros prove
  // nothing: a file system returns those of reserved space without asking the disk.
  void try_witness(std::size_t attempt) {
    if (attempt == kWitnessPlaces * names_.size() || witness_failures_ == kWitnessFailuresMax) {
      return blame_the_disk();
    }
    const std::uint64_t sector = (std::uint64_t{1} << attempt / names_.size()) - 1;
    const Place place{names_[attempt % names_.size()], sector * unit_};
    files_.read_uncached(place.name, place.offset, unit_,
                         [self = shared_from_this(), place, attempt](const auto& read) {
                           if (!read.ok()) ++self->witness_failures_;
                           if (!read.ok() || all_zero(*read)) return self->try_witness(attempt + 1);
                           self->witness_ = place;
                           self->go_on();
                         });
  }

  void ask_witness() {
    files_.read_uncached(witness_->name, witness_->offset, unit_,
                         [self = shared_from_this()](const auto& read) {
                           read.ok() ? self->go_on() : self->blame_the_disk();
                         });
  }

  void blame_the_disk() {
    give_up(
        "Other reads fail too, so this does not count as damage: check the disk and its "
        "connection, and try again");
  }
  void give_up(const std::string& why) {
    done_(absl::UnavailableError(std::string(failure_.message()) + ". " + why));
  }

  const std::shared_ptr<CarefulReader> reader_;
  FileSystem& files_ = reader_->files_;
  const std::uint64_t unit_ = salvage_unit(files_);
  const std::string name_;
  const std::uint64_t first_;
  const std::uint64_t size_;
  FileSystem::ReadDone done_;
  Bytes bytes_;
  std::uint64_t step_ = 1;  // In sectors.
  int failures_ = 0;        // Of the sector at position().
  absl::Status failure_;    // The last one.
  std::vector<std::string> names_;
  int witness_failures_ = 0;
  std::optional<Place> witness_;
};

void CarefulReader::read_part(const std::string& name, std::uint64_t offset, std::uint64_t size,
                              FileSystem::ReadDone done) {
  files_.read_part(name, offset, size,
                   [self = shared_from_this(), name, offset, size,
                    done = std::move(done)](absl::StatusOr<Bytes> read) mutable {
                     if (!is_unreadable(read.status())) return done(std::move(read));
                     std::make_shared<Detour>(self, name, offset, size, std::move(done))->go_on();
                   });
}

std::vector<Problem> CarefulReader::problems() const {
  std::vector<Problem> problems;
  for (const auto& [name, sectors] : unreadable_) {
    const std::uint64_t unit = salvage_unit(files_);
    for (const std::uint64_t first : sectors) {
      if (sectors.contains(first - 1)) continue;
      std::uint64_t count = 1;
      while (sectors.contains(first + count)) ++count;
      problems.push_back({name, first * unit, std::to_string(count * unit) + " unreadable bytes"});
    }
  }
  return problems;
}

std::string CarefulReader::explain() const {
  constexpr std::size_t kNamedMax = 8;
  const std::vector<Problem> all = problems();
  if (all.empty()) return {};
  std::string text = "the disk cannot read some sectors (" + describe(all.front());
  for (std::size_t next = 1; next < std::min(all.size(), kNamedMax); ++next) {
    text += "; " + describe(all[next]);
  }
  return text + (all.size() > kNamedMax ? "; and more" : "") + "): check the disk";
}

}  // namespace synod::journal_format
