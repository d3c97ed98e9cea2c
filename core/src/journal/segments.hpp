// Where the journal writes: its last segment, the one prepared to come after it, and the bytes of a
// batch on their way there.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>

#include <synod/file_system.hpp>
#include <synod/record.hpp>

#include "journal/format.hpp"
#include "journal/reading/summary.hpp"
#include "journal/reuse/sector_buffer.hpp"
#include "journal/reuse/sectors.hpp"
#include "journal/reuse/spares.hpp"
#include "wire/gathered_bytes.hpp"

namespace synod::journal_format {

// The end of the chain. Segment 0 is none: the next batch needs a new one.
struct Tail {
  Incarnation incarnation;
  std::uint64_t batch = 0;     // The last one's number.
  std::uint32_t checksum = 0;  // The last one's.
  std::uint64_t segment = 0;
  std::uint64_t segment_bytes = 0;
  std::uint64_t offset = 0;        // In the segment, of the next batch.
  std::uint16_t sector_bytes = 0;  // Of the segment; 0 if it is not padded.
};

// The size to which the journal can pad its batches on `files`; 0 if there is none.
[[nodiscard]] std::uint16_t sector_bytes_of(const FileSystem& files);

// The mark that names the last batch.
[[nodiscard]] Mark mark_of(const Owner& owner, const Tail& tail, const Summary& summary);

struct BatchKind {
  Checkpoint checkpoint = Checkpoint::kNone;
  RoundNum checkpoint_round;
};

// A file that is ready to be written from its start.
struct FreshSegment {
  std::uint64_t sequence = 0;
  std::uint64_t bytes = 0;
  FileIdentity file = {};
  std::uint64_t touched_bytes = 0;  // If it is reused: up to here, its blocks have been written.
};

// One batch as it will lie on the disk, with the header of a segment that it may start.
class BatchBuffer {
 public:
  // What to write, where, and the tail once it is durable.
  struct Sealed {
    std::span<const std::byte> bytes;
    std::uint64_t offset = 0;
    Tail after;
  };

  // `files` is as for a SectorBuffer.
  explicit BatchBuffer(FileSystem* files = nullptr) : sectors_(files) {}

  // InvalidArgument if the records take 4 GiB or more.
  absl::Status encode(std::span<const Record> records);
  // The rest only after encode(). Where the batch would end behind `before`, or in a new segment.
  [[nodiscard]] std::uint64_t end_behind(const Tail& before) const;
  [[nodiscard]] std::uint64_t end_as_first(std::uint16_t sector_bytes) const;
  // The bytes belong to the buffer. They end with so many zeros behind the batch. Call one of these
  // two once for each encode(), because they let go of the records' payloads.
  Sealed seal(const Tail& before, std::uint64_t zeros);
  Sealed seal_first(const Owner& owner, const Tail& before, const BatchKind& kind,
                    const FreshSegment& fresh, std::uint16_t sector_bytes);

 private:
  // Returns the bytes from the batch's header on, behind `front` others for the caller to fill.
  std::span<std::byte> lay_out(const BatchKind& kind, std::uint64_t front, std::uint64_t zeros,
                               Tail& tail);

  wire::GatheredBytes body_;  // Empty once the batch is laid out.
  SectorBuffer sectors_;
  std::uint32_t body_bytes_ = 0;
};

// The files of one journal and their sizes, and the segment that was reserved ahead of its use.
class Segments : public std::enable_shared_from_this<Segments> {
 public:
  using Reserved = absl::AnyInvocable<void(absl::StatusOr<FreshSegment>)>;

  Segments(FileSystem& files, std::uint64_t segment_bytes, std::shared_ptr<Spares> spares)
      : files_(&files), segment_bytes_(segment_bytes), spares_(std::move(spares)) {}

  // Reserves a new segment behind `last`, of at least `bytes`; uses the prepared one if it is large
  // enough. If the disk is nearly full, the segment is smaller than usual. One call at a time; may
  // answer inside the call. ResourceExhausted: no space, and nothing changed.
  void reserve(std::uint64_t last, std::uint64_t bytes, Reserved done);
  // New segments leave so many bytes of the disk free.
  void keep_free(std::uint64_t bytes) { kept_free_ = bytes; }
  // Takes back a reserved segment whose first write found no space.
  void give_back(const FreshSegment& fresh) { prepared_ = fresh; }
  // Reserves the segment after `last` ahead of time. A failure shows only in reserve().
  void prepare(std::uint64_t last);
  // Whether the next segment is there, or on its way.
  [[nodiscard]] bool prepared() const {
    return prepared_.sequence != 0 || preparing_ || reserving_;
  }

  [[nodiscard]] const std::shared_ptr<Spares>& spares() const { return spares_; }
  // Whether reserve() would not have to wait for the disk.
  [[nodiscard]] bool has_next() const { return prepared_.sequence != 0; }

  // The last segment of the usual size found no space.
  [[nodiscard]] bool lack_space() const { return lack_space_; }

  void add_file(const std::string& name, std::uint64_t bytes) { sizes_[name] = bytes; }
  void remove_file(const std::string& name) { sizes_.erase(name); }
  [[nodiscard]] const std::map<std::string, std::uint64_t>& files() const { return sizes_; }
  [[nodiscard]] std::uint64_t size() const;

 private:
  // As FileSystem::create, but fails if the file would use the space that keep_free() protects.
  void create_file(const std::string& name, std::uint64_t bytes, FileSystem::Done done);
  // If there is no space for `bytes`, tries smaller sizes down to `least`.
  void create(std::uint64_t sequence, std::uint64_t bytes, std::uint64_t least, Reserved done);
  // As create(), but takes a spare if there is one.
  void provide(std::uint64_t sequence, std::uint64_t bytes, std::uint64_t least, Reserved done);
  // Adds the new file's identity, which the segment's header needs.
  void identify(FreshSegment fresh, Reserved done);

  FileSystem* files_;
  std::uint64_t segment_bytes_;
  std::shared_ptr<Spares> spares_;
  std::map<std::string, std::uint64_t> sizes_;
  std::uint64_t kept_free_ = 0;
  FreshSegment prepared_;
  bool preparing_ = false;
  bool lack_space_ = false;
  bool reserving_ = false;  // reserve() creates one itself.
  // A reserve() that waits for prepare() to end.
  absl::AnyInvocable<void()> waiting_;
};

}  // namespace synod::journal_format
