// Lists the value types of the parts that a build may leave out.
#include <synod/decorations/delegation.hpp>
#include <synod/decorations/leases.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/decorations/track_leadership.hpp>
#include <synod/decorations/verification.hpp>
#include <synod/decorations/window.hpp>
#include <synod/groups/group_id.hpp>
#include <synod/groups/group_plan.hpp>
#include <synod/groups/host_status.hpp>
#include <synod/groups/link_options.hpp>
#include <synod/groups/memory_status.hpp>
#include <synod/groups/shared_journal.hpp>
#include <synod/groups/storage_hooks.hpp>
#include <synod/monitor.hpp>
#include <synod/settings.hpp>
#include <synod/sql_state.hpp>
#include <synod/sqlite.hpp>

#include "unit/printing/printable.hpp"

namespace synod {
namespace {

TEST(Printing, ValuesOfDecorations) {
  expect_printable<Delegation::Stats, LeaseChange, Leases::Claim, Leases::Line, LeaseChange::Kind,
                   Promotion, Swap, Roster, TrackLeadership::View, Verification::Result,
                   Verification::Verdict, WindowBounds>();
}

TEST(Printing, ValuesOfGroups) {
  expect_printable<groups::GroupId, groups::GroupPlan, groups::AdoptedGroup, groups::GroupLocation,
                   groups::Remainder, groups::MoveStatus, groups::NodeSummary, groups::GroupStatus,
                   groups::MachineStatus, groups::PlacementStatus, groups::HostStatus,
                   groups::GroupPhase, groups::LinkStatus, groups::MemoryStatus,
                   groups::SharedJournalStatus, groups::GroupPast, groups::StorageStatus>();
}

TEST(Printing, ValuesOfOtherParts) {
  expect_printable<Metric, Reloaded, SettingType, Reload, SqlTable>();
  expect_printable<SqlStatement, SqlTransaction, SqlResult, SqlOutcome>();
}

}  // namespace
}  // namespace synod
