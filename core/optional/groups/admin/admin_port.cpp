// Decides whether a command is for the host, for group 0, or for the node of another group.
#include <synod/groups/admin_port.hpp>

#include <utility>
#include <vector>

#include <absl/strings/numbers.h>

#include <synod/groups/backup.hpp>
#include <synod/status_line.hpp>

#include "client/admin/admin_commands.hpp"
#include "groups/admin/census_lines.hpp"
#include "groups/admin/groups_commands.hpp"
#include "groups/admin/removal_guard.hpp"

namespace synod::groups {
namespace {

using LineDone = absl::AnyInvocable<void(std::string)>;

constexpr std::string_view kGroupForm = "group ID COMMAND";

void tell_host_status(const HostCorePtr& host, LineDone done) {
  host->status([done = std::move(done)](HostStatus status) mutable {
    done("ok " + host_status_line(Census(std::move(status))));
  });
}

void tell_host_commands(const HostCorePtr& host, LineDone done) {
  run_admin_words(host->machines(), {"help"}, [done = std::move(done)](std::string line) mutable {
    if (!line.starts_with("ok ")) return done(std::move(line));
    for (const std::string_view form : forms_of_groups_commands()) line.append("; ").append(form);
    done(line.append("; ").append(kGroupForm));
  });
}

void back_up_host(const HostCorePtr& host, Command command) {
  run_backup_command(std::move(command), [&host](const std::string& directory,
                                                 BackupOptions options, bool is_stale, auto done) {
    back_up(host, directory, options, std::move(done),
            is_stale ? Consistency::kStale : Consistency::kLinearizable);
  });
}

void run_at_host(const HostCorePtr& host, std::vector<std::string> words, LineDone done) {
  const std::string verb = words.empty() ? "" : words.front();
  if (verb == "groups") return run_groups_command(host, std::move(words), std::move(done));
  if (verb == "status" && words.size() == 1) return tell_host_status(host, std::move(done));
  if (verb == "member") return run_member_command(host, std::move(words), std::move(done));
  if (verb == "waive" && words.size() == 1) {
    return host->waive([command = command_of(std::move(words), {"waive"}, std::move(done))](
                           const absl::Status& status) mutable {
      status.ok() ? command.done(std::string("waived")) : command.done(status);
    });
  }
  if (verb == "help") return tell_host_commands(host, std::move(done));
  if (verb == "backup") {
    return back_up_host(host, command_of(std::move(words), {kBackupForm}, std::move(done)));
  }
  run_admin_words(host->machines(), std::move(words), std::move(done));
}

// The answer to a command that a group's node must not get. Empty for all others.
std::string refusal_at_group(GroupId group, const std::string& verb) {
  if (verb == "member") {
    return "failed the host would undo a change of a group's members. Use `groups move " +
           number_of(group) + " FROM TO`, or `groups drain MACHINE`";
  }
  if (verb == "found") {
    return "failed the host founds each group once, after `groups create`. A second founding could "
           "split it";
  }
  return verb == "groups" ? "error `groups` is a command for the host: leave out --group" : "";
}

void run_at_group(const HostCorePtr& host, std::vector<std::string> words, LineDone done) {
  std::uint64_t id = 0;
  if (words.size() < 3 || !absl::SimpleAtoi(words[1], &id) || words[2] == "group") {
    return done("error wrong arguments. Usage: " + std::string(kGroupForm));
  }
  words.erase(words.begin(), words.begin() + 2);
  if (id == 0) return run_at_host(host, std::move(words), std::move(done));
  if (std::string refusal = refusal_at_group(GroupId(id), words.front()); !refusal.empty()) {
    return done(std::move(refusal));
  }
  host->inspect(GroupId(id), [words = std::move(words), done = std::move(done)](
                                 const absl::StatusOr<NodeCorePtr>& node) mutable {
    if (!node.ok()) return done("failed " + reason_line(node.status()));
    run_admin_words(*node, std::move(words), std::move(done));
  });
}

void run_line_at(const std::weak_ptr<HostCore>& weak, const std::string& line, LineDone done) {
  const HostCorePtr host = weak.lock();
  if (host == nullptr) return done("failed the host has stopped");
  // Each group's node answers on its own strand.
  LineDone back = [strand = strand_of_host(host),
                   done = std::move(done)](std::string text) mutable {
    post_to(strand, [answer = std::move(text), done = std::move(done)]() mutable {
      done(std::move(answer));
    });
  };
  std::vector<std::string> words = words_of_command(line);
  const auto run = !words.empty() && words.front() == "group" ? run_at_group : run_at_host;
  run(host, std::move(words), std::move(back));
}

}  // namespace

AdminPort::AdminPort(const Host& host)
    : strand_(host.core()->executor()),
      commands_(std::bind_front(run_line_at, std::weak_ptr(host.host_core()))),
      port_(host.core(), commands_) {}

}  // namespace synod::groups
