// What a planned stop waits for at one connection of a port (ADR 107).
#pragma once

#include <sys/ioctl.h>

#include <cstddef>

#include "client/client_link.hpp"

namespace synod::client_detail {

// Counts the appends that the port has passed on to the node.
class OwedAnswers {
 public:
  void on_append() {
    ++under_way_;
    may_be_unsent_ = true;
  }
  // Call it in the handler that gives the answer to the link.
  void on_answer() { --under_way_; }
  [[nodiscard]] bool are_under_way() const { return under_way_ > 0; }

  // Whether the client's machine has acknowledged all those answers. That the kernel has them is
  // not enough: it discards them if the socket is closed while it holds an unread request.
  [[nodiscard]] bool have_arrived(const ClientLink& link) {
    if (are_under_way()) return false;
    if (may_be_unsent_ && link.unsent_bytes() == 0) {
      int queued = 0;
      may_be_unsent_ = ::ioctl(link.descriptor(), TIOCOUTQ, &queued) == 0 && queued > 0;
    }
    return !may_be_unsent_;
  }

 private:
  std::size_t under_way_ = 0;
  bool may_be_unsent_ = false;
};

}  // namespace synod::client_detail
