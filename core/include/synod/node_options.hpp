// File: node_options.hpp
//
// What a Node needs: its options, a communicator for its messages, and a storage for its memory.
//
// If the disk of `backup_directory` hangs, up to 16 further backups wait, and the journal retains
// the snapshot meanwhile. For a state of more than 16 MiB without pieces, the recording for
// `recording_directory` pauses during a snapshot, and then begins anew.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>

#include <synod/asio_runtime.hpp>
#include <synod/backup.hpp>
#include <synod/cluster.hpp>
#include <synod/doubt.hpp>
#include <synod/journal.hpp>
#include <synod/limits.hpp>
#include <synod/node_status.hpp>
#include <synod/runtime.hpp>
#include <synod/stall.hpp>
#include <synod/tuning.hpp>
#include <synod/types.hpp>
#include <synod/voter.hpp>
#include <synod/write_status.hpp>

namespace synod {

class Communicator;  // synod/communicator.hpp
struct LogRecord;    // synod/log.hpp
class Storage;       // synod/storage.hpp
class Tls;           // synod/tls.hpp

// The watchdog reports code of the program that keeps a thread of the node for too long. All nodes
// of a process share its one thread. A node also notes each call of the program in a mapped file,
// so its next start knows in which call the process ended. After two such deaths in one entry, in
// saving the state or in digest(), the node starts without making that call, and goes on voting. A
// later start, or a start of another program file, tries the call again.
struct WatchOptions {
  // How long one call of the program may take. Zero: there is no watchdog, and no note.
  Duration stall_after = std::chrono::seconds(5);
  // The directory to which the node's notes belong; no other node or host may use it. Empty: that
  // of synod::journal(), and with another storage the node keeps no notes.
  std::string notes_directory = {};
  // False: the node keeps no notes. An entry that ends the process then does so at every start, and
  // after a restart a skip needs the operator's word until the node has caught up.
  bool notes_deaths = true;
  // True: the watchdog posts to the node's strand now and then. So it also finds handlers that the
  // node has not called itself, and an executor that no thread runs.
  bool probes_executor = true;
  // Set by a host of groups. It names the notes, and appears in the messages' commands.
  std::optional<std::uint64_t> group = {};
  // Runs on the watchdog's thread when a stall begins, and with null when it ends. It must be
  // quick, and must neither throw, nor start or destroy a node.
  std::function<void(const Stall*)> on_stall = nullptr;
  // The node stops before this round without trying its entry, so that an operator can skip it. 0:
  // before none.
  std::uint64_t hold_before = 0;
  // In a host of groups, the group to which `hold_before` applies.
  std::uint64_t hold_group = 0;
  // A state in memory loads each snapshot into a second object, before the snapshot may replace the
  // log. A state with pieces does so only up to this size, and beyond it decodes each piece. 0: it
  // checks nothing, and makes no second object.
  std::uint64_t trial_bytes_max = std::uint64_t{16} << 20;
};

struct NodeOptions {
  NodeId id = {};            // Required, and not 0.
  std::string cluster = {};  // The cluster's name: not empty, the same on every node.
  // The identity that the cluster got at its founding (NodeStatus::cluster_id). Set it for every
  // later start: the node then joins this cluster or none, even with an empty directory.
  ClusterId cluster_id = {};
  // The founders with their addresses: the same list on each founder. After the founding the
  // replicated state determines the members. The list then gives addresses, and tells a node with
  // an empty directory which cluster is its own. Leave it empty on a node that joins.
  std::vector<Member> members = {};
  QuorumPolicy policy = {};  // The quorums at the founding.
  // Lets a node whose list names only itself found a cluster, as `synod found alone` does. Such a
  // list may be a mistake, so without either the node founds nothing.
  bool found_alone = false;
  // Set this at all members if the founding shall need only a quorum of the acceptors. The other
  // members join when they start, and those that do not accept need no durable storage. The risk:
  // if a quorum of the acceptors has empty directories and hears no other member during
  // `founding_delay`, it can found a second cluster. The state must not change the members. An
  // acceptor that starts later votes only after a leader has admitted it, so losing another one
  // before then can leave the cluster without a quorum.
  bool found_by_quorum = false;
  // How long a node with `members` and an empty directory listens before it takes part in a
  // founding. Its cluster may exist already: then members call the node, or its `peers` answer.
  // Tests may set 0.
  Duration founding_delay = kDefaultFoundingDelay;
  // Other nodes, with their addresses, that a node with an empty directory asks for its cluster.
  std::vector<Member> peers = {};
  Limits limits = {};  // On sizes and queues.
  Tuning tuning = {};  // Time-outs and intervals.
  // Can refuse promises and acceptances. Null: the node gives every vote that is safe.
  std::unique_ptr<Voter> voter = nullptr;

  // Not empty: the node makes a complete backup in this directory at each `backup_interval`, and
  // removes the oldest of those. It warns if that fails. See docs/how-to/recover.md.
  std::string backup_directory = {};
  BackupOptions backup = {};  // For the backups in `backup_directory`.

  // Not empty: the node keeps its latest inputs in memory, at least `recording_bytes` of them. It
  // saves them in this directory on request, and if an error stops it. See docs/how-to/symptoms.md.
  std::string recording_directory = {};
  std::uint64_t recording_bytes = 8u << 20;  // See `recording_directory`.

  // When the node assumes at its start that its disk may have lost votes.
  Doubt doubt = Doubt::kUnlessFresh;
  // By default, a node with a disk takes part in a founding only after `synod found` or
  // async_found() at a founder. It cannot tell its first start from one without its volume, so with
  // kAutomatically, nodes whose volumes are missing found a second, empty cluster.
  Found found = Found::kWithoutDisk;

  // Gets the records that the node writes by itself: of backups, and of warnings while it has no
  // observer. It runs on the node's strand, and must not block. Null: the log of the process.
  std::function<void(const LogRecord&)> log = nullptr;
  // The time between the backups in `backup_directory`, counted from the newest complete one there.
  // At least a second. 0: an hour.
  Duration backup_interval = Duration::zero();

  // The threads that read the database of a state on disk; from 1 to 32.
  std::uint32_t database_readers = 2;
  // The fastest path to the disk that synod::journal() may take. See docs/how-to/disks.md.
  WritePath write_path = WritePath::kIoUring;
  WatchOptions watch = {};  // For hangs and crashes of the program's own code.
  // Whether the nodes replace a busy leader that falls silent after 0.3 s, plus three times the
  // longest round trip or pause that it has lately measured. It has no effect if you change
  // Tuning::quorum_timeout or give it in a configuration, with Tuning::rests, and in groups.
  bool fails_over_early = true;
};

// Why a node cannot start with these options, as a sentence; empty if nothing is wrong with them.
[[nodiscard]] std::string refusal_of(const NodeOptions& options);

// The argument of the factories. Its references are valid as long as the node lives.
struct HostContext {
  Strand strand;  // All of the node's work runs on it.
  Runtime& runtime;
  NodeId id;
  ClusterId cluster;
  const Limits& limits;
  WritePath write_path = WritePath::kIoUring;  // That of NodeOptions.
};

// The node calls each factory once, on its strand, when it starts. If one fails, the start fails.
using CommunicatorFactory =
    absl::AnyInvocable<absl::StatusOr<std::unique_ptr<Communicator>>(const HostContext&)>;
using StorageFactory =
    absl::AnyInvocable<absl::StatusOr<std::unique_ptr<Storage>>(const HostContext&)>;

// Uses TCP and listens at "host:port". synod/tcp_communicator.hpp has more options.
[[nodiscard]] CommunicatorFactory tcp(std::string address);
// The same with mutual TLS. `certificates` come from load_tls(), and must name this node.
[[nodiscard]] CommunicatorFactory tls(std::string address, std::shared_ptr<Tls> certificates);
// Keeps a journal in `directory`, and creates the directory if necessary. Only one process can use
// it at a time. The node does not trust a copied journal, which may be old, unless `copies` says
// so: docs/how-to/disks.md.
[[nodiscard]] StorageFactory journal(std::string directory, Copies copies = Copies::kMayBeOld);
// Keeps everything in memory: the node forgets it when the process ends.
[[nodiscard]] StorageFactory memory();

}  // namespace synod
