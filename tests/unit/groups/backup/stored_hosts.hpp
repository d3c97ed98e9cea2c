// Hosts in real directories, and the command synod-journal.
#pragma once

#include <array>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <stdexcept>

#include <gmock/gmock.h>
#include <cereal/types/string.hpp>

#include <synod/decorations/membership.hpp>
#include <synod/groups/backup.hpp>
#include <synod/log.hpp>
#include <synod/sqlite.hpp>

#include "integration/accounts.hpp"
#include "tools/journal/synod_journal.hpp"

namespace synod::groups::test {

namespace fs = std::filesystem;
using ::testing::HasSubstr;

// Each entry is added to the text. Its members never change.
struct FixedText {
  using Entry = std::string;
  using Outcome = std::uint64_t;

  Outcome apply(const ApplyContext& /*context*/, const Entry& more) {
    if (more == "throw") throw std::runtime_error("a mistake");
    return text.append(more).size();
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(text);
  }

  std::string text;
};

// The same in a database, and it can move.
struct StoredText {
  using Database = Sqlite;
  using Entry = std::string;
  using Outcome = std::uint64_t;

  void create(Sqlite& db) const { db.execute("CREATE TABLE parts (part TEXT)"); }
  Outcome apply(const ApplyContext& /*context*/, const Entry& more, Sqlite& db) {
    db.execute("INSERT INTO parts VALUES (?)", more);
    return db.first<std::int64_t>("SELECT sum(length(part)) FROM parts").value_or(0);
  }
  auto components() { return std::tie(members); }

  Membership members;
};

class StoredHosts : public ::testing::Test {
 public:
  ~StoredHosts() override {
    for (auto& each : hosts_) each = nullptr;
    threads_.finish();
  }

 protected:
  Host& host(std::uint64_t id) { return *hosts_.at(id - 1); }
  [[nodiscard]] std::string path(std::uint64_t id, const std::string& name) const {
    return directory_.part(NodeId(id)) + "/" + name;
  }
  // Directories and databases of the present generation.
  [[nodiscard]] std::string data(std::uint64_t id) const {
    return path(id, "data-" + std::to_string(generation_));
  }

  absl::Status try_start(std::uint64_t id) {
    HostOptions options;
    options.machines = synod::test::options_of(NodeId(id), machines_);
    options.machines.cluster = "texts";
    options.machines.cluster_id = identity_;
    options.machines.tuning.append_timeout = std::chrono::seconds(60);
    options.machines.log = [this](const LogRecord& record) {
      const std::lock_guard lock(mutex_);
      log_ += describe(record) + "\n";
    };
    options.placement.spreads_leaders = false;
    if (!racks_.empty()) options.rack = racks_.at(id - 1);
    adjust_(options.machines);
    const std::string databases = data(id) + "-databases/";
    fs::create_directories(databases);
    hosts_.at(id - 1) =
        std::make_unique<Host>(threads_.io.get_executor(), std::move(options),
                               tcp(machines_.at(id - 1).address), shared_journal(data(id)));
    decorate_recommended(host(id));
    host(id).define("fixed", [](NodeParts parts) { return decorated(parts.make<FixedText>()); });
    host(id).define("stored", [databases](NodeParts parts) {
      const std::string file = databases + std::to_string(parts.group.value());
      return decorated(parts.make<StoredText>(sqlite(file)));
    });
    if (eraser_ != nullptr) host(id).on_erase(std::bind_front(eraser_, id, databases));
    return host(id).async_start(asio::use_future).get();
  }
  template <class S>
  static Node<S> decorated(Node<S> node) {
    decorate_recommended(node);
    return node;
  }
  void start(std::uint64_t id) { ASSERT_EQ(try_start(id), absl::OkStatus()); }
  void stop(std::uint64_t id) {
    ASSERT_TRUE(host(id).async_shut_down(asio::use_future).get().ok());
  }
  void start_all() {
    for (const Member& machine : machines_) start(machine.id.value());
  }
  void stop_all() {
    for (const Member& machine : machines_) stop(machine.id.value());
  }

  void create(std::uint64_t group, const char* kind, const std::vector<std::uint64_t>& machines) {
    GroupPlan plan{kind};
    for (const std::uint64_t id : machines) plan.members.push_back({NodeId(id)});
    const auto created =
        host(machines[0]).async_create(GroupId(group), plan, asio::use_future).get();
    ASSERT_EQ(created, absl::OkStatus());
  }
  template <class S = FixedText>
  std::shared_ptr<Node<S>> node(std::uint64_t id, std::uint64_t group) {
    return host(id).async_open<S>(GroupId(group), asio::use_future).get().value();
  }
  // Returns the length of the whole text.
  template <class S = FixedText>
  std::uint64_t add(std::uint64_t id, std::uint64_t group, const std::string& more) {
    return node<S>(id, group)->async_append(more, asio::use_future).get().value();
  }
  absl::Status locate(std::uint64_t id, std::uint64_t group) {
    return host(id).async_locate(GroupId(group), asio::use_future).get().status();
  }
  absl::StatusOr<Backup> back_up(std::uint64_t id, std::uint32_t keep = 3,
                                 Consistency consistency = kLinearizable) {
    return async_back_up(host(id), path(id, "backups"), {keep}, consistency, asio::use_future)
        .get();
  }

  void await(const std::function<bool()>& holds) {
    const auto give_up = std::chrono::steady_clock::now() + std::chrono::minutes(2);
    while (!holds()) {
      ASSERT_LT(std::chrono::steady_clock::now(), give_up) << log();
      asio::steady_timer(threads_.io, std::chrono::milliseconds(5)).wait();
    }
  }
  // Waits until this machine votes in the group, among so many members.
  template <class S = FixedText>
  void await_member(std::uint64_t id, std::uint64_t group, std::size_t members) {
    await([&] {
      const auto opened = host(id).async_open<S>(GroupId(group), asio::use_future).get();
      if (!opened.ok()) return false;
      const NodeStatus status = (*opened)->async_status(asio::use_future).get();
      return status.participation == Participation::kActive && status.cluster != nullptr &&
             status.cluster->members.size() == members;
    });
  }
  std::string log() {
    const std::lock_guard lock(mutex_);
    return log_;
  }

  // Whether synod-journal ends with this status, and prints these words.
  ::testing::AssertionResult tool_says(const tools::Words& command, int status,
                                       const std::string& words) {
    struct Collector final : tools::Output {
      void write(Stream /*stream*/, std::string_view more) override { text += more; }
      void set(tools::Fields /*fields*/) override {}
      void add(const char* /*list*/, tools::Fields /*fields*/) override {}
      std::string text;
    } output;
    const bool holds = tools::run_journal(command, output) == status;
    printed_ = output.text;
    return ::testing::AssertionResult(holds && printed_.find(words) != std::string::npos)
           << printed_;
  }
  // Begins the next generation, in which only machine 1 has a directory.
  void recover(tools::Words words) {
    ++generation_;
    words.insert(words.begin(), {"recover", "--into", data(1)});
    ASSERT_TRUE(tool_says(words, 0, "cluster_id="));
    take_identity();
  }
  void take_identity() {
    identity_ = ClusterId(std::stoull(printed_.substr(printed_.rfind('=') + 1), nullptr, 16));
  }

  std::function<void(NodeOptions&)> adjust_ = [](NodeOptions& /*options*/) {};
  // Gets the machine, the folder of its databases, and the group.
  std::function<absl::Status(std::uint64_t, const std::string&, GroupId)> eraser_;
  std::vector<Member> machines_ = synod::test::members_on_free_ports(3);
  std::vector<std::string> racks_;  // By machine, or empty.
  int generation_ = 1;
  ClusterId identity_;
  std::string printed_;
  synod::test::TemporaryDirectory directory_;
  std::mutex mutex_;
  std::string log_;
  synod::test::Threads threads_;
  std::array<std::unique_ptr<Host>, 5> hosts_;
};

}  // namespace synod::groups::test
