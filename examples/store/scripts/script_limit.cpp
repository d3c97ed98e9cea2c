#include "store/scripts/script_limit.hpp"

#include "store/scripts/interpreter.hpp"

namespace store::scripts {
namespace {

constexpr Time kReducedMilliseconds = 2000;
constexpr std::uint64_t kReducedWork = 2 * kMillisecondOfWork;
constexpr std::int64_t kExcessesMax = 9;  // One digit.

// Of the keys and the arguments.
std::int64_t fingerprint_of_call(const Call& call) {
  Digest all = 0;
  for (const Text word : call.words().subspan(2)) all = mixed(all, text_digest(word));
  return static_cast<std::int64_t>(all >> 1);
}

}  // namespace

ScriptLimit::ScriptLimit(Call& call, Text sha, bool is_write)
    : call_(call),
      work_(call.database.work()),
      outer_max_(work_.max),
      key_(std::string(sha) + " exceeded"),
      is_write_(is_write) {
  const KeepsSelection selection(call.database);
  call.database.select(kScriptDatabase);
  const std::uint64_t allowed = call.version >= 2 ? allowance() : allowance_at_version_1();
  work_.max = std::min(work_.max, work_.done + allowed);
}

void ScriptLimit::on_exceeded(Error& error) {
  if (work_.max != outer_max_) {  // Otherwise it was the caller's limit.
    // A transaction of different endless scripts must not hold up all nodes for many seconds.
    if (call_.is_in_transaction) work_.done = kWorkMax + 1;
    const KeepsSelection selection(call_.database);
    call_.database.select(kScriptDatabase);
    call_.version >= 2 ? put_on_probation(error) : on_exceeded_at_version_1(error);
  }
  if (call_.version < 2) return;
  error.text += error.text.ends_with('.') ? " " : ". ";
  error.text += "The script had no effect";
}

// The key holds the time of the last excess.
std::uint64_t ScriptLimit::allowance_at_version_1() {
  if (const std::optional<Text> time = call_.database.string(key_)) {
    is_reduced_ = std::abs(call_.database.now() - to_integer(*time)) < kReducedMilliseconds;
  }
  return is_reduced_ ? kReducedWork : kScriptWorkMax;
}

void ScriptLimit::on_exceeded_at_version_1(Error& error) {
  if (error.text == kTooMuchWork) {
    error.text = is_reduced_
                     ? "ERR the script runs too long: it has just exceeded a limit, and gets less "
                       "time for two seconds"
                     : "ERR the script runs too long: do less at a time";
  }
  if (!is_write_ || is_reduced_ || has_no_reserve(call_)) return;
  call_.database.put_string(key_, std::to_string(call_.database.now()));
}

// The key expires with the probation. It holds the number of excesses, and then the fingerprint.
std::uint64_t ScriptLimit::allowance() {
  const std::uint64_t full = call_.script_work_max;
  const Record* record = is_write_ ? call_.database.find(key_) : nullptr;
  // The time of the log may have gone back.
  if (record == nullptr || record->expires() - call_.database.now() > probation_length())
    return full;
  const Text text = record->bytes();
  probation_ = {record->expires(), to_integer(text.substr(0, 1)), to_integer(text.substr(1))};
  is_reduced_ =
      full > kReducedWork && (can_defer() || probation_->first_words == fingerprint_of_call(call_));
  return is_reduced_ ? std::max(full >> 3 * probation_->excesses, kReducedWork) : full;
}

void ScriptLimit::put_on_probation(Error& error) {
  const Time now = call_.database.now();
  Probation next =
      probation_.value_or(Probation{now + probation_length(), 0, fingerprint_of_call(call_)});
  next.excesses = std::min(next.excesses + 1, kExcessesMax);
  if (is_write_) {
    call_.database.put_string(
        key_, std::to_string(next.excesses) + std::to_string(next.first_words), next.end);
  }
  if (error.text != kTooMuchWork) return;
  error.text = "ERR the script runs too long: ";
  error.text += is_reduced_ ? "the same call has just exceeded a limit"
                            : "do less at a time, or raise script-work-limit with CONFIG SET";
  if (!is_reduced_ || !can_defer()) return;
  call_.answer.stop = Stop::kDeferred;
  call_.answer.wait.milliseconds = next.end - now + 1;
}

// Its first part has passed when the script has ended. The rest belongs to the other clients.
Time ScriptLimit::probation_length() const {
  return std::max(kReducedMilliseconds,
                  static_cast<Time>(3 * call_.script_work_max / kMillisecondOfWork));
}

}  // namespace store::scripts
