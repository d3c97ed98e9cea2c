// A job that a connection puts together from its requests.
#pragma once

#include <string>
#include <vector>

#include "store/commands/command.hpp"
#include "store/server/backend.hpp"

namespace store {

[[nodiscard]] inline synod::StateVersion version_needed_by(const Command& command, Text request) {
  return std::max<synod::StateVersion>(command.since, request.size() > kBatchBytesMax ? 1 : 0);
}

struct Draft {
  Job job = {};
  // The requests that this node answers itself, one for each gap in the answer.
  std::vector<std::string> gap_requests = {};
  std::vector<Text> names = {};  // Of the commands that the state runs, and of brackets.
  std::size_t count = 0;
  std::size_t bytes = 0;
  bool is_pipeline = false;  // Its requests are still the start of the client's input.

  // `command` is null for a request that only concerns this node. That one stays out of the log.
  void add(const Command* command, Text request) {
    job.batch.requests += command != nullptr ? request : kGap;
    note(command, request);
  }
  // The same, but the caller puts the request into the batch.
  void note(const Command* command, Text request) {
    if (has_gap(command)) gap_requests.emplace_back(request);
    ++count;
    bytes += request.size();
    if (command == nullptr) return;
    names.push_back(command->name);
    job.version = std::max(job.version, version_needed_by(*command, request));
    if (command->effect != kReads) job.route = Route::kLog;
  }
  // MULTI or EXEC, within a pipeline.
  void note_bracket(Text name, Text request) {
    names.push_back(name);
    ++count;
    bytes += request.size();
  }
  [[nodiscard]] std::size_t held() const {
    std::size_t all = sizeof(Draft) + bytes + 64 * gap_requests.size();
    for (const Watch& watch : job.batch.watches) all += sizeof(watch) + watch.key.size();
    return all;
  }
};

}  // namespace store
