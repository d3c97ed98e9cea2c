#include "groups/network/carrier.hpp"

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>
#include <variant>

namespace synod::groups {
namespace {

// Group 0 beats four times a second, so about 1,000 groups hear of a return in each second.
constexpr Duration kSpreadPause = std::chrono::milliseconds(200);

const protocol::Note* bundle_note_in(const Received& received) {
  const auto* const note = std::get_if<protocol::Note>(&received.message);
  return note != nullptr && note->name == kBundleNote ? note : nullptr;
}

// Machines that get the same bundle share a note, which the communicator then encodes once. Each
// machine's notes keep their order. Requires: the bundles of a machine follow each other.
std::vector<Outgoing> notes_of(const std::vector<std::pair<NodeId, Payload>>& bundles) {
  std::vector<Outgoing> notes;
  NodeId last_machine;
  auto next = notes.begin();  // Behind the notes that this machine has so far.
  for (const auto& [machine, bundle] : bundles) {
    if (std::exchange(last_machine, machine) != machine) next = notes.begin();
    auto note = std::ranges::find(next, notes.end(), bundle.owner(), [](const Outgoing& each) {
      return std::get<protocol::Note>(each.message).bytes.owner();
    });
    if (note == notes.end())
      note = notes.insert(next, {{}, protocol::Note{std::string(kBundleNote), bundle}});
    note->to.push_back(machine);
    next = note + 1;
  }
  return notes;
}

}  // namespace

Carrier::Carrier(std::unique_ptr<Communicator> inner, Runtime& runtime,
                 std::shared_ptr<Switchboard> board)
    : CommunicatorWrapper(std::move(inner)), runtime_(runtime), board_(std::move(board)) {}

Carrier::~Carrier() { board_->close(); }

void Carrier::start(const LocalIdentity& self, Receiver& receiver) {
  auto work = lifetime_.guard([this] { send_bundles(); });
  board_->open([&runtime = runtime_, work] { runtime.post(work); });
  CommunicatorWrapper::start(self, receiver);
}

void Carrier::belong(ClusterId cluster) {
  CommunicatorWrapper::belong(cluster);
  cluster_ = cluster;
  tell_machines();
}

void Carrier::reach(const std::vector<Member>& members) {
  CommunicatorWrapper::reach(members);
  std::map<NodeId, MachineWatch> before = std::exchange(watches_, {});
  for (const Member& member : members) {
    if (member.id == id()) continue;
    watches_.insert(before.extract(member.id));
    watches_.try_emplace(member.id, board_->options().silence, runtime_.now());
  }
  tell_machines();
}

void Carrier::tell_machines() {
  if (cluster_ == ClusterId() || !is_running()) return;
  std::vector<NodeId> machines;
  machines.reserve(watches_.size());
  for (const auto& [machine, watch] : watches_) machines.push_back(machine);
  board_->reach(machines);
}

void Carrier::report(NodeId machine, std::optional<Presence> presence) {
  if (!presence.has_value()) return;
  board_->report(machine, *presence);
  if (*presence != Presence::kAnew) return spread_reports();
  // The members on a machine that restarts call their groups themselves, as soon as they run.
  spread_at_ = runtime_.now().after(board_->options().silence);
}

void Carrier::spread_reports() {
  spread_at_ = runtime_.now().after(kSpreadPause);
  board_->spread_reports();
}

void Carrier::send(std::span<const Outgoing> turn) {
  CommunicatorWrapper::send(turn);
  const Timestamp now = runtime_.now();
  for (auto& [machine, watch] : watches_) {
    report(machine, watch.look(now));
    if (watch.is_silent(now)) board_->discard(machine);
    board_->nudge(machine);
  }
  if (now >= spread_at_) spread_reports();
}

// The groups have stopped before, and their last messages hand the lead over.
void Carrier::stop() {
  send_bundles();
  board_->close();
  CommunicatorWrapper::stop();
}

void Carrier::send_bundles() {
  if (!is_running()) return;
  const std::vector<Outgoing> turn = notes_of(board_->take_bundles());
  if (!turn.empty()) CommunicatorWrapper::send(turn);
}

void Carrier::receive(std::span<Received> received) {
  const Timestamp now = runtime_.now();
  std::size_t kept = 0;
  for (Received& one : received) {
    const auto watch = watches_.find(one.from);
    const bool is_ours =
        watch != watches_.end() && cluster_ != ClusterId() && one.cluster == cluster_;
    if (is_ours) report(one.from, watch->second.hear(one, now));
    if (const protocol::Note* const note = bundle_note_in(one)) {
      if (is_ours) take_note(one.from, *note);
      continue;
    }
    if (&one != &received[kept]) received[kept] = std::move(one);
    ++kept;
  }
  CommunicatorWrapper::receive(received.first(kept));
}

void Carrier::take_note(NodeId machine, const protocol::Note& note) {
  std::optional<Bundle> bundle = read_bundle(note.bytes);
  bundle.has_value() ? board_->receive(machine, *std::move(bundle)) : board_->count_malformed();
}

void Carrier::gone(NodeId node) {
  board_->discard(node);
  board_->report_gone(node);
  if (watches_.contains(node)) report(node, watches_.at(node).lose());
  CommunicatorWrapper::gone(node);
}

// On a busy link some bundle is always in transit. Group 0 would take it for a note of its own
// decorations, and never repeat one that was lost.
void Carrier::in_transit(const Transit& transit) {
  if (transit.cargo != Cargo::kNote) CommunicatorWrapper::in_transit(transit);
}

}  // namespace synod::groups
