// File: snapshot_loader.hpp
//
// Loads a snapshot into a state machine part by part (docs/formats/snapshot.md). Applications do
// not need it: the runner uses it before it makes its replica.
#pragma once

#include <cstdint>
#include <optional>
#include <span>

#include <synod/detail/recorded.hpp>
#include <synod/hash.hpp>
#include <synod/snapshot.hpp>
#include <synod/state_machine.hpp>

namespace synod {

// Cuts the bytes of a snapshot into its sections: the head, the pieces, and the rest of the state.
class SnapshotSections {
 public:
  explicit SnapshotSections(std::uint64_t size);

  // Takes bytes from the front of `input` until a section is complete, and returns that section.
  [[nodiscard]] std::optional<Bytes> next(std::span<const std::byte>& input);
  // The bytes are not a snapshot of this version: next() returns nothing more.
  [[nodiscard]] bool is_malformed() const { return is_malformed_; }
  [[nodiscard]] bool is_at_end() const { return left_ == 0; }

 private:
  [[nodiscard]] bool fill(std::uint64_t size, std::span<const std::byte>& input);

  std::uint64_t left_;
  Bytes buffer_;
  std::optional<std::uint64_t> length_;  // Of the section in `buffer_`.
  bool is_first_ = true;
  bool is_malformed_ = false;

  SYNOD_RECORDED(left_, buffer_, length_, is_first_, is_malformed_);
};

struct LoadedSnapshot {
  SavedSnapshot saved;
  std::uint64_t checksum = 0;
  Bytes head = {};
  bool has_state = false;  // False: the state did not decode.
};

// Holds one section in memory at a time.
class SnapshotLoader {
 public:
  // `state` must outlive the loader, which drops it at the first add().
  SnapshotLoader(StateMachine& state, SavedSnapshot saved)
      : state_(&state), sections_(saved.size), loaded_{saved} {}

  // What to read and add() next: `size_max` bytes at most, and none at the end.
  [[nodiscard]] SnapshotRange next(std::uint64_t size_max) const;
  void add(std::span<const std::byte> bytes);
  [[nodiscard]] bool is_done() const { return offset_ >= loaded_.saved.size; }
  // Complete once is_done(). A state on disk may fail later, until its store is no longer busy.
  [[nodiscard]] const LoadedSnapshot& loaded() const { return loaded_; }

 private:
  void add_to_state(const Bytes& section);

  StateMachine* state_;
  SnapshotSections sections_;
  LoadedSnapshot loaded_;
  RunningFingerprint checksum_;
  std::uint64_t offset_ = 0;
  bool has_head_ = false;
  bool decodes_ = true;
  bool has_begun_state_ = false;

  SYNOD_RECORDED(state_, sections_, loaded_, checksum_, offset_, has_head_, decodes_,
                 has_begun_state_);
};

}  // namespace synod
