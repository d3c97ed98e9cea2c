// File: delegation_implementation.hpp
//
// The inside of Delegation. delegation.cpp holds what both sides share, delegation_origin.cpp the
// side that was asked to append, delegation_server.cpp the side that does it for others.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include <synod/decorations/delegation.hpp>

#include "delegation_note.hpp"

namespace synod {

class Delegation::Implementation {
 public:
  Implementation(Options options, TrackLeadership& leadership);

  void start(DecorationContext& context);
  void on_event(const Event& event);
  void on_message(NodeId from, std::span<const std::byte> bytes);
  [[nodiscard]] Timestamp deadline() const;
  void on_deadline();
  AppendVerdict on_append(const AppendRequest& request);
  void shut_down();

  [[nodiscard]] std::size_t waiting() const {
    return forwarded_.size() + held_.size() + backlog_.size();
  }
  Stats stats;

 private:
  // An append that another node was asked for, until it is applied here, fails, or is overdue.
  struct Forwarded {
    Entry entry;
    RoundRange rounds;
    Timestamp deadline;
    NodeId asked;            // The node that it was last sent to.
    bool lead = false;       // That node was asked to lead.
    bool by_detour = false;  // It was asked because the leader did not answer.
    std::uint32_t redirections = 0;
    Timestamp asked_since;  // Or last heard of.
    Timestamp due;          // When it is sent again.
  };
  using ForwardedById = std::map<EntryId, Forwarded>;
  struct Deferred {
    EntryId id;
    std::size_t bytes = 0;
  };
  // What goes to one node in one message.
  struct Parcel {
    NodeId to;
    delegation::Note note;
    std::size_t bytes = 0;
  };

  // --- Both sides (delegation.cpp) ---
  [[nodiscard]] std::optional<NodeId> leader() const;
  [[nodiscard]] bool may_lead() const;
  [[nodiscard]] bool is_outsider() const;
  [[nodiscard]] bool leads() const;
  void suspect(NodeId node);
  void put(NodeId to, const delegation::Forward& heading, delegation::ForwardedEntry entry);
  void put(NodeId to, delegation::Answer answer);
  [[nodiscard]] bool has_room(const Parcel& parcel, std::size_t bytes) const;
  void flush();

  // --- The origin (delegation_origin.cpp) ---
  void forward(Forwarded& forwarded, NodeId to, bool lead);
  AppendVerdict hold(const EntryId& id);
  void take_turn();
  [[nodiscard]] bool window_is_full() const { return forwarded_bytes_ > options_.window_bytes_max; }
  void resume_backlog();
  void forget(ForwardedById::iterator forwarded);
  void decide_anew(ForwardedById::iterator forwarded);
  void look_after_all();
  void look_after(ForwardedById::iterator forwarded);
  void ask_again(ForwardedById::iterator forwarded);
  void take_detour(Forwarded& forwarded, NodeId over);
  void learn_from(NodeId node);
  void on_answer(NodeId from, const delegation::Answer& answer);
  void on_not_leader(ForwardedById::iterator forwarded, NodeId from, NodeId leader);
  void on(const AppendFailed& failed);
  [[nodiscard]] std::optional<NodeId> next_member(bool voting, NodeId except);
  void wake(Timestamp at) { due_ = at < due_ ? at : due_; }

  // --- The server (delegation_server.cpp) ---
  void on_forward(NodeId from, delegation::Forward forward);
  void serve(NodeId origin, delegation::ForwardedEntry forwarded, Importance importance);
  void on_served(NodeId origin, const EntryId& id, const absl::StatusOr<AppendReceipt>& result);

  Options options_;
  TrackLeadership* leadership_;
  DecorationContext* context_ = nullptr;  // Lives as long as the node.
  NodeId self_;
  bool leading_ = false;
  bool active_ = false;
  bool stopped_ = false;
  bool leadership_changed_ = false;

  NodeId suspect_;  // Did not answer, or says that it does not lead.
  Timestamp suspected_at_;

  ForwardedById forwarded_;
  std::size_t forwarded_bytes_ = 0;
  std::deque<Deferred> backlog_;  // They wait for room in the window.
  std::vector<EntryId> held_;  // No leader is known: they wait for this node's turn.
  Timestamp turn_at_ = Timestamp::max();
  Timestamp leading_until_;  // This node took its turn: what comes meanwhile stays here.
  NodeId knows_better_;  // It abstained, so it may follow a leader that this node does not hear.
  Timestamp due_ = Timestamp::max();
  std::size_t rotation_ = 0;
  Timestamp learned_at_;

  std::set<EntryId> served_;  // Being appended here for others.
  std::vector<Parcel> parcels_;
};

}  // namespace synod
