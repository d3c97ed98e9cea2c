#include "server.hpp"

#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>
#include <variant>

#include "errors.hpp"

namespace console {
namespace {

synod::ReplicaOptions options_for(const Disk& disk, const std::vector<synod::Record>& records,
                                  Stage& stage) {
  const auto* identity = records.empty() ? nullptr : get_if<synod::IdentityRecord>(&records[0]);
  if (identity == nullptr) {
    throw CannotRun(disk.directory() + " is empty, so its server has forgotten its promises. " +
                    "Put its files back, or use another --data-dir");
  }
  synod::ReplicaOptions options;
  options.cluster = cluster_name();
  options.id = disk.owner();
  options.incarnation = identity->incarnation;
  options.seed = stage.prng.next();
  options.limits.retained_entries_max = std::numeric_limits<std::uint32_t>::max();
  options.limits.retained_bytes_max = std::numeric_limits<std::uint32_t>::max();
  options.retransmit_after = std::chrono::milliseconds(50) + 3 * stage.settings.longest_delay();
  // The Proposer decides when to try and when to give up.
  options.back_off = synod::Duration(1);
  options.campaign_timeout = options.quorum_timeout = options.idle_interval =
      std::chrono::hours(24 * 365);
  return options;
}

// The other messages only serve to find a leader. Any message may be lost, so these need not leave.
bool is_paxos(const synod::Message& message) {
  return is_request(message) || holds_alternative<synod::protocol::Promise>(message) ||
         holds_alternative<synod::protocol::Acceptance>(message) ||
         holds_alternative<synod::protocol::Conflict>(message) ||
         holds_alternative<synod::protocol::Entries>(message);
}

bool tells_of_rounds_above(synod::RoundNum applied, const synod::Message& message) {
  const auto* const commit = get_if<synod::protocol::Commit>(&message);
  return commit != nullptr && !commit->by_id.empty() && commit->by_id.back().first > applied;
}

}  // namespace

Server::Server(Stage& stage, Disk& disk, std::unique_ptr<synod::Communicator> communicator)
    : stage_(stage), disk_(disk), communicator_(std::move(communicator)) {
  synod::protocol::Recovered recovered{.records = disk_.load(), .snapshot = {}};
  for (const synod::Record& record : recovered.records) remember(record);
  const synod::ReplicaOptions options = options_for(disk_, recovered.records, stage_);
  replica_.emplace(options, state_, static_cast<Voter&>(*this), std::move(recovered), stage_.now);
  // All consoles have the same cluster name and server ids. Under that name, the servers of two
  // consoles in one multicast group would take each other for doubles, and one would keep silent.
  const bool shares_group = stage_.settings.switches.transport == "multicast";
  const synod::ClusterId name = shares_group ? view().cluster_id : options.cluster;
  communicator_->start({name, id(), view().incarnation}, *this);
  communicator_->belong(view().cluster_id);
  stage_.links.plug_in(id());
}

Server::~Server() {
  stage_.links.unplug(id());
  communicator_->stop();
}

// --- Proposing -----------------------------------------------------------------------------------

void Server::attempt(const Value& value) {
  // The last leader has stepped down, but no heartbeat says so.
  if (const synod::Leader leader = replica_->leader(); leader.is_known()) {
    step(synod::protocol::PeerGone{leader.id()});
  }
  own_entry_ = Decree{stage_.instance, value}.as_entry(stage_.prng.entry_id());
  is_attempting_ = true;
  has_succeeded_ = false;
  synod::protocol::Append append;
  append.entry = own_entry_;
  step(std::move(append));
}

void Server::step_down() {
  must_step_down_ = true;
  step(synod::protocol::Tick{});
}

void Server::end_attempt() {
  if (!std::exchange(is_attempting_, false)) return;
  own_number_ = {};
  replica_->step(stage_.now, synod::protocol::StepDown{});
}

synod::CandidateVote Server::vote_on_candidate(const synod::Candidacy& candidacy) {
  if (candidacy.coord.proposer != id()) return {};
  if (is_attempting_) own_number_ = candidacy.coord;
  return {.yea = is_attempting_};
}

void Server::observe_commit(const synod::Proposal& committed) {
  has_succeeded_ = has_succeeded_ || committed.entry.id == own_entry_.id;
  must_step_down_ = true;
}

// --- Driving the replica -------------------------------------------------------------------------

void Server::tick() {
  if (replica_->deadline() <= stage_.now) step(synod::protocol::Tick{});
}

void Server::ask_around() {
  const std::shared_ptr<const synod::Cluster> cluster = view().cluster;
  for (const synod::Member& member : cluster->members) {
    if (member.id != id()) ask(member.id);
  }
}

void Server::ask(synod::NodeId peer) {
  step(synod::FetchRange{peer, view().applied.next(), synod::RoundNum::max()});
}

void Server::receive(std::span<synod::Received> received) {
  for (const synod::Received& each : received) {
    if (each.cluster == view().cluster_id) handle(each);
  }
}

void Server::handle(const synod::Received& received) {
  const auto& [from, incarnation, message, cluster, reached] = received;
  stage_.links.arrive(from, id(), message);
  stage_.trace.handles(id(), message, from);
  if (const auto* const refusal = get_if<synod::protocol::Conflict>(&message)) {
    must_step_down_ = refusal->coord == own_number_;
  }
  step(synod::protocol::Deliver{from, incarnation, message, cluster, reached});
  if (tells_of_rounds_above(view().applied, message)) ask(from);
}

// These warnings advise the operator of a node, so they would puzzle the user of the console.
void Server::warn(std::string text) {
  if (stage_.settings.switches.verbosity > 0) examples::log_line(name_of(id()) + ": " + text);
}

void Server::step(synod::protocol::Input input) {
  const bool had_learned = learned().has_value();
  replica_->step(stage_.now, std::move(input));
  synod::protocol::Output output;
  do {
    // Before take_output(), in which a leader would begin its next round.
    if (std::exchange(must_step_down_, false)) end_attempt();
    output.clear();
    replica_->take_output(output);
  } while (carry_out(output) || must_step_down_);
  if (had_learned || !learned()) return;
  stage_.trace.says(Happening::kApplied, id(),
                    "Server" + name_of(id()) + " learned " + printable(*learned()));
}

// The one rule: a vote is durable before any server counts it. Returns whether it wrote records.
bool Server::carry_out(synod::protocol::Output& output) {
  for (const synod::Event& event : output.events) on(event);
  std::vector<synod::Record> records = std::move(output.lazy_records);
  records.append_range(output.records);
  if (!records.empty()) disk_.write(records);
  for (const synod::Record& record : records) on_durable(record);
  send(std::move(output.messages));
  send(std::move(output.after_records));
  if (!records.empty()) replica_->step(stage_.now, synod::protocol::Written{output.sequence});
  return !records.empty();
}

void Server::send(std::vector<synod::Outgoing> messages) {
  std::erase_if(messages, [](const synod::Outgoing& each) { return !is_paxos(each.message); });
  for (synod::Outgoing& each : messages) {
    if (auto* const promise = get_if<synod::protocol::Promise>(&each.message))
      promise->vote = news();
    stage_.links.depart(id(), each);
  }
  std::erase_if(messages, [](const synod::Outgoing& each) { return each.to.empty(); });
  if (!messages.empty()) communicator_->send(messages);
}

synod::VoteSections Server::news() const {
  if (!learned()) return {};
  return {{kLearnedSection, synod::Payload::copy_of(*learned())}};
}

}  // namespace console
