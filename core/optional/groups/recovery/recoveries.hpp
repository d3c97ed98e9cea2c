// The recoveries of single groups that this machine carries out or helps (ADR 71).
#pragma once

#include <cstdint>
#include <map>
#include <memory>

#include "groups/recovery/copy_lender.hpp"
#include "groups/recovery/recovery_command.hpp"

namespace synod::groups {

// They run side by side, so that one that waits holds up no other. It has no thread, clock or file
// of its own. The destructor drops the completions.
class Recoveries {
 public:
  // Requires: the machine has started. It goes on with the files that an earlier process has left.
  explicit Recoveries(RecoveryParts parts);
  ~Recoveries() { parts_.machine.mailbox().receive = nullptr; }
  Recoveries(const Recoveries&) = delete;
  Recoveries& operator=(const Recoveries&) = delete;

  void recover(RecoveryWish wish, RecoveryCommand::Done done);
  // Answers the calls. None may follow.
  void stop();

 private:
  struct Work {
    std::shared_ptr<void> doer;  // A command, or a run that has none.
    RecoveryCommand::Done done = nullptr;
  };

  void receive(NodeId from, std::span<const std::byte> bytes);
  void deliver(NodeId from, const CopyNote& note);

  RecoveryParts parts_;
  std::shared_ptr<CopyLender> lender_ = std::make_shared<CopyLender>(parts_);
  std::shared_ptr<CopyBorrower> borrower_ = std::make_shared<CopyBorrower>(parts_);
  std::map<std::uint64_t, Work> works_;
  std::uint64_t last_work_ = 0;
};

}  // namespace synod::groups
