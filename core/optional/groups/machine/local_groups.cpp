#include "groups/machine/local_groups.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace synod::groups {
namespace {

// Group 0 must get its thread back often, because all messages pass it.
constexpr int kComparisonsPerTask = 128;
constexpr int kStartsPerTask = 64;
// A founding waits for all founders, and must not hold up other groups.
constexpr Duration kStartCountsFor = std::chrono::seconds(3);
// A state may block its node.
constexpr Duration kStatusWaitsFor = std::chrono::seconds(1);

constexpr std::uint64_t kUnitsMax = 1u << 30;

constexpr std::uint64_t kRankOfHurried = 0;
constexpr std::uint64_t kRankOfFounded = 1;
constexpr std::uint64_t kRankOfNew = 2;

}  // namespace

void LocalGroups::note_stored(const std::vector<GroupId>& stored) {
  stored_.insert(stored.begin(), stored.end());
}

void LocalGroups::begin() {
  has_begun_ = true;
  touch(std::nullopt);
}

void LocalGroups::touch(std::optional<GroupId> group) {
  if (!has_begun_) return;
  if (group.has_value()) touched_.insert(*group);
  are_all_touched_ = are_all_touched_ || !group.has_value();
  work_later();
}

std::pair<GroupId, GroupNodePtr> LocalGroups::next_on_disk(GroupId after) const {
  const auto next = std::find_if(groups_.upper_bound(after), groups_.end(),
                                 [](const auto& each) { return each.second->runs_on_disk(); });
  if (next == groups_.end()) return {};
  return {next->first, next->second->node()};
}

LocalGroup* LocalGroups::find(GroupId group) {
  if (const auto found = groups_.find(group); found != groups_.end()) return found->second.get();
  const Catalog* const catalog = shared_.catalog();
  const GroupRecord* const record = catalog != nullptr ? catalog->find(group) : nullptr;
  if (record == nullptr || !record->has_copy_on(shared_.options.id)) return nullptr;
  if (shared_.is_closed()) return nullptr;
  auto made = std::make_shared<LocalGroup>(shared_, group, [this, group] { touch(group); });
  return groups_.emplace(group, std::move(made)).first->second.get();
}

// --- Following the catalog -----------------------------------------------------------------------

void LocalGroups::work_later() {
  if (!std::exchange(is_work_posted_, true)) shared_.post([this] { work(); });
}

// Without a catalog the work waits. Each change that brings the catalog back calls touch().
void LocalGroups::work() {
  is_work_posted_ = false;
  const Catalog* const catalog = shared_.is_closed() ? nullptr : shared_.catalog();
  if (catalog == nullptr) return;
  for (const GroupId filled : shared_.environment.take_filled()) stored_.insert(filled);
  if (std::exchange(are_all_touched_, false)) {
    touched_.insert(stored_.begin(), stored_.end());
    for (const auto& [group, local] : groups_) touched_.insert(group);
    for (const auto& [group, record] : catalog->groups()) {
      if (record.has_copy_on(shared_.options.id)) touched_.insert(group);
    }
  }
  for (int count = 0; count < kComparisonsPerTask && !touched_.empty(); ++count) {
    const GroupId group = touched_.extract(touched_.begin()).value();
    compare(*catalog, group);
    note_condition(group);
  }
  has_compared_all_ = has_compared_all_ || touched_.empty();
  for (int count = 0; count < kStartsPerTask && may_start(); ++count) start_next(*catalog);
  if (!touched_.empty() || may_start()) work_later();
}

void LocalGroups::compare(const Catalog& catalog, GroupId group) {
  if (leaving_.contains(group)) return;
  const GroupRecord* const record = catalog.find(group);
  if (record != nullptr && record->has_copy_on(shared_.options.id)) {
    compare_own(catalog, group, *record);
  } else if (groups_.contains(group) || stored_.contains(group)) {
    if (record == nullptr && !catalog.is_removed(group)) return;
    retire(group, catalog.check_copy(group, shared_.options.id));
  }
}

void LocalGroups::compare_own(const Catalog& catalog, GroupId group, const GroupRecord& record) {
  LocalGroup& local = *find(group);
  const bool has_begun =
      local.phase() != GroupPhase::kWaiting && local.phase() != GroupPhase::kSuspended;
  if (must_clear(group, record) || (record.annex.is_suspended && has_begun)) return pause(group);
  if (!record.is_uncleared(shared_.options.id)) cleared_.erase(group);
  local.advance(catalog, record);
  if (local.phase() == GroupPhase::kWaiting) enqueue(group, record);
  if (!local.is_starting()) starting_.erase(group);
}

bool LocalGroups::must_clear(GroupId group, const GroupRecord& record) const {
  if (!record.is_uncleared(shared_.options.id)) return false;
  const auto told = cleared_.find(group);
  return told == cleared_.end() || told->second != record.annex.attempt;
}

void LocalGroups::note_condition(GroupId group) {
  units_.erase(group);
  const auto found = groups_.find(group);
  const bool is_idle = found != groups_.end() && !found->second->works();
  is_idle ? void(idle_.insert(group)) : void(idle_.erase(group));
  if (found == groups_.end()) return;
  const LocalGroup& local = *found->second;
  const std::uint64_t units = local.snapshot_bytes() / shared_.options.placement.copy_bytes;
  if (units > 0) units_[group] = static_cast<std::uint32_t>(std::min(units, kUnitsMax));
}

// --- Starting ------------------------------------------------------------------------------------

void LocalGroups::hurry(GroupId group) {
  const Catalog* const catalog = shared_.catalog();
  const GroupRecord* const record = catalog != nullptr ? catalog->find(group) : nullptr;
  if (record == nullptr || record->identity == ClusterId()) return;
  if (groups_.at(group)->phase() != GroupPhase::kWaiting) return;
  waiting_.erase({kRankOfFounded, group});
  waiting_.emplace(kRankOfHurried, group);
  if (has_begun_) work_later();
}

// All machines found groups in the order of their creation. Otherwise each could fill its places
// with groups that wait for a place at another.
void LocalGroups::enqueue(GroupId group, const GroupRecord& record) {
  const auto is_heard = [this](const Member& member) {
    return shared_.machines().heard.contains(member.id);
  };
  if (record.identity != ClusterId()) {
    waiting_.emplace(kRankOfFounded, group);
  } else if (std::ranges::all_of(record.members, is_heard)) {
    waiting_.emplace(kRankOfNew + record.created_after.value(), group);
  }
}

bool LocalGroups::may_start() const {
  return touched_.empty() && !waiting_.empty() &&
         starting_.size() < shared_.options.placement.starts_max;
}

void LocalGroups::start_next(const Catalog& catalog) {
  const GroupId group = waiting_.extract(waiting_.begin()).value().second;
  if (leaving_.contains(group) || !catalog.check_copy(group, shared_.options.id).ok()) return;
  const GroupRecord& record = *catalog.find(group);
  if (record.import_attempt != 0) return;  // Its data is still to come.
  if (record.is_uncleared(shared_.options.id)) return;
  LocalGroup& local = *find(group);
  if (local.phase() != GroupPhase::kWaiting) return;
  starting_[group] = shared_.now();
  local.start(catalog, record);
  if (std::exchange(is_timer_set_, true)) return;
  shared_.after(kStartCountsFor, [this] { end_long_starts(); });
}

void LocalGroups::end_long_starts() {
  const Timestamp long_ago = shared_.now().after(-kStartCountsFor);
  absl::erase_if(starting_, [long_ago](const auto& each) { return each.second <= long_ago; });
  is_timer_set_ = !starting_.empty() && !shared_.is_closed();
  if (is_timer_set_) shared_.after(kStartCountsFor / 4, [this] { end_long_starts(); });
  work_later();
}

// --- Leaving -------------------------------------------------------------------------------------

void LocalGroups::retire(GroupId group, const absl::Status& reason) {
  leaving_.insert(group);
  starting_.erase(group);
  const auto found = groups_.find(group);
  if (found == groups_.end()) return confirm(group);
  found->second->close(reason, confirmation_of(group));
}

void LocalGroups::pause(GroupId group) {
  leaving_.insert(group);
  starting_.erase(group);
  groups_.at(group)->pause(confirmation_of(group));
}

Task LocalGroups::confirmation_of(GroupId group) {
  ++tasks_;
  return [this, group] {
    confirm(group);
    end_task();
  };
}

void LocalGroups::confirm(GroupId group) {
  if (shared_.is_closed()) return;
  shared_.read([this, group](const absl::StatusOr<const Catalog*>& catalog) {
    if (!catalog.ok() || shared_.environment.is_filling(group)) {
      return confirm_after(shared_.options.tuning.storage_retry, group);
    }
    const GroupRecord* const record = (*catalog)->find(group);
    if (record == nullptr || !record->has_copy_on(shared_.options.id)) return erase(group, 0);
    if (must_clear(group, *record)) return erase(group, record->annex.attempt);
    stored_.insert(group);
    forget(group);
  });
}

void LocalGroups::confirm_after(Duration delay, GroupId group) {
  shared_.after(delay, [this, group] { confirm(group); });
}

void LocalGroups::erase(GroupId group, std::uint32_t attempt) {
  ++tasks_;
  shared_.environment.erase(group, [this, group, attempt](const absl::Status& status) {
    if (status.ok()) {
      stored_.erase(group);
      note_erased(group, attempt);
      forget(group);
    } else {
      if (!shared_.is_closed()) shared_.environment.report(group, status);
      if (absl::IsFailedPrecondition(status)) kept_[group] = status;
      confirm_after(10 * shared_.options.tuning.storage_retry, group);
    }
    end_task();
  });
}

void LocalGroups::note_erased(GroupId group, std::uint32_t attempt) {
  cleared_.erase(group);
  if (attempt == 0) return;
  cleared_.emplace(group, attempt);
  shared_.tell(Clearance{group, attempt, shared_.options.id});
}

// A caller may have opened a group that has returned since. It must not lose its LocalGroup.
void LocalGroups::forget(GroupId group) {
  const auto found = groups_.find(group);
  if (found != groups_.end() && found->second->phase() == GroupPhase::kClosing) {
    groups_.erase(found);
  }
  leaving_.erase(group);
  kept_.erase(group);
  touch(group);
}

void LocalGroups::close(Task done) {
  on_closed_ = std::move(done);
  ++tasks_;
  for (const auto& [group, local] : groups_) {
    if (local->phase() == GroupPhase::kClosing) continue;
    ++tasks_;
    local->close(host_is_shut_down(), [this] { end_task(); });
  }
  shared_.post([this] { end_task(); });
}

void LocalGroups::end_task() {
  if (--tasks_ > 0 || on_closed_ == nullptr) return;
  groups_.clear();
  std::exchange(on_closed_, nullptr)();
}

// --- Looking inside ------------------------------------------------------------------------------

bool LocalGroups::has_given_up_leads() const {
  if (!has_begun_ || are_all_touched_ || !touched_.empty()) return false;
  return std::ranges::none_of(groups_, [](const auto& each) { return each.second->owes_lead(); });
}

Bulletin LocalGroups::bulletin() const {
  Bulletin bulletin{.is_starting = !has_compared_all_ || idle_.size() > Bulletin::kListMax};
  if (!bulletin.is_starting) bulletin.idle.assign(idle_.begin(), idle_.end());
  for (const GroupId group : idle_) {
    const auto found = groups_.find(group);
    const bool has_failed = found != groups_.end() && found->second->has_failed();
    if (has_failed && !kept_.contains(group)) bulletin.failed.push_back(group);
  }
  for (const auto& [group, why] : kept_) bulletin.failed.push_back(group);
  std::ranges::sort(bulletin.failed);
  bulletin.failed.resize(std::min(bulletin.failed.size(), Bulletin::kListMax));
  for (const auto& [group, units] : units_) bulletin.largest.push_back({group, units});
  std::ranges::stable_sort(bulletin.largest, std::greater(), &Bulletin::Size::units);
  bulletin.largest.resize(std::min(bulletin.largest.size(), Bulletin::kListMax));
  return bulletin;
}

void LocalGroups::status(Reply<std::vector<GroupStatus>> reply) {
  struct Call {
    Reply<std::vector<GroupStatus>> reply;
    std::size_t missing = 1;
  };
  if (const Catalog* const catalog = has_begun_ ? nullptr : shared_.catalog()) {
    for (const auto& [group, record] : catalog->groups()) std::ignore = find(group);
  }
  const auto call = std::make_shared<Call>(Call{std::move(reply)});
  const auto finish = [this, call] {
    if (call->reply != nullptr) std::exchange(call->reply, nullptr)(known_status());
  };
  // Only the timer owns the reply, so that no other thread destroys it.
  const std::function<void()> count = [this, weak = std::weak_ptr(call)] {
    const auto alive = weak.lock();
    if (alive == nullptr || --alive->missing > 0 || alive->reply == nullptr) return;
    std::exchange(alive->reply, nullptr)(known_status());
  };
  for (const auto& [group, local] : groups_) call->missing += local->refresh(count) ? 1 : 0;
  count();
  if (call->reply != nullptr) shared_.after(kStatusWaitsFor, finish);
}

std::vector<GroupStatus> LocalGroups::known_status() const {
  const Catalog* const catalog = shared_.catalog();
  std::vector<GroupStatus> status;
  status.reserve(groups_.size());
  for (const auto& [group, local] : groups_) status.push_back(local->status(catalog));
  for (const auto& [group, why] : kept_) {
    auto place = std::ranges::lower_bound(status, group, {}, &GroupStatus::id);
    if (place == status.end() || place->id != group) place = status.insert(place, {.id = group});
    place->phase = GroupPhase::kFailed;
    place->failure = why;
  }
  return status;
}

}  // namespace synod::groups
