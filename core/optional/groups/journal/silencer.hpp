// Keeps a machine silent while its shared journal hangs.
#pragma once

#include <memory>
#include <span>
#include <utility>

#include <synod/communicator_wrapper.hpp>

namespace synod::groups {

// Group 0 has a journal of its own, and its beats touch no disk. So the other machines would go on
// hearing this one, and each resting group that it leads would have to find the hang by itself.
class Silencer final : public CommunicatorWrapper {
 public:
  // Change `is_silent` only on the strand of group 0.
  Silencer(std::unique_ptr<Communicator> inner, std::shared_ptr<const bool> is_silent)
      : CommunicatorWrapper(std::move(inner)), is_silent_(std::move(is_silent)) {}

  void send(std::span<const Outgoing> turn) override {
    if (!*is_silent_) CommunicatorWrapper::send(turn);
  }

 private:
  std::shared_ptr<const bool> is_silent_;
};

}  // namespace synod::groups
