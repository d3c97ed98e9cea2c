add_subdirectory(values)

synod_add_library(protocol
  SOURCES acceptor.cpp brake.cpp canvass.cpp cluster_search.cpp election.cpp electorate.cpp fetcher.cpp founders_vote.cpp founding.cpp
          leadership.cpp learner.cpp log_time.cpp mandate.cpp membership.cpp memories.cpp origins.cpp pace.cpp peers.cpp
          promise_sender.cpp proposer.cpp proposer_renewal.cpp proposer_telling.cpp readmission.cpp reads.cpp replica.cpp replica_beats.cpp
          replica_learning.cpp replica_members.cpp replica_snapshots.cpp replica_standing.cpp replica_voting.cpp
          salvage.cpp snapshot_codec.cpp snapshot_loader.cpp snapshot_receiver.cpp snapshot_saver.cpp
          snapshot_sender.cpp strangers.cpp
  DEPENDS synod::protocol_values)
