// A state on disk, as the node's thread sees it (ADR 57).
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/detail/disk_machine.hpp>
#include <synod/detail/state_store.hpp>

#include "disk/exports.hpp"
#include "disk/health.hpp"
#include "disk/readers.hpp"
#include "disk/tasks.hpp"
#include "disk/work.hpp"
#include "disk/writer.hpp"

namespace synod::disk {

// Queues tasks for the writer, which has one job at a time. As a StateMachine it repeats the
// writer's answers, and asks the mirror for the rest. The mirror has the fields of the last batch.
class Machine final : public DiskMachine, private StateStore, private StoreLife {
 public:
  Machine(std::unique_ptr<DiskStateType> type, std::unique_ptr<Database> database);
  ~Machine() override { halt(); }
  Machine(const Machine&) = delete;
  Machine& operator=(const Machine&) = delete;

  void set_lanes(std::unique_ptr<DatabaseLanes> lanes) override {
    work_.set_lanes(std::move(lanes));
  }
  void set_limits(const DiskReadLimits& limits) override { readers_.set_limits(limits); }
  [[nodiscard]] bool needs_own_threads() const override { return database_->needs_own_thread(); }
  void read(Duration timeout, absl::AnyInvocable<void(const DiskReading&)> function,
            absl::AnyInvocable<void(absl::Status)> done) override;

  // --- StateMachine ---
  ApplyResult apply(RoundNum round, const Entry& entry) override;
  void skip(RoundNum round, const Entry& entry, SkipReason reason) override;
  [[nodiscard]] std::shared_ptr<const Cluster> cluster() const override {
    return last_.has_value() ? last_->cluster : mirror_.cluster();
  }
  [[nodiscard]] bool may_change_members() const override { return mirror_.may_change_members(); }
  [[nodiscard]] std::uint64_t concurrency() const override {
    return last_.has_value() ? last_->concurrency : mirror_.concurrency();
  }
  [[nodiscard]] std::string_view fault() const override {
    if (!health_.fault().empty()) return health_.fault();
    return fault_.empty() ? mirror_.fault() : fault_;
  }
  [[nodiscard]] std::optional<std::uint64_t> digest() const override {
    return last_.has_value() ? last_->digest : std::nullopt;
  }
  [[nodiscard]] bool has_digest() const override { return mirror_.has_digest(); }
  void sum_outcomes() override {
    if (sums_ == nullptr) sums_ = std::make_unique<OutcomeSums>();
  }
  [[nodiscard]] const OutcomeSums* outcome_sums() const override { return sums_.get(); }
  [[nodiscard]] const Component* component(ComponentTag tag) const override {
    return mirror_.component(tag);
  }
  [[nodiscard]] Duration shortest_timeout() const override { return mirror_.shortest_timeout(); }
  [[nodiscard]] bool reads_time() const override { return mirror_.reads_time(); }
  [[nodiscard]] bool reads_date() const override { return mirror_.reads_date(); }
  void set_topic_listener(TopicListener* listener) override { listener_ = listener; }
  [[nodiscard]] VersionRange versions() const override { return mirror_.versions(); }
  void set_version(StateVersion version) override { mirror_.set_version(version); }
  [[nodiscard]] StateVersion version() const override { return mirror_.version(); }
  void keep_outcomes_of(const OriginId& origin) override { mirror_.keep_outcomes_of(origin); }
  void keep_outcomes_of_stream(const OriginId& origin, bool keeps) override {
    mirror_.keep_outcomes_of_stream(origin, keeps);
  }
  bool save_outcome(Bytes& out) override;
  bool save(Bytes& out) const override { return mirror_.save(out); }
  std::unique_ptr<FrozenState> freeze() override;
  bool load_piece(std::span<const std::byte> bytes) override;
  bool load(std::span<const std::byte> bytes) override;
  [[nodiscard]] std::string_view snapshot_failure() const override;
  void drop() override;
  void set_snapshot_round(RoundNum round) override { applied_ = round; }
  StateStore* state_store() override { return this; }
  void set_watched(WatchedNode* node) override;

 private:
  // --- StateStore ---
  [[nodiscard]] StoreProgress progress() const override;
  void prepare(std::vector<StoreStep> steps) override {
    tasks_.emplace_back(Apply{std::move(steps), format_});
  }
  void commit(RoundNum round, std::vector<HeadRow> rows) override;
  void begin_load(HeadRow head) override;
  void stage(std::uint64_t first, std::vector<Payload> pieces) override;
  void begin_switch(HeadRow head) override;
  void distrust() override;
  std::unique_ptr<FrozenState> sync(RoundNum round) override { return exports_.add_sync(round); }
  void flush(Timestamp now) override;
  StoreLife* life() override { return this; }

  // --- StoreLife ---
  void set_name(ClusterId name) override { writer_->set_name(name); }
  void open(std::function<void()> on_progress) override;
  [[nodiscard]] bool has_damaged_rows() const override { return writer_->has_damaged_rows(); }
  std::vector<HeadRow> take_rows() override;
  bool resume(RoundNum round, Payload fields) override;
  [[nodiscard]] const std::string& failure() const override {
    return open_failure_.empty() ? exports_.failure() : open_failure_;
  }
  std::string take_warning() override;
  std::optional<Entry> take_stamp() override;
  [[nodiscard]] bool scrub(std::uint64_t bytes, const ScrubStepDone& done) override {
    return is_open_ && !is_closing_ && health_.scrub(bytes, done);
  }
  [[nodiscard]] StoreHealth health() const override;
  void close(std::function<void()> done) override;
  void halt() override;

  void try_to_open(int failures);
  void set_committed(std::optional<RoundNum> round);
  [[nodiscard]] const Answers& take_answers(RoundNum round);
  void show_fields();
  void start_job();
  void take_results(Job& job);
  void note_trouble(const Job& job);
  void give_up_if_it_never_fits(Job& job);
  void after_each_job();

  // Declared in dependency order.
  std::unique_ptr<DiskStateType> type_;
  StateMachine& mirror_;
  std::unique_ptr<Database> database_;  // Null once it is closed.
  std::optional<Writer> writer_;
  Work work_;
  Health health_;
  Readers readers_;
  Exports exports_;

  std::deque<Task> tasks_;
  bool is_writing_ = false;
  std::uint64_t drops_ = 0;  // A job from before a drop has no results.
  int failures_ = 0;         // Of jobs in a row, by errors that will pass.
  std::uint64_t staged_ = 0;
  Timestamp now_;
  RoundNum cramped_round_;  // The last round whose entry has lacked space or memory.
  Timestamp cramped_since_;
  WatchedNode* watched_ = nullptr;
  TopicListener* listener_ = nullptr;
  bool has_commit_ = false;  // Reads find a state in the database.

  RoundNum applied_;
  RoundNum prepared_to_;
  std::uint8_t format_ = kOldestFormat;  // The cluster's, in the round `applied_`.
  std::deque<Answers> answers_;          // Of the rounds up to `prepared_to_`.
  std::optional<Answers> last_;  // Of `applied_`, unless the mirror is at that round anyway.
  Payload fields_;               // The mirror's.
  Payload next_fields_;
  std::unique_ptr<OutcomeSums> sums_;
  bool is_initial_ = true;       // The database has never had a state.
  bool waits_for_sync_ = false;  // Of the start, or of distrust().

  std::function<void()> on_progress_;
  std::function<void()> on_closed_;
  bool is_open_ = false;  // This thread may call the database.
  bool is_closing_ = false;
  std::vector<HeadRow> rows_;
  std::string open_failure_;
  std::string fault_;
  std::string warning_;
};

}  // namespace synod::disk
