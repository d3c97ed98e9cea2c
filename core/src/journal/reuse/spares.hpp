// Segments that nobody needs any more, and that wait to be used again (ADR 60).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>

#include <synod/file_system.hpp>
#include <synod/journal.hpp>

namespace synod::journal_format {

// A spare has a temporary name, so a start removes it. Only a padded segment that this process has
// begun becomes one. So all of its sectors are zeros or stale, whichever segment it is next.
//
// A spare that has a second name, or is open elsewhere, is deleted. The feed and the scrub drop
// what they have read if its segment has gone meanwhile.
class Spares {
 public:
  struct Spare {
    std::uint64_t sequence = 0;       // Its last one.
    std::uint64_t touched_bytes = 0;  // Up to here, its blocks have been written.

    [[nodiscard]] std::string name() const;
  };

  // `files` must outlive this object. With fewer free bytes than `low_space`, it keeps nothing.
  Spares(FileSystem& files, const JournalOptions& options, std::uint64_t low_space)
      : files_(files),
        segment_bytes_(options.segment_bytes),
        count_max_(options.spare_segments_max),
        low_space_(low_space) {}

  // The journal has begun this padded segment, or has written more of it.
  void enlist(const Spare& segment) { enlisted_[segment.sequence] = segment.touched_bytes; }
  [[nodiscard]] bool is_enlisted(std::uint64_t sequence) const {
    return enlisted_.contains(sequence);
  }
  // The disk has damaged a file, so the present segments may hold anything.
  void distrust_segments() { enlisted_.clear(); }
  // A segment of this size is about to be removed. If there is a result, the caller gives the file
  // that name instead, and then calls add().
  [[nodiscard]] std::optional<Spare> claim(std::uint64_t sequence, std::uint64_t bytes);
  void add(const Spare& spare) { waiting_.push_back(spare); }
  // The file then belongs to the caller.
  [[nodiscard]] std::optional<Spare> take();

  // So many more bytes must stay free.
  void keep_free(std::uint64_t bytes) { kept_free_ = bytes; }
  void on_space_measured(std::optional<std::uint64_t> left);
  // As of the last measurement.
  [[nodiscard]] bool has_room() const { return has_room_; }
  // Removes all spares. False if there was none.
  bool release();
  [[nodiscard]] std::uint64_t bytes() const { return waiting_.size() * segment_bytes_; }

 private:
  FileSystem& files_;
  std::uint64_t segment_bytes_;
  std::uint64_t count_max_;
  std::uint64_t low_space_;
  std::uint64_t kept_free_ = 0;
  bool has_room_ = true;
  std::map<std::uint64_t, std::uint64_t> enlisted_;  // The touched bytes, by sequence.
  std::deque<Spare> waiting_;
};

}  // namespace synod::journal_format
