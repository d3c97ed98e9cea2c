"""The order of the generated pages: by task, which the headers themselves do not know."""

# For each section of headers.md, its headers without ".hpp". A word with a colon names the target of those after it.
HEADERS = {
    "Write a state":
        "state: state large_map added_fields reflection value_format state_arguments log_time query_topic"
        " node: database"
        " sqlite: sqlite sql sql_state rocksdb: rocksdb"
        " base: head_row state: guarded_archive protocol_values: caller cluster version base: types hash",
    "Run a node":
        "serve: serve config: config settings: settings host: node node_options leader_work leader_term"
        " base: release limits tuning node: duration request_options retry protocol_values: append node: status"
        " protocol_values: event leader doubt journal: backup",
    "Run many groups":
        "groups_serve: groups/serve groups_config: groups/config groups: groups/host groups/host_options"
        " groups/host_status groups/group_plan groups/link_options groups/node_parts groups/group_storages"
        " groups/storage_hooks groups/memory_status groups/backup groups/group_id groups_client: groups/group_port"
        " groups/group_client groups_admin: groups/admin_port groups_monitor: groups/monitor groups:"
        " groups/shared_journal",
    "Serve and write clients":
        "client: blocking_client client client_options client_port follow: feed node: feed_page host: dated_key"
        " destinations listener http: http json json_format json_protobuf",
    "Watch and control a node":
        "node: node_status network_status base: stall text host: text_file client: status_line admin_port"
        " monitor: monitor host: log tracer heap",
    "Secure a cluster": "tls: tls users authority tls_session",
    "Add decorations":
        "recommended: decorations/recommended delegation: decorations/delegation ensure_leadership:"
        " decorations/ensure_leadership track_leadership: decorations/track_leadership heartbeats:"
        " decorations/heartbeats catch_up: decorations/catch_up autofill: decorations/autofill window:"
        " decorations/window snapshots: decorations/snapshots verification: decorations/verification"
        " outcome_check: decorations/outcome_check membership:"
        " decorations/membership master_leases: decorations/master_leases leases: decorations/leases",
    "Choose a network and a storage":
        "host: tcp_communicator multicast_communicator in_process_communicator fault_injector journal: journal posix:"
        " posix_file_system node: memory_storage",
    "Write your own parts":
        "host: packet_communicator state: state_voter node: transit communicator communicator_wrapper"
        " protocol_values: message wire: wire node: storage protocol_values: record snapshot node: file_system"
        " write_status protocol_values: voter state: typed_voter state_source base: silence node: decoration"
        " protocol_values: component roster node: component_access cancellation host: node_link protocol_values: entry"
        " replica_view fields base: bytes checksum: checksum base: prng quad_math node: machine_judge"
        " recommended: decorations/packet_size",
    "Test your own parts":
        "node: testing/communicator_contract testing/storage_contract testing/database_contract"
        " testing/database_fixture testing/voter_contract testing/decoration_contract testing/decoration_life"
        " testing/scripted_node testing/filler serve: in_process_cluster",
    "Test a state in the simulator":
        "simulation: simulation/check simulation/check_options simulation/check_result simulation/compatibility"
        " simulation/faults simulation/linearizability simulation/register_model",
    "Build your own simulation":
        "simulation: simulation/cluster simulation/observer simulation/checker simulation/minimize"
        " simulation/timeline simulation/diagram simulation/list_state simulation/scheduler"
        " simulation/simulated_runtime simulation/simulated_network simulated_disk: simulation/simulated_disk base:"
        " probe",
    "Drive the protocol yourself":
        "protocol: replica protocol_values: state_machine origin node: runtime host: asio_runtime",
}

# For each section of options.md, its structs.
OPTIONS = {
    "A node": "NodeOptions QuorumPolicy Tuning Limits BackupOptions WatchOptions",
    "Requests to a node": "AppendOptions ReadOptions SessionOptions FollowOptions",
    "A server": "ServeOptions ServeHooks ClientPortOptions HttpOptions MonitorOptions InProcessClusterOptions",
    "A client": "ClientOptions ClientRequestOptions",
    "Networks and storage": "TcpOptions MulticastOptions FaultOptions JournalOptions PosixOptions",
    "Many groups":
        "GroupServeOptions GroupServeHooks HostOptions PlacementOptions LinkOptions GroupPortOptions"
        " GroupClientOptions StorageHooks MemoryLimits SharedJournalOptions",
    "Databases": "SqliteOptions SqlLimits RocksDbOptions",
    "Decorations":
        "Autofill::Options CatchUp::Options Delegation::Options EnsureLeadership::Options Feed::Options"
        " Heartbeats::Options LeaseOptions MasterLeases::Options Snapshots::Options Verification::Options"
        " OutcomeCheck::Options WindowControl::Options",
    "The simulator": "CheckOptions SimulationOptions DiagramOptions",
    "The protocol alone": "ReplicaOptions FieldLimits",
}
