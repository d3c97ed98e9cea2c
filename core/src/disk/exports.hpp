// What snapshots need of a database: its pieces, or a sync.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "disk/tasks.hpp"
#include "disk/work.hpp"

namespace synod::disk {

// On the node's thread; the work is on the background lane. Each export begins when the writer
// reaches its mark.
class Exports {
 public:
  Exports(Work& work, Database& database) : work_(work), database_(database) {}

  // Syncs, and then gives the pieces if the mark needs a view. The result must not outlive this
  // object.
  [[nodiscard]] std::unique_ptr<FrozenState> add(Mark& mark);
  void on(Reached reached);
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
  };
  class Frozen;

  void sync(std::uint64_t number, int failures);
  void read_pieces(std::uint64_t number);
  void fail(Export& failed, std::string why);
  [[nodiscard]] FrozenState::Next take_piece(std::uint64_t number, Bytes& out);

  Work& work_;
  Database& database_;
  std::map<std::uint64_t, Export> exports_;
  std::uint64_t last_number_ = 0;
  int syncs_ = 0;
  bool is_stopped_ = false;
  std::string failure_;
  std::string last_trouble_;
  std::string warning_;
};

}  // namespace synod::disk
