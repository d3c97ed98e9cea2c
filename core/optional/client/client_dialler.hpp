// A client's connection to one of a list of addresses: dialling, TLS, login and back-off.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <synod/client_options.hpp>
#include <synod/destinations.hpp>

#include "client/client_link.hpp"
#include "requests/client_messages.hpp"

namespace synod::client_detail {

class Revisit;

// Everything happens on the strand. It has no timer: the owner calls look() regularly.
//
// When it leaves a node that is inside answer(), it keeps that connection *aside*, because no other
// node gets the query. From there it passes on only what concerns such queries, and no error.
// If a connection ends with such queries, a Revisit repeats them at the same node.
class ClientDialler final : private ClientLink::Owner {
 public:
  class Owner {
   public:
    virtual ~Owner() = default;
    // Keeps the dialler alive while it dials.
    [[nodiscard]] virtual std::shared_ptr<void> kept_alive() = 0;
    // The handshake has begun, or the link has come or gone. Never from inside a call.
    virtual void on_progress() = 0;
    // Some bytes came, perhaps a part of an answer.
    virtual void on_heard() = 0;
    virtual void on_answer(Answer answer) = 0;
    // The answer to ask_for_members(). It must not call the dialler.
    virtual void on_members(const Answer& /*answer*/) {}
    // It may come from inside a call, so it must not call the dialler.
    virtual void on_query(std::uint64_t number, QueryNews news, const std::string& node) = 0;
    // Whether the answer to this query is worth keeping a connection aside.
    [[nodiscard]] virtual bool takes_late_answer(std::uint64_t number) = 0;
    // Returns the query if it waits for the return of its node, or else nothing.
    [[nodiscard]] virtual std::optional<Request> repeat_of(std::uint64_t number) = 0;
    // Also from inside a call. `ends_name` is false if the name has another IP address to try.
    virtual void on_left(const std::string& trouble, bool ends_name) = 0;
  };

  // Names a node, and the queries that it has announced.
  struct Visit {
    std::string address;
    Destinations::Endpoint endpoint;  // The address may be a name for several nodes.
    std::set<std::uint64_t> queries;
  };

  // It uses `options` until hang_up().
  ClientDialler(const ClientOptions& options, std::vector<std::string> addresses, Strand strand,
                Owner& owner);
  ~ClientDialler() override { hang_up(); }
  ClientDialler(const ClientDialler&) = delete;
  ClientDialler& operator=(const ClientDialler&) = delete;

  // Dials, unless it is connected, dials already, or backs off.
  void connect();
  // Gives up an attempt that takes too long.
  void look();
  // Hangs up, and goes on to the next address.
  void leave(const std::string& why);
  // The same, but goes on to that endpoint of that address.
  void leave_for(const std::string& address, const Destinations::Endpoint& endpoint,
                 const std::string& why);
  // Takes effect when the dialler next leaves an address. Requires: the list is not empty.
  void set_addresses(std::vector<std::string> addresses) { next_addresses_ = std::move(addresses); }
  // Closes all connections, also those aside.
  void hang_up();
  // Closes the connections aside for which nobody waits any more. Each look() does this too.
  void close_unneeded();
  [[nodiscard]] bool waits_aside_for(std::uint64_t number) const;
  // Requires: link() is not null. In the trace, `remark` follows the address.
  void send(const Request& request, std::string_view remark = {});
  // Requires: link() is not null. The trace shows neither this request nor its answer.
  void ask_for_members(ClusterId cluster, Consistency consistency);

  // Null while it is not connected.
  [[nodiscard]] ClientLink* link() const { return link_.get(); }
  [[nodiscard]] bool is_dialling() const { return dialling_ != nullptr; }
  [[nodiscard]] bool shakes_hands() const { return is_dialling() && dialling_->tls() != nullptr; }
  [[nodiscard]] const std::string& address() const { return addresses_[nodes_.index()]; }
  [[nodiscard]] const Destinations::Endpoint& endpoint() const { return endpoint_; }

 private:
  struct Aside : Visit {
    std::shared_ptr<ClientLink> link;
  };

  void cut_off(Visit visit);
  void close_current();
  // Goes to the first endpoint of the address at that place, in the newest list.
  void turn_to(std::size_t place);
  [[nodiscard]] bool is_needed(const std::set<std::uint64_t>& queries) const;
  // Requires: the link is aside.
  [[nodiscard]] std::vector<Aside>::iterator find_aside(const ClientLink& link);
  [[nodiscard]] bool on_notice(const ClientLink& link, const Answer& answer);
  void connected(std::uint64_t dial, const asio::error_code& error);
  [[nodiscard]] std::string why_closed(const Stream& stream) const;
  bool on_frame(ClientLink& link, std::span<const std::byte> body) override;
  void on_heard(ClientLink& link) override {
    if (&link == link_.get()) owner_.on_heard();
  }
  void on_ended(ClientLink& link) override;

  const ClientOptions& options_;
  std::vector<std::string> addresses_;
  std::vector<std::string> next_addresses_;  // Empty if the list stays.
  Strand strand_;
  Owner& owner_;
  Destinations nodes_{addresses_};
  std::vector<bool> has_answered_ = std::vector<bool>(addresses_.size());
  std::shared_ptr<ClientLink> link_;
  bool has_asked_for_notices_ = false;
  std::set<std::uint64_t> in_answer_;  // The current node has announced these queries.
  std::vector<Aside> aside_;
  std::vector<std::shared_ptr<Revisit>> revisits_;
  Destinations::Endpoint endpoint_;
  std::shared_ptr<Stream> dialling_;  // Until the end of the TLS handshake.
  std::uint64_t dials_ = 0;
  Timestamp dial_by_;
  std::uint32_t nodes_left_ = 0;  // Since the last answer.
  Timestamp connect_at_;
};

}  // namespace synod::client_detail
