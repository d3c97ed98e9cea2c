// Lets a simulation see whether the chores have changed anything (replica/turn.cpp).
#include "protocol/recording/tape.hpp"
#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

std::uint64_t Replica::Implementation::digest_of_roles() {
  Tape tape;
  tape(shared_.prng, shared_.assurances, shared_.options.incarnation, leadership_,
       proposer_.canvass(), proposer_.succession(), lease_, readmission_, reconfiguration_,
       participant_, doubts_, removal_, greeter_, beats_, founding_, growth_, survey_, pledges_,
       skip_command_, repair_);
  tape.number(shared_.outbox.count());
  tape.number(proposer_.waiting().appends().size());
  tape.number(static_cast<std::uint64_t>(proposer_.state()));
  return tape.digest();
}

}  // namespace synod::protocol
