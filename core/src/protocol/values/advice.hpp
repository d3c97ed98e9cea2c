// What to tell the operator where the usual advice would do harm: it assumes that a node has its
// directory and its process to itself.
#pragma once

#include <string>

namespace synod::protocol {

struct Advice {
  std::string lost_quorum;    // The whole warning that too many journals are lost.
  std::string other_history;  // The whole refusal of a journal with another cluster id.
  std::string one_disk;  // The warning that a recovered node is alone, up to the missing nodes.
  std::string recover;   // How to recover without a node that is gone.
  std::string recover_aside;  // How to recover with files that a node has set aside.
  std::string gone_for_good;  // How to stop waiting for a node that may know of a growth.
  std::string hold;           // What else to give with --hold-before.
};

}  // namespace synod::protocol
