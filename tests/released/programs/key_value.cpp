// A port of a key-value server of 0.1, whose state chooses the members. One process runs all nodes.
//
//   program key-value NODES WORD...   starts the nodes ID=ADDRESS,..., each in `new/node-ID`, and
//                                     waits until all of them vote
//
// At each node, the word `members` prints their ids, a key prints its value or `null`, and
// `snapshot` takes one. `KEY=VALUE` is appended at the last node, and `kill` ends the process.
#include <algorithm>
#include <csignal>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <sstream>
#include <thread>

#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>
#include <cereal/types/map.hpp>
#include <cereal/types/optional.hpp>
#include <cereal/types/string.hpp>
#include <cereal/types/vector.hpp>
#include <synod/decorations/recommended.hpp>
#include <synod/node.hpp>

#include "programs.hpp"

namespace released {
namespace {

struct Peer {
  std::uint64_t id = 0;
  std::string address;
  void serialize(auto& archive) { archive(id, address); }
};

struct Command {
  enum class Kind : std::uint8_t { kPut, kErase, kSwap, kTime, kMembers };
  std::uint64_t high = 0;  // The entries of 0.1 have their id in these two.
  std::uint64_t low = 0;
  Kind kind = Kind::kPut;
  std::string key;
  std::string value;
  std::optional<std::string> expected;  // For kSwap. Empty: the key must be absent.
  std::int64_t now = 0;                 // In milliseconds, by the clock of whoever appends.
  std::int64_t lifetime = 0;            // In milliseconds. 0: for ever.
  std::vector<Peer> members;            // For kMembers: the whole new cluster.
  std::uint64_t version = 0;            // For kMembers: how many changes must have come before.

  void serialize(auto& archive) {
    archive(high, low, kind, key, value, expected, now, lifetime, members, version);
  }
};

class Store {
 public:
  using Entry = Command;
  using Outcome = void;

  void apply(const synod::ApplyContext& context, const Command& command) {
    now_ = std::max(now_, command.now);
    std::erase_if(items_, [this](const auto& item) {
      return item.second.until != 0 && item.second.until <= now_;
    });
    using enum Command::Kind;
    if (command.kind == kPut || (command.kind == kSwap && get(command.key) == command.expected)) {
      items_[command.key] = {command.value, command.lifetime == 0 ? 0 : now_ + command.lifetime};
    } else if (command.kind == kErase) {
      items_.erase(command.key);
    } else if (command.kind == kMembers && command.version == changes_.size()) {
      changes_[context.round.value() + kWindow] = command.members;
    }
  }
  [[nodiscard]] std::uint64_t concurrency() const { return kWindow; }
  [[nodiscard]] std::shared_ptr<const synod::Cluster> cluster() const {
    if (changes_.empty()) return nullptr;
    auto cluster = std::make_shared<synod::Cluster>();
    for (const Peer& peer : changes_.rbegin()->second)
      cluster->members.push_back({.id = synod::NodeId(peer.id), .address = peer.address});
    return cluster;
  }
  [[nodiscard]] std::optional<std::string> get(const std::string& key) const {
    const auto item = items_.find(key);
    return item == items_.end() ? std::nullopt : std::optional(item->second.value);
  }
  void serialize(auto& archive) { archive(items_, now_, changes_); }

 private:
  static constexpr std::uint64_t kWindow = 64;

  struct Item {
    std::string value;
    std::int64_t until = 0;
    void serialize(auto& archive) { archive(value, until); }
  };

  std::map<std::string, Item> items_;
  std::int64_t now_ = 0;
  std::map<std::uint64_t, std::vector<Peer>> changes_;  // By the round that 0.1 gave each change.
};

std::vector<synod::Member> members_in(const std::string& list) {
  std::vector<synod::Member> members;
  std::istringstream items(list);
  for (std::string item; std::getline(items, item, ',');) {
    members.push_back(
        {.id = synod::NodeId(std::stoull(item)), .address = item.substr(item.find('=') + 1)});
  }
  return members;
}

// Returns the ids of the members. It waits for ever, because the test limits the time.
std::string wait_until_it_votes(synod::Node<Store>& node) {
  synod::NodeStatus status = node.async_status(asio::use_future).get();
  while (status.participation != synod::Participation::kActive || status.cluster == nullptr) {
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
    status = node.async_status(asio::use_future).get();
  }
  std::string ids;
  for (const synod::Member& member : status.cluster->members)
    ids += (ids.empty() ? "" : ",") + std::to_string(member.id.value());
  return ids;
}

void ask(synod::Node<Store>& node, const std::string& word) {
  const auto read = [&](const Store& store) { return store.get(word).value_or("null"); };
  const std::string value =
      must(node.async_read(synod::kLinearizable, read, asio::use_future).get());
  if (word == "snapshot") {
    must(node.async_take_snapshot(asio::use_future).get());
  } else {
    std::cout << (word == "members" ? wait_until_it_votes(node) : value) << '\n' << std::flush;
  }
}

}  // namespace

int run_key_value(const Words& words) {
  asio::thread_pool pool(1);
  std::deque<synod::Node<Store>> nodes;
  const std::vector<synod::Member> members = members_in(words[0]);
  for (const synod::Member& member : members) {
    synod::NodeOptions options{.id = member.id, .cluster = "kv", .peers = members};
    options.tuning.append_timeout = std::chrono::minutes(1);
    nodes.emplace_back(pool.get_executor(), std::move(options), synod::tcp(member.address),
                       synod::journal("new/node-" + std::to_string(member.id.value())));
    synod::decorate_recommended(nodes.back());
    must(nodes.back().async_start(asio::use_future).get());
  }
  for (synod::Node<Store>& node : nodes) wait_until_it_votes(node);
  for (const std::string& word : std::span(words).subspan(1)) {
    if (word == "kill") std::raise(SIGKILL);
    if (const std::size_t equals = word.find('='); equals != std::string::npos) {
      const Command put{.key = word.substr(0, equals), .value = word.substr(equals + 1)};
      must(nodes.back().async_append(put, asio::use_future).get());
    } else {
      for (synod::Node<Store>& node : nodes) ask(node, word);
    }
  }
  for (synod::Node<Store>& node : nodes) must(node.async_shut_down(asio::use_future).get());
  return 0;
}

}  // namespace released
