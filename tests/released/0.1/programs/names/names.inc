// Written by tests/released/freeze/names.py.
#include <synod/append.hpp>
#include <synod/append_options.hpp>
#include <synod/asio_runtime.hpp>
#include <synod/bound_handler.hpp>
#include <synod/bytes.hpp>
#include <synod/check.hpp>
#include <synod/checksum.hpp>
#include <synod/cluster.hpp>
#include <synod/communicator.hpp>
#include <synod/component_set.hpp>
#include <synod/decoration.hpp>
#include <synod/decorations/catch_up.hpp>
#include <synod/decorations/delegation.hpp>
#include <synod/decorations/heartbeats.hpp>
#include <synod/decorations/track_leadership.hpp>
#include <synod/entry.hpp>
#include <synod/event.hpp>
#include <synod/file_system.hpp>
#include <synod/guarded_archive.hpp>
#include <synod/hash.hpp>
#include <synod/in_process_communicator.hpp>
#include <synod/journal.hpp>
#include <synod/limits.hpp>
#include <synod/memory_storage.hpp>
#include <synod/message.hpp>
#include <synod/node.hpp>
#include <synod/node_host.hpp>
#include <synod/node_options.hpp>
#include <synod/outcome_keeper.hpp>
#include <synod/posix_file_system.hpp>
#include <synod/prng.hpp>
#include <synod/probe.hpp>
#include <synod/probe_names.hpp>
#include <synod/record.hpp>
#include <synod/replica.hpp>
#include <synod/retry.hpp>
#include <synod/runner.hpp>
#include <synod/runtime.hpp>
#include <synod/simulation/check.hpp>
#include <synod/simulation/check_functions.hpp>
#include <synod/simulation/check_options.hpp>
#include <synod/simulation/check_result.hpp>
#include <synod/simulation/check_seeds.hpp>
#include <synod/simulation/checker.hpp>
#include <synod/simulation/client_history.hpp>
#include <synod/simulation/cluster.hpp>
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
#include <synod/state.hpp>
#include <synod/state_adapter.hpp>
#include <synod/state_machine.hpp>
#include <synod/status.hpp>
#include <synod/storage.hpp>
#include <synod/tcp_communicator.hpp>
#include <synod/testing/communicator_contract.hpp>
#include <synod/testing/storage_contract.hpp>
#include <synod/typed_append.hpp>
#include <synod/typed_voter.hpp>
#include <synod/types.hpp>
#include <synod/voter.hpp>
#include <synod/wire.hpp>

void use_synod_append_hpp() {
  gives<synod::Importance>(synod::Importance::kGainLeadership);
  gives<synod::Importance>(synod::Importance::kMaintainLeadership);
  gives<synod::Importance>(synod::Importance::kMaintainPeery);
  is_field<synod::RoundNum>(any<synod::RoundRange&>().first);
  is_field<synod::RoundNum>(any<synod::RoundRange&>().last);
  gives<bool>(any<const synod::RoundRange&>().contains(any<synod::RoundNum>()));
  is_type<synod::RoundRange>();
  static_assert(std::semiregular<synod::RoundRange>);
  static_assert(std::equality_comparable<synod::RoundRange>);
  (void)synod::RoundRange{.first = any<synod::RoundNum>(), .last = any<synod::RoundNum>()};
  (void)synod::RoundRange{any<synod::RoundNum>(), any<synod::RoundNum>()};
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kConverged);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kDeadline);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kDecoration);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kDisoriented);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kExiled);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kExpired);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kLost);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kNoQuorum);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kOverloaded);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kPassive);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kRailroaded);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kShutDown);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kSkipped);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kStorage);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kTooLarge);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kUnacceptable);
  gives<synod::AppendErrorKind>(synod::AppendErrorKind::kAlreadyApplied);
  gives<synod::Fate>(synod::Fate::kDidNotHappen);
  gives<synod::Fate>(synod::Fate::kUnknown);
  gives<synod::Fate>(synod::Fate::kHappened);
  gives<synod::Fate>(synod::Fate::kNever);
  is_field<synod::NodeId>(any<synod::Refusal&>().node);
  is_field<synod::VoteSections>(any<synod::Refusal&>().sections);
  is_type<synod::Refusal>();
  static_assert(std::semiregular<synod::Refusal>);
  (void)synod::Refusal{.node = any<synod::NodeId>(), .sections = any<synod::VoteSections>()};
  (void)synod::Refusal{any<synod::NodeId>(), any<synod::VoteSections>()};
  is_field<synod::AppendErrorKind>(any<synod::AppendError&>().kind);
  is_field<synod::Fate>(any<synod::AppendError&>().fate);
  is_field<std::vector<synod::Refusal>>(any<synod::AppendError&>().abstentions);
  is_field<std::vector<synod::Refusal>>(any<synod::AppendError&>().rejections);
  gives<bool>(any<const synod::AppendError&>().curable());
  is_type<synod::AppendError>();
  static_assert(std::semiregular<synod::AppendError>);
  gives<std::string_view>(synod::to_string(any<synod::AppendErrorKind>()));
  gives<std::string_view>(synod::to_string(any<synod::Fate>()));
}

void use_synod_append_options_hpp() {
  (void)synod::AppendOptions();
  is_field<synod::RoundRange>(any<synod::AppendOptions&>().rounds);
  is_field<synod::Importance>(any<synod::AppendOptions&>().importance);
  is_field<synod::Duration>(any<synod::AppendOptions&>().timeout);
  is_field<std::shared_ptr<synod::RetryPolicy>>(any<synod::AppendOptions&>().retry);
  is_field<synod::RoundNum>(any<synod::AppendOptions&>().last_round);
  is_field<bool>(any<synod::AppendOptions&>().id_minted_here);
  is_type<synod::AppendOptions>();
  static_assert(std::semiregular<synod::AppendOptions>);
}

void use_synod_asio_runtime_hpp() {
  static_assert(std::same_as<synod::Strand, asio::strand<asio::any_io_executor>>);
  (void)synod::AsioRuntime(any<const asio::any_io_executor &>());
  (void)synod::AsioRuntime(any<synod::Strand>());
  gives<const synod::Strand &>(any<const synod::AsioRuntime&>().strand());
  gives<synod::Timestamp>(any<synod::AsioRuntime&>().now());
  any<synod::AsioRuntime&>().post(any<absl::AnyInvocable<void ()>>());
  any<synod::AsioRuntime&>().wake_at(any<synod::Timestamp>());
  any<synod::AsioRuntime&>().on_wake(any<absl::AnyInvocable<void ()>>());
  is_type<synod::AsioRuntime>();
  static_assert(std::derived_from<synod::AsioRuntime, synod::Runtime>);
}

void use_synod_bound_handler_hpp() {
  gives<synod::Completion>(synod::Completion::kPosted);
  gives<synod::Completion>(synod::Completion::kHeld);
  { using synod::BoundHandler; }
  { using synod::HeldHandler; }
  { using synod::bind_handler; }
}

void use_synod_bytes_hpp() {
  static_assert(std::same_as<synod::Bytes, std::vector<std::byte>>);
  (void)synod::Payload();
  gives<synod::Payload>(synod::Payload::copy_of(any<std::span<const std::byte>>()));
  gives<synod::Payload>(synod::Payload::copy_of(any<std::string_view>()));
  (void)synod::Payload(any<std::shared_ptr<const void>>(), any<std::span<const std::byte>>());
  gives<std::span<const std::byte>>(any<const synod::Payload&>().bytes());
  gives<std::string_view>(any<const synod::Payload&>().text());
  gives<std::size_t>(any<const synod::Payload&>().size());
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

void use_synod_check_hpp() {
  static_assert(std::same_as<synod::CheckFailureHandler, void (*)(std::string_view)>);
  gives<synod::CheckFailureHandler>(synod::set_check_failure_handler(any<synod::CheckFailureHandler>()));
  synod::check_failed(any<const char *>(), any<std::string_view>(), any<const char *>(), any<int>());
}

void use_synod_checksum_hpp() {
  gives<std::uint32_t>(synod::crc32c(any<std::span<const std::byte>>()));
  gives<std::uint32_t>(synod::crc32c(any<std::span<const std::byte>>(), any<std::uint32_t>()));
}

void use_synod_cluster_hpp() {
  is_field<bool>(any<synod::Roles&>().propose);
  is_field<bool>(any<synod::Roles&>().accept);
  is_field<bool>(any<synod::Roles&>().learn);
  is_type<synod::Roles>();
  static_assert(std::semiregular<synod::Roles>);
  static_assert(std::equality_comparable<synod::Roles>);
  (void)synod::Roles{.propose = any<bool>(), .accept = any<bool>(), .learn = any<bool>()};
  (void)synod::Roles{any<bool>(), any<bool>(), any<bool>()};
  is_field<synod::NodeId>(any<synod::Member&>().id);
  is_field<synod::Roles>(any<synod::Member&>().roles);
  is_field<std::uint32_t>(any<synod::Member&>().weight);
  is_field<std::string>(any<synod::Member&>().address);
  is_type<synod::Member>();
  static_assert(std::semiregular<synod::Member>);
  static_assert(std::equality_comparable<synod::Member>);
  (void)synod::Member{.id = any<synod::NodeId>(), .roles = any<synod::Roles>(), .weight = any<std::uint32_t>(), .address = any<std::string>()};
  (void)synod::Member{any<synod::NodeId>(), any<synod::Roles>(), any<std::uint32_t>(), any<std::string>()};
  is_field<std::uint64_t>(any<synod::QuorumPolicy&>().phase1);
  is_field<std::uint64_t>(any<synod::QuorumPolicy&>().phase2);
  is_type<synod::QuorumPolicy>();
  static_assert(std::semiregular<synod::QuorumPolicy>);
  static_assert(std::equality_comparable<synod::QuorumPolicy>);
  (void)synod::QuorumPolicy{.phase1 = any<std::uint64_t>(), .phase2 = any<std::uint64_t>()};
  (void)synod::QuorumPolicy{any<std::uint64_t>(), any<std::uint64_t>()};
  is_field<std::vector<synod::Member>>(any<synod::Cluster&>().members);
  is_field<synod::QuorumPolicy>(any<synod::Cluster&>().policy);
  gives<const synod::Member *>(any<const synod::Cluster&>().find(any<synod::NodeId>()));
  is_type<synod::Cluster>();
  static_assert(std::semiregular<synod::Cluster>);
  static_assert(std::equality_comparable<synod::Cluster>);
  (void)synod::Cluster{.members = any<std::vector<synod::Member>>(), .policy = any<synod::QuorumPolicy>()};
  (void)synod::Cluster{any<std::vector<synod::Member>>(), any<synod::QuorumPolicy>()};
  gives<std::string>(synod::refusal(any<const synod::Cluster &>(), any<std::size_t>()));
  gives<synod::FoundingRule>(synod::FoundingRule::kAll);
  gives<synod::FoundingRule>(synod::FoundingRule::kQuorum);
  is_field<synod::Member>(any<synod::GenesisMember&>().member);
  is_field<synod::Incarnation>(any<synod::GenesisMember&>().incarnation);
  is_type<synod::GenesisMember>();
  static_assert(std::semiregular<synod::GenesisMember>);
  static_assert(std::equality_comparable<synod::GenesisMember>);
  (void)synod::GenesisMember{.member = any<synod::Member>(), .incarnation = any<synod::Incarnation>()};
  (void)synod::GenesisMember{any<synod::Member>(), any<synod::Incarnation>()};
  is_field<std::vector<synod::GenesisMember>>(any<synod::GenesisMap&>().members);
  is_field<synod::QuorumPolicy>(any<synod::GenesisMap&>().policy);
  is_field<std::uint64_t>(any<synod::GenesisMap&>().remembered_rounds);
  is_field<synod::FoundingRule>(any<synod::GenesisMap&>().founding);
  gives<synod::Cluster>(any<const synod::GenesisMap&>().cluster());
  gives<synod::Incarnation>(any<const synod::GenesisMap&>().incarnation_of(any<synod::NodeId>()));
  is_type<synod::GenesisMap>();
  static_assert(std::semiregular<synod::GenesisMap>);
  static_assert(std::equality_comparable<synod::GenesisMap>);
  (void)synod::GenesisMap{.members = any<std::vector<synod::GenesisMember>>(), .policy = any<synod::QuorumPolicy>(), .remembered_rounds = any<std::uint64_t>(), .founding = any<synod::FoundingRule>()};
  (void)synod::GenesisMap{any<std::vector<synod::GenesisMember>>(), any<synod::QuorumPolicy>(), any<std::uint64_t>(), any<synod::FoundingRule>()};
  synod::encode(any<const synod::Cluster &>(), any<synod::ByteWriter &>());
  synod::decode(any<synod::ByteReader &>(), any<synod::Cluster &>());
  synod::encode(any<const synod::GenesisMap &>(), any<synod::ByteWriter &>());
  synod::decode(any<synod::ByteReader &>(), any<synod::GenesisMap &>());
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
  is_type<synod::Received>();
  static_assert(std::semiregular<synod::Received>);
  (void)synod::Received{.from = any<synod::NodeId>(), .incarnation = any<synod::Incarnation>(), .message = any<synod::Message>()};
  (void)synod::Received{any<synod::NodeId>(), any<synod::Incarnation>(), any<synod::Message>()};
  any<synod::Receiver&>().receive(any<std::span<synod::Received>>());
  is_type<synod::Receiver>();
  { struct Own : synod::Receiver { void receive(std::span<synod::Received>) override; }; static_assert(!std::is_abstract_v<Own>); }
  any<synod::Communicator&>().start(any<const synod::LocalIdentity &>(), any<synod::Receiver &>());
  any<synod::Communicator&>().send(any<std::span<const synod::Outgoing>>());
  any<synod::Communicator&>().reach(any<const std::vector<synod::Member> &>());
  any<synod::Communicator&>().stop();
  is_type<synod::Communicator>();
  { struct Own : synod::Communicator { void start(const synod::LocalIdentity &, synod::Receiver &) override; void send(std::span<const synod::Outgoing>) override; void reach(const std::vector<synod::Member> &) override; void stop() override; }; static_assert(!std::is_abstract_v<Own>); }
}

void use_synod_component_set_hpp() {
  gives<synod::ApplyResult>(synod::component_set::unknown_tag(any<synod::ComponentTag>()));
  { using synod::component_set::sound; }
  { using synod::component_set::apply; }
  { using synod::component_set::save; }
  { using synod::component_set::load; }
}

void use_synod_decoration_hpp() {
  is_field<synod::RoundNum>(any<synod::AppendReceipt&>().round);
  is_field<synod::CoordNum>(any<synod::AppendReceipt&>().coord);
  is_field<bool>(any<synod::AppendReceipt&>().repeat);
  is_type<synod::AppendReceipt>();
  static_assert(std::semiregular<synod::AppendReceipt>);
  (void)synod::AppendReceipt{.round = any<synod::RoundNum>(), .coord = any<synod::CoordNum>(), .repeat = any<bool>()};
  (void)synod::AppendReceipt{any<synod::RoundNum>(), any<synod::CoordNum>(), any<bool>()};
  static_assert(std::same_as<synod::AppendDone, absl::AnyInvocable<void (absl::StatusOr<synod::AppendReceipt>)>>);
  gives<synod::Duration>(any<synod::RetryPolicy&>().pause(any<const synod::AppendError &>(), any<std::uint32_t>(), any<synod::Prng &>()));
  is_type<synod::RetryPolicy>();
  { struct Own : synod::RetryPolicy { synod::Duration pause(const synod::AppendError &, std::uint32_t, synod::Prng &) override; }; static_assert(!std::is_abstract_v<Own>); }
  is_field<synod::Entry>(any<synod::AppendRequest&>().entry);
  is_field<synod::Importance>(any<synod::AppendRequest&>().importance);
  is_field<synod::RoundRange>(any<synod::AppendRequest&>().rounds);
  is_field<synod::Timestamp>(any<synod::AppendRequest&>().deadline);
  is_field<synod::NodeId>(any<synod::AppendRequest&>().on_behalf_of);
  is_field<bool>(any<synod::AppendRequest&>().id_minted_here);
  is_field<std::shared_ptr<synod::RetryPolicy>>(any<synod::AppendRequest&>().retry);
  is_field<synod::AppendDone>(any<synod::AppendRequest&>().done);
  is_type<synod::AppendRequest>();
  static_assert(std::default_initializable<synod::AppendRequest>);
  static_assert(std::movable<synod::AppendRequest>);
  (void)synod::AppendRequest{.entry = any<synod::Entry>(), .importance = any<synod::Importance>(), .rounds = any<synod::RoundRange>(), .deadline = any<synod::Timestamp>(), .on_behalf_of = any<synod::NodeId>(), .id_minted_here = any<bool>(), .retry = any<std::shared_ptr<synod::RetryPolicy>>(), .done = any<synod::AppendDone>()};
  (void)synod::AppendRequest{any<synod::Entry>(), any<synod::Importance>(), any<synod::RoundRange>(), any<synod::Timestamp>(), any<synod::NodeId>(), any<bool>(), any<std::shared_ptr<synod::RetryPolicy>>(), any<synod::AppendDone>()};
  is_field<synod::Timestamp>(any<synod::ReadRequest&>().deadline);
  is_field<absl::AnyInvocable<void (absl::Status)>>(any<synod::ReadRequest&>().done);
  is_type<synod::ReadRequest>();
  static_assert(std::default_initializable<synod::ReadRequest>);
  static_assert(std::movable<synod::ReadRequest>);
  (void)synod::ReadRequest{.deadline = any<synod::Timestamp>(), .done = any<absl::AnyInvocable<void (absl::Status)>>()};
  (void)synod::ReadRequest{any<synod::Timestamp>(), any<absl::AnyInvocable<void (absl::Status)>>()};
  gives<synod::AppendVerdict>(synod::AppendVerdict::kProceed);
  gives<synod::AppendVerdict>(synod::AppendVerdict::kTaken);
  gives<synod::ReadVerdict>(synod::ReadVerdict::kProceed);
  gives<synod::ReadVerdict>(synod::ReadVerdict::kServeNow);
  gives<synod::ReadVerdict>(synod::ReadVerdict::kTaken);
  gives<synod::Timestamp>(any<const synod::DecorationContext&>().now());
  gives<synod::ReplicaView>(any<const synod::DecorationContext&>().replica());
  gives<synod::Prng &>(any<synod::DecorationContext&>().prng());
  any<synod::DecorationContext&>().append(any<synod::AppendRequest>());
  any<synod::DecorationContext&>().fetch(any<synod::FetchRange>());
  any<synod::DecorationContext&>().send(any<std::span<const synod::NodeId>>(), any<std::span<const std::byte>>());
  any<synod::DecorationContext&>().eject(any<std::string>());
  is_type<synod::DecorationContext>();
  { struct Own : synod::DecorationContext { synod::Timestamp now() const override; synod::ReplicaView replica() const override; synod::Prng & prng() override; void append(synod::AppendRequest) override; void fetch(synod::FetchRange) override; void send(std::span<const synod::NodeId>, std::span<const std::byte>) override; void eject(std::string) override; }; static_assert(!std::is_abstract_v<Own>); }
  gives<std::string_view>(any<const synod::Decoration&>().name());
  any<synod::Decoration&>().on_start(any<synod::DecorationContext &>());
  any<synod::Decoration&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  any<synod::Decoration&>().on_message(any<synod::DecorationContext &>(), any<synod::NodeId>(), any<std::span<const std::byte>>());
  gives<synod::Timestamp>(any<const synod::Decoration&>().deadline());
  any<synod::Decoration&>().on_deadline(any<synod::DecorationContext &>());
  gives<synod::AppendVerdict>(any<synod::Decoration&>().on_append(any<synod::DecorationContext &>(), any<synod::AppendRequest &>()));
  gives<synod::ReadVerdict>(any<synod::Decoration&>().on_read(any<synod::DecorationContext &>(), any<synod::ReadRequest &>()));
  gives<std::unique_ptr<synod::Voter>>(any<synod::Decoration&>().wrap_voter(any<std::unique_ptr<synod::Voter>>()));
  any<synod::Decoration&>().on_shut_down(any<synod::DecorationContext &>());
  is_type<synod::Decoration>();
  { struct Own : synod::Decoration { std::string_view name() const override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::Decoration { void on_start(synod::DecorationContext &) override; }; }
  { struct Own : synod::Decoration { void on_event(synod::DecorationContext &, const synod::Event &) override; }; }
  { struct Own : synod::Decoration { void on_message(synod::DecorationContext &, synod::NodeId, std::span<const std::byte>) override; }; }
  { struct Own : synod::Decoration { synod::Timestamp deadline() const override; }; }
  { struct Own : synod::Decoration { void on_deadline(synod::DecorationContext &) override; }; }
  { struct Own : synod::Decoration { synod::AppendVerdict on_append(synod::DecorationContext &, synod::AppendRequest &) override; }; }
  { struct Own : synod::Decoration { synod::ReadVerdict on_read(synod::DecorationContext &, synod::ReadRequest &) override; }; }
  { struct Own : synod::Decoration { std::unique_ptr<synod::Voter> wrap_voter(std::unique_ptr<synod::Voter>) override; }; }
  { struct Own : synod::Decoration { void on_shut_down(synod::DecorationContext &) override; }; }
}

void use_synod_decorations_catch_up_hpp() {
  is_field<std::uint64_t>(any<synod::CatchUp::Options&>().range_rounds);
  is_field<std::uint32_t>(any<synod::CatchUp::Options&>().in_flight_max);
  is_field<synod::Duration>(any<synod::CatchUp::Options&>().timeout);
  is_field<synod::Duration>(any<synod::CatchUp::Options&>().ask_interval);
  is_field<synod::Duration>(any<synod::CatchUp::Options&>().patience);
  is_field<std::vector<synod::NodeId>>(any<synod::CatchUp::Options&>().additional_peers);
  is_type<synod::CatchUp::Options>();
  static_assert(std::semiregular<synod::CatchUp::Options>);
  (void)synod::CatchUp::Options{.range_rounds = any<std::uint64_t>(), .in_flight_max = any<std::uint32_t>(), .timeout = any<synod::Duration>(), .ask_interval = any<synod::Duration>(), .patience = any<synod::Duration>(), .additional_peers = any<std::vector<synod::NodeId>>()};
  (void)synod::CatchUp::Options{any<std::uint64_t>(), any<std::uint32_t>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<std::vector<synod::NodeId>>()};
  (void)synod::CatchUp();
  (void)synod::CatchUp(any<synod::CatchUp::Options>());
  gives<std::uint64_t>(any<const synod::CatchUp&>().fetches());
  gives<std::string_view>(any<const synod::CatchUp&>().name());
  any<synod::CatchUp&>().on_start(any<synod::DecorationContext &>());
  any<synod::CatchUp&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  gives<synod::Timestamp>(any<const synod::CatchUp&>().deadline());
  any<synod::CatchUp&>().on_deadline(any<synod::DecorationContext &>());
  is_type<synod::CatchUp>();
  static_assert(std::semiregular<synod::CatchUp>);
  static_assert(std::derived_from<synod::CatchUp, synod::Decoration>);
}

void use_synod_decorations_delegation_hpp() {
  is_field<synod::Duration>(any<synod::Delegation::Options&>().turn);
  is_field<synod::Duration>(any<synod::Delegation::Options&>().resend_after);
  is_field<synod::Duration>(any<synod::Delegation::Options&>().leader_timeout);
  is_field<std::size_t>(any<synod::Delegation::Options&>().waiting_max);
  is_field<std::size_t>(any<synod::Delegation::Options&>().message_bytes);
  is_field<bool>(any<synod::Delegation::Options&>().batch);
  is_type<synod::Delegation::Options>();
  static_assert(std::semiregular<synod::Delegation::Options>);
  (void)synod::Delegation::Options{.turn = any<synod::Duration>(), .resend_after = any<synod::Duration>(), .leader_timeout = any<synod::Duration>(), .waiting_max = any<std::size_t>(), .message_bytes = any<std::size_t>(), .batch = any<bool>()};
  (void)synod::Delegation::Options{any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<std::size_t>(), any<std::size_t>(), any<bool>()};
  is_field<std::uint64_t>(any<synod::Delegation::Stats&>().forwarded);
  is_field<std::uint64_t>(any<synod::Delegation::Stats&>().served);
  is_field<std::uint64_t>(any<synod::Delegation::Stats&>().relayed);
  is_field<std::uint64_t>(any<synod::Delegation::Stats&>().led_itself);
  is_type<synod::Delegation::Stats>();
  static_assert(std::semiregular<synod::Delegation::Stats>);
  (void)synod::Delegation::Stats{.forwarded = any<std::uint64_t>(), .served = any<std::uint64_t>(), .relayed = any<std::uint64_t>(), .led_itself = any<std::uint64_t>()};
  (void)synod::Delegation::Stats{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  (void)synod::Delegation(any<synod::TrackLeadership &>());
  (void)synod::Delegation(any<synod::Delegation::Options>(), any<synod::TrackLeadership &>());
  gives<const synod::Delegation::Stats &>(any<const synod::Delegation&>().stats());
  gives<std::size_t>(any<const synod::Delegation&>().waiting());
  gives<std::string_view>(any<const synod::Delegation&>().name());
  any<synod::Delegation&>().on_start(any<synod::DecorationContext &>());
  any<synod::Delegation&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  any<synod::Delegation&>().on_message(any<synod::DecorationContext &>(), any<synod::NodeId>(), any<std::span<const std::byte>>());
  gives<synod::Timestamp>(any<const synod::Delegation&>().deadline());
  any<synod::Delegation&>().on_deadline(any<synod::DecorationContext &>());
  gives<synod::AppendVerdict>(any<synod::Delegation&>().on_append(any<synod::DecorationContext &>(), any<synod::AppendRequest &>()));
  any<synod::Delegation&>().on_shut_down(any<synod::DecorationContext &>());
  is_type<synod::Delegation>();
  static_assert(std::derived_from<synod::Delegation, synod::Decoration>);
}

void use_synod_decorations_heartbeats_hpp() {
  is_field<synod::Duration>(any<synod::Heartbeats::Options&>().interval);
  is_field<synod::Duration>(any<synod::Heartbeats::Options&>().leader_interval);
  is_type<synod::Heartbeats::Options>();
  static_assert(std::semiregular<synod::Heartbeats::Options>);
  (void)synod::Heartbeats::Options{.interval = any<synod::Duration>(), .leader_interval = any<synod::Duration>()};
  (void)synod::Heartbeats::Options{any<synod::Duration>(), any<synod::Duration>()};
  (void)synod::Heartbeats(any<synod::TrackLeadership &>());
  (void)synod::Heartbeats(any<synod::Heartbeats::Options>(), any<synod::TrackLeadership &>());
  gives<std::uint64_t>(any<const synod::Heartbeats&>().noops());
  gives<std::uint64_t>(any<const synod::Heartbeats&>().fetches());
  gives<std::string_view>(any<const synod::Heartbeats&>().name());
  any<synod::Heartbeats&>().on_start(any<synod::DecorationContext &>());
  any<synod::Heartbeats&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  gives<synod::Timestamp>(any<const synod::Heartbeats&>().deadline());
  any<synod::Heartbeats&>().on_deadline(any<synod::DecorationContext &>());
  is_type<synod::Heartbeats>();
  static_assert(std::copyable<synod::Heartbeats>);
  static_assert(std::derived_from<synod::Heartbeats, synod::Decoration>);
}

void use_synod_decorations_track_leadership_hpp() {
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
  static_assert(std::same_as<synod::TrackLeadership::Subscriber, absl::AnyInvocable<void (std::optional<synod::NodeId>)>>);
  (void)synod::TrackLeadership();
  (void)synod::TrackLeadership(any<synod::TrackLeadership::Options>());
  gives<std::optional<synod::NodeId>>(any<const synod::TrackLeadership&>().leader());
  gives<std::optional<synod::NodeId>>(any<const synod::TrackLeadership&>().lax_leader());
  gives<bool>(any<const synod::TrackLeadership&>().leading());
  gives<synod::Timestamp>(any<const synod::TrackLeadership&>().last_seen(any<synod::NodeId>()));
  gives<const std::vector<synod::TrackLeadership::Mandate> &>(any<const synod::TrackLeadership&>().mandates());
  any<synod::TrackLeadership&>().subscribe(any<synod::TrackLeadership::Subscriber>());
  gives<std::string_view>(any<const synod::TrackLeadership&>().name());
  any<synod::TrackLeadership&>().on_start(any<synod::DecorationContext &>());
  any<synod::TrackLeadership&>().on_event(any<synod::DecorationContext &>(), any<const synod::Event &>());
  gives<synod::Timestamp>(any<const synod::TrackLeadership&>().deadline());
  any<synod::TrackLeadership&>().on_deadline(any<synod::DecorationContext &>());
  is_type<synod::TrackLeadership>();
  static_assert(std::semiregular<synod::TrackLeadership>);
  static_assert(std::derived_from<synod::TrackLeadership, synod::Decoration>);
}

void use_synod_entry_hpp() {
  gives<synod::EntryKind>(synod::EntryKind::kNoop);
  gives<synod::EntryKind>(synod::EntryKind::kState);
  gives<synod::EntryKind>(synod::EntryKind::kComponent);
  gives<synod::EntryKind>(synod::EntryKind::kReadmit);
  static_assert(std::same_as<synod::ComponentTag, std::uint16_t>);
  is_field<synod::EntryId>(any<synod::Entry&>().id);
  is_field<synod::EntryKind>(any<synod::Entry&>().kind);
  is_field<synod::ComponentTag>(any<synod::Entry&>().tag);
  is_field<synod::RoundNum>(any<synod::Entry&>().last_round);
  is_field<synod::Payload>(any<synod::Entry&>().payload);
  is_type<synod::Entry>();
  static_assert(std::semiregular<synod::Entry>);
  static_assert(std::equality_comparable<synod::Entry>);
  (void)synod::Entry{.id = any<synod::EntryId>(), .kind = any<synod::EntryKind>(), .tag = any<synod::ComponentTag>(), .last_round = any<synod::RoundNum>(), .payload = any<synod::Payload>()};
  (void)synod::Entry{any<synod::EntryId>(), any<synod::EntryKind>(), any<synod::ComponentTag>(), any<synod::RoundNum>(), any<synod::Payload>()};
  is_field<synod::RoundNum>(any<synod::PlacedEntry&>().round);
  is_field<synod::CoordNum>(any<synod::PlacedEntry&>().coord);
  is_field<synod::Entry>(any<synod::PlacedEntry&>().entry);
  is_type<synod::PlacedEntry>();
  static_assert(std::semiregular<synod::PlacedEntry>);
  static_assert(std::equality_comparable<synod::PlacedEntry>);
  (void)synod::PlacedEntry{.round = any<synod::RoundNum>(), .coord = any<synod::CoordNum>(), .entry = any<synod::Entry>()};
  (void)synod::PlacedEntry{any<synod::RoundNum>(), any<synod::CoordNum>(), any<synod::Entry>()};
  is_field<synod::NodeId>(any<synod::Readmit&>().node);
  is_field<synod::Incarnation>(any<synod::Readmit&>().expected);
  is_field<synod::Incarnation>(any<synod::Readmit&>().incarnation);
  is_type<synod::Readmit>();
  static_assert(std::semiregular<synod::Readmit>);
  static_assert(std::equality_comparable<synod::Readmit>);
  (void)synod::Readmit{.node = any<synod::NodeId>(), .expected = any<synod::Incarnation>(), .incarnation = any<synod::Incarnation>()};
  (void)synod::Readmit{any<synod::NodeId>(), any<synod::Incarnation>(), any<synod::Incarnation>()};
  gives<synod::Payload>(synod::encode(any<const synod::Readmit &>()));
  gives<bool>(synod::decode(any<const synod::Payload &>(), any<synod::Readmit &>()));
}

void use_synod_event_hpp() {
  gives<synod::Standing>(synod::Standing::kDisoriented);
  gives<synod::Standing>(synod::Standing::kLagging);
  gives<synod::Standing>(synod::Standing::kFollowing);
  gives<synod::Standing>(synod::Standing::kLeading);
  gives<synod::Participation>(synod::Participation::kPassive);
  gives<synod::Participation>(synod::Participation::kPartiallyActive);
  gives<synod::Participation>(synod::Participation::kActive);
  gives<synod::PassiveReason>(synod::PassiveReason::kNone);
  gives<synod::PassiveReason>(synod::PassiveReason::kGenesis);
  gives<synod::PassiveReason>(synod::PassiveReason::kMemoryLost);
  gives<synod::PassiveReason>(synod::PassiveReason::kOtherGenesis);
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
  is_field<synod::PlacedEntry>(any<synod::Committed&>().placed);
  is_type<synod::Committed>();
  static_assert(std::semiregular<synod::Committed>);
  (void)synod::Committed{.placed = any<synod::PlacedEntry>()};
  (void)synod::Committed{any<synod::PlacedEntry>()};
  is_field<synod::PlacedEntry>(any<synod::Applied&>().placed);
  is_field<std::optional<synod::SkipReason>>(any<synod::Applied&>().skipped);
  is_field<synod::RoundNum>(any<synod::Applied&>().repeat_of);
  is_field<std::uint64_t>(any<synod::Applied&>().concurrency);
  is_type<synod::Applied>();
  static_assert(std::semiregular<synod::Applied>);
  (void)synod::Applied{.placed = any<synod::PlacedEntry>(), .skipped = any<std::optional<synod::SkipReason>>(), .repeat_of = any<synod::RoundNum>(), .concurrency = any<std::uint64_t>()};
  (void)synod::Applied{any<synod::PlacedEntry>(), any<std::optional<synod::SkipReason>>(), any<synod::RoundNum>(), any<std::uint64_t>()};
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
  is_field<synod::Duration>(any<synod::Directive&>().quorum_age);
  is_type<synod::Directive>();
  static_assert(std::semiregular<synod::Directive>);
  (void)synod::Directive{.kind = any<synod::DirectiveKind>(), .leader = any<synod::NodeId>(), .round = any<synod::RoundNum>(), .coord = any<synod::CoordNum>(), .at = any<synod::Timestamp>(), .quorum_age = any<synod::Duration>()};
  (void)synod::Directive{any<synod::DirectiveKind>(), any<synod::NodeId>(), any<synod::RoundNum>(), any<synod::CoordNum>(), any<synod::Timestamp>(), any<synod::Duration>()};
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
  is_field<synod::SnapshotPtr>(any<synod::SnapshotTaken&>().snapshot);
  is_type<synod::SnapshotTaken>();
  static_assert(std::semiregular<synod::SnapshotTaken>);
  (void)synod::SnapshotTaken{.snapshot = any<synod::SnapshotPtr>()};
  (void)synod::SnapshotTaken{any<synod::SnapshotPtr>()};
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
  is_field<std::string>(any<synod::Warning&>().text);
  is_type<synod::Warning>();
  static_assert(std::semiregular<synod::Warning>);
  (void)synod::Warning{.text = any<std::string>()};
  (void)synod::Warning{any<std::string>()};
  is_field<std::string>(any<synod::Violation&>().text);
  is_type<synod::Violation>();
  static_assert(std::semiregular<synod::Violation>);
  (void)synod::Violation{.text = any<std::string>()};
  (void)synod::Violation{any<std::string>()};
  (void)std::holds_alternative<synod::Started>(any<synod::Event&>());
  (void)std::holds_alternative<synod::StandingChanged>(any<synod::Event&>());
  (void)std::holds_alternative<synod::ParticipationChanged>(any<synod::Event&>());
  (void)std::holds_alternative<synod::Installed>(any<synod::Event&>());
  (void)std::holds_alternative<synod::Committed>(any<synod::Event&>());
  (void)std::holds_alternative<synod::Applied>(any<synod::Event&>());
  (void)std::holds_alternative<synod::Gaps>(any<synod::Event&>());
  (void)std::holds_alternative<synod::Directive>(any<synod::Event&>());
  (void)std::holds_alternative<synod::VoteReceived>(any<synod::Event&>());
  (void)std::holds_alternative<synod::MandateWon>(any<synod::Event&>());
  (void)std::holds_alternative<synod::MandateLost>(any<synod::Event&>());
  (void)std::holds_alternative<synod::Ejected>(any<synod::Event&>());
  (void)std::holds_alternative<synod::AppendFailed>(any<synod::Event&>());
  (void)std::holds_alternative<synod::ReadReady>(any<synod::Event&>());
  (void)std::holds_alternative<synod::ReadFailed>(any<synod::Event&>());
  (void)std::holds_alternative<synod::SnapshotTaken>(any<synod::Event&>());
  (void)std::holds_alternative<synod::PeerProgress>(any<synod::Event&>());
  (void)std::holds_alternative<synod::RemovalComplete>(any<synod::Event&>());
  (void)std::holds_alternative<synod::Warning>(any<synod::Event&>());
  (void)std::holds_alternative<synod::Violation>(any<synod::Event&>());
  gives<std::string_view>(synod::to_string(any<synod::Standing>()));
  gives<std::string_view>(synod::to_string(any<synod::Participation>()));
  gives<std::string_view>(synod::to_string(any<synod::PassiveReason>()));
}

void use_synod_file_system_hpp() {
  is_field<std::uint64_t>(any<synod::FileIdentity&>().number);
  is_field<std::uint64_t>(any<synod::FileIdentity&>().born);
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
  any<synod::FileSystem&>().read(any<const std::string &>(), any<synod::FileSystem::ReadDone>());
  any<synod::FileSystem&>().create(any<const std::string &>(), any<std::uint64_t>(), any<synod::FileSystem::Done>());
  any<synod::FileSystem&>().write(any<const std::string &>(), any<std::uint64_t>(), any<std::span<const std::byte>>(), any<bool>(), any<synod::FileSystem::Done>());
  any<synod::FileSystem&>().rename(any<const std::string &>(), any<const std::string &>(), any<synod::FileSystem::Done>());
  any<synod::FileSystem&>().remove(any<const std::string &>(), any<synod::FileSystem::Done>());
  any<synod::FileSystem&>().identify(any<const std::string &>(), any<synod::FileSystem::IdentifyDone>());
  is_type<synod::FileSystem>();
  { struct Own : synod::FileSystem { void lock(synod::FileSystem::Done) override; void list(synod::FileSystem::ListDone) override; void read(const std::string &, synod::FileSystem::ReadDone) override; void create(const std::string &, std::uint64_t, synod::FileSystem::Done) override; void write(const std::string &, std::uint64_t, std::span<const std::byte>, bool, synod::FileSystem::Done) override; void rename(const std::string &, const std::string &, synod::FileSystem::Done) override; void remove(const std::string &, synod::FileSystem::Done) override; void identify(const std::string &, synod::FileSystem::IdentifyDone) override; }; static_assert(!std::is_abstract_v<Own>); }
}

void use_synod_guarded_archive_hpp() {
  { using synod::PortableNumber; }
  { using synod::guarded::to_little_endian; }
  (void)synod::GuardedOutputArchive(any<synod::Bytes &>());
  { struct Has : synod::GuardedOutputArchive { using synod::GuardedOutputArchive::numbers; }; }
  { struct Has : synod::GuardedOutputArchive { using synod::GuardedOutputArchive::number; }; }
  is_type<synod::GuardedOutputArchive>();
  static_assert(std::derived_from<synod::GuardedOutputArchive, cereal::OutputArchive<synod::GuardedOutputArchive, cereal::AllowEmptyClassElision>>);
  gives<const std::size_t>(synod::GuardedInputArchive::kDepthMax);
  gives<const std::uint64_t>(synod::GuardedInputArchive::kEmptyElementsMax);
  (void)synod::GuardedInputArchive(any<std::span<const std::byte>>());
  { struct Has : synod::GuardedInputArchive { using synod::GuardedInputArchive::numbers; }; }
  { struct Has : synod::GuardedInputArchive { using synod::GuardedInputArchive::number; }; }
  any<synod::GuardedInputArchive&>().length(any<cereal::size_type &>());
  any<synod::GuardedInputArchive&>().enter();
  any<synod::GuardedInputArchive&>().leave();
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
  { using synod::encode_value; }
  { using synod::decode_value; }
}

void use_synod_hash_hpp() {
  gives<std::uint64_t>(synod::mix(any<std::uint64_t>()));
  gives<std::uint64_t>(synod::hash_of(any<const synod::EntryId &>()));
  gives<std::uint64_t>(synod::fingerprint(any<std::span<const std::byte>>()));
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
  (void)synod::InProcessNetwork();
  (void)synod::InProcessNetwork(any<const synod::InProcessOptions &>());
  gives<std::unique_ptr<synod::Communicator>>(any<synod::InProcessNetwork&>().connect(any<synod::Strand>()));
  gives<std::uint64_t>(any<const synod::InProcessNetwork&>().delivered());
  gives<std::uint64_t>(any<const synod::InProcessNetwork&>().lost());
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
  any<synod::Journal&>().save(any<synod::SnapshotPtr>(), any<synod::WriteDone>());
  gives<std::uint64_t>(any<const synod::Journal&>().size());
  is_type<synod::Journal>();
  static_assert(std::derived_from<synod::Journal, synod::Storage>);
}

void use_synod_limits_hpp() {
  is_field<std::uint32_t>(any<synod::Limits&>().entry_bytes_max);
  is_field<std::uint32_t>(any<synod::Limits&>().frame_bytes_max);
  is_field<std::uint64_t>(any<synod::Limits&>().window_max);
  is_field<std::uint64_t>(any<synod::Limits&>().accepted_ahead_max);
  is_field<std::uint32_t>(any<synod::Limits&>().batch_entries_max);
  is_field<std::uint32_t>(any<synod::Limits&>().batch_bytes_max);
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
  is_field<std::uint64_t>(any<synod::Limits&>().snapshot_bytes_max);
  is_field<std::uint64_t>(any<synod::Limits&>().lazy_bytes_max);
  is_field<std::uint32_t>(any<synod::Limits&>().vote_bytes_max);
  is_field<std::uint32_t>(any<synod::Limits&>().members_max);
  is_type<synod::Limits>();
  static_assert(std::semiregular<synod::Limits>);
  (void)synod::Limits{.entry_bytes_max = any<std::uint32_t>(), .frame_bytes_max = any<std::uint32_t>(), .window_max = any<std::uint64_t>(), .accepted_ahead_max = any<std::uint64_t>(), .batch_entries_max = any<std::uint32_t>(), .batch_bytes_max = any<std::uint32_t>(), .queue_entries_max = any<std::uint64_t>(), .queue_bytes_max = any<std::uint64_t>(), .reads_max = any<std::uint64_t>(), .counter_jump_max = any<std::uint64_t>(), .retained_entries_max = any<std::uint64_t>(), .retained_bytes_max = any<std::uint64_t>(), .fetch_entries_max = any<std::uint32_t>(), .fetch_bytes_max = any<std::uint32_t>(), .promise_page_entries_max = any<std::uint32_t>(), .promise_page_bytes_max = any<std::uint32_t>(), .snapshot_chunk_bytes = any<std::uint32_t>(), .snapshot_bytes_max = any<std::uint64_t>(), .lazy_bytes_max = any<std::uint64_t>(), .vote_bytes_max = any<std::uint32_t>(), .members_max = any<std::uint32_t>()};
  (void)synod::Limits{any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>()};
}

void use_synod_memory_storage_hpp() {
  (void)synod::MemoryStorage(any<synod::Runtime &>());
  any<synod::MemoryStorage&>().load(any<synod::LoadDone>());
  gives<synod::WriteStart>(any<synod::MemoryStorage&>().write(any<const synod::WriteBatch &>(), any<synod::WriteDone>()));
  any<synod::MemoryStorage&>().save(any<synod::SnapshotPtr>(), any<synod::WriteDone>());
  gives<std::uint64_t>(any<const synod::MemoryStorage&>().size());
  is_type<synod::MemoryStorage>();
  static_assert(std::copy_constructible<synod::MemoryStorage>);
  static_assert(std::derived_from<synod::MemoryStorage, synod::Storage>);
}

void use_synod_message_hpp() {
  is_field<synod::RoundNum>(any<synod::Prepare&>().round);
  is_field<synod::CoordNum>(any<synod::Prepare&>().coord);
  is_type<synod::Prepare>();
  static_assert(std::semiregular<synod::Prepare>);
  static_assert(std::equality_comparable<synod::Prepare>);
  (void)synod::Prepare{.round = any<synod::RoundNum>(), .coord = any<synod::CoordNum>()};
  (void)synod::Prepare{any<synod::RoundNum>(), any<synod::CoordNum>()};
  is_field<synod::CoordNum>(any<synod::Promise&>().coord);
  is_field<synod::RoundNum>(any<synod::Promise&>().round);
  is_field<synod::RoundNum>(any<synod::Promise&>().speaks_from);
  is_field<std::uint32_t>(any<synod::Promise&>().page);
  is_field<std::uint32_t>(any<synod::Promise&>().pages);
  is_field<std::vector<synod::PlacedEntry>>(any<synod::Promise&>().accepted);
  is_field<synod::VoteSections>(any<synod::Promise&>().vote);
  is_field<std::uint32_t>(any<synod::Promise&>().telling);
  is_type<synod::Promise>();
  static_assert(std::semiregular<synod::Promise>);
  static_assert(std::equality_comparable<synod::Promise>);
  (void)synod::Promise{.coord = any<synod::CoordNum>(), .round = any<synod::RoundNum>(), .speaks_from = any<synod::RoundNum>(), .page = any<std::uint32_t>(), .pages = any<std::uint32_t>(), .accepted = any<std::vector<synod::PlacedEntry>>(), .vote = any<synod::VoteSections>(), .telling = any<std::uint32_t>()};
  (void)synod::Promise{any<synod::CoordNum>(), any<synod::RoundNum>(), any<synod::RoundNum>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::vector<synod::PlacedEntry>>(), any<synod::VoteSections>(), any<std::uint32_t>()};
  is_field<synod::CoordNum>(any<synod::Conflict&>().coord);
  is_field<synod::RoundNum>(any<synod::Conflict&>().round);
  is_field<synod::CoordNum>(any<synod::Conflict&>().promised);
  is_field<synod::RoundNum>(any<synod::Conflict&>().settled_to);
  is_field<std::optional<synod::PlacedEntry>>(any<synod::Conflict&>().settled);
  is_type<synod::Conflict>();
  static_assert(std::semiregular<synod::Conflict>);
  static_assert(std::equality_comparable<synod::Conflict>);
  (void)synod::Conflict{.coord = any<synod::CoordNum>(), .round = any<synod::RoundNum>(), .promised = any<synod::CoordNum>(), .settled_to = any<synod::RoundNum>(), .settled = any<std::optional<synod::PlacedEntry>>()};
  (void)synod::Conflict{any<synod::CoordNum>(), any<synod::RoundNum>(), any<synod::CoordNum>(), any<synod::RoundNum>(), any<std::optional<synod::PlacedEntry>>()};
  is_field<synod::CoordNum>(any<synod::Abstention&>().coord);
  is_field<synod::RoundNum>(any<synod::Abstention&>().round);
  is_field<bool>(any<synod::Abstention&>().sticky);
  is_field<synod::VoteSections>(any<synod::Abstention&>().vote);
  is_type<synod::Abstention>();
  static_assert(std::semiregular<synod::Abstention>);
  static_assert(std::equality_comparable<synod::Abstention>);
  (void)synod::Abstention{.coord = any<synod::CoordNum>(), .round = any<synod::RoundNum>(), .sticky = any<bool>(), .vote = any<synod::VoteSections>()};
  (void)synod::Abstention{any<synod::CoordNum>(), any<synod::RoundNum>(), any<bool>(), any<synod::VoteSections>()};
  is_field<synod::RoundNum>(any<synod::CommitRun&>().first);
  is_field<synod::CoordNum>(any<synod::CommitRun&>().coord);
  is_field<std::vector<synod::EntryId>>(any<synod::CommitRun&>().ids);
  is_type<synod::CommitRun>();
  static_assert(std::semiregular<synod::CommitRun>);
  static_assert(std::equality_comparable<synod::CommitRun>);
  (void)synod::CommitRun{.first = any<synod::RoundNum>(), .coord = any<synod::CoordNum>(), .ids = any<std::vector<synod::EntryId>>()};
  (void)synod::CommitRun{any<synod::RoundNum>(), any<synod::CoordNum>(), any<std::vector<synod::EntryId>>()};
  is_field<synod::CoordNum>(any<synod::Propose&>().coord);
  is_field<synod::RoundNum>(any<synod::Propose&>().first);
  is_field<std::vector<synod::Entry>>(any<synod::Propose&>().entries);
  is_field<std::vector<synod::CommitRun>>(any<synod::Propose&>().commits);
  is_field<synod::Duration>(any<synod::Propose&>().quorum_age);
  is_type<synod::Propose>();
  static_assert(std::semiregular<synod::Propose>);
  static_assert(std::equality_comparable<synod::Propose>);
  (void)synod::Propose{.coord = any<synod::CoordNum>(), .first = any<synod::RoundNum>(), .entries = any<std::vector<synod::Entry>>(), .commits = any<std::vector<synod::CommitRun>>(), .quorum_age = any<synod::Duration>()};
  (void)synod::Propose{any<synod::CoordNum>(), any<synod::RoundNum>(), any<std::vector<synod::Entry>>(), any<std::vector<synod::CommitRun>>(), any<synod::Duration>()};
  is_field<synod::CoordNum>(any<synod::Acceptance&>().coord);
  is_field<synod::RoundNum>(any<synod::Acceptance&>().first);
  is_field<std::uint32_t>(any<synod::Acceptance&>().count);
  is_field<synod::VoteSections>(any<synod::Acceptance&>().vote);
  is_type<synod::Acceptance>();
  static_assert(std::semiregular<synod::Acceptance>);
  static_assert(std::equality_comparable<synod::Acceptance>);
  (void)synod::Acceptance{.coord = any<synod::CoordNum>(), .first = any<synod::RoundNum>(), .count = any<std::uint32_t>(), .vote = any<synod::VoteSections>()};
  (void)synod::Acceptance{any<synod::CoordNum>(), any<synod::RoundNum>(), any<std::uint32_t>(), any<synod::VoteSections>()};
  is_field<synod::CoordNum>(any<synod::Rejection&>().coord);
  is_field<synod::RoundNum>(any<synod::Rejection&>().round);
  is_field<synod::VoteSections>(any<synod::Rejection&>().vote);
  is_type<synod::Rejection>();
  static_assert(std::semiregular<synod::Rejection>);
  static_assert(std::equality_comparable<synod::Rejection>);
  (void)synod::Rejection{.coord = any<synod::CoordNum>(), .round = any<synod::RoundNum>(), .vote = any<synod::VoteSections>()};
  (void)synod::Rejection{any<synod::CoordNum>(), any<synod::RoundNum>(), any<synod::VoteSections>()};
  is_field<std::vector<synod::PlacedEntry>>(any<synod::Commit&>().entries);
  is_field<std::vector<synod::CommitRun>>(any<synod::Commit&>().by_id);
  is_field<synod::Duration>(any<synod::Commit&>().quorum_age);
  is_type<synod::Commit>();
  static_assert(std::semiregular<synod::Commit>);
  static_assert(std::equality_comparable<synod::Commit>);
  (void)synod::Commit{.entries = any<std::vector<synod::PlacedEntry>>(), .by_id = any<std::vector<synod::CommitRun>>(), .quorum_age = any<synod::Duration>()};
  (void)synod::Commit{any<std::vector<synod::PlacedEntry>>(), any<std::vector<synod::CommitRun>>(), any<synod::Duration>()};
  is_field<std::uint64_t>(any<synod::Fetch&>().nonce);
  is_field<synod::RoundNum>(any<synod::Fetch&>().first);
  is_field<synod::RoundNum>(any<synod::Fetch&>().last);
  is_type<synod::Fetch>();
  static_assert(std::semiregular<synod::Fetch>);
  static_assert(std::equality_comparable<synod::Fetch>);
  (void)synod::Fetch{.nonce = any<std::uint64_t>(), .first = any<synod::RoundNum>(), .last = any<synod::RoundNum>()};
  (void)synod::Fetch{any<std::uint64_t>(), any<synod::RoundNum>(), any<synod::RoundNum>()};
  is_field<std::uint64_t>(any<synod::Entries&>().nonce);
  is_field<synod::RoundNum>(any<synod::Entries&>().first);
  is_field<std::vector<synod::PlacedEntry>>(any<synod::Entries&>().entries);
  is_field<synod::RoundNum>(any<synod::Entries&>().settled_to);
  is_field<synod::RoundNum>(any<synod::Entries&>().retained_from);
  is_field<synod::RoundNum>(any<synod::Entries&>().durable_to);
  is_type<synod::Entries>();
  static_assert(std::semiregular<synod::Entries>);
  static_assert(std::equality_comparable<synod::Entries>);
  (void)synod::Entries{.nonce = any<std::uint64_t>(), .first = any<synod::RoundNum>(), .entries = any<std::vector<synod::PlacedEntry>>(), .settled_to = any<synod::RoundNum>(), .retained_from = any<synod::RoundNum>(), .durable_to = any<synod::RoundNum>()};
  (void)synod::Entries{any<std::uint64_t>(), any<synod::RoundNum>(), any<std::vector<synod::PlacedEntry>>(), any<synod::RoundNum>(), any<synod::RoundNum>(), any<synod::RoundNum>()};
  is_field<synod::RoundNum>(any<synod::SnapshotRequest&>().round);
  is_field<std::uint64_t>(any<synod::SnapshotRequest&>().offset);
  is_type<synod::SnapshotRequest>();
  static_assert(std::semiregular<synod::SnapshotRequest>);
  static_assert(std::equality_comparable<synod::SnapshotRequest>);
  (void)synod::SnapshotRequest{.round = any<synod::RoundNum>(), .offset = any<std::uint64_t>()};
  (void)synod::SnapshotRequest{any<synod::RoundNum>(), any<std::uint64_t>()};
  is_field<synod::RoundNum>(any<synod::SnapshotChunk&>().round);
  is_field<std::uint64_t>(any<synod::SnapshotChunk&>().offset);
  is_field<std::uint64_t>(any<synod::SnapshotChunk&>().size);
  is_field<std::uint64_t>(any<synod::SnapshotChunk&>().checksum);
  is_field<synod::Payload>(any<synod::SnapshotChunk&>().bytes);
  is_type<synod::SnapshotChunk>();
  static_assert(std::semiregular<synod::SnapshotChunk>);
  static_assert(std::equality_comparable<synod::SnapshotChunk>);
  (void)synod::SnapshotChunk{.round = any<synod::RoundNum>(), .offset = any<std::uint64_t>(), .size = any<std::uint64_t>(), .checksum = any<std::uint64_t>(), .bytes = any<synod::Payload>()};
  (void)synod::SnapshotChunk{any<synod::RoundNum>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::Payload>()};
  is_field<std::uint64_t>(any<synod::ReadQuery&>().nonce);
  is_type<synod::ReadQuery>();
  static_assert(std::semiregular<synod::ReadQuery>);
  static_assert(std::equality_comparable<synod::ReadQuery>);
  (void)synod::ReadQuery{.nonce = any<std::uint64_t>()};
  (void)synod::ReadQuery{any<std::uint64_t>()};
  is_field<std::uint64_t>(any<synod::ReadAnswer&>().nonce);
  is_field<synod::RoundNum>(any<synod::ReadAnswer&>().untouched_from);
  is_field<synod::RoundNum>(any<synod::ReadAnswer&>().settled_to);
  is_type<synod::ReadAnswer>();
  static_assert(std::semiregular<synod::ReadAnswer>);
  static_assert(std::equality_comparable<synod::ReadAnswer>);
  (void)synod::ReadAnswer{.nonce = any<std::uint64_t>(), .untouched_from = any<synod::RoundNum>(), .settled_to = any<synod::RoundNum>()};
  (void)synod::ReadAnswer{any<std::uint64_t>(), any<synod::RoundNum>(), any<synod::RoundNum>()};
  is_field<synod::RoundNum>(any<synod::LeadershipRequest&>().round);
  is_type<synod::LeadershipRequest>();
  static_assert(std::semiregular<synod::LeadershipRequest>);
  static_assert(std::equality_comparable<synod::LeadershipRequest>);
  (void)synod::LeadershipRequest{.round = any<synod::RoundNum>()};
  (void)synod::LeadershipRequest{any<synod::RoundNum>()};
  gives<synod::GenesisStage>(synod::GenesisStage::kGathering);
  gives<synod::GenesisStage>(synod::GenesisStage::kFixed);
  gives<synod::GenesisStage>(synod::GenesisStage::kComplete);
  is_field<synod::GenesisStage>(any<synod::GenesisNote&>().stage);
  is_field<bool>(any<synod::GenesisNote&>().answer_wanted);
  is_field<std::optional<synod::GenesisMap>>(any<synod::GenesisNote&>().map);
  is_type<synod::GenesisNote>();
  static_assert(std::semiregular<synod::GenesisNote>);
  static_assert(std::equality_comparable<synod::GenesisNote>);
  (void)synod::GenesisNote{.stage = any<synod::GenesisStage>(), .answer_wanted = any<bool>(), .map = any<std::optional<synod::GenesisMap>>()};
  (void)synod::GenesisNote{any<synod::GenesisStage>(), any<bool>(), any<std::optional<synod::GenesisMap>>()};
  is_field<synod::Incarnation>(any<synod::Announcement&>().expected);
  is_field<std::uint64_t>(any<synod::Announcement&>().challenge);
  is_type<synod::Announcement>();
  static_assert(std::semiregular<synod::Announcement>);
  static_assert(std::equality_comparable<synod::Announcement>);
  (void)synod::Announcement{.expected = any<synod::Incarnation>(), .challenge = any<std::uint64_t>()};
  (void)synod::Announcement{any<synod::Incarnation>(), any<std::uint64_t>()};
  is_field<std::uint64_t>(any<synod::Challenge&>().challenge);
  is_type<synod::Challenge>();
  static_assert(std::semiregular<synod::Challenge>);
  static_assert(std::equality_comparable<synod::Challenge>);
  (void)synod::Challenge{.challenge = any<std::uint64_t>()};
  (void)synod::Challenge{any<std::uint64_t>()};
  is_field<synod::Readmit>(any<synod::Vouch&>().memory);
  is_type<synod::Vouch>();
  static_assert(std::semiregular<synod::Vouch>);
  static_assert(std::equality_comparable<synod::Vouch>);
  (void)synod::Vouch{.memory = any<synod::Readmit>()};
  (void)synod::Vouch{any<synod::Readmit>()};
  is_field<synod::CoordNum>(any<synod::GenesisPrepare&>().coord);
  is_field<synod::GenesisMap>(any<synod::GenesisPrepare&>().terms);
  is_type<synod::GenesisPrepare>();
  static_assert(std::semiregular<synod::GenesisPrepare>);
  static_assert(std::equality_comparable<synod::GenesisPrepare>);
  (void)synod::GenesisPrepare{.coord = any<synod::CoordNum>(), .terms = any<synod::GenesisMap>()};
  (void)synod::GenesisPrepare{any<synod::CoordNum>(), any<synod::GenesisMap>()};
  is_field<synod::CoordNum>(any<synod::GenesisPromise&>().coord);
  is_field<synod::CoordNum>(any<synod::GenesisPromise&>().accepted_at);
  is_field<std::optional<synod::GenesisMap>>(any<synod::GenesisPromise&>().accepted);
  is_type<synod::GenesisPromise>();
  static_assert(std::semiregular<synod::GenesisPromise>);
  static_assert(std::equality_comparable<synod::GenesisPromise>);
  (void)synod::GenesisPromise{.coord = any<synod::CoordNum>(), .accepted_at = any<synod::CoordNum>(), .accepted = any<std::optional<synod::GenesisMap>>()};
  (void)synod::GenesisPromise{any<synod::CoordNum>(), any<synod::CoordNum>(), any<std::optional<synod::GenesisMap>>()};
  is_field<synod::CoordNum>(any<synod::GenesisPropose&>().coord);
  is_field<synod::GenesisMap>(any<synod::GenesisPropose&>().map);
  is_type<synod::GenesisPropose>();
  static_assert(std::semiregular<synod::GenesisPropose>);
  static_assert(std::equality_comparable<synod::GenesisPropose>);
  (void)synod::GenesisPropose{.coord = any<synod::CoordNum>(), .map = any<synod::GenesisMap>()};
  (void)synod::GenesisPropose{any<synod::CoordNum>(), any<synod::GenesisMap>()};
  is_field<synod::CoordNum>(any<synod::GenesisAcceptance&>().coord);
  is_type<synod::GenesisAcceptance>();
  static_assert(std::semiregular<synod::GenesisAcceptance>);
  static_assert(std::equality_comparable<synod::GenesisAcceptance>);
  (void)synod::GenesisAcceptance{.coord = any<synod::CoordNum>()};
  (void)synod::GenesisAcceptance{any<synod::CoordNum>()};
  is_field<synod::CoordNum>(any<synod::GenesisConflict&>().coord);
  is_field<synod::CoordNum>(any<synod::GenesisConflict&>().promised);
  is_type<synod::GenesisConflict>();
  static_assert(std::semiregular<synod::GenesisConflict>);
  static_assert(std::equality_comparable<synod::GenesisConflict>);
  (void)synod::GenesisConflict{.coord = any<synod::CoordNum>(), .promised = any<synod::CoordNum>()};
  (void)synod::GenesisConflict{any<synod::CoordNum>(), any<synod::CoordNum>()};
  is_field<std::string>(any<synod::Note&>().name);
  is_field<synod::Payload>(any<synod::Note&>().bytes);
  is_type<synod::Note>();
  static_assert(std::semiregular<synod::Note>);
  static_assert(std::equality_comparable<synod::Note>);
  (void)synod::Note{.name = any<std::string>(), .bytes = any<synod::Payload>()};
  (void)synod::Note{any<std::string>(), any<synod::Payload>()};
  (void)std::holds_alternative<synod::Prepare>(any<synod::Message&>());
  (void)std::holds_alternative<synod::Promise>(any<synod::Message&>());
  (void)std::holds_alternative<synod::Conflict>(any<synod::Message&>());
  (void)std::holds_alternative<synod::Abstention>(any<synod::Message&>());
  (void)std::holds_alternative<synod::Propose>(any<synod::Message&>());
  (void)std::holds_alternative<synod::Acceptance>(any<synod::Message&>());
  (void)std::holds_alternative<synod::Rejection>(any<synod::Message&>());
  (void)std::holds_alternative<synod::Commit>(any<synod::Message&>());
  (void)std::holds_alternative<synod::Fetch>(any<synod::Message&>());
  (void)std::holds_alternative<synod::Entries>(any<synod::Message&>());
  (void)std::holds_alternative<synod::SnapshotRequest>(any<synod::Message&>());
  (void)std::holds_alternative<synod::SnapshotChunk>(any<synod::Message&>());
  (void)std::holds_alternative<synod::ReadQuery>(any<synod::Message&>());
  (void)std::holds_alternative<synod::ReadAnswer>(any<synod::Message&>());
  (void)std::holds_alternative<synod::LeadershipRequest>(any<synod::Message&>());
  (void)std::holds_alternative<synod::GenesisNote>(any<synod::Message&>());
  (void)std::holds_alternative<synod::Announcement>(any<synod::Message&>());
  (void)std::holds_alternative<synod::Challenge>(any<synod::Message&>());
  (void)std::holds_alternative<synod::Note>(any<synod::Message&>());
  (void)std::holds_alternative<synod::GenesisPrepare>(any<synod::Message&>());
  (void)std::holds_alternative<synod::GenesisPromise>(any<synod::Message&>());
  (void)std::holds_alternative<synod::GenesisPropose>(any<synod::Message&>());
  (void)std::holds_alternative<synod::GenesisAcceptance>(any<synod::Message&>());
  (void)std::holds_alternative<synod::GenesisConflict>(any<synod::Message&>());
  (void)std::holds_alternative<synod::Vouch>(any<synod::Message&>());
  is_field<std::vector<synod::NodeId>>(any<synod::Outgoing&>().to);
  is_field<synod::Message>(any<synod::Outgoing&>().message);
  is_type<synod::Outgoing>();
  static_assert(std::semiregular<synod::Outgoing>);
  (void)synod::Outgoing{.to = any<std::vector<synod::NodeId>>(), .message = any<synod::Message>()};
  (void)synod::Outgoing{any<std::vector<synod::NodeId>>(), any<synod::Message>()};
  gives<std::string_view>(synod::kind_of(any<const synod::Message &>()));
}

void use_synod_node_hpp() {
  { using synod::HasOptions; }
  { using synod::Node; }
  static_assert(std::same_as<synod::Node<Sample>::Entry, typename Sample::Entry>);
  static_assert(std::same_as<synod::Node<Sample>::Outcome, typename Sample::Outcome>);
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::decorate; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::on_applied; }; }
  any<synod::Node<Sample>&>().on_event(any<absl::AnyInvocable<void (const synod::Event &)>>());
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_start; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_shut_down; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_wait_stopped; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_append; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_read; }; }
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_take_snapshot; }; }
  any<synod::Node<Sample>&>().install_snapshot(any<synod::SnapshotPtr>());
  any<synod::Node<Sample>&>().eject(any<std::string>());
  { struct Has : synod::Node<Sample> { using synod::Node<Sample>::async_status; }; }
  gives<synod::ReplicaView>(any<const synod::Node<Sample>&>().view());
  gives<std::string>(any<const synod::Node<Sample>&>().describe());
  gives<asio::any_io_executor>(any<const synod::Node<Sample>&>().get_executor());
  is_type<synod::Node<Sample>>();
  static_assert(std::movable<synod::Node<Sample>>);
}

void use_synod_node_host_hpp() {
  gives<synod::Consistency>(synod::Consistency::kStale);
  gives<synod::Consistency>(synod::Consistency::kLinearizable);
  gives<const synod::Consistency>(synod::kStale);
  gives<const synod::Consistency>(synod::kLinearizable);
  (void)synod::ReadOptions();
  (void)synod::ReadOptions(any<synod::Consistency>());
  gives<synod::ReadOptions>(any<synod::Consistency>());
  is_field<synod::Consistency>(any<synod::ReadOptions&>().consistency);
  is_field<synod::Duration>(any<synod::ReadOptions&>().timeout);
  is_type<synod::ReadOptions>();
  static_assert(std::semiregular<synod::ReadOptions>);
  gives<synod::Completion>(any<synod::PendingAppend&>().complete(any<const absl::StatusOr<synod::AppendReceipt> &>()));
  any<synod::PendingAppend&>().deliver();
  is_field<synod::Entry>(any<synod::PendingAppend&>().entry);
  is_field<synod::AppendOptions>(any<synod::PendingAppend&>().options);
  is_field<absl::Status>(any<synod::PendingAppend&>().refusal);
  is_field<bool>(any<synod::PendingAppend&>().expected);
  is_type<synod::PendingAppend>();
  { struct Own : synod::PendingAppend { synod::Completion complete(const absl::StatusOr<synod::AppendReceipt> &) override; }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::PendingAppend { void deliver() override; }; }
  (void)synod::NodeHost(any<const asio::any_io_executor &>(), any<synod::NodeOptions>(), any<synod::CommunicatorFactory>(), any<synod::StorageFactory>(), any<std::unique_ptr<synod::OutcomeKeeper>>());
  gives<const std::shared_ptr<synod::NodeHost::Core> &>(any<const synod::NodeHost&>().core());
  any<synod::NodeHost&>().add(any<std::unique_ptr<synod::Decoration>>());
  any<synod::NodeHost&>().install_snapshot(any<synod::SnapshotPtr>());
  any<synod::NodeHost&>().eject(any<std::string>());
  any<synod::NodeHost&>().on_event(any<absl::AnyInvocable<void (const synod::Event &)>>());
  gives<asio::any_io_executor>(any<const synod::NodeHost&>().get_executor());
  gives<synod::ReplicaView>(any<const synod::NodeHost&>().view());
  gives<std::string>(any<const synod::NodeHost&>().describe());
  is_type<synod::NodeHost>();
  static_assert(std::movable<synod::NodeHost>);
  static_assert(std::same_as<synod::NodeCorePtr, std::shared_ptr<synod::NodeHost::Core>>);
  gives<asio::any_io_executor>(synod::node_calls::executor_of(any<const synod::NodeCorePtr &>()));
  synod::node_calls::start(any<const synod::NodeCorePtr &>(), any<absl::AnyInvocable<void (absl::Status)>>());
  synod::node_calls::append(any<const synod::NodeCorePtr &>(), any<std::unique_ptr<synod::PendingAppend>>());
  synod::node_calls::read(any<const synod::NodeCorePtr &>(), any<synod::ReadOptions>(), any<absl::AnyInvocable<void (absl::Status)>>());
  synod::node_calls::take_snapshot(any<const synod::NodeCorePtr &>(), any<absl::AnyInvocable<void (absl::StatusOr<synod::SnapshotPtr>)>>());
  synod::node_calls::status(any<const synod::NodeCorePtr &>(), any<absl::AnyInvocable<void (synod::NodeStatus)>>());
  synod::node_calls::shut_down(any<const synod::NodeCorePtr &>(), any<absl::AnyInvocable<void (absl::Status)>>());
  synod::node_calls::wait_stopped(any<const synod::NodeCorePtr &>(), any<absl::AnyInvocable<void (absl::Status)>>());
  synod::node_calls::run(any<const synod::NodeCorePtr &>(), any<absl::AnyInvocable<void ()>>());
}

void use_synod_node_options_hpp() {
  is_field<synod::NodeId>(any<synod::NodeOptions&>().id);
  is_field<std::string>(any<synod::NodeOptions&>().cluster);
  is_field<std::vector<synod::Member>>(any<synod::NodeOptions&>().members);
  is_field<synod::QuorumPolicy>(any<synod::NodeOptions&>().policy);
  is_field<bool>(any<synod::NodeOptions&>().found_alone);
  is_field<synod::FoundingRule>(any<synod::NodeOptions&>().founding);
  is_field<std::vector<synod::Member>>(any<synod::NodeOptions&>().peers);
  is_field<synod::Limits>(any<synod::NodeOptions&>().limits);
  is_field<std::unique_ptr<synod::Voter>>(any<synod::NodeOptions&>().voter);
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
  is_type<synod::NodeOptions>();
  static_assert(std::default_initializable<synod::NodeOptions>);
  static_assert(std::movable<synod::NodeOptions>);
  (void)synod::NodeOptions{.id = any<synod::NodeId>(), .cluster = any<std::string>(), .members = any<std::vector<synod::Member>>(), .policy = any<synod::QuorumPolicy>(), .found_alone = any<bool>(), .founding = any<synod::FoundingRule>(), .peers = any<std::vector<synod::Member>>(), .limits = any<synod::Limits>(), .voter = any<std::unique_ptr<synod::Voter>>(), .seed = any<std::uint64_t>(), .append_timeout = any<synod::Duration>(), .snapshot_every_bytes = any<std::uint64_t>(), .storage_retry = any<synod::Duration>(), .remembered_rounds = any<std::uint64_t>(), .retransmit_after = any<synod::Duration>(), .campaign_timeout = any<synod::Duration>(), .back_off = any<synod::Duration>(), .commit_delay = any<synod::Duration>(), .idle_interval = any<synod::Duration>(), .stickiness = any<synod::Duration>(), .quorum_timeout = any<synod::Duration>(), .lazy_after = any<synod::Duration>(), .acceptances_to_learners = any<bool>()};
  (void)synod::NodeOptions{any<synod::NodeId>(), any<std::string>(), any<std::vector<synod::Member>>(), any<synod::QuorumPolicy>(), any<bool>(), any<synod::FoundingRule>(), any<std::vector<synod::Member>>(), any<synod::Limits>(), any<std::unique_ptr<synod::Voter>>(), any<std::uint64_t>(), any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<bool>()};
  is_field<synod::NodeId>(any<synod::NodeStatus&>().id);
  is_field<synod::Incarnation>(any<synod::NodeStatus&>().incarnation);
  is_field<synod::Standing>(any<synod::NodeStatus&>().standing);
  is_field<synod::Participation>(any<synod::NodeStatus&>().participation);
  is_field<synod::PassiveReason>(any<synod::NodeStatus&>().passive_reason);
  is_field<synod::RoundNum>(any<synod::NodeStatus&>().applied);
  is_field<synod::RoundNum>(any<synod::NodeStatus&>().durably_applied);
  is_field<synod::RoundNum>(any<synod::NodeStatus&>().highest_seen);
  is_field<synod::CoordNum>(any<synod::NodeStatus&>().promised);
  is_field<synod::CoordNum>(any<synod::NodeStatus&>().mandate);
  is_field<std::uint64_t>(any<synod::NodeStatus&>().concurrency);
  is_field<std::uint64_t>(any<synod::NodeStatus&>().queued_appends);
  is_field<std::uint64_t>(any<synod::NodeStatus&>().rounds_in_flight);
  is_field<std::shared_ptr<const synod::Cluster>>(any<synod::NodeStatus&>().cluster);
  is_field<std::uint64_t>(any<synod::NodeStatus&>().further_losses);
  is_field<std::uint64_t>(any<synod::NodeStatus&>().log_digest);
  is_field<std::optional<std::uint64_t>>(any<synod::NodeStatus&>().state_digest);
  is_field<std::uint64_t>(any<synod::NodeStatus&>().storage_bytes);
  is_field<synod::RunnerStats>(any<synod::NodeStatus&>().stats);
  is_field<bool>(any<synod::NodeStatus&>().running);
  is_field<std::string>(any<synod::NodeStatus&>().stopped);
  is_type<synod::NodeStatus>();
  static_assert(std::semiregular<synod::NodeStatus>);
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
  gives<synod::StorageFactory>(synod::journal(any<std::string>()));
  gives<synod::StorageFactory>(synod::journal(any<std::string>(), any<synod::Copies>()));
  gives<synod::StorageFactory>(synod::memory());
}

void use_synod_outcome_keeper_hpp() {
  any<synod::OutcomeKeeper&>().expect(any<const synod::EntryId &>());
  any<synod::OutcomeKeeper&>().forget(any<const synod::EntryId &>());
  gives<bool>(any<const synod::OutcomeKeeper&>().present());
  gives<std::optional<std::uint64_t>>(any<const synod::OutcomeKeeper&>().digest());
  is_type<synod::OutcomeKeeper>();
  static_assert(std::derived_from<synod::OutcomeKeeper, synod::StateMachine>);
  { struct Own : synod::OutcomeKeeper { synod::ApplyResult apply(synod::RoundNum, const synod::Entry &) override; void skip(synod::RoundNum, const synod::Entry &, synod::SkipReason) override; std::shared_ptr<const synod::Cluster> cluster_at(synod::RoundNum) const override; std::uint64_t concurrency() const override; bool save(synod::Bytes &) const override; bool load(std::span<const std::byte>) override; void drop() override; void expect(const synod::EntryId &) override; void forget(const synod::EntryId &) override; bool present() const override; std::optional<std::uint64_t> digest() const override; }; static_assert(!std::is_abstract_v<Own>); }
}

void use_synod_posix_file_system_hpp() {
  static_assert(std::same_as<synod::PosixFileSystem::Post, absl::AnyInvocable<void (absl::AnyInvocable<void ()>)>>);
  (void)synod::PosixFileSystem(any<std::string>(), any<synod::PosixFileSystem::Post>());
  (void)synod::PosixFileSystem(any<std::string>(), any<synod::Runtime &>());
  any<synod::PosixFileSystem&>().lock(any<synod::FileSystem::Done>());
  any<synod::PosixFileSystem&>().list(any<synod::FileSystem::ListDone>());
  any<synod::PosixFileSystem&>().read(any<const std::string &>(), any<synod::FileSystem::ReadDone>());
  any<synod::PosixFileSystem&>().create(any<const std::string &>(), any<std::uint64_t>(), any<synod::FileSystem::Done>());
  any<synod::PosixFileSystem&>().write(any<const std::string &>(), any<std::uint64_t>(), any<std::span<const std::byte>>(), any<bool>(), any<synod::FileSystem::Done>());
  any<synod::PosixFileSystem&>().rename(any<const std::string &>(), any<const std::string &>(), any<synod::FileSystem::Done>());
  any<synod::PosixFileSystem&>().remove(any<const std::string &>(), any<synod::FileSystem::Done>());
  any<synod::PosixFileSystem&>().identify(any<const std::string &>(), any<synod::FileSystem::IdentifyDone>());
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

void use_synod_probe_names_hpp() {
  (void)synod::kMarkNames;
  (void)synod::kBuggifyNames;
}

void use_synod_record_hpp() {
  is_field<synod::Incarnation>(any<synod::IdentityRecord&>().incarnation);
  is_type<synod::IdentityRecord>();
  static_assert(std::semiregular<synod::IdentityRecord>);
  static_assert(std::equality_comparable<synod::IdentityRecord>);
  (void)synod::IdentityRecord{.incarnation = any<synod::Incarnation>()};
  (void)synod::IdentityRecord{any<synod::Incarnation>()};
  is_field<synod::GenesisMap>(any<synod::GenesisRecord&>().map);
  is_field<bool>(any<synod::GenesisRecord&>().complete);
  is_type<synod::GenesisRecord>();
  static_assert(std::semiregular<synod::GenesisRecord>);
  static_assert(std::equality_comparable<synod::GenesisRecord>);
  (void)synod::GenesisRecord{.map = any<synod::GenesisMap>(), .complete = any<bool>()};
  (void)synod::GenesisRecord{any<synod::GenesisMap>(), any<bool>()};
  is_field<synod::CoordNum>(any<synod::PromiseRecord&>().coord);
  is_type<synod::PromiseRecord>();
  static_assert(std::semiregular<synod::PromiseRecord>);
  static_assert(std::equality_comparable<synod::PromiseRecord>);
  (void)synod::PromiseRecord{.coord = any<synod::CoordNum>()};
  (void)synod::PromiseRecord{any<synod::CoordNum>()};
  is_field<synod::PlacedEntry>(any<synod::AcceptedRecord&>().placed);
  is_type<synod::AcceptedRecord>();
  static_assert(std::semiregular<synod::AcceptedRecord>);
  static_assert(std::equality_comparable<synod::AcceptedRecord>);
  (void)synod::AcceptedRecord{.placed = any<synod::PlacedEntry>()};
  (void)synod::AcceptedRecord{any<synod::PlacedEntry>()};
  is_field<synod::PlacedEntry>(any<synod::CommittedRecord&>().placed);
  is_type<synod::CommittedRecord>();
  static_assert(std::semiregular<synod::CommittedRecord>);
  static_assert(std::equality_comparable<synod::CommittedRecord>);
  (void)synod::CommittedRecord{.placed = any<synod::PlacedEntry>()};
  (void)synod::CommittedRecord{any<synod::PlacedEntry>()};
  is_field<synod::RoundNum>(any<synod::CommitMarkRecord&>().round);
  is_type<synod::CommitMarkRecord>();
  static_assert(std::semiregular<synod::CommitMarkRecord>);
  static_assert(std::equality_comparable<synod::CommitMarkRecord>);
  (void)synod::CommitMarkRecord{.round = any<synod::RoundNum>()};
  (void)synod::CommitMarkRecord{any<synod::RoundNum>()};
  is_field<synod::RoundNum>(any<synod::AdmissionRecord&>().votes_from);
  is_type<synod::AdmissionRecord>();
  static_assert(std::semiregular<synod::AdmissionRecord>);
  static_assert(std::equality_comparable<synod::AdmissionRecord>);
  (void)synod::AdmissionRecord{.votes_from = any<synod::RoundNum>()};
  (void)synod::AdmissionRecord{any<synod::RoundNum>()};
  is_field<synod::CoordNum>(any<synod::GenesisVoteRecord&>().promised);
  is_field<synod::CoordNum>(any<synod::GenesisVoteRecord&>().accepted_at);
  is_field<std::optional<synod::GenesisMap>>(any<synod::GenesisVoteRecord&>().accepted);
  is_type<synod::GenesisVoteRecord>();
  static_assert(std::semiregular<synod::GenesisVoteRecord>);
  static_assert(std::equality_comparable<synod::GenesisVoteRecord>);
  (void)synod::GenesisVoteRecord{.promised = any<synod::CoordNum>(), .accepted_at = any<synod::CoordNum>(), .accepted = any<std::optional<synod::GenesisMap>>()};
  (void)synod::GenesisVoteRecord{any<synod::CoordNum>(), any<synod::CoordNum>(), any<std::optional<synod::GenesisMap>>()};
  is_type<synod::ReplacementRecord>();
  static_assert(std::semiregular<synod::ReplacementRecord>);
  static_assert(std::equality_comparable<synod::ReplacementRecord>);
  (void)std::holds_alternative<synod::IdentityRecord>(any<synod::Record&>());
  (void)std::holds_alternative<synod::GenesisRecord>(any<synod::Record&>());
  (void)std::holds_alternative<synod::PromiseRecord>(any<synod::Record&>());
  (void)std::holds_alternative<synod::AcceptedRecord>(any<synod::Record&>());
  (void)std::holds_alternative<synod::CommittedRecord>(any<synod::Record&>());
  (void)std::holds_alternative<synod::CommitMarkRecord>(any<synod::Record&>());
  (void)std::holds_alternative<synod::AdmissionRecord>(any<synod::Record&>());
  (void)std::holds_alternative<synod::GenesisVoteRecord>(any<synod::Record&>());
  (void)std::holds_alternative<synod::ReplacementRecord>(any<synod::Record&>());
  gives<std::size_t>(synod::size_of(any<const synod::Record &>()));
}

void use_synod_replica_hpp() {
  is_field<synod::NodeId>(any<synod::Deliver&>().from);
  is_field<synod::Incarnation>(any<synod::Deliver&>().incarnation);
  is_field<synod::Message>(any<synod::Deliver&>().message);
  is_type<synod::Deliver>();
  static_assert(std::semiregular<synod::Deliver>);
  (void)synod::Deliver{.from = any<synod::NodeId>(), .incarnation = any<synod::Incarnation>(), .message = any<synod::Message>()};
  (void)synod::Deliver{any<synod::NodeId>(), any<synod::Incarnation>(), any<synod::Message>()};
  is_field<synod::Entry>(any<synod::Append&>().entry);
  is_field<synod::Importance>(any<synod::Append&>().importance);
  is_field<synod::RoundRange>(any<synod::Append&>().rounds);
  is_field<synod::Timestamp>(any<synod::Append&>().deadline);
  is_field<synod::NodeId>(any<synod::Append&>().on_behalf_of);
  is_type<synod::Append>();
  static_assert(std::semiregular<synod::Append>);
  (void)synod::Append{.entry = any<synod::Entry>(), .importance = any<synod::Importance>(), .rounds = any<synod::RoundRange>(), .deadline = any<synod::Timestamp>(), .on_behalf_of = any<synod::NodeId>()};
  (void)synod::Append{any<synod::Entry>(), any<synod::Importance>(), any<synod::RoundRange>(), any<synod::Timestamp>(), any<synod::NodeId>()};
  is_field<std::uint64_t>(any<synod::Read&>().ticket);
  is_field<synod::Timestamp>(any<synod::Read&>().deadline);
  is_type<synod::Read>();
  static_assert(std::semiregular<synod::Read>);
  (void)synod::Read{.ticket = any<std::uint64_t>(), .deadline = any<synod::Timestamp>()};
  (void)synod::Read{any<std::uint64_t>(), any<synod::Timestamp>()};
  is_field<synod::NodeId>(any<synod::FetchRange&>().peer);
  is_field<synod::RoundNum>(any<synod::FetchRange&>().first);
  is_field<synod::RoundNum>(any<synod::FetchRange&>().last);
  is_type<synod::FetchRange>();
  static_assert(std::semiregular<synod::FetchRange>);
  (void)synod::FetchRange{.peer = any<synod::NodeId>(), .first = any<synod::RoundNum>(), .last = any<synod::RoundNum>()};
  (void)synod::FetchRange{any<synod::NodeId>(), any<synod::RoundNum>(), any<synod::RoundNum>()};
  is_field<std::uint64_t>(any<synod::Written&>().sequence);
  is_type<synod::Written>();
  static_assert(std::semiregular<synod::Written>);
  (void)synod::Written{.sequence = any<std::uint64_t>()};
  (void)synod::Written{any<std::uint64_t>()};
  is_field<bool>(any<synod::StorageTrouble&>().trouble);
  is_field<std::string>(any<synod::StorageTrouble&>().why);
  is_type<synod::StorageTrouble>();
  static_assert(std::semiregular<synod::StorageTrouble>);
  (void)synod::StorageTrouble{.trouble = any<bool>(), .why = any<std::string>()};
  (void)synod::StorageTrouble{any<bool>(), any<std::string>()};
  is_type<synod::TakeSnapshot>();
  static_assert(std::semiregular<synod::TakeSnapshot>);
  is_field<synod::SnapshotPtr>(any<synod::InstallSnapshot&>().snapshot);
  is_type<synod::InstallSnapshot>();
  static_assert(std::semiregular<synod::InstallSnapshot>);
  (void)synod::InstallSnapshot{.snapshot = any<synod::SnapshotPtr>()};
  (void)synod::InstallSnapshot{any<synod::SnapshotPtr>()};
  is_field<synod::RoundNum>(any<synod::SnapshotSaved&>().round);
  is_type<synod::SnapshotSaved>();
  static_assert(std::semiregular<synod::SnapshotSaved>);
  (void)synod::SnapshotSaved{.round = any<synod::RoundNum>()};
  (void)synod::SnapshotSaved{any<synod::RoundNum>()};
  is_field<std::string>(any<synod::Eject&>().reason);
  is_type<synod::Eject>();
  static_assert(std::semiregular<synod::Eject>);
  (void)synod::Eject{.reason = any<std::string>()};
  (void)synod::Eject{any<std::string>()};
  is_type<synod::ShutDown>();
  static_assert(std::semiregular<synod::ShutDown>);
  is_type<synod::Tick>();
  static_assert(std::semiregular<synod::Tick>);
  (void)std::holds_alternative<synod::Deliver>(any<synod::Input&>());
  (void)std::holds_alternative<synod::Append>(any<synod::Input&>());
  (void)std::holds_alternative<synod::Read>(any<synod::Input&>());
  (void)std::holds_alternative<synod::FetchRange>(any<synod::Input&>());
  (void)std::holds_alternative<synod::Written>(any<synod::Input&>());
  (void)std::holds_alternative<synod::StorageTrouble>(any<synod::Input&>());
  (void)std::holds_alternative<synod::TakeSnapshot>(any<synod::Input&>());
  (void)std::holds_alternative<synod::InstallSnapshot>(any<synod::Input&>());
  (void)std::holds_alternative<synod::SnapshotSaved>(any<synod::Input&>());
  (void)std::holds_alternative<synod::Eject>(any<synod::Input&>());
  (void)std::holds_alternative<synod::ShutDown>(any<synod::Input&>());
  (void)std::holds_alternative<synod::Tick>(any<synod::Input&>());
  is_field<std::vector<synod::Outgoing>>(any<synod::Output&>().messages);
  is_field<std::vector<synod::Record>>(any<synod::Output&>().records);
  is_field<std::uint64_t>(any<synod::Output&>().sequence);
  is_field<std::vector<synod::Outgoing>>(any<synod::Output&>().after_records);
  is_field<std::vector<synod::Record>>(any<synod::Output&>().lazy_records);
  is_field<synod::Timestamp>(any<synod::Output&>().write_lazy_by);
  is_field<bool>(any<synod::Output&>().checkpoint);
  is_field<synod::RoundNum>(any<synod::Output&>().checkpoint_round);
  is_field<std::vector<synod::Event>>(any<synod::Output&>().events);
  any<synod::Output&>().clear();
  is_type<synod::Output>();
  static_assert(std::semiregular<synod::Output>);
  (void)synod::Output{.messages = any<std::vector<synod::Outgoing>>(), .records = any<std::vector<synod::Record>>(), .sequence = any<std::uint64_t>(), .after_records = any<std::vector<synod::Outgoing>>(), .lazy_records = any<std::vector<synod::Record>>(), .write_lazy_by = any<synod::Timestamp>(), .checkpoint = any<bool>(), .checkpoint_round = any<synod::RoundNum>(), .events = any<std::vector<synod::Event>>()};
  (void)synod::Output{any<std::vector<synod::Outgoing>>(), any<std::vector<synod::Record>>(), any<std::uint64_t>(), any<std::vector<synod::Outgoing>>(), any<std::vector<synod::Record>>(), any<synod::Timestamp>(), any<bool>(), any<synod::RoundNum>(), any<std::vector<synod::Event>>()};
  is_field<synod::NodeId>(any<synod::ReplicaOptions&>().id);
  is_field<synod::Incarnation>(any<synod::ReplicaOptions&>().incarnation);
  is_field<synod::Cluster>(any<synod::ReplicaOptions&>().founders);
  is_field<std::vector<synod::NodeId>>(any<synod::ReplicaOptions&>().peers);
  is_field<bool>(any<synod::ReplicaOptions&>().found_alone);
  is_field<synod::FoundingRule>(any<synod::ReplicaOptions&>().founding);
  is_field<std::uint64_t>(any<synod::ReplicaOptions&>().remembered_rounds);
  is_field<std::uint64_t>(any<synod::ReplicaOptions&>().seed);
  is_field<synod::Limits>(any<synod::ReplicaOptions&>().limits);
  is_field<synod::Duration>(any<synod::ReplicaOptions&>().retransmit_after);
  is_field<synod::Duration>(any<synod::ReplicaOptions&>().campaign_timeout);
  is_field<synod::Duration>(any<synod::ReplicaOptions&>().back_off);
  is_field<synod::Duration>(any<synod::ReplicaOptions&>().commit_delay);
  is_field<synod::Duration>(any<synod::ReplicaOptions&>().idle_interval);
  is_field<synod::Duration>(any<synod::ReplicaOptions&>().stickiness);
  is_field<synod::Duration>(any<synod::ReplicaOptions&>().quorum_timeout);
  is_field<synod::Duration>(any<synod::ReplicaOptions&>().lazy_after);
  is_field<bool>(any<synod::ReplicaOptions&>().acceptances_to_learners);
  is_type<synod::ReplicaOptions>();
  static_assert(std::semiregular<synod::ReplicaOptions>);
  (void)synod::ReplicaOptions{.id = any<synod::NodeId>(), .incarnation = any<synod::Incarnation>(), .founders = any<synod::Cluster>(), .peers = any<std::vector<synod::NodeId>>(), .found_alone = any<bool>(), .founding = any<synod::FoundingRule>(), .remembered_rounds = any<std::uint64_t>(), .seed = any<std::uint64_t>(), .limits = any<synod::Limits>(), .retransmit_after = any<synod::Duration>(), .campaign_timeout = any<synod::Duration>(), .back_off = any<synod::Duration>(), .commit_delay = any<synod::Duration>(), .idle_interval = any<synod::Duration>(), .stickiness = any<synod::Duration>(), .quorum_timeout = any<synod::Duration>(), .lazy_after = any<synod::Duration>(), .acceptances_to_learners = any<bool>()};
  (void)synod::ReplicaOptions{any<synod::NodeId>(), any<synod::Incarnation>(), any<synod::Cluster>(), any<std::vector<synod::NodeId>>(), any<bool>(), any<synod::FoundingRule>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::Limits>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<bool>()};
  is_field<std::vector<synod::Record>>(any<synod::Recovered&>().records);
  is_field<synod::SnapshotPtr>(any<synod::Recovered&>().snapshot);
  is_type<synod::Recovered>();
  static_assert(std::semiregular<synod::Recovered>);
  (void)synod::Recovered{.records = any<std::vector<synod::Record>>(), .snapshot = any<synod::SnapshotPtr>()};
  (void)synod::Recovered{any<std::vector<synod::Record>>(), any<synod::SnapshotPtr>()};
  is_field<synod::NodeId>(any<synod::ReplicaView&>().id);
  is_field<synod::Incarnation>(any<synod::ReplicaView&>().incarnation);
  is_field<synod::Standing>(any<synod::ReplicaView&>().standing);
  is_field<synod::Participation>(any<synod::ReplicaView&>().participation);
  is_field<synod::PassiveReason>(any<synod::ReplicaView&>().passive_reason);
  is_field<synod::RoundNum>(any<synod::ReplicaView&>().applied);
  is_field<synod::RoundNum>(any<synod::ReplicaView&>().durably_applied);
  is_field<synod::RoundNum>(any<synod::ReplicaView&>().highest_seen);
  is_field<synod::RoundNum>(any<synod::ReplicaView&>().retained_from);
  is_field<synod::CoordNum>(any<synod::ReplicaView&>().promised);
  is_field<synod::CoordNum>(any<synod::ReplicaView&>().mandate);
  is_field<synod::RoundNum>(any<synod::ReplicaView&>().mandate_from);
  is_field<std::uint64_t>(any<synod::ReplicaView&>().concurrency);
  is_field<std::uint64_t>(any<synod::ReplicaView&>().queued_appends);
  is_field<std::uint64_t>(any<synod::ReplicaView&>().rounds_in_flight);
  is_field<const synod::GenesisMap *>(any<synod::ReplicaView&>().genesis);
  is_field<std::shared_ptr<const synod::Cluster>>(any<synod::ReplicaView&>().cluster);
  is_field<std::uint64_t>(any<synod::ReplicaView&>().further_losses);
  is_field<std::uint64_t>(any<synod::ReplicaView&>().log_digest);
  is_type<synod::ReplicaView>();
  static_assert(std::semiregular<synod::ReplicaView>);
  (void)synod::Replica(any<const synod::ReplicaOptions &>(), any<synod::StateMachine &>(), any<synod::Voter &>(), any<synod::Recovered>(), any<synod::Timestamp>());
  any<synod::Replica&>().step(any<synod::Timestamp>(), any<synod::Input>());
  any<synod::Replica&>().take_output(any<synod::Output &>());
  gives<synod::Timestamp>(any<const synod::Replica&>().deadline());
  gives<synod::ReplicaView>(any<const synod::Replica&>().view());
  gives<std::string>(any<const synod::Replica&>().describe());
  any<const synod::Replica&>().check_invariants();
  is_type<synod::Replica>();
  gives<std::string>(synod::describe(any<const synod::Message &>()));
  gives<std::string>(synod::describe(any<const synod::Record &>()));
  gives<std::string>(synod::describe(any<const synod::Event &>()));
  gives<std::string>(synod::describe(any<const synod::Entry &>()));
}

void use_synod_retry_hpp() {
  gives<std::shared_ptr<synod::RetryPolicy>>(synod::do_not_retry());
  gives<std::shared_ptr<synod::RetryPolicy>>(synod::retry_bounded(any<std::uint32_t>()));
  gives<std::shared_ptr<synod::RetryPolicy>>(synod::retry_with_back_off(any<synod::Duration>(), any<synod::Duration>(), any<std::uint32_t>()));
  gives<std::shared_ptr<synod::RetryPolicy>>(synod::retry_until_deadline());
  gives<std::shared_ptr<synod::RetryPolicy>>(synod::retry_until_deadline(any<synod::Duration>()));
  gives<std::shared_ptr<synod::RetryPolicy>>(synod::retry_until_deadline(any<synod::Duration>(), any<synod::Duration>()));
}

void use_synod_runner_hpp() {
  is_field<synod::ClusterId>(any<synod::RunnerOptions&>().cluster);
  is_field<synod::ReplicaOptions>(any<synod::RunnerOptions&>().replica);
  is_field<synod::Duration>(any<synod::RunnerOptions&>().append_timeout);
  is_field<std::uint64_t>(any<synod::RunnerOptions&>().snapshot_every_bytes);
  is_field<synod::Duration>(any<synod::RunnerOptions&>().storage_retry);
  is_type<synod::RunnerOptions>();
  static_assert(std::semiregular<synod::RunnerOptions>);
  (void)synod::RunnerOptions{.cluster = any<synod::ClusterId>(), .replica = any<synod::ReplicaOptions>(), .append_timeout = any<synod::Duration>(), .snapshot_every_bytes = any<std::uint64_t>(), .storage_retry = any<synod::Duration>()};
  (void)synod::RunnerOptions{any<synod::ClusterId>(), any<synod::ReplicaOptions>(), any<synod::Duration>(), any<std::uint64_t>(), any<synod::Duration>()};
  is_field<std::uint64_t>(any<synod::RunnerStats&>().turns);
  is_field<std::uint64_t>(any<synod::RunnerStats&>().messages_sent);
  is_field<std::uint64_t>(any<synod::RunnerStats&>().messages_received);
  is_field<std::uint64_t>(any<synod::RunnerStats&>().writes);
  is_field<std::uint64_t>(any<synod::RunnerStats&>().records_written);
  is_field<std::uint64_t>(any<synod::RunnerStats&>().appends);
  is_field<std::uint64_t>(any<synod::RunnerStats&>().reads);
  is_type<synod::RunnerStats>();
  static_assert(std::semiregular<synod::RunnerStats>);
  (void)synod::RunnerStats{.turns = any<std::uint64_t>(), .messages_sent = any<std::uint64_t>(), .messages_received = any<std::uint64_t>(), .writes = any<std::uint64_t>(), .records_written = any<std::uint64_t>(), .appends = any<std::uint64_t>(), .reads = any<std::uint64_t>()};
  (void)synod::RunnerStats{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  (void)synod::Runner(any<synod::RunnerOptions>(), any<synod::Runtime &>(), any<synod::Storage &>(), any<synod::Communicator &>(), any<synod::StateMachine &>(), any<std::unique_ptr<synod::Voter>>(), any<std::vector<std::unique_ptr<synod::Decoration>>>());
  any<synod::Runner&>().start(any<absl::AnyInvocable<void (absl::Status)>>());
  any<synod::Runner&>().append(any<synod::AppendRequest>());
  any<synod::Runner&>().read(any<synod::ReadRequest>());
  any<synod::Runner&>().run_turn();
  any<synod::Runner&>().take_snapshot(any<absl::AnyInvocable<void (synod::SnapshotPtr)>>());
  any<synod::Runner&>().install_snapshot(any<synod::SnapshotPtr>());
  any<synod::Runner&>().eject(any<std::string>());
  any<synod::Runner&>().on_event(any<absl::AnyInvocable<void (const synod::Event &)>>());
  any<synod::Runner&>().shut_down(any<absl::AnyInvocable<void ()>>());
  any<synod::Runner&>().on_stopped(any<absl::AnyInvocable<void (absl::Status)>>());
  gives<synod::ReplicaView>(any<const synod::Runner&>().view());
  gives<const synod::RunnerStats &>(any<const synod::Runner&>().stats());
  gives<std::string>(any<const synod::Runner&>().describe());
  is_type<synod::Runner>();
}

void use_synod_runtime_hpp() {
  gives<synod::Timestamp>(any<synod::Runtime&>().now());
  any<synod::Runtime&>().post(any<absl::AnyInvocable<void ()>>());
  any<synod::Runtime&>().wake_at(any<synod::Timestamp>());
  any<synod::Runtime&>().on_wake(any<absl::AnyInvocable<void ()>>());
  is_type<synod::Runtime>();
  { struct Own : synod::Runtime { synod::Timestamp now() override; void post(absl::AnyInvocable<void ()>) override; void wake_at(synod::Timestamp) override; void on_wake(absl::AnyInvocable<void ()>) override; }; static_assert(!std::is_abstract_v<Own>); }
}

void use_synod_simulation_check_hpp() {
  { using synod::simulation::check; }
}

void use_synod_simulation_check_functions_hpp() {
  static_assert(std::same_as<synod::simulation::Complaint, std::optional<std::string>>);
  gives<synod::simulation::Complaint>(synod::simulation::complaint_of(any<bool>()));
  gives<synod::simulation::Complaint>(synod::simulation::complaint_of(any<synod::simulation::Complaint>()));
  { using synod::simulation::Rule; }
  { using synod::simulation::NodeState; }
  is_field<synod::NodeId>(any<synod::simulation::NodeState<Sample>&>().node);
  is_field<synod::RoundNum>(any<synod::simulation::NodeState<Sample>&>().applied);
  is_field<const Sample &>(any<synod::simulation::NodeState<Sample>&>().state);
  is_type<synod::simulation::NodeState<Sample>>();
  static_assert(std::copy_constructible<synod::simulation::NodeState<Sample>>);
  (void)synod::simulation::NodeState<Sample>{.node = any<synod::NodeId>(), .applied = any<synod::RoundNum>(), .state = any<const Sample &>()};
  (void)synod::simulation::NodeState<Sample>{any<synod::NodeId>(), any<synod::RoundNum>(), any<const Sample &>()};
  { using synod::simulation::EntrySource; }
  (void)synod::simulation::EntrySource<Sample>();
  gives<bool>(any<const synod::simulation::EntrySource<Sample>&>().operator bool());
  gives<typename Sample::Entry>(any<const synod::simulation::EntrySource<Sample>&>().operator()(any<synod::Prng &>()));
  is_type<synod::simulation::EntrySource<Sample>>();
  static_assert(std::semiregular<synod::simulation::EntrySource<Sample>>);
  { using synod::simulation::StateRule; }
  (void)synod::simulation::StateRule<Sample>();
  gives<bool>(any<const synod::simulation::StateRule<Sample>&>().operator bool());
  gives<synod::simulation::Complaint>(any<const synod::simulation::StateRule<Sample>&>().operator()(any<const Sample &>()));
  is_type<synod::simulation::StateRule<Sample>>();
  static_assert(std::semiregular<synod::simulation::StateRule<Sample>>);
  { using synod::simulation::ClusterRule; }
  static_assert(std::same_as<synod::simulation::ClusterRule<Sample>::States, std::vector<synod::simulation::NodeState<Sample>>>);
  (void)synod::simulation::ClusterRule<Sample>();
  gives<bool>(any<const synod::simulation::ClusterRule<Sample>&>().operator bool());
  gives<synod::simulation::Complaint>(any<const synod::simulation::ClusterRule<Sample>&>().operator()(any<const synod::simulation::ClusterRule<Sample>::States &>()));
  is_type<synod::simulation::ClusterRule<Sample>>();
  static_assert(std::semiregular<synod::simulation::ClusterRule<Sample>>);
  { using synod::simulation::StateReading; }
  (void)synod::simulation::StateReading<Sample>();
  gives<bool>(any<const synod::simulation::StateReading<Sample>&>().operator bool());
  gives<std::string>(any<const synod::simulation::StateReading<Sample>&>().operator()(any<const Sample &>(), any<std::uint64_t>()));
  is_type<synod::simulation::StateReading<Sample>>();
  static_assert(std::semiregular<synod::simulation::StateReading<Sample>>);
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

void use_synod_simulation_check_seeds_hpp() {
  gives<synod::simulation::StateCounts>(any<const synod::simulation::StateObserver&>().compared());
  gives<std::optional<std::string>>(any<synod::simulation::StateObserver&>().replay_log());
  gives<bool>(any<const synod::simulation::StateObserver&>().is_broken());
  is_type<synod::simulation::StateObserver>();
  static_assert(std::derived_from<synod::simulation::StateObserver, synod::simulation::Observer>);
  { struct Own : synod::simulation::StateObserver { std::unique_ptr<synod::StateMachine> make_state(synod::NodeId) override; synod::Entry make_entry(std::uint64_t) override; synod::simulation::StateCounts compared() const override; std::optional<std::string> replay_log() override; }; static_assert(!std::is_abstract_v<Own>); }
  static_assert(std::same_as<synod::simulation::MakeStateObserver, std::function<std::unique_ptr<synod::simulation::StateObserver> (std::uint64_t)>>);
  gives<synod::simulation::CheckResult>(synod::simulation::check_seeds(any<synod::simulation::SimulationOptions>(), any<std::uint64_t>(), any<const synod::simulation::MakeStateObserver &>(), any<const std::source_location &>()));
  gives<std::string>(synod::simulation::test_name_of(any<std::string_view>()));
}

void use_synod_simulation_checker_hpp() {
  gives<synod::simulation::ClientView>(synod::simulation::ClientView::kUnknown);
  gives<synod::simulation::ClientView>(synod::simulation::ClientView::kDidNotHappen);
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
  any<synod::simulation::Checker&>().on_started(any<synod::NodeId>());
  any<synod::simulation::Checker&>().on_applied(any<synod::NodeId>(), any<synod::RoundNum>(), any<const synod::Entry &>(), any<std::optional<synod::SkipReason>>());
  any<synod::simulation::Checker&>().on_applied(any<synod::NodeId>(), any<synod::RoundNum>(), any<const synod::Entry &>(), any<std::optional<synod::SkipReason>>(), any<std::uint64_t>());
  any<synod::simulation::Checker&>().on_state_loaded(any<synod::NodeId>());
  any<synod::simulation::Checker&>().on_installed(any<synod::NodeId>(), any<synod::RoundNum>());
  any<synod::simulation::Checker&>().on_digest(any<synod::NodeId>(), any<synod::RoundNum>(), any<std::uint64_t>());
  any<synod::simulation::Checker&>().on_cluster(any<synod::NodeId>(), any<synod::RoundNum>(), any<std::shared_ptr<const synod::Cluster>>());
  any<synod::simulation::Checker&>().on_removal_complete(any<synod::NodeId>(), any<synod::RoundNum>());
  any<synod::simulation::Checker&>().on_vote(any<synod::NodeId>(), any<synod::Incarnation>(), any<const synod::Message &>());
  any<synod::simulation::Checker&>().on_append(any<const synod::EntryId &>());
  any<synod::simulation::Checker&>().on_acknowledged(any<const synod::EntryId &>(), any<synod::RoundNum>());
  any<synod::simulation::Checker&>().on_failed(any<const synod::EntryId &>(), any<synod::simulation::ClientView>());
  gives<synod::RoundNum>(any<const synod::simulation::Checker&>().read_begins());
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
  any<synod::simulation::Checker&>().violation(any<const std::string &>(), any<const std::string &>());
  any<synod::simulation::Checker&>().finish();
  gives<bool>(any<const synod::simulation::Checker&>().ok());
  gives<const std::vector<std::string> &>(any<const synod::simulation::Checker&>().violations());
  gives<synod::RoundNum>(any<const synod::simulation::Checker&>().settled_to());
  gives<synod::RoundNum>(any<const synod::simulation::Checker&>().effect_of(any<const synod::EntryId &>()));
  gives<std::uint64_t>(any<const synod::simulation::Checker&>().rounds_chosen());
  is_type<synod::simulation::Checker>();
  static_assert(std::copyable<synod::simulation::Checker>);
  gives<std::uint64_t>(synod::simulation::fingerprint(any<const synod::Entry &>()));
}

void use_synod_simulation_client_history_hpp() {
  gives<const std::uint64_t>(synod::simulation::ClientHistory::kNever);
  is_field<std::uint64_t>(any<synod::simulation::ClientHistory::Append&>().client);
  is_field<synod::EntryId>(any<synod::simulation::ClientHistory::Append&>().id);
  is_field<std::uint64_t>(any<synod::simulation::ClientHistory::Append&>().invoked);
  is_field<std::uint64_t>(any<synod::simulation::ClientHistory::Append&>().returned);
  is_field<synod::RoundNum>(any<synod::simulation::ClientHistory::Append&>().round);
  is_field<std::uint64_t>(any<synod::simulation::ClientHistory::Append&>().undecided);
  gives<bool>(any<const synod::simulation::ClientHistory::Append&>().did_not_happen());
  is_type<synod::simulation::ClientHistory::Append>();
  static_assert(std::semiregular<synod::simulation::ClientHistory::Append>);
  (void)synod::simulation::ClientHistory::Append{.client = any<std::uint64_t>(), .id = any<synod::EntryId>(), .invoked = any<std::uint64_t>(), .returned = any<std::uint64_t>(), .round = any<synod::RoundNum>(), .undecided = any<std::uint64_t>()};
  (void)synod::simulation::ClientHistory::Append{any<std::uint64_t>(), any<synod::EntryId>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::RoundNum>(), any<std::uint64_t>()};
  is_field<std::uint64_t>(any<synod::simulation::ClientHistory::Read&>().client);
  is_field<std::uint64_t>(any<synod::simulation::ClientHistory::Read&>().invoked);
  is_field<std::uint64_t>(any<synod::simulation::ClientHistory::Read&>().returned);
  is_field<synod::NodeId>(any<synod::simulation::ClientHistory::Read&>().node);
  is_field<synod::RoundNum>(any<synod::simulation::ClientHistory::Read&>().applied);
  is_field<std::uint64_t>(any<synod::simulation::ClientHistory::Read&>().seed);
  is_field<std::string>(any<synod::simulation::ClientHistory::Read&>().text);
  is_type<synod::simulation::ClientHistory::Read>();
  static_assert(std::semiregular<synod::simulation::ClientHistory::Read>);
  (void)synod::simulation::ClientHistory::Read{.client = any<std::uint64_t>(), .invoked = any<std::uint64_t>(), .returned = any<std::uint64_t>(), .node = any<synod::NodeId>(), .applied = any<synod::RoundNum>(), .seed = any<std::uint64_t>(), .text = any<std::string>()};
  (void)synod::simulation::ClientHistory::Read{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::NodeId>(), any<synod::RoundNum>(), any<std::uint64_t>(), any<std::string>()};
  gives<std::uint64_t>(any<synod::simulation::ClientHistory&>().now());
  any<synod::simulation::ClientHistory&>().append_begins(any<std::uint64_t>(), any<const synod::EntryId &>());
  any<synod::simulation::ClientHistory&>().append_ends(any<const synod::EntryId &>(), any<const absl::StatusOr<synod::AppendReceipt> &>());
  any<synod::simulation::ClientHistory&>().read_begins(any<std::uint64_t>());
  gives<synod::simulation::ClientHistory::Read &>(any<synod::simulation::ClientHistory&>().read_ends(any<std::uint64_t>(), any<synod::NodeId>(), any<synod::RoundNum>()));
  gives<const std::vector<synod::simulation::ClientHistory::Append> &>(any<const synod::simulation::ClientHistory&>().appends());
  gives<const std::vector<synod::simulation::ClientHistory::Read> &>(any<const synod::simulation::ClientHistory&>().reads());
  is_type<synod::simulation::ClientHistory>();
  static_assert(std::semiregular<synod::simulation::ClientHistory>);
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
  is_field<std::function<synod::Payload (std::uint64_t)>>(any<synod::simulation::SimulationOptions&>().payload);
  is_field<synod::simulation::Observer *>(any<synod::simulation::SimulationOptions&>().observer);
  is_field<bool>(any<synod::simulation::SimulationOptions&>().buggify);
  is_field<std::optional<std::vector<std::uint64_t>>>(any<synod::simulation::SimulationOptions&>().strikes);
  is_field<synod::Duration>(any<synod::simulation::SimulationOptions&>().until);
  is_field<synod::simulation::Timeline>(any<synod::simulation::SimulationOptions&>().timeline);
  is_field<std::function<void (std::string_view)>>(any<synod::simulation::SimulationOptions&>().trace);
  is_type<synod::simulation::SimulationOptions>();
  static_assert(std::semiregular<synod::simulation::SimulationOptions>);
  (void)synod::simulation::SimulationOptions{.seed = any<std::uint64_t>(), .nodes = any<std::uint64_t>(), .entries = any<std::uint64_t>(), .concurrency = any<std::uint64_t>(), .faults = any<synod::simulation::Faults>(), .exactly = any<bool>(), .policy = any<synod::QuorumPolicy>(), .replica = any<synod::ReplicaOptions>(), .snapshot_every_bytes = any<std::uint64_t>(), .state = any<std::function<std::unique_ptr<synod::StateMachine> ()>>(), .decorations = any<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(), .voter = any<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(), .payload = any<std::function<synod::Payload (std::uint64_t)>>(), .observer = any<synod::simulation::Observer *>(), .buggify = any<bool>(), .strikes = any<std::optional<std::vector<std::uint64_t>>>(), .until = any<synod::Duration>(), .timeline = any<synod::simulation::Timeline>(), .trace = any<std::function<void (std::string_view)>>()};
  (void)synod::simulation::SimulationOptions{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::simulation::Faults>(), any<bool>(), any<synod::QuorumPolicy>(), any<synod::ReplicaOptions>(), any<std::uint64_t>(), any<std::function<std::unique_ptr<synod::StateMachine> ()>>(), any<std::function<std::vector<std::unique_ptr<synod::Decoration>> (synod::NodeId)>>(), any<std::function<std::unique_ptr<synod::Voter> (synod::NodeId)>>(), any<std::function<synod::Payload (std::uint64_t)>>(), any<synod::simulation::Observer *>(), any<bool>(), any<std::optional<std::vector<std::uint64_t>>>(), any<synod::Duration>(), any<synod::simulation::Timeline>(), any<std::function<void (std::string_view)>>()};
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
  (void)synod::simulation::Report{.violations = any<std::vector<std::string>>(), .seed = any<std::uint64_t>(), .replay = any<std::string>(), .faults = any<std::string>(), .trace_hash = any<std::uint64_t>(), .messages = any<std::uint64_t>(), .rounds = any<std::uint64_t>(), .chosen = any<std::uint64_t>(), .appends = any<std::uint64_t>(), .acknowledged = any<std::uint64_t>(), .reads = any<std::uint64_t>(), .mandates = any<std::uint64_t>(), .checked = any<synod::simulation::HistoryCounts>(), .struck = any<synod::simulation::FaultCounts>(), .strikes = any<std::vector<synod::simulation::Strike>>(), .damage = any<synod::simulation::DamageCounts>(), .simulated = any<synod::Duration>(), .probes = any<synod::ProbeCounts>(), .core = any<std::uint64_t>(), .unrecoverable = any<std::string>()};
  (void)synod::simulation::Report{any<std::vector<std::string>>(), any<std::uint64_t>(), any<std::string>(), any<std::string>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<synod::simulation::HistoryCounts>(), any<synod::simulation::FaultCounts>(), any<std::vector<synod::simulation::Strike>>(), any<synod::simulation::DamageCounts>(), any<synod::Duration>(), any<synod::ProbeCounts>(), any<std::uint64_t>(), any<std::string>()};
  gives<std::string>(synod::simulation::replay_line(any<const synod::simulation::SimulationOptions &>()));
  gives<synod::simulation::Report>(synod::simulation::simulate(any<const synod::simulation::SimulationOptions &>()));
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
  (void)synod::simulation::ListState();
  (void)synod::simulation::ListState(any<std::uint64_t>());
  gives<std::string>(synod::simulation::ListState::command(any<const synod::Cluster &>()));
  gives<std::string>(synod::simulation::ListState::command(any<std::uint64_t>()));
  gives<synod::ApplyResult>(any<synod::simulation::ListState&>().apply(any<synod::RoundNum>(), any<const synod::Entry &>()));
  any<synod::simulation::ListState&>().skip(any<synod::RoundNum>(), any<const synod::Entry &>(), any<synod::SkipReason>());
  gives<std::shared_ptr<const synod::Cluster>>(any<const synod::simulation::ListState&>().cluster_at(any<synod::RoundNum>()));
  gives<std::uint64_t>(any<const synod::simulation::ListState&>().concurrency());
  gives<bool>(any<const synod::simulation::ListState&>().save(any<synod::Bytes &>()));
  gives<bool>(any<synod::simulation::ListState&>().load(any<std::span<const std::byte>>()));
  any<synod::simulation::ListState&>().drop();
  gives<synod::RoundNum>(any<const synod::simulation::ListState&>().applied());
  gives<const std::vector<synod::simulation::ListState::Item> &>(any<const synod::simulation::ListState&>().items());
  is_type<synod::simulation::ListState>();
  static_assert(std::semiregular<synod::simulation::ListState>);
  static_assert(std::derived_from<synod::simulation::ListState, synod::StateMachine>);
}

void use_synod_simulation_machine_noise_hpp() {
  (void)synod::simulation::HeapNoise(any<synod::Prng>());
  any<synod::simulation::HeapNoise&>().stir();
  is_type<synod::simulation::HeapNoise>();
  static_assert(std::movable<synod::simulation::HeapNoise>);
  synod::simulation::fill_memory(any<void *>(), any<std::size_t>(), any<std::byte>());
  { using synod::simulation::make_in_used_memory; }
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
  is_type<synod::simulation::ClientCall>();
  static_assert(std::semiregular<synod::simulation::ClientCall>);
  (void)synod::simulation::ClientCall{.client = any<std::uint64_t>(), .node = any<synod::NodeId>()};
  (void)synod::simulation::ClientCall{any<std::uint64_t>(), any<synod::NodeId>()};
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

void use_synod_simulation_probed_state_hpp() {
  { using synod::simulation::ProbedState; }
  static_assert(std::same_as<synod::simulation::ProbedState<Sample>::Outcome, typename Sample::Outcome>);
  any<synod::simulation::ProbedState<Sample>::Watcher&>().on_settled(any<synod::simulation::ProbedState<Sample> &>(), any<synod::RoundNum>(), any<const synod::Entry &>(), any<std::optional<synod::SkipReason>>(), any<const std::optional<synod::simulation::ProbedState<Sample>::Outcome> &>());
  any<synod::simulation::ProbedState<Sample>::Watcher&>().on_ejected(any<synod::simulation::ProbedState<Sample> &>(), any<synod::RoundNum>(), any<const synod::Entry &>(), any<const std::string &>());
  any<synod::simulation::ProbedState<Sample>::Watcher&>().on_loaded(any<synod::simulation::ProbedState<Sample> &>(), any<bool>());
  any<synod::simulation::ProbedState<Sample>::Watcher&>().on_gone(any<synod::simulation::ProbedState<Sample> &>());
  is_type<synod::simulation::ProbedState<Sample>::Watcher>();
  { struct Own : synod::simulation::ProbedState<Sample>::Watcher { void on_settled(synod::simulation::ProbedState<Sample> &, synod::RoundNum, const synod::Entry &, std::optional<synod::SkipReason>, const std::optional<synod::simulation::ProbedState<Sample>::Outcome> &) override; void on_ejected(synod::simulation::ProbedState<Sample> &, synod::RoundNum, const synod::Entry &, const std::string &) override; void on_loaded(synod::simulation::ProbedState<Sample> &, bool) override; void on_gone(synod::simulation::ProbedState<Sample> &) override; }; static_assert(!std::is_abstract_v<Own>); }
  (void)synod::simulation::ProbedState<Sample>(any<synod::NodeId>(), any<std::unique_ptr<Sample>>(), any<synod::simulation::ProbedState<Sample>::Watcher &>(), any<synod::Prng>());
  gives<synod::NodeId>(any<const synod::simulation::ProbedState<Sample>&>().node());
  gives<synod::StateAdapter<Sample> &>(any<synod::simulation::ProbedState<Sample>&>().adapter());
  gives<synod::ApplyResult>(any<synod::simulation::ProbedState<Sample>&>().apply(any<synod::RoundNum>(), any<const synod::Entry &>()));
  any<synod::simulation::ProbedState<Sample>&>().skip(any<synod::RoundNum>(), any<const synod::Entry &>(), any<synod::SkipReason>());
  gives<std::shared_ptr<const synod::Cluster>>(any<const synod::simulation::ProbedState<Sample>&>().cluster_at(any<synod::RoundNum>()));
  gives<std::uint64_t>(any<const synod::simulation::ProbedState<Sample>&>().concurrency());
  gives<bool>(any<const synod::simulation::ProbedState<Sample>&>().save(any<synod::Bytes &>()));
  gives<bool>(any<synod::simulation::ProbedState<Sample>&>().load(any<std::span<const std::byte>>()));
  any<synod::simulation::ProbedState<Sample>&>().drop();
  is_type<synod::simulation::ProbedState<Sample>>();
  static_assert(std::derived_from<synod::simulation::ProbedState<Sample>, synod::StateMachine>);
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

void use_synod_simulation_rehearsal_hpp() {
  { using synod::simulation::Rehearsal; }
  static_assert(std::same_as<synod::simulation::Rehearsal<Sample>::Outcome, typename Sample::Outcome>);
  (void)synod::simulation::Rehearsal<Sample>(any<const synod::simulation::CheckOptions<Sample> &>(), any<std::uint64_t>());
  gives<std::unique_ptr<synod::StateMachine>>(any<synod::simulation::Rehearsal<Sample>&>().make_state(any<synod::NodeId>()));
  gives<synod::Entry>(any<synod::simulation::Rehearsal<Sample>&>().make_entry(any<std::uint64_t>()));
  gives<std::string>(any<const synod::simulation::Rehearsal<Sample>&>().describe(any<const synod::Entry &>()));
  any<synod::simulation::Rehearsal<Sample>&>().on_append(any<const synod::simulation::ClientCall &>(), any<const synod::Entry &>());
  any<synod::simulation::Rehearsal<Sample>&>().on_append_answer(any<const synod::simulation::ClientCall &>(), any<const synod::Entry &>(), any<const absl::StatusOr<synod::AppendReceipt> &>());
  any<synod::simulation::Rehearsal<Sample>&>().on_read(any<const synod::simulation::ClientCall &>());
  any<synod::simulation::Rehearsal<Sample>&>().on_read_answer(any<const synod::simulation::ClientCall &>(), any<synod::RoundNum>());
  any<synod::simulation::Rehearsal<Sample>&>().finish();
  gives<synod::simulation::HistoryCounts>(any<const synod::simulation::Rehearsal<Sample>&>().counts());
  gives<synod::simulation::StateCounts>(any<const synod::simulation::Rehearsal<Sample>&>().compared());
  gives<std::optional<std::string>>(any<synod::simulation::Rehearsal<Sample>&>().replay_log());
  is_type<synod::simulation::Rehearsal<Sample>>();
  static_assert(std::copy_constructible<synod::simulation::Rehearsal<Sample>>);
  static_assert(std::derived_from<synod::simulation::Rehearsal<Sample>, synod::simulation::StateObserver>);
}

void use_synod_simulation_restored_copy_hpp() {
  gives<std::string>(synod::simulation::members_not_restored(any<std::span<const std::byte>>(), any<std::span<const std::byte>>(), any<std::span<const std::byte>>()));
  is_field<std::string>(any<synod::simulation::CopyDifference&>().rule);
  is_field<std::string>(any<synod::simulation::CopyDifference&>().text);
  is_type<synod::simulation::CopyDifference>();
  static_assert(std::semiregular<synod::simulation::CopyDifference>);
  (void)synod::simulation::CopyDifference{.rule = any<std::string>(), .text = any<std::string>()};
  (void)synod::simulation::CopyDifference{any<std::string>(), any<std::string>()};
  { using synod::simulation::RestoredCopy; }
  static_assert(std::same_as<synod::simulation::RestoredCopy<Sample>::Outcome, typename Sample::Outcome>);
  gives<const std::uint64_t>(synod::simulation::RestoredCopy<Sample>::kRounds);
  (void)synod::simulation::RestoredCopy<Sample>(any<const Sample &>(), any<const synod::Bytes &>(), any<synod::RoundNum>(), any<const synod::EntryId &>());
  any<synod::simulation::RestoredCopy<Sample>&>().apply(any<synod::RoundNum>(), any<const synod::Entry &>());
  any<synod::simulation::RestoredCopy<Sample>&>().skip(any<synod::RoundNum>(), any<const synod::Entry &>(), any<synod::SkipReason>());
  gives<bool>(any<const synod::simulation::RestoredCopy<Sample>&>().is_over(any<synod::RoundNum>()));
  gives<std::optional<synod::simulation::CopyDifference>>(any<synod::simulation::RestoredCopy<Sample>&>().difference(any<const synod::StateAdapter<Sample> &>(), any<synod::RoundNum>(), any<const std::optional<synod::simulation::RestoredCopy<Sample>::Outcome> &>(), any<const synod::Bytes *>(), any<const synod::simulation::StateReading<Sample> &>()));
  is_type<synod::simulation::RestoredCopy<Sample>>();
}

void use_synod_simulation_round_order_hpp() {
  is_field<synod::RoundNum>(any<synod::simulation::RoundPlace&>().round);
  is_field<bool>(any<synod::simulation::RoundPlace&>().reads);
  is_field<std::uint64_t>(any<synod::simulation::RoundPlace&>().invoked);
  is_field<std::uint64_t>(any<synod::simulation::RoundPlace&>().returned);
  is_type<synod::simulation::RoundPlace>();
  static_assert(std::semiregular<synod::simulation::RoundPlace>);
  (void)synod::simulation::RoundPlace{.round = any<synod::RoundNum>(), .reads = any<bool>(), .invoked = any<std::uint64_t>(), .returned = any<std::uint64_t>()};
  (void)synod::simulation::RoundPlace{any<synod::RoundNum>(), any<bool>(), any<std::uint64_t>(), any<std::uint64_t>()};
  gives<synod::simulation::RoundOrderFault::Kind>(synod::simulation::RoundOrderFault::Kind::kTwoInOneRound);
  gives<synod::simulation::RoundOrderFault::Kind>(synod::simulation::RoundOrderFault::Kind::kAgainstTime);
  gives<synod::simulation::RoundOrderFault::Kind>(synod::simulation::RoundOrderFault::Kind::kWrongAnswer);
  is_field<synod::simulation::RoundOrderFault::Kind>(any<synod::simulation::RoundOrderFault&>().kind);
  is_field<std::size_t>(any<synod::simulation::RoundOrderFault&>().first);
  is_field<std::size_t>(any<synod::simulation::RoundOrderFault&>().second);
  is_type<synod::simulation::RoundOrderFault>();
  static_assert(std::semiregular<synod::simulation::RoundOrderFault>);
  (void)synod::simulation::RoundOrderFault{.kind = any<synod::simulation::RoundOrderFault::Kind>(), .first = any<std::size_t>(), .second = any<std::size_t>()};
  (void)synod::simulation::RoundOrderFault{any<synod::simulation::RoundOrderFault::Kind>(), any<std::size_t>(), any<std::size_t>()};
  gives<std::vector<std::size_t>>(synod::simulation::in_round_order(any<const std::vector<synod::simulation::RoundPlace> &>()));
  gives<std::optional<synod::simulation::RoundOrderFault>>(synod::simulation::find_disorder(any<const std::vector<synod::simulation::RoundPlace> &>()));
  { using synod::simulation::check_round_order; }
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
  is_field<bool>(any<synod::DiskFaults&>().hung);
  is_field<synod::Duration>(any<synod::DiskFaults&>().delay_min);
  is_field<synod::Duration>(any<synod::DiskFaults&>().delay_max);
  is_field<bool>(any<synod::DiskFaults&>().reorders);
  is_field<bool>(any<synod::DiskFaults&>().tears);
  is_type<synod::DiskFaults>();
  static_assert(std::semiregular<synod::DiskFaults>);
  (void)synod::DiskFaults{.read_errors = any<std::uint64_t>(), .write_errors = any<std::uint64_t>(), .open_errors = any<std::uint64_t>(), .rename_errors = any<std::uint64_t>(), .sync_errors = any<std::uint64_t>(), .capacity = any<std::optional<std::uint64_t>>(), .hung = any<bool>(), .delay_min = any<synod::Duration>(), .delay_max = any<synod::Duration>(), .reorders = any<bool>(), .tears = any<bool>()};
  (void)synod::DiskFaults{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::optional<std::uint64_t>>(), any<bool>(), any<synod::Duration>(), any<synod::Duration>(), any<bool>(), any<bool>()};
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
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().nobody_there);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().refused);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().replayed);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().bursts);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().held);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().queued);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().mutated);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().mended);
  is_field<std::uint64_t>(any<synod::simulation::NetworkStats&>().forged);
  is_type<synod::simulation::NetworkStats>();
  static_assert(std::semiregular<synod::simulation::NetworkStats>);
  (void)synod::simulation::NetworkStats{.sent = any<std::uint64_t>(), .delivered = any<std::uint64_t>(), .lost = any<std::uint64_t>(), .duplicated = any<std::uint64_t>(), .stragglers = any<std::uint64_t>(), .cut = any<std::uint64_t>(), .nobody_there = any<std::uint64_t>(), .refused = any<std::uint64_t>(), .replayed = any<std::uint64_t>(), .bursts = any<std::uint64_t>(), .held = any<std::uint64_t>(), .queued = any<std::uint64_t>(), .mutated = any<std::uint64_t>(), .mended = any<std::uint64_t>(), .forged = any<std::uint64_t>()};
  (void)synod::simulation::NetworkStats{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  static_assert(std::same_as<synod::simulation::SimulatedNetwork::Observer, std::function<void (synod::NodeId, const synod::Received &, std::span<const std::byte>)>>);
  static_assert(std::same_as<synod::simulation::SimulatedNetwork::Watch, std::function<void (synod::simulation::Happening, std::uint64_t, synod::NodeId, synod::NodeId, const synod::Message *)>>);
  (void)synod::simulation::SimulatedNetwork(any<synod::simulation::Scheduler &>(), any<std::uint64_t>(), any<synod::simulation::NetworkConditions>(), any<const synod::Limits &>());
  any<synod::simulation::SimulatedNetwork&>().add(any<synod::NodeId>(), any<synod::simulation::Lane &>());
  gives<std::unique_ptr<synod::Communicator>>(any<synod::simulation::SimulatedNetwork&>().connect(any<synod::NodeId>()));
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
  any<synod::simulation::SimulatedRuntime&>().set_clock(any<synod::Timestamp>());
  gives<synod::Timestamp>(any<const synod::simulation::SimulatedRuntime&>().local(any<synod::Timestamp>()));
  gives<const synod::simulation::ClockDrift &>(any<const synod::simulation::SimulatedRuntime&>().drift());
  gives<synod::Timestamp>(any<const synod::simulation::SimulatedRuntime&>().true_time(any<synod::Timestamp>()));
  is_type<synod::simulation::SimulatedRuntime>();
  static_assert(std::move_constructible<synod::simulation::SimulatedRuntime>);
  static_assert(std::derived_from<synod::simulation::SimulatedRuntime, synod::Runtime>);
}

void use_synod_simulation_state_ledger_hpp() {
  gives<const std::uint64_t>(synod::simulation::StateLedger::kSmallBytes);
  gives<const std::uint64_t>(synod::simulation::StateLedger::kKeptBytes);
  is_field<synod::NodeId>(any<synod::simulation::StateLedger::Look&>().node);
  is_field<std::uint64_t>(any<synod::simulation::StateLedger::Look&>().print);
  is_field<synod::Bytes>(any<synod::simulation::StateLedger::Look&>().bytes);
  is_type<synod::simulation::StateLedger::Look>();
  static_assert(std::semiregular<synod::simulation::StateLedger::Look>);
  (void)synod::simulation::StateLedger::Look{.node = any<synod::NodeId>(), .print = any<std::uint64_t>(), .bytes = any<synod::Bytes>()};
  (void)synod::simulation::StateLedger::Look{any<synod::NodeId>(), any<std::uint64_t>(), any<synod::Bytes>()};
  gives<bool>(any<const synod::simulation::StateLedger&>().is_due(any<synod::NodeId>(), any<synod::RoundNum>()));
  gives<const synod::simulation::StateLedger::Look *>(any<synod::simulation::StateLedger&>().enter(any<synod::NodeId>(), any<synod::RoundNum>(), any<const synod::Bytes &>()));
  any<synod::simulation::StateLedger&>().agree(any<synod::NodeId>(), any<synod::RoundNum>());
  gives<synod::RoundNum>(any<const synod::simulation::StateLedger&>().agreed(any<synod::NodeId>()));
  gives<std::uint64_t>(any<const synod::simulation::StateLedger&>().compared());
  gives<std::optional<synod::NodeId>>(any<synod::simulation::StateLedger&>().enter_digest(any<synod::NodeId>(), any<synod::RoundNum>(), any<std::uint64_t>()));
  is_type<synod::simulation::StateLedger>();
  static_assert(std::semiregular<synod::simulation::StateLedger>);
}

void use_synod_simulation_timeline_hpp() {
  gives<synod::simulation::Happening>(synod::simulation::Happening::kSent);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kDelivered);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kLost);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kCut);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kDuplicated);
  gives<synod::simulation::Happening>(synod::simulation::Happening::kNobodyThere);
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

void use_synod_simulation_value_text_hpp() {
  { using synod::simulation::Streamable; }
  { using synod::simulation::Comparable; }
  { using synod::simulation::same_values; }
  gives<std::string>(synod::simulation::hexadecimal(any<std::span<const std::byte>>()));
  gives<std::string>(synod::simulation::hexadecimal(any<std::span<const std::byte>>(), any<std::size_t>()));
  gives<std::string>(synod::simulation::first_difference(any<std::span<const std::byte>>(), any<std::span<const std::byte>>()));
  { using synod::simulation::text_of; }
}

void use_synod_snapshot_hpp() {
  is_field<synod::RoundNum>(any<synod::Snapshot&>().round);
  is_field<synod::Bytes>(any<synod::Snapshot&>().bytes);
  is_type<synod::Snapshot>();
  static_assert(std::semiregular<synod::Snapshot>);
  (void)synod::Snapshot{.round = any<synod::RoundNum>(), .bytes = any<synod::Bytes>()};
  (void)synod::Snapshot{any<synod::RoundNum>(), any<synod::Bytes>()};
  static_assert(std::same_as<synod::SnapshotPtr, std::shared_ptr<const synod::Snapshot>>);
}

void use_synod_state_hpp() {
  is_field<synod::RoundNum>(any<synod::ApplyContext&>().round);
  is_field<synod::EntryId>(any<synod::ApplyContext&>().id);
  is_type<synod::ApplyContext>();
  static_assert(std::semiregular<synod::ApplyContext>);
  (void)synod::ApplyContext{.round = any<synod::RoundNum>(), .id = any<synod::EntryId>()};
  (void)synod::ApplyContext{any<synod::RoundNum>(), any<synod::EntryId>()};
  gives<const std::uint64_t>(synod::kDefaultConcurrency);
  { using synod::Component; }
  { using synod::NamesEntryType; }
  { using synod::NamesOutcomeType; }
  { using synod::HasEntryId; }
  { using synod::ApplyReturn; }
  { using synod::AppliesEntries; }
  { using synod::ApplyCanEject; }
  { using synod::AppliesToOutcome; }
  { using synod::HasClusterAt; }
  { using synod::HasConcurrency; }
  { using synod::HasSkip; }
  { using synod::HasRepeat; }
  { using synod::HasDigest; }
  { using synod::HasComponents; }
  { using synod::MentionsClusterAt; }
  { using synod::MentionsConcurrency; }
  { using synod::MentionsSkip; }
  { using synod::MentionsRepeat; }
  { using synod::MentionsDigest; }
  { using synod::MentionsComponents; }
  { using synod::State; }
  { using synod::check_state; }
  { using synod::CommandFor; }
  { using synod::Appendable; }
}

void use_synod_state_adapter_hpp() {
  { using synod::AppliedEffect; }
  is_field<synod::ApplyContext>(any<synod::AppliedEffect<Sample>&>().context);
  is_field<const typename Sample::Entry &>(any<synod::AppliedEffect<Sample>&>().entry);
  is_field<const typename Sample::Outcome &>(any<synod::AppliedEffect<Sample>&>().outcome);
  is_field<const Sample &>(any<synod::AppliedEffect<Sample>&>().state);
  is_type<synod::AppliedEffect<Sample>>();
  static_assert(std::copy_constructible<synod::AppliedEffect<Sample>>);
  (void)synod::AppliedEffect<Sample>{.context = any<synod::ApplyContext>(), .entry = any<const typename Sample::Entry &>(), .outcome = any<const typename Sample::Outcome &>(), .state = any<const Sample &>()};
  (void)synod::AppliedEffect<Sample>{any<synod::ApplyContext>(), any<const typename Sample::Entry &>(), any<const typename Sample::Outcome &>(), any<const Sample &>()};
  gives<std::size_t>(any<const synod::adapter::IdHash&>().operator()(any<const synod::EntryId &>()));
  is_type<synod::adapter::IdHash>();
  static_assert(std::semiregular<synod::adapter::IdHash>);
  { using synod::adapter::caught; }
  { using synod::StateAdapter; }
  static_assert(std::same_as<synod::StateAdapter<Sample>::Outcome, typename Sample::Outcome>);
  static_assert(std::same_as<synod::StateAdapter<Sample>::Observer, std::function<void (const synod::AppliedEffect<Sample> &)>>);
  (void)synod::StateAdapter<Sample>(any<std::unique_ptr<Sample>>());
  gives<synod::ApplyResult>(any<synod::StateAdapter<Sample>&>().apply(any<synod::RoundNum>(), any<const synod::Entry &>()));
  any<synod::StateAdapter<Sample>&>().skip(any<synod::RoundNum>(), any<const synod::Entry &>(), any<synod::SkipReason>());
  gives<std::shared_ptr<const synod::Cluster>>(any<const synod::StateAdapter<Sample>&>().cluster_at(any<synod::RoundNum>()));
  gives<std::uint64_t>(any<const synod::StateAdapter<Sample>&>().concurrency());
  gives<bool>(any<const synod::StateAdapter<Sample>&>().save(any<synod::Bytes &>()));
  gives<bool>(any<synod::StateAdapter<Sample>&>().load(any<std::span<const std::byte>>()));
  any<synod::StateAdapter<Sample>&>().drop();
  any<synod::StateAdapter<Sample>&>().expect(any<const synod::EntryId &>());
  any<synod::StateAdapter<Sample>&>().forget(any<const synod::EntryId &>());
  gives<bool>(any<const synod::StateAdapter<Sample>&>().present());
  gives<std::optional<std::uint64_t>>(any<const synod::StateAdapter<Sample>&>().digest());
  gives<std::optional<synod::StateAdapter<Sample>::Outcome>>(any<synod::StateAdapter<Sample>&>().take(any<const synod::EntryId &>()));
  gives<std::optional<synod::StateAdapter<Sample>::Outcome>>(any<const synod::StateAdapter<Sample>&>().repeat(any<const synod::EntryId &>()));
  gives<const Sample *>(any<const synod::StateAdapter<Sample>&>().state());
  gives<std::size_t>(any<const synod::StateAdapter<Sample>&>().waiting());
  any<synod::StateAdapter<Sample>&>().on_applied(any<synod::StateAdapter<Sample>::Observer>());
  is_type<synod::StateAdapter<Sample>>();
  static_assert(std::movable<synod::StateAdapter<Sample>>);
  static_assert(std::derived_from<synod::StateAdapter<Sample>, synod::OutcomeKeeper>);
}

void use_synod_state_machine_hpp() {
  is_field<bool>(any<synod::ApplyResult&>().ejected);
  is_field<std::string>(any<synod::ApplyResult&>().reason);
  is_type<synod::ApplyResult>();
  static_assert(std::semiregular<synod::ApplyResult>);
  (void)synod::ApplyResult{.ejected = any<bool>(), .reason = any<std::string>()};
  (void)synod::ApplyResult{any<bool>(), any<std::string>()};
  gives<synod::SkipReason>(synod::SkipReason::kNoop);
  gives<synod::SkipReason>(synod::SkipReason::kRepeat);
  gives<synod::SkipReason>(synod::SkipReason::kExpired);
  gives<synod::ApplyResult>(any<synod::StateMachine&>().apply(any<synod::RoundNum>(), any<const synod::Entry &>()));
  any<synod::StateMachine&>().skip(any<synod::RoundNum>(), any<const synod::Entry &>(), any<synod::SkipReason>());
  gives<std::shared_ptr<const synod::Cluster>>(any<const synod::StateMachine&>().cluster_at(any<synod::RoundNum>()));
  gives<std::uint64_t>(any<const synod::StateMachine&>().concurrency());
  gives<bool>(any<const synod::StateMachine&>().save(any<synod::Bytes &>()));
  gives<bool>(any<synod::StateMachine&>().load(any<std::span<const std::byte>>()));
  any<synod::StateMachine&>().drop();
  is_type<synod::StateMachine>();
  { struct Own : synod::StateMachine { synod::ApplyResult apply(synod::RoundNum, const synod::Entry &) override; void skip(synod::RoundNum, const synod::Entry &, synod::SkipReason) override; std::shared_ptr<const synod::Cluster> cluster_at(synod::RoundNum) const override; std::uint64_t concurrency() const override; bool save(synod::Bytes &) const override; bool load(std::span<const std::byte>) override; void drop() override; }; static_assert(!std::is_abstract_v<Own>); }
}

void use_synod_status_hpp() {
  gives<absl::Status>(synod::to_status(any<const synod::AppendError &>()));
  gives<std::optional<synod::AppendError>>(synod::append_error(any<const absl::Status &>()));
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
  is_field<synod::SnapshotPtr>(any<synod::Loaded&>().snapshot);
  is_type<synod::Loaded>();
  static_assert(std::semiregular<synod::Loaded>);
  gives<synod::WriteStart>(synod::WriteStart::kWritten);
  gives<synod::WriteStart>(synod::WriteStart::kPending);
  static_assert(std::same_as<synod::LoadDone, absl::AnyInvocable<void (absl::StatusOr<synod::Loaded>)>>);
  static_assert(std::same_as<synod::WriteDone, absl::AnyInvocable<void (absl::Status)>>);
  any<synod::Storage&>().load(any<synod::LoadDone>());
  gives<synod::WriteStart>(any<synod::Storage&>().write(any<const synod::WriteBatch &>(), any<synod::WriteDone>()));
  any<synod::Storage&>().save(any<synod::SnapshotPtr>(), any<synod::WriteDone>());
  gives<std::uint64_t>(any<const synod::Storage&>().size());
  is_type<synod::Storage>();
  { struct Own : synod::Storage { void load(synod::LoadDone) override; synod::WriteStart write(const synod::WriteBatch &, synod::WriteDone) override; void save(synod::SnapshotPtr, synod::WriteDone) override; std::uint64_t size() const override; }; static_assert(!std::is_abstract_v<Own>); }
}

void use_synod_tcp_communicator_hpp() {
  is_field<synod::Limits>(any<synod::TcpOptions&>().limits);
  is_field<std::uint64_t>(any<synod::TcpOptions&>().queue_bytes_max);
  is_field<std::uint32_t>(any<synod::TcpOptions&>().queue_frames_max);
  is_field<std::uint32_t>(any<synod::TcpOptions&>().handshakes_max);
  is_field<std::uint32_t>(any<synod::TcpOptions&>().guests_max);
  is_field<synod::Duration>(any<synod::TcpOptions&>().handshake_timeout);
  is_field<synod::Duration>(any<synod::TcpOptions&>().redial_min);
  is_field<synod::Duration>(any<synod::TcpOptions&>().redial_max);
  is_field<synod::Duration>(any<synod::TcpOptions&>().unacknowledged_max);
  is_field<std::uint32_t>(any<synod::TcpOptions&>().read_bytes);
  is_field<std::uint64_t>(any<synod::TcpOptions&>().seed);
  is_type<synod::TcpOptions>();
  static_assert(std::semiregular<synod::TcpOptions>);
  (void)synod::TcpOptions{.limits = any<synod::Limits>(), .queue_bytes_max = any<std::uint64_t>(), .queue_frames_max = any<std::uint32_t>(), .handshakes_max = any<std::uint32_t>(), .guests_max = any<std::uint32_t>(), .handshake_timeout = any<synod::Duration>(), .redial_min = any<synod::Duration>(), .redial_max = any<synod::Duration>(), .unacknowledged_max = any<synod::Duration>(), .read_bytes = any<std::uint32_t>(), .seed = any<std::uint64_t>()};
  (void)synod::TcpOptions{any<synod::Limits>(), any<std::uint64_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<std::uint32_t>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<synod::Duration>(), any<std::uint32_t>(), any<std::uint64_t>()};
  is_field<std::uint64_t>(any<synod::TcpStats&>().dialled);
  is_field<std::uint64_t>(any<synod::TcpStats&>().accepted);
  is_field<std::uint64_t>(any<synod::TcpStats&>().handshakes_completed);
  is_field<std::uint64_t>(any<synod::TcpStats&>().closed);
  is_field<std::uint64_t>(any<synod::TcpStats&>().handshakes_timed_out);
  is_field<std::uint64_t>(any<synod::TcpStats&>().handshakes_dropped);
  is_field<std::uint64_t>(any<synod::TcpStats&>().guests_refused);
  is_field<std::uint64_t>(any<synod::TcpStats&>().strangers);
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
  (void)synod::TcpStats{.dialled = any<std::uint64_t>(), .accepted = any<std::uint64_t>(), .handshakes_completed = any<std::uint64_t>(), .closed = any<std::uint64_t>(), .handshakes_timed_out = any<std::uint64_t>(), .handshakes_dropped = any<std::uint64_t>(), .guests_refused = any<std::uint64_t>(), .strangers = any<std::uint64_t>(), .other_versions = any<std::uint64_t>(), .frames_too_long = any<std::uint64_t>(), .frames_damaged = any<std::uint64_t>(), .frames_sent = any<std::uint64_t>(), .bytes_sent = any<std::uint64_t>(), .writes = any<std::uint64_t>(), .frames_received = any<std::uint64_t>(), .bytes_received = any<std::uint64_t>(), .reads = any<std::uint64_t>(), .frames_dropped = any<std::uint64_t>(), .frames_refused = any<std::uint64_t>(), .frames_unknown = any<std::uint64_t>(), .receivers_unknown = any<std::uint64_t>()};
  (void)synod::TcpStats{any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>(), any<std::uint64_t>()};
  (void)synod::TcpCommunicator(any<synod::Strand>(), any<std::string>());
  (void)synod::TcpCommunicator(any<synod::Strand>(), any<std::string>(), any<synod::TcpOptions>());
  gives<absl::Status>(any<synod::TcpCommunicator&>().listen());
  gives<std::uint16_t>(any<const synod::TcpCommunicator&>().port());
  gives<const synod::TcpStats &>(any<const synod::TcpCommunicator&>().stats());
  gives<bool>(any<const synod::TcpCommunicator&>().is_connected(any<synod::NodeId>()));
  any<synod::TcpCommunicator&>().start(any<const synod::LocalIdentity &>(), any<synod::Receiver &>());
  any<synod::TcpCommunicator&>().send(any<std::span<const synod::Outgoing>>());
  any<synod::TcpCommunicator&>().reach(any<const std::vector<synod::Member> &>());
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

void use_synod_typed_append_hpp() {
  { using synod::append_request::ResultOf; }
  gives<absl::Status>(synod::append_request::happened(any<std::string>()));
  { using synod::append_request::encode; }
  { using synod::AppendResult; }
  { using synod::TypedAppend; }
  { using synod::begin_append; }
  { using synod::begin_read; }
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
  gives<synod::CandidateVote>(any<synod::TypedVoter<int, long, short>&>().contemplate_candidate(any<const synod::Candidacy &>()));
  gives<synod::ProposalVote>(any<synod::TypedVoter<int, long, short>&>().contemplate_proposal(any<const synod::Proposal &>()));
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
  is_type<synod::CoordNum>();
  static_assert(std::semiregular<synod::CoordNum>);
  static_assert(std::totally_ordered<synod::CoordNum>);
  (void)synod::CoordNum{.counter = any<std::uint64_t>(), .proposer = any<synod::NodeId>(), .incarnation = any<synod::Incarnation>()};
  (void)synod::CoordNum{any<std::uint64_t>(), any<synod::NodeId>(), any<synod::Incarnation>()};
  is_field<std::uint64_t>(any<synod::EntryId&>().high);
  is_field<std::uint64_t>(any<synod::EntryId&>().low);
  gives<bool>(any<const synod::EntryId&>().is_nil());
  is_type<synod::EntryId>();
  static_assert(std::semiregular<synod::EntryId>);
  static_assert(std::totally_ordered<synod::EntryId>);
  (void)synod::EntryId{.high = any<std::uint64_t>(), .low = any<std::uint64_t>()};
  (void)synod::EntryId{any<std::uint64_t>(), any<std::uint64_t>()};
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
  gives<std::string>(synod::to_string(any<const synod::CoordNum &>()));
  gives<std::string>(synod::to_string(any<const synod::EntryId &>()));
  gives<bool>(synod::parse_entry_id(any<std::string_view>(), any<synod::EntryId &>()));
}

void use_synod_voter_hpp() {
  is_field<std::string>(any<synod::VoteSection&>().name);
  is_field<synod::Payload>(any<synod::VoteSection&>().bytes);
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
  gives<synod::CandidateVote>(any<synod::Voter&>().contemplate_candidate(any<const synod::Candidacy &>()));
  gives<synod::ProposalVote>(any<synod::Voter&>().contemplate_proposal(any<const synod::Proposal &>()));
  any<synod::Voter&>().observe_commit(any<const synod::Proposal &>());
  is_type<synod::Voter>();
  static_assert(std::semiregular<synod::Voter>);
  { struct Own : synod::Voter {  }; static_assert(!std::is_abstract_v<Own>); }
  { struct Own : synod::Voter { synod::CandidateVote contemplate_candidate(const synod::Candidacy &) override; }; }
  { struct Own : synod::Voter { synod::ProposalVote contemplate_proposal(const synod::Proposal &) override; }; }
  { struct Own : synod::Voter { void observe_commit(const synod::Proposal &) override; }; }
  is_type<synod::IndiscriminateVoter>();
  static_assert(std::semiregular<synod::IndiscriminateVoter>);
  static_assert(std::derived_from<synod::IndiscriminateVoter, synod::Voter>);
}

void use_synod_wire_hpp() {
  gives<const std::uint16_t>(synod::kFormatVersion);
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
