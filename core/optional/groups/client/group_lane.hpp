// A client's requests for one group, and the machine that they go to.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "groups/client/machine_table.hpp"
#include "requests/client_requests.hpp"

namespace synod::groups {

// A group, and the kind that the caller expects of it.
using LaneKey = std::pair<GroupId, std::string>;

// The requests retry as those of any client. The lane only chooses their machine: the leader, or
// another member while that fails.
//
// Invariant: the requests get no answer from an earlier *visit*, which ends when the lane leaves a
// machine. A late refusal of the first copy of an entry would hide that a second one is on its way.
// The one exception is the successful answer to a query that stayed behind inside answer().
class GroupLane final : public std::enable_shared_from_this<GroupLane> {
 public:
  // `options` name no nodes.
  GroupLane(GroupId group, const ClientOptions& options, MachineTable& machines,
            std::string kind = {});

  // Leaves a machine that has failed, and sends what is ready.
  void send(Timestamp now);
  void tick(Timestamp now);
  void on(Timestamp now, const LaneTicket& ticket, client_detail::Answer answer);
  void on(Timestamp now, const LaneTicket& ticket, client_detail::QueryNews news,
          const std::string& node);
  void on_denied(Timestamp now, const MachineLink& link, const client_detail::Answer& denial);

  [[nodiscard]] GroupId group() const { return group_; }
  [[nodiscard]] const std::string& kind() const { return kind_; }
  [[nodiscard]] LaneKey key() const { return {group_, kind_}; }
  [[nodiscard]] client_detail::ClientRequests& requests() { return requests_; }
  // The requests that end now do so because the group does not exist.
  [[nodiscard]] bool is_absent() const { return is_absent_; }

  Timestamp idle_since;  // For the owner.

 private:
  void leave_if_failed(Timestamp now);
  void move_on_if_free();
  void choose();
  void leave(const std::string& why);
  // False if the request has nowhere to go.
  [[nodiscard]] bool follow(Timestamp now, std::uint64_t number, const GroupRoute& route);

  const GroupId group_;
  const std::string kind_;
  MachineTable& machines_;
  client_detail::ClientRequests requests_;
  MachineLinkPtr at_;    // Null between two visits.
  MachineLinkPtr last_;  // That of the last visit.
  MachineLinkPtr next_;  // Named by a route. Nothing is sent until the lane has moved there.
  std::uint64_t visit_ = 0;
  std::uint64_t losses_ = 0;     // Those of `at_`, when the lane last sent.
  std::vector<NodeId> members_;  // Empty if they are not known.
  std::size_t failures_ = 0;     // Machines that have failed since the last route or success.
  std::size_t turns_ = 0;        // Routes followed since the last success.
  Timestamp insists_until_;      // Until then, any member shall serve the requests.
  bool is_absent_ = false;
  bool omits_kind_ = false;  // The process at `at_` is of release 0.4, which refuses any kind.
};
using GroupLanePtr = std::shared_ptr<GroupLane>;

}  // namespace synod::groups
