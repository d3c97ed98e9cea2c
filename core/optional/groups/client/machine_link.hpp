// A client's one connection to a machine, which the requests of all groups share.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "client/client_dialler.hpp"
#include "groups/client/group_messages.hpp"

namespace synod::groups {

class GroupLane;
class MachineLink;
using MachineLinkPtr = std::shared_ptr<MachineLink>;

// Whose request an answer belongs to.
struct LaneTicket {
  std::weak_ptr<GroupLane> lane;
  std::uint64_t visit = 0;
  std::uint64_t number = 0;  // In that lane.
};

// Numbers the requests anew, because each group counts its own. It *greets* the machine by asking
// for the list of machines: at first, from time to time, and when it is silent. So it tells a stuck
// group from a dead machine.
class MachineLink final : public std::enable_shared_from_this<MachineLink>,
                          private client_detail::ClientDialler::Owner {
 public:
  class Client {
   public:
    virtual ~Client() = default;
    virtual void on_answer(const LaneTicket& ticket, client_detail::Answer answer) = 0;
    // The machine has refused the user, and has read no request of this connection.
    virtual void on_denied(const MachineLink& link, const client_detail::Answer& denial) = 0;
    virtual void on_machines(const MachineLinkPtr& link, const GroupRoute& machines) = 0;
    // A link has come, gone or recovered. It may be called inside a call, so it acts only later.
    virtual void on_link_changed() = 0;
  };

  // It uses `options` and `client` until retire().
  MachineLink(const ClientOptions& options, const std::string& address, const Strand& strand,
              Client& client)
      : options_(options), client_(client), dialler_(options, {address}, strand, *this) {}

  // Connects now, or as soon as the back-off allows.
  void dial();
  // Whether a group with `own` requests in flight may send another, by the port's default limits.
  [[nodiscard]] bool has_room(std::size_t own) const;
  // Requires: is_up().
  void send(client_detail::Request request, const GroupTarget& target, LaneTicket ticket);
  void look();
  // A link at rest keeps no executor busy.
  void set_resting(bool is_resting);
  // Hangs up for good.
  void retire();

  [[nodiscard]] const std::string& address() const { return dialler_.address(); }
  [[nodiscard]] bool is_up() const { return dialler_.link() != nullptr; }
  [[nodiscard]] bool is_dialling() const { return dialler_.is_dialling(); }
  // It has failed, and not answered since.
  [[nodiscard]] bool is_suspect() const { return is_suspect_; }
  // Grows whenever unanswered requests may be lost.
  [[nodiscard]] std::uint64_t losses() const { return losses_; }
  [[nodiscard]] const std::string& trouble() const { return trouble_; }
  // A long answer is on its way, perhaps ahead of others.
  [[nodiscard]] bool is_receiving() const { return is_receiving_; }
  [[nodiscard]] Timestamp heard_at() const { return heard_at_; }

 private:
  void greet();
  void on_greeted(const client_detail::Answer& answer);
  void lose(const std::string& trouble);
  [[nodiscard]] std::shared_ptr<void> kept_alive() override { return shared_from_this(); }
  void on_progress() override;
  void on_heard() override;
  void on_answer(client_detail::Answer answer) override;
  void on_query(std::uint64_t number, client_detail::QueryNews news,
                const std::string& node) override;
  [[nodiscard]] bool takes_late_answer(std::uint64_t number) override;
  [[nodiscard]] std::optional<client_detail::Request> repeat_of(std::uint64_t number) override;
  void on_left(const std::string& trouble, bool ends_name) override;

  const ClientOptions& options_;
  Client& client_;
  client_detail::ClientDialler dialler_;
  std::map<std::uint64_t, LaneTicket> tickets_;  // By the number on this link.
  std::map<std::uint64_t, LaneTicket> waits_;    // The same for waits, which take no share of it.
  std::uint64_t count_ = 0;
  std::uint64_t greeting_ = 0;  // Its number, until it is answered.
  Timestamp greeted_at_;
  Timestamp heard_at_;
  std::uint64_t losses_ = 0;
  std::size_t silences_ = 0;  // Connections given up since a group last got an answer.
  std::string trouble_;
  bool is_wanted_ = false;
  bool is_suspect_ = false;
  bool is_denied_ = false;
  bool is_receiving_ = false;
  bool is_resting_ = false;
};

}  // namespace synod::groups
