#include "journal/image.hpp"

#include <algorithm>
#include <memory>
#include <utility>
#include <variant>

#include "journal/reading/careful_reader.hpp"
#include "journal/set_aside.hpp"
#include "journal/steps.hpp"

namespace synod::journal_format {

class ImageReader : public std::enable_shared_from_this<ImageReader> {
 public:
  using Done = absl::AnyInvocable<void(absl::StatusOr<Image>)>;

  ImageReader(FileSystem& files, Done done, ImageOf sets)
      : files_(files), done_(std::move(done)), sets_(sets) {}

  void start() {
    files_.list([self = shared_from_this()](const absl::StatusOr<std::vector<std::string>>& names) {
      if (!names.ok()) return self->done_(names.status());
      self->read_all(*names);
    });
  }

 private:
  void read_all(const std::vector<std::string>& names);
  void read(const std::string& stored, std::vector<Step>& steps);

  FileSystem& files_;
  std::shared_ptr<CarefulReader> careful_ =
      std::make_shared<CarefulReader>(files_, CarefulReader::kBytesMaxOfTool);
  Done done_;
  ImageOf sets_;
  Image image_;
};

void ImageReader::read_all(const std::vector<std::string>& names) {
  std::vector<Step> steps;
  image_.incomplete = incomplete_set(names);
  for (const std::string& name : names) {
    const auto aside = set_aside_as(name);
    if (aside.has_value() &&
        (sets_ == ImageOf::kDamagedSetsToo || aside->set.starts_with(kCopied))) {
      image_.copies[aside->set][aside->name] = name;
    } else if (is_of_a_journal(name)) {
      image_.in_place[name] = name;
    } else {
      continue;
    }
    read(name, steps);
  }
  run_in_turn(std::move(steps), [self = shared_from_this()](const absl::Status& status) {
    self->image_.unreadable = self->careful_->problems();
    self->done_(status.ok() ? absl::StatusOr<Image>(std::move(self->image_)) : status);
  });
}

void ImageReader::read(const std::string& stored, std::vector<Step>& steps) {
  steps.push_back([self = shared_from_this(), stored](FileSystem::Done next) {
    self->careful_->read(
        stored, [self, stored, next = std::move(next)](absl::StatusOr<Bytes> content) mutable {
          if (content.ok()) self->image_.content[stored] = *std::move(content);
          next(content.status());
        });
  });
  steps.push_back([self = shared_from_this(), stored](FileSystem::Done next) {
    self->files_.identify(stored, [self, stored, next = std::move(next)](
                                      const absl::StatusOr<FileIdentity>& found) mutable {
      if (found.ok()) self->image_.identity[stored] = *found;
      next(found.status());
    });
  });
}

void read_image(FileSystem& files, absl::AnyInvocable<void(absl::StatusOr<Image>)> done,
                ImageOf sets) {
  std::make_shared<ImageReader>(files, std::move(done), sets)->start();
}

Owner Image::owner() const {
  for (const auto& [stored, bytes] : content) {
    if (const std::optional<Owner> owner = owner_of(bytes)) return *owner;
  }
  return {};
}

// No node accepts an entry without a coordination number.
bool Image::is_shared() const {
  std::uint16_t sector_bytes = 0;
  for (const auto& [stored, bytes] : content) {
    const auto aside = set_aside_as(stored);
    const auto sequence = segment_sequence(aside.has_value() ? aside->name : stored);
    if (!sequence.has_value()) continue;
    std::vector<Record> records;
    read_sound_batches(*sequence, bytes, sector_bytes, records);
    for (const Record& record : records) {
      if (std::holds_alternative<IdentityRecord>(record)) continue;
      const auto* const accepted = std::get_if<AcceptedRecord>(&record);
      return accepted != nullptr && accepted->run.coord == CoordNum();
    }
  }
  return false;
}

Scan Image::scan(const Places& places, ScanOptions options) const {
  Scan scan(owner(), options);
  const auto mark = places.find(std::string(kMarkName));
  if (mark != places.end()) scan.add_mark(content.at(mark->second));
  for (const auto& [name, stored] : places) {
    const auto sequence = segment_sequence(name);
    if (sequence.has_value()) scan.add_segment(*sequence, content.at(stored));
  }
  scan.finish();
  return scan;
}

std::vector<CopiedFile> Image::copied(const Places& places, const Scan& scan) const {
  std::vector<CopiedFile> copied;
  for (const auto& [name, written] : scan.files()) {
    const FileIdentity& found = identity.at(places.at(name));
    if (!is_original(written, found)) copied.push_back({name, written, found});
  }
  return copied;
}

absl::StatusOr<SnapshotPtr> Image::snapshot(const Scan& scan, const std::string& name,
                                            const std::string& stored) const {
  return read_snapshot(owner(), scan.incarnation(), *snapshot_round(name), content.at(stored));
}

RoundNum Image::last_round(const Scan& scan) {
  RoundNum last = scan.checkpoint_round();
  for (const Record& record : scan.records()) {
    if (const auto* const accepted = std::get_if<AcceptedRecord>(&record)) {
      last = std::max(last, accepted->run.last());
    } else if (const auto* const committed = std::get_if<CommittedRecord>(&record)) {
      last = std::max(last, committed->placed.round);
    } else if (const auto* const mark = std::get_if<CommitMarkRecord>(&record)) {
      last = std::max(last, mark->round);
    }
  }
  return last;
}

bool Image::has_snapshot(const Places& places, const Scan& scan) const {
  const RoundNum needed = scan.checkpoint_round();
  return needed == RoundNum(0) || std::ranges::any_of(places, [&](const auto& place) {
           const auto round = snapshot_round(place.first);
           return round.has_value() && *round >= needed &&
                  snapshot(scan, place.first, place.second).ok();
         });
}

}  // namespace synod::journal_format
