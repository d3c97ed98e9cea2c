// The database of one simulated machine: what a crash leaves of it, and what faults do to it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>

#include <synod/prng.hpp>
#include <synod/simulation/detail/state_on_disk.hpp>

namespace synod::simulation {

inline constexpr std::string_view kPassingError = "simulated passing error";
inline constexpr std::string_view kLastingError = "simulated database error";

// The calls of a Database and of its views that can fail.
enum class DatabaseCall : std::uint8_t {
  kOpen,
  kBegin,
  kQuery,  // Any use by apply(); it shows in trouble().
  kCommit,
  kClear,
  kRestore,
  kEndRestore,
  kSync,
  kView,
  kRow,
  kNextPiece
};
inline constexpr std::size_t kDatabaseCalls = 11;
[[nodiscard]] constexpr std::uint32_t bit_of(DatabaseCall call) {
  return 1u << static_cast<unsigned>(call);
}

struct DatabaseFaults {
  // Each of the calls in `busy` fails with this probability, with an error that will pass.
  double busy_share = 0;
  std::uint32_t busy = 0;
  // The next of these calls fails for good.
  std::uint32_t broken = 0;
  // No job runs on these lanes.
  bool writer_stalls = false;
  bool background_stalls = false;

  [[nodiscard]] bool any() const {
    return busy != 0 || broken != 0 || writer_stalls || background_stalls;
  }
};

// A kill keeps all commits. A loss of power keeps the last synced one, or any later one.
class SimulatedDatabase {
 public:
  enum class Trust : std::uint8_t {
    kSound,
    kDistrusted,  // The node has been told that the data is wrong.
    kCondemned,   // Since then it has asked for a snapshot, so the data must never come back.
  };
  // Checksums cover all bytes, so a call that meets damaged ones fails.
  enum class Damage : std::uint8_t { kNone, kHidden, kFound };
  struct Content {
    DatabaseImage files;
    Trust trust = Trust::kSound;
    Damage damage = Damage::kNone;
  };

  SimulatedDatabase(std::unique_ptr<DatabaseFiles> files, std::uint64_t seed)
      : files_(std::move(files)), prng_(seed) {}

  // --- For the process ---
  [[nodiscard]] std::unique_ptr<Database> connect();
  // OK, or the error with which the call fails.
  [[nodiscard]] absl::Status attempt(DatabaseCall call);
  void before_commit();
  void synced();
  void cleared();
  // Finds hidden damage with this probability. Returns the error for damage that has been found.
  [[nodiscard]] absl::Status meet_damage(double probability);
  [[nodiscard]] Damage damage() const { return damage_; }
  // Also of what a loss of power would leave.
  void set_trust(Trust trust);
  [[nodiscard]] Trust trust() const { return trust_; }
  // A commit of an earlier process is not synced.
  [[nodiscard]] bool was_left_dirty() const { return was_left_dirty_; }
  [[nodiscard]] Prng& prng() { return prng_; }

  // --- For faults. All but copy() and faults() require that the process has ended. ---
  void process_ended();
  void lose_power();
  [[nodiscard]] Content copy() const;
  // As a plain copy of files, it is not synced.
  void become(const Content& content);
  // The next process gets this database instead, and must refuse it.
  void lend(std::unique_ptr<DatabaseFiles> foreign) { foreign_ = std::move(foreign); }
  [[nodiscard]] bool is_foreign() const { return foreign_ != nullptr; }
  [[nodiscard]] DatabaseFaults& faults() { return faults_; }

  // A fault has replaced the database or the journal since the node's last stub.
  bool may_not_fit = false;
  // The database has ever been another one, or an error has said that it is damaged.
  [[nodiscard]] bool may_report_damage() const { return was_replaced_ || lasting_errors > 0; }
  // A call has failed for good in this process.
  bool has_failed = false;
  bool has_failed_a_sync = false;
  // The round of the last sync before which no damage was found.
  RoundNum soundly_synced_to;
  // The longest time that a job of the writer takes besides; see Fault::kSlowApply.
  Duration slowness = Duration::zero();
  std::uint64_t bytes_kept_for_views = 0;
  std::uint64_t passing_errors = 0;
  std::uint64_t lasting_errors = 0;

 private:
  std::unique_ptr<DatabaseFiles> files_;
  std::unique_ptr<DatabaseFiles> foreign_;
  Prng prng_;
  DatabaseFaults faults_;
  Trust trust_ = Trust::kSound;
  Damage damage_ = Damage::kNone;
  bool was_replaced_ = false;
  bool is_dirty_ = false;
  bool was_left_dirty_ = false;
  // A copy may be expensive. So the commit that a loss of power would leave is drawn in advance,
  // and copied only when a later one replaces it.
  std::uint64_t commits_that_survive_ = 0;
  std::optional<Content> survivor_;
};

}  // namespace synod::simulation
