// A node's notices about the queries of one connection (ADR 86).
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>

#include <synod/detail/client_service.hpp>

#include "client/client_link.hpp"

namespace synod::client_detail {

// Tells a client which of its queries may have stopped this node. One notice *announces* a query
// and those that wait behind it. The port's next turn *withdraws* those that are not in answer().
//
// Invariant: a query is announced while answer() runs for it.
// The port calls it on its strand, and the observers call it on any thread.
class QueryAnnouncer final : public std::enable_shared_from_this<QueryAnnouncer> {
 public:
  QueryAnnouncer(const std::shared_ptr<ClientLink>& link, Strand strand);

  // Only queries of the same `part` of a router share a notice.
  [[nodiscard]] QueryObserverPtr observe(std::uint64_t number, std::uint64_t part);
  // The port is about to send the answer to this request, which need not be a query.
  void on_answer(std::uint64_t number, const absl::Status& result);

 private:
  class Observer;
  enum class Stage : std::uint8_t { kUnannounced, kAnnounced, kInAnswer };
  struct Query {
    std::uint64_t part = 0;
    Stage stage = Stage::kUnannounced;
  };

  [[nodiscard]] bool enter(std::uint64_t number);
  void leave(std::uint64_t number);
  // These two require the lock.
  void withdraw_soon();
  void withdraw();

  const std::weak_ptr<ClientLink> link_;
  const std::shared_ptr<LinkOutput> output_;
  const Strand strand_;
  std::mutex mutex_;
  std::map<std::uint64_t, Query> queries_;  // These have no answer yet.
  bool will_withdraw_ = false;
  bool has_client_ = true;
};

}  // namespace synod::client_detail
