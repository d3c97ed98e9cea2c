// Answers the fetches of nodes that lag too far for the entries in memory, from the storage (ADR
// 58).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <synod/detail/lifetime.hpp>
#include <synod/detail/state_store.hpp>
#include <synod/runtime.hpp>
#include <synod/storage.hpp>

#include "node/shared/runner_shared.hpp"
#include "node/storage/storage_driver.hpp"
#include "node/storage/storage_work.hpp"

namespace synod {

// What a node with a state of this size keeps in its storage for the others.
[[nodiscard]] PastSize past_size_for(std::uint64_t state_bytes, const Limits& limits);

// The replica decides who gets an answer. If that answer says that the entries are dropped, this
// part holds it back, and fills it. If the storage lacks them too, the answer leaves as it is, and
// the other node asks for a snapshot.
//
// Invariant: the answer to a probe never overtakes the one that it asks about, which would then
// count as lost.
class PastServer {
 public:
  // `store` is null for a state in memory. Answers that it has held back go to `leaving`.
  PastServer(const RunnerShared& shared, StorageDriver& driver, Runtime& runtime, Storage& storage,
             StateStore* store, StorageWork& work, std::vector<Outgoing>& leaving)
      : shared_(shared),
        driver_(driver),
        runtime_(runtime),
        storage_(storage),
        store_(store),
        work_(work),
        leaving_(leaving) {}
  PastServer(const PastServer&) = delete;
  PastServer& operator=(const PastServer&) = delete;

  // Call it in each turn. It needs no turn of its own: a state grows only by work.
  void run_timers() {
    if (shared_.now >= measure_at_) measure();
  }
  // A measurement can wait for the next timer of another part.
  [[nodiscard]] static Timestamp deadline() { return Timestamp::max(); }
  // The replica is about to get this question.
  void hear(NodeId asker, const protocol::Fetch& fetch);
  // Takes the answers that it may be able to fill out of the replica's messages.
  void take_answers(std::vector<Outgoing>& messages) {
    if (!heard_.empty()) sort_out(messages);
  }

 private:
  struct Heard {
    NodeId asker;
    protocol::Fetch fetch;
  };
  struct Answer {
    NodeId asker;
    RoundNum last;
    protocol::Entries message;
    std::uint64_t bytes = 0;
  };
  enum class Progress : std::uint8_t { kWaits, kReady, kDropped };

  void measure();
  void sort_out(std::vector<Outgoing>& messages);
  [[nodiscard]] bool takes(const Outgoing& outgoing);
  [[nodiscard]] bool is_worth_reading(const protocol::Entries& message) const;
  void hold(Answer answer);
  void serve();
  void serve_later();
  [[nodiscard]] Progress fill(Answer& answer);
  // False: the answer is full.
  [[nodiscard]] bool add(std::vector<PlacedEntry> entries, Answer& answer) const;
  void report(NodeId asker, const absl::Status& damage);

  const RunnerShared& shared_;
  StorageDriver& driver_;
  Runtime& runtime_;
  Storage& storage_;
  StateStore* store_;
  StorageWork& work_;
  std::vector<Outgoing>& leaving_;
  Lifetime lifetime_;
  Timestamp measure_at_;
  PastSize size_;
  std::vector<Heard> heard_;  // Since the replica's last output.
  std::vector<Answer> held_;  // The oldest first.
  std::string last_damage_;
};

}  // namespace synod
