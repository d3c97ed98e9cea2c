// Keeps the segments that a journal has replaced, and the heads of its snapshots, within a bound.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include <synod/detail/snapshot_loader.hpp>

#include "journal/custody/custodian.hpp"
#include "journal/follow/catalog.hpp"
#include "journal/sweeper.hpp"

namespace synod::follow {

// The oldest files go first. A start must know each snapshot that a reader can cross. It finds the
// newest one itself. Before that is replaced, its head is durable, or else all older heads are
// gone.
class KeptFiles final : public journal_format::Custodian,
                        public std::enable_shared_from_this<KeptFiles> {
 public:
  // A feed's bound holds for all files. Without one, they serve only the nodes that lag.
  explicit KeptFiles(std::optional<std::uint64_t> feed_bytes_max)
      : feed_bytes_max_(feed_bytes_max) {}

  // Calls `listener` whenever readers may get further. Null: no more calls.
  void listen(Selection readers, std::function<void()> listener) {
    (readers == Selection::kEffects ? listener_ : peers_listener_) = std::move(listener);
  }
  // No consumer of the feed needs the rounds up to this one.
  void release(RoundNum through);
  // What to keep for the nodes that lag.
  void keep_for_peers(const PastSize& size);
  [[nodiscard]] bool is_for_peers(std::uint64_t segment) const {
    return catalog_.bytes_behind(segment) < for_peers_.bytes;
  }
  // No node can read past this damaged segment. Consumers of a feed may still want the part before.
  void give_up_through(std::uint64_t segment);

  // False while the catalog lacks the newest head, and while the journal is not open.
  [[nodiscard]] bool is_ready() const { return parts_.has_value() && !is_copying_; }
  [[nodiscard]] const Catalog& catalog() const { return catalog_; }
  // The feed keeps it up to date, for the readers.
  [[nodiscard]] AppliedLog& applied() { return applied_; }
  [[nodiscard]] const AppliedLog& applied() const { return applied_; }
  // Requires: the journal is open.
  [[nodiscard]] FileSystem& files() const { return parts_->files; }

  void open(const journal_format::JournalParts& parts, const journal_format::Tail& tail,
            std::optional<SavedSnapshot> snapshot, Done done) override;
  void close() override;
  void on_durable(const journal_format::Tail& tail, std::optional<RoundNum> checkpoint) override;
  void on_replacing(Done done) override;
  void on_saved(const SavedSnapshot& snapshot, Done done) override;
  [[nodiscard]] bool take(const std::string& name, std::uint64_t bytes) override;
  void make_room() override;
  void on_space_measured(bool is_low) override;
  [[nodiscard]] std::uint64_t bytes() const override;

 private:
  void keep_beginning();
  void check_head(const SavedSnapshot& snapshot, Done done);
  void sync_head(const SavedSnapshot& snapshot, Done done);
  void read_head(const SavedSnapshot& snapshot, SnapshotSections sections, std::uint64_t offset,
                 Done done);
  void copy_head(RoundNum round, const Bytes& section, Done done);
  void write_head(RoundNum round, const Payload& file, Done done);
  [[nodiscard]] bool makes_room_after(const absl::Status& status, bool was_sweeping);
  void end_copy(RoundNum round, Done done);
  void give_up_below(RoundNum round);
  void prune();
  void tell_listeners() const;
  [[nodiscard]] bool has_kept_segment() const;
  void drop_to_next_start();
  void drop_heads_below(RoundNum round);
  void remove_heads_below(RoundNum round);
  void remove(const std::string& name);

  // A callback that does nothing once the journal is closed.
  template <class Work>
  auto while_open(Work work) {
    return [weak = weak_from_this(), work = std::move(work)](auto&& result) mutable {
      const auto self = weak.lock();
      if (self != nullptr && self->parts_.has_value()) work(std::forward<decltype(result)>(result));
    };
  }

  const std::optional<std::uint64_t> feed_bytes_max_;
  PastSize for_peers_;
  AppliedLog applied_;
  std::function<void()> listener_;
  std::function<void()> peers_listener_;
  std::optional<journal_format::JournalParts> parts_;
  std::shared_ptr<journal_format::Sweeper> sweeper_;
  Incarnation memory_;
  Catalog catalog_;
  RoundNum released_;
  bool is_copying_ = false;
  std::optional<SavedSnapshot> uncopied_;  // The newest snapshot, while its head has no file.
  Done after_copy_;                        // Of on_replacing(), if it had to wait.
  bool is_space_settled_ = true;           // Nothing was being freed at the last measurement.
};

}  // namespace synod::follow
