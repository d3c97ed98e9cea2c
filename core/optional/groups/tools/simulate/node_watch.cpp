#include "groups/tools/simulate/node_watch.hpp"

#include <functional>
#include <utility>
#include <variant>

#include <synod/hash.hpp>
#include <synod/status.hpp>

#include "simulation/checkers/watched_communicator.hpp"

namespace synod::groups::simulated {

NodeWatch::NodeWatch(Site& site, GroupLedger& ledger, NodeId machine, bool is_rotten,
                     RunnerParts& parts)
    : site_(site),
      ledger_(ledger),
      checker_(ledger.checker),
      machine_(machine),
      is_rotten_(is_rotten),
      storage_(std::move(parts.storage)),
      database_(parts.database) {
  checker_.on_started(machine);
  if (database_ != nullptr) make_store(parts);
  auto communicator =
      std::make_unique<simulation::WatchedCommunicator>(std::move(parts.communicator), checker_);
  simulation::WatchedStorage::Tell tell;
  if (site.trace != nullptr) {
    tell = [this](const simulation::Moment& moment) {
      site_.tell(machine_, ledger_.group, "disk: " + moment.text);
    };
  }
  communicator->listen(std::bind_front(&NodeWatch::on_sent, this));
  auto storage = std::make_unique<simulation::WatchedStorage>(
      *storage_, checker_, space_, machine, machine, std::move(tell),
      std::bind_front(&NodeWatch::on_memory, this));
  storage->listen(*this);
  auto state = std::make_unique<simulation::WatchedState>(
      std::move(parts.state), checker_, machine, /*has_fixed_members=*/false,
      std::bind_front(&NodeWatch::on_applied, this));
  state_ = state.get();
  if (store_ != nullptr) store_->attach(*state);
  parts.state = std::move(state);
  parts.storage = std::move(storage);
  parts.communicator = std::move(communicator);
}

void NodeWatch::make_store(RunnerParts& parts) {
  simulation::WatchedStore::Stage stage{site_.scheduler, checker_, *ledger_.reference};
  if (site_.trace != nullptr)
    stage.trace = std::bind_front(&Site::tell, &site_, machine_, ledger_.group);
  store_ = std::make_unique<simulation::WatchedStore>(std::move(stage), *parts.lane, *database_,
                                                      machine_);
  parts.state = store_->make_machine();
}

void NodeWatch::on_sent(const Message& message) {
  if (store_ != nullptr) store_->on_sent(message);
  if (site_.trace == nullptr) return;
  site_.tell(machine_, ledger_.group, "sends " + simulation::moment_of(message).text);
}

void NodeWatch::violation(const std::string& invariant, const std::string& text) {
  checker_.violation(invariant, "node " + to_string(machine_) + " " + text);
}

// --- The storage ---------------------------------------------------------------------------------

void NodeWatch::on_record(const Record& record, bool is_new) {
  if (store_ != nullptr) store_->on_record(record, is_new);
  ledger_.on_durable(machine_, record);
}

void NodeWatch::on_snapshot(RoundNum round) {
  if (store_ != nullptr) store_->on_snapshot(round);
  ledger_.holdings[machine_].snapshot = round;
}

void NodeWatch::on_loss() {
  if (store_ != nullptr) store_->on_loss();
}

bool NodeWatch::may_be_damaged() const {
  return is_rotten_ || ledger_.endangered.contains(machine_);
}

void NodeWatch::on_memory(MemoryKind kind, bool has_loss) {
  const bool is_whole = kind == MemoryKind::kIntact && !has_loss;
  if (!is_whole && may_be_damaged() && database_ != nullptr) database_->may_not_fit = true;
  if (!is_whole && ledger_.memories.contains(machine_) && !may_be_damaged()) {
    violation("I9", "has lost its memory, or a part of it, without damage");
  }
  if (kind != MemoryKind::kIntact) ledger_.memories.erase(machine_);
  if (!has_loss) ledger_.endangered.erase(machine_);
}

// --- The state -----------------------------------------------------------------------------------

void NodeWatch::on_applied(RoundNum round, const Entry& entry, std::optional<SkipReason> skipped) {
  site_.stamp(simulation::fingerprint(entry) ^ mix(round.value() + mix(ledger_.group.value())) ^
              machine_.value());
  ledger_.on_applied(machine_, round, entry, skipped, state_->concurrency());
}

void NodeWatch::on_loaded(RoundNum round) {
  state_->loaded_after(round);
  checker_.on_installed(machine_, round);
}

// Once in each turn, at its last apply.
void NodeWatch::check_digest(RoundNum round, const Runner& runner) {
  if (round != state_->applied()) return;
  runner.check_invariants();
  const ReplicaView view = runner.view();
  if (view.applied != round) return;
  checker_.on_digest(machine_, round, view.log_digest);
  if (view.cluster != nullptr) checker_.on_next_cluster(machine_, round.next(), view.cluster);
}

void NodeWatch::on_event(const Event& event, const Runner& runner) {
  if (site_.trace != nullptr) site_.tell(machine_, ledger_.group, describe(event));
  if (store_ != nullptr) store_->on_event(event, may_be_damaged());
  if (const auto* const applied = std::get_if<Applied>(&event)) {
    check_digest(applied->placed.round, runner);
  } else if (const auto* const started = std::get_if<Started>(&event)) {
    on_loaded(started->applied);
    if (store_ != nullptr)
      checker_.on_checkpoint(machine_, runner.view().incarnation, store_->opened_at());
  } else if (const auto* const installed = std::get_if<Installed>(&event)) {
    on_loaded(installed->round);
  } else if (const auto* const changed = std::get_if<ClusterChanged>(&event)) {
    checker_.on_cluster(machine_, changed->from, changed->cluster);
    ledger_.clusters.emplace(changed->from, changed->cluster);
  } else if (const auto* const memory = std::get_if<MemoryChanged>(&event)) {
    checker_.on_memory(machine_, memory->node, memory->from, memory->memory);
  } else if (const auto* const removed = std::get_if<RemovalComplete>(&event)) {
    checker_.on_removal_complete(machine_, removed->boundary);
  } else if (const auto* const warning = std::get_if<Warning>(&event)) {
    const bool is_alarm = warning->text.starts_with("this node's disk has lost votes");
    if (is_alarm && !ledger_.rolled_back.contains(machine_))
      violation("I19", "wrongly says: " + warning->text);
  } else if (std::holds_alternative<Violation>(event) ||
             (std::holds_alternative<Ejected>(event) && store_ == nullptr)) {
    violation("I19", "says: " + describe(event));
  }
}

// --- The clients ---------------------------------------------------------------------------------

void NodeWatch::watch(AppendRequest& request) {
  if (request.entry.kind != EntryKind::kState) return;  // The checker counts no other as an effect.
  request.done = [&checker = checker_, &ledger = ledger_, done = std::move(request.done)](
                     const absl::StatusOr<AppendReceipt>& result) mutable {
    if (result.ok()) checker.on_acknowledged(result->id, result->round);
    if (result.ok()) ledger.acknowledged.insert(result->id);
    const std::optional<AppendError> error = append_error(result.status());
    if (error.has_value() && error->fate == Fate::kDidNotHappen && !error->id.is_nil()) {
      checker.on_failed(error->id, simulation::ClientView::kDidNotHappen);
    }
    done(result);
  };
}

void NodeWatch::watch(ReadRequest& request, const Runner& runner) {
  request.done = [this, &runner, bound = checker_.read_begins(),
                  done = std::move(request.done)](const absl::Status& status) mutable {
    if (status.ok()) checker_.on_read(machine_, bound, runner.view().applied);
    done(status);
  };
}

}  // namespace synod::groups::simulated
