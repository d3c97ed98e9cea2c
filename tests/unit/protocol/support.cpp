#include "unit/protocol/support.hpp"

#include <algorithm>

#include <synod/detail/check.hpp>

namespace synod::protocol::testing {

ApplyResult LogState::apply(RoundNum round, const Entry& entry) {
  if (keeps_log) applied.emplace_back(round, std::string(entry.payload.text()));
  if (entry.payload.text() == "narrow") window = 8;
  if (entry.payload.text() == "eject") return {true, "asked for"};
  return {};
}

void LogState::skip(RoundNum round, const Entry& /*entry*/, SkipReason reason) {
  if (keeps_log) skipped.emplace_back(round, reason);
}

bool LogState::save(Bytes& out) const {
  ByteWriter writer(out);
  writer.varint(applied.size());
  for (const auto& [round, text] : applied) {
    writer.varint(round.value());
    writer.text(text);
  }
  return true;
}

bool LogState::load(std::span<const std::byte> bytes) {
  ByteReader reader(bytes);
  applied.clear();
  const std::size_t count = reader.count(1u << 20, 2);
  for (std::size_t i = 0; i < count && reader.ok(); ++i) {
    const RoundNum round(reader.varint());
    applied.emplace_back(round, std::string(reader.text(1u << 20)));
  }
  return reader.done();
}

Entry entry(std::uint64_t id, std::string_view text) {
  Entry entry;
  entry.id = {{}, id};
  entry.kind = EntryKind::kState;
  entry.payload = Payload::copy_of(text);
  return entry;
}

Cluster cluster_of(const std::vector<std::uint64_t>& ids) {
  Cluster cluster;
  for (const std::uint64_t id : ids) cluster.members.push_back({.id = NodeId(id)});
  return cluster;
}

MembersChange change_to(Cluster cluster, const std::vector<std::uint64_t>& newcomers) {
  MembersChange change{std::move(cluster), {}, 0};
  for (const std::uint64_t id : newcomers) change.admitted.push_back({NodeId(id), memory_of(id)});
  return change;
}

ElectoratePtr electorate_of(const Cluster& cluster) {
  return std::make_shared<const Electorate>(std::make_shared<const Cluster>(cluster),
                                            [](NodeId id) { return memory_of(id.value()); });
}

GenesisMap genesis_of(const std::vector<std::uint64_t>& ids) {
  GenesisMap map;
  for (const std::uint64_t id : ids) map.members.push_back({{.id = NodeId(id)}, memory_of(id)});
  return map;
}

GenesisMap terms_of(GenesisMap map) {
  for (GenesisMember& each : map.members) each.incarnation = Incarnation(0);
  return map;
}

ReplicaOptions options_of(std::uint64_t id, const Cluster& founders) {
  ReplicaOptions options;
  options.id = NodeId(id);
  options.incarnation = memory_of(id);
  options.cluster = ClusterId::of("test");
  options.founders = founders;
  options.found_alone = true;
  options.founding_delay = Duration(0);
  options.seed = id;
  return options;
}

ApplyResult apply_next_round(Learner& learner, Learner::Step& step) {
  const Entry& next = learner.settled(learner.next())->at(learner.next());
  return learner.apply(learner.plan({&next, 1}), {&next, 1}, step).result;
}

void Parts::apply_to(std::uint64_t round) {
  while (learner.applied() < RoundNum(round)) {
    const std::uint64_t next = learner.applied().next().value();
    (void)learner.learn(placed(next, c(1), entry(1'000'000 + next)), 0);
    (void)apply_next_round(learner);
  }
}

void FounderParts::campaign() {
  proposer.succession().designate();
  proposer.review_campaign({}, false);
}

void FounderParts::promise(std::uint64_t from, std::uint64_t first) {
  const Promise whole{proposer.campaign_ballot(), learner.applied().next(), r(first), 0, 1, {}, {}};
  proposer.on(n(from), memory_of(from), whole);
}

void FounderParts::lead(std::uint64_t first) {
  acceptor.note_counter(c(8));
  campaign();
  const std::uint64_t durable = take().sequence;
  while (const auto own = acceptor.take_durable(durable)) {
    if (const auto* const page = std::get_if<Promise>(&*own))
      proposer.on(n(1), memory_of(1), *page);
  }
  promise(2, first);
  SYNOD_CHECK(proposer.leads(), "two promises of three win a campaign");
  take();
}

void FounderParts::append(std::uint64_t id) {
  Append append;
  append.entry = entry(id);
  const bool is_queued = enqueue(proposer.waiting(), std::move(append));
  SYNOD_CHECK(is_queued, "the queue has room");
}

// --- Nodes ---------------------------------------------------------------------------------------

Nodes::Nodes(std::size_t count, const Adjust& adjust, std::uint64_t window, Duration founding) {
  std::vector<std::uint64_t> ids;
  for (std::size_t i = 1; i <= count; ++i) ids.push_back(i);
  for (const std::uint64_t id : ids) {
    nodes_.push_back(std::make_unique<Node>());
    at(id).options = options_of(id, cluster_of(ids));
    at(id).state.window = window;
    if (adjust) adjust(at(id).options);
    start(id);
  }
  for (const std::uint64_t id : ids) turn(id);
  // No further than needed: the nodes would elect a leader, and use up round 1.
  const auto votes = [this](std::uint64_t id) {
    return view(id).participation == Participation::kActive;
  };
  constexpr Duration kStep = std::chrono::milliseconds(1);
  for (; founding > Duration(0) && !std::ranges::all_of(ids, votes); founding -= kStep) run(kStep);
}

void Nodes::wipe(std::uint64_t id) {
  crash(id);
  at(id).wipe();
  at(id).options.incarnation = Incarnation(at(id).options.incarnation.value() + 100);
  start(id);
}

void Nodes::start(std::uint64_t id) {
  Node& node = at(id);
  node.state.applied.clear();
  node.start(node.options, node.state, node.voter, now_);
}

void Nodes::crash(std::uint64_t id) {
  Node& node = at(id);
  node.crash();
  node.disk_held = false;
  std::erase_if(network_, [&](const Envelope& each) { return each.to == NodeId(id); });
}

ClusterId Nodes::cluster_of_node(std::uint64_t id) {
  return at(id).cluster_or(at(id).options.cluster);
}

void Nodes::send(Node& node, std::vector<Outgoing>& outgoing) {
  if (outgoing.empty()) return;
  const ClusterId cluster = cluster_of_node(node.options.id.value());
  for (Outgoing& each : outgoing) {
    for (const NodeId to : each.to) {
      ++messages;
      ++kinds[std::string(kind_of(each.message))];
      network_.push_back({node.options.id, node.options.incarnation, to, each.message, cluster});
    }
  }
}

void Nodes::finish_writes(Node& node) {
  while (!node.disk_held && node.has_writes()) {
    node.finish_write(now_, [&](BareNode::Write& write) { send(node, write.after); });
  }
}

void Nodes::turn(std::uint64_t id) {
  Node& node = at(id);
  if (node.replica == nullptr) return;
  for (int again = 0; again < 8; ++again) {
    node.take(node.output);
    ++node.turns;
    Output& out = node.output;
    node.events.insert(node.events.end(), out.events.begin(), out.events.end());
    node.answer_reads(now_);
    if (node.part().has_value()) node.save_part(now_);
    send(node, out.messages);
    const bool quiet = out.records.empty() && out.events.empty() && out.after_records.empty() &&
                       !out.snapshot_part.has_value() && out.snapshot_reads.empty();
    const BareNode::Write* const write = node.queue(out, node.lazy_by() <= now_);
    if (write != nullptr && !write->records.empty()) ++node.syncs;
    finish_writes(node);
    node.replica->check_invariants();
    if (quiet) return;
  }
}

void Nodes::release_disk(std::uint64_t id) {
  Node& node = at(id);
  node.disk_held = false;
  finish_writes(node);
  turn(id);
}

void Nodes::step(std::uint64_t id, Input input) { at(id).replica->step(now_, std::move(input)); }

void Nodes::deliver(std::uint64_t from, std::uint64_t to, Message message) {
  step(to, Deliver{NodeId(from), at(from).options.incarnation, std::move(message),
                   cluster_of_node(from), true});
  turn(to);
}

void Nodes::deliver_next() {
  if (network_.empty()) return;
  const Envelope next = std::move(network_.front());
  network_.pop_front();
  if (lost && lost(next)) return;
  const std::uint64_t to = next.to.value();
  if (to == 0 || to > count() || at(to).replica == nullptr) return;
  step(to, Deliver{next.from, next.incarnation, next.message, next.cluster, true});
  turn(to);
}

void Nodes::drain() {
  for (std::uint64_t id = 1; id <= count(); ++id) turn(id);
  while (!network_.empty()) deliver_next();
}

void Nodes::run(Duration time) {
  const Timestamp end = now_.after(time);
  drain();
  while (now_ < end) {
    Timestamp next = end;
    for (const auto& node : nodes_) {
      if (node->replica == nullptr) continue;
      next = std::min({next, node->replica->deadline(), node->lazy_by()});
    }
    now_ = std::max(now_, next);
    for (std::uint64_t id = 1; id <= count(); ++id) {
      if (at(id).replica != nullptr) step(id, Tick{});
    }
    drain();
  }
}

bool Nodes::run_until(const std::function<bool()>& done, Duration longest) {
  const Timestamp end = now_.after(longest);
  while (!done() && now_ < end) run(std::chrono::milliseconds(5));
  return done();
}

void Nodes::append(std::uint64_t id, std::uint64_t entry_id, std::string_view text) {
  Append append;
  append.entry = entry(entry_id, text);
  step(id, std::move(append));
}

void Nodes::cut_off(std::uint64_t id) {
  lost = [id](const Envelope& each) { return each.from == NodeId(id) || each.to == NodeId(id); };
}

bool Nodes::has(std::uint64_t id, std::string_view text) {
  const auto& log = at(id).state.applied;
  return std::any_of(log.begin(), log.end(), [&](const auto& each) { return each.second == text; });
}

bool Nodes::agree() {
  std::map<RoundNum, std::string> known;
  for (const auto& node : nodes_) {
    for (const auto& [round, text] : node->state.applied) {
      if (known.emplace(round, text).first->second != text) return false;
    }
  }
  return true;
}

}  // namespace synod::protocol::testing
