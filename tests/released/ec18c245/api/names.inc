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
#include <synod/posix_file_system.hpp>
#include <synod/prng.hpp>
#include <synod/probe.hpp>
#include <synod/probe_names.hpp>
#include <synod/record.hpp>
#include <synod/replica.hpp>
#include <synod/replica_view.hpp>
#include <synod/request_options.hpp>
#include <synod/retry.hpp>
#include <synod/rocksdb.hpp>
#include <synod/runner.hpp>
#include <synod/runtime.hpp>
#include <synod/serve.hpp>
#include <synod/settings.hpp>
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
#include <synod/sqlite.hpp>
#include <synod/state.hpp>
#include <synod/state_adapter.hpp>
#include <synod/state_arguments.hpp>
#include <synod/state_machine.hpp>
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

void use_synod_admin_port_hpp() {
  any<synod::AdminPort&>().serve(any<asio::ip::tcp::socket>(), any<std::unique_ptr<synod::TlsSession>>(), any<std::function<bool ()>>());
  static_assert(std::same_as<synod::AdminPort::Commands, std::function<void (const std::string &, absl::AnyInvocable<void (std::string)>)>>);
  (void)synod::AdminPort(any<synod::NodeCorePtr>(), any<synod::AdminPort::Commands>());
}

void use_synod_append_hpp() {
  gives<synod::Importance>(synod::Importance::kMaintainPeery);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kConverged);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kDisoriented);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kExiled);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kExpired);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kRailroaded);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kSkipped);
  gives<synod::Fate>(synod::Fate::kNever);
}

void use_synod_cancellation_hpp() {
  gives<absl::Status>(synod::cancelled_status(any<synod::Fate>()));
  gives<absl::Status>(synod::cancelled_status(any<synod::Fate>(), any<const synod::EntryId &>()));
  gives<bool>(any<const synod::Cancellation&>().ends_with(any<synod::Fate>()));
  any<synod::Cancellation&>().listen(any<absl::AnyInvocable<void ()>>());
  any<synod::Cancellation&>().request(any<bool>());
  any<synod::Cancellation&>().notify();
  is_type<synod::Cancellation>();
  static_assert(std::default_initializable<synod::Cancellation>);
  static_assert(std::same_as<synod::CancellationPtr, std::shared_ptr<synod::Cancellation>>);
  gives<bool>(synod::is_cancelled(any<const synod::Cancellation *>(), any<synod::Fate>()));
}

void use_synod_client_hpp() {
  { using synod::AnswerOf; }
  static_assert(std::same_as<synod::AnswerOf<Sample>::Type, std::decay_t<decltype(std::declval<const Sample &>().answer(std::declval<const typename Sample::Query &>()))>>);
  is_type<synod::AnswerOf<Sample>>();
  static_assert(std::semiregular<synod::AnswerOf<Sample>>);
  { struct Has : synod::Client<Sample> { using synod::Client<Sample>::async_append_all; }; }
  { struct Has : synod::Client<Sample> { using synod::Client<Sample>::async_ask_with_round; }; }
  { struct Has : synod::Client<Sample> { using synod::Client<Sample>::async_follow; }; }
}

void use_synod_client_options_hpp() {
  is_field<bool>(any<synod::ClientOptions&>().ordered);
  { struct Has : synod::ClientOptions { using synod::ClientOptions::get; }; }
  (void)synod::ClientOptions{.nodes = any<std::vector<std::string>>(), .cluster = any<std::string>(), .cluster_id = any<synod::ClusterId>(), .timeout = any<synod::Duration>(), .patience = any<synod::Duration>(), .session_timeout = any<synod::Duration>(), .requests_max = any<std::size_t>(), .trace = any<std::function<void (const std::string &)>>(), .tls = any<std::shared_ptr<synod::Tls>>(), .ordered = any<bool>()};
  (void)synod::ClientOptions{any<std::vector<std::string>>(), any<std::string>(), any<synod::ClusterId>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<std::size_t>(), any<std::function<void (const std::string &)>>(), any<std::shared_ptr<synod::Tls>>(), any<bool>()};
}

void use_synod_client_port_hpp() {
  any<synod::NodeService<Sample>&>().administer(any<const std::string &>(), any<absl::AnyInvocable<void (std::string)>>());
  any<synod::NodeService<Sample>&>().follow(any<synod::RoundNum>(), any<synod::FollowOptions>(), any<synod::ClientService::Done>());
  any<synod::NodeService<Sample>&>().ask_with_round(any<const synod::Payload &>(), any<synod::ReadOptions>(), any<synod::ClientService::Done>());
  is_field<std::function<std::shared_ptr<const synod::Users> ()>>(any<synod::ClientPortOptions&>().current_users);
  (void)synod::ClientPortOptions{.clients_max = any<std::size_t>(), .request_bytes_max = any<std::uint32_t>(), .requests_max = any<std::size_t>(), .busy_bytes_max = any<std::size_t>(), .unsent_bytes_max = any<std::size_t>(), .large_requests_max = any<std::size_t>(), .large_request_timeout = any<synod::Duration>(), .tls = any<std::shared_ptr<synod::Tls>>(), .users = any<std::optional<synod::Users>>(), .allow_plain = any<bool>(), .login_timeout = any<synod::Duration>(), .current_users = any<std::function<std::shared_ptr<const synod::Users> ()>>()};
  (void)synod::ClientPortOptions{any<std::size_t>(), any<std::uint32_t>(), any<std::size_t>(), any<std::size_t>(), any<std::size_t>(), any<std::size_t>(), any<synod::Duration>(), any<std::shared_ptr<synod::Tls>>(), any<std::optional<synod::Users>>(), any<bool>(), any<synod::Duration>(), any<std::function<std::shared_ptr<const synod::Users> ()>>()};
}

void use_synod_cluster_hpp() {
  gives<synod::FoundingRule>(synod::FoundingRule::kAll);
  gives<synod::FoundingRule>(synod::FoundingRule::kQuorum);
  gives<synod::Presence>(synod::Presence::kHeard);
  gives<synod::Presence>(synod::Presence::kUnheard);
  gives<synod::Presence>(synod::Presence::kAnew);
}

void use_synod_communicator_hpp() {
  gives<bool>(any<const synod::Receiver&>().follows_transit());
  any<synod::Receiver&>().in_transit(any<const synod::Transit &>());
  any<synod::Receiver&>().sees(any<synod::NodeId>(), any<synod::Presence>());
  { struct Own : synod::Receiver { bool follows_transit() const override; }; }
  { struct Own : synod::Receiver { void in_transit(const synod::Transit &) override; }; }
  { struct Own : synod::Receiver { void sees(synod::NodeId, synod::Presence) override; }; }
  gives<bool>(any<const synod::Communicator&>().can_become());
  any<synod::Communicator&>().become(any<synod::Incarnation>());
  { struct Own : synod::Communicator { void start(const synod::LocalIdentity &, synod::Receiver &) override; void send(std::span<const synod::Outgoing>) override; void reach(const std::vector<synod::Member> &) override; void stop() override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::Communicator { void belong(synod::ClusterId) override; }; }
  { struct Own : synod::Communicator { bool can_become() const override; }; }
  { struct Own : synod::Communicator { void become(synod::Incarnation) override; }; }
  { struct Own : synod::Communicator { bool has_ignored_belong() const override; }; }
}

void use_synod_communicator_wrapper_hpp() {
  gives<bool>(any<const synod::CommunicatorWrapper&>().has_ignored_belong());
  gives<bool>(any<const synod::CommunicatorWrapper&>().can_become());
  any<synod::CommunicatorWrapper&>().become(any<synod::Incarnation>());
  { struct Own : synod::CommunicatorWrapper { bool has_ignored_belong() const override; }; }
  { struct Own : synod::CommunicatorWrapper { bool can_become() const override; }; }
  { struct Own : synod::CommunicatorWrapper { void become(synod::Incarnation) override; }; }
  { struct Own : synod::CommunicatorWrapper { bool follows_transit() const override; }; }
  { struct Own : synod::CommunicatorWrapper { void in_transit(const synod::Transit &) override; }; }
  { struct Own : synod::CommunicatorWrapper { void sees(synod::NodeId, synod::Presence) override; }; }
}

void use_synod_compat_communicator_adapter_hpp() {
  gives<std::unique_ptr<synod::Communicator>>(synod::compat::adapted(any<std::unique_ptr<synod::Communicator>>(), any<const synod::Limits &>()));
}

void use_synod_compat_id_memory_hpp() {
  (void)synod::compat::IdMemory();
  gives<bool>(any<const synod::compat::IdMemory&>().is_used());
  gives<bool>(any<synod::compat::IdMemory&>().admit(any<synod::RoundNum>(), any<const synod::compat::Label &>()));
  any<synod::compat::IdMemory&>().forget_before(any<synod::RoundNum>());
  gives<bool>(any<const synod::compat::IdMemory&>().has(any<const synod::compat::OldId &>()));
  gives<bool>(any<const synod::compat::IdMemory&>().has_expired(any<synod::RoundNum>(), any<const synod::compat::Label &>()));
  gives<std::uint64_t>(any<const synod::compat::IdMemory&>().remembered_rounds(any<std::uint64_t>()));
  any<synod::compat::IdMemory&>().clear();
  any<const synod::compat::IdMemory&>().save(any<synod::ByteWriter &>());
  gives<bool>(any<synod::compat::IdMemory&>().load(any<synod::ByteReader &>()));
  is_type<synod::compat::IdMemory>();
  static_assert(std::default_initializable<synod::compat::IdMemory>);
  static_assert(std::movable<synod::compat::IdMemory>);
}

void use_synod_compat_ignored_options_hpp() {
  (void)synod::compat::IgnoredDuration();
  is_type<synod::compat::IgnoredDuration>();
  static_assert(std::semiregular<synod::compat::IgnoredDuration>);
  static_assert(std::totally_ordered<synod::compat::IgnoredDuration>);
  static_assert(std::derived_from<synod::compat::IgnoredDuration, synod::Duration>);
  (void)synod::compat::IgnoredPeers();
  (void)synod::compat::IgnoredPeers(any<std::vector<synod::NodeId>>());
  gives<synod::compat::IgnoredPeers>(any<std::vector<synod::NodeId>>());
  (void)synod::compat::IgnoredPeers(any<std::initializer_list<synod::NodeId>>());
  gives<synod::compat::IgnoredPeers>(any<std::initializer_list<synod::NodeId>>());
  is_type<synod::compat::IgnoredPeers>();
  static_assert(std::semiregular<synod::compat::IgnoredPeers>);
  static_assert(std::totally_ordered<synod::compat::IgnoredPeers>);
  static_assert(std::derived_from<synod::compat::IgnoredPeers, std::vector<synod::NodeId>>);
}

void use_synod_compat_labeller_hpp() {
  is_field<synod::Entry>(any<synod::compat::Unlabelled&>().entry);
  is_field<synod::compat::Label>(any<synod::compat::Unlabelled&>().label);
  is_type<synod::compat::Unlabelled>();
  static_assert(std::semiregular<synod::compat::Unlabelled>);
  (void)synod::compat::Unlabelled{.entry = any<synod::Entry>(), .label = any<synod::compat::Label>()};
  (void)synod::compat::Unlabelled{any<synod::Entry>(), any<synod::compat::Label>()};
  gives<bool>(synod::compat::can_have_label(any<const synod::Entry &>()));
  synod::compat::attach(any<synod::Entry &>(), any<const synod::compat::Label &>());
  gives<std::optional<synod::compat::Unlabelled>>(synod::compat::unlabelled_for_component(any<const synod::Entry &>()));
  gives<bool>(any<const synod::compat::Labeller&>().may_be_old());
  gives<bool>(any<const synod::compat::Labeller&>().needs_label(any<const synod::Entry &>()));
  gives<synod::compat::Label>(any<const synod::compat::Labeller&>().label_for(any<const synod::compat::OldId &>(), any<bool>()));
  gives<bool>(any<const synod::compat::Labeller&>().may_have_expired(any<synod::RoundNum>(), any<const synod::compat::Label &>()));
  gives<std::optional<synod::compat::Unlabelled>>(any<const synod::compat::Labeller&>().unlabelled(any<const synod::Entry &>()));
  is_type<synod::compat::Labeller>();
  { struct Own : synod::compat::Labeller { bool may_be_old() const override; bool needs_label(const synod::Entry &) const override; synod::compat::Label label_for(const synod::compat::OldId &, bool) const override; bool may_have_expired(synod::RoundNum, const synod::compat::Label &) const override; std::optional<synod::compat::Unlabelled> unlabelled(const synod::Entry &) const override; }; static_assert(!std::is_abstract_v<Own>); }
}

void use_synod_compat_old_append_hpp() {
  { using synod::compat::OldAppend; }
  { using synod::compat::begin_old_append; }
}

void use_synod_compat_old_calls_hpp() {
  { using synod::compat::IgnoresOptions; }
  { using synod::compat::ExecutorOrContext; }
  { using synod::compat::executor_from; }
  { using synod::compat::MayBeFreedTwice; }
  { using synod::compat::AppendsTemporary; }
  { using synod::compat::ReadsByTemporary; }
  { using synod::compat::for_state; }
  synod::compat::take_snapshot(any<synod::NodeCore &>(), any<synod::NodeCore::Done<absl::StatusOr<synod::SavedSnapshot>>>());
  gives<std::string>(synod::compat::describe_view(any<const synod::ReplicaView &>()));
}

void use_synod_compat_old_component_hpp() {
  { using synod::compat::OldComponent; }
  { using synod::compat::HasOldComponents; }
  { using synod::compat::ComponentAdapter; }
  { using synod::compat::adapted; }
}

void use_synod_compat_old_program_hpp() {
  gives<bool>(synod::compat::is_old_program());
  gives<bool>(synod::compat::note_old_program());
  { using synod::compat::mark_old_program; }
  (void)synod::compat::MintedHere();
  gives<bool &>(any<synod::compat::MintedHere&>().operator bool &());
  gives<const bool &>(any<const synod::compat::MintedHere&>().operator const bool &());
  is_field<bool>(any<synod::compat::MintedHere&>().value);
  is_type<synod::compat::MintedHere>();
  static_assert(std::semiregular<synod::compat::MintedHere>);
  static_assert(std::totally_ordered<synod::compat::MintedHere>);
}

void use_synod_compat_own_ids_hpp() {
  { using synod::compat::TakesLabels; }
  { using synod::compat::MayBeOld; }
  { using synod::compat::is_old; }
  { using synod::compat::serialises_halves; }
  { using synod::compat::needs_label; }
  { using synod::compat::labelled; }
}

void use_synod_compat_storage_adapter_hpp() {
  static_assert(std::same_as<synod::compat::StorageAdapter::Post, std::function<void (absl::AnyInvocable<void ()>)>>);
  (void)synod::compat::StorageAdapter(any<std::shared_ptr<synod::Storage>>(), any<synod::compat::StorageAdapter::Post>());
  gives<bool>(any<const synod::compat::StorageAdapter&>().adapts());
  any<synod::compat::StorageAdapter&>().load(any<synod::LoadDone>());
  any<synod::compat::StorageAdapter&>().load_in_parts(any<synod::LoadDone>());
  gives<synod::WriteStart>(any<synod::compat::StorageAdapter&>().write(any<const synod::WriteBatch &>(), any<synod::WriteDone>()));
  any<synod::compat::StorageAdapter&>().save(any<const synod::SnapshotPart &>(), any<synod::WriteDone>());
  any<synod::compat::StorageAdapter&>().read(any<const synod::SnapshotRange &>(), any<synod::SnapshotReadDone>());
  any<synod::compat::StorageAdapter&>().hold(any<const std::set<synod::RoundNum> &>());
  any<synod::compat::StorageAdapter&>().read_records(any<synod::RecordPartDone>());
  gives<std::uint64_t>(any<const synod::compat::StorageAdapter&>().size());
  gives<std::optional<std::uint64_t>>(any<synod::compat::StorageAdapter&>().space_left());
  any<synod::compat::StorageAdapter&>().keep_free(any<std::uint64_t>());
  gives<bool>(any<const synod::compat::StorageAdapter&>().is_nearly_full());
  any<synod::compat::StorageAdapter&>().mark_durable();
  any<synod::compat::StorageAdapter&>().keep_violation(any<const std::string &>());
  gives<bool>(any<synod::compat::StorageAdapter&>().scrub(any<std::uint64_t>(), any<synod::ScrubDone>()));
  any<synod::compat::StorageAdapter&>().allow_format(any<std::uint8_t>());
  gives<synod::WriteStatus>(any<const synod::compat::StorageAdapter&>().write_status());
  is_type<synod::compat::StorageAdapter>();
  static_assert(std::movable<synod::compat::StorageAdapter>);
  static_assert(std::derived_from<synod::compat::StorageAdapter, synod::Storage>);
}

void use_synod_compat_stored_hpp() {
  is_field<std::uint64_t>(any<synod::compat::OldId&>().high);
  is_field<std::uint64_t>(any<synod::compat::OldId&>().low);
  is_type<synod::compat::OldId>();
  static_assert(std::semiregular<synod::compat::OldId>);
  static_assert(std::totally_ordered<synod::compat::OldId>);
  (void)synod::compat::OldId{.high = any<std::uint64_t>(), .low = any<std::uint64_t>()};
  (void)synod::compat::OldId{any<std::uint64_t>(), any<std::uint64_t>()};
  gives<synod::EntryId>(synod::compat::entry_id_of(any<const synod::compat::OldId &>()));
  gives<synod::compat::OldId>(synod::compat::halves_of(any<const synod::EntryId &>()));
  gives<std::string>(synod::compat::uuid_of(any<const synod::compat::OldId &>()));
  gives<const std::uint64_t>(synod::compat::kRememberedRounds);
  is_field<synod::compat::OldId>(any<synod::compat::Label&>().id);
  is_field<synod::RoundNum>(any<synod::compat::Label&>().last_round);
  is_field<std::uint64_t>(any<synod::compat::Label&>().remembered_rounds);
  gives<bool>(any<const synod::compat::Label&>().has_expired(any<synod::RoundNum>(), any<std::uint64_t>()));
  is_type<synod::compat::Label>();
  static_assert(std::semiregular<synod::compat::Label>);
  (void)synod::compat::Label{.id = any<synod::compat::OldId>(), .last_round = any<synod::RoundNum>(), .remembered_rounds = any<std::uint64_t>()};
  (void)synod::compat::Label{any<synod::compat::OldId>(), any<synod::RoundNum>(), any<std::uint64_t>()};
  gives<const std::size_t>(synod::compat::kLabelBytes);
  is_field<std::span<const std::byte>>(any<synod::compat::Labelled&>().payload);
  is_field<synod::compat::Label>(any<synod::compat::Labelled&>().label);
  is_type<synod::compat::Labelled>();
  static_assert(std::semiregular<synod::compat::Labelled>);
  (void)synod::compat::Labelled{.payload = any<std::span<const std::byte>>(), .label = any<synod::compat::Label>()};
  (void)synod::compat::Labelled{any<std::span<const std::byte>>(), any<synod::compat::Label>()};
  gives<synod::Payload>(synod::compat::with_label(any<std::span<const std::byte>>(), any<const synod::compat::Label &>()));
  gives<std::optional<synod::compat::Labelled>>(synod::compat::split_label(any<std::span<const std::byte>>()));
  is_field<synod::RoundNum>(any<synod::compat::RememberedId&>().round);
  is_field<synod::compat::OldId>(any<synod::compat::RememberedId&>().id);
  is_type<synod::compat::RememberedId>();
  static_assert(std::semiregular<synod::compat::RememberedId>);
  (void)synod::compat::RememberedId{.round = any<synod::RoundNum>(), .id = any<synod::compat::OldId>()};
  (void)synod::compat::RememberedId{any<synod::RoundNum>(), any<synod::compat::OldId>()};
  gives<const std::uint8_t>(synod::compat::kFormatWithIds);
  gives<const std::uint8_t>(synod::compat::kFormatMigrated);
  gives<synod::Bytes>(synod::compat::migrated_state(any<std::uint64_t>(), any<std::span<const synod::compat::RememberedId>>(), any<std::span<const std::byte>>()));
}

void use_synod_config_hpp() {
  is_field<bool>(any<synod::ServerParts&>().membership);
  is_field<bool>(any<synod::ServerParts&>().client_port);
  is_type<synod::ServerParts>();
  static_assert(std::semiregular<synod::ServerParts>);
  (void)synod::ServerParts{.membership = any<bool>(), .client_port = any<bool>()};
  (void)synod::ServerParts{any<bool>(), any<bool>()};
  (void)synod::ServerConfig(any<synod::Settings &>(), any<synod::ServeOptions>());
  (void)synod::ServerConfig(any<synod::Settings &>(), any<synod::ServeOptions>(), any<synod::ServerParts>());
  gives<std::optional<int>>(any<synod::ServerConfig&>().read(any<std::vector<std::string>>()));
  gives<synod::ServeOptions &>(any<synod::ServerConfig&>().options());
  gives<bool>(any<const synod::ServerConfig&>().has_tls());
  gives<std::shared_ptr<const synod::Users>>(any<const synod::ServerConfig&>().users());
  any<synod::ServerConfig&>().on_reloaded(any<std::function<void ()>>());
  any<synod::ServerConfig&>().set_metrics(any<synod::MetricSource>());
  gives<absl::Status>(any<synod::ServerConfig&>().open_monitor(any<const synod::NodeCorePtr &>()));
  static_assert(std::same_as<synod::ServerConfig::MonitorOpener, std::function<absl::StatusOr<std::string> (const std::string &, const synod::MetricSource &)>>);
  gives<absl::Status>(any<synod::ServerConfig&>().open_monitor_with(any<const synod::ServerConfig::MonitorOpener &>()));
  is_type<synod::ServerConfig>();
}

void use_synod_database_hpp() {
  gives<bool>(synod::will_pass(any<const absl::Status &>()));
  gives<absl::StatusOr<synod::Payload>>(any<synod::DatabaseView&>().row(any<std::uint64_t>()));
  gives<absl::StatusOr<bool>>(any<synod::DatabaseView&>().next_piece(any<synod::Bytes &>()));
  gives<absl::StatusOr<std::uint64_t>>(any<synod::DatabaseView&>().digest());
  gives<absl::Status>(any<const synod::DatabaseView&>().trouble());
  gives<synod::RoundNum>(any<const synod::DatabaseView&>().round());
  any<synod::DatabaseView&>().set_round(any<synod::RoundNum>());
  is_type<synod::DatabaseView>();
  { struct Own : synod::DatabaseView { absl::StatusOr<synod::Payload> row(std::uint64_t) override; absl::StatusOr<bool> next_piece(synod::Bytes &) override; absl::StatusOr<std::uint64_t> digest() override; absl::Status trouble() const override; }; static_assert(!std::is_abstract_v<Own>); }
  gives<absl::StatusOr<std::vector<synod::HeadRow>>>(any<synod::Database&>().open());
  gives<absl::Status>(any<synod::Database&>().begin());
  gives<absl::Status>(any<synod::Database&>().commit(any<std::span<const synod::HeadRow>>()));
  any<synod::Database&>().roll_back();
  gives<absl::Status>(any<const synod::Database&>().trouble());
  gives<absl::Status>(any<synod::Database&>().clear());
  gives<absl::Status>(any<synod::Database&>().restore(any<std::span<const std::byte>>()));
  gives<absl::Status>(any<synod::Database&>().end_restore());
  gives<absl::Status>(any<synod::Database&>().sync());
  gives<absl::StatusOr<std::unique_ptr<synod::DatabaseView>>>(any<synod::Database&>().view());
  is_type<synod::Database>();
  { struct Own : synod::Database { absl::StatusOr<std::vector<synod::HeadRow>> open() override; absl::Status begin() override; absl::Status commit(std::span<const synod::HeadRow>) override; void roll_back() override; absl::Status trouble() const override; absl::Status clear() override; absl::Status restore(std::span<const std::byte>) override; absl::Status sync() override; absl::StatusOr<std::unique_ptr<synod::DatabaseView>> view() override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::Database { absl::Status end_restore() override; }; }
}

void use_synod_decoration_hpp() {
  is_field<synod::compat::MintedHere>(any<synod::AppendRequest&>().id_minted_here);
  { struct Has : synod::AppendRequest { using synod::AppendRequest::get; }; }
  (void)synod::AppendRequest{.entry = any<synod::Entry>(), .importance = any<synod::Importance>(), .rounds = any<synod::RoundRange>(), .deadline = any<synod::Timestamp>(), .on_behalf_of = any<synod::NodeId>(), .is_first = any<bool>(), .until_certain = any<bool>(), .certain_within = any<synod::Duration>(), .retry = any<std::shared_ptr<synod::RetryPolicy>>(), .done = any<synod::AppendDone>(), .id_minted_here = any<synod::compat::MintedHere>()};
  (void)synod::AppendRequest{any<synod::Entry>(), any<synod::Importance>(), any<synod::RoundRange>(), any<synod::Timestamp>(), any<synod::NodeId>(), any<bool>(), any<bool>(), any<synod::Duration>(), any<std::shared_ptr<synod::RetryPolicy>>(), any<synod::AppendDone>(), any<synod::compat::MintedHere>()};
  { struct Has : synod::DecorationContext { using synod::DecorationContext::eject; }; }
  gives<std::uint64_t>(any<const synod::DecorationContext&>().held_bytes());
  any<synod::DecorationContext&>().limit_memory(any<std::uint64_t>());
  { struct Own : synod::DecorationContext { std::uint64_t held_bytes() const override; }; }
  { struct Own : synod::DecorationContext { void limit_memory(std::uint64_t) override; }; }
  gives<bool>(any<const synod::compat::OldAppendHook&>().may_have_old_hook());
  gives<synod::AppendVerdict>(any<synod::compat::OldAppendHook&>().offer_as_in_0_1(any<synod::DecorationContext &>(), any<synod::AppendRequest &>()));
  is_type<synod::compat::OldAppendHook>();
  static_assert(std::semiregular<synod::compat::OldAppendHook>);
  { struct Own : synod::compat::OldAppendHook {  }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::compat::OldAppendHook { synod::AppendVerdict on_append(synod::DecorationContext &, synod::AppendRequest &) override; }; }
  static_assert(std::derived_from<synod::Decoration, synod::compat::OldAppendHook>);
}

void use_synod_decorations_autofill_hpp() {
  gives<const synod::Autofill::Options &>(any<const synod::Autofill&>().options());
}

void use_synod_decorations_catch_up_hpp() {
  is_field<synod::compat::IgnoredDuration>(any<synod::CatchUp::Options&>().ask_interval);
  is_field<synod::compat::IgnoredDuration>(any<synod::CatchUp::Options&>().patience);
  is_field<synod::compat::IgnoredPeers>(any<synod::CatchUp::Options&>().additional_peers);
  { struct Has : synod::CatchUp::Options { using synod::CatchUp::Options::get; }; }
  (void)synod::CatchUp::Options{.range_rounds = any<std::uint64_t>(), .range_bytes = any<std::uint64_t>(), .in_flight_max = any<std::uint32_t>(), .timeout = any<synod::Duration>(), .ask_interval = any<synod::compat::IgnoredDuration>(), .patience = any<synod::compat::IgnoredDuration>(), .additional_peers = any<synod::compat::IgnoredPeers>()};
  (void)synod::CatchUp::Options{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<synod::Duration>(), any<synod::compat::IgnoredDuration>(), any<synod::compat::IgnoredDuration>(), any<synod::compat::IgnoredPeers>()};
  gives<const synod::CatchUp::Options &>(any<const synod::CatchUp&>().options());
  gives<std::uint64_t>(any<const synod::CatchUp&>().fetches());
}

void use_synod_decorations_delegation_hpp() {
  is_field<bool>(any<synod::Delegation::Options&>().dissents);
  is_field<synod::compat::IgnoredDuration>(any<synod::Delegation::Options&>().turn);
  is_field<synod::compat::IgnoredDuration>(any<synod::Delegation::Options&>().leader_timeout);
  is_field<std::size_t>(any<synod::Delegation::Options&>().waiting_max);
  is_field<bool>(any<synod::Delegation::Options&>().batch);
  { struct Has : synod::Delegation::Options { using synod::Delegation::Options::get; }; }
  (void)synod::Delegation::Options{.resend_after = any<synod::Duration>(), .message_bytes = any<std::size_t>(), .window_bytes_max = any<std::size_t>(), .dissents = any<bool>(), .turn = any<synod::compat::IgnoredDuration>(), .leader_timeout = any<synod::compat::IgnoredDuration>(), .waiting_max = any<std::size_t>(), .batch = any<bool>()};
  (void)synod::Delegation::Options{any<synod::Duration>(), any<std::size_t>(), any<std::size_t>(), any<bool>(), any<synod::compat::IgnoredDuration>(), any<synod::compat::IgnoredDuration>(), any<std::size_t>(), any<bool>()};
  gives<const std::uint64_t>(synod::Delegation::Stats::relayed);
  gives<const std::uint64_t>(synod::Delegation::Stats::led_itself);
  (void)synod::Delegation(any<synod::TrackLeadership &>());
  (void)synod::Delegation(any<synod::Delegation::Options>(), any<synod::TrackLeadership &>());
  gives<const synod::Delegation::Options &>(any<const synod::Delegation&>().options());
  gives<std::unique_ptr<synod::Voter>>(any<synod::Delegation&>().wrap_voter(any<std::unique_ptr<synod::Voter>>()));
}

void use_synod_decorations_ensure_leadership_hpp() {
  gives<const synod::EnsureLeadership::Options &>(any<const synod::EnsureLeadership&>().options());
}

void use_synod_decorations_heartbeats_hpp() {
  (void)synod::Heartbeats(any<synod::TrackLeadership &>());
  (void)synod::Heartbeats(any<synod::Heartbeats::Options>(), any<synod::TrackLeadership &>());
  gives<std::uint64_t>(any<const synod::Heartbeats&>().noops());
  gives<std::uint64_t>(any<const synod::Heartbeats&>().fetches());
  gives<const synod::Heartbeats::Options &>(any<const synod::Heartbeats&>().options());
}

void use_synod_decorations_leases_hpp() {
  any<synod::Leaser&>().take_until(any<synod::CancellationPtr>(), any<std::string>(), any<synod::LeaseOptions>(), any<std::shared_ptr<synod::NodeLink>>(), any<synod::Leaser::Taken>());
}

void use_synod_decorations_master_leases_hpp() {
  gives<const synod::MasterLeases::Options &>(any<const synod::MasterLeases&>().options());
}

void use_synod_decorations_snapshots_hpp() {
  gives<const synod::Snapshots::Options &>(any<const synod::Snapshots&>().options());
}

void use_synod_decorations_track_leadership_hpp() {
  static_assert(std::same_as<synod::TrackLeadership::Options::AreIgnored, void>);
  is_field<synod::Duration>(any<synod::TrackLeadership::Options&>().silence_max);
  is_field<synod::Duration>(any<synod::TrackLeadership::Options&>().quorum_age_max);
  is_type<synod::TrackLeadership::Options>();
  static_assert(std::semiregular<synod::TrackLeadership::Options>);
  (void)synod::TrackLeadership::Options{.silence_max = any<synod::Duration>(), .quorum_age_max = any<synod::Duration>()};
  (void)synod::TrackLeadership::Options{any<synod::Duration>(), any<synod::Duration>()};
  is_field<synod::NodeId>(any<synod::TrackLeadership::Mandate&>().leader);
  is_field<synod::CoordNum>(any<synod::TrackLeadership::Mandate&>().coord);
  is_field<synod::RoundNum>(any<synod::TrackLeadership::Mandate&>().last_round);
  is_field<synod::Timestamp>(any<synod::TrackLeadership::Mandate&>().last_seen);
  is_field<synod::Timestamp>(any<synod::TrackLeadership::Mandate&>().quorum_seen);
  is_field<bool>(any<synod::TrackLeadership::Mandate&>().strict);
  is_type<synod::TrackLeadership::Mandate>();
  static_assert(std::semiregular<synod::TrackLeadership::Mandate>);
  (void)synod::TrackLeadership::Mandate{.leader = any<synod::NodeId>(), .coord = any<synod::CoordNum>(), .last_round = any<synod::RoundNum>(), .last_seen = any<synod::Timestamp>(), .quorum_seen = any<synod::Timestamp>(), .strict = any<bool>()};
  (void)synod::TrackLeadership::Mandate{any<synod::NodeId>(), any<synod::CoordNum>(), any<synod::RoundNum>(), any<synod::Timestamp>(), any<synod::Timestamp>(), any<bool>()};
  (void)synod::TrackLeadership();
  (void)synod::TrackLeadership(any<synod::TrackLeadership::Options>());
  gives<const std::vector<synod::TrackLeadership::Mandate> &>(any<const synod::TrackLeadership&>().mandates());
  gives<synod::Timestamp>(any<const synod::TrackLeadership&>().last_seen(any<synod::NodeId>()));
}

void use_synod_decorations_verification_hpp() {
  gives<const synod::Verification::Options &>(any<const synod::Verification&>().options());
}

void use_synod_decorations_window_hpp() {
  gives<const synod::WindowControl::Options &>(any<const synod::WindowControl&>().options());
}

void use_synod_destinations_hpp() {
  static_assert(std::same_as<synod::Destinations::Endpoint, asio::ip::tcp::endpoint>);
  gives<const std::chrono::milliseconds>(synod::Destinations::kPause);
  (void)synod::Destinations();
  (void)synod::Destinations(any<const std::vector<std::string> &>());
  gives<std::optional<absl::StatusOr<synod::Destinations::Endpoint>>>(any<synod::Destinations&>().current());
  gives<absl::StatusOr<synod::Destinations::Endpoint>>(any<synod::Destinations&>().wait_for_current());
  gives<bool>(any<synod::Destinations&>().pass());
  any<synod::Destinations&>().rewind();
  any<synod::Destinations&>().rewind(any<const std::optional<synod::Destinations::Endpoint> &>());
  gives<std::size_t>(any<const synod::Destinations&>().index());
  gives<std::size_t>(any<const synod::Destinations&>().size());
  gives<std::string>(any<const synod::Destinations&>().text());
  is_type<synod::Destinations>();
  static_assert(std::default_initializable<synod::Destinations>);
  static_assert(std::movable<synod::Destinations>);
  { using synod::open_socket; }
}

void use_synod_doubt_hpp() {
  gives<synod::Doubt>(synod::Doubt::kNever);
  gives<synod::Doubt>(synod::Doubt::kBadTail);
  gives<synod::Doubt>(synod::Doubt::kAnyCrash);
  gives<synod::Doubt>(synod::Doubt::kEveryStart);
  gives<synod::Doubt>(synod::last_of(any<synod::Doubt>()));
  gives<std::string_view>(synod::to_string(any<synod::Doubt>()));
  gives<std::optional<synod::Doubt>>(synod::parse_doubt(any<std::string_view>()));
}

void use_synod_duration_hpp() {
  gives<std::optional<synod::Duration>>(synod::parse_duration(any<std::string_view>()));
}

void use_synod_event_hpp() {
  gives<synod::Standing>(synod::Standing::kDisoriented);
  gives<synod::PassiveReason>(synod::PassiveReason::kRepairing);
  gives<synod::PassiveReason>(synod::PassiveReason::kOtherGenesis);
  gives<const synod::RoundNum>(synod::Applied::repeat_of);
  gives<const synod::Duration>(synod::Directive::quorum_age);
  is_field<synod::ClusterId>(any<synod::FoundingEnded&>().cluster);
  is_field<std::string>(any<synod::FoundingEnded&>().failure);
  is_field<bool>(any<synod::FoundingEnded&>().has_timed_out);
  is_type<synod::FoundingEnded>();
  static_assert(std::semiregular<synod::FoundingEnded>);
  (void)synod::FoundingEnded{.cluster = any<synod::ClusterId>(), .failure = any<std::string>(), .has_timed_out = any<bool>()};
  (void)synod::FoundingEnded{any<synod::ClusterId>(), any<std::string>(), any<bool>()};
  (void)std::holds_alternative<synod::FoundingEnded>(any<synod::EventKinds::List&>());
}

void use_synod_feed_hpp() {
  gives<const std::string_view>(synod::Feed::kName);
  is_field<std::uint64_t>(any<synod::Feed::Options&>().keep_bytes);
  is_field<std::uint64_t>(any<synod::Feed::Options&>().memory_bytes);
  is_field<std::size_t>(any<synod::Feed::Options&>().readers_max);
  is_field<std::size_t>(any<synod::Feed::Options&>().calls_max);
  is_type<synod::Feed::Options>();
  static_assert(std::semiregular<synod::Feed::Options>);
  (void)synod::Feed::Options{.keep_bytes = any<std::uint64_t>(), .memory_bytes = any<std::uint64_t>(), .readers_max = any<std::size_t>(), .calls_max = any<std::size_t>()};
  (void)synod::Feed::Options{any<std::uint64_t>(), any<std::uint64_t>(), any<std::size_t>(), any<std::size_t>()};
  (void)synod::Feed();
  (void)synod::Feed(any<synod::Feed::Options>());
  any<synod::Feed&>().release(any<synod::RoundNum>());
  gives<std::string_view>(any<const synod::Feed&>().name());
  any<synod::Feed&>().attach(any<synod::Storage &>());
  any<synod::Feed&>().follow(any<synod::RoundNum>(), any<synod::FollowOptions>(), any<synod::PageDone>());
  any<synod::Feed&>().on_start(any<synod::DecorationContext &>());
  any<synod::Feed&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  gives<synod::Timestamp>(any<const synod::Feed&>().deadline());
  any<synod::Feed&>().on_deadline(any<synod::DecorationContext &>());
  any<synod::Feed&>().on_shut_down(any<synod::DecorationContext &>());
  is_type<synod::Feed>();
  static_assert(std::default_initializable<synod::Feed>);
  static_assert(std::derived_from<synod::Feed, synod::FeedSource>);
  { using synod::async_follow; }
  gives<synod::RoundNum>(synod::round_before_gap(any<const absl::Status &>()));
  { using synod::async_read_with_round; }
  synod::release_feed(any<synod::NodeLink &>(), any<synod::RoundNum>());
  { using synod::release_feed; }
}

void use_synod_feed_page_hpp() {
  { using synod::Followed; }
  { using synod::FeedPage; }
  gives<const synod::Duration>(synod::kFollowWaitMax);
  gives<const std::uint64_t>(synod::kPageBytesMax);
  is_field<synod::Duration>(any<synod::FollowOptions&>().wait);
  is_field<std::uint64_t>(any<synod::FollowOptions&>().bytes_max);
  is_field<synod::Duration>(any<synod::FollowOptions&>().timeout);
  is_type<synod::FollowOptions>();
  static_assert(std::semiregular<synod::FollowOptions>);
  (void)synod::FollowOptions{.wait = any<synod::Duration>(), .bytes_max = any<std::uint64_t>(), .timeout = any<synod::Duration>()};
  (void)synod::FollowOptions{any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>()};
  { using synod::WithRound; }
}

void use_synod_file_system_hpp() {
  is_field<bool>(any<synod::FileIdentity&>().has_lost_birth);
  is_field<bool>(any<synod::FileIdentity&>().has_other_name);
  (void)synod::FileIdentity{.number = any<std::uint64_t>(), .born = any<std::uint64_t>(), .has_lost_birth = any<bool>(), .has_other_name = any<bool>()};
  (void)synod::FileIdentity{any<std::uint64_t>(), any<std::uint64_t>(), any<bool>(), any<bool>()};
  any<synod::FileSystem&>().read_uncached(any<const std::string &>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::FileSystem::ReadDone>());
  gives<synod::WriteStatus>(any<const synod::FileSystem&>().write_status());
  any<synod::FileSystem&>().write_sectors(any<const std::string &>(), any<std::uint64_t>(), any<std::span<const std::byte>>(), any<synod::FileSystem::Done>());
  gives<const std::size_t>(synod::FileSystem::kSectorAlignment);
  { struct Own : synod::FileSystem { void lock(synod::FileSystem::Done) override; void list(synod::FileSystem::ListDone) override; void create(const std::string &, std::uint64_t, synod::FileSystem::Done) override; void write(const std::string &, std::uint64_t, std::span<const std::byte>, bool, synod::FileSystem::Done) override; void rename(const std::string &, const std::string &, synod::FileSystem::Done) override; void remove(const std::string &, synod::FileSystem::Done) override; void identify(const std::string &, synod::FileSystem::IdentifyDone) override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::FileSystem { void read_part(const std::string &, std::uint64_t, std::uint64_t, synod::FileSystem::ReadDone) override; }; }
  { struct Own : synod::FileSystem { void read(const std::string &, synod::FileSystem::ReadDone) override; }; }
  { struct Own : synod::FileSystem { void shrink(const std::string &, std::uint64_t, synod::FileSystem::Done) override; }; }
  { struct Own : synod::FileSystem { void read_uncached(const std::string &, std::uint64_t, std::uint64_t, synod::FileSystem::ReadDone) override; }; }
  { struct Own : synod::FileSystem { synod::WriteStatus write_status() const override; }; }
  { struct Own : synod::FileSystem { void write_sectors(const std::string &, std::uint64_t, std::span<const std::byte>, synod::FileSystem::Done) override; }; }
}

void use_synod_groups_admin_port_hpp() {
  (void)synod::groups::AdminPort(any<const synod::groups::Host &>());
  gives<absl::Status>(any<synod::groups::AdminPort&>().listen(any<const std::string &>()));
  { struct Has : synod::groups::AdminPort { using synod::groups::AdminPort::async_ask; }; }
  gives<synod::AdminPort::Commands>(any<const synod::groups::AdminPort&>().administer());
  is_type<synod::groups::AdminPort>();
}

void use_synod_groups_backup_hpp() {
  synod::groups::back_up(any<const synod::groups::HostCorePtr &>(), any<std::string>(), any<synod::BackupOptions>(), any<synod::groups::HostCore::Done<absl::StatusOr<synod::Backup>>>());
  synod::groups::back_up(any<const synod::groups::HostCorePtr &>(), any<std::string>(), any<synod::BackupOptions>(), any<synod::groups::HostCore::Done<absl::StatusOr<synod::Backup>>>(), any<synod::Consistency>());
  { using synod::groups::async_back_up; }
}

void use_synod_groups_config_hpp() {
  (void)synod::groups::GroupServerConfig(any<synod::Settings &>(), any<synod::groups::GroupServeOptions>());
  (void)synod::groups::GroupServerConfig(any<synod::Settings &>(), any<synod::groups::GroupServeOptions>(), any<synod::ServerParts>());
  gives<std::optional<int>>(any<synod::groups::GroupServerConfig&>().read(any<std::vector<std::string>>()));
  gives<synod::groups::GroupServeOptions &>(any<synod::groups::GroupServerConfig&>().options());
  gives<synod::ServerConfig &>(any<synod::groups::GroupServerConfig&>().server());
  is_type<synod::groups::GroupServerConfig>();
  gives<int>(synod::groups::serve(any<synod::groups::GroupServerConfig &>()));
  gives<int>(synod::groups::serve(any<synod::groups::GroupServerConfig &>(), any<synod::groups::GroupServeHooks>()));
  gives<int>(synod::groups::serve(any<int>(), any<const char *const *>(), any<synod::groups::GroupServeOptions>()));
  gives<int>(synod::groups::serve(any<int>(), any<const char *const *>(), any<synod::groups::GroupServeOptions>(), any<synod::groups::GroupServeHooks>()));
}

void use_synod_groups_group_client_hpp() {
  is_field<std::size_t>(any<synod::groups::GroupClientOptions&>().idle_groups_max);
  is_type<synod::groups::GroupClientOptions>();
  static_assert(std::semiregular<synod::groups::GroupClientOptions>);
  (void)synod::groups::GroupClientOptions{.idle_groups_max = any<std::size_t>()};
  (void)synod::groups::GroupClientOptions{any<std::size_t>()};
  (void)synod::groups::GroupClient(any<const asio::any_io_executor &>(), any<synod::ClientOptions>());
  (void)synod::groups::GroupClient(any<const asio::any_io_executor &>(), any<synod::ClientOptions>(), any<synod::groups::GroupClientOptions>());
  { struct Has : synod::groups::GroupClient { using synod::groups::GroupClient::group; }; }
  { struct Has : synod::groups::GroupClient { using synod::groups::GroupClient::async_create; }; }
  { struct Has : synod::groups::GroupClient { using synod::groups::GroupClient::async_remove; }; }
  { struct Has : synod::groups::GroupClient { using synod::groups::GroupClient::async_close; }; }
  is_type<synod::groups::GroupClient>();
  static_assert(std::move_constructible<synod::groups::GroupClient>);
}

void use_synod_groups_group_id_hpp() {
  static_assert(std::same_as<synod::groups::GroupId, synod::Number<struct synod::groups::GroupTag>>);
  gives<std::string>(synod::groups::describe(any<synod::groups::GroupId>()));
}

void use_synod_groups_group_plan_hpp() {
  is_field<std::string>(any<synod::groups::GroupPlan&>().kind);
  is_field<std::vector<synod::Member>>(any<synod::groups::GroupPlan&>().members);
  is_field<synod::QuorumPolicy>(any<synod::groups::GroupPlan&>().policy);
  is_field<std::uint32_t>(any<synod::groups::GroupPlan&>().copies);
  (void)synod::groups::GroupPlan::fields(any<synod::groups::GroupPlan&>());
  is_type<synod::groups::GroupPlan>();
  static_assert(std::semiregular<synod::groups::GroupPlan>);
  static_assert(std::equality_comparable<synod::groups::GroupPlan>);
  (void)synod::groups::GroupPlan{.kind = any<std::string>(), .members = any<std::vector<synod::Member>>(), .policy = any<synod::QuorumPolicy>(), .copies = any<std::uint32_t>()};
  (void)synod::groups::GroupPlan{any<std::string>(), any<std::vector<synod::Member>>(), any<synod::QuorumPolicy>(), any<std::uint32_t>()};
  is_field<std::string>(any<synod::groups::AdoptedGroup&>().kind);
  is_field<std::string>(any<synod::groups::AdoptedGroup&>().cluster);
  is_field<synod::ClusterId>(any<synod::groups::AdoptedGroup&>().identity);
  is_field<std::uint32_t>(any<synod::groups::AdoptedGroup&>().copies);
  is_type<synod::groups::AdoptedGroup>();
  static_assert(std::semiregular<synod::groups::AdoptedGroup>);
  (void)synod::groups::AdoptedGroup{.kind = any<std::string>(), .cluster = any<std::string>(), .identity = any<synod::ClusterId>(), .copies = any<std::uint32_t>()};
  (void)synod::groups::AdoptedGroup{any<std::string>(), any<std::string>(), any<synod::ClusterId>(), any<std::uint32_t>()};
  is_field<std::string>(any<synod::groups::GroupLocation&>().kind);
  is_field<std::vector<synod::NodeId>>(any<synod::groups::GroupLocation&>().members);
  is_field<synod::NodeId>(any<synod::groups::GroupLocation&>().leader);
  is_field<synod::groups::GroupId>(any<synod::groups::GroupLocation&>().group);
  is_type<synod::groups::GroupLocation>();
  static_assert(std::semiregular<synod::groups::GroupLocation>);
  (void)synod::groups::GroupLocation{.kind = any<std::string>(), .members = any<std::vector<synod::NodeId>>(), .leader = any<synod::NodeId>(), .group = any<synod::groups::GroupId>()};
  (void)synod::groups::GroupLocation{any<std::string>(), any<std::vector<synod::NodeId>>(), any<synod::NodeId>(), any<synod::groups::GroupId>()};
  is_field<bool>(any<synod::groups::PlacementOptions&>().spreads_copies);
  is_field<bool>(any<synod::groups::PlacementOptions&>().spreads_leaders);
  is_field<std::uint32_t>(any<synod::groups::PlacementOptions&>().moves_max);
  is_field<std::uint32_t>(any<synod::groups::PlacementOptions&>().starts_max);
  is_field<synod::Duration>(any<synod::groups::PlacementOptions&>().patience);
  is_type<synod::groups::PlacementOptions>();
  static_assert(std::semiregular<synod::groups::PlacementOptions>);
  (void)synod::groups::PlacementOptions{.spreads_copies = any<bool>(), .spreads_leaders = any<bool>(), .moves_max = any<std::uint32_t>(), .starts_max = any<std::uint32_t>(), .patience = any<synod::Duration>()};
  (void)synod::groups::PlacementOptions{any<bool>(), any<bool>(), any<std::uint32_t>(), any<std::uint32_t>(), any<synod::Duration>()};
  is_field<std::uint64_t>(any<synod::groups::Remainder&>().copies);
  is_field<std::string>(any<synod::groups::Remainder&>().reason);
  is_type<synod::groups::Remainder>();
  static_assert(std::semiregular<synod::groups::Remainder>);
  (void)synod::groups::Remainder{.copies = any<std::uint64_t>(), .reason = any<std::string>()};
  (void)synod::groups::Remainder{any<std::uint64_t>(), any<std::string>()};
}

void use_synod_groups_group_port_hpp() {
  static_assert(std::same_as<synod::groups::Administer, std::function<void (const std::string &, absl::AnyInvocable<void (std::string)>)>>);
  is_field<synod::ClientPortOptions>(any<synod::groups::GroupPortOptions&>().port);
  is_field<std::string>(any<synod::groups::GroupPortOptions&>().advertise);
  is_field<bool>(any<synod::groups::GroupPortOptions&>().clients_change_groups);
  is_field<synod::groups::Administer>(any<synod::groups::GroupPortOptions&>().administer);
  is_type<synod::groups::GroupPortOptions>();
  static_assert(std::semiregular<synod::groups::GroupPortOptions>);
  (void)synod::groups::GroupPortOptions{.port = any<synod::ClientPortOptions>(), .advertise = any<std::string>(), .clients_change_groups = any<bool>(), .administer = any<synod::groups::Administer>()};
  (void)synod::groups::GroupPortOptions{any<synod::ClientPortOptions>(), any<std::string>(), any<bool>(), any<synod::groups::Administer>()};
  (void)synod::groups::GroupPort(any<synod::groups::Host &>());
  (void)synod::groups::GroupPort(any<synod::groups::Host &>(), any<synod::groups::GroupPortOptions>());
  { struct Has : synod::groups::GroupPort { using synod::groups::GroupPort::offer; }; }
  gives<absl::Status>(any<synod::groups::GroupPort&>().listen(any<const std::string &>()));
  gives<std::string>(any<const synod::groups::GroupPort&>().address());
  any<synod::groups::GroupPort&>().serve(any<asio::ip::tcp::socket>());
  is_type<synod::groups::GroupPort>();
}

void use_synod_groups_group_storages_hpp() {
  static_assert(std::same_as<synod::groups::GroupStorages::ListDone, absl::AnyInvocable<void (absl::StatusOr<std::vector<synod::groups::GroupId>>)>>);
  static_assert(std::same_as<synod::groups::GroupStorages::EraseDone, absl::AnyInvocable<void (absl::Status)>>);
  gives<synod::StorageFactory>(any<synod::groups::GroupStorages&>().of_machines());
  any<synod::groups::GroupStorages&>().start(any<synod::groups::GroupStorages::ListDone>());
  gives<synod::StorageFactory>(any<synod::groups::GroupStorages&>().of(any<synod::groups::GroupId>(), any<bool>()));
  any<synod::groups::GroupStorages&>().erase(any<synod::groups::GroupId>(), any<synod::groups::GroupStorages::EraseDone>());
  any<synod::groups::GroupStorages&>().attach(any<synod::groups::StorageHooks>());
  gives<bool>(any<const synod::groups::GroupStorages&>().scrubs());
  gives<synod::groups::StorageStatus>(any<const synod::groups::GroupStorages&>().status());
  gives<std::string>(any<const synod::groups::GroupStorages&>().imports_folder());
  gives<bool>(any<const synod::groups::GroupStorages&>().has_violation(any<synod::groups::GroupId>()));
  is_type<synod::groups::GroupStorages>();
  { struct Own : synod::groups::GroupStorages { synod::StorageFactory of_machines() override; void start(synod::groups::GroupStorages::ListDone) override; synod::StorageFactory of(synod::groups::GroupId, bool) override; void erase(synod::groups::GroupId, synod::groups::GroupStorages::EraseDone) override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::groups::GroupStorages { void attach(synod::groups::StorageHooks) override; }; }
  { struct Own : synod::groups::GroupStorages { bool scrubs() const override; }; }
  { struct Own : synod::groups::GroupStorages { synod::groups::StorageStatus status() const override; }; }
  { struct Own : synod::groups::GroupStorages { std::string imports_folder() const override; }; }
  { struct Own : synod::groups::GroupStorages { bool has_violation(synod::groups::GroupId) const override; }; }
  gives<std::unique_ptr<synod::groups::GroupStorages>>(synod::groups::memories());
  gives<std::unique_ptr<synod::groups::GroupStorages>>(synod::groups::shared_journal(any<const std::string &>()));
  gives<std::unique_ptr<synod::groups::GroupStorages>>(synod::groups::shared_journal(any<const std::string &>(), any<synod::Copies>()));
  gives<std::unique_ptr<synod::groups::GroupStorages>>(synod::groups::journals(any<std::string>()));
  gives<std::unique_ptr<synod::groups::GroupStorages>>(synod::groups::journals(any<std::string>(), any<synod::Copies>()));
}

void use_synod_groups_host_hpp() {
  gives<const synod::Duration>(synod::groups::Host::kDefaultWait);
  (void)synod::groups::Host(any<const asio::any_io_executor &>(), any<synod::groups::HostOptions>(), any<synod::CommunicatorFactory>(), any<std::unique_ptr<synod::groups::GroupStorages>>());
  { struct Has : synod::groups::Host { using synod::groups::Host::define; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::decorate; }; }
  any<synod::groups::Host&>().on_erase(any<absl::AnyInvocable<absl::Status (synod::groups::GroupId)>>());
  { struct Has : synod::groups::Host { using synod::groups::Host::async_start; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_shut_down; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_wait_stopped; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_status; }; }
  gives<const synod::NodeCorePtr &>(any<const synod::groups::Host&>().core());
  gives<const synod::groups::HostCorePtr &>(any<const synod::groups::Host&>().host_core());
  { struct Has : synod::groups::Host { using synod::groups::Host::async_create; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_create_all; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_adopt; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_open; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_locate; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_list; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_remove; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_move; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_drain; }; }
  { struct Has : synod::groups::Host { using synod::groups::Host::async_undrain; }; }
  is_type<synod::groups::Host>();
}

void use_synod_groups_host_options_hpp() {
  is_field<synod::NodeOptions>(any<synod::groups::HostOptions&>().machines);
  is_field<std::uint64_t>(any<synod::groups::HostOptions&>().groups_max);
  is_field<synod::groups::LinkOptions>(any<synod::groups::HostOptions&>().links);
  is_field<synod::groups::PlacementOptions>(any<synod::groups::HostOptions&>().placement);
  is_field<bool>(any<synod::groups::HostOptions&>().rests);
  is_field<std::uint64_t>(any<synod::groups::HostOptions&>().memory_bytes);
  is_type<synod::groups::HostOptions>();
  static_assert(std::default_initializable<synod::groups::HostOptions>);
  static_assert(std::movable<synod::groups::HostOptions>);
  (void)synod::groups::HostOptions{.machines = any<synod::NodeOptions>(), .groups_max = any<std::uint64_t>(), .links = any<synod::groups::LinkOptions>(), .placement = any<synod::groups::PlacementOptions>(), .rests = any<bool>(), .memory_bytes = any<std::uint64_t>()};
  (void)synod::groups::HostOptions{any<synod::NodeOptions>(), any<std::uint64_t>(), any<synod::groups::LinkOptions>(), any<synod::groups::PlacementOptions>(), any<bool>(), any<std::uint64_t>()};
}

void use_synod_groups_host_status_hpp() {
  gives<synod::groups::GroupPhase>(synod::groups::GroupPhase::kWaiting);
  gives<synod::groups::GroupPhase>(synod::groups::GroupPhase::kStarting);
  gives<synod::groups::GroupPhase>(synod::groups::GroupPhase::kServing);
  gives<synod::groups::GroupPhase>(synod::groups::GroupPhase::kFailed);
  gives<synod::groups::GroupPhase>(synod::groups::GroupPhase::kClosing);
  gives<std::string_view>(synod::groups::to_string(any<synod::groups::GroupPhase>()));
  is_field<synod::groups::GroupId>(any<synod::groups::MoveStatus&>().group);
  is_field<synod::NodeId>(any<synod::groups::MoveStatus&>().from);
  is_field<synod::NodeId>(any<synod::groups::MoveStatus&>().to);
  is_field<bool>(any<synod::groups::MoveStatus&>().is_abandoned);
  is_type<synod::groups::MoveStatus>();
  static_assert(std::semiregular<synod::groups::MoveStatus>);
  (void)synod::groups::MoveStatus{.group = any<synod::groups::GroupId>(), .from = any<synod::NodeId>(), .to = any<synod::NodeId>(), .is_abandoned = any<bool>()};
  (void)synod::groups::MoveStatus{any<synod::groups::GroupId>(), any<synod::NodeId>(), any<synod::NodeId>(), any<bool>()};
  is_field<synod::NodeId>(any<synod::groups::NodeSummary&>().leader);
  is_field<bool>(any<synod::groups::NodeSummary&>().leads);
  is_field<bool>(any<synod::groups::NodeSummary&>().is_resting);
  is_field<bool>(any<synod::groups::NodeSummary&>().votes);
  is_field<synod::RoundNum>(any<synod::groups::NodeSummary&>().applied);
  is_field<std::uint64_t>(any<synod::groups::NodeSummary&>().lag);
  is_field<std::uint64_t>(any<synod::groups::NodeSummary&>().held_bytes);
  is_field<std::uint64_t>(any<synod::groups::NodeSummary&>().storage_bytes);
  is_field<std::uint64_t>(any<synod::groups::NodeSummary&>().appends_ok);
  is_field<std::uint64_t>(any<synod::groups::NodeSummary&>().appends_failed);
  is_field<std::uint64_t>(any<synod::groups::NodeSummary&>().appends_unknown);
  is_field<std::uint64_t>(any<synod::groups::NodeSummary&>().reads);
  is_field<std::uint64_t>(any<synod::groups::NodeSummary&>().leader_changes);
  is_field<bool>(any<synod::groups::NodeSummary&>().is_behind);
  is_type<synod::groups::NodeSummary>();
  static_assert(std::semiregular<synod::groups::NodeSummary>);
  (void)synod::groups::NodeSummary{.leader = any<synod::NodeId>(), .leads = any<bool>(), .is_resting = any<bool>(), .votes = any<bool>(), .applied = any<synod::RoundNum>(), .lag = any<std::uint64_t>(), .held_bytes = any<std::uint64_t>(), .storage_bytes = any<std::uint64_t>(), .appends_ok = any<std::uint64_t>(), .appends_failed = any<std::uint64_t>(), .appends_unknown = any<std::uint64_t>(), .reads = any<std::uint64_t>(), .leader_changes = any<std::uint64_t>(), .is_behind = any<bool>()};
  (void)synod::groups::NodeSummary{any<synod::NodeId>(), any<bool>(), any<bool>(), any<bool>(), any<synod::RoundNum>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<bool>()};
  is_field<synod::groups::GroupId>(any<synod::groups::GroupStatus&>().id);
  is_field<std::string>(any<synod::groups::GroupStatus&>().kind);
  is_field<synod::groups::GroupPhase>(any<synod::groups::GroupStatus&>().phase);
  is_field<absl::Status>(any<synod::groups::GroupStatus&>().failure);
  is_field<std::vector<synod::NodeId>>(any<synod::groups::GroupStatus&>().members);
  is_field<synod::NodeId>(any<synod::groups::GroupStatus&>().intended_leader);
  is_field<bool>(any<synod::groups::GroupStatus&>().can_move);
  is_field<std::optional<synod::groups::MoveStatus>>(any<synod::groups::GroupStatus&>().move);
  is_field<synod::groups::NodeSummary>(any<synod::groups::GroupStatus&>().node);
  is_field<bool>(any<synod::groups::GroupStatus&>().hears_quorums);
  is_field<bool>(any<synod::groups::GroupStatus&>().lacks_copies);
  is_type<synod::groups::GroupStatus>();
  static_assert(std::semiregular<synod::groups::GroupStatus>);
  (void)synod::groups::GroupStatus{.id = any<synod::groups::GroupId>(), .kind = any<std::string>(), .phase = any<synod::groups::GroupPhase>(), .failure = any<absl::Status>(), .members = any<std::vector<synod::NodeId>>(), .intended_leader = any<synod::NodeId>(), .can_move = any<bool>(), .move = any<std::optional<synod::groups::MoveStatus>>(), .node = any<synod::groups::NodeSummary>(), .hears_quorums = any<bool>(), .lacks_copies = any<bool>()};
  (void)synod::groups::GroupStatus{any<synod::groups::GroupId>(), any<std::string>(), any<synod::groups::GroupPhase>(), any<absl::Status>(), any<std::vector<synod::NodeId>>(), any<synod::NodeId>(), any<bool>(), any<std::optional<synod::groups::MoveStatus>>(), any<synod::groups::NodeSummary>(), any<bool>(), any<bool>()};
  is_field<synod::NodeId>(any<synod::groups::MachineStatus&>().id);
  is_field<bool>(any<synod::groups::MachineStatus&>().is_member);
  is_field<bool>(any<synod::groups::MachineStatus&>().is_heard);
  is_field<bool>(any<synod::groups::MachineStatus&>().is_draining);
  is_field<std::uint64_t>(any<synod::groups::MachineStatus&>().copies);
  is_field<std::uint64_t>(any<synod::groups::MachineStatus&>().intended_leads);
  is_type<synod::groups::MachineStatus>();
  static_assert(std::semiregular<synod::groups::MachineStatus>);
  (void)synod::groups::MachineStatus{.id = any<synod::NodeId>(), .is_member = any<bool>(), .is_heard = any<bool>(), .is_draining = any<bool>(), .copies = any<std::uint64_t>(), .intended_leads = any<std::uint64_t>()};
  (void)synod::groups::MachineStatus{any<synod::NodeId>(), any<bool>(), any<bool>(), any<bool>(), any<std::uint64_t>(), any<std::uint64_t>()};
  is_field<std::uint64_t>(any<synod::groups::PlacementStatus&>().groups);
  is_field<std::vector<synod::groups::MachineStatus>>(any<synod::groups::PlacementStatus&>().machines);
  is_field<std::vector<synod::groups::MoveStatus>>(any<synod::groups::PlacementStatus&>().moves);
  is_field<std::uint64_t>(any<synod::groups::PlacementStatus&>().unheard_groups);
  is_type<synod::groups::PlacementStatus>();
  static_assert(std::semiregular<synod::groups::PlacementStatus>);
  (void)synod::groups::PlacementStatus{.groups = any<std::uint64_t>(), .machines = any<std::vector<synod::groups::MachineStatus>>(), .moves = any<std::vector<synod::groups::MoveStatus>>(), .unheard_groups = any<std::uint64_t>()};
  (void)synod::groups::PlacementStatus{any<std::uint64_t>(), any<std::vector<synod::groups::MachineStatus>>(), any<std::vector<synod::groups::MoveStatus>>(), any<std::uint64_t>()};
  is_field<synod::NodeStatus>(any<synod::groups::HostStatus&>().machines);
  is_field<std::vector<synod::groups::GroupStatus>>(any<synod::groups::HostStatus&>().groups);
  is_field<synod::groups::LinkStatus>(any<synod::groups::HostStatus&>().links);
  is_field<synod::groups::PlacementStatus>(any<synod::groups::HostStatus&>().placement);
  is_field<synod::groups::MemoryStatus>(any<synod::groups::HostStatus&>().memory);
  is_field<synod::groups::StorageStatus>(any<synod::groups::HostStatus&>().storage);
  is_type<synod::groups::HostStatus>();
  static_assert(std::semiregular<synod::groups::HostStatus>);
  (void)synod::groups::HostStatus{.machines = any<synod::NodeStatus>(), .groups = any<std::vector<synod::groups::GroupStatus>>(), .links = any<synod::groups::LinkStatus>(), .placement = any<synod::groups::PlacementStatus>(), .memory = any<synod::groups::MemoryStatus>(), .storage = any<synod::groups::StorageStatus>()};
  (void)synod::groups::HostStatus{any<synod::NodeStatus>(), any<std::vector<synod::groups::GroupStatus>>(), any<synod::groups::LinkStatus>(), any<synod::groups::PlacementStatus>(), any<synod::groups::MemoryStatus>(), any<synod::groups::StorageStatus>()};
}

void use_synod_groups_link_options_hpp() {
  is_field<std::uint64_t>(any<synod::groups::LinkOptions&>().window_bytes);
  is_field<std::uint64_t>(any<synod::groups::LinkOptions&>().queue_bytes_max);
  is_field<synod::Duration>(any<synod::groups::LinkOptions&>().silence);
  is_type<synod::groups::LinkOptions>();
  static_assert(std::semiregular<synod::groups::LinkOptions>);
  (void)synod::groups::LinkOptions{.window_bytes = any<std::uint64_t>(), .queue_bytes_max = any<std::uint64_t>(), .silence = any<synod::Duration>()};
  (void)synod::groups::LinkOptions{any<std::uint64_t>(), any<std::uint64_t>(), any<synod::Duration>()};
  is_field<std::uint64_t>(any<synod::groups::LinkStatus&>().dropped);
  is_field<std::uint64_t>(any<synod::groups::LinkStatus&>().too_long);
  is_field<std::uint64_t>(any<synod::groups::LinkStatus&>().malformed);
  is_field<std::uint64_t>(any<synod::groups::LinkStatus&>().for_unknown_groups);
  is_field<synod::groups::GroupId>(any<synod::groups::LinkStatus&>().last_unknown_group);
  is_field<std::uint64_t>(any<synod::groups::LinkStatus&>().queued_bytes);
  is_type<synod::groups::LinkStatus>();
  static_assert(std::semiregular<synod::groups::LinkStatus>);
  (void)synod::groups::LinkStatus{.dropped = any<std::uint64_t>(), .too_long = any<std::uint64_t>(), .malformed = any<std::uint64_t>(), .for_unknown_groups = any<std::uint64_t>(), .last_unknown_group = any<synod::groups::GroupId>(), .queued_bytes = any<std::uint64_t>()};
  (void)synod::groups::LinkStatus{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::groups::GroupId>(), any<std::uint64_t>()};
}

void use_synod_groups_memory_status_hpp() {
  is_field<std::uint64_t>(any<synod::groups::MemoryStatus&>().budget_bytes);
  is_field<std::uint64_t>(any<synod::groups::MemoryStatus&>().node_bytes);
  is_field<std::uint64_t>(any<synod::groups::MemoryStatus&>().journal_bytes);
  is_field<std::uint64_t>(any<synod::groups::MemoryStatus&>().releases);
  is_field<std::uint64_t>(any<synod::groups::MemoryStatus&>().snapshots);
  is_type<synod::groups::MemoryStatus>();
  static_assert(std::semiregular<synod::groups::MemoryStatus>);
  (void)synod::groups::MemoryStatus{.budget_bytes = any<std::uint64_t>(), .node_bytes = any<std::uint64_t>(), .journal_bytes = any<std::uint64_t>(), .releases = any<std::uint64_t>(), .snapshots = any<std::uint64_t>()};
  (void)synod::groups::MemoryStatus{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
}

void use_synod_groups_monitor_hpp() {
  gives<absl::StatusOr<std::string>>(synod::groups::open_monitor(any<const synod::groups::Host &>(), any<const std::string &>()));
  gives<absl::StatusOr<std::string>>(synod::groups::open_monitor(any<const synod::groups::Host &>(), any<const std::string &>(), any<synod::MetricSource>()));
}

void use_synod_groups_node_parts_hpp() {
  is_field<synod::groups::GroupId>(any<synod::groups::NodeParts&>().group);
  is_field<asio::any_io_executor>(any<synod::groups::NodeParts&>().executor);
  is_field<synod::NodeOptions>(any<synod::groups::NodeParts&>().options);
  is_field<synod::CommunicatorFactory>(any<synod::groups::NodeParts&>().communicator);
  is_field<synod::StorageFactory>(any<synod::groups::NodeParts&>().storage);
  { struct Has : synod::groups::NodeParts { using synod::groups::NodeParts::make; }; }
  is_type<synod::groups::NodeParts>();
  static_assert(std::default_initializable<synod::groups::NodeParts>);
  static_assert(std::movable<synod::groups::NodeParts>);
  (void)synod::groups::NodeParts{.group = any<synod::groups::GroupId>(), .executor = any<asio::any_io_executor>(), .options = any<synod::NodeOptions>(), .communicator = any<synod::CommunicatorFactory>(), .storage = any<synod::StorageFactory>()};
  (void)synod::groups::NodeParts{any<synod::groups::GroupId>(), any<asio::any_io_executor>(), any<synod::NodeOptions>(), any<synod::CommunicatorFactory>(), any<synod::StorageFactory>()};
}

void use_synod_groups_serve_hpp() {
  static_assert(std::same_as<synod::groups::GroupKind, std::function<void (synod::groups::Host &, synod::groups::GroupPort &)>>);
  { using synod::groups::kind; }
  is_field<std::vector<synod::groups::GroupKind>>(any<synod::groups::GroupServeOptions&>().kinds);
  is_field<synod::ServeOptions>(any<synod::groups::GroupServeOptions&>().server);
  is_field<synod::groups::HostOptions>(any<synod::groups::GroupServeOptions&>().host);
  is_field<std::uint32_t>(any<synod::groups::GroupServeOptions&>().threads);
  is_field<std::string>(any<synod::groups::GroupServeOptions&>().advertise);
  is_field<bool>(any<synod::groups::GroupServeOptions&>().clients_change_groups);
  is_field<std::unique_ptr<synod::groups::GroupStorages>>(any<synod::groups::GroupServeOptions&>().storages);
  is_field<std::chrono::seconds>(any<synod::groups::GroupServeOptions&>().shutdown_max);
  gives<std::chrono::seconds>(any<const synod::groups::GroupServeOptions&>().shutdown_limit());
  is_type<synod::groups::GroupServeOptions>();
  static_assert(std::default_initializable<synod::groups::GroupServeOptions>);
  static_assert(std::movable<synod::groups::GroupServeOptions>);
  (void)synod::groups::GroupServeOptions{.kinds = any<std::vector<synod::groups::GroupKind>>(), .server = any<synod::ServeOptions>(), .host = any<synod::groups::HostOptions>(), .threads = any<std::uint32_t>(), .advertise = any<std::string>(), .clients_change_groups = any<bool>(), .storages = any<std::unique_ptr<synod::groups::GroupStorages>>(), .shutdown_max = any<std::chrono::seconds>()};
  (void)synod::groups::GroupServeOptions{any<std::vector<synod::groups::GroupKind>>(), any<synod::ServeOptions>(), any<synod::groups::HostOptions>(), any<std::uint32_t>(), any<std::string>(), any<bool>(), any<std::unique_ptr<synod::groups::GroupStorages>>(), any<std::chrono::seconds>()};
  gives<const std::uint32_t>(synod::groups::kThreadsMax);
  is_field<std::function<absl::Status (synod::groups::Host &)>>(any<synod::groups::GroupServeHooks&>().before_start);
  is_field<synod::OpenPort>(any<synod::groups::GroupServeHooks&>().open_port);
  is_field<std::function<void (const absl::Status &)>>(any<synod::groups::GroupServeHooks&>().before_stop);
  is_field<std::function<void ()>>(any<synod::groups::GroupServeHooks&>().after_stop);
  is_field<std::function<void ()>>(any<synod::groups::GroupServeHooks&>().at_end);
  is_type<synod::groups::GroupServeHooks>();
  static_assert(std::semiregular<synod::groups::GroupServeHooks>);
  (void)synod::groups::GroupServeHooks{.before_start = any<std::function<absl::Status (synod::groups::Host &)>>(), .open_port = any<synod::OpenPort>(), .before_stop = any<std::function<void (const absl::Status &)>>(), .after_stop = any<std::function<void ()>>(), .at_end = any<std::function<void ()>>()};
  (void)synod::groups::GroupServeHooks{any<std::function<absl::Status (synod::groups::Host &)>>(), any<synod::OpenPort>(), any<std::function<void (const absl::Status &)>>(), any<std::function<void ()>>(), any<std::function<void ()>>()};
  gives<int>(synod::groups::serve(any<synod::groups::GroupServeOptions>()));
  gives<int>(synod::groups::serve(any<synod::groups::GroupServeOptions>(), any<synod::groups::GroupServeHooks>()));
}

void use_synod_groups_shared_journal_hpp() {
  is_field<synod::JournalOptions>(any<synod::groups::SharedJournalOptions&>().journal);
  is_field<synod::Incarnation>(any<synod::groups::SharedJournalOptions&>().incarnation);
  is_field<std::uint64_t>(any<synod::groups::SharedJournalOptions&>().small_snapshot_bytes_max);
  is_type<synod::groups::SharedJournalOptions>();
  static_assert(std::semiregular<synod::groups::SharedJournalOptions>);
  (void)synod::groups::SharedJournalOptions{.journal = any<synod::JournalOptions>(), .incarnation = any<synod::Incarnation>(), .small_snapshot_bytes_max = any<std::uint64_t>()};
  (void)synod::groups::SharedJournalOptions{any<synod::JournalOptions>(), any<synod::Incarnation>(), any<std::uint64_t>()};
  gives<synod::groups::GroupPast>(synod::groups::GroupPast::kUnknown);
  gives<synod::groups::GroupPast>(synod::groups::GroupPast::kNone);
  is_field<synod::Incarnation>(any<synod::groups::SharedJournalStatus&>().incarnation);
  is_field<bool>(any<synod::groups::SharedJournalStatus&>().has_lost_groups);
  is_field<std::uint64_t>(any<synod::groups::SharedJournalStatus&>().groups);
  is_field<std::uint64_t>(any<synod::groups::SharedJournalStatus&>().live_bytes);
  is_field<std::uint64_t>(any<synod::groups::SharedJournalStatus&>().log_bytes);
  is_field<std::uint64_t>(any<synod::groups::SharedJournalStatus&>().batches);
  is_field<std::uint64_t>(any<synod::groups::SharedJournalStatus&>().compactions);
  is_field<std::uint64_t>(any<synod::groups::SharedJournalStatus&>().copied_bytes);
  is_type<synod::groups::SharedJournalStatus>();
  static_assert(std::semiregular<synod::groups::SharedJournalStatus>);
  (void)synod::groups::SharedJournalStatus{.incarnation = any<synod::Incarnation>(), .has_lost_groups = any<bool>(), .groups = any<std::uint64_t>(), .live_bytes = any<std::uint64_t>(), .log_bytes = any<std::uint64_t>(), .batches = any<std::uint64_t>(), .compactions = any<std::uint64_t>(), .copied_bytes = any<std::uint64_t>()};
  (void)synod::groups::SharedJournalStatus{any<synod::Incarnation>(), any<bool>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  static_assert(std::same_as<synod::groups::SharedJournal::Post, absl::AnyInvocable<void (absl::AnyInvocable<void ()>)>>);
  static_assert(std::same_as<synod::groups::SharedJournal::Done, absl::AnyInvocable<void (absl::Status)>>);
  static_assert(std::same_as<synod::groups::SharedJournal::LoadDone, synod::LoadDone>);
  (void)synod::groups::SharedJournal(any<synod::FileSystem &>(), any<synod::groups::SharedJournal::Post>(), any<const synod::groups::SharedJournalOptions &>());
  any<synod::groups::SharedJournal&>().load(any<synod::groups::SharedJournal::LoadDone>());
  gives<std::vector<std::uint64_t>>(any<const synod::groups::SharedJournal&>().groups());
  gives<bool>(any<const synod::groups::SharedJournal&>().contains(any<std::uint64_t>()));
  any<synod::groups::SharedJournal&>().create(any<std::uint64_t>(), any<synod::groups::GroupPast>(), any<synod::groups::SharedJournal::Done>());
  any<synod::groups::SharedJournal&>().import(any<std::uint64_t>(), any<std::vector<synod::Record>>(), any<synod::SnapshotPtr>(), any<synod::groups::SharedJournal::Done>());
  gives<absl::StatusOr<std::unique_ptr<synod::Storage>>>(any<synod::groups::SharedJournal&>().open(any<std::uint64_t>()));
  any<synod::groups::SharedJournal&>().remove(any<std::uint64_t>(), any<synod::groups::SharedJournal::Done>());
  any<synod::groups::SharedJournal&>().mark_durable();
  any<synod::groups::SharedJournal&>().scrub(any<std::uint64_t>(), any<synod::ScrubDone>());
  gives<synod::groups::SharedJournalStatus>(any<const synod::groups::SharedJournal&>().status());
  is_type<synod::groups::SharedJournal>();
}

void use_synod_groups_storage_hooks_hpp() {
  is_field<synod::Tuning>(any<synod::groups::StorageHooks&>().tuning);
  is_field<std::uint64_t>(any<synod::groups::StorageHooks&>().memory_bytes);
  is_field<std::function<void (std::uint64_t)>>(any<synod::groups::StorageHooks&>().on_memory);
  is_field<std::function<void (synod::groups::GroupId)>>(any<synod::groups::StorageHooks&>().take_snapshot);
  is_field<std::function<void (bool)>>(any<synod::groups::StorageHooks&>().on_hang);
  is_field<std::function<void (const absl::Status &)>>(any<synod::groups::StorageHooks&>().on_failure);
  is_field<std::function<void (const synod::LogRecord &)>>(any<synod::groups::StorageHooks&>().log);
  is_type<synod::groups::StorageHooks>();
  static_assert(std::semiregular<synod::groups::StorageHooks>);
  (void)synod::groups::StorageHooks{.tuning = any<synod::Tuning>(), .memory_bytes = any<std::uint64_t>(), .on_memory = any<std::function<void (std::uint64_t)>>(), .take_snapshot = any<std::function<void (synod::groups::GroupId)>>(), .on_hang = any<std::function<void (bool)>>(), .on_failure = any<std::function<void (const absl::Status &)>>(), .log = any<std::function<void (const synod::LogRecord &)>>()};
  (void)synod::groups::StorageHooks{any<synod::Tuning>(), any<std::uint64_t>(), any<std::function<void (std::uint64_t)>>(), any<std::function<void (synod::groups::GroupId)>>(), any<std::function<void (bool)>>(), any<std::function<void (const absl::Status &)>>(), any<std::function<void (const synod::LogRecord &)>>()};
  is_field<std::uint64_t>(any<synod::groups::StorageStatus&>().live_bytes);
  is_field<std::uint64_t>(any<synod::groups::StorageStatus&>().log_bytes);
  is_field<std::uint64_t>(any<synod::groups::StorageStatus&>().batches);
  is_field<std::uint64_t>(any<synod::groups::StorageStatus&>().compactions);
  is_field<bool>(any<synod::groups::StorageStatus&>().has_lost_groups);
  is_field<bool>(any<synod::groups::StorageStatus&>().is_nearly_full);
  is_field<bool>(any<synod::groups::StorageStatus&>().hangs);
  is_field<synod::DiskStatus>(any<synod::groups::StorageStatus&>().disk);
  is_type<synod::groups::StorageStatus>();
  static_assert(std::semiregular<synod::groups::StorageStatus>);
  (void)synod::groups::StorageStatus{.live_bytes = any<std::uint64_t>(), .log_bytes = any<std::uint64_t>(), .batches = any<std::uint64_t>(), .compactions = any<std::uint64_t>(), .has_lost_groups = any<bool>(), .is_nearly_full = any<bool>(), .hangs = any<bool>(), .disk = any<synod::DiskStatus>()};
  (void)synod::groups::StorageStatus{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<bool>(), any<bool>(), any<bool>(), any<synod::DiskStatus>()};
}

void use_synod_guarded_archive_hpp() {
  { using synod::UsesValueFormat; }
  { using synod::guarded::write_formatted; }
  any<synod::GuardedOutputArchive&>().bytes(any<std::span<const std::byte>>());
  gives<const std::size_t>(synod::GuardedInputArchive::kDepthMax);
  gives<const std::uint64_t>(synod::GuardedInputArchive::kEmptyElementsMax);
  gives<std::span<const std::byte>>(any<synod::GuardedInputArchive&>().bytes());
  { using synod::guarded::Borrowed; }
}

void use_synod_head_row_hpp() {
  is_field<std::uint64_t>(any<synod::HeadRow&>().key);
  is_field<synod::Payload>(any<synod::HeadRow&>().value);
  is_type<synod::HeadRow>();
  static_assert(std::semiregular<synod::HeadRow>);
  static_assert(std::equality_comparable<synod::HeadRow>);
  (void)synod::HeadRow{.key = any<std::uint64_t>(), .value = any<synod::Payload>()};
  (void)synod::HeadRow{any<std::uint64_t>(), any<synod::Payload>()};
}

void use_synod_in_process_communicator_hpp() {
  is_field<double>(any<synod::InProcessOptions&>().loss);
  is_field<double>(any<synod::InProcessOptions&>().duplication);
  is_field<synod::Duration>(any<synod::InProcessOptions&>().delay_min);
  is_field<synod::Duration>(any<synod::InProcessOptions&>().delay_max);
  is_field<std::uint64_t>(any<synod::InProcessOptions&>().seed);
  is_type<synod::InProcessOptions>();
  static_assert(std::semiregular<synod::InProcessOptions>);
  (void)synod::InProcessOptions{.loss = any<double>(), .duplication = any<double>(), .delay_min = any<synod::Duration>(), .delay_max = any<synod::Duration>(), .seed = any<std::uint64_t>()};
  (void)synod::InProcessOptions{any<double>(), any<double>(), any<synod::Duration>(), any<synod::Duration>(), any<std::uint64_t>()};
  (void)synod::InProcessNetwork(any<const synod::InProcessOptions &>());
  gives<std::uint64_t>(any<const synod::InProcessNetwork&>().delivered());
  gives<std::uint64_t>(any<const synod::InProcessNetwork&>().lost());
}

void use_synod_journal_hpp() {
  is_field<std::uint32_t>(any<synod::JournalOptions&>().spare_segments_max);
  (void)synod::JournalOptions{.cluster = any<synod::ClusterId>(), .node = any<synod::NodeId>(), .segment_bytes = any<std::uint64_t>(), .copies = any<synod::Copies>(), .spare_segments_max = any<std::uint32_t>()};
  (void)synod::JournalOptions{any<synod::ClusterId>(), any<synod::NodeId>(), any<std::uint64_t>(), any<synod::Copies>(), any<std::uint32_t>()};
  gives<bool>(any<synod::Journal&>().scrub(any<std::uint64_t>(), any<synod::ScrubDone>()));
  any<synod::Journal&>().load_in_parts(any<synod::LoadDone>());
  any<synod::Journal&>().read_records(any<synod::RecordPartDone>());
  any<synod::Journal&>().allow_format(any<std::uint8_t>());
  gives<synod::WriteStatus>(any<const synod::Journal&>().write_status());
  { struct Own : synod::Journal { bool scrub(std::uint64_t, synod::ScrubDone) override; }; }
  { struct Own : synod::Journal { void load_in_parts(synod::LoadDone) override; }; }
  { struct Own : synod::Journal { void read_records(synod::RecordPartDone) override; }; }
  { struct Own : synod::Journal { void allow_format(std::uint8_t) override; }; }
  { struct Own : synod::Journal { synod::WriteStatus write_status() const override; }; }
}

void use_synod_limits_hpp() {
  is_field<std::uint64_t>(any<synod::Limits&>().snapshot_bytes_max);
  { struct Has : synod::Limits { using synod::Limits::get; }; }
  (void)synod::Limits{.entry_bytes_max = any<std::uint32_t>(), .frame_bytes_max = any<std::uint32_t>(), .window_max = any<std::uint64_t>(), .window_bytes_max = any<std::uint64_t>(), .accepted_ahead_max = any<std::uint64_t>(), .ahead_bytes_max = any<std::uint64_t>(), .batch_entries_max = any<std::uint32_t>(), .batch_bytes_max = any<std::uint32_t>(), .appends_max = any<std::uint64_t>(), .appends_bytes_max = any<std::uint64_t>(), .queue_entries_max = any<std::uint64_t>(), .queue_bytes_max = any<std::uint64_t>(), .reads_max = any<std::uint64_t>(), .counter_jump_max = any<std::uint64_t>(), .retained_entries_max = any<std::uint64_t>(), .retained_bytes_max = any<std::uint64_t>(), .fetch_entries_max = any<std::uint32_t>(), .fetch_bytes_max = any<std::uint32_t>(), .promise_page_entries_max = any<std::uint32_t>(), .promise_page_bytes_max = any<std::uint32_t>(), .snapshot_chunk_bytes = any<std::uint32_t>(), .snapshot_part_bytes = any<std::uint32_t>(), .snapshot_rate_max = any<std::uint64_t>(), .backlog_bytes_max = any<std::uint64_t>(), .slowed_bytes_min = any<std::uint64_t>(), .lazy_bytes_max = any<std::uint64_t>(), .unwritten_bytes_max = any<std::uint64_t>(), .vote_bytes_max = any<std::uint32_t>(), .members_max = any<std::uint32_t>(), .snapshot_bytes_max = any<std::uint64_t>()};
  (void)synod::Limits{any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>()};
}

void use_synod_listener_hpp() {
  gives<const std::size_t>(synod::kSocketPathBytesMax);
  { using synod::BasicListener; }
  static_assert(std::same_as<synod::TcpListener, synod::BasicListener<asio::ip::tcp::socket>>);
  static_assert(std::same_as<synod::UnixListener, synod::BasicListener<asio::local::stream_protocol::socket>>);
  gives<std::string>(synod::address_text(any<const asio::ip::tcp::endpoint &>()));
}

void use_synod_log_hpp() {
  gives<synod::LogLevel>(synod::LogLevel::kDebug);
  gives<synod::LogLevel>(synod::LogLevel::kInfo);
  gives<synod::LogLevel>(synod::LogLevel::kWarning);
  gives<synod::LogLevel>(synod::LogLevel::kError);
  gives<std::string_view>(synod::to_string(any<synod::LogLevel>()));
  is_field<std::string>(any<synod::LogField&>().name);
  is_field<std::variant<std::uint64_t, std::string>>(any<synod::LogField&>().value);
  is_type<synod::LogField>();
  static_assert(std::semiregular<synod::LogField>);
  (void)synod::LogField{.name = any<std::string>(), .value = any<std::variant<std::uint64_t, std::string>>()};
  (void)synod::LogField{any<std::string>(), any<std::variant<std::uint64_t, std::string>>()};
  is_field<synod::LogLevel>(any<synod::LogRecord&>().level);
  is_field<std::string>(any<synod::LogRecord&>().source);
  is_field<std::string>(any<synod::LogRecord&>().text);
  is_field<std::vector<synod::LogField>>(any<synod::LogRecord&>().fields);
  is_field<std::chrono::system_clock::time_point>(any<synod::LogRecord&>().time);
  is_type<synod::LogRecord>();
  static_assert(std::semiregular<synod::LogRecord>);
  (void)synod::LogRecord{.level = any<synod::LogLevel>(), .source = any<std::string>(), .text = any<std::string>(), .fields = any<std::vector<synod::LogField>>(), .time = any<std::chrono::system_clock::time_point>()};
  (void)synod::LogRecord{any<synod::LogLevel>(), any<std::string>(), any<std::string>(), any<std::vector<synod::LogField>>(), any<std::chrono::system_clock::time_point>()};
  gives<synod::LogRecord>(synod::log_record(any<synod::NodeId>(), any<const synod::Event &>()));
  gives<synod::LogLevel>(synod::level_of(any<const synod::Event &>()));
  gives<std::string>(synod::describe(any<const synod::LogRecord &>()));
  synod::write_log(any<synod::LogRecord>());
  synod::set_log_level(any<synod::LogLevel>());
  gives<synod::LogLevel>(synod::log_level());
  gives<bool>(synod::flush_log(any<synod::Duration>()));
  gives<std::uint64_t>(synod::dropped_log_records());
  static_assert(std::same_as<synod::LogWriter, std::function<bool (const synod::LogRecord &)>>);
  synod::set_log_writer(any<synod::LogWriter>());
  gives<bool>(synod::write_to_standard_error(any<std::string_view>()));
}

void use_synod_message_hpp() {
  is_field<std::uint64_t>(any<synod::protocol::VoteQuery&>().start);
  (void)synod::protocol::VoteQuery::fields(any<synod::protocol::VoteQuery&>());
  is_type<synod::protocol::VoteQuery>();
  static_assert(std::semiregular<synod::protocol::VoteQuery>);
  static_assert(std::equality_comparable<synod::protocol::VoteQuery>);
  (void)synod::protocol::VoteQuery{.start = any<std::uint64_t>()};
  (void)synod::protocol::VoteQuery{any<std::uint64_t>()};
  is_field<std::uint64_t>(any<synod::protocol::VoteReminder&>().start);
  is_field<synod::VoteMark>(any<synod::protocol::VoteReminder&>().last);
  (void)synod::protocol::VoteReminder::fields(any<synod::protocol::VoteReminder&>());
  is_type<synod::protocol::VoteReminder>();
  static_assert(std::semiregular<synod::protocol::VoteReminder>);
  static_assert(std::equality_comparable<synod::protocol::VoteReminder>);
  (void)synod::protocol::VoteReminder{.start = any<std::uint64_t>(), .last = any<synod::VoteMark>()};
  (void)synod::protocol::VoteReminder{any<std::uint64_t>(), any<synod::VoteMark>()};
  is_field<synod::VoteMark>(any<synod::protocol::VoteReport&>().last);
  (void)synod::protocol::VoteReport::fields(any<synod::protocol::VoteReport&>());
  is_type<synod::protocol::VoteReport>();
  static_assert(std::semiregular<synod::protocol::VoteReport>);
  static_assert(std::equality_comparable<synod::protocol::VoteReport>);
  (void)synod::protocol::VoteReport{.last = any<synod::VoteMark>()};
  (void)synod::protocol::VoteReport{any<synod::VoteMark>()};
  (void)synod::protocol::Waiver::fields(any<synod::protocol::Waiver&>());
  is_type<synod::protocol::Waiver>();
  static_assert(std::semiregular<synod::protocol::Waiver>);
  static_assert(std::equality_comparable<synod::protocol::Waiver>);
  is_field<synod::RoundNum>(any<synod::protocol::FloorReport&>().floor);
  (void)synod::protocol::FloorReport::fields(any<synod::protocol::FloorReport&>());
  is_type<synod::protocol::FloorReport>();
  static_assert(std::semiregular<synod::protocol::FloorReport>);
  static_assert(std::equality_comparable<synod::protocol::FloorReport>);
  (void)synod::protocol::FloorReport{.floor = any<synod::RoundNum>()};
  (void)synod::protocol::FloorReport{any<synod::RoundNum>()};
  (void)std::holds_alternative<synod::protocol::VoteQuery>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::VoteReminder>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::VoteReport>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Waiver>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::FloorReport>(any<synod::protocol::MessageKinds::List&>());
}

void use_synod_multicast_communicator_hpp() {
  gives<bool>(any<const synod::MulticastCommunicator&>().can_become());
  any<synod::MulticastCommunicator&>().become(any<synod::Incarnation>());
}

void use_synod_network_status_hpp() {
  is_field<std::string>(any<synod::NetworkStatus&>().listens_at);
  (void)synod::NetworkStatus{.peers = any<std::vector<synod::PeerTraffic>>(), .refusals = any<synod::RefusalCounts>(), .messages_dropped = any<std::uint64_t>(), .tls = any<std::optional<synod::TlsStatus>>(), .listens_at = any<std::string>()};
  (void)synod::NetworkStatus{any<std::vector<synod::PeerTraffic>>(), any<synod::RefusalCounts>(), any<std::uint64_t>(), any<std::optional<synod::TlsStatus>>(), any<std::string>()};
}

void use_synod_node_hpp() {
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_append_all; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_found; }; }
  gives<std::string>(any<const synod::Node<Sample>&>().describe());
}

void use_synod_node_options_hpp() {
  is_field<synod::Doubt>(any<synod::NodeOptions&>().doubt);
  is_field<synod::Found>(any<synod::NodeOptions&>().found);
  is_field<std::function<void (const synod::LogRecord &)>>(any<synod::NodeOptions&>().log);
  is_field<synod::Duration>(any<synod::NodeOptions&>().backup_interval);
  is_field<synod::FoundingRule>(any<synod::NodeOptions&>().founding);
  is_field<std::uint64_t>(any<synod::NodeOptions&>().seed);
  is_field<synod::Duration>(any<synod::NodeOptions&>().append_timeout);
  is_field<std::uint64_t>(any<synod::NodeOptions&>().snapshot_every_bytes);
  is_field<synod::Duration>(any<synod::NodeOptions&>().storage_retry);
  is_field<std::uint64_t>(any<synod::NodeOptions&>().remembered_rounds);
  is_field<synod::Duration>(any<synod::NodeOptions&>().retransmit_after);
  is_field<synod::Duration>(any<synod::NodeOptions&>().campaign_timeout);
  is_field<synod::Duration>(any<synod::NodeOptions&>().back_off);
  is_field<synod::Duration>(any<synod::NodeOptions&>().commit_delay);
  is_field<synod::Duration>(any<synod::NodeOptions&>().idle_interval);
  is_field<synod::Duration>(any<synod::NodeOptions&>().stickiness);
  is_field<synod::Duration>(any<synod::NodeOptions&>().quorum_timeout);
  is_field<synod::Duration>(any<synod::NodeOptions&>().lazy_after);
  is_field<bool>(any<synod::NodeOptions&>().acceptances_to_learners);
  is_field<std::uint32_t>(any<synod::NodeOptions&>().database_readers);
  is_field<synod::WritePath>(any<synod::NodeOptions&>().write_path);
  (void)synod::NodeOptions{.id = any<synod::NodeId>(), .cluster = any<std::string>(), .cluster_id = any<synod::ClusterId>(), .members = any<std::vector<synod::Member>>(), .policy = any<synod::QuorumPolicy>(), .found_alone = any<bool>(), .found_by_quorum = any<bool>(), .founding_delay = any<synod::Duration>(), .peers = any<std::vector<synod::Member>>(), .limits = any<synod::Limits>(), .tuning = any<synod::Tuning>(), .voter = any<std::unique_ptr<synod::Voter>>(), .backup_directory = any<std::string>(), .backup = any<synod::BackupOptions>(), .recording_directory = any<std::string>(), .recording_bytes = any<std::uint64_t>(), .doubt = any<synod::Doubt>(), .found = any<synod::Found>(), .log = any<std::function<void (const synod::LogRecord &)>>(), .backup_interval = any<synod::Duration>(), .founding = any<synod::FoundingRule>(), .seed = any<std::uint64_t>(), .append_timeout = any<synod::Duration>(), .snapshot_every_bytes = any<std::uint64_t>(), .storage_retry = any<synod::Duration>(), .remembered_rounds = any<std::uint64_t>(), .retransmit_after = any<synod::Duration>(), .campaign_timeout = any<synod::Duration>(), .back_off = any<synod::Duration>(), .commit_delay = any<synod::Duration>(), .idle_interval = any<synod::Duration>(), .stickiness = any<synod::Duration>(), .quorum_timeout = any<synod::Duration>(), .lazy_after = any<synod::Duration>(), .acceptances_to_learners = any<bool>(), .database_readers = any<std::uint32_t>(), .write_path = any<synod::WritePath>()};
  (void)synod::NodeOptions{any<synod::NodeId>(), any<std::string>(), any<synod::ClusterId>(), any<std::vector<synod::Member>>(), any<synod::QuorumPolicy>(), any<bool>(), any<bool>(), any<synod::Duration>(), any<std::vector<synod::Member>>(), any<synod::Limits>(), any<synod::Tuning>(), any<std::unique_ptr<synod::Voter>>(), any<std::string>(), any<synod::BackupOptions>(), any<std::string>(), any<std::uint64_t>(), any<synod::Doubt>(), any<synod::Found>(), any<std::function<void (const synod::LogRecord &)>>(), any<synod::Duration>(), any<synod::FoundingRule>(), any<std::uint64_t>(), any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<bool>(), any<std::uint32_t>(), any<synod::WritePath>()};
  gives<std::string>(synod::refusal_of(any<const synod::NodeOptions &>()));
  is_field<synod::WritePath>(any<synod::HostContext&>().write_path);
  (void)synod::HostContext{.strand = any<synod::Strand>(), .runtime = any<synod::Runtime &>(), .id = any<synod::NodeId>(), .cluster = any<synod::ClusterId>(), .limits = any<const synod::Limits &>(), .write_path = any<synod::WritePath>()};
  (void)synod::HostContext{any<synod::Strand>(), any<synod::Runtime &>(), any<synod::NodeId>(), any<synod::ClusterId>(), any<const synod::Limits &>(), any<synod::WritePath>()};
}

void use_synod_node_status_hpp() {
  is_field<std::uint64_t>(any<synod::ScrubStatus&>().bytes);
  is_field<std::uint64_t>(any<synod::ScrubStatus&>().passes);
  is_field<std::uint64_t>(any<synod::ScrubStatus&>().damage_found);
  is_field<std::uint64_t>(any<synod::ScrubStatus&>().damage_repaired);
  gives<bool>(any<const synod::ScrubStatus&>().has_damage());
  is_type<synod::ScrubStatus>();
  static_assert(std::semiregular<synod::ScrubStatus>);
  (void)synod::ScrubStatus{.bytes = any<std::uint64_t>(), .passes = any<std::uint64_t>(), .damage_found = any<std::uint64_t>(), .damage_repaired = any<std::uint64_t>()};
  (void)synod::ScrubStatus{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  is_field<synod::ScrubStatus>(any<synod::DiskStatus&>().scrub);
  is_field<synod::WriteStatus>(any<synod::DiskStatus&>().writes);
  (void)synod::DiskStatus{.current_write = any<synod::Duration>(), .last_write = any<synod::Duration>(), .longest_write = any<synod::Duration>(), .space_left = any<std::optional<std::uint64_t>>(), .scrub = any<synod::ScrubStatus>(), .writes = any<synod::WriteStatus>()};
  (void)synod::DiskStatus{any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<std::optional<std::uint64_t>>(), any<synod::ScrubStatus>(), any<synod::WriteStatus>()};
  is_field<std::uint64_t>(any<synod::BackupStatus&>().made);
  is_field<std::uint64_t>(any<synod::BackupStatus&>().failed);
  is_field<std::optional<std::chrono::system_clock::time_point>>(any<synod::BackupStatus&>().newest);
  is_field<synod::Duration>(any<synod::BackupStatus&>().interval);
  is_type<synod::BackupStatus>();
  static_assert(std::semiregular<synod::BackupStatus>);
  (void)synod::BackupStatus{.made = any<std::uint64_t>(), .failed = any<std::uint64_t>(), .newest = any<std::optional<std::chrono::system_clock::time_point>>(), .interval = any<synod::Duration>()};
  (void)synod::BackupStatus{any<std::uint64_t>(), any<std::uint64_t>(), any<std::optional<std::chrono::system_clock::time_point>>(), any<synod::Duration>()};
  is_field<synod::BackupStatus>(any<synod::NodeStatus&>().backups);
}

void use_synod_origin_hpp() {
  is_type<synod::OpenOrdered>();
  static_assert(std::semiregular<synod::OpenOrdered>);
  static_assert(std::equality_comparable<synod::OpenOrdered>);
  static_assert(std::derived_from<synod::OpenOrdered, synod::OpenOrigin>);
  (void)std::holds_alternative<synod::OpenOrdered>(any<synod::OriginChange&>());
  gives<std::uint32_t>(synod::key_of_row(any<std::uint64_t>(), any<bool>()));
}

void use_synod_posix_file_system_hpp() {
  static_assert(std::same_as<synod::PosixOptions::Watch, absl::AnyInvocable<void (int, absl::AnyInvocable<void ()>)>>);
  is_field<synod::WritePath>(any<synod::PosixOptions&>().fastest);
  is_field<synod::PosixOptions::Watch>(any<synod::PosixOptions&>().watch);
  is_type<synod::PosixOptions>();
  static_assert(std::default_initializable<synod::PosixOptions>);
  static_assert(std::movable<synod::PosixOptions>);
  (void)synod::PosixOptions{.fastest = any<synod::WritePath>(), .watch = any<synod::PosixOptions::Watch>()};
  (void)synod::PosixOptions{any<synod::WritePath>(), any<synod::PosixOptions::Watch>()};
  (void)synod::PosixFileSystem(any<std::string>(), any<synod::PosixFileSystem::Post>(), any<synod::PosixOptions>());
  any<synod::PosixFileSystem&>().read_uncached(any<const std::string &>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::FileSystem::ReadDone>());
  gives<synod::WriteStatus>(any<const synod::PosixFileSystem&>().write_status());
  any<synod::PosixFileSystem&>().write_sectors(any<const std::string &>(), any<std::uint64_t>(), any<std::span<const std::byte>>(), any<synod::FileSystem::Done>());
}

void use_synod_record_hpp() {
  is_field<synod::Incarnation>(any<synod::SuccessorRecord&>().incarnation);
  (void)synod::SuccessorRecord::fields(any<synod::SuccessorRecord&>());
  is_type<synod::SuccessorRecord>();
  static_assert(std::semiregular<synod::SuccessorRecord>);
  static_assert(std::equality_comparable<synod::SuccessorRecord>);
  (void)synod::SuccessorRecord{.incarnation = any<synod::Incarnation>()};
  (void)synod::SuccessorRecord{any<synod::Incarnation>()};
  is_field<synod::NodeId>(any<synod::PeerVoteRecord&>().node);
  is_field<synod::Incarnation>(any<synod::PeerVoteRecord&>().incarnation);
  is_field<synod::VoteMark>(any<synod::PeerVoteRecord&>().last);
  (void)synod::PeerVoteRecord::fields(any<synod::PeerVoteRecord&>());
  is_type<synod::PeerVoteRecord>();
  static_assert(std::semiregular<synod::PeerVoteRecord>);
  static_assert(std::equality_comparable<synod::PeerVoteRecord>);
  (void)synod::PeerVoteRecord{.node = any<synod::NodeId>(), .incarnation = any<synod::Incarnation>(), .last = any<synod::VoteMark>()};
  (void)synod::PeerVoteRecord{any<synod::NodeId>(), any<synod::Incarnation>(), any<synod::VoteMark>()};
  (void)std::holds_alternative<synod::SuccessorRecord>(any<synod::RecordKinds::List&>());
  (void)std::holds_alternative<synod::PeerVoteRecord>(any<synod::RecordKinds::List&>());
  is_field<std::vector<synod::Record>>(any<synod::RecordPart&>().records);
  is_field<bool>(any<synod::RecordPart&>().follows_hole);
  is_field<bool>(any<synod::RecordPart&>().is_last);
  is_type<synod::RecordPart>();
  static_assert(std::semiregular<synod::RecordPart>);
  (void)synod::RecordPart{.records = any<std::vector<synod::Record>>(), .follows_hole = any<bool>(), .is_last = any<bool>()};
  (void)synod::RecordPart{any<std::vector<synod::Record>>(), any<bool>(), any<bool>()};
  is_field<synod::RoundNum>(any<synod::KnownLoss&>().snapshot);
  is_field<synod::RoundNum>(any<synod::KnownLoss&>().last_round);
  is_type<synod::KnownLoss>();
  static_assert(std::semiregular<synod::KnownLoss>);
  (void)synod::KnownLoss{.snapshot = any<synod::RoundNum>(), .last_round = any<synod::RoundNum>()};
  (void)synod::KnownLoss{any<synod::RoundNum>(), any<synod::RoundNum>()};
}

void use_synod_replica_hpp() {
  is_field<synod::Doubt>(any<synod::ReplicaOptions&>().doubt);
  is_field<bool>(any<synod::ReplicaOptions&>().may_have_forgotten);
  is_field<bool>(any<synod::ReplicaOptions&>().may_change_incarnation);
  is_field<synod::Found>(any<synod::ReplicaOptions&>().found);
  is_field<bool>(any<synod::protocol::TakeSnapshot&>().needs_state);
  (void)synod::protocol::TakeSnapshot{.needs_state = any<bool>()};
  (void)synod::protocol::TakeSnapshot{any<bool>()};
  is_type<synod::protocol::FoundCluster>();
  static_assert(std::semiregular<synod::protocol::FoundCluster>);
  is_field<bool>(any<synod::protocol::SnapshotLent&>().is_lent);
  is_type<synod::protocol::SnapshotLent>();
  static_assert(std::semiregular<synod::protocol::SnapshotLent>);
  (void)synod::protocol::SnapshotLent{.is_lent = any<bool>()};
  (void)synod::protocol::SnapshotLent{any<bool>()};
  is_field<synod::NodeId>(any<synod::protocol::PeerSeen&>().node);
  is_field<synod::Presence>(any<synod::protocol::PeerSeen&>().presence);
  is_type<synod::protocol::PeerSeen>();
  static_assert(std::semiregular<synod::protocol::PeerSeen>);
  (void)synod::protocol::PeerSeen{.node = any<synod::NodeId>(), .presence = any<synod::Presence>()};
  (void)synod::protocol::PeerSeen{any<synod::NodeId>(), any<synod::Presence>()};
  is_field<bool>(any<synod::protocol::Demand&>().exists);
  is_type<synod::protocol::Demand>();
  static_assert(std::semiregular<synod::protocol::Demand>);
  (void)synod::protocol::Demand{.exists = any<bool>()};
  (void)synod::protocol::Demand{any<bool>()};
  is_field<std::uint64_t>(any<synod::protocol::MemoryLimits&>().retained_bytes_max);
  is_field<std::uint64_t>(any<synod::protocol::MemoryLimits&>().ahead_bytes_max);
  is_field<std::uint64_t>(any<synod::protocol::MemoryLimits&>().window_bytes_max);
  is_field<std::uint64_t>(any<synod::protocol::MemoryLimits&>().queue_bytes_max);
  is_field<std::uint64_t>(any<synod::protocol::MemoryLimits&>().backlog_bytes_max);
  is_type<synod::protocol::MemoryLimits>();
  static_assert(std::semiregular<synod::protocol::MemoryLimits>);
  (void)synod::protocol::MemoryLimits{.retained_bytes_max = any<std::uint64_t>(), .ahead_bytes_max = any<std::uint64_t>(), .window_bytes_max = any<std::uint64_t>(), .queue_bytes_max = any<std::uint64_t>(), .backlog_bytes_max = any<std::uint64_t>()};
  (void)synod::protocol::MemoryLimits{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  (void)std::holds_alternative<synod::protocol::FoundCluster>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::Transit>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::SnapshotLent>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::PeerSeen>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Demand>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::MemoryLimits>(any<synod::protocol::InputKinds::List&>());
  is_field<bool>(any<synod::protocol::Recovered&>().has_more_records);
  is_field<std::optional<synod::KnownLoss>>(any<synod::protocol::Recovered&>().loss);
  is_field<std::optional<synod::LoadedSnapshot>>(any<synod::protocol::Recovered&>().stored);
  (void)synod::protocol::Recovered{.records = any<std::vector<synod::Record>>(), .snapshot = any<std::optional<synod::LoadedSnapshot>>(), .has_more_records = any<bool>(), .loss = any<std::optional<synod::KnownLoss>>(), .stored = any<std::optional<synod::LoadedSnapshot>>()};
  (void)synod::protocol::Recovered{any<std::vector<synod::Record>>(), any<std::optional<synod::LoadedSnapshot>>(), any<bool>(), any<std::optional<synod::KnownLoss>>(), any<std::optional<synod::LoadedSnapshot>>()};
  any<synod::protocol::Replica&>().replay(any<synod::Timestamp>(), any<synod::RecordPart>());
  gives<synod::Incarnation>(any<const synod::protocol::Replica&>().incarnation());
  gives<std::uint64_t>(any<const synod::protocol::Replica&>().held_bytes());
}

void use_synod_replica_view_hpp() {
  is_field<bool>(any<synod::PeerStatus&>().is_unsure);
  is_field<std::optional<synod::Duration>>(any<synod::PeerStatus&>().transit_ago);
  (void)synod::PeerStatus{.id = any<synod::NodeId>(), .link = any<synod::PeerLink>(), .heard_ago = any<std::optional<synod::Duration>>(), .reached_ago = any<std::optional<synod::Duration>>(), .applied = any<std::optional<synod::RoundNum>>(), .retained_from = any<synod::RoundNum>(), .round_trip = any<std::optional<synod::Duration>>(), .votes = any<bool>(), .has_caught_up = any<bool>(), .could_lead = any<bool>(), .write_time = any<synod::Duration>(), .is_unsure = any<bool>(), .transit_ago = any<std::optional<synod::Duration>>()};
  (void)synod::PeerStatus{any<synod::NodeId>(), any<synod::PeerLink>(), any<std::optional<synod::Duration>>(), any<std::optional<synod::Duration>>(), any<std::optional<synod::RoundNum>>(), any<synod::RoundNum>(), any<std::optional<synod::Duration>>(), any<bool>(), any<bool>(), any<bool>(), any<synod::Duration>(), any<bool>(), any<std::optional<synod::Duration>>()};
  is_field<bool>(any<synod::ReplicaStatus&>().is_unsure);
  is_field<synod::RoundNum>(any<synod::ReplicaStatus&>().floor);
  is_field<bool>(any<synod::ReplicaStatus&>().is_state_stuck);
  is_field<bool>(any<synod::ReplicaStatus&>().is_resting);
  is_field<bool>(any<synod::ReplicaView&>().is_on_disk);
  is_field<synod::RoundNum>(any<synod::ReplicaView&>().settled_to);
}

void use_synod_request_options_hpp() {
  is_field<bool>(any<synod::SessionOptions&>().ordered);
  { struct Has : synod::SessionOptions { using synod::SessionOptions::get; }; }
  (void)synod::SessionOptions{.timeout = any<synod::Duration>(), .nonce = any<std::uint64_t>(), .within = any<synod::Duration>(), .ordered = any<bool>()};
  (void)synod::SessionOptions{any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>(), any<bool>()};
  static_assert(std::same_as<synod::OrderedStreamPtr, std::shared_ptr<synod::OrderedStream>>);
  gives<synod::OrderedStreamPtr>(synod::make_ordered_stream());
  is_field<synod::StateVersion>(any<synod::AppendOptions&>().needs_version);
  is_field<synod::RoundNum>(any<synod::AppendOptions&>().last_round);
  is_field<synod::compat::MintedHere>(any<synod::AppendOptions&>().id_minted_here);
  is_field<synod::OrderedStreamPtr>(any<synod::AppendOptions&>().stream);
  { struct Has : synod::AppendOptions { using synod::AppendOptions::get; }; }
  is_field<synod::StateVersion>(any<synod::ReadOptions&>().needs_version);
}

void use_synod_rocksdb_hpp() {
  is_field<std::size_t>(any<synod::RocksDbOptions&>().cache_bytes);
  is_field<std::size_t>(any<synod::RocksDbOptions&>().write_buffer_bytes);
  is_field<bool>(any<synod::RocksDbOptions&>().simulated);
  is_field<std::function<void (::rocksdb::Options &)>>(any<synod::RocksDbOptions&>().configure);
  is_type<synod::RocksDbOptions>();
  static_assert(std::semiregular<synod::RocksDbOptions>);
  (void)synod::RocksDbOptions{.cache_bytes = any<std::size_t>(), .write_buffer_bytes = any<std::size_t>(), .simulated = any<bool>(), .configure = any<std::function<void (::rocksdb::Options &)>>()};
  (void)synod::RocksDbOptions{any<std::size_t>(), any<std::size_t>(), any<bool>(), any<std::function<void (::rocksdb::Options &)>>()};
  static_assert(std::same_as<synod::RocksDbReads::Visit, absl::FunctionRef<bool (std::string_view, std::string_view)>>);
  gives<std::optional<std::string>>(any<synod::RocksDbReads&>().get(any<std::string_view>()));
  any<synod::RocksDbReads&>().scan(any<std::string_view>(), any<synod::RocksDbReads::Visit>());
  any<synod::RocksDbReads&>().scan_from(any<std::string_view>(), any<synod::RocksDbReads::Visit>());
  gives<::rocksdb::DB &>(any<synod::RocksDbReads&>().handle());
  gives<bool>(any<synod::RocksDbReads&>().check(any<const ::rocksdb::Status &>()));
  is_type<synod::RocksDbReads>();
  { struct Own : synod::RocksDbReads { synod::detail::RocksSession & session() const override; }; static_assert(!std::is_abstract_v<Own>); }
  (void)synod::RocksDb(any<std::string>());
  (void)synod::RocksDb(any<std::string>(), any<synod::RocksDbOptions>());
  any<synod::RocksDb&>().put(any<std::string_view>(), any<std::string_view>());
  any<synod::RocksDb&>().erase(any<std::string_view>());
  gives<::rocksdb::WriteBatchWithIndex &>(any<synod::RocksDb&>().batch());
  gives<std::uint64_t>(any<synod::RocksDb&>().digest());
  gives<absl::StatusOr<std::vector<synod::HeadRow>>>(any<synod::RocksDb&>().open());
  gives<absl::Status>(any<synod::RocksDb&>().begin());
  gives<absl::Status>(any<synod::RocksDb&>().commit(any<std::span<const synod::HeadRow>>()));
  any<synod::RocksDb&>().roll_back();
  gives<absl::Status>(any<const synod::RocksDb&>().trouble());
  gives<absl::Status>(any<synod::RocksDb&>().clear());
  gives<absl::Status>(any<synod::RocksDb&>().restore(any<std::span<const std::byte>>()));
  gives<absl::Status>(any<synod::RocksDb&>().end_restore());
  gives<absl::Status>(any<synod::RocksDb&>().sync());
  gives<absl::StatusOr<std::unique_ptr<synod::DatabaseView>>>(any<synod::RocksDb&>().view());
  is_type<synod::RocksDb>();
  static_assert(std::derived_from<synod::RocksDb, synod::Database>);
  static_assert(std::derived_from<synod::RocksDb, synod::RocksDbReads>);
  gives<std::unique_ptr<synod::RocksDb>>(synod::rocksdb(any<std::string>()));
  gives<std::unique_ptr<synod::RocksDb>>(synod::rocksdb(any<std::string>(), any<synod::RocksDbOptions>()));
}

void use_synod_serve_hpp() {
  is_field<bool>(any<synod::ServeOptions&>().logs_node);
  is_field<std::chrono::seconds>(any<synod::ServeOptions&>().shutdown_max);
  is_field<std::string>(any<synod::ServeOptions&>().listen);
  is_field<std::string>(any<synod::ServeOptions&>().address);
  is_field<synod::LogLevel>(any<synod::ServeOptions&>().log_level);
  is_field<std::string>(any<synod::ServeOptions&>().log_source);
  is_field<std::function<absl::StatusOr<std::string> ()>>(any<synod::ServeOptions&>().reload);
  is_field<bool>(any<synod::ServeOptions&>().notifies_systemd);
  (void)synod::ServeOptions{.node = any<synod::NodeOptions>(), .clients = any<std::string>(), .directory = any<std::string>(), .admin = any<std::string>(), .tls = any<std::shared_ptr<synod::Tls>>(), .communicator = any<synod::CommunicatorFactory>(), .storage = any<synod::StorageFactory>(), .decorations = any<synod::DecorationList>(), .client_port = any<synod::ClientPortOptions>(), .log = any<std::function<void (const std::string &)>>(), .logs_node = any<bool>(), .shutdown_max = any<std::chrono::seconds>(), .listen = any<std::string>(), .address = any<std::string>(), .log_level = any<synod::LogLevel>(), .log_source = any<std::string>(), .reload = any<std::function<absl::StatusOr<std::string> ()>>(), .notifies_systemd = any<bool>()};
  (void)synod::ServeOptions{any<synod::NodeOptions>(), any<std::string>(), any<std::string>(), any<std::string>(), any<std::shared_ptr<synod::Tls>>(), any<synod::CommunicatorFactory>(), any<synod::StorageFactory>(), any<synod::DecorationList>(), any<synod::ClientPortOptions>(), any<std::function<void (const std::string &)>>(), any<bool>(), any<std::chrono::seconds>(), any<std::string>(), any<std::string>(), any<synod::LogLevel>(), any<std::string>(), any<std::function<absl::StatusOr<std::string> ()>>(), any<bool>()};
  is_field<std::function<void (const absl::Status &)>>(any<synod::ServeHooks<Sample>&>().before_stop);
  (void)synod::ServeHooks<Sample>{.before_start = any<std::function<absl::Status (synod::Node<Sample> &)>>(), .after_stop = any<std::function<void ()>>(), .open_port = any<synod::OpenPort>(), .at_end = any<std::function<void ()>>(), .before_stop = any<std::function<void (const absl::Status &)>>()};
  (void)synod::ServeHooks<Sample>{any<std::function<absl::Status (synod::Node<Sample> &)>>(), any<std::function<void ()>>(), any<synod::OpenPort>(), any<std::function<void ()>>(), any<std::function<void (const absl::Status &)>>()};
  gives<std::string>(synod::own_address(any<const synod::ServeOptions &>()));
}

void use_synod_settings_hpp() {
  gives<const int>(synod::kWrongSettings);
  gives<synod::SettingType>(synod::SettingType::kText);
  gives<synod::SettingType>(synod::SettingType::kNumber);
  gives<synod::SettingType>(synod::SettingType::kSwitch);
  gives<synod::SettingType>(synod::SettingType::kCount);
  gives<synod::SettingType>(synod::SettingType::kList);
  is_field<synod::SettingType>(any<synod::SettingValue&>().type);
  is_field<std::function<std::string (const std::string &)>>(any<synod::SettingValue&>().read);
  is_field<std::function<std::string ()>>(any<synod::SettingValue&>().show);
  is_type<synod::SettingValue>();
  static_assert(std::semiregular<synod::SettingValue>);
  (void)synod::SettingValue{.type = any<synod::SettingType>(), .read = any<std::function<std::string (const std::string &)>>(), .show = any<std::function<std::string ()>>()};
  (void)synod::SettingValue{any<synod::SettingType>(), any<std::function<std::string (const std::string &)>>(), any<std::function<std::string ()>>()};
  gives<synod::Reload>(synod::Reload::kNever);
  gives<synod::Reload>(synod::Reload::kAlways);
  gives<synod::Reload>(synod::Reload::kWhileSet);
  is_field<std::string>(any<synod::Setting&>().key);
  is_field<std::string>(any<synod::Setting&>().flags);
  is_field<std::string>(any<synod::Setting&>().value_name);
  is_field<std::string>(any<synod::Setting&>().help);
  is_field<std::string>(any<synod::Setting&>().variable);
  is_field<bool>(any<synod::Setting&>().is_required);
  is_field<bool>(any<synod::Setting&>().is_secret);
  is_field<bool>(any<synod::Setting&>().repeats);
  is_field<synod::Reload>(any<synod::Setting&>().reload);
  is_field<std::function<bool ()>>(any<synod::Setting&>().applies);
  is_type<synod::Setting>();
  static_assert(std::semiregular<synod::Setting>);
  (void)synod::Setting{.key = any<std::string>(), .flags = any<std::string>(), .value_name = any<std::string>(), .help = any<std::string>(), .variable = any<std::string>(), .is_required = any<bool>(), .is_secret = any<bool>(), .repeats = any<bool>(), .reload = any<synod::Reload>(), .applies = any<std::function<bool ()>>()};
  (void)synod::Setting{any<std::string>(), any<std::string>(), any<std::string>(), any<std::string>(), any<std::string>(), any<bool>(), any<bool>(), any<bool>(), any<synod::Reload>(), any<std::function<bool ()>>()};
  is_field<std::vector<std::string>>(any<synod::Reloaded&>().changed);
  is_field<std::vector<std::string>>(any<synod::Reloaded&>().need_restart);
  is_type<synod::Reloaded>();
  static_assert(std::semiregular<synod::Reloaded>);
  (void)synod::Reloaded{.changed = any<std::vector<std::string>>(), .need_restart = any<std::vector<std::string>>()};
  (void)synod::Reloaded{any<std::vector<std::string>>(), any<std::vector<std::string>>()};
  static_assert(std::same_as<synod::Settings::Check, std::function<std::string ()>>);
  (void)synod::Settings(any<std::string>(), any<std::string>());
  (void)synod::Settings(any<std::string>(), any<std::string>(), any<std::string>());
  any<synod::Settings&>().add(any<synod::Setting>(), any<synod::SettingValue>());
  any<synod::Settings&>().add_check(any<synod::Settings::Check>());
  any<synod::Settings&>().heading(any<std::string>());
  any<synod::Settings&>().rest(any<std::vector<std::string> &>());
  any<synod::Settings&>().allow_file();
  gives<std::optional<int>>(any<synod::Settings&>().parse(any<std::vector<std::string>>()));
  gives<int>(any<const synod::Settings&>().refuse(any<const std::string &>()));
  gives<std::string>(any<synod::Settings&>().set(any<const std::string &>(), any<const std::string &>()));
  gives<std::string>(any<const synod::Settings&>().get(any<const std::string &>()));
  gives<bool>(any<const synod::Settings&>().is_given(any<const std::string &>()));
  gives<bool>(any<const synod::Settings&>().only_checks());
  gives<std::string>(any<const synod::Settings&>().text());
  gives<absl::StatusOr<synod::Reloaded>>(any<synod::Settings&>().reload());
  is_type<synod::Settings>();
  gives<synod::SettingValue>(synod::text_setting(any<std::string &>()));
  gives<synod::SettingValue>(synod::switch_setting(any<bool &>()));
  gives<synod::SettingValue>(synod::address_setting(any<std::string &>()));
  gives<synod::SettingValue>(synod::time_setting(any<synod::Duration &>()));
  gives<synod::SettingValue>(synod::time_setting(any<synod::Duration &>(), any<synod::Duration>()));
  { using synod::number_setting; }
  { using synod::bytes_setting; }
  { using synod::choice_setting; }
  synod::start_log();
  synod::add_log_settings(any<synod::Settings &>());
}

void use_synod_simulation_check_options_hpp() {
  is_field<typename synod::simulation::DatabaseSourceOf<Sample>::Type>(any<synod::simulation::CheckOptions<Sample>&>().database);
  (void)synod::simulation::CheckOptions<Sample>{.nodes = any<std::uint64_t>(), .seeds = any<std::uint64_t>(), .appends = any<std::uint64_t>(), .faults = any<synod::simulation::Faults>(), .exactly = any<bool>(), .first_seed = any<std::uint64_t>(), .entries = any<synod::simulation::EntrySource<Sample>>(), .invariant = any<synod::simulation::StateRule<Sample>>(), .across_nodes = any<synod::simulation::ClusterRule<Sample>>(), .read = any<synod::simulation::StateReading<Sample>>(), .state = any<std::function<std::unique_ptr<Sample> ()>>(), .decorations = any<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(), .voter = any<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(), .policy = any<synod::QuorumPolicy>(), .replica = any<synod::ReplicaOptions>(), .trace = any<std::function<void (std::string_view)>>(), .database = any<typename synod::simulation::DatabaseSourceOf<Sample>::Type>()};
  (void)synod::simulation::CheckOptions<Sample>{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::simulation::Faults>(), any<bool>(), any<std::uint64_t>(), any<synod::simulation::EntrySource<Sample>>(), any<synod::simulation::StateRule<Sample>>(), any<synod::simulation::ClusterRule<Sample>>(), any<synod::simulation::StateReading<Sample>>(), any<std::function<std::unique_ptr<Sample> ()>>(), any<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(), any<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(), any<synod::QuorumPolicy>(), any<synod::ReplicaOptions>(), any<std::function<void (std::string_view)>>(), any<typename synod::simulation::DatabaseSourceOf<Sample>::Type>()};
}

void use_synod_simulation_cluster_hpp() {
  is_field<bool>(any<synod::simulation::SimulationOptions&>().on_disk);
  (void)synod::simulation::SimulationOptions{.seed = any<std::uint64_t>(), .nodes = any<std::uint64_t>(), .entries = any<std::uint64_t>(), .concurrency = any<std::uint64_t>(), .faults = any<synod::simulation::Faults>(), .exactly = any<bool>(), .policy = any<synod::QuorumPolicy>(), .replica = any<synod::ReplicaOptions>(), .snapshot_every_bytes = any<std::uint64_t>(), .state = any<std::function<std::unique_ptr<synod::StateMachine> ()>>(), .decorations = any<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(), .voter = any<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(), .components = any<std::function<std::vector<std::unique_ptr<synod::Component>> ()>>(), .payload = any<std::function<synod::Payload (std::uint64_t)>>(), .observer = any<synod::simulation::Observer *>(), .neighbours_name = any<std::string>(), .buggify = any<bool>(), .strikes = any<std::optional<std::vector<std::uint64_t>>>(), .until = any<synod::Duration>(), .timeline = any<synod::simulation::Timeline>(), .trace = any<std::function<void (std::string_view)>>(), .on_disk = any<bool>()};
  (void)synod::simulation::SimulationOptions{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::simulation::Faults>(), any<bool>(), any<synod::QuorumPolicy>(), any<synod::ReplicaOptions>(), any<std::uint64_t>(), any<std::function<std::unique_ptr<synod::StateMachine> ()>>(), any<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(), any<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(), any<std::function<std::vector<std::unique_ptr<synod::Component>> ()>>(), any<std::function<synod::Payload (std::uint64_t)>>(), any<synod::simulation::Observer *>(), any<std::string>(), any<bool>(), any<std::optional<std::vector<std::uint64_t>>>(), any<synod::Duration>(), any<synod::simulation::Timeline>(), any<std::function<void (std::string_view)>>(), any<bool>()};
  is_field<std::uint64_t>(any<synod::simulation::Report&>().acknowledged_under_faults);
  (void)synod::simulation::Report{.violations = any<std::vector<std::string>>(), .seed = any<std::uint64_t>(), .replay = any<std::string>(), .faults = any<std::string>(), .trace_hash = any<std::uint64_t>(), .messages = any<std::uint64_t>(), .rounds = any<std::uint64_t>(), .chosen = any<std::uint64_t>(), .appends = any<std::uint64_t>(), .acknowledged = any<std::uint64_t>(), .reads = any<std::uint64_t>(), .mandates = any<std::uint64_t>(), .turns_replayed = any<std::uint64_t>(), .checked = any<synod::simulation::HistoryCounts>(), .struck = any<synod::simulation::FaultCounts>(), .strikes = any<std::vector<synod::simulation::Strike>>(), .damage = any<synod::simulation::DamageCounts>(), .simulated = any<synod::Duration>(), .probes = any<synod::ProbeCounts>(), .core = any<std::uint64_t>(), .unrecoverable = any<std::string>(), .acknowledged_under_faults = any<std::uint64_t>()};
  (void)synod::simulation::Report{any<std::vector<std::string>>(), any<std::uint64_t>(), any<std::string>(), any<std::string>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::simulation::HistoryCounts>(), any<synod::simulation::FaultCounts>(), any<std::vector<synod::simulation::Strike>>(), any<synod::simulation::DamageCounts>(), any<synod::Duration>(), any<synod::ProbeCounts>(), any<std::uint64_t>(), any<std::string>(), any<std::uint64_t>()};
}

void use_synod_simulation_faults_hpp() {
  gives<synod::simulation::Fault>(synod::simulation::Fault::kFailingState);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kBadTail);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kDoubt);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSwappedDatabase);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kForeignDatabase);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kWrongDatabase);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kBusyDatabase);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kBrokenDatabase);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kStalledDatabase);
  gives<bool>(synod::simulation::needs_a_database(any<synod::simulation::Fault>()));
}

void use_synod_simulation_list_state_hpp() {
  gives<std::vector<synod::simulation::ListState::Item>>(any<synod::simulation::ListState&>().take_items());
}

void use_synod_simulation_observer_hpp() {
  any<synod::simulation::Observer&>().on_database_read(any<const synod::simulation::ClientCall &>(), any<const synod::DiskReading &>());
  { struct Own : synod::simulation::Observer { std::unique_ptr<synod::simulation::StateOnDisk> make_state_on_disk() override; }; }
  { struct Own : synod::simulation::Observer { void on_database_read(const synod::simulation::ClientCall &, const synod::DiskReading &) override; }; }
}

void use_synod_simulation_simulated_disk_hpp() {
  is_field<bool>(any<synod::DiskFaults&>().ruins_sectors);
  (void)synod::DiskFaults{.read_errors = any<std::uint64_t>(), .write_errors = any<std::uint64_t>(), .open_errors = any<std::uint64_t>(), .rename_errors = any<std::uint64_t>(), .sync_errors = any<std::uint64_t>(), .capacity = any<std::optional<std::uint64_t>>(), .copies_on_write = any<bool>(), .hung = any<bool>(), .delay_min = any<synod::Duration>(), .delay_max = any<synod::Duration>(), .reorders = any<bool>(), .tears = any<bool>(), .ruins_sectors = any<bool>()};
  (void)synod::DiskFaults{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::optional<std::uint64_t>>(), any<bool>(), any<bool>(), any<synod::Duration>(), any<synod::Duration>(), any<bool>(), any<bool>(), any<bool>()};
  is_field<std::uint64_t>(any<synod::DiskCounts&>().changes);
  (void)synod::DiskCounts{.operations = any<std::uint64_t>(), .read_errors = any<std::uint64_t>(), .write_errors = any<std::uint64_t>(), .open_errors = any<std::uint64_t>(), .rename_errors = any<std::uint64_t>(), .sync_errors = any<std::uint64_t>(), .refused = any<std::uint64_t>(), .misread = any<std::uint64_t>(), .lost_writes = any<std::uint64_t>(), .torn_writes = any<std::uint64_t>(), .changes = any<std::uint64_t>()};
  (void)synod::DiskCounts{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  any<synod::SimulatedDisk&>().set_sector_bytes(any<std::uint32_t>());
  gives<std::uint32_t>(any<const synod::SimulatedDisk&>().sector_bytes());
}

void use_synod_simulation_simulated_network_hpp() {
  gives<bool>(any<const synod::simulation::SimulatedNetwork&>().is_sound(any<synod::NodeId>(), any<synod::NodeId>()));
}

void use_synod_simulation_timeline_hpp() {
  gives<synod::simulation::Happening>(synod::simulation::Happening::kNobodyThere);
}

void use_synod_snapshot_hpp() {
  is_field<synod::SnapshotPtr>(any<synod::SavedSnapshot&>().whole);
  is_field<bool>(any<synod::SavedSnapshot&>().is_stub);
  { struct Has : synod::SavedSnapshot { using synod::SavedSnapshot::operator->; }; }
  { struct Has : synod::SavedSnapshot { using synod::SavedSnapshot::operator*; }; }
  { struct Has : synod::SavedSnapshot { using synod::SavedSnapshot::get; }; }
  (void)synod::SavedSnapshot{.round = any<synod::RoundNum>(), .size = any<std::uint64_t>(), .whole = any<synod::SnapshotPtr>(), .is_stub = any<bool>()};
  (void)synod::SavedSnapshot{any<synod::RoundNum>(), any<std::uint64_t>(), any<synod::SnapshotPtr>(), any<bool>()};
}

void use_synod_sql_hpp() {
  (void)synod::SqlError(any<int>(), any<const std::string &>());
  gives<int>(any<const synod::SqlError&>().code());
  gives<bool>(any<const synod::SqlError&>().is_constraint());
  is_type<synod::SqlError>();
  static_assert(std::copyable<synod::SqlError>);
  static_assert(std::derived_from<synod::SqlError, std::runtime_error>);
  (void)std::holds_alternative<std::monostate>(any<synod::SqlValue&>());
  (void)std::holds_alternative<std::int64_t>(any<synod::SqlValue&>());
  (void)std::holds_alternative<double>(any<synod::SqlValue&>());
  (void)std::holds_alternative<std::string>(any<synod::SqlValue&>());
  (void)std::holds_alternative<synod::Bytes>(any<synod::SqlValue&>());
  (void)std::holds_alternative<std::monostate>(any<synod::SqlParameter::Value&>());
  (void)std::holds_alternative<std::int64_t>(any<synod::SqlParameter::Value&>());
  (void)std::holds_alternative<double>(any<synod::SqlParameter::Value&>());
  (void)std::holds_alternative<std::string_view>(any<synod::SqlParameter::Value&>());
  (void)std::holds_alternative<std::span<const std::byte>>(any<synod::SqlParameter::Value&>());
  gives<const synod::SqlParameter::Value &>(any<const synod::SqlParameter&>().value());
  is_type<synod::SqlParameter>();
  static_assert(std::copyable<synod::SqlParameter>);
  (void)synod::SqlRow(any<sqlite3_stmt *>());
  gives<int>(any<const synod::SqlRow&>().size());
  { struct Has : synod::SqlRow { using synod::SqlRow::get; }; }
  { struct Has : synod::SqlRow { using synod::SqlRow::as; }; }
  is_type<synod::SqlRow>();
  static_assert(std::copyable<synod::SqlRow>);
  { struct Has : synod::SqlQueries { using synod::SqlQueries::query; }; }
  { struct Has : synod::SqlQueries { using synod::SqlQueries::first; }; }
  { struct Has : synod::SqlQueries { using synod::SqlQueries::scan; }; }
  gives<sqlite3 *>(any<synod::SqlQueries&>().handle());
  gives<int>(any<synod::SqlQueries&>().check(any<int>()));
  is_type<synod::SqlQueries>();
  { struct Own : synod::SqlQueries { synod::detail::SqlConnection & connection() const override; }; static_assert(!std::is_abstract_v<Own>); }
}

void use_synod_sqlite_hpp() {
  is_field<std::size_t>(any<synod::SqliteOptions&>().cache_bytes);
  is_field<std::size_t>(any<synod::SqliteOptions&>().wal_bytes_max);
  is_field<bool>(any<synod::SqliteOptions&>().allow_nondeterminism);
  is_field<bool>(any<synod::SqliteOptions&>().simulated);
  is_field<std::function<void (sqlite3 *)>>(any<synod::SqliteOptions&>().configure);
  is_type<synod::SqliteOptions>();
  static_assert(std::semiregular<synod::SqliteOptions>);
  (void)synod::SqliteOptions{.cache_bytes = any<std::size_t>(), .wal_bytes_max = any<std::size_t>(), .allow_nondeterminism = any<bool>(), .simulated = any<bool>(), .configure = any<std::function<void (sqlite3 *)>>()};
  (void)synod::SqliteOptions{any<std::size_t>(), any<std::size_t>(), any<bool>(), any<bool>(), any<std::function<void (sqlite3 *)>>()};
  is_field<std::chrono::milliseconds>(any<synod::SqlLimits&>().time_max);
  is_field<std::size_t>(any<synod::SqlLimits&>().bytes_max);
  is_field<std::size_t>(any<synod::SqlLimits&>().value_bytes_max);
  is_type<synod::SqlLimits>();
  static_assert(std::semiregular<synod::SqlLimits>);
  (void)synod::SqlLimits{.time_max = any<std::chrono::milliseconds>(), .bytes_max = any<std::size_t>(), .value_bytes_max = any<std::size_t>()};
  (void)synod::SqlLimits{any<std::chrono::milliseconds>(), any<std::size_t>(), any<std::size_t>()};
  is_field<std::vector<std::string>>(any<synod::SqlTable&>().columns);
  is_field<std::vector<std::vector<synod::SqlValue>>>(any<synod::SqlTable&>().rows);
  is_type<synod::SqlTable>();
  static_assert(std::semiregular<synod::SqlTable>);
  (void)synod::SqlTable{.columns = any<std::vector<std::string>>(), .rows = any<std::vector<std::vector<synod::SqlValue>>>()};
  (void)synod::SqlTable{any<std::vector<std::string>>(), any<std::vector<std::vector<synod::SqlValue>>>()};
  (void)synod::Sqlite(any<std::string>());
  (void)synod::Sqlite(any<std::string>(), any<synod::SqliteOptions>());
  any<synod::Sqlite&>().execute_script(any<std::string_view>());
  gives<std::uint64_t>(any<synod::Sqlite&>().digest());
  gives<absl::StatusOr<std::vector<synod::HeadRow>>>(any<synod::Sqlite&>().open());
  gives<absl::Status>(any<synod::Sqlite&>().begin());
  gives<absl::Status>(any<synod::Sqlite&>().commit(any<std::span<const synod::HeadRow>>()));
  any<synod::Sqlite&>().roll_back();
  gives<absl::Status>(any<const synod::Sqlite&>().trouble());
  gives<absl::Status>(any<synod::Sqlite&>().clear());
  gives<absl::Status>(any<synod::Sqlite&>().restore(any<std::span<const std::byte>>()));
  gives<absl::Status>(any<synod::Sqlite&>().end_restore());
  gives<absl::Status>(any<synod::Sqlite&>().sync());
  gives<absl::StatusOr<std::unique_ptr<synod::DatabaseView>>>(any<synod::Sqlite&>().view());
  is_type<synod::Sqlite>();
  static_assert(std::derived_from<synod::Sqlite, synod::Database>);
  static_assert(std::derived_from<synod::Sqlite, synod::SqlQueries>);
  gives<std::unique_ptr<synod::Sqlite>>(synod::sqlite(any<std::string>()));
  gives<std::unique_ptr<synod::Sqlite>>(synod::sqlite(any<std::string>(), any<synod::SqliteOptions>()));
}

void use_synod_state_hpp() {
  { using synod::OnDisk; }
  { using synod::HasCreate; }
  { using synod::HasPrevious; }
  { using synod::UpgradesDatabase; }
  { using synod::DigestsDatabase; }
  { using synod::AnswersFromDatabase; }
  { using synod::HasVersionOfQuery; }
  { using synod::version_needed_by_query; }
  { using synod::HasEntryId; }
  { using synod::HasClusterAt; }
  { using synod::HasRepeat; }
  { using synod::MentionsRepeat; }
  { using synod::MentionsVersionOfQuery; }
  { using synod::check_disk_state; }
}

void use_synod_state_arguments_hpp() {
  { using synod::StateMaker; }
  { using synod::StateArguments; }
  { using synod::arguments; }
}

void use_synod_state_machine_hpp() {
  gives<synod::SkipReason>(synod::SkipReason::kEarly);
  gives<synod::SkipReason>(synod::SkipReason::kExpired);
  gives<synod::FrozenState::Next>(synod::FrozenState::Next::kLater);
  any<synod::StateMachine&>().keep_outcomes_of_stream(any<const synod::OriginId &>(), any<bool>());
  any<synod::StateMachine&>().set_snapshot_round(any<synod::RoundNum>());
  { struct Own : synod::StateMachine { void keep_outcomes_of_stream(const synod::OriginId &, bool) override; }; }
  { struct Own : synod::StateMachine { void set_snapshot_round(synod::RoundNum) override; }; }
  { struct Own : synod::StateMachine { const synod::compat::Labeller * old_labeller() const override; }; }
  { struct Own : synod::StateMachine { synod::StateStore * state_store() override; }; }
}

void use_synod_storage_hpp() {
  static_assert(std::same_as<synod::compat::LoadedSnapshot::Base, std::optional<synod::SavedSnapshot>>);
  (void)synod::compat::LoadedSnapshot();
  (void)synod::compat::LoadedSnapshot(any<synod::compat::LoadedSnapshot::Base>());
  gives<synod::compat::LoadedSnapshot>(any<synod::compat::LoadedSnapshot::Base>());
  is_field<synod::Storage *>(any<synod::compat::LoadedSnapshot&>().holder);
  is_type<synod::compat::LoadedSnapshot>();
  static_assert(std::semiregular<synod::compat::LoadedSnapshot>);
  static_assert(std::equality_comparable<synod::compat::LoadedSnapshot>);
  static_assert(std::derived_from<synod::compat::LoadedSnapshot, std::optional<synod::SavedSnapshot>>);
  is_field<synod::compat::LoadedSnapshot>(any<synod::Loaded&>().snapshot);
  is_field<bool>(any<synod::Loaded&>().is_doubtful);
  is_field<bool>(any<synod::Loaded&>().was_closed);
  is_field<bool>(any<synod::Loaded&>().has_more_records);
  is_field<std::optional<synod::KnownLoss>>(any<synod::Loaded&>().loss);
  static_assert(std::same_as<synod::RecordPartDone, absl::AnyInvocable<void (absl::StatusOr<synod::RecordPart>)>>);
  is_field<std::uint64_t>(any<synod::Scrubbed&>().bytes);
  is_field<bool>(any<synod::Scrubbed&>().is_last);
  is_field<std::string>(any<synod::Scrubbed&>().damage);
  is_type<synod::Scrubbed>();
  static_assert(std::semiregular<synod::Scrubbed>);
  (void)synod::Scrubbed{.bytes = any<std::uint64_t>(), .is_last = any<bool>(), .damage = any<std::string>()};
  (void)synod::Scrubbed{any<std::uint64_t>(), any<bool>(), any<std::string>()};
  static_assert(std::same_as<synod::ScrubDone, absl::AnyInvocable<void (synod::Scrubbed)>>);
  any<synod::Storage&>().load_in_parts(any<synod::LoadDone>());
  any<synod::Storage&>().read_records(any<synod::RecordPartDone>());
  gives<bool>(any<synod::Storage&>().scrub(any<std::uint64_t>(), any<synod::ScrubDone>()));
  any<synod::Storage&>().allow_format(any<std::uint8_t>());
  gives<synod::WriteStatus>(any<const synod::Storage&>().write_status());
  { struct Has : synod::Storage { using synod::Storage::save; }; }
  static_assert(std::derived_from<synod::Storage, synod::compat::OldSave>);
  { struct Own : synod::Storage { void load(synod::LoadDone) override; synod::WriteStart write(const synod::WriteBatch &, synod::WriteDone) override; std::uint64_t size() const override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::Storage { void save(const synod::SnapshotPart &, synod::WriteDone) override; }; }
  { struct Own : synod::Storage { void read(const synod::SnapshotRange &, synod::SnapshotReadDone) override; }; }
  { struct Own : synod::Storage { void hold(const std::set<synod::RoundNum> &) override; }; }
  { struct Own : synod::Storage { void load_in_parts(synod::LoadDone) override; }; }
  { struct Own : synod::Storage { void read_records(synod::RecordPartDone) override; }; }
  { struct Own : synod::Storage { bool scrub(std::uint64_t, synod::ScrubDone) override; }; }
  { struct Own : synod::Storage { void allow_format(std::uint8_t) override; }; }
  { struct Own : synod::Storage { synod::WriteStatus write_status() const override; }; }
}

void use_synod_tcp_communicator_hpp() {
  is_field<std::string>(any<synod::TcpOptions&>().listen);
  (void)synod::TcpOptions{.limits = any<synod::Limits>(), .queue_bytes_max = any<std::uint64_t>(), .queue_frames_max = any<std::uint32_t>(), .handshakes_max = any<std::uint32_t>(), .guests_max = any<std::uint32_t>(), .guest_bytes_max = any<std::uint64_t>(), .connect_timeout = any<synod::Duration>(), .handshake_timeout = any<synod::Duration>(), .redial_min = any<synod::Duration>(), .redial_max = any<synod::Duration>(), .stranger_redial = any<synod::Duration>(), .unacknowledged_max = any<synod::Duration>(), .read_bytes = any<std::uint32_t>(), .seed = any<std::uint64_t>(), .tls = any<std::shared_ptr<synod::Tls>>(), .listen = any<std::string>()};
  (void)synod::TcpOptions{any<synod::Limits>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::shared_ptr<synod::Tls>>(), any<std::string>()};
  gives<bool>(any<const synod::TcpCommunicator&>().can_become());
  any<synod::TcpCommunicator&>().become(any<synod::Incarnation>());
}

void use_synod_testing_communicator_contract_hpp() {
  gives<bool>(any<synod::testing::CommunicatorEnd&>().become(any<synod::Incarnation>()));
}

void use_synod_testing_database_contract_hpp() {
  is_type<synod::testing::DatabaseContract>();
  static_assert(std::derived_from<synod::testing::DatabaseContract, synod::testing::DatabaseFixture>);
}

void use_synod_testing_database_fixture_hpp() {
  gives<std::unique_ptr<synod::Database>>(any<synod::testing::DatabaseUnderTest&>().database());
  any<synod::testing::DatabaseUnderTest&>().put(any<synod::Database &>(), any<const std::string &>(), any<const std::string &>());
  any<synod::testing::DatabaseUnderTest&>().erase(any<synod::Database &>(), any<const std::string &>());
  gives<std::optional<std::string>>(any<synod::testing::DatabaseUnderTest&>().get(any<synod::Database &>(), any<const std::string &>()));
  gives<std::optional<std::string>>(any<synod::testing::DatabaseUnderTest&>().get(any<synod::DatabaseView &>(), any<const std::string &>()));
  is_type<synod::testing::DatabaseUnderTest>();
  { struct Own : synod::testing::DatabaseUnderTest { std::unique_ptr<synod::Database> database() override; void put(synod::Database &, const std::string &, const std::string &) override; void erase(synod::Database &, const std::string &) override; std::optional<std::string> get(synod::Database &, const std::string &) override; std::optional<std::string> get(synod::DatabaseView &, const std::string &) override; }; static_assert(!std::is_abstract_v<Own>); }
  is_field<std::string>(any<synod::testing::DatabaseFactory&>().name);
  is_field<std::function<std::unique_ptr<synod::testing::DatabaseUnderTest> ()>>(any<synod::testing::DatabaseFactory&>().make);
  is_type<synod::testing::DatabaseFactory>();
  static_assert(std::semiregular<synod::testing::DatabaseFactory>);
  (void)synod::testing::DatabaseFactory{.name = any<std::string>(), .make = any<std::function<std::unique_ptr<synod::testing::DatabaseUnderTest> ()>>()};
  (void)synod::testing::DatabaseFactory{any<std::string>(), any<std::function<std::unique_ptr<synod::testing::DatabaseUnderTest> ()>>()};
  synod::testing::PrintTo(any<const synod::testing::DatabaseFactory &>(), any<std::ostream *>());
  static_assert(std::same_as<synod::testing::DatabaseDriver::Rows, std::vector<synod::HeadRow>>);
  static_assert(std::same_as<synod::testing::DatabaseDriver::Pieces, std::vector<synod::Bytes>>);
  (void)synod::testing::DatabaseDriver(any<std::unique_ptr<synod::testing::DatabaseUnderTest>>());
  gives<synod::Database *>(any<const synod::testing::DatabaseDriver&>().operator->());
  gives<synod::testing::DatabaseUnderTest &>(any<const synod::testing::DatabaseDriver&>().place());
  gives<synod::HeadRow>(synod::testing::DatabaseDriver::head(any<std::uint64_t>(), any<std::string_view>()));
  synod::testing::DatabaseDriver::expect(any<const absl::Status &>());
  { struct Has : synod::testing::DatabaseDriver { using synod::testing::DatabaseDriver::value_of; }; }
  gives<synod::testing::DatabaseDriver::Rows>(any<synod::testing::DatabaseDriver&>().open());
  any<synod::testing::DatabaseDriver&>().close();
  gives<synod::testing::DatabaseDriver::Rows>(any<synod::testing::DatabaseDriver&>().reopen());
  any<synod::testing::DatabaseDriver&>().begin();
  any<synod::testing::DatabaseDriver&>().commit();
  any<synod::testing::DatabaseDriver&>().commit(any<const synod::testing::DatabaseDriver::Rows &>());
  any<synod::testing::DatabaseDriver&>().put(any<const std::string &>(), any<const std::string &>());
  any<synod::testing::DatabaseDriver&>().erase(any<const std::string &>());
  gives<std::optional<std::string>>(any<synod::testing::DatabaseDriver&>().get(any<const std::string &>()));
  gives<std::optional<std::string>>(any<synod::testing::DatabaseDriver&>().get(any<synod::DatabaseView &>(), any<const std::string &>()));
  any<synod::testing::DatabaseDriver&>().write(any<const std::string &>(), any<const std::string &>());
  any<synod::testing::DatabaseDriver&>().write(any<const std::string &>(), any<const std::string &>(), any<const synod::testing::DatabaseDriver::Rows &>());
  any<synod::testing::DatabaseDriver&>().fill(any<int>());
  any<synod::testing::DatabaseDriver&>().load(any<const synod::testing::DatabaseDriver::Pieces &>());
  any<synod::testing::DatabaseDriver&>().load(any<const synod::testing::DatabaseDriver::Pieces &>(), any<const synod::testing::DatabaseDriver::Rows &>());
  gives<std::unique_ptr<synod::DatabaseView>>(any<synod::testing::DatabaseDriver&>().view());
  gives<std::optional<std::string>>(any<synod::testing::DatabaseDriver&>().committed(any<const std::string &>()));
  gives<std::string>(synod::testing::DatabaseDriver::row(any<synod::DatabaseView &>(), any<std::uint64_t>()));
  gives<std::uint64_t>(synod::testing::DatabaseDriver::digest(any<synod::DatabaseView &>()));
  gives<std::uint64_t>(any<synod::testing::DatabaseDriver&>().digest());
  gives<bool>(synod::testing::DatabaseDriver::add_piece(any<synod::DatabaseView &>(), any<synod::testing::DatabaseDriver::Pieces &>()));
  gives<synod::testing::DatabaseDriver::Pieces>(synod::testing::DatabaseDriver::pieces(any<synod::DatabaseView &>()));
  gives<synod::testing::DatabaseDriver::Pieces>(any<synod::testing::DatabaseDriver&>().pieces());
  is_type<synod::testing::DatabaseDriver>();
  static_assert(std::movable<synod::testing::DatabaseDriver>);
  is_type<synod::testing::DatabaseFixture>();
  static_assert(std::derived_from<synod::testing::DatabaseFixture, ::testing::TestWithParam<synod::testing::DatabaseFactory>>);
}

void use_synod_text_hpp() {
  gives<std::string_view>(synod::trim_blanks(any<std::string_view>()));
  gives<std::vector<std::string>>(synod::split_list(any<std::string_view>()));
  gives<std::vector<std::string>>(synod::split_list(any<std::string_view>(), any<char>()));
  gives<std::vector<std::string_view>>(synod::split_words(any<std::string_view>()));
  gives<std::vector<std::string_view>>(synod::split_words(any<std::string_view>(), any<std::size_t>()));
  gives<std::string>(synod::flaw_in_argument(any<std::string_view>()));
  any<synod::TextDecoder&>().add(any<std::string_view>(), any<std::string &>());
  any<synod::TextDecoder&>().finish(any<std::string &>());
  is_type<synod::TextDecoder>();
  static_assert(std::semiregular<synod::TextDecoder>);
  gives<std::string>(synod::decode_text(any<std::string_view>()));
  gives<bool>(synod::is_utf8(any<std::string_view>()));
  gives<std::string>(synod::printable_text(any<std::string_view>()));
  gives<std::string>(synod::printable_text(any<std::string_view>(), any<char>()));
  gives<std::string>(synod::escape_text(any<std::string_view>(), any<std::string_view>()));
  gives<std::string>(synod::quote_text(any<std::string_view>()));
  gives<std::string>(synod::unescape_text(any<std::string_view>()));
}

void use_synod_text_file_hpp() {
  gives<absl::StatusOr<std::string>>(synod::read_text_file(any<const std::string &>()));
  gives<absl::StatusOr<std::string>>(synod::read_text_file(any<const std::string &>(), any<std::size_t>()));
}

void use_synod_tls_hpp() {
  gives<synod::TlsRole>(synod::TlsRole::kDialsAdmin);
}

void use_synod_tls_session_hpp() {
  gives<bool>(any<const synod::TlsSession&>().is_for_admin());
  { struct Own : synod::TlsSession { bool is_for_admin() const override; }; }
}

void use_synod_transit_hpp() {
  gives<synod::Cargo>(synod::Cargo::kProposal);
  gives<synod::Cargo>(synod::Cargo::kCommit);
  gives<synod::Cargo>(synod::Cargo::kPromise);
  gives<synod::Cargo>(synod::Cargo::kFetched);
  gives<synod::Cargo>(synod::Cargo::kNote);
  gives<synod::Cargo>(synod::last_of(any<synod::Cargo>()));
  is_field<synod::NodeId>(any<synod::Transit&>().node);
  is_field<bool>(any<synod::Transit&>().is_incoming);
  is_field<synod::Cargo>(any<synod::Transit&>().cargo);
  is_field<synod::RoundNum>(any<synod::Transit&>().round);
  is_type<synod::Transit>();
  static_assert(std::semiregular<synod::Transit>);
  static_assert(std::equality_comparable<synod::Transit>);
  (void)synod::Transit{.node = any<synod::NodeId>(), .is_incoming = any<bool>(), .cargo = any<synod::Cargo>(), .round = any<synod::RoundNum>()};
  (void)synod::Transit{any<synod::NodeId>(), any<bool>(), any<synod::Cargo>(), any<synod::RoundNum>()};
}

void use_synod_tuning_hpp() {
  gives<synod::Found>(synod::Found::kAutomatically);
  gives<synod::Found>(synod::Found::kOnCommand);
  is_field<synod::Duration>(any<synod::Tuning&>().doubt_patience);
  is_field<std::uint64_t>(any<synod::Tuning&>().scrub_bytes_per_second);
  is_field<bool>(any<synod::Tuning&>().rests);
  (void)synod::Tuning{.append_timeout = any<synod::Duration>(), .snapshot_every_bytes = any<std::uint64_t>(), .storage_retry = any<synod::Duration>(), .origins_max = any<std::uint64_t>(), .retransmit_after = any<synod::Duration>(), .campaign_timeout = any<synod::Duration>(), .back_off = any<synod::Duration>(), .commit_delay = any<synod::Duration>(), .idle_interval = any<synod::Duration>(), .quorum_timeout = any<synod::Duration>(), .lazy_after = any<synod::Duration>(), .lease_max = any<synod::Duration>(), .acceptances_to_learners = any<bool>(), .doubt_patience = any<synod::Duration>(), .scrub_bytes_per_second = any<std::uint64_t>(), .rests = any<bool>()};
  (void)synod::Tuning{any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<bool>(), any<synod::Duration>(), any<std::uint64_t>(), any<bool>()};
}

void use_synod_types_hpp() {
  (void)synod::OriginId(any<std::uint64_t>());
  gives<synod::OriginId>(any<std::uint64_t>());
  { struct Has : synod::OriginId { using synod::OriginId::get; }; }
  is_field<std::uint64_t>(any<synod::EntryId&>().high);
  is_field<std::uint64_t>(any<synod::EntryId&>().low);
  { struct Has : synod::EntryId { using synod::EntryId::get; }; }
  gives<synod::EntryId::Parts>(any<const synod::EntryId&>().parts());
  gives<bool>(any<const synod::EntryId&>().goes_by_halves());
  gives<synod::EntryId>(any<const synod::EntryId&>().with_halves());
  (void)synod::EntryId{.origin = any<synod::OriginId>(), .number = any<std::uint64_t>(), .high = any<std::uint64_t>(), .low = any<std::uint64_t>()};
  (void)synod::EntryId{any<synod::OriginId>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  gives<bool>(synod::parse_entry_id(any<std::string_view>(), any<synod::EntryId &>()));
  is_field<synod::CoordNum>(any<synod::VoteMark&>().coord);
  is_field<synod::RoundNum>(any<synod::VoteMark&>().round);
  (void)synod::VoteMark::fields(any<synod::VoteMark&>());
  is_type<synod::VoteMark>();
  static_assert(std::semiregular<synod::VoteMark>);
  static_assert(std::totally_ordered<synod::VoteMark>);
  (void)synod::VoteMark{.coord = any<synod::CoordNum>(), .round = any<synod::RoundNum>()};
  (void)synod::VoteMark{any<synod::CoordNum>(), any<synod::RoundNum>()};
}

void use_synod_users_hpp() {
  gives<synod::Access>(synod::Access::kAdmin);
  gives<absl::StatusOr<std::string>>(synod::read_password(any<const std::string &>()));
}

void use_synod_value_format_hpp() {
  { using synod::ValueFormat; }
  { using synod::HasValueFormat; }
}

void use_synod_version_hpp() {
  gives<const std::uint8_t>(synod::kDoubtFormat);
  gives<const std::uint8_t>(synod::kOrderFormat);
}

void use_synod_voter_hpp() {
  gives<synod::CandidateVote>(any<synod::Voter&>().contemplate_candidate(any<const synod::Candidacy &>()));
  gives<synod::ProposalVote>(any<synod::Voter&>().contemplate_proposal(any<const synod::Proposal &>()));
  { struct Own : synod::Voter { synod::CandidateVote contemplate_candidate(const synod::Candidacy &) override; }; }
  { struct Own : synod::Voter { synod::ProposalVote contemplate_proposal(const synod::Proposal &) override; }; }
  gives<synod::CandidateVote>(any<synod::IndiscriminateVoter&>().vote_on_candidate(any<const synod::Candidacy &>()));
  gives<synod::ProposalVote>(any<synod::IndiscriminateVoter&>().vote_on_proposal(any<const synod::Proposal &>()));
}

void use_synod_wire_hpp() {
  gives<const std::uint16_t>(synod::kFormatVersion);
}

void use_synod_write_status_hpp() {
  gives<synod::WritePath>(synod::WritePath::kUnknown);
  gives<synod::WritePath>(synod::WritePath::kBuffered);
  gives<synod::WritePath>(synod::WritePath::kDirect);
  gives<synod::WritePath>(synod::WritePath::kIoUring);
  gives<std::string_view>(synod::to_string(any<synod::WritePath>()));
  is_field<synod::WritePath>(any<synod::WriteStatus&>().path);
  is_field<std::uint32_t>(any<synod::WriteStatus&>().sector_bytes);
  is_field<std::uint64_t>(any<synod::WriteStatus&>().bytes);
  is_type<synod::WriteStatus>();
  static_assert(std::semiregular<synod::WriteStatus>);
  (void)synod::WriteStatus{.path = any<synod::WritePath>(), .sector_bytes = any<std::uint32_t>(), .bytes = any<std::uint64_t>()};
  (void)synod::WriteStatus{any<synod::WritePath>(), any<std::uint32_t>(), any<std::uint64_t>()};
}
