#include "unit/node/scripted_replica.hpp"

#include <utility>

namespace synod::testing {
namespace {
Script the_script;

void note(const protocol::Input& input) {
  the_script.inputs.push_back(input);
  if (the_script.on_step) the_script.on_step(input);
}
}  // namespace

protocol::AppliedRun run_of(const Applied& one, std::size_t events_before) {
  const RoundNum round = one.placed.round;
  protocol::AppliedRun run{one.placed, round, round.next(), one.skipped, one.concurrency};
  const protocol::AppliedRun::Detail detail{round, one.outcome, one.digest};
  if (!detail.is_empty()) run.details.push_back(detail);
  run.events_before = events_before;
  return run;
}

Script& script() { return the_script; }
void reset_script() { the_script = Script{}; }

}  // namespace synod::testing

namespace synod::protocol {

void Output::clear() { *this = Output{}; }

class Replica::Implementation {};

Replica::Replica(const ReplicaOptions& options, StateMachine&, Voter&, Recovered recovered,
                 Timestamp) {
  testing::script().options = options;
  testing::script().recovered = std::move(recovered);
}
Replica::~Replica() = default;

void Replica::replay(Timestamp, RecordPart part) {
  std::vector<Record>& records = testing::script().recovered.records;
  records.insert(records.end(), part.records.begin(), part.records.end());
}

void Replica::step(Timestamp now, Input input) {
  testing::script().stepped_at = now;
  auto* const run = std::get_if<Append>(&input);
  if (run == nullptr) return testing::note(input);
  const std::vector<Entry> entries(run->entries().begin(), run->entries().end());
  run->run = {};
  testing::script().run_sizes.push_back(entries.size());
  for (const Entry& entry : entries) {
    run->entry = entry;
    testing::note(input);
  }
}

void Replica::take_output(Output& output, std::vector<AppliedRun>& applied) {
  if (testing::script().on_take_output) testing::script().on_take_output();
  const std::uint64_t sequence = testing::script().output.sequence;
  output = std::move(testing::script().output);
  testing::script().output = Output{};
  testing::script().output.sequence = sequence;
  ++testing::script().outputs_taken;
  applied = std::exchange(testing::script().applied, {});
  for (Event& event : std::exchange(output.events, {})) {
    const auto* const one = std::get_if<Applied>(&event);
    one == nullptr ? output.events.push_back(std::move(event))
                   : applied.push_back(testing::run_of(*one, output.events.size()));
  }
}

bool Replica::take_votes(Output& output) {
  if (!testing::script().votes.has_value()) return false;
  output = *std::exchange(testing::script().votes, std::nullopt);
  return true;
}

bool Replica::may_have_output() const { return testing::script().may_have_output; }
void Replica::take_back(Outgoing&& /*sent*/) {}
void Replica::set_listeners(bool exist, bool want_votes) {
  testing::script().has_listeners = exist;
  testing::script().listeners_want_votes = want_votes;
}
Incarnation Replica::incarnation() const { return testing::script().options.incarnation; }
Timestamp Replica::deadline() const { return testing::script().deadline; }
ReplicaView Replica::view() const { return testing::script().view; }
RoundNum Replica::applied() const { return testing::script().view.applied; }
std::vector<PeerStatus> Replica::peers(Timestamp) const { return {}; }
const std::string& Replica::violation() const { return testing::script().violation; }
EntryFate Replica::fate_of(const EntryId& id) const {
  const auto found = testing::script().fates.find(id);
  return found == testing::script().fates.end() ? EntryFate::kOpen : found->second;
}
std::optional<Payload> Replica::outcome_of(const EntryId&) const { return std::nullopt; }
Recollection Replica::recall(const Entry&) const { return {}; }
std::optional<OriginId> Replica::origin_of(std::uint64_t nonce, std::string_view) const {
  const auto found = testing::script().rows.find(nonce);
  return found == testing::script().rows.end() ? std::nullopt : std::optional(found->second);
}
std::string_view Replica::user_of(const OriginId&) const { return {}; }
bool Replica::is_process(const OriginId&) const { return false; }
Leader Replica::leader() const { return {}; }
std::uint64_t Replica::held_bytes() const { return 0; }
AppendError Replica::why_no_leader() const { return {}; }
std::string Replica::why_stuck() const {
  return testing::script().view.failure != nullptr ? testing::script().view.failure->detail : "";
}
std::optional<PlacedEntry> Replica::committed(RoundNum) const { return std::nullopt; }
bool Replica::may_read_at_once(Timestamp now, Duration /*lease*/) const {
  return now < testing::script().lease_until;
}
bool Replica::knows(NodeId id) const { return id != testing::script().stranger; }
void Replica::check_invariants() const {}

}  // namespace synod::protocol
