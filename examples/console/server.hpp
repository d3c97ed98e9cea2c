// One running server: proposer, acceptor and learner. A synod::Replica does all the Paxos; this
// class connects it to a disk and a communicator. Destroying it is a crash: only the disk remains.
//
// A replica wants to elect a leader and keep it. Here it campaigns only for an attempt, and steps
// down after one round, so each attempt is one run of single-decree Paxos.
//
// A server sends no heartbeats. A later attempt uses a later round, and proposes the value that the
// server has learned. A slow disk cannot cause a time-out: cluster.hpp says when the clock runs.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include <synod/communicator.hpp>
#include <synod/prng.hpp>
#include <synod/replica.hpp>

#include "decree.hpp"
#include "disk.hpp"
#include "links.hpp"
#include "settings.hpp"
#include "trace.hpp"

namespace console {

// What all servers share. It outlives them.
struct Stage {
  const Settings& settings;
  const std::uint64_t& instance;
  Trace& trace;
  Links links{trace};
  synod::Prng prng{settings.seed};
  synod::Timestamp now{1};  // See cluster.hpp.
};

class Server final : private synod::Receiver, private synod::Voter {
 public:
  // Throws CannotRun unless the disk holds the server's memory.
  Server(Stage& stage, Disk& disk, std::unique_ptr<synod::Communicator> communicator);
  ~Server() override;

  // Runs both phases for the next round of the log, under a new sequence number.
  void attempt(const Value& value);
  void step_down();
  // Asks all others what they have learned.
  void ask_around();
  void tick();
  void reach(const std::vector<synod::Member>& members) { communicator_->reach(members); }

  [[nodiscard]] synod::NodeId id() const { return disk_.owner(); }
  [[nodiscard]] synod::ReplicaView view() const { return replica_->view(); }
  [[nodiscard]] bool is_attempting() const { return is_attempting_; }
  // Whether the last attempt's own entry was chosen.
  [[nodiscard]] bool has_succeeded() const { return has_succeeded_; }
  [[nodiscard]] Value learned() const { return state_.value_of(stage_.instance); }
  // What it accepted last in the present instance, or null.
  [[nodiscard]] const synod::PlacedEntry* accepted() const;

 private:
  void receive(std::span<synod::Received> received) override;
  void warn(std::string text) override;
  synod::CandidateVote vote_on_candidate(const synod::Candidacy& candidacy) override;
  void observe_commit(const synod::Proposal& committed) override;

  void handle(const synod::Received& received);
  void ask(synod::NodeId peer);
  void step(synod::protocol::Input input);
  bool carry_out(synod::protocol::Output& output);
  void end_attempt();
  void send(std::vector<synod::Outgoing> messages);
  void on(const synod::Event& event);
  void on(const synod::VoteReceived& vote);
  void on_durable(const synod::Record& record);
  void on_proposed(const synod::PlacedEntry& placed);
  void remember(const synod::Record& record);
  [[nodiscard]] synod::VoteSections news() const;

  Stage& stage_;
  Disk& disk_;
  std::unique_ptr<synod::Communicator> communicator_;
  WriteOnce state_;
  std::optional<synod::protocol::Replica> replica_;
  std::map<synod::RoundNum, synod::PlacedEntry> accepted_;

  synod::Entry own_entry_;  // Of the last attempt.
  synod::CoordNum own_number_;
  synod::CoordNum proposed_at_;
  std::set<synod::NodeId> acceptors_;  // They have accepted what it proposed at `proposed_at_`.
  bool is_attempting_ = false;
  bool has_succeeded_ = false;
  bool must_step_down_ = false;
};

}  // namespace console
