#include "groups/machine.hpp"

#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <functional>
#include <memory>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include <asio/io_context.hpp>

#include <synod/decorations/membership.hpp>
#include <synod/decorations/recommended.hpp>
#include <synod/groups/host.hpp>
#include <synod/log.hpp>
#include <synod/tcp_communicator.hpp>

#include "cluster/asio_control.hpp"
#include "cluster/blob.hpp"
#include "cluster/closed_loop.hpp"

namespace synod::bench {
namespace {

struct MovableCount : BlobCount {
  auto components() { return std::tie(members); }

  Membership members;
};

template <class State>
Node<State> make_node(groups::NodeParts parts) {
  Node<State> node = parts.make<State>();
  decorate_recommended(node);
  return node;
}

using GroupNode = Node<BlobCount>;
using Next = std::function<void()>;
using Step = std::function<void(std::size_t place, const Next& next)>;

// How many groups a machine works on at once, outside the loads.
constexpr std::size_t kGroupsAtOnce = 500;

void require_ok(const absl::Status& status, const char* what) {
  if (status.ok()) return;
  (void)std::fprintf(stderr, "%s failed: %s\n", what, status.ToString().c_str());
  _exit(1);
}

// Takes a step for each place in a range. No step may end inside its call.
struct Walk : std::enable_shared_from_this<Walk> {
  std::size_t place = 0;
  std::size_t end = 0;
  Step step;
  Next done;
  std::size_t at_once = 0;
  std::size_t under_way = 0;

  void go_on() {
    while (place < end && under_way < at_once) {
      ++under_way;
      step(place++, [self = shared_from_this()] {
        --self->under_way;
        self->go_on();
      });
    }
    if (under_way == 0) done();
  }
};

NodeOptions machine_options(const MachinePlan& plan) {
  NodeOptions options;
  options.id = plan.id;
  options.cluster = "bench";
  options.members = plan.machines;
  options.founding_delay = Duration(0);
  options.found = Found::kAutomatically;
  options.tuning.append_timeout = std::chrono::seconds(30);
  options.log = [](const LogRecord& record) {
    if (record.level < LogLevel::kError) return;
    (void)std::fprintf(stderr, "%s: %s\n", record.source.c_str(), record.text.c_str());
  };
  return options;
}

// All of it runs on one thread.
class Machine {
 public:
  Machine(asio::io_context& io, Control& control, const MachinePlan& plan)
      : plan_(plan), control_(io, control, [this](const Command& command) { obey(command); }) {
    const auto started = [this](const absl::Status& status) {
      require_ok(status, "the start");
      control_.start();
    };
    CommunicatorFactory port = tcp(plan.machines[plan.id.value() - 1].address);
    if (plan.is_alone) {
      nodes_.push_back(std::make_shared<GroupNode>(io, machine_options(plan), std::move(port),
                                                   journal(plan.directory)));
      decorate_recommended(*nodes_[0]);
      nodes_[0]->async_start(started);
      return;
    }
    host_.emplace(io.get_executor(), groups::HostOptions{.machines = machine_options(plan)},
                  std::move(port), groups::shared_journal(plan.directory));
    decorate_recommended(*host_);
    host_->define("blobs", &make_node<BlobCount>);
    host_->define("movable", &make_node<MovableCount>);
    host_->async_start(started);
  }

 private:
  void obey(const Command& command) {
    if (command.order == Order::kSample) return sample();
    if (command.order == Order::kCreate) return create(command.value, {"blobs", plan_.machines});
    if (command.order == Order::kCreateMovable) {
      return create(command.value, {"movable", {plan_.machines[0], plan_.machines[1]}});
    }
    if (command.order == Order::kDrain) return drain(NodeId(command.value));
    if (command.order == Order::kOpen) return open(command.value);
    if (command.order == Order::kBurst) return burst();
    if (command.order == Order::kSurvey) return survey();
    if (command.order == Order::kRecover) return recover(NodeId(command.value));
    loaded_ = command.order == Order::kSpread ? places_led_by(plan_.id) : Places{0};
    loop_.set(loaded_.empty() ? 0 : command.value);
    answers_at_end_ = command.value == 0 && loop_.outstanding() > 0;
    if (!answers_at_end_) control_.answer(loop_.sample());
    fill();
  }

  using Places = std::vector<std::size_t>;  // In nodes_.

  void walk(std::size_t first, std::size_t end, Step step, Next done = nullptr,
            std::size_t at_once = kGroupsAtOnce) {
    const auto walk = std::make_shared<Walk>();
    walk->place = first;
    walk->end = end;
    walk->at_once = at_once;
    walk->step = std::move(step);
    walk->done = done != nullptr ? std::move(done) : [this] { control_.answer({}); };
    walk->go_on();
  }

  void create(std::size_t groups, const groups::GroupPlan& plan) {
    std::vector<groups::GroupId> ids;
    while (created_ < groups) ids.emplace_back(++created_);
    host_->async_create_all(ids, plan, [this](const absl::Status& status) {
      require_ok(status, "a creation");
      control_.answer({});
    });
  }

  // It answers at once, because the parent waits only so long.
  void drain(NodeId machine) {
    host_->async_drain(machine, [](const absl::StatusOr<groups::Remainder>& remainder) {
      require_ok(remainder.status(), "a drain");
    });
    control_.answer({});
  }

  void open(std::size_t groups) {
    const std::size_t first = nodes_.size();
    nodes_.resize(groups);
    walk(first, groups, [this](std::size_t place, const Next& next) {
      host_->async_open<BlobCount>(
          groups::GroupId(place + 1),
          [this, place, next](const absl::StatusOr<std::shared_ptr<GroupNode>>& node) {
            require_ok(node.status(), "an opening");
            nodes_[place] = *node;
            read(place, next);
          });
    });
  }

  void read(std::size_t place, const Next& next) {
    nodes_[place]->async_read([](const BlobCount& state) { return state.count; },
                              [next](const absl::StatusOr<std::uint64_t>& count) {
                                require_ok(count.status(), "a read");
                                next();
                              });
  }

  void append(std::size_t place, const Next& next) {
    nodes_[place]->async_append(blob_, [next](const absl::StatusOr<std::uint64_t>& count) {
      require_ok(count.status(), "an append");
      next();
    });
  }

  void survey() {
    if (plan_.is_alone) {
      nodes_[0]->async_status([this](const NodeStatus& status) {
        control_.answer({.leader = status.leader.id().value(),
                         .unsettled = status.leader.is_known() ? 0u : 1u});
      });
      return;
    }
    host_->async_status([this](const groups::HostStatus& status) {
      Sample sample{.elections_of_machines = status.machines.activity.leader_changes};
      leaders_.clear();
      for (const groups::GroupStatus& group : status.groups) {
        leaders_.push_back(group.node.leader);
        const bool is_settled = group.node.is_resting && group.node.leader == group.intended_leader;
        sample.unsettled += is_settled ? 0 : 1;
        sample.elections += group.node.leader_changes;
        sample.rounds += group.node.applied.value();
      }
      sample.completed = places_led_by(plan_.id).size();
      sample.groups = leaders_.size();
      sample.leader = leaders_.empty() ? 0 : leaders_.front().value();
      control_.answer(sample);
    });
  }

  void burst() {
    const Places places = places_led_by(plan_.id);
    const Step step = [this, places](std::size_t turn, const Next& next) {
      append(places[turn], next);
    };
    walk(0, places.size(), step, nullptr, places.size());
  }

  [[nodiscard]] Places places_led_by(NodeId machine) const {
    Places places;
    for (std::size_t place = 0; place < leaders_.size(); ++place) {
      if (leaders_[place] == machine) places.push_back(place);
    }
    return places;
  }

  // Machines 1 and 2 survive.
  void recover(NodeId dead) {
    Places places;
    for (std::size_t place = 0; place < leaders_.size(); ++place) {
      const bool is_orphan = leaders_[place] == dead || leaders_[place] == NodeId();
      if ((is_orphan ? NodeId(1 + place % 2) : leaders_[place]) == plan_.id)
        places.push_back(place);
    }
    walk(0, places.size(),
         [this, places](std::size_t turn, const Next& next) { append(places[turn], next); });
  }

  void fill() {
    for (std::uint32_t missing = loop_.missing(); missing > 0; --missing) {
      loop_.begin();
      nodes_[loaded_[++turn_ % loaded_.size()]]->async_append(
          blob_, [this, began_at = monotonic_now()](const absl::StatusOr<std::uint64_t>& count) {
            require_ok(count.status(), "an append");
            loop_.end(began_at, monotonic_now(), true);
            fill();
          });
    }
    if (loop_.outstanding() > 0 || !std::exchange(answers_at_end_, false)) return;
    control_.answer(loop_.sample());
  }

  void sample() {
    const auto sum = std::make_shared<Sample>(loop_.sample());
    const Step add = [this, sum](std::size_t place, const Next& next) {
      nodes_[place]->async_status([sum, next](const NodeStatus& status) {
        sum->messages += status.stats.messages_sent;
        sum->turns += status.stats.turns;
        sum->writes += status.stats.writes;
        next();
      });
    };
    walk(0, nodes_.size(), add, [this, sum] {
      host_->async_status([this, sum](const groups::HostStatus& status) {
        for (const PeerTraffic& peer : status.machines.network.peers) sum->bytes += peer.sent;
        sum->syncs = status.storage.batches;
        control_.answer(*sum);
      });
    });
  }

  const MachinePlan& plan_;
  AsioControl control_;
  std::optional<groups::Host> host_;
  std::vector<std::shared_ptr<GroupNode>> nodes_;  // By their groups' ids.
  std::vector<NodeId> leaders_;                    // Likewise, as of the last survey.
  std::size_t created_ = 0;
  Blob blob_;
  ClosedLoop loop_;
  Places loaded_;
  std::size_t turn_ = 0;
  bool answers_at_end_ = false;  // Of the load.
};

}  // namespace

void run_machine(Control& control, const MachinePlan& plan) {
  asio::io_context io(1);
  Machine machine(io, control, plan);
  io.run();
}

}  // namespace synod::bench
