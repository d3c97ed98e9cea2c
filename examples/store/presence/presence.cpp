#include "store/presence/presence.hpp"

namespace store {

std::vector<Ticket> Presence::tickets_of(ProcessId process) const {
  std::vector<Ticket> tickets;
  const auto add_from = [&](const auto& by_ticket) {
    for (auto at = by_ticket.lower_bound({process, 0});
         at != by_ticket.end() && at->first.process == process; ++at) {
      tickets.push_back(at->first);
    }
  };
  add_from(waiters.all());
  add_from(uploads);
  return tickets;
}

Digest Presence::digest() const {
  Digest all = waiters.held();
  for (const auto& [id, process] : processes) all = mixed(all, id, process.pulse, process.report);
  for (const auto& [ticket, bytes] : uploads)
    all = mixed(all, ticket.process, ticket.number, bytes.size());
  for (const auto& [ticket, waiter] : waiters.all()) {
    all = mixed(all, ticket.process, ticket.number, waiter.database, waiter.phase, waiter.place,
                waiter.request.size());
  }
  for (const Topic topic : {kChannel, kPattern, kShardChannel}) {
    for (const auto& [name, counts] : audience.of(topic)) {
      for (const auto& [id, count] : counts) all = mixed(all, topic, text_digest(name), id, count);
    }
  }
  return all;
}

bool Presence::count(const Report& report) {
  Process& process = processes[report.process];
  ++process.pulse;
  // A report that has timed out may arrive after later ones.
  if (report.number <= process.report) return false;
  if (report.follows != 0 && report.follows != process.report) return false;
  if (report.follows == 0 && process.report != 0) audience.forget(report.process);
  process.report = report.number;
  for (const Subscribers& each : report.counts) audience.set(report.process, each);
  return true;
}

bool Presence::add(const Part& part) {
  ++processes[part.ticket.process].pulse;
  std::string& bytes = uploads[part.ticket];
  if (bytes.size() != part.offset) return false;
  bytes += part.bytes;
  return true;
}

}  // namespace store
