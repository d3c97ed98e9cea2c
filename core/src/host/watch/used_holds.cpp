#include "host/watch/used_holds.hpp"

#include <atomic>
#include <mutex>
#include <utility>

namespace synod::watch::used_holds {
namespace {

// Never freed, because a signal handler may read it at any time.
struct UsedHold {
  const UsedHold* const next;
  const std::weak_ptr<NoteWriter> writer;
  const std::string path;
  const std::string note;
  mutable std::atomic<bool> is_removed = false;
};

std::mutex g_holds_mutex;  // For all but the signal handler.
std::atomic<const UsedHold*> g_newest_hold = nullptr;

}  // namespace

void add(const std::shared_ptr<NoteWriter>& writer, std::string note) {
  const std::lock_guard lock(g_holds_mutex);
  g_newest_hold = new UsedHold{g_newest_hold, writer, writer->path(), std::move(note)};
}

void remove(const NoteWriter& writer) {
  const std::lock_guard lock(g_holds_mutex);
  for (const UsedHold* hold = g_newest_hold; hold != nullptr; hold = hold->next) {
    if (hold->path == writer.path()) hold->is_removed = true;
  }
}

void renew_at(const std::string& path) {
  for (const UsedHold* hold = g_newest_hold; hold != nullptr; hold = hold->next) {
    if (hold->path != path) continue;
    if (!hold->is_removed) write_note(path.c_str(), hold->note);
    return;
  }
}

void renew_all() {
  const std::lock_guard lock(g_holds_mutex);
  for (const UsedHold* hold = g_newest_hold; hold != nullptr; hold = hold->next) {
    const std::shared_ptr<NoteWriter> writer = hold->writer.lock();
    if (writer != nullptr && !hold->is_removed) writer->put(hold->note);
  }
}

void renew_all_before_death() {
  for (const UsedHold* hold = g_newest_hold; hold != nullptr; hold = hold->next) {
    if (!hold->is_removed && !hold->writer.expired()) write_note(hold->path.c_str(), hold->note);
  }
}

}  // namespace synod::watch::used_holds
