// Serves the waiters of all nodes, while one entry is applied. When a command has changed a key,
// the usher runs the commands of those who wait for it, in order. It keeps their replies until
// their nodes claim them, and puts back the elements that reach no client.
#pragma once

#include <set>

#include "store/commands/command.hpp"

namespace store {

class Usher final : private KeyObserver {
 public:
  Usher(Databases& keys, Time now, Presence& presence, Listener& listener)
      : database_(keys, now, *this), presence_(presence), listener_(listener) {}

  // The usher sees the changes that are made through this.
  [[nodiscard]] Database& database() { return database_; }
  [[nodiscard]] Listener& listener() { return listener_; }

  // Whether more replies and elements may be set aside.
  [[nodiscard]] bool has_room() const { return presence_.waiters.held() <= 4 * kValueBytesMax; }
  void enqueue(Ticket ticket, Waiter waiter);
  // For a blocking command that did not have to wait. Its client may have left too.
  void keep_claimed(Ticket ticket, Taken taken);
  // Call this after each command or transaction.
  void serve();
  [[nodiscard]] Answer claim(Ticket ticket);
  // Removes what the state keeps for the tickets. If a waiter in `ended` was claimed, its elements
  // stay popped, because its client may have them.
  void end(const std::vector<Ticket>& left, const std::vector<Ticket>& ended);

 private:
  using Key = std::pair<std::size_t, std::string>;  // With its database.

  void on_changed(std::size_t database, Text key) override;
  void on_cleared(std::size_t database) override;
  void on_swapped(std::size_t first, std::size_t second) override;
  void once_kept(absl::AnyInvocable<void()> action);
  void touch(std::size_t database, Text key);
  void untouch();  // Takes back the last one.
  void touch_all(std::size_t database);
  void serve_queue(const std::string& key);
  void run(Ticket ticket, const std::string& key);
  void put_back(const Waiter& waiter);
  [[nodiscard]] bool take_from_target(const Taken& taken);

  Database database_;
  Presence& presence_;
  Listener& listener_;
  std::vector<Key> touched_;  // In the order of their changes.
  std::set<Key> unserved_;    // The same keys, until they are served.
};

}  // namespace store
