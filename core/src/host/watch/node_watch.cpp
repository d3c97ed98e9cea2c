#include "host/watch/node_watch.hpp"

#include <unistd.h>

#include <algorithm>
#include <utility>

#include <synod/log.hpp>

#include "host/watch/stall_text.hpp"

namespace synod::watch {
namespace {

// A probe may begin to wait before a mark is first seen. The mark says more, so it gets a lead.
constexpr std::uint64_t kLeadOfMarks = 2;
// If the process is killed this soon after its start, the next start avoids the same calls.
constexpr std::chrono::seconds kHoldsBindFor(10);

bool is_in_apply(const Stay& stay) {
  return Whereabouts::kind_of(stay.place) == StallPlace::kApply;
}

bool is_same_stall(const Stall& one, const Stall& other) {
  return one.place == other.place && one.round == other.round && one.since == other.since;
}

}  // namespace

absl::Status NodeWatch::begin(Subject subject) {
  const std::lock_guard lock(life_mutex_);
  if (has_ended_ || !is_wanted()) return absl::OkStatus();
  absl::StatusOr<std::shared_ptr<Watchdog>> watchdog = Watchdog::shared();
  if (!watchdog.ok()) return watchdog.status();
  subject_ = std::move(subject);
  watchdog_ = *std::move(watchdog);
  watchdog_->add(*this);
  return absl::OkStatus();
}

void NodeWatch::end() {
  const std::lock_guard lock(life_mutex_);
  has_ended_ = true;
  if (watchdog_ == nullptr) return;
  watchdog_->remove(*this);
  // The node's threads are free by now, whether or not the watchdog has seen it.
  if (stall().has_value()) watchdog_->run_and_wait([this] { judge({}); });
  watchdog_.reset();
}

std::optional<Stall> NodeWatch::stall() const {
  const std::lock_guard lock(mutex_);
  return stall_;
}

std::shared_ptr<const NodeStatus> NodeWatch::last_status() const {
  const std::lock_guard lock(mutex_);
  return last_status_;
}

absl::Status NodeWatch::refuse_skip(RoundNum round) {
  const std::lock_guard lock(mutex_);  // The stall must not end before the order is given.
  if (!stall_.has_value()) return absl::OkStatus();
  if (stall_->place != StallPlace::kApply || stall_->round != round) {
    return absl::UnavailableError(stall_->text);
  }
  const std::string hangs = "this node hangs in the entry of round " + to_string(round);
  if (const absl::Status noted = notes_.order_hold(round); !noted.ok()) {
    return {noted.code(),
            hangs + ", and cannot note that for its next start: " + std::string(noted.message()) +
                ". Restart it with " + hold_flags(round, options_.watch.group)};
  }
  return absl::UnavailableError(
      hangs + ", so the entry is not void yet. Restart the node: it will start without applying " +
      "the entry. Do the same at each node that hangs, and then run " +
      skip_command(round, options_.watch.group) + " again");
}

EarlierRuns NodeWatch::recall(const std::string& directory, const FoundStorage& storage,
                              absl::FunctionRef<void(std::string)> warn) {
  const WatchOptions& wanted = options_.watch;
  const std::string& chosen = wanted.notes_directory.empty() ? directory : wanted.notes_directory;
  EarlierRuns earlier{.knows_all_applied = storage.is_new()};
  if (is_wanted() && wanted.notes_deaths && !chosen.empty()) {
    if (const auto found = notes_.open(chosen, wanted.group, storage); found.ok()) {
      whereabouts = found->whereabouts;
      earlier = found->earlier;
      for (const std::uint64_t place : found->ended_in)
        warn(death_text(stall_at(place), avoids(Whereabouts::kind_of(place))));
    } else {
      warn(
          "this node cannot note its calls of the program, so an entry that ends the process "
          "would do so at every start: " +
          std::string(found.status().message()));
    }
  } else if (!chosen.empty() && wanted.group.value_or(0) == 0) {
    DeathNotes::go_without(chosen, storage);
  }
  if (!earlier.knows_all_applied) proof_ = Proof::kLackingAtStart;
  const bool is_told = wanted.hold_before != 0 && wanted.hold_group == wanted.group.value_or(0);
  // Of two holds, the node meets the lower one first, unless it is past that round.
  const RoundNum told(wanted.hold_before);
  if (is_told && (!earlier.hold || (earlier.applied_before < told && told < earlier.hold->round))) {
    earlier.hold = {told, FailureKind::kHeld,
                    "it was started with the option hold_before, and tries the entry only after a "
                    "start without it"};
  }
  return earlier;
}

void NodeWatch::on_started(Incarnation incarnation) {
  notes_.belong_to(incarnation);
  if (notes_.avoids_any()) {
    looks_until_holds_end_ = kHoldsBindFor / kLookEvery;
    // A node that holds before an entry applies nothing more, so only another can end the process.
    const std::lock_guard lock(life_mutex_);
    const bool is_alone = watchdog_ == nullptr || watchdog_->node_count() == 1;
    if (is_alone && avoids(StallPlace::kApply)) notes_.use_up_holds();
  }
  applied_at_last_read_ = whereabouts.load()->applied.load();
  if (proof_ == Proof::kLackingAtStart) proof_ = Proof::kLacking;
}

// A read would wake a group that rests, so such a node waits until it applies entries anyway.
void NodeWatch::seek_proof() {
  const std::uint64_t applied = whereabouts.load()->applied;
  if (applied_at_last_read_.exchange(applied) == applied && options_.tuning.rests) return;
  proof_ = Proof::kReading;
  subject_.post_catch_up();
}

void NodeWatch::on_catch_up(bool has_succeeded) {
  proof_ = has_succeeded ? Proof::kHeld : Proof::kLacking;
  if (!has_succeeded) return;
  notes_.note_caught_up();
  write_log(record_of(LogLevel::kDebug, "caught_up",
                      "has caught up, so a skip needs no word for this node"));
}

std::shared_ptr<CallFile> NodeWatch::close_notes(std::optional<RoundNum> journaled) {
  whereabouts = &unmapped_;
  return notes_.close(journaled);
}

std::uint32_t NodeWatch::identify_thread() const { return static_cast<std::uint32_t>(::gettid()); }

void NodeWatch::on_strand() {
  if (!is_wanted()) return;
  t_thread_id = identify_thread();  // The child of a fork inherits the id of its parent's thread.
  const bool is_only = !std::exchange(has_run_, true) || only_thread_ == t_thread_id;
  only_thread_ = is_only ? t_thread_id : 0;
}

void NodeWatch::on_probe(NodeStatus status) {
  on_strand();
  is_probe_under_way_ = false;
  auto newer = std::make_shared<const NodeStatus>(std::move(status));
  const std::lock_guard lock(mutex_);
  last_status_.swap(newer);
}

bool NodeWatch::is_too_long(std::uint64_t looks) const {
  return static_cast<std::int64_t>(looks) * kLookEvery >= options_.watch.stall_after;
}

std::optional<Stay> NodeWatch::probe() {
  if (!is_probed_) return std::nullopt;
  if (!is_probe_under_way_.exchange(true)) {
    probe_ = {.since = std::chrono::system_clock::now()};
    subject_.post_probe();
    return std::nullopt;
  }
  const std::uint32_t caller = caller_;
  probe_.thread = caller != 0 ? caller : only_thread_.load();
  const bool is_late = ++probe_.looks > kLeadOfMarks && is_too_long(probe_.looks - kLeadOfMarks);
  return is_late ? std::optional(probe_) : std::nullopt;
}

bool NodeWatch::look() {
  if (proof_ == Proof::kLacking) seek_proof();
  if (looks_until_holds_end_ > 0 && --looks_until_holds_end_ == 0) notes_.use_up_holds();
  Sightings stays;
  lanes_.look_at(*this, [&](const Stay& stay) {
    if (!is_too_long(stay.looks)) return;
    if (stay.lane < Whereabouts::kFirstReader) return stays.push_back(stay);
    // A long query of a database delays only other queries, so the node is not stalled.
    if (!is_too_long(stay.looks - 1))
      write_log(record_of(LogLevel::kWarning, "warning", long_read_text()));
  });
  if (const std::optional<Stay> stay = probe()) stays.push_back(*stay);
  if (std::exchange(was_stalled_, !stays.empty()) || was_stalled_) judge(stays);
  return was_stalled_;
}

Stall NodeWatch::stall_at(std::uint64_t place) const {
  const std::uint64_t detail = Whereabouts::detail_of(place);
  Stall stall{.place = Whereabouts::kind_of(place), .since = {}};
  if (stall.place == StallPlace::kApply) stall.round = RoundNum(detail);
  if (stall.place == StallPlace::kHook && detail < subject_.decorations.size()) {
    stall.decoration = subject_.decorations[detail];
  }
  return stall;
}

// An entry matters most, because it would stop the node again after a restart.
Stall NodeWatch::stall_of(const Sightings& stays) const {
  const auto applying = std::ranges::find_if(stays, is_in_apply);
  const Stay& stay = applying != stays.end() ? *applying : stays.front();
  Stall stall = stall_at(stay.place);
  stall.cause = cause_of(stay.thread, caller_ == stay.thread);
  stall.since = stay.since;
  stall.stops_node = std::ranges::contains(stays, Whereabouts::kStrand, &Stay::lane);
  stall.text = stall_text(stall, options_.watch.group);
  return stall;
}

void NodeWatch::judge(const Sightings& stays) {
  const std::optional<Stall> now = stays.empty() ? std::nullopt : std::optional(stall_of(stays));
  std::unique_lock lock(mutex_);
  const std::optional<Stall> before = std::exchange(stall_, now);
  if (before.has_value() && now.has_value() && is_same_stall(*before, *now)) return;
  // Under the lock, so that an order of refuse_skip() comes after the note.
  if (before.has_value() && before->place == StallPlace::kApply) notes_.acquit(before->round);
  if (now.has_value() && now->place == StallPlace::kApply) notes_.note_hang(now->round);
  lock.unlock();
  if (before.has_value()) report_end(*before);
  if (now.has_value()) report(*now);
}

LogRecord NodeWatch::record_of(LogLevel level, const char* event, std::string text) const {
  LogRecord record{.level = level,
                   .source = "node " + to_string(options_.id),
                   .text = std::move(text),
                   .fields = {{"node", options_.id.value()}, {"event", event}}};
  if (const std::optional<std::uint64_t> group = options_.watch.group) {
    record.source += " of group " + std::to_string(*group);
    record.fields.push_back({"group", *group});
  }
  return record;
}

// NodeOptions::log and the observers need the strand, so this goes to the log of the process.
void NodeWatch::report(const Stall& stall) const {
  LogRecord record = record_of(LogLevel::kError, "stall", stall.text);
  if (stall.place == StallPlace::kApply) record.fields.push_back({"round", stall.round.value()});
  write_log(std::move(record));
  if (options_.watch.on_stall) options_.watch.on_stall(&stall);
}

void NodeWatch::report_end(const Stall& stall) const {
  subject_.post_warning(end_text(stall));
  if (options_.watch.on_stall) options_.watch.on_stall(nullptr);
}

}  // namespace synod::watch
