// A client's return to a node that was lost while it answered some queries (ADR 86).
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "client/client_dialler.hpp"

namespace synod::client_detail {

// Dials the lost node, and repeats the suspect queries there, one at a time. It has a connection of
// its own, so other requests do not wait. It passes no error on. Everything happens on the strand.
class Revisit final : public std::enable_shared_from_this<Revisit>, private ClientDialler::Owner {
 public:
  // It uses `options` and `client` until hang_up().
  Revisit(const ClientOptions& options, const Strand& strand, ClientDialler::Owner& client,
          ClientDialler::Visit visit);

  // Dials or sends, if that is due.
  void look();
  // Forgets the queries that no longer wait for this node, and hangs up after the last.
  void drop_unneeded();
  void hang_up() { dialler_.hang_up(); }
  [[nodiscard]] const std::set<std::uint64_t>& queries() const { return visit_.queries; }

 private:
  void send_next();
  [[nodiscard]] std::shared_ptr<void> kept_alive() override { return shared_from_this(); }
  void on_progress() override { send_next(); }
  void on_heard() override {}
  void on_answer(Answer answer) override;
  void on_query(std::uint64_t number, QueryNews news, const std::string& node) override;
  bool takes_late_answer(std::uint64_t /*number*/) override { return false; }
  std::optional<Request> repeat_of(std::uint64_t /*number*/) override { return std::nullopt; }
  void on_left(const std::string& /*trouble*/, bool /*ends_name*/) override { sent_.reset(); }

  ClientDialler::Owner& client_;
  ClientDialler::Visit visit_;
  ClientDialler dialler_;
  std::optional<std::uint64_t> sent_;
  bool was_announced_ = false;  // The node has begun to answer the query that was sent.
};

}  // namespace synod::client_detail
