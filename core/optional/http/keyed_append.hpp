// An append with an Idempotency-Key.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include <absl/functional/any_invocable.h>

#include <synod/http/detail/http_codec.hpp>

#include "http/key_shelves.hpp"
#include "http/problem.hpp"

namespace synod {
class HostedNode;
}

namespace synod::http_detail {

// Runs on the node's strand, and keeps itself alive until it has called `done`.
//
// Invariant: it appends the entry to a shelf only after the log has closed the key's number on each
// older shelf of the bucket. A node that knows a shelf knows all older ones. So a key takes effect
// on at most one of the shelves that exist, however far a node lags, and whatever its clock says.
class KeyedAppend : public std::enable_shared_from_this<KeyedAppend> {
 public:
  // Gets the bytes of the outcome, the node's error, or a verdict on the key.
  using Done = absl::AnyInvocable<void(std::variant<absl::StatusOr<Payload>, Problem>)>;
  struct Order {
    KeyNumbers numbers;
    // A second mark, from the request's body. Another release of the program, or a hash table in
    // another process, may give the same body other bytes.
    std::uint64_t mark_of_body;
    Payload entry;
    CallerPtr caller;
    std::chrono::seconds key_lifetime;
    Duration within;
  };

  KeyedAppend(KeptService kept, std::shared_ptr<ShelfLoads> loads, Order order, Done done);

  void start();

 private:
  // The shelves of the key's bucket, as far as this node has applied the log.
  struct Bucket {
    std::vector<SessionId> shelves;                // The oldest first.
    std::optional<std::uint64_t> free_nonce;       // For a further one.
    std::optional<std::chrono::seconds> lifetime;  // Of the newest, if it has a label.
  };

  // Returns a handler that goes on with the next step, unless it gets an error.
  [[nodiscard]] auto then_step();
  // Looks at the table, and does what is left to do next.
  void step();
  [[nodiscard]] Bucket look_up() const;
  [[nodiscard]] EntryFate fate_on(const SessionId& shelf, std::uint64_t number) const;
  [[nodiscard]] bool has_mark_on(const SessionId& shelf) const;
  // Returns whether it has found no room on the newest shelf, and has acted on that.
  [[nodiscard]] bool makes_room(const Bucket& bucket);
  void repeat(const SessionId& shelf);
  void append(const SessionId& shelf);
  void on_appended(const SessionId& shelf, absl::StatusOr<Payload> outcome);
  [[nodiscard]] Duration time_left() const;

  KeptService kept_;
  HostedNode& node_;  // `kept_` owns it.
  std::shared_ptr<ShelfLoads> loads_;
  Order order_;
  Done done_;
  std::chrono::steady_clock::time_point deadline_;
  SessionId chosen_;         // The shelf whose load includes this key.
  absl::Status last_error_;  // Of an append whose number was closed.
};

}  // namespace synod::http_detail
