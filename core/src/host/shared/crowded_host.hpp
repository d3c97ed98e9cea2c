// Chooses the handshake to drop when a port has too many.
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <string_view>

namespace synod::tcp_detail {

// The first element from the host that has most, so that one host cannot keep the others out.
// `host_of` returns a reference to an element's host.
template <class Handshakes, class HostOf>
auto oldest_of_crowded_host(Handshakes& handshakes, HostOf host_of) {
  std::map<std::string_view, std::size_t> counts;
  for (const auto& each : handshakes) ++counts[std::invoke(host_of, each)];
  return std::ranges::max_element(
      handshakes, {}, [&](const auto& each) { return counts[std::invoke(host_of, each)]; });
}

}  // namespace synod::tcp_detail
