// Checks a shared journal and the files of its large snapshots, at one rate for all groups.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include <synod/groups/storage_hooks.hpp>
#include <synod/log.hpp>

#include "groups/journal/shared_log.hpp"

namespace synod::groups::shared_format {

// A pass reads the log, and then the groups' files. The log repairs itself. For a damaged file,
// each pass asks its group for a snapshot. No other group notices anything.
class SharedScrubber {
 public:
  class Driver {
   public:
    // Call step() after this time, once.
    virtual void scrub_after(Duration wait) = 0;
    virtual void log(LogLevel level, std::string text) = 0;

   protected:
    ~Driver() = default;
  };

  // The arguments outlive the scrubber, and the log completes nothing after that.
  SharedScrubber(SharedLog& log, const StorageHooks& hooks, Driver& driver)
      : log_(log), hooks_(hooks), driver_(driver) {}

  // The first pass follows after a pause, because a start has just read everything.
  void start();
  void step();
  [[nodiscard]] const ScrubStatus& status() const { return status_; }

 private:
  void on_log_checked(const Scrubbed& scrubbed);
  void on_file_checked(std::uint64_t group, const Scrubbed& scrubbed);
  void end_pass();
  void note_damage(const std::string& what, const std::string& cure);
  void note_repair(const std::string& what);
  void pace(std::uint64_t bytes);

  SharedLog& log_;
  const StorageHooks& hooks_;
  Driver& driver_;
  ScrubStatus status_;
  std::optional<std::uint64_t> next_group_;  // Empty while the pass reads the log.
  bool is_log_damaged_ = false;
  // The groups with a damaged file, in the last pass and in this one.
  std::set<std::uint64_t> damaged_before_;
  std::set<std::uint64_t> damaged_;
};

}  // namespace synod::groups::shared_format
