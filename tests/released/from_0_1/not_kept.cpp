// Does not compile. The comment of each line is a part of the compiler's message for it.
#include <synod/decoration.hpp>
#include <synod/simulation/simulated_network.hpp>
#include <synod/simulation/simulated_runtime.hpp>
#include <synod/tcp_communicator.hpp>

template <class T>
T& a();

// clang-format off
void use(synod::RoundNum round) {
  (void)synod::AppendReceipt{round, {}, false};  // AppendReceipt{.round
  (void)a<synod::Committed>().placed;  // entries_of(run)
  (void)a<synod::Entry>().last_round;  // AppendOptions::rounds
  (void)a<synod::AcceptedRecord>().placed;  // encode_record()
  (void)a<synod::GenesisRecord>().complete;  // map.is_complete()
  (void)a<synod::GenesisMap>().remembered_rounds;  // use origins_max
  (void)a<synod::GenesisMap>().founding;  // NodeOptions::found_by_quorum
  (void)a<synod::ReplicaView>().retained_from;  // PeerStatus::retained_from
  (void)a<synod::StateMachine>().cluster_at(round);  // use cluster()
  (void)a<synod::TcpStats>().strangers;  // RefusalReason::kStranger
  (void)a<synod::TcpStats>().refused;  // RefusalReason::kByPeer
  (void)a<synod::simulation::NetworkStats>().nobody_there;  // use receiver_down
  a<synod::simulation::SimulatedRuntime>().set_clock({});  // stop_clock()
}
