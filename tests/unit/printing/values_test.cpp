// Lists the value types that every build has. tests/tidy fails if no list here names a public one.
#include <synod/append.hpp>
#include <synod/backup.hpp>
#include <synod/bytes.hpp>
#include <synod/client_options.hpp>
#include <synod/cluster.hpp>
#include <synod/communicator.hpp>
#include <synod/component.hpp>
#include <synod/decoration.hpp>
#include <synod/doubt.hpp>
#include <synod/entry.hpp>
#include <synod/event.hpp>
#include <synod/feed_page.hpp>
#include <synod/fields.hpp>
#include <synod/file_system.hpp>
#include <synod/head_row.hpp>
#include <synod/journal.hpp>
#include <synod/leader.hpp>
#include <synod/leader_term.hpp>
#include <synod/listener.hpp>
#include <synod/log.hpp>
#include <synod/message.hpp>
#include <synod/multicast_communicator.hpp>
#include <synod/network_status.hpp>
#include <synod/node_status.hpp>
#include <synod/origin.hpp>
#include <synod/probe.hpp>
#include <synod/record.hpp>
#include <synod/replica_view.hpp>
#include <synod/request_options.hpp>
#include <synod/silence.hpp>
#include <synod/simulation/check_result.hpp>
#include <synod/simulation/checker.hpp>
#include <synod/simulation/cluster.hpp>
#include <synod/simulation/faults.hpp>
#include <synod/simulation/linearizability.hpp>
#include <synod/simulation/minimize.hpp>
#include <synod/simulation/observer.hpp>
#include <synod/simulation/register_model.hpp>
#include <synod/simulation/simulated_disk.hpp>
#include <synod/simulation/simulated_network.hpp>
#include <synod/simulation/simulated_runtime.hpp>
#include <synod/simulation/timeline.hpp>
#include <synod/snapshot.hpp>
#include <synod/state.hpp>
#include <synod/state_machine.hpp>
#include <synod/storage.hpp>
#include <synod/tcp_communicator.hpp>
#include <synod/tls.hpp>
#include <synod/tls_session.hpp>
#include <synod/tracer.hpp>
#include <synod/transit.hpp>
#include <synod/tuning.hpp>
#include <synod/typed_voter.hpp>
#include <synod/types.hpp>
#include <synod/users.hpp>
#include <synod/version.hpp>
#include <synod/voter.hpp>
#include <synod/wire.hpp>
#include <synod/write_status.hpp>

#include <iomanip>

#include "unit/printing/printable.hpp"

namespace synod {
namespace {

using test::streamed;

TEST(Printing, ValuesOfANode) {
  expect_printable<
      RoundRange, Refusal, AppendError, AppendReceipt, Importance, AppendErrorKind, Fate, Backup,
      Payload, Roles, Member, QuorumPolicy, Cluster, GenesisMember, GenesisMap, Presence,
      LocalIdentity, Received, Countdown, AppendVerdict, ReadVerdict, EntryStage, Doubt, Entry,
      PlacedEntry, PlacedRun, Readmit, MembersChange, TimeStep, MembersChange::Admission, EntryKind,
      EntryRun, Started, StandingChanged, ParticipationChanged, Installed, ClusterChanged,
      MemoryChanged, Committed, Applied, GapRange, Gaps, Directive, VoteReceived, MandateWon,
      MandateLost, LeaderChanged, TransferEnded, Upgraded, VersionsHeard, FoundingEnded, Ejected,
      AppendFailed, ReadReady, ReadFailed, SnapshotTaken, SnapshotFetched, PeerProgress,
      RemovalComplete, SilenceChanged, Warning, Violation, Standing, Participation, PassiveReason,
      DirectiveKind, Event, Followed<int>, FeedPage<std::string>, WithRound<double>, FileIdentity,
      Stall, StallPlace, StallCause, FeedPosition, HeadRow, Copies, Leader, LeaderTerm, LogField,
      LogRecord, LogLevel, Outgoing, Message, MulticastStats, RefusalCounts, CertificateName,
      TlsStatus, PeerTraffic, NetworkStatus, RefusalReason, TimeHistogram, RunnerStats, PastEvent,
      NodeActivity, ScrubStatus, DiskStatus, BackupStatus, NodeStatus, Recollection, OpenOrigin,
      CloseEntries, EndOrigin, OpenOrdered, EntryFate, ProbeCounts, IdentityRecord, GenesisRecord,
      PromiseRecord, AcceptedRecord, CommittedRecord, CommitMarkRecord, AdmissionRecord,
      GenesisVoteRecord, ReplacementRecord, LeaseRecord, SuccessorRecord, PeerVoteRecord,
      RecordPart, KnownLoss, Record, PeerStatus, SnapshotStatus, ReplicaStatus, ReplicaView,
      PeerLink, SnapshotWork, SessionEntry, Consistency, Silence, Snapshot, SavedSnapshot,
      SnapshotPart, SnapshotRange, ApplyContext, CallContext, Caller, CallerKind, PrefixedText,
      PrefixedList<NodeId>, LogTime, QueryTopic, ApplyResult, RunApplied, Eject, SkipReason,
      FrozenState::Next, WriteBatch, Loaded, Scrubbed, MemoryKind, WriteStart, TcpStats, TlsRole,
      RefusedConnection, TlsSession::Phase, Traffic, Transit, Cargo, Found, TypedVote<Silence, int>,
      RoundNum, NodeId, Incarnation, ClusterId, Timestamp, CoordNum, OriginId, EntryId, SessionId,
      VoteMark, Access, Version, VersionRange, VersionReport, VersionReport::Program, StateHealth,
      VoteSection, Candidacy, Proposal, CandidateVote, ProposalVote, Envelope, FrameStatus,
      WriteStatus, WritePath, FailureKind, StateFailure, Divergence, SkipEnded, SkipAttempt,
      SkipAttempt::Party, SkipRecord, PastSize, Discovery, Callers>();
}

TEST(Printing, Messages) {
  expect_printable<
      protocol::Prepare, protocol::Promise, protocol::Conflict, protocol::Abstention,
      protocol::CommitRun, protocol::Propose, protocol::Acceptance, protocol::Rejection,
      protocol::Commit, protocol::Fetch, protocol::Entries, protocol::SnapshotRequest,
      protocol::SnapshotChunk, protocol::Retain, protocol::ReadQuery, protocol::ReadAnswer,
      protocol::TimeQuery, protocol::TimeAnswer, protocol::SettleRequest, protocol::PeerReport,
      protocol::Beat, protocol::Echo, protocol::TransferRequest, protocol::HandOver,
      protocol::LeaseRequest, protocol::LeaseGrant, protocol::GenesisNote, protocol::Announcement,
      protocol::Challenge, protocol::Vouch, protocol::GenesisPrepare, protocol::GenesisPromise,
      protocol::GenesisPropose, protocol::GenesisAcceptance, protocol::GenesisConflict,
      protocol::VersionQuery, protocol::VersionAnswer, protocol::VoteQuery, protocol::VoteReminder,
      protocol::VoteReport, protocol::Waiver, protocol::FloorReport, protocol::SkipQuery,
      protocol::SkipStance, protocol::SkipAnswer, protocol::VoidNote, protocol::Note>();
}

TEST(Printing, ValuesOfTheSimulator) {
  expect_printable<
      simulation::StateCounts, simulation::CheckResult, simulation::ClientView, simulation::Strike,
      simulation::DamageCounts, simulation::ReadBackCounts, simulation::Report, simulation::Fault,
      simulation::Faults, simulation::Operation<int, int>, simulation::LinearizabilityResult,
      simulation::Verdict, simulation::Minimized, simulation::ClientCall, simulation::HistoryCounts,
      simulation::RegisterModel::Input, simulation::RegisterModel::Input::Kind, DiskCounts,
      TrapMoment, simulation::NetworkStats, simulation::ClockDrift, simulation::Moment,
      simulation::Happening>();
}

TEST(Printing, ValuesWithoutADefault) {
  const Entry entry;
  const Message message = protocol::ReadQuery{7};
  test::expect_printed(Proposal{RoundNum(1), {}, entry, {}});
  test::expect_printed(Traffic{NodeId(1), true, {}, message});
  EXPECT_EQ(streamed(TypedVote<Silence, int>::yes()), "yes: none");
  EXPECT_EQ(streamed(TypedVote<Silence, int>::no(3)), "no: 3");
}

TEST(Printing, AValueWithATextPrintsThat) {
  EXPECT_EQ(streamed(NodeId(12)), "12");
  EXPECT_EQ(streamed(ClusterId(255)), to_string(ClusterId(255)));
  EXPECT_EQ(streamed(Fate::kUnknown), to_string(Fate::kUnknown));
  EXPECT_EQ(streamed(Warning{"mind"}), describe(Warning{"mind"}));
  EXPECT_EQ(streamed(protocol::ReadQuery{7}), streamed(Message(protocol::ReadQuery{7})));
  EXPECT_EQ(::testing::PrintToString(std::vector{NodeId(1), NodeId(2)}), "{ 1, 2 }");
}

TEST(Printing, AnotherEnumerationPrintsItsEnumerator) {
  EXPECT_EQ(streamed(Consistency::kStale), "kStale");
  EXPECT_EQ(streamed(FrozenState::Next::kLater), "kLater");
  EXPECT_EQ(streamed(static_cast<Consistency>(9)), "9");
  EXPECT_EQ(streamed(static_cast<Consistency>(200)), "200");
}

TEST(Printing, AnotherStructPrintsItsFields) {
  EXPECT_EQ(streamed(Cluster{{{.id = NodeId(1), .address = "a\n"}}, {2, 3}}),
            "{members=[{id=1, roles={propose=true, accept=true, learn=true}, weight=1, "
            "address=\"a\\x0a\"}], policy={phase1=2, phase2=3}}");
  EXPECT_EQ(streamed(BackupStatus{.made = 1, .interval = std::chrono::milliseconds(1500)}),
            "{made=1, failed=0, newest=none, interval=1500ms, stale=0}");
  EXPECT_EQ(streamed(LogField{"round", std::uint64_t{7}}), "{name=\"round\", value=7}");
  EXPECT_TRUE(streamed(NodeStatus()).starts_with("{id=0, ")) << "the fields of its base";
}

TEST(Printing, APageShowsTheProgramsEntriesIfItCan) {
  struct Mute {
    int number = 0;
  };
  EXPECT_EQ(streamed(WithRound<double>{RoundNum(3), 0.5}),
            "{round=3, value=0.5, cluster=0000000000000000}");
  EXPECT_EQ(streamed(WithRound<Mute>{RoundNum(3), {}}),
            "{round=3, value=(has no operator<<), cluster=0000000000000000}");
}

TEST(Printing, LongBytesAreCut) {
  EXPECT_EQ(streamed(Payload::copy_of("ab")), "\"ab\"");
  EXPECT_EQ(streamed(Payload::copy_of(std::string(65, 'x'))),
            '"' + std::string(64, 'x') + "\"... (65 bytes)");
}

TEST(Printing, TheWidthAppliesToTheWholeValue) {
  std::ostringstream out;
  out << std::hex << std::setw(20) << RoundRange{RoundNum(1), RoundNum(16)};
  EXPECT_EQ(out.str(), "  {first=1, last=16}");
}

}  // namespace
}  // namespace synod
