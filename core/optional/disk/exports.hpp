// What snapshots need of a database: its pieces, or a sync.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "disk/health.hpp"
#include "disk/tasks.hpp"
#include "disk/work.hpp"

namespace synod::disk {

// On the node's thread; the work is on the background lane. An export that meets damage never ends:
// the node drops its state, and the snapshot with it.
class Exports {
 public:
  Exports(Work& work, Database& database, Health& health)
      : work_(work), database_(database), health_(health) {}

  // The results of these two must not outlive this object. The first one syncs, and gives the
  // pieces of the view that on() gets with `number`. The second one is StateStore::sync().
  [[nodiscard]] std::unique_ptr<FrozenState> add_pieces(std::uint64_t& number);
  [[nodiscard]] std::unique_ptr<FrozenState> add_sync(RoundNum round);
  // Without a number, it only syncs.
  void on(Reached reached);
  void set_committed(std::optional<RoundNum> round);
  // Only syncs.
  void sync() { sync(0, 0); }
  // Ends all exports: they fail.
  void stop();

  [[nodiscard]] bool is_syncing() const { return syncs_ > 0; }
  // Of a sync: the node must stop.
  [[nodiscard]] const std::string& failure() const { return failure_; }
  // Why the last export failed.
  [[nodiscard]] const std::string& last_trouble() const { return last_trouble_; }
  [[nodiscard]] std::string take_warning() { return std::exchange(warning_, {}); }

 private:
  struct Export {
    std::unique_ptr<DatabaseView> view;  // Away while a job reads it.
    std::deque<Bytes> pieces;
    FrozenState::Next then = FrozenState::Next::kLater;  // After those pieces.
    bool is_synced = false;
    std::optional<RoundNum> waits_for = {};  // A commit, before the sync.
  };
  class Frozen;

  void sync(std::uint64_t number, int failures);
  void read_pieces(std::uint64_t number);
  void fail(Export& failed, std::string why);
  [[nodiscard]] FrozenState::Next take_piece(std::uint64_t number, Bytes& out);

  Work& work_;
  Database& database_;
  Health& health_;
  std::map<std::uint64_t, Export> exports_;
  std::optional<RoundNum> committed_;
  std::uint64_t last_number_ = 0;
  int syncs_ = 0;
  bool is_stopped_ = false;
  std::string failure_;
  std::string last_trouble_;
  std::string warning_;
};

}  // namespace synod::disk
