#include "sqlite/checks/page_versions.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace synod::detail {
namespace {

// How a database relates to the versions that were found beside it.
enum class VersionsFit : std::uint8_t {
  kFits,
  kChangedByOthers,
  kOlderFile,
  kOlderLog,
  kOlderOrOther
};

// Whether a file that shares no page with the database has taken its name. That is another
// database, because the salts of logs are random, or a copy whose pages have all changed since.
bool is_unknown_file(const VersionFile& file, const VersionHeader& header, ReadPage read_page) {
  // If both files are new, they were copied together, and still belong to each other.
  const VersionIdentities now = file.identities();
  if (now.database == header.identities.database || now.versions != header.identities.versions) {
    return false;
  }
  for (std::uint32_t number = 1;; ++number) {
    const Bytes page = read_page(number);
    if (page.empty()) return true;
    if (version_of(page).checksum == file.checksum_of(number)) return false;
  }
}

VersionsFit fit_of(const VersionFile& file, const VersionHeader& header, const OpenedCommit& commit,
                   ReadPage read_page) {
  using enum VersionsFit;
  // SQLite lays a log over any file.
  const bool has_frames = commit.log.frames != 0U;
  if (is_unknown_file(file, header, read_page)) {
    if (has_frames) return kOlderFile;
    return commit.round < header.round ? kOlderOrOther : kChangedByOthers;
  }
  if (header.state == VersionHeader::State::kWhole) {
    if (commit.round == header.round) return kFits;
    return commit.round < header.round ? kOlderFile : kChangedByOthers;
  }
  if (commit.log.salts == header.salts) {
    return commit.log.frames.value_or(UINT32_MAX) < header.copied_frames ? kOlderLog : kFits;
  }
  // The log is gone. If no checkpoint of the node has begun, the file has none of its commits, or
  // all of them from another program's checkpoint. Otherwise it may be a mixture of two.
  return has_frames || header.copied_frames > 0 ? kOlderLog : kChangedByOthers;
}

std::string lost_write_in(const std::string& what) {
  return what + " is not the version that was last written: the disk has lost a write";
}

void note_older_file(const std::string& path, database::Damage& damage) {
  damage.note(lost_write_in(path) + ", or the file was removed, or replaced by an older copy",
              database::Damage::Kind::kLasts);
}

}  // namespace

std::uint64_t round_in_head_row(std::span<const std::byte> value) {
  return value.size() < sizeof(std::uint64_t) ? 0 : ByteReader(value).u64();
}

std::string outdated_page(const std::string& path, std::uint32_t number) {
  return lost_write_in(path + ": page " + std::to_string(number));
}

std::string outdated_frame(const std::string& log_path, std::uint32_t frame) {
  return lost_write_in(log_path + ": frame " + std::to_string(frame));
}

// --- Opening.

void PageVersions::adopt(std::unique_ptr<VersionFile> found, const std::string& path,
                         absl::FunctionRef<OpenedCommit()> last_commit, ReadPage read_page,
                         database::Damage& damage) {
  if (found == nullptr) return;
  std::optional<VersionHeader> header;
  OpenedCommit commit;
  // A tool may read beside a running node, which changes the header when its log starts again.
  do {
    header = found->header();
    commit = last_commit();
  } while (found->header() != header);
  if (!header.has_value()) return;
  const VersionsFit fit = fit_of(*found, *header, commit, read_page);
  may_be_older_copy_ = fit == VersionsFit::kOlderOrOther;
  if (fit == VersionsFit::kChangedByOthers || may_be_older_copy_) return;
  if (fit != VersionsFit::kFits) {
    return note_older_file(fit == VersionsFit::kOlderLog ? path + "-wal" : path, damage);
  }
  file_ = std::move(found);
  header_ = *header;
}

void PageVersions::load_log(const std::string& path, const LogState& log, std::size_t page_bytes,
                            database::Damage& damage) {
  const std::uint32_t frames = log.frames.value_or(0);
  if (frames == 0) return;
  const database::File file(path + "-wal", O_RDONLY);
  for (std::uint32_t frame = 1; frame <= frames; ++frame) {
    std::array<std::byte, kPageTrailerBytes> trailer = {};
    std::ignore = file.read(end_of_frame(frame, page_bytes) - trailer.size(), trailer);
    // SQLite has not read the log if another program kept its index alive.
    if (birth_of(trailer) != PageBirth{std::uint32_t(log.salts), frame}) {
      return damage.note(outdated_frame(path + "-wal", frame) + ", or another program wrote it",
                         database::Damage::Kind::kLasts);
    }
    on_frame(frame, version_of(trailer), frame == frames);
  }
}

void PageVersions::compare_log_with_file(const std::string& path, ReadPage read_page,
                                         database::Damage& damage) const {
  constexpr int kSamples = 16;
  if (file_ == nullptr || header_.copied_frames > 0) return;
  int samples = 0;
  for (const Frame& frame : last_frames(last_commit_frame_)) {
    const std::uint32_t recorded = file_->checksum_of(frame.version.number);
    if (header_.state == VersionHeader::State::kWhole) {
      // Only the log that has ended last may still be there, and the file has all its pages.
      if (recorded != frame.version.checksum) return note_older_file(path + "-wal", damage);
    } else if (recorded != 0 && ++samples <= kSamples) {
      // No read would meet these pages, and after a snapshot they alone may have versions.
      const Bytes page = read_page(frame.version.number);
      if (!page.empty() && !is_current(page)) return note_older_file(path, damage);
    }
  }
}

void PageVersions::keep(const std::string& path, const OpenedCommit& commit) {
  auto file = std::make_unique<VersionFile>(path, O_RDWR | O_CREAT);
  if (file_ == nullptr) file->clear();
  identities_ = file->identities();
  file_ = std::move(file);
  is_kept_ = true;
  on_commit(commit.round);
  if (commit.log.frames.value_or(0) == 0) return end_log();
  if (header_.salts == commit.log.salts) return begin_log(commit.log.salts, header_.copied_frames);
  // The file may have any frame of a log that the header does not name.
  database::File(path + "-wal", O_RDONLY).sync();
  begin_log(commit.log.salts, *commit.log.frames);
}

// --- Checks.

bool PageVersions::is_current(std::span<const std::byte> page) const {
  if (file_ == nullptr) return true;
  const PageVersion version = version_of(page);
  const auto fits = [&](std::uint32_t sum) { return sum == 0 || sum == version.checksum; };
  if (fits(file_->checksum_of(version.number))) return true;
  // The version may have been changing, which the mutex rules out.
  const std::lock_guard lock(mutex_);
  const PageVersion recorded{version.number, file_->checksum_of(version.number)};
  if (fits(recorded.checksum)) return true;
  // Another program's checkpoint leaves a page that is newer than the recorded one.
  const std::uint32_t frame = birth_of(page).frame;
  if (frame == 0 || frame > frames_.size() || frames_[frame - 1].version != version) return false;
  return std::none_of(frames_.begin() + frame, frames_.end(),
                      [&](const Frame& later) { return later.version == recorded; });
}

std::optional<PageVersion> PageVersions::version_in_frame(std::uint32_t frame) const {
  const std::lock_guard lock(mutex_);
  if (frame > frames_.size() || frames_[frame - 1].version.number == 0) return std::nullopt;
  return frames_[frame - 1].version;
}

std::uint32_t PageVersions::committed_frames() const {
  const std::lock_guard lock(mutex_);
  return committed_frames_;
}

std::uint64_t PageVersions::committed_round() const {
  const std::lock_guard lock(mutex_);
  return round_;
}

bool PageVersions::awaits_copy(std::uint32_t number) const {
  const std::lock_guard lock(mutex_);
  const auto last = std::find_if(frames_.rbegin(), frames_.rend(),
                                 [&](const Frame& each) { return each.version.number == number; });
  return last != frames_.rend() && !last->is_copied;
}

void PageVersions::learn(PageVersion version) {
  const std::lock_guard lock(mutex_);
  if (is_kept_ && file_->checksum_of(version.number) == 0) file_->set(version);
}

// --- Writes.

void PageVersions::on_frame(std::uint32_t frame, PageVersion version, bool ends_commit) {
  const std::lock_guard lock(mutex_);
  if (frames_.size() < frame) frames_.resize(frame);
  frames_[frame - 1] = {.version = version, .ends_commit = ends_commit};
  if (ends_commit) last_commit_frame_ = frame;
}

void PageVersions::on_commit(std::uint64_t round) {
  const std::lock_guard lock(mutex_);
  frames_.resize(committed_frames_ = last_commit_frame_);
  round_ = round;
}

void PageVersions::on_roll_back() {
  const std::lock_guard lock(mutex_);
  frames_.resize(last_commit_frame_ = committed_frames_);
}

void PageVersions::before_checkpoint() {
  const std::lock_guard lock(mutex_);
  checkpoint_frames_ = committed_frames_;
}

// SQLite has synced the log up to the commit that its checkpoint sees. That is the one of this
// page or a later one, and none before the checkpoint began. So one or two headers serve all pages.
void PageVersions::before_copy(std::span<const std::byte> page) {
  const std::lock_guard lock(mutex_);
  std::uint32_t frame = birth_of(page).frame;
  if (!is_kept_ || frame <= header_.copied_frames) return;
  while (frame < frames_.size() && !frames_[frame - 1].ends_commit) ++frame;
  VersionHeader header = header_;
  header.copied_frames = std::max(frame, checkpoint_frames_);
  set_state(header);
}

void PageVersions::on_copy(std::span<const std::byte> page) {
  if (!is_kept_) return;
  const PageVersion version = version_of(page);
  file_->set(version);
  const std::uint32_t frame = birth_of(page).frame;
  const std::lock_guard lock(mutex_);
  if (frame == 0 || frame > frames_.size() || frames_[frame - 1].version != version) return;
  frames_[frame - 1].is_copied = true;
}

void PageVersions::sync() const {
  if (is_kept_) file_->sync();
}

void PageVersions::end_log() {
  const std::lock_guard lock(mutex_);
  if (is_kept_) {
    // Another program may have copied frames, or the node before keep().
    for (const Frame& frame : last_frames(committed_frames_)) {
      if (!frame.is_copied) file_->set(frame.version);
    }
    if (committed_frames_ > 0 || header_.state == VersionHeader::State::kBesideLog) file_->sync();
    set_state({.state = VersionHeader::State::kWhole, .round = round_});
  }
  frames_ = std::vector<Frame>();
  committed_frames_ = last_commit_frame_ = checkpoint_frames_ = 0;
}

void PageVersions::begin_log(std::uint64_t salts, std::uint32_t copied_frames) {
  const std::lock_guard lock(mutex_);
  if (!is_kept_) return;
  set_state({.state = VersionHeader::State::kBesideLog,
             .copied_frames = copied_frames,
             .round = round_,
             .salts = salts});
}

std::vector<PageVersions::Frame> PageVersions::last_frames(std::uint32_t count) const {
  std::vector<Frame> frames(frames_.rend() - count, frames_.rend());
  const auto page_of = [](const Frame& frame) { return frame.version.number; };
  std::erase_if(frames, [&](const Frame& frame) { return page_of(frame) == 0; });
  std::ranges::stable_sort(frames, {}, page_of);
  frames.erase(std::ranges::unique(frames, {}, page_of).begin(), frames.end());
  return frames;
}

void PageVersions::set_state(VersionHeader header) {
  header.identities = identities_;
  if (header == header_) return;
  file_->set_header(header);
  file_->sync();
  header_ = header;
}

}  // namespace synod::detail
