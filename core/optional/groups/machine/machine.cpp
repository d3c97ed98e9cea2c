#include "groups/machine/machine.hpp"

#include <algorithm>
#include <utility>

#include "groups/catalog/soundness.hpp"
#include "groups/machine/change_batch.hpp"

namespace synod::groups {
namespace {

// The balancer reads the whole catalog, so it waits for more changes.
constexpr Duration kLookAfterChange = std::chrono::milliseconds(50);
// Only a write shows a journal that it has space again, and an idle machine makes none.
constexpr std::uint64_t kAmpleBytes = 1u << 30;

}  // namespace

// --- Life ----------------------------------------------------------------------------------------

void Machine::follow(const Catalog& catalog, std::optional<GroupId> changed) {
  shared_.follow(catalog, changed);
  groups_.touch(changed);
  // New groups change the catalog all the time, and can wait for the tick. A move cannot.
  const GroupRecord* const record = changed.has_value() ? catalog.find(*changed) : nullptr;
  if (record == nullptr || record->moves > 0) look_soon();
}

void Machine::start(const std::vector<GroupId>& stored) {
  groups_.note_stored(stored);
  catch_up();
}

void Machine::catch_up() {
  if (shared_.is_closed()) return;
  shared_.read([this](const absl::StatusOr<const Catalog*>& catalog) {
    if (!catalog.ok()) return shared_.after(kLookAfterChange, [this] { catch_up(); });
    has_begun_ = true;
    tick();
    groups_.begin();
  });
}

void Machine::close(Task done) {
  groups_.close(std::move(done));
  shared_.close();
}

// --- Watching the cluster ------------------------------------------------------------------------

// Nothing tells this object who leads group 0, or is heard.
void Machine::tick() {
  if (shared_.is_closed()) return;
  look();
  if (shared_.leads_machines() && shared_.context_of_machines() != nullptr) {
    demote_dead_machine();
    pass_lead_of_machines();
  }
  shared_.send_bulletin();
  shared_.after(shared_.options.tuning.idle_interval / 2, [this] { tick(); });
}

void Machine::look_soon() {
  if (!has_begun_ || std::exchange(is_look_due_, true)) return;
  shared_.after(kLookAfterChange, [this] {
    is_look_due_ = false;
    if (!shared_.is_closed()) look();
  });
}

void Machine::look_around() {
  Bulletin own = groups_.bulletin();
  const StorageStatus storage = shared_.environment.storage_status();
  if (const std::optional<std::uint64_t>& left = storage.disk.space_left) {
    own.free_units = *left / shared_.options.placement.copy_bytes;
    own.is_nearly_full = storage.is_nearly_full && *left < kAmpleBytes;
  }
  own.disk_groups_max = shared_.options.disk_groups_max;
  const Machines& machines = shared_.machines();
  own.absent.assign(machines.absent.begin(), machines.absent.end());
  own.heard.assign(machines.heard.begin(), machines.heard.end());
  shared_.post_bulletin(std::move(own));
  shared_.look_at_machines();
}

void Machine::look() {
  look_around();
  if (shared_.take_change_of_machines()) groups_.touch(std::nullopt);
  const Catalog* const catalog = shared_.catalog();
  if (catalog == nullptr) return;
  if (shared_.leads_machines() && shared_.knows_who_runs()) balance(*catalog);
  confirm_drain(*catalog);
  tell_domain(*catalog);
}

void Machine::tell_domain(const Catalog& catalog) {
  const MachineOptions& options = shared_.options;
  const Machines& machines = shared_.machines();
  const auto known = catalog.domains().find(options.id);
  if ((known != catalog.domains().end() ? known->second : Domain()) == options.domain) return;
  if (!machines.members.contains(options.id)) return;
  if (std::exchange(is_telling_domain_, true)) return;
  record(Siting{options.id, options.domain},
         [this](const absl::Status& /*status*/) { is_telling_domain_ = false; });
}

// The catalog checks each change again, so a leader with an old view does no harm.
void Machine::balance(const Catalog& catalog) {
  std::pair now(catalog.changed_in(), shared_.machines());
  if (is_balancing_ || balanced_ == now) return;
  const MachineOptions& options = shared_.options;
  const CatalogChanges changes =
      Balancer(catalog, now.second, options.placement, options.groups_max).next_changes();
  if (changes.empty()) {
    balanced_ = std::move(now);
    return;
  }
  is_balancing_ = true;
  shared_.append(first_batch_of(changes, options.limits), [this](const absl::Status& status) {
    is_balancing_ = false;
    if (status.ok()) look_soon();
  });
}

void Machine::confirm_drain(const Catalog& catalog) {
  const auto drain = catalog.drains().find(shared_.options.id);
  if (drain == catalog.drains().end() || drain->second != DrainStage::kBegun) return;
  if (is_confirming_ || !groups_.has_given_up_leads()) return;
  is_confirming_ = true;
  record(Drain{drain->first, DrainStage::kLeadsNothing},
         [this](const absl::Status& /*status*/) { is_confirming_ = false; });
}

// --- Finding groups ------------------------------------------------------------------------------

void Machine::find(GroupId group, Reply<absl::StatusOr<LocalGroup*>> reply) {
  const Catalog* const own = shared_.catalog();
  if (own == nullptr || own->check_copy(group, shared_.options.id).ok()) {
    if (LocalGroup* const local = groups_.find(group)) return reply(local);
  }
  shared_.read([this, group,
                reply = std::move(reply)](const absl::StatusOr<const Catalog*>& catalog) mutable {
    if (!catalog.ok()) return reply(catalog.status());
    const absl::Status here = (*catalog)->check_copy(group, shared_.options.id);
    here.ok() ? reply(groups_.find(group)) : reply(here);
  });
}

void Machine::open(GroupId group, Reply<absl::StatusOr<GroupNodePtr>> reply) {
  find(group,
       [this, group, reply = std::move(reply)](const absl::StatusOr<LocalGroup*>& local) mutable {
         if (!local.ok()) return reply(local.status());
         groups_.hurry(group);
         (*local)->open(std::move(reply));
       });
}

void Machine::inspect(GroupId group, Reply<absl::StatusOr<GroupNodePtr>> reply) {
  find(group, [reply = std::move(reply)](const absl::StatusOr<LocalGroup*>& local) mutable {
    if (!local.ok()) return reply(local.status());
    (*local)->node() != nullptr ? reply((*local)->node()) : (*local)->open(std::move(reply));
  });
}

const LocalGroup* Machine::hurry(GroupId group) {
  const LocalGroup* const local = groups_.find(group);
  if (local != nullptr) groups_.hurry(group);
  return local;
}

void Machine::note_stall(GroupId group) {
  if (LocalGroup* const local = groups_.find(group)) local->look_at_stall();
}

void Machine::locate(GroupId group, Reply<absl::StatusOr<GroupLocation>> reply) {
  const auto answer = [group](const Catalog& catalog) -> absl::StatusOr<GroupLocation> {
    if (const GroupRecord* const record = catalog.find(group)) return record->location(group);
    return catalog.absence_of(group);
  };
  const Catalog* const own = shared_.catalog();
  if (own != nullptr && (own->find(group) != nullptr || own->is_removed(group))) {
    return reply(answer(*own));
  }
  shared_.read(
      [answer, reply = std::move(reply)](const absl::StatusOr<const Catalog*>& catalog) mutable {
        catalog.ok() ? reply(answer(**catalog)) : reply(catalog.status());
      });
}

void Machine::list(Reply<absl::StatusOr<std::vector<GroupLocation>>> reply) {
  shared_.read([reply = std::move(reply)](const absl::StatusOr<const Catalog*>& catalog) mutable {
    if (!catalog.ok()) return reply(catalog.status());
    std::vector<GroupLocation> all;
    all.reserve((*catalog)->groups().size());
    for (const auto& [group, record] : (*catalog)->groups()) all.push_back(record.location(group));
    reply(std::move(all));
  });
}

// --- Status --------------------------------------------------------------------------------------

void Machine::status(Reply<HostStatus> reply) {
  shared_.look_at_machines();
  groups_.status([this, reply = std::move(reply)](std::vector<GroupStatus> groups) mutable {
    HostStatus status;
    status.machines = shared_.environment.status_of_machines();
    status.groups = std::move(groups);
    if (const Catalog* const catalog = shared_.catalog()) {
      look_around();
      status.placement = placement_status(*catalog, shared_.machines(), shared_.options.placement,
                                          shared_.options.groups_max);
    }
    reply(std::move(status));
  });
}

}  // namespace synod::groups
