#include "client/admin/admin_commands.hpp"

#include <algorithm>
#include <functional>
#include <string_view>
#include <utility>
#include <vector>

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>

#include <synod/node_link.hpp>
#include <synod/status.hpp>
#include <synod/status_line.hpp>
#include <synod/text.hpp>

namespace synod {
namespace {

using Forms = std::vector<std::string_view>;

constexpr std::string_view kLeaderForm = "leader [transfer N]";
constexpr std::string_view kFoundForm = "found [alone]";
constexpr std::string_view kSkipForm = "skip ROUND [without N...]";

absl::Status wrong_arguments() { return absl::InvalidArgumentError("wrong arguments"); }

void tell_status(const NodeCorePtr& core, Command command) {
  if (command.words.size() > 1) return command.done(wrong_arguments());
  if (is_stuck(*core)) return command.done(status_line(core->last_status()));
  core->post(&NodeCore::status, [done = std::move(command.done)](const NodeStatus& status) mutable {
    done(status_line(status));
  });
}

void tell_failed_entry(const NodeCorePtr& core, Command command) {
  if (command.words.size() > 1) return command.done(wrong_arguments());
  core->post(&NodeCore::status, [done = std::move(command.done)](const NodeStatus& status) mutable {
    done(failed_entry_line(status));
  });
}

void skip_entry(const NodeCorePtr& core, Command command) {
  const std::vector<std::string>& words = command.words;
  std::uint64_t round = 0;
  const bool has_form = words.size() == 2 || (words.size() > 3 && words[2] == "without");
  if (!has_form || !absl::SimpleAtoi(words[1], &round) || round == 0) {
    return command.done(wrong_arguments());
  }
  std::vector<NodeId> vouched;
  vouched.reserve(words.size());
  for (std::size_t place = 3; place < words.size(); ++place) {
    std::uint64_t id = 0;
    if (!absl::SimpleAtoi(words[place], &id) || id == 0) return command.done(wrong_arguments());
    vouched.emplace_back(id);
  }
  core->skip(RoundNum(round), std::move(vouched),
             [round, done = std::move(command.done)](absl::Status status) mutable {
               status.ok() ? done("skipped=" + std::to_string(round)) : done(std::move(status));
             });
}

void tell_leader(const NodeCorePtr& core, Command command) {
  const std::vector<std::string>& words = command.words;
  if (words.size() == 1) {
    return core->post(&NodeCore::status,
                      [done = std::move(command.done)](const auto& status) mutable {
                        done(leader_line(status.leader));
                      });
  }
  std::uint64_t id = 0;
  if (words.size() != 3 || words[1] != "transfer" || !absl::SimpleAtoi(words[2], &id)) {
    return command.done(wrong_arguments());
  }
  core->post(&NodeCore::transfer_leadership, NodeId(id),
             [id, done = std::move(command.done)](absl::Status status) mutable {
               status.ok() ? done("leader=" + std::to_string(id)) : done(std::move(status));
             });
}

void found_cluster(const NodeCorePtr& core, Command command) {
  const bool is_alone = command.words.size() == 2 && command.words[1] == "alone";
  if (command.words.size() > 1 && !is_alone) return command.done(wrong_arguments());
  core->post(&NodeCore::found, is_alone,
             [done = std::move(command.done)](const auto& cluster) mutable {
               cluster.ok() ? done("cluster_id=" + to_string(*cluster)) : done(cluster.status());
             });
}

void waive_doubt(const NodeCorePtr& core, Command command) {
  if (command.words.size() > 1) return command.done(wrong_arguments());
  core->post(&NodeCore::waive, [done = std::move(command.done)](absl::Status status) mutable {
    status.ok() ? done(std::string("waived")) : done(std::move(status));
  });
}

void eject_state(const NodeCorePtr& core, Command command) {
  if (command.words.size() > 1) return command.done(wrong_arguments());
  core->post(&NodeCore::eject, std::string("an operator has asked for that"));
  command.done(std::string("ejected"));
}

void save_snapshot(const NodeCorePtr& core, Command command) {
  if (command.words.size() > 1) return command.done(wrong_arguments());
  core->post(&NodeCore::take_snapshot, [done = std::move(command.done)](const auto& taken) mutable {
    taken.ok() ? done("snapshot round=" + to_string(taken->round)) : done(taken.status());
  });
}

std::string path_value(const std::string& path) {
  return escape_text(path, " \"") == path ? path : quote_text(path);
}

// The stale read fails at a node that has lost its state, and so has nothing to save. A node that
// has failed at an entry saves the state from before that entry.
void write_backup(const NodeCorePtr& core, const std::string& directory, BackupOptions options,
                  bool is_stale, NodeCore::Done<absl::StatusOr<Backup>> done) {
  if (!is_stale) {
    return core->post(&NodeCore::back_up, directory, options, BackupDemand::kComplete,
                      std::move(done));
  }
  auto then = [weak = std::weak_ptr(core), directory, options,
               done = std::move(done)](absl::Status read) mutable {
    const NodeCorePtr node = weak.lock();
    if (node == nullptr) return done(absl::CancelledError("the node has stopped"));
    if (!read.ok() && node->view().failure == nullptr) return done(std::move(read));
    node->post(&NodeCore::back_up, directory, options, BackupDemand::kNone, std::move(done));
  };
  core->post(&NodeCore::read, kStale, std::move(then));
}

void save_backup(const NodeCorePtr& core, Command command) {
  run_backup_command(std::move(command), std::bind_front(write_backup, core));
}

void save_recording(const NodeCorePtr& core, Command command) {
  if (command.words.size() > 1) return command.done(wrong_arguments());
  core->post(&NodeCore::save_recording, [done = std::move(command.done)](const auto& path) mutable {
    path.ok() ? done("recording=" + quote_text(*path)) : done(path.status());
  });
}

template <auto kMethod>
void tell_versions(const NodeCorePtr& core, Command command) {
  if (command.words.size() > 1) return command.done(wrong_arguments());
  core->post(kMethod,
             [done = std::move(command.done)](const absl::StatusOr<VersionReport>& report) mutable {
               if (!report.ok()) return done(report.status());
               std::string line = "version=" + to_string(report->cluster);
               for (const auto& [node, newest, health] : report->programs) {
                 line += " node" + to_string(node) + "=" + (newest ? to_string(*newest) : "silent");
                 if (health != StateHealth::kSound) line += "," + to_string(health);
               }
               done(std::move(line));
             });
}

struct OwnCommand {
  std::string_view form;
  void (*run)(const NodeCorePtr&, Command);
};
constexpr OwnCommand kOwnCommands[] = {
    {"status", tell_status},
    {kLeaderForm, tell_leader},
    {"snapshot", save_snapshot},
    {kBackupForm, save_backup},
    {"recording", save_recording},
    {"versions", tell_versions<&NodeCore::ask_versions>},
    {"upgrade", tell_versions<&NodeCore::upgrade>},
    {kFoundForm, found_cluster},
    {"waive", waive_doubt},
    {"eject", eject_state},
    {"failure", tell_failed_entry},
    {kSkipForm, skip_entry},
};

std::string_view first_word_of(std::string_view form) { return form.substr(0, form.find(' ')); }

Forms forms_of(std::string_view word, Forms forms) {
  std::erase_if(forms, [word](std::string_view form) { return first_word_of(form) != word; });
  return forms;
}

std::string joined_forms(const Forms& forms) {
  std::string text;
  for (const std::string_view form : forms) text += (text.empty() ? "" : "; ") + std::string(form);
  return text;
}

std::string admin_answer(const absl::StatusOr<std::string>& result, const std::string& usage) {
  if (result.ok()) return "ok " + one_line(*result);
  const std::optional<AppendError> error = append_error(result.status());
  const std::string reason = reason_line(result.status());
  if (error.has_value())
    return (error->fate == Fate::kDidNotHappen ? "failed " : "unknown ") + reason;
  // For other commands, this code means a disk error.
  const bool may_go_on = usage == kLeaderForm || usage == kFoundForm || usage == kSkipForm;
  if (absl::IsUnknown(result.status()) && may_go_on) return "unknown " + reason;
  if (!absl::IsInvalidArgument(result.status())) return "failed " + reason;
  return "error " + reason + (reason.ends_with('.') ? "" : ".") + " Usage: " + usage;
}

void offer_command(NodeLink::Decorations decorations, std::vector<std::string> words,
                   absl::AnyInvocable<void(std::string)> done) {
  Forms all;
  for (const OwnCommand& own : kOwnCommands) all.push_back(own.form);
  for (Decoration* const decoration : decorations) {
    const Forms forms = decoration->commands();
    if (const Forms fitting = forms_of(words.front(), forms); !fitting.empty()) {
      return decoration->on_command(command_of(std::move(words), fitting, std::move(done)));
    }
    all.append_range(forms);
  }
  if (words.front() == "group" || words.front() == "groups") {
    return done("error this is one node, and no host of groups: `groups` and --group need a host");
  }
  done((words.front() == "help"
            ? "ok commands: "
            : "error this node lacks the command, or its decoration. It has: ") +
       joined_forms(all));
}

bool needs_no_strand(const std::vector<std::string>& words) {
  return !words.empty() && (words.front() == "status" || words.front() == "skip");
}

// A state on disk is saved by the thread that applies its entries.
bool would_wait_for(const Stall& stall, const std::vector<std::string>& words) {
  if (stall.stops_node) return !needs_no_strand(words);
  return stall.place == StallPlace::kApply && words.front() == "backup";
}

// Counts first: a word of one letter already takes 16 times its bytes, with no room to grow.
std::vector<std::string> admin_words(const std::string& line) {
  const auto split = absl::StrSplit(line, absl::ByAnyChar(" \t\r\n"), absl::SkipEmpty());
  std::vector<std::string> words;
  words.reserve(static_cast<std::size_t>(std::distance(split.begin(), split.end())));
  for (const auto word : split) words.emplace_back(word.data(), word.size());
  return words;
}

// The place of the word after "backup" in a line that goes on with a quote. 0: there is none.
std::size_t place_of_directory(const std::string& head) {
  if (head == "backup ") return 1;
  const auto split = absl::StrSplit(head, absl::ByAnyChar(" \t\r\n"), absl::SkipEmpty());
  const bool is_for_group = head.starts_with("group ") && head.ends_with(" backup ");
  return is_for_group && std::distance(split.begin(), split.end()) == 3 ? 3 : 0;
}

}  // namespace

// Only the directory of a backup may stand in quotes. Elsewhere, a quote is part of its word.
std::vector<std::string> words_of_command(const std::string& typed) {
  // A file that `nc` sends may begin with a byte order mark.
  const std::string line(without_byte_order_mark(typed));
  const bool has_quotes = std::ranges::count(line, '"') == 2;
  const std::size_t place = has_quotes ? place_of_directory(line.substr(0, line.find('"'))) : 0;
  if (place == 0) return admin_words(line);
  const std::vector<std::string> parts = absl::StrSplit(line, '"');
  std::vector<std::string> words = admin_words(parts[0] + "DIRECTORY " + parts[2]);
  words[place] = parts[1];
  return words;
}

Command command_of(std::vector<std::string> words, const Forms& forms,
                   absl::AnyInvocable<void(std::string)> done) {
  return {std::move(words), [usage = joined_forms(forms), done = std::move(done)](
                                const auto& result) mutable { done(admin_answer(result, usage)); }};
}

void run_backup_command(Command command, BackupWriter write) {
  const bool is_stale = command.words.size() == 3 && command.words[2] == "stale";
  if (command.words.size() != 2 && !is_stale) return command.done(wrong_arguments());
  if (!command.words[1].starts_with('/')) {
    return command.done(absl::InvalidArgumentError("the directory must be an absolute path"));
  }
  write(command.words[1], {.keep = BackupOptions::kKeepAll}, is_stale,
        [done = std::move(command.done)](const absl::StatusOr<Backup>& backup) mutable {
          if (!backup.ok()) return done(backup.status());
          done("backup=" + path_value(backup->path) + " round=" + to_string(backup->round) +
               " bytes=" + std::to_string(backup->bytes) +
               " completeness=" + (backup->is_stale ? "stale" : "complete"));
        });
}

bool is_stuck(const NodeCore& core) {
  const std::optional<Stall> stall = core.stall();
  return stall.has_value() && stall->stops_node;
}

bool works_while_stuck(const std::string& line) { return needs_no_strand(words_of_command(line)); }

bool writes_where_it_is_told(const std::string& line) {
  const std::vector<std::string> words = words_of_command(line);
  const std::size_t verb = !words.empty() && words.front() == "group" ? 2 : 0;
  return verb < words.size() && words[verb] == "backup";
}

bool only_shows(const std::vector<std::string>& words) {
  constexpr std::string_view kShowing[] = {"status",  "leader", "members", "versions",
                                           "failure", "groups", "help"};
  const std::size_t verb = !words.empty() && words.front() == "group" ? 2 : 0;
  if (words.size() <= verb) return true;
  if (words.size() == verb + 1) return std::ranges::contains(kShowing, words[verb]);
  return words[0] == "groups" && words[1] == "list";
}

void run_admin_command(const NodeCorePtr& core, const std::string& line,
                       absl::AnyInvocable<void(std::string)> done) {
  run_admin_words(core, words_of_command(line), std::move(done));
}

void run_admin_words(const NodeCorePtr& core, std::vector<std::string> words,
                     absl::AnyInvocable<void(std::string)> done) {
  if (words.empty()) return done("error the line is empty: try help");
  if (const auto stall = core->stall(); stall && would_wait_for(*stall, words)) {
    return done("failed " + one_line(stall->text));
  }
  for (const OwnCommand& own : kOwnCommands) {
    if (first_word_of(own.form) != words.front()) continue;
    return own.run(core, command_of(std::move(words), {own.form}, std::move(done)));
  }
  link_to(core)->run(
      [words = std::move(words), done = std::move(done)](const auto& decorations) mutable {
        if (!decorations.ok()) return done("failed " + reason_line(decorations.status()));
        offer_command(*decorations, std::move(words), std::move(done));
      });
}

}  // namespace synod
