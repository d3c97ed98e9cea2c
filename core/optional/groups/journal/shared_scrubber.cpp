#include "groups/journal/shared_scrubber.hpp"

#include <algorithm>
#include <limits>

namespace synod::groups::shared_format {
namespace {

std::string name_of_part(ScrubLoop::Part part) {
  return part.has_value() ? std::string("the snapshot of ").append(describe(GroupId(*part)))
                          : "the shared journal";
}

}  // namespace

void SharedScrubber::start() {
  loop_.start(runtime_.now());
  if (loop_.is_on()) driver_.arm();
}

void SharedScrubber::step() {
  loop_.set_step_at(Timestamp::max());
  if (!log_.failure().ok()) return;
  const std::uint64_t bytes_max = loop_.step_bytes();
  if (!next_group_.has_value()) {
    return log_.scrub(
        bytes_max, [this](const Scrubbed& scrubbed) { on_log_checked(scrubbed); },
        [this] { return loop_.begins_repair(ScrubLoop::kJournal, runtime_.now()); });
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
  loop_.end_step(runtime_.now(), scrubbed.bytes);
  if (scrubbed.damage.empty()) {
    if (loop_.note_repair(ScrubLoop::kJournal)) report_repair(ScrubLoop::kJournal);
    if (scrubbed.is_last) next_group_ = 0;
  } else {
    note_damage(ScrubLoop::kJournal, scrubbed.damage);
    loop_.retry(runtime_.now());
  }
  driver_.arm();
}

void SharedScrubber::on_file_checked(std::uint64_t group, const Scrubbed& scrubbed) {
  loop_.end_step(runtime_.now(), scrubbed.bytes);
  if (!scrubbed.damage.empty()) {
    note_damage(group, scrubbed.damage);
    if (hooks_.take_snapshot != nullptr && loop_.begins_repair(group, runtime_.now()))
      hooks_.take_snapshot(GroupId(group));
  }
  if (scrubbed.is_last && group == std::numeric_limits<std::uint64_t>::max()) return end_pass();
  if (scrubbed.is_last) next_group_ = group + 1;
  driver_.arm();
}

void SharedScrubber::end_pass() {
  for (const ScrubLoop::Part part : loop_.end_pass()) report_repair(part);
  next_group_.reset();
  start();
}

void SharedScrubber::note_damage(ScrubLoop::Part part, const std::string& damage) {
  if (!loop_.note_damage(part)) return;
  driver_.log(
      LogLevel::kWarning,
      name_of_part(part) + " is damaged (" + damage + "), so " +
          (part.has_value() ? "the group takes a new one" : "it is written anew from memory") +
          ". Do not restart this machine before it reports the repair, and check the disk");
}

void SharedScrubber::report_repair(ScrubLoop::Part part) {
  driver_.log(LogLevel::kInfo, name_of_part(part) + " is repaired");
}

}  // namespace synod::groups::shared_format
