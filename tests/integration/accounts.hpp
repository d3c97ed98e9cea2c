// File: integration/accounts.hpp
//
// A small state, and nodes of it over TCP on this machine.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include <fcntl.h>
#include <gtest/gtest.h>
#include <stdlib.h>
#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/use_future.hpp>

#include <synod/decorations/delegation.hpp>
#include <synod/decorations/recommended.hpp>
#include <synod/node.hpp>
#include <synod/status.hpp>

namespace synod::test {

struct Deposit {
  std::int64_t amount = 0;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(amount);
  }
};

struct AtLeast {
  std::int64_t amount = 0;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(amount);
  }
};

struct Account {
  using Entry = Deposit;
  using Outcome = std::int64_t;
  using Query = AtLeast;

  Outcome apply(const ApplyContext&, const Deposit& deposit) { return total += deposit.amount; }
  bool answer(const AtLeast& wanted) const { return total >= wanted.amount; }
  std::uint64_t digest() const { return static_cast<std::uint64_t>(total); }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(total);
  }

  std::int64_t total = 0;
};

struct Save {
  using Result = std::string;
  std::int64_t amount = 0;

  [[nodiscard]] Deposit entry() const { return {amount}; }
  static Result project(const Account::Outcome& total) { return "now " + std::to_string(total); }
};

inline std::int64_t total_of(const Account& account) { return account.total; }

inline std::optional<AppendErrorKind> kind_of_error(const absl::Status& status) {
  const std::optional<AppendError> error = append_error(status);
  return error.has_value() ? std::optional(error->kind) : std::nullopt;
}

// Reserves a port until the process ends, with a socket that is bound but does not listen. The
// system then gives the port to nobody who asks for any port, and refuses callers. A node can still
// listen there, again and again, because both sockets have SO_REUSEADDR.
inline std::uint16_t reserve_port() {
  asio::io_context io;
  asio::ip::tcp::acceptor holder(io, asio::ip::tcp::v4());
  holder.set_option(asio::socket_base::reuse_address(true));
  holder.bind({asio::ip::address_v4::loopback(), 0});
  const std::uint16_t port = holder.local_endpoint().port();
  EXPECT_EQ(fcntl(holder.release(), F_SETFD, FD_CLOEXEC), 0);
  return port;
}

inline std::vector<Member> members_on_free_ports(std::size_t count) {
  std::vector<Member> members;
  for (std::size_t i = 0; i < count; ++i) {
    members.push_back(
        {.id = NodeId(i + 1), .address = "127.0.0.1:" + std::to_string(reserve_port())});
  }
  return members;
}

class TemporaryDirectory {
 public:
  TemporaryDirectory() {
    std::string pattern = std::filesystem::temp_directory_path() / "synod-node-XXXXXX";
    path_ = mkdtemp(pattern.data());
  }
  ~TemporaryDirectory() { std::filesystem::remove_all(path_); }
  TemporaryDirectory(const TemporaryDirectory&) = delete;
  TemporaryDirectory& operator=(const TemporaryDirectory&) = delete;

  [[nodiscard]] std::string part(NodeId id) const { return path_ + "/" + to_string(id); }

 private:
  std::string path_;
};

using AccountNode = Node<Account>;

inline NodeOptions options_of(NodeId id, const std::vector<Member>& members) {
  return {.id = id,
          .cluster = "accounts",
          .members = members,
          .found_alone = members.size() == 1,
          .founding_delay = Duration(0),
          .found = Found::kAutomatically};
}

inline std::unique_ptr<AccountNode> make_node(asio::io_context& io, NodeId id,
                                              const std::vector<Member>& members,
                                              StorageFactory storage) {
  auto node = std::make_unique<AccountNode>(
      io, options_of(id, members), tcp(members[id.value() - 1].address), std::move(storage));
  decorate_recommended(*node);
  return node;
}

// An io_context with threads of its own, which end when nothing is left to do.
class Threads {
 public:
  explicit Threads(int count = 2) : work_(io.get_executor()) {
    for (int i = 0; i < count; ++i) {
      threads_.emplace_back([this] { io.run(); });
    }
  }
  ~Threads() { finish(); }
  // Returns once everything has ended by itself.
  void finish() {
    work_.reset();
    for (std::thread& thread : threads_) {
      thread.join();
    }
    threads_.clear();
  }

  asio::io_context io;

 private:
  asio::executor_work_guard<asio::io_context::executor_type> work_;
  std::vector<std::thread> threads_;
};

class Cluster3 {
 public:
  explicit Cluster3(asio::io_context& io) : Cluster3(io, [](NodeId) { return memory(); }) {}
  template <class MakeStorage>
  Cluster3(asio::io_context& io, MakeStorage storage) : members(members_on_free_ports(3)) {
    std::vector<std::future<absl::Status>> started;
    for (const Member& member : members) {
      nodes.push_back(make_node(io, member.id, members, storage(member.id)));
      started.push_back(nodes.back()->async_start(asio::use_future));
    }
    for (auto& start : started) {
      const absl::Status status = start.get();
      EXPECT_TRUE(status.ok()) << status;
    }
  }
  void shut_down() {
    std::vector<std::future<absl::Status>> ended;
    for (auto& node : nodes) {
      ended.push_back(node->async_shut_down(asio::use_future));
    }
    for (auto& end : ended) {
      EXPECT_TRUE(end.get().ok());
    }
  }

  std::vector<Member> members;
  std::vector<std::unique_ptr<AccountNode>> nodes;
};

}  // namespace synod::test
