#include "host/watch/stall_text.hpp"

#include <algorithm>
#include <array>

#include <absl/time/time.h>

#include <synod/asio_runtime.hpp>

namespace synod::watch {
namespace {

std::string stuck_code(const Stall& stall) {
  switch (stall.place) {
    case StallPlace::kApply:
      return "apply() for the entry of round " + to_string(stall.round);
    case StallPlace::kHook:
      return "a hook of the decoration " + stall.decoration;
    case StallPlace::kHandler:
      return "the handler of an append or a read";
    case StallPlace::kObserver:
      return "an observer of the node's events";
    case StallPlace::kAnswer:
      return "answer() for a query, or the function of a read,";
    case StallPlace::kSave:
      return "the saving of the state for a snapshot, or its loading on trial,";
    case StallPlace::kLoad:
      return "the loading of the state from a snapshot";
    case StallPlace::kDigest:
      return "the state's digest()";
    case StallPlace::kVoter:
      return "a function of the voter";
    case StallPlace::kOther:
      break;
  }
  return "work on the node's executor";
}

const char* cause_text(StallCause cause) {
  switch (cause) {
    case StallCause::kComputes:
      return ": it computes, slowly or in an endless loop";
    case StallCause::kBlocked:
      return ": it sleeps, or waits for a lock or a system call";
    case StallCause::kOwnCall:
      return ": it has called this node and waits, as with use_future and get(), but the node "
             "needs "
             "that thread to answer";
    case StallCause::kUnknown:
      break;
  }
  return "";
}

std::string way_out(const Stall& stall, std::optional<std::uint64_t> group) {
  if (stall.cause == StallCause::kOwnCall) {
    return "Restart the node, and correct the program: use a callback or co_await there";
  }
  if (stall.place == StallPlace::kApply) {
    return "If it does not end, correct the program, or void the entry: run " +
           skip_command(stall.round, group) +
           " at each node that hangs, restart those nodes, and run it again";
  }
  if (stall.place == StallPlace::kSave || stall.place == StallPlace::kDigest) {
    return "If it does not end, restart the node. After two restarts from here, it avoids that "
           "call";
  }
  if (stall.place != StallPlace::kOther) return "If it does not end, restart the node";
  return "That may be any handler, many slow entries, or a disk that hangs; or no "
         "thread runs the executor. If it does not end, restart the node";
}

}  // namespace

const char* name_of(StallPlace place) {
  constexpr std::array kNames = {"executor", "apply", "hook", "handler", "observer",
                                 "answer",   "save",  "load", "digest",  "voter"};
  return kNames.at(static_cast<std::size_t>(place));
}

const char* name_of(StallCause cause) {
  constexpr std::array kNames = {"unknown", "computes", "blocked", "own-call"};
  return kNames.at(static_cast<std::size_t>(cause));
}

std::chrono::sys_seconds time_of_day(Timestamp moment) {
  const Duration age = std::max(AsioRuntime::boot_time(), moment).since(moment);
  return std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now() - age);
}

std::string stall_text(const Stall& stall, std::optional<std::uint64_t> group) {
  return (stall.stops_node ? "the node hangs: " : "the database's writer hangs: ") +
         stuck_code(stall) + " has not ended since " +
         absl::FormatTime("%Y-%m-%dT%H:%M:%SZ", absl::FromChrono(stall.since),
                          absl::UTCTimeZone()) +
         cause_text(stall.cause) + ". " + way_out(stall, group);
}

std::string end_text(const Stall& stall) {
  const auto took = std::chrono::system_clock::now() - stall.since;
  return stuck_code(stall) + " has ended, after about " +
         std::to_string(std::chrono::round<std::chrono::seconds>(took).count()) + " s";
}

std::string death_text(const Stall& place, bool is_avoided) {
  return "the node's last process died, or was killed, while " + stuck_code(place) + " ran" +
         (is_avoided ? ". That has happened before, so this process avoids the call until the node "
                       "is stopped in order and started again"
                     : ". If that happens again, look for a bug there");
}

std::string long_read_text() {
  return "answer() for a query, or the function of a read, has kept a reader of the database for "
         "seconds. If it does not end, and other reads time out, restart the node";
}

std::string command_for(std::optional<std::uint64_t> group) {
  return group.has_value() ? "synod --group " + std::to_string(*group) : "synod";
}

std::string skip_command(RoundNum round, std::optional<std::uint64_t> group) {
  return '`' + command_for(group) + " skip " + to_string(round) + '`';
}

std::string hold_flags(RoundNum round, std::optional<std::uint64_t> group) {
  return "--hold-before " + to_string(round) +
         (group > 0 ? " --set watch.hold_group=" + std::to_string(*group) : "");
}

}  // namespace synod::watch
