#include "groups/admin/groups_commands.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>

#include <synod/status.hpp>
#include <synod/text.hpp>

#include "client/admin/admin_commands.hpp"
#include "groups/admin/census_lines.hpp"

namespace synod::groups {
namespace {

using Arguments = std::span<const std::string>;
using Answer = absl::AnyInvocable<void(absl::StatusOr<std::string>)>;

constexpr std::uint64_t kRangeMax = 65'536;
constexpr std::uint32_t kDefaultCopies = 3;
// A person waits for the answer. Work that takes longer goes on by itself.
constexpr std::uint64_t kDefaultWaitSeconds = 2;
constexpr std::uint64_t kWaitSecondsMax = 60;

absl::Status senseless() { return absl::InvalidArgumentError("wrong arguments"); }

template <class Id>
bool read_id(const std::string& word, Id& id) {
  std::uint64_t number = 0;
  const bool is_number = absl::SimpleAtoi(word, &number);
  id = Id(number);
  return is_number && number > 0;
}

// From the optional last argument.
std::optional<Duration> wait_of(Arguments rest) {
  std::uint64_t seconds = kDefaultWaitSeconds;
  if (rest.size() > 1 || (!rest.empty() && !absl::SimpleAtoi(rest[0], &seconds))) return {};
  return std::chrono::seconds(std::min(seconds, kWaitSecondsMax));
}

// The errors of an append or a read have a fate. This one says that the work is recorded.
bool goes_on(const absl::Status& status) {
  return absl::IsDeadlineExceeded(status) && !append_error(status).has_value();
}

HostCore::Done<absl::Status> answering(std::string pairs, Answer done) {
  return [pairs = std::move(pairs), done = std::move(done)](const absl::Status& status) mutable {
    if (status.ok()) return done(pairs);
    if (!goes_on(status)) return done(status);
    done(pairs + " pending=" + quote_text(std::string(status.message())));
  };
}

// --- Looking -------------------------------------------------------------------------------------

void show_overview(const HostCorePtr& host, Arguments /*none*/, Answer done) {
  host->status([done = std::move(done)](HostStatus status) mutable {
    done(overview_line(Census(std::move(status))));
  });
}

void list_cluster(const HostCorePtr& host, GroupId after, Answer done) {
  host->list([weak = std::weak_ptr(host), after,
              done = std::move(done)](absl::StatusOr<std::vector<GroupLocation>> all) mutable {
    if (!all.ok()) return done(all.status());
    const HostCorePtr running = weak.lock();
    if (running == nullptr) return done(absl::CancelledError("the host has stopped"));
    running->status(
        [listed = *std::move(all), after, done = std::move(done)](HostStatus status) mutable {
          done(page_of_cluster(Census(std::move(status)), listed, after));
        });
  });
}

void list_groups(const HostCorePtr& host, Arguments words, Answer done) {
  GroupId after;
  if (words.size() >= 2 && words[words.size() - 2] == "after") {
    if (!read_id(words.back(), after)) return done(senseless());
    words = words.first(words.size() - 2);
  }
  if (words.empty()) return list_cluster(host, after, std::move(done));
  std::optional<GroupCondition> only;
  std::string names;
  for (std::size_t i = 0; i < kConditionNames.size(); ++i) {
    if (kConditionNames[i] == words[0]) only = static_cast<GroupCondition>(i);
    names.append(" ").append(kConditionNames[i]);
  }
  if (words.size() > 1 || (!only.has_value() && words[0] != "here")) {
    return done(absl::InvalidArgumentError("the conditions are:" + names));
  }
  host->status([only, after, done = std::move(done)](HostStatus status) mutable {
    done(page_of_machine(Census(std::move(status)), only, after));
  });
}

// --- Creating and removing -----------------------------------------------------------------------

// "7" or "1..100". Empty if it is neither, or too long.
std::vector<GroupId> range_of(const std::string& word) {
  const std::vector<std::string> ends = absl::StrSplit(word, "..");
  GroupId first;
  GroupId last;
  if (ends.size() > 2 || !read_id(ends.front(), first) || !read_id(ends.back(), last)) return {};
  if (last < first || last.value() - first.value() >= kRangeMax) return {};
  std::vector<GroupId> groups;
  for (std::uint64_t i = 0; i <= last.value() - first.value(); ++i) {
    groups.emplace_back(first.value() + i);
  }
  return groups;
}

absl::Status no_range() {
  return absl::InvalidArgumentError("name an id above 0, or a range of up to " +
                                    std::to_string(kRangeMax));
}

bool read_placement(Arguments words, GroupPlan& plan) {
  if (words.empty()) plan.copies = kDefaultCopies;
  if (words.size() != 2) return words.empty();
  if (words[0] == "copies") return absl::SimpleAtoi(words[1], &plan.copies);
  for (const std::string& machine : split_list(words[1])) {
    if (!read_id(machine, plan.members.emplace_back().id)) return false;
  }
  return words[0] == "on";
}

void create_groups(const HostCorePtr& host, Arguments words, Answer done) {
  GroupPlan plan;
  if (words.size() < 2 || !read_placement(words.subspan(2), plan)) return done(senseless());
  if (plan.copies == 0 && plan.members.empty()) {
    return done(absl::InvalidArgumentError("a group needs at least one copy"));
  }
  plan.kind = unescape_text(words[1]);
  std::vector<GroupId> groups = range_of(words[0]);
  if (groups.empty()) return done(no_range());
  auto then = answering("created=" + std::to_string(groups.size()), std::move(done));
  host->create_all(std::move(groups), std::move(plan), std::move(then));
}

void remove_group(const HostCorePtr& host, Arguments words, Answer done) {
  GroupId group;
  const bool is_forced = words.size() == 2 && words[1] == "force";
  if ((words.size() != 1 && !is_forced) || !read_id(words[0], group)) return done(senseless());
  if (!is_forced) {
    return done(absl::FailedPreconditionError(
        "this would erase all data of " + describe(group) +
        " on every machine, and its id could never be used again. If you mean that, add `force`"));
  }
  host->remove(group, answering("removed=" + number_of(group), std::move(done)));
}

template <bool kSuspends>
void suspend_group(const HostCorePtr& host, Arguments words, Answer done) {
  GroupId group;
  if (words.size() != 1 || !read_id(words[0], group)) return done(senseless());
  const std::string key = kSuspends ? "suspended=" : "resumed=";
  host->suspend(group, kSuspends, answering(key + number_of(group), std::move(done)));
}

// --- Recovering ----------------------------------------------------------------------------------

// Takes its words from the end.
void take_consent(Arguments& words, RecoveryWish& wish) {
  const auto takes = [&words](std::string_view word) {
    const bool is_last = !words.empty() && words.back() == word;
    words = words.first(words.size() - (is_last ? 1 : 0));
    return is_last;
  };
  bool ignores_quorum = false;
  for (std::size_t before = 0; before != words.size();) {
    before = words.size();
    wish.takes_other_history = takes("other-history") || wish.takes_other_history;
    wish.ignores_other_copies = takes("own-copy-only") || wish.ignores_other_copies;
    ignores_quorum = takes("despite-quorum") || ignores_quorum;
  }
  if (!takes("force")) return;
  wish.consent =
      ignores_quorum ? RecoveryWish::Consent::kDespiteQuorum : RecoveryWish::Consent::kLoss;
}

// " key=3,4", or nothing without machines.
std::string pair_of_machines(const std::string& key, const std::vector<NodeId>& machines) {
  std::string text;
  for (const NodeId id : machines) text += (text.empty() ? " " + key + "=" : ",") + to_string(id);
  return text;
}

std::string pairs_of(const RecoveryReport& report, bool is_of_one) {
  std::string pairs = "recovered=" + std::to_string(report.groups);
  if (!is_of_one) return pairs;
  return pairs + " cluster_id=" + to_string(report.identity) +
         " last_round=" + to_string(report.last) + " next_round=" + to_string(report.next) +
         pair_of_machines("used", report.used) + pair_of_machines("unreached", report.unreached) +
         " loss=" + quote_text(report.loss);
}

template <bool kUsesOwnCopy>
void recover_group(const HostCorePtr& host, Arguments words, Answer done) {
  RecoveryWish wish{.group = {}, .uses_own_copy = kUsesOwnCopy};
  take_consent(words, wish);
  if (words.size() < (kUsesOwnCopy ? 1 : 2)) return done(senseless());
  const bool is_of_one = words[0] != "deferred" || kUsesOwnCopy;
  if (is_of_one && !read_id(words[0], wish.group)) return done(senseless());
  for (const std::string& path : words.subspan(1)) {
    if (!path.starts_with('/')) {
      return done(absl::InvalidArgumentError("a backup needs an absolute path"));
    }
    wish.backups.push_back(path);
  }
  host->recover(std::move(wish), [is_of_one, done = std::move(done)](
                                     const absl::StatusOr<RecoveryReport>& report) mutable {
    report.ok() ? done(pairs_of(*report, is_of_one)) : done(report.status());
  });
}

// --- Placing -------------------------------------------------------------------------------------

void set_copies_of_groups(const HostCorePtr& host, Arguments words, Answer done) {
  std::uint32_t copies = 0;
  const bool is_forced = words.size() == 3 && words[2] == "force";
  if ((words.size() != 2 && !is_forced) || !absl::SimpleAtoi(words[1], &copies))
    return done(senseless());
  std::vector<GroupId> groups = range_of(words[0]);
  if (groups.empty()) return done(no_range());
  if (copies == 1 && !is_forced) {
    return done(absl::FailedPreconditionError("this would erase all copies but one of group " +
                                              words[0] + ". If you mean that, add `force`"));
  }
  auto then =
      answering("changed=" + std::to_string(groups.size()) + " copies=" + std::to_string(copies),
                std::move(done));
  host->set_copies(std::move(groups), copies, std::move(then));
}

void move_group(const HostCorePtr& host, Arguments words, Answer done) {
  GroupId group;
  NodeId from;
  NodeId to;
  const auto wait = words.size() >= 3 ? wait_of(words.subspan(3)) : std::nullopt;
  if (!wait.has_value() || !read_id(words[0], group) || !read_id(words[1], from) ||
      !read_id(words[2], to)) {
    return done(senseless());
  }
  const std::string pairs =
      "group=" + number_of(group) + " from=" + to_string(from) + " to=" + to_string(to);
  host->move(group, from, to, *wait, answering(pairs, std::move(done)));
}

// 0 if there is none.
NodeId heir_of_group_0(const HostStatus& status) {
  for (const MachineStatus& machine : status.placement.machines) {
    if (!machine.is_member || machine.is_draining) continue;
    if (machine.id == status.machines.id) return machine.id;
    const auto peer = std::ranges::find(status.machines.peers, machine.id, &PeerStatus::id);
    if (peer != status.machines.peers.end() && peer->could_lead) return machine.id;
  }
  return {};
}

// Ok if `machine` does not lead group 0 afterwards.
void free_of_group_0(const HostCorePtr& host, NodeId machine, HostCore::Done<absl::Status> done) {
  host->status([core = host->machines().get(), machine,
                done = std::move(done)](const HostStatus& status) mutable {
    if (status.machines.leader.id() != machine) return done(absl::OkStatus());
    const NodeId heir = heir_of_group_0(status);
    if (heir != NodeId()) return core->post(&NodeCore::transfer_leadership, heir, std::move(done));
    done(absl::FailedPreconditionError("all other machines are drained, or cannot lead"));
  });
}

absl::Status outcome_of_drain(NodeId machine, const Remainder& left, const absl::Status& lead) {
  std::string text;
  if (left.copies > 0) {
    text = " keeps " + std::to_string(left.copies) + (left.copies == 1 ? " copy: " : " copies: ") +
           left.reason;
  }
  if (!lead.ok()) {
    text += (text.empty() ? "" : ". It") + (" still leads group 0: " + std::string(lead.message()));
  }
  if (text.empty()) return absl::OkStatus();
  return absl::FailedPreconditionError("all that could move has moved, but machine " +
                                       to_string(machine) + text);
}

void drain_machine(const HostCorePtr& host, Arguments words, Answer done) {
  NodeId machine;
  const auto wait = words.empty() ? std::nullopt : wait_of(words.subspan(1));
  if (!wait.has_value() || !read_id(words[0], machine)) return done(senseless());
  host->drain(machine, *wait,
              [weak = std::weak_ptr(host), machine,
               then = answering("drained=" + to_string(machine), std::move(done))](
                  const absl::StatusOr<Remainder>& left) mutable {
                if (!left.ok()) return then(left.status());
                const HostCorePtr running = weak.lock();
                if (running == nullptr) return then(absl::CancelledError("the host has stopped"));
                free_of_group_0(
                    running, machine,
                    [machine, kept = *left, then = std::move(then)](const auto& lead) mutable {
                      then(outcome_of_drain(machine, kept, lead));
                    });
              });
}

// A removed machine is listed while it has copies. Without a catalog none is, and nothing is known.
absl::Status check_is_listed(NodeId machine, const std::vector<MachineStatus>& listed) {
  if (listed.empty() || std::ranges::contains(listed, machine, &MachineStatus::id)) {
    return absl::OkStatus();
  }
  return absl::InvalidArgumentError("node " + to_string(machine) + " is none of the machines");
}

// The entry comes first, because it brings the list up to date. For other ids it changes nothing.
void undrain_machine(const HostCorePtr& host, Arguments words, Answer done) {
  NodeId machine;
  if (words.size() != 1 || !read_id(words[0], machine)) return done(senseless());
  auto answer = answering("undrained=" + to_string(machine), std::move(done));
  host->undrain(machine, [weak = std::weak_ptr(host), machine,
                          then = std::move(answer)](const absl::Status& recorded) mutable {
    const HostCorePtr running = weak.lock();
    if (!recorded.ok() || running == nullptr) return then(recorded);
    running->status([machine, then = std::move(then)](const HostStatus& status) mutable {
      then(check_is_listed(machine, status.placement.machines));
    });
  });
}

struct GroupsCommand {
  std::string_view verb;
  std::string_view form;
  void (*run)(const HostCorePtr&, Arguments, Answer);
};
constexpr GroupsCommand kGroupsCommands[] = {
    {"", "groups", show_overview},
    {"list", "groups list [here|CONDITION] [after ID]", list_groups},
    {"create", "groups create ID[..ID] KIND [copies N | on MACHINE,...]", create_groups},
    {"remove", "groups remove ID force", remove_group},
    {"suspend", "groups suspend ID", suspend_group<true>},
    {"resume", "groups resume ID", suspend_group<false>},
    {"recover", "groups recover ID [BACKUP...] [force [despite-quorum] [own-copy-only]]",
     recover_group<true>},
    {"restore", "groups restore ID|deferred BACKUP... [force [despite-quorum] [other-history]]",
     recover_group<false>},
    {"copies", "groups copies ID[..ID] N [force]", set_copies_of_groups},
    {"move", "groups move ID FROM TO [SECONDS]", move_group},
    {"drain", "groups drain MACHINE [SECONDS]", drain_machine},
    {"undrain", "groups undrain MACHINE", undrain_machine},
};

}  // namespace

std::vector<std::string_view> forms_of_groups_commands() {
  std::vector<std::string_view> forms;
  for (const GroupsCommand& each : kGroupsCommands) forms.push_back(each.form);
  return forms;
}

void run_groups_command(const HostCorePtr& host, std::vector<std::string> words,
                        absl::AnyInvocable<void(std::string)> done) {
  words.resize(std::max<std::size_t>(words.size(), 2));
  for (const GroupsCommand& each : kGroupsCommands) {
    if (each.verb != words[1]) continue;
    Command command = command_of(std::move(words), {each.form}, std::move(done));
    return each.run(host, Arguments(command.words).subspan(2), std::move(command.done));
  }
  command_of(std::move(words), forms_of_groups_commands(), std::move(done)).done(senseless());
}

}  // namespace synod::groups
