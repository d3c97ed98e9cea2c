// File: stall.hpp
//
// What the watchdog reports if the program's code keeps a thread of a node for too long.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include <synod/types.hpp>

namespace synod {

// The code that a thread is in.
enum class StallPlace : std::uint8_t {
  kOther,     // Unknown: any handler of the node's executor, or no thread runs that executor.
  kApply,     // The state's apply(), or an observer of Node::on_applied().
  kHook,      // A hook of a decoration.
  kHandler,   // The completion handler of an append or a read.
  kObserver,  // An observer of Node::on_event().
  kAnswer,    // The state's answer(), or the function of a read.
  kSave,      // Saving the state for a snapshot, or loading that snapshot on trial.
  kLoad,      // Loading the state from a snapshot.
  kDigest,    // The state's digest().
  kVoter,     // A function of the voter.
};

// What a stalled thread does.
enum class StallCause : std::uint8_t {
  kUnknown,   // The watchdog cannot tell which thread it is, or cannot look at it.
  kComputes,  // Slow work, or an endless loop.
  kBlocked,   // It sleeps, or waits for a lock or a system call.
  kOwnCall,   // It has called its own node and waits, as in `use_future.get()`. That never ends.
};

// A stay of a thread in one function, longer than WatchOptions::stall_after.
struct Stall {
  StallPlace place = StallPlace::kOther;        // Where it is.
  StallCause cause = StallCause::kUnknown;      // Why it stays.
  RoundNum round = RoundNum(0);                 // Of the entry, for kApply.
  std::string decoration = {};                  // Its name, for kHook.
  std::chrono::system_clock::time_point since;  // By the machine's clock; up to a second late.
  // False: only the writer of a state on disk is stuck, and the node still votes and answers.
  bool stops_node = true;
  std::string text = {};  // For a person: all of this, and what to do.
  SYNOD_PRINTED(place, cause, round, decoration, since, stops_node, text);
};

SYNOD_PRINTS_NAMES(StallPlace);
SYNOD_PRINTS_NAMES(StallCause);

}  // namespace synod
