#include "groups/machine/local_group.hpp"

#include <algorithm>
#include <utility>

#include <synod/hash.hpp>

namespace synod::groups {
namespace {

// A machine asks for about 500 leads a second.
constexpr Duration kSpreadPerLead = std::chrono::milliseconds(2);
constexpr std::uint32_t kRestartDoublingsMax = 6;

// Other failures need another program, or an operator.
bool may_pass(const absl::Status& failure) {
  return absl::IsResourceExhausted(failure) || absl::IsUnavailable(failure) ||
         absl::IsUnknown(failure) || absl::IsDeadlineExceeded(failure);
}

NodeSummary summary_of(const NodeStatus& status, std::uint64_t held_bytes) {
  return {
      .leader = status.leader.id(),
      .leads = status.leader.is_self(),
      .is_resting = status.is_resting,
      .votes = status.participation != Participation::kPassive,
      .applied = status.applied,
      .lag = std::max(status.highest_seen, status.applied).above(status.applied),
      .held_bytes = held_bytes,
      .storage_bytes = status.storage_bytes,
      .appends_ok = status.activity.appends_ok,
      .appends_failed = status.activity.appends_failed,
      .appends_unknown = status.activity.appends_unknown,
      .reads = status.stats.reads,
      .leader_changes = status.activity.leader_changes,
      .is_behind = status.standing == Standing::kLagging || status.standing == Standing::kNoState,
      .has_diverged = status.divergence != nullptr};
}

}  // namespace

template <class Result>
auto LocalGroup::back_to(void (LocalGroup::*method)(const Result&)) {
  return [weak = weak_from_this(), post = shared_.environment.way_back(), life = lives_,
          method](const Result& result) {
    post([weak, life, method, result] {
      const auto self = weak.lock();
      if (self != nullptr && self->lives_ == life && self->runs()) ((*self).*method)(result);
    });
  };
}

bool LocalGroup::runs() const {
  return phase_ == GroupPhase::kStarting || phase_ == GroupPhase::kServing;
}

bool LocalGroup::is_starting() const {
  return phase_ == GroupPhase::kStarting || (runs() && life_.news.awaits_first_leader);
}

// --- Starting and serving ------------------------------------------------------------------------

// A founder that has voted on the founding must start with the same list, also later.
NodeRecipe LocalGroup::recipe_of(const GroupRecord& record) const {
  const NodeId self = shared_.options.id;
  NodeRecipe recipe{
      group_, record.plan.kind, record.name(group_, shared_.options.cluster), record.identity, {},
      {}};
  if (std::ranges::contains(record.founders, self, &Member::id)) {
    recipe.founders = record.founding();
  }
  std::vector<NodeId> others = ids_of(record.members);
  if (record.move.has_value() && record.move->to != NodeId()) others.push_back(record.move->to);
  for (const NodeId other : others) {
    if (other != self && recipe.founders.find(other) == nullptr) recipe.peers.push_back({other});
  }
  return recipe;
}

void LocalGroup::start(const Catalog& catalog, const GroupRecord& record) {
  phase_ = GroupPhase::kStarting;
  ++lives_;
  life_.is_new = record.identity == ClusterId();
  life_.attempt = record.annex.attempt;
  life_.is_on_disk = shared_.environment.disk_kinds().contains(record.plan.kind);
  if (life_.is_on_disk) {
    life_.room_on_disk = shared_.take_room_on_disk();
    // A member may have come before the limit, and its group counts on it.
    if (life_.room_on_disk == nullptr && (life_.is_new || !record.has_member(shared_.options.id))) {
      return fail(no_room_on_disk(shared_.options.id, shared_.options.disk_groups_max));
    }
  }
  life_.link = std::make_shared<AgentLink>();
  life_.news.awaits_first_leader = life_.is_new;
  life_.order = order_of(catalog, record);
  auto agent = std::make_unique<Agent>(life_.link, life_.news, back_to(&LocalGroup::on_news));
  agent->take(life_.order, spread_of(catalog));
  auto made = shared_.environment.make_node(recipe_of(record), std::move(agent));
  if (!made.ok()) return fail(made.status());
  life_.node = *std::move(made);
  life_.node->start(back_to(&LocalGroup::on_started));
  life_.node->wait_stopped(back_to(&LocalGroup::on_stopped));
}

void LocalGroup::on_stopped(const absl::Status& reason) { fail(reason); }

void LocalGroup::on_started(const absl::Status& status) {
  if (!status.ok()) return on_stopped(status);
  life_.has_started = true;
  life_.started_at = shared_.now();
  touch_();
}

void LocalGroup::on_news(const News& news) {
  life_.news = news;
  touch_();
}

void LocalGroup::on_founding_ended(const absl::StatusOr<ClusterId>& result) {
  if (!absl::IsDeadlineExceeded(result.status())) return;
  life_.is_founding = false;
  touch_();
}

// 1. A founder records the identity in the catalog. 2. It dies before the others hear that the
// founding is complete. 3. No command follows. A start with that identity completes their votes.
void LocalGroup::on_identity_due(const ClusterId& recorded) {
  if (life_.news.identity == recorded) return;
  phase_ = GroupPhase::kFailed;
  stop_node([weak = weak_from_this()] {
    if (const auto self = weak.lock()) self->start_again();
  });
}

void LocalGroup::advance(const Catalog& catalog, const GroupRecord& record) {
  const NodeId self = shared_.options.id;
  const bool is_target = record.move.has_value() && record.move->to == self;
  // A stall does not count, because the target may only be loading a large snapshot.
  const bool cannot_run = phase_ == GroupPhase::kFailed || (runs() && !life_.news.failure.empty());
  if (cannot_run && is_target && !record.move->is_abandoned) {
    shared_.tell(Abandonment{group_, record.moves});
  }
  follow_suspension(record.annex.is_suspended);
  if (!runs()) return;
  const ClusterId identity = life_.news.identity;
  if (identity != ClusterId() && record.identity != ClusterId() && identity != record.identity) {
    return fail(absl::DataLossError(
        "it was founded twice, because all its members lost their storage during the founding. No "
        "entry is lost: remove the group, and create another one"));
  }
  give_order(catalog, record);
  if (!life_.has_started) return;
  if (identity == ClusterId()) {
    // All founders take part anyway, so one command is enough.
    const bool founds = record.identity == ClusterId() && record.leader == self;
    if (founds && !std::exchange(life_.is_founding, true)) {
      life_.node->found(back_to(&LocalGroup::on_founding_ended));
    }
    const bool has_missed = life_.is_new && record.identity != ClusterId();
    if (has_missed && !std::exchange(life_.awaits_identity, true)) {
      shared_.after(3 * shared_.options.tuning.quorum_timeout,
                    std::bind_front(back_to(&LocalGroup::on_identity_due), record.identity));
    }
    return;
  }
  tell_catalog(record);
  if (record.identity != identity || !record.has_member(self)) return;
  phase_ = GroupPhase::kServing;
  answer_openers();
}

// LocalGroups pauses a node that runs, or has failed.
void LocalGroup::follow_suspension(bool is_suspended) {
  if (is_suspended && phase_ == GroupPhase::kWaiting) {
    phase_ = GroupPhase::kSuspended;
    failure_ = absl::UnavailableError(describe(group_) + " is suspended: `synod groups resume " +
                                      std::to_string(group_.value()) + "` starts it again");
    answer_openers();
  } else if (!is_suspended && phase_ == GroupPhase::kSuspended) {
    phase_ = GroupPhase::kWaiting;
    failure_ = absl::OkStatus();
  }
}

Order LocalGroup::order_of(const Catalog& catalog, const GroupRecord& record) const {
  const NodeId self = shared_.options.id;
  Order order{.present = record.present(), .move = record.moves, .format = shared_.format()};
  if (record.move.has_value()) {
    order.next = record.after(*record.move);
    order.is_abandoned = record.move->is_abandoned;
  }
  if (!is_open(catalog, shared_.machines(), self)) {
    order.heirs = heirs_of(self, record, catalog, shared_.machines());
  } else if (shared_.is_on_probation()) {
    order.heirs = fit_heirs_of(catalog, record);
    order.spares_rest = true;
  } else {
    order.should_lead = record.leader == self && shared_.options.placement.spreads_leaders;
  }
  return order;
}

// The catalog still names this machine as the leader, so the groups spread over the heirs by their
// ids. The hash keeps that from following the pattern in which the catalog has dealt the leads.
std::vector<NodeId> LocalGroup::fit_heirs_of(const Catalog& catalog,
                                             const GroupRecord& record) const {
  std::vector<NodeId> heirs = heirs_of(shared_.options.id, record, catalog, shared_.machines());
  std::erase_if(heirs, [this](NodeId heir) { return !shared_.is_fit(heir); });
  if (!heirs.empty() && heirs.front() != record.leader)
    std::swap(heirs.front(), heirs[mix(group_.value()) % heirs.size()]);
  return heirs;
}

Duration LocalGroup::spread_of(const Catalog& catalog) const {
  return kSpreadPerLead * catalog.loads().at(shared_.options.id).leads;
}

void LocalGroup::give_order(const Catalog& catalog, const GroupRecord& record) {
  Order order = order_of(catalog, record);
  if (order == life_.order) return;
  life_.order = order;
  const Duration spread = spread_of(catalog);
  life_.node->run([link = life_.link, order = std::move(order), spread]() mutable {
    if (link->agent != nullptr) link->agent->take(std::move(order), spread);
  });
}

// Each member does this, because any one may stop first.
void LocalGroup::tell_catalog(const GroupRecord& record) {
  const News& news = life_.news;
  const NodeId self = shared_.options.id;
  const bool tells_identity = record.identity == ClusterId() && !life_.has_told_identity;
  const bool tells_ability = news.can_move && !record.can_move && !life_.has_told_ability;
  if (tells_identity || tells_ability) {
    life_.has_told_identity = true;
    life_.has_told_ability = news.can_move;
    const Foundation foundation{group_, news.identity, self, news.can_move};
    life_.attempt == 0 ? shared_.tell(foundation)
                       : shared_.tell(LaterFoundation{foundation, life_.attempt});
  }
  if (std::exchange(life_.told_move, news.sealed_move) != news.sealed_move) {
    shared_.tell(Arrival{group_, news.sealed_move, self, news.has_moved});
  }
}

bool LocalGroup::owes_lead() const {
  return runs() && !is_ailing() && life_.news.leads && !life_.order.heirs.empty();
}

// --- Failing and closing -------------------------------------------------------------------------

absl::Status LocalGroup::as_own(const absl::Status& cause) const {
  return {cause.code(), describe(group_) + " has failed on " + machine_name(shared_.options.id) +
                            ": " + std::string(cause.message())};
}

absl::Status LocalGroup::ailment() const {
  return as_own(absl::UnavailableError(life_.stall.empty() ? life_.news.failure : life_.stall));
}

void LocalGroup::look_at_stall() {
  life_.stall = life_.node != nullptr ? life_.node->stall() : "";
  if (!life_.stall.empty()) answer_openers();
  touch_();
}

// Ok means that the application has shut the node down.
void LocalGroup::fail(const absl::Status& failure) {
  const absl::Status cause =
      failure.ok() ? absl::UnavailableError("its node was shut down") : failure;
  phase_ = GroupPhase::kFailed;
  failure_ = as_own(cause);
  shared_.environment.report(group_, failure_);
  answer_openers();
  touch_();
  if (!may_pass(failure)) return stop_node([] {});
  const Duration first_pause = shared_.options.tuning.storage_retry;
  const Timestamp before = std::exchange(failed_at_, shared_.now());
  if (failed_at_.since(before) > first_pause * (4 << kRestartDoublingsMax)) failures_ = 0;
  const Duration pause = first_pause * (1 << std::min(failures_++, kRestartDoublingsMax));
  stop_node([&shared = shared_, weak = weak_from_this(), pause] {
    shared.after(pause, [weak] {
      if (const auto self = weak.lock()) self->start_again();
    });
  });
}

void LocalGroup::start_again() {
  if (phase_ != GroupPhase::kFailed) return;
  phase_ = GroupPhase::kWaiting;
  failure_ = absl::OkStatus();
  life_ = {};
  touch_();
}

void LocalGroup::close(absl::Status reason, Task done) {
  phase_ = GroupPhase::kClosing;
  failure_ = std::move(reason);
  answer_openers();
  stop_node(std::move(done));
}

void LocalGroup::pause(Task done) {
  phase_ = GroupPhase::kWaiting;
  failure_ = absl::OkStatus();
  stop_node([weak = weak_from_this(), done = std::move(done)]() mutable {
    const auto self = weak.lock();
    if (self != nullptr && self->phase_ == GroupPhase::kWaiting) self->life_ = {};
    done();
  });
}

void LocalGroup::stop_node(Task done) {
  life_.summary = {};
  if (life_.node == nullptr) return shared_.post(std::move(done));
  life_.node->shut_down([post = shared_.environment.way_back(), done = std::move(done)](
                            const absl::Status& /*status*/) mutable { post(std::move(done)); });
}

// --- For callers ---------------------------------------------------------------------------------

void LocalGroup::open(Reply<absl::StatusOr<GroupNodePtr>> reply) {
  if (!failure_.ok()) return reply(failure_);
  // Requests would only pile up before the node's thread.
  if (!life_.stall.empty()) return reply(ailment());
  if (phase_ == GroupPhase::kServing) return reply(life_.node);
  // Only an operator ends that wait.
  if (const GroupRecord* const known = find_record();
      known != nullptr && known->annex.is_deferred) {
    return reply(absl::UnavailableError(describe(group_) + " " + known->awaited_recovery()));
  }
  const Duration timeout = shared_.options.tuning.append_timeout;
  openers_.push_back({shared_.now().after(timeout), std::move(reply)});
  shared_.after(timeout, [weak = weak_from_this()] {
    if (const auto self = weak.lock()) self->expire_openers();
  });
}

void LocalGroup::answer_openers() {
  for (Opener& opener : std::exchange(openers_, {})) open(std::move(opener.reply));
}

void LocalGroup::expire_openers() {
  while (!openers_.empty() && openers_.front().deadline <= shared_.now()) {
    Opener opener = std::move(openers_.front());
    openers_.pop_front();
    opener.reply(absl::DeadlineExceededError(describe(group_) + " " + why_not_serving()));
  }
}

const GroupRecord* LocalGroup::find_record() const {
  const Catalog* const catalog = shared_.catalog();
  return catalog != nullptr ? catalog->find(group_) : nullptr;
}

std::string LocalGroup::why_not_serving() const {
  const GroupRecord* const known = find_record();
  if (known != nullptr && known->awaits_recovery()) return known->awaited_recovery();
  return "does not serve here yet. A new group needs a majority of its members to run, and all its "
         "members if it cannot move. Each must define its kind. A copy that moves here must "
         "catch up";
}

bool LocalGroup::refresh(const std::function<void()>& done) {
  if (!runs() || !life_.stall.empty()) return false;
  if (life_.summary.is_resting && !life_.link->has_stirred) return false;
  life_.summary.is_resting = false;  // So that a second caller waits for an answer, too.
  life_.node->status([link = life_.link, keep = back_to(&LocalGroup::on_summary),
                      post = shared_.environment.way_back(), done](const NodeStatus& status) {
    link->has_stirred = false;
    keep(summary_of(status, link->agent != nullptr ? link->agent->held_bytes() : 0));
    post(done);
  });
  return true;
}

GroupStatus LocalGroup::status(const Catalog* catalog) const {
  GroupStatus status{.id = group_, .phase = phase_, .failure = failure_, .node = life_.summary};
  if (is_ailing()) {
    status.phase = GroupPhase::kFailed;
    status.failure = ailment();
  }
  const GroupRecord* const record = catalog != nullptr ? catalog->find(group_) : nullptr;
  if (record == nullptr) return status;
  status.kind = record->plan.kind;
  status.members = ids_of(record->members);
  status.intended_leader = record->leader;
  status.can_move = record->can_move;
  status.lacks_copies = record->members.size() < record->copies_wanted();
  // A sound copy that finds no leader looks at the other copies too, not only at their machines.
  // Soon after a founding, the bulletins may still list all of them as idle.
  const bool lacks_leader =
      status.phase == GroupPhase::kServing && status.node.votes && status.node.leader == NodeId() &&
      shared_.now().since(life_.started_at) > 3 * shared_.options.tuning.idle_interval;
  const auto counts = [this, lacks_leader](NodeId id) {
    const Machines& machines = shared_.machines();
    return lacks_leader ? machines.may_have_working_copy(id, group_) : machines.heard.contains(id);
  };
  if (!life_.news.is_only_member && !std::ranges::all_of(status.members, counts)) {
    std::vector<NodeId> counted = status.members;
    std::erase_if(counted, std::not_fn(counts));
    status.hears_quorums = record->present().has_quorums(counted);
  }
  if (const std::optional<Move>& move = record->move) {
    status.move = MoveStatus{group_, move->from, move->to, move->is_abandoned};
  }
  return status;
}

std::string_view to_string(GroupPhase phase) {
  constexpr std::string_view kNames[] = {"waiting", "starting", "serving",
                                         "failed",  "closing",  "suspended"};
  return kNames[static_cast<std::size_t>(phase)];
}

}  // namespace synod::groups
