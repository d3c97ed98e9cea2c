#include "host/watch/node_watch.hpp"

#include <algorithm>
#include <utility>

#include <synod/log.hpp>

#include "host/watch/stall_text.hpp"
#include "host/watch/used_holds.hpp"

namespace synod::watch {
namespace {

// A probe may begin to wait before a mark is first seen. The mark says more, so it gets a lead.
constexpr std::uint64_t kLeadOfMarks = 2;

bool is_in_apply(const Stay& stay) {
  return Whereabouts::kind_of(stay.place) == StallPlace::kApply;
}

bool is_same_stall(const Stall& one, const Stall& other) {
  return one.place == other.place && one.round == other.round && one.since == other.since;
}

// Only the thread that has caused the signal is to blame.
void note_fatal_signal(int signal) {
  auto* const node = dynamic_cast<NodeWatch*>(t_whereabouts.node.load(std::memory_order_relaxed));
  const std::uint64_t place = t_whereabouts.place.load(std::memory_order_relaxed);
  if (node == nullptr || Whereabouts::kind_of(place) != StallPlace::kApply) return;
  (void)node->notes().note_death(RoundNum(Whereabouts::detail_of(place)), signal);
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
  std::unique_lock lock(mutex_);  // The stall must not end before the order is given.
  if (!stall_.has_value()) return absl::OkStatus();
  if (stall_->place != StallPlace::kApply || stall_->round != round) {
    return absl::UnavailableError(stall_->text);
  }
  const std::string hangs = "this node hangs in the entry of round " + to_string(round);
  absl::Status noted = notes_.order_hold(round);
  lock.unlock();
  noted.Update(notes_.settle());
  if (!noted.ok()) {
    return {noted.code(),
            hangs + ", and cannot note that for its next start: " + std::string(noted.message())};
  }
  return absl::UnavailableError(
      hangs + ", so the entry is not void yet. Restart the node: it will start without applying " +
      "the entry. Do the same at each node that hangs, and then run " +
      skip_command(round, options_.watch.group) + " again");
}

std::optional<EntryHold> NodeWatch::open_notes(const std::string& directory) {
  const WatchOptions& wanted = options_.watch;
  const std::string& chosen = wanted.notes_directory.empty() ? directory : wanted.notes_directory;
  if (!is_wanted() || !wanted.notes_deaths || chosen.empty()) return std::nullopt;
  intercept_fatal_signals(note_fatal_signal);
  if (!wanted.group.has_value()) return notes_.open(chosen + "/deaths");
  // A group that resumes must not end the process that the other groups share.
  const std::string path = chosen + "/deaths-" + std::to_string(*wanted.group);
  used_holds::renew_at(path);
  return notes_.open(path);
}

void NodeWatch::on_strand() {
  if (!is_wanted()) return;
  if (!t_whereabouts.is_known) meet_thread();
  const bool is_only = !std::exchange(has_run_, true) || only_thread_ == &t_whereabouts;
  only_thread_ = is_only ? &t_whereabouts : nullptr;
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
    probe_ = {nullptr, this, Whereabouts::pack(StallPlace::kOther, 0), 0,
              std::chrono::system_clock::now()};
    subject_.post_probe();
    return std::nullopt;
  }
  const Whereabouts* const caller = caller_;
  probe_.thread = caller != nullptr ? caller : only_thread_.load();
  const bool is_late = ++probe_.looks > kLeadOfMarks && is_too_long(probe_.looks - kLeadOfMarks);
  return is_late ? std::optional(probe_) : std::nullopt;
}

// An entry matters most, because it would stop the node again after a restart.
Stall NodeWatch::stall_of(const Sightings& stays) const {
  const auto applying = std::ranges::find_if(stays, is_in_apply);
  const Stay& stay = applying != stays.end() ? *applying : stays.front();
  const std::uint64_t detail = Whereabouts::detail_of(stay.place);
  Stall stall{.place = Whereabouts::kind_of(stay.place),
              .cause = cause_of(stay.thread, caller_ == stay.thread),
              .round = RoundNum(is_in_apply(stay) ? detail : 0),
              .since = stay.since,
              .stops_node = !subject_.is_on_disk || !std::ranges::all_of(stays, is_in_apply)};
  if (stall.place == StallPlace::kHook && detail < subject_.decorations.size()) {
    stall.decoration = subject_.decorations[detail];
  }
  stall.text = stall_text(stall, options_.watch.group);
  return stall;
}

void NodeWatch::judge(const Sightings& stays) {
  const std::optional<Stall> now = stays.empty() ? std::nullopt : std::optional(stall_of(stays));
  std::unique_lock lock(mutex_);
  const std::optional<Stall> before = std::exchange(stall_, now);
  if (before.has_value() && now.has_value() && is_same_stall(*before, *now)) return;
  // Under the lock, so that an order of refuse_skip() comes after the note.
  if (before.has_value() && before->place == StallPlace::kApply) notes_.take_back(before->round);
  if (now.has_value() && now->place == StallPlace::kApply) notes_.note_hang(now->round);
  lock.unlock();
  if (before.has_value()) report_end(*before);
  if (now.has_value()) report(*now);
}

// NodeOptions::log and the observers need the strand, so this goes to the log of the process.
void NodeWatch::report(const Stall& stall) const {
  LogRecord record{.level = LogLevel::kError,
                   .source = "node " + to_string(options_.id),
                   .text = stall.text,
                   .fields = {{"node", options_.id.value()}, {"event", "stall"}}};
  if (const std::optional<std::uint64_t> group = options_.watch.group) {
    record.source += " of group " + std::to_string(*group);
    record.fields.push_back({"group", *group});
  }
  if (stall.place == StallPlace::kApply) record.fields.push_back({"round", stall.round.value()});
  write_log(std::move(record));
  if (options_.watch.on_stall) options_.watch.on_stall(&stall);
}

void NodeWatch::report_end(const Stall& stall) const {
  subject_.post_warning(end_text(stall));
  if (options_.watch.on_stall) options_.watch.on_stall(nullptr);
}

}  // namespace synod::watch
