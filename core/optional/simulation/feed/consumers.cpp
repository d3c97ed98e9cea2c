#include "simulation/feed/consumers.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <string>
#include <utility>

#include <synod/feed.hpp>

namespace synod::simulation {
namespace {

constexpr Duration kConsumerPauseMax = std::chrono::milliseconds(100);
constexpr Duration kConsumerIdleMax = std::chrono::seconds(1);
constexpr Duration kConsumerAbsenceMax = std::chrono::seconds(20);

Feed* feed_of(const SimulatedNode& node) {
  return node.up() ? dynamic_cast<Feed*>(node.decoration(Feed::kName)) : nullptr;
}

// Any of these may cost a kept file. A crash may not.
bool has_had_errors(const SimulatedDisk& disk) {
  const DiskCounts& counts = disk.counts();
  const std::uint64_t failures = counts.read_errors + counts.write_errors + counts.open_errors +
                                 counts.rename_errors + counts.sync_errors;
  return failures + counts.changes + counts.misread > 0;
}

std::string text_of_answer(const PageOrError& answer) {
  if (!answer.ok()) return std::string(answer.status().message());
  return std::to_string(answer->entries.size()) + " entries up to r" + to_string(answer->through);
}

}  // namespace

Consumers::Consumers(World& world, Workload::Nodes& nodes, const Faults& faults, std::uint64_t seed)
    : world_(world),
      nodes_(nodes),
      prng_(seed),
      disks_fill_up_(faults.has(Fault::kDiskFull)),
      releases_(prng_.chance(0.2)) {
  if (!faults.has(Fault::kFeed)) return;
  world.feeds = std::make_shared<FeedChecker>(world.checker);
  world.make_feed = [this](NodeId node, std::uint64_t life) { return make_feed(node, life); };
}

// Most feeds keep little in memory and all on the disk. Some nodes get theirs only at a restart.
std::unique_ptr<FeedSource> Consumers::make_feed(NodeId node, std::uint64_t life) {
  constexpr std::array<std::uint64_t, 4> kMemoryBytes = {0, 256, 4096, 8u << 20};
  if (life == 1 && node != NodeId(1) && prng_.chance(0.1)) return nullptr;
  Feed::Options options;
  options.memory_bytes = kMemoryBytes.at(prng_.below(kMemoryBytes.size()));
  options.readers_max = 1 + prng_.below(3);
  if (prng_.chance(0.1)) options.calls_max = 2;
  if (prng_.chance(0.05)) options.keep_bytes = prng_.below(96u << 10);
  if (disks_fill_up_ || options.keep_bytes < Feed::Options().keep_bytes) {
    world_.feeds->allow_gaps(node, RoundNum::max());
  }
  return std::make_unique<Feed>(options);
}

// --- The course of a run -------------------------------------------------------------------------

void Consumers::begin() {
  if (world_.feeds == nullptr) return;
  for (std::uint64_t count = 1 + prng_.below(3); count > 0; --count) add({});
}

void Consumers::sweep(NodeSet nodes) {
  end();
  for (const auto& node : nodes_) {
    if (world_.feeds == nullptr || !has(nodes, node->id()) || !node->ready()) continue;
    if (feed_of(*node) != nullptr) add({Doing::kSweeping, node.get(), node->applied()});
  }
}

void Consumers::end() {
  for (const auto& each : consumers_) each->doing = Doing::kNothing;
}

bool Consumers::have_swept() const {
  return std::ranges::all_of(consumers_, [this](const auto& each) {
    if (each->doing != Doing::kSweeping || !each->node->in_service()) return true;
    return each->node->ready() &&
           !world_.feeds->has_entry(each->after, std::min(each->goal, each->node->applied()));
  });
}

bool Consumers::has_caught_up(const SimulatedNode& node) const {
  return std::ranges::none_of(consumers_, [&node](const auto& each) {
    return each->doing == Doing::kSweeping && each->node == &node;
  });
}

bool Consumers::waits_at(NodeSet nodes) const {
  return std::ranges::any_of(consumers_, [nodes](const auto& each) {
    return each->doing == Doing::kNothing && each->waits_in != 0 && has(nodes, each->node->id());
  });
}

// --- One consumer --------------------------------------------------------------------------------

void Consumers::add(Consumer consumer) {
  next_after(*consumers_.emplace_back(std::make_unique<Consumer>(consumer)), kConsumerPauseMax);
}

void Consumers::next_after(Consumer& consumer, Duration pause_max) {
  const Duration pause = prng_.between(Duration(1), pause_max);
  world_.scheduler.at(world_.scheduler.now().after(pause), [this, &consumer] { next(consumer); });
}

void Consumers::next(Consumer& consumer) {
  if (consumer.doing == Doing::kRoaming) {
    roam(consumer);
  } else if (consumer.doing != Doing::kSweeping) {
    return;
  }
  SimulatedNode& node = *consumer.node;
  Feed* const feed = feed_of(node);
  if (feed == nullptr || node.paused()) return next_after(consumer, kConsumerIdleMax);
  if (releases_ && consumer.doing == Doing::kRoaming && prng_.chance(0.05)) {
    world_.feeds->allow_gaps(node.id(), consumer.after);
    feed->release(consumer.after);
  }
  const FeedCall call = draw_call(consumer);
  consumer.waits_in = node.lives();
  watch_call(consumer, node.lives());
  feed->follow(call.after, call.options, [this, &consumer, call](const PageOrError& answer) {
    on_answer(consumer, call, answer);
  });
  node.run_turn();
}

void Consumers::roam(Consumer& consumer) {
  if (consumer.node == nullptr || prng_.chance(0.3)) {
    consumer.node = nodes_[prng_.below(nodes_.size())].get();
  }
  if (prng_.chance(0.05)) consumer.after = RoundNum(prng_.below(consumer.after.value() + 1));
}

FeedCall Consumers::draw_call(const Consumer& consumer) {
  const ClusterId cluster = identity_of(world_.name, world_.checker.genesis().value());
  FeedCall call{consumer.node->id(), consumer.after, {}, world_.checker.read_begins(), cluster};
  call.options = {.wait = Duration::zero(), .bytes_max = 4096, .cluster = cluster};
  if (consumer.doing == Doing::kSweeping) return call;
  if (prng_.chance(0.7)) call.options.wait = prng_.between(Duration(1), kConsumerIdleMax);
  call.options.timeout = prng_.between(kConsumerPauseMax, 4 * kConsumerIdleMax);
  call.options.bytes_max = prng_.below(std::uint64_t{1} << prng_.below(14));
  if (prng_.chance(0.2)) call.options.cluster = prng_.chance(0.2) ? world_.name : ClusterId();
  return call;
}

// A process that dies answers nothing.
void Consumers::watch_call(Consumer& consumer, std::uint64_t life) {
  const auto look = [this, &consumer, life, node = consumer.node] {
    if (consumer.node != node || consumer.waits_in != life) return;
    if (node->up() && node->lives() == life) return watch_call(consumer, life);
    consumer.waits_in = 0;
    next(consumer);
  };
  world_.scheduler.at(world_.scheduler.now().after(kConsumerPauseMax), look);
}

void Consumers::on_answer(Consumer& consumer, const FeedCall& call, const PageOrError& answer) {
  if (std::exchange(consumer.waits_in, 0) == 0) {
    return world_.checker.violation("I17", "a call of the feed was answered twice");
  }
  if (world_.tracing()) {
    world_.trace(call.node, "feed after r" + to_string(call.after) + ": " + text_of_answer(answer));
  }
  if (has_had_errors(consumer.node->disk())) world_.feeds->allow_gaps(call.node, RoundNum::max());
  world_.feeds->on_answer(call, answer);
  if (answer.ok()) consumer.after = answer->through;
  if (absl::IsOutOfRange(answer.status())) {
    pass_gap(consumer, round_before_gap(answer.status()));
    return next_after(consumer, kConsumerPauseMax);
  }
  if (answer.ok() && !answer->entries.empty()) {
    ++pages_;
    const bool leaves = consumer.doing == Doing::kRoaming && prng_.chance(0.02);
    return next_after(consumer, leaves ? kConsumerAbsenceMax : kConsumerPauseMax);
  }
  if (answer.ok() && consumer.doing == Doing::kSweeping) consumer.doing = Doing::kCaughtUp;
  next_after(consumer, kConsumerIdleMax);
}

// The consumer asks another node, or starts from a later state.
void Consumers::pass_gap(Consumer& consumer, RoundNum before_gap) {
  consumer.after = before_gap;
  if (consumer.doing == Doing::kRoaming && prng_.chance(0.7)) return;
  const RoundNum last = world_.feeds->last_round();
  const std::uint64_t leap = 1 + prng_.below(1 + last.value() / 16);
  consumer.after = std::min(before_gap.plus(leap), last);
}

}  // namespace synod::simulation
