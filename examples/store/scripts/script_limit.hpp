// Lowers the limit of work while a script runs.
#pragma once

#include "store/commands/command.hpp"

namespace store::scripts {

// Many clients may call an endless script at once, and a node applies their entries without a
// pause. So after a script has exceeded a limit, it is on probation for some seconds: each excess
// leaves the next call an eighth of the work. A call that needs more does not fail. It is undone,
// and its node sends it again when the probation is over.
//
// A transaction or a session cannot send it again. There the probation concerns only a call with
// the same words as the first one.
//
// At version 1, each call gets 2 ms for two seconds, and fails if it needs more.
class ScriptLimit {
 public:
  // Only a write can remember an excess.
  ScriptLimit(Call& call, Text sha, bool is_write);
  ScriptLimit(const ScriptLimit&) = delete;
  ~ScriptLimit() { work_.max = outer_max_; }

  // The script has ended with an error that is a limit.
  void on_exceeded(Error& error);

 private:
  struct Probation {
    Time end = 0;
    std::int64_t excesses = 0;
    std::int64_t first_words = 0;  // A fingerprint.
  };

  // These require that the database of scripts is selected.
  [[nodiscard]] std::uint64_t allowance_at_version_1();
  [[nodiscard]] std::uint64_t allowance();
  void on_exceeded_at_version_1(Error& error);
  void put_on_probation(Error& error);

  [[nodiscard]] Time probation_length() const;
  [[nodiscard]] bool can_defer() const { return call_.may_wait() && call_.batch.once == 0; }

  Call& call_;
  Work& work_;
  std::uint64_t outer_max_;
  std::string key_;  // In the database of scripts.
  bool is_write_;
  bool is_reduced_ = false;
  std::optional<Probation> probation_;
};

}  // namespace store::scripts
