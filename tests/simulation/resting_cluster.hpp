// A simulated cluster whose nodes rest (ADR 64), with the recommended decorations. The tests play
// the host.
#pragma once

#include <gtest/gtest.h>

#include <synod/decorations/leases.hpp>
#include <synod/decorations/membership.hpp>

#include "decorations/component_cluster.hpp"

namespace synod::simulation {

using namespace std::chrono_literals;

using Counts = std::map<std::string, std::uint64_t>;

struct Locked : CountingBase {
  auto components() { return std::tie(members, leases); }

  Membership members;
  Leases leases;
};

// The tests count the protocol's messages, and one counts the notes of this decoration.
inline void leave_out_outcome_check(DecorationList& list) {
  std::erase_if(list, [](const auto& each) { return each->name() == "outcome_check"; });
}

// Node 1 leads, and all nodes rest.
class RestingCluster : public ComponentCluster<Locked> {
 public:
  explicit RestingCluster(std::uint64_t size = 3, std::uint64_t spares = 0,
                          void (*change)(DecorationList&) = leave_out_outcome_check)
      : ComponentCluster(size, spares) {
    adjust = change;
    options.replica.rests = true;
    options.replica.scrub_bytes_per_second = 0;
    begin();
    EXPECT_TRUE(falls_silent());
  }

  // The host tells all other nodes.
  void report(std::uint64_t id, Presence presence) {
    for (auto& other : nodes) {
      if (other->ready() && other->id() != NodeId(id)) other->see(NodeId(id), presence);
    }
  }
  void cut(std::uint64_t one, std::uint64_t other) {
    for (const auto& [from, to] : {std::pair(one, other), std::pair(other, one)}) {
      world.network.cut(NodeId(from), NodeId(to));
      node(from).see(NodeId(to), Presence::kUnheard);
    }
  }
  void replace_disk(std::uint64_t id) {
    node(id).crash();
    node(id).expect_memory_loss();
    node(id).replace_disk({}, NodeId(id));
  }

  // The others hear of the end and of the return, as from a host.
  void stop(std::uint64_t id) {
    node(id).kill();
    world.network.close_connections(NodeId(id), NodeId(id));
    report(id, Presence::kUnheard);
    run(1s);
  }
  void restart(std::uint64_t id) {
    report(id, Presence::kAnew);
    node(id).start();
  }
  // That node is down during one append, which may need a new leader.
  void miss_an_append(std::uint64_t id) {
    stop(id);
    EXPECT_TRUE(count_at(id == 1 ? 2 : 1));
    EXPECT_TRUE(falls_silent());
  }
  // Until it has all entries, and rests.
  [[nodiscard]] bool restart_and_catch_up(std::uint64_t id) {
    restart(id);
    return run_until(1500ms, [&] {
      return node(id).ready() && node(id).applied() == node(2).applied() && rests(id);
    });
  }
  // One append on slow links, which are quick afterwards.
  void stretch_time_outs() {
    world.network.set_conditions({.delay_min = 300ms});
    count_later(1, [](bool /*ok*/) {});
    run(1200ms);
    world.network.set_conditions({.delay_min = 1ms});
  }
  // From now on, `kinds` counts the messages.
  void count_kinds() {
    lose([this](NodeId /*from*/, NodeId /*to*/, const Message& message) {
      ++kinds[std::string(type_of(message))];
      return false;
    });
  }
  // Whether that node leaves its rest within `time`.
  [[nodiscard]] bool wakes(std::uint64_t id, Duration time) {
    return run_until(time, [&] { return !rests(id); });
  }

  [[nodiscard]] std::uint64_t sent() const { return world.network.stats().sent; }
  [[nodiscard]] bool rests(std::uint64_t id) { return node(id).view().is_resting; }
  // Whether, after the timers that run once, no node that runs has a deadline.
  [[nodiscard]] bool falls_silent() {
    run(11min);
    return std::ranges::all_of(nodes, [](const auto& each) {
      return !each->ready() || (each->view().is_resting && each->deadline() == Timestamp::max());
    });
  }
  [[nodiscard]] Duration time_of_append(std::uint64_t id) {
    const Timestamp began = now();
    return count_at(id) ? now().since(began) : Duration::max();
  }
  [[nodiscard]] Duration time_of_read(std::uint64_t id) {
    const Timestamp began = now();
    const auto answer = std::make_shared<std::optional<bool>>();
    node(id).read({.done = [answer](const absl::Status& status) { *answer = status.ok(); }});
    return wait(answer) ? now().since(began) : Duration::max();
  }

  Counts kinds;
};

}  // namespace synod::simulation
