#include <synod/simulation/detail/disk_rehearsal.hpp>

#include <utility>
#include <vector>

#include <synod/hash.hpp>

#include "simulation/database/directory_files.hpp"

namespace synod::simulation {
namespace {

class DiskRehearsal final : public StateObserver {
 public:
  DiskRehearsal(DiskCheck check, std::uint64_t seed) : check_(std::move(check)), prng_(mix(seed)) {}

  // --- Observer ---
  std::unique_ptr<StateMachine> make_state(NodeId /*node*/) override { return nullptr; }
  std::unique_ptr<StateOnDisk> make_state_on_disk() override {
    return std::make_unique<State>(*this);
  }
  Entry make_entry(std::uint64_t /*number*/) override { return check_.entry(prng_, checker()); }
  [[nodiscard]] std::string describe(const Entry& entry) const override {
    return check_.describe_entry(entry);
  }
  void on_database_read(const ClientCall& call, const DiskReading& reading) override {
    if (!check_.read || is_broken()) return;
    ++reads_compared_;
    const std::string text = read(reading);
    const std::string& known = reads_.at(reading.round.value());
    if (text == known) return;
    checker().violation("I11", "client " + std::to_string(call.client) + " read " + text +
                                   " at node " + to_string(call.node) + " after r" +
                                   to_string(reading.round) +
                                   ", where a copy that never crashed reads " + known);
  }
  [[nodiscard]] HistoryCounts counts() const override { return {1, reads_compared_}; }

  // --- StateObserver ---
  [[nodiscard]] StateCounts compared() const override { return counts_; }
  [[nodiscard]] std::optional<std::string> replay_log() override { return std::nullopt; }

 private:
  class State final : public StateOnDisk {
   public:
    explicit State(DiskRehearsal& owner) : owner_(owner) {}

    std::unique_ptr<DiskStateType> make_type() override { return owner_.check_.type(); }
    std::unique_ptr<DatabaseFiles> make_files() override {
      return make_directory_files(owner_.check_.database);
    }
    void on_round(const DiskReading& reading, const std::string& name) override {
      owner_.follow_rules(reading, name);
    }
    TopicListener* topic_listener() override { return owner_.check_.listener.get(); }
    void on_commit_compared(bool is_restored) override {
      ++owner_.counts_.states;
      if (is_restored) ++owner_.counts_.snapshots;
    }
    void on_outcome_compared() override { ++owner_.counts_.outcomes; }
    [[nodiscard]] std::string describe_outcome(const Payload& outcome) const override {
      return owner_.check_.describe_outcome(outcome);
    }

   private:
    DiskRehearsal& owner_;
  };

  void follow_rules(const DiskReading& reading, const std::string& name) {
    if (check_.read) reads_.push_back(read(reading));
    if (const Complaint missed = check_.missed_query(reading))
      checker().violation("S6", "after " + name + " " + *missed);
    if (!check_.invariant) return;
    Complaint complaint;
    const std::string failure =
        adapter::caught("the invariant", [&] { complaint = check_.invariant(reading); });
    if (!failure.empty()) complaint = failure;
    if (complaint) checker().violation("S5", "the invariant after " + name + ": " + *complaint);
  }

  [[nodiscard]] std::string read(const DiskReading& reading) {
    std::string text;
    const std::string failure = adapter::caught(".read", [&] { text = check_.read(reading); });
    if (!failure.empty()) checker().violation("S5", failure);
    return text;
  }

  DiskCheck check_;
  Prng prng_;
  std::vector<std::string> reads_;  // Of the copy that never crashes, by round.
  std::uint64_t reads_compared_ = 0;
  StateCounts counts_;
};

}  // namespace

std::unique_ptr<StateObserver> make_disk_rehearsal(DiskCheck check, std::uint64_t seed) {
  return std::make_unique<DiskRehearsal>(std::move(check), seed);
}

}  // namespace synod::simulation
