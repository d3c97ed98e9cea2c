// Uses what is new in 0.3.0. Its states count words. A word that begins with `throw` or `abort`
// makes apply() do that, unless the variable TALLY_CORRECTED is set.
//
//   program node|host                       checks that part, in the working directory
//   program memory|rocksdb|groups FLAG...   serves; the kinds of groups are `memory` and `rocksdb`
//   program client ADDRESS GROUP WORD...    appends the words at once, and reads each `?WORD`;
//                                           GROUP is 0 for a server without groups
//
// The checks listen at 127.0.0.1, on the port COMPAT_FIRST_PORT.
#include <future>
#include <map>
#include <sstream>
#include <stdexcept>
#include <vector>

#include <sys/resource.h>
#include <asio/post.hpp>
#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>
#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>
#include <synod/client.hpp>
#include <synod/config.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/decorations/outcome_check.hpp>
#include <synod/feed.hpp>
#include <synod/groups/config.hpp>
#include <synod/groups/group_client.hpp>
#include <synod/packet_communicator.hpp>
#include <synod/rocksdb.hpp>
#include <synod/state_voter.hpp>

#include "../../0.2/api/expect.hpp"

namespace {

namespace groups = synod::groups;
using asio::use_future;
using Words = std::vector<std::string>;

constexpr char kCluster[] = "tally";

void fail_if_poisoned(const std::string& word) {
  if (std::getenv("TALLY_CORRECTED") != nullptr) return;
  if (word.starts_with("throw")) throw std::runtime_error("no such word");
  if (word.starts_with("abort")) std::abort();
}

// Both states count a word before they fail, so a skip must also undo that.
struct Tally {
  using Entry = std::string;
  using Outcome = void;
  using Query = std::string;
  void apply(const synod::ApplyContext& /*context*/, const Entry& word) {
    ++counts[word];
    fail_if_poisoned(word);
  }
  [[nodiscard]] std::int64_t answer(const Query& word) const {
    return counts.contains(word) ? counts.at(word) : 0;
  }
  void serialize(auto& archive) { archive(counts); }
  auto components() { return std::tie(members); }

  std::map<std::string, std::int64_t> counts;
  synod::Membership members;
};

// It has the entries, queries and answers of Tally, so one client serves for both.
struct TallyOnDisk {
  using Database = synod::RocksDb;
  using Entry = std::string;
  using Outcome = void;
  using Query = std::string;
  void apply(const synod::ApplyContext& /*context*/, const Entry& word, Database& db) {
    db.put(word, std::to_string(std::stoll(db.get(word).value_or("0")) + 1));
    fail_if_poisoned(word);
  }
  [[nodiscard]] std::int64_t answer(const Query& word, Database::View& view) const {
    return std::stoll(view.get(word).value_or("0"));
  }
  auto components() { return std::tie(members); }

  synod::Membership members;
};

// Hands each packet to the communicator with that address. All of them run on one thread.
class Pigeon final : public synod::PacketCommunicator {
 public:
  using Lofts = std::map<std::string, Pigeon*>;

  Pigeon(const synod::HostContext& host, const std::string& address, Lofts& lofts)
      : PacketCommunicator(host.strand, address, host.limits), lofts_(lofts), own_(lofts[address]) {
    own_ = this;
  }
  ~Pigeon() override { own_ = nullptr; }

 private:
  void send_packet(const std::string& address, std::span<const std::byte> packet) override {
    if (Pigeon* const other = lofts_.at(address)) other->deliver(packet);
  }

  Lofts& lofts_;
  Pigeon*& own_;
};

struct RefusesRepeats final : synod::StateVoter<Tally, synod::Silence, std::int64_t> {
  ProposalAnswer judge_entry(const synod::Proposal& /*proposal*/, const std::string& word,
                             const Tally* tally) override {
    const std::int64_t count = tally != nullptr ? tally->answer(word) : 0;
    return count == 0 ? ProposalAnswer::yes() : ProposalAnswer::no(count);
  }
};

synod::NodeOptions options_of(std::uint64_t id, const Words& addresses) {
  synod::NodeOptions options{
      .id = synod::NodeId(id), .cluster = kCluster, .members = synod::members_at(addresses)};
  options.found_alone = addresses.size() == 1;
  options.founding_delay = 0s;
  options.tuning.append_timeout = 60s;
  return options;
}

synod::Node<Tally> node_with_pigeon(asio::thread_pool& pool, std::uint64_t id,
                                    Pigeon::Lofts& lofts) {
  synod::NodeOptions options = options_of(id, {"1", "2"});
  options.voter = std::make_unique<RefusesRepeats>();
  synod::CommunicatorFactory pigeon =
      [&lofts, id](const synod::HostContext& host) -> std::unique_ptr<synod::Communicator> {
    return std::make_unique<Pigeon>(host, std::to_string(id), lofts);
  };
  synod::Node<Tally> node(pool.get_executor(), std::move(options), std::move(pigeon),
                          synod::journal("data-" + std::to_string(id)));
  node.decorate<synod::OutcomeCheck>({.interval = 1s});
  node.decorate<synod::Feed>({.keep_bytes = 1u << 20});
  return node;
}

absl::Status append(synod::Node<Tally>& node, const std::string& word) {
  return node.async_append(word, use_future).get();
}

synod::NodeStatus status_of(synod::Node<Tally>& node) {
  return node.async_status(use_future).get();
}

void check_skip(synod::Node<Tally>& first, synod::Node<Tally>& second) {
  std::future<absl::Status> poisoned = first.async_append(std::string("throw"), use_future);
  SYNOD_SOON(status_of(first).failure != nullptr && status_of(second).failure != nullptr);
  const synod::StateFailure failure = *status_of(first).failure;
  SYNOD_EXPECT(failure.kind == synod::FailureKind::kThrew);
  SYNOD_EXPECT(failure.cause.find("no such word") != std::string::npos);
  SYNOD_MUST(first.async_skip(failure.round, use_future).get());
  SYNOD_EXPECT(!poisoned.get().ok());
  SYNOD_MUST(append(first, "bob"));
  SYNOD_EXPECT(status_of(first).void_rounds == std::vector{failure.round});
}

void check_node() {
  Pigeon::Lofts lofts = {{"1", nullptr}, {"2", nullptr}};
  asio::thread_pool pool(1);
  synod::Node<Tally> first = node_with_pigeon(pool, 1, lofts);
  synod::Node<Tally> second = node_with_pigeon(pool, 2, lofts);
  for (auto* node : {&first, &second}) SYNOD_MUST(node->async_start(use_future).get());
  SYNOD_MUST(append(first, "ann"));
  const synod::Leader leader =
      asio::post(first.get_executor(), use_future([&] { return first.leader(); })).get();
  SYNOD_EXPECT(leader.is_known() && !first.stall().has_value());
  std::ostringstream printed;
  printed << leader;
  SYNOD_EXPECT(printed.str().find("hops") != std::string::npos);

  const absl::Status repeated = append(first, "ann");
  SYNOD_EXPECT(!repeated.ok());
  SYNOD_EXPECT(RefusesRepeats::nays(*synod::append_error(repeated)).at(0).second == 1);

  const auto page = SYNOD_MUST(synod::async_follow(first, synod::FeedPosition(), use_future).get());
  SYNOD_EXPECT(synod::parse_feed_position(to_string(page.position())) == page.position());
  check_skip(first, second);
  const auto rest = SYNOD_MUST(synod::async_follow(first, page.position(), use_future).get());
  SYNOD_EXPECT(rest.entries.size() == 1 && rest.entries[0].entry == "bob");
  for (auto* node : {&first, &second}) SYNOD_MUST(node->async_shut_down(use_future).get());
}

void check_host() {
  const groups::GroupId seven(7);
  asio::thread_pool pool(2);
  groups::HostOptions options{.machines = options_of(1, {address(0)})};
  options.zone = "north";
  options.rack = "a";
  groups::Host host(pool.get_executor(), std::move(options), synod::tcp(address(0)),
                    groups::shared_journal("data"));
  host.define("memory", [](groups::NodeParts parts) { return parts.make<Tally>(); });
  const auto phase_is = [&](groups::GroupPhase phase) {
    const groups::HostStatus status = host.async_status(use_future).get();
    return status.groups.size() == 1 && status.groups[0].phase == phase;
  };
  SYNOD_MUST(host.async_start(use_future).get());
  SYNOD_MUST(host.async_create(seven, {.kind = "memory", .copies = 1}, use_future).get());
  SYNOD_SOON(phase_is(groups::GroupPhase::kServing));
  // It is refused until the catalog has recorded the founding.
  SYNOD_SOON(host.async_set_copies({seven}, 1, use_future).get().ok());
  SYNOD_MUST(host.async_suspend(seven, use_future).get());
  SYNOD_SOON(phase_is(groups::GroupPhase::kSuspended));
  SYNOD_MUST(host.async_resume(seven, use_future).get());
  SYNOD_SOON(phase_is(groups::GroupPhase::kServing));
  const groups::MachineStatus machine =
      host.async_status(use_future).get().placement.machines.at(0);
  SYNOD_EXPECT(machine.zone == "north" && machine.rack == "a");
  SYNOD_MUST(host.async_shut_down(use_future).get());
}

int serve_one(bool is_on_disk, const Words& flags) {
  synod::Settings settings("program", "Runs one node.");
  synod::ServerConfig config(settings, {.node = {.cluster = kCluster}});
  if (const std::optional<int> status = config.read(flags)) return *status;
  if (!is_on_disk) return synod::serve<Tally>(config);
  const std::string words = config.options().directory + "/words";
  return synod::serve<TallyOnDisk>(config, {}, synod::rocksdb(words));
}

int serve_groups(const Words& flags) {
  std::string directory;
  const auto words_of = [&](groups::GroupId group) {
    return directory + "/words-" + std::to_string(group.value());
  };
  const auto on_disk = [&](groups::NodeParts parts) {
    synod::Node<TallyOnDisk> node = parts.make<TallyOnDisk>(synod::rocksdb(words_of(parts.group)));
    synod::decorate_recommended(node);
    return node;
  };
  const auto prepare = [&](groups::Host& host) {
    host.on_erase([&](groups::GroupId group) {
      std::filesystem::remove_all(words_of(group));
      return absl::OkStatus();
    });
    return absl::OkStatus();
  };
  synod::Settings settings("program", "Runs one machine.");
  groups::GroupServerConfig config(
      settings,
      {.kinds = {groups::kind<Tally>("memory"), groups::kind<TallyOnDisk>("rocksdb", on_disk)},
       .server = {.node = {.cluster = kCluster}}});
  if (const std::optional<int> status = config.read(flags)) return *status;
  directory = config.options().server.directory;
  return groups::serve(config, {.before_start = prepare});
}

// Prints each count that it reads, and then `ok` or `failed` for each append.
void talk(synod::Client<Tally> client, const Words& words) {
  std::vector<std::future<absl::Status>> appends;
  for (const std::string& word : words) {
    if (word.starts_with('?')) {
      std::cout << SYNOD_MUST(client.async_ask(word.substr(1), use_future).get()) << '\n';
    } else {
      appends.push_back(client.async_append(word, use_future));
    }
  }
  for (auto& each : appends) std::cout << (each.get().ok() ? "ok\n" : "failed\n");
}

void run_client(const std::string& node, groups::GroupId group, const Words& words) {
  asio::thread_pool pool(1);
  const synod::ClientOptions options{.nodes = {node}, .cluster = kCluster, .timeout = 10min};
  if (group.value() == 0) return talk(synod::Client<Tally>(pool, options), words);
  talk(groups::GroupClient(pool.get_executor(), options).group<Tally>(group), words);
}

}  // namespace

int main(int count, char** words) {
  SYNOD_EXPECT(count > 1);
  const rlimit no_core = {};
  ::setrlimit(RLIMIT_CORE, &no_core);
  const std::string mode = words[1];
  const Words rest(words + 2, words + count);
  if (mode == "memory" || mode == "rocksdb") return serve_one(mode == "rocksdb", rest);
  if (mode == "groups") return serve_groups(rest);
  if (mode == "client") {
    const groups::GroupId group(std::stoull(rest.at(1)));
    run_client(rest[0], group, {rest.begin() + 2, rest.end()});
    return 0;
  }
  const std::map<std::string, void (*)()> checks = {{"node", check_node}, {"host", check_host}};
  checks.at(mode)();
  std::cout << "passed\n";
}
