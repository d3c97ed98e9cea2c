#include "sqlite/open_files.hpp"

#include <algorithm>
#include <cstdint>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "base/per_process.hpp"
#include "database/file.hpp"

namespace synod::detail {
namespace {

std::size_t open_databases_max() {
  constexpr std::uint64_t kDescriptorsEach = 13;  // With two readers.
  const std::uint64_t all = database::descriptors_max();
  const std::uint64_t for_others = std::min(all, std::max<std::uint64_t>(64, all / 16));
  return std::max<std::uint64_t>((all - for_others) / kDescriptorsEach, SqliteOpenFiles::kKept);
}

}  // namespace

SqliteOpenFiles& SqliteOpenFiles::of_process() { return per_process<SqliteOpenFiles>(::getpid()); }

void SqliteOpenFiles::enter(Member& member, const std::string& path) {
  const std::size_t count_max = open_databases_max();
  std::unique_lock lock(mutex_);
  if (open_.size() >= count_max) close_down_to(count_max - 1, Clock::time_point::max(), lock);
  if (open_.size() >= count_max) {
    database::require(absl::UnavailableError(
        "cannot open " + path + ", because the limit on open files allows only " +
        std::to_string(count_max) + " databases, and these are in use: raise the limit"));
  }
  open_.insert(&member);
  if (open_.size() <= kKept || is_sweeping_) return;
  if (sweeper_.joinable()) sweeper_.join();
  try {
    sweeper_ = std::thread([this] { sweep(); });
    is_sweeping_ = true;
  } catch (const std::system_error&) {
    return;  // The next database tries again.
  }
}

void SqliteOpenFiles::leave(Member& member) {
  const std::lock_guard lock(mutex_);
  open_.erase(&member);
}

void SqliteOpenFiles::forget(Member& member) {
  std::unique_lock lock(mutex_);
  open_.erase(&member);
  visit_ended_.wait(lock, [&] { return !visited_.contains(&member); });
  if (!open_.empty() || !sweeper_.joinable()) return;
  std::thread dismissed = std::move(sweeper_);
  is_sweeping_ = false;
  lock.unlock();
  sweeper_dismissed_.notify_all();
  dismissed.join();
}

void SqliteOpenFiles::close_down_to(std::size_t kept, Clock::time_point used_before,
                                    std::unique_lock<std::mutex>& lock) {
  std::vector<std::pair<Clock::time_point, Member*>> by_age;
  by_age.reserve(open_.size());
  for (Member* member : open_) by_age.emplace_back(member->used_at(), member);
  std::ranges::sort(by_age, {}, [](const auto& each) { return each.first; });
  for (const auto& each : by_age) {
    Member* const member = each.second;
    if (open_.size() <= kept) return;
    if (!open_.contains(member) || member->used_at() >= used_before) continue;
    if (!visited_.insert(member).second) continue;
    lock.unlock();
    member->try_to_close();
    lock.lock();
    visited_.erase(member);
    visit_ended_.notify_all();
  }
}

void SqliteOpenFiles::sweep() {
  std::unique_lock lock(mutex_);
  const auto is_dismissed = [this] { return sweeper_.get_id() != std::this_thread::get_id(); };
  constexpr auto kPause = std::chrono::milliseconds(kIdleAfter) / 4;
  while (open_.size() > kKept && !sweeper_dismissed_.wait_for(lock, kPause, is_dismissed)) {
    try {
      close_down_to(kKept, Clock::now() - kIdleAfter, lock);
    } catch (const std::bad_alloc&) {
      continue;
    }
  }
  if (!is_dismissed()) is_sweeping_ = false;
}

}  // namespace synod::detail
