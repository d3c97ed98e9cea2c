#include "journal/snapshot_files.hpp"

#include <synod/checksum.hpp>
#include <synod/detail/check.hpp>

#include <algorithm>
#include <string>
#include <utility>

#include "journal/scan.hpp"
#include "journal/steps.hpp"

namespace synod::journal_format {
namespace {

std::string unfinished_name() { return std::string(kUnfinishedSnapshotName); }

Step remove_unfinished(FileSystem& files) {
  return [&files](FileSystem::Done next) {
    files.remove(unfinished_name(), [next = std::move(next)](const absl::Status& status) mutable {
      next(absl::IsNotFound(status) ? absl::OkStatus() : status);
    });
  };
}

// A sync after so many bytes: no batch waits behind the sync of gigabytes, and the disk is not idle
// after each part.
constexpr std::uint64_t kBytesPerSync = 16u << 20;

Step write_unfinished(FileSystem& files, std::uint64_t offset, Payload bytes, bool sync) {
  return [&files, offset, sync, bytes = std::move(bytes)](FileSystem::Done next) {
    files.write(unfinished_name(), offset, bytes.bytes(), sync, std::move(next));
  };
}

}  // namespace

void BlockChecksums::add(std::span<const std::byte> bytes) {
  while (!bytes.empty()) {
    if (size_ % kBlockBytes == 0) checksums_.push_back(checksums_.back());
    const auto taken = std::min<std::uint64_t>(bytes.size(), kBlockBytes - size_ % kBlockBytes);
    checksums_.back() = crc32c(bytes.first(taken), checksums_.back());
    size_ += taken;
    bytes = bytes.subspan(taken);
  }
}

struct SnapshotFiles::Verification {
  RoundNum round;
  Incarnation memory;
  std::shared_ptr<CarefulReader> reader;
  std::string name;
  Verified done;
  Bytes header = {};
  BlockChecksums body = {};
};

void SnapshotFiles::verify(RoundNum round, Incarnation memory,
                           std::shared_ptr<CarefulReader> reader, std::string name, Verified done) {
  verify_next(std::make_shared<Verification>(
      Verification{round, memory, std::move(reader), std::move(name), std::move(done)}));
}

void SnapshotFiles::verify_next(std::shared_ptr<Verification> verification) {
  constexpr std::uint64_t kReadBytes = 2u << 20;
  const auto on_read = [self = shared_from_this(),
                        verification](const absl::StatusOr<Bytes>& read) {
    auto& [round, memory, reader, name, done, header, body] = *verification;
    if (!read.ok()) return done(read.status(), read.status());
    if (reader->has_met_unreadable(name)) {
      return done({}, absl::DataLossError(name + " has an unreadable sector"));
    }
    const std::size_t of_header = std::min(read->size(), kHeaderBytes - header.size());
    ByteWriter(header).raw(std::span(*read).first(of_header));
    body.add(std::span(*read).subspan(of_header));
    if (read->size() == kReadBytes) return self->verify_next(verification);
    const SnapshotHeader found{self->owner_, round, body.size(), body.before(body.size()), memory};
    if (absl::Status bad = check_snapshot(header, found); !bad.ok()) return done({}, bad);
    self->saved_[round] = std::move(body);
    done({}, SavedSnapshot{round, found.body_bytes});
  };
  verification->reader->read_part(verification->name,
                                  verification->header.size() + verification->body.size(),
                                  kReadBytes, on_read);
}

void SnapshotFiles::save(const SnapshotPart& part, Incarnation memory, Step before_naming,
                         WriteDone done) {
  std::vector<Step> steps;
  if (part.offset == 0) {
    unfinished_ = {};
    if (part.size_min == 0 && !part.is_last) return remove_unfinished(files_)(std::move(done));
    steps.push_back(remove_unfinished(files_));
    steps.push_back([&files = files_, size = kHeaderBytes + part.size_min](auto next) {
      files.create(unfinished_name(), size, std::move(next));
    });
  }
  unfinished_.add(part.bytes.bytes());
  const std::uint64_t end = part.offset + part.bytes.size();
  SYNOD_CHECK(end == unfinished_.size(), "the parts of a snapshot come in order");
  const bool sync = end / kBytesPerSync > part.offset / kBytesPerSync;
  steps.push_back(write_unfinished(files_, kHeaderBytes + part.offset, part.bytes, sync));
  if (part.is_last) {
    Bytes header(kHeaderBytes);
    put(SnapshotHeader{owner_, part.round, end, unfinished_.before(end), memory}, header);
    steps.push_back(write_unfinished(files_, 0, Payload::of(std::move(header)), true));
    if (before_naming) steps.push_back(std::move(before_naming));
    steps.push_back([&files = files_, round = part.round](auto next) {
      files.rename(unfinished_name(), snapshot_name(round), std::move(next));
    });
  }
  run_in_turn(std::move(steps), [self = shared_from_this(), part,
                                 done = std::move(done)](const absl::Status& status) mutable {
    if (status.ok() && part.is_last)
      self->saved_[part.round] = std::exchange(self->unfinished_, {});
    if (!absl::IsResourceExhausted(status)) return done(status);
    // The batches need the space.
    self->unfinished_ = {};
    remove_unfinished(self->files_)([status, done = std::move(done)](
                                        const absl::Status& /*removed*/) mutable { done(status); });
  });
}

void SnapshotFiles::read(const SnapshotRange& range, SnapshotReadDone done) {
  constexpr std::uint64_t kBlock = BlockChecksums::kBlockBytes;
  const std::string name = snapshot_name(range.round);
  const std::uint64_t first = range.offset / kBlock * kBlock;
  const std::uint64_t end = (range.offset + range.size + kBlock - 1) / kBlock * kBlock;
  auto on_read = [self = shared_from_this(), range, name, first, end,
                  done = std::move(done)](absl::StatusOr<Bytes> read) mutable {
    if (!read.ok()) return done(read.status());
    const auto saved = self->saved_.find(range.round);
    if (saved == self->saved_.end() || range.offset + range.size > saved->second.size()) {
      return done(absl::NotFoundError(name + " was replaced"));
    }
    const BlockChecksums& checksums = saved->second;
    const std::uint64_t last = std::min(end, checksums.size());
    if (read->size() != last - first ||
        crc32c(*read, checksums.before(first)) != checksums.before(last)) {
      return done(absl::DataLossError(name + ": the checksum does not hold"));
    }
    done(Payload::of(*std::move(read)).slice(range.offset - first, range.size));
  };
  files_.read_part(name, kHeaderBytes + first, end - first, std::move(on_read));
}

std::vector<RoundNum> SnapshotFiles::forget_before(RoundNum round) {
  std::vector<RoundNum> forgotten;
  for (const auto& [older, checksums] : saved_) {
    if (older < round && !held_.contains(older)) forgotten.push_back(older);
  }
  for (const RoundNum older : forgotten) saved_.erase(older);
  return forgotten;
}

}  // namespace synod::journal_format
