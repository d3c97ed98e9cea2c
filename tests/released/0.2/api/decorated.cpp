// A cluster with TLS and every decoration: members, leases, windows, versions, a login, a monitor.
#include <atomic>
#include <map>

#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>
#include <synod/admin_port.hpp>
#include <synod/authority.hpp>
#include <synod/client.hpp>
#include <synod/client_port.hpp>
#include <synod/decorations/autofill.hpp>
#include <synod/decorations/catch_up.hpp>
#include <synod/decorations/delegation.hpp>
#include <synod/decorations/ensure_leadership.hpp>
#include <synod/decorations/heartbeats.hpp>
#include <synod/decorations/leases.hpp>
#include <synod/decorations/master_leases.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/decorations/recommended.hpp>
#include <synod/decorations/snapshots.hpp>
#include <synod/decorations/track_leadership.hpp>
#include <synod/decorations/verification.hpp>
#include <synod/decorations/window.hpp>
#include <synod/monitor.hpp>
#include <synod/node.hpp>
#include <synod/tls.hpp>
#include <synod/users.hpp>

#include "expect.hpp"

using asio::use_future;
using synod::NodeId;

struct Till {
  using Entry = std::int64_t;
  using Outcome = std::int64_t;
  Outcome apply(const synod::ApplyContext&, Entry more) { return sum += more; }
  void on_lease(const synod::LeaseChange&) { ++lease_changes; }
  [[nodiscard]] std::uint64_t digest() const { return sum; }
  auto components() { return std::tie(members, window, leases); }
  void serialize(auto& archive) { archive(sum, lease_changes); }

  std::int64_t sum = 0;
  std::int64_t lease_changes = 0;
  synod::Membership members;
  synod::Window window;
  synod::Leases leases;
};
using Node = synod::Node<Till>;

std::atomic<int> leaders_seen;

auto ask(Node& node, auto question) {
  return SYNOD_MUST(node.async_read(question, use_future).get());
}

void decorate_one_by_one(Node& node) {
  node.decorate<synod::TrackLeadership>().subscribe(
      [](std::optional<NodeId> leader) { leaders_seen += leader.has_value(); });
  node.decorate<synod::EnsureLeadership>({.probation = 1s});
  node.decorate<synod::MasterLeases>({.duration = 200ms});
  node.decorate<synod::Delegation>({.resend_after = 200ms});
  node.decorate<synod::Heartbeats>({.interval = 1min, .leader_interval = 30s});
  node.decorate<synod::CatchUp>({.range_rounds = 16});
  node.decorate<synod::Autofill>({.delay = 100ms});
  node.decorate<synod::Snapshots>({.entries = 5});
  node.decorate<synod::Verification>({.interval = 1h});
  node.decorate<synod::MemberControl>();
  node.decorate<synod::Leaser>();
  node.decorate<synod::WindowControl>({.interval = 1s});
}

// Nodes 1 to 3 found the cluster, and the others join it.
Node start(asio::thread_pool& pool, int id, const std::shared_ptr<synod::Tls>& tls) {
  synod::NodeOptions options{.id = NodeId(id), .cluster = "till", .founding_delay = 0s};
  for (int each = 1; each <= 3; ++each) {
    const synod::Member founder{.id = NodeId(each), .address = address(each)};
    (id <= 3 ? options.members : options.peers).push_back(founder);
  }
  options.tuning.append_timeout = 30s;
  Node node(pool, std::move(options), synod::tls(address(id), tls), synod::memory());
  if (id <= 3) {
    decorate_one_by_one(node);
  } else if (id == 4) {
    synod::decorate_recommended(node);
  } else {
    synod::DecorationList list = synod::recommended_decorations();
    SYNOD_EXPECT(synod::set_options<synod::CatchUp>(list, {.range_rounds = 8}) != nullptr);
    synod::decorate_with(node, std::move(list));
  }
  SYNOD_MUST(node.async_start(use_future).get());
  return node;
}

void use_components(Node& node, Node& other) {
  SYNOD_MUST(synod::async_set_window(node, {4, 32}, use_future).get());
  SYNOD_EXPECT(ask(other, [](const Till& till) { return till.window.bounds().max; }) == 32);

  synod::Lease lease = SYNOD_MUST(synod::async_take_lease(node, "door", 5min, use_future).get());
  const auto is_held = [token = lease.token()](const Till& till) {
    return till.leases.is_held("door", token);
  };
  SYNOD_EXPECT(lease.is_held() && ask(other, is_held));
  SYNOD_EXPECT(!synod::async_take_lease(other, "door", 5min, use_future).get().ok());
  SYNOD_MUST(synod::async_release_lease(node, lease, use_future).get());
  SYNOD_EXPECT(!lease.is_held() && !ask(other, is_held));
  SYNOD_EXPECT(ask(other, [](const Till& till) { return till.lease_changes; }) == 2);
}

// A node refuses a change until it has heard that the voters have caught up.
void change_members(Node& node) {
  const auto members = [](const Till& till) { return till.members.cluster(); };
  const auto learner = synod::MemberChange().add_learner(NodeId(4), address(4));
  SYNOD_SOON(synod::async_change_members(node, learner, use_future).get().ok());
  SYNOD_EXPECT(!ask(node, members)->find(NodeId(4))->roles.accept);
  SYNOD_SOON(synod::async_promote_member(node, NodeId(4), use_future).get().ok());
  SYNOD_SOON(synod::async_set_weights(node, {{NodeId(4), 2}}, use_future).get().ok());
  SYNOD_SOON(synod::async_set_address(node, NodeId(4), address(4), use_future).get().ok());
  SYNOD_EXPECT(ask(node, members)->find(NodeId(4))->weight == 2);
  SYNOD_SOON(
      synod::async_replace_member(node, NodeId(4), NodeId(5), address(5), use_future).get().ok());
  SYNOD_SOON(synod::async_add_member(node, NodeId(6), address(6), use_future).get().ok());
  SYNOD_SOON(synod::async_remove_member(node, NodeId(5), use_future).get().ok());
  const auto last = ask(node, members);
  SYNOD_EXPECT(last->members.size() == 4 && last->find(NodeId(6))->roles.accept);
}

void log_in(asio::thread_pool& pool, Node& node, const std::shared_ptr<synod::Tls>& tls,
            const std::string& authority) {
  const std::string password = SYNOD_MUST(synod::generate_password());
  const synod::Users users = {
      {"ann", synod::User(synod::Access::kReadWrite, {synod::hash_password(password)})}};
  synod::ClientPort clients(node, {.tls = tls, .users = users});
  SYNOD_MUST(clients.listen(address(10)));
  synod::ClientOptions options{.nodes = {clients.address()}, .cluster = "till", .timeout = 30s};
  options.tls = SYNOD_MUST(synod::load_login({authority, "till", "ann", password}));
  synod::Client<Till> client(pool, options);
  SYNOD_EXPECT(SYNOD_MUST(client.async_append(std::int64_t{2}, use_future).get()) == 7);
  SYNOD_MUST(client.async_close(use_future).get());
}

void operate(Node& node) {
  SYNOD_SOON(node.async_transfer_leadership(NodeId(2), use_future).get().ok());
  SYNOD_SOON(node.view().leader.id() == NodeId(2));
  SYNOD_SOON(node.async_upgrade(use_future).get().ok());
  SYNOD_MUST(node.async_versions(use_future).get());
  synod::AdminPort admin(node);
  SYNOD_SOON(admin.async_ask("verify", use_future).get().starts_with("ok verified"));
  const auto own = [] { return std::vector<synod::Metric>{{"till_open", "Whether it is.", 1}}; };
  SYNOD_EXPECT(SYNOD_MUST(synod::open_monitor(node, address(11), own)) == address(11));
  const std::string text = synod::metrics_text(node.async_status(use_future).get(), own());
  SYNOD_EXPECT(text.find("till_open{") != text.npos && text.find("synod_voters{") != text.npos);
}

int main() {
  const Scratch scratch;
  const synod::Authority authority =
      SYNOD_MUST(synod::Authority::create(scratch / "ca", "till", 9000h));
  asio::thread_pool pool(2);
  std::vector<std::shared_ptr<synod::Tls>> certificates;
  std::vector<Node> nodes;
  for (int id = 1; id <= 6; ++id) {
    const std::string directory = scratch / std::to_string(id);
    SYNOD_MUST(authority.issue({"till", NodeId(id), ""}, 8000h, directory));
    certificates.push_back(SYNOD_MUST(synod::load_tls(synod::TlsFiles::in(directory))));
    nodes.push_back(start(pool, id, certificates.back()));
  }
  SYNOD_EXPECT(SYNOD_MUST(nodes[0].async_append(std::int64_t{5}, use_future).get()) == 5);
  use_components(nodes[0], nodes[2]);
  log_in(pool, nodes[0], certificates[0], scratch / "1/ca.crt");
  operate(nodes[0]);
  change_members(nodes[0]);
  SYNOD_EXPECT(ask(nodes[5], [](const Till& till) { return till.sum; }) == 7 && leaders_seen >= 3);
  for (Node& node : nodes) SYNOD_MUST(node.async_shut_down(use_future).get());
}
