// What the state knows about the nodes' clients. Each item belongs to a process, and ends with it.
#pragma once

#include "store/presence/audience.hpp"
#include "store/presence/wait_queues.hpp"

namespace store {

struct Presence {
  struct Process {
    std::uint64_t pulse = 0;   // Counts its signs of life.
    std::uint64_t report = 0;  // The number of the last one whose counts were taken.

    void serialize(auto& archive) { archive(pulse, report); }
  };

  [[nodiscard]] std::vector<Ticket> tickets_of(ProcessId process) const;
  // Of replies, elements and uploads, it covers only the sizes.
  [[nodiscard]] Digest digest() const;
  // Returns false if the counts are refused, because the report does not follow the last one.
  [[nodiscard]] bool count(const Report& report);
  // Returns false if the bytes before the part are missing.
  [[nodiscard]] bool add(const Part& part);

  void serialize(auto& archive) { archive(processes, audience, waiters, uploads); }

  std::map<ProcessId, Process> processes;
  Audience audience;
  WaitQueues waiters;
  std::map<Ticket, std::string> uploads;
};

}  // namespace store
