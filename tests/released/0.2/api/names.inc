// Written by tests/released/freeze/names.py.
#include <synod/admin_port.hpp>
#include <synod/append.hpp>
#include <synod/asio_runtime.hpp>
#include <synod/authority.hpp>
#include <synod/backup.hpp>
#include <synod/bytes.hpp>
#include <synod/checksum.hpp>
#include <synod/client.hpp>
#include <synod/client_options.hpp>
#include <synod/client_port.hpp>
#include <synod/cluster.hpp>
#include <synod/communicator.hpp>
#include <synod/communicator_wrapper.hpp>
#include <synod/component.hpp>
#include <synod/component_access.hpp>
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
#include <synod/entry.hpp>
#include <synod/event.hpp>
#include <synod/fault_injector.hpp>
#include <synod/fields.hpp>
#include <synod/file_system.hpp>
#include <synod/guarded_archive.hpp>
#include <synod/hash.hpp>
#include <synod/in_process_communicator.hpp>
#include <synod/journal.hpp>
#include <synod/leader.hpp>
#include <synod/limits.hpp>
#include <synod/memory_storage.hpp>
#include <synod/message.hpp>
#include <synod/monitor.hpp>
#include <synod/multicast_communicator.hpp>
#include <synod/network_status.hpp>
#include <synod/node.hpp>
#include <synod/node_link.hpp>
#include <synod/node_options.hpp>
#include <synod/node_status.hpp>
#include <synod/origin.hpp>
#include <synod/posix_file_system.hpp>
#include <synod/prng.hpp>
#include <synod/probe.hpp>
#include <synod/record.hpp>
#include <synod/replica.hpp>
#include <synod/replica_view.hpp>
#include <synod/request_options.hpp>
#include <synod/retry.hpp>
#include <synod/runtime.hpp>
#include <synod/serve.hpp>
#include <synod/simulation/check.hpp>
#include <synod/simulation/check_options.hpp>
#include <synod/simulation/check_result.hpp>
#include <synod/simulation/checker.hpp>
#include <synod/simulation/cluster.hpp>
#include <synod/simulation/compatibility.hpp>
#include <synod/simulation/diagram.hpp>
#include <synod/simulation/faults.hpp>
#include <synod/simulation/linearizability.hpp>
#include <synod/simulation/list_state.hpp>
#include <synod/simulation/minimize.hpp>
#include <synod/simulation/observer.hpp>
#include <synod/simulation/register_model.hpp>
#include <synod/simulation/scheduler.hpp>
#include <synod/simulation/simulated_disk.hpp>
#include <synod/simulation/simulated_network.hpp>
#include <synod/simulation/simulated_runtime.hpp>
#include <synod/simulation/timeline.hpp>
#include <synod/snapshot.hpp>
#include <synod/state.hpp>
#include <synod/state_machine.hpp>
#include <synod/status.hpp>
#include <synod/status_line.hpp>
#include <synod/storage.hpp>
#include <synod/tcp_communicator.hpp>
#include <synod/testing/communicator_contract.hpp>
#include <synod/testing/decoration_contract.hpp>
#include <synod/testing/decoration_life.hpp>
#include <synod/testing/filler.hpp>
#include <synod/testing/scripted_node.hpp>
#include <synod/testing/storage_contract.hpp>
#include <synod/testing/voter_contract.hpp>
#include <synod/tls.hpp>
#include <synod/tls_session.hpp>
#include <synod/tracer.hpp>
#include <synod/tuning.hpp>
#include <synod/typed_voter.hpp>
#include <synod/types.hpp>
#include <synod/users.hpp>
#include <synod/version.hpp>
#include <synod/voter.hpp>
#include <synod/wire.hpp>

void use_synod_admin_port_hpp() {
  gives<absl::Status>(any<synod::AdminPort&>().listen(any<const std::string &>()));
  { struct Has : synod::AdminPort { using synod::AdminPort::async_ask; }; }
  is_type<synod::AdminPort>();
}

void use_synod_append_hpp() {
  gives<synod::Importance>(synod::Importance::kGainLeadership);
  gives<synod::Importance>(synod::Importance::kMaintainLeadership);
  gives<synod::Importance>(synod::Importance::kMaintainOrFetch);
  is_field<synod::RoundNum>(any<synod::RoundRange&>().first);
  is_field<synod::RoundNum>(any<synod::RoundRange&>().last);
  gives<bool>(any<const synod::RoundRange&>().contains(any<synod::RoundNum>()));
  is_type<synod::RoundRange>();
  static_assert(std::semiregular<synod::RoundRange>);
  static_assert(std::equality_comparable<synod::RoundRange>);
  (void)synod::RoundRange{.first = any<synod::RoundNum>(), .last = any<synod::RoundNum>()};
  (void)synod::RoundRange{any<synod::RoundNum>(), any<synod::RoundNum>()};
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kClosed);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kRangeFull);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kDeadline);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kDecoration);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kNoState);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kWrongNode);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kInvalid);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kLost);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kNoQuorum);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kOverloaded);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kPassive);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kRoundTaken);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kShutDown);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kSessionEnded);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kReleased);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kStorage);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kTooLarge);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kUnacceptable);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kAlreadyApplied);
  gives<synod::AppendErrorKind>(synod::last_of(any<synod::AppendErrorKind>()));
  gives<synod::Fate>(synod::Fate::kDidNotHappen);
  gives<synod::Fate>(synod::Fate::kUnknown);
  gives<synod::Fate>(synod::Fate::kHappened);
  gives<synod::Fate>(synod::last_of(any<synod::Fate>()));
  is_field<synod::NodeId>(any<synod::Refusal&>().node);
  is_field<synod::VoteSections>(any<synod::Refusal&>().sections);
  (void)synod::Refusal::fields(any<synod::Refusal&>());
  is_type<synod::Refusal>();
  static_assert(std::semiregular<synod::Refusal>);
  (void)synod::Refusal{.node = any<synod::NodeId>(), .sections = any<synod::VoteSections>()};
  (void)synod::Refusal{any<synod::NodeId>(), any<synod::VoteSections>()};
  is_field<synod::EntryId>(any<synod::AppendError&>().id);
  is_field<synod::AppendErrorKind>(any<synod::AppendError&>().kind);
  is_field<synod::Fate>(any<synod::AppendError&>().fate);
  is_field<std::vector<synod::Refusal>>(any<synod::AppendError&>().abstentions);
  is_field<std::vector<synod::Refusal>>(any<synod::AppendError&>().rejections);
  gives<bool>(any<const synod::AppendError&>().curable());
  (void)synod::AppendError::fields(any<synod::AppendError&>());
  is_type<synod::AppendError>();
  static_assert(std::semiregular<synod::AppendError>);
  is_field<synod::EntryId>(any<synod::AppendReceipt&>().id);
  is_field<synod::RoundNum>(any<synod::AppendReceipt&>().round);
  is_field<synod::CoordNum>(any<synod::AppendReceipt&>().coord);
  is_field<bool>(any<synod::AppendReceipt&>().repeat);
  is_field<std::optional<synod::Payload>>(any<synod::AppendReceipt&>().kept_outcome);
  is_type<synod::AppendReceipt>();
  static_assert(std::semiregular<synod::AppendReceipt>);
  (void)synod::AppendReceipt{.id = any<synod::EntryId>(), .round = any<synod::RoundNum>(), .coord = any<synod::CoordNum>(), .repeat = any<bool>(), .kept_outcome = any<std::optional<synod::Payload>>()};
  (void)synod::AppendReceipt{any<synod::EntryId>(), any<synod::RoundNum>(), any<synod::CoordNum>(), any<bool>(), any<std::optional<synod::Payload>>()};
  gives<std::string_view>(synod::to_string(any<synod::AppendErrorKind>()));
  gives<std::string>(synod::reason_of(any<const synod::AppendError &>()));
  gives<std::string_view>(synod::to_string(any<synod::Fate>()));
}

void use_synod_asio_runtime_hpp() {
  static_assert(std::same_as<synod::Strand, asio::strand<asio::any_io_executor>>);
  (void)synod::AsioRuntime(any<const asio::any_io_executor &>());
  (void)synod::AsioRuntime(any<synod::Strand>());
  gives<const synod::Strand &>(any<const synod::AsioRuntime&>().strand());
  gives<synod::Timestamp>(synod::AsioRuntime::boot_time());
  gives<synod::Timestamp>(any<synod::AsioRuntime&>().now());
  any<synod::AsioRuntime&>().post(any<absl::AnyInvocable<void ()>>());
  any<synod::AsioRuntime&>().wake_at(any<synod::Timestamp>());
  any<synod::AsioRuntime&>().on_wake(any<absl::AnyInvocable<void ()>>());
  any<synod::AsioRuntime&>().rest();
  is_type<synod::AsioRuntime>();
  static_assert(std::derived_from<synod::AsioRuntime, synod::Runtime>);
}

void use_synod_authority_hpp() {
  gives<absl::StatusOr<synod::Authority>>(synod::Authority::create(any<const std::string &>(), any<const std::string &>(), any<std::chrono::seconds>()));
  gives<absl::StatusOr<synod::Authority>>(synod::Authority::open(any<const std::string &>()));
  gives<const std::string &>(any<const synod::Authority&>().cluster());
  gives<absl::Status>(any<const synod::Authority&>().issue(any<const synod::CertificateName &>(), any<std::chrono::seconds>(), any<const std::string &>()));
  is_type<synod::Authority>();
  static_assert(std::copyable<synod::Authority>);
}

void use_synod_backup_hpp() {
  gives<const std::uint32_t>(synod::BackupOptions::kKeepAll);
  is_field<std::uint32_t>(any<synod::BackupOptions&>().keep);
  is_type<synod::BackupOptions>();
  static_assert(std::semiregular<synod::BackupOptions>);
  (void)synod::BackupOptions{.keep = any<std::uint32_t>()};
  (void)synod::BackupOptions{any<std::uint32_t>()};
  is_field<std::string>(any<synod::Backup&>().path);
  is_field<synod::RoundNum>(any<synod::Backup&>().round);
  is_field<std::uint64_t>(any<synod::Backup&>().bytes);
  is_type<synod::Backup>();
  static_assert(std::semiregular<synod::Backup>);
  (void)synod::Backup{.path = any<std::string>(), .round = any<synod::RoundNum>(), .bytes = any<std::uint64_t>()};
  (void)synod::Backup{any<std::string>(), any<synod::RoundNum>(), any<std::uint64_t>()};
}

void use_synod_bytes_hpp() {
  static_assert(std::same_as<synod::Bytes, std::vector<std::byte>>);
  (void)synod::Payload();
  gives<synod::Payload>(synod::Payload::copy_of(any<std::span<const std::byte>>()));
  gives<synod::Payload>(synod::Payload::copy_of(any<std::string_view>()));
  gives<synod::Payload>(synod::Payload::of(any<synod::Bytes>()));
  (void)synod::Payload(any<std::shared_ptr<const void>>(), any<std::span<const std::byte>>());
  gives<std::span<const std::byte>>(any<const synod::Payload&>().bytes());
  gives<std::string_view>(any<const synod::Payload&>().text());
  gives<std::size_t>(any<const synod::Payload&>().size());
  gives<synod::Payload>(any<const synod::Payload&>().slice(any<std::size_t>(), any<std::size_t>()));
  is_type<synod::Payload>();
  static_assert(std::semiregular<synod::Payload>);
  static_assert(std::equality_comparable<synod::Payload>);
  (void)synod::ByteWriter(any<synod::Bytes &>());
  any<synod::ByteWriter&>().u8(any<std::uint8_t>());
  any<synod::ByteWriter&>().u32(any<std::uint32_t>());
  any<synod::ByteWriter&>().u64(any<std::uint64_t>());
  any<synod::ByteWriter&>().varint(any<std::uint64_t>());
  any<synod::ByteWriter&>().boolean(any<bool>());
  any<synod::ByteWriter&>().f64(any<double>());
  any<synod::ByteWriter&>().raw(any<std::span<const std::byte>>());
  any<synod::ByteWriter&>().bytes(any<std::span<const std::byte>>());
  any<synod::ByteWriter&>().text(any<std::string_view>());
  gives<synod::Bytes &>(any<synod::ByteWriter&>().out());
  is_type<synod::ByteWriter>();
  static_assert(std::copyable<synod::ByteWriter>);
  (void)synod::ByteReader(any<std::span<const std::byte>>());
  gives<std::uint8_t>(any<synod::ByteReader&>().u8());
  gives<std::uint32_t>(any<synod::ByteReader&>().u32());
  gives<std::uint64_t>(any<synod::ByteReader&>().u64());
  gives<std::uint64_t>(any<synod::ByteReader&>().varint());
  gives<bool>(any<synod::ByteReader&>().boolean());
  gives<double>(any<synod::ByteReader&>().f64());
  gives<std::span<const std::byte>>(any<synod::ByteReader&>().raw(any<std::size_t>()));
  gives<std::span<const std::byte>>(any<synod::ByteReader&>().bytes(any<std::size_t>()));
  gives<std::string_view>(any<synod::ByteReader&>().text(any<std::size_t>()));
  gives<std::size_t>(any<synod::ByteReader&>().count(any<std::size_t>(), any<std::size_t>()));
  any<synod::ByteReader&>().fail();
  gives<bool>(any<const synod::ByteReader&>().ok());
  gives<bool>(any<const synod::ByteReader&>().done());
  gives<std::size_t>(any<const synod::ByteReader&>().left());
  is_type<synod::ByteReader>();
  static_assert(std::copyable<synod::ByteReader>);
}

void use_synod_checksum_hpp() {
  gives<std::uint32_t>(synod::crc32c(any<std::span<const std::byte>>()));
  gives<std::uint32_t>(synod::crc32c(any<std::span<const std::byte>>(), any<std::uint32_t>()));
}

void use_synod_client_hpp() {
  static_assert(std::same_as<synod::ClientCorePtr, std::shared_ptr<synod::ClientCore>>);
  { using synod::Client; }
  { struct Has : synod::Client<Sample> { using synod::Client<Sample>::async_append; }; }
  { struct Has : synod::Client<Sample> { using synod::Client<Sample>::async_ask; }; }
  { struct Has : synod::Client<Sample> { using synod::Client<Sample>::async_close; }; }
  is_type<synod::Client<Sample>>();
  static_assert(std::move_constructible<synod::Client<Sample>>);
}

void use_synod_client_options_hpp() {
  is_field<std::vector<std::string>>(any<synod::ClientOptions&>().nodes);
  is_field<std::string>(any<synod::ClientOptions&>().cluster);
  is_field<synod::ClusterId>(any<synod::ClientOptions&>().cluster_id);
  is_field<synod::Duration>(any<synod::ClientOptions&>().timeout);
  is_field<synod::Duration>(any<synod::ClientOptions&>().patience);
  is_field<synod::Duration>(any<synod::ClientOptions&>().session_timeout);
  is_field<std::size_t>(any<synod::ClientOptions&>().requests_max);
  is_field<std::function<void (const std::string &)>>(any<synod::ClientOptions&>().trace);
  is_field<std::shared_ptr<synod::Tls>>(any<synod::ClientOptions&>().tls);
  is_type<synod::ClientOptions>();
  static_assert(std::semiregular<synod::ClientOptions>);
  (void)synod::ClientOptions{.nodes = any<std::vector<std::string>>(), .cluster = any<std::string>(), .cluster_id = any<synod::ClusterId>(), .timeout = any<synod::Duration>(), .patience = any<synod::Duration>(), .session_timeout = any<synod::Duration>(), .requests_max = any<std::size_t>(), .trace = any<std::function<void (const std::string &)>>(), .tls = any<std::shared_ptr<synod::Tls>>()};
  (void)synod::ClientOptions{any<std::vector<std::string>>(), any<std::string>(), any<synod::ClusterId>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<std::size_t>(), any<std::function<void (const std::string &)>>(), any<std::shared_ptr<synod::Tls>>()};
  (void)synod::ClientRequestOptions();
  is_field<synod::Duration>(any<synod::ClientRequestOptions&>().timeout);
  is_field<bool>(any<synod::ClientRequestOptions&>().until_certain);
  is_field<bool>(any<synod::ClientRequestOptions&>().stale);
  is_type<synod::ClientRequestOptions>();
  static_assert(std::semiregular<synod::ClientRequestOptions>);
}

void use_synod_client_port_hpp() {
  { using synod::NodeService; }
  (void)synod::NodeService<Sample>(any<const synod::Node<Sample> &>());
  gives<const std::string &>(any<const synod::NodeService<Sample>&>().name());
  gives<synod::ClusterId>(any<const synod::NodeService<Sample>&>().cluster());
  gives<bool>(any<const synod::NodeService<Sample>&>().uses_tls());
  any<synod::NodeService<Sample>&>().on_refused(any<synod::RefusalReason>(), any<std::string>());
  any<synod::NodeService<Sample>&>().open_session(any<synod::SessionOptions>(), any<absl::AnyInvocable<void (absl::StatusOr<synod::SessionId>)>>());
  any<synod::NodeService<Sample>&>().end_session(any<synod::SessionId>(), any<absl::AnyInvocable<void (absl::Status)>>());
  any<synod::NodeService<Sample>&>().append(any<const synod::Payload &>(), any<synod::AppendOptions>(), any<synod::ClientService::Done>());
  any<synod::NodeService<Sample>&>().ask(any<const synod::Payload &>(), any<synod::ReadOptions>(), any<synod::ClientService::Done>());
  is_type<synod::NodeService<Sample>>();
  static_assert(std::copyable<synod::NodeService<Sample>>);
  static_assert(std::derived_from<synod::NodeService<Sample>, synod::ClientService>);
  is_field<std::size_t>(any<synod::ClientPortOptions&>().clients_max);
  is_field<std::uint32_t>(any<synod::ClientPortOptions&>().request_bytes_max);
  is_field<std::size_t>(any<synod::ClientPortOptions&>().requests_max);
  is_field<std::size_t>(any<synod::ClientPortOptions&>().busy_bytes_max);
  is_field<std::size_t>(any<synod::ClientPortOptions&>().unsent_bytes_max);
  is_field<std::size_t>(any<synod::ClientPortOptions&>().large_requests_max);
  is_field<synod::Duration>(any<synod::ClientPortOptions&>().large_request_timeout);
  is_field<std::shared_ptr<synod::Tls>>(any<synod::ClientPortOptions&>().tls);
  is_field<std::optional<synod::Users>>(any<synod::ClientPortOptions&>().users);
  is_field<bool>(any<synod::ClientPortOptions&>().allow_plain);
  is_field<synod::Duration>(any<synod::ClientPortOptions&>().login_timeout);
  is_type<synod::ClientPortOptions>();
  static_assert(std::semiregular<synod::ClientPortOptions>);
  (void)synod::ClientPortOptions{.clients_max = any<std::size_t>(), .request_bytes_max = any<std::uint32_t>(), .requests_max = any<std::size_t>(), .busy_bytes_max = any<std::size_t>(), .unsent_bytes_max = any<std::size_t>(), .large_requests_max = any<std::size_t>(), .large_request_timeout = any<synod::Duration>(), .tls = any<std::shared_ptr<synod::Tls>>(), .users = any<std::optional<synod::Users>>(), .allow_plain = any<bool>(), .login_timeout = any<synod::Duration>()};
  (void)synod::ClientPortOptions{any<std::size_t>(), any<std::uint32_t>(), any<std::size_t>(), any<std::size_t>(), any<std::size_t>(), any<std::size_t>(), any<synod::Duration>(), any<std::shared_ptr<synod::Tls>>(), any<std::optional<synod::Users>>(), any<bool>(), any<synod::Duration>()};
  (void)synod::ClientPort(any<const asio::any_io_executor &>(), any<std::unique_ptr<synod::ClientService>>());
  (void)synod::ClientPort(any<const asio::any_io_executor &>(), any<std::unique_ptr<synod::ClientService>>(), any<synod::ClientPortOptions>());
  gives<absl::Status>(any<synod::ClientPort&>().listen(any<const std::string &>()));
  gives<std::string>(any<const synod::ClientPort&>().address());
  any<synod::ClientPort&>().serve(any<asio::ip::tcp::socket>());
  is_type<synod::ClientPort>();
}

void use_synod_cluster_hpp() {
  is_field<bool>(any<synod::Roles&>().propose);
  is_field<bool>(any<synod::Roles&>().accept);
  is_field<bool>(any<synod::Roles&>().learn);
  (void)synod::Roles::fields(any<synod::Roles&>());
  is_type<synod::Roles>();
  static_assert(std::semiregular<synod::Roles>);
  static_assert(std::equality_comparable<synod::Roles>);
  (void)synod::Roles{.propose = any<bool>(), .accept = any<bool>(), .learn = any<bool>()};
  (void)synod::Roles{any<bool>(), any<bool>(), any<bool>()};
  is_field<synod::NodeId>(any<synod::Member&>().id);
  is_field<synod::Roles>(any<synod::Member&>().roles);
  is_field<std::uint32_t>(any<synod::Member&>().weight);
  is_field<std::string>(any<synod::Member&>().address);
  (void)synod::Member::fields(any<synod::Member&>());
  is_type<synod::Member>();
  static_assert(std::semiregular<synod::Member>);
  static_assert(std::equality_comparable<synod::Member>);
  (void)synod::Member{.id = any<synod::NodeId>(), .roles = any<synod::Roles>(), .weight = any<std::uint32_t>(), .address = any<std::string>()};
  (void)synod::Member{any<synod::NodeId>(), any<synod::Roles>(), any<std::uint32_t>(), any<std::string>()};
  is_field<std::uint64_t>(any<synod::QuorumPolicy&>().phase1);
  is_field<std::uint64_t>(any<synod::QuorumPolicy&>().phase2);
  gives<synod::QuorumPolicy>(any<const synod::QuorumPolicy&>().sizes(any<std::uint64_t>()));
  (void)synod::QuorumPolicy::fields(any<synod::QuorumPolicy&>());
  is_type<synod::QuorumPolicy>();
  static_assert(std::semiregular<synod::QuorumPolicy>);
  static_assert(std::equality_comparable<synod::QuorumPolicy>);
  (void)synod::QuorumPolicy{.phase1 = any<std::uint64_t>(), .phase2 = any<std::uint64_t>()};
  (void)synod::QuorumPolicy{any<std::uint64_t>(), any<std::uint64_t>()};
  is_field<std::vector<synod::Member>>(any<synod::Cluster&>().members);
  is_field<synod::QuorumPolicy>(any<synod::Cluster&>().policy);
  gives<const synod::Member *>(any<const synod::Cluster&>().find(any<synod::NodeId>()));
  gives<bool>(any<const synod::Cluster&>().has_quorums(any<const std::vector<synod::NodeId> &>()));
  (void)synod::Cluster::fields(any<synod::Cluster&>());
  is_type<synod::Cluster>();
  static_assert(std::semiregular<synod::Cluster>);
  static_assert(std::equality_comparable<synod::Cluster>);
  (void)synod::Cluster{.members = any<std::vector<synod::Member>>(), .policy = any<synod::QuorumPolicy>()};
  (void)synod::Cluster{any<std::vector<synod::Member>>(), any<synod::QuorumPolicy>()};
  gives<std::string>(synod::refusal(any<const synod::Cluster &>(), any<std::size_t>()));
  is_field<synod::Member>(any<synod::GenesisMember&>().member);
  is_field<synod::Incarnation>(any<synod::GenesisMember&>().incarnation);
  (void)synod::GenesisMember::fields(any<synod::GenesisMember&>());
  is_type<synod::GenesisMember>();
  static_assert(std::semiregular<synod::GenesisMember>);
  static_assert(std::equality_comparable<synod::GenesisMember>);
  (void)synod::GenesisMember{.member = any<synod::Member>(), .incarnation = any<synod::Incarnation>()};
  (void)synod::GenesisMember{any<synod::Member>(), any<synod::Incarnation>()};
  is_field<std::vector<synod::GenesisMember>>(any<synod::GenesisMap&>().members);
  is_field<synod::QuorumPolicy>(any<synod::GenesisMap&>().policy);
  is_field<std::uint64_t>(any<synod::GenesisMap&>().origins_max);
  is_field<std::optional<synod::GenesisMember>>(any<synod::GenesisMap&>().survivor);
  is_field<synod::Version>(any<synod::GenesisMap&>().version);
  gives<synod::Cluster>(any<const synod::GenesisMap&>().cluster());
  gives<synod::Incarnation>(any<const synod::GenesisMap&>().incarnation_of(any<synod::NodeId>()));
  gives<bool>(any<const synod::GenesisMap&>().needs_no_memory(any<synod::NodeId>()));
  gives<bool>(any<const synod::GenesisMap&>().is_complete());
  (void)synod::GenesisMap::fields(any<synod::GenesisMap&>());
  is_type<synod::GenesisMap>();
  static_assert(std::semiregular<synod::GenesisMap>);
  static_assert(std::equality_comparable<synod::GenesisMap>);
  (void)synod::GenesisMap{.members = any<std::vector<synod::GenesisMember>>(), .policy = any<synod::QuorumPolicy>(), .origins_max = any<std::uint64_t>(), .survivor = any<std::optional<synod::GenesisMember>>(), .version = any<synod::Version>()};
  (void)synod::GenesisMap{any<std::vector<synod::GenesisMember>>(), any<synod::QuorumPolicy>(), any<std::uint64_t>(), any<std::optional<synod::GenesisMember>>(), any<synod::Version>()};
  gives<synod::ClusterId>(synod::identity_of(any<synod::ClusterId>(), any<const synod::GenesisMap &>()));
}

void use_synod_communicator_hpp() {
  is_field<synod::ClusterId>(any<synod::LocalIdentity&>().cluster);
  is_field<synod::NodeId>(any<synod::LocalIdentity&>().id);
  is_field<synod::Incarnation>(any<synod::LocalIdentity&>().incarnation);
  is_type<synod::LocalIdentity>();
  static_assert(std::semiregular<synod::LocalIdentity>);
  (void)synod::LocalIdentity{.cluster = any<synod::ClusterId>(), .id = any<synod::NodeId>(), .incarnation = any<synod::Incarnation>()};
  (void)synod::LocalIdentity{any<synod::ClusterId>(), any<synod::NodeId>(), any<synod::Incarnation>()};
  is_field<synod::NodeId>(any<synod::Received&>().from);
  is_field<synod::Incarnation>(any<synod::Received&>().incarnation);
  is_field<synod::Message>(any<synod::Received&>().message);
  is_field<synod::ClusterId>(any<synod::Received&>().cluster);
  is_field<bool>(any<synod::Received&>().reached);
  is_type<synod::Received>();
  static_assert(std::semiregular<synod::Received>);
  (void)synod::Received{.from = any<synod::NodeId>(), .incarnation = any<synod::Incarnation>(), .message = any<synod::Message>(), .cluster = any<synod::ClusterId>(), .reached = any<bool>()};
  (void)synod::Received{any<synod::NodeId>(), any<synod::Incarnation>(), any<synod::Message>(), any<synod::ClusterId>(), any<bool>()};
  any<synod::Receiver&>().receive(any<std::span<synod::Received>>());
  any<synod::Receiver&>().warn(any<std::string>());
  any<synod::Receiver&>().gone(any<synod::NodeId>());
  is_type<synod::Receiver>();
  { struct Own : synod::Receiver { void receive(std::span<synod::Received>) override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::Receiver { void warn(std::string) override; }; }
  { struct Own : synod::Receiver { void gone(synod::NodeId) override; }; }
  any<synod::Communicator&>().start(any<const synod::LocalIdentity &>(), any<synod::Receiver &>());
  any<synod::Communicator&>().belong(any<synod::ClusterId>());
  any<synod::Communicator&>().send(any<std::span<const synod::Outgoing>>());
  any<synod::Communicator&>().reach(any<const std::vector<synod::Member> &>());
  gives<std::string>(any<const synod::Communicator&>().address_refusal(any<const std::string &>()));
  gives<bool>(any<const synod::Communicator&>().shares_addresses());
  gives<synod::NetworkStatus>(any<const synod::Communicator&>().status());
  any<synod::Communicator&>().stop();
  is_type<synod::Communicator>();
  { struct Own : synod::Communicator { void start(const synod::LocalIdentity &, synod::Receiver &) override; void belong(synod::ClusterId) override; void send(std::span<const synod::Outgoing>) override; void reach(const std::vector<synod::Member> &) override; void stop() override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::Communicator { std::string address_refusal(const std::string &) const override; }; }
  { struct Own : synod::Communicator { bool shares_addresses() const override; }; }
  { struct Own : synod::Communicator { synod::NetworkStatus status() const override; }; }
}

void use_synod_communicator_wrapper_hpp() {
  (void)synod::CommunicatorWrapper(any<std::unique_ptr<synod::Communicator>>());
  any<synod::CommunicatorWrapper&>().start(any<const synod::LocalIdentity &>(), any<synod::Receiver &>());
  any<synod::CommunicatorWrapper&>().belong(any<synod::ClusterId>());
  any<synod::CommunicatorWrapper&>().send(any<std::span<const synod::Outgoing>>());
  any<synod::CommunicatorWrapper&>().reach(any<const std::vector<synod::Member> &>());
  gives<std::string>(any<const synod::CommunicatorWrapper&>().address_refusal(any<const std::string &>()));
  gives<bool>(any<const synod::CommunicatorWrapper&>().shares_addresses());
  gives<synod::NetworkStatus>(any<const synod::CommunicatorWrapper&>().status());
  any<synod::CommunicatorWrapper&>().stop();
  is_type<synod::CommunicatorWrapper>();
  static_assert(std::movable<synod::CommunicatorWrapper>);
  static_assert(std::derived_from<synod::CommunicatorWrapper, synod::Communicator>);
  { struct Own : synod::CommunicatorWrapper {  }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::CommunicatorWrapper { void start(const synod::LocalIdentity &, synod::Receiver &) override; }; }
  { struct Own : synod::CommunicatorWrapper { void belong(synod::ClusterId) override; }; }
  { struct Own : synod::CommunicatorWrapper { void send(std::span<const synod::Outgoing>) override; }; }
  { struct Own : synod::CommunicatorWrapper { void reach(const std::vector<synod::Member> &) override; }; }
  { struct Own : synod::CommunicatorWrapper { std::string address_refusal(const std::string &) const override; }; }
  { struct Own : synod::CommunicatorWrapper { bool shares_addresses() const override; }; }
  { struct Own : synod::CommunicatorWrapper { synod::NetworkStatus status() const override; }; }
  { struct Own : synod::CommunicatorWrapper { void stop() override; }; }
  { struct Own : synod::CommunicatorWrapper { void receive(std::span<synod::Received>) override; }; }
  { struct Own : synod::CommunicatorWrapper { void warn(std::string) override; }; }
  { struct Own : synod::CommunicatorWrapper { void gone(synod::NodeId) override; }; }
}

void use_synod_component_hpp() {
  is_field<synod::Duration>(any<synod::Countdown&>().timeout);
  is_field<synod::RoundNum>(any<synod::Countdown&>().used);
  is_field<synod::Duration>(any<synod::Countdown&>().silent);
  any<synod::Countdown&>().use(any<synod::RoundNum>());
  any<synod::Countdown&>().pass(any<const synod::TimeStep &>());
  gives<bool>(any<const synod::Countdown&>().has_ended());
  (void)synod::Countdown::fields(any<synod::Countdown&>());
  is_type<synod::Countdown>();
  static_assert(std::semiregular<synod::Countdown>);
  static_assert(std::equality_comparable<synod::Countdown>);
  (void)synod::Countdown{.timeout = any<synod::Duration>(), .used = any<synod::RoundNum>(), .silent = any<synod::Duration>()};
  (void)synod::Countdown{any<synod::Duration>(), any<synod::RoundNum>(), any<synod::Duration>()};
  gives<synod::ComponentTag>(any<const synod::Component&>().tag());
  gives<bool>(any<synod::Component&>().apply(any<synod::RoundNum>(), any<const synod::Payload &>()));
  gives<synod::Payload>(any<const synod::Component&>().save());
  gives<bool>(any<synod::Component&>().load(any<const synod::Payload &>()));
  gives<std::shared_ptr<const synod::Cluster>>(any<const synod::Component&>().cluster());
  gives<bool>(any<const synod::Component&>().may_change_members());
  gives<std::optional<std::uint64_t>>(any<const synod::Component&>().concurrency());
  gives<synod::Duration>(any<const synod::Component&>().shortest_timeout());
  any<synod::Component&>().pass(any<synod::RoundNum>(), any<const synod::TimeStep &>());
  is_type<synod::Component>();
  static_assert(std::equality_comparable<synod::Component>);
  { struct Own : synod::Component { synod::ComponentTag tag() const override; bool apply(synod::RoundNum, const synod::Payload &) override; synod::Payload save() const override; bool load(const synod::Payload &) override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::Component { std::shared_ptr<const synod::Cluster> cluster() const override; }; }
  { struct Own : synod::Component { bool may_change_members() const override; }; }
  { struct Own : synod::Component { std::optional<std::uint64_t> concurrency() const override; }; }
  { struct Own : synod::Component { synod::Duration shortest_timeout() const override; }; }
  { struct Own : synod::Component { void pass(synod::RoundNum, const synod::TimeStep &) override; }; }
}

void use_synod_component_access_hpp() {
  { using synod::read_component; }
  { using synod::append_to; }
  { using synod::may_change; }
}

void use_synod_decoration_hpp() {
  static_assert(std::same_as<synod::AppendDone, absl::AnyInvocable<void (absl::StatusOr<synod::AppendReceipt>)>>);
  is_field<synod::Entry>(any<synod::AppendRequest&>().entry);
  is_field<synod::Importance>(any<synod::AppendRequest&>().importance);
  is_field<synod::RoundRange>(any<synod::AppendRequest&>().rounds);
  is_field<synod::Timestamp>(any<synod::AppendRequest&>().deadline);
  is_field<synod::NodeId>(any<synod::AppendRequest&>().on_behalf_of);
  is_field<bool>(any<synod::AppendRequest&>().is_first);
  is_field<bool>(any<synod::AppendRequest&>().until_certain);
  is_field<synod::Duration>(any<synod::AppendRequest&>().certain_within);
  is_field<std::shared_ptr<synod::RetryPolicy>>(any<synod::AppendRequest&>().retry);
  is_field<synod::AppendDone>(any<synod::AppendRequest&>().done);
  is_type<synod::AppendRequest>();
  static_assert(std::default_initializable<synod::AppendRequest>);
  static_assert(std::movable<synod::AppendRequest>);
  (void)synod::AppendRequest{.entry = any<synod::Entry>(), .importance = any<synod::Importance>(), .rounds = any<synod::RoundRange>(), .deadline = any<synod::Timestamp>(), .on_behalf_of = any<synod::NodeId>(), .is_first = any<bool>(), .until_certain = any<bool>(), .certain_within = any<synod::Duration>(), .retry = any<std::shared_ptr<synod::RetryPolicy>>(), .done = any<synod::AppendDone>()};
  (void)synod::AppendRequest{any<synod::Entry>(), any<synod::Importance>(), any<synod::RoundRange>(), any<synod::Timestamp>(), any<synod::NodeId>(), any<bool>(), any<bool>(), any<synod::Duration>(), any<std::shared_ptr<synod::RetryPolicy>>(), any<synod::AppendDone>()};
  is_field<synod::Timestamp>(any<synod::ReadRequest&>().deadline);
  is_field<absl::AnyInvocable<void (absl::Status)>>(any<synod::ReadRequest&>().done);
  is_field<synod::Duration>(any<synod::ReadRequest&>().lease);
  is_field<bool>(any<synod::ReadRequest&>().only_by_lease);
  is_type<synod::ReadRequest>();
  static_assert(std::default_initializable<synod::ReadRequest>);
  static_assert(std::movable<synod::ReadRequest>);
  (void)synod::ReadRequest{.deadline = any<synod::Timestamp>(), .done = any<absl::AnyInvocable<void (absl::Status)>>(), .lease = any<synod::Duration>(), .only_by_lease = any<bool>()};
  (void)synod::ReadRequest{any<synod::Timestamp>(), any<absl::AnyInvocable<void (absl::Status)>>(), any<synod::Duration>(), any<bool>()};
  is_field<std::vector<std::string>>(any<synod::Command&>().words);
  is_field<absl::AnyInvocable<void (absl::StatusOr<std::string>)>>(any<synod::Command&>().done);
  is_type<synod::Command>();
  static_assert(std::default_initializable<synod::Command>);
  static_assert(std::movable<synod::Command>);
  (void)synod::Command{.words = any<std::vector<std::string>>(), .done = any<absl::AnyInvocable<void (absl::StatusOr<std::string>)>>()};
  (void)synod::Command{any<std::vector<std::string>>(), any<absl::AnyInvocable<void (absl::StatusOr<std::string>)>>()};
  gives<synod::AppendVerdict>(synod::AppendVerdict::kProceed);
  gives<synod::AppendVerdict>(synod::AppendVerdict::kHeld);
  gives<synod::AppendVerdict>(synod::AppendVerdict::kTaken);
  gives<synod::ReadVerdict>(synod::ReadVerdict::kProceed);
  gives<synod::ReadVerdict>(synod::ReadVerdict::kServeNow);
  gives<synod::ReadVerdict>(synod::ReadVerdict::kTaken);
  gives<synod::Timestamp>(any<const synod::DecorationContext&>().now());
  gives<synod::ReplicaView>(any<const synod::DecorationContext&>().replica());
  gives<synod::Leader>(any<const synod::DecorationContext&>().leader());
  gives<std::vector<synod::PeerStatus>>(any<const synod::DecorationContext&>().peers());
  gives<const synod::StateMachine &>(any<const synod::DecorationContext&>().state());
  { struct Has : synod::DecorationContext { using synod::DecorationContext::component; }; }
  gives<std::string>(any<const synod::DecorationContext&>().address_refusal(any<const std::string &>()));
  gives<bool>(any<const synod::DecorationContext&>().shares_addresses());
  gives<synod::Prng &>(any<synod::DecorationContext&>().prng());
  any<synod::DecorationContext&>().append(any<synod::AppendRequest>());
  any<synod::DecorationContext&>().read(any<synod::ReadRequest>());
  any<synod::DecorationContext&>().resume(any<const synod::EntryId &>());
  any<synod::DecorationContext&>().fail(any<const synod::EntryId &>(), any<synod::AppendError>());
  any<synod::DecorationContext&>().fetch(any<synod::FetchRange>());
  any<synod::DecorationContext&>().send(any<std::span<const synod::NodeId>>(), any<std::span<const std::byte>>());
  any<synod::DecorationContext&>().eject(any<synod::Eject>());
  any<synod::DecorationContext&>().transfer_leadership(any<synod::NodeId>());
  any<synod::DecorationContext&>().take_snapshot();
  any<synod::DecorationContext&>().warn(any<std::string>());
  is_type<synod::DecorationContext>();
  { struct Own : synod::DecorationContext { synod::Timestamp now() const override; synod::ReplicaView replica() const override; synod::Leader leader() const override; std::vector<synod::PeerStatus> peers() const override; const synod::StateMachine & state() const override; std::string address_refusal(const std::string &) const override; synod::Prng & prng() override; void append(synod::AppendRequest) override; void read(synod::ReadRequest) override; void resume(const synod::EntryId &) override; void fail(const synod::EntryId &, synod::AppendError) override; void fetch(synod::FetchRange) override; void send(std::span<const synod::NodeId>, std::span<const std::byte>) override; void eject(synod::Eject) override; void transfer_leadership(synod::NodeId) override; void take_snapshot() override; void warn(std::string) override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::DecorationContext { bool shares_addresses() const override; }; }
  gives<std::uint64_t>(synod::draw_id(any<synod::DecorationContext &>()));
  gives<std::string_view>(any<const synod::Decoration&>().name());
  any<synod::Decoration&>().on_start(any<synod::DecorationContext &>());
  any<synod::Decoration&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  any<synod::Decoration&>().on_message(any<synod::DecorationContext &>(), any<synod::NodeId>(), any<std::span<const std::byte>>());
  gives<synod::Timestamp>(any<const synod::Decoration&>().deadline());
  any<synod::Decoration&>().on_deadline(any<synod::DecorationContext &>());
  gives<synod::AppendVerdict>(any<synod::Decoration&>().on_append(any<synod::DecorationContext &>(), any<const synod::AppendRequest &>()));
  gives<synod::ReadVerdict>(any<synod::Decoration&>().on_read(any<synod::DecorationContext &>(), any<synod::ReadRequest &>()));
  gives<std::unique_ptr<synod::Voter>>(any<synod::Decoration&>().wrap_voter(any<std::unique_ptr<synod::Voter>>()));
  gives<std::vector<std::string_view>>(any<const synod::Decoration&>().commands());
  any<synod::Decoration&>().on_command(any<synod::Command>());
  any<synod::Decoration&>().on_shut_down(any<synod::DecorationContext &>());
  is_type<synod::Decoration>();
  { struct Own : synod::Decoration { std::string_view name() const override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::Decoration { void on_start(synod::DecorationContext &) override; }; }
  { struct Own : synod::Decoration { void on_event(synod::DecorationContext &, const synod::Event &) override; }; }
  { struct Own : synod::Decoration { void on_message(synod::DecorationContext &, synod::NodeId, std::span<const std::byte>) override; }; }
  { struct Own : synod::Decoration { synod::Timestamp deadline() const override; }; }
  { struct Own : synod::Decoration { void on_deadline(synod::DecorationContext &) override; }; }
  { struct Own : synod::Decoration { synod::AppendVerdict on_append(synod::DecorationContext &, const synod::AppendRequest &) override; }; }
  { struct Own : synod::Decoration { synod::ReadVerdict on_read(synod::DecorationContext &, synod::ReadRequest &) override; }; }
  { struct Own : synod::Decoration { std::unique_ptr<synod::Voter> wrap_voter(std::unique_ptr<synod::Voter>) override; }; }
  { struct Own : synod::Decoration { std::vector<std::string_view> commands() const override; }; }
  { struct Own : synod::Decoration { void on_command(synod::Command) override; }; }
  { struct Own : synod::Decoration { void on_shut_down(synod::DecorationContext &) override; }; }
}

void use_synod_decorations_autofill_hpp() {
  is_field<synod::Duration>(any<synod::Autofill::Options&>().delay);
  is_field<std::uint64_t>(any<synod::Autofill::Options&>().batch_rounds);
  is_field<synod::Duration>(any<synod::Autofill::Options&>().retry_after);
  is_type<synod::Autofill::Options>();
  static_assert(std::semiregular<synod::Autofill::Options>);
  (void)synod::Autofill::Options{.delay = any<synod::Duration>(), .batch_rounds = any<std::uint64_t>(), .retry_after = any<synod::Duration>()};
  (void)synod::Autofill::Options{any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>()};
  (void)synod::Autofill();
  (void)synod::Autofill(any<synod::Autofill::Options>());
  any<synod::Autofill&>().set_options(any<synod::Autofill::Options>());
  gives<std::string_view>(any<const synod::Autofill&>().name());
  any<synod::Autofill&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  gives<synod::Timestamp>(any<const synod::Autofill&>().deadline());
  any<synod::Autofill&>().on_deadline(any<synod::DecorationContext &>());
  is_type<synod::Autofill>();
  static_assert(std::semiregular<synod::Autofill>);
  static_assert(std::derived_from<synod::Autofill, synod::Decoration>);
}

void use_synod_decorations_catch_up_hpp() {
  is_field<std::uint64_t>(any<synod::CatchUp::Options&>().range_rounds);
  is_field<std::uint64_t>(any<synod::CatchUp::Options&>().range_bytes);
  is_field<std::uint32_t>(any<synod::CatchUp::Options&>().in_flight_max);
  is_field<synod::Duration>(any<synod::CatchUp::Options&>().timeout);
  is_type<synod::CatchUp::Options>();
  static_assert(std::semiregular<synod::CatchUp::Options>);
  (void)synod::CatchUp::Options{.range_rounds = any<std::uint64_t>(), .range_bytes = any<std::uint64_t>(), .in_flight_max = any<std::uint32_t>(), .timeout = any<synod::Duration>()};
  (void)synod::CatchUp::Options{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<synod::Duration>()};
  (void)synod::CatchUp();
  (void)synod::CatchUp(any<synod::CatchUp::Options>());
  any<synod::CatchUp&>().set_options(any<synod::CatchUp::Options>());
  gives<std::string_view>(any<const synod::CatchUp&>().name());
  any<synod::CatchUp&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  gives<synod::Timestamp>(any<const synod::CatchUp&>().deadline());
  any<synod::CatchUp&>().on_deadline(any<synod::DecorationContext &>());
  is_type<synod::CatchUp>();
  static_assert(std::semiregular<synod::CatchUp>);
  static_assert(std::derived_from<synod::CatchUp, synod::Decoration>);
}

void use_synod_decorations_delegation_hpp() {
  is_field<synod::Duration>(any<synod::Delegation::Options&>().resend_after);
  is_field<std::size_t>(any<synod::Delegation::Options&>().message_bytes);
  is_field<std::size_t>(any<synod::Delegation::Options&>().window_bytes_max);
  is_type<synod::Delegation::Options>();
  static_assert(std::semiregular<synod::Delegation::Options>);
  (void)synod::Delegation::Options{.resend_after = any<synod::Duration>(), .message_bytes = any<std::size_t>(), .window_bytes_max = any<std::size_t>()};
  (void)synod::Delegation::Options{any<synod::Duration>(), any<std::size_t>(), any<std::size_t>()};
  is_field<std::uint64_t>(any<synod::Delegation::Stats&>().forwarded);
  is_field<std::uint64_t>(any<synod::Delegation::Stats&>().served);
  is_type<synod::Delegation::Stats>();
  static_assert(std::semiregular<synod::Delegation::Stats>);
  (void)synod::Delegation::Stats{.forwarded = any<std::uint64_t>(), .served = any<std::uint64_t>()};
  (void)synod::Delegation::Stats{any<std::uint64_t>(), any<std::uint64_t>()};
  (void)synod::Delegation();
  (void)synod::Delegation(any<synod::Delegation::Options>());
  gives<const synod::Delegation::Stats &>(any<const synod::Delegation&>().stats());
  gives<std::size_t>(any<const synod::Delegation&>().waiting());
  any<synod::Delegation&>().set_options(any<synod::Delegation::Options>());
  gives<std::string_view>(any<const synod::Delegation&>().name());
  any<synod::Delegation&>().on_start(any<synod::DecorationContext &>());
  any<synod::Delegation&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  any<synod::Delegation&>().on_message(any<synod::DecorationContext &>(), any<synod::NodeId>(), any<std::span<const std::byte>>());
  gives<synod::Timestamp>(any<const synod::Delegation&>().deadline());
  any<synod::Delegation&>().on_deadline(any<synod::DecorationContext &>());
  gives<synod::AppendVerdict>(any<synod::Delegation&>().on_append(any<synod::DecorationContext &>(), any<const synod::AppendRequest &>()));
  gives<synod::ReadVerdict>(any<synod::Delegation&>().on_read(any<synod::DecorationContext &>(), any<synod::ReadRequest &>()));
  any<synod::Delegation&>().on_shut_down(any<synod::DecorationContext &>());
  is_type<synod::Delegation>();
  static_assert(std::default_initializable<synod::Delegation>);
  static_assert(std::derived_from<synod::Delegation, synod::Decoration>);
}

void use_synod_decorations_ensure_leadership_hpp() {
  is_field<std::map<synod::NodeId, int>>(any<synod::EnsureLeadership::Options&>().priorities);
  is_field<synod::Duration>(any<synod::EnsureLeadership::Options&>().probation);
  is_field<synod::Duration>(any<synod::EnsureLeadership::Options&>().slow_write);
  is_type<synod::EnsureLeadership::Options>();
  static_assert(std::semiregular<synod::EnsureLeadership::Options>);
  (void)synod::EnsureLeadership::Options{.priorities = any<std::map<synod::NodeId, int>>(), .probation = any<synod::Duration>(), .slow_write = any<synod::Duration>()};
  (void)synod::EnsureLeadership::Options{any<std::map<synod::NodeId, int>>(), any<synod::Duration>(), any<synod::Duration>()};
  (void)synod::EnsureLeadership();
  (void)synod::EnsureLeadership(any<synod::EnsureLeadership::Options>());
  any<synod::EnsureLeadership&>().set_options(any<synod::EnsureLeadership::Options>());
  gives<std::string_view>(any<const synod::EnsureLeadership&>().name());
  any<synod::EnsureLeadership&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  gives<synod::Timestamp>(any<const synod::EnsureLeadership&>().deadline());
  any<synod::EnsureLeadership&>().on_deadline(any<synod::DecorationContext &>());
  is_type<synod::EnsureLeadership>();
  static_assert(std::semiregular<synod::EnsureLeadership>);
  static_assert(std::derived_from<synod::EnsureLeadership, synod::Decoration>);
}

void use_synod_decorations_heartbeats_hpp() {
  is_field<synod::Duration>(any<synod::Heartbeats::Options&>().interval);
  is_field<synod::Duration>(any<synod::Heartbeats::Options&>().leader_interval);
  is_field<std::uint32_t>(any<synod::Heartbeats::Options&>().jitter_percent);
  is_field<std::function<synod::Entry ()>>(any<synod::Heartbeats::Options&>().make_entry);
  is_type<synod::Heartbeats::Options>();
  static_assert(std::semiregular<synod::Heartbeats::Options>);
  (void)synod::Heartbeats::Options{.interval = any<synod::Duration>(), .leader_interval = any<synod::Duration>(), .jitter_percent = any<std::uint32_t>(), .make_entry = any<std::function<synod::Entry ()>>()};
  (void)synod::Heartbeats::Options{any<synod::Duration>(), any<synod::Duration>(), any<std::uint32_t>(), any<std::function<synod::Entry ()>>()};
  (void)synod::Heartbeats();
  (void)synod::Heartbeats(any<synod::Heartbeats::Options>());
  gives<std::uint64_t>(any<const synod::Heartbeats&>().appended());
  any<synod::Heartbeats&>().set_options(any<synod::Heartbeats::Options>());
  gives<std::string_view>(any<const synod::Heartbeats&>().name());
  any<synod::Heartbeats&>().on_start(any<synod::DecorationContext &>());
  any<synod::Heartbeats&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  any<synod::Heartbeats&>().on_message(any<synod::DecorationContext &>(), any<synod::NodeId>(), any<std::span<const std::byte>>());
  gives<synod::Timestamp>(any<const synod::Heartbeats&>().deadline());
  any<synod::Heartbeats&>().on_deadline(any<synod::DecorationContext &>());
  is_type<synod::Heartbeats>();
  static_assert(std::semiregular<synod::Heartbeats>);
  static_assert(std::derived_from<synod::Heartbeats, synod::Decoration>);
}

void use_synod_decorations_leases_hpp() {
  gives<synod::LeaseChange::Kind>(synod::LeaseChange::Kind::kTaken);
  gives<synod::LeaseChange::Kind>(synod::LeaseChange::Kind::kReleased);
  gives<synod::LeaseChange::Kind>(synod::LeaseChange::Kind::kExpired);
  is_field<synod::LeaseChange::Kind>(any<synod::LeaseChange&>().kind);
  is_field<std::string>(any<synod::LeaseChange&>().name);
  is_field<std::uint64_t>(any<synod::LeaseChange&>().token);
  is_field<synod::RoundNum>(any<synod::LeaseChange&>().round);
  is_type<synod::LeaseChange>();
  static_assert(std::semiregular<synod::LeaseChange>);
  static_assert(std::equality_comparable<synod::LeaseChange>);
  (void)synod::LeaseChange{.kind = any<synod::LeaseChange::Kind>(), .name = any<std::string>(), .token = any<std::uint64_t>(), .round = any<synod::RoundNum>()};
  (void)synod::LeaseChange{any<synod::LeaseChange::Kind>(), any<std::string>(), any<std::uint64_t>(), any<synod::RoundNum>()};
  gives<const synod::ComponentTag>(synod::Leases::kTag);
  gives<const std::string_view>(synod::Leases::kName);
  gives<const std::size_t>(synod::Leases::kClaimsMax);
  gives<const std::size_t>(synod::Leases::kNameBytesMax);
  gives<const synod::Duration>(synod::Leases::kDurationMin);
  gives<const synod::Duration>(synod::Leases::kDurationMax);
  is_field<std::uint64_t>(any<synod::Leases::Claim&>().id);
  is_field<synod::NodeId>(any<synod::Leases::Claim&>().node);
  is_field<synod::Countdown>(any<synod::Leases::Claim&>().countdown);
  (void)synod::Leases::Claim::fields(any<synod::Leases::Claim&>());
  is_type<synod::Leases::Claim>();
  static_assert(std::semiregular<synod::Leases::Claim>);
  (void)synod::Leases::Claim{.id = any<std::uint64_t>(), .node = any<synod::NodeId>(), .countdown = any<synod::Countdown>()};
  (void)synod::Leases::Claim{any<std::uint64_t>(), any<synod::NodeId>(), any<synod::Countdown>()};
  is_field<std::uint64_t>(any<synod::Leases::Line&>().token);
  is_field<std::vector<synod::Leases::Claim>>(any<synod::Leases::Line&>().claims);
  (void)synod::Leases::Line::fields(any<synod::Leases::Line&>());
  is_type<synod::Leases::Line>();
  static_assert(std::semiregular<synod::Leases::Line>);
  (void)synod::Leases::Line{.token = any<std::uint64_t>(), .claims = any<std::vector<synod::Leases::Claim>>()};
  (void)synod::Leases::Line{any<std::uint64_t>(), any<std::vector<synod::Leases::Claim>>()};
  static_assert(std::same_as<synod::Leases::Lines, std::map<std::string, synod::Leases::Line, std::less<>>>);
  gives<bool>(any<const synod::Leases&>().is_held(any<std::string_view>(), any<std::uint64_t>()));
  gives<const synod::Leases::Line *>(any<const synod::Leases&>().find(any<std::string_view>()));
  gives<const synod::Leases::Lines &>(any<const synod::Leases&>().lines());
  gives<bool>(any<const synod::Leases&>().is_full());
  gives<synod::ComponentTag>(any<const synod::Leases&>().tag());
  gives<bool>(any<synod::Leases&>().apply(any<synod::RoundNum>(), any<const synod::Payload &>()));
  gives<synod::Payload>(any<const synod::Leases&>().save());
  gives<bool>(any<synod::Leases&>().load(any<const synod::Payload &>()));
  gives<synod::Duration>(any<const synod::Leases&>().shortest_timeout());
  any<synod::Leases&>().pass(any<synod::RoundNum>(), any<const synod::TimeStep &>());
  is_type<synod::Leases>();
  static_assert(std::semiregular<synod::Leases>);
  static_assert(std::equality_comparable<synod::Leases>);
  static_assert(std::derived_from<synod::Leases, synod::Component>);
  (void)synod::LeaseOptions(any<synod::Duration>(), any<synod::Duration>());
  is_field<synod::Duration>(any<synod::LeaseOptions&>().duration);
  is_field<synod::Duration>(any<synod::LeaseOptions&>().wait);
  is_type<synod::LeaseOptions>();
  static_assert(std::copyable<synod::LeaseOptions>);
  (void)synod::Lease();
  gives<bool>(any<const synod::Lease&>().is_held());
  gives<synod::Duration>(any<const synod::Lease&>().remaining());
  gives<bool>(any<const synod::Lease&>().has_ended());
  gives<std::uint64_t>(any<const synod::Lease&>().token());
  any<synod::Lease&>().release();
  is_type<synod::Lease>();
  static_assert(std::default_initializable<synod::Lease>);
  static_assert(std::movable<synod::Lease>);
  gives<const std::string_view>(synod::Leaser::kName);
  static_assert(std::same_as<synod::Leaser::Taken, absl::AnyInvocable<void (absl::StatusOr<synod::Lease>)>>);
  (void)synod::Leaser();
  any<synod::Leaser&>().take(any<std::string>(), any<synod::LeaseOptions>(), any<std::shared_ptr<synod::NodeLink>>(), any<synod::Leaser::Taken>());
  synod::Leaser::release(any<synod::Lease &>(), any<absl::AnyInvocable<void (absl::Status)>>());
  gives<std::string_view>(any<const synod::Leaser&>().name());
  any<synod::Leaser&>().on_start(any<synod::DecorationContext &>());
  any<synod::Leaser&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  gives<synod::Timestamp>(any<const synod::Leaser&>().deadline());
  any<synod::Leaser&>().on_deadline(any<synod::DecorationContext &>());
  gives<std::vector<std::string_view>>(any<const synod::Leaser&>().commands());
  any<synod::Leaser&>().on_command(any<synod::Command>());
  any<synod::Leaser&>().on_shut_down(any<synod::DecorationContext &>());
  is_type<synod::Leaser>();
  static_assert(std::semiregular<synod::Leaser>);
  static_assert(std::derived_from<synod::Leaser, synod::Decoration>);
  { using synod::async_take_lease; }
  { using synod::async_release_lease; }
}

void use_synod_decorations_master_leases_hpp() {
  is_field<synod::Duration>(any<synod::MasterLeases::Options&>().duration);
  is_type<synod::MasterLeases::Options>();
  static_assert(std::semiregular<synod::MasterLeases::Options>);
  (void)synod::MasterLeases::Options{.duration = any<synod::Duration>()};
  (void)synod::MasterLeases::Options{any<synod::Duration>()};
  (void)synod::MasterLeases();
  (void)synod::MasterLeases(any<synod::MasterLeases::Options>());
  any<synod::MasterLeases&>().set_options(any<synod::MasterLeases::Options>());
  gives<std::string_view>(any<const synod::MasterLeases&>().name());
  gives<synod::ReadVerdict>(any<synod::MasterLeases&>().on_read(any<synod::DecorationContext &>(), any<synod::ReadRequest &>()));
  is_type<synod::MasterLeases>();
  static_assert(std::semiregular<synod::MasterLeases>);
  static_assert(std::derived_from<synod::MasterLeases, synod::Decoration>);
}

void use_synod_decorations_membership_hpp() {
  is_field<synod::NodeId>(any<synod::Promotion&>().node);
  is_field<synod::NodeId>(any<synod::Promotion&>().replaces);
  (void)synod::Promotion::fields(any<synod::Promotion&>());
  is_type<synod::Promotion>();
  static_assert(std::semiregular<synod::Promotion>);
  static_assert(std::equality_comparable<synod::Promotion>);
  (void)synod::Promotion{.node = any<synod::NodeId>(), .replaces = any<synod::NodeId>()};
  (void)synod::Promotion{any<synod::NodeId>(), any<synod::NodeId>()};
  is_field<synod::NodeId>(any<synod::Swap&>().node);
  is_field<synod::Member>(any<synod::Swap&>().replaced);
  (void)synod::Swap::fields(any<synod::Swap&>());
  is_type<synod::Swap>();
  static_assert(std::semiregular<synod::Swap>);
  static_assert(std::equality_comparable<synod::Swap>);
  (void)synod::Swap{.node = any<synod::NodeId>(), .replaced = any<synod::Member>()};
  (void)synod::Swap{any<synod::NodeId>(), any<synod::Member>()};
  is_field<synod::Cluster>(any<synod::Roster&>().cluster);
  is_field<std::vector<synod::Promotion>>(any<synod::Roster&>().promotions);
  is_field<std::vector<synod::Swap>>(any<synod::Roster&>().swaps);
  (void)synod::Roster::fields(any<synod::Roster&>());
  is_type<synod::Roster>();
  static_assert(std::semiregular<synod::Roster>);
  static_assert(std::equality_comparable<synod::Roster>);
  (void)synod::Roster{.cluster = any<synod::Cluster>(), .promotions = any<std::vector<synod::Promotion>>(), .swaps = any<std::vector<synod::Swap>>()};
  (void)synod::Roster{any<synod::Cluster>(), any<std::vector<synod::Promotion>>(), any<std::vector<synod::Swap>>()};
  gives<const synod::ComponentTag>(synod::Membership::kTag);
  gives<const std::string_view>(synod::Membership::kName);
  gives<const synod::Roster *>(any<const synod::Membership&>().roster());
  gives<std::uint64_t>(any<const synod::Membership&>().version());
  gives<std::optional<std::uint64_t>>(any<const synod::Membership&>().author_of(any<std::uint64_t>()));
  gives<synod::ComponentTag>(any<const synod::Membership&>().tag());
  gives<bool>(any<synod::Membership&>().apply(any<synod::RoundNum>(), any<const synod::Payload &>()));
  gives<synod::Payload>(any<const synod::Membership&>().save());
  gives<bool>(any<synod::Membership&>().load(any<const synod::Payload &>()));
  gives<std::shared_ptr<const synod::Cluster>>(any<const synod::Membership&>().cluster());
  gives<bool>(any<const synod::Membership&>().may_change_members());
  is_type<synod::Membership>();
  static_assert(std::semiregular<synod::Membership>);
  static_assert(std::equality_comparable<synod::Membership>);
  static_assert(std::derived_from<synod::Membership, synod::Component>);
  (void)synod::MemberChange();
  gives<synod::MemberChange &>(any<synod::MemberChange&>().add(any<synod::NodeId>(), any<std::string>()));
  gives<synod::MemberChange &>(any<synod::MemberChange&>().add_learner(any<synod::NodeId>(), any<std::string>()));
  gives<synod::MemberChange &>(any<synod::MemberChange&>().replace(any<synod::NodeId>(), any<synod::NodeId>(), any<std::string>()));
  gives<synod::MemberChange &>(any<synod::MemberChange&>().promote(any<synod::NodeId>()));
  gives<synod::MemberChange &>(any<synod::MemberChange&>().remove(any<synod::NodeId>()));
  gives<synod::MemberChange &>(any<synod::MemberChange&>().set_address(any<synod::NodeId>(), any<std::string>()));
  gives<synod::MemberChange &>(any<synod::MemberChange&>().set_weight(any<synod::NodeId>(), any<std::uint32_t>()));
  gives<synod::MemberChange &>(any<synod::MemberChange&>().set_quorums(any<synod::QuorumPolicy>()));
  gives<synod::MemberChange &>(any<synod::MemberChange&>().force());
  gives<synod::MemberChange &>(any<synod::MemberChange&>().within(any<synod::Duration>()));
  gives<absl::StatusOr<synod::Roster>>(any<const synod::MemberChange&>().applied_to(any<synod::Roster>(), any<bool>()));
  gives<absl::StatusOr<synod::Roster>>(any<const synod::MemberChange&>().applied_to(any<synod::Roster>(), any<bool>(), any<bool>()));
  gives<bool>(any<const synod::MemberChange&>().adds(any<synod::NodeId>()));
  gives<bool>(any<const synod::MemberChange&>().is_forced());
  gives<synod::Duration>(any<const synod::MemberChange&>().wait());
  is_type<synod::MemberChange>();
  static_assert(std::semiregular<synod::MemberChange>);
  gives<bool>(synod::change_goes_on(any<const absl::Status &>()));
  gives<const std::string_view>(synod::MemberControl::kName);
  static_assert(std::same_as<synod::MemberControl::Done, absl::AnyInvocable<void (absl::Status)>>);
  (void)synod::MemberControl();
  any<synod::MemberControl&>().change(any<synod::MemberChange>(), any<synod::MemberControl::Done>());
  gives<std::string_view>(any<const synod::MemberControl&>().name());
  any<synod::MemberControl&>().on_start(any<synod::DecorationContext &>());
  any<synod::MemberControl&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  any<synod::MemberControl&>().on_message(any<synod::DecorationContext &>(), any<synod::NodeId>(), any<std::span<const std::byte>>());
  gives<synod::Timestamp>(any<const synod::MemberControl&>().deadline());
  any<synod::MemberControl&>().on_deadline(any<synod::DecorationContext &>());
  gives<std::vector<std::string_view>>(any<const synod::MemberControl&>().commands());
  any<synod::MemberControl&>().on_command(any<synod::Command>());
  any<synod::MemberControl&>().on_shut_down(any<synod::DecorationContext &>());
  is_type<synod::MemberControl>();
  static_assert(std::default_initializable<synod::MemberControl>);
  static_assert(std::derived_from<synod::MemberControl, synod::Decoration>);
  { using synod::async_change_members; }
  { using synod::async_add_member; }
  { using synod::async_remove_member; }
  { using synod::async_replace_member; }
  { using synod::async_promote_member; }
  { using synod::async_set_address; }
  { using synod::async_set_weights; }
}

void use_synod_decorations_recommended_hpp() {
  static_assert(std::same_as<synod::DecorationList, std::vector<std::unique_ptr<synod::Decoration>>>);
  is_field<std::string>(any<synod::DecorationChoice&>().with);
  is_field<std::string>(any<synod::DecorationChoice&>().without);
  is_type<synod::DecorationChoice>();
  static_assert(std::semiregular<synod::DecorationChoice>);
  (void)synod::DecorationChoice{.with = any<std::string>(), .without = any<std::string>()};
  (void)synod::DecorationChoice{any<std::string>(), any<std::string>()};
  gives<synod::DecorationList>(synod::recommended_decorations());
  gives<absl::StatusOr<synod::DecorationList>>(synod::choose_decorations(any<const synod::DecorationChoice &>()));
  { using synod::set_options; }
  { using synod::decorate_with; }
  { using synod::decorate_recommended; }
}

void use_synod_decorations_snapshots_hpp() {
  is_field<std::uint64_t>(any<synod::Snapshots::Options&>().entries);
  is_field<std::uint64_t>(any<synod::Snapshots::Options&>().bytes);
  is_field<synod::Duration>(any<synod::Snapshots::Options&>().interval);
  is_field<synod::Duration>(any<synod::Snapshots::Options&>().notice);
  is_field<synod::Duration>(any<synod::Snapshots::Options&>().patience);
  is_type<synod::Snapshots::Options>();
  static_assert(std::semiregular<synod::Snapshots::Options>);
  (void)synod::Snapshots::Options{.entries = any<std::uint64_t>(), .bytes = any<std::uint64_t>(), .interval = any<synod::Duration>(), .notice = any<synod::Duration>(), .patience = any<synod::Duration>()};
  (void)synod::Snapshots::Options{any<std::uint64_t>(), any<std::uint64_t>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>()};
  (void)synod::Snapshots();
  (void)synod::Snapshots(any<synod::Snapshots::Options>());
  any<synod::Snapshots&>().set_options(any<synod::Snapshots::Options>());
  gives<std::string_view>(any<const synod::Snapshots&>().name());
  any<synod::Snapshots&>().on_start(any<synod::DecorationContext &>());
  any<synod::Snapshots&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  any<synod::Snapshots&>().on_message(any<synod::DecorationContext &>(), any<synod::NodeId>(), any<std::span<const std::byte>>());
  gives<synod::Timestamp>(any<const synod::Snapshots&>().deadline());
  any<synod::Snapshots&>().on_deadline(any<synod::DecorationContext &>());
  is_type<synod::Snapshots>();
  static_assert(std::semiregular<synod::Snapshots>);
  static_assert(std::derived_from<synod::Snapshots, synod::Decoration>);
}

void use_synod_decorations_track_leadership_hpp() {
  static_assert(std::same_as<synod::TrackLeadership::Subscriber, absl::AnyInvocable<void (std::optional<synod::NodeId>)>>);
  is_field<synod::CoordNum>(any<synod::TrackLeadership::View&>().coord);
  is_field<std::optional<synod::RoundRange>>(any<synod::TrackLeadership::View&>().rounds);
  is_field<synod::Timestamp>(any<synod::TrackLeadership::View&>().since);
  is_field<std::optional<synod::Duration>>(any<synod::TrackLeadership::View&>().heard_ago);
  is_type<synod::TrackLeadership::View>();
  static_assert(std::semiregular<synod::TrackLeadership::View>);
  (void)synod::TrackLeadership::View{.coord = any<synod::CoordNum>(), .rounds = any<std::optional<synod::RoundRange>>(), .since = any<synod::Timestamp>(), .heard_ago = any<std::optional<synod::Duration>>()};
  (void)synod::TrackLeadership::View{any<synod::CoordNum>(), any<std::optional<synod::RoundRange>>(), any<synod::Timestamp>(), any<std::optional<synod::Duration>>()};
  gives<std::optional<synod::TrackLeadership::View>>(any<const synod::TrackLeadership&>().strict());
  gives<std::optional<synod::TrackLeadership::View>>(any<const synod::TrackLeadership&>().lax());
  gives<std::optional<synod::NodeId>>(any<const synod::TrackLeadership&>().leader());
  gives<std::optional<synod::NodeId>>(any<const synod::TrackLeadership&>().lax_leader());
  gives<bool>(any<const synod::TrackLeadership&>().leading());
  gives<const synod::Leader &>(any<const synod::TrackLeadership&>().record());
  any<synod::TrackLeadership&>().subscribe(any<synod::TrackLeadership::Subscriber>());
  gives<std::string_view>(any<const synod::TrackLeadership&>().name());
  any<synod::TrackLeadership&>().on_start(any<synod::DecorationContext &>());
  any<synod::TrackLeadership&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  is_type<synod::TrackLeadership>();
  static_assert(std::semiregular<synod::TrackLeadership>);
  static_assert(std::derived_from<synod::TrackLeadership, synod::Decoration>);
}

void use_synod_decorations_verification_hpp() {
  is_field<synod::Duration>(any<synod::Verification::Options&>().interval);
  is_field<std::uint64_t>(any<synod::Verification::Options&>().entries);
  is_field<std::uint32_t>(any<synod::Verification::Options&>().digest_version);
  is_field<std::uint32_t>(any<synod::Verification::Options&>().ejections_max);
  is_field<synod::Duration>(any<synod::Verification::Options&>().repeat_after);
  is_type<synod::Verification::Options>();
  static_assert(std::semiregular<synod::Verification::Options>);
  (void)synod::Verification::Options{.interval = any<synod::Duration>(), .entries = any<std::uint64_t>(), .digest_version = any<std::uint32_t>(), .ejections_max = any<std::uint32_t>(), .repeat_after = any<synod::Duration>()};
  (void)synod::Verification::Options{any<synod::Duration>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<synod::Duration>()};
  gives<synod::Verification::Verdict>(synod::Verification::Verdict::kAgreed);
  gives<synod::Verification::Verdict>(synod::Verification::Verdict::kOdd);
  gives<synod::Verification::Verdict>(synod::Verification::Verdict::kUndecided);
  is_field<synod::RoundNum>(any<synod::Verification::Result&>().round);
  is_field<synod::Verification::Verdict>(any<synod::Verification::Result&>().verdict);
  is_field<std::size_t>(any<synod::Verification::Result&>().acceptors);
  is_field<std::size_t>(any<synod::Verification::Result&>().agreed);
  is_field<std::vector<synod::NodeId>>(any<synod::Verification::Result&>().differing);
  is_type<synod::Verification::Result>();
  static_assert(std::copyable<synod::Verification::Result>);
  (void)synod::Verification::Result{.round = any<synod::RoundNum>(), .verdict = any<synod::Verification::Verdict>(), .acceptors = any<std::size_t>(), .agreed = any<std::size_t>(), .differing = any<std::vector<synod::NodeId>>()};
  (void)synod::Verification::Result{any<synod::RoundNum>(), any<synod::Verification::Verdict>(), any<std::size_t>(), any<std::size_t>(), any<std::vector<synod::NodeId>>()};
  (void)synod::Verification();
  (void)synod::Verification(any<synod::Verification::Options>());
  any<synod::Verification&>().set_options(any<synod::Verification::Options>());
  any<synod::Verification&>().verify_now();
  gives<const std::optional<synod::Verification::Result> &>(any<const synod::Verification&>().last_result());
  gives<std::string_view>(any<const synod::Verification&>().name());
  any<synod::Verification&>().on_start(any<synod::DecorationContext &>());
  any<synod::Verification&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  any<synod::Verification&>().on_message(any<synod::DecorationContext &>(), any<synod::NodeId>(), any<std::span<const std::byte>>());
  gives<synod::Timestamp>(any<const synod::Verification&>().deadline());
  any<synod::Verification&>().on_deadline(any<synod::DecorationContext &>());
  gives<std::vector<std::string_view>>(any<const synod::Verification&>().commands());
  any<synod::Verification&>().on_command(any<synod::Command>());
  any<synod::Verification&>().on_shut_down(any<synod::DecorationContext &>());
  is_type<synod::Verification>();
  static_assert(std::semiregular<synod::Verification>);
  static_assert(std::derived_from<synod::Verification, synod::Decoration>);
}

void use_synod_decorations_window_hpp() {
  gives<const std::uint64_t>(synod::WindowBounds::kMax);
  (void)synod::WindowBounds();
  (void)synod::WindowBounds(any<std::uint64_t>());
  gives<synod::WindowBounds>(any<std::uint64_t>());
  (void)synod::WindowBounds(any<std::uint64_t>(), any<std::uint64_t>());
  is_field<std::uint64_t>(any<synod::WindowBounds&>().min);
  is_field<std::uint64_t>(any<synod::WindowBounds&>().max);
  gives<bool>(any<const synod::WindowBounds&>().is_valid());
  (void)synod::WindowBounds::fields(any<synod::WindowBounds&>());
  is_type<synod::WindowBounds>();
  static_assert(std::semiregular<synod::WindowBounds>);
  gives<const synod::ComponentTag>(synod::Window::kTag);
  gives<const std::string_view>(synod::Window::kName);
  gives<const synod::WindowBounds &>(any<const synod::Window&>().bounds());
  gives<synod::ComponentTag>(any<const synod::Window&>().tag());
  gives<bool>(any<synod::Window&>().apply(any<synod::RoundNum>(), any<const synod::Payload &>()));
  gives<synod::Payload>(any<const synod::Window&>().save());
  gives<bool>(any<synod::Window&>().load(any<const synod::Payload &>()));
  gives<std::optional<std::uint64_t>>(any<const synod::Window&>().concurrency());
  (void)synod::Window::fields(any<synod::Window&>());
  is_type<synod::Window>();
  static_assert(std::semiregular<synod::Window>);
  static_assert(std::equality_comparable<synod::Window>);
  static_assert(std::derived_from<synod::Window, synod::Component>);
  gives<const std::string_view>(synod::WindowControl::kName);
  is_field<std::optional<synod::WindowBounds>>(any<synod::WindowControl::Options&>().initial);
  is_field<synod::Duration>(any<synod::WindowControl::Options&>().interval);
  is_field<synod::Duration>(any<synod::WindowControl::Options&>().shrink_after);
  is_type<synod::WindowControl::Options>();
  static_assert(std::semiregular<synod::WindowControl::Options>);
  (void)synod::WindowControl::Options{.initial = any<std::optional<synod::WindowBounds>>(), .interval = any<synod::Duration>(), .shrink_after = any<synod::Duration>()};
  (void)synod::WindowControl::Options{any<std::optional<synod::WindowBounds>>(), any<synod::Duration>(), any<synod::Duration>()};
  (void)synod::WindowControl();
  (void)synod::WindowControl(any<synod::WindowControl::Options>());
  any<synod::WindowControl&>().set(any<synod::WindowBounds>(), any<absl::AnyInvocable<void (absl::Status)>>());
  gives<std::string_view>(any<const synod::WindowControl&>().name());
  any<synod::WindowControl&>().on_start(any<synod::DecorationContext &>());
  any<synod::WindowControl&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  gives<synod::Timestamp>(any<const synod::WindowControl&>().deadline());
  any<synod::WindowControl&>().on_deadline(any<synod::DecorationContext &>());
  gives<std::vector<std::string_view>>(any<const synod::WindowControl&>().commands());
  any<synod::WindowControl&>().on_command(any<synod::Command>());
  any<synod::WindowControl&>().on_shut_down(any<synod::DecorationContext &>());
  is_type<synod::WindowControl>();
  static_assert(std::semiregular<synod::WindowControl>);
  static_assert(std::derived_from<synod::WindowControl, synod::Decoration>);
  { using synod::async_set_window; }
}

void use_synod_entry_hpp() {
  gives<synod::EntryKind>(synod::EntryKind::kNoop);
  gives<synod::EntryKind>(synod::EntryKind::kState);
  gives<synod::EntryKind>(synod::EntryKind::kComponent);
  gives<synod::EntryKind>(synod::EntryKind::kReadmit);
  gives<synod::EntryKind>(synod::EntryKind::kOrigin);
  gives<synod::EntryKind>(synod::EntryKind::kTime);
  gives<synod::EntryKind>(synod::EntryKind::kMembers);
  static_assert(std::same_as<synod::ComponentTag, std::uint16_t>);
  gives<const synod::ComponentTag>(synod::kMarkerTag);
  gives<const synod::ComponentTag>(synod::kUpgradeTag);
  is_field<synod::EntryId>(any<synod::Entry&>().id);
  is_field<synod::EntryKind>(any<synod::Entry&>().kind);
  is_field<synod::ComponentTag>(any<synod::Entry&>().tag);
  is_field<std::uint64_t>(any<synod::Entry&>().released_below);
  is_field<synod::Payload>(any<synod::Entry&>().payload);
  gives<bool>(any<const synod::Entry&>().is_marker());
  gives<bool>(any<const synod::Entry&>().is_upgrade());
  is_type<synod::Entry>();
  static_assert(std::semiregular<synod::Entry>);
  static_assert(std::equality_comparable<synod::Entry>);
  (void)synod::Entry{.id = any<synod::EntryId>(), .kind = any<synod::EntryKind>(), .tag = any<synod::ComponentTag>(), .released_below = any<std::uint64_t>(), .payload = any<synod::Payload>()};
  (void)synod::Entry{any<synod::EntryId>(), any<synod::EntryKind>(), any<synod::ComponentTag>(), any<std::uint64_t>(), any<synod::Payload>()};
  gives<synod::Entry>(synod::upgrade_to(any<synod::Version>()));
  gives<synod::Version>(synod::version_of(any<const synod::Entry &>()));
  is_field<synod::RoundNum>(any<synod::PlacedEntry&>().round);
  is_field<synod::CoordNum>(any<synod::PlacedEntry&>().coord);
  is_field<synod::Entry>(any<synod::PlacedEntry&>().entry);
  (void)synod::PlacedEntry::fields(any<synod::PlacedEntry&>());
  is_type<synod::PlacedEntry>();
  static_assert(std::semiregular<synod::PlacedEntry>);
  static_assert(std::equality_comparable<synod::PlacedEntry>);
  (void)synod::PlacedEntry{.round = any<synod::RoundNum>(), .coord = any<synod::CoordNum>(), .entry = any<synod::Entry>()};
  (void)synod::PlacedEntry{any<synod::RoundNum>(), any<synod::CoordNum>(), any<synod::Entry>()};
  (void)synod::EntryRun();
  (void)synod::EntryRun(any<synod::Entry>());
  gives<synod::EntryRun>(any<synod::Entry>());
  (void)synod::EntryRun(any<std::vector<synod::Entry>>());
  gives<synod::EntryRun>(any<std::vector<synod::Entry>>());
  (void)synod::EntryRun(any<std::initializer_list<synod::Entry>>());
  gives<synod::EntryRun>(any<std::initializer_list<synod::Entry>>());
  gives<const synod::Entry *>(any<const synod::EntryRun&>().begin());
  gives<const synod::Entry *>(any<const synod::EntryRun&>().end());
  gives<std::size_t>(any<const synod::EntryRun&>().size());
  gives<bool>(any<const synod::EntryRun&>().empty());
  gives<const synod::Entry &>(any<const synod::EntryRun&>().operator[](any<std::size_t>()));
  gives<synod::EntryRun>(any<const synod::EntryRun&>().slice(any<std::size_t>(), any<std::size_t>()));
  is_type<synod::EntryRun>();
  static_assert(std::semiregular<synod::EntryRun>);
  static_assert(std::equality_comparable<synod::EntryRun>);
  (void)synod::PlacedRun();
  (void)synod::PlacedRun(any<synod::RoundNum>(), any<const synod::CoordNum &>(), any<synod::EntryRun>());
  (void)synod::PlacedRun(any<const synod::PlacedEntry &>());
  gives<synod::PlacedRun>(any<const synod::PlacedEntry &>());
  is_field<synod::RoundNum>(any<synod::PlacedRun&>().first);
  is_field<synod::CoordNum>(any<synod::PlacedRun&>().coord);
  is_field<synod::EntryRun>(any<synod::PlacedRun&>().entries);
  gives<synod::RoundNum>(any<const synod::PlacedRun&>().end());
  gives<synod::RoundNum>(any<const synod::PlacedRun&>().last());
  gives<const synod::Entry &>(any<const synod::PlacedRun&>().at(any<synod::RoundNum>()));
  gives<synod::PlacedEntry>(any<const synod::PlacedRun&>().placed(any<synod::RoundNum>()));
  gives<synod::PlacedRun>(any<const synod::PlacedRun&>().part(any<synod::RoundNum>(), any<synod::RoundNum>()));
  is_type<synod::PlacedRun>();
  static_assert(std::semiregular<synod::PlacedRun>);
  static_assert(std::equality_comparable<synod::PlacedRun>);
  gives<std::vector<synod::PlacedRun>>(synod::runs_of(any<std::span<const synod::PlacedEntry>>()));
  gives<std::vector<synod::PlacedEntry>>(synod::entries_of(any<const synod::PlacedRun &>()));
  is_field<synod::NodeId>(any<synod::Readmit&>().node);
  is_field<synod::Incarnation>(any<synod::Readmit&>().expected);
  is_field<synod::Incarnation>(any<synod::Readmit&>().incarnation);
  (void)synod::Readmit::fields(any<synod::Readmit&>());
  is_type<synod::Readmit>();
  static_assert(std::semiregular<synod::Readmit>);
  static_assert(std::equality_comparable<synod::Readmit>);
  (void)synod::Readmit{.node = any<synod::NodeId>(), .expected = any<synod::Incarnation>(), .incarnation = any<synod::Incarnation>()};
  (void)synod::Readmit{any<synod::NodeId>(), any<synod::Incarnation>(), any<synod::Incarnation>()};
  is_field<synod::NodeId>(any<synod::MembersChange::Admission&>().node);
  is_field<synod::Incarnation>(any<synod::MembersChange::Admission&>().incarnation);
  (void)synod::MembersChange::Admission::fields(any<synod::MembersChange::Admission&>());
  is_type<synod::MembersChange::Admission>();
  static_assert(std::semiregular<synod::MembersChange::Admission>);
  static_assert(std::equality_comparable<synod::MembersChange::Admission>);
  (void)synod::MembersChange::Admission{.node = any<synod::NodeId>(), .incarnation = any<synod::Incarnation>()};
  (void)synod::MembersChange::Admission{any<synod::NodeId>(), any<synod::Incarnation>()};
  is_field<synod::Cluster>(any<synod::MembersChange&>().cluster);
  is_field<std::vector<synod::MembersChange::Admission>>(any<synod::MembersChange&>().admitted);
  is_field<std::uint64_t>(any<synod::MembersChange&>().wish);
  (void)synod::MembersChange::fields(any<synod::MembersChange&>());
  is_type<synod::MembersChange>();
  static_assert(std::semiregular<synod::MembersChange>);
  static_assert(std::equality_comparable<synod::MembersChange>);
  (void)synod::MembersChange{.cluster = any<synod::Cluster>(), .admitted = any<std::vector<synod::MembersChange::Admission>>(), .wish = any<std::uint64_t>()};
  (void)synod::MembersChange{any<synod::Cluster>(), any<std::vector<synod::MembersChange::Admission>>(), any<std::uint64_t>()};
  gives<synod::Payload>(synod::encode(any<const synod::MembersChange &>()));
  gives<bool>(synod::decode(any<const synod::Payload &>(), any<synod::MembersChange &>()));
  gives<synod::Payload>(synod::encode(any<const synod::Readmit &>()));
  gives<bool>(synod::decode(any<const synod::Payload &>(), any<synod::Readmit &>()));
  is_field<synod::RoundNum>(any<synod::TimeStep&>().after);
  is_field<synod::Duration>(any<synod::TimeStep&>().passed);
  (void)synod::TimeStep::fields(any<synod::TimeStep&>());
  is_type<synod::TimeStep>();
  static_assert(std::semiregular<synod::TimeStep>);
  static_assert(std::equality_comparable<synod::TimeStep>);
  (void)synod::TimeStep{.after = any<synod::RoundNum>(), .passed = any<synod::Duration>()};
  (void)synod::TimeStep{any<synod::RoundNum>(), any<synod::Duration>()};
  gives<synod::Payload>(synod::encode(any<const synod::TimeStep &>()));
  gives<bool>(synod::decode(any<const synod::Payload &>(), any<synod::TimeStep &>()));
}

void use_synod_event_hpp() {
  gives<synod::Standing>(synod::Standing::kNoState);
  gives<synod::Standing>(synod::Standing::kLagging);
  gives<synod::Standing>(synod::Standing::kFollowing);
  gives<synod::Standing>(synod::Standing::kLeading);
  gives<synod::Participation>(synod::Participation::kPassive);
  gives<synod::Participation>(synod::Participation::kPartiallyActive);
  gives<synod::Participation>(synod::Participation::kActive);
  gives<synod::PassiveReason>(synod::PassiveReason::kNone);
  gives<synod::PassiveReason>(synod::PassiveReason::kGenesis);
  gives<synod::PassiveReason>(synod::PassiveReason::kMemoryLost);
  gives<synod::PassiveReason>(synod::PassiveReason::kNotMember);
  gives<synod::PassiveReason>(synod::PassiveReason::kStorage);
  is_field<synod::Standing>(any<synod::Started&>().standing);
  is_field<synod::RoundNum>(any<synod::Started&>().applied);
  is_type<synod::Started>();
  static_assert(std::semiregular<synod::Started>);
  (void)synod::Started{.standing = any<synod::Standing>(), .applied = any<synod::RoundNum>()};
  (void)synod::Started{any<synod::Standing>(), any<synod::RoundNum>()};
  is_field<synod::Standing>(any<synod::StandingChanged&>().before);
  is_field<synod::Standing>(any<synod::StandingChanged&>().after);
  is_type<synod::StandingChanged>();
  static_assert(std::semiregular<synod::StandingChanged>);
  (void)synod::StandingChanged{.before = any<synod::Standing>(), .after = any<synod::Standing>()};
  (void)synod::StandingChanged{any<synod::Standing>(), any<synod::Standing>()};
  is_field<synod::Participation>(any<synod::ParticipationChanged&>().before);
  is_field<synod::Participation>(any<synod::ParticipationChanged&>().after);
  is_field<synod::PassiveReason>(any<synod::ParticipationChanged&>().reason);
  is_field<synod::RoundNum>(any<synod::ParticipationChanged&>().votes_from);
  is_type<synod::ParticipationChanged>();
  static_assert(std::semiregular<synod::ParticipationChanged>);
  is_field<synod::RoundNum>(any<synod::Installed&>().round);
  is_type<synod::Installed>();
  static_assert(std::semiregular<synod::Installed>);
  (void)synod::Installed{.round = any<synod::RoundNum>()};
  (void)synod::Installed{any<synod::RoundNum>()};
  is_field<synod::RoundNum>(any<synod::ClusterChanged&>().from);
  is_field<std::shared_ptr<const synod::Cluster>>(any<synod::ClusterChanged&>().cluster);
  is_type<synod::ClusterChanged>();
  static_assert(std::semiregular<synod::ClusterChanged>);
  (void)synod::ClusterChanged{.from = any<synod::RoundNum>(), .cluster = any<std::shared_ptr<const synod::Cluster>>()};
  (void)synod::ClusterChanged{any<synod::RoundNum>(), any<std::shared_ptr<const synod::Cluster>>()};
  is_field<synod::RoundNum>(any<synod::MemoryChanged&>().from);
  is_field<synod::NodeId>(any<synod::MemoryChanged&>().node);
  is_field<synod::Incarnation>(any<synod::MemoryChanged&>().memory);
  is_type<synod::MemoryChanged>();
  static_assert(std::semiregular<synod::MemoryChanged>);
  (void)synod::MemoryChanged{.from = any<synod::RoundNum>(), .node = any<synod::NodeId>(), .memory = any<synod::Incarnation>()};
  (void)synod::MemoryChanged{any<synod::RoundNum>(), any<synod::NodeId>(), any<synod::Incarnation>()};
  is_field<synod::PlacedRun>(any<synod::Committed&>().run);
  is_type<synod::Committed>();
  static_assert(std::semiregular<synod::Committed>);
  (void)synod::Committed{.run = any<synod::PlacedRun>()};
  (void)synod::Committed{any<synod::PlacedRun>()};
  is_field<synod::PlacedEntry>(any<synod::Applied&>().placed);
  is_field<std::optional<synod::SkipReason>>(any<synod::Applied&>().skipped);
  is_field<std::uint64_t>(any<synod::Applied&>().concurrency);
  is_field<std::optional<synod::Payload>>(any<synod::Applied&>().outcome);
  is_field<std::optional<std::uint64_t>>(any<synod::Applied&>().digest);
  is_type<synod::Applied>();
  static_assert(std::semiregular<synod::Applied>);
  (void)synod::Applied{.placed = any<synod::PlacedEntry>(), .skipped = any<std::optional<synod::SkipReason>>(), .concurrency = any<std::uint64_t>(), .outcome = any<std::optional<synod::Payload>>(), .digest = any<std::optional<std::uint64_t>>()};
  (void)synod::Applied{any<synod::PlacedEntry>(), any<std::optional<synod::SkipReason>>(), any<std::uint64_t>(), any<std::optional<synod::Payload>>(), any<std::optional<std::uint64_t>>()};
  is_field<synod::Timestamp>(any<synod::GapRange&>().since);
  is_field<synod::RoundNum>(any<synod::GapRange&>().first);
  is_field<synod::RoundNum>(any<synod::GapRange&>().last);
  is_type<synod::GapRange>();
  static_assert(std::semiregular<synod::GapRange>);
  static_assert(std::equality_comparable<synod::GapRange>);
  (void)synod::GapRange{.since = any<synod::Timestamp>(), .first = any<synod::RoundNum>(), .last = any<synod::RoundNum>()};
  (void)synod::GapRange{any<synod::Timestamp>(), any<synod::RoundNum>(), any<synod::RoundNum>()};
  is_field<std::vector<synod::GapRange>>(any<synod::Gaps&>().gaps);
  is_type<synod::Gaps>();
  static_assert(std::semiregular<synod::Gaps>);
  (void)synod::Gaps{.gaps = any<std::vector<synod::GapRange>>()};
  (void)synod::Gaps{any<std::vector<synod::GapRange>>()};
  gives<synod::DirectiveKind>(synod::DirectiveKind::kPrepare);
  gives<synod::DirectiveKind>(synod::DirectiveKind::kAccept);
  gives<synod::DirectiveKind>(synod::DirectiveKind::kCommit);
  is_field<synod::DirectiveKind>(any<synod::Directive&>().kind);
  is_field<synod::NodeId>(any<synod::Directive&>().leader);
  is_field<synod::RoundNum>(any<synod::Directive&>().round);
  is_field<synod::CoordNum>(any<synod::Directive&>().coord);
  is_field<synod::Timestamp>(any<synod::Directive&>().at);
  is_type<synod::Directive>();
  static_assert(std::semiregular<synod::Directive>);
  (void)synod::Directive{.kind = any<synod::DirectiveKind>(), .leader = any<synod::NodeId>(), .round = any<synod::RoundNum>(), .coord = any<synod::CoordNum>(), .at = any<synod::Timestamp>()};
  (void)synod::Directive{any<synod::DirectiveKind>(), any<synod::NodeId>(), any<synod::RoundNum>(), any<synod::CoordNum>(), any<synod::Timestamp>()};
  is_field<synod::NodeId>(any<synod::VoteReceived&>().voter);
  is_field<bool>(any<synod::VoteReceived&>().acceptance);
  is_field<synod::CoordNum>(any<synod::VoteReceived&>().coord);
  is_field<synod::RoundNum>(any<synod::VoteReceived&>().round);
  is_field<synod::VoteSections>(any<synod::VoteReceived&>().sections);
  is_field<synod::Timestamp>(any<synod::VoteReceived&>().asked_at);
  is_type<synod::VoteReceived>();
  static_assert(std::semiregular<synod::VoteReceived>);
  (void)synod::VoteReceived{.voter = any<synod::NodeId>(), .acceptance = any<bool>(), .coord = any<synod::CoordNum>(), .round = any<synod::RoundNum>(), .sections = any<synod::VoteSections>(), .asked_at = any<synod::Timestamp>()};
  (void)synod::VoteReceived{any<synod::NodeId>(), any<bool>(), any<synod::CoordNum>(), any<synod::RoundNum>(), any<synod::VoteSections>(), any<synod::Timestamp>()};
  is_field<synod::CoordNum>(any<synod::MandateWon&>().coord);
  is_field<synod::RoundNum>(any<synod::MandateWon&>().round);
  is_type<synod::MandateWon>();
  static_assert(std::semiregular<synod::MandateWon>);
  (void)synod::MandateWon{.coord = any<synod::CoordNum>(), .round = any<synod::RoundNum>()};
  (void)synod::MandateWon{any<synod::CoordNum>(), any<synod::RoundNum>()};
  is_field<synod::CoordNum>(any<synod::MandateLost&>().coord);
  is_field<synod::CoordNum>(any<synod::MandateLost&>().to);
  is_type<synod::MandateLost>();
  static_assert(std::semiregular<synod::MandateLost>);
  (void)synod::MandateLost{.coord = any<synod::CoordNum>(), .to = any<synod::CoordNum>()};
  (void)synod::MandateLost{any<synod::CoordNum>(), any<synod::CoordNum>()};
  is_field<synod::Leader>(any<synod::LeaderChanged&>().leader);
  is_type<synod::LeaderChanged>();
  static_assert(std::semiregular<synod::LeaderChanged>);
  (void)synod::LeaderChanged{.leader = any<synod::Leader>()};
  (void)synod::LeaderChanged{any<synod::Leader>()};
  is_field<synod::NodeId>(any<synod::TransferEnded&>().successor);
  is_field<std::string>(any<synod::TransferEnded&>().failure);
  is_field<bool>(any<synod::TransferEnded&>().may_still_happen);
  is_type<synod::TransferEnded>();
  static_assert(std::semiregular<synod::TransferEnded>);
  (void)synod::TransferEnded{.successor = any<synod::NodeId>(), .failure = any<std::string>(), .may_still_happen = any<bool>()};
  (void)synod::TransferEnded{any<synod::NodeId>(), any<std::string>(), any<bool>()};
  is_field<synod::RoundNum>(any<synod::Upgraded&>().round);
  is_field<synod::Version>(any<synod::Upgraded&>().version);
  is_type<synod::Upgraded>();
  static_assert(std::semiregular<synod::Upgraded>);
  (void)synod::Upgraded{.round = any<synod::RoundNum>(), .version = any<synod::Version>()};
  (void)synod::Upgraded{any<synod::RoundNum>(), any<synod::Version>()};
  is_field<synod::VersionReport>(any<synod::VersionsHeard&>().report);
  is_type<synod::VersionsHeard>();
  static_assert(std::semiregular<synod::VersionsHeard>);
  (void)synod::VersionsHeard{.report = any<synod::VersionReport>()};
  (void)synod::VersionsHeard{any<synod::VersionReport>()};
  is_field<synod::RoundNum>(any<synod::Ejected&>().round);
  is_field<std::string>(any<synod::Ejected&>().reason);
  is_type<synod::Ejected>();
  static_assert(std::semiregular<synod::Ejected>);
  (void)synod::Ejected{.round = any<synod::RoundNum>(), .reason = any<std::string>()};
  (void)synod::Ejected{any<synod::RoundNum>(), any<std::string>()};
  is_field<synod::EntryId>(any<synod::AppendFailed&>().id);
  is_field<synod::AppendError>(any<synod::AppendFailed&>().error);
  is_type<synod::AppendFailed>();
  static_assert(std::semiregular<synod::AppendFailed>);
  (void)synod::AppendFailed{.id = any<synod::EntryId>(), .error = any<synod::AppendError>()};
  (void)synod::AppendFailed{any<synod::EntryId>(), any<synod::AppendError>()};
  is_field<std::uint64_t>(any<synod::ReadReady&>().ticket);
  is_type<synod::ReadReady>();
  static_assert(std::semiregular<synod::ReadReady>);
  (void)synod::ReadReady{.ticket = any<std::uint64_t>()};
  (void)synod::ReadReady{any<std::uint64_t>()};
  is_field<std::uint64_t>(any<synod::ReadFailed&>().ticket);
  is_field<synod::AppendError>(any<synod::ReadFailed&>().error);
  is_type<synod::ReadFailed>();
  static_assert(std::semiregular<synod::ReadFailed>);
  (void)synod::ReadFailed{.ticket = any<std::uint64_t>(), .error = any<synod::AppendError>()};
  (void)synod::ReadFailed{any<std::uint64_t>(), any<synod::AppendError>()};
  is_field<std::optional<synod::SavedSnapshot>>(any<synod::SnapshotTaken&>().snapshot);
  is_type<synod::SnapshotTaken>();
  static_assert(std::semiregular<synod::SnapshotTaken>);
  (void)synod::SnapshotTaken{.snapshot = any<std::optional<synod::SavedSnapshot>>()};
  (void)synod::SnapshotTaken{any<std::optional<synod::SavedSnapshot>>()};
  is_field<synod::SavedSnapshot>(any<synod::SnapshotFetched&>().snapshot);
  is_type<synod::SnapshotFetched>();
  static_assert(std::semiregular<synod::SnapshotFetched>);
  (void)synod::SnapshotFetched{.snapshot = any<synod::SavedSnapshot>()};
  (void)synod::SnapshotFetched{any<synod::SavedSnapshot>()};
  is_field<synod::NodeId>(any<synod::PeerProgress&>().node);
  is_field<synod::RoundNum>(any<synod::PeerProgress&>().settled_to);
  is_field<synod::RoundNum>(any<synod::PeerProgress&>().retained_from);
  is_type<synod::PeerProgress>();
  static_assert(std::semiregular<synod::PeerProgress>);
  (void)synod::PeerProgress{.node = any<synod::NodeId>(), .settled_to = any<synod::RoundNum>(), .retained_from = any<synod::RoundNum>()};
  (void)synod::PeerProgress{any<synod::NodeId>(), any<synod::RoundNum>(), any<synod::RoundNum>()};
  is_field<synod::RoundNum>(any<synod::RemovalComplete&>().boundary);
  is_type<synod::RemovalComplete>();
  static_assert(std::semiregular<synod::RemovalComplete>);
  (void)synod::RemovalComplete{.boundary = any<synod::RoundNum>()};
  (void)synod::RemovalComplete{any<synod::RoundNum>()};
  is_field<synod::NodeId>(any<synod::SilenceChanged&>().node);
  is_field<bool>(any<synod::SilenceChanged&>().is_silent);
  is_type<synod::SilenceChanged>();
  static_assert(std::semiregular<synod::SilenceChanged>);
  (void)synod::SilenceChanged{.node = any<synod::NodeId>(), .is_silent = any<bool>()};
  (void)synod::SilenceChanged{any<synod::NodeId>(), any<bool>()};
  is_field<std::string>(any<synod::Warning&>().text);
  is_field<std::chrono::system_clock::time_point>(any<synod::Warning&>().time);
  is_type<synod::Warning>();
  static_assert(std::semiregular<synod::Warning>);
  (void)synod::Warning{.text = any<std::string>(), .time = any<std::chrono::system_clock::time_point>()};
  (void)synod::Warning{any<std::string>(), any<std::chrono::system_clock::time_point>()};
  is_field<std::string>(any<synod::Violation&>().text);
  is_type<synod::Violation>();
  static_assert(std::semiregular<synod::Violation>);
  (void)synod::Violation{.text = any<std::string>()};
  (void)synod::Violation{any<std::string>()};
  (void)std::holds_alternative<synod::Started>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::StandingChanged>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::ParticipationChanged>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::Installed>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::ClusterChanged>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::MemoryChanged>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::Committed>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::Applied>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::Gaps>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::Directive>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::VoteReceived>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::MandateWon>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::MandateLost>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::LeaderChanged>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::Ejected>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::AppendFailed>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::ReadReady>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::ReadFailed>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::SnapshotTaken>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::SnapshotFetched>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::PeerProgress>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::RemovalComplete>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::SilenceChanged>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::TransferEnded>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::Warning>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::Violation>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::Upgraded>(any<synod::EventKinds::List&>());
  (void)std::holds_alternative<synod::VersionsHeard>(any<synod::EventKinds::List&>());
  is_type<synod::EventKinds>();
  static_assert(std::semiregular<synod::EventKinds>);
  is_type<synod::Event>();
  gives<bool>(synod::is_notable(any<const synod::Event &>()));
  gives<std::string>(synod::describe(any<const synod::Event &>()));
  gives<std::string_view>(synod::to_string(any<synod::Standing>()));
  gives<std::string_view>(synod::to_string(any<synod::Participation>()));
  gives<std::string_view>(synod::to_string(any<synod::PassiveReason>()));
}

void use_synod_fault_injector_hpp() {
  is_field<std::string>(any<synod::TypeLoss&>().type);
  is_field<double>(any<synod::TypeLoss&>().probability);
  is_field<std::uint64_t>(any<synod::TypeLoss&>().first);
  is_type<synod::TypeLoss>();
  static_assert(std::semiregular<synod::TypeLoss>);
  (void)synod::TypeLoss{.type = any<std::string>(), .probability = any<double>(), .first = any<std::uint64_t>()};
  (void)synod::TypeLoss{any<std::string>(), any<double>(), any<std::uint64_t>()};
  is_field<double>(any<synod::FaultOptions&>().loss);
  is_field<std::vector<synod::TypeLoss>>(any<synod::FaultOptions&>().type_losses);
  is_field<double>(any<synod::FaultOptions&>().duplication);
  is_field<double>(any<synod::FaultOptions&>().reordering);
  is_field<synod::Duration>(any<synod::FaultOptions&>().delay_min);
  is_field<synod::Duration>(any<synod::FaultOptions&>().delay_max);
  is_field<std::function<bool (synod::NodeId)>>(any<synod::FaultOptions&>().is_cut);
  is_field<std::function<void (const synod::Received &)>>(any<synod::FaultOptions&>().on_loss);
  is_field<std::uint64_t>(any<synod::FaultOptions&>().seed);
  is_type<synod::FaultOptions>();
  static_assert(std::semiregular<synod::FaultOptions>);
  (void)synod::FaultOptions{.loss = any<double>(), .type_losses = any<std::vector<synod::TypeLoss>>(), .duplication = any<double>(), .reordering = any<double>(), .delay_min = any<synod::Duration>(), .delay_max = any<synod::Duration>(), .is_cut = any<std::function<bool (synod::NodeId)>>(), .on_loss = any<std::function<void (const synod::Received &)>>(), .seed = any<std::uint64_t>()};
  (void)synod::FaultOptions{any<double>(), any<std::vector<synod::TypeLoss>>(), any<double>(), any<double>(), any<synod::Duration>(), any<synod::Duration>(), any<std::function<bool (synod::NodeId)>>(), any<std::function<void (const synod::Received &)>>(), any<std::uint64_t>()};
  gives<synod::CommunicatorFactory>(synod::with_faults(any<synod::CommunicatorFactory>(), any<synod::FaultOptions>()));
  gives<std::unique_ptr<synod::Communicator>>(synod::with_faults(any<std::unique_ptr<synod::Communicator>>(), any<synod::Strand>(), any<synod::FaultOptions>()));
}

void use_synod_fields_hpp() {
  gives<const std::uint8_t>(synod::kEntryKindBits);
  gives<const std::uint8_t>(synod::kEntryTagBit);
  gives<const std::uint8_t>(synod::kEntrySettlesBit);
  gives<const std::uint8_t>(synod::kMapSurvivorBit);
  gives<const std::uint8_t>(synod::kMapVersionBit);
  { using synod::Listed; }
  { using synod::FieldWriter; }
  (void)synod::FieldWriter<synod::ByteWriter>(any<synod::ByteWriter &>());
  { struct Has : synod::FieldWriter<synod::ByteWriter> { using synod::FieldWriter<synod::ByteWriter>::put; }; }
  any<synod::FieldWriter<synod::ByteWriter>&>().put(any<synod::Incarnation>());
  any<synod::FieldWriter<synod::ByteWriter>&>().put(any<bool>());
  any<synod::FieldWriter<synod::ByteWriter>&>().put(any<synod::Duration>());
  any<synod::FieldWriter<synod::ByteWriter>&>().put(any<std::span<const std::byte>>());
  any<synod::FieldWriter<synod::ByteWriter>&>().put(any<const synod::Payload &>());
  any<synod::FieldWriter<synod::ByteWriter>&>().put(any<const std::string &>());
  any<synod::FieldWriter<synod::ByteWriter>&>().put(any<const synod::Entry &>());
  any<synod::FieldWriter<synod::ByteWriter>&>().put(any<const synod::GenesisMap &>());
  any<synod::FieldWriter<synod::ByteWriter>&>().put(any<const synod::EntryRun &>());
  is_type<synod::FieldWriter<synod::ByteWriter>>();
  static_assert(std::copy_constructible<synod::FieldWriter<synod::ByteWriter>>);
  any<synod::Measure&>().u8(any<std::uint8_t>());
  any<synod::Measure&>().u64(any<std::uint64_t>());
  any<synod::Measure&>().varint(any<std::uint64_t>());
  any<synod::Measure&>().raw(any<std::span<const std::byte>>());
  gives<std::size_t>(any<const synod::Measure&>().size());
  is_type<synod::Measure>();
  static_assert(std::semiregular<synod::Measure>);
  (void)synod::PayloadSource(any<std::shared_ptr<const void>>(), any<std::span<const std::byte>>());
  gives<synod::PayloadSource>(synod::PayloadSource::of_copies());
  gives<synod::Payload>(any<synod::PayloadSource&>().take(any<std::span<const std::byte>>()));
  is_type<synod::PayloadSource>();
  static_assert(std::copyable<synod::PayloadSource>);
  is_field<std::size_t>(any<synod::FieldLimits&>().text_bytes);
  is_field<std::size_t>(any<synod::FieldLimits&>().founders);
  is_field<std::size_t>(any<synod::FieldLimits&>().vote_bytes);
  is_field<std::size_t>(any<synod::FieldLimits&>().vote_sections);
  is_type<synod::FieldLimits>();
  static_assert(std::semiregular<synod::FieldLimits>);
  (void)synod::FieldLimits{.text_bytes = any<std::size_t>(), .founders = any<std::size_t>(), .vote_bytes = any<std::size_t>(), .vote_sections = any<std::size_t>()};
  (void)synod::FieldLimits{any<std::size_t>(), any<std::size_t>(), any<std::size_t>(), any<std::size_t>()};
  (void)synod::FieldReader(any<synod::ByteReader &>());
  (void)synod::FieldReader(any<synod::ByteReader &>(), any<synod::PayloadSource>());
  (void)synod::FieldReader(any<synod::ByteReader &>(), any<synod::PayloadSource>(), any<const synod::FieldLimits &>());
  { struct Has : synod::FieldReader { using synod::FieldReader::get; }; }
  any<synod::FieldReader&>().get(any<synod::Incarnation &>());
  any<synod::FieldReader&>().get(any<bool &>());
  any<synod::FieldReader&>().get(any<synod::Duration &>());
  any<synod::FieldReader&>().get(any<synod::Payload &>());
  any<synod::FieldReader&>().get(any<std::string &>());
  any<synod::FieldReader&>().get(any<synod::Entry &>());
  any<synod::FieldReader&>().get(any<synod::EntryRun &>());
  any<synod::FieldReader&>().get(any<synod::GenesisMap &>());
  any<synod::FieldReader&>().get(any<synod::VoteSections &>());
  is_type<synod::FieldReader>();
  static_assert(std::copy_constructible<synod::FieldReader>);
  { using synod::encode; }
  { using synod::decode; }
  { using synod::to_payload; }
  { using synod::from_bytes; }
}

void use_synod_file_system_hpp() {
  is_field<std::uint64_t>(any<synod::FileIdentity&>().number);
  is_field<std::uint64_t>(any<synod::FileIdentity&>().born);
  (void)synod::FileIdentity::fields(any<synod::FileIdentity&>());
  is_type<synod::FileIdentity>();
  static_assert(std::semiregular<synod::FileIdentity>);
  static_assert(std::equality_comparable<synod::FileIdentity>);
  (void)synod::FileIdentity{.number = any<std::uint64_t>(), .born = any<std::uint64_t>()};
  (void)synod::FileIdentity{any<std::uint64_t>(), any<std::uint64_t>()};
  static_assert(std::same_as<synod::FileSystem::Done, absl::AnyInvocable<void (absl::Status)>>);
  static_assert(std::same_as<synod::FileSystem::ReadDone, absl::AnyInvocable<void (absl::StatusOr<synod::Bytes>)>>);
  static_assert(std::same_as<synod::FileSystem::ListDone, absl::AnyInvocable<void (absl::StatusOr<std::vector<std::string>>)>>);
  static_assert(std::same_as<synod::FileSystem::IdentifyDone, absl::AnyInvocable<void (absl::StatusOr<synod::FileIdentity>)>>);
  any<synod::FileSystem&>().lock(any<synod::FileSystem::Done>());
  any<synod::FileSystem&>().list(any<synod::FileSystem::ListDone>());
  any<synod::FileSystem&>().read_part(any<const std::string &>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::FileSystem::ReadDone>());
  any<synod::FileSystem&>().read(any<const std::string &>(), any<synod::FileSystem::ReadDone>());
  any<synod::FileSystem&>().create(any<const std::string &>(), any<std::uint64_t>(), any<synod::FileSystem::Done>());
  any<synod::FileSystem&>().write(any<const std::string &>(), any<std::uint64_t>(), any<std::span<const std::byte>>(), any<bool>(), any<synod::FileSystem::Done>());
  any<synod::FileSystem&>().shrink(any<const std::string &>(), any<std::uint64_t>(), any<synod::FileSystem::Done>());
  any<synod::FileSystem&>().rename(any<const std::string &>(), any<const std::string &>(), any<synod::FileSystem::Done>());
  any<synod::FileSystem&>().remove(any<const std::string &>(), any<synod::FileSystem::Done>());
  any<synod::FileSystem&>().identify(any<const std::string &>(), any<synod::FileSystem::IdentifyDone>());
  gives<std::optional<std::uint64_t>>(any<synod::FileSystem&>().space_left());
  is_type<synod::FileSystem>();
  { struct Own : synod::FileSystem { void lock(synod::FileSystem::Done) override; void list(synod::FileSystem::ListDone) override; void read_part(const std::string &, std::uint64_t, std::uint64_t, synod::FileSystem::ReadDone) override; void create(const std::string &, std::uint64_t, synod::FileSystem::Done) override; void write(const std::string &, std::uint64_t, std::span<const std::byte>, bool, synod::FileSystem::Done) override; void shrink(const std::string &, std::uint64_t, synod::FileSystem::Done) override; void rename(const std::string &, const std::string &, synod::FileSystem::Done) override; void remove(const std::string &, synod::FileSystem::Done) override; void identify(const std::string &, synod::FileSystem::IdentifyDone) override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::FileSystem { std::optional<std::uint64_t> space_left() override; }; }
}

void use_synod_guarded_archive_hpp() {
  { using synod::PortableNumber; }
  gives<const std::size_t>(synod::guarded::kDepthMax);
  gives<const std::uint64_t>(synod::guarded::kEmptyElementsMax);
  { using synod::guarded::to_little_endian; }
  gives<const synod::StateVersion>(synod::guarded::kEveryVersion);
  { using synod::snapshot_version; }
  (void)synod::GuardedOutputArchive(any<synod::Bytes &>());
  (void)synod::GuardedOutputArchive(any<synod::Bytes &>(), any<synod::StateVersion>());
  { struct Has : synod::GuardedOutputArchive { using synod::GuardedOutputArchive::numbers; }; }
  { struct Has : synod::GuardedOutputArchive { using synod::GuardedOutputArchive::number; }; }
  any<synod::GuardedOutputArchive&>().length(any<cereal::size_type>());
  any<synod::GuardedOutputArchive&>().enter();
  any<synod::GuardedOutputArchive&>().leave();
  any<const synod::GuardedOutputArchive&>().finish();
  gives<synod::StateVersion>(any<const synod::GuardedOutputArchive&>().snapshot_version());
  is_type<synod::GuardedOutputArchive>();
  static_assert(std::derived_from<synod::GuardedOutputArchive, cereal::OutputArchive<synod::GuardedOutputArchive, cereal::AllowEmptyClassElision>>);
  (void)synod::GuardedInputArchive(any<std::span<const std::byte>>());
  (void)synod::GuardedInputArchive(any<std::span<const std::byte>>(), any<synod::StateVersion>());
  { struct Has : synod::GuardedInputArchive { using synod::GuardedInputArchive::numbers; }; }
  { struct Has : synod::GuardedInputArchive { using synod::GuardedInputArchive::number; }; }
  any<synod::GuardedInputArchive&>().length(any<cereal::size_type &>());
  any<synod::GuardedInputArchive&>().enter();
  any<synod::GuardedInputArchive&>().leave();
  gives<synod::StateVersion>(any<const synod::GuardedInputArchive&>().snapshot_version());
  gives<std::size_t>(any<const synod::GuardedInputArchive&>().left());
  synod::GuardedInputArchive::require(any<bool>(), any<const char *>());
  is_type<synod::GuardedInputArchive>();
  static_assert(std::derived_from<synod::GuardedInputArchive, cereal::InputArchive<synod::GuardedInputArchive, cereal::AllowEmptyClassElision>>);
  { using synod::prologue; }
  { using synod::epilogue; }
  { using synod::save; }
  { using synod::load; }
  { using synod::serialize; }
  { using synod::BinaryElement; }
  { using synod::guarded::load_elements; }
  { using synod::Serializable; }
  { using synod::write_value; }
  { using synod::encode_value; }
  { using synod::decode_value; }
  { using synod::save_minimal; }
  { using synod::load_minimal; }
}

void use_synod_hash_hpp() {
  gives<std::uint64_t>(synod::mix(any<std::uint64_t>()));
  gives<std::uint64_t>(synod::hash_of(any<const synod::EntryId &>()));
  gives<std::uint64_t>(synod::fingerprint(any<std::span<const std::byte>>()));
  any<synod::RunningFingerprint&>().add(any<std::span<const std::byte>>());
  gives<std::uint64_t>(any<const synod::RunningFingerprint&>().value());
  { struct Has : synod::RunningFingerprint { using synod::RunningFingerprint::record_on; }; }
  is_type<synod::RunningFingerprint>();
  static_assert(std::semiregular<synod::RunningFingerprint>);
}

void use_synod_in_process_communicator_hpp() {
  (void)synod::InProcessNetwork();
  gives<std::unique_ptr<synod::Communicator>>(any<synod::InProcessNetwork&>().connect(any<synod::Strand>()));
  is_type<synod::InProcessNetwork>();
  static_assert(std::default_initializable<synod::InProcessNetwork>);
}

void use_synod_journal_hpp() {
  gives<synod::Copies>(synod::Copies::kMayBeOld);
  gives<synod::Copies>(synod::Copies::kTrusted);
  is_field<synod::ClusterId>(any<synod::JournalOptions&>().cluster);
  is_field<synod::NodeId>(any<synod::JournalOptions&>().node);
  is_field<std::uint64_t>(any<synod::JournalOptions&>().segment_bytes);
  is_field<synod::Copies>(any<synod::JournalOptions&>().copies);
  is_type<synod::JournalOptions>();
  static_assert(std::semiregular<synod::JournalOptions>);
  (void)synod::JournalOptions{.cluster = any<synod::ClusterId>(), .node = any<synod::NodeId>(), .segment_bytes = any<std::uint64_t>(), .copies = any<synod::Copies>()};
  (void)synod::JournalOptions{any<synod::ClusterId>(), any<synod::NodeId>(), any<std::uint64_t>(), any<synod::Copies>()};
  (void)synod::Journal(any<synod::FileSystem &>(), any<synod::JournalOptions>());
  any<synod::Journal&>().load(any<synod::LoadDone>());
  gives<synod::WriteStart>(any<synod::Journal&>().write(any<const synod::WriteBatch &>(), any<synod::WriteDone>()));
  any<synod::Journal&>().save(any<const synod::SnapshotPart &>(), any<synod::WriteDone>());
  any<synod::Journal&>().read(any<const synod::SnapshotRange &>(), any<synod::SnapshotReadDone>());
  any<synod::Journal&>().hold(any<const std::set<synod::RoundNum> &>());
  gives<std::uint64_t>(any<const synod::Journal&>().size());
  gives<std::optional<std::uint64_t>>(any<synod::Journal&>().space_left());
  any<synod::Journal&>().keep_free(any<std::uint64_t>());
  gives<bool>(any<const synod::Journal&>().is_nearly_full());
  any<synod::Journal&>().mark_durable();
  any<synod::Journal&>().keep_violation(any<const std::string &>());
  is_type<synod::Journal>();
  static_assert(std::derived_from<synod::Journal, synod::Storage>);
  { struct Own : synod::Journal {  }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::Journal { void load(synod::LoadDone) override; }; }
  { struct Own : synod::Journal { synod::WriteStart write(const synod::WriteBatch &, synod::WriteDone) override; }; }
  { struct Own : synod::Journal { void save(const synod::SnapshotPart &, synod::WriteDone) override; }; }
  { struct Own : synod::Journal { void read(const synod::SnapshotRange &, synod::SnapshotReadDone) override; }; }
  { struct Own : synod::Journal { void hold(const std::set<synod::RoundNum> &) override; }; }
  { struct Own : synod::Journal { std::uint64_t size() const override; }; }
  { struct Own : synod::Journal { std::optional<std::uint64_t> space_left() override; }; }
  { struct Own : synod::Journal { void keep_free(std::uint64_t) override; }; }
  { struct Own : synod::Journal { bool is_nearly_full() const override; }; }
  { struct Own : synod::Journal { void mark_durable() override; }; }
  { struct Own : synod::Journal { void keep_violation(const std::string &) override; }; }
}

void use_synod_leader_hpp() {
  gives<const std::uint32_t>(synod::Leader::kHopsMax);
  is_field<synod::CoordNum>(any<synod::Leader&>().coord);
  is_field<synod::Timestamp>(any<synod::Leader&>().since);
  is_field<synod::NodeId>(any<synod::Leader&>().via);
  is_field<std::uint32_t>(any<synod::Leader&>().hops);
  gives<synod::NodeId>(any<const synod::Leader&>().id());
  gives<bool>(any<const synod::Leader&>().is_known());
  gives<bool>(any<const synod::Leader&>().is_self());
  gives<bool>(any<const synod::Leader&>().is_another());
  is_type<synod::Leader>();
  static_assert(std::semiregular<synod::Leader>);
  (void)synod::Leader{.coord = any<synod::CoordNum>(), .since = any<synod::Timestamp>(), .via = any<synod::NodeId>(), .hops = any<std::uint32_t>()};
  (void)synod::Leader{any<synod::CoordNum>(), any<synod::Timestamp>(), any<synod::NodeId>(), any<std::uint32_t>()};
}

void use_synod_limits_hpp() {
  is_field<std::uint32_t>(any<synod::Limits&>().entry_bytes_max);
  is_field<std::uint32_t>(any<synod::Limits&>().frame_bytes_max);
  is_field<std::uint64_t>(any<synod::Limits&>().window_max);
  is_field<std::uint64_t>(any<synod::Limits&>().window_bytes_max);
  is_field<std::uint64_t>(any<synod::Limits&>().accepted_ahead_max);
  is_field<std::uint64_t>(any<synod::Limits&>().ahead_bytes_max);
  is_field<std::uint32_t>(any<synod::Limits&>().batch_entries_max);
  is_field<std::uint32_t>(any<synod::Limits&>().batch_bytes_max);
  is_field<std::uint64_t>(any<synod::Limits&>().appends_max);
  is_field<std::uint64_t>(any<synod::Limits&>().appends_bytes_max);
  is_field<std::uint64_t>(any<synod::Limits&>().queue_entries_max);
  is_field<std::uint64_t>(any<synod::Limits&>().queue_bytes_max);
  is_field<std::uint64_t>(any<synod::Limits&>().reads_max);
  is_field<std::uint64_t>(any<synod::Limits&>().counter_jump_max);
  is_field<std::uint64_t>(any<synod::Limits&>().retained_entries_max);
  is_field<std::uint64_t>(any<synod::Limits&>().retained_bytes_max);
  is_field<std::uint32_t>(any<synod::Limits&>().fetch_entries_max);
  is_field<std::uint32_t>(any<synod::Limits&>().fetch_bytes_max);
  is_field<std::uint32_t>(any<synod::Limits&>().promise_page_entries_max);
  is_field<std::uint32_t>(any<synod::Limits&>().promise_page_bytes_max);
  is_field<std::uint32_t>(any<synod::Limits&>().snapshot_chunk_bytes);
  is_field<std::uint32_t>(any<synod::Limits&>().snapshot_part_bytes);
  is_field<std::uint64_t>(any<synod::Limits&>().snapshot_rate_max);
  is_field<std::uint64_t>(any<synod::Limits&>().backlog_bytes_max);
  is_field<std::uint64_t>(any<synod::Limits&>().slowed_bytes_min);
  is_field<std::uint64_t>(any<synod::Limits&>().lazy_bytes_max);
  is_field<std::uint64_t>(any<synod::Limits&>().unwritten_bytes_max);
  is_field<std::uint32_t>(any<synod::Limits&>().vote_bytes_max);
  is_field<std::uint32_t>(any<synod::Limits&>().members_max);
  is_type<synod::Limits>();
  static_assert(std::semiregular<synod::Limits>);
  (void)synod::Limits{.entry_bytes_max = any<std::uint32_t>(), .frame_bytes_max = any<std::uint32_t>(), .window_max = any<std::uint64_t>(), .window_bytes_max = any<std::uint64_t>(), .accepted_ahead_max = any<std::uint64_t>(), .ahead_bytes_max = any<std::uint64_t>(), .batch_entries_max = any<std::uint32_t>(), .batch_bytes_max = any<std::uint32_t>(), .appends_max = any<std::uint64_t>(), .appends_bytes_max = any<std::uint64_t>(), .queue_entries_max = any<std::uint64_t>(), .queue_bytes_max = any<std::uint64_t>(), .reads_max = any<std::uint64_t>(), .counter_jump_max = any<std::uint64_t>(), .retained_entries_max = any<std::uint64_t>(), .retained_bytes_max = any<std::uint64_t>(), .fetch_entries_max = any<std::uint32_t>(), .fetch_bytes_max = any<std::uint32_t>(), .promise_page_entries_max = any<std::uint32_t>(), .promise_page_bytes_max = any<std::uint32_t>(), .snapshot_chunk_bytes = any<std::uint32_t>(), .snapshot_part_bytes = any<std::uint32_t>(), .snapshot_rate_max = any<std::uint64_t>(), .backlog_bytes_max = any<std::uint64_t>(), .slowed_bytes_min = any<std::uint64_t>(), .lazy_bytes_max = any<std::uint64_t>(), .unwritten_bytes_max = any<std::uint64_t>(), .vote_bytes_max = any<std::uint32_t>(), .members_max = any<std::uint32_t>()};
  (void)synod::Limits{any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>()};
}

void use_synod_memory_storage_hpp() {
  (void)synod::MemoryStorage(any<synod::Runtime &>());
  any<synod::MemoryStorage&>().load(any<synod::LoadDone>());
  gives<synod::WriteStart>(any<synod::MemoryStorage&>().write(any<const synod::WriteBatch &>(), any<synod::WriteDone>()));
  any<synod::MemoryStorage&>().save(any<const synod::SnapshotPart &>(), any<synod::WriteDone>());
  any<synod::MemoryStorage&>().read(any<const synod::SnapshotRange &>(), any<synod::SnapshotReadDone>());
  any<synod::MemoryStorage&>().hold(any<const std::set<synod::RoundNum> &>());
  gives<std::uint64_t>(any<const synod::MemoryStorage&>().size());
  is_type<synod::MemoryStorage>();
  static_assert(std::copy_constructible<synod::MemoryStorage>);
  static_assert(std::derived_from<synod::MemoryStorage, synod::Storage>);
}

void use_synod_message_hpp() {
  is_field<synod::RoundNum>(any<synod::protocol::Prepare&>().round);
  is_field<synod::CoordNum>(any<synod::protocol::Prepare&>().coord);
  is_field<std::uint32_t>(any<synod::protocol::Prepare&>().page);
  (void)synod::protocol::Prepare::fields(any<synod::protocol::Prepare&>());
  is_type<synod::protocol::Prepare>();
  static_assert(std::semiregular<synod::protocol::Prepare>);
  static_assert(std::equality_comparable<synod::protocol::Prepare>);
  (void)synod::protocol::Prepare{.round = any<synod::RoundNum>(), .coord = any<synod::CoordNum>(), .page = any<std::uint32_t>()};
  (void)synod::protocol::Prepare{any<synod::RoundNum>(), any<synod::CoordNum>(), any<std::uint32_t>()};
  is_field<synod::CoordNum>(any<synod::protocol::Promise&>().coord);
  is_field<synod::RoundNum>(any<synod::protocol::Promise&>().round);
  is_field<synod::RoundNum>(any<synod::protocol::Promise&>().speaks_from);
  is_field<std::uint32_t>(any<synod::protocol::Promise&>().page);
  is_field<std::uint32_t>(any<synod::protocol::Promise&>().pages);
  is_field<std::vector<synod::PlacedEntry>>(any<synod::protocol::Promise&>().accepted);
  is_field<synod::VoteSections>(any<synod::protocol::Promise&>().vote);
  is_field<std::uint32_t>(any<synod::protocol::Promise&>().telling);
  (void)synod::protocol::Promise::fields(any<synod::protocol::Promise&>());
  is_type<synod::protocol::Promise>();
  static_assert(std::semiregular<synod::protocol::Promise>);
  static_assert(std::equality_comparable<synod::protocol::Promise>);
  (void)synod::protocol::Promise{.coord = any<synod::CoordNum>(), .round = any<synod::RoundNum>(), .speaks_from = any<synod::RoundNum>(), .page = any<std::uint32_t>(), .pages = any<std::uint32_t>(), .accepted = any<std::vector<synod::PlacedEntry>>(), .vote = any<synod::VoteSections>(), .telling = any<std::uint32_t>()};
  (void)synod::protocol::Promise{any<synod::CoordNum>(), any<synod::RoundNum>(), any<synod::RoundNum>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::vector<synod::PlacedEntry>>(), any<synod::VoteSections>(), any<std::uint32_t>()};
  is_field<synod::CoordNum>(any<synod::protocol::Conflict&>().coord);
  is_field<synod::RoundNum>(any<synod::protocol::Conflict&>().round);
  is_field<synod::CoordNum>(any<synod::protocol::Conflict&>().promised);
  is_field<synod::RoundNum>(any<synod::protocol::Conflict&>().settled_to);
  is_field<std::optional<synod::PlacedEntry>>(any<synod::protocol::Conflict&>().settled);
  (void)synod::protocol::Conflict::fields(any<synod::protocol::Conflict&>());
  is_type<synod::protocol::Conflict>();
  static_assert(std::semiregular<synod::protocol::Conflict>);
  static_assert(std::equality_comparable<synod::protocol::Conflict>);
  (void)synod::protocol::Conflict{.coord = any<synod::CoordNum>(), .round = any<synod::RoundNum>(), .promised = any<synod::CoordNum>(), .settled_to = any<synod::RoundNum>(), .settled = any<std::optional<synod::PlacedEntry>>()};
  (void)synod::protocol::Conflict{any<synod::CoordNum>(), any<synod::RoundNum>(), any<synod::CoordNum>(), any<synod::RoundNum>(), any<std::optional<synod::PlacedEntry>>()};
  is_field<synod::CoordNum>(any<synod::protocol::Abstention&>().coord);
  is_field<synod::RoundNum>(any<synod::protocol::Abstention&>().round);
  is_field<synod::VoteSections>(any<synod::protocol::Abstention&>().vote);
  (void)synod::protocol::Abstention::fields(any<synod::protocol::Abstention&>());
  is_type<synod::protocol::Abstention>();
  static_assert(std::semiregular<synod::protocol::Abstention>);
  static_assert(std::equality_comparable<synod::protocol::Abstention>);
  (void)synod::protocol::Abstention{.coord = any<synod::CoordNum>(), .round = any<synod::RoundNum>(), .vote = any<synod::VoteSections>()};
  (void)synod::protocol::Abstention{any<synod::CoordNum>(), any<synod::RoundNum>(), any<synod::VoteSections>()};
  is_field<synod::RoundNum>(any<synod::protocol::CommitRun&>().first);
  is_field<synod::CoordNum>(any<synod::protocol::CommitRun&>().coord);
  is_field<std::vector<synod::EntryId>>(any<synod::protocol::CommitRun&>().ids);
  (void)synod::protocol::CommitRun::fields(any<synod::protocol::CommitRun&>());
  is_type<synod::protocol::CommitRun>();
  static_assert(std::semiregular<synod::protocol::CommitRun>);
  static_assert(std::equality_comparable<synod::protocol::CommitRun>);
  (void)synod::protocol::CommitRun{.first = any<synod::RoundNum>(), .coord = any<synod::CoordNum>(), .ids = any<std::vector<synod::EntryId>>()};
  (void)synod::protocol::CommitRun{any<synod::RoundNum>(), any<synod::CoordNum>(), any<std::vector<synod::EntryId>>()};
  is_field<synod::CoordNum>(any<synod::protocol::Propose&>().coord);
  is_field<synod::RoundNum>(any<synod::protocol::Propose&>().first);
  is_field<synod::EntryRun>(any<synod::protocol::Propose&>().entries);
  is_field<std::vector<synod::protocol::CommitRun>>(any<synod::protocol::Propose&>().commits);
  is_field<synod::Duration>(any<synod::protocol::Propose&>().trust);
  is_field<std::uint32_t>(any<synod::protocol::Propose&>().bound);
  is_field<std::vector<synod::NodeId>>(any<synod::protocol::Propose&>().listeners);
  (void)synod::protocol::Propose::fields(any<synod::protocol::Propose&>());
  is_type<synod::protocol::Propose>();
  static_assert(std::semiregular<synod::protocol::Propose>);
  static_assert(std::equality_comparable<synod::protocol::Propose>);
  (void)synod::protocol::Propose{.coord = any<synod::CoordNum>(), .first = any<synod::RoundNum>(), .entries = any<synod::EntryRun>(), .commits = any<std::vector<synod::protocol::CommitRun>>(), .trust = any<synod::Duration>(), .bound = any<std::uint32_t>(), .listeners = any<std::vector<synod::NodeId>>()};
  (void)synod::protocol::Propose{any<synod::CoordNum>(), any<synod::RoundNum>(), any<synod::EntryRun>(), any<std::vector<synod::protocol::CommitRun>>(), any<synod::Duration>(), any<std::uint32_t>(), any<std::vector<synod::NodeId>>()};
  is_field<synod::CoordNum>(any<synod::protocol::Acceptance&>().coord);
  is_field<synod::RoundNum>(any<synod::protocol::Acceptance&>().first);
  is_field<std::uint32_t>(any<synod::protocol::Acceptance&>().count);
  is_field<synod::VoteSections>(any<synod::protocol::Acceptance&>().vote);
  (void)synod::protocol::Acceptance::fields(any<synod::protocol::Acceptance&>());
  is_type<synod::protocol::Acceptance>();
  static_assert(std::semiregular<synod::protocol::Acceptance>);
  static_assert(std::equality_comparable<synod::protocol::Acceptance>);
  (void)synod::protocol::Acceptance{.coord = any<synod::CoordNum>(), .first = any<synod::RoundNum>(), .count = any<std::uint32_t>(), .vote = any<synod::VoteSections>()};
  (void)synod::protocol::Acceptance{any<synod::CoordNum>(), any<synod::RoundNum>(), any<std::uint32_t>(), any<synod::VoteSections>()};
  is_field<synod::CoordNum>(any<synod::protocol::Rejection&>().coord);
  is_field<synod::RoundNum>(any<synod::protocol::Rejection&>().round);
  is_field<synod::VoteSections>(any<synod::protocol::Rejection&>().vote);
  (void)synod::protocol::Rejection::fields(any<synod::protocol::Rejection&>());
  is_type<synod::protocol::Rejection>();
  static_assert(std::semiregular<synod::protocol::Rejection>);
  static_assert(std::equality_comparable<synod::protocol::Rejection>);
  (void)synod::protocol::Rejection{.coord = any<synod::CoordNum>(), .round = any<synod::RoundNum>(), .vote = any<synod::VoteSections>()};
  (void)synod::protocol::Rejection{any<synod::CoordNum>(), any<synod::RoundNum>(), any<synod::VoteSections>()};
  is_field<std::vector<synod::PlacedEntry>>(any<synod::protocol::Commit&>().entries);
  is_field<std::vector<synod::protocol::CommitRun>>(any<synod::protocol::Commit&>().by_id);
  (void)synod::protocol::Commit::fields(any<synod::protocol::Commit&>());
  is_type<synod::protocol::Commit>();
  static_assert(std::semiregular<synod::protocol::Commit>);
  static_assert(std::equality_comparable<synod::protocol::Commit>);
  (void)synod::protocol::Commit{.entries = any<std::vector<synod::PlacedEntry>>(), .by_id = any<std::vector<synod::protocol::CommitRun>>()};
  (void)synod::protocol::Commit{any<std::vector<synod::PlacedEntry>>(), any<std::vector<synod::protocol::CommitRun>>()};
  is_field<std::uint64_t>(any<synod::protocol::Fetch&>().nonce);
  is_field<synod::RoundNum>(any<synod::protocol::Fetch&>().first);
  is_field<synod::RoundNum>(any<synod::protocol::Fetch&>().last);
  (void)synod::protocol::Fetch::fields(any<synod::protocol::Fetch&>());
  is_type<synod::protocol::Fetch>();
  static_assert(std::semiregular<synod::protocol::Fetch>);
  static_assert(std::equality_comparable<synod::protocol::Fetch>);
  (void)synod::protocol::Fetch{.nonce = any<std::uint64_t>(), .first = any<synod::RoundNum>(), .last = any<synod::RoundNum>()};
  (void)synod::protocol::Fetch{any<std::uint64_t>(), any<synod::RoundNum>(), any<synod::RoundNum>()};
  is_field<std::uint64_t>(any<synod::protocol::Entries&>().nonce);
  is_field<synod::RoundNum>(any<synod::protocol::Entries&>().first);
  is_field<std::vector<synod::PlacedEntry>>(any<synod::protocol::Entries&>().entries);
  is_field<synod::RoundNum>(any<synod::protocol::Entries&>().settled_to);
  is_field<synod::RoundNum>(any<synod::protocol::Entries&>().retained_from);
  is_field<synod::RoundNum>(any<synod::protocol::Entries&>().durable_to);
  (void)synod::protocol::Entries::fields(any<synod::protocol::Entries&>());
  is_type<synod::protocol::Entries>();
  static_assert(std::semiregular<synod::protocol::Entries>);
  static_assert(std::equality_comparable<synod::protocol::Entries>);
  (void)synod::protocol::Entries{.nonce = any<std::uint64_t>(), .first = any<synod::RoundNum>(), .entries = any<std::vector<synod::PlacedEntry>>(), .settled_to = any<synod::RoundNum>(), .retained_from = any<synod::RoundNum>(), .durable_to = any<synod::RoundNum>()};
  (void)synod::protocol::Entries{any<std::uint64_t>(), any<synod::RoundNum>(), any<std::vector<synod::PlacedEntry>>(), any<synod::RoundNum>(), any<synod::RoundNum>(), any<synod::RoundNum>()};
  gives<const std::uint32_t>(synod::protocol::SnapshotRequest::kChunksMax);
  is_field<synod::RoundNum>(any<synod::protocol::SnapshotRequest&>().round);
  is_field<std::uint64_t>(any<synod::protocol::SnapshotRequest&>().offset);
  is_field<std::uint32_t>(any<synod::protocol::SnapshotRequest&>().chunks);
  (void)synod::protocol::SnapshotRequest::fields(any<synod::protocol::SnapshotRequest&>());
  is_type<synod::protocol::SnapshotRequest>();
  static_assert(std::semiregular<synod::protocol::SnapshotRequest>);
  static_assert(std::equality_comparable<synod::protocol::SnapshotRequest>);
  (void)synod::protocol::SnapshotRequest{.round = any<synod::RoundNum>(), .offset = any<std::uint64_t>(), .chunks = any<std::uint32_t>()};
  (void)synod::protocol::SnapshotRequest{any<synod::RoundNum>(), any<std::uint64_t>(), any<std::uint32_t>()};
  is_field<synod::RoundNum>(any<synod::protocol::SnapshotChunk&>().round);
  is_field<std::uint64_t>(any<synod::protocol::SnapshotChunk&>().offset);
  is_field<std::uint64_t>(any<synod::protocol::SnapshotChunk&>().size);
  is_field<std::uint64_t>(any<synod::protocol::SnapshotChunk&>().checksum);
  is_field<synod::Payload>(any<synod::protocol::SnapshotChunk&>().bytes);
  is_field<std::uint64_t>(any<synod::protocol::SnapshotChunk&>().answer_end);
  is_field<bool>(any<synod::protocol::SnapshotChunk&>().is_coming);
  (void)synod::protocol::SnapshotChunk::fields(any<synod::protocol::SnapshotChunk&>());
  is_type<synod::protocol::SnapshotChunk>();
  static_assert(std::semiregular<synod::protocol::SnapshotChunk>);
  static_assert(std::equality_comparable<synod::protocol::SnapshotChunk>);
  (void)synod::protocol::SnapshotChunk{.round = any<synod::RoundNum>(), .offset = any<std::uint64_t>(), .size = any<std::uint64_t>(), .checksum = any<std::uint64_t>(), .bytes = any<synod::Payload>(), .answer_end = any<std::uint64_t>(), .is_coming = any<bool>()};
  (void)synod::protocol::SnapshotChunk{any<synod::RoundNum>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::Payload>(), any<std::uint64_t>(), any<bool>()};
  is_field<synod::RoundNum>(any<synod::protocol::Retain&>().from);
  (void)synod::protocol::Retain::fields(any<synod::protocol::Retain&>());
  is_type<synod::protocol::Retain>();
  static_assert(std::semiregular<synod::protocol::Retain>);
  static_assert(std::equality_comparable<synod::protocol::Retain>);
  (void)synod::protocol::Retain{.from = any<synod::RoundNum>()};
  (void)synod::protocol::Retain{any<synod::RoundNum>()};
  is_field<std::uint64_t>(any<synod::protocol::ReadQuery&>().nonce);
  (void)synod::protocol::ReadQuery::fields(any<synod::protocol::ReadQuery&>());
  is_type<synod::protocol::ReadQuery>();
  static_assert(std::semiregular<synod::protocol::ReadQuery>);
  static_assert(std::equality_comparable<synod::protocol::ReadQuery>);
  (void)synod::protocol::ReadQuery{.nonce = any<std::uint64_t>()};
  (void)synod::protocol::ReadQuery{any<std::uint64_t>()};
  is_field<std::uint64_t>(any<synod::protocol::ReadAnswer&>().nonce);
  is_field<synod::RoundNum>(any<synod::protocol::ReadAnswer&>().untouched_from);
  is_field<synod::RoundNum>(any<synod::protocol::ReadAnswer&>().settled_to);
  (void)synod::protocol::ReadAnswer::fields(any<synod::protocol::ReadAnswer&>());
  is_type<synod::protocol::ReadAnswer>();
  static_assert(std::semiregular<synod::protocol::ReadAnswer>);
  static_assert(std::equality_comparable<synod::protocol::ReadAnswer>);
  (void)synod::protocol::ReadAnswer{.nonce = any<std::uint64_t>(), .untouched_from = any<synod::RoundNum>(), .settled_to = any<synod::RoundNum>()};
  (void)synod::protocol::ReadAnswer{any<std::uint64_t>(), any<synod::RoundNum>(), any<synod::RoundNum>()};
  is_field<synod::RoundNum>(any<synod::protocol::TimeQuery&>().step);
  (void)synod::protocol::TimeQuery::fields(any<synod::protocol::TimeQuery&>());
  is_type<synod::protocol::TimeQuery>();
  static_assert(std::semiregular<synod::protocol::TimeQuery>);
  static_assert(std::equality_comparable<synod::protocol::TimeQuery>);
  (void)synod::protocol::TimeQuery{.step = any<synod::RoundNum>()};
  (void)synod::protocol::TimeQuery{any<synod::RoundNum>()};
  is_field<synod::RoundNum>(any<synod::protocol::TimeAnswer&>().step);
  is_field<synod::Duration>(any<synod::protocol::TimeAnswer&>().passed);
  (void)synod::protocol::TimeAnswer::fields(any<synod::protocol::TimeAnswer&>());
  is_type<synod::protocol::TimeAnswer>();
  static_assert(std::semiregular<synod::protocol::TimeAnswer>);
  static_assert(std::equality_comparable<synod::protocol::TimeAnswer>);
  (void)synod::protocol::TimeAnswer{.step = any<synod::RoundNum>(), .passed = any<synod::Duration>()};
  (void)synod::protocol::TimeAnswer{any<synod::RoundNum>(), any<synod::Duration>()};
  is_field<synod::RoundNum>(any<synod::protocol::SettleRequest&>().round);
  (void)synod::protocol::SettleRequest::fields(any<synod::protocol::SettleRequest&>());
  is_type<synod::protocol::SettleRequest>();
  static_assert(std::semiregular<synod::protocol::SettleRequest>);
  static_assert(std::equality_comparable<synod::protocol::SettleRequest>);
  (void)synod::protocol::SettleRequest{.round = any<synod::RoundNum>()};
  (void)synod::protocol::SettleRequest{any<synod::RoundNum>()};
  is_field<synod::RoundNum>(any<synod::protocol::PeerReport&>().applied);
  is_field<synod::CoordNum>(any<synod::protocol::PeerReport&>().promised);
  is_field<synod::CoordNum>(any<synod::protocol::PeerReport&>().leader);
  is_field<synod::Duration>(any<synod::protocol::PeerReport&>().trust);
  is_field<synod::NodeId>(any<synod::protocol::PeerReport&>().via);
  is_field<std::uint32_t>(any<synod::protocol::PeerReport&>().hops);
  is_field<bool>(any<synod::protocol::PeerReport&>().may_vote);
  is_field<bool>(any<synod::protocol::PeerReport&>().may_campaign);
  is_field<std::uint64_t>(any<synod::protocol::PeerReport&>().rate_max);
  is_field<bool>(any<synod::protocol::PeerReport&>().could_win);
  is_field<synod::Duration>(any<synod::protocol::PeerReport&>().write_time);
  is_field<std::uint64_t>(any<synod::protocol::PeerReport&>().released);
  (void)synod::protocol::PeerReport::fields(any<synod::protocol::PeerReport&>());
  is_type<synod::protocol::PeerReport>();
  static_assert(std::semiregular<synod::protocol::PeerReport>);
  static_assert(std::equality_comparable<synod::protocol::PeerReport>);
  (void)synod::protocol::PeerReport{.applied = any<synod::RoundNum>(), .promised = any<synod::CoordNum>(), .leader = any<synod::CoordNum>(), .trust = any<synod::Duration>(), .via = any<synod::NodeId>(), .hops = any<std::uint32_t>(), .may_vote = any<bool>(), .may_campaign = any<bool>(), .rate_max = any<std::uint64_t>(), .could_win = any<bool>(), .write_time = any<synod::Duration>(), .released = any<std::uint64_t>()};
  (void)synod::protocol::PeerReport{any<synod::RoundNum>(), any<synod::CoordNum>(), any<synod::CoordNum>(), any<synod::Duration>(), any<synod::NodeId>(), any<std::uint32_t>(), any<bool>(), any<bool>(), any<std::uint64_t>(), any<bool>(), any<synod::Duration>(), any<std::uint64_t>()};
  is_field<std::uint64_t>(any<synod::protocol::Beat&>().sent_at);
  is_field<synod::protocol::PeerReport>(any<synod::protocol::Beat&>().report);
  is_field<std::vector<synod::NodeId>>(any<synod::protocol::Beat&>().unheard);
  (void)synod::protocol::Beat::fields(any<synod::protocol::Beat&>());
  is_type<synod::protocol::Beat>();
  static_assert(std::semiregular<synod::protocol::Beat>);
  static_assert(std::equality_comparable<synod::protocol::Beat>);
  (void)synod::protocol::Beat{.sent_at = any<std::uint64_t>(), .report = any<synod::protocol::PeerReport>(), .unheard = any<std::vector<synod::NodeId>>()};
  (void)synod::protocol::Beat{any<std::uint64_t>(), any<synod::protocol::PeerReport>(), any<std::vector<synod::NodeId>>()};
  is_field<std::uint64_t>(any<synod::protocol::Echo&>().sent_at);
  is_field<synod::protocol::PeerReport>(any<synod::protocol::Echo&>().report);
  (void)synod::protocol::Echo::fields(any<synod::protocol::Echo&>());
  is_type<synod::protocol::Echo>();
  static_assert(std::semiregular<synod::protocol::Echo>);
  static_assert(std::equality_comparable<synod::protocol::Echo>);
  (void)synod::protocol::Echo{.sent_at = any<std::uint64_t>(), .report = any<synod::protocol::PeerReport>()};
  (void)synod::protocol::Echo{any<std::uint64_t>(), any<synod::protocol::PeerReport>()};
  is_field<synod::CoordNum>(any<synod::protocol::TransferRequest&>().coord);
  is_field<synod::NodeId>(any<synod::protocol::TransferRequest&>().successor);
  is_field<std::uint64_t>(any<synod::protocol::TransferRequest&>().last_beat);
  (void)synod::protocol::TransferRequest::fields(any<synod::protocol::TransferRequest&>());
  is_type<synod::protocol::TransferRequest>();
  static_assert(std::semiregular<synod::protocol::TransferRequest>);
  static_assert(std::equality_comparable<synod::protocol::TransferRequest>);
  (void)synod::protocol::TransferRequest{.coord = any<synod::CoordNum>(), .successor = any<synod::NodeId>(), .last_beat = any<std::uint64_t>()};
  (void)synod::protocol::TransferRequest{any<synod::CoordNum>(), any<synod::NodeId>(), any<std::uint64_t>()};
  is_field<synod::CoordNum>(any<synod::protocol::HandOver&>().coord);
  is_field<synod::NodeId>(any<synod::protocol::HandOver&>().successor);
  (void)synod::protocol::HandOver::fields(any<synod::protocol::HandOver&>());
  is_type<synod::protocol::HandOver>();
  static_assert(std::semiregular<synod::protocol::HandOver>);
  static_assert(std::equality_comparable<synod::protocol::HandOver>);
  (void)synod::protocol::HandOver{.coord = any<synod::CoordNum>(), .successor = any<synod::NodeId>()};
  (void)synod::protocol::HandOver{any<synod::CoordNum>(), any<synod::NodeId>()};
  is_field<synod::CoordNum>(any<synod::protocol::LeaseRequest&>().coord);
  is_field<synod::Duration>(any<synod::protocol::LeaseRequest&>().duration);
  is_field<std::uint64_t>(any<synod::protocol::LeaseRequest&>().sent_at);
  (void)synod::protocol::LeaseRequest::fields(any<synod::protocol::LeaseRequest&>());
  is_type<synod::protocol::LeaseRequest>();
  static_assert(std::semiregular<synod::protocol::LeaseRequest>);
  static_assert(std::equality_comparable<synod::protocol::LeaseRequest>);
  (void)synod::protocol::LeaseRequest{.coord = any<synod::CoordNum>(), .duration = any<synod::Duration>(), .sent_at = any<std::uint64_t>()};
  (void)synod::protocol::LeaseRequest{any<synod::CoordNum>(), any<synod::Duration>(), any<std::uint64_t>()};
  is_field<synod::CoordNum>(any<synod::protocol::LeaseGrant&>().coord);
  is_field<synod::Duration>(any<synod::protocol::LeaseGrant&>().duration);
  is_field<std::uint64_t>(any<synod::protocol::LeaseGrant&>().sent_at);
  (void)synod::protocol::LeaseGrant::fields(any<synod::protocol::LeaseGrant&>());
  is_type<synod::protocol::LeaseGrant>();
  static_assert(std::semiregular<synod::protocol::LeaseGrant>);
  static_assert(std::equality_comparable<synod::protocol::LeaseGrant>);
  (void)synod::protocol::LeaseGrant{.coord = any<synod::CoordNum>(), .duration = any<synod::Duration>(), .sent_at = any<std::uint64_t>()};
  (void)synod::protocol::LeaseGrant{any<synod::CoordNum>(), any<synod::Duration>(), any<std::uint64_t>()};
  is_field<bool>(any<synod::protocol::GenesisNote&>().answer_wanted);
  is_field<std::optional<synod::Incarnation>>(any<synod::protocol::GenesisNote&>().reaches);
  is_field<bool>(any<synod::protocol::GenesisNote&>().lives);
  is_field<std::optional<synod::GenesisMap>>(any<synod::protocol::GenesisNote&>().map);
  (void)synod::protocol::GenesisNote::fields(any<synod::protocol::GenesisNote&>());
  is_type<synod::protocol::GenesisNote>();
  static_assert(std::semiregular<synod::protocol::GenesisNote>);
  static_assert(std::equality_comparable<synod::protocol::GenesisNote>);
  (void)synod::protocol::GenesisNote{.answer_wanted = any<bool>(), .reaches = any<std::optional<synod::Incarnation>>(), .lives = any<bool>(), .map = any<std::optional<synod::GenesisMap>>()};
  (void)synod::protocol::GenesisNote{any<bool>(), any<std::optional<synod::Incarnation>>(), any<bool>(), any<std::optional<synod::GenesisMap>>()};
  is_field<synod::Incarnation>(any<synod::protocol::Announcement&>().expected);
  is_field<std::uint64_t>(any<synod::protocol::Announcement&>().challenge);
  is_field<synod::RoundNum>(any<synod::protocol::Announcement&>().applied);
  (void)synod::protocol::Announcement::fields(any<synod::protocol::Announcement&>());
  is_type<synod::protocol::Announcement>();
  static_assert(std::semiregular<synod::protocol::Announcement>);
  static_assert(std::equality_comparable<synod::protocol::Announcement>);
  (void)synod::protocol::Announcement{.expected = any<synod::Incarnation>(), .challenge = any<std::uint64_t>(), .applied = any<synod::RoundNum>()};
  (void)synod::protocol::Announcement{any<synod::Incarnation>(), any<std::uint64_t>(), any<synod::RoundNum>()};
  is_field<std::uint64_t>(any<synod::protocol::Challenge&>().challenge);
  is_field<synod::RoundNum>(any<synod::protocol::Challenge&>().settled_to);
  (void)synod::protocol::Challenge::fields(any<synod::protocol::Challenge&>());
  is_type<synod::protocol::Challenge>();
  static_assert(std::semiregular<synod::protocol::Challenge>);
  static_assert(std::equality_comparable<synod::protocol::Challenge>);
  (void)synod::protocol::Challenge{.challenge = any<std::uint64_t>(), .settled_to = any<synod::RoundNum>()};
  (void)synod::protocol::Challenge{any<std::uint64_t>(), any<synod::RoundNum>()};
  is_field<synod::Readmit>(any<synod::protocol::Vouch&>().memory);
  (void)synod::protocol::Vouch::fields(any<synod::protocol::Vouch&>());
  is_type<synod::protocol::Vouch>();
  static_assert(std::semiregular<synod::protocol::Vouch>);
  static_assert(std::equality_comparable<synod::protocol::Vouch>);
  (void)synod::protocol::Vouch{.memory = any<synod::Readmit>()};
  (void)synod::protocol::Vouch{any<synod::Readmit>()};
  is_field<synod::CoordNum>(any<synod::protocol::GenesisPrepare&>().coord);
  is_field<synod::GenesisMap>(any<synod::protocol::GenesisPrepare&>().terms);
  (void)synod::protocol::GenesisPrepare::fields(any<synod::protocol::GenesisPrepare&>());
  is_type<synod::protocol::GenesisPrepare>();
  static_assert(std::semiregular<synod::protocol::GenesisPrepare>);
  static_assert(std::equality_comparable<synod::protocol::GenesisPrepare>);
  (void)synod::protocol::GenesisPrepare{.coord = any<synod::CoordNum>(), .terms = any<synod::GenesisMap>()};
  (void)synod::protocol::GenesisPrepare{any<synod::CoordNum>(), any<synod::GenesisMap>()};
  is_field<synod::CoordNum>(any<synod::protocol::GenesisPromise&>().coord);
  is_field<synod::CoordNum>(any<synod::protocol::GenesisPromise&>().accepted_at);
  is_field<std::optional<synod::GenesisMap>>(any<synod::protocol::GenesisPromise&>().accepted);
  (void)synod::protocol::GenesisPromise::fields(any<synod::protocol::GenesisPromise&>());
  is_type<synod::protocol::GenesisPromise>();
  static_assert(std::semiregular<synod::protocol::GenesisPromise>);
  static_assert(std::equality_comparable<synod::protocol::GenesisPromise>);
  (void)synod::protocol::GenesisPromise{.coord = any<synod::CoordNum>(), .accepted_at = any<synod::CoordNum>(), .accepted = any<std::optional<synod::GenesisMap>>()};
  (void)synod::protocol::GenesisPromise{any<synod::CoordNum>(), any<synod::CoordNum>(), any<std::optional<synod::GenesisMap>>()};
  is_field<synod::CoordNum>(any<synod::protocol::GenesisPropose&>().coord);
  is_field<synod::GenesisMap>(any<synod::protocol::GenesisPropose&>().map);
  (void)synod::protocol::GenesisPropose::fields(any<synod::protocol::GenesisPropose&>());
  is_type<synod::protocol::GenesisPropose>();
  static_assert(std::semiregular<synod::protocol::GenesisPropose>);
  static_assert(std::equality_comparable<synod::protocol::GenesisPropose>);
  (void)synod::protocol::GenesisPropose{.coord = any<synod::CoordNum>(), .map = any<synod::GenesisMap>()};
  (void)synod::protocol::GenesisPropose{any<synod::CoordNum>(), any<synod::GenesisMap>()};
  is_field<synod::CoordNum>(any<synod::protocol::GenesisAcceptance&>().coord);
  (void)synod::protocol::GenesisAcceptance::fields(any<synod::protocol::GenesisAcceptance&>());
  is_type<synod::protocol::GenesisAcceptance>();
  static_assert(std::semiregular<synod::protocol::GenesisAcceptance>);
  static_assert(std::equality_comparable<synod::protocol::GenesisAcceptance>);
  (void)synod::protocol::GenesisAcceptance{.coord = any<synod::CoordNum>()};
  (void)synod::protocol::GenesisAcceptance{any<synod::CoordNum>()};
  is_field<synod::CoordNum>(any<synod::protocol::GenesisConflict&>().coord);
  is_field<synod::CoordNum>(any<synod::protocol::GenesisConflict&>().promised);
  (void)synod::protocol::GenesisConflict::fields(any<synod::protocol::GenesisConflict&>());
  is_type<synod::protocol::GenesisConflict>();
  static_assert(std::semiregular<synod::protocol::GenesisConflict>);
  static_assert(std::equality_comparable<synod::protocol::GenesisConflict>);
  (void)synod::protocol::GenesisConflict{.coord = any<synod::CoordNum>(), .promised = any<synod::CoordNum>()};
  (void)synod::protocol::GenesisConflict{any<synod::CoordNum>(), any<synod::CoordNum>()};
  is_field<std::uint64_t>(any<synod::protocol::VersionQuery&>().nonce);
  (void)synod::protocol::VersionQuery::fields(any<synod::protocol::VersionQuery&>());
  is_type<synod::protocol::VersionQuery>();
  static_assert(std::semiregular<synod::protocol::VersionQuery>);
  static_assert(std::equality_comparable<synod::protocol::VersionQuery>);
  (void)synod::protocol::VersionQuery{.nonce = any<std::uint64_t>()};
  (void)synod::protocol::VersionQuery{any<std::uint64_t>()};
  is_field<std::uint64_t>(any<synod::protocol::VersionAnswer&>().nonce);
  is_field<synod::Version>(any<synod::protocol::VersionAnswer&>().newest);
  is_field<synod::StateHealth>(any<synod::protocol::VersionAnswer&>().health);
  (void)synod::protocol::VersionAnswer::fields(any<synod::protocol::VersionAnswer&>());
  is_type<synod::protocol::VersionAnswer>();
  static_assert(std::semiregular<synod::protocol::VersionAnswer>);
  static_assert(std::equality_comparable<synod::protocol::VersionAnswer>);
  (void)synod::protocol::VersionAnswer{.nonce = any<std::uint64_t>(), .newest = any<synod::Version>(), .health = any<synod::StateHealth>()};
  (void)synod::protocol::VersionAnswer{any<std::uint64_t>(), any<synod::Version>(), any<synod::StateHealth>()};
  is_field<std::string>(any<synod::protocol::Note&>().name);
  is_field<synod::Payload>(any<synod::protocol::Note&>().bytes);
  (void)synod::protocol::Note::fields(any<synod::protocol::Note&>());
  is_type<synod::protocol::Note>();
  static_assert(std::semiregular<synod::protocol::Note>);
  static_assert(std::equality_comparable<synod::protocol::Note>);
  (void)synod::protocol::Note{.name = any<std::string>(), .bytes = any<synod::Payload>()};
  (void)synod::protocol::Note{any<std::string>(), any<synod::Payload>()};
  (void)std::holds_alternative<synod::protocol::Prepare>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Promise>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Conflict>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Abstention>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Propose>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Acceptance>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Rejection>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Commit>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Fetch>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Entries>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::SnapshotRequest>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::SnapshotChunk>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::ReadQuery>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::ReadAnswer>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::SettleRequest>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::GenesisNote>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Announcement>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Challenge>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Note>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::GenesisPrepare>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::GenesisPromise>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::GenesisPropose>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::GenesisAcceptance>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::GenesisConflict>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Vouch>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::TimeQuery>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::TimeAnswer>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Beat>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Echo>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Retain>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::TransferRequest>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::HandOver>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::LeaseRequest>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::LeaseGrant>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::VersionQuery>(any<synod::protocol::MessageKinds::List&>());
  (void)std::holds_alternative<synod::protocol::VersionAnswer>(any<synod::protocol::MessageKinds::List&>());
  is_type<synod::protocol::MessageKinds>();
  static_assert(std::semiregular<synod::protocol::MessageKinds>);
  is_type<synod::Message>();
  is_field<std::vector<synod::NodeId>>(any<synod::Outgoing&>().to);
  is_field<synod::Message>(any<synod::Outgoing&>().message);
  is_type<synod::Outgoing>();
  static_assert(std::semiregular<synod::Outgoing>);
  (void)synod::Outgoing{.to = any<std::vector<synod::NodeId>>(), .message = any<synod::Message>()};
  (void)synod::Outgoing{any<std::vector<synod::NodeId>>(), any<synod::Message>()};
  gives<std::string_view>(synod::kind_of(any<const synod::Message &>()));
  gives<std::string_view>(synod::type_of(any<const synod::Message &>()));
}

void use_synod_monitor_hpp() {
  is_field<std::string>(any<synod::Metric&>().name);
  is_field<std::string>(any<synod::Metric&>().help);
  is_field<double>(any<synod::Metric&>().value);
  is_type<synod::Metric>();
  static_assert(std::semiregular<synod::Metric>);
  (void)synod::Metric{.name = any<std::string>(), .help = any<std::string>(), .value = any<double>()};
  (void)synod::Metric{any<std::string>(), any<std::string>(), any<double>()};
  static_assert(std::same_as<synod::MetricSource, std::function<std::vector<synod::Metric> ()>>);
  { using synod::open_monitor; }
  gives<std::string>(synod::metrics_text(any<const synod::NodeStatus &>()));
  gives<std::string>(synod::metrics_text(any<const synod::NodeStatus &>(), any<std::span<const synod::Metric>>()));
}

void use_synod_multicast_communicator_hpp() {
  is_field<std::string>(any<synod::MulticastOptions&>().interface);
  is_field<std::uint32_t>(any<synod::MulticastOptions&>().datagram_bytes);
  is_field<synod::Limits>(any<synod::MulticastOptions&>().limits);
  is_type<synod::MulticastOptions>();
  static_assert(std::semiregular<synod::MulticastOptions>);
  (void)synod::MulticastOptions{.interface = any<std::string>(), .datagram_bytes = any<std::uint32_t>(), .limits = any<synod::Limits>()};
  (void)synod::MulticastOptions{any<std::string>(), any<std::uint32_t>(), any<synod::Limits>()};
  is_field<std::uint64_t>(any<synod::MulticastStats&>().datagrams_sent);
  is_field<std::uint64_t>(any<synod::MulticastStats&>().datagrams_unsent);
  is_field<std::uint64_t>(any<synod::MulticastStats&>().datagrams_received);
  is_field<std::uint64_t>(any<synod::MulticastStats&>().damaged);
  is_field<std::uint64_t>(any<synod::MulticastStats&>().strangers);
  is_field<std::uint64_t>(any<synod::MulticastStats&>().frames_refused);
  is_type<synod::MulticastStats>();
  static_assert(std::semiregular<synod::MulticastStats>);
  (void)synod::MulticastStats{.datagrams_sent = any<std::uint64_t>(), .datagrams_unsent = any<std::uint64_t>(), .datagrams_received = any<std::uint64_t>(), .damaged = any<std::uint64_t>(), .strangers = any<std::uint64_t>(), .frames_refused = any<std::uint64_t>()};
  (void)synod::MulticastStats{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  (void)synod::MulticastCommunicator(any<synod::Strand>(), any<std::string>());
  (void)synod::MulticastCommunicator(any<synod::Strand>(), any<std::string>(), any<synod::MulticastOptions>());
  gives<absl::Status>(any<synod::MulticastCommunicator&>().listen());
  gives<const synod::MulticastStats &>(any<const synod::MulticastCommunicator&>().stats());
  static_assert(std::same_as<synod::MulticastCommunicator::Watcher, std::function<void (const synod::Received &, std::span<const synod::NodeId>)>>);
  any<synod::MulticastCommunicator&>().overhear(any<synod::MulticastCommunicator::Watcher>());
  any<synod::MulticastCommunicator&>().start(any<const synod::LocalIdentity &>(), any<synod::Receiver &>());
  any<synod::MulticastCommunicator&>().belong(any<synod::ClusterId>());
  any<synod::MulticastCommunicator&>().send(any<std::span<const synod::Outgoing>>());
  any<synod::MulticastCommunicator&>().reach(any<const std::vector<synod::Member> &>());
  gives<std::string>(any<const synod::MulticastCommunicator&>().address_refusal(any<const std::string &>()));
  gives<bool>(any<const synod::MulticastCommunicator&>().shares_addresses());
  any<synod::MulticastCommunicator&>().stop();
  is_type<synod::MulticastCommunicator>();
  static_assert(std::derived_from<synod::MulticastCommunicator, synod::Communicator>);
  gives<synod::CommunicatorFactory>(synod::multicast(any<std::string>()));
  gives<synod::CommunicatorFactory>(synod::multicast(any<std::string>(), any<synod::MulticastOptions>()));
}

void use_synod_network_status_hpp() {
  gives<synod::RefusalReason>(synod::RefusalReason::kNoCertificate);
  gives<synod::RefusalReason>(synod::RefusalReason::kForeignCertificate);
  gives<synod::RefusalReason>(synod::RefusalReason::kExpiredCertificate);
  gives<synod::RefusalReason>(synod::RefusalReason::kWrongName);
  gives<synod::RefusalReason>(synod::RefusalReason::kByPeer);
  gives<synod::RefusalReason>(synod::RefusalReason::kStranger);
  (void)synod::kRefusalNames;
  is_field<std::array<std::uint64_t, synod::kRefusalNames.size()>>(any<synod::RefusalCounts&>().counts);
  gives<std::uint64_t &>(any<synod::RefusalCounts&>().operator[](any<synod::RefusalReason>()));
  gives<std::uint64_t>(any<const synod::RefusalCounts&>().operator[](any<synod::RefusalReason>()));
  is_type<synod::RefusalCounts>();
  static_assert(std::semiregular<synod::RefusalCounts>);
  (void)synod::RefusalCounts{.counts = any<std::array<std::uint64_t, synod::kRefusalNames.size()>>()};
  (void)synod::RefusalCounts{any<std::array<std::uint64_t, synod::kRefusalNames.size()>>()};
  is_field<std::string>(any<synod::CertificateName&>().cluster);
  is_field<synod::NodeId>(any<synod::CertificateName&>().node);
  is_field<std::string>(any<synod::CertificateName&>().user);
  is_type<synod::CertificateName>();
  static_assert(std::semiregular<synod::CertificateName>);
  static_assert(std::equality_comparable<synod::CertificateName>);
  (void)synod::CertificateName{.cluster = any<std::string>(), .node = any<synod::NodeId>(), .user = any<std::string>()};
  (void)synod::CertificateName{any<std::string>(), any<synod::NodeId>(), any<std::string>()};
  is_field<synod::CertificateName>(any<synod::TlsStatus&>().name);
  is_field<std::chrono::sys_seconds>(any<synod::TlsStatus&>().expires);
  is_field<std::string>(any<synod::TlsStatus&>().problem);
  is_type<synod::TlsStatus>();
  static_assert(std::semiregular<synod::TlsStatus>);
  (void)synod::TlsStatus{.name = any<synod::CertificateName>(), .expires = any<std::chrono::sys_seconds>(), .problem = any<std::string>()};
  (void)synod::TlsStatus{any<synod::CertificateName>(), any<std::chrono::sys_seconds>(), any<std::string>()};
  is_field<synod::NodeId>(any<synod::PeerTraffic&>().id);
  is_field<std::uint64_t>(any<synod::PeerTraffic&>().sent);
  is_field<std::uint64_t>(any<synod::PeerTraffic&>().received);
  is_field<std::uint64_t>(any<synod::PeerTraffic&>().queued);
  is_type<synod::PeerTraffic>();
  static_assert(std::semiregular<synod::PeerTraffic>);
  (void)synod::PeerTraffic{.id = any<synod::NodeId>(), .sent = any<std::uint64_t>(), .received = any<std::uint64_t>(), .queued = any<std::uint64_t>()};
  (void)synod::PeerTraffic{any<synod::NodeId>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  is_field<std::vector<synod::PeerTraffic>>(any<synod::NetworkStatus&>().peers);
  is_field<synod::RefusalCounts>(any<synod::NetworkStatus&>().refusals);
  is_field<std::uint64_t>(any<synod::NetworkStatus&>().messages_dropped);
  is_field<std::optional<synod::TlsStatus>>(any<synod::NetworkStatus&>().tls);
  is_type<synod::NetworkStatus>();
  static_assert(std::semiregular<synod::NetworkStatus>);
  (void)synod::NetworkStatus{.peers = any<std::vector<synod::PeerTraffic>>(), .refusals = any<synod::RefusalCounts>(), .messages_dropped = any<std::uint64_t>(), .tls = any<std::optional<synod::TlsStatus>>()};
  (void)synod::NetworkStatus{any<std::vector<synod::PeerTraffic>>(), any<synod::RefusalCounts>(), any<std::uint64_t>(), any<std::optional<synod::TlsStatus>>()};
}

void use_synod_node_hpp() {
  { using synod::HasOptions; }
  { using synod::ReaderFor; }
  { using synod::NodeService; }
  { using synod::Node; }
  static_assert(std::same_as<synod::Node<Sample>::Entry, typename Sample::Entry>);
  static_assert(std::same_as<synod::Node<Sample>::Outcome, typename Sample::Outcome>);
  (void)synod::Node<Sample>(any<asio::io_context &>(), any<synod::NodeOptions>(), any<synod::CommunicatorFactory>(), any<synod::StorageFactory>());
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::decorate; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::on_applied; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::follow_setting; }; }
  any<synod::Node<Sample>&>().on_event(any<absl::AnyInvocable<void (const synod::Event &)>>());
  (void)(any<synod::Node<Sample>&>().local());
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_start; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_shut_down; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_wait_stopped; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_append; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_open_session; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_end_session; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_read; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_transfer_leadership; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_versions; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_upgrade; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_call; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_take_snapshot; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_copy_snapshot; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_back_up; }; }
  any<synod::Node<Sample>&>().install_snapshot(any<synod::SnapshotPtr>());
  any<synod::Node<Sample>&>().eject(any<std::string>());
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_save_recording; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_status; }; }
  gives<synod::ReplicaView>(any<const synod::Node<Sample>&>().view());
  gives<asio::any_io_executor>(any<const synod::Node<Sample>&>().get_executor());
  gives<const synod::NodeCorePtr &>(any<const synod::Node<Sample>&>().core());
  is_type<synod::Node<Sample>>();
  static_assert(std::movable<synod::Node<Sample>>);
}

void use_synod_node_link_hpp() {
  static_assert(std::same_as<synod::NodeLink::Decorations, std::span<synod::Decoration *const>>);
  gives<synod::Timestamp>(any<const synod::NodeLink&>().now());
  any<synod::NodeLink&>().run(any<absl::AnyInvocable<void (absl::StatusOr<synod::NodeLink::Decorations>)>>());
  { struct Has : synod::NodeLink { using synod::NodeLink::call; }; }
  is_type<synod::NodeLink>();
  { struct Own : synod::NodeLink { synod::Timestamp now() const override; void run(absl::AnyInvocable<void (absl::StatusOr<synod::NodeLink::Decorations>)>) override; }; static_assert(!std::is_abstract_v<Own>); }
}

void use_synod_node_options_hpp() {
  is_field<synod::NodeId>(any<synod::NodeOptions&>().id);
  is_field<std::string>(any<synod::NodeOptions&>().cluster);
  is_field<synod::ClusterId>(any<synod::NodeOptions&>().cluster_id);
  is_field<std::vector<synod::Member>>(any<synod::NodeOptions&>().members);
  is_field<synod::QuorumPolicy>(any<synod::NodeOptions&>().policy);
  is_field<bool>(any<synod::NodeOptions&>().found_alone);
  is_field<bool>(any<synod::NodeOptions&>().found_by_quorum);
  is_field<synod::Duration>(any<synod::NodeOptions&>().founding_delay);
  is_field<std::vector<synod::Member>>(any<synod::NodeOptions&>().peers);
  is_field<synod::Limits>(any<synod::NodeOptions&>().limits);
  is_field<synod::Tuning>(any<synod::NodeOptions&>().tuning);
  is_field<std::unique_ptr<synod::Voter>>(any<synod::NodeOptions&>().voter);
  is_field<std::string>(any<synod::NodeOptions&>().backup_directory);
  is_field<synod::BackupOptions>(any<synod::NodeOptions&>().backup);
  is_field<std::string>(any<synod::NodeOptions&>().recording_directory);
  is_field<std::uint64_t>(any<synod::NodeOptions&>().recording_bytes);
  is_type<synod::NodeOptions>();
  static_assert(std::default_initializable<synod::NodeOptions>);
  static_assert(std::movable<synod::NodeOptions>);
  (void)synod::NodeOptions{.id = any<synod::NodeId>(), .cluster = any<std::string>(), .cluster_id = any<synod::ClusterId>(), .members = any<std::vector<synod::Member>>(), .policy = any<synod::QuorumPolicy>(), .found_alone = any<bool>(), .found_by_quorum = any<bool>(), .founding_delay = any<synod::Duration>(), .peers = any<std::vector<synod::Member>>(), .limits = any<synod::Limits>(), .tuning = any<synod::Tuning>(), .voter = any<std::unique_ptr<synod::Voter>>(), .backup_directory = any<std::string>(), .backup = any<synod::BackupOptions>(), .recording_directory = any<std::string>(), .recording_bytes = any<std::uint64_t>()};
  (void)synod::NodeOptions{any<synod::NodeId>(), any<std::string>(), any<synod::ClusterId>(), any<std::vector<synod::Member>>(), any<synod::QuorumPolicy>(), any<bool>(), any<bool>(), any<synod::Duration>(), any<std::vector<synod::Member>>(), any<synod::Limits>(), any<synod::Tuning>(), any<std::unique_ptr<synod::Voter>>(), any<std::string>(), any<synod::BackupOptions>(), any<std::string>(), any<std::uint64_t>()};
  is_field<synod::Strand>(any<synod::HostContext&>().strand);
  is_field<synod::Runtime &>(any<synod::HostContext&>().runtime);
  is_field<synod::NodeId>(any<synod::HostContext&>().id);
  is_field<synod::ClusterId>(any<synod::HostContext&>().cluster);
  is_field<const synod::Limits &>(any<synod::HostContext&>().limits);
  is_type<synod::HostContext>();
  static_assert(std::copy_constructible<synod::HostContext>);
  (void)synod::HostContext{.strand = any<synod::Strand>(), .runtime = any<synod::Runtime &>(), .id = any<synod::NodeId>(), .cluster = any<synod::ClusterId>(), .limits = any<const synod::Limits &>()};
  (void)synod::HostContext{any<synod::Strand>(), any<synod::Runtime &>(), any<synod::NodeId>(), any<synod::ClusterId>(), any<const synod::Limits &>()};
  static_assert(std::same_as<synod::CommunicatorFactory, absl::AnyInvocable<absl::StatusOr<std::unique_ptr<synod::Communicator>> (const synod::HostContext &)>>);
  static_assert(std::same_as<synod::StorageFactory, absl::AnyInvocable<absl::StatusOr<std::unique_ptr<synod::Storage>> (const synod::HostContext &)>>);
  gives<synod::CommunicatorFactory>(synod::tcp(any<std::string>()));
  gives<synod::CommunicatorFactory>(synod::tls(any<std::string>(), any<std::shared_ptr<synod::Tls>>()));
  gives<synod::StorageFactory>(synod::journal(any<std::string>()));
  gives<synod::StorageFactory>(synod::journal(any<std::string>(), any<synod::Copies>()));
  gives<synod::StorageFactory>(synod::memory());
}

void use_synod_node_status_hpp() {
  is_field<std::array<std::uint64_t, 22>>(any<synod::TimeHistogram&>().counts);
  is_field<synod::Duration>(any<synod::TimeHistogram&>().sum);
  gives<synod::Duration>(synod::TimeHistogram::bound(any<std::size_t>()));
  any<synod::TimeHistogram&>().add(any<synod::Duration>());
  is_type<synod::TimeHistogram>();
  static_assert(std::semiregular<synod::TimeHistogram>);
  (void)synod::TimeHistogram{.counts = any<std::array<std::uint64_t, 22>>(), .sum = any<synod::Duration>()};
  (void)synod::TimeHistogram{any<std::array<std::uint64_t, 22>>(), any<synod::Duration>()};
  is_field<std::uint64_t>(any<synod::RunnerStats&>().turns);
  is_field<std::uint64_t>(any<synod::RunnerStats&>().messages_sent);
  is_field<std::uint64_t>(any<synod::RunnerStats&>().messages_received);
  is_field<std::uint64_t>(any<synod::RunnerStats&>().writes);
  is_field<std::uint64_t>(any<synod::RunnerStats&>().records_written);
  is_field<std::uint64_t>(any<synod::RunnerStats&>().appends);
  is_field<std::uint64_t>(any<synod::RunnerStats&>().reads);
  is_field<synod::TimeHistogram>(any<synod::RunnerStats&>().write_times);
  is_type<synod::RunnerStats>();
  static_assert(std::semiregular<synod::RunnerStats>);
  (void)synod::RunnerStats{.turns = any<std::uint64_t>(), .messages_sent = any<std::uint64_t>(), .messages_received = any<std::uint64_t>(), .writes = any<std::uint64_t>(), .records_written = any<std::uint64_t>(), .appends = any<std::uint64_t>(), .reads = any<std::uint64_t>(), .write_times = any<synod::TimeHistogram>()};
  (void)synod::RunnerStats{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::TimeHistogram>()};
  is_field<std::chrono::system_clock::time_point>(any<synod::PastEvent&>().time);
  is_field<std::string>(any<synod::PastEvent&>().text);
  is_type<synod::PastEvent>();
  static_assert(std::semiregular<synod::PastEvent>);
  (void)synod::PastEvent{.time = any<std::chrono::system_clock::time_point>(), .text = any<std::string>()};
  (void)synod::PastEvent{any<std::chrono::system_clock::time_point>(), any<std::string>()};
  is_field<std::uint64_t>(any<synod::NodeActivity&>().appends_ok);
  is_field<std::uint64_t>(any<synod::NodeActivity&>().appends_failed);
  is_field<std::uint64_t>(any<synod::NodeActivity&>().appends_unknown);
  is_field<synod::TimeHistogram>(any<synod::NodeActivity&>().append_times);
  is_field<std::uint64_t>(any<synod::NodeActivity&>().leader_changes);
  is_field<std::uint64_t>(any<synod::NodeActivity&>().snapshots_taken);
  is_field<std::uint64_t>(any<synod::NodeActivity&>().snapshots_failed);
  is_field<std::uint64_t>(any<synod::NodeActivity&>().snapshots_installed);
  is_field<std::uint64_t>(any<synod::NodeActivity&>().ejections);
  is_field<std::uint64_t>(any<synod::NodeActivity&>().warnings);
  is_field<synod::RefusalCounts>(any<synod::NodeActivity&>().client_refusals);
  is_field<std::shared_ptr<const std::vector<synod::PastEvent>>>(any<synod::NodeActivity&>().history);
  is_type<synod::NodeActivity>();
  static_assert(std::semiregular<synod::NodeActivity>);
  (void)synod::NodeActivity{.appends_ok = any<std::uint64_t>(), .appends_failed = any<std::uint64_t>(), .appends_unknown = any<std::uint64_t>(), .append_times = any<synod::TimeHistogram>(), .leader_changes = any<std::uint64_t>(), .snapshots_taken = any<std::uint64_t>(), .snapshots_failed = any<std::uint64_t>(), .snapshots_installed = any<std::uint64_t>(), .ejections = any<std::uint64_t>(), .warnings = any<std::uint64_t>(), .client_refusals = any<synod::RefusalCounts>(), .history = any<std::shared_ptr<const std::vector<synod::PastEvent>>>()};
  (void)synod::NodeActivity{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::TimeHistogram>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::RefusalCounts>(), any<std::shared_ptr<const std::vector<synod::PastEvent>>>()};
  is_field<synod::Duration>(any<synod::DiskStatus&>().current_write);
  is_field<synod::Duration>(any<synod::DiskStatus&>().last_write);
  is_field<synod::Duration>(any<synod::DiskStatus&>().longest_write);
  is_field<std::optional<std::uint64_t>>(any<synod::DiskStatus&>().space_left);
  is_type<synod::DiskStatus>();
  static_assert(std::semiregular<synod::DiskStatus>);
  (void)synod::DiskStatus{.current_write = any<synod::Duration>(), .last_write = any<synod::Duration>(), .longest_write = any<synod::Duration>(), .space_left = any<std::optional<std::uint64_t>>()};
  (void)synod::DiskStatus{any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<std::optional<std::uint64_t>>()};
  is_field<std::chrono::system_clock::time_point>(any<synod::NodeStatus&>().time);
  is_field<std::string>(any<synod::NodeStatus&>().cluster_name);
  is_field<std::optional<std::uint64_t>>(any<synod::NodeStatus&>().state_digest);
  is_field<std::uint64_t>(any<synod::NodeStatus&>().storage_bytes);
  is_field<synod::DiskStatus>(any<synod::NodeStatus&>().disk);
  is_field<std::vector<synod::PeerStatus>>(any<synod::NodeStatus&>().peers);
  is_field<synod::RunnerStats>(any<synod::NodeStatus&>().stats);
  is_field<synod::NetworkStatus>(any<synod::NodeStatus&>().network);
  is_field<synod::NodeActivity>(any<synod::NodeStatus&>().activity);
  is_field<bool>(any<synod::NodeStatus&>().running);
  is_field<std::string>(any<synod::NodeStatus&>().stopped);
  is_type<synod::NodeStatus>();
  static_assert(std::semiregular<synod::NodeStatus>);
  static_assert(std::derived_from<synod::NodeStatus, synod::ReplicaStatus>);
}

void use_synod_origin_hpp() {
  gives<synod::EntryFate>(synod::EntryFate::kOpen);
  gives<synod::EntryFate>(synod::EntryFate::kHappened);
  gives<synod::EntryFate>(synod::EntryFate::kClosed);
  gives<synod::EntryFate>(synod::EntryFate::kReleased);
  gives<synod::EntryFate>(synod::EntryFate::kUnknown);
  is_field<std::uint64_t>(any<synod::OpenOrigin&>().nonce);
  is_field<synod::Duration>(any<synod::OpenOrigin&>().timeout);
  (void)synod::OpenOrigin::fields(any<synod::OpenOrigin&>());
  is_type<synod::OpenOrigin>();
  static_assert(std::semiregular<synod::OpenOrigin>);
  static_assert(std::equality_comparable<synod::OpenOrigin>);
  (void)synod::OpenOrigin{.nonce = any<std::uint64_t>(), .timeout = any<synod::Duration>()};
  (void)synod::OpenOrigin{any<std::uint64_t>(), any<synod::Duration>()};
  is_field<std::vector<synod::EntryId>>(any<synod::CloseEntries&>().ids);
  (void)synod::CloseEntries::fields(any<synod::CloseEntries&>());
  is_type<synod::CloseEntries>();
  static_assert(std::semiregular<synod::CloseEntries>);
  static_assert(std::equality_comparable<synod::CloseEntries>);
  (void)synod::CloseEntries{.ids = any<std::vector<synod::EntryId>>()};
  (void)synod::CloseEntries{any<std::vector<synod::EntryId>>()};
  is_field<synod::OriginId>(any<synod::EndOrigin&>().origin);
  (void)synod::EndOrigin::fields(any<synod::EndOrigin&>());
  is_type<synod::EndOrigin>();
  static_assert(std::semiregular<synod::EndOrigin>);
  static_assert(std::equality_comparable<synod::EndOrigin>);
  (void)synod::EndOrigin{.origin = any<synod::OriginId>()};
  (void)synod::EndOrigin{any<synod::OriginId>()};
  (void)std::holds_alternative<synod::OpenOrigin>(any<synod::OriginChange&>());
  (void)std::holds_alternative<synod::CloseEntries>(any<synod::OriginChange&>());
  (void)std::holds_alternative<synod::EndOrigin>(any<synod::OriginChange&>());
  gives<const synod::Duration>(synod::kSessionTimeoutMin);
  gives<const synod::Duration>(synod::kSessionTimeoutMax);
  gives<const std::size_t>(synod::kOutcomeBytesMax);
  gives<const std::size_t>(synod::kOutcomeOverhead);
  gives<const std::size_t>(synod::kClosedAtOnceMax);
  gives<synod::Payload>(synod::encode(any<const synod::OriginChange &>()));
  gives<bool>(synod::decode(any<const synod::Payload &>(), any<synod::OriginChange &>()));
  gives<synod::Entry>(synod::entry_of(any<const synod::OriginChange &>()));
  (void)synod::Origin();
  (void)synod::Origin(any<std::uint64_t>());
  gives<std::uint64_t>(any<const synod::Origin&>().nonce());
  gives<const synod::OriginId &>(any<const synod::Origin&>().row());
  any<synod::Origin&>().found(any<const synod::OriginId &>());
  gives<std::size_t>(any<const synod::Origin&>().unreleased());
  any<synod::Origin&>().name(any<synod::Entry &>());
  any<synod::Origin&>().release(any<const synod::EntryId &>());
  is_type<synod::Origin>();
  static_assert(std::semiregular<synod::Origin>);
}

void use_synod_posix_file_system_hpp() {
  static_assert(std::same_as<synod::PosixFileSystem::Post, absl::AnyInvocable<void (absl::AnyInvocable<void ()>)>>);
  (void)synod::PosixFileSystem(any<std::string>(), any<synod::PosixFileSystem::Post>());
  (void)synod::PosixFileSystem(any<std::string>(), any<synod::Runtime &>());
  any<synod::PosixFileSystem&>().lock(any<synod::FileSystem::Done>());
  any<synod::PosixFileSystem&>().list(any<synod::FileSystem::ListDone>());
  any<synod::PosixFileSystem&>().read_part(any<const std::string &>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::FileSystem::ReadDone>());
  any<synod::PosixFileSystem&>().create(any<const std::string &>(), any<std::uint64_t>(), any<synod::FileSystem::Done>());
  any<synod::PosixFileSystem&>().write(any<const std::string &>(), any<std::uint64_t>(), any<std::span<const std::byte>>(), any<bool>(), any<synod::FileSystem::Done>());
  any<synod::PosixFileSystem&>().shrink(any<const std::string &>(), any<std::uint64_t>(), any<synod::FileSystem::Done>());
  any<synod::PosixFileSystem&>().rename(any<const std::string &>(), any<const std::string &>(), any<synod::FileSystem::Done>());
  any<synod::PosixFileSystem&>().remove(any<const std::string &>(), any<synod::FileSystem::Done>());
  any<synod::PosixFileSystem&>().identify(any<const std::string &>(), any<synod::FileSystem::IdentifyDone>());
  gives<std::optional<std::uint64_t>>(any<synod::PosixFileSystem&>().space_left());
  is_type<synod::PosixFileSystem>();
  static_assert(std::derived_from<synod::PosixFileSystem, synod::FileSystem>);
}

void use_synod_prng_hpp() {
  (void)synod::Prng(any<std::uint64_t>());
  gives<std::uint64_t>(any<synod::Prng&>().next());
  gives<std::uint64_t>(any<synod::Prng&>().below(any<std::uint64_t>()));
  gives<synod::Duration>(any<synod::Prng&>().between(any<synod::Duration>(), any<synod::Duration>()));
  gives<bool>(any<synod::Prng&>().chance(any<double>()));
  gives<synod::EntryId>(any<synod::Prng&>().entry_id());
  gives<synod::Prng>(any<synod::Prng&>().fork());
  { struct Has : synod::Prng { using synod::Prng::record_on; }; }
  is_type<synod::Prng>();
  static_assert(std::copyable<synod::Prng>);
}

void use_synod_probe_hpp() {
  gives<const std::size_t>(synod::kMarkCount);
  gives<const std::size_t>(synod::kBuggifyCount);
  is_field<std::array<std::uint64_t, synod::kMarkCount>>(any<synod::ProbeCounts&>().marks);
  is_field<std::array<std::uint64_t, synod::kBuggifyCount>>(any<synod::ProbeCounts&>().fired);
  any<synod::ProbeCounts&>().add(any<const synod::ProbeCounts &>());
  gives<std::size_t>(any<const synod::ProbeCounts&>().marks_reached());
  gives<std::size_t>(any<const synod::ProbeCounts&>().sites_fired());
  gives<std::string>(any<const synod::ProbeCounts&>().text());
  gives<std::string>(any<const synod::ProbeCounts&>().unreached());
  is_type<synod::ProbeCounts>();
  static_assert(std::semiregular<synod::ProbeCounts>);
  (void)synod::ProbeCounts{.marks = any<std::array<std::uint64_t, synod::kMarkCount>>(), .fired = any<std::array<std::uint64_t, synod::kBuggifyCount>>()};
  (void)synod::ProbeCounts{any<std::array<std::uint64_t, synod::kMarkCount>>(), any<std::array<std::uint64_t, synod::kBuggifyCount>>()};
  (void)synod::Probes(any<std::uint64_t>());
  (void)synod::Probes(any<std::uint64_t>(), any<bool>());
  any<synod::Probes&>().reach(any<std::size_t>());
  gives<bool>(any<synod::Probes&>().fires(any<std::size_t>()));
  gives<bool>(any<const synod::Probes&>().is_active(any<std::size_t>()));
  gives<const synod::ProbeCounts &>(any<const synod::Probes&>().counts());
  is_type<synod::Probes>();
  static_assert(std::copyable<synod::Probes>);
  (void)synod::ProbeScope(any<synod::Probes &>());
  is_type<synod::ProbeScope>();
}

void use_synod_record_hpp() {
  is_field<synod::Incarnation>(any<synod::IdentityRecord&>().incarnation);
  (void)synod::IdentityRecord::fields(any<synod::IdentityRecord&>());
  is_type<synod::IdentityRecord>();
  static_assert(std::semiregular<synod::IdentityRecord>);
  static_assert(std::equality_comparable<synod::IdentityRecord>);
  (void)synod::IdentityRecord{.incarnation = any<synod::Incarnation>()};
  (void)synod::IdentityRecord{any<synod::Incarnation>()};
  is_field<synod::GenesisMap>(any<synod::GenesisRecord&>().map);
  (void)synod::GenesisRecord::fields(any<synod::GenesisRecord&>());
  is_type<synod::GenesisRecord>();
  static_assert(std::semiregular<synod::GenesisRecord>);
  static_assert(std::equality_comparable<synod::GenesisRecord>);
  (void)synod::GenesisRecord{.map = any<synod::GenesisMap>()};
  (void)synod::GenesisRecord{any<synod::GenesisMap>()};
  is_field<synod::CoordNum>(any<synod::PromiseRecord&>().coord);
  (void)synod::PromiseRecord::fields(any<synod::PromiseRecord&>());
  is_type<synod::PromiseRecord>();
  static_assert(std::semiregular<synod::PromiseRecord>);
  static_assert(std::equality_comparable<synod::PromiseRecord>);
  (void)synod::PromiseRecord{.coord = any<synod::CoordNum>()};
  (void)synod::PromiseRecord{any<synod::CoordNum>()};
  is_field<synod::PlacedRun>(any<synod::AcceptedRecord&>().run);
  (void)synod::AcceptedRecord::fields(any<synod::AcceptedRecord&>());
  is_type<synod::AcceptedRecord>();
  static_assert(std::semiregular<synod::AcceptedRecord>);
  static_assert(std::equality_comparable<synod::AcceptedRecord>);
  (void)synod::AcceptedRecord{.run = any<synod::PlacedRun>()};
  (void)synod::AcceptedRecord{any<synod::PlacedRun>()};
  is_field<synod::PlacedEntry>(any<synod::CommittedRecord&>().placed);
  (void)synod::CommittedRecord::fields(any<synod::CommittedRecord&>());
  is_type<synod::CommittedRecord>();
  static_assert(std::semiregular<synod::CommittedRecord>);
  static_assert(std::equality_comparable<synod::CommittedRecord>);
  (void)synod::CommittedRecord{.placed = any<synod::PlacedEntry>()};
  (void)synod::CommittedRecord{any<synod::PlacedEntry>()};
  is_field<synod::RoundNum>(any<synod::CommitMarkRecord&>().round);
  (void)synod::CommitMarkRecord::fields(any<synod::CommitMarkRecord&>());
  is_type<synod::CommitMarkRecord>();
  static_assert(std::semiregular<synod::CommitMarkRecord>);
  static_assert(std::equality_comparable<synod::CommitMarkRecord>);
  (void)synod::CommitMarkRecord{.round = any<synod::RoundNum>()};
  (void)synod::CommitMarkRecord{any<synod::RoundNum>()};
  is_field<synod::RoundNum>(any<synod::AdmissionRecord&>().votes_from);
  (void)synod::AdmissionRecord::fields(any<synod::AdmissionRecord&>());
  is_type<synod::AdmissionRecord>();
  static_assert(std::semiregular<synod::AdmissionRecord>);
  static_assert(std::equality_comparable<synod::AdmissionRecord>);
  (void)synod::AdmissionRecord{.votes_from = any<synod::RoundNum>()};
  (void)synod::AdmissionRecord{any<synod::RoundNum>()};
  is_field<synod::CoordNum>(any<synod::GenesisVoteRecord&>().promised);
  is_field<synod::CoordNum>(any<synod::GenesisVoteRecord&>().accepted_at);
  is_field<std::optional<synod::GenesisMap>>(any<synod::GenesisVoteRecord&>().accepted);
  (void)synod::GenesisVoteRecord::fields(any<synod::GenesisVoteRecord&>());
  is_type<synod::GenesisVoteRecord>();
  static_assert(std::semiregular<synod::GenesisVoteRecord>);
  static_assert(std::equality_comparable<synod::GenesisVoteRecord>);
  (void)synod::GenesisVoteRecord{.promised = any<synod::CoordNum>(), .accepted_at = any<synod::CoordNum>(), .accepted = any<std::optional<synod::GenesisMap>>()};
  (void)synod::GenesisVoteRecord{any<synod::CoordNum>(), any<synod::CoordNum>(), any<std::optional<synod::GenesisMap>>()};
  (void)synod::ReplacementRecord::fields(any<synod::ReplacementRecord&>());
  is_type<synod::ReplacementRecord>();
  static_assert(std::semiregular<synod::ReplacementRecord>);
  static_assert(std::equality_comparable<synod::ReplacementRecord>);
  is_field<synod::Duration>(any<synod::LeaseRecord&>().longest);
  (void)synod::LeaseRecord::fields(any<synod::LeaseRecord&>());
  is_type<synod::LeaseRecord>();
  static_assert(std::semiregular<synod::LeaseRecord>);
  static_assert(std::equality_comparable<synod::LeaseRecord>);
  (void)synod::LeaseRecord{.longest = any<synod::Duration>()};
  (void)synod::LeaseRecord{any<synod::Duration>()};
  (void)std::holds_alternative<synod::IdentityRecord>(any<synod::RecordKinds::List&>());
  (void)std::holds_alternative<synod::GenesisRecord>(any<synod::RecordKinds::List&>());
  (void)std::holds_alternative<synod::PromiseRecord>(any<synod::RecordKinds::List&>());
  (void)std::holds_alternative<synod::AcceptedRecord>(any<synod::RecordKinds::List&>());
  (void)std::holds_alternative<synod::CommittedRecord>(any<synod::RecordKinds::List&>());
  (void)std::holds_alternative<synod::CommitMarkRecord>(any<synod::RecordKinds::List&>());
  (void)std::holds_alternative<synod::AdmissionRecord>(any<synod::RecordKinds::List&>());
  (void)std::holds_alternative<synod::GenesisVoteRecord>(any<synod::RecordKinds::List&>());
  (void)std::holds_alternative<synod::ReplacementRecord>(any<synod::RecordKinds::List&>());
  (void)std::holds_alternative<synod::LeaseRecord>(any<synod::RecordKinds::List&>());
  is_type<synod::RecordKinds>();
  static_assert(std::semiregular<synod::RecordKinds>);
  is_type<synod::Record>();
  gives<std::size_t>(synod::size_of(any<const synod::Record &>()));
}

void use_synod_replica_hpp() {
  is_field<synod::ClusterId>(any<synod::ReplicaOptions&>().cluster);
  is_field<synod::NodeId>(any<synod::ReplicaOptions&>().id);
  is_field<synod::Incarnation>(any<synod::ReplicaOptions&>().incarnation);
  is_field<synod::Cluster>(any<synod::ReplicaOptions&>().founders);
  is_field<std::vector<synod::NodeId>>(any<synod::ReplicaOptions&>().peers);
  is_field<synod::ClusterId>(any<synod::ReplicaOptions&>().cluster_id);
  is_field<bool>(any<synod::ReplicaOptions&>().found_alone);
  is_field<bool>(any<synod::ReplicaOptions&>().found_by_quorum);
  is_field<synod::Duration>(any<synod::ReplicaOptions&>().founding_delay);
  is_field<std::uint64_t>(any<synod::ReplicaOptions&>().seed);
  is_field<synod::Limits>(any<synod::ReplicaOptions&>().limits);
  is_field<std::uint64_t>(any<synod::ReplicaOptions&>().recording_bytes);
  is_type<synod::ReplicaOptions>();
  static_assert(std::semiregular<synod::ReplicaOptions>);
  static_assert(std::derived_from<synod::ReplicaOptions, synod::Tuning>);
  is_field<synod::NodeId>(any<synod::FetchRange&>().peer);
  is_field<synod::RoundNum>(any<synod::FetchRange&>().first);
  is_field<synod::RoundNum>(any<synod::FetchRange&>().last);
  is_type<synod::FetchRange>();
  static_assert(std::semiregular<synod::FetchRange>);
  (void)synod::FetchRange{.peer = any<synod::NodeId>(), .first = any<synod::RoundNum>(), .last = any<synod::RoundNum>()};
  (void)synod::FetchRange{any<synod::NodeId>(), any<synod::RoundNum>(), any<synod::RoundNum>()};
  gives<std::string>(synod::describe(any<const synod::Message &>()));
  gives<std::string>(synod::describe(any<const synod::Record &>()));
  gives<std::string>(synod::describe(any<const synod::Entry &>()));
  is_field<synod::NodeId>(any<synod::protocol::Deliver&>().from);
  is_field<synod::Incarnation>(any<synod::protocol::Deliver&>().incarnation);
  is_field<synod::Message>(any<synod::protocol::Deliver&>().message);
  is_field<synod::ClusterId>(any<synod::protocol::Deliver&>().cluster);
  is_field<bool>(any<synod::protocol::Deliver&>().reached);
  is_type<synod::protocol::Deliver>();
  static_assert(std::semiregular<synod::protocol::Deliver>);
  (void)synod::protocol::Deliver{.from = any<synod::NodeId>(), .incarnation = any<synod::Incarnation>(), .message = any<synod::Message>(), .cluster = any<synod::ClusterId>(), .reached = any<bool>()};
  (void)synod::protocol::Deliver{any<synod::NodeId>(), any<synod::Incarnation>(), any<synod::Message>(), any<synod::ClusterId>(), any<bool>()};
  is_field<synod::NodeId>(any<synod::protocol::PeerGone&>().node);
  is_type<synod::protocol::PeerGone>();
  static_assert(std::semiregular<synod::protocol::PeerGone>);
  (void)synod::protocol::PeerGone{.node = any<synod::NodeId>()};
  (void)synod::protocol::PeerGone{any<synod::NodeId>()};
  is_field<synod::Entry>(any<synod::protocol::Append&>().entry);
  is_field<synod::Importance>(any<synod::protocol::Append&>().importance);
  is_field<synod::RoundRange>(any<synod::protocol::Append&>().rounds);
  is_field<synod::Timestamp>(any<synod::protocol::Append&>().deadline);
  is_field<synod::NodeId>(any<synod::protocol::Append&>().on_behalf_of);
  is_type<synod::protocol::Append>();
  static_assert(std::semiregular<synod::protocol::Append>);
  (void)synod::protocol::Append{.entry = any<synod::Entry>(), .importance = any<synod::Importance>(), .rounds = any<synod::RoundRange>(), .deadline = any<synod::Timestamp>(), .on_behalf_of = any<synod::NodeId>()};
  (void)synod::protocol::Append{any<synod::Entry>(), any<synod::Importance>(), any<synod::RoundRange>(), any<synod::Timestamp>(), any<synod::NodeId>()};
  is_field<std::uint64_t>(any<synod::protocol::Read&>().ticket);
  is_field<synod::Timestamp>(any<synod::protocol::Read&>().deadline);
  is_field<synod::Duration>(any<synod::protocol::Read&>().lease);
  is_field<bool>(any<synod::protocol::Read&>().only_by_lease);
  is_type<synod::protocol::Read>();
  static_assert(std::semiregular<synod::protocol::Read>);
  (void)synod::protocol::Read{.ticket = any<std::uint64_t>(), .deadline = any<synod::Timestamp>(), .lease = any<synod::Duration>(), .only_by_lease = any<bool>()};
  (void)synod::protocol::Read{any<std::uint64_t>(), any<synod::Timestamp>(), any<synod::Duration>(), any<bool>()};
  is_field<std::uint64_t>(any<synod::protocol::Written&>().sequence);
  is_type<synod::protocol::Written>();
  static_assert(std::semiregular<synod::protocol::Written>);
  (void)synod::protocol::Written{.sequence = any<std::uint64_t>()};
  (void)synod::protocol::Written{any<std::uint64_t>()};
  is_field<bool>(any<synod::protocol::StorageTrouble&>().trouble);
  is_field<std::string>(any<synod::protocol::StorageTrouble&>().why);
  is_type<synod::protocol::StorageTrouble>();
  static_assert(std::semiregular<synod::protocol::StorageTrouble>);
  (void)synod::protocol::StorageTrouble{.trouble = any<bool>(), .why = any<std::string>()};
  (void)synod::protocol::StorageTrouble{any<bool>(), any<std::string>()};
  is_type<synod::protocol::TakeSnapshot>();
  static_assert(std::semiregular<synod::protocol::TakeSnapshot>);
  is_field<synod::SnapshotPtr>(any<synod::protocol::InstallSnapshot&>().snapshot);
  is_type<synod::protocol::InstallSnapshot>();
  static_assert(std::semiregular<synod::protocol::InstallSnapshot>);
  (void)synod::protocol::InstallSnapshot{.snapshot = any<synod::SnapshotPtr>()};
  (void)synod::protocol::InstallSnapshot{any<synod::SnapshotPtr>()};
  is_field<bool>(any<synod::protocol::PartSaved&>().had_space);
  is_type<synod::protocol::PartSaved>();
  static_assert(std::semiregular<synod::protocol::PartSaved>);
  (void)synod::protocol::PartSaved{.had_space = any<bool>()};
  (void)synod::protocol::PartSaved{any<bool>()};
  is_field<synod::SnapshotRange>(any<synod::protocol::SnapshotRead&>().range);
  is_field<synod::NodeId>(any<synod::protocol::SnapshotRead&>().receiver);
  is_field<synod::Payload>(any<synod::protocol::SnapshotRead&>().bytes);
  is_field<std::string>(any<synod::protocol::SnapshotRead&>().error);
  is_type<synod::protocol::SnapshotRead>();
  static_assert(std::semiregular<synod::protocol::SnapshotRead>);
  (void)synod::protocol::SnapshotRead{.range = any<synod::SnapshotRange>(), .receiver = any<synod::NodeId>(), .bytes = any<synod::Payload>(), .error = any<std::string>()};
  (void)synod::protocol::SnapshotRead{any<synod::SnapshotRange>(), any<synod::NodeId>(), any<synod::Payload>(), any<std::string>()};
  is_field<synod::NodeId>(any<synod::protocol::Transfer&>().successor);
  is_type<synod::protocol::Transfer>();
  static_assert(std::semiregular<synod::protocol::Transfer>);
  (void)synod::protocol::Transfer{.successor = any<synod::NodeId>()};
  (void)synod::protocol::Transfer{any<synod::NodeId>()};
  is_type<synod::protocol::StepDown>();
  static_assert(std::semiregular<synod::protocol::StepDown>);
  is_type<synod::protocol::ShutDown>();
  static_assert(std::semiregular<synod::protocol::ShutDown>);
  is_type<synod::protocol::Tick>();
  static_assert(std::semiregular<synod::protocol::Tick>);
  is_type<synod::protocol::AskVersions>();
  static_assert(std::semiregular<synod::protocol::AskVersions>);
  (void)std::holds_alternative<synod::protocol::Deliver>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Append>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Read>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::FetchRange>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Written>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::StorageTrouble>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::TakeSnapshot>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::InstallSnapshot>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::PartSaved>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::SnapshotRead>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::Eject>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::ShutDown>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Tick>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::PeerGone>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::Transfer>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::StepDown>(any<synod::protocol::InputKinds::List&>());
  (void)std::holds_alternative<synod::protocol::AskVersions>(any<synod::protocol::InputKinds::List&>());
  is_type<synod::protocol::InputKinds>();
  static_assert(std::semiregular<synod::protocol::InputKinds>);
  is_type<synod::protocol::Input>();
  is_field<std::vector<synod::Outgoing>>(any<synod::protocol::Output&>().messages);
  is_field<std::vector<synod::Record>>(any<synod::protocol::Output&>().records);
  is_field<std::uint64_t>(any<synod::protocol::Output&>().sequence);
  is_field<std::vector<synod::Outgoing>>(any<synod::protocol::Output&>().after_records);
  is_field<std::vector<synod::Record>>(any<synod::protocol::Output&>().lazy_records);
  is_field<synod::Timestamp>(any<synod::protocol::Output&>().write_lazy_by);
  is_field<bool>(any<synod::protocol::Output&>().checkpoint);
  is_field<synod::RoundNum>(any<synod::protocol::Output&>().checkpoint_round);
  is_field<std::optional<synod::SnapshotPart>>(any<synod::protocol::Output&>().snapshot_part);
  is_field<std::vector<synod::protocol::SnapshotRead>>(any<synod::protocol::Output&>().snapshot_reads);
  is_field<std::optional<synod::RoundNum>>(any<synod::protocol::Output&>().held_snapshot);
  is_field<std::vector<synod::Event>>(any<synod::protocol::Output&>().events);
  any<synod::protocol::Output&>().clear();
  is_type<synod::protocol::Output>();
  static_assert(std::semiregular<synod::protocol::Output>);
  (void)synod::protocol::Output{.messages = any<std::vector<synod::Outgoing>>(), .records = any<std::vector<synod::Record>>(), .sequence = any<std::uint64_t>(), .after_records = any<std::vector<synod::Outgoing>>(), .lazy_records = any<std::vector<synod::Record>>(), .write_lazy_by = any<synod::Timestamp>(), .checkpoint = any<bool>(), .checkpoint_round = any<synod::RoundNum>(), .snapshot_part = any<std::optional<synod::SnapshotPart>>(), .snapshot_reads = any<std::vector<synod::protocol::SnapshotRead>>(), .held_snapshot = any<std::optional<synod::RoundNum>>(), .events = any<std::vector<synod::Event>>()};
  (void)synod::protocol::Output{any<std::vector<synod::Outgoing>>(), any<std::vector<synod::Record>>(), any<std::uint64_t>(), any<std::vector<synod::Outgoing>>(), any<std::vector<synod::Record>>(), any<synod::Timestamp>(), any<bool>(), any<synod::RoundNum>(), any<std::optional<synod::SnapshotPart>>(), any<std::vector<synod::protocol::SnapshotRead>>(), any<std::optional<synod::RoundNum>>(), any<std::vector<synod::Event>>()};
  is_field<std::vector<synod::Record>>(any<synod::protocol::Recovered&>().records);
  is_field<std::optional<synod::LoadedSnapshot>>(any<synod::protocol::Recovered&>().snapshot);
  is_type<synod::protocol::Recovered>();
  static_assert(std::semiregular<synod::protocol::Recovered>);
  (void)synod::protocol::Recovered{.records = any<std::vector<synod::Record>>(), .snapshot = any<std::optional<synod::LoadedSnapshot>>()};
  (void)synod::protocol::Recovered{any<std::vector<synod::Record>>(), any<std::optional<synod::LoadedSnapshot>>()};
  (void)synod::protocol::Replica(any<const synod::ReplicaOptions &>(), any<synod::StateMachine &>(), any<synod::Voter &>(), any<synod::protocol::Recovered>(), any<synod::Timestamp>());
  any<synod::protocol::Replica&>().step(any<synod::Timestamp>(), any<synod::protocol::Input>());
  any<synod::protocol::Replica&>().take_output(any<synod::protocol::Output &>());
  gives<synod::Timestamp>(any<const synod::protocol::Replica&>().deadline());
  gives<synod::ReplicaView>(any<const synod::protocol::Replica&>().view());
  gives<synod::Leader>(any<const synod::protocol::Replica&>().leader());
  gives<synod::AppendError>(any<const synod::protocol::Replica&>().why_no_leader());
  gives<bool>(any<const synod::protocol::Replica&>().may_read_at_once(any<synod::Timestamp>(), any<synod::Duration>()));
  gives<std::vector<synod::PeerStatus>>(any<const synod::protocol::Replica&>().peers(any<synod::Timestamp>()));
  gives<const std::string &>(any<const synod::protocol::Replica&>().violation());
  gives<synod::EntryFate>(any<const synod::protocol::Replica&>().fate_of(any<const synod::EntryId &>()));
  gives<std::optional<synod::Payload>>(any<const synod::protocol::Replica&>().outcome_of(any<const synod::EntryId &>()));
  gives<std::optional<synod::OriginId>>(any<const synod::protocol::Replica&>().origin_of(any<std::uint64_t>()));
  gives<bool>(any<const synod::protocol::Replica&>().is_process(any<const synod::OriginId &>()));
  gives<bool>(any<const synod::protocol::Replica&>().knows(any<synod::NodeId>()));
  gives<std::vector<synod::Payload>>(any<synod::protocol::Replica&>().recording());
  any<const synod::protocol::Replica&>().check_invariants();
  is_type<synod::protocol::Replica>();
}

void use_synod_replica_view_hpp() {
  gives<synod::PeerLink>(synod::PeerLink::kDown);
  gives<synod::PeerLink>(synod::PeerLink::kIncomingOnly);
  gives<synod::PeerLink>(synod::PeerLink::kUp);
  gives<std::string_view>(synod::to_string(any<synod::PeerLink>()));
  is_field<synod::NodeId>(any<synod::PeerStatus&>().id);
  is_field<synod::PeerLink>(any<synod::PeerStatus&>().link);
  is_field<std::optional<synod::Duration>>(any<synod::PeerStatus&>().heard_ago);
  is_field<std::optional<synod::Duration>>(any<synod::PeerStatus&>().reached_ago);
  is_field<std::optional<synod::RoundNum>>(any<synod::PeerStatus&>().applied);
  is_field<synod::RoundNum>(any<synod::PeerStatus&>().retained_from);
  is_field<std::optional<synod::Duration>>(any<synod::PeerStatus&>().round_trip);
  is_field<bool>(any<synod::PeerStatus&>().votes);
  is_field<bool>(any<synod::PeerStatus&>().has_caught_up);
  is_field<bool>(any<synod::PeerStatus&>().could_lead);
  is_field<synod::Duration>(any<synod::PeerStatus&>().write_time);
  is_type<synod::PeerStatus>();
  static_assert(std::semiregular<synod::PeerStatus>);
  (void)synod::PeerStatus{.id = any<synod::NodeId>(), .link = any<synod::PeerLink>(), .heard_ago = any<std::optional<synod::Duration>>(), .reached_ago = any<std::optional<synod::Duration>>(), .applied = any<std::optional<synod::RoundNum>>(), .retained_from = any<synod::RoundNum>(), .round_trip = any<std::optional<synod::Duration>>(), .votes = any<bool>(), .has_caught_up = any<bool>(), .could_lead = any<bool>(), .write_time = any<synod::Duration>()};
  (void)synod::PeerStatus{any<synod::NodeId>(), any<synod::PeerLink>(), any<std::optional<synod::Duration>>(), any<std::optional<synod::Duration>>(), any<std::optional<synod::RoundNum>>(), any<synod::RoundNum>(), any<std::optional<synod::Duration>>(), any<bool>(), any<bool>(), any<bool>(), any<synod::Duration>()};
  gives<synod::SnapshotWork>(synod::SnapshotWork::kNone);
  gives<synod::SnapshotWork>(synod::SnapshotWork::kSaving);
  gives<synod::SnapshotWork>(synod::SnapshotWork::kFetching);
  gives<synod::SnapshotWork>(synod::SnapshotWork::kLoading);
  gives<std::string_view>(synod::to_string(any<synod::SnapshotWork>()));
  is_field<std::optional<synod::SavedSnapshot>>(any<synod::SnapshotStatus&>().saved);
  is_field<synod::SnapshotWork>(any<synod::SnapshotStatus&>().work);
  is_field<std::uint64_t>(any<synod::SnapshotStatus&>().bytes_done);
  is_field<std::uint64_t>(any<synod::SnapshotStatus&>().bytes_total);
  is_field<std::vector<synod::NodeId>>(any<synod::SnapshotStatus&>().receivers);
  is_field<std::uint64_t>(any<synod::SnapshotStatus&>().rate_max);
  is_type<synod::SnapshotStatus>();
  static_assert(std::semiregular<synod::SnapshotStatus>);
  (void)synod::SnapshotStatus{.saved = any<std::optional<synod::SavedSnapshot>>(), .work = any<synod::SnapshotWork>(), .bytes_done = any<std::uint64_t>(), .bytes_total = any<std::uint64_t>(), .receivers = any<std::vector<synod::NodeId>>(), .rate_max = any<std::uint64_t>()};
  (void)synod::SnapshotStatus{any<std::optional<synod::SavedSnapshot>>(), any<synod::SnapshotWork>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::vector<synod::NodeId>>(), any<std::uint64_t>()};
  is_field<synod::NodeId>(any<synod::ReplicaStatus&>().id);
  is_field<synod::Incarnation>(any<synod::ReplicaStatus&>().incarnation);
  is_field<synod::Standing>(any<synod::ReplicaStatus&>().standing);
  is_field<synod::Participation>(any<synod::ReplicaStatus&>().participation);
  is_field<synod::PassiveReason>(any<synod::ReplicaStatus&>().passive_reason);
  is_field<synod::ClusterId>(any<synod::ReplicaStatus&>().cluster_id);
  is_field<synod::Version>(any<synod::ReplicaStatus&>().version);
  is_field<synod::VersionRange>(any<synod::ReplicaStatus&>().supported);
  is_field<synod::RoundNum>(any<synod::ReplicaStatus&>().applied);
  is_field<synod::RoundNum>(any<synod::ReplicaStatus&>().durably_applied);
  is_field<synod::RoundNum>(any<synod::ReplicaStatus&>().highest_seen);
  is_field<synod::Leader>(any<synod::ReplicaStatus&>().leader);
  is_field<synod::CoordNum>(any<synod::ReplicaStatus&>().promised);
  is_field<synod::CoordNum>(any<synod::ReplicaStatus&>().mandate);
  is_field<bool>(any<synod::ReplicaStatus&>().has_lease);
  is_field<std::uint64_t>(any<synod::ReplicaStatus&>().concurrency);
  is_field<std::uint64_t>(any<synod::ReplicaStatus&>().queued_appends);
  is_field<std::uint64_t>(any<synod::ReplicaStatus&>().rounds_in_flight);
  is_field<synod::Duration>(any<synod::ReplicaStatus&>().write_time);
  is_field<std::shared_ptr<const synod::Cluster>>(any<synod::ReplicaStatus&>().cluster);
  is_field<std::vector<synod::NodeId>>(any<synod::ReplicaStatus&>().silent);
  is_field<std::uint64_t>(any<synod::ReplicaStatus&>().further_losses);
  is_field<std::uint64_t>(any<synod::ReplicaStatus&>().sessions);
  is_field<std::uint64_t>(any<synod::ReplicaStatus&>().log_digest);
  is_field<synod::SnapshotStatus>(any<synod::ReplicaStatus&>().snapshots);
  is_type<synod::ReplicaStatus>();
  static_assert(std::semiregular<synod::ReplicaStatus>);
  is_field<synod::RoundNum>(any<synod::ReplicaView&>().mandate_from);
  is_field<const synod::GenesisMap *>(any<synod::ReplicaView&>().genesis);
  is_field<const synod::Cluster *>(any<synod::ReplicaView&>().wanted);
  is_type<synod::ReplicaView>();
  static_assert(std::semiregular<synod::ReplicaView>);
  static_assert(std::derived_from<synod::ReplicaView, synod::ReplicaStatus>);
}

void use_synod_request_options_hpp() {
  is_field<synod::SessionId>(any<synod::SessionEntry&>().session);
  is_field<std::uint64_t>(any<synod::SessionEntry&>().number);
  is_field<std::uint64_t>(any<synod::SessionEntry&>().released_below);
  is_field<bool>(any<synod::SessionEntry&>().is_first);
  gives<synod::Fate>(any<const synod::SessionEntry&>().fate_if_refused());
  (void)synod::SessionEntry::fields(any<synod::SessionEntry&>());
  is_type<synod::SessionEntry>();
  static_assert(std::semiregular<synod::SessionEntry>);
  (void)synod::SessionEntry{.session = any<synod::SessionId>(), .number = any<std::uint64_t>(), .released_below = any<std::uint64_t>(), .is_first = any<bool>()};
  (void)synod::SessionEntry{any<synod::SessionId>(), any<std::uint64_t>(), any<std::uint64_t>(), any<bool>()};
  is_field<synod::Duration>(any<synod::SessionOptions&>().timeout);
  is_field<std::uint64_t>(any<synod::SessionOptions&>().nonce);
  is_field<synod::Duration>(any<synod::SessionOptions&>().within);
  is_type<synod::SessionOptions>();
  static_assert(std::semiregular<synod::SessionOptions>);
  (void)synod::SessionOptions{.timeout = any<synod::Duration>(), .nonce = any<std::uint64_t>(), .within = any<synod::Duration>()};
  (void)synod::SessionOptions{any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>()};
  (void)synod::AppendOptions();
  is_field<synod::RoundRange>(any<synod::AppendOptions&>().rounds);
  is_field<synod::Importance>(any<synod::AppendOptions&>().importance);
  is_field<synod::Duration>(any<synod::AppendOptions&>().timeout);
  is_field<std::shared_ptr<synod::RetryPolicy>>(any<synod::AppendOptions&>().retry);
  is_field<std::optional<synod::SessionEntry>>(any<synod::AppendOptions&>().session);
  is_field<bool>(any<synod::AppendOptions&>().until_certain);
  is_field<synod::Duration>(any<synod::AppendOptions&>().certain_within);
  gives<synod::Fate>(any<const synod::AppendOptions&>().fate_if_refused());
  is_type<synod::AppendOptions>();
  static_assert(std::semiregular<synod::AppendOptions>);
  gives<synod::Consistency>(synod::Consistency::kStale);
  gives<synod::Consistency>(synod::Consistency::kLinearizable);
  gives<synod::Consistency>(synod::Consistency::kByLease);
  gives<const synod::Consistency>(synod::kStale);
  gives<const synod::Consistency>(synod::kLinearizable);
  gives<const synod::Consistency>(synod::kByLease);
  (void)synod::ReadOptions();
  (void)synod::ReadOptions(any<synod::Consistency>());
  gives<synod::ReadOptions>(any<synod::Consistency>());
  is_field<synod::Consistency>(any<synod::ReadOptions&>().consistency);
  is_field<synod::Duration>(any<synod::ReadOptions&>().timeout);
  is_type<synod::ReadOptions>();
  static_assert(std::semiregular<synod::ReadOptions>);
}

void use_synod_retry_hpp() {
  gives<synod::Duration>(any<synod::RetryPolicy&>().pause(any<const synod::AppendError &>(), any<std::uint32_t>(), any<synod::Prng &>()));
  is_type<synod::RetryPolicy>();
  { struct Own : synod::RetryPolicy { synod::Duration pause(const synod::AppendError &, std::uint32_t, synod::Prng &) override; }; static_assert(!std::is_abstract_v<Own>); }
  gives<std::shared_ptr<synod::RetryPolicy>>(synod::do_not_retry());
  gives<std::shared_ptr<synod::RetryPolicy>>(synod::retry_bounded(any<std::uint32_t>()));
  gives<std::shared_ptr<synod::RetryPolicy>>(synod::retry_with_back_off(any<synod::Duration>(), any<synod::Duration>(), any<std::uint32_t>()));
  gives<std::shared_ptr<synod::RetryPolicy>>(synod::retry_until_deadline());
  gives<std::shared_ptr<synod::RetryPolicy>>(synod::retry_until_deadline(any<synod::Duration>()));
  gives<std::shared_ptr<synod::RetryPolicy>>(synod::retry_until_deadline(any<synod::Duration>(), any<synod::Duration>()));
}

void use_synod_runtime_hpp() {
  gives<synod::Timestamp>(any<synod::Runtime&>().now());
  any<synod::Runtime&>().post(any<absl::AnyInvocable<void ()>>());
  any<synod::Runtime&>().wake_at(any<synod::Timestamp>());
  any<synod::Runtime&>().on_wake(any<absl::AnyInvocable<void ()>>());
  is_type<synod::Runtime>();
  { struct Own : synod::Runtime { synod::Timestamp now() override; void post(absl::AnyInvocable<void ()>) override; void wake_at(synod::Timestamp) override; void on_wake(absl::AnyInvocable<void ()>) override; }; static_assert(!std::is_abstract_v<Own>); }
}

void use_synod_serve_hpp() {
  gives<const int>(synod::kServerStopped);
  gives<const int>(synod::kServerFailed);
  gives<const int>(synod::kServerCannotStart);
  is_field<synod::NodeOptions>(any<synod::ServeOptions&>().node);
  is_field<std::string>(any<synod::ServeOptions&>().clients);
  is_field<std::string>(any<synod::ServeOptions&>().directory);
  is_field<std::string>(any<synod::ServeOptions&>().admin);
  is_field<std::shared_ptr<synod::Tls>>(any<synod::ServeOptions&>().tls);
  is_field<synod::CommunicatorFactory>(any<synod::ServeOptions&>().communicator);
  is_field<synod::StorageFactory>(any<synod::ServeOptions&>().storage);
  is_field<synod::DecorationList>(any<synod::ServeOptions&>().decorations);
  is_field<synod::ClientPortOptions>(any<synod::ServeOptions&>().client_port);
  is_field<std::function<void (const std::string &)>>(any<synod::ServeOptions&>().log);
  is_type<synod::ServeOptions>();
  static_assert(std::default_initializable<synod::ServeOptions>);
  static_assert(std::movable<synod::ServeOptions>);
  (void)synod::ServeOptions{.node = any<synod::NodeOptions>(), .clients = any<std::string>(), .directory = any<std::string>(), .admin = any<std::string>(), .tls = any<std::shared_ptr<synod::Tls>>(), .communicator = any<synod::CommunicatorFactory>(), .storage = any<synod::StorageFactory>(), .decorations = any<synod::DecorationList>(), .client_port = any<synod::ClientPortOptions>(), .log = any<std::function<void (const std::string &)>>()};
  (void)synod::ServeOptions{any<synod::NodeOptions>(), any<std::string>(), any<std::string>(), any<std::string>(), any<std::shared_ptr<synod::Tls>>(), any<synod::CommunicatorFactory>(), any<synod::StorageFactory>(), any<synod::DecorationList>(), any<synod::ClientPortOptions>(), any<std::function<void (const std::string &)>>()};
  static_assert(std::same_as<synod::OpenPort, std::function<absl::StatusOr<std::string> (const std::string &)>>);
  { using synod::ServeHooks; }
  is_field<std::function<absl::Status (synod::Node<Sample> &)>>(any<synod::ServeHooks<Sample>&>().before_start);
  is_field<std::function<void ()>>(any<synod::ServeHooks<Sample>&>().after_stop);
  is_field<synod::OpenPort>(any<synod::ServeHooks<Sample>&>().open_port);
  is_field<std::function<void ()>>(any<synod::ServeHooks<Sample>&>().at_end);
  is_type<synod::ServeHooks<Sample>>();
  static_assert(std::semiregular<synod::ServeHooks<Sample>>);
  (void)synod::ServeHooks<Sample>{.before_start = any<std::function<absl::Status (synod::Node<Sample> &)>>(), .after_stop = any<std::function<void ()>>(), .open_port = any<synod::OpenPort>(), .at_end = any<std::function<void ()>>()};
  (void)synod::ServeHooks<Sample>{any<std::function<absl::Status (synod::Node<Sample> &)>>(), any<std::function<void ()>>(), any<synod::OpenPort>(), any<std::function<void ()>>()};
  gives<std::vector<synod::Member>>(synod::members_at(any<const std::vector<std::string> &>()));
  { using synod::serve; }
}

void use_synod_simulation_check_hpp() {
  { using synod::simulation::check; }
}

void use_synod_simulation_check_options_hpp() {
  gives<synod::simulation::Faults>(synod::simulation::everything());
  { using synod::simulation::CheckOptions; }
  is_field<std::uint64_t>(any<synod::simulation::CheckOptions<Sample>&>().nodes);
  is_field<std::uint64_t>(any<synod::simulation::CheckOptions<Sample>&>().seeds);
  is_field<std::uint64_t>(any<synod::simulation::CheckOptions<Sample>&>().appends);
  is_field<synod::simulation::Faults>(any<synod::simulation::CheckOptions<Sample>&>().faults);
  is_field<bool>(any<synod::simulation::CheckOptions<Sample>&>().exactly);
  is_field<std::uint64_t>(any<synod::simulation::CheckOptions<Sample>&>().first_seed);
  is_field<synod::simulation::EntrySource<Sample>>(any<synod::simulation::CheckOptions<Sample>&>().entries);
  is_field<synod::simulation::StateRule<Sample>>(any<synod::simulation::CheckOptions<Sample>&>().invariant);
  is_field<synod::simulation::ClusterRule<Sample>>(any<synod::simulation::CheckOptions<Sample>&>().across_nodes);
  is_field<synod::simulation::StateReading<Sample>>(any<synod::simulation::CheckOptions<Sample>&>().read);
  is_field<std::function<std::unique_ptr<Sample> ()>>(any<synod::simulation::CheckOptions<Sample>&>().state);
  is_field<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(any<synod::simulation::CheckOptions<Sample>&>().decorations);
  is_field<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(any<synod::simulation::CheckOptions<Sample>&>().voter);
  is_field<synod::QuorumPolicy>(any<synod::simulation::CheckOptions<Sample>&>().policy);
  is_field<synod::ReplicaOptions>(any<synod::simulation::CheckOptions<Sample>&>().replica);
  is_field<std::function<void (std::string_view)>>(any<synod::simulation::CheckOptions<Sample>&>().trace);
  is_type<synod::simulation::CheckOptions<Sample>>();
  static_assert(std::semiregular<synod::simulation::CheckOptions<Sample>>);
  (void)synod::simulation::CheckOptions<Sample>{.nodes = any<std::uint64_t>(), .seeds = any<std::uint64_t>(), .appends = any<std::uint64_t>(), .faults = any<synod::simulation::Faults>(), .exactly = any<bool>(), .first_seed = any<std::uint64_t>(), .entries = any<synod::simulation::EntrySource<Sample>>(), .invariant = any<synod::simulation::StateRule<Sample>>(), .across_nodes = any<synod::simulation::ClusterRule<Sample>>(), .read = any<synod::simulation::StateReading<Sample>>(), .state = any<std::function<std::unique_ptr<Sample> ()>>(), .decorations = any<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(), .voter = any<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(), .policy = any<synod::QuorumPolicy>(), .replica = any<synod::ReplicaOptions>(), .trace = any<std::function<void (std::string_view)>>()};
  (void)synod::simulation::CheckOptions<Sample>{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::simulation::Faults>(), any<bool>(), any<std::uint64_t>(), any<synod::simulation::EntrySource<Sample>>(), any<synod::simulation::StateRule<Sample>>(), any<synod::simulation::ClusterRule<Sample>>(), any<synod::simulation::StateReading<Sample>>(), any<std::function<std::unique_ptr<Sample> ()>>(), any<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(), any<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(), any<synod::QuorumPolicy>(), any<synod::ReplicaOptions>(), any<std::function<void (std::string_view)>>()};
}

void use_synod_simulation_check_result_hpp() {
  is_field<std::uint64_t>(any<synod::simulation::StateCounts&>().states);
  is_field<std::uint64_t>(any<synod::simulation::StateCounts&>().outcomes);
  is_field<std::uint64_t>(any<synod::simulation::StateCounts&>().snapshots);
  is_field<std::uint64_t>(any<synod::simulation::StateCounts&>().copies);
  is_type<synod::simulation::StateCounts>();
  static_assert(std::semiregular<synod::simulation::StateCounts>);
  (void)synod::simulation::StateCounts{.states = any<std::uint64_t>(), .outcomes = any<std::uint64_t>(), .snapshots = any<std::uint64_t>(), .copies = any<std::uint64_t>()};
  (void)synod::simulation::StateCounts{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  is_field<std::vector<std::string>>(any<synod::simulation::CheckResult&>().violations);
  is_field<std::uint64_t>(any<synod::simulation::CheckResult&>().failed_seed);
  is_field<std::string>(any<synod::simulation::CheckResult&>().replay);
  is_field<bool>(any<synod::simulation::CheckResult&>().fails_again);
  is_field<std::vector<std::string>>(any<synod::simulation::CheckResult&>().trace);
  is_field<std::uint64_t>(any<synod::simulation::CheckResult&>().seeds);
  is_field<std::uint64_t>(any<synod::simulation::CheckResult&>().rounds);
  is_field<std::uint64_t>(any<synod::simulation::CheckResult&>().acknowledged);
  is_field<std::uint64_t>(any<synod::simulation::CheckResult&>().reads);
  is_field<std::uint64_t>(any<synod::simulation::CheckResult&>().messages);
  is_field<synod::Duration>(any<synod::simulation::CheckResult&>().simulated);
  is_field<synod::simulation::FaultCounts>(any<synod::simulation::CheckResult&>().struck);
  is_field<synod::simulation::HistoryCounts>(any<synod::simulation::CheckResult&>().checked);
  is_field<synod::simulation::StateCounts>(any<synod::simulation::CheckResult&>().compared);
  gives<bool>(any<const synod::simulation::CheckResult&>().ok());
  gives<bool>(any<const synod::simulation::CheckResult&>().operator bool());
  gives<std::string>(any<const synod::simulation::CheckResult&>().text());
  is_type<synod::simulation::CheckResult>();
  static_assert(std::semiregular<synod::simulation::CheckResult>);
  (void)synod::simulation::CheckResult{.violations = any<std::vector<std::string>>(), .failed_seed = any<std::uint64_t>(), .replay = any<std::string>(), .fails_again = any<bool>(), .trace = any<std::vector<std::string>>(), .seeds = any<std::uint64_t>(), .rounds = any<std::uint64_t>(), .acknowledged = any<std::uint64_t>(), .reads = any<std::uint64_t>(), .messages = any<std::uint64_t>(), .simulated = any<synod::Duration>(), .struck = any<synod::simulation::FaultCounts>(), .checked = any<synod::simulation::HistoryCounts>(), .compared = any<synod::simulation::StateCounts>()};
  (void)synod::simulation::CheckResult{any<std::vector<std::string>>(), any<std::uint64_t>(), any<std::string>(), any<bool>(), any<std::vector<std::string>>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::Duration>(), any<synod::simulation::FaultCounts>(), any<synod::simulation::HistoryCounts>(), any<synod::simulation::StateCounts>()};
}

void use_synod_simulation_checker_hpp() {
  gives<synod::simulation::ClientView>(synod::simulation::ClientView::kUnknown);
  gives<synod::simulation::ClientView>(synod::simulation::ClientView::kDidNotHappen);
  gives<synod::simulation::ClientView>(synod::simulation::ClientView::kNeverHappens);
  is_field<std::function<void (const synod::PlacedEntry &, const std::vector<synod::NodeId> &)>>(any<synod::simulation::Checker::Listener&>().chosen);
  is_field<std::function<void (const std::string &)>>(any<synod::simulation::Checker::Listener&>().violation);
  is_type<synod::simulation::Checker::Listener>();
  static_assert(std::semiregular<synod::simulation::Checker::Listener>);
  (void)synod::simulation::Checker::Listener{.chosen = any<std::function<void (const synod::PlacedEntry &, const std::vector<synod::NodeId> &)>>(), .violation = any<std::function<void (const std::string &)>>()};
  (void)synod::simulation::Checker::Listener{any<std::function<void (const synod::PlacedEntry &, const std::vector<synod::NodeId> &)>>(), any<std::function<void (const std::string &)>>()};
  (void)synod::simulation::Checker(any<synod::Cluster>());
  any<synod::simulation::Checker&>().listen(any<synod::simulation::Checker::Listener>());
  any<synod::simulation::Checker&>().on_durable(any<synod::NodeId>(), any<synod::Incarnation>(), any<const synod::Record &>());
  any<synod::simulation::Checker&>().on_durable(any<synod::NodeId>(), any<synod::Incarnation>(), any<const synod::Record &>(), any<bool>());
  any<synod::simulation::Checker&>().on_loaded(any<synod::NodeId>(), any<synod::Incarnation>(), any<const std::vector<synod::Record> &>());
  any<synod::simulation::Checker&>().on_checkpoint(any<synod::NodeId>(), any<synod::Incarnation>(), any<synod::RoundNum>());
  any<synod::simulation::Checker&>().on_rolled_back(any<synod::NodeId>());
  any<synod::simulation::Checker&>().on_genesis(any<const synod::GenesisMap &>());
  gives<const std::optional<synod::GenesisMap> &>(any<const synod::simulation::Checker&>().genesis());
  any<synod::simulation::Checker&>().on_started(any<synod::NodeId>());
  any<synod::simulation::Checker&>().on_applied(any<synod::NodeId>(), any<synod::RoundNum>(), any<const synod::Entry &>(), any<std::optional<synod::SkipReason>>());
  any<synod::simulation::Checker&>().on_applied(any<synod::NodeId>(), any<synod::RoundNum>(), any<const synod::Entry &>(), any<std::optional<synod::SkipReason>>(), any<std::uint64_t>());
  any<synod::simulation::Checker&>().on_state_loaded(any<synod::NodeId>());
  any<synod::simulation::Checker&>().on_installed(any<synod::NodeId>(), any<synod::RoundNum>());
  any<synod::simulation::Checker&>().on_digest(any<synod::NodeId>(), any<synod::RoundNum>(), any<std::uint64_t>());
  any<synod::simulation::Checker&>().on_cluster(any<synod::NodeId>(), any<synod::RoundNum>(), any<std::shared_ptr<const synod::Cluster>>());
  any<synod::simulation::Checker&>().on_memory(any<synod::NodeId>(), any<synod::NodeId>(), any<synod::RoundNum>(), any<synod::Incarnation>());
  any<synod::simulation::Checker&>().on_next_cluster(any<synod::NodeId>(), any<synod::RoundNum>(), any<std::shared_ptr<const synod::Cluster>>());
  any<synod::simulation::Checker&>().on_removal_complete(any<synod::NodeId>(), any<synod::RoundNum>());
  any<synod::simulation::Checker&>().on_vote(any<synod::NodeId>(), any<synod::Incarnation>(), any<const synod::Message &>());
  any<synod::simulation::Checker&>().on_append(any<const synod::EntryId &>());
  any<synod::simulation::Checker&>().on_acknowledged(any<const synod::EntryId &>(), any<synod::RoundNum>());
  any<synod::simulation::Checker&>().on_failed(any<const synod::EntryId &>(), any<synod::simulation::ClientView>());
  gives<synod::RoundNum>(any<const synod::simulation::Checker&>().read_begins());
  gives<bool>(any<const synod::simulation::Checker&>().has_effects());
  any<synod::simulation::Checker&>().on_read(any<synod::NodeId>(), any<synod::RoundNum>(), any<synod::RoundNum>());
  gives<const synod::Cluster &>(any<const synod::simulation::Checker&>().newest_cluster());
  gives<const synod::Cluster &>(any<const synod::simulation::Checker&>().next_cluster());
  gives<bool>(any<const synod::simulation::Checker&>().is_needed(any<synod::NodeId>()));
  gives<synod::Incarnation>(any<const synod::simulation::Checker&>().next_incarnation(any<synod::NodeId>()));
  gives<synod::Incarnation>(any<const synod::simulation::Checker&>().last_chosen(any<synod::NodeId>()));
  static_assert(std::same_as<synod::simulation::Checker::Memories, std::map<synod::NodeId, synod::Incarnation>>);
  gives<bool>(any<const synod::simulation::Checker&>().can_carry_on(any<const synod::simulation::Checker::Memories &>()));
  gives<bool>(any<const synod::simulation::Checker&>().form_quorums(any<const synod::Cluster &>(), any<const synod::simulation::Checker::Memories &>()));
  gives<std::string>(any<const synod::simulation::Checker&>().what_stops(any<const synod::simulation::Checker::Memories &>()));
  gives<bool>(any<const synod::simulation::Checker&>().needs_no_memory(any<synod::NodeId>()));
  any<synod::simulation::Checker&>().violation(any<const std::string &>(), any<const std::string &>());
  any<synod::simulation::Checker&>().finish();
  gives<bool>(any<const synod::simulation::Checker&>().ok());
  gives<const std::vector<std::string> &>(any<const synod::simulation::Checker&>().violations());
  gives<synod::RoundNum>(any<const synod::simulation::Checker&>().settled_to());
  gives<synod::RoundNum>(any<const synod::simulation::Checker&>().last_change());
  gives<synod::RoundNum>(any<const synod::simulation::Checker&>().effect_of(any<const synod::EntryId &>()));
  gives<std::uint64_t>(any<const synod::simulation::Checker&>().rounds_chosen());
  is_type<synod::simulation::Checker>();
  static_assert(std::copyable<synod::simulation::Checker>);
  gives<std::uint64_t>(synod::simulation::fingerprint(any<const synod::Entry &>()));
}

void use_synod_simulation_cluster_hpp() {
  is_field<std::uint64_t>(any<synod::simulation::SimulationOptions&>().seed);
  is_field<std::uint64_t>(any<synod::simulation::SimulationOptions&>().nodes);
  is_field<std::uint64_t>(any<synod::simulation::SimulationOptions&>().entries);
  is_field<std::uint64_t>(any<synod::simulation::SimulationOptions&>().concurrency);
  is_field<synod::simulation::Faults>(any<synod::simulation::SimulationOptions&>().faults);
  is_field<bool>(any<synod::simulation::SimulationOptions&>().exactly);
  is_field<synod::QuorumPolicy>(any<synod::simulation::SimulationOptions&>().policy);
  is_field<synod::ReplicaOptions>(any<synod::simulation::SimulationOptions&>().replica);
  is_field<std::uint64_t>(any<synod::simulation::SimulationOptions&>().snapshot_every_bytes);
  is_field<std::function<std::unique_ptr<synod::StateMachine> ()>>(any<synod::simulation::SimulationOptions&>().state);
  is_field<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(any<synod::simulation::SimulationOptions&>().decorations);
  is_field<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(any<synod::simulation::SimulationOptions&>().voter);
  is_field<std::function<std::vector<std::unique_ptr<synod::Component>> ()>>(any<synod::simulation::SimulationOptions&>().components);
  is_field<std::function<synod::Payload (std::uint64_t)>>(any<synod::simulation::SimulationOptions&>().payload);
  is_field<synod::simulation::Observer *>(any<synod::simulation::SimulationOptions&>().observer);
  is_field<std::string>(any<synod::simulation::SimulationOptions&>().neighbours_name);
  is_field<bool>(any<synod::simulation::SimulationOptions&>().buggify);
  is_field<std::optional<std::vector<std::uint64_t>>>(any<synod::simulation::SimulationOptions&>().strikes);
  is_field<synod::Duration>(any<synod::simulation::SimulationOptions&>().until);
  is_field<synod::simulation::Timeline>(any<synod::simulation::SimulationOptions&>().timeline);
  is_field<std::function<void (std::string_view)>>(any<synod::simulation::SimulationOptions&>().trace);
  is_type<synod::simulation::SimulationOptions>();
  static_assert(std::semiregular<synod::simulation::SimulationOptions>);
  (void)synod::simulation::SimulationOptions{.seed = any<std::uint64_t>(), .nodes = any<std::uint64_t>(), .entries = any<std::uint64_t>(), .concurrency = any<std::uint64_t>(), .faults = any<synod::simulation::Faults>(), .exactly = any<bool>(), .policy = any<synod::QuorumPolicy>(), .replica = any<synod::ReplicaOptions>(), .snapshot_every_bytes = any<std::uint64_t>(), .state = any<std::function<std::unique_ptr<synod::StateMachine> ()>>(), .decorations = any<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(), .voter = any<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(), .components = any<std::function<std::vector<std::unique_ptr<synod::Component>> ()>>(), .payload = any<std::function<synod::Payload (std::uint64_t)>>(), .observer = any<synod::simulation::Observer *>(), .neighbours_name = any<std::string>(), .buggify = any<bool>(), .strikes = any<std::optional<std::vector<std::uint64_t>>>(), .until = any<synod::Duration>(), .timeline = any<synod::simulation::Timeline>(), .trace = any<std::function<void (std::string_view)>>()};
  (void)synod::simulation::SimulationOptions{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::simulation::Faults>(), any<bool>(), any<synod::QuorumPolicy>(), any<synod::ReplicaOptions>(), any<std::uint64_t>(), any<std::function<std::unique_ptr<synod::StateMachine> ()>>(), any<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(), any<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(), any<std::function<std::vector<std::unique_ptr<synod::Component>> ()>>(), any<std::function<synod::Payload (std::uint64_t)>>(), any<synod::simulation::Observer *>(), any<std::string>(), any<bool>(), any<std::optional<std::vector<std::uint64_t>>>(), any<synod::Duration>(), any<synod::simulation::Timeline>(), any<std::function<void (std::string_view)>>()};
  is_field<std::uint64_t>(any<synod::simulation::Strike&>().index);
  is_field<synod::simulation::Fault>(any<synod::simulation::Strike&>().fault);
  is_field<synod::Timestamp>(any<synod::simulation::Strike&>().at);
  is_type<synod::simulation::Strike>();
  static_assert(std::semiregular<synod::simulation::Strike>);
  static_assert(std::equality_comparable<synod::simulation::Strike>);
  (void)synod::simulation::Strike{.index = any<std::uint64_t>(), .fault = any<synod::simulation::Fault>(), .at = any<synod::Timestamp>()};
  (void)synod::simulation::Strike{any<std::uint64_t>(), any<synod::simulation::Fault>(), any<synod::Timestamp>()};
  is_field<std::uint64_t>(any<synod::simulation::DamageCounts&>().bytes);
  is_field<std::uint64_t>(any<synod::simulation::DamageCounts&>().detected);
  is_field<std::uint64_t>(any<synod::simulation::DamageCounts&>().repaired);
  is_type<synod::simulation::DamageCounts>();
  static_assert(std::semiregular<synod::simulation::DamageCounts>);
  (void)synod::simulation::DamageCounts{.bytes = any<std::uint64_t>(), .detected = any<std::uint64_t>(), .repaired = any<std::uint64_t>()};
  (void)synod::simulation::DamageCounts{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  is_field<std::vector<std::string>>(any<synod::simulation::Report&>().violations);
  is_field<std::uint64_t>(any<synod::simulation::Report&>().seed);
  is_field<std::string>(any<synod::simulation::Report&>().replay);
  is_field<std::string>(any<synod::simulation::Report&>().faults);
  is_field<std::uint64_t>(any<synod::simulation::Report&>().trace_hash);
  is_field<std::uint64_t>(any<synod::simulation::Report&>().messages);
  is_field<std::uint64_t>(any<synod::simulation::Report&>().rounds);
  is_field<std::uint64_t>(any<synod::simulation::Report&>().chosen);
  is_field<std::uint64_t>(any<synod::simulation::Report&>().appends);
  is_field<std::uint64_t>(any<synod::simulation::Report&>().acknowledged);
  is_field<std::uint64_t>(any<synod::simulation::Report&>().reads);
  is_field<std::uint64_t>(any<synod::simulation::Report&>().mandates);
  is_field<std::uint64_t>(any<synod::simulation::Report&>().turns_replayed);
  is_field<synod::simulation::HistoryCounts>(any<synod::simulation::Report&>().checked);
  is_field<synod::simulation::FaultCounts>(any<synod::simulation::Report&>().struck);
  is_field<std::vector<synod::simulation::Strike>>(any<synod::simulation::Report&>().strikes);
  is_field<synod::simulation::DamageCounts>(any<synod::simulation::Report&>().damage);
  is_field<synod::Duration>(any<synod::simulation::Report&>().simulated);
  is_field<synod::ProbeCounts>(any<synod::simulation::Report&>().probes);
  is_field<std::uint64_t>(any<synod::simulation::Report&>().core);
  is_field<std::string>(any<synod::simulation::Report&>().unrecoverable);
  gives<bool>(any<const synod::simulation::Report&>().ok());
  gives<std::string>(any<const synod::simulation::Report&>().text());
  is_type<synod::simulation::Report>();
  static_assert(std::semiregular<synod::simulation::Report>);
  (void)synod::simulation::Report{.violations = any<std::vector<std::string>>(), .seed = any<std::uint64_t>(), .replay = any<std::string>(), .faults = any<std::string>(), .trace_hash = any<std::uint64_t>(), .messages = any<std::uint64_t>(), .rounds = any<std::uint64_t>(), .chosen = any<std::uint64_t>(), .appends = any<std::uint64_t>(), .acknowledged = any<std::uint64_t>(), .reads = any<std::uint64_t>(), .mandates = any<std::uint64_t>(), .turns_replayed = any<std::uint64_t>(), .checked = any<synod::simulation::HistoryCounts>(), .struck = any<synod::simulation::FaultCounts>(), .strikes = any<std::vector<synod::simulation::Strike>>(), .damage = any<synod::simulation::DamageCounts>(), .simulated = any<synod::Duration>(), .probes = any<synod::ProbeCounts>(), .core = any<std::uint64_t>(), .unrecoverable = any<std::string>()};
  (void)synod::simulation::Report{any<std::vector<std::string>>(), any<std::uint64_t>(), any<std::string>(), any<std::string>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::simulation::HistoryCounts>(), any<synod::simulation::FaultCounts>(), any<std::vector<synod::simulation::Strike>>(), any<synod::simulation::DamageCounts>(), any<synod::Duration>(), any<synod::ProbeCounts>(), any<std::uint64_t>(), any<std::string>()};
  gives<std::string>(synod::simulation::replay_line(any<const synod::simulation::SimulationOptions &>()));
  gives<synod::simulation::Report>(synod::simulation::simulate(any<const synod::simulation::SimulationOptions &>()));
}

void use_synod_simulation_compatibility_hpp() {
  { using synod::simulation::find_incompatibility; }
}

void use_synod_simulation_diagram_hpp() {
  is_field<std::string>(any<synod::simulation::DiagramOptions&>().title);
  is_field<std::string>(any<synod::simulation::DiagramOptions&>().subtitle);
  is_field<std::vector<synod::NodeId>>(any<synod::simulation::DiagramOptions&>().nodes);
  is_field<std::function<std::string (synod::NodeId)>>(any<synod::simulation::DiagramOptions&>().name);
  is_field<synod::Timestamp>(any<synod::simulation::DiagramOptions&>().from);
  is_field<synod::Timestamp>(any<synod::simulation::DiagramOptions&>().until);
  is_field<std::size_t>(any<synod::simulation::DiagramOptions&>().moments_max);
  is_type<synod::simulation::DiagramOptions>();
  static_assert(std::semiregular<synod::simulation::DiagramOptions>);
  (void)synod::simulation::DiagramOptions{.title = any<std::string>(), .subtitle = any<std::string>(), .nodes = any<std::vector<synod::NodeId>>(), .name = any<std::function<std::string (synod::NodeId)>>(), .from = any<synod::Timestamp>(), .until = any<synod::Timestamp>(), .moments_max = any<std::size_t>()};
  (void)synod::simulation::DiagramOptions{any<std::string>(), any<std::string>(), any<std::vector<synod::NodeId>>(), any<std::function<std::string (synod::NodeId)>>(), any<synod::Timestamp>(), any<synod::Timestamp>(), any<std::size_t>()};
  gives<synod::simulation::DiagramOptions>(synod::simulation::diagram_of_seed(any<std::uint64_t>(), any<std::uint64_t>(), any<std::string>()));
  (void)synod::simulation::Diagram(any<synod::simulation::DiagramOptions>());
  any<synod::simulation::Diagram&>().add(any<const synod::simulation::Moment &>());
  gives<std::string>(any<const synod::simulation::Diagram&>().html());
  gives<bool>(any<const synod::simulation::Diagram&>().save(any<const std::string &>()));
  gives<std::uint64_t>(any<const synod::simulation::Diagram&>().left_out());
  is_type<synod::simulation::Diagram>();
  static_assert(std::copyable<synod::simulation::Diagram>);
}

void use_synod_simulation_faults_hpp() {
  gives<synod::simulation::Fault>(synod::simulation::Fault::kLoss);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kDuplication);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kDelay);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kStragglers);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kPartition);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kOneWay);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kBursts);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kReplay);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kIsolateLeader);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kIsolateOne);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kMinority);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kLeaderInOnly);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kLeaderOutOnly);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kOneWayPair);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kChain);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kRing);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kStar);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kQuorumLoss);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kConstrainedElection);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kOneLink);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kFlapping);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kClog);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSwizzle);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kBandwidth);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kHostileFrames);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kClockRates);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSuspend);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kNay);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kAbstain);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kThrowingVoter);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kJoin);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kLeave);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kRemoveLeader);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSwap);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kShrink);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kGrow);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kQuorums);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kRoles);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kTwoChanges);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kWindow);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSnapshotCut);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSnapshotSource);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSnapshotNewer);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSnapshotReceiver);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kCrash);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kCrashAll);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kPause);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kWipe);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kClockDrift);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSlowDisk);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kUnsynced);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kTorn);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kRot);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kRotEverywhere);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kLostWrite);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kMisdirectedWrite);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kMisdirectedRead);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kReadError);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kWriteError);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kOpenError);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kRenameError);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSyncError);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSyncDead);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSyncLie);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kDiskFull);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSluggishDisk);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kHungDisk);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kCrashMidway);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kKill);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kRestartStorm);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kLongPause);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kOldBackup);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSlowApply);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kForeignDirectory);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kVolumeRollback);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kNeighbour);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kSharedAddress);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kStrangeDirectory);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kTwin);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kStrangeFrames);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kMissingVolumes);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kFounderWiped);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kFalseDeath);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kTransfer);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kCleanStop);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kLeases);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kCrowdedTurns);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kMixedOptions);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kStubbornVoter);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kReservations);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kFlexibleQuorums);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kLearner);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kAcceptancesToLearners);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kEject);
  gives<synod::simulation::Fault>(synod::simulation::Fault::kUpgrade);
  gives<const std::size_t>(synod::simulation::kFaultCount);
  gives<std::string_view>(synod::simulation::to_string(any<synod::simulation::Fault>()));
  gives<bool>(synod::simulation::strikes_at_moments(any<synod::simulation::Fault>()));
  gives<bool>(synod::simulation::changes_members(any<synod::simulation::Fault>()));
  gives<bool>(synod::simulation::may_cost_a_memory(any<synod::simulation::Fault>()));
  static_assert(std::same_as<synod::simulation::FaultCounts, std::array<std::uint64_t, synod::simulation::kFaultCount>>);
  gives<bool>(any<const synod::simulation::Faults&>().has(any<synod::simulation::Fault>()));
  gives<bool>(any<const synod::simulation::Faults&>().has_any(any<synod::simulation::Fault>(), any<synod::simulation::Fault>()));
  any<synod::simulation::Faults&>().set(any<synod::simulation::Fault>());
  any<synod::simulation::Faults&>().set(any<synod::simulation::Fault>(), any<bool>());
  gives<synod::simulation::Faults>(synod::simulation::Faults::everything());
  gives<synod::simulation::Faults>(synod::simulation::Faults::none());
  gives<std::string>(any<const synod::simulation::Faults&>().text());
  gives<bool>(any<synod::simulation::Faults&>().parse(any<std::string_view>()));
  is_type<synod::simulation::Faults>();
  static_assert(std::semiregular<synod::simulation::Faults>);
  gives<synod::Limits>(synod::simulation::draw_limits(any<std::uint64_t>(), any<synod::Limits>()));
  is_field<synod::simulation::Faults>(any<synod::simulation::FaultPlan&>().faults);
  is_field<synod::simulation::NetworkConditions>(any<synod::simulation::FaultPlan&>().network);
  is_field<synod::Duration>(any<synod::simulation::FaultPlan&>().mean_between);
  is_field<synod::Duration>(any<synod::simulation::FaultPlan&>().mean_length);
  is_field<synod::Duration>(any<synod::simulation::FaultPlan&>().disk_delay_max);
  is_field<std::int64_t>(any<synod::simulation::FaultPlan&>().drift_ppm_max);
  is_field<double>(any<synod::simulation::FaultPlan&>().nay);
  is_field<double>(any<synod::simulation::FaultPlan&>().abstain);
  is_field<double>(any<synod::simulation::FaultPlan&>().throws);
  is_field<std::int64_t>(any<synod::simulation::FaultPlan&>().sluggishness);
  is_field<synod::Duration>(any<synod::simulation::FaultPlan&>().hang_max);
  is_field<synod::Duration>(any<synod::simulation::FaultPlan&>().pause_max);
  is_field<synod::Duration>(any<synod::simulation::FaultPlan&>().apply_max);
  is_field<std::uint64_t>(any<synod::simulation::FaultPlan&>().rotten_bytes_max);
  is_type<synod::simulation::FaultPlan>();
  static_assert(std::semiregular<synod::simulation::FaultPlan>);
  (void)synod::simulation::FaultPlan{.faults = any<synod::simulation::Faults>(), .network = any<synod::simulation::NetworkConditions>(), .mean_between = any<synod::Duration>(), .mean_length = any<synod::Duration>(), .disk_delay_max = any<synod::Duration>(), .drift_ppm_max = any<std::int64_t>(), .nay = any<double>(), .abstain = any<double>(), .throws = any<double>(), .sluggishness = any<std::int64_t>(), .hang_max = any<synod::Duration>(), .pause_max = any<synod::Duration>(), .apply_max = any<synod::Duration>(), .rotten_bytes_max = any<std::uint64_t>()};
  (void)synod::simulation::FaultPlan{any<synod::simulation::Faults>(), any<synod::simulation::NetworkConditions>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<std::int64_t>(), any<double>(), any<double>(), any<double>(), any<std::int64_t>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<std::uint64_t>()};
  gives<synod::simulation::FaultPlan>(synod::simulation::draw_plan(any<synod::Prng &>(), any<const synod::simulation::Faults &>()));
  gives<synod::simulation::FaultPlan>(synod::simulation::draw_strengths(any<synod::Prng &>(), any<const synod::simulation::Faults &>()));
}

void use_synod_simulation_linearizability_hpp() {
  { using synod::simulation::Operation; }
  gives<const std::uint64_t>(synod::simulation::Operation<int, long>::kNever);
  is_field<std::uint64_t>(any<synod::simulation::Operation<int, long>&>().client);
  is_field<int>(any<synod::simulation::Operation<int, long>&>().input);
  is_field<std::optional<long>>(any<synod::simulation::Operation<int, long>&>().output);
  is_field<std::uint64_t>(any<synod::simulation::Operation<int, long>&>().invoked);
  is_field<std::uint64_t>(any<synod::simulation::Operation<int, long>&>().returned);
  gives<bool>(any<const synod::simulation::Operation<int, long>&>().indeterminate());
  is_type<synod::simulation::Operation<int, long>>();
  static_assert(std::semiregular<synod::simulation::Operation<int, long>>);
  (void)synod::simulation::Operation<int, long>{.client = any<std::uint64_t>(), .input = any<int>(), .output = any<std::optional<long>>(), .invoked = any<std::uint64_t>(), .returned = any<std::uint64_t>()};
  (void)synod::simulation::Operation<int, long>{any<std::uint64_t>(), any<int>(), any<std::optional<long>>(), any<std::uint64_t>(), any<std::uint64_t>()};
  { using synod::simulation::OperationOf; }
  { using synod::simulation::HistoryOf; }
  { using synod::simulation::StepsToOne; }
  { using synod::simulation::StepsToMany; }
  { using synod::simulation::Steps; }
  { using synod::simulation::SequentialModel; }
  { using synod::simulation::PartitionedModel; }
  { using synod::simulation::successors; }
  gives<synod::simulation::Verdict>(synod::simulation::Verdict::kLinearizable);
  gives<synod::simulation::Verdict>(synod::simulation::Verdict::kIllegal);
  gives<synod::simulation::Verdict>(synod::simulation::Verdict::kUnknown);
  gives<std::string_view>(synod::simulation::to_string(any<synod::simulation::Verdict>()));
  is_field<synod::simulation::Verdict>(any<synod::simulation::LinearizabilityResult&>().verdict);
  is_field<std::uint64_t>(any<synod::simulation::LinearizabilityResult&>().steps);
  is_field<std::uint64_t>(any<synod::simulation::LinearizabilityResult&>().parts);
  is_field<std::vector<std::size_t>>(any<synod::simulation::LinearizabilityResult&>().part);
  is_field<std::vector<std::size_t>>(any<synod::simulation::LinearizabilityResult&>().order);
  is_field<std::optional<std::size_t>>(any<synod::simulation::LinearizabilityResult&>().misfit);
  gives<bool>(any<const synod::simulation::LinearizabilityResult&>().ok());
  is_type<synod::simulation::LinearizabilityResult>();
  static_assert(std::semiregular<synod::simulation::LinearizabilityResult>);
  (void)synod::simulation::LinearizabilityResult{.verdict = any<synod::simulation::Verdict>(), .steps = any<std::uint64_t>(), .parts = any<std::uint64_t>(), .part = any<std::vector<std::size_t>>(), .order = any<std::vector<std::size_t>>(), .misfit = any<std::optional<std::size_t>>()};
  (void)synod::simulation::LinearizabilityResult{any<synod::simulation::Verdict>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::vector<std::size_t>>(), any<std::vector<std::size_t>>(), any<std::optional<std::size_t>>()};
  gives<const std::uint64_t>(synod::simulation::kStepsMax);
  { using synod::simulation::LinearizabilitySearch; }
  static_assert(std::same_as<synod::simulation::LinearizabilitySearch<synod::simulation::RegisterModel>::State, typename synod::simulation::RegisterModel::State>);
  (void)synod::simulation::LinearizabilitySearch<synod::simulation::RegisterModel>(any<const synod::simulation::RegisterModel &>(), any<const synod::simulation::HistoryOf<synod::simulation::RegisterModel> &>(), any<const std::vector<std::size_t> &>());
  gives<synod::simulation::LinearizabilityResult>(any<synod::simulation::LinearizabilitySearch<synod::simulation::RegisterModel>&>().run(any<std::uint64_t>()));
  is_type<synod::simulation::LinearizabilitySearch<synod::simulation::RegisterModel>>();
  static_assert(std::copy_constructible<synod::simulation::LinearizabilitySearch<synod::simulation::RegisterModel>>);
  { using synod::simulation::parts_of; }
  { using synod::simulation::check_linearizable; }
}

void use_synod_simulation_list_state_hpp() {
  is_field<synod::RoundNum>(any<synod::simulation::ListState::Item&>().round);
  is_field<synod::EntryId>(any<synod::simulation::ListState::Item&>().id);
  is_field<std::string>(any<synod::simulation::ListState::Item&>().text);
  is_type<synod::simulation::ListState::Item>();
  static_assert(std::semiregular<synod::simulation::ListState::Item>);
  static_assert(std::equality_comparable<synod::simulation::ListState::Item>);
  (void)synod::simulation::ListState::Item{.round = any<synod::RoundNum>(), .id = any<synod::EntryId>(), .text = any<std::string>()};
  (void)synod::simulation::ListState::Item{any<synod::RoundNum>(), any<synod::EntryId>(), any<std::string>()};
  static_assert(std::same_as<synod::simulation::ListState::MakeComponents, std::function<std::vector<std::unique_ptr<synod::Component>> ()>>);
  (void)synod::simulation::ListState();
  (void)synod::simulation::ListState(any<std::uint64_t>());
  (void)synod::simulation::ListState(any<std::uint64_t>(), any<synod::simulation::ListState::MakeComponents>());
  gives<std::string>(synod::simulation::ListState::command(any<const synod::Cluster &>()));
  gives<std::string>(synod::simulation::ListState::command(any<std::uint64_t>()));
  gives<synod::ApplyResult>(any<synod::simulation::ListState&>().apply(any<synod::RoundNum>(), any<const synod::Entry &>()));
  any<synod::simulation::ListState&>().skip(any<synod::RoundNum>(), any<const synod::Entry &>(), any<synod::SkipReason>());
  gives<std::shared_ptr<const synod::Cluster>>(any<const synod::simulation::ListState&>().cluster());
  gives<std::uint64_t>(any<const synod::simulation::ListState&>().concurrency());
  gives<const synod::Component *>(any<const synod::simulation::ListState&>().component(any<synod::ComponentTag>()));
  gives<synod::Duration>(any<const synod::simulation::ListState&>().shortest_timeout());
  gives<std::optional<std::uint64_t>>(any<const synod::simulation::ListState&>().digest());
  gives<bool>(any<synod::simulation::ListState&>().save_outcome(any<synod::Bytes &>()));
  gives<bool>(any<const synod::simulation::ListState&>().save(any<synod::Bytes &>()));
  gives<std::unique_ptr<synod::FrozenState>>(any<synod::simulation::ListState&>().freeze());
  gives<bool>(any<synod::simulation::ListState&>().load_piece(any<std::span<const std::byte>>()));
  gives<bool>(any<synod::simulation::ListState&>().load(any<std::span<const std::byte>>()));
  any<synod::simulation::ListState&>().drop();
  gives<synod::RoundNum>(any<const synod::simulation::ListState&>().applied());
  gives<const std::vector<synod::simulation::ListState::Item> &>(any<const synod::simulation::ListState&>().items());
  is_type<synod::simulation::ListState>();
  static_assert(std::semiregular<synod::simulation::ListState>);
  static_assert(std::derived_from<synod::simulation::ListState, synod::StateMachine>);
}

void use_synod_simulation_minimize_hpp() {
  static_assert(std::same_as<synod::simulation::Player, std::function<std::optional<synod::simulation::Report> (const synod::simulation::SimulationOptions &)>>);
  is_field<synod::simulation::SimulationOptions>(any<synod::simulation::Minimized&>().options_before);
  is_field<synod::simulation::SimulationOptions>(any<synod::simulation::Minimized&>().options);
  is_field<synod::simulation::Report>(any<synod::simulation::Minimized&>().before);
  is_field<synod::simulation::Report>(any<synod::simulation::Minimized&>().after);
  is_field<std::uint64_t>(any<synod::simulation::Minimized&>().runs);
  gives<std::string>(any<const synod::simulation::Minimized&>().text());
  is_type<synod::simulation::Minimized>();
  static_assert(std::semiregular<synod::simulation::Minimized>);
  (void)synod::simulation::Minimized{.options_before = any<synod::simulation::SimulationOptions>(), .options = any<synod::simulation::SimulationOptions>(), .before = any<synod::simulation::Report>(), .after = any<synod::simulation::Report>(), .runs = any<std::uint64_t>()};
  (void)synod::simulation::Minimized{any<synod::simulation::SimulationOptions>(), any<synod::simulation::SimulationOptions>(), any<synod::simulation::Report>(), any<synod::simulation::Report>(), any<std::uint64_t>()};
  gives<std::string>(synod::simulation::broken_invariant(any<const synod::simulation::Report &>()));
  gives<std::optional<synod::simulation::Minimized>>(synod::simulation::minimize(any<const synod::simulation::SimulationOptions &>(), any<const synod::simulation::Player &>()));
  gives<std::optional<synod::simulation::Minimized>>(synod::simulation::minimize(any<const synod::simulation::SimulationOptions &>(), any<const synod::simulation::Player &>(), any<const std::function<void (std::string_view)> &>()));
}

void use_synod_simulation_observer_hpp() {
  is_field<std::uint64_t>(any<synod::simulation::ClientCall&>().client);
  is_field<synod::NodeId>(any<synod::simulation::ClientCall&>().node);
  is_field<std::uint64_t>(any<synod::simulation::ClientCall&>().number);
  is_type<synod::simulation::ClientCall>();
  static_assert(std::semiregular<synod::simulation::ClientCall>);
  (void)synod::simulation::ClientCall{.client = any<std::uint64_t>(), .node = any<synod::NodeId>(), .number = any<std::uint64_t>()};
  (void)synod::simulation::ClientCall{any<std::uint64_t>(), any<synod::NodeId>(), any<std::uint64_t>()};
  is_field<std::uint64_t>(any<synod::simulation::HistoryCounts&>().histories);
  is_field<std::uint64_t>(any<synod::simulation::HistoryCounts&>().operations);
  is_type<synod::simulation::HistoryCounts>();
  static_assert(std::semiregular<synod::simulation::HistoryCounts>);
  (void)synod::simulation::HistoryCounts{.histories = any<std::uint64_t>(), .operations = any<std::uint64_t>()};
  (void)synod::simulation::HistoryCounts{any<std::uint64_t>(), any<std::uint64_t>()};
  gives<std::unique_ptr<synod::StateMachine>>(any<synod::simulation::Observer&>().make_state(any<synod::NodeId>()));
  gives<synod::Entry>(any<synod::simulation::Observer&>().make_entry(any<std::uint64_t>()));
  gives<std::string>(any<const synod::simulation::Observer&>().describe(any<const synod::Entry &>()));
  any<synod::simulation::Observer&>().on_append(any<const synod::simulation::ClientCall &>(), any<const synod::Entry &>());
  any<synod::simulation::Observer&>().on_append_answer(any<const synod::simulation::ClientCall &>(), any<const synod::Entry &>(), any<const absl::StatusOr<synod::AppendReceipt> &>());
  any<synod::simulation::Observer&>().on_read(any<const synod::simulation::ClientCall &>());
  any<synod::simulation::Observer&>().on_read_answer(any<const synod::simulation::ClientCall &>(), any<synod::RoundNum>());
  any<synod::simulation::Observer&>().begin(any<synod::simulation::Checker &>());
  any<synod::simulation::Observer&>().finish();
  gives<synod::simulation::HistoryCounts>(any<const synod::simulation::Observer&>().counts());
  is_type<synod::simulation::Observer>();
  { struct Own : synod::simulation::Observer { std::unique_ptr<synod::StateMachine> make_state(synod::NodeId) override; synod::Entry make_entry(std::uint64_t) override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::simulation::Observer { std::string describe(const synod::Entry &) const override; }; }
  { struct Own : synod::simulation::Observer { void on_append(const synod::simulation::ClientCall &, const synod::Entry &) override; }; }
  { struct Own : synod::simulation::Observer { void on_append_answer(const synod::simulation::ClientCall &, const synod::Entry &, const absl::StatusOr<synod::AppendReceipt> &) override; }; }
  { struct Own : synod::simulation::Observer { void on_read(const synod::simulation::ClientCall &) override; }; }
  { struct Own : synod::simulation::Observer { void on_read_answer(const synod::simulation::ClientCall &, synod::RoundNum) override; }; }
  { struct Own : synod::simulation::Observer { void begin(synod::simulation::Checker &) override; }; }
  { struct Own : synod::simulation::Observer { void finish() override; }; }
  { struct Own : synod::simulation::Observer { synod::simulation::HistoryCounts counts() const override; }; }
}

void use_synod_simulation_register_model_hpp() {
  static_assert(std::same_as<synod::simulation::RegisterModel::State, std::uint64_t>);
  gives<synod::simulation::RegisterModel::Input::Kind>(synod::simulation::RegisterModel::Input::Kind::kRead);
  gives<synod::simulation::RegisterModel::Input::Kind>(synod::simulation::RegisterModel::Input::Kind::kWrite);
  gives<synod::simulation::RegisterModel::Input::Kind>(synod::simulation::RegisterModel::Input::Kind::kReplace);
  is_field<std::uint64_t>(any<synod::simulation::RegisterModel::Input&>().key);
  is_field<synod::simulation::RegisterModel::Input::Kind>(any<synod::simulation::RegisterModel::Input&>().kind);
  is_field<std::uint64_t>(any<synod::simulation::RegisterModel::Input&>().value);
  is_field<std::uint64_t>(any<synod::simulation::RegisterModel::Input&>().expected);
  is_type<synod::simulation::RegisterModel::Input>();
  static_assert(std::semiregular<synod::simulation::RegisterModel::Input>);
  (void)synod::simulation::RegisterModel::Input{.key = any<std::uint64_t>(), .kind = any<synod::simulation::RegisterModel::Input::Kind>(), .value = any<std::uint64_t>(), .expected = any<std::uint64_t>()};
  (void)synod::simulation::RegisterModel::Input{any<std::uint64_t>(), any<synod::simulation::RegisterModel::Input::Kind>(), any<std::uint64_t>(), any<std::uint64_t>()};
  static_assert(std::same_as<synod::simulation::RegisterModel::Output, std::uint64_t>);
  gives<synod::simulation::RegisterModel::State>(synod::simulation::RegisterModel::initial());
  gives<std::uint64_t>(synod::simulation::RegisterModel::key(any<const synod::simulation::RegisterModel::Input &>()));
  gives<std::optional<synod::simulation::RegisterModel::State>>(synod::simulation::RegisterModel::step(any<synod::simulation::RegisterModel::State>(), any<const synod::simulation::RegisterModel::Input &>(), any<const std::optional<synod::simulation::RegisterModel::Output> &>()));
  is_type<synod::simulation::RegisterModel>();
  static_assert(std::semiregular<synod::simulation::RegisterModel>);
  static_assert(std::same_as<synod::simulation::RegisterOperation, synod::simulation::OperationOf<synod::simulation::RegisterModel>>);
  static_assert(std::same_as<synod::simulation::RegisterHistory, synod::simulation::HistoryOf<synod::simulation::RegisterModel>>);
  gives<synod::simulation::RegisterModel::Input>(synod::simulation::read_of(any<std::uint64_t>()));
  gives<synod::simulation::RegisterModel::Input>(synod::simulation::write_of(any<std::uint64_t>(), any<std::uint64_t>()));
  gives<synod::simulation::RegisterModel::Input>(synod::simulation::replace_of(any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()));
  gives<synod::simulation::RegisterHistory>(synod::simulation::bound_by_reads(any<const synod::simulation::RegisterHistory &>()));
  gives<std::string>(synod::simulation::to_string(any<const synod::simulation::RegisterOperation &>()));
  gives<std::string>(synod::simulation::describe(any<const synod::simulation::LinearizabilityResult &>(), any<const synod::simulation::RegisterHistory &>()));
}

void use_synod_simulation_scheduler_hpp() {
  static_assert(std::same_as<synod::simulation::Work, absl::AnyInvocable<void ()>>);
  gives<std::uint64_t>(any<const synod::simulation::Lane&>().life());
  gives<bool>(any<const synod::simulation::Lane&>().paused());
  is_type<synod::simulation::Lane>();
  static_assert(std::semiregular<synod::simulation::Lane>);
  gives<synod::Timestamp>(any<const synod::simulation::Scheduler&>().now());
  gives<bool>(any<const synod::simulation::Scheduler&>().empty());
  gives<synod::Timestamp>(any<const synod::simulation::Scheduler&>().next_due());
  gives<std::uint64_t>(any<const synod::simulation::Scheduler&>().steps());
  any<synod::simulation::Scheduler&>().at(any<synod::Timestamp>(), any<synod::simulation::Work>());
  any<synod::simulation::Scheduler&>().at(any<synod::Timestamp>(), any<synod::simulation::Lane &>(), any<synod::simulation::Work>());
  any<synod::simulation::Scheduler&>().at_any_life(any<synod::Timestamp>(), any<synod::simulation::Lane &>(), any<synod::simulation::Work>());
  any<synod::simulation::Scheduler&>().pause(any<synod::simulation::Lane &>());
  any<synod::simulation::Scheduler&>().resume(any<synod::simulation::Lane &>());
  any<synod::simulation::Scheduler&>().end_life(any<synod::simulation::Lane &>());
  any<synod::simulation::Scheduler&>().run_until(any<synod::Timestamp>());
  gives<bool>(any<synod::simulation::Scheduler&>().run_one());
  is_type<synod::simulation::Scheduler>();
  static_assert(std::semiregular<synod::simulation::Scheduler>);
}

void use_synod_simulation_simulated_disk_hpp() {
  is_field<std::uint64_t>(any<synod::DiskFaults&>().read_errors);
  is_field<std::uint64_t>(any<synod::DiskFaults&>().write_errors);
  is_field<std::uint64_t>(any<synod::DiskFaults&>().open_errors);
  is_field<std::uint64_t>(any<synod::DiskFaults&>().rename_errors);
  is_field<std::uint64_t>(any<synod::DiskFaults&>().sync_errors);
  is_field<std::optional<std::uint64_t>>(any<synod::DiskFaults&>().capacity);
  is_field<bool>(any<synod::DiskFaults&>().copies_on_write);
  is_field<bool>(any<synod::DiskFaults&>().hung);
  is_field<synod::Duration>(any<synod::DiskFaults&>().delay_min);
  is_field<synod::Duration>(any<synod::DiskFaults&>().delay_max);
  is_field<bool>(any<synod::DiskFaults&>().reorders);
  is_field<bool>(any<synod::DiskFaults&>().tears);
  is_type<synod::DiskFaults>();
  static_assert(std::semiregular<synod::DiskFaults>);
  (void)synod::DiskFaults{.read_errors = any<std::uint64_t>(), .write_errors = any<std::uint64_t>(), .open_errors = any<std::uint64_t>(), .rename_errors = any<std::uint64_t>(), .sync_errors = any<std::uint64_t>(), .capacity = any<std::optional<std::uint64_t>>(), .copies_on_write = any<bool>(), .hung = any<bool>(), .delay_min = any<synod::Duration>(), .delay_max = any<synod::Duration>(), .reorders = any<bool>(), .tears = any<bool>()};
  (void)synod::DiskFaults{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::optional<std::uint64_t>>(), any<bool>(), any<bool>(), any<synod::Duration>(), any<synod::Duration>(), any<bool>(), any<bool>()};
  gives<const std::uint64_t>(synod::kForGood);
  is_field<std::uint64_t>(any<synod::DiskCounts&>().operations);
  is_field<std::uint64_t>(any<synod::DiskCounts&>().read_errors);
  is_field<std::uint64_t>(any<synod::DiskCounts&>().write_errors);
  is_field<std::uint64_t>(any<synod::DiskCounts&>().open_errors);
  is_field<std::uint64_t>(any<synod::DiskCounts&>().rename_errors);
  is_field<std::uint64_t>(any<synod::DiskCounts&>().sync_errors);
  is_field<std::uint64_t>(any<synod::DiskCounts&>().refused);
  is_field<std::uint64_t>(any<synod::DiskCounts&>().misread);
  is_field<std::uint64_t>(any<synod::DiskCounts&>().lost_writes);
  is_field<std::uint64_t>(any<synod::DiskCounts&>().torn_writes);
  is_type<synod::DiskCounts>();
  static_assert(std::semiregular<synod::DiskCounts>);
  (void)synod::DiskCounts{.operations = any<std::uint64_t>(), .read_errors = any<std::uint64_t>(), .write_errors = any<std::uint64_t>(), .open_errors = any<std::uint64_t>(), .rename_errors = any<std::uint64_t>(), .sync_errors = any<std::uint64_t>(), .refused = any<std::uint64_t>(), .misread = any<std::uint64_t>(), .lost_writes = any<std::uint64_t>(), .torn_writes = any<std::uint64_t>()};
  (void)synod::DiskCounts{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  gives<synod::TrapMoment>(synod::TrapMoment::kBefore);
  gives<synod::TrapMoment>(synod::TrapMoment::kWithin);
  gives<synod::TrapMoment>(synod::TrapMoment::kAfter);
  static_assert(std::same_as<synod::SimulatedDisk::Schedule, absl::AnyInvocable<void (synod::Duration, absl::AnyInvocable<void ()>)>>);
  static_assert(std::same_as<synod::SimulatedDisk::Survives, absl::FunctionRef<bool (const std::string &, std::uint64_t)>>);
  (void)synod::SimulatedDisk(any<synod::Prng>());
  gives<std::unique_ptr<synod::FileSystem>>(any<synod::SimulatedDisk&>().make_file_system(any<synod::SimulatedDisk::Schedule>()));
  any<synod::SimulatedDisk&>().kill(any<synod::Prng &>());
  any<synod::SimulatedDisk&>().crash(any<synod::Prng &>());
  any<synod::SimulatedDisk&>().crash_with(any<synod::SimulatedDisk::Survives>());
  gives<synod::DiskFaults &>(any<synod::SimulatedDisk&>().faults());
  gives<const synod::DiskCounts &>(any<const synod::SimulatedDisk&>().counts());
  any<synod::SimulatedDisk&>().set_trap(any<std::uint64_t>(), any<synod::TrapMoment>(), any<absl::AnyInvocable<void ()>>());
  any<synod::SimulatedDisk&>().wake();
  gives<bool>(any<synod::SimulatedDisk&>().rot(any<const std::string &>(), any<std::uint64_t>()));
  any<synod::SimulatedDisk&>().overwrite(any<const std::string &>(), any<std::uint64_t>(), any<std::span<const std::byte>>());
  any<synod::SimulatedDisk&>().misread(any<const std::string &>(), any<synod::Bytes>());
  gives<bool>(any<const synod::SimulatedDisk&>().will_misread());
  is_field<std::uint64_t>(any<synod::SimulatedDisk::PastWrite&>().offset);
  is_field<synod::Bytes>(any<synod::SimulatedDisk::PastWrite&>().before);
  is_type<synod::SimulatedDisk::PastWrite>();
  static_assert(std::semiregular<synod::SimulatedDisk::PastWrite>);
  (void)synod::SimulatedDisk::PastWrite{.offset = any<std::uint64_t>(), .before = any<synod::Bytes>()};
  (void)synod::SimulatedDisk::PastWrite{any<std::uint64_t>(), any<synod::Bytes>()};
  gives<const std::deque<synod::SimulatedDisk::PastWrite> &>(any<const synod::SimulatedDisk&>().past_writes(any<const std::string &>()));
  any<synod::SimulatedDisk&>().put(any<const std::string &>(), any<synod::Bytes>());
  static_assert(std::same_as<synod::SimulatedDisk::Image, std::map<std::string, synod::Bytes>>);
  gives<synod::SimulatedDisk::Image>(any<const synod::SimulatedDisk&>().image());
  any<synod::SimulatedDisk&>().become(any<const synod::SimulatedDisk::Image &>());
  is_field<synod::Bytes>(any<synod::SimulatedDisk::VolumeFile&>().content);
  is_field<synod::FileIdentity>(any<synod::SimulatedDisk::VolumeFile&>().identity);
  is_type<synod::SimulatedDisk::VolumeFile>();
  static_assert(std::semiregular<synod::SimulatedDisk::VolumeFile>);
  (void)synod::SimulatedDisk::VolumeFile{.content = any<synod::Bytes>(), .identity = any<synod::FileIdentity>()};
  (void)synod::SimulatedDisk::VolumeFile{any<synod::Bytes>(), any<synod::FileIdentity>()};
  static_assert(std::same_as<synod::SimulatedDisk::Volume, std::map<std::string, synod::SimulatedDisk::VolumeFile>>);
  gives<synod::SimulatedDisk::Volume>(any<const synod::SimulatedDisk&>().volume());
  any<synod::SimulatedDisk&>().roll_back(any<const synod::SimulatedDisk::Volume &>());
  any<synod::SimulatedDisk&>().tell_identities(any<bool>());
  gives<const synod::Bytes *>(any<const synod::SimulatedDisk&>().content(any<const std::string &>()));
  gives<std::vector<std::string>>(any<const synod::SimulatedDisk&>().names());
  gives<std::uint64_t>(any<const synod::SimulatedDisk&>().used());
  gives<bool>(any<const synod::SimulatedDisk&>().is_idle());
  gives<std::uint64_t>(any<const synod::SimulatedDisk&>().unsynced_bytes());
  gives<std::uint64_t>(any<const synod::SimulatedDisk&>().syncs());
  is_type<synod::SimulatedDisk>();
}

void use_synod_simulation_simulated_network_hpp() {
  is_field<synod::Duration>(any<synod::simulation::NetworkConditions&>().delay_min);
  is_field<synod::Duration>(any<synod::simulation::NetworkConditions&>().delay_mean);
  is_field<double>(any<synod::simulation::NetworkConditions&>().loss);
  is_field<double>(any<synod::simulation::NetworkConditions&>().duplication);
  is_field<double>(any<synod::simulation::NetworkConditions&>().stragglers);
  is_field<synod::Duration>(any<synod::simulation::NetworkConditions&>().straggler_delay);
  is_field<double>(any<synod::simulation::NetworkConditions&>().replays);
  is_field<synod::Duration>(any<synod::simulation::NetworkConditions&>().replay_delay);
  is_field<double>(any<synod::simulation::NetworkConditions&>().bursts);
  is_field<synod::Duration>(any<synod::simulation::NetworkConditions&>().burst_length);
  is_field<double>(any<synod::simulation::NetworkConditions&>().mutations);
  is_field<std::uint64_t>(any<synod::simulation::NetworkConditions&>().bytes_per_second);
  is_type<synod::simulation::NetworkConditions>();
  static_assert(std::semiregular<synod::simulation::NetworkConditions>);
  (void)synod::simulation::NetworkConditions{.delay_min = any<synod::Duration>(), .delay_mean = any<synod::Duration>(), .loss = any<double>(), .duplication = any<double>(), .stragglers = any<double>(), .straggler_delay = any<synod::Duration>(), .replays = any<double>(), .replay_delay = any<synod::Duration>(), .bursts = any<double>(), .burst_length = any<synod::Duration>(), .mutations = any<double>(), .bytes_per_second = any<std::uint64_t>()};
  (void)synod::simulation::NetworkConditions{any<synod::Duration>(), any<synod::Duration>(), any<double>(), any<double>(), any<double>(), any<synod::Duration>(), any<double>(), any<synod::Duration>(), any<double>(), any<synod::Duration>(), any<double>(), any<std::uint64_t>()};
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().sent);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().delivered);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().lost);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().duplicated);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().stragglers);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().cut);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().receiver_down);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().refused);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().replayed);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().late_prepares);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().bursts);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().held);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().queued);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().gathered);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().mutated);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().mended);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().forged);
  is_type<synod::simulation::NetworkStats>();
  static_assert(std::semiregular<synod::simulation::NetworkStats>);
  (void)synod::simulation::NetworkStats{.sent = any<std::uint64_t>(), .delivered = any<std::uint64_t>(), .lost = any<std::uint64_t>(), .duplicated = any<std::uint64_t>(), .stragglers = any<std::uint64_t>(), .cut = any<std::uint64_t>(), .receiver_down = any<std::uint64_t>(), .refused = any<std::uint64_t>(), .replayed = any<std::uint64_t>(), .late_prepares = any<std::uint64_t>(), .bursts = any<std::uint64_t>(), .held = any<std::uint64_t>(), .queued = any<std::uint64_t>(), .gathered = any<std::uint64_t>(), .mutated = any<std::uint64_t>(), .mended = any<std::uint64_t>(), .forged = any<std::uint64_t>()};
  (void)synod::simulation::NetworkStats{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  static_assert(std::same_as<synod::simulation::Places, std::map<synod::NodeId, synod::NodeId>>);
  static_assert(std::same_as<synod::simulation::SimulatedNetwork::Observer, std::function<void (synod::NodeId, synod::NodeId, const synod::Received &, std::span<const std::byte>)>>);
  static_assert(std::same_as<synod::simulation::SimulatedNetwork::Watch, std::function<void (synod::simulation::Happening, std::uint64_t, synod::NodeId, synod::NodeId, const synod::Message *)>>);
  (void)synod::simulation::SimulatedNetwork(any<synod::simulation::Scheduler &>(), any<std::uint64_t>(), any<synod::simulation::NetworkConditions>(), any<const synod::Limits &>());
  any<synod::simulation::SimulatedNetwork&>().add(any<synod::NodeId>(), any<synod::simulation::Lane &>());
  gives<std::unique_ptr<synod::Communicator>>(any<synod::simulation::SimulatedNetwork&>().connect(any<synod::NodeId>()));
  gives<std::unique_ptr<synod::Communicator>>(any<synod::simulation::SimulatedNetwork&>().connect(any<synod::NodeId>(), any<synod::simulation::Places>()));
  any<synod::simulation::SimulatedNetwork&>().set_conditions(any<synod::simulation::NetworkConditions>());
  gives<const synod::simulation::NetworkConditions &>(any<const synod::simulation::SimulatedNetwork&>().conditions());
  any<synod::simulation::SimulatedNetwork&>().set_conditions(any<synod::NodeId>(), any<synod::NodeId>(), any<std::optional<synod::simulation::NetworkConditions>>());
  any<synod::simulation::SimulatedNetwork&>().cut(any<synod::NodeId>(), any<synod::NodeId>());
  any<synod::simulation::SimulatedNetwork&>().cut(any<synod::NodeId>(), any<synod::NodeId>(), any<bool>());
  any<synod::simulation::SimulatedNetwork&>().cut(any<synod::NodeId>(), any<synod::NodeId>(), any<bool>(), any<std::uint8_t>());
  any<synod::simulation::SimulatedNetwork&>().mend_all();
  any<synod::simulation::SimulatedNetwork&>().mend_all(any<std::uint8_t>());
  any<synod::simulation::SimulatedNetwork&>().clog(any<synod::NodeId>(), any<synod::NodeId>());
  any<synod::simulation::SimulatedNetwork&>().clog(any<synod::NodeId>(), any<synod::NodeId>(), any<bool>());
  any<synod::simulation::SimulatedNetwork&>().heal(any<synod::NodeId>(), any<synod::NodeId>());
  gives<bool>(any<const synod::simulation::SimulatedNetwork&>().is_cut(any<synod::NodeId>(), any<synod::NodeId>()));
  any<synod::simulation::SimulatedNetwork&>().close_connections(any<synod::NodeId>(), any<synod::NodeId>());
  any<synod::simulation::SimulatedNetwork&>().report_gone(any<synod::NodeId>(), any<synod::NodeId>());
  any<synod::simulation::SimulatedNetwork&>().gather_for(any<synod::Duration>());
  any<synod::simulation::SimulatedNetwork&>().on_passage(any<synod::simulation::SimulatedNetwork::Watch>());
  any<synod::simulation::SimulatedNetwork&>().on_delivery(any<synod::simulation::SimulatedNetwork::Observer>());
  gives<const synod::simulation::NetworkStats &>(any<const synod::simulation::SimulatedNetwork&>().stats());
  is_type<synod::simulation::SimulatedNetwork>();
  static_assert(std::copy_constructible<synod::simulation::SimulatedNetwork>);
}

void use_synod_simulation_simulated_runtime_hpp() {
  is_field<synod::Duration>(any<synod::simulation::ClockDrift&>().offset);
  is_field<std::int64_t>(any<synod::simulation::ClockDrift&>().drift_ppm);
  is_type<synod::simulation::ClockDrift>();
  static_assert(std::semiregular<synod::simulation::ClockDrift>);
  (void)synod::simulation::ClockDrift{.offset = any<synod::Duration>(), .drift_ppm = any<std::int64_t>()};
  (void)synod::simulation::ClockDrift{any<synod::Duration>(), any<std::int64_t>()};
  (void)synod::simulation::SimulatedRuntime(any<synod::simulation::Scheduler &>(), any<synod::simulation::Lane &>(), any<synod::simulation::ClockDrift>());
  gives<synod::Timestamp>(any<synod::simulation::SimulatedRuntime&>().now());
  any<synod::simulation::SimulatedRuntime&>().post(any<absl::AnyInvocable<void ()>>());
  any<synod::simulation::SimulatedRuntime&>().wake_at(any<synod::Timestamp>());
  any<synod::simulation::SimulatedRuntime&>().on_wake(any<absl::AnyInvocable<void ()>>());
  any<synod::simulation::SimulatedRuntime&>().stop_clock();
  any<synod::simulation::SimulatedRuntime&>().start_clock();
  gives<synod::Timestamp>(any<const synod::simulation::SimulatedRuntime&>().local(any<synod::Timestamp>()));
  gives<const synod::simulation::ClockDrift &>(any<const synod::simulation::SimulatedRuntime&>().drift());
  gives<synod::Timestamp>(any<const synod::simulation::SimulatedRuntime&>().true_time(any<synod::Timestamp>()));
  is_type<synod::simulation::SimulatedRuntime>();
  static_assert(std::move_constructible<synod::simulation::SimulatedRuntime>);
  static_assert(std::derived_from<synod::simulation::SimulatedRuntime, synod::Runtime>);
}

void use_synod_simulation_timeline_hpp() {
  gives<synod::simulation::Happening>(synod::simulation::Happening::kSent);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kDelivered);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kLost);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kCut);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kDuplicated);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kReceiverDown);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kRefused);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kStarts);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kCrashes);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kWiped);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kPauses);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kResumes);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kStops);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kRetires);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kStanding);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kParticipation);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kMandate);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kMandateLost);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kWriting);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kPromised);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kAccepted);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kDurable);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kDiskFault);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kDiskMended);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kChosen);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kApplied);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kSkipped);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kInstalled);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kNetworkFault);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kNetworkMended);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kFault);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kHealed);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kAppendAsked);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kAppendAnswered);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kAppendFailed);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kReadAsked);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kReadAnswered);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kReadFailed);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kNarration);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kNote);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kDetail);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kViolation);
  gives<std::string_view>(synod::simulation::to_string(any<synod::simulation::Happening>()));
  is_field<synod::simulation::Happening>(any<synod::simulation::Moment&>().happening);
  is_field<synod::NodeId>(any<synod::simulation::Moment&>().node);
  is_field<std::string>(any<synod::simulation::Moment&>().text);
  is_field<synod::Timestamp>(any<synod::simulation::Moment&>().at);
  is_field<synod::NodeId>(any<synod::simulation::Moment&>().peer);
  is_field<std::uint64_t>(any<synod::simulation::Moment&>().number);
  is_field<std::string_view>(any<synod::simulation::Moment&>().word);
  is_field<synod::RoundNum>(any<synod::simulation::Moment&>().first);
  is_field<synod::RoundNum>(any<synod::simulation::Moment&>().last);
  is_field<synod::CoordNum>(any<synod::simulation::Moment&>().coord);
  is_field<std::vector<synod::NodeId>>(any<synod::simulation::Moment&>().nodes);
  is_type<synod::simulation::Moment>();
  static_assert(std::semiregular<synod::simulation::Moment>);
  (void)synod::simulation::Moment{.happening = any<synod::simulation::Happening>(), .node = any<synod::NodeId>(), .text = any<std::string>(), .at = any<synod::Timestamp>(), .peer = any<synod::NodeId>(), .number = any<std::uint64_t>(), .word = any<std::string_view>(), .first = any<synod::RoundNum>(), .last = any<synod::RoundNum>(), .coord = any<synod::CoordNum>(), .nodes = any<std::vector<synod::NodeId>>()};
  (void)synod::simulation::Moment{any<synod::simulation::Happening>(), any<synod::NodeId>(), any<std::string>(), any<synod::Timestamp>(), any<synod::NodeId>(), any<std::uint64_t>(), any<std::string_view>(), any<synod::RoundNum>(), any<synod::RoundNum>(), any<synod::CoordNum>(), any<std::vector<synod::NodeId>>()};
  static_assert(std::same_as<synod::simulation::Timeline, std::function<void (const synod::simulation::Moment &)>>);
  gives<synod::simulation::Moment>(synod::simulation::moment_of(any<const synod::Message &>()));
  gives<synod::simulation::Moment>(synod::simulation::moment_of(any<const synod::Event &>()));
  gives<synod::simulation::Moment>(synod::simulation::moment_of(any<const synod::Record &>()));
  gives<synod::simulation::Moment>(synod::simulation::chosen(any<const synod::PlacedEntry &>(), any<std::vector<synod::NodeId>>()));
  gives<std::string>(synod::simulation::line_of(any<const synod::simulation::Moment &>()));
}

void use_synod_snapshot_hpp() {
  is_field<synod::RoundNum>(any<synod::SavedSnapshot&>().round);
  is_field<std::uint64_t>(any<synod::SavedSnapshot&>().size);
  is_type<synod::SavedSnapshot>();
  static_assert(std::semiregular<synod::SavedSnapshot>);
  static_assert(std::equality_comparable<synod::SavedSnapshot>);
  (void)synod::SavedSnapshot{.round = any<synod::RoundNum>(), .size = any<std::uint64_t>()};
  (void)synod::SavedSnapshot{any<synod::RoundNum>(), any<std::uint64_t>()};
  is_field<synod::RoundNum>(any<synod::SnapshotPart&>().round);
  is_field<std::uint64_t>(any<synod::SnapshotPart&>().offset);
  is_field<synod::Payload>(any<synod::SnapshotPart&>().bytes);
  is_field<std::uint64_t>(any<synod::SnapshotPart&>().size_min);
  is_field<bool>(any<synod::SnapshotPart&>().is_last);
  is_type<synod::SnapshotPart>();
  static_assert(std::semiregular<synod::SnapshotPart>);
  (void)synod::SnapshotPart{.round = any<synod::RoundNum>(), .offset = any<std::uint64_t>(), .bytes = any<synod::Payload>(), .size_min = any<std::uint64_t>(), .is_last = any<bool>()};
  (void)synod::SnapshotPart{any<synod::RoundNum>(), any<std::uint64_t>(), any<synod::Payload>(), any<std::uint64_t>(), any<bool>()};
  is_field<synod::RoundNum>(any<synod::SnapshotRange&>().round);
  is_field<std::uint64_t>(any<synod::SnapshotRange&>().offset);
  is_field<std::uint64_t>(any<synod::SnapshotRange&>().size);
  is_type<synod::SnapshotRange>();
  static_assert(std::semiregular<synod::SnapshotRange>);
  (void)synod::SnapshotRange{.round = any<synod::RoundNum>(), .offset = any<std::uint64_t>(), .size = any<std::uint64_t>()};
  (void)synod::SnapshotRange{any<synod::RoundNum>(), any<std::uint64_t>(), any<std::uint64_t>()};
  is_field<synod::RoundNum>(any<synod::Snapshot&>().round);
  is_field<synod::Bytes>(any<synod::Snapshot&>().bytes);
  is_type<synod::Snapshot>();
  static_assert(std::semiregular<synod::Snapshot>);
  (void)synod::Snapshot{.round = any<synod::RoundNum>(), .bytes = any<synod::Bytes>()};
  (void)synod::Snapshot{any<synod::RoundNum>(), any<synod::Bytes>()};
  static_assert(std::same_as<synod::SnapshotPtr, std::shared_ptr<const synod::Snapshot>>);
  gives<synod::SnapshotPart>(synod::as_part(any<const synod::SnapshotPtr &>()));
  any<synod::MemorySnapshots&>().save(any<const synod::SnapshotPart &>());
  gives<std::optional<synod::Payload>>(any<const synod::MemorySnapshots&>().read(any<const synod::SnapshotRange &>()));
  any<synod::MemorySnapshots&>().hold(any<const std::set<synod::RoundNum> &>());
  gives<const synod::SnapshotPtr &>(any<const synod::MemorySnapshots&>().newest());
  gives<std::optional<synod::SavedSnapshot>>(any<const synod::MemorySnapshots&>().saved());
  is_type<synod::MemorySnapshots>();
  static_assert(std::semiregular<synod::MemorySnapshots>);
}

void use_synod_state_hpp() {
  is_field<synod::RoundNum>(any<synod::ApplyContext&>().round);
  is_field<synod::EntryId>(any<synod::ApplyContext&>().id);
  is_field<synod::StateVersion>(any<synod::ApplyContext&>().version);
  is_type<synod::ApplyContext>();
  static_assert(std::semiregular<synod::ApplyContext>);
  (void)synod::ApplyContext{.round = any<synod::RoundNum>(), .id = any<synod::EntryId>(), .version = any<synod::StateVersion>()};
  (void)synod::ApplyContext{any<synod::RoundNum>(), any<synod::EntryId>(), any<synod::StateVersion>()};
  gives<const std::uint64_t>(synod::kDefaultConcurrency);
  { using synod::NamesEntryType; }
  { using synod::NamesOutcomeType; }
  { using synod::HasLocal; }
  { using synod::LocalOf; }
  is_type<synod::LocalOf<Sample>>();
  static_assert(std::semiregular<synod::LocalOf<Sample>>);
  { using synod::call_apply; }
  { using synod::ApplyReturn; }
  { using synod::AppliesEntries; }
  { using synod::ApplyCanEject; }
  { using synod::AppliesToOutcome; }
  { using synod::HasCluster; }
  { using synod::HasConcurrency; }
  { using synod::HasSkip; }
  { using synod::HasDigest; }
  { using synod::TiesComponents; }
  { using synod::HasComponents; }
  { using synod::HasOnLoaded; }
  { using synod::HasPieces; }
  { using synod::HasVersion; }
  { using synod::HasVersionOf; }
  { using synod::HasUpgrade; }
  { using synod::versions_of; }
  { using synod::version_needed_by; }
  { using synod::MentionsCluster; }
  { using synod::MentionsClusterAt; }
  { using synod::MentionsConcurrency; }
  { using synod::MentionsSkip; }
  { using synod::MentionsPieces; }
  { using synod::MentionsDigest; }
  { using synod::MentionsComponents; }
  { using synod::MentionsUpgrade; }
  { using synod::MentionsOnLoaded; }
  { using synod::State; }
  { using synod::KeepsOutcomes; }
  { using synod::check_kept_outcomes; }
  { using synod::AnswersQueries; }
  { using synod::MentionsQuery; }
  { using synod::check_versions; }
  { using synod::check_state; }
  { using synod::CommandFor; }
  { using synod::Appendable; }
  { using synod::ConvertsToEntry; }
}

void use_synod_state_machine_hpp() {
  is_field<bool>(any<synod::ApplyResult&>().ejected);
  is_field<std::string>(any<synod::ApplyResult&>().reason);
  is_type<synod::ApplyResult>();
  static_assert(std::semiregular<synod::ApplyResult>);
  (void)synod::ApplyResult{.ejected = any<bool>(), .reason = any<std::string>()};
  (void)synod::ApplyResult{any<bool>(), any<std::string>()};
  is_field<std::string>(any<synod::Eject&>().reason);
  is_field<std::vector<synod::NodeId>>(any<synod::Eject&>().sources);
  is_type<synod::Eject>();
  static_assert(std::semiregular<synod::Eject>);
  (void)synod::Eject{.reason = any<std::string>(), .sources = any<std::vector<synod::NodeId>>()};
  (void)synod::Eject{any<std::string>(), any<std::vector<synod::NodeId>>()};
  gives<synod::SkipReason>(synod::SkipReason::kNoop);
  gives<synod::SkipReason>(synod::SkipReason::kRepeat);
  gives<synod::SkipReason>(synod::SkipReason::kClosed);
  gives<synod::SkipReason>(synod::SkipReason::kReleased);
  gives<synod::SkipReason>(synod::SkipReason::kNoOrigin);
  gives<synod::SkipReason>(synod::SkipReason::kTime);
  gives<synod::FrozenState::Next>(synod::FrozenState::Next::kPiece);
  gives<synod::FrozenState::Next>(synod::FrozenState::Next::kEnd);
  gives<synod::FrozenState::Next>(synod::FrozenState::Next::kFailed);
  gives<synod::FrozenState::Next>(any<synod::FrozenState&>().save_piece(any<synod::Bytes &>()));
  is_type<synod::FrozenState>();
  { struct Own : synod::FrozenState { synod::FrozenState::Next save_piece(synod::Bytes &) override; }; static_assert(!std::is_abstract_v<Own>); }
  gives<synod::ApplyResult>(any<synod::StateMachine&>().apply(any<synod::RoundNum>(), any<const synod::Entry &>()));
  any<synod::StateMachine&>().skip(any<synod::RoundNum>(), any<const synod::Entry &>(), any<synod::SkipReason>());
  gives<std::shared_ptr<const synod::Cluster>>(any<const synod::StateMachine&>().cluster());
  gives<bool>(any<const synod::StateMachine&>().may_change_members());
  gives<std::uint64_t>(any<const synod::StateMachine&>().concurrency());
  gives<std::string_view>(any<const synod::StateMachine&>().fault());
  gives<std::optional<std::uint64_t>>(any<const synod::StateMachine&>().digest());
  gives<const synod::Component *>(any<const synod::StateMachine&>().component(any<synod::ComponentTag>()));
  gives<synod::Duration>(any<const synod::StateMachine&>().shortest_timeout());
  gives<synod::VersionRange>(any<const synod::StateMachine&>().versions());
  any<synod::StateMachine&>().set_version(any<synod::StateVersion>());
  gives<synod::StateVersion>(any<const synod::StateMachine&>().version());
  any<synod::StateMachine&>().keep_outcomes_of(any<const synod::OriginId &>());
  gives<bool>(any<synod::StateMachine&>().save_outcome(any<synod::Bytes &>()));
  gives<bool>(any<const synod::StateMachine&>().save(any<synod::Bytes &>()));
  gives<std::unique_ptr<synod::FrozenState>>(any<synod::StateMachine&>().freeze());
  gives<bool>(any<synod::StateMachine&>().load_piece(any<std::span<const std::byte>>()));
  gives<bool>(any<synod::StateMachine&>().load(any<std::span<const std::byte>>()));
  gives<std::string_view>(any<const synod::StateMachine&>().snapshot_failure());
  any<synod::StateMachine&>().drop();
  is_type<synod::StateMachine>();
  { struct Own : synod::StateMachine { synod::ApplyResult apply(synod::RoundNum, const synod::Entry &) override; void skip(synod::RoundNum, const synod::Entry &, synod::SkipReason) override; std::shared_ptr<const synod::Cluster> cluster() const override; std::uint64_t concurrency() const override; bool save(synod::Bytes &) const override; bool load(std::span<const std::byte>) override; void drop() override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::StateMachine { bool may_change_members() const override; }; }
  { struct Own : synod::StateMachine { std::string_view fault() const override; }; }
  { struct Own : synod::StateMachine { std::optional<std::uint64_t> digest() const override; }; }
  { struct Own : synod::StateMachine { const synod::Component * component(synod::ComponentTag) const override; }; }
  { struct Own : synod::StateMachine { synod::Duration shortest_timeout() const override; }; }
  { struct Own : synod::StateMachine { synod::VersionRange versions() const override; }; }
  { struct Own : synod::StateMachine { void set_version(synod::StateVersion) override; }; }
  { struct Own : synod::StateMachine { synod::StateVersion version() const override; }; }
  { struct Own : synod::StateMachine { void keep_outcomes_of(const synod::OriginId &) override; }; }
  { struct Own : synod::StateMachine { bool save_outcome(synod::Bytes &) override; }; }
  { struct Own : synod::StateMachine { std::unique_ptr<synod::FrozenState> freeze() override; }; }
  { struct Own : synod::StateMachine { bool load_piece(std::span<const std::byte>) override; }; }
  { struct Own : synod::StateMachine { std::string_view snapshot_failure() const override; }; }
}

void use_synod_status_hpp() {
  gives<absl::Status>(synod::to_status(any<const synod::AppendError &>()));
  gives<std::optional<synod::AppendError>>(synod::append_error(any<const absl::Status &>()));
}

void use_synod_status_line_hpp() {
  gives<std::string>(synod::status_line(any<const synod::NodeStatus &>()));
  gives<std::string>(synod::participation_line(any<const synod::NodeStatus &>()));
  gives<std::string>(synod::leader_line(any<const synod::Leader &>()));
  gives<bool>(synod::is_status_of(any<std::string_view>(), any<const std::string &>(), any<synod::ClusterId>()));
  gives<std::string>(synod::reason_line(any<const absl::Status &>()));
  gives<std::string>(synod::time_text(any<std::chrono::system_clock::time_point>()));
  gives<std::string>(synod::one_line(any<std::string_view>()));
}

void use_synod_storage_hpp() {
  is_field<std::vector<synod::Record>>(any<synod::WriteBatch&>().records);
  is_field<bool>(any<synod::WriteBatch&>().checkpoint);
  is_field<synod::RoundNum>(any<synod::WriteBatch&>().checkpoint_round);
  is_type<synod::WriteBatch>();
  static_assert(std::semiregular<synod::WriteBatch>);
  (void)synod::WriteBatch{.records = any<std::vector<synod::Record>>(), .checkpoint = any<bool>(), .checkpoint_round = any<synod::RoundNum>()};
  (void)synod::WriteBatch{any<std::vector<synod::Record>>(), any<bool>(), any<synod::RoundNum>()};
  gives<synod::MemoryKind>(synod::MemoryKind::kAbsent);
  gives<synod::MemoryKind>(synod::MemoryKind::kIntact);
  gives<synod::MemoryKind>(synod::MemoryKind::kDamaged);
  is_field<synod::MemoryKind>(any<synod::Loaded&>().memory);
  is_field<std::vector<synod::Record>>(any<synod::Loaded&>().records);
  is_field<std::optional<synod::SavedSnapshot>>(any<synod::Loaded&>().snapshot);
  is_field<bool>(any<synod::Loaded&>().wants_checkpoint);
  is_type<synod::Loaded>();
  static_assert(std::semiregular<synod::Loaded>);
  gives<synod::WriteStart>(synod::WriteStart::kWritten);
  gives<synod::WriteStart>(synod::WriteStart::kPending);
  static_assert(std::same_as<synod::LoadDone, absl::AnyInvocable<void (absl::StatusOr<synod::Loaded>)>>);
  static_assert(std::same_as<synod::WriteDone, absl::AnyInvocable<void (absl::Status)>>);
  static_assert(std::same_as<synod::SnapshotReadDone, absl::AnyInvocable<void (absl::StatusOr<synod::Payload>)>>);
  any<synod::Storage&>().load(any<synod::LoadDone>());
  gives<synod::WriteStart>(any<synod::Storage&>().write(any<const synod::WriteBatch &>(), any<synod::WriteDone>()));
  any<synod::Storage&>().save(any<const synod::SnapshotPart &>(), any<synod::WriteDone>());
  any<synod::Storage&>().read(any<const synod::SnapshotRange &>(), any<synod::SnapshotReadDone>());
  any<synod::Storage&>().hold(any<const std::set<synod::RoundNum> &>());
  gives<std::uint64_t>(any<const synod::Storage&>().size());
  gives<std::optional<std::uint64_t>>(any<synod::Storage&>().space_left());
  any<synod::Storage&>().keep_free(any<std::uint64_t>());
  gives<bool>(any<const synod::Storage&>().is_nearly_full());
  any<synod::Storage&>().mark_durable();
  any<synod::Storage&>().keep_violation(any<const std::string &>());
  is_type<synod::Storage>();
  { struct Own : synod::Storage { void load(synod::LoadDone) override; synod::WriteStart write(const synod::WriteBatch &, synod::WriteDone) override; void save(const synod::SnapshotPart &, synod::WriteDone) override; void read(const synod::SnapshotRange &, synod::SnapshotReadDone) override; void hold(const std::set<synod::RoundNum> &) override; std::uint64_t size() const override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::Storage { std::optional<std::uint64_t> space_left() override; }; }
  { struct Own : synod::Storage { void keep_free(std::uint64_t) override; }; }
  { struct Own : synod::Storage { bool is_nearly_full() const override; }; }
  { struct Own : synod::Storage { void mark_durable() override; }; }
  { struct Own : synod::Storage { void keep_violation(const std::string &) override; }; }
}

void use_synod_tcp_communicator_hpp() {
  is_field<synod::Limits>(any<synod::TcpOptions&>().limits);
  is_field<std::uint64_t>(any<synod::TcpOptions&>().queue_bytes_max);
  is_field<std::uint32_t>(any<synod::TcpOptions&>().queue_frames_max);
  is_field<std::uint32_t>(any<synod::TcpOptions&>().handshakes_max);
  is_field<std::uint32_t>(any<synod::TcpOptions&>().guests_max);
  is_field<std::uint64_t>(any<synod::TcpOptions&>().guest_bytes_max);
  is_field<synod::Duration>(any<synod::TcpOptions&>().connect_timeout);
  is_field<synod::Duration>(any<synod::TcpOptions&>().handshake_timeout);
  is_field<synod::Duration>(any<synod::TcpOptions&>().redial_min);
  is_field<synod::Duration>(any<synod::TcpOptions&>().redial_max);
  is_field<synod::Duration>(any<synod::TcpOptions&>().stranger_redial);
  is_field<synod::Duration>(any<synod::TcpOptions&>().unacknowledged_max);
  is_field<std::uint32_t>(any<synod::TcpOptions&>().read_bytes);
  is_field<std::uint64_t>(any<synod::TcpOptions&>().seed);
  is_field<std::shared_ptr<synod::Tls>>(any<synod::TcpOptions&>().tls);
  is_type<synod::TcpOptions>();
  static_assert(std::semiregular<synod::TcpOptions>);
  (void)synod::TcpOptions{.limits = any<synod::Limits>(), .queue_bytes_max = any<std::uint64_t>(), .queue_frames_max = any<std::uint32_t>(), .handshakes_max = any<std::uint32_t>(), .guests_max = any<std::uint32_t>(), .guest_bytes_max = any<std::uint64_t>(), .connect_timeout = any<synod::Duration>(), .handshake_timeout = any<synod::Duration>(), .redial_min = any<synod::Duration>(), .redial_max = any<synod::Duration>(), .stranger_redial = any<synod::Duration>(), .unacknowledged_max = any<synod::Duration>(), .read_bytes = any<std::uint32_t>(), .seed = any<std::uint64_t>(), .tls = any<std::shared_ptr<synod::Tls>>()};
  (void)synod::TcpOptions{any<synod::Limits>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::shared_ptr<synod::Tls>>()};
  is_field<std::uint64_t>(any<synod::TcpStats&>().dialled);
  is_field<std::uint64_t>(any<synod::TcpStats&>().accepted);
  is_field<std::uint64_t>(any<synod::TcpStats&>().handshakes_completed);
  is_field<std::uint64_t>(any<synod::TcpStats&>().closed);
  is_field<std::uint64_t>(any<synod::TcpStats&>().handshakes_timed_out);
  is_field<std::uint64_t>(any<synod::TcpStats&>().handshakes_dropped);
  is_field<std::uint64_t>(any<synod::TcpStats&>().guests_refused);
  is_field<std::uint64_t>(any<synod::TcpStats&>().guests_dropped);
  is_field<synod::RefusalCounts>(any<synod::TcpStats&>().refusals);
  is_field<std::uint64_t>(any<synod::TcpStats&>().other_versions);
  is_field<std::uint64_t>(any<synod::TcpStats&>().frames_too_long);
  is_field<std::uint64_t>(any<synod::TcpStats&>().frames_damaged);
  is_field<std::uint64_t>(any<synod::TcpStats&>().frames_sent);
  is_field<std::uint64_t>(any<synod::TcpStats&>().bytes_sent);
  is_field<std::uint64_t>(any<synod::TcpStats&>().writes);
  is_field<std::uint64_t>(any<synod::TcpStats&>().frames_received);
  is_field<std::uint64_t>(any<synod::TcpStats&>().bytes_received);
  is_field<std::uint64_t>(any<synod::TcpStats&>().reads);
  is_field<std::uint64_t>(any<synod::TcpStats&>().frames_dropped);
  is_field<std::uint64_t>(any<synod::TcpStats&>().frames_refused);
  is_field<std::uint64_t>(any<synod::TcpStats&>().frames_unknown);
  is_field<std::uint64_t>(any<synod::TcpStats&>().receivers_unknown);
  is_type<synod::TcpStats>();
  static_assert(std::semiregular<synod::TcpStats>);
  (void)synod::TcpStats{.dialled = any<std::uint64_t>(), .accepted = any<std::uint64_t>(), .handshakes_completed = any<std::uint64_t>(), .closed = any<std::uint64_t>(), .handshakes_timed_out = any<std::uint64_t>(), .handshakes_dropped = any<std::uint64_t>(), .guests_refused = any<std::uint64_t>(), .guests_dropped = any<std::uint64_t>(), .refusals = any<synod::RefusalCounts>(), .other_versions = any<std::uint64_t>(), .frames_too_long = any<std::uint64_t>(), .frames_damaged = any<std::uint64_t>(), .frames_sent = any<std::uint64_t>(), .bytes_sent = any<std::uint64_t>(), .writes = any<std::uint64_t>(), .frames_received = any<std::uint64_t>(), .bytes_received = any<std::uint64_t>(), .reads = any<std::uint64_t>(), .frames_dropped = any<std::uint64_t>(), .frames_refused = any<std::uint64_t>(), .frames_unknown = any<std::uint64_t>(), .receivers_unknown = any<std::uint64_t>()};
  (void)synod::TcpStats{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::RefusalCounts>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  (void)synod::TcpCommunicator(any<synod::Strand>(), any<std::string>());
  (void)synod::TcpCommunicator(any<synod::Strand>(), any<std::string>(), any<synod::TcpOptions>());
  gives<absl::Status>(any<synod::TcpCommunicator&>().listen());
  gives<std::uint16_t>(any<const synod::TcpCommunicator&>().port());
  gives<const synod::TcpStats &>(any<const synod::TcpCommunicator&>().stats());
  gives<bool>(any<const synod::TcpCommunicator&>().is_connected(any<synod::NodeId>()));
  any<synod::TcpCommunicator&>().start(any<const synod::LocalIdentity &>(), any<synod::Receiver &>());
  any<synod::TcpCommunicator&>().belong(any<synod::ClusterId>());
  any<synod::TcpCommunicator&>().send(any<std::span<const synod::Outgoing>>());
  any<synod::TcpCommunicator&>().reach(any<const std::vector<synod::Member> &>());
  gives<std::string>(any<const synod::TcpCommunicator&>().address_refusal(any<const std::string &>()));
  gives<synod::NetworkStatus>(any<const synod::TcpCommunicator&>().status());
  any<synod::TcpCommunicator&>().stop();
  is_type<synod::TcpCommunicator>();
  static_assert(std::derived_from<synod::TcpCommunicator, synod::Communicator>);
}

void use_synod_testing_communicator_contract_hpp() {
  gives<std::unique_ptr<synod::Communicator>>(any<synod::testing::CommunicatorWorld&>().make(any<synod::NodeId>()));
  gives<std::string>(any<synod::testing::CommunicatorWorld&>().address(any<synod::NodeId>()));
  any<synod::testing::CommunicatorWorld&>().run();
  gives<std::size_t>(any<synod::testing::CommunicatorWorld&>().payload_bytes_max());
  is_type<synod::testing::CommunicatorWorld>();
  { struct Own : synod::testing::CommunicatorWorld { std::unique_ptr<synod::Communicator> make(synod::NodeId) override; std::string address(synod::NodeId) override; void run() override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::testing::CommunicatorWorld { std::size_t payload_bytes_max() override; }; }
  gives<std::vector<synod::Message>>(synod::testing::one_of_each_kind());
  (void)synod::testing::CommunicatorEnd(any<synod::testing::CommunicatorWorld &>(), any<synod::NodeId>(), any<synod::Incarnation>());
  any<synod::testing::CommunicatorEnd&>().start(any<const std::vector<synod::Member> &>());
  any<synod::testing::CommunicatorEnd&>().belong(any<synod::ClusterId>());
  any<synod::testing::CommunicatorEnd&>().reach(any<const std::vector<synod::Member> &>());
  any<synod::testing::CommunicatorEnd&>().send(any<std::vector<synod::NodeId>>(), any<std::vector<synod::Message>>());
  any<synod::testing::CommunicatorEnd&>().stop();
  any<synod::testing::CommunicatorEnd&>().receive(any<std::span<synod::Received>>());
  gives<bool>(any<const synod::testing::CommunicatorEnd&>().has(any<synod::NodeId>(), any<synod::Incarnation>(), any<const synod::Message &>()));
  gives<const std::vector<synod::Received> &>(any<const synod::testing::CommunicatorEnd&>().received());
  gives<synod::NodeId>(any<const synod::testing::CommunicatorEnd&>().id());
  gives<synod::Incarnation>(any<const synod::testing::CommunicatorEnd&>().incarnation());
  is_type<synod::testing::CommunicatorEnd>();
  static_assert(std::movable<synod::testing::CommunicatorEnd>);
  static_assert(std::derived_from<synod::testing::CommunicatorEnd, synod::Receiver>);
  static_assert(std::same_as<synod::testing::CommunicatorWorldFactory, std::function<std::unique_ptr<synod::testing::CommunicatorWorld> ()>>);
  is_type<synod::testing::CommunicatorContract>();
  static_assert(std::derived_from<synod::testing::CommunicatorContract, ::testing::TestWithParam<synod::testing::CommunicatorWorldFactory>>);
}

void use_synod_testing_decoration_contract_hpp() {
  synod::testing::PrintTo(any<const synod::testing::DecorationFactory &>(), any<std::ostream *>());
  gives<const char *const>(synod::testing::RefusingVoter::kSection);
  (void)synod::testing::RefusingVoter(any<int &>());
  gives<synod::CandidateVote>(any<synod::testing::RefusingVoter&>().vote_on_candidate(any<const synod::Candidacy &>()));
  gives<synod::ProposalVote>(any<synod::testing::RefusingVoter&>().vote_on_proposal(any<const synod::Proposal &>()));
  any<synod::testing::RefusingVoter&>().observe_commit(any<const synod::Proposal &>());
  is_type<synod::testing::RefusingVoter>();
  static_assert(std::copy_constructible<synod::testing::RefusingVoter>);
  static_assert(std::derived_from<synod::testing::RefusingVoter, synod::Voter>);
  gives<std::string>(synod::testing::check_wrapped_voter(any<const synod::testing::DecorationFactory &>()));
  gives<synod::testing::DecorationFindings>(synod::testing::examine_decoration(any<const synod::testing::DecorationFactory &>()));
  is_type<synod::testing::DecorationContract>();
  static_assert(std::derived_from<synod::testing::DecorationContract, ::testing::TestWithParam<synod::testing::DecorationFactory>>);
  { struct Own : synod::testing::DecorationContract { void SetUp() override; }; }
}

void use_synod_testing_decoration_life_hpp() {
  is_field<std::function<std::unique_ptr<synod::Decoration> ()>>(any<synod::testing::DecorationFactory&>().make);
  is_field<std::function<std::unique_ptr<synod::StateMachine> ()>>(any<synod::testing::DecorationFactory&>().state);
  is_field<std::vector<std::string>>(any<synod::testing::DecorationFactory&>().commands);
  is_type<synod::testing::DecorationFactory>();
  static_assert(std::semiregular<synod::testing::DecorationFactory>);
  (void)synod::testing::DecorationFactory{.make = any<std::function<std::unique_ptr<synod::Decoration> ()>>(), .state = any<std::function<std::unique_ptr<synod::StateMachine> ()>>(), .commands = any<std::vector<std::string>>()};
  (void)synod::testing::DecorationFactory{any<std::function<std::unique_ptr<synod::Decoration> ()>>(), any<std::function<std::unique_ptr<synod::StateMachine> ()>>(), any<std::vector<std::string>>()};
  is_field<std::string>(any<synod::testing::DecorationFindings&>().name);
  is_field<std::string>(any<synod::testing::DecorationFindings&>().exceptions);
  is_field<std::string>(any<synod::testing::DecorationFindings&>().deadlines);
  is_field<std::string>(any<synod::testing::DecorationFindings&>().appends);
  is_field<std::string>(any<synod::testing::DecorationFindings&>().reads);
  is_field<std::string>(any<synod::testing::DecorationFindings&>().commands);
  is_field<std::string>(any<synod::testing::DecorationFindings&>().destructor);
  is_field<std::string>(any<synod::testing::DecorationFindings&>().determinism);
  is_field<std::string>(any<synod::testing::DecorationFindings&>().voter);
  is_type<synod::testing::DecorationFindings>();
  static_assert(std::semiregular<synod::testing::DecorationFindings>);
  (void)synod::testing::DecorationFindings{.name = any<std::string>(), .exceptions = any<std::string>(), .deadlines = any<std::string>(), .appends = any<std::string>(), .reads = any<std::string>(), .commands = any<std::string>(), .destructor = any<std::string>(), .determinism = any<std::string>(), .voter = any<std::string>()};
  (void)synod::testing::DecorationFindings{any<std::string>(), any<std::string>(), any<std::string>(), any<std::string>(), any<std::string>(), any<std::string>(), any<std::string>(), any<std::string>(), any<std::string>()};
  (void)synod::testing::DecorationLife(any<const synod::testing::DecorationFactory &>());
  gives<const synod::testing::DecorationFindings &>(any<const synod::testing::DecorationLife&>().findings());
  gives<const std::vector<std::string> &>(any<const synod::testing::DecorationLife&>().requests());
  is_type<synod::testing::DecorationLife>();
  static_assert(std::movable<synod::testing::DecorationLife>);
}

void use_synod_testing_filler_hpp() {
  gives<std::uint64_t>(synod::testing::any_number(any<synod::Prng &>()));
  (void)synod::testing::Filler(any<synod::Prng &>());
  is_type<synod::testing::Filler>();
  static_assert(std::copy_constructible<synod::testing::Filler>);
}

void use_synod_testing_scripted_node_hpp() {
  gives<synod::ApplyResult>(any<synod::testing::BlankState&>().apply(any<synod::RoundNum>(), any<const synod::Entry &>()));
  any<synod::testing::BlankState&>().skip(any<synod::RoundNum>(), any<const synod::Entry &>(), any<synod::SkipReason>());
  gives<std::shared_ptr<const synod::Cluster>>(any<const synod::testing::BlankState&>().cluster());
  gives<std::uint64_t>(any<const synod::testing::BlankState&>().concurrency());
  gives<bool>(any<const synod::testing::BlankState&>().save(any<synod::Bytes &>()));
  gives<bool>(any<synod::testing::BlankState&>().load(any<std::span<const std::byte>>()));
  any<synod::testing::BlankState&>().drop();
  is_type<synod::testing::BlankState>();
  static_assert(std::semiregular<synod::testing::BlankState>);
  static_assert(std::derived_from<synod::testing::BlankState, synod::StateMachine>);
  is_field<std::vector<std::string>>(any<synod::testing::ScriptedNode::Conduct&>().requests);
  is_field<std::vector<synod::Payload>>(any<synod::testing::ScriptedNode::Conduct&>().notes);
  is_field<std::vector<synod::EntryId>>(any<synod::testing::ScriptedNode::Conduct&>().released);
  is_field<std::uint64_t>(any<synod::testing::ScriptedNode::Conduct&>().calls);
  is_type<synod::testing::ScriptedNode::Conduct>();
  static_assert(std::semiregular<synod::testing::ScriptedNode::Conduct>);
  (void)synod::testing::ScriptedNode::Conduct{.requests = any<std::vector<std::string>>(), .notes = any<std::vector<synod::Payload>>(), .released = any<std::vector<synod::EntryId>>(), .calls = any<std::uint64_t>()};
  (void)synod::testing::ScriptedNode::Conduct{any<std::vector<std::string>>(), any<std::vector<synod::Payload>>(), any<std::vector<synod::EntryId>>(), any<std::uint64_t>()};
  (void)synod::testing::ScriptedNode(any<std::unique_ptr<synod::StateMachine>>());
  gives<const synod::testing::ScriptedNode::Conduct &>(any<const synod::testing::ScriptedNode&>().conduct());
  gives<synod::Timestamp>(any<const synod::testing::ScriptedNode&>().time());
  any<synod::testing::ScriptedNode&>().advance_to(any<synod::Timestamp>());
  gives<std::vector<synod::Event>>(any<synod::testing::ScriptedNode&>().elect(any<synod::NodeId>()));
  gives<synod::Applied>(any<synod::testing::ScriptedNode&>().apply(any<synod::Entry>()));
  gives<std::vector<synod::AppendRequest>>(any<synod::testing::ScriptedNode&>().take_appends());
  gives<std::vector<synod::ReadRequest>>(any<synod::testing::ScriptedNode&>().take_reads());
  gives<synod::Timestamp>(any<const synod::testing::ScriptedNode&>().now());
  gives<synod::ReplicaView>(any<const synod::testing::ScriptedNode&>().replica());
  gives<synod::Leader>(any<const synod::testing::ScriptedNode&>().leader());
  gives<const synod::StateMachine &>(any<const synod::testing::ScriptedNode&>().state());
  gives<synod::Prng &>(any<synod::testing::ScriptedNode&>().prng());
  gives<std::vector<synod::PeerStatus>>(any<const synod::testing::ScriptedNode&>().peers());
  gives<std::string>(any<const synod::testing::ScriptedNode&>().address_refusal(any<const std::string &>()));
  any<synod::testing::ScriptedNode&>().append(any<synod::AppendRequest>());
  any<synod::testing::ScriptedNode&>().read(any<synod::ReadRequest>());
  any<synod::testing::ScriptedNode&>().resume(any<const synod::EntryId &>());
  any<synod::testing::ScriptedNode&>().fail(any<const synod::EntryId &>(), any<synod::AppendError>());
  any<synod::testing::ScriptedNode&>().send(any<std::span<const synod::NodeId>>(), any<std::span<const std::byte>>());
  any<synod::testing::ScriptedNode&>().fetch(any<synod::FetchRange>());
  any<synod::testing::ScriptedNode&>().eject(any<synod::Eject>());
  any<synod::testing::ScriptedNode&>().transfer_leadership(any<synod::NodeId>());
  any<synod::testing::ScriptedNode&>().take_snapshot();
  any<synod::testing::ScriptedNode&>().warn(any<std::string>());
  is_type<synod::testing::ScriptedNode>();
  static_assert(std::movable<synod::testing::ScriptedNode>);
  static_assert(std::derived_from<synod::testing::ScriptedNode, synod::DecorationContext>);
}

void use_synod_testing_storage_contract_hpp() {
  gives<synod::Storage &>(any<synod::testing::StorageUnderTest&>().storage());
  any<synod::testing::StorageUnderTest&>().run_until(any<absl::FunctionRef<bool ()>>());
  any<synod::testing::StorageUnderTest&>().reopen();
  is_type<synod::testing::StorageUnderTest>();
  { struct Own : synod::testing::StorageUnderTest { synod::Storage & storage() override; void run_until(absl::FunctionRef<bool ()>) override; void reopen() override; }; static_assert(!std::is_abstract_v<Own>); }
  is_field<std::string>(any<synod::testing::StorageFactory&>().name);
  is_field<bool>(any<synod::testing::StorageFactory&>().durable);
  is_field<std::function<std::unique_ptr<synod::testing::StorageUnderTest> ()>>(any<synod::testing::StorageFactory&>().make);
  is_type<synod::testing::StorageFactory>();
  static_assert(std::semiregular<synod::testing::StorageFactory>);
  (void)synod::testing::StorageFactory{.name = any<std::string>(), .durable = any<bool>(), .make = any<std::function<std::unique_ptr<synod::testing::StorageUnderTest> ()>>()};
  (void)synod::testing::StorageFactory{any<std::string>(), any<bool>(), any<std::function<std::unique_ptr<synod::testing::StorageUnderTest> ()>>()};
  synod::testing::PrintTo(any<const synod::testing::StorageFactory &>(), any<std::ostream *>());
  is_type<synod::testing::StorageContract>();
  static_assert(std::derived_from<synod::testing::StorageContract, ::testing::TestWithParam<synod::testing::StorageFactory>>);
  gives<std::string>(synod::testing::storage_name(any<const ::testing::TestParamInfo<synod::testing::StorageFactory> &>()));
}

void use_synod_testing_voter_contract_hpp() {
  is_field<std::function<std::unique_ptr<synod::Voter> ()>>(any<synod::testing::VoterFactory&>().make);
  is_field<std::vector<synod::Payload>>(any<synod::testing::VoterFactory&>().payloads);
  is_field<std::vector<synod::NodeId>>(any<synod::testing::VoterFactory&>().candidates);
  is_field<synod::Limits>(any<synod::testing::VoterFactory&>().limits);
  is_type<synod::testing::VoterFactory>();
  static_assert(std::semiregular<synod::testing::VoterFactory>);
  (void)synod::testing::VoterFactory{.make = any<std::function<std::unique_ptr<synod::Voter> ()>>(), .payloads = any<std::vector<synod::Payload>>(), .candidates = any<std::vector<synod::NodeId>>(), .limits = any<synod::Limits>()};
  (void)synod::testing::VoterFactory{any<std::function<std::unique_ptr<synod::Voter> ()>>(), any<std::vector<synod::Payload>>(), any<std::vector<synod::NodeId>>(), any<synod::Limits>()};
  synod::testing::PrintTo(any<const synod::testing::VoterFactory &>(), any<std::ostream *>());
  (void)synod::testing::VoterExamination(any<synod::testing::VoterFactory>());
  gives<std::string>(any<const synod::testing::VoterExamination&>().check_progress());
  gives<std::string>(any<const synod::testing::VoterExamination&>().check_repeats());
  gives<std::string>(any<const synod::testing::VoterExamination&>().check_sections());
  gives<std::string>(any<const synod::testing::VoterExamination&>().check_commits());
  is_type<synod::testing::VoterExamination>();
  static_assert(std::copyable<synod::testing::VoterExamination>);
  is_type<synod::testing::VoterContract>();
  static_assert(std::derived_from<synod::testing::VoterContract, ::testing::TestWithParam<synod::testing::VoterFactory>>);
}

void use_synod_tls_hpp() {
  gives<std::string>(synod::describe(any<const synod::CertificateName &>()));
  is_field<std::string>(any<synod::TlsFiles&>().authority);
  is_field<std::string>(any<synod::TlsFiles&>().certificate);
  is_field<std::string>(any<synod::TlsFiles&>().key);
  is_field<synod::Duration>(any<synod::TlsFiles&>().read_every);
  gives<synod::TlsFiles>(synod::TlsFiles::in(any<const std::string &>()));
  is_type<synod::TlsFiles>();
  static_assert(std::semiregular<synod::TlsFiles>);
  (void)synod::TlsFiles{.authority = any<std::string>(), .certificate = any<std::string>(), .key = any<std::string>(), .read_every = any<synod::Duration>()};
  (void)synod::TlsFiles{any<std::string>(), any<std::string>(), any<std::string>(), any<synod::Duration>()};
  is_field<std::string>(any<synod::TlsLogin&>().authority);
  is_field<std::string>(any<synod::TlsLogin&>().cluster);
  is_field<std::string>(any<synod::TlsLogin&>().user);
  is_field<std::string>(any<synod::TlsLogin&>().password);
  is_type<synod::TlsLogin>();
  static_assert(std::semiregular<synod::TlsLogin>);
  (void)synod::TlsLogin{.authority = any<std::string>(), .cluster = any<std::string>(), .user = any<std::string>(), .password = any<std::string>()};
  (void)synod::TlsLogin{any<std::string>(), any<std::string>(), any<std::string>(), any<std::string>()};
  gives<synod::TlsRole>(synod::TlsRole::kDialsNode);
  gives<synod::TlsRole>(synod::TlsRole::kAcceptsNode);
  gives<synod::TlsRole>(synod::TlsRole::kAcceptsUser);
  gives<const synod::CertificateName &>(any<const synod::Tls&>().name());
  gives<synod::TlsStatus>(any<synod::Tls&>().status());
  gives<std::unique_ptr<synod::TlsSession>>(any<synod::Tls&>().begin(any<synod::TlsRole>()));
  gives<const std::string &>(any<const synod::Tls&>().password());
  gives<bool>(any<const synod::Tls&>().accepts(any<const synod::Users &>(), any<const std::string &>(), any<const std::string &>()));
  is_type<synod::Tls>();
  { struct Own : synod::Tls { const synod::CertificateName & name() const override; synod::TlsStatus status() override; std::unique_ptr<synod::TlsSession> begin(synod::TlsRole) override; const std::string & password() const override; bool accepts(const synod::Users &, const std::string &, const std::string &) const override; }; static_assert(!std::is_abstract_v<Own>); }
  gives<absl::StatusOr<std::shared_ptr<synod::Tls>>>(synod::load_tls(any<synod::TlsFiles>()));
  gives<absl::StatusOr<std::shared_ptr<synod::Tls>>>(synod::load_login(any<synod::TlsLogin>()));
}

void use_synod_tls_session_hpp() {
  is_field<synod::RefusalReason>(any<synod::RefusedConnection&>().reason);
  is_field<std::string>(any<synod::RefusedConnection&>().text);
  is_type<synod::RefusedConnection>();
  static_assert(std::semiregular<synod::RefusedConnection>);
  (void)synod::RefusedConnection{.reason = any<synod::RefusalReason>(), .text = any<std::string>()};
  (void)synod::RefusedConnection{any<synod::RefusalReason>(), any<std::string>()};
  gives<synod::TlsSession::Phase>(synod::TlsSession::Phase::kHandshake);
  gives<synod::TlsSession::Phase>(synod::TlsSession::Phase::kOpen);
  gives<synod::TlsSession::Phase>(synod::TlsSession::Phase::kEnded);
  any<synod::TlsSession&>().add_input(any<std::span<const std::byte>>());
  any<synod::TlsSession&>().take_output(any<synod::Bytes &>());
  any<synod::TlsSession&>().shake_hands();
  gives<std::size_t>(any<synod::TlsSession&>().read(any<std::span<std::byte>>()));
  any<synod::TlsSession&>().write(any<std::span<const std::byte>>());
  gives<synod::TlsSession::Phase>(any<const synod::TlsSession&>().phase());
  gives<const synod::CertificateName &>(any<const synod::TlsSession&>().peer());
  gives<const std::optional<synod::RefusedConnection> &>(any<const synod::TlsSession&>().refusal());
  is_type<synod::TlsSession>();
  { struct Own : synod::TlsSession { void add_input(std::span<const std::byte>) override; void take_output(synod::Bytes &) override; void shake_hands() override; std::size_t read(std::span<std::byte>) override; void write(std::span<const std::byte>) override; synod::TlsSession::Phase phase() const override; const synod::CertificateName & peer() const override; const std::optional<synod::RefusedConnection> & refusal() const override; }; static_assert(!std::is_abstract_v<Own>); }
}

void use_synod_tracer_hpp() {
  is_field<synod::NodeId>(any<synod::Traffic&>().node);
  is_field<bool>(any<synod::Traffic&>().is_sent);
  is_field<std::span<const synod::NodeId>>(any<synod::Traffic&>().peers);
  is_field<const synod::Message &>(any<synod::Traffic&>().message);
  is_type<synod::Traffic>();
  static_assert(std::copy_constructible<synod::Traffic>);
  (void)synod::Traffic{.node = any<synod::NodeId>(), .is_sent = any<bool>(), .peers = any<std::span<const synod::NodeId>>(), .message = any<const synod::Message &>()};
  (void)synod::Traffic{any<synod::NodeId>(), any<bool>(), any<std::span<const synod::NodeId>>(), any<const synod::Message &>()};
  gives<std::string>(synod::describe(any<const synod::Traffic &>()));
  static_assert(std::same_as<synod::Tracer, std::function<void (const synod::Traffic &)>>);
  gives<synod::CommunicatorFactory>(synod::with_tracer(any<synod::CommunicatorFactory>(), any<synod::Tracer>()));
  gives<std::unique_ptr<synod::Communicator>>(synod::with_tracer(any<std::unique_ptr<synod::Communicator>>(), any<synod::Tracer>()));
}

void use_synod_tuning_hpp() {
  gives<const synod::Duration>(synod::kDefaultFoundingDelay);
  is_field<synod::Duration>(any<synod::Tuning&>().append_timeout);
  is_field<std::uint64_t>(any<synod::Tuning&>().snapshot_every_bytes);
  is_field<synod::Duration>(any<synod::Tuning&>().storage_retry);
  is_field<std::uint64_t>(any<synod::Tuning&>().origins_max);
  is_field<synod::Duration>(any<synod::Tuning&>().retransmit_after);
  is_field<synod::Duration>(any<synod::Tuning&>().campaign_timeout);
  is_field<synod::Duration>(any<synod::Tuning&>().back_off);
  is_field<synod::Duration>(any<synod::Tuning&>().commit_delay);
  is_field<synod::Duration>(any<synod::Tuning&>().idle_interval);
  is_field<synod::Duration>(any<synod::Tuning&>().quorum_timeout);
  is_field<synod::Duration>(any<synod::Tuning&>().lazy_after);
  is_field<synod::Duration>(any<synod::Tuning&>().lease_max);
  is_field<bool>(any<synod::Tuning&>().acceptances_to_learners);
  is_type<synod::Tuning>();
  static_assert(std::semiregular<synod::Tuning>);
  (void)synod::Tuning{.append_timeout = any<synod::Duration>(), .snapshot_every_bytes = any<std::uint64_t>(), .storage_retry = any<synod::Duration>(), .origins_max = any<std::uint64_t>(), .retransmit_after = any<synod::Duration>(), .campaign_timeout = any<synod::Duration>(), .back_off = any<synod::Duration>(), .commit_delay = any<synod::Duration>(), .idle_interval = any<synod::Duration>(), .quorum_timeout = any<synod::Duration>(), .lazy_after = any<synod::Duration>(), .lease_max = any<synod::Duration>(), .acceptances_to_learners = any<bool>()};
  (void)synod::Tuning{any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<bool>()};
}

void use_synod_typed_voter_hpp() {
  { using synod::TypedVote; }
  gives<synod::TypedVote<int, long>>(synod::TypedVote<int, long>::yes());
  gives<synod::TypedVote<int, long>>(synod::TypedVote<int, long>::yes(any<int>()));
  gives<synod::TypedVote<int, long>>(synod::TypedVote<int, long>::no());
  gives<synod::TypedVote<int, long>>(synod::TypedVote<int, long>::no(any<long>()));
  gives<bool>(any<const synod::TypedVote<int, long>&>().is_yes());
  gives<const int *>(any<const synod::TypedVote<int, long>&>().why_yes());
  gives<const long *>(any<const synod::TypedVote<int, long>&>().why_no());
  is_type<synod::TypedVote<int, long>>();
  static_assert(std::copyable<synod::TypedVote<int, long>>);
  { struct Has : synod::Silence { using synod::Silence::serialize; }; }
  is_type<synod::Silence>();
  static_assert(std::semiregular<synod::Silence>);
  static_assert(std::equality_comparable<synod::Silence>);
  { using synod::TypedVoter; }
  static_assert(std::same_as<synod::TypedVoter<int, long, short>::CandidateAnswer, synod::TypedVote<int, short>>);
  static_assert(std::same_as<synod::TypedVoter<int, long, short>::ProposalAnswer, synod::TypedVote<int, long>>);
  { struct Has : synod::TypedVoter<int, long, short> { using synod::TypedVoter<int, long, short>::From; }; }
  (void)synod::TypedVoter<int, long, short>();
  (void)synod::TypedVoter<int, long, short>(any<std::string>());
  gives<synod::TypedVoter<int, long, short>::CandidateAnswer>(any<synod::TypedVoter<int, long, short>&>().consider_candidate(any<const synod::Candidacy &>()));
  gives<synod::TypedVoter<int, long, short>::ProposalAnswer>(any<synod::TypedVoter<int, long, short>&>().consider_proposal(any<const synod::Proposal &>()));
  gives<synod::TypedVoter<int, long, short>::From<short>>(synod::TypedVoter<int, long, short>::abstentions(any<const synod::AppendError &>()));
  gives<synod::TypedVoter<int, long, short>::From<short>>(synod::TypedVoter<int, long, short>::abstentions(any<const synod::AppendError &>(), any<std::string_view>()));
  gives<synod::TypedVoter<int, long, short>::From<long>>(synod::TypedVoter<int, long, short>::nays(any<const synod::AppendError &>()));
  gives<synod::TypedVoter<int, long, short>::From<long>>(synod::TypedVoter<int, long, short>::nays(any<const synod::AppendError &>(), any<std::string_view>()));
  gives<std::optional<int>>(synod::TypedVoter<int, long, short>::yea(any<const synod::VoteReceived &>()));
  gives<std::optional<int>>(synod::TypedVoter<int, long, short>::yea(any<const synod::VoteReceived &>(), any<std::string_view>()));
  gives<synod::CandidateVote>(any<synod::TypedVoter<int, long, short>&>().vote_on_candidate(any<const synod::Candidacy &>()));
  gives<synod::ProposalVote>(any<synod::TypedVoter<int, long, short>&>().vote_on_proposal(any<const synod::Proposal &>()));
  is_type<synod::TypedVoter<int, long, short>>();
  static_assert(std::semiregular<synod::TypedVoter<int, long, short>>);
  static_assert(std::derived_from<synod::TypedVoter<int, long, short>, synod::Voter>);
  { struct Own : synod::TypedVoter<int, long, short> {  }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::TypedVoter<int, long, short> { synod::TypedVoter<int, long, short>::CandidateAnswer consider_candidate(const synod::Candidacy &) override; }; }
  { struct Own : synod::TypedVoter<int, long, short> { synod::TypedVoter<int, long, short>::ProposalAnswer consider_proposal(const synod::Proposal &) override; }; }
}

void use_synod_types_hpp() {
  { using synod::Number; }
  (void)synod::Number<synod::RoundTag>();
  (void)synod::Number<synod::RoundTag>(any<std::uint64_t>());
  gives<std::uint64_t>(any<const synod::Number<synod::RoundTag>&>().value());
  gives<synod::Number<synod::RoundTag>>(synod::Number<synod::RoundTag>::max());
  gives<synod::Number<synod::RoundTag>>(any<const synod::Number<synod::RoundTag>&>().plus(any<std::uint64_t>()));
  gives<synod::Number<synod::RoundTag>>(any<const synod::Number<synod::RoundTag>&>().next());
  gives<synod::Number<synod::RoundTag>>(any<const synod::Number<synod::RoundTag>&>().previous());
  gives<std::uint64_t>(any<const synod::Number<synod::RoundTag>&>().above(any<synod::Number<synod::RoundTag>>()));
  is_type<synod::Number<synod::RoundTag>>();
  static_assert(std::semiregular<synod::Number<synod::RoundTag>>);
  static_assert(std::totally_ordered<synod::Number<synod::RoundTag>>);
  static_assert(std::same_as<synod::RoundNum, synod::Number<struct synod::RoundTag>>);
  static_assert(std::same_as<synod::NodeId, synod::Number<struct synod::NodeTag>>);
  static_assert(std::same_as<synod::Incarnation, synod::Number<struct synod::IncarnationTag>>);
  gives<synod::ClusterId>(synod::ClusterId::of(any<std::string_view>()));
  is_type<synod::ClusterId>();
  static_assert(std::semiregular<synod::ClusterId>);
  static_assert(std::totally_ordered<synod::ClusterId>);
  is_field<std::uint64_t>(any<synod::CoordNum&>().counter);
  is_field<synod::NodeId>(any<synod::CoordNum&>().proposer);
  is_field<synod::Incarnation>(any<synod::CoordNum&>().incarnation);
  (void)synod::CoordNum::fields(any<synod::CoordNum&>());
  is_type<synod::CoordNum>();
  static_assert(std::semiregular<synod::CoordNum>);
  static_assert(std::totally_ordered<synod::CoordNum>);
  (void)synod::CoordNum{.counter = any<std::uint64_t>(), .proposer = any<synod::NodeId>(), .incarnation = any<synod::Incarnation>()};
  (void)synod::CoordNum{any<std::uint64_t>(), any<synod::NodeId>(), any<synod::Incarnation>()};
  (void)synod::OriginId();
  (void)synod::OriginId(any<synod::RoundNum>(), any<std::uint32_t>());
  is_field<synod::RoundNum>(any<synod::OriginId&>().round);
  is_field<std::uint32_t>(any<synod::OriginId&>().key);
  gives<bool>(any<const synod::OriginId&>().is_nil());
  (void)synod::OriginId::fields(any<synod::OriginId&>());
  is_type<synod::OriginId>();
  static_assert(std::semiregular<synod::OriginId>);
  static_assert(std::totally_ordered<synod::OriginId>);
  is_field<synod::OriginId>(any<synod::EntryId&>().origin);
  is_field<std::uint64_t>(any<synod::EntryId&>().number);
  gives<bool>(any<const synod::EntryId&>().is_nil());
  (void)synod::EntryId::fields(any<synod::EntryId&>());
  is_type<synod::EntryId>();
  static_assert(std::semiregular<synod::EntryId>);
  static_assert(std::totally_ordered<synod::EntryId>);
  (void)synod::EntryId{.origin = any<synod::OriginId>(), .number = any<std::uint64_t>()};
  (void)synod::EntryId{any<synod::OriginId>(), any<std::uint64_t>()};
  is_field<synod::ClusterId>(any<synod::SessionId&>().cluster);
  is_field<synod::OriginId>(any<synod::SessionId&>().origin);
  gives<bool>(any<const synod::SessionId&>().is_nil());
  (void)synod::SessionId::fields(any<synod::SessionId&>());
  is_type<synod::SessionId>();
  static_assert(std::semiregular<synod::SessionId>);
  static_assert(std::totally_ordered<synod::SessionId>);
  (void)synod::SessionId{.cluster = any<synod::ClusterId>(), .origin = any<synod::OriginId>()};
  (void)synod::SessionId{any<synod::ClusterId>(), any<synod::OriginId>()};
  static_assert(std::same_as<synod::Duration, std::chrono::microseconds>);
  (void)synod::Timestamp();
  (void)synod::Timestamp(any<std::int64_t>());
  gives<synod::Timestamp>(synod::Timestamp::max());
  gives<std::int64_t>(any<const synod::Timestamp&>().microseconds());
  gives<synod::Timestamp>(any<const synod::Timestamp&>().after(any<synod::Duration>()));
  gives<synod::Duration>(any<const synod::Timestamp&>().since(any<synod::Timestamp>()));
  is_type<synod::Timestamp>();
  static_assert(std::semiregular<synod::Timestamp>);
  static_assert(std::totally_ordered<synod::Timestamp>);
  gives<std::string>(synod::to_string(any<synod::RoundNum>()));
  gives<std::string>(synod::to_string(any<synod::NodeId>()));
  gives<std::string>(synod::to_string(any<synod::Incarnation>()));
  gives<std::string>(synod::to_string(any<synod::ClusterId>()));
  gives<std::string>(synod::to_string(any<const synod::CoordNum &>()));
  gives<std::string>(synod::to_string(any<const synod::EntryId &>()));
  gives<bool>(synod::parse_cluster_id(any<std::string_view>(), any<synod::ClusterId &>()));
  gives<std::string>(synod::to_string(any<const synod::SessionId &>()));
  gives<bool>(synod::parse_session_id(any<std::string_view>(), any<synod::SessionId &>()));
}

void use_synod_users_hpp() {
  gives<synod::Access>(synod::Access::kRead);
  gives<synod::Access>(synod::Access::kReadWrite);
  (void)synod::User();
  (void)synod::User(any<synod::Access>());
  (void)synod::User(any<synod::Access>(), any<std::vector<std::string>>());
  gives<synod::User>(any<synod::Access>());
  is_field<synod::Access>(any<synod::User&>().access);
  is_field<std::vector<std::string>>(any<synod::User&>().password_hashes);
  is_type<synod::User>();
  static_assert(std::semiregular<synod::User>);
  static_assert(std::same_as<synod::Users, std::map<std::string, synod::User>>);
  gives<absl::StatusOr<std::string>>(synod::generate_password());
  gives<std::string>(synod::hash_password(any<std::string_view>()));
  gives<std::optional<synod::Access>>(synod::authenticate(any<const synod::Users &>(), any<std::string_view>(), any<std::string_view>()));
}

void use_synod_version_hpp() {
  gives<const std::uint8_t>(synod::kOldestFormat);
  gives<const std::uint8_t>(synod::kNewestFormat);
  static_assert(std::same_as<synod::StateVersion, std::uint16_t>);
  is_field<std::uint8_t>(any<synod::Version&>().format);
  is_field<synod::StateVersion>(any<synod::Version&>().state);
  gives<bool>(any<const synod::Version&>().includes(any<synod::Version>()));
  gives<synod::Version>(any<const synod::Version&>().raised_to(any<synod::Version>()));
  (void)synod::Version::fields(any<synod::Version&>());
  is_type<synod::Version>();
  static_assert(std::semiregular<synod::Version>);
  static_assert(std::equality_comparable<synod::Version>);
  (void)synod::Version{.format = any<std::uint8_t>(), .state = any<synod::StateVersion>()};
  (void)synod::Version{any<std::uint8_t>(), any<synod::StateVersion>()};
  gives<const synod::Version>(synod::kUnnamedVersion);
  gives<bool>(synod::is_known_format(any<std::uint64_t>()));
  is_field<synod::Version>(any<synod::VersionRange&>().oldest);
  is_field<synod::Version>(any<synod::VersionRange&>().newest);
  gives<bool>(any<const synod::VersionRange&>().contains(any<synod::Version>()));
  is_type<synod::VersionRange>();
  static_assert(std::semiregular<synod::VersionRange>);
  (void)synod::VersionRange{.oldest = any<synod::Version>(), .newest = any<synod::Version>()};
  (void)synod::VersionRange{any<synod::Version>(), any<synod::Version>()};
  gives<synod::StateHealth>(synod::StateHealth::kSound);
  gives<synod::StateHealth>(synod::StateHealth::kMissing);
  gives<synod::StateHealth>(synod::StateHealth::kFailed);
  gives<synod::StateHealth>(synod::last_of(any<synod::StateHealth>()));
  gives<std::string>(synod::to_string(any<synod::StateHealth>()));
  is_field<synod::NodeId>(any<synod::VersionReport::Program&>().node);
  is_field<std::optional<synod::Version>>(any<synod::VersionReport::Program&>().newest);
  is_field<synod::StateHealth>(any<synod::VersionReport::Program&>().health);
  is_type<synod::VersionReport::Program>();
  static_assert(std::semiregular<synod::VersionReport::Program>);
  (void)synod::VersionReport::Program{.node = any<synod::NodeId>(), .newest = any<std::optional<synod::Version>>(), .health = any<synod::StateHealth>()};
  (void)synod::VersionReport::Program{any<synod::NodeId>(), any<std::optional<synod::Version>>(), any<synod::StateHealth>()};
  is_field<synod::Version>(any<synod::VersionReport&>().cluster);
  is_field<std::vector<synod::VersionReport::Program>>(any<synod::VersionReport&>().programs);
  is_type<synod::VersionReport>();
  static_assert(std::semiregular<synod::VersionReport>);
  (void)synod::VersionReport{.cluster = any<synod::Version>(), .programs = any<std::vector<synod::VersionReport::Program>>()};
  (void)synod::VersionReport{any<synod::Version>(), any<std::vector<synod::VersionReport::Program>>()};
  gives<std::string>(synod::to_string(any<synod::Version>()));
  gives<std::string>(synod::refusal(any<const synod::VersionRange &>(), any<synod::Version>()));
}

void use_synod_voter_hpp() {
  is_field<std::string>(any<synod::VoteSection&>().name);
  is_field<synod::Payload>(any<synod::VoteSection&>().bytes);
  (void)synod::VoteSection::fields(any<synod::VoteSection&>());
  is_type<synod::VoteSection>();
  static_assert(std::semiregular<synod::VoteSection>);
  static_assert(std::equality_comparable<synod::VoteSection>);
  (void)synod::VoteSection{.name = any<std::string>(), .bytes = any<synod::Payload>()};
  (void)synod::VoteSection{any<std::string>(), any<synod::Payload>()};
  static_assert(std::same_as<synod::VoteSections, std::vector<synod::VoteSection>>);
  gives<const synod::VoteSection *>(synod::find_section(any<const synod::VoteSections &>(), any<std::string_view>()));
  is_field<synod::RoundNum>(any<synod::Candidacy&>().round);
  is_field<synod::CoordNum>(any<synod::Candidacy&>().coord);
  is_field<synod::Timestamp>(any<synod::Candidacy&>().now);
  is_type<synod::Candidacy>();
  static_assert(std::semiregular<synod::Candidacy>);
  (void)synod::Candidacy{.round = any<synod::RoundNum>(), .coord = any<synod::CoordNum>(), .now = any<synod::Timestamp>()};
  (void)synod::Candidacy{any<synod::RoundNum>(), any<synod::CoordNum>(), any<synod::Timestamp>()};
  is_field<synod::RoundNum>(any<synod::Proposal&>().round);
  is_field<synod::CoordNum>(any<synod::Proposal&>().coord);
  is_field<const synod::Entry &>(any<synod::Proposal&>().entry);
  is_field<synod::Timestamp>(any<synod::Proposal&>().now);
  is_type<synod::Proposal>();
  static_assert(std::copy_constructible<synod::Proposal>);
  (void)synod::Proposal{.round = any<synod::RoundNum>(), .coord = any<synod::CoordNum>(), .entry = any<const synod::Entry &>(), .now = any<synod::Timestamp>()};
  (void)synod::Proposal{any<synod::RoundNum>(), any<synod::CoordNum>(), any<const synod::Entry &>(), any<synod::Timestamp>()};
  is_field<bool>(any<synod::CandidateVote&>().yea);
  is_field<synod::VoteSections>(any<synod::CandidateVote&>().sections);
  is_type<synod::CandidateVote>();
  static_assert(std::semiregular<synod::CandidateVote>);
  (void)synod::CandidateVote{.yea = any<bool>(), .sections = any<synod::VoteSections>()};
  (void)synod::CandidateVote{any<bool>(), any<synod::VoteSections>()};
  is_field<bool>(any<synod::ProposalVote&>().yea);
  is_field<synod::VoteSections>(any<synod::ProposalVote&>().sections);
  is_type<synod::ProposalVote>();
  static_assert(std::semiregular<synod::ProposalVote>);
  (void)synod::ProposalVote{.yea = any<bool>(), .sections = any<synod::VoteSections>()};
  (void)synod::ProposalVote{any<bool>(), any<synod::VoteSections>()};
  gives<synod::CandidateVote>(any<synod::Voter&>().vote_on_candidate(any<const synod::Candidacy &>()));
  gives<synod::ProposalVote>(any<synod::Voter&>().vote_on_proposal(any<const synod::Proposal &>()));
  any<synod::Voter&>().observe_commit(any<const synod::Proposal &>());
  is_type<synod::Voter>();
  static_assert(std::semiregular<synod::Voter>);
  { struct Own : synod::Voter {  }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::Voter { synod::CandidateVote vote_on_candidate(const synod::Candidacy &) override; }; }
  { struct Own : synod::Voter { synod::ProposalVote vote_on_proposal(const synod::Proposal &) override; }; }
  { struct Own : synod::Voter { void observe_commit(const synod::Proposal &) override; }; }
  is_type<synod::IndiscriminateVoter>();
  static_assert(std::semiregular<synod::IndiscriminateVoter>);
  static_assert(std::derived_from<synod::IndiscriminateVoter, synod::Voter>);
}

void use_synod_wire_hpp() {
  gives<const std::size_t>(synod::kFrameHeaderBytes);
  is_field<synod::ClusterId>(any<synod::Envelope&>().cluster);
  is_field<synod::NodeId>(any<synod::Envelope&>().from);
  is_field<synod::Incarnation>(any<synod::Envelope&>().incarnation);
  is_field<std::uint16_t>(any<synod::Envelope&>().version);
  is_type<synod::Envelope>();
  static_assert(std::semiregular<synod::Envelope>);
  static_assert(std::equality_comparable<synod::Envelope>);
  (void)synod::Envelope{.cluster = any<synod::ClusterId>(), .from = any<synod::NodeId>(), .incarnation = any<synod::Incarnation>(), .version = any<std::uint16_t>()};
  (void)synod::Envelope{any<synod::ClusterId>(), any<synod::NodeId>(), any<synod::Incarnation>(), any<std::uint16_t>()};
  gives<synod::FrameStatus>(synod::FrameStatus::kNeedMore);
  gives<synod::FrameStatus>(synod::FrameStatus::kReady);
  gives<synod::FrameStatus>(synod::FrameStatus::kOtherVersion);
  gives<synod::FrameStatus>(synod::FrameStatus::kNoFrame);
  gives<synod::FrameStatus>(synod::FrameStatus::kDamaged);
  gives<synod::FrameStatus>(synod::FrameStatus::kTooLong);
  gives<std::string_view>(synod::to_string(any<synod::FrameStatus>()));
  synod::encode_frame(any<const synod::Envelope &>(), any<const synod::Message &>(), any<synod::Bytes &>());
  gives<synod::FrameStatus>(synod::peek_frame(any<std::span<const std::byte>>(), any<const synod::Limits &>(), any<std::size_t &>()));
  gives<absl::StatusOr<std::pair<synod::Envelope, synod::Message>>>(synod::decode_frame(any<std::shared_ptr<const void>>(), any<std::span<const std::byte>>(), any<const synod::Limits &>()));
  synod::encode_record(any<const synod::Record &>(), any<synod::ByteWriter &>());
  gives<std::optional<synod::Record>>(synod::decode_record(any<synod::ByteReader &>()));
}
