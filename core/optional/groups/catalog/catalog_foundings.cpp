// How the catalog records which founding of a group counts.
//
// A founding needs all its founders. If one is down, a Refounding begins a further *attempt* with
// other founders, which is an ordinary founding of a cluster with another name. This is safe:
//
// 1. A machine hands out a node only if the catalog has that node's identity, and a Refounding has
//    no effect once the catalog has one. So no attempt that was given up has a caller's entry.
// 2. The catalog takes an identity only from its present attempt, so an attempt that was given up
//    never counts, although it may be complete.
// 3. The founders of such an attempt are `uncleared`. Each starts no node until it has erased its
//    storage and the catalog has its Clearance, and erases only while it is uncleared. So a storage
//    has the votes of one attempt, and no erasure hits the attempt that counts.
// 4. Nodes of different attempts have different names, so they neither vote together nor join each
//    other.
// 5. Within an attempt all founders vote, so one that has lost its storage cannot help to found it
//    twice (H21). A machine that was no founder joins as the target of a move, with an admission.
#include <algorithm>

#include "base/add_once.hpp"
#include "groups/catalog/catalog.hpp"

namespace synod::groups {
namespace {

bool are_all_able(const GroupRecord& record) {
  return std::ranges::all_of(record.members, [&record](const Member& member) {
    return std::ranges::contains(record.able, member.id);
  });
}

// Only a node shows whether its state can move. If not, it would lack its copies for ever.
void record_founding(const Foundation& foundation, GroupRecord& record) {
  const bool is_short = record.annex.attempt > 0 && record.members.size() < record.copies_wanted();
  if (is_short && !foundation.can_move) {
    record.annex.needs_all = true;
    return;
  }
  record.identity = foundation.identity;
  record.can_move = foundation.can_move;
}

}  // namespace

absl::Status Catalog::on(const Foundation& foundation) {
  return on(LaterFoundation{foundation, 0});
}

// If a new program adds the component, the group must not move while a member has the old one.
absl::Status Catalog::on(const LaterFoundation& later) {
  const Foundation& foundation = later.foundation;
  const GroupRecord* const known = find(foundation.group);
  if (known == nullptr || known->annex.attempt != later.attempt) return absl::OkStatus();
  if (known->identity == ClusterId()) {
    edit(foundation.group, [&](GroupRecord& record) { record_founding(foundation, record); });
  } else if (known->identity == foundation.identity && foundation.can_move && !known->can_move) {
    edit(foundation.group, [&](GroupRecord& record) {
      add_once(record.able, foundation.machine);
      record.can_move = are_all_able(record);
    });
  }
  return absl::OkStatus();
}

absl::Status Catalog::on(const Refounding& refounding) {
  const GroupRecord* const known = find(refounding.group);
  if (known == nullptr || known->identity != ClusterId()) return absl::OkStatus();
  if (known->annex.attempt + 1 != refounding.attempt || refounding.founders.empty()) {
    return absl::OkStatus();
  }
  edit(refounding.group, [&](GroupRecord& record) {
    for (const Member& founder : record.founders) add_once(record.annex.uncleared, founder.id);
    record.annex.attempt = refounding.attempt;
    record.cluster = refounding.cluster;
    record.founders = record.members = refounding.founders;
    if (!record.has_member(record.leader)) record.leader = choose_leader(record.members, loads_);
  });
  return absl::OkStatus();
}

absl::Status Catalog::on(const Clearance& clearance) {
  const GroupRecord* const known = find(clearance.group);
  if (known != nullptr && known->annex.attempt == clearance.attempt) {
    edit(clearance.group,
         [&](GroupRecord& record) { std::erase(record.annex.uncleared, clearance.machine); });
  }
  return absl::OkStatus();
}

}  // namespace synod::groups
