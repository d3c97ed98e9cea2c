#include "disk/machine.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/detail/service/apply_link.hpp>
#include <synod/detail/stamp.hpp>
#include <synod/probe.hpp>
#include <synod/status.hpp>

namespace synod {

std::unique_ptr<DiskMachine> make_disk_machine(std::unique_ptr<DiskStateType> type,
                                               std::unique_ptr<Database> database) {
  SYNOD_CHECK(database != nullptr, "A state on disk needs its database.");
  return std::make_unique<disk::Machine>(std::move(type), std::move(database));
}

}  // namespace synod

namespace synod::disk {
namespace {

// The pauses before so many attempts add up to three seconds.
constexpr int kAttemptsToOpen = 12;

}  // namespace

Machine::Machine(std::unique_ptr<DiskStateType> type, std::unique_ptr<Database> database)
    : type_(std::move(type)),
      mirror_(type_->mirror()),
      database_(std::move(database)),
      writer_(std::in_place, *type_, *database_),
      work_([this] { after_each_job(); }),
      health_(work_, *database_),
      readers_(work_, *type_, *database_, health_),
      exports_(work_, *database_, health_) {}

// --- Life.

void Machine::set_watched(WatchedNode* node) {
  watched_ = node;
  mirror_.set_watched(node);
  writer_->set_watched(node);
  readers_.set_watched(node);
}

void Machine::open(std::function<void()> on_progress) {
  on_progress_ = std::move(on_progress);
  try_to_open(0);
}

void Machine::try_to_open(int failures) {
  const auto rows = std::make_shared<absl::StatusOr<std::vector<HeadRow>>>();
  const auto job = [rows, writer = &*writer_] {
    *rows = without_exception([writer] { return writer->open(); });
  };
  is_writing_ = true;
  work_.run(Lane::kWrite, pause_after(failures), job, [this, rows, failures] {
    is_writing_ = false;
    const bool goes_on = failures < kAttemptsToOpen && !is_closing_;
    if (absl::IsUnavailable(rows->status()) && goes_on) return try_to_open(failures + 1);
    if (!rows->ok()) {
      open_failure_ = "the database does not open: " + std::string(rows->status().message());
      return;
    }
    rows_ = std::move(**rows);
    is_open_ = on_progress_ != nullptr;
    if (!rows_.empty()) format_ = format_in(rows_.front());
    if (has_damaged_rows()) {
      health_.found_at_start(absl::DataLossError(writer_->damage_at_start()));
      warning_ = writer_->damage_at_start() +
                 ", so the database counts as lost. The node rebuilds it from its journal, or "
                 "fetches it from another node: make sure that one runs, and check the disk";
    }
    // After a kill, the last commits may be only in the page cache (H11).
    waits_for_sync_ = true;
    exports_.sync();
  });
}

std::vector<HeadRow> Machine::take_rows() {
  waits_for_sync_ = false;
  return std::move(rows_);
}

std::string Machine::take_warning() {
  std::string warning = std::exchange(warning_, {});
  if (warning.empty()) warning = exports_.take_warning();
  if (warning.empty()) warning = health_.take_warning();
  return warning.empty() && is_open_ ? database_->take_warning() : warning;
}

std::optional<Entry> Machine::take_stamp() {
  if (!is_open_) return std::nullopt;
  Entry stamp;
  stamp.tag = kStampTag;
  stamp.payload = database_->make_stamp();
  return stamp.payload.size() > 0 ? std::optional(std::move(stamp)) : std::nullopt;
}

StoreHealth Machine::health() const {
  StoreHealth result = health_.counts();
  if (is_open_) result.database = database_->status_word();
  if (is_open_) result.stored_bytes = database_->stored_bytes();
  return result;
}

bool Machine::resume(RoundNum round, Payload fields) {
  if (!load_fields(mirror_, fields)) return false;
  is_initial_ = false;
  applied_ = round;
  fields_ = fields;
  tasks_.emplace_back(Resume{std::move(fields)});
  set_committed(round);
  return true;
}

void Machine::close(std::function<void()> done) {
  is_open_ = false;
  is_closing_ = true;
  on_closed_ = std::move(done);
  on_progress_ = nullptr;
  exports_.stop();
  std::erase_if(tasks_, [](const Task& task) { return std::holds_alternative<Apply>(task); });
  readers_.fail_all(to_status({.kind = AppendErrorKind::kShutDown, .fate = Fate::kDidNotHappen}));
  work_.answer([] {});
}

void Machine::halt() {
  is_open_ = false;
  work_.halt();
  readers_.clear();
  on_progress_ = on_closed_ = nullptr;
}

void Machine::after_each_job() {
  if (on_progress_) return on_progress_();
  if (!is_closing_) return;
  if (failures_ == 0) start_job();  // The last commit saves the next start some work.
  if (!work_.is_idle()) return;
  is_closing_ = false;
  work_.run_last(
      [this] {
        writer_.reset();
        database_.reset();
      },
      std::exchange(on_closed_, nullptr));
}

// --- The writer's jobs.

StoreProgress Machine::progress() const {
  return {.prepared_to = prepared_to_,
          .is_busy = is_writing_ || !tasks_.empty() || (waits_for_sync_ && exports_.is_syncing()),
          .is_stuck = failures_ >= kFailuresWorthAWarning,
          .has_room = tasks_.empty(),
          .can_stage = is_open_ && database_->can_stage(),
          .staged = staged_,
          .bytes_kept_for_views = is_open_ ? database_->bytes_kept_for_views() : 0,
          .is_damaged = !health_.fault().empty()};
}

void Machine::flush(Timestamp now) {
  now_ = now;
  readers_.expire(now);
  if (on_progress_) start_job();
}

void Machine::start_job() {
  if (is_writing_ || tasks_.empty()) return;
  is_writing_ = true;
  const auto job = std::make_shared<Job>();
  // Reads and stubs wait for a commit, and must not wait for the next batch too.
  const auto apply = std::ranges::find_if(
      tasks_, [](const Task& task) { return std::holds_alternative<Apply>(task); });
  const auto end = apply == tasks_.begin() ? tasks_.end() : apply;
  job->tasks.assign(std::move_iterator(tasks_.begin()), std::move_iterator(end));
  tasks_.erase(tasks_.begin(), end);
  work_.run(
      Lane::kWrite, pause_after(failures_), [this, job] { writer_->run(*job); },
      [this, job, drops = drops_] {
        is_writing_ = false;
        note_trouble(*job);
        if (drops == drops_) take_results(*job);
        if (on_progress_ && fault_.empty() && health_.fault().empty()) start_job();
      });
}

void Machine::note_trouble(const Job& job) {
  const absl::Status& trouble = job.trouble;
  const bool has_failed = !job.answers.empty() && job.answers.back().result.ejected;
  const int failures = std::exchange(failures_, will_pass(trouble) ? failures_ + 1 : 0);
  if (failures_ == kFailuresWorthAWarning) {
    warning_ = "this node's database takes no commit, so the node tries again until it does: " +
               std::string(trouble.message());
  } else if (failures >= kFailuresWorthAWarning && trouble.ok() && !has_failed) {
    warning_ = "this node's database takes commits again";
  }
}

// An entry may need more space or memory than any node has. After a few seconds it therefore fails
// like one that throws: the node names it and tries it again, and an operator can skip it.
void Machine::give_up_if_it_never_fits(Job& job) {
  constexpr std::chrono::seconds kPatience(3);
  const RoundNum round = absl::IsResourceExhausted(job.trouble) ? job.troubled_round : RoundNum(0);
  if (std::exchange(cramped_round_, round) != round) cramped_since_ = now_;
  if (round == RoundNum(0) || now_ < cramped_since_.after(kPatience)) return;
  auto& apply = std::get<Apply>(job.tasks.front());
  apply.given_up = round;
  apply.why_given_up =
      "the database lacks space or memory for the entry: " + std::string(job.trouble.message());
}

void Machine::take_results(Job& job) {
  if (job.fields.size() > 0) next_fields_ = std::move(job.fields);
  if (!job.answers.empty()) {
    prepared_to_ = job.first.plus(job.answers.size() - 1);
    answers_.assign(std::move_iterator(job.answers.begin()), std::move_iterator(job.answers.end()));
  } else {
    show_fields();
  }
  staged_ = job.staged.value_or(staged_);
  if (!job.staging_trouble.ok()) {
    warning_ =
        "this node cannot write another node's snapshot beside its database, and begins "
        "again: " +
        std::string(job.staging_trouble.message());
  }
  if (job.committed.has_value()) set_committed(job.committed);
  for (Reached& reached : job.reached) exports_.on(std::move(reached));
  if (will_pass(job.trouble)) {
    SYNOD_MARK("machine.error-will-pass");
    give_up_if_it_never_fits(job);
    tasks_.insert(tasks_.begin(), std::move_iterator(job.tasks.begin()),
                  std::move_iterator(job.tasks.end()));
  } else if (!job.trouble.ok() && !health_.report(health_.era(), job.trouble)) {
    fault_ = "its database or its state has failed: " + std::string(job.trouble.message());
  }
}

void Machine::set_committed(std::optional<RoundNum> round) {
  round.has_value() ? health_.on_commit() : health_.on_drop();
  readers_.set_committed(round);
  exports_.set_committed(round);
  const bool is_replaced = !std::exchange(has_commit_, round.has_value()) && round.has_value();
  if (is_replaced && listener_ != nullptr) listener_->on_notified({QueryTopic::all()});
}

void Machine::show_fields() {
  const Payload fields = std::exchange(next_fields_, {});
  if (fields.size() == 0 || fields == fields_) return;
  fields_ = fields;
  if (!load_fields(mirror_, fields)) {
    fault_ = "the state cannot read what it has saved: " + std::string(mirror_.snapshot_failure());
  }
}

// --- Entries.

const Answers& Machine::take_answers(RoundNum round) {
  const bool is_next = !answers_.empty() && round.plus(answers_.size() - 1) == prepared_to_;
  SYNOD_CHECK(is_next, "the replica applies what the store has prepared");
  show_fields();
  applied_ = round;
  last_ = std::move(answers_.front());
  answers_.pop_front();
  if (sums_ != nullptr && !last_->result.ejected) sums_->add(round, last_->hash);
  if (listener_ == nullptr) return *last_;
  for (const TopicNotice notice : last_->topics) listener_->on_notified(notice);
  return *last_;
}

ApplyResult Machine::apply(RoundNum round, const Entry& entry) {
  if (!answers_.empty() && answers_.front().result.is_undone) {
    prepared_to_ = round.previous();
    return std::exchange(answers_, {}).front().result;
  }
  const Answers& answers = take_answers(round);
  if (entry.tag != 0) format_ = std::max(format_, version_of(entry).format);
  const ThreadMark mark(watched_, StallPlace::kObserver);
  if (answers.outcome.has_value()) type_->echo(round, entry, *answers.outcome);
  return answers.result;
}

void Machine::skip(RoundNum round, const Entry& /*entry*/, SkipReason /*reason*/) {
  const Answers& answers = take_answers(round);
  if (answers.result.ejected) fault_ = answers.result.reason;
}

bool Machine::save_outcome(Bytes& out) {
  if (!last_.has_value() || !last_->outcome.has_value()) return false;
  ByteWriter(out).raw(last_->outcome->bytes());
  return true;
}

void Machine::commit(RoundNum round, std::vector<HeadRow> rows) {
  if (std::exchange(is_initial_, false)) {
    format_ = format_in(rows.front());
    tasks_.emplace_back(Begin{{format_, mirror_.version()}});
  }
  tasks_.emplace_back(Commit{round, std::move(rows)});
}

void Machine::read(Duration timeout, absl::AnyInvocable<void(const DiskReading&)> function,
                   absl::AnyInvocable<void(absl::Status)> done) {
  if (!on_progress_) {
    return done(to_status({.kind = AppendErrorKind::kShutDown, .fate = Fate::kDidNotHappen}));
  }
  const Duration patience = timeout > Duration::zero() ? timeout : readers_.limits().timeout;
  readers_.add({applied_, now_.after(patience), std::move(function), std::move(done)});
}

// --- Snapshots.

void Machine::drop() {
  ++drops_;
  // A task that removes the staged pieces stays.
  std::erase_if(tasks_, [](const Task& task) {
    const auto* const stage = std::get_if<Stage>(&task);
    return stage == nullptr || stage->first > 0 || !stage->pieces.empty();
  });
  tasks_.emplace_front(Discard{});
  staged_ = 0;
  mirror_.drop();
  if (sums_ != nullptr) sums_->clear();
  is_initial_ = waits_for_sync_ = false;
  prepared_to_ = RoundNum(0);
  answers_.clear();
  last_.reset();
  fields_ = next_fields_ = {};
  fault_.clear();
  set_committed(std::nullopt);
  readers_.fail_all(to_status({.kind = AppendErrorKind::kNoState,
                               .fate = Fate::kDidNotHappen,
                               .detail = "the node has no state"}));
}

void Machine::distrust() {
  waits_for_sync_ = true;
  tasks_.emplace_back(Distrust{});
  tasks_.emplace_back(Mark{});
}

std::unique_ptr<FrozenState> Machine::freeze() {
  Mark mark{.needs_view = true};
  std::unique_ptr<FrozenState> frozen = exports_.add_pieces(mark.number);
  tasks_.emplace_back(mark);
  return frozen;
}

void Machine::begin_load(HeadRow head) {
  format_ = format_in(head);
  tasks_.emplace_back(Clear{std::move(head), mirror_.version()});
}

void Machine::stage(std::uint64_t first, std::vector<Payload> pieces) {
  tasks_.emplace_back(Stage{first, std::move(pieces)});
}

void Machine::begin_switch(HeadRow head) {
  format_ = format_in(head);
  tasks_.emplace_back(Switch{{format_, mirror_.version()}});
}

bool Machine::load_piece(std::span<const std::byte> bytes) {
  if (!fault_.empty()) return false;
  if (tasks_.empty() || !std::holds_alternative<Restore>(tasks_.back())) {
    tasks_.emplace_back(Restore{});
  }
  std::get<Restore>(tasks_.back()).pieces.push_back(Payload::copy_of(bytes));
  return true;
}

bool Machine::load(std::span<const std::byte> bytes) {
  if (fault_.empty()) tasks_.emplace_back(Load{Payload::copy_of(bytes)});
  return fault_.empty();
}

std::string_view Machine::snapshot_failure() const {
  if (!fault_.empty()) return fault_;
  if (!mirror_.snapshot_failure().empty()) return mirror_.snapshot_failure();
  return health_.damage().empty() ? exports_.last_trouble() : std::string_view(health_.damage());
}

}  // namespace synod::disk
