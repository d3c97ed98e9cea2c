#include "groups/admin/removal_guard.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include <absl/strings/numbers.h>

#include <synod/status_line.hpp>

#include "client/admin/admin_commands.hpp"

namespace synod::groups {
namespace {

std::vector<NodeId> machines_removed_by(const std::vector<std::string>& words) {
  std::vector<NodeId> removed;
  for (std::size_t i = 1; i + 1 < words.size(); ++i) {
    std::uint64_t id = 0;
    if (words[i] == "remove" && absl::SimpleAtoi(words[i + 1], &id)) removed.emplace_back(id);
  }
  return removed;
}

}  // namespace

void run_member_command(const HostCorePtr& host, std::vector<std::string> words,
                        absl::AnyInvocable<void(std::string)> done) {
  const bool is_forced = std::ranges::contains(words, "force");
  // The old machine leaves only when the new one votes. A check now would not hold then, and later
  // checks would count the old machine as staying.
  if (!is_forced && std::ranges::contains(words, "replace")) {
    return done(
        "failed a host does not replace a machine in one step, because groups could lose their "
        "quorums. Add the new machine, run `groups drain OLD` if the old one runs, and then remove "
        "that. If it has groups that cannot move, stop it instead, and start the new machine with "
        "the same id and an empty directory");
  }
  std::vector<NodeId> going = machines_removed_by(words);
  if (is_forced || going.empty()) {
    return run_admin_words(host->machines(), std::move(words), std::move(done));
  }
  // This check awaits new bulletins. The one that counts comes with the entry (Machine::steer()).
  host->check_removal(std::move(going), [weak = std::weak_ptr(host), words = std::move(words),
                                         done = std::move(done)](const absl::Status& safe) mutable {
    if (!safe.ok()) return done("failed " + reason_line(safe));
    const HostCorePtr running = weak.lock();
    if (running == nullptr) return done("failed the host has stopped");
    run_admin_words(running->machines(), std::move(words), std::move(done));
  });
}

}  // namespace synod::groups
