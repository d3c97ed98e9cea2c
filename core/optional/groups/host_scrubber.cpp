#include "groups/host_scrubber.hpp"

#include <tuple>
#include <utility>

#include "groups/hosted_group.hpp"
#include "groups/machine/machine.hpp"

namespace synod::groups {

HostScrubber::HostScrubber(HostParts host, const Tuning& tuning)
    : host_(std::move(host)), loop_(tuning), runtime_(host_.strand) {
  runtime_.on_wake([this] { step(); });
  pause();
}

void HostScrubber::pause() {
  loop_.pause_from(runtime_.now());
  runtime_.wake_at(loop_.step_at());
}

void HostScrubber::step() {
  if (std::exchange(step_, nullptr) != nullptr) done_to_ = current_;
  pause();
  GroupNodePtr node;
  std::tie(current_, node) = host_.machine.next_on_disk(done_to_);
  if (node == nullptr) {
    done_to_ = GroupId();
    return;
  }
  step_ = std::make_shared<bool>();
  node_in(node).core->post(&NodeCore::scrub_database, loop_.step_bytes(),
                           back_at_host<std::uint64_t>(
                               host_, step_, [this](std::uint64_t bytes) { on_step_done(bytes); }));
}

// To open a small database costs more than to read it, so each one counts as a whole step.
void HostScrubber::on_step_done(std::uint64_t bytes) {
  step_ = nullptr;
  if (bytes == 0) done_to_ = current_;
  loop_.end_step(runtime_.now(), bytes == 0 ? loop_.step_bytes() : bytes);
  runtime_.wake_at(loop_.step_at());
}

}  // namespace synod::groups
