// Lets a server on synod::serve() use the examples' network, with its faults and its trace.
#pragma once

#include <utility>

#include <synod/serve.hpp>

#include "common/network.hpp"

namespace examples {

// Moves the certificates and the address to listen at from `options` into a new communicator.
[[nodiscard]] inline Network use_network(Switches switches, synod::ServeOptions& options) {
  switches.tls = std::exchange(options.tls, nullptr);
  switches.allow_plain = options.allow_plain;
  options.client_port.tls = switches.tls;
  Network network(std::move(switches));
  options.communicator = network.at(synod::own_address(options), std::exchange(options.listen, ""));
  return network;
}

}  // namespace examples
