// Tells the state about this node's subscribers, and about the waiters that have left. While there
// is anything to keep, it reports each second; at the leader, it gives up the processes that do
// not.
#pragma once

#include "store/server/subscriptions.hpp"
#include "store/server/waiters.hpp"

namespace store {

class Reporter {
 public:
  static constexpr int kTicksPerReport = 10;
  static constexpr int kSilentTicksMax = 30;

  Reporter(Backend& backend, ProcessId process, Clients& clients,
           const Subscriptions& subscriptions, Waiters& waiters)
      : backend_(backend),
        process_(process),
        clients_(clients),
        subscriptions_(subscriptions),
        waiters_(waiters) {}

  void note_count(Topic topic, const std::string& name);
  // The waiter's client has not got a reply, and never will.
  void note_left(std::uint64_t ticket);
  // Grows with each note.
  [[nodiscard]] std::uint64_t notes() const { return notes_; }
  // Holds back the client's output until the state has all notes so far.
  void hold(Client& client);
  [[nodiscard]] bool is_idle() const { return !is_due_ && !is_sending_; }
  // Call this ten times a second.
  void on_tick(bool leads);

 private:
  struct Silence {
    std::uint64_t pulse = 0;
    int ticks = 0;
  };

  void on_note();
  void send_soon();
  void send(const Presence& presence);
  void on_sent(const absl::StatusOr<Answer>& answer, std::uint64_t edition,
               const std::vector<std::uint64_t>& left);
  [[nodiscard]] std::vector<std::uint64_t> unused_tickets(const Presence& presence) const;
  void release(std::uint64_t edition, bool has_failed);
  void forget_silent(const Presence& presence);

  Backend& backend_;
  ProcessId process_;
  Clients& clients_;
  const Subscriptions& subscriptions_;
  Waiters& waiters_;

  std::set<std::pair<Topic, std::string>> changed_;
  std::vector<std::uint64_t> left_;
  std::uint64_t notes_ = 0;
  std::uint64_t last_report_ = 0;
  std::uint64_t edition_ = 1;     // Grows with each report that leaves no note behind.
  std::set<std::uint64_t> held_;  // The ids of the clients that await one.
  int ticks_ = 0;                 // Since the last report.
  bool is_due_ = false;
  bool is_looking_ = false;
  bool is_sending_ = false;
  std::map<ProcessId, Silence> silences_;
};

}  // namespace store
