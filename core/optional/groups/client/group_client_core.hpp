// The inside of a GroupClient.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include <synod/groups/group_client.hpp>

#include "client/client_core.hpp"
#include "groups/client/group_lane.hpp"
#include "host/shared/context_member.hpp"

namespace synod::groups {

// Keeps a lane for each group that was used lately, and ends the sessions of the others. It has a
// timer only while requests are pending or a link dials. Everything happens on the strand. As a
// ClientCore, it asks the catalog, and closes all groups.
class GroupClientCore final : public ClientCore,
                              public std::enable_shared_from_this<GroupClientCore>,
                              public ContextMember,
                              private MachineLink::Client {
 public:
  using Closed = client_detail::ClientRequests::Closed;

  GroupClientCore(const asio::any_io_executor& executor, ClientOptions options,
                  GroupClientOptions more);

  void begin_in(const LaneKey& key, Begin request, client_calls::Done done,
                const CancellationPtr& cancellation);
  void note_refused_append_in(const LaneKey& key);
  void close_group(const LaneKey& key, Closed done);

  [[nodiscard]] const Strand& strand() const override { return strand_; }
  void begin(Begin request, client_calls::Done done, const CancellationPtr& cancellation) override {
    begin_in({GroupId(0), ""}, request, std::move(done), cancellation);
  }
  void note_refused_append() override {}
  void close(Closed done) override;
  void drop() override;

 private:
  [[nodiscard]] absl::Status refusal() const;
  [[nodiscard]] GroupLanePtr lane_of(const LaneKey& key);
  // Sends what the lane has, and files it as active or idle.
  void drive(const GroupLanePtr& lane);
  void close_lane(const GroupLanePtr& lane, Closed done);
  void retire_idle_lanes();
  // Ends each event.
  void act();
  void look_later();
  void look();
  void set_resting(bool is_resting);
  [[nodiscard]] std::vector<GroupLanePtr> active() const {
    return {active_.begin(), active_.end()};
  }

  void on_answer(const LaneTicket& ticket, client_detail::Answer answer) override;
  void on_denied(const MachineLink& link, const client_detail::Answer& denial) override;
  void on_machines(const MachineLinkPtr& link, const GroupRoute& machines) override;
  void on_link_changed() override;

  const ClientOptions options_;
  const ClientOptions lane_options_;
  const GroupClientOptions more_;
  const client_detail::ClientGuard guard_;
  Strand strand_;
  client_detail::Timer timer_{strand_};
  MachineTable machines_{options_, strand_, *this};
  std::map<LaneKey, GroupLanePtr> lanes_;              // Those that are not closed.
  std::set<GroupLanePtr> active_;                      // They have requests, or end their session.
  std::set<std::pair<Timestamp, GroupLanePtr>> idle_;  // The others, unless their order is broken.
  std::size_t pending_ = 0;                            // Requests of the application.
  std::size_t ending_ = 0;                             // Closed lanes that end their session.
  bool will_look_ = false;
  bool will_drive_ = false;
  bool is_resting_ = false;

  bool is_closed_ = false;
  std::size_t left_behind_ = 0;  // Sessions that could not be ended since then.
  absl::Status outcome_;
  std::vector<Closed> closers_;
};

}  // namespace synod::groups
