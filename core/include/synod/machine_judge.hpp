// File: machine_judge.hpp
//
// How a host of many groups lets a decoration of group 0 judge the machines. Not for applications.
#pragma once

#include <cstdint>
#include <functional>

namespace synod {

// A decoration that names slow members. The host finds it by its type, and so need not link it.
class MachineJudge {
 public:
  // What the groups of a machine have sent and received since its start.
  struct Traffic {
    std::uint64_t messages = 0;  // Each receiver counts.
    std::uint64_t bytes = 0;     // Of these messages.
  };

  // From now on the members stand for their machines, and each of them leads groups. Call it before
  // the node starts. `traffic` is called on the node's executor.
  virtual void judge_machines(std::function<Traffic()> traffic) = 0;

 protected:
  ~MachineJudge() = default;
};

}  // namespace synod
