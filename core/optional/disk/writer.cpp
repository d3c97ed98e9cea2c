#include "disk/writer.hpp"

#include <string>
#include <utility>

#include <synod/detail/state_adapter.hpp>
#include <synod/probe.hpp>

#include "disk/work.hpp"
#include "protocol/snapshots/head_rows.hpp"

namespace synod::disk {
namespace {

// Collects what a state notifies while this object lives.
class NotifiedTopics final : public TopicListener {
 public:
  explicit NotifiedTopics(StateMachine& state) : state_(state) { state_.set_topic_listener(this); }
  ~NotifiedTopics() override { state_.set_topic_listener(nullptr); }
  NotifiedTopics(const NotifiedTopics&) = delete;
  NotifiedTopics& operator=(const NotifiedTopics&) = delete;

  void on_notified(TopicNotice notice) override { topics_.push_back(notice); }
  [[nodiscard]] std::vector<TopicNotice> take() { return std::move(topics_); }

 private:
  StateMachine& state_;
  std::vector<TopicNotice> topics_;
};

}  // namespace

absl::StatusOr<std::vector<HeadRow>> Writer::open() {
  absl::StatusOr<std::vector<HeadRow>> rows = database_.open();
  if (!rows.ok()) return rows;
  if (const absl::Status damage = database_.known_damage(); !damage.ok()) {
    damage_at_start_ = "this node's database is damaged (" + std::string(damage.message()) + ")";
  } else if (has_broken_seal(*rows)) {
    damage_at_start_ = "Synod's rows in this node's database do not match their checksum";
  }
  has_damaged_rows_ = !damage_at_start_.empty();
  if (has_damaged_rows_) rows->clear();
  seal_ = RowSeal(*rows);
  return rows;
}

void Writer::run(Job& job) {
  while (!job.tasks.empty() && job.trouble.ok()) {
    Task& task = job.tasks.front();
    if (std::holds_alternative<Discard>(task)) must_redo_ = false;
    if (must_redo_) job.trouble = redo();
    const bool was_lost = is_lost_;
    if (job.trouble.ok()) job.trouble = perform(task, job);
    if (job.trouble.ok() && is_lost_ && !was_lost && std::holds_alternative<Apply>(task)) {
      job.trouble = undo_failed_entry(std::get<Apply>(task), job);
    }
    if (!job.trouble.ok()) {
      give_up(job.trouble);
      // The transaction may be waiting for the space that they take.
      const bool frees =
          absl::IsResourceExhausted(job.trouble) && staged_ > 0 && source_ != Source::kStaged;
      if (frees) drop_staged(job.trouble, job);
      if (std::exchange(repeats_at_once_, false)) job.trouble = absl::OkStatus();
      continue;
    }
    const bool stands_apart =
        std::holds_alternative<Mark>(task) || std::holds_alternative<Stage>(task);
    if (is_in_transaction_ && !stands_apart) uncommitted_.push_back(std::move(task));
    job.tasks.pop_front();
  }
}

absl::Status Writer::perform(const Task& task, Job& job) {
  const bool needs_no_state =
      std::holds_alternative<Clear>(task) || std::holds_alternative<Stage>(task) ||
      std::holds_alternative<Switch>(task) || std::holds_alternative<Distrust>(task) ||
      std::holds_alternative<Mark>(task);
  if (is_lost_ && !needs_no_state) return absl::OkStatus();
  absl::Status status;
  const std::string thrown = adapter::caught("the state's constructor, or its database", [&] {
    status = std::visit([&](const auto& each) { return on(each, job); }, task);
  });
  return thrown.empty() ? status : absl::InternalError(thrown);
}

absl::Status Writer::redo() {
  SYNOD_MARK("writer.repeats-a-transaction");
  for (const Task& task : uncommitted_) {
    Job unheard;
    if (absl::Status status = perform(task, unheard); !status.ok()) return status;
    if (is_lost_) return absl::InternalError("an entry failed when it was applied again");
  }
  must_redo_ = false;
  return absl::OkStatus();
}

// The batch is rolled back. Applying its earlier steps again leaves the state as it was before the
// entry, so the node can take a snapshot, and can go on if the round becomes void.
absl::Status Writer::undo_failed_entry(Apply& apply, Job& job) {
  if (job.answers.empty()) return absl::OkStatus();
  const std::size_t failed = job.answers.size() - 1;
  if (apply.steps[failed].skipped.has_value()) return absl::OkStatus();
  Answers failure = std::move(std::exchange(job.answers, {}).back());
  Apply earlier = apply;
  earlier.steps.resize(failed);
  is_lost_ = false;
  if (failed > 0) {
    if (absl::Status status = perform(earlier, job); !status.ok() || is_lost_) return status;
  }
  failure.result.is_undone = true;
  job.answers.push_back(std::move(failure));
  apply = std::move(earlier);
  return absl::OkStatus();
}

void Writer::give_up(const absl::Status& status) {
  roll_back();
  must_redo_ = will_pass(status);
  if (must_redo_) return;
  uncommitted_.clear();
  previous_.reset();
  source_ = Source::kMemory;
  is_lost_ = true;
}

absl::Status Writer::ask_to_repeat() {
  repeats_at_once_ = true;
  return absl::UnavailableError("an entry must be applied again");
}

// --- Transactions.

absl::Status Writer::begin_transaction() {
  if (is_in_transaction_) return absl::OkStatus();
  absl::Status status = database_.begin();
  is_in_transaction_ = status.ok();
  return status;
}

absl::Status Writer::commit_transaction(std::span<const HeadRow> rows) {
  return commit_sealed(rows, seal_);
}

absl::Status Writer::commit_sealed(std::span<const HeadRow> rows, RowSeal& seal) {
  const RowSeal::Change change = seal.prepare(rows);
  absl::Status status = begin_transaction();
  if (status.ok()) status = database_.commit(change.rows);
  if (!status.ok()) return status;
  seal.commit(change);
  is_in_transaction_ = false;
  uncommitted_.clear();
  return status;
}

absl::Status Writer::commit_empty(std::span<const HeadRow> rows) {
  absl::Status status = begin_transaction();
  if (status.ok()) status = database_.clear();
  RowSeal fresh;
  if (status.ok()) status = commit_sealed(rows, fresh);
  if (!status.ok()) return status;
  seal_ = std::move(fresh);
  committed_fields_ = {};
  has_damaged_rows_ = false;
  return status;
}

void Writer::roll_back() {
  database_.roll_back();
  is_in_transaction_ = false;
  state_.reset();
}

absl::Status Writer::verdict(std::string_view failure) const {
  if (absl::Status trouble = database_.trouble(); !trouble.ok()) return trouble;
  return failure.empty() ? absl::OkStatus() : absl::InternalError(std::string(failure));
}

absl::Status Writer::report_fields(Job& job) {
  const ThreadMark mark(watched_, StallPlace::kSave, 0, Whereabouts::kWriter);
  const absl::StatusOr<Payload> fields = checked_fields();
  job.fields = fields.value_or(Payload());
  return fields.status();
}

// A commit overwrites the only copy of the fields, so the new ones must load.
absl::StatusOr<Payload> Writer::checked_fields() {
  const Payload fields = fields_of(*state_);
  if (fields.size() == 0) {
    return absl::InternalError("the state cannot be saved: " +
                               std::string(state_->snapshot_failure()));
  }
  if (fields == loadable_fields_) return loadable_fields_;
  const std::unique_ptr<StateMachine> spare = type_.make(nullptr);
  if (load_fields(*spare, fields)) return loadable_fields_ = fields;
  return absl::InternalError("the state cannot read what it has saved: " +
                             std::string(spare->snapshot_failure()));
}

// --- Entries.

absl::Status Writer::make_initial_state(StateVersion version, StateMachine* previous) {
  if (absl::Status status = begin_transaction(); !status.ok()) return status;
  state_ = type_.make(&database_);
  const std::optional<std::string> failure = migrate(database_, [&] {
    if (std::string thrown = type_.create(*state_); !thrown.empty()) return thrown;
    state_->set_version(version);
    const bool imports = previous != nullptr && state_->fault().empty();
    return imports ? type_.import(*state_, *previous) : std::string(state_->fault());
  });
  return failure.has_value() ? verdict(*failure) : ask_to_repeat();
}

absl::Status Writer::on(const Begin& begin, Job& /*job*/) {
  database_.set_format(begin.version.format);
  const absl::Status emptied = has_damaged_rows_ ? commit_empty({}) : absl::OkStatus();
  return emptied.ok() ? make_initial_state(begin.version.state, nullptr) : emptied;
}

absl::Status Writer::on(const Resume& resume, Job& /*job*/) {
  committed_fields_ = resume.fields;
  return absl::OkStatus();
}

absl::Status Writer::on(const Apply& apply, Job& job) {
  if (absl::Status status = begin_transaction(); !status.ok()) return status;
  if (state_ == nullptr) {
    state_ = type_.make(&database_);
    if (!load_fields(*state_, committed_fields_)) return verdict(state_->snapshot_failure());
  }
  std::vector<Answers> answers;
  answers.reserve(apply.steps.size());
  std::uint8_t format = apply.format;
  for (const StoreStep& step : apply.steps) {
    format = format_at(step, format);
    database_.set_format(format);
    std::optional<Answers> answered =
        step.round == apply.given_up ? Answers{.result = {true, apply.why_given_up}} : answer(step);
    if (!answered.has_value()) return ask_to_repeat();
    answers.push_back(*std::move(answered));
    if (absl::Status trouble = database_.trouble(); !trouble.ok()) {
      if (!step.skipped.has_value()) job.troubled_round = step.round;
      return trouble;
    }
    if (answers.back().result.ejected) break;
  }
  job.first = apply.steps.front().round;
  if (answers.back().result.ejected) {
    give_up(absl::AbortedError("ejected"));
  } else if (absl::Status status = report_fields(job); !status.ok()) {
    return std::exchange(seeks_entry_to_blame_, true) ? status : ask_to_repeat();
  }
  job.answers = std::move(answers);
  return absl::OkStatus();
}

std::optional<Answers> Writer::answer(const StoreStep& step) {
  const ThreadMark mark(watched_, StallPlace::kApply, step.round.value(), Whereabouts::kWriter);
  NotifiedTopics notified(*state_);
  const bool writes = may_write(*state_, step);
  std::optional<ApplyResult> result = take_step(*state_, database_, step);
  if (!result.has_value()) return std::nullopt;
  Answers answers{.result = *std::move(result), .topics = notified.take()};
  if (writes) answers.hash = database_.hash_of_writes();
  if (!step.skipped.has_value() && !answers.result.ejected) {
    answers.hash += state_->hash_outcome();
    if (Bytes outcome; state_->save_outcome(outcome))
      answers.outcome = Payload::of(std::move(outcome));
  }
  if (step.wants_digest && !avoids(StallPlace::kDigest)) {
    const ThreadMark inner(watched_, StallPlace::kDigest, 0, Whereabouts::kWriter);
    answers.digest = state_->digest();
  }
  answers.concurrency = state_->concurrency();
  // The state may change its cluster in place.
  const std::shared_ptr<const Cluster> wanted = state_->cluster();
  if (wanted && cluster_ ? *wanted != *cluster_ : wanted != cluster_) {
    cluster_ = wanted != nullptr ? std::make_shared<const Cluster>(*wanted) : nullptr;
  }
  answers.cluster = cluster_;
  if (!answers.result.ejected && !state_->fault().empty()) {
    answers.result = {true, std::string(state_->fault())};
  }
  // A database cannot commit without the fields. So an entry after which they fail, or end the
  // process, has failed itself, and can be skipped.
  if (!answers.result.ejected && (seeks_entry_to_blame_ || avoids(StallPlace::kSave))) {
    const absl::Status status = checked_fields().status();
    if (!status.ok()) answers.result = {true, std::string(status.message())};
  }
  return answers;
}

absl::Status Writer::on(const Commit& commit, Job& job) {
  std::vector<HeadRow> rows = commit.rows;
  Job saved;
  if (absl::Status status = report_fields(saved); !status.ok()) return status;
  const bool switches = source_ == Source::kStaged;
  if (saved.fields != committed_fields_ || switches) rows.push_back({kFieldsRow, saved.fields});
  RowSeal fresh;
  if (absl::Status status = commit_sealed(rows, switches ? fresh : seal_); !status.ok()) {
    return status;
  }
  source_ = Source::kMemory;
  if (switches) {
    seal_ = std::move(fresh);
    has_damaged_rows_ = false;
    staged_ = 0;
  }
  committed_fields_ = std::move(saved.fields);
  previous_.reset();
  seeks_entry_to_blame_ = false;
  job.committed = commit.round;
  return absl::OkStatus();
}

absl::Status Writer::on(const Discard& /*discard*/, Job& /*job*/) {
  give_up(absl::AbortedError("dropped"));
  return absl::OkStatus();
}

// A database that does not take the mark is emptied. If that fails too, no snapshot would load, so
// the node may as well keep trying.
absl::Status Writer::on(const Distrust& /*distrust*/, Job& /*job*/) {
  if (committed_fields_.size() == 0) return absl::OkStatus();
  const HeadRow row{kDistrustRow, Payload::of({std::byte{1}})};
  absl::Status status = commit_transaction({&row, 1});
  if (status.ok() || will_pass(status)) return status;
  roll_back();
  status = commit_empty({});
  return status.ok() ? status : absl::UnavailableError(status.message());
}

absl::Status Writer::on(const Mark& mark, Job& job) {
  Reached reached{
      mark.number, nullptr,
      is_lost_ ? absl::FailedPreconditionError("the node has no state") : absl::OkStatus()};
  if (mark.needs_view && !is_lost_) {
    absl::StatusOr<std::unique_ptr<DatabaseView>> view = database_.view();
    if (will_pass(view.status())) return view.status();
    reached.failure = view.status();
    if (view.ok()) reached.view = *std::move(view);
  }
  job.reached.push_back(std::move(reached));
  return absl::OkStatus();
}

}  // namespace synod::disk
