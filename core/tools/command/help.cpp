// The one source of the help, the manual page and the completion for bash.
#include <algorithm>
#include <map>
#include <set>

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <synod/release.hpp>

#include "tools/command/command.hpp"

namespace synod::command {
namespace {

struct Topic {
  std::string form;
  std::string summary;
  std::string detail = {};
};
struct Section {
  std::string title;
  std::vector<Topic> topics;
};

const std::vector<Section> kSections = {
    {"Commands for a running node",
     {{"status", "Show what this node knows.",
       "It needs no quorum. Look at participation, leader and further_losses first; on a host of "
       "groups, also at groups_trouble."},
      {"found [alone]", "Found a new cluster.",
       "Run this once, at one of the founders. It waits for that node and for the others, prints "
       "the cluster's identity, and returns when the cluster is healthy. A cluster of one node "
       "needs `alone`. If the node answers with a failure, the command has no later effect. Never "
       "put it into a script that starts a node, which also runs when the volumes are missing."},
      {"wait", "Wait until the cluster is healthy.",
       "That is: this node votes, has caught up and reaches a leader; all members answer and have "
       "a state that has not failed; and no change of members is pending. A state on disk that "
       "hangs shows only at its own node. On a host, all groups must have all their copies. Run it "
       "at a node that you have restarted, before you stop the next one."},
      {"leader", "Show the leader."},
      {"leader transfer N", "Make node N the leader."},
      {"members", "List the members, their roles and health."},
      {"members add N=ADDRESS", "Add a node that you have started.",
       "It votes once it has caught up. Success means that the change is recorded; `synod wait` "
       "waits for its effect."},
      {"members replace OLD N=ADDRESS", "Add node N, and then remove node OLD."},
      {"members remove N [force]", "Remove a node.",
       "Keep it running until `synod wait` succeeds at another node."},
      {"members learner N=ADDRESS", "Add a node that does not vote."},
      {"members promote N [force]", "Let a learner vote."},
      {"members address N=ADDRESS", "Change a member's address."},
      {"snapshot", "Take a snapshot, which shortens the journal."},
      {"backup DIR [stale]", "Write a backup into DIR.",
       "The node writes the file, so its user needs access. The backup contains all acknowledged "
       "entries, or the command fails. With `stale` it needs no quorum and works at a node that "
       "has failed, but may lack entries."},
      {"recording", "Save the node's latest inputs.",
       "The node must have been started with a directory for recordings. `synod replay` reads the "
       "file."},
      {"versions", "Show which versions the members support.",
       "A version such as 7/2 consists of Synod's format and the version of the application's "
       "state. The command prints the cluster's version, and the newest one of each member's "
       "program."},
      {"upgrade", "Raise the cluster's version.",
       "Run it when all members have a program with a new version of the state; Synod's format "
       "rises by itself. Older programs cannot run afterwards, so make a backup first. If the "
       "result is unknown, repeat the command."},
      {"waive", "Stop waiting for a missing node.",
       "After a reboot or in a new container, a node cannot tell whether its volume was rolled "
       "back, so the cluster may wait for one more node. Run this at each node that `detail` in "
       "the status names. If its disk has really lost votes, acknowledged entries can be lost. On "
       "a host, it covers all groups."},
      {"eject", "Replace this node's state by another's.",
       "The node drops its state, and fetches that of any node that has one. Run it at a node that "
       "has stopped answering because the states differed."},
      {"failure", "Show the entry that this node cannot apply.",
       "It prints the round, the cause, and the entry's id, size and first bytes."},
      {"skip ROUND [without N...]", "Void an entry that no node can apply.",
       "The entry has no effect, its caller learns that, and the nodes go on. It is refused if any "
       "node has applied the entry. A corrected program needs no such command. If nodes hang in "
       "the entry, run it at each of them, restart them, and run it again. With `without` you "
       "vouch that these nodes, which are down or have lost their disks, have not applied it. A "
       "repeat is harmless."},
      {"ask WORD...", "Run another command of the admin port.",
       "Decorations add their own commands. `synod ask help` lists them."}}},
    {"Commands for a host of groups",
     {{"groups", "Show the machines, moves and worst groups.",
       "It needs no quorum, and wakes no group. The commands for a running node go to group 0, "
       "whose members are the machines, unless --group names another. `backup` covers all groups "
       "of the machine."},
      {"groups list [here|CONDITION]", "List the groups.",
       "Without an argument it lists those of all machines, and needs a quorum. Otherwise it lists "
       "those of this machine: all, or those that are failed, suspended, diverged, no-quorum, "
       "starting, passive, no-leader, lagging, degraded, moving, awake or resting."},
      {"groups create ID[..ID] KIND", "Create a group, or a range of them.",
       "Each gets three copies. Add `copies N` for another number, or `on 1,2,4` to choose the "
       "machines. A repeat is harmless."},
      {"groups remove ID force", "Erase a group on all machines.",
       "Its data are gone, and its id can never be used again."},
      {"groups move ID FROM TO", "Move a group's copy to another machine.",
       "It waits for the end. After --timeout the move goes on."},
      {"groups drain MACHINE", "Move all leads and copies off a machine.",
       "It waits, and shows what is left. It fails if copies must stay, or if nothing has moved "
       "for --timeout; the drain then goes on. The machine gets no new work, also after a restart, "
       "until `groups undrain`."},
      {"groups undrain MACHINE", "Let the machine take its share again."},
      {"groups copies ID[..ID] N [force]", "Change the number of copies; 1 needs force."},
      {"groups suspend ID", "Stop a group, and keep its data."},
      {"groups resume ID", "Let a suspended group run again."},
      {"groups recover ID [BACKUP...]", "Make a group go on from the copies that run.",
       "This is the last resort after a lost quorum. The other groups keep serving. Without "
       "`force` at the end, it only says what would be lost. A group that has its quorum needs "
       "`force despite-quorum`. It merges the copies of all machines that run, or with "
       "`own-copy-only` takes just this machine's. After --timeout the work goes on."},
      {"groups restore ID BACKUP...", "Take a group back to a backup.",
       "It works as `groups recover`, but ignores all copies. A backup from before a "
       "recovery or a restore also needs `other-history`. With `deferred` for the id, it restores "
       "the groups that `synod restore --defer` has left out."},
      {"groups upgrade", "Upgrade all groups of this machine.",
       "It runs `upgrade` for group 0, and then for one group after another. Run it at each "
       "machine, once all have a program with new versions of the states. It lists the groups that "
       "fail, and gives up if "
       "none has succeeded for --timeout. A repeat is harmless."}}},
    {"Commands for files",
     {{"journal verify DIR|BACKUP", "Check a stopped node's journal, or a backup."},
      {"journal inspect DIR|BACKUP", "Print its content."},
      {"journal adopt DIR", "Explain how a node can use a copied journal."},
      {"journal import DIR...", "Make a stopped cluster a group of a host.",
       "Add --into HOST_DIR --group N --kind KIND, and perhaps --copies N or --force."},
      {"restore BACKUP... [--into DIR]", "Make a new cluster from a backup.",
       "All later entries are lost. For groups, name the newest backup of each machine. Stop all "
       "nodes first. Without --into, the command only reports. If a quorum still has its disks, do "
       "not restore: start the other nodes with empty directories. The new cluster goes on at a "
       "much higher round, unless you add --keep-rounds."},
      {"recover DIR... [--into DIR]", "Make a new cluster after a lost quorum.",
       "This is the last resort: entries that existed only on lost disks are gone. With --into, no "
       "node can start with a source again. Rounds leap as in a restore. "
       "Stop all nodes, "
       "and name all remaining directories. The node whose directory you list first starts the new "
       "cluster. "
       "Without --into, the command only reports. It also takes the directories and backups of "
       "hosts of groups, with --cluster NAME, --give-up LIST, --only GROUP=SOURCE and --defer."},
      {"migrate DIR... [--into DIR]", "Make a new cluster from one of Synod 0.1.",
       "Stop all nodes, and name their directories, which stay unchanged. The node whose directory "
       "you list first starts the new cluster. Without --into, the command only reports. It needs "
       "a quorum of intact directories; --force accepts the loss of entries instead. If your "
       "program has changed the members, --members 2,3,4 names the last acceptors, with weights as "
       "in 2:1,3:1,4:2, and --quorum N the weight that an election needed."},
      {"replay RECORDING...", "Run the protocol again on recorded inputs.",
       "Name one recording for each node. --trace prints what happened, and --diagram FILE draws "
       "it as a web page. Both show the last 5 seconds, or --last SECONDS. The command fails if "
       "the protocol behaves differently than it did in the node."},
      {"cert cluster FILE CLUSTER", "Create the one file that secures a cluster.",
       "FILE is secret. Its public part goes beside it, with the ending .crt."},
      {"cert init DIR CLUSTER", "Create a certificate authority.",
       "CLUSTER is the name that the nodes are started with."},
      {"cert node DIR N...", "Issue or renew certificates in DIR/node-N.",
       "DIR may be the file of a cluster. Copy each directory to its node, which uses new files "
       "within a second."},
      {"cert user DIR NAME...", "Do the same for clients, in DIR/user-NAME."},
      {"cert check DIR...", "Check the files of a node or a user."},
      {"password FILE", "Write a new password, and print its hash.",
       "Give the file to the client, and put the hash in the nodes' list of users."}}},
    {"Other commands",
     {{"simulate OPTION...", "Run simulated clusters.",
       "`synod simulate --help` lists the options."},
      {"help [COMMAND]", "Explain a command."},
      {"manual", "Print the manual page."},
      {"completion", "Print the completion script for bash."}}},
    {"Options",
     {{"--admin DIR|SOCKET", "The node (default: $SYNOD_ADMIN).",
       "Name its data directory, or its admin port if it was started with another one."},
      {"--connect HOST:PORT", "A remote node (default: $SYNOD_CONNECT).",
       "Name its client port, which must use TLS. You need the file of the cluster, or the "
       "right `admin` in the node's list of users. All commands for a running node work, except "
       "`backup`."},
      {"--tls FILE|DIR", "Your certificate (default: $SYNOD_TLS_DIR).",
       "For --connect. Name the file of the cluster, or a directory from `synod cert user`."},
      {"--group ID", "Ask the node of this group on a host.",
       "It works with the commands for a running node, except `found` and changes of the members."},
      {"--json", "Print one JSON object.",
       "It has the fields `result` and `text`, and those of the answer."},
      {"--timeout SECONDS", "How long to wait for the node (default: 60)."},
      {"--days N", "The lifetime of a new certificate (default: 100 years)."},
      {"--version", "Print the version."}}}};

const std::string kExitStatus =
    "The exit status is 0 (done), 1 (failed), 2 (wrong usage) or 3 (the effect is unknown: check "
    "before you repeat the command). For journal, restore, recover and migrate, 1 means damaged or "
    "missing files, and 3 unusable ones.";

std::string wrapped(const std::string& text, const std::string& indent) {
  std::string lines;
  std::string line = indent;
  for (const std::string& word : Words(absl::StrSplit(text, ' ', absl::SkipEmpty()))) {
    if (line.size() + word.size() >= 80) lines += std::exchange(line, indent) + '\n';
    line += (line == indent ? "" : " ") + word;
  }
  return lines + line;
}

std::string roff(const std::string& text) {
  return absl::StrReplaceAll(text, {{"-", "\\-"}, {"`", "\\(dq"}});
}

}  // namespace

std::string overview() {
  std::string text =
      "Usage: synod [OPTION...] COMMAND\nFor example: synod --admin data/admin.sock status\n";
  for (const Section& section : kSections) {
    text += '\n' + section.title + ":\n";
    for (const Topic& topic : section.topics) {
      text += "  " + topic.form +
              std::string(31 - std::min<std::size_t>(topic.form.size(), 30), ' ') + topic.summary +
              '\n';
    }
  }
  return text + '\n' + wrapped(kExitStatus, "");
}

std::string help_on(const std::string& verb) {
  Words texts;
  for (const Section& section : kSections) {
    for (const Topic& topic : section.topics) {
      if (!(topic.form + ' ').starts_with(verb + ' ')) continue;
      texts.push_back("synod " + topic.form + '\n' +
                      wrapped(topic.summary + ' ' + topic.detail, "    "));
    }
  }
  return absl::StrJoin(texts, "\n");
}

std::string manual() {
  std::string text = ".TH SYNOD 1 \"\" \"Synod " + std::string(kRelease) +
                     "\"\n"
                     ".SH NAME\nsynod \\- operate a cluster that is built on Synod\n"
                     ".SH SYNOPSIS\n.B synod\n[OPTION...] COMMAND\n";
  for (const Section& section : kSections) {
    text += ".SH " + absl::AsciiStrToUpper(section.title) + '\n';
    for (const Topic& topic : section.topics)
      text += roff(".TP\n.B " + topic.form + '\n' + topic.summary + ' ' + topic.detail + '\n');
  }
  return text + ".SH EXIT STATUS\n" + kExitStatus;
}

std::string completion() {
  std::map<std::string, std::set<std::string>> next;  // By the words so far.
  for (const Section& section : kSections) {
    for (const Topic& topic : section.topics) {
      const Words words = absl::StrSplit(topic.form, ' ');
      next[""].insert(words[0]);
      next["help"].insert(words[0]);
      if (words.size() > 1 && absl::ascii_islower(words[1][0])) next[words[0]].insert(words[1]);
    }
  }
  std::string cases;
  for (const auto& [verb, words] : next)
    cases += "    '" + verb + "') words='" + absl::StrJoin(words, " ") + "' ;;\n";
  return R"(_synod() {
  local i typed= words=
  for ((i = 1; i < COMP_CWORD; i++)); do
    case ${COMP_WORDS[i]} in
      --admin | --connect | --tls | --timeout | --days | --group) ((++i < COMP_CWORD)) || return 0 ;;
      -*) ;;
      *) typed+=${COMP_WORDS[i]} ;;
    esac
  done
  [[ $2 == -* ]] && typed=
  case $typed in
)" + cases +
         R"(  esac
  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$2")
}
complete -o default -F _synod synod)";
}

}  // namespace synod::command
