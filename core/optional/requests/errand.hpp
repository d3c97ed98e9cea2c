// Work that a request of another protocol does at its node.
#pragma once

#include <synod/detail/client_service.hpp>
#include <synod/types.hpp>

namespace synod::client_detail {

// Only the node knows the type of its state, so such a request is translated there.
class Errand {
 public:
  virtual ~Errand() = default;
  // Runs on the node's strand, and calls `done` there. `service` lives only during this call.
  // `observer` is the port's for this kind of request, and may be null.
  virtual void run(ClientService& service, const CallerPtr& caller, Duration within,
                   const QueryObserverPtr& observer, ClientService::Done done) = 0;
};

}  // namespace synod::client_detail
