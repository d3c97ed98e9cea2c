// Checks a shared journal and the files of its large snapshots, at one rate for all groups.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include <synod/groups/storage_hooks.hpp>
#include <synod/log.hpp>
#include <synod/runtime.hpp>

#include "groups/journal/shared_log.hpp"
#include "node/storage/scrub_loop.hpp"

namespace synod::groups::shared_format {

// A pass reads the log, and then the groups' files. The log repairs itself. For a damaged file,
// the scrubber asks its group for a snapshot. No other group notices anything.
class SharedScrubber {
 public:
  class Driver {
   public:
    // The scrubber's deadline has changed.
    virtual void arm() = 0;
    virtual void log(LogLevel level, std::string text) = 0;

   protected:
    ~Driver() = default;
  };

  // The arguments outlive the scrubber, and the log completes nothing after that.
  SharedScrubber(SharedLog& log, const StorageHooks& hooks, Runtime& runtime, Driver& driver)
      : log_(log), hooks_(hooks), runtime_(runtime), driver_(driver) {}

  void start();
  [[nodiscard]] Timestamp deadline() const { return loop_.step_at(); }
  void step();
  [[nodiscard]] const ScrubStatus& status() const { return loop_.status(); }

 private:
  void on_log_checked(const Scrubbed& scrubbed);
  void on_file_checked(std::uint64_t group, const Scrubbed& scrubbed);
  void end_pass();
  void note_damage(ScrubLoop::Part part, const std::string& damage);
  void report_repair(ScrubLoop::Part part);

  SharedLog& log_;
  const StorageHooks& hooks_;
  Runtime& runtime_;
  Driver& driver_;
  ScrubLoop loop_{hooks_.tuning};            // A group's file has the number of the group.
  std::optional<std::uint64_t> next_group_;  // Empty while the pass reads the log.
};

}  // namespace synod::groups::shared_format
