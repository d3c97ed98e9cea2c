#include "simulation/run_client.hpp"

#include <algorithm>
#include <utility>

#include <synod/status.hpp>

#include "protocol/values/text.hpp"

namespace synod::simulation {
namespace {

constexpr std::uint64_t kRunEntriesMax = 9;
constexpr std::uint64_t kFirstRunCaller = 1000;  // Above the numbers of the other clients.

Duration up_to(Prng& prng, std::int64_t millis) {
  return prng.between(Duration(1), std::chrono::milliseconds(millis));
}

}  // namespace

RunClient::RunClient(World& world, Nodes& nodes, std::uint64_t seed, NextNumber next_number)
    : world_(world),
      nodes_(nodes),
      prng_(seed),
      next_number_(std::move(next_number)),
      session_(prng_.next()) {}

std::uint64_t RunClient::outstanding_at(NodeSet nodes) const {
  std::uint64_t count = 0;
  for (const auto& [node, token] : tokens_) {
    if (has(nodes, node)) count += static_cast<std::uint64_t>(token.use_count() - 1);
  }
  return count;
}

std::shared_ptr<bool> RunClient::token_of(const SimulatedNode& node) {
  return tokens_.try_emplace(node.id(), std::make_shared<bool>()).first->second;
}

SimulatedNode* RunClient::pick_node() {
  SimulatedNode& node = *nodes_[prng_.below(nodes_.size())];
  return node.ready() && !node.paused() ? &node : nullptr;
}

void RunClient::go_on_later() {
  const Duration pause = up_to(prng_, prng_.chance(0.3) ? 3 : 1000);
  world_.scheduler.at(world_.scheduler.now().after(pause), [this] { go_on(); });
}

void RunClient::go_on() {
  if (has_ended_) return;
  go_on_later();
  SimulatedNode* const node = pick_node();
  if (node == nullptr) return;
  const bool in_session = prng_.chance(0.5) && !session_.row().is_nil();
  const auto run = std::make_shared<Run>(draw_run(*node, in_session));
  if (run->entries.empty()) return;
  const bool has_copies = in_session && prng_.chance(0.5);
  run->terms.is_first = in_session && !has_copies;
  if (has_copies) prng_.chance(0.3) ? append_part(*node, *run) : copy_later(*node, run);
  if (run->cancellation != nullptr) cancel_later(*node, run->cancellation);
  append(*node, run);
  if (session_.row().is_nil()) open_session(*node);
}

void RunClient::open_session(SimulatedNode& node) {
  AppendRequest request;
  request.entry = entry_of(OpenOrigin{session_.nonce(), std::chrono::seconds(20)});
  request.deadline = node.local_now().after(std::chrono::seconds(1));
  request.done = [this, &node, nonce = session_.nonce(),
                  token = token_of(node)](const absl::StatusOr<AppendReceipt>& result) {
    if (result.ok() && nonce == session_.nonce() && session_.row().is_nil())
      session_.found(node.origin_of(nonce).value_or(OriginId()));
  };
  node.append(std::move(request));
}

RunClient::Run RunClient::draw_run(const SimulatedNode& node, bool in_session) {
  Run run;
  for (std::uint64_t left = 2 + prng_.below(kRunEntriesMax - 1); left > 0; --left) {
    const std::optional<std::uint64_t> number = next_number_();
    if (!number.has_value()) break;
    Entry entry = world_.observer->make_entry(*number);
    if (prng_.chance(0.01))
      entry.payload = Payload::of(Bytes(world_.options.replica.limits.entry_bytes_max + 1));
    if (world_.has_new_entries && prng_.chance(0.1)) entry.tag = 1;
    if (in_session) session_.name(entry);
    run.numbers.push_back(*number);
    run.entries.push_back(std::move(entry));
  }
  run.has_ended.resize(run.entries.size());
  run.terms.deadline = node.local_now().after(up_to(prng_, prng_.chance(0.2) ? 20 : 5000));
  run.terms.until_certain = prng_.chance(0.1);
  if (prng_.chance(0.2)) {
    const RoundNum first = node.applied().plus(prng_.below(6));
    run.terms.rounds = {first, first.plus(prng_.below(kRunEntriesMax))};
  }
  if (prng_.chance(0.2)) run.cancellation = std::make_shared<Cancellation>();
  return run;
}

bool RunClient::is_too_large(const Entry& entry) const {
  return entry.payload.size() > world_.options.replica.limits.entry_bytes_max;
}

void RunClient::append(SimulatedNode& node, const std::shared_ptr<Run>& run) {
  for (std::size_t place = 0; place < run->entries.size(); ++place) {
    AppendRequest request;
    terms_of(request) = terms_of(run->terms);
    request.entry = run->entries[place];
    request.done = [this, run, place, id = node.id(),
                    token = token_of(node)](const absl::StatusOr<AppendReceipt>& result) {
      ended(*run, place, id, result);
    };
    const std::uint64_t number = run->numbers[place];
    const bool is_watched = !is_too_large(request.entry);
    if (is_watched && world_.tracing()) {
      world_.tell(Happening::kAppendAsked, node.id(),
                  "asked to append " + world_.observer->describe(request.entry));
    }
    if (is_watched)
      world_.observer->on_append({kFirstRunCaller + number, node.id(), number}, request.entry);
    node.append(std::move(request), run->cancellation.get());
  }
}

// The listeners of a cancellation run on the node's thread, so not while it stands still.
void RunClient::cancel_later(SimulatedNode& node, const CancellationPtr& cancellation) {
  const Duration pause = prng_.chance(0.3) ? Duration::zero() : up_to(prng_, 20);
  const auto cancel = [&node, cancellation, life = node.lives(), is_terminal = prng_.chance(0.5)] {
    if (node.lives() != life || !node.ready() || node.paused()) return;
    cancellation->request(is_terminal);
    cancellation->notify();
  };
  world_.scheduler.at(world_.scheduler.now().after(pause), cancel);
}

// Some consecutive entries come twice, here as a run of their own.
void RunClient::append_part(SimulatedNode& node, const Run& run) {
  const std::size_t from = prng_.below(run.entries.size());
  const std::size_t to = from + 1 + prng_.below(run.entries.size() - from);
  for (std::size_t place = from; place < to; ++place) {
    AppendRequest copy;
    copy.entry = run.entries[place];
    copy.rounds = run.terms.rounds;
    copy.deadline = node.local_now().after(std::chrono::seconds(2));
    node.append(std::move(copy));
  }
}

void RunClient::copy_later(SimulatedNode& first, const std::shared_ptr<const Run>& run) {
  const Duration pause = prng_.chance(0.5) ? Duration::zero() : up_to(prng_, 200);
  world_.scheduler.at(world_.scheduler.now().after(pause), [this, &first, run] {
    SimulatedNode* const node = prng_.chance(0.5) ? &first : pick_node();
    if (has_ended_ || node == nullptr || !node->ready() || node->paused()) return;
    append_part(*node, *run);
  });
}

void RunClient::ended(Run& run, std::size_t place, NodeId node,
                      const absl::StatusOr<AppendReceipt>& result) {
  Checker& checker = world_.checker;
  if (run.has_ended[place]) return checker.violation("I17", "a request was answered twice");
  run.has_ended[place] = true;
  const Entry& entry = run.entries[place];
  const std::uint64_t number = run.numbers[place];
  if (!is_too_large(entry))
    world_.observer->on_append_answer({kFirstRunCaller + number, node, number}, entry, result);
  session_.release(entry.id);
  if (!result.ok()) {
    const AppendError error = append_error(result.status()).value_or(AppendError());
    if (world_.tracing()) {
      world_.tell(Happening::kAppendFailed, node,
                  "failed entry " + std::to_string(number) + ": " + result.status().ToString());
    }
    if (error.fate == Fate::kDidNotHappen && !error.id.is_nil())
      checker.on_failed(error.id, ClientView::kDidNotHappen);
    const bool is_ours = !entry.id.is_nil() && entry.id.origin == session_.row();
    if (is_ours && error.kind == AppendErrorKind::kSessionEnded) session_ = Origin(prng_.next());
    return;
  }
  ++acknowledged_;
  checker.on_acknowledged(result->id, result->round);
  const RoundNum effect = checker.effect_of(result->id);
  if (is_too_large(entry) || (!entry.id.is_nil() && result->id != entry.id) ||
      !run.terms.rounds.contains(effect)) {
    checker.violation("I9", "entry " + std::to_string(number) + " of a run was acknowledged as " +
                                to_string(result->id) + " in " + text::round(effect) +
                                ", against its size, its id or its rounds");
  }
}

}  // namespace synod::simulation
