// Written by tests/released/freeze/names.py.
#include <synod/admin_port.hpp>
#include <synod/append.hpp>
#include <synod/append_options.hpp>
#include <synod/asio_runtime.hpp>
#include <synod/authority.hpp>
#include <synod/backup.hpp>
#include <synod/bound_handler.hpp>
#include <synod/bytes.hpp>
#include <synod/cancellation.hpp>
#include <synod/check.hpp>
#include <synod/checksum.hpp>
#include <synod/client.hpp>
#include <synod/client_options.hpp>
#include <synod/client_port.hpp>
#include <synod/cluster.hpp>
#include <synod/communicator.hpp>
#include <synod/communicator_wrapper.hpp>
#include <synod/compat/communicator_adapter.hpp>
#include <synod/compat/deprecated.hpp>
#include <synod/compat/id_memory.hpp>
#include <synod/compat/ignored_options.hpp>
#include <synod/compat/labeller.hpp>
#include <synod/compat/old_append.hpp>
#include <synod/compat/old_calls.hpp>
#include <synod/compat/old_component.hpp>
#include <synod/compat/old_program.hpp>
#include <synod/compat/own_ids.hpp>
#include <synod/compat/storage_adapter.hpp>
#include <synod/compat/stored.hpp>
#include <synod/component.hpp>
#include <synod/component_access.hpp>
#include <synod/component_set.hpp>
#include <synod/config.hpp>
#include <synod/database.hpp>
#include <synod/decoration.hpp>
#include <synod/decorations/autofill.hpp>
#include <synod/decorations/catch_up.hpp>
#include <synod/decorations/delegation.hpp>
#include <synod/decorations/ensure_leadership.hpp>
#include <synod/decorations/heartbeats.hpp>
#include <synod/decorations/leases.hpp>
#include <synod/decorations/master_leases.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/decorations/outcome_check.hpp>
#include <synod/decorations/recommended.hpp>
#include <synod/decorations/snapshots.hpp>
#include <synod/decorations/track_leadership.hpp>
#include <synod/decorations/verification.hpp>
#include <synod/decorations/window.hpp>
#include <synod/destinations.hpp>
#include <synod/doubt.hpp>
#include <synod/duration.hpp>
#include <synod/entry.hpp>
#include <synod/event.hpp>
#include <synod/fault_injector.hpp>
#include <synod/feed.hpp>
#include <synod/feed_page.hpp>
#include <synod/fields.hpp>
#include <synod/file_system.hpp>
#include <synod/groups/admin_port.hpp>
#include <synod/groups/backup.hpp>
#include <synod/groups/config.hpp>
#include <synod/groups/group_client.hpp>
#include <synod/groups/group_id.hpp>
#include <synod/groups/group_plan.hpp>
#include <synod/groups/group_port.hpp>
#include <synod/groups/group_storages.hpp>
#include <synod/groups/host.hpp>
#include <synod/groups/host_options.hpp>
#include <synod/groups/host_status.hpp>
#include <synod/groups/link_options.hpp>
#include <synod/groups/memory_status.hpp>
#include <synod/groups/monitor.hpp>
#include <synod/groups/node_parts.hpp>
#include <synod/groups/serve.hpp>
#include <synod/groups/shared_journal.hpp>
#include <synod/groups/storage_hooks.hpp>
#include <synod/guarded_archive.hpp>
#include <synod/hash.hpp>
#include <synod/head_row.hpp>
#include <synod/in_process_communicator.hpp>
#include <synod/journal.hpp>
#include <synod/leader.hpp>
#include <synod/limits.hpp>
#include <synod/listener.hpp>
#include <synod/log.hpp>
#include <synod/memory_storage.hpp>
#include <synod/message.hpp>
#include <synod/monitor.hpp>
#include <synod/multicast_communicator.hpp>
#include <synod/network_status.hpp>
#include <synod/node.hpp>
#include <synod/node_host.hpp>
#include <synod/node_link.hpp>
#include <synod/node_options.hpp>
#include <synod/node_status.hpp>
#include <synod/origin.hpp>
#include <synod/outcome_keeper.hpp>
#include <synod/packet_communicator.hpp>
#include <synod/posix_file_system.hpp>
#include <synod/prng.hpp>
#include <synod/probe.hpp>
#include <synod/probe_names.hpp>
#include <synod/record.hpp>
#include <synod/release.hpp>
#include <synod/replica.hpp>
#include <synod/replica_view.hpp>
#include <synod/request_options.hpp>
#include <synod/retry.hpp>
#include <synod/rocksdb.hpp>
#include <synod/runner.hpp>
#include <synod/runtime.hpp>
#include <synod/serve.hpp>
#include <synod/settings.hpp>
#include <synod/silence.hpp>
#include <synod/simulation/check.hpp>
#include <synod/simulation/check_functions.hpp>
#include <synod/simulation/check_options.hpp>
#include <synod/simulation/check_result.hpp>
#include <synod/simulation/check_seeds.hpp>
#include <synod/simulation/checker.hpp>
#include <synod/simulation/client_history.hpp>
#include <synod/simulation/cluster.hpp>
#include <synod/simulation/compatibility.hpp>
#include <synod/simulation/diagram.hpp>
#include <synod/simulation/faults.hpp>
#include <synod/simulation/linearizability.hpp>
#include <synod/simulation/list_state.hpp>
#include <synod/simulation/machine_noise.hpp>
#include <synod/simulation/minimize.hpp>
#include <synod/simulation/observer.hpp>
#include <synod/simulation/probed_state.hpp>
#include <synod/simulation/register_model.hpp>
#include <synod/simulation/rehearsal.hpp>
#include <synod/simulation/restored_copy.hpp>
#include <synod/simulation/round_order.hpp>
#include <synod/simulation/scheduler.hpp>
#include <synod/simulation/simulated_disk.hpp>
#include <synod/simulation/simulated_network.hpp>
#include <synod/simulation/simulated_runtime.hpp>
#include <synod/simulation/state_ledger.hpp>
#include <synod/simulation/timeline.hpp>
#include <synod/simulation/value_text.hpp>
#include <synod/snapshot.hpp>
#include <synod/sql.hpp>
#include <synod/sql_state.hpp>
#include <synod/sqlite.hpp>
#include <synod/stall.hpp>
#include <synod/state.hpp>
#include <synod/state_adapter.hpp>
#include <synod/state_arguments.hpp>
#include <synod/state_machine.hpp>
#include <synod/state_source.hpp>
#include <synod/state_voter.hpp>
#include <synod/status.hpp>
#include <synod/status_line.hpp>
#include <synod/storage.hpp>
#include <synod/tcp_communicator.hpp>
#include <synod/testing/communicator_contract.hpp>
#include <synod/testing/database_contract.hpp>
#include <synod/testing/database_fixture.hpp>
#include <synod/testing/decoration_contract.hpp>
#include <synod/testing/decoration_life.hpp>
#include <synod/testing/filler.hpp>
#include <synod/testing/scripted_node.hpp>
#include <synod/testing/storage_contract.hpp>
#include <synod/testing/voter_contract.hpp>
#include <synod/text.hpp>
#include <synod/text_file.hpp>
#include <synod/tls.hpp>
#include <synod/tls_session.hpp>
#include <synod/tracer.hpp>
#include <synod/transit.hpp>
#include <synod/tuning.hpp>
#include <synod/typed_append.hpp>
#include <synod/typed_voter.hpp>
#include <synod/types.hpp>
#include <synod/users.hpp>
#include <synod/value_format.hpp>
#include <synod/version.hpp>
#include <synod/voter.hpp>
#include <synod/wire.hpp>
#include <synod/write_status.hpp>

void use_synod_append_hpp() {
  { struct Has : synod::RoundRange { using synod::RoundRange::print_fields; }; }
  { struct Has : synod::Refusal { using synod::Refusal::print_fields; }; }
  { struct Has : synod::AppendError { using synod::AppendError::print_fields; }; }
  { struct Has : synod::AppendReceipt { using synod::AppendReceipt::print_fields; }; }
  { using synod::print_value; }
}

void use_synod_backup_hpp() {
  { struct Has : synod::Backup { using synod::Backup::print_fields; }; }
}

void use_synod_bytes_hpp() {
  { using synod::print_value; }
}

void use_synod_cluster_hpp() {
  { struct Has : synod::Roles { using synod::Roles::print_fields; }; }
  { struct Has : synod::Member { using synod::Member::print_fields; }; }
  { struct Has : synod::QuorumPolicy { using synod::QuorumPolicy::print_fields; }; }
  { struct Has : synod::Cluster { using synod::Cluster::print_fields; }; }
  { struct Has : synod::GenesisMember { using synod::GenesisMember::print_fields; }; }
  is_field<bool>(any<synod::GenesisMap&>().window_grows);
  { struct Has : synod::GenesisMap { using synod::GenesisMap::print_fields; }; }
  (void)synod::GenesisMap{.members = any<std::vector<synod::GenesisMember>>(), .policy = any<synod::QuorumPolicy>(), .origins_max = any<std::uint64_t>(), .survivor = any<std::optional<synod::GenesisMember>>(), .version = any<synod::Version>(), .window_grows = any<bool>()};
  (void)synod::GenesisMap{any<std::vector<synod::GenesisMember>>(), any<synod::QuorumPolicy>(), any<std::uint64_t>(), any<std::optional<synod::GenesisMember>>(), any<synod::Version>(), any<bool>()};
  { using synod::print_value; }
}

void use_synod_communicator_hpp() {
  { struct Has : synod::LocalIdentity { using synod::LocalIdentity::print_fields; }; }
  { struct Has : synod::Received { using synod::Received::print_fields; }; }
}

void use_synod_compat_storage_adapter_hpp() {
  gives<bool>(any<synod::compat::StorageAdapter&>().rewind_records());
  any<synod::compat::StorageAdapter&>().keep_past(any<const synod::PastSize &>());
  gives<absl::StatusOr<std::vector<synod::PlacedEntry>>>(any<synod::compat::StorageAdapter&>().read_past(any<synod::RoundNum>(), any<std::uint64_t>(), any<const std::function<void ()> &>()));
}

void use_synod_component_hpp() {
  { struct Has : synod::Countdown { using synod::Countdown::print_fields; }; }
}

void use_synod_database_hpp() {
  gives<absl::Status>(any<const synod::Database&>().known_damage());
  gives<bool>(any<const synod::Database&>().can_scrub());
  gives<absl::StatusOr<std::uint64_t>>(any<synod::Database&>().scrub(any<std::uint64_t>()));
  gives<bool>(any<const synod::Database&>().can_stage());
  gives<absl::Status>(any<synod::Database&>().stage(any<std::span<const std::byte>>()));
  any<synod::Database&>().drop_staged();
  gives<absl::Status>(any<synod::Database&>().switch_to_staged());
  gives<std::uint64_t>(any<const synod::Database&>().bytes_kept_for_views());
  gives<bool>(any<const synod::Database&>().needs_own_thread());
  any<synod::Database&>().set_format(any<std::uint8_t>());
  any<synod::Database&>().begin_entry(any<synod::RoundNum>(), any<bool>());
  gives<bool>(any<synod::Database&>().end_entry());
  gives<synod::Payload>(any<synod::Database&>().make_stamp());
  any<synod::Database&>().apply_stamp(any<std::span<const std::byte>>());
  gives<std::string>(any<const synod::Database&>().status_word());
  gives<std::string>(any<synod::Database&>().take_warning());
  gives<std::uint64_t>(any<const synod::Database&>().stored_bytes());
  { struct Own : synod::Database { absl::Status known_damage() const override; }; }
  { struct Own : synod::Database { bool can_scrub() const override; }; }
  { struct Own : synod::Database { absl::StatusOr<std::uint64_t> scrub(std::uint64_t) override; }; }
  { struct Own : synod::Database { bool can_stage() const override; }; }
  { struct Own : synod::Database { absl::Status stage(std::span<const std::byte>) override; }; }
  { struct Own : synod::Database { void drop_staged() override; }; }
  { struct Own : synod::Database { absl::Status switch_to_staged() override; }; }
  { struct Own : synod::Database { std::uint64_t bytes_kept_for_views() const override; }; }
  { struct Own : synod::Database { bool needs_own_thread() const override; }; }
  { struct Own : synod::Database { void set_format(std::uint8_t) override; }; }
  { struct Own : synod::Database { void begin_entry(synod::RoundNum, bool) override; }; }
  { struct Own : synod::Database { bool end_entry() override; }; }
  { struct Own : synod::Database { synod::Payload make_stamp() override; }; }
  { struct Own : synod::Database { void apply_stamp(std::span<const std::byte>) override; }; }
  { struct Own : synod::Database { std::string status_word() const override; }; }
  { struct Own : synod::Database { std::string take_warning() override; }; }
  { struct Own : synod::Database { std::uint64_t stored_bytes() const override; }; }
}

void use_synod_decoration_hpp() {
  gives<synod::EntryStage>(synod::EntryStage::kAppended);
  gives<synod::EntryStage>(synod::EntryStage::kApplied);
  any<synod::DecorationContext&>().show_divergence(any<const std::shared_ptr<const synod::Divergence> &>());
  { struct Own : synod::DecorationContext { void show_divergence(const std::shared_ptr<const synod::Divergence> &) override; }; }
  gives<bool>(any<const synod::Decoration&>().wants_outcomes());
  gives<bool>(any<const synod::Decoration&>().wants_each_entry());
  gives<bool>(any<const synod::Decoration&>().ignores_entries(any<synod::EntryStage>()));
  { struct Own : synod::Decoration { bool wants_outcomes() const override; }; }
  { struct Own : synod::Decoration { bool wants_each_entry() const override; }; }
  { struct Own : synod::Decoration { bool ignores_entries(synod::EntryStage) const override; }; }
  { using synod::print_value; }
}

void use_synod_decorations_autofill_hpp() {
  gives<bool>(any<const synod::Autofill&>().wants_each_entry());
}

void use_synod_decorations_catch_up_hpp() {
  gives<bool>(any<const synod::CatchUp&>().wants_each_entry());
}

void use_synod_decorations_delegation_hpp() {
  { struct Has : synod::Delegation::Stats { using synod::Delegation::Stats::print_fields; }; }
  gives<bool>(any<const synod::Delegation&>().ignores_entries(any<synod::EntryStage>()));
}

void use_synod_decorations_ensure_leadership_hpp() {
  gives<bool>(any<const synod::EnsureLeadership&>().wants_each_entry());
}

void use_synod_decorations_heartbeats_hpp() {
  gives<bool>(any<const synod::Heartbeats&>().wants_each_entry());
}

void use_synod_decorations_leases_hpp() {
  { struct Has : synod::LeaseChange { using synod::LeaseChange::print_fields; }; }
  { struct Has : synod::Leases::Claim { using synod::Leases::Claim::print_fields; }; }
  { struct Has : synod::Leases::Line { using synod::Leases::Line::print_fields; }; }
  gives<bool>(any<const synod::Leaser&>().wants_each_entry());
  { using synod::print_value; }
}

void use_synod_decorations_master_leases_hpp() {
  gives<bool>(any<const synod::MasterLeases&>().wants_each_entry());
}

void use_synod_decorations_membership_hpp() {
  { struct Has : synod::Promotion { using synod::Promotion::print_fields; }; }
  { struct Has : synod::Swap { using synod::Swap::print_fields; }; }
  { struct Has : synod::Roster { using synod::Roster::print_fields; }; }
  gives<bool>(any<const synod::MemberControl&>().wants_each_entry());
}

void use_synod_decorations_outcome_check_hpp() {
  is_field<synod::Duration>(any<synod::OutcomeCheck::Options&>().interval);
  is_field<std::uint32_t>(any<synod::OutcomeCheck::Options&>().outcome_version);
  is_type<synod::OutcomeCheck::Options>();
  static_assert(std::semiregular<synod::OutcomeCheck::Options>);
  (void)synod::OutcomeCheck::Options{.interval = any<synod::Duration>(), .outcome_version = any<std::uint32_t>()};
  (void)synod::OutcomeCheck::Options{any<synod::Duration>(), any<std::uint32_t>()};
  (void)synod::OutcomeCheck();
  (void)synod::OutcomeCheck(any<synod::OutcomeCheck::Options>());
  gives<const synod::OutcomeCheck::Options &>(any<const synod::OutcomeCheck&>().options());
  any<synod::OutcomeCheck&>().set_options(any<synod::OutcomeCheck::Options>());
  gives<std::string_view>(any<const synod::OutcomeCheck&>().name());
  gives<bool>(any<const synod::OutcomeCheck&>().wants_each_entry());
  gives<bool>(any<const synod::OutcomeCheck&>().wants_outcomes());
  any<synod::OutcomeCheck&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  any<synod::OutcomeCheck&>().on_message(any<synod::DecorationContext &>(), any<synod::NodeId>(), any<std::span<const std::byte>>());
  gives<synod::Timestamp>(any<const synod::OutcomeCheck&>().deadline());
  any<synod::OutcomeCheck&>().on_deadline(any<synod::DecorationContext &>());
  is_type<synod::OutcomeCheck>();
  static_assert(std::semiregular<synod::OutcomeCheck>);
  static_assert(std::derived_from<synod::OutcomeCheck, synod::Decoration>);
}

void use_synod_decorations_track_leadership_hpp() {
  { struct Has : synod::TrackLeadership::View { using synod::TrackLeadership::View::print_fields; }; }
  gives<bool>(any<const synod::TrackLeadership&>().wants_each_entry());
}

void use_synod_decorations_verification_hpp() {
  { struct Has : synod::Verification::Result { using synod::Verification::Result::print_fields; }; }
  { using synod::print_value; }
}

void use_synod_decorations_window_hpp() {
  { struct Has : synod::WindowBounds { using synod::WindowBounds::print_fields; }; }
  gives<bool>(any<const synod::WindowControl&>().wants_each_entry());
}

void use_synod_doubt_hpp() {
  { using synod::print_value; }
}

void use_synod_entry_hpp() {
  { struct Has : synod::PlacedEntry { using synod::PlacedEntry::print_fields; }; }
  (void)synod::EntryRun(any<const std::shared_ptr<const void> &>(), any<std::span<const synod::Entry>>());
  { struct Has : synod::PlacedRun { using synod::PlacedRun::print_fields; }; }
  { struct Has : synod::Readmit { using synod::Readmit::print_fields; }; }
  { struct Has : synod::MembersChange::Admission { using synod::MembersChange::Admission::print_fields; }; }
  { struct Has : synod::MembersChange { using synod::MembersChange::print_fields; }; }
  { struct Has : synod::TimeStep { using synod::TimeStep::print_fields; }; }
  is_field<synod::NodeId>(any<synod::SkipAttempt::Party&>().node);
  is_field<synod::Incarnation>(any<synod::SkipAttempt::Party&>().incarnation);
  is_field<std::uint64_t>(any<synod::SkipAttempt::Party&>().ticket);
  (void)synod::SkipAttempt::Party::fields(any<synod::SkipAttempt::Party&>());
  { struct Has : synod::SkipAttempt::Party { using synod::SkipAttempt::Party::print_fields; }; }
  is_type<synod::SkipAttempt::Party>();
  static_assert(std::semiregular<synod::SkipAttempt::Party>);
  static_assert(std::equality_comparable<synod::SkipAttempt::Party>);
  (void)synod::SkipAttempt::Party{.node = any<synod::NodeId>(), .incarnation = any<synod::Incarnation>(), .ticket = any<std::uint64_t>()};
  (void)synod::SkipAttempt::Party{any<synod::NodeId>(), any<synod::Incarnation>(), any<std::uint64_t>()};
  is_field<std::uint64_t>(any<synod::SkipAttempt&>().id);
  is_field<synod::RoundNum>(any<synod::SkipAttempt&>().round);
  is_field<synod::RoundNum>(any<synod::SkipAttempt&>().window_end);
  is_field<std::vector<synod::SkipAttempt::Party>>(any<synod::SkipAttempt&>().parties);
  (void)synod::SkipAttempt::fields(any<synod::SkipAttempt&>());
  { struct Has : synod::SkipAttempt { using synod::SkipAttempt::print_fields; }; }
  is_type<synod::SkipAttempt>();
  static_assert(std::semiregular<synod::SkipAttempt>);
  static_assert(std::equality_comparable<synod::SkipAttempt>);
  (void)synod::SkipAttempt{.id = any<std::uint64_t>(), .round = any<synod::RoundNum>(), .window_end = any<synod::RoundNum>(), .parties = any<std::vector<synod::SkipAttempt::Party>>()};
  (void)synod::SkipAttempt{any<std::uint64_t>(), any<synod::RoundNum>(), any<synod::RoundNum>(), any<std::vector<synod::SkipAttempt::Party>>()};
  gives<std::string>(synod::printing::described(any<const synod::Entry &>()));
  { using synod::print_value; }
}

void use_synod_event_hpp() {
  gives<synod::FailureKind>(synod::FailureKind::kThrew);
  gives<synod::FailureKind>(synod::FailureKind::kDied);
  gives<synod::FailureKind>(synod::FailureKind::kHangs);
  is_field<synod::RoundNum>(any<synod::StateFailure&>().round);
  is_field<synod::FailureKind>(any<synod::StateFailure&>().kind);
  is_field<std::string>(any<synod::StateFailure&>().cause);
  is_field<synod::Timestamp>(any<synod::StateFailure&>().since);
  is_field<synod::Entry>(any<synod::StateFailure&>().entry);
  is_field<bool>(any<synod::StateFailure&>().keeps_state);
  { struct Has : synod::StateFailure { using synod::StateFailure::print_fields; }; }
  is_type<synod::StateFailure>();
  static_assert(std::semiregular<synod::StateFailure>);
  is_field<synod::RoundNum>(any<synod::Divergence&>().round);
  is_field<std::vector<synod::NodeId>>(any<synod::Divergence&>().nodes);
  { struct Has : synod::Divergence { using synod::Divergence::print_fields; }; }
  is_type<synod::Divergence>();
  static_assert(std::semiregular<synod::Divergence>);
  is_field<bool>(any<synod::Installed&>().is_resumed);
  (void)synod::Installed{.round = any<synod::RoundNum>(), .is_resumed = any<bool>()};
  (void)synod::Installed{any<synod::RoundNum>(), any<bool>()};
  is_field<std::optional<std::uint32_t>>(any<synod::Applied&>().outcome_hash);
  (void)synod::Applied{.placed = any<synod::PlacedEntry>(), .skipped = any<std::optional<synod::SkipReason>>(), .concurrency = any<std::uint64_t>(), .outcome = any<std::optional<synod::Payload>>(), .digest = any<std::optional<std::uint64_t>>(), .outcome_hash = any<std::optional<std::uint32_t>>()};
  (void)synod::Applied{any<synod::PlacedEntry>(), any<std::optional<synod::SkipReason>>(), any<std::uint64_t>(), any<std::optional<synod::Payload>>(), any<std::optional<std::uint64_t>>(), any<std::optional<std::uint32_t>>()};
  { struct Has : synod::GapRange { using synod::GapRange::print_fields; }; }
  is_field<synod::RoundNum>(any<synod::SkipEnded&>().round);
  is_field<std::string>(any<synod::SkipEnded&>().failure);
  is_field<bool>(any<synod::SkipEnded&>().may_still_happen);
  is_type<synod::SkipEnded>();
  static_assert(std::semiregular<synod::SkipEnded>);
  (void)synod::SkipEnded{.round = any<synod::RoundNum>(), .failure = any<std::string>(), .may_still_happen = any<bool>()};
  (void)synod::SkipEnded{any<synod::RoundNum>(), any<std::string>(), any<bool>()};
  is_field<std::shared_ptr<const synod::StateFailure>>(any<synod::Ejected&>().failure);
  (void)synod::Ejected{.round = any<synod::RoundNum>(), .reason = any<std::string>(), .failure = any<std::shared_ptr<const synod::StateFailure>>()};
  (void)synod::Ejected{any<synod::RoundNum>(), any<std::string>(), any<std::shared_ptr<const synod::StateFailure>>()};
  (void)std::holds_alternative<synod::SkipEnded>(any<synod::EventKinds::List&>());
  gives<std::string_view>(synod::to_string(any<synod::FailureKind>()));
  { using synod::print_value; }
}

void use_synod_feed_hpp() {
  gives<bool>(any<const synod::Feed&>().ignores_entries(any<synod::EntryStage>()));
}

void use_synod_feed_page_hpp() {
  is_field<synod::RoundNum>(any<synod::FeedPosition&>().round);
  is_field<synod::ClusterId>(any<synod::FeedPosition&>().cluster);
  is_type<synod::FeedPosition>();
  static_assert(std::semiregular<synod::FeedPosition>);
  static_assert(std::equality_comparable<synod::FeedPosition>);
  (void)synod::FeedPosition{.round = any<synod::RoundNum>(), .cluster = any<synod::ClusterId>()};
  (void)synod::FeedPosition{any<synod::RoundNum>(), any<synod::ClusterId>()};
  gives<std::string>(synod::to_string(any<const synod::FeedPosition &>()));
  gives<std::optional<synod::FeedPosition>>(synod::parse_feed_position(any<std::string_view>()));
  { using synod::print_value; }
  is_field<synod::ClusterId>(any<synod::FollowOptions&>().cluster);
  { struct Has : synod::FollowOptions { using synod::FollowOptions::get; }; }
  (void)synod::FollowOptions{.wait = any<synod::Duration>(), .bytes_max = any<std::uint64_t>(), .timeout = any<synod::Duration>(), .cluster = any<synod::ClusterId>()};
  (void)synod::FollowOptions{any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>(), any<synod::ClusterId>()};
}

void use_synod_fields_hpp() {
  gives<const std::uint8_t>(synod::kMapWindowBit);
  any<synod::LastOrigin&>().assign(any<const synod::OriginId &>());
  gives<const synod::OriginId &>(any<const synod::LastOrigin&>().origin());
  gives<std::span<const std::byte>>(any<const synod::LastOrigin&>().bytes());
  gives<bool>(any<const synod::LastOrigin&>().is_next(any<synod::ByteReader>()));
  is_type<synod::LastOrigin>();
  static_assert(std::semiregular<synod::LastOrigin>);
  any<synod::FieldWriter<synod::ByteWriter>&>().put(any<const std::vector<synod::EntryId> &>());
  any<synod::FieldReader&>().get(any<synod::OriginId &>());
}

void use_synod_file_system_hpp() {
  { struct Has : synod::FileIdentity { using synod::FileIdentity::print_fields; }; }
  gives<absl::Status>(synod::unreadable_error(any<const std::string &>()));
  gives<bool>(synod::is_unreadable(any<const absl::Status &>()));
  static_assert(std::same_as<synod::FileSystem::HeldDone, absl::AnyInvocable<void (bool)>>);
  any<synod::FileSystem&>().is_held_by_others(any<const std::string &>(), any<synod::FileSystem::HeldDone>());
  { struct Own : synod::FileSystem { void is_held_by_others(const std::string &, synod::FileSystem::HeldDone) override; }; }
}

void use_synod_groups_group_id_hpp() {
  { using synod::groups::print_value; }
}

void use_synod_groups_group_plan_hpp() {
  { struct Has : synod::groups::GroupPlan { using synod::groups::GroupPlan::print_fields; }; }
  { struct Has : synod::groups::AdoptedGroup { using synod::groups::AdoptedGroup::print_fields; }; }
  { struct Has : synod::groups::GroupLocation { using synod::groups::GroupLocation::print_fields; }; }
  is_field<synod::Duration>(any<synod::groups::PlacementOptions&>().replace_after);
  is_field<std::uint32_t>(any<synod::groups::PlacementOptions&>().replacements_max);
  is_field<std::uint32_t>(any<synod::groups::PlacementOptions&>().unheard_percent_max);
  is_field<std::uint64_t>(any<synod::groups::PlacementOptions&>().copy_bytes);
  (void)synod::groups::PlacementOptions{.spreads_copies = any<bool>(), .spreads_leaders = any<bool>(), .moves_max = any<std::uint32_t>(), .starts_max = any<std::uint32_t>(), .patience = any<synod::Duration>(), .replace_after = any<synod::Duration>(), .replacements_max = any<std::uint32_t>(), .unheard_percent_max = any<std::uint32_t>(), .copy_bytes = any<std::uint64_t>()};
  (void)synod::groups::PlacementOptions{any<bool>(), any<bool>(), any<std::uint32_t>(), any<std::uint32_t>(), any<synod::Duration>(), any<synod::Duration>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>()};
  { struct Has : synod::groups::Remainder { using synod::groups::Remainder::print_fields; }; }
}

void use_synod_groups_host_hpp() {
  { struct Has : synod::groups::Host { using synod::groups::Host::async_suspend; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_resume; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_set_copies; }; }
}

void use_synod_groups_host_options_hpp() {
  is_field<std::string>(any<synod::groups::HostOptions&>().zone);
  is_field<std::string>(any<synod::groups::HostOptions&>().rack);
  is_field<std::uint64_t>(any<synod::groups::HostOptions&>().disk_groups_max);
  (void)synod::groups::HostOptions{.machines = any<synod::NodeOptions>(), .groups_max = any<std::uint64_t>(), .links = any<synod::groups::LinkOptions>(), .placement = any<synod::groups::PlacementOptions>(), .rests = any<bool>(), .memory_bytes = any<std::uint64_t>(), .zone = any<std::string>(), .rack = any<std::string>(), .disk_groups_max = any<std::uint64_t>()};
  (void)synod::groups::HostOptions{any<synod::NodeOptions>(), any<std::uint64_t>(), any<synod::groups::LinkOptions>(), any<synod::groups::PlacementOptions>(), any<bool>(), any<std::uint64_t>(), any<std::string>(), any<std::string>(), any<std::uint64_t>()};
}

void use_synod_groups_host_status_hpp() {
  gives<synod::groups::GroupPhase>(synod::groups::GroupPhase::kSuspended);
  { struct Has : synod::groups::MoveStatus { using synod::groups::MoveStatus::print_fields; }; }
  is_field<bool>(any<synod::groups::NodeSummary&>().has_diverged);
  { struct Has : synod::groups::NodeSummary { using synod::groups::NodeSummary::print_fields; }; }
  (void)synod::groups::NodeSummary{.leader = any<synod::NodeId>(), .leads = any<bool>(), .is_resting = any<bool>(), .votes = any<bool>(), .applied = any<synod::RoundNum>(), .lag = any<std::uint64_t>(), .held_bytes = any<std::uint64_t>(), .storage_bytes = any<std::uint64_t>(), .appends_ok = any<std::uint64_t>(), .appends_failed = any<std::uint64_t>(), .appends_unknown = any<std::uint64_t>(), .reads = any<std::uint64_t>(), .leader_changes = any<std::uint64_t>(), .is_behind = any<bool>(), .has_diverged = any<bool>()};
  (void)synod::groups::NodeSummary{any<synod::NodeId>(), any<bool>(), any<bool>(), any<bool>(), any<synod::RoundNum>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<bool>(), any<bool>()};
  { struct Has : synod::groups::GroupStatus { using synod::groups::GroupStatus::print_fields; }; }
  is_field<std::string>(any<synod::groups::MachineStatus&>().zone);
  is_field<std::string>(any<synod::groups::MachineStatus&>().rack);
  is_field<bool>(any<synod::groups::MachineStatus&>().is_dead);
  { struct Has : synod::groups::MachineStatus { using synod::groups::MachineStatus::print_fields; }; }
  (void)synod::groups::MachineStatus{.id = any<synod::NodeId>(), .is_member = any<bool>(), .is_heard = any<bool>(), .is_draining = any<bool>(), .copies = any<std::uint64_t>(), .intended_leads = any<std::uint64_t>(), .zone = any<std::string>(), .rack = any<std::string>(), .is_dead = any<bool>()};
  (void)synod::groups::MachineStatus{any<synod::NodeId>(), any<bool>(), any<bool>(), any<bool>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::string>(), any<std::string>(), any<bool>()};
  is_field<std::uint64_t>(any<synod::groups::PlacementStatus&>().incomplete_groups);
  is_field<std::string>(any<synod::groups::PlacementStatus&>().first_incomplete);
  is_field<std::uint64_t>(any<synod::groups::PlacementStatus&>().crowded_groups);
  is_field<std::string>(any<synod::groups::PlacementStatus&>().first_crowded);
  { struct Has : synod::groups::PlacementStatus { using synod::groups::PlacementStatus::print_fields; }; }
  (void)synod::groups::PlacementStatus{.groups = any<std::uint64_t>(), .machines = any<std::vector<synod::groups::MachineStatus>>(), .moves = any<std::vector<synod::groups::MoveStatus>>(), .unheard_groups = any<std::uint64_t>(), .incomplete_groups = any<std::uint64_t>(), .first_incomplete = any<std::string>(), .crowded_groups = any<std::uint64_t>(), .first_crowded = any<std::string>()};
  (void)synod::groups::PlacementStatus{any<std::uint64_t>(), any<std::vector<synod::groups::MachineStatus>>(), any<std::vector<synod::groups::MoveStatus>>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::string>(), any<std::uint64_t>(), any<std::string>()};
  { struct Has : synod::groups::HostStatus { using synod::groups::HostStatus::print_fields; }; }
  { using synod::groups::print_value; }
}

void use_synod_groups_link_options_hpp() {
  { struct Has : synod::groups::LinkStatus { using synod::groups::LinkStatus::print_fields; }; }
}

void use_synod_groups_memory_status_hpp() {
  { struct Has : synod::groups::MemoryStatus { using synod::groups::MemoryStatus::print_fields; }; }
}

void use_synod_groups_shared_journal_hpp() {
  { struct Has : synod::groups::SharedJournalStatus { using synod::groups::SharedJournalStatus::print_fields; }; }
  { using synod::groups::print_value; }
}

void use_synod_groups_storage_hooks_hpp() {
  { struct Has : synod::groups::StorageStatus { using synod::groups::StorageStatus::print_fields; }; }
}

void use_synod_guarded_archive_hpp() {
  { using synod::guarded::NeedsNoFunction; }
  { using synod::guarded::CannotBeWritten; }
  { using synod::guarded::CannotBeRead; }
  { using synod::guarded::refuse_value; }
  gives<std::size_t>(any<const synod::GuardedOutputArchive&>().size());
  { using synod::guarded::write_over; }
}

void use_synod_head_row_hpp() {
  { struct Has : synod::HeadRow { using synod::HeadRow::print_fields; }; }
}

void use_synod_journal_hpp() {
  gives<bool>(any<synod::Journal&>().rewind_records());
  any<synod::Journal&>().keep_past(any<const synod::PastSize &>());
  gives<absl::StatusOr<std::vector<synod::PlacedEntry>>>(any<synod::Journal&>().read_past(any<synod::RoundNum>(), any<std::uint64_t>(), any<const std::function<void ()> &>()));
  { struct Own : synod::Journal { bool rewind_records() override; }; }
  { struct Own : synod::Journal { void keep_past(const synod::PastSize &) override; }; }
  { struct Own : synod::Journal { absl::StatusOr<std::vector<synod::PlacedEntry>> read_past(synod::RoundNum, std::uint64_t, const std::function<void ()> &) override; }; }
  { using synod::print_value; }
}

void use_synod_leader_hpp() {
  { struct Has : synod::Leader { using synod::Leader::print_fields; }; }
}

void use_synod_limits_hpp() {
  is_field<std::uint64_t>(any<synod::Limits&>().journaled_bytes_min);
  is_field<std::uint64_t>(any<synod::Limits&>().journaled_bytes_max);
  (void)synod::Limits{.entry_bytes_max = any<std::uint32_t>(), .frame_bytes_max = any<std::uint32_t>(), .window_max = any<std::uint64_t>(), .window_bytes_max = any<std::uint64_t>(), .accepted_ahead_max = any<std::uint64_t>(), .ahead_bytes_max = any<std::uint64_t>(), .batch_entries_max = any<std::uint32_t>(), .batch_bytes_max = any<std::uint32_t>(), .appends_max = any<std::uint64_t>(), .appends_bytes_max = any<std::uint64_t>(), .queue_entries_max = any<std::uint64_t>(), .queue_bytes_max = any<std::uint64_t>(), .reads_max = any<std::uint64_t>(), .counter_jump_max = any<std::uint64_t>(), .retained_entries_max = any<std::uint64_t>(), .retained_bytes_max = any<std::uint64_t>(), .fetch_entries_max = any<std::uint32_t>(), .fetch_bytes_max = any<std::uint32_t>(), .promise_page_entries_max = any<std::uint32_t>(), .promise_page_bytes_max = any<std::uint32_t>(), .snapshot_chunk_bytes = any<std::uint32_t>(), .snapshot_part_bytes = any<std::uint32_t>(), .snapshot_rate_max = any<std::uint64_t>(), .backlog_bytes_max = any<std::uint64_t>(), .slowed_bytes_min = any<std::uint64_t>(), .lazy_bytes_max = any<std::uint64_t>(), .unwritten_bytes_max = any<std::uint64_t>(), .vote_bytes_max = any<std::uint32_t>(), .members_max = any<std::uint32_t>(), .snapshot_bytes_max = any<std::uint64_t>(), .journaled_bytes_min = any<std::uint64_t>(), .journaled_bytes_max = any<std::uint64_t>()};
  (void)synod::Limits{any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
}

void use_synod_log_hpp() {
  { struct Has : synod::LogField { using synod::LogField::print_fields; }; }
  { struct Has : synod::LogRecord { using synod::LogRecord::print_fields; }; }
  { using synod::print_value; }
}

void use_synod_message_hpp() {
  { struct Has : synod::protocol::CommitRun { using synod::protocol::CommitRun::print_fields; }; }
  { struct Has : synod::protocol::PeerReport { using synod::protocol::PeerReport::print_fields; }; }
  is_field<synod::SkipAttempt>(any<synod::protocol::SkipQuery&>().attempt);
  (void)synod::protocol::SkipQuery::fields(any<synod::protocol::SkipQuery&>());
  is_type<synod::protocol::SkipQuery>();
  static_assert(std::semiregular<synod::protocol::SkipQuery>);
  static_assert(std::equality_comparable<synod::protocol::SkipQuery>);
  (void)synod::protocol::SkipQuery{.attempt = any<synod::SkipAttempt>()};
  (void)synod::protocol::SkipQuery{any<synod::SkipAttempt>()};
  gives<synod::protocol::SkipStance>(synod::protocol::SkipStance::kFailed);
  gives<synod::protocol::SkipStance>(synod::protocol::SkipStance::kBehind);
  gives<synod::protocol::SkipStance>(synod::protocol::SkipStance::kApplied);
  gives<synod::protocol::SkipStance>(synod::protocol::SkipStance::kPledged);
  gives<synod::protocol::SkipStance>(synod::protocol::SkipStance::kNever);
  gives<synod::protocol::SkipStance>(synod::protocol::last_of(any<synod::protocol::SkipStance>()));
  is_field<std::uint64_t>(any<synod::protocol::SkipAnswer&>().attempt);
  is_field<synod::protocol::SkipStance>(any<synod::protocol::SkipAnswer&>().stance);
  is_field<std::uint64_t>(any<synod::protocol::SkipAnswer&>().ticket);
  (void)synod::protocol::SkipAnswer::fields(any<synod::protocol::SkipAnswer&>());
  is_type<synod::protocol::SkipAnswer>();
  static_assert(std::semiregular<synod::protocol::SkipAnswer>);
  static_assert(std::equality_comparable<synod::protocol::SkipAnswer>);
  (void)synod::protocol::SkipAnswer{.attempt = any<std::uint64_t>(), .stance = any<synod::protocol::SkipStance>(), .ticket = any<std::uint64_t>()};
  (void)synod::protocol::SkipAnswer{any<std::uint64_t>(), any<synod::protocol::SkipStance>(), any<std::uint64_t>()};
  is_field<std::vector<synod::RoundNum>>(any<synod::protocol::VoidNote&>().rounds);
  is_field<bool>(any<synod::protocol::VoidNote&>().answer_wanted);
  (void)synod::protocol::VoidNote::fields(any<synod::protocol::VoidNote&>());
  is_type<synod::protocol::VoidNote>();
  static_assert(std::semiregular<synod::protocol::VoidNote>);
  static_assert(std::equality_comparable<synod::protocol::VoidNote>);
  (void)synod::protocol::VoidNote{.rounds = any<std::vector<synod::RoundNum>>(), .answer_wanted = any<bool>()};
  (void)synod::protocol::VoidNote{any<std::vector<synod::RoundNum>>(), any<bool>()};
  (void)std::holds_alternative<synod::protocol::SkipQuery>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::SkipAnswer>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::VoidNote>(any<synod::protocol::MessageKinds::List&>());
  { struct Has : synod::Outgoing { using synod::Outgoing::print_fields; }; }
  gives<std::string>(synod::printing::described(any<const synod::Message &>()));
  { using synod::protocol::print_value; }
}

void use_synod_monitor_hpp() {
  { struct Has : synod::Metric { using synod::Metric::print_fields; }; }
}

void use_synod_multicast_communicator_hpp() {
  { struct Has : synod::MulticastStats { using synod::MulticastStats::print_fields; }; }
}

void use_synod_network_status_hpp() {
  { struct Has : synod::RefusalCounts { using synod::RefusalCounts::print_fields; }; }
  { struct Has : synod::CertificateName { using synod::CertificateName::print_fields; }; }
  { struct Has : synod::TlsStatus { using synod::TlsStatus::print_fields; }; }
  { struct Has : synod::PeerTraffic { using synod::PeerTraffic::print_fields; }; }
  { struct Has : synod::NetworkStatus { using synod::NetworkStatus::print_fields; }; }
  { using synod::print_value; }
}

void use_synod_node_hpp() {
  static_assert(std::same_as<synod::Node<Sample>::Entry, synod::EntryOf<Sample>>);
  static_assert(std::same_as<synod::Node<Sample>::Outcome, synod::OutcomeOf<Sample>>);
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_skip; }; }
  gives<std::optional<synod::Stall>>(any<const synod::Node<Sample>&>().stall());
  gives<synod::Leader>(any<const synod::Node<Sample>&>().leader());
}

void use_synod_node_options_hpp() {
  is_field<synod::Duration>(any<synod::WatchOptions&>().stall_after);
  is_field<std::string>(any<synod::WatchOptions&>().notes_directory);
  is_field<bool>(any<synod::WatchOptions&>().notes_deaths);
  is_field<bool>(any<synod::WatchOptions&>().probes_executor);
  is_field<std::optional<std::uint64_t>>(any<synod::WatchOptions&>().group);
  is_field<std::function<void (const synod::Stall *)>>(any<synod::WatchOptions&>().on_stall);
  is_type<synod::WatchOptions>();
  static_assert(std::semiregular<synod::WatchOptions>);
  (void)synod::WatchOptions{.stall_after = any<synod::Duration>(), .notes_directory = any<std::string>(), .notes_deaths = any<bool>(), .probes_executor = any<bool>(), .group = any<std::optional<std::uint64_t>>(), .on_stall = any<std::function<void (const synod::Stall *)>>()};
  (void)synod::WatchOptions{any<synod::Duration>(), any<std::string>(), any<bool>(), any<bool>(), any<std::optional<std::uint64_t>>(), any<std::function<void (const synod::Stall *)>>()};
  is_field<synod::WatchOptions>(any<synod::NodeOptions&>().watch);
  (void)synod::NodeOptions{.id = any<synod::NodeId>(), .cluster = any<std::string>(), .cluster_id = any<synod::ClusterId>(), .members = any<std::vector<synod::Member>>(), .policy = any<synod::QuorumPolicy>(), .found_alone = any<bool>(), .found_by_quorum = any<bool>(), .founding_delay = any<synod::Duration>(), .peers = any<std::vector<synod::Member>>(), .limits = any<synod::Limits>(), .tuning = any<synod::Tuning>(), .voter = any<std::unique_ptr<synod::Voter>>(), .backup_directory = any<std::string>(), .backup = any<synod::BackupOptions>(), .recording_directory = any<std::string>(), .recording_bytes = any<std::uint64_t>(), .doubt = any<synod::Doubt>(), .found = any<synod::Found>(), .log = any<std::function<void (const synod::LogRecord &)>>(), .backup_interval = any<synod::Duration>(), .founding = any<synod::FoundingRule>(), .seed = any<std::uint64_t>(), .append_timeout = any<synod::Duration>(), .snapshot_every_bytes = any<std::uint64_t>(), .storage_retry = any<synod::Duration>(), .remembered_rounds = any<std::uint64_t>(), .retransmit_after = any<synod::Duration>(), .campaign_timeout = any<synod::Duration>(), .back_off = any<synod::Duration>(), .commit_delay = any<synod::Duration>(), .idle_interval = any<synod::Duration>(), .stickiness = any<synod::Duration>(), .quorum_timeout = any<synod::Duration>(), .lazy_after = any<synod::Duration>(), .acceptances_to_learners = any<bool>(), .database_readers = any<std::uint32_t>(), .write_path = any<synod::WritePath>(), .watch = any<synod::WatchOptions>()};
  (void)synod::NodeOptions{any<synod::NodeId>(), any<std::string>(), any<synod::ClusterId>(), any<std::vector<synod::Member>>(), any<synod::QuorumPolicy>(), any<bool>(), any<bool>(), any<synod::Duration>(), any<std::vector<synod::Member>>(), any<synod::Limits>(), any<synod::Tuning>(), any<std::unique_ptr<synod::Voter>>(), any<std::string>(), any<synod::BackupOptions>(), any<std::string>(), any<std::uint64_t>(), any<synod::Doubt>(), any<synod::Found>(), any<std::function<void (const synod::LogRecord &)>>(), any<synod::Duration>(), any<synod::FoundingRule>(), any<std::uint64_t>(), any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<bool>(), any<std::uint32_t>(), any<synod::WritePath>(), any<synod::WatchOptions>()};
}

void use_synod_node_status_hpp() {
  any<synod::TimeHistogram&>().add_many(any<synod::Duration>(), any<std::uint64_t>());
  { struct Has : synod::TimeHistogram { using synod::TimeHistogram::print_fields; }; }
  { struct Has : synod::RunnerStats { using synod::RunnerStats::print_fields; }; }
  { struct Has : synod::PastEvent { using synod::PastEvent::print_fields; }; }
  { struct Has : synod::NodeActivity { using synod::NodeActivity::print_fields; }; }
  { struct Has : synod::ScrubStatus { using synod::ScrubStatus::print_fields; }; }
  is_field<std::string>(any<synod::DiskStatus&>().database);
  { struct Has : synod::DiskStatus { using synod::DiskStatus::print_fields; }; }
  (void)synod::DiskStatus{.current_write = any<synod::Duration>(), .last_write = any<synod::Duration>(), .longest_write = any<synod::Duration>(), .space_left = any<std::optional<std::uint64_t>>(), .scrub = any<synod::ScrubStatus>(), .writes = any<synod::WriteStatus>(), .database = any<std::string>()};
  (void)synod::DiskStatus{any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<std::optional<std::uint64_t>>(), any<synod::ScrubStatus>(), any<synod::WriteStatus>(), any<std::string>()};
  { struct Has : synod::BackupStatus { using synod::BackupStatus::print_fields; }; }
  is_field<std::optional<synod::Stall>>(any<synod::NodeStatus&>().stall);
  { struct Has : synod::NodeStatus { using synod::NodeStatus::print_fields; }; }
}

void use_synod_origin_hpp() {
  { struct Has : synod::OpenOrigin { using synod::OpenOrigin::print_fields; }; }
  { struct Has : synod::CloseEntries { using synod::CloseEntries::print_fields; }; }
  { struct Has : synod::EndOrigin { using synod::EndOrigin::print_fields; }; }
  gives<synod::EntryId>(any<const synod::Origin&>().next_id());
  any<synod::Origin&>().release_run(any<const synod::EntryId &>(), any<std::uint64_t>());
  { using synod::print_value; }
}

void use_synod_packet_communicator_hpp() {
  any<synod::PacketCommunicator&>().start(any<const synod::LocalIdentity &>(), any<synod::Receiver &>());
  any<synod::PacketCommunicator&>().belong(any<synod::ClusterId>());
  gives<bool>(any<const synod::PacketCommunicator&>().can_become());
  any<synod::PacketCommunicator&>().become(any<synod::Incarnation>());
  any<synod::PacketCommunicator&>().reach(any<const std::vector<synod::Member> &>());
  any<synod::PacketCommunicator&>().send(any<std::span<const synod::Outgoing>>());
  any<synod::PacketCommunicator&>().stop();
  gives<synod::NetworkStatus>(any<const synod::PacketCommunicator&>().status());
  is_type<synod::PacketCommunicator>();
  static_assert(std::derived_from<synod::PacketCommunicator, synod::Communicator>);
  { struct Own : synod::PacketCommunicator { void send_packet(const std::string &, std::span<const std::byte>) override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::PacketCommunicator { synod::NetworkStatus status() const override; }; }
}

void use_synod_posix_file_system_hpp() {
  any<synod::PosixFileSystem&>().is_held_by_others(any<const std::string &>(), any<synod::FileSystem::HeldDone>());
}

void use_synod_probe_hpp() {
  { using synod::print_value; }
}

void use_synod_record_hpp() {
  is_field<std::vector<synod::RoundNum>>(any<synod::SkipRecord&>().voids);
  is_field<std::vector<synod::SkipAttempt>>(any<synod::SkipRecord&>().pledges);
  (void)synod::SkipRecord::fields(any<synod::SkipRecord&>());
  is_type<synod::SkipRecord>();
  static_assert(std::semiregular<synod::SkipRecord>);
  static_assert(std::equality_comparable<synod::SkipRecord>);
  (void)synod::SkipRecord{.voids = any<std::vector<synod::RoundNum>>(), .pledges = any<std::vector<synod::SkipAttempt>>()};
  (void)synod::SkipRecord{any<std::vector<synod::RoundNum>>(), any<std::vector<synod::SkipAttempt>>()};
  (void)std::holds_alternative<synod::SkipRecord>(any<synod::RecordKinds::List&>());
  { struct Has : synod::RecordPart { using synod::RecordPart::print_fields; }; }
  { struct Has : synod::KnownLoss { using synod::KnownLoss::print_fields; }; }
  gives<std::string>(synod::printing::described(any<const synod::Record &>()));
  { using synod::print_value; }
}

void use_synod_release_hpp() {
  gives<const std::string_view>(synod::kRelease);
}

void use_synod_replica_hpp() {
  is_field<synod::RoundNum>(any<synod::EntryHold&>().round);
  is_field<synod::FailureKind>(any<synod::EntryHold&>().kind);
  is_field<std::string>(any<synod::EntryHold&>().cause);
  is_type<synod::EntryHold>();
  static_assert(std::semiregular<synod::EntryHold>);
  (void)synod::EntryHold{.round = any<synod::RoundNum>(), .kind = any<synod::FailureKind>(), .cause = any<std::string>()};
  (void)synod::EntryHold{any<synod::RoundNum>(), any<synod::FailureKind>(), any<std::string>()};
  is_field<std::optional<synod::EntryHold>>(any<synod::ReplicaOptions&>().hold);
  is_field<bool>(any<synod::ReplicaOptions&>().hashes_outcomes);
  is_field<std::string>(any<synod::ReplicaOptions&>().command);
  is_field<synod::EntryRun>(any<synod::protocol::Append&>().run);
  gives<std::span<const synod::Entry>>(any<const synod::protocol::Append&>().entries());
  (void)synod::protocol::Append{.entry = any<synod::Entry>(), .importance = any<synod::Importance>(), .rounds = any<synod::RoundRange>(), .deadline = any<synod::Timestamp>(), .on_behalf_of = any<synod::NodeId>(), .run = any<synod::EntryRun>()};
  (void)synod::protocol::Append{any<synod::Entry>(), any<synod::Importance>(), any<synod::RoundRange>(), any<synod::Timestamp>(), any<synod::NodeId>(), any<synod::EntryRun>()};
  is_field<synod::RoundNum>(any<synod::protocol::Skip&>().round);
  is_field<std::vector<synod::NodeId>>(any<synod::protocol::Skip&>().vouched);
  is_type<synod::protocol::Skip>();
  static_assert(std::semiregular<synod::protocol::Skip>);
  (void)synod::protocol::Skip{.round = any<synod::RoundNum>(), .vouched = any<std::vector<synod::NodeId>>()};
  (void)synod::protocol::Skip{any<synod::RoundNum>(), any<std::vector<synod::NodeId>>()};
  is_type<synod::protocol::StateRebuilt>();
  static_assert(std::semiregular<synod::protocol::StateRebuilt>);
  (void)std::holds_alternative<synod::protocol::Skip>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::StateRebuilt>(any<synod::protocol::InputKinds::List&>());
  gives<bool>(any<const synod::protocol::Replica&>().may_have_output());
  any<synod::protocol::Replica&>().take_back(any<synod::Outgoing &&>());
  gives<std::string>(any<const synod::protocol::Replica&>().why_stuck());
  gives<std::optional<synod::PlacedEntry>>(any<const synod::protocol::Replica&>().committed(any<synod::RoundNum>()));
}

void use_synod_replica_view_hpp() {
  { struct Has : synod::PeerStatus { using synod::PeerStatus::print_fields; }; }
  { struct Has : synod::SnapshotStatus { using synod::SnapshotStatus::print_fields; }; }
  is_field<std::shared_ptr<const synod::StateFailure>>(any<synod::ReplicaStatus&>().failure);
  is_field<std::shared_ptr<const synod::Divergence>>(any<synod::ReplicaStatus&>().divergence);
  is_field<std::vector<synod::RoundNum>>(any<synod::ReplicaStatus&>().void_rounds);
  is_field<synod::RoundNum>(any<synod::ReplicaStatus&>().pledged);
  { struct Has : synod::ReplicaStatus { using synod::ReplicaStatus::print_fields; }; }
  { struct Has : synod::ReplicaView { using synod::ReplicaView::print_fields; }; }
  { using synod::print_value; }
}

void use_synod_request_options_hpp() {
  { struct Has : synod::SessionEntry { using synod::SessionEntry::print_fields; }; }
  { using synod::print_value; }
}

void use_synod_rocksdb_hpp() {
  gives<absl::Status>(any<const synod::RocksDb&>().known_damage());
  gives<bool>(any<const synod::RocksDb&>().can_scrub());
  gives<absl::StatusOr<std::uint64_t>>(any<synod::RocksDb&>().scrub(any<std::uint64_t>()));
  gives<bool>(any<const synod::RocksDb&>().can_stage());
  gives<absl::Status>(any<synod::RocksDb&>().stage(any<std::span<const std::byte>>()));
  any<synod::RocksDb&>().drop_staged();
  gives<absl::Status>(any<synod::RocksDb&>().switch_to_staged());
  gives<bool>(any<const synod::RocksDb&>().needs_own_thread());
  gives<std::string>(any<const synod::RocksDb&>().status_word());
  gives<std::uint64_t>(any<const synod::RocksDb&>().stored_bytes());
}

void use_synod_settings_hpp() {
  { struct Has : synod::Reloaded { using synod::Reloaded::print_fields; }; }
  { using synod::print_value; }
}

void use_synod_simulation_check_options_hpp() {
  is_field<bool>(any<synod::simulation::CheckOptions<Sample>&>().shows_progress);
  (void)synod::simulation::CheckOptions<Sample>{.nodes = any<std::uint64_t>(), .seeds = any<std::uint64_t>(), .appends = any<std::uint64_t>(), .faults = any<synod::simulation::Faults>(), .exactly = any<bool>(), .first_seed = any<std::uint64_t>(), .entries = any<synod::simulation::EntrySource<Sample>>(), .invariant = any<synod::simulation::StateRule<Sample>>(), .across_nodes = any<synod::simulation::ClusterRule<Sample>>(), .read = any<synod::simulation::StateReading<Sample>>(), .state = any<std::function<std::unique_ptr<Sample> ()>>(), .decorations = any<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(), .voter = any<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(), .policy = any<synod::QuorumPolicy>(), .replica = any<synod::ReplicaOptions>(), .trace = any<std::function<void (std::string_view)>>(), .database = any<typename synod::simulation::DatabaseSourceOf<Sample>::Type>(), .shows_progress = any<bool>()};
  (void)synod::simulation::CheckOptions<Sample>{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::simulation::Faults>(), any<bool>(), any<std::uint64_t>(), any<synod::simulation::EntrySource<Sample>>(), any<synod::simulation::StateRule<Sample>>(), any<synod::simulation::ClusterRule<Sample>>(), any<synod::simulation::StateReading<Sample>>(), any<std::function<std::unique_ptr<Sample> ()>>(), any<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(), any<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(), any<synod::QuorumPolicy>(), any<synod::ReplicaOptions>(), any<std::function<void (std::string_view)>>(), any<typename synod::simulation::DatabaseSourceOf<Sample>::Type>(), any<bool>()};
}

void use_synod_simulation_check_result_hpp() {
  { struct Has : synod::simulation::StateCounts { using synod::simulation::StateCounts::print_fields; }; }
}

void use_synod_simulation_checker_hpp() {
  gives<bool>(any<const synod::simulation::Checker&>().can_copy_vote(any<synod::NodeId>(), any<synod::Incarnation>(), any<synod::RoundNum>(), any<const synod::CoordNum &>(), any<const synod::simulation::Checker::Memories &>()));
  { using synod::simulation::print_value; }
}

void use_synod_simulation_cluster_hpp() {
  { struct Has : synod::simulation::Strike { using synod::simulation::Strike::print_fields; }; }
  { struct Has : synod::simulation::DamageCounts { using synod::simulation::DamageCounts::print_fields; }; }
  { using synod::simulation::print_value; }
}

void use_synod_simulation_faults_hpp() {
  gives<synod::simulation::Fault>(synod::simulation::Fault::kOrderedStreams);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kPoison);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kFeed);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kRuns);
  { using synod::simulation::print_value; }
}

void use_synod_simulation_linearizability_hpp() {
  { struct Has : synod::simulation::Operation<int, long> { using synod::simulation::Operation<int, long>::print_fields; }; }
  { struct Has : synod::simulation::LinearizabilityResult { using synod::simulation::LinearizabilityResult::print_fields; }; }
  { using synod::simulation::print_value; }
}

void use_synod_simulation_list_state_hpp() {
  gives<bool>(any<synod::simulation::ListState&>().reset());
}

void use_synod_simulation_minimize_hpp() {
  { using synod::simulation::print_value; }
}

void use_synod_simulation_observer_hpp() {
  { struct Has : synod::simulation::ClientCall { using synod::simulation::ClientCall::print_fields; }; }
  { struct Has : synod::simulation::HistoryCounts { using synod::simulation::HistoryCounts::print_fields; }; }
}

void use_synod_simulation_register_model_hpp() {
  { struct Has : synod::simulation::RegisterModel::Input { using synod::simulation::RegisterModel::Input::print_fields; }; }
  { using synod::simulation::print_value; }
}

void use_synod_simulation_simulated_disk_hpp() {
  is_field<bool>(any<synod::DiskFaults&>().read_errors_are_eio);
  (void)synod::DiskFaults{.read_errors = any<std::uint64_t>(), .write_errors = any<std::uint64_t>(), .open_errors = any<std::uint64_t>(), .rename_errors = any<std::uint64_t>(), .sync_errors = any<std::uint64_t>(), .capacity = any<std::optional<std::uint64_t>>(), .copies_on_write = any<bool>(), .hung = any<bool>(), .delay_min = any<synod::Duration>(), .delay_max = any<synod::Duration>(), .reorders = any<bool>(), .tears = any<bool>(), .ruins_sectors = any<bool>(), .read_errors_are_eio = any<bool>()};
  (void)synod::DiskFaults{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::optional<std::uint64_t>>(), any<bool>(), any<bool>(), any<synod::Duration>(), any<synod::Duration>(), any<bool>(), any<bool>(), any<bool>(), any<bool>()};
  { struct Has : synod::DiskCounts { using synod::DiskCounts::print_fields; }; }
  any<synod::SimulatedDisk&>().make_unreadable(any<const std::string &>(), any<std::uint64_t>());
  gives<bool>(any<const synod::SimulatedDisk&>().is_unreadable(any<const std::string &>(), any<std::uint64_t>(), any<std::uint64_t>()));
  { using synod::print_value; }
}

void use_synod_simulation_simulated_network_hpp() {
  { struct Has : synod::simulation::NetworkStats { using synod::simulation::NetworkStats::print_fields; }; }
}

void use_synod_simulation_simulated_runtime_hpp() {
  { struct Has : synod::simulation::ClockDrift { using synod::simulation::ClockDrift::print_fields; }; }
}

void use_synod_simulation_timeline_hpp() {
  { struct Has : synod::simulation::Moment { using synod::simulation::Moment::print_fields; }; }
  { using synod::simulation::print_value; }
}

void use_synod_snapshot_hpp() {
  { struct Has : synod::Snapshot { using synod::Snapshot::print_fields; }; }
  { struct Has : synod::SavedSnapshot { using synod::SavedSnapshot::print_fields; }; }
  { struct Has : synod::SnapshotPart { using synod::SnapshotPart::print_fields; }; }
  { struct Has : synod::SnapshotRange { using synod::SnapshotRange::print_fields; }; }
}

void use_synod_sql_hpp() {
  gives<std::string>(any<const synod::SqlRow&>().name(any<int>()));
}

void use_synod_sql_state_hpp() {
  is_field<std::string>(any<synod::SqlStatement&>().sql);
  is_field<std::vector<synod::SqlValue>>(any<synod::SqlStatement&>().parameters);
  { struct Has : synod::SqlStatement { using synod::SqlStatement::serialize; }; }
  { struct Has : synod::SqlStatement { using synod::SqlStatement::print_fields; }; }
  is_type<synod::SqlStatement>();
  static_assert(std::semiregular<synod::SqlStatement>);
  (void)synod::SqlStatement{.sql = any<std::string>(), .parameters = any<std::vector<synod::SqlValue>>()};
  (void)synod::SqlStatement{any<std::string>(), any<std::vector<synod::SqlValue>>()};
  (void)synod::SqlTransaction();
  (void)synod::SqlTransaction(any<synod::SqlStatement>());
  gives<synod::SqlTransaction>(any<synod::SqlStatement>());
  (void)synod::SqlTransaction(any<std::vector<synod::SqlStatement>>());
  is_field<std::vector<synod::SqlStatement>>(any<synod::SqlTransaction&>().statements);
  { struct Has : synod::SqlTransaction { using synod::SqlTransaction::serialize; }; }
  { struct Has : synod::SqlTransaction { using synod::SqlTransaction::print_fields; }; }
  is_type<synod::SqlTransaction>();
  static_assert(std::semiregular<synod::SqlTransaction>);
  is_field<synod::SqlTable>(any<synod::SqlResult&>().table);
  is_field<std::int64_t>(any<synod::SqlResult&>().changes);
  is_field<std::int64_t>(any<synod::SqlResult&>().last_row_id);
  { struct Has : synod::SqlResult { using synod::SqlResult::serialize; }; }
  { struct Has : synod::SqlResult { using synod::SqlResult::print_fields; }; }
  is_type<synod::SqlResult>();
  static_assert(std::semiregular<synod::SqlResult>);
  (void)synod::SqlResult{.table = any<synod::SqlTable>(), .changes = any<std::int64_t>(), .last_row_id = any<std::int64_t>()};
  (void)synod::SqlResult{any<synod::SqlTable>(), any<std::int64_t>(), any<std::int64_t>()};
  is_field<std::vector<synod::SqlResult>>(any<synod::SqlOutcome&>().results);
  is_field<std::int32_t>(any<synod::SqlOutcome&>().error_code);
  is_field<std::string>(any<synod::SqlOutcome&>().error);
  { struct Has : synod::SqlOutcome { using synod::SqlOutcome::serialize; }; }
  { struct Has : synod::SqlOutcome { using synod::SqlOutcome::print_fields; }; }
  is_type<synod::SqlOutcome>();
  static_assert(std::semiregular<synod::SqlOutcome>);
  (void)synod::SqlOutcome{.results = any<std::vector<synod::SqlResult>>(), .error_code = any<std::int32_t>(), .error = any<std::string>()};
  (void)synod::SqlOutcome{any<std::vector<synod::SqlResult>>(), any<std::int32_t>(), any<std::string>()};
  static_assert(std::same_as<synod::SqlState::Database, synod::Sqlite>);
  static_assert(std::same_as<synod::SqlState::Entry, synod::SqlTransaction>);
  static_assert(std::same_as<synod::SqlState::Outcome, synod::SqlOutcome>);
  static_assert(std::same_as<synod::SqlState::Query, synod::SqlStatement>);
  gives<synod::SqlOutcome>(any<const synod::SqlState&>().apply(any<const synod::ApplyContext &>(), any<const synod::SqlTransaction &>(), any<synod::Sqlite &>()));
  gives<synod::SqlOutcome>(any<const synod::SqlState&>().answer(any<const synod::SqlStatement &>(), any<synod::Sqlite::View &>()));
  is_type<synod::SqlState>();
  static_assert(std::semiregular<synod::SqlState>);
}

void use_synod_sqlite_hpp() {
  is_field<bool>(any<synod::SqliteOptions&>().page_checksums);
  is_field<std::chrono::milliseconds>(any<synod::SqliteOptions&>().stamp_interval);
  is_field<std::chrono::milliseconds>(any<synod::SqliteOptions&>().view_patience);
  { struct Has : synod::SqliteOptions { using synod::SqliteOptions::get; }; }
  (void)synod::SqliteOptions{.cache_bytes = any<std::size_t>(), .wal_bytes_max = any<std::size_t>(), .allow_nondeterminism = any<bool>(), .simulated = any<bool>(), .configure = any<std::function<void (sqlite3 *)>>(), .page_checksums = any<bool>(), .stamp_interval = any<std::chrono::milliseconds>(), .view_patience = any<std::chrono::milliseconds>()};
  (void)synod::SqliteOptions{any<std::size_t>(), any<std::size_t>(), any<bool>(), any<bool>(), any<std::function<void (sqlite3 *)>>(), any<bool>(), any<std::chrono::milliseconds>(), any<std::chrono::milliseconds>()};
  gives<const std::uint64_t>(synod::kSqlStepsMax);
  { struct Has : synod::SqlTable { using synod::SqlTable::print_fields; }; }
  gives<synod::SqlTable>(any<synod::Sqlite&>().table(any<std::string_view>()));
  gives<synod::SqlTable>(any<synod::Sqlite&>().table(any<std::string_view>(), any<std::span<const synod::SqlValue>>()));
  gives<synod::SqlTable>(any<synod::Sqlite&>().table(any<std::string_view>(), any<std::span<const synod::SqlValue>>(), any<std::size_t>()));
  gives<absl::Status>(any<const synod::Sqlite&>().known_damage());
  gives<bool>(any<const synod::Sqlite&>().can_scrub());
  gives<absl::StatusOr<std::uint64_t>>(any<synod::Sqlite&>().scrub(any<std::uint64_t>()));
  gives<bool>(any<const synod::Sqlite&>().can_stage());
  gives<absl::Status>(any<synod::Sqlite&>().stage(any<std::span<const std::byte>>()));
  any<synod::Sqlite&>().drop_staged();
  gives<absl::Status>(any<synod::Sqlite&>().switch_to_staged());
  gives<std::uint64_t>(any<const synod::Sqlite&>().bytes_kept_for_views());
  gives<bool>(any<const synod::Sqlite&>().needs_own_thread());
  any<synod::Sqlite&>().set_format(any<std::uint8_t>());
  any<synod::Sqlite&>().begin_entry(any<synod::RoundNum>(), any<bool>());
  gives<bool>(any<synod::Sqlite&>().end_entry());
  gives<synod::Payload>(any<synod::Sqlite&>().make_stamp());
  any<synod::Sqlite&>().apply_stamp(any<std::span<const std::byte>>());
  gives<std::string>(any<const synod::Sqlite&>().status_word());
  gives<std::string>(any<synod::Sqlite&>().take_warning());
  gives<std::uint64_t>(any<const synod::Sqlite&>().stored_bytes());
}

void use_synod_stall_hpp() {
  gives<synod::StallPlace>(synod::StallPlace::kOther);
  gives<synod::StallPlace>(synod::StallPlace::kApply);
  gives<synod::StallPlace>(synod::StallPlace::kHook);
  gives<synod::StallPlace>(synod::StallPlace::kHandler);
  gives<synod::StallPlace>(synod::StallPlace::kObserver);
  gives<synod::StallCause>(synod::StallCause::kUnknown);
  gives<synod::StallCause>(synod::StallCause::kComputes);
  gives<synod::StallCause>(synod::StallCause::kBlocked);
  gives<synod::StallCause>(synod::StallCause::kOwnCall);
  is_field<synod::StallPlace>(any<synod::Stall&>().place);
  is_field<synod::StallCause>(any<synod::Stall&>().cause);
  is_field<synod::RoundNum>(any<synod::Stall&>().round);
  is_field<std::string>(any<synod::Stall&>().decoration);
  is_field<std::chrono::system_clock::time_point>(any<synod::Stall&>().since);
  is_field<bool>(any<synod::Stall&>().stops_node);
  is_field<std::string>(any<synod::Stall&>().text);
  { struct Has : synod::Stall { using synod::Stall::print_fields; }; }
  is_type<synod::Stall>();
  static_assert(std::semiregular<synod::Stall>);
  (void)synod::Stall{.place = any<synod::StallPlace>(), .cause = any<synod::StallCause>(), .round = any<synod::RoundNum>(), .decoration = any<std::string>(), .since = any<std::chrono::system_clock::time_point>(), .stops_node = any<bool>(), .text = any<std::string>()};
  (void)synod::Stall{any<synod::StallPlace>(), any<synod::StallCause>(), any<synod::RoundNum>(), any<std::string>(), any<std::chrono::system_clock::time_point>(), any<bool>(), any<std::string>()};
  { using synod::print_value; }
}

void use_synod_state_hpp() {
  { struct Has : synod::ApplyContext { using synod::ApplyContext::print_fields; }; }
  { using synod::HasWritableEntry; }
  { using synod::HasSoundEntry; }
  { using synod::EntryOf; }
  { using synod::DecodedEntryOf; }
  { using synod::OutcomeOf; }
  { using synod::OutcomeValue; }
  { using synod::check_entry; }
  { using synod::check_outcome; }
}

void use_synod_state_machine_hpp() {
  is_field<bool>(any<synod::ApplyResult&>().is_undone);
  { struct Has : synod::ApplyResult { using synod::ApplyResult::print_fields; }; }
  (void)synod::ApplyResult{.ejected = any<bool>(), .reason = any<std::string>(), .is_undone = any<bool>()};
  (void)synod::ApplyResult{any<bool>(), any<std::string>(), any<bool>()};
  { struct Has : synod::Eject { using synod::Eject::print_fields; }; }
  gives<synod::SkipReason>(synod::SkipReason::kVoid);
  gives<bool>(any<synod::StateMachine&>().reset());
  gives<bool>(any<const synod::StateMachine&>().has_fixed_window());
  { struct Own : synod::StateMachine { bool reset() override; }; }
  { struct Own : synod::StateMachine { void set_watched(synod::WatchedNode *) override; }; }
  { struct Own : synod::StateMachine { bool has_fixed_window() const override; }; }
  { using synod::print_value; }
}

void use_synod_state_source_hpp() {
  (void)synod::StateSource();
  { struct Has : synod::StateSource { using synod::StateSource::of; }; }
  { struct Has : synod::StateSource { using synod::StateSource::fits; }; }
  { struct Has : synod::StateSource { using synod::StateSource::state; }; }
  is_type<synod::StateSource>();
  static_assert(std::semiregular<synod::StateSource>);
}

void use_synod_state_voter_hpp() {
  { using synod::StateVoter; }
  static_assert(std::same_as<synod::StateVoter<Sample, int, long, short>::CandidateAnswer, synod::TypedVote<int, short>>);
  static_assert(std::same_as<synod::StateVoter<Sample, int, long, short>::ProposalAnswer, synod::TypedVote<int, long>>);
  gives<synod::StateVoter<Sample, int, long, short>::CandidateAnswer>(any<synod::StateVoter<Sample, int, long, short>&>().judge_candidate(any<const synod::Candidacy &>(), any<const Sample *>()));
  gives<synod::StateVoter<Sample, int, long, short>::ProposalAnswer>(any<synod::StateVoter<Sample, int, long, short>&>().judge_entry(any<const synod::Proposal &>(), any<const typename Sample::Entry &>(), any<const Sample *>()));
  gives<synod::StateVoter<Sample, int, long, short>::ProposalAnswer>(any<synod::StateVoter<Sample, int, long, short>&>().judge_other(any<const synod::Proposal &>(), any<const Sample *>()));
  gives<std::optional<typename Sample::Entry>>(synod::StateVoter<Sample, int, long, short>::entry_of(any<const synod::Proposal &>()));
  any<synod::StateVoter<Sample, int, long, short>&>().use_state_source(any<const synod::StateSource &>());
  gives<synod::StateVoter<Sample, int, long, short>::CandidateAnswer>(any<synod::StateVoter<Sample, int, long, short>&>().consider_candidate(any<const synod::Candidacy &>()));
  gives<synod::StateVoter<Sample, int, long, short>::ProposalAnswer>(any<synod::StateVoter<Sample, int, long, short>&>().consider_proposal(any<const synod::Proposal &>()));
  is_type<synod::StateVoter<Sample, int, long, short>>();
  static_assert(std::semiregular<synod::StateVoter<Sample, int, long, short>>);
  static_assert(std::derived_from<synod::StateVoter<Sample, int, long, short>, synod::TypedVoter<int, long, short>>);
  { struct Own : synod::StateVoter<Sample, int, long, short> {  }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::StateVoter<Sample, int, long, short> { synod::StateVoter<Sample, int, long, short>::CandidateAnswer judge_candidate(const synod::Candidacy &, const Sample *) override; }; }
  { struct Own : synod::StateVoter<Sample, int, long, short> { synod::StateVoter<Sample, int, long, short>::ProposalAnswer judge_entry(const synod::Proposal &, const typename Sample::Entry &, const Sample *) override; }; }
  { struct Own : synod::StateVoter<Sample, int, long, short> { synod::StateVoter<Sample, int, long, short>::ProposalAnswer judge_other(const synod::Proposal &, const Sample *) override; }; }
}

void use_synod_status_line_hpp() {
  gives<std::string>(synod::stall_line(any<const synod::Stall &>()));
  gives<std::string>(synod::failed_entry_line(any<const synod::NodeStatus &>()));
}

void use_synod_storage_hpp() {
  { struct Has : synod::WriteBatch { using synod::WriteBatch::print_fields; }; }
  { struct Has : synod::Loaded { using synod::Loaded::print_fields; }; }
  { struct Has : synod::Scrubbed { using synod::Scrubbed::print_fields; }; }
  is_field<std::uint64_t>(any<synod::PastSize&>().bytes);
  is_field<std::uint64_t>(any<synod::PastSize&>().bytes_max);
  { struct Has : synod::PastSize { using synod::PastSize::print_fields; }; }
  is_type<synod::PastSize>();
  static_assert(std::semiregular<synod::PastSize>);
  (void)synod::PastSize{.bytes = any<std::uint64_t>(), .bytes_max = any<std::uint64_t>()};
  (void)synod::PastSize{any<std::uint64_t>(), any<std::uint64_t>()};
  gives<bool>(any<synod::Storage&>().rewind_records());
  any<synod::Storage&>().keep_past(any<const synod::PastSize &>());
  gives<absl::StatusOr<std::vector<synod::PlacedEntry>>>(any<synod::Storage&>().read_past(any<synod::RoundNum>(), any<std::uint64_t>(), any<const std::function<void ()> &>()));
  { struct Own : synod::Storage { bool rewind_records() override; }; }
  { struct Own : synod::Storage { void keep_past(const synod::PastSize &) override; }; }
  { struct Own : synod::Storage { absl::StatusOr<std::vector<synod::PlacedEntry>> read_past(synod::RoundNum, std::uint64_t, const std::function<void ()> &) override; }; }
  { using synod::print_value; }
}

void use_synod_tcp_communicator_hpp() {
  { struct Has : synod::TcpStats { using synod::TcpStats::print_fields; }; }
}

void use_synod_testing_communicator_contract_hpp() {
  gives<bool>(any<synod::testing::CommunicatorWorld&>().reports_gone());
  { struct Own : synod::testing::CommunicatorWorld { bool reports_gone() override; }; }
  any<synod::testing::CommunicatorEnd&>().gone(any<synod::NodeId>());
  gives<bool>(any<const synod::testing::CommunicatorEnd&>().is_gone(any<synod::NodeId>()));
}

void use_synod_tls_hpp() {
  { using synod::print_value; }
}

void use_synod_tls_session_hpp() {
  { struct Has : synod::RefusedConnection { using synod::RefusedConnection::print_fields; }; }
  { using synod::print_value; }
}

void use_synod_tracer_hpp() {
  { using synod::print_value; }
}

void use_synod_transit_hpp() {
  { struct Has : synod::Transit { using synod::Transit::print_fields; }; }
  { using synod::print_value; }
}

void use_synod_tuning_hpp() {
  { using synod::print_value; }
}

void use_synod_typed_append_hpp() {
  { using synod::TypedAppend; }
}

void use_synod_typed_voter_hpp() {
  { using synod::print_value; }
}

void use_synod_types_hpp() {
  { struct Has : synod::OriginId { using synod::OriginId::print_fields; }; }
  { struct Has : synod::VoteMark { using synod::VoteMark::print_fields; }; }
  { using synod::print_value; }
}

void use_synod_users_hpp() {
  { using synod::print_value; }
}

void use_synod_version_hpp() {
  gives<const std::uint8_t>(synod::kSkipFormat);
  { struct Has : synod::VersionRange { using synod::VersionRange::print_fields; }; }
  { struct Has : synod::VersionReport::Program { using synod::VersionReport::Program::print_fields; }; }
  { struct Has : synod::VersionReport { using synod::VersionReport::print_fields; }; }
  { using synod::print_value; }
}

void use_synod_voter_hpp() {
  { struct Has : synod::VoteSection { using synod::VoteSection::print_fields; }; }
  { struct Has : synod::Candidacy { using synod::Candidacy::print_fields; }; }
  { struct Has : synod::Proposal { using synod::Proposal::print_fields; }; }
  { struct Has : synod::CandidateVote { using synod::CandidateVote::print_fields; }; }
  { struct Has : synod::ProposalVote { using synod::ProposalVote::print_fields; }; }
  any<synod::Voter&>().use_state_source(any<const synod::StateSource &>());
  { struct Own : synod::Voter { void use_state_source(const synod::StateSource &) override; }; }
}

void use_synod_wire_hpp() {
  { struct Has : synod::Envelope { using synod::Envelope::print_fields; }; }
  { using synod::print_value; }
}

void use_synod_write_status_hpp() {
  { struct Has : synod::WriteStatus { using synod::WriteStatus::print_fields; }; }
  { using synod::print_value; }
}
