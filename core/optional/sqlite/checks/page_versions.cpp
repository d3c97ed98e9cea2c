#include "sqlite/checks/page_versions.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include <synod/bytes.hpp>

namespace synod::detail {
namespace {

// How a database relates to the versions that were found beside it.
enum class VersionsFit : std::uint8_t { kFits, kChangedByOthers, kOlderFile, kOlderLog };

// SQLite adds one to the first salt when a log starts again. Another program's new log has a random
// one, so only a short distance counts.
bool is_earlier_log(std::uint64_t salts, std::uint64_t later) {
  constexpr std::uint32_t kDistanceMax = 16;
  const auto distance = std::uint32_t((later >> 32) - (salts >> 32));
  return salts != 0 && distance >= 1 && distance <= kDistanceMax;
}

VersionsFit fit_of(const VersionFile& file, const VersionHeader& header,
                   const OpenedCommit& commit) {
  using enum VersionsFit;
  // If both files are new, they were copied together, and still belong to each other.
  const VersionIdentities now = file.identities();
  if (now.database != header.identities.database && now.versions == header.identities.versions) {
    return kChangedByOthers;
  }
  if (header.state == VersionHeader::State::kWhole) {
    if (commit.round == header.round) return kFits;
    return commit.round < header.round ? kOlderFile : kChangedByOthers;
  }
  if (commit.log.salts == header.salts) {
    return commit.log.frames.value_or(UINT32_MAX) < header.copied_frames ? kOlderLog : kFits;
  }
  return is_earlier_log(commit.log.salts, header.salts) ? kOlderLog : kChangedByOthers;
}

std::string lost_write_in(const std::string& what) {
  return what + " is not the version that was last written: the disk has lost a write";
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
                         absl::FunctionRef<OpenedCommit()> last_commit, database::Damage& damage) {
  if (found == nullptr) return;
  std::optional<VersionHeader> header;
  OpenedCommit commit;
  // A tool may read beside a running node, which changes the header when its log starts again.
  do {
    header = found->header();
    commit = last_commit();
  } while (found->header() != header);
  if (!header.has_value()) return;
  const VersionsFit fit = fit_of(*found, *header, commit);
  if (fit == VersionsFit::kChangedByOthers) return;
  if (fit != VersionsFit::kFits) {
    return damage.note(lost_write_in(fit == VersionsFit::kOlderLog ? path + "-wal" : path) +
                           ", or an older copy was written over the file",
                       database::Damage::Kind::kLasts);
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

void PageVersions::keep(const std::string& path, const OpenedCommit& commit) {
  auto file = std::make_unique<VersionFile>(path, O_RDWR | O_CREAT);
  if (file_ == nullptr) file->clear();
  identities_ = file->identities();
  file_ = std::move(file);
  is_kept_ = true;
  on_commit(commit.round);
  if (commit.log.frames.value_or(0) == 0) return end_log();
  if (header_.salts == commit.log.salts) copied_frames_ = header_.copied_frames;
  begin_log(commit.log.salts);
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
  frames_[frame - 1] = {version};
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

void PageVersions::on_copy(std::span<const std::byte> page) {
  if (!is_kept_) return;
  const PageVersion version = version_of(page);
  file_->set(version);
  const std::uint32_t frame = birth_of(page).frame;
  const std::lock_guard lock(mutex_);
  if (frame == 0 || frame > frames_.size() || frames_[frame - 1].version != version) return;
  frames_[frame - 1].is_copied = true;
  copied_frames_ = std::max(copied_frames_, frame);
}

// This needs no sync, because a smaller number only checks less.
void PageVersions::after_checkpoint() {
  const std::lock_guard lock(mutex_);
  if (!is_kept_ || copied_frames_ <= header_.copied_frames) return;
  header_.copied_frames = copied_frames_;
  file_->set_header(header_);
}

void PageVersions::sync() const {
  if (is_kept_) file_->sync();
}

void PageVersions::end_log() {
  const std::lock_guard lock(mutex_);
  if (is_kept_) {
    record_uncopied_frames();
    if (committed_frames_ > 0 || header_.state == VersionHeader::State::kBesideLog) file_->sync();
    set_state({.state = VersionHeader::State::kWhole, .round = round_});
  }
  frames_ = std::vector<Frame>();
  committed_frames_ = last_commit_frame_ = copied_frames_ = 0;
}

void PageVersions::begin_log(std::uint64_t salts) {
  const std::lock_guard lock(mutex_);
  if (!is_kept_) return;
  set_state(
      {.state = VersionHeader::State::kBesideLog, .copied_frames = copied_frames_, .salts = salts});
}

// Those are the frames that another program has copied, or that were copied before keep().
void PageVersions::record_uncopied_frames() const {
  std::vector<Frame> by_page(frames_.begin(), frames_.begin() + committed_frames_);
  const auto page_of = [](const Frame& frame) { return frame.version.number; };
  std::ranges::stable_sort(by_page, {}, page_of);
  for (std::size_t place = 0; place < by_page.size(); ++place) {
    const Frame& frame = by_page[place];
    const bool is_last =
        place + 1 == by_page.size() || page_of(by_page[place + 1]) != page_of(frame);
    if (is_last && !frame.is_copied && page_of(frame) != 0) file_->set(frame.version);
  }
}

void PageVersions::set_state(VersionHeader header) {
  header.identities = identities_;
  if (header == header_) return;
  file_->set_header(header);
  file_->sync();
  header_ = header;
}

}  // namespace synod::detail
