#include "store/server/identity.hpp"

#include <random>

namespace store {

Address Address::of(Text text) {
  const std::size_t colon = text.rfind(':');
  if (colon == Text::npos) return {text, "0"};
  Text host = text.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  // This is how a socket for both kinds of address shows one of IPv4.
  constexpr Text kMapped = "::ffff:";
  if (host.starts_with(kMapped) && host.find('.') != Text::npos) host.remove_prefix(kMapped.size());
  return {host, text.substr(colon + 1)};
}

const std::string& run_id() {
  static const std::string kId = [] {
    std::random_device random;
    std::string id;
    while (id.size() < 40) id += Text("0123456789abcdef")[random() % 16];
    return id;
  }();
  return kId;
}

}  // namespace store
