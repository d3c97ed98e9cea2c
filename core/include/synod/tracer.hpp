// File: tracer.hpp
//
// Shows every message that a node sends or receives, over any communicator.
//
//   synod::with_tracer(synod::tcp("127.0.0.1:7101"), [](const synod::Traffic& traffic) {
//     std::cerr << describe(traffic) << '\n';
//   });
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string>

#include <synod/communicator.hpp>
#include <synod/node_options.hpp>

namespace synod {

// One message at one node. Valid only during the call of the tracer.
struct Traffic {
  NodeId node;
  bool is_sent = false;
  std::span<const NodeId> peers;  // Its receivers, or its one sender.
  const Message& message;
};

// One line, such as "node 1 sends to 2, 3: prepare r1 c4.1".
[[nodiscard]] std::string describe(const Traffic& traffic);

// The node calls it on its strand: before it sends a message, and before it handles one.
using Tracer = std::function<void(const Traffic&)>;

[[nodiscard]] CommunicatorFactory with_tracer(CommunicatorFactory inner, Tracer tracer);
// The same for a communicator that is already made.
[[nodiscard]] std::unique_ptr<Communicator> with_tracer(std::unique_ptr<Communicator> inner,
                                                        Tracer tracer);

SYNOD_PRINTS_AS(Traffic, describe);

}  // namespace synod
