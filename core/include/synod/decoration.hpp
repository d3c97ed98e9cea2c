// File: decoration.hpp
//
// An extension that watches a node and acts through it: heartbeats, delegation, catch-up and the
// like. Decorations form a list, in the order in which they were added; docs/how-to/decoration.md
// writes one.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/append.hpp>
#include <synod/entry.hpp>
#include <synod/event.hpp>
#include <synod/hash.hpp>
#include <synod/prng.hpp>
#include <synod/replica.hpp>
#include <synod/retry.hpp>
#include <synod/runtime.hpp>
#include <synod/state_machine.hpp>
#include <synod/types.hpp>
#include <synod/voter.hpp>

namespace synod {

using AppendDone = absl::AnyInvocable<void(absl::StatusOr<AppendReceipt>)>;

struct AppendRequest {
  Entry entry;  // With a nil id it becomes the next entry of this node's own row.
  Importance importance = Importance::kGainLeadership;
  RoundRange rounds = {};
  Timestamp deadline = Timestamp::max();
  NodeId on_behalf_of = NodeId(0);
  // With an id: no copy of the entry was handed to any node before.
  bool is_first = false;
  // If the fate is unknown, the node asks the log until it is certain, even past the deadline.
  bool until_certain = false;
  // How long the node keeps asking after the deadline; zero: no limit. Without a limit, it could
  // ask for ever on behalf of a client that is gone.
  Duration certain_within = Duration::zero();
  std::shared_ptr<RetryPolicy> retry;  // Null: until the deadline, with back-off.
  AppendDone done;                     // May be empty.
  bool copies_may_differ = false;      // As in AppendOptions.
};

struct ReadRequest {
  Timestamp deadline = Timestamp::max();
  absl::AnyInvocable<void(absl::Status)> done;  // Ok: read the state now.
  // As in Read (synod/replica.hpp). A decoration sets `lease`.
  Duration lease = Duration::zero();
  bool only_by_lease = false;
};

// A request of an operator, from an admin port (synod/admin_port.hpp).
struct Command {
  std::vector<std::string> words;  // At least one.
  // Call it once, with one line for a person. InvalidArgument: the words make no sense.
  absl::AnyInvocable<void(absl::StatusOr<std::string>)> done;
};

enum class AppendVerdict : std::uint8_t {
  kProceed,  // To the decorations that were added before, then to the replica.
  kHeld,     // The append waits at this node until the decoration calls resume().
  kTaken,  // The decoration gets the entry into the log. The append ends when the entry is applied
           // here, or at its deadline; the decoration may end this attempt by fail() or resume().
};
enum class ReadVerdict : std::uint8_t { kProceed, kServeNow, kTaken };
// Where a decoration meets entries: in on_append(), or in the events Applied.
enum class EntryStage : std::uint8_t { kAppended, kApplied };

// What a decoration may see and ask for. Requests are queued and run after the hook has returned,
// so a decoration is never called from inside its own request.
class DecorationContext {
 public:
  virtual ~DecorationContext() = default;
  [[nodiscard]] virtual Timestamp now() const = 0;
  [[nodiscard]] virtual ReplicaView replica() const = 0;
  // The same as replica().leader, but cheap. LeaderChanged tells of each change.
  [[nodiscard]] virtual Leader leader() const = 0;
  // The other members, by ascending id: how far each one is, and whether it answers.
  [[nodiscard]] virtual std::vector<PeerStatus> peers() const = 0;
  // The state may be ahead of the events that the decoration has seen.
  [[nodiscard]] virtual const StateMachine& state() const = 0;
  // Null if the node has no state now, or if the state has no such component. Do not keep it.
  template <class C>
  [[nodiscard]] const C* component() const {
    return dynamic_cast<const C*>(state().component(C::kTag));
  }
  // As Communicator::address_refusal().
  [[nodiscard]] virtual std::string address_refusal(const std::string& address) const = 0;
  // As Communicator::shares_addresses().
  [[nodiscard]] virtual bool shares_addresses() const { return false; }
  [[nodiscard]] virtual Prng& prng() = 0;
  // Appends as if from outside, but offered only to the decorations that were added before this
  // one.
  virtual void append(AppendRequest request) = 0;
  // A linearizable read, as if from outside.
  virtual void read(ReadRequest request) = 0;
  // Retries an append that this decoration held or took. The node offers it again.
  virtual void resume(const EntryId& id) = 0;
  // The attempt at an append that this decoration took has failed; the node decides what follows.
  virtual void fail(const EntryId& id, AppendError error) = 0;
  virtual void fetch(FetchRange range) = 0;
  // A datagram to this decoration on other nodes.
  virtual void send(std::span<const NodeId> to, std::span<const std::byte> bytes) = 0;
  virtual void eject(Eject eject) = 0;
  // Asks the leader to hand over to `successor`. The event TransferEnded follows.
  virtual void transfer_leadership(NodeId successor) = 0;
  // Takes a snapshot, and saves it in the storage. The event SnapshotTaken follows.
  virtual void take_snapshot() = 0;
  // Tells the operator: the node shows a Warning with this text.
  virtual void warn(std::string text) = 0;

  // For nodes that share one budget. The memory of the entries that the node holds, applied or not.
  [[nodiscard]] virtual std::uint64_t held_bytes() const { return 0; }
  // Lowers the node's Limits on such memory to about `bytes`, but never so far that an entry finds
  // no room. A later call replaces this one.
  virtual void limit_memory(std::uint64_t /*bytes*/) {}
  // Puts it into the node's status, in the place of an earlier one. Null takes that away.
  virtual void show_divergence(const std::shared_ptr<const Divergence>& /*divergence*/) {}
  // Names these members as slow in the node's status, in the place of earlier ones.
  virtual void show_slow_members(std::span<const NodeId> /*members*/) {}
};

// A random number that also differs between two starts with one seed.
[[nodiscard]] inline std::uint64_t draw_id(DecorationContext& context) {
  return context.prng().next() ^ mix(static_cast<std::uint64_t>(context.now().microseconds()));
}

// All hooks run on the node's thread, one at a time.
class Decoration {
 public:
  virtual ~Decoration() = default;
  // The name of its messages; the same on all nodes, different from every other decoration's.
  [[nodiscard]] virtual std::string_view name() const = 0;
  virtual void on_start(DecorationContext& /*context*/) {}
  // The node calls the decorations from first to last.
  virtual void on_event(DecorationContext& /*context*/, const Event& /*event*/) {}
  // Only from members and from the nodes in NodeOptions::peers.
  virtual void on_message(DecorationContext& /*context*/, NodeId /*from*/,
                          std::span<const std::byte> /*bytes*/) {}
  // When the node should call on_deadline(). The node asks after every hook.
  [[nodiscard]] virtual Timestamp deadline() const { return Timestamp::max(); }
  virtual void on_deadline(DecorationContext& /*context*/) {}
  // For every attempt, the node calls the decorations from last to first.
  virtual AppendVerdict on_append(DecorationContext& /*context*/,
                                  const AppendRequest& /*request*/) {
    return AppendVerdict::kProceed;
  }
  virtual ReadVerdict on_read(DecorationContext& /*context*/, ReadRequest& /*request*/) {
    return ReadVerdict::kProceed;
  }
  // The first decoration wraps the user's voter, and each later one wraps the previous result.
  virtual std::unique_ptr<Voter> wrap_voter(std::unique_ptr<Voter> voter) { return voter; }
  // The form of each command that it takes, such as "window N". The first word selects the
  // decoration.
  [[nodiscard]] virtual std::vector<std::string_view> commands() const { return {}; }
  // The node may also call this before on_start() and after on_shut_down().
  virtual void on_command(Command /*command*/) {}
  // The node stops, and ends its appends itself.
  virtual void on_shut_down(DecorationContext& /*context*/) {}
  // Whether it needs the state's sums of outcomes. The node asks once, before its start.
  [[nodiscard]] virtual bool wants_outcomes() const { return false; }
  // Return false to cost nothing for each entry. The node then does not call on_append(). Of the
  // entries of the state that take effect together, it shows only the last one. The node asks
  // once, before its start.
  [[nodiscard]] virtual bool wants_each_entry() const { return true; }
  // For one that wants each entry: whether it would ignore them now. The node asks before each run
  // of entries, and may then treat it as one that does not want them.
  [[nodiscard]] virtual bool ignores_entries(EntryStage /*stage*/) const { return false; }
  // Return false if it ignores VoteReceived. Unless another listener wants that event, a leader
  // then saves two turns for each lone append. The node asks once, before its start.
  [[nodiscard]] virtual bool wants_votes() const { return true; }
  // Not for applications. For one that wants each entry, even if it ignores them: the node is about
  // to attempt appends with so many bytes.
  virtual void before_appends(std::uint64_t /*bytes*/) {}
  // Return true if it only watches: it sends no messages, and takes no commands. A node refuses to
  // start if it has any other decoration twice.
  [[nodiscard]] virtual bool may_repeat() const { return false; }
  // Not for applications. Whether a node does without it if it has another of the same name.
  [[nodiscard]] virtual bool gives_way() const { return false; }
};

SYNOD_PRINTS_NAMES(AppendVerdict);
SYNOD_PRINTS_NAMES(ReadVerdict);
SYNOD_PRINTS_NAMES(EntryStage);

}  // namespace synod
