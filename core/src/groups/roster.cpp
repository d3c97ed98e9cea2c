#include "groups/roster.hpp"

#include <utility>

namespace synod::groups {
namespace {

// Group 0 must get its strand back often, because all messages pass it.
constexpr int kGroupsPerTask = 16;

}  // namespace

// A node that has dropped its state may load an older one, and apply changes again.
void Roster::follow(const Catalog& catalog, std::optional<GroupId> changed) {
  if (is_closed_ || catalog.changed_in() <= followed_) return;
  followed_ = catalog.changed_in();
  if (changed.has_value()) {
    follow_one(catalog, *changed);
  } else {
    for (const auto& [group, record] : catalog.groups()) follow_one(catalog, group);
    for (const auto& [group, local] : groups_) follow_one(catalog, group);
  }
  work_later();
}

void Roster::follow_one(const Catalog& catalog, GroupId group) {
  const GroupRecord* const record = catalog.find(group);
  if (record != nullptr && has_member(record->plan, driver_.machine())) {
    std::shared_ptr<LocalGroup>& local = groups_[group];
    if (local == nullptr) local = std::make_shared<LocalGroup>(driver_, group);
    local->follow(*record);
    changed_.insert(group);
  } else if (groups_.contains(group) && catalog.is_removed(group)) {
    changed_.erase(group);
    removed_.insert(group);
  }
}

// A storage that the catalog does not know is left alone: only a recorded removal erases data.
void Roster::begin(const Catalog& catalog, const std::vector<GroupId>& stored) {
  has_begun_ = true;
  for (const GroupId group : stored) {
    if (catalog.is_removed(group)) removed_.insert(group);
  }
  work_later();
}

void Roster::work_later() {
  if (!has_begun_ || (changed_.empty() && removed_.empty())) return;
  if (std::exchange(is_work_posted_, true)) return;
  post_to(driver_.strand(), [self = shared_from_this()] { self->work(); });
}

void Roster::work() {
  is_work_posted_ = false;
  if (is_closed_) return;
  for (int count = 0; count < kGroupsPerTask; ++count) {
    if (!removed_.empty()) {
      retire(removed_.extract(removed_.begin()).value());
    } else if (!changed_.empty()) {
      groups_.at(changed_.extract(changed_.begin()).value())->advance();
    }
  }
  work_later();
}

void Roster::retire(GroupId group) {
  LocalGroup* const local = find(group);
  if (local != nullptr && local->phase() == GroupPhase::kClosing) return;
  ++tasks_;
  if (local == nullptr) return erase(group);
  local->close(removed_error(group), [self = shared_from_this(), group] { self->erase(group); });
}

// After a failure, the next start tries again.
void Roster::erase(GroupId group) {
  storages_.erase(group, [self = shared_from_this(), group](const absl::Status& status) {
    if (!status.ok()) self->driver_.report(group, status);
    self->groups_.erase(group);
    self->removed_.erase(group);
    self->end_task();
  });
}

void Roster::close(const absl::Status& reason, absl::AnyInvocable<void()> done) {
  is_closed_ = true;
  on_closed_ = std::move(done);
  ++tasks_;
  for (const auto& [group, local] : groups_) {
    if (local->phase() == GroupPhase::kClosing) continue;
    ++tasks_;
    local->close(reason, [self = shared_from_this()] { self->end_task(); });
  }
  end_task();
}

void Roster::end_task() {
  if (--tasks_ > 0 || on_closed_ == nullptr) return;
  groups_.clear();
  std::exchange(on_closed_, nullptr)();
}

LocalGroup* Roster::find(GroupId group) const {
  const auto found = groups_.find(group);
  return found != groups_.end() && !removed_.contains(group) ? found->second.get() : nullptr;
}

std::vector<GroupStatus> Roster::status() const {
  std::vector<GroupStatus> status;
  status.reserve(groups_.size());
  for (const auto& [group, local] : groups_) status.push_back(local->status());
  return status;
}

}  // namespace synod::groups
