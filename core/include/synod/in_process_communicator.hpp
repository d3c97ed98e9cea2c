// File: in_process_communicator.hpp
//
// Connects nodes of one process without sockets, for prototypes and examples. Messages arrive in
// order, together with all others of their turn. synod/fault_injector.hpp adds loss and delay.
//
//   synod::InProcessNetwork network;
//   std::unique_ptr<synod::Communicator> communicator = network.connect(strand);
#pragma once

#include <memory>

#include <synod/asio_runtime.hpp>
#include <synod/communicator.hpp>

namespace synod {

// A communicator that has started is reachable by its node's id; the network ignores reach() and
// addresses. Clusters do not hear each other. Thread-safe. May be destroyed before its
// communicators.
class InProcessNetwork {
 public:
  InProcessNetwork();
  ~InProcessNetwork();
  InProcessNetwork(const InProcessNetwork&) = delete;
  InProcessNetwork& operator=(const InProcessNetwork&) = delete;

  // A communicator of a node that runs on `strand`. A second one that starts with the same cluster
  // and id takes the place of the first.
  [[nodiscard]] std::unique_ptr<Communicator> connect(Strand strand);

 private:
  class Implementation;
  class Connection;
  std::shared_ptr<Implementation> implementation_;
};

}  // namespace synod
