synod_add_test(synod_unit_protocol LABEL unit
  SOURCES
    acceptor_test.cpp
    backlog_test.cpp
    beats_test.cpp
    cluster_search_test.cpp
    commits_test.cpp
    doorkeeper_test.cpp
    election_test.cpp
    electorate_test.cpp
    fetcher_test.cpp
    founders_vote_test.cpp
    founding_test.cpp
    greeter_test.cpp
    intake_test.cpp
    journal_content_test.cpp
    leadership_test.cpp
    learner_test.cpp
    lease_test.cpp
    log_time_test.cpp
    loss_watch_test.cpp
    mandate_test.cpp
    electorates_test.cpp
    memories_test.cpp
    origins_test.cpp
    own_votes_test.cpp
    pace_test.cpp
    participant_test.cpp
    peers_test.cpp
    promise_sender_test.cpp
    proposal_window_test.cpp
    proposer_test.cpp
    readmission_test.cpp
    reads_test.cpp
    reconfiguration_test.cpp
    removal_test.cpp
    replica_hazards_test.cpp
    replica_test.cpp
    round_ring_test.cpp
    salvage_test.cpp
    settle_requests_test.cpp
    snapshot_codec_test.cpp
    snapshot_keeper_test.cpp
    snapshots_test.cpp
    sources_test.cpp
    strangers_test.cpp
    succession_test.cpp
    support.cpp
    violations_test.cpp
    witness_test.cpp
  DEPENDS synod::protocol)

# By itself, because it counts every allocation of the program.
synod_add_test(synod_unit_protocol_cost LABEL unit
  SOURCES cost_test.cpp support.cpp ../wire/allocation_count.cpp
  DEPENDS synod::protocol)
set_source_files_properties(../wire/allocation_count.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
