// Whether a database is damaged, and the scrub that finds out before a read does.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include <synod/database.hpp>
#include <synod/detail/state_store.hpp>

#include "disk/work.hpp"

namespace synod::disk {

// On the node's thread. Damage costs the state, and counts as repaired with the next commit that
// has one. An era lasts while the node has one state: what earlier work found is no news.
class Health {
 public:
  Health(Work& work, Database& database) : work_(work), database_(database) {}

  [[nodiscard]] std::uint64_t era() const { return era_; }
  // Work that began in `era` has ended with `status`. Returns whether that costs the state.
  bool report(std::uint64_t era, const absl::Status& status);
  // The database was damaged when it opened.
  void found_at_start(const absl::Status& damage);
  // The node has given up nothing of what it found in the database at its start.
  [[nodiscard]] bool relies_on_opened_data() const {
    return era_ == 0 && counts_.damage_found == 0;
  }
  void on_commit();
  void on_drop();
  // As StoreLife::scrub().
  [[nodiscard]] bool scrub(std::uint64_t bytes, const StoreLife::ScrubStepDone& done);

  // Why the state is lost; empty if it is not.
  [[nodiscard]] const std::string& fault() const { return fault_; }
  // The same, but it lasts after the node has dropped the state, until the damage is repaired.
  [[nodiscard]] const std::string& damage() const { return damage_; }
  [[nodiscard]] const StoreHealth& counts() const { return counts_; }
  [[nodiscard]] std::string take_warning() { return std::exchange(warning_, {}); }

 private:
  Work& work_;
  Database& database_;
  std::uint64_t era_ = 0;
  bool has_commit_ = false;  // In this era.
  bool is_scrubbing_ = false;
  StoreHealth counts_;
  std::string fault_;
  std::string damage_;
  std::string warning_;
};

}  // namespace synod::disk
