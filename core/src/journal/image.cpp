#include "journal/image.hpp"

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>
#include <variant>

#include <synod/checksum.hpp>

#include "journal/reading/careful_reader.hpp"
#include "journal/set_aside.hpp"
#include "journal/steps.hpp"

namespace synod::journal_format {
namespace {

constexpr std::uint64_t kImageStartBytes = 4096;
constexpr std::uint64_t kImagePartBytes = 1u << 20;
static_assert(kImageStartBytes >= kMarkFileBytes, "an image holds the whole mark");

}  // namespace

// Reads every file once, so that all unreadable sectors are known before a command says anything.
class ImageReader : public std::enable_shared_from_this<ImageReader> {
 public:
  using Done = absl::AnyInvocable<void(absl::StatusOr<Image>)>;

  ImageReader(FileSystem& files, Done done, ImageFor use, AwaitRead await)
      : files_(files), done_(std::move(done)), use_(use), await_(std::move(await)) {}

  void start() {
    files_.list([self = shared_from_this()](const absl::StatusOr<std::vector<std::string>>& names) {
      if (!names.ok()) return self->done_(names.status());
      self->read_all(*names);
    });
  }

 private:
  void read_all(const std::vector<std::string>& names);
  void read(const std::string& stored, std::uint64_t size, FileSystem::Done done);
  void identify(const std::string& stored, FileSystem::Done done);

  FileSystem& files_;
  std::shared_ptr<CarefulReader> careful_ =
      std::make_shared<CarefulReader>(files_, CarefulReader::kBytesMaxOfTool);
  Done done_;
  ImageFor use_;
  AwaitRead await_;
  Image image_;
};

void ImageReader::read_all(const std::vector<std::string>& names) {
  std::vector<Step> steps;
  image_.incomplete = incomplete_set(names);
  for (const std::string& name : names) {
    const auto aside = set_aside_as(name);
    if (aside.has_value() && (use_ == ImageFor::kRecovery || aside->set.starts_with(kCopied))) {
      image_.copies[aside->set][aside->name] = name;
    } else if (is_of_a_journal(name)) {
      image_.in_place[name] = name;
    } else {
      continue;
    }
    const bool is_segment = segment_sequence(aside.has_value() ? aside->name : name).has_value();
    const bool is_held = use_ == ImageFor::kRecovery || (is_segment && await_ == nullptr);
    const std::uint64_t size = is_held ? ~std::uint64_t{0} : kImageStartBytes;
    steps.push_back(std::bind_front(&ImageReader::read, shared_from_this(), name, size));
    steps.push_back(std::bind_front(&ImageReader::identify, shared_from_this(), name));
  }
  image_.read_part = [careful = careful_, await = await_](
                         const std::string& stored, std::uint64_t offset, std::uint64_t size) {
    return await([&](FileSystem::ReadDone done) {
      careful->read_part(stored, offset, size, std::move(done));
    });
  };
  run_in_turn(std::move(steps), [self = shared_from_this()](const absl::Status& status) {
    self->image_.unreadable = self->careful_->problems();
    self->done_(status.ok() ? absl::StatusOr<Image>(std::move(self->image_)) : status);
  });
}

void ImageReader::read(const std::string& stored, std::uint64_t size, FileSystem::Done done) {
  auto on_part = [self = shared_from_this(), stored, size,
                  done = std::move(done)](absl::StatusOr<Bytes> part) mutable {
    if (!part.ok()) return done(part.status());
    const bool ends_file = part->size() < size;
    self->image_.files[stored].add(*std::move(part));
    ends_file ? done({}) : self->read(stored, kImagePartBytes, std::move(done));
  };
  careful_->read_part(stored, image_.files[stored].size, size, std::move(on_part));
}

void ImageReader::identify(const std::string& stored, FileSystem::Done done) {
  files_.identify(stored, [self = shared_from_this(), stored, done = std::move(done)](
                              const absl::StatusOr<FileIdentity>& found) mutable {
    if (found.ok()) self->image_.files[stored].identity = *found;
    done(found.status());
  });
}

void read_image(FileSystem& files, absl::AnyInvocable<void(absl::StatusOr<Image>)> done,
                ImageFor use, AwaitRead await) {
  std::make_shared<ImageReader>(files, std::move(done), use, std::move(await))->start();
}

void Image::File::add(Bytes part) {
  const bool is_first = size == 0;
  const std::size_t of_header = is_first ? std::min(kHeaderBytes, part.size()) : 0;
  body_checksum = crc32c(std::span(part).subspan(of_header), body_checksum);
  size += part.size();
  if (is_first) content = std::move(part);
}

Owner Image::owner() const {
  for (const auto& [stored, file] : files) {
    if (const std::optional<Owner> owner = owner_of(file.content)) return *owner;
  }
  return {};
}

void Image::read_windows(std::uint64_t sequence, const std::string& stored,
                         absl::FunctionRef<std::uint64_t(SegmentWindow&)> take) const {
  const File& file = files.at(stored);
  SegmentWindow window{sequence, 0, file.content, file.content.size() == file.size};
  absl::StatusOr<Bytes> part;
  while (const std::uint64_t needed = take(window)) {
    const std::uint64_t size = std::max(aligned(needed), kImagePartBytes);
    part = read_part(stored, window.offset, size);
    if (!part.ok()) return failure.Update(part.status());
    window.bytes = *part;
    window.ends_file = part->size() < size;
  }
}

bool Image::read_batches(const Places& places, TakeBatch take) const {
  std::uint16_t sector_bytes = 0;
  bool wants_more = true;
  const auto take_window = [&](SegmentWindow& window) {
    window.sector_bytes = sector_bytes;
    const std::uint64_t needed = read_sound_batches(
        window, [&](const auto&... batch) { return wants_more = take(batch...); });
    sector_bytes = window.sector_bytes;
    return needed;
  };
  for (const auto& [name, stored] : places) {
    const auto sequence = segment_sequence(name);
    if (wants_more && sequence.has_value()) read_windows(*sequence, stored, take_window);
  }
  return wants_more;
}

// No node accepts an entry without a coordination number.
bool Image::is_shared() const {
  bool is_shared = false;
  const auto judge = [&](const BatchHeader& /*header*/, const std::vector<Record>& records) {
    for (const Record& record : records) {
      if (std::holds_alternative<IdentityRecord>(record)) continue;
      const auto* const accepted = std::get_if<AcceptedRecord>(&record);
      is_shared = accepted != nullptr && accepted->run.coord == CoordNum();
      return false;
    }
    return true;
  };
  for (const auto& [set, places] : copies) {
    if (!read_batches(places, judge)) return is_shared;
  }
  read_batches(in_place, judge);
  return is_shared;
}

Scan Image::scan(const Places& places, ScanOptions options) const {
  Scan scan(owner(), options);
  const auto mark = places.find(std::string(kMarkName));
  if (mark != places.end()) scan.add_mark(files.at(mark->second).content);
  for (const auto& [name, stored] : places) {
    const auto sequence = segment_sequence(name);
    if (!sequence.has_value()) continue;
    read_windows(*sequence, stored, [&](SegmentWindow& window) { return scan.add_window(window); });
  }
  scan.finish();
  return scan;
}

std::vector<CopiedFile> Image::copied(const Places& places, const Scan& scan) const {
  std::vector<CopiedFile> copied;
  for (const auto& [name, written] : scan.files()) {
    const FileIdentity& found = files.at(places.at(name)).identity;
    if (!is_original(written, found)) copied.push_back({name, written, found});
  }
  return copied;
}

absl::StatusOr<std::uint64_t> Image::verify(const Scan& scan, const std::string& name,
                                            const std::string& stored) const {
  const File& file = files.at(stored);
  const std::uint64_t size = file.size - std::min<std::uint64_t>(file.size, kHeaderBytes);
  const absl::Status status = check_snapshot(
      file.content, {owner(), *snapshot_round(name), size, file.body_checksum, scan.incarnation()});
  if (!status.ok()) return status;
  return size;
}

absl::StatusOr<SnapshotPtr> Image::snapshot(const Scan& scan, const std::string& name,
                                            const std::string& stored) const {
  return read_snapshot(owner(), scan.incarnation(), *snapshot_round(name),
                       files.at(stored).content);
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
                  verify(scan, place.first, place.second).ok();
         });
}

}  // namespace synod::journal_format
