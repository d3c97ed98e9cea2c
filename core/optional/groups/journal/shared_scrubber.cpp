#include "groups/journal/shared_scrubber.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "node/storage/scrub_pace.hpp"

namespace synod::groups::shared_format {
namespace {

std::string snapshot_of(std::uint64_t group) {
  return "the snapshot of " + describe(GroupId(group));
}

}  // namespace

void SharedScrubber::start() {
  if (const ScrubPace rule(hooks_.tuning); rule.is_on()) driver_.scrub_after(rule.pause());
}

void SharedScrubber::step() {
  if (!log_.failure().ok()) return;
  const std::uint64_t bytes_max = ScrubPace(hooks_.tuning).step_bytes();
  if (!next_group_.has_value()) {
    return log_.scrub(bytes_max, [this](const Scrubbed& scrubbed) { on_log_checked(scrubbed); });
  }
  const auto& groups = log_.table().groups();
  const auto next =
      std::find_if(groups.lower_bound(*next_group_), groups.end(),
                   [](const auto& each) { return each.second.large_snapshot.has_value(); });
  if (next == groups.end()) return end_pass();
  const std::uint64_t group = next->first;
  next_group_ = group;
  next->second.files->scrub(
      next->second.large_snapshot->round, bytes_max,
      log_.guarded([this, group](const Scrubbed& scrubbed) { on_file_checked(group, scrubbed); }));
}

void SharedScrubber::on_log_checked(const Scrubbed& scrubbed) {
  const bool was_damaged = std::exchange(is_log_damaged_, !scrubbed.damage.empty());
  if (is_log_damaged_) {
    if (!was_damaged) {
      note_damage("the shared journal is damaged (" + scrubbed.damage + ")",
                  "it is written anew from memory");
    }
    return driver_.scrub_after(hooks_.tuning.storage_retry);
  }
  if (was_damaged) note_repair("the shared journal");
  if (scrubbed.is_last) next_group_ = 0;
  pace(scrubbed.bytes);
}

void SharedScrubber::on_file_checked(std::uint64_t group, const Scrubbed& scrubbed) {
  if (!scrubbed.damage.empty()) {
    if (!damaged_before_.contains(group)) {
      note_damage(snapshot_of(group) + " is damaged (" + scrubbed.damage + ")",
                  "the group takes a new one");
    }
    damaged_.insert(group);
    if (hooks_.take_snapshot != nullptr) hooks_.take_snapshot(GroupId(group));
  }
  if (scrubbed.is_last && group == std::numeric_limits<std::uint64_t>::max()) return end_pass();
  if (scrubbed.is_last) next_group_ = group + 1;
  pace(scrubbed.bytes);
}

void SharedScrubber::end_pass() {
  for (const std::uint64_t group : damaged_before_) {
    if (!damaged_.contains(group)) note_repair(snapshot_of(group));
  }
  if (damaged_.empty()) ++status_.passes;
  damaged_before_ = std::exchange(damaged_, {});
  next_group_.reset();
  start();
}

void SharedScrubber::note_damage(const std::string& what, const std::string& cure) {
  ++status_.damage_found;
  driver_.log(LogLevel::kWarning,
              what + ", so " + cure +
                  ". Do not restart this machine before it reports the repair, and check the disk");
}

void SharedScrubber::note_repair(const std::string& what) {
  ++status_.damage_repaired;
  driver_.log(LogLevel::kInfo, what + " is repaired");
}

void SharedScrubber::pace(std::uint64_t bytes) {
  status_.bytes += bytes;
  driver_.scrub_after(ScrubPace(hooks_.tuning).wait_after(bytes));
}

}  // namespace synod::groups::shared_format
