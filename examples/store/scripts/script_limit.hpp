// Lowers the limit of work while a script runs.
#pragma once

#include "store/commands/command.hpp"

namespace store::scripts {

// Many clients may call an endless script at once, and a node applies their entries without a
// pause. So after a script has exceeded a limit, it gets little work for two seconds.
class ScriptLimit {
 public:
  ScriptLimit(Call& call, Text sha);
  ScriptLimit(const ScriptLimit&) = delete;
  ~ScriptLimit() { work_.max = outer_max_; }

  // The script has ended with an error that is a limit. Only a write can remember that.
  void on_exceeded(Error& error, bool is_write);

 private:
  Call& call_;
  Work& work_;
  std::uint64_t outer_max_;
  std::string key_;  // In the database of scripts. It holds the time of the last excess.
  bool is_reduced_ = false;
};

}  // namespace store::scripts
