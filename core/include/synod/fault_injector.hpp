// File: fault_injector.hpp
//
// Drops, duplicates and delays the messages that a node receives, over any communicator and without
// privileges. Runs depend on timing: for repeatable runs, use the simulator.
//
//   synod::Node<Sum> node(io, std::move(options),
//                         synod::with_faults(synod::tcp("127.0.0.1:7101"), {.loss = 0.1}),
//                         synod::memory());
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <synod/asio_runtime.hpp>
#include <synod/communicator.hpp>
#include <synod/node_options.hpp>

namespace synod {

// A loss that affects only one type of message.
struct TypeLoss {
  std::string type;  // A result of type_of(), such as "propose". Other text matches nothing.
  double probability = 1;
  std::uint64_t first = 0;  // Only the first `first` messages of this type can be lost; 0: all.
};

// Probabilities are in [0, 1], and apply to each received message.
struct FaultOptions {
  double loss = 0;                         // The probability that a message is lost.
  std::vector<TypeLoss> type_losses = {};  // Losses that affect only one type of message.
  double duplication = 0;                  // The probability that a message arrives twice.
  // A reordered message waits up to ten milliseconds longer, so later ones can overtake it.
  double reordering = 0;
  // Each message waits for a time between the two. While 65,536 messages wait, further ones are
  // lost.
  Duration delay_min = Duration::zero();
  Duration delay_max = Duration::zero();  // The longest delay.
  // Whether the link from node `from` is cut now. Called on the node's strand. Null: none is cut.
  std::function<bool(NodeId from)> is_cut = nullptr;
  // Gets each message that a loss or a cut link drops, on the node's strand. May be null.
  std::function<void(const Received& lost)> on_loss = nullptr;
  // The injector mixes it with the node's id, so all nodes can have the same seed.
  std::uint64_t seed = 1;
};

[[nodiscard]] CommunicatorFactory with_faults(CommunicatorFactory inner, FaultOptions options);
// The same for a communicator that is already made, and runs on `strand`.
[[nodiscard]] std::unique_ptr<Communicator> with_faults(std::unique_ptr<Communicator> inner,
                                                        Strand strand, FaultOptions options);

}  // namespace synod
