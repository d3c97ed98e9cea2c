// Machines with a budget, a journal station and real runners, in virtual time.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <gmock/gmock.h>

#include <synod/simulation/simulated_disk.hpp>
#include <synod/status.hpp>

#include "groups/memory/budget_share.hpp"
#include "groups/station/station.hpp"
#include "node/runner.hpp"
#include "unit/node/small_world.hpp"

namespace synod::testing {

using groups::GroupId;
using groups::JournalStation;
using ::testing::HasSubstr;

// One machine's disk, with its station and what that has reported.
class Site {
 public:
  Site(World& world, std::uint64_t id) : disk(Prng(id)), world_(world), id_(id) {
    disk.faults().delay_min = disk.faults().delay_max = std::chrono::microseconds(300);
  }

  [[nodiscard]] JournalStation::Post post() const {
    return [&world = world_](absl::AnyInvocable<void()> work) {
      world.at(world.now(), std::move(work));
    };
  }
  void start() {
    budget = std::make_shared<groups::MemoryBudget>(budget_bytes);
    groups::StorageHooks hooks = hooks_of(budget);
    hooks.tuning = tuning;
    if (take_snapshot != nullptr) hooks.take_snapshot = take_snapshot;
    hooks.on_hang = [this](bool now) { hangs.push_back(now); };
    hooks.on_failure = [this](const absl::Status& why) { failures.push_back(why); };
    hooks.log = [this](const LogRecord& record) { log += record.text + "\n"; };
    station = std::make_shared<JournalStation>(
        std::make_unique<WorldRuntime>(world_),
        disk.make_file_system([&world = world_](Duration delay, absl::AnyInvocable<void()> work) {
          world.at(world.now().after(delay), std::move(work));
        }),
        post(),
        groups::SharedJournalOptions{{ClusterId(1), NodeId(id_), 64u << 10}, Incarnation(++lives_)},
        "groups");
    station->attach(std::move(hooks));
    std::optional<absl::Status> loaded;
    station->load([&loaded](const auto& listed) { loaded = listed.status(); });
    ASSERT_TRUE(world_.run_until([&] { return loaded.has_value(); }, std::chrono::minutes(1)));
    ASSERT_EQ(*loaded, absl::OkStatus());
  }
  // Requires: its storages are destroyed.
  void stop() {
    world_.run_for(Duration(1));
    station.reset();
  }

  std::uint64_t budget_bytes = 1u << 20;
  Tuning tuning = {.scrub_bytes_per_second = 0};
  std::function<void(GroupId)> take_snapshot;  // If set, it gets the requests, not the groups.
  SimulatedDisk disk;
  std::shared_ptr<groups::MemoryBudget> budget;
  std::shared_ptr<JournalStation> station;
  std::vector<bool> hangs;
  std::vector<absl::Status> failures;
  std::string log;

 private:
  World& world_;
  std::uint64_t id_;
  std::uint64_t lives_ = 0;
};

// Counts its entries. Its snapshot has `size` bytes more.
class EntryCount final : public StateMachine {
 public:
  explicit EntryCount(std::size_t size) : size_(size) {}
  ApplyResult apply(RoundNum /*round*/, const Entry& entry) override {
    count += entry.kind == EntryKind::kState ? 1 : 0;
    return {};
  }
  void skip(RoundNum /*round*/, const Entry& /*entry*/, SkipReason /*reason*/) override {}
  [[nodiscard]] std::shared_ptr<const Cluster> cluster() const override { return nullptr; }
  [[nodiscard]] std::uint64_t concurrency() const override { return 256; }
  bool save(Bytes& out) const override {
    ByteWriter(out).u64(count);
    out.resize(out.size() + size_);
    return true;
  }
  bool load(std::span<const std::byte> bytes) override {
    count = ByteReader(bytes).u64();
    return true;
  }
  void drop() override { count = 0; }

  std::uint64_t count = 0;

 private:
  std::size_t size_;
};

// Every group has a resting node on each machine. Appends go to machine 1.
class Sites : public ::testing::Test {
 public:
  ~Sites() override { stop(); }

 protected:
  class Link final : public Communicator {
   public:
    Link(Sites& sites, std::uint64_t group) : sites_(sites), group_(group) {}
    void start(const LocalIdentity& self, Receiver& its) override {
      self_ = self;
      receiver = &its;
    }
    void belong(ClusterId id) override { self_.cluster = id; }
    void send(std::span<const Outgoing> turn) override {
      for (const Outgoing& each : turn) {
        for (const NodeId to : each.to) carry(to, each.message);
      }
    }
    void reach(const std::vector<Member>& members) override {
      for (const Member& member : members) receiver->sees(member.id, Presence::kHeard);
    }
    void stop() override { receiver = nullptr; }

    Receiver* receiver = nullptr;

   private:
    void carry(NodeId to, const Message& message) {
      ++sites_.messages_[group_];
      if (to == sites_.cut_off_ || self_.id == sites_.cut_off_) return;
      Received received{self_.id, self_.incarnation, message, self_.cluster, true};
      sites_.world_.at(
          sites_.world_.now().after(std::chrono::microseconds(100)),
          [&sites = sites_, place = std::pair(to.value(), group_), received]() mutable {
            const auto found = sites.nodes_.find(place);
            if (found == sites.nodes_.end()) return;
            if (Receiver* const end = found->second->link.receiver) end->receive({&received, 1});
          });
    }

    Sites& sites_;
    std::uint64_t group_;
    LocalIdentity self_;
  };

  struct GroupNode {
    GroupNode(Sites& sites, Site& site, std::uint64_t id, std::uint64_t group)
        : runtime(sites.world_),
          storage(site.station->storage(GroupId(group), false, site.post())),
          state(sites.state_bytes_),
          link(sites, group),
          runner(sites.options_of(id, group), runtime, *storage, link, state, nullptr,
                 share(site, group)) {
      runner.start([this](const absl::Status& status) { started = status; });
    }
    static std::vector<std::unique_ptr<Decoration>> share(Site& site, std::uint64_t group) {
      std::vector<std::unique_ptr<Decoration>> one;
      one.push_back(
          std::make_unique<groups::BudgetShare>(site.budget, GroupId(group), site.post()));
      return one;
    }

    WorldRuntime runtime;
    std::unique_ptr<Storage> storage;
    EntryCount state;
    Link link;
    Runner runner;
    std::optional<absl::Status> started;
  };

  void start(std::uint64_t machines, std::uint64_t groups) {
    for (std::uint64_t id = 1; id <= machines; ++id) {
      Site& each = sites_.try_emplace(id, world_, id).first->second;
      adjust_(each);
      each.start();
    }
    for (std::uint64_t id = 1; id <= machines; ++id) {
      for (std::uint64_t group = 1; group <= groups; ++group) add_node(id, group);
    }
    for (const auto& each : nodes_) {
      const Runner& runner = each.second->runner;
      ASSERT_TRUE(wait([&] { return runner.view().participation == Participation::kActive; }));
    }
  }
  GroupNode& add_node(std::uint64_t id, std::uint64_t group) {
    return *(nodes_[{id, group}] = std::make_unique<GroupNode>(*this, site(id), id, group));
  }
  void stop() {
    nodes_.clear();
    for (auto& [id, each] : sites_) each.stop();
  }
  Site& site(std::uint64_t id = 1) { return sites_.at(id); }
  GroupNode& node(std::uint64_t id, std::uint64_t group) { return *nodes_.at({id, group}); }

  // Keeps `peak_` up to date after each step.
  [[nodiscard]] bool wait(const std::function<bool()>& condition) {
    return world_.run_until(
        [&] {
          peak_ = std::max(peak_, *alive_ + site().station->status().live_bytes);
          return condition();
        },
        std::chrono::minutes(2));
  }
  // The payload counts in `alive_` for as long as anything refers to it. A batch of several
  // small entries has copies, so a test of retained memory lets each group append one at a time.
  void append(std::uint64_t group, std::size_t size) {
    auto& own = alive_of_.try_emplace(group, std::make_shared<std::uint64_t>()).first->second;
    *own += size;
    *alive_ += size;
    const std::shared_ptr<Bytes> bytes(new Bytes(size), [all = alive_, own](const Bytes* ended) {
      *own -= ended->size();
      *all -= ended->size();
      delete ended;
    });
    AppendRequest request;
    request.entry.kind = EntryKind::kState;
    request.entry.payload = Payload(bytes, *bytes);
    request.deadline = world_.now().after(std::chrono::minutes(1));
    ++pending_;
    request.done = [this, group](const absl::StatusOr<AppendReceipt>& result) {
      --pending_;
      result.ok() ? void(++appended_[group]) : errors_.push_back(result.status());
    };
    node(1, group).runner.append(std::move(request));
  }
  // All these groups append at the same time, each one entry after the other.
  void append_in_step(std::uint64_t first, std::uint64_t last, int count, std::size_t size) {
    for (int step = 0; step < count; ++step) {
      for (std::uint64_t group = first; group <= last; ++group) append(group, size);
      ASSERT_TRUE(wait([this] { return pending_ == 0; }));
      ASSERT_THAT(errors_, ::testing::IsEmpty());
    }
  }
  void expect_level(std::uint64_t id, std::uint64_t group) {
    EXPECT_TRUE(wait([&] { return node(id, group).state.count == appended_[group]; }));
  }

  std::function<void(Site&)> adjust_ = [](Site& /*site*/) {};
  std::size_t state_bytes_ = 0;
  NodeId cut_off_;
  World world_;
  std::shared_ptr<std::uint64_t> alive_ = std::make_shared<std::uint64_t>();
  std::map<std::uint64_t, std::shared_ptr<std::uint64_t>> alive_of_;
  std::uint64_t peak_ = 0;  // Of the payloads, and the live bytes of machine 1's journal.
  std::uint64_t pending_ = 0;
  std::map<std::uint64_t, std::uint64_t> appended_;
  std::map<std::uint64_t, std::uint64_t> messages_;
  std::vector<absl::Status> errors_;

 private:
  RunnerOptions options_of(std::uint64_t id, std::uint64_t group) {
    RunnerOptions options;
    options.replica.cluster = ClusterId(group);
    options.replica.id = NodeId(id);
    options.replica.seed = ++seeds_;
    options.replica.founding_delay = Duration::zero();
    options.replica.found_alone = sites_.size() == 1;
    options.replica.rests = true;
    derive_from_rests(options.replica);
    options.replica.scrub_bytes_per_second = 0;
    for (const auto& each : sites_)
      options.replica.founders.members.push_back({NodeId(each.first)});
    return options;
  }

  std::uint64_t seeds_ = 0;
  std::map<std::uint64_t, Site> sites_;
  std::map<std::pair<std::uint64_t, std::uint64_t>, std::unique_ptr<GroupNode>> nodes_;
};

}  // namespace synod::testing
