// Three hosts over TCP on this machine, which share two threads.
#pragma once

#include <array>
#include <atomic>
#include <functional>
#include <map>
#include <mutex>

#include <gmock/gmock.h>
#include <cereal/types/string.hpp>

#include <synod/decorations/membership.hpp>
#include <synod/groups/host.hpp>
#include <synod/log.hpp>

#include "integration/accounts.hpp"

namespace synod::groups::test {

using synod::test::Account;
using synod::test::Deposit;

struct MovableAccount : Account {
  auto components() { return std::tie(members); }
  Membership members;
};

// The second type of state. Its constructor takes an argument.
struct Diary {
  using Entry = std::string;
  using Outcome = std::string;

  explicit Diary(std::string first) : last(std::move(first)) {}
  Outcome apply(const ApplyContext& /*context*/, const Entry& line) {
    return std::exchange(last, line.substr(0, 100));
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(last);
  }

  std::string last;
};

inline GroupPlan plan_of(std::string kind, const std::vector<std::uint64_t>& machines = {1, 2, 3}) {
  GroupPlan plan{std::move(kind)};
  for (const std::uint64_t id : machines) plan.members.push_back({NodeId(id)});
  return plan;
}

class ThreeHosts : public ::testing::Test {
 public:
  ~ThreeHosts() override {
    for (auto& host : hosts_) host = nullptr;
    threads_.finish();
  }

 protected:
  using Storages = std::function<std::unique_ptr<GroupStorages>(const std::string& directory)>;

  Host& host(std::uint64_t id) { return *hosts_.at(id - 1); }
  [[nodiscard]] std::string directory_of(std::uint64_t id) const {
    return directory_.part(NodeId(id));
  }

  // Not started yet.
  Host& make(std::uint64_t id) {
    HostOptions options;
    options.machines.id = NodeId(id);
    options.machines.cluster = "hosts";
    (id <= founders_ ? options.machines.members : options.machines.peers) =
        std::vector(machines_.begin(), machines_.begin() + static_cast<std::ptrdiff_t>(founders_));
    options.machines.founding_delay = Duration::zero();
    options.machines.found = Found::kAutomatically;
    options.machines.tuning.append_timeout = std::chrono::seconds(60);
    options.machines.log = [](const LogRecord& /*record*/) {};
    adjust_(options);
    hosts_.at(id - 1) = std::make_unique<Host>(threads_.io.get_executor(), std::move(options),
                                               communicator_(machines_.at(id - 1).address),
                                               storages_(directory_of(id)));
    if (decorates_machines_) decorate_recommended(host(id));
    host(id).define("account", [this](NodeParts parts) {
      note_made(parts);
      Node<Account> node = parts.make<Account>();
      decorate_recommended(node);
      return node;
    });
    host(id).define("movable", [](NodeParts parts) {
      Node<MovableAccount> node = parts.make<MovableAccount>();
      decorate_recommended(node);
      return node;
    });
    host(id).on_erase([this](GroupId /*group*/) {
      ++erased_;
      return ok();
    });
    host(id).define("diary", [](NodeParts parts) { return parts.make<Diary>(arguments("empty")); });
    prepare_(id, host(id));
    return host(id);
  }
  void start(std::uint64_t id) { ASSERT_EQ(make(id).async_start(asio::use_future).get(), ok()); }
  void start_all() {
    for (std::uint64_t id = 1; id <= 3; ++id) start(id);
  }
  void stop(std::uint64_t id) { ASSERT_EQ(host(id).async_shut_down(asio::use_future).get(), ok()); }

  absl::Status add_machine(std::uint64_t id) {
    std::promise<absl::Status> added;
    auto result = added.get_future();
    link_to(host(1).core())
        ->call(
            &MemberControl::change,
            [own = std::move(added)](const absl::Status& done) mutable { own.set_value(done); },
            MemberChange().add(NodeId(id), machines_.at(id - 1).address));
    return result.get();
  }

  absl::Status create(std::uint64_t id, std::uint64_t group, const GroupPlan& plan) {
    return host(id).async_create(GroupId(group), plan, asio::use_future).get();
  }
  // Creates the groups at once, through all machines, and waits until they serve everywhere.
  void create_accounts(std::uint64_t first, std::uint64_t last) {
    std::vector<std::future<absl::Status>> created;
    for (std::uint64_t group = first; group <= last; ++group) {
      created.push_back(
          host(1 + group % 3).async_create(GroupId(group), plan_of("account"), asio::use_future));
    }
    for (auto& each : created) ASSERT_EQ(each.get(), ok());
    for (std::uint64_t group = first; group <= last; ++group) {
      for (std::uint64_t id = 1; id <= 3; ++id) ASSERT_EQ(try_open(id, group).status(), ok());
    }
  }
  absl::Status remove(std::uint64_t id, std::uint64_t group) {
    return host(id).async_remove(GroupId(group), asio::use_future).get();
  }
  template <class S = Account>
  absl::StatusOr<std::shared_ptr<Node<S>>> try_open(std::uint64_t id, std::uint64_t group) {
    return host(id).async_open<S>(GroupId(group), asio::use_future).get();
  }
  // These three throw if they fail.
  std::int64_t deposit(std::uint64_t id, std::uint64_t group, std::int64_t amount) {
    return try_open(id, group)
        .value()
        ->async_append(Deposit{amount}, asio::use_future)
        .get()
        .value();
  }
  std::int64_t total(std::uint64_t id, std::uint64_t group) {
    const auto node = try_open(id, group).value();
    return node->async_read(&synod::test::total_of, asio::use_future).get().value();
  }
  std::string write(std::uint64_t id, std::uint64_t group, const std::string& line) {
    return try_open<Diary>(id, group).value()->async_append(line, asio::use_future).get().value();
  }

  void save_catalog(std::uint64_t id) {
    std::promise<absl::Status> taken;
    auto result = taken.get_future();
    host(id).core()->post(
        &NodeCore::take_snapshot,
        [own = std::move(taken)](const absl::StatusOr<SavedSnapshot>& saved) mutable {
          own.set_value(saved.status());
        });
    ASSERT_EQ(result.get(), ok());
  }

  HostStatus status(std::uint64_t id) { return host(id).async_status(asio::use_future).get(); }
  // Waits until the status has the property.
  void await(std::uint64_t id, const std::function<bool(const HostStatus&)>& holds) {
    for (int look = 0; look < 2'000'000; ++look) {
      if (holds(status(id))) return;
    }
    FAIL() << "machine " << id << " has not reached the expected status";
  }

  // The option `cluster_id` of each account that the machine has made for the group.
  std::vector<ClusterId> made(std::uint64_t id, std::uint64_t group) {
    const std::lock_guard lock(mutex_);
    return made_[{NodeId(id), GroupId(group)}];
  }
  static absl::Status ok() { return absl::OkStatus(); }

  std::function<void(HostOptions&)> adjust_ = [](HostOptions& /*options*/) {};
  Storages storages_ = [](const std::string& /*directory*/) { return memories(); };
  std::function<CommunicatorFactory(const std::string& address)> communicator_ =
      [](const std::string& address) { return tcp(address); };
  std::function<void(std::uint64_t, Host&)> prepare_ = [](std::uint64_t /*id*/, Host& /*host*/) {};
  bool decorates_machines_ = true;
  std::uint64_t founders_ = 3;
  std::atomic<int> erased_ = 0;

 private:
  void note_made(const NodeParts& parts) {
    const std::lock_guard lock(mutex_);
    made_[{parts.options.id, parts.group}].push_back(parts.options.cluster_id);
  }

  synod::test::TemporaryDirectory directory_;
  std::vector<Member> machines_ = synod::test::members_on_free_ports(3);
  std::mutex mutex_;
  std::map<std::pair<NodeId, GroupId>, std::vector<ClusterId>> made_;
  synod::test::Threads threads_;
  std::array<std::unique_ptr<Host>, 3> hosts_;
};

inline auto is_error(absl::StatusCode code, const std::string& words) {
  return ::testing::AllOf(
      ::testing::Property(&absl::Status::code, code),
      ::testing::ResultOf([](const absl::Status& status) { return std::string(status.message()); },
                          ::testing::HasSubstr(words)));
}

}  // namespace synod::groups::test
