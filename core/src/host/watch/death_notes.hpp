// What a node remembers of its process's deaths in apply().
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include <absl/status/status.h>

#include <synod/replica.hpp>
#include <synod/types.hpp>

#include "host/watch/note_writer.hpp"

namespace synod::watch {

// A storage that has a directory for the notes.
class InDirectory {
 public:
  [[nodiscard]] virtual const std::string& directory() const = 0;

 protected:
  ~InDirectory() = default;
};

// One small file, which names a round and counts the deaths in its entry. Only a fatal signal or a
// hang writes it, so no other end of the process can count. It needs no sync: if it is lost, the
// node tries the entry once more. Any thread may call these functions. Only open() and note_death()
// touch the disk themselves.
class DeathNotes {
 public:
  static constexpr int kHang = 0;  // In place of a signal.

  // Reads the file, and ignores it if another program wrote it. Until then, nothing is noted.
  // Returns the entry that the node must not try.
  [[nodiscard]] std::optional<EntryHold> open(std::string path);
  // Counts one death more than there were at open(). Returns errno, or 0. Safe in a signal handler.
  [[nodiscard]] int note_death(RoundNum round, int signal) const;
  // The same, for a process that may be killed during a hang.
  void note_hang(RoundNum round);
  // The entry has not been the process's end after all.
  void take_back(RoundNum round);
  // Makes the next start hold before `round`.
  [[nodiscard]] absl::Status order_hold(RoundNum round);
  // The node has started, and owns its directory. A hold lasts for this start only, so that a
  // correction outside the program's files takes effect too.
  void use_up_hold();
  // Undoes that, if the hold was for this round.
  void renew_hold(RoundNum round);
  // The node has passed the rounds up to this one.
  void forget_up_to(RoundNum passed);
  // Waits a few seconds at most until the file has the effect of these calls.
  [[nodiscard]] absl::Status settle() const;

 private:
  static constexpr std::size_t kDigitsMax = 20;
  using Line = std::array<char, 4 * (kDigitsMax + 1)>;

  [[nodiscard]] int deaths_after_one_in(RoundNum round) const;
  [[nodiscard]] std::string_view format(Line& line, std::uint64_t round, int deaths,
                                        int signal) const;
  void store() const;

  std::mutex mutex_;                    // For all that change the notes.
  std::shared_ptr<NoteWriter> writer_;  // Constant once `is_open_`.
  std::uint64_t program_ = 0;
  std::atomic<bool> is_open_ = false;
  // The deaths of earlier processes.
  std::atomic<std::uint64_t> round_ = 0;
  std::atomic<int> deaths_ = 0;
  int signal_ = kHang;
};

// Calls `on_fatal` on the thread that causes a fatal signal, and then passes the signal on to the
// handler that was there before. Only the first call in a process has an effect.
void intercept_fatal_signals(void (*on_fatal)(int signal));

}  // namespace synod::watch
