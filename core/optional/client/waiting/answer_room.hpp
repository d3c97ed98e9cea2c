// A port's room for the answers that its clients have not read yet (ADR 105).
#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>

#include <absl/functional/any_invocable.h>

#include "client/client_link.hpp"
#include "client/client_router.hpp"

namespace synod::client_detail {

// An answer takes room from when it is computed until the socket has it. A node computes the answer
// to a query, or a page of the feed, only while there is room; otherwise the request waits here.
// While the room is full, the connections that have stalled are closed. If slow readers keep it
// full, small answers still pass. A large one is then dropped, and its connection waits for room.
//
// Use it on the port's strand.
class AnswerRoom final : public std::enable_shared_from_this<AnswerRoom> {
  struct Level {
    std::atomic<std::int64_t> counted = 0;
    std::atomic<bool> stays_full = false;  // The last sweep could not make room.
  };

 public:
  // The answers of one connection. It may fill only a share of the room, and counts with no more,
  // so that a slow reader of a large answer holds up nobody else. Any thread may use it.
  class Account {
   public:
    explicit Account(const AnswerRoom& room) : level_(room.level_), share_(room.share_) {}

    // A part of the connection's answers has changed its size.
    void change(std::size_t before, std::size_t after);
    [[nodiscard]] bool has_room() const;
    [[nodiscard]] bool is_small(std::size_t bytes) const;
    // Whether to compute an answer now, if only in the hope that it is small.
    [[nodiscard]] bool may_try() const;

    std::atomic<bool> is_open = true;
    std::atomic<bool> has_tried_in_vain = false;  // Since it last had room.

   private:
    const std::shared_ptr<Level> level_;
    const std::int64_t share_;
    std::atomic<std::int64_t> bytes_ = 0;
  };
  using AccountPtr = std::shared_ptr<Account>;
  // Gives a request to its node.
  using Pass = absl::AnyInvocable<void(const Request&, ClientRouter::Reply, QueryObserverPtr)>;

  // What the room needs of its port.
  struct Port {
    std::function<bool()> close_stalled;    // Returns false if no connection has stalled.
    std::function<absl::Status()> refusal;  // For a request that has waited in vain.
  };

  AnswerRoom(Strand strand, std::size_t bytes_max, Port port);

  // Passes a request that only reads, and passes it again if its node has found no room. The
  // announcer may be null.
  void read(AccountPtr account, const Request& request, QueryObserverPtr announcer, Pass pass,
            ClientRouter::Reply reply);
  // Call this whenever a connection has got an answer, or has sent some.
  void go_on();
  // After this, it no longer calls its port.
  void close();

 private:
  class Reading;
  using ReadingPtr = std::shared_ptr<Reading>;

  [[nodiscard]] bool is_full() const { return level_->counted / kShares >= share_; }
  void attempt(const ReadingPtr& reading);
  // Gives up to `count` waiting requests to their nodes, those of each connection in turn.
  void call_up(std::size_t count);
  void watch();
  void sweep();

  static constexpr std::int64_t kShares = 4;

  const Strand strand_;
  const std::int64_t share_;
  const Port port_;
  const std::shared_ptr<Level> level_ = std::make_shared<Level>();
  std::map<AccountPtr, std::deque<ReadingPtr>> lines_;  // None is empty.
  AccountPtr last_called_;
  std::size_t to_call_ = 0;
  std::optional<Timer> timer_;  // Only while a sweep is due.
  bool is_closed_ = false;
};

}  // namespace synod::client_detail
