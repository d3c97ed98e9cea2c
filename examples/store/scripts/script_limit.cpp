#include "store/scripts/script_limit.hpp"

#include "store/scripts/interpreter.hpp"

namespace store::scripts {
namespace {

constexpr Time kReducedMilliseconds = 2000;
constexpr std::uint64_t kReducedWork = 2 * kMillisecondOfWork;

}  // namespace

ScriptLimit::ScriptLimit(Call& call, Text sha)
    : call_(call),
      work_(call.database.work()),
      outer_max_(work_.max),
      key_(std::string(sha) + " exceeded") {
  const KeepsSelection selection(call.database);
  call.database.select(kScriptDatabase);
  if (const std::optional<Text> time = call.database.string(key_)) {
    is_reduced_ = std::abs(call.database.now() - to_integer(*time)) < kReducedMilliseconds;
  }
  work_.max = std::min(work_.max, work_.done + (is_reduced_ ? kReducedWork : kScriptWorkMax));
}

void ScriptLimit::on_exceeded(Error& error, bool is_write) {
  if (work_.max == outer_max_) return;  // It was the caller's limit.
  // Otherwise a transaction of different endless scripts would hold up all nodes for many seconds.
  if (call_.is_in_transaction) work_.done = kWorkMax + 1;
  if (error.text == kTooMuchWork) {
    error.text = is_reduced_
                     ? "ERR the script runs too long: it has just exceeded a limit, and gets less "
                       "time for two seconds"
                     : "ERR the script runs too long: do less at a time";
  }
  if (!is_write || is_reduced_ || has_no_reserve(call_)) return;
  const KeepsSelection selection(call_.database);
  call_.database.select(kScriptDatabase);
  call_.database.put_string(key_, std::to_string(call_.database.now()));
}

}  // namespace store::scripts
