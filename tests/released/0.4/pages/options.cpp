#include "prelude.hpp"
using namespace synod;
using namespace synod::groups;
using namespace synod::simulation;
using namespace synod::protocol;
void use(NodeOptions& given) {
  (void)NodeOptions{
      .id = std::move(given.id),
      .cluster = std::move(given.cluster),
      .cluster_id = std::move(given.cluster_id),
      .members = std::move(given.members),
      .policy = std::move(given.policy),
      .found_alone = std::move(given.found_alone),
      .found_by_quorum = std::move(given.found_by_quorum),
      .founding_delay = std::move(given.founding_delay),
      .peers = std::move(given.peers),
      .limits = std::move(given.limits),
      .tuning = std::move(given.tuning),
      .voter = std::move(given.voter),
      .backup_directory = std::move(given.backup_directory),
      .backup = std::move(given.backup),
      .recording_directory = std::move(given.recording_directory),
      .recording_bytes = std::move(given.recording_bytes),
      .doubt = std::move(given.doubt),
      .found = std::move(given.found),
      .log = std::move(given.log),
      .backup_interval = std::move(given.backup_interval),
      .database_readers = std::move(given.database_readers),
      .write_path = std::move(given.write_path),
      .watch = std::move(given.watch),
      .fails_over_early = std::move(given.fails_over_early),
  };
}
void use(QuorumPolicy& given) {
  (void)QuorumPolicy{
      .phase1 = std::move(given.phase1),
      .phase2 = std::move(given.phase2),
  };
}
void use(Tuning& given) {
  (void)Tuning{
      .append_timeout = std::move(given.append_timeout),
      .snapshot_every_bytes = std::move(given.snapshot_every_bytes),
      .storage_retry = std::move(given.storage_retry),
      .origins_max = std::move(given.origins_max),
      .retransmit_after = std::move(given.retransmit_after),
      .campaign_timeout = std::move(given.campaign_timeout),
      .back_off = std::move(given.back_off),
      .commit_delay = std::move(given.commit_delay),
      .idle_interval = std::move(given.idle_interval),
      .quorum_timeout = std::move(given.quorum_timeout),
      .lazy_after = std::move(given.lazy_after),
      .lease_max = std::move(given.lease_max),
      .acceptances_to_learners = std::move(given.acceptances_to_learners),
      .doubt_patience = std::move(given.doubt_patience),
      .scrub_bytes_per_second = std::move(given.scrub_bytes_per_second),
      .rests = std::move(given.rests),
  };
}
void use(Limits& given) {
  (void)Limits{
      .entry_bytes_max = std::move(given.entry_bytes_max),
      .frame_bytes_max = std::move(given.frame_bytes_max),
      .window_max = std::move(given.window_max),
      .window_bytes_max = std::move(given.window_bytes_max),
      .accepted_ahead_max = std::move(given.accepted_ahead_max),
      .ahead_bytes_max = std::move(given.ahead_bytes_max),
      .batch_entries_max = std::move(given.batch_entries_max),
      .batch_bytes_max = std::move(given.batch_bytes_max),
      .appends_max = std::move(given.appends_max),
      .appends_bytes_max = std::move(given.appends_bytes_max),
      .queue_entries_max = std::move(given.queue_entries_max),
      .queue_bytes_max = std::move(given.queue_bytes_max),
      .reads_max = std::move(given.reads_max),
      .counter_jump_max = std::move(given.counter_jump_max),
      .retained_entries_max = std::move(given.retained_entries_max),
      .retained_bytes_max = std::move(given.retained_bytes_max),
      .fetch_entries_max = std::move(given.fetch_entries_max),
      .fetch_bytes_max = std::move(given.fetch_bytes_max),
      .promise_page_entries_max = std::move(given.promise_page_entries_max),
      .promise_page_bytes_max = std::move(given.promise_page_bytes_max),
      .snapshot_chunk_bytes = std::move(given.snapshot_chunk_bytes),
      .snapshot_part_bytes = std::move(given.snapshot_part_bytes),
      .snapshot_rate_max = std::move(given.snapshot_rate_max),
      .backlog_bytes_max = std::move(given.backlog_bytes_max),
      .slowed_bytes_min = std::move(given.slowed_bytes_min),
      .lazy_bytes_max = std::move(given.lazy_bytes_max),
      .unwritten_bytes_max = std::move(given.unwritten_bytes_max),
      .vote_bytes_max = std::move(given.vote_bytes_max),
      .members_max = std::move(given.members_max),
      .journaled_bytes_min = std::move(given.journaled_bytes_min),
      .journaled_bytes_max = std::move(given.journaled_bytes_max),
  };
}
void use(BackupOptions& given) {
  (void)BackupOptions{
      .keep = std::move(given.keep),
  };
}
void use(WatchOptions& given) {
  (void)WatchOptions{
      .stall_after = std::move(given.stall_after),
      .notes_directory = std::move(given.notes_directory),
      .notes_deaths = std::move(given.notes_deaths),
      .probes_executor = std::move(given.probes_executor),
      .group = std::move(given.group),
      .on_stall = std::move(given.on_stall),
      .hold_before = std::move(given.hold_before),
      .hold_group = std::move(given.hold_group),
      .trial_bytes_max = std::move(given.trial_bytes_max),
  };
}
void use(AppendOptions& given) {
  (void)given.rounds;
  (void)given.importance;
  (void)given.timeout;
  (void)given.retry;
  (void)given.session;
  (void)given.until_certain;
  (void)given.certain_within;
  (void)given.needs_version;
  (void)given.stream;
}
void use(ReadOptions& given) {
  (void)given.consistency;
  (void)given.timeout;
  (void)given.needs_version;
}
void use(SessionOptions& given) {
  (void)SessionOptions{
      .timeout = std::move(given.timeout),
      .nonce = std::move(given.nonce),
      .within = std::move(given.within),
      .ordered = std::move(given.ordered),
  };
}
void use(FollowOptions& given) {
  (void)FollowOptions{
      .wait = std::move(given.wait),
      .bytes_max = std::move(given.bytes_max),
      .timeout = std::move(given.timeout),
      .cluster = std::move(given.cluster),
  };
}
void use(ServeOptions& given) {
  (void)ServeOptions{
      .node = std::move(given.node),
      .clients = std::move(given.clients),
      .directory = std::move(given.directory),
      .admin = std::move(given.admin),
      .tls = std::move(given.tls),
      .communicator = std::move(given.communicator),
      .storage = std::move(given.storage),
      .decorations = std::move(given.decorations),
      .client_port = std::move(given.client_port),
      .log = std::move(given.log),
      .logs_node = std::move(given.logs_node),
      .shutdown_max = std::move(given.shutdown_max),
      .listen = std::move(given.listen),
      .address = std::move(given.address),
      .log_level = std::move(given.log_level),
      .log_source = std::move(given.log_source),
      .reload = std::move(given.reload),
      .notifies_systemd = std::move(given.notifies_systemd),
  };
}
void use(ServeHooks<MyState>& given) {
  (void)ServeHooks<MyState>{
      .before_start = std::move(given.before_start),
      .after_stop = std::move(given.after_stop),
      .open_port = std::move(given.open_port),
      .at_end = std::move(given.at_end),
      .before_stop = std::move(given.before_stop),
  };
}
void use(ClientPortOptions& given) {
  (void)ClientPortOptions{
      .clients_max = std::move(given.clients_max),
      .request_bytes_max = std::move(given.request_bytes_max),
      .requests_max = std::move(given.requests_max),
      .busy_bytes_max = std::move(given.busy_bytes_max),
      .unsent_bytes_max = std::move(given.unsent_bytes_max),
      .large_requests_max = std::move(given.large_requests_max),
      .large_request_timeout = std::move(given.large_request_timeout),
      .tls = std::move(given.tls),
      .users = std::move(given.users),
      .allow_plain = std::move(given.allow_plain),
      .login_timeout = std::move(given.login_timeout),
      .current_users = std::move(given.current_users),
      .advertise = std::move(given.advertise),
      .http = std::move(given.http),
  };
}
void use(HttpOptions& given) {
  (void)HttpOptions{
      .address = std::move(given.address),
      .origins = std::move(given.origins),
      .hosts = std::move(given.hosts),
      .key_lifetime = std::move(given.key_lifetime),
      .request_timeout = std::move(given.request_timeout),
  };
}
void use(InProcessClusterOptions<MyState>& given) {
  (void)InProcessClusterOptions<MyState>{
      .nodes = std::move(given.nodes),
      .adjust = std::move(given.adjust),
      .before_start = std::move(given.before_start),
  };
}
void use(ClientOptions& given) {
  (void)ClientOptions{
      .nodes = std::move(given.nodes),
      .cluster = std::move(given.cluster),
      .cluster_id = std::move(given.cluster_id),
      .timeout = std::move(given.timeout),
      .patience = std::move(given.patience),
      .session_timeout = std::move(given.session_timeout),
      .requests_max = std::move(given.requests_max),
      .trace = std::move(given.trace),
      .tls = std::move(given.tls),
      .ordered = std::move(given.ordered),
      .trust_queries = std::move(given.trust_queries),
      .discovery = std::move(given.discovery),
  };
}
void use(ClientRequestOptions& given) {
  (void)given.timeout;
  (void)given.until_certain;
  (void)given.stale;
}
void use(TcpOptions& given) {
  (void)TcpOptions{
      .limits = std::move(given.limits),
      .queue_bytes_max = std::move(given.queue_bytes_max),
      .queue_frames_max = std::move(given.queue_frames_max),
      .handshakes_max = std::move(given.handshakes_max),
      .guests_max = std::move(given.guests_max),
      .guest_bytes_max = std::move(given.guest_bytes_max),
      .connect_timeout = std::move(given.connect_timeout),
      .handshake_timeout = std::move(given.handshake_timeout),
      .redial_min = std::move(given.redial_min),
      .redial_max = std::move(given.redial_max),
      .stranger_redial = std::move(given.stranger_redial),
      .unacknowledged_max = std::move(given.unacknowledged_max),
      .read_bytes = std::move(given.read_bytes),
      .seed = std::move(given.seed),
      .tls = std::move(given.tls),
      .listen = std::move(given.listen),
  };
}
void use(MulticastOptions& given) {
  (void)MulticastOptions{
      .interface = std::move(given.interface),
      .datagram_bytes = std::move(given.datagram_bytes),
      .limits = std::move(given.limits),
  };
}
void use(FaultOptions& given) {
  (void)FaultOptions{
      .loss = std::move(given.loss),
      .type_losses = std::move(given.type_losses),
      .duplication = std::move(given.duplication),
      .reordering = std::move(given.reordering),
      .delay_min = std::move(given.delay_min),
      .delay_max = std::move(given.delay_max),
      .is_cut = std::move(given.is_cut),
      .on_loss = std::move(given.on_loss),
      .seed = std::move(given.seed),
  };
}
void use(JournalOptions& given) {
  (void)JournalOptions{
      .cluster = std::move(given.cluster),
      .node = std::move(given.node),
      .segment_bytes = std::move(given.segment_bytes),
      .copies = std::move(given.copies),
      .spare_segments_max = std::move(given.spare_segments_max),
  };
}
void use(PosixOptions& given) {
  (void)PosixOptions{
      .fastest = std::move(given.fastest),
      .watch = std::move(given.watch),
  };
}
void use(GroupServeOptions& given) {
  (void)GroupServeOptions{
      .kinds = std::move(given.kinds),
      .server = std::move(given.server),
      .host = std::move(given.host),
      .threads = std::move(given.threads),
      .advertise = std::move(given.advertise),
      .clients_change_groups = std::move(given.clients_change_groups),
      .storages = std::move(given.storages),
      .shutdown_max = std::move(given.shutdown_max),
  };
}
void use(GroupServeHooks& given) {
  (void)GroupServeHooks{
      .before_start = std::move(given.before_start),
      .open_port = std::move(given.open_port),
      .before_stop = std::move(given.before_stop),
      .after_stop = std::move(given.after_stop),
      .at_end = std::move(given.at_end),
  };
}
void use(HostOptions& given) {
  (void)HostOptions{
      .machines = std::move(given.machines),
      .groups_max = std::move(given.groups_max),
      .links = std::move(given.links),
      .placement = std::move(given.placement),
      .rests = std::move(given.rests),
      .memory_bytes = std::move(given.memory_bytes),
      .zone = std::move(given.zone),
      .rack = std::move(given.rack),
      .disk_groups_max = std::move(given.disk_groups_max),
  };
}
void use(PlacementOptions& given) {
  (void)PlacementOptions{
      .spreads_copies = std::move(given.spreads_copies),
      .spreads_leaders = std::move(given.spreads_leaders),
      .moves_max = std::move(given.moves_max),
      .starts_max = std::move(given.starts_max),
      .patience = std::move(given.patience),
      .replace_after = std::move(given.replace_after),
      .replacements_max = std::move(given.replacements_max),
      .unheard_percent_max = std::move(given.unheard_percent_max),
      .copy_bytes = std::move(given.copy_bytes),
  };
}
void use(LinkOptions& given) {
  (void)LinkOptions{
      .window_bytes = std::move(given.window_bytes),
      .queue_bytes_max = std::move(given.queue_bytes_max),
      .silence = std::move(given.silence),
  };
}
void use(GroupPortOptions& given) {
  (void)GroupPortOptions{
      .port = std::move(given.port),
      .advertise = std::move(given.advertise),
      .clients_change_groups = std::move(given.clients_change_groups),
      .administer = std::move(given.administer),
  };
}
void use(GroupClientOptions& given) {
  (void)GroupClientOptions{
      .idle_groups_max = std::move(given.idle_groups_max),
  };
}
void use(StorageHooks& given) {
  (void)StorageHooks{
      .tuning = std::move(given.tuning),
      .memory_bytes = std::move(given.memory_bytes),
      .on_memory = std::move(given.on_memory),
      .take_snapshot = std::move(given.take_snapshot),
      .on_hang = std::move(given.on_hang),
      .on_failure = std::move(given.on_failure),
      .log = std::move(given.log),
  };
}
void use(MemoryLimits& given) {
  (void)MemoryLimits{
      .retained_bytes_max = std::move(given.retained_bytes_max),
      .ahead_bytes_max = std::move(given.ahead_bytes_max),
      .window_bytes_max = std::move(given.window_bytes_max),
      .queue_bytes_max = std::move(given.queue_bytes_max),
      .backlog_bytes_max = std::move(given.backlog_bytes_max),
  };
}
void use(SharedJournalOptions& given) {
  (void)SharedJournalOptions{
      .journal = std::move(given.journal),
      .incarnation = std::move(given.incarnation),
      .small_snapshot_bytes_max = std::move(given.small_snapshot_bytes_max),
  };
}
void use(SqliteOptions& given) {
  (void)SqliteOptions{
      .cache_bytes = std::move(given.cache_bytes),
      .wal_bytes_max = std::move(given.wal_bytes_max),
      .allow_nondeterminism = std::move(given.allow_nondeterminism),
      .simulated = std::move(given.simulated),
      .configure = std::move(given.configure),
      .page_checksums = std::move(given.page_checksums),
      .stamp_interval = std::move(given.stamp_interval),
      .view_patience = std::move(given.view_patience),
  };
}
void use(SqlLimits& given) {
  (void)SqlLimits{
      .time_max = std::move(given.time_max),
      .bytes_max = std::move(given.bytes_max),
      .value_bytes_max = std::move(given.value_bytes_max),
  };
}
void use(RocksDbOptions& given) {
  (void)RocksDbOptions{
      .cache_bytes = std::move(given.cache_bytes),
      .write_buffer_bytes = std::move(given.write_buffer_bytes),
      .simulated = std::move(given.simulated),
      .configure = std::move(given.configure),
  };
}
void use(Autofill::Options& given) {
  (void)Autofill::Options{
      .delay = std::move(given.delay),
      .batch_rounds = std::move(given.batch_rounds),
      .retry_after = std::move(given.retry_after),
  };
}
void use(CatchUp::Options& given) {
  (void)CatchUp::Options{
      .range_rounds = std::move(given.range_rounds),
      .range_bytes = std::move(given.range_bytes),
      .in_flight_max = std::move(given.in_flight_max),
      .timeout = std::move(given.timeout),
  };
}
void use(Delegation::Options& given) {
  (void)Delegation::Options{
      .resend_after = std::move(given.resend_after),
      .message_bytes = std::move(given.message_bytes),
      .window_bytes_max = std::move(given.window_bytes_max),
      .dissents = std::move(given.dissents),
  };
}
void use(EnsureLeadership::Options& given) {
  (void)EnsureLeadership::Options{
      .priorities = std::move(given.priorities),
      .probation = std::move(given.probation),
      .slow_write = std::move(given.slow_write),
      .margin = std::move(given.margin),
  };
}
void use(Feed::Options& given) {
  (void)Feed::Options{
      .keep_bytes = std::move(given.keep_bytes),
      .memory_bytes = std::move(given.memory_bytes),
      .readers_max = std::move(given.readers_max),
      .calls_max = std::move(given.calls_max),
  };
}
void use(Heartbeats::Options& given) {
  (void)Heartbeats::Options{
      .interval = std::move(given.interval),
      .leader_interval = std::move(given.leader_interval),
      .jitter_percent = std::move(given.jitter_percent),
      .make_entry = std::move(given.make_entry),
  };
}
void use(LeaseOptions& given) {
  (void)given.duration;
  (void)given.wait;
}
void use(MasterLeases::Options& given) {
  (void)MasterLeases::Options{
      .duration = std::move(given.duration),
  };
}
void use(Snapshots::Options& given) {
  (void)Snapshots::Options{
      .entries = std::move(given.entries),
      .bytes = std::move(given.bytes),
      .interval = std::move(given.interval),
      .notice = std::move(given.notice),
      .patience = std::move(given.patience),
  };
}
void use(Verification::Options& given) {
  (void)Verification::Options{
      .interval = std::move(given.interval),
      .entries = std::move(given.entries),
      .digest_version = std::move(given.digest_version),
      .ejections_max = std::move(given.ejections_max),
      .repeat_after = std::move(given.repeat_after),
  };
}
void use(OutcomeCheck::Options& given) {
  (void)OutcomeCheck::Options{
      .interval = std::move(given.interval),
      .outcome_version = std::move(given.outcome_version),
  };
}
void use(WindowControl::Options& given) {
  (void)WindowControl::Options{
      .initial = std::move(given.initial),
      .interval = std::move(given.interval),
      .shrink_after = std::move(given.shrink_after),
  };
}
void use(CheckOptions<MyState>& given) {
  (void)CheckOptions<MyState>{
      .nodes = std::move(given.nodes),
      .seeds = std::move(given.seeds),
      .appends = std::move(given.appends),
      .faults = std::move(given.faults),
      .exactly = std::move(given.exactly),
      .first_seed = std::move(given.first_seed),
      .entries = std::move(given.entries),
      .invariant = std::move(given.invariant),
      .across_nodes = std::move(given.across_nodes),
      .read = std::move(given.read),
      .state = std::move(given.state),
      .decorations = std::move(given.decorations),
      .voter = std::move(given.voter),
      .policy = std::move(given.policy),
      .replica = std::move(given.replica),
      .trace = std::move(given.trace),
      .database = std::move(given.database),
      .shows_progress = std::move(given.shows_progress),
      .queries = std::move(given.queries),
  };
}
void use(SimulationOptions& given) {
  (void)SimulationOptions{
      .seed = std::move(given.seed),
      .nodes = std::move(given.nodes),
      .entries = std::move(given.entries),
      .concurrency = std::move(given.concurrency),
      .faults = std::move(given.faults),
      .exactly = std::move(given.exactly),
      .policy = std::move(given.policy),
      .replica = std::move(given.replica),
      .snapshot_every_bytes = std::move(given.snapshot_every_bytes),
      .state = std::move(given.state),
      .decorations = std::move(given.decorations),
      .voter = std::move(given.voter),
      .components = std::move(given.components),
      .payload = std::move(given.payload),
      .observer = std::move(given.observer),
      .neighbours_name = std::move(given.neighbours_name),
      .buggify = std::move(given.buggify),
      .strikes = std::move(given.strikes),
      .until = std::move(given.until),
      .timeline = std::move(given.timeline),
      .trace = std::move(given.trace),
      .on_disk = std::move(given.on_disk),
  };
}
void use(DiagramOptions& given) {
  (void)DiagramOptions{
      .title = std::move(given.title),
      .subtitle = std::move(given.subtitle),
      .nodes = std::move(given.nodes),
      .name = std::move(given.name),
      .from = std::move(given.from),
      .until = std::move(given.until),
      .moments_max = std::move(given.moments_max),
  };
}
void use(ReplicaOptions& given) {
  (void)given.cluster;
  (void)given.id;
  (void)given.incarnation;
  (void)given.founders;
  (void)given.peers;
  (void)given.cluster_id;
  (void)given.found_alone;
  (void)given.found_by_quorum;
  (void)given.founding_delay;
  (void)given.seed;
  (void)given.limits;
  (void)given.recording_bytes;
  (void)given.doubt;
  (void)given.may_have_forgotten;
  (void)given.may_change_incarnation;
  (void)given.found;
  (void)given.hold;
  (void)given.hashes_outcomes;
  (void)given.command;
  (void)given.is_one_of_many;
  (void)given.applied_before;
  (void)given.knows_all_applied;
  (void)given.fails_over_early;
}
void use(FieldLimits& given) {
  (void)FieldLimits{
      .text_bytes = std::move(given.text_bytes),
      .founders = std::move(given.founders),
      .vote_bytes = std::move(given.vote_bytes),
      .vote_sections = std::move(given.vote_sections),
  };
}
