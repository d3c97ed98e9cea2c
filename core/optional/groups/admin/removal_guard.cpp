#include "groups/admin/removal_guard.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <set>
#include <utility>

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>

#include <synod/status_line.hpp>

#include "client/admin/admin_commands.hpp"

namespace synod::groups {
namespace {

std::set<NodeId> machines_removed_by(const std::vector<std::string>& words) {
  std::set<NodeId> removed;
  for (std::size_t i = 1; i + 1 < words.size(); ++i) {
    std::uint64_t id = 0;
    if (words[i] == "remove" && absl::SimpleAtoi(words[i + 1], &id)) removed.emplace(id);
  }
  return removed;
}

std::ptrdiff_t copies_on(const std::set<NodeId>& machines, const GroupLocation& group) {
  return std::ranges::count_if(group.members, [&](NodeId id) { return machines.contains(id); });
}

// Empty if the machines may go.
std::string refusal_of_removal(const std::set<NodeId>& removed, const HostStatus& status,
                               const std::vector<GroupLocation>& groups) {
  std::set<NodeId> going;
  std::set<NodeId> staying;
  for (const MachineStatus& machine : status.placement.machines) {
    if (!machine.is_member) continue;
    if (removed.contains(machine.id)) {
      going.insert(machine.id);
    } else if (machine.is_heard) {
      staying.insert(machine.id);
    }
  }
  const auto is_stranded = [&](const GroupLocation& group) {
    return copies_on(going, group) > 0 &&
           2 * copies_on(staying, group) <= std::ssize(group.members);
  };
  const auto first = std::ranges::find_if(groups, is_stranded);
  if (first == groups.end()) return {};
  const std::ptrdiff_t others = std::ranges::count_if(groups, is_stranded) - 1;
  return absl::StrCat(
      describe(first->group), others > 0 ? absl::StrCat(" and ", others, " more") : std::string(),
      " would keep no majority of copies on machines that answer, and could not move "
      "any more. Start the machines that are down, and run `groups drain MACHINE` first. To remove "
      "it anyway, keep its directory, and use `remove MACHINE force`");
}

}  // namespace

void run_member_command(const HostCorePtr& host, std::vector<std::string> words,
                        absl::AnyInvocable<void(std::string)> done) {
  const bool is_forced = std::ranges::count(words, "force") > 0;
  // The old machine leaves only when the new one votes. A check now would not hold then, and later
  // checks would count the old machine as staying.
  if (!is_forced && std::ranges::count(words, "replace") > 0) {
    return done(
        "failed a host does not replace a machine in one step, because groups could lose their "
        "quorums. Add the new machine, run `groups drain OLD` if the old one runs, and then remove "
        "that. If it has groups that cannot move, stop it instead, and start the new machine with "
        "the same id and an empty directory");
  }
  if (is_forced || machines_removed_by(words).empty()) {
    return run_admin_words(host->machines(), std::move(words), std::move(done));
  }
  host->list([weak = std::weak_ptr(host), words = std::move(words),
              done = std::move(done)](absl::StatusOr<std::vector<GroupLocation>> all) mutable {
    if (!all.ok()) return done("failed " + reason_line(all.status()));
    const HostCorePtr running = weak.lock();
    if (running == nullptr) return done("failed the host has stopped");
    running->status([weak, groups = *std::move(all), words = std::move(words),
                     done = std::move(done)](const HostStatus& status) mutable {
      const std::string refusal = refusal_of_removal(machines_removed_by(words), status, groups);
      if (!refusal.empty()) return done("failed " + refusal);
      const HostCorePtr alive = weak.lock();
      if (alive == nullptr) return done("failed the host has stopped");
      run_admin_words(alive->machines(), std::move(words), std::move(done));
    });
  });
}

}  // namespace synod::groups
