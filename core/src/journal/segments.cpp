#include "journal/segments.hpp"

#include <synod/checksum.hpp>
#include <synod/detail/check.hpp>
#include <synod/probe.hpp>
#include <synod/wire.hpp>

#include <algorithm>
#include <functional>
#include <limits>
#include <utility>

#include "journal/steps.hpp"

namespace synod::journal_format {

std::uint16_t sector_bytes_of(const FileSystem& files) {
  const std::uint32_t bytes = files.write_status().sector_bytes;
  return is_sector_size(bytes) ? static_cast<std::uint16_t>(bytes) : 0;
}

Mark mark_of(const Owner& owner, const Tail& tail, const Summary& summary) {
  Mark mark{owner, tail.incarnation, tail.batch, tail.segment, tail.checksum};
  mark.ending = Ending{.segment_bytes = tail.segment_bytes};
  mark.summary = summary.encode(kSummaryBytesMax);
  return mark;
}

absl::Status BatchBuffer::encode(std::span<const Record> records) {
  constexpr std::size_t kBodyAt = kSegmentHeaderBytes + kHeaderBytes;
  body_.assign(records);
  const std::size_t body = body_.size();
  if (body > std::numeric_limits<std::uint32_t>::max() - kBodyAt) {
    return absl::InvalidArgumentError("a batch of 4 GiB or more");
  }
  body_bytes_ = static_cast<std::uint32_t>(body);
  return absl::OkStatus();
}

std::uint64_t BatchBuffer::end_behind(const Tail& before) const {
  BatchHeader header;
  header.offset = before.offset;
  header.body_bytes = body_bytes_;
  header.sector_bytes = before.sector_bytes;
  return before.offset + stored_bytes(header);
}

std::uint64_t BatchBuffer::end_as_first(std::uint16_t sector_bytes) const {
  return end_behind(
      {.incarnation = {}, .offset = kSegmentHeaderBytes, .sector_bytes = sector_bytes});
}

std::span<std::byte> BatchBuffer::lay_out(const BatchKind& kind, std::uint64_t front,
                                          std::uint64_t zeros, Tail& tail) {
  SYNOD_CHECK(body_.size() == body_bytes_, "a batch is sealed once");
  BatchHeader header;
  header.checkpoint = kind.checkpoint;
  header.checkpoint_round = kind.checkpoint_round;
  header.sector_bytes = tail.sector_bytes;
  header.number = tail.batch + 1;
  header.segment = tail.segment;
  header.offset = tail.offset;
  header.incarnation = tail.incarnation;
  header.body_bytes = body_bytes_;
  header.body_checksum = body_.checksum_from(0);
  header.chain = tail.checksum;
  const std::uint64_t size = stored_bytes(header);
  const std::span<std::byte> out = sectors_.resize(front + size, zeros);
  spread_body(header, body_, out.subspan(front + kHeaderBytes, size - kHeaderBytes));
  body_.clear();
  tail.checksum = put(header, out.subspan(front));
  tail.batch = header.number;
  tail.offset += size;
  SYNOD_CHECK(tail.offset <= tail.segment_bytes, "a batch fits into its segment");
  return out;
}

BatchBuffer::Sealed BatchBuffer::seal(const Tail& before, std::uint64_t zeros) {
  Tail after = before;
  const std::span<const std::byte> bytes = lay_out({}, 0, zeros, after);
  return {bytes, before.offset, after};
}

BatchBuffer::Sealed BatchBuffer::seal_first(const Owner& owner, const Tail& before,
                                            const BatchKind& kind, const FreshSegment& fresh,
                                            std::uint16_t sector_bytes) {
  Tail after = before;
  after.segment = fresh.sequence;
  after.segment_bytes = fresh.bytes;
  after.offset = kSegmentHeaderBytes;
  after.sector_bytes = sector_bytes;
  const std::span<std::byte> bytes = lay_out(kind, kSegmentHeaderBytes, 0, after);
  SegmentHeader header;
  header.owner = owner;
  header.incarnation = before.incarnation;
  header.sequence = fresh.sequence;
  header.first_batch = before.batch + 1;
  header.chain = before.checksum;
  header.file = fresh.file;
  header.sector_bytes = sector_bytes;
  put(header, bytes);
  return {bytes, 0, after};
}

std::uint64_t Segments::size() const {
  std::uint64_t size = 0;
  for (const auto& [name, bytes] : sizes_) size += bytes;
  return size;
}

void Segments::create_file(const std::string& name, std::uint64_t bytes, FileSystem::Done done) {
  const std::optional<std::uint64_t> left = kept_free_ > 0 ? files_->space_left() : std::nullopt;
  if (!left.has_value() || *left >= kept_free_ + bytes) {
    return files_->create(name, bytes, std::move(done));
  }
  const absl::Status refusal = absl::ResourceExhaustedError(
      "no space for " + name + " beside the " + std::to_string(kept_free_) +
      " bytes that the next snapshot may need (" + std::to_string(*left) +
      " bytes are free): free some space");
  // Completes later, as every operation does.
  files_->list([refusal, done = std::move(done)](const auto& /*names*/) mutable { done(refusal); });
}

void Segments::create(std::uint64_t sequence, std::uint64_t bytes, std::uint64_t least,
                      Reserved done) {
  create_file(segment_name(sequence), bytes,
              [weak = weak_from_this(), sequence, bytes, least,
               done = std::move(done)](const absl::Status& status) mutable {
                const auto self = weak.lock();
                if (self == nullptr) return;
                if (bytes >= self->segment_bytes_)
                  self->lack_space_ = absl::IsResourceExhausted(status);
                if (absl::IsResourceExhausted(status) && least < bytes) {
                  SYNOD_MARK("journal.segment-is-small-for-want-of-space");
                  const std::uint64_t smaller = std::max(least, bytes / 4);
                  return self->create(sequence, smaller, least, std::move(done));
                }
                if (!status.ok()) return done(status);
                self->add_file(segment_name(sequence), bytes);
                self->identify({sequence, bytes}, std::move(done));
              });
}

void Segments::provide(std::uint64_t sequence, std::uint64_t bytes, std::uint64_t least,
                       Reserved done) {
  const std::string name = segment_name(sequence);
  // 1. A batch is durable. 2. Its answer starts the next one, which begins the prepared segment.
  // 3. The journal prepares that segment again. create() then fails, but a rename would replace it.
  const bool may_reuse = bytes == segment_bytes_ && !sizes_.contains(name);
  const std::optional<Spares::Spare> spare = may_reuse ? spares_->take() : std::nullopt;
  if (!spare.has_value()) return create(sequence, bytes, least, std::move(done));
  const auto fresh =
      std::make_shared<FreshSegment>(FreshSegment{sequence, bytes, {}, spare->touched_bytes});
  std::vector<Step> steps;
  // First, so that no failure leaves a file under the new name. A rename keeps the identity.
  steps.emplace_back([files = files_, old_name = spare->name(), fresh](FileSystem::Done next) {
    files->identify(old_name, [fresh, next = std::move(next)](
                                  const absl::StatusOr<FileIdentity>& file) mutable {
      if (file.ok()) fresh->file = *file;
      next(file.status());
    });
  });
  steps.emplace_back([files = files_, old_name = spare->name()](FileSystem::Done next) {
    files->is_held_by_others(old_name, [next = std::move(next)](bool is_held) mutable {
      next(is_held ? absl::FailedPreconditionError("another program holds it") : absl::OkStatus());
    });
  });
  // With its old header under the new name, the file would look like a misplaced segment.
  steps.emplace_back(std::bind_front(erase_sectors, std::ref(*files_), spare->name(), 0,
                                     sector_bytes_of(*files_)));
  steps.emplace_back(std::bind_front(&FileSystem::rename, files_, spare->name(), name));
  run_in_turn(std::move(steps), [weak = weak_from_this(), spare, fresh, least,
                                 done = std::move(done)](const absl::Status& status) mutable {
    const auto self = weak.lock();
    if (self == nullptr) return;
    if (!status.ok()) {
      self->files_->remove(spare->name(), [](const absl::Status& /*a start tries again*/) {});
      return self->create(fresh->sequence, fresh->bytes, least, std::move(done));
    }
    self->lack_space_ = false;
    self->add_file(segment_name(fresh->sequence), fresh->bytes);
    done(*fresh);
  });
}

void Segments::identify(FreshSegment fresh, Reserved done) {
  files_->identify(segment_name(fresh.sequence),
                   [weak = weak_from_this(), fresh,
                    done = std::move(done)](const absl::StatusOr<FileIdentity>& file) mutable {
                     if (weak.expired()) return;
                     if (!file.ok()) return done(file.status());
                     fresh.file = *file;
                     done(fresh);
                   });
}

void Segments::prepare(std::uint64_t last) {
  if (prepared()) return;
  preparing_ = true;
  provide(last + 1, segment_bytes_, segment_bytes_,
          [this](const absl::StatusOr<FreshSegment>& fresh) {
            preparing_ = false;
            if (fresh.ok()) prepared_ = *fresh;
            if (waiting_) std::exchange(waiting_, nullptr)();
          });
}

void Segments::reserve(std::uint64_t last, std::uint64_t bytes, Reserved done) {
  if (preparing_) {
    SYNOD_MARK("journal.segment-is-still-being-prepared");
    waiting_ = [this, last, bytes, done = std::move(done)]() mutable {
      reserve(last, bytes, std::move(done));
    };
    return;
  }
  const FreshSegment prepared = std::exchange(prepared_, FreshSegment{});
  const std::uint64_t size = std::max(bytes, segment_bytes_);
  if (prepared.sequence == 0) SYNOD_MARK("journal.no-segment-was-prepared");
  reserving_ = true;
  done = [this, done = std::move(done)](absl::StatusOr<FreshSegment> fresh) mutable {
    reserving_ = false;
    done(std::move(fresh));
  };
  if (prepared.sequence == 0) return provide(last + 1, size, bytes, std::move(done));
  SYNOD_CHECK(prepared.sequence == last + 1, "segments are prepared in order");
  // A segment that was prepared for a larger batch, since replaced, is too large.
  if (prepared.bytes >= bytes && prepared.bytes <= size) return done(prepared);
  const std::string name = segment_name(prepared.sequence);
  files_->remove(name, [weak = weak_from_this(), name, last, size, bytes,
                        done = std::move(done)](const absl::Status& status) mutable {
    const auto self = weak.lock();
    if (self == nullptr) return;
    if (!status.ok()) return done(status);
    self->remove_file(name);
    self->create(last + 1, size, bytes, std::move(done));
  });
}

}  // namespace synod::journal_format
