// How the lead passes to a named node without an election time-out (ADR 34).
#pragma once

#include <optional>
#include <string>

#include "protocol/shared/electorates.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Any member may ask for a transfer. The leader resigns only after the successor has echoed a beat
// that left after the request. The successor then runs an ordinary phase 1, so safety does not
// depend on any of this.
class Succession {
 public:
  Succession(Shared& shared, const Electorates& electorates, const Peers& peers)
      : shared_(shared), electorates_(electorates), peers_(peers) {}

  // --- The node that wants a transfer. Each begin() leads to a TransferEnded; concurrent calls for
  // one successor share that event.
  void begin(NodeId successor);
  // Call it in every turn. Ends the transfer, or returns a request that the leader must get now.
  [[nodiscard]] std::optional<TransferRequest> pursue(const Leader& leader);
  void end(std::string failure);
  [[nodiscard]] Timestamp deadline() const;

  // --- Each node that sends a request. Returns `request`, quoting the last beat of `receiver`.
  [[nodiscard]] TransferRequest dated_for(NodeId receiver, TransferRequest request) const;
  // Whether the beat that the request quotes is older than the time limit of a transfer.
  [[nodiscard]] bool is_late(const TransferRequest& request) const;

  // --- The leader.
  // Requires: the request names this node's mandate. The caller then sends a beat.
  void on(const TransferRequest& request);
  // The node to which the leader at `coord` must hand over now; 0: none.
  [[nodiscard]] NodeId due_successor(const CoordNum& coord) const;
  // For a leader that stops: the member that could lead and is furthest; 0: none.
  [[nodiscard]] NodeId best_successor() const;
  [[nodiscard]] bool could_lead(NodeId node) const {
    return obstacle(node, Timestamp()) == nullptr;
  }

  // --- The successor. It campaigns as soon as it can, unless that takes long.
  void designate() { designated_until_ = shared_.now.after(shared_.options.campaign_timeout / 2); }
  [[nodiscard]] bool is_designated() const { return shared_.now < designated_until_; }
  void campaigns() { designated_until_ = Timestamp(); }

  // Whether this node has no part in any transfer.
  [[nodiscard]] bool is_idle() const {
    return !wish_.has_value() && !(request_.has_value() && is_current(*request_)) &&
           !is_designated();
  }

 private:
  struct Wish {
    NodeId successor;
    Timestamp give_up_at;
    Timestamp ask_at;
    CoordNum asked = {};  // The leader's number. No later leader is asked.
  };
  struct Request {
    TransferRequest message;
    Timestamp first_at;
    Timestamp last_at;
  };
  // Why `node` could not lead, by its echoes of beats that left since then; null if it could.
  [[nodiscard]] const char* obstacle(NodeId node, Timestamp since) const;
  [[nodiscard]] std::string why_too_late(const Leader& leader) const;
  [[nodiscard]] Duration time_limit() const;
  [[nodiscard]] bool is_current(const Request& request) const;

  Shared& shared_;
  const Electorates& electorates_;
  const Peers& peers_;
  std::optional<Wish> wish_;
  std::optional<Request> request_;
  Timestamp designated_until_;

  SYNOD_RECORDED(wish_, request_, designated_until_);
};

}  // namespace synod::protocol
