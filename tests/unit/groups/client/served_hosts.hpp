// Three hosts with client ports, over TCP on this machine.
#pragma once

#include <map>
#include <mutex>

#include <gmock/gmock.h>
#include <cereal/types/string.hpp>

#include <synod/decorations/membership.hpp>
#include <synod/groups/group_client.hpp>
#include <synod/groups/group_port.hpp>
#include <synod/log.hpp>

#include "integration/accounts.hpp"
#include "support/counters.hpp"

namespace synod::groups::test {

using synod::test::Account;
using synod::test::AtLeast;
using synod::test::Deposit;
using synod::test::kind_of_error;
using ::testing::HasSubstr;

// To a client, it is an Account.
struct MovingAccount : Account {
  auto components() { return std::tie(members); }

  Membership members;
};

struct Rope {
  using Entry = std::string;
  using Outcome = std::string;

  Outcome apply(const ApplyContext& /*context*/, const Entry& more) { return text += more; }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(text);
  }

  std::string text;
};

// Its outcome cannot be serialised, so it cannot serve clients.
struct Private {
  using Entry = std::int64_t;
  struct Outcome {};

  Outcome apply(const ApplyContext& /*context*/, const Entry& /*entry*/) { return {}; }
  template <class Archive>
  void serialize(Archive& /*archive*/) {}
};

// The lines of a client's trace.
class Lines {
 public:
  void add(const std::string& line) {
    const std::lock_guard lock(mutex_);
    lines_.push_back(line);
  }
  [[nodiscard]] std::vector<std::string> with(const std::string& words) const {
    const std::lock_guard lock(mutex_);
    std::vector<std::string> found = lines_;
    std::erase_if(found, [&](const std::string& line) { return line.find(words) == line.npos; });
    return found;
  }

 private:
  mutable std::mutex mutex_;
  std::vector<std::string> lines_;
};

inline std::string message_of(const absl::Status& status) { return std::string(status.message()); }

class ServedHosts : public ::testing::Test {
 public:
  ~ServedHosts() override {
    if (client_.has_value()) client_->async_close(asio::use_future).wait();
    machines_.clear();
    threads_.finish();
  }

 protected:
  static constexpr std::chrono::seconds kLong{100};

  void start(std::uint64_t id) {
    HostOptions options;
    std::vector<Member> founders = members_;
    founders.resize(founders_);
    options.machines = synod::test::options_of(NodeId(id), founders);
    if (id > founders_) std::swap(options.machines.members, options.machines.peers);
    options.machines.cluster = "shop";
    options.machines.tuning.append_timeout = kLong;
    options.machines.log = [](const LogRecord& /*record*/) {};
    machines_.erase(id);
    Machine& machine = machines_[id];
    machine.host = std::make_unique<Host>(
        executor(), std::move(options), tcp(members_.at(id - 1).address),
        is_durable_ ? shared_journal(directory_.part(NodeId(id))) : memories());
    define_kinds(*machine.host);
    GroupPortOptions port;
    adjust_(id, port);
    machine.port = std::make_unique<GroupPort>(*machine.host, port);
    machine.port->offer<Account>("account");
    machine.port->offer<MovingAccount>("movable");
    machine.port->offer<Rope>("rope");
    machine.port->offer<Rope>("mistaken");
    machine.port->offer<synod::test::Counters>("counters");
    ASSERT_EQ(machine.port->listen(address(id)), absl::OkStatus());
    ASSERT_EQ(machine.host->async_start(asio::use_future).get(), absl::OkStatus());
  }
  void start_all() {
    for (std::uint64_t id = 1; id <= 3; ++id) start(id);
  }
  void stop(std::uint64_t id) {
    ASSERT_TRUE(host(id).async_shut_down(asio::use_future).get().ok());
  }

  absl::Status add_machine(std::uint64_t id) {
    const auto added = std::make_shared<std::promise<absl::Status>>();
    link_to(host(1).core())
        ->call(
            &MemberControl::change,
            [added](const absl::Status& status) { added->set_value(status); },
            MemberChange().add(NodeId(id), members_.at(id - 1).address));
    return added->get_future().get();
  }

  Host& host(std::uint64_t id) { return *machines_.at(id).host; }
  std::string& address(std::uint64_t id) { return ports_.at(id - 1).address; }
  asio::any_io_executor executor() { return threads_.io.get_executor(); }

  static GroupPlan plan(const std::vector<std::uint64_t>& members,
                        const std::string& kind = "account") {
    GroupPlan made{kind};
    for (const std::uint64_t id : members) made.members.push_back({NodeId(id)});
    return made;
  }
  void create(std::uint64_t group, const GroupPlan& made) {
    ASSERT_EQ(host(1).async_create(GroupId(group), made, asio::use_future).get(), absl::OkStatus());
  }
  std::shared_ptr<Node<Account>> node(std::uint64_t id, std::uint64_t group) {
    return host(id).async_open<Account>(GroupId(group), asio::use_future).get().value();
  }

  // The client is given only machine 1.
  ClientOptions client_options() {
    ClientOptions options{.nodes = {address(1)}, .cluster = "shop", .timeout = kLong};
    options.patience = std::chrono::seconds(10);
    options.trace = [lines = lines_](const std::string& line) { lines->add(line); };
    return options;
  }
  // It ends its sessions before the hosts stop.
  GroupClient& connect(const ClientOptions& options, GroupClientOptions more = {}) {
    return client_.emplace(executor(), options, more);
  }
  static std::future<absl::StatusOr<std::int64_t>> deposit(const GroupClient& client,
                                                           std::uint64_t group,
                                                           std::int64_t amount = 1,
                                                           const std::string& kind = {}) {
    return client.group<Account>(GroupId(group), kind)
        .async_append(Deposit{amount}, asio::use_future);
  }
  // Whether the condition comes to hold. It should wait for something.
  static bool comes_to_hold(const std::function<bool()>& condition) {
    const auto end = std::chrono::steady_clock::now() + kLong;
    while (std::chrono::steady_clock::now() < end) {
      if (condition()) return true;
    }
    return false;
  }

  std::function<void(std::uint64_t, GroupPortOptions&)> adjust_ = [](auto /*id*/,
                                                                     auto& /*options*/) {};
  bool is_durable_ = false;
  std::size_t founders_ = 3;
  const std::shared_ptr<Lines> lines_ = std::make_shared<Lines>();

 private:
  struct Machine {
    std::unique_ptr<Host> host;
    std::unique_ptr<GroupPort> port;
  };

  static void define_kinds(Host& host) {
    decorate_recommended(host);
    for (const char* const kind : {"account", "mistaken"}) {
      host.define(kind, [](NodeParts parts) {
        Node<Account> made = parts.make<Account>();
        decorate_recommended(made);
        return made;
      });
    }
    host.define("movable", [](NodeParts parts) {
      Node<MovingAccount> made = parts.make<MovingAccount>();
      decorate_recommended(made);
      return made;
    });
    host.define("counters", [](NodeParts parts) {
      auto made = parts.make<synod::test::Counters>();
      decorate_recommended(made);
      return made;
    });
    host.define("rope", [](NodeParts parts) { return parts.make<Rope>(); });
    host.define("private", [](NodeParts parts) { return parts.make<Private>(); });
  }

  synod::test::TemporaryDirectory directory_;
  std::vector<Member> members_ = synod::test::members_on_free_ports(3);
  std::vector<Member> ports_ = synod::test::members_on_free_ports(3);
  synod::test::Threads threads_{3};
  std::map<std::uint64_t, Machine> machines_;
  std::optional<GroupClient> client_;
};

}  // namespace synod::groups::test
