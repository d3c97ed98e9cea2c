#include <synod/destinations.hpp>

#include <algorithm>
#include <thread>
#include <utility>

#include <synod/detail/check.hpp>

#include "host/tcp/name_lookup.hpp"
#include "host/tcp/tcp_address.hpp"

namespace synod {

struct Destinations::Host {
  static constexpr std::chrono::milliseconds kLookupPatience{100};

  explicit Host(const std::string& given) : address(given), name(tcp_detail::parse_address(given)) {
    if (!name.has_value()) return;
    if (const std::optional<Endpoint> number = tcp_detail::numeric_endpoint(*name)) {
      endpoints = {*number};
      // A port for both families has this address, even on a machine that has turned IPv6 off.
      if (number->address() == asio::ip::address_v6::any())
        endpoints.emplace_back(asio::ip::tcp::v4(), number->port());
      name.reset();
    }
  }

  // Returns false while the lookup is worth waiting for. A late answer serves a later lap.
  bool look_up() {
    if (!name.has_value()) return true;
    if (!lookup.has_value()) lookup.emplace(*name);
    std::optional<tcp_detail::Endpoints> answer = lookup->take();
    if (!answer.has_value()) {
      // Lookups that fail slowly have told more than this one.
      if (!has_failed) problem = tcp_detail::unanswered_lookup(*name);
      return lookup->age() >= kLookupPatience;
    }
    lookup.reset();
    has_failed = !answer->ok();
    problem = answer->status();
    if (answer->ok()) endpoints = **std::move(answer);
    return true;
  }

  std::string address;
  std::optional<tcp_detail::HostAndPort> name;  // Empty if there is nothing to look up.
  std::optional<tcp_detail::NameLookup> lookup;
  std::vector<Endpoint> endpoints;
  std::optional<Endpoint> worked;
  // Why there are no endpoints.
  absl::Status problem = absl::InvalidArgumentError("it is not of the form HOST:PORT");
  bool has_failed = false;  // The last lookup that ended.
};

Destinations::Destinations(const std::vector<std::string>& addresses) {
  hosts_.reserve(addresses.size());
  for (const std::string& address : addresses) hosts_.emplace_back(address);
}
Destinations::~Destinations() = default;
Destinations::Destinations(Destinations&& other) noexcept = default;
Destinations& Destinations::operator=(Destinations&& other) noexcept = default;

std::optional<absl::StatusOr<Destinations::Endpoint>> Destinations::current() {
  SYNOD_CHECK(!hosts_.empty(), "there is an address to try");
  Host& host = hosts_[index_];
  if (!is_looked_up_) {
    if (!host.look_up()) return std::nullopt;
    is_looked_up_ = true;
    const auto worked = std::find(host.endpoints.begin(), host.endpoints.end(), host.worked);
    if (worked != host.endpoints.end()) std::rotate(host.endpoints.begin(), worked, worked + 1);
  }
  if (host.endpoints.empty()) return absl::StatusOr<Endpoint>(host.problem);
  return absl::StatusOr<Endpoint>(host.endpoints[endpoint_]);
}

absl::StatusOr<Destinations::Endpoint> Destinations::wait_for_current() {
  while (true) {
    if (auto next = current()) return *std::move(next);
    std::this_thread::sleep_for(kPause);
  }
}

bool Destinations::pass() {
  if (hosts_.empty()) return true;
  if (is_looked_up_ && ++endpoint_ < hosts_[index_].endpoints.size()) return false;
  endpoint_ = 0;
  is_looked_up_ = false;
  index_ = (index_ + 1) % hosts_.size();
  return index_ == 0;
}

void Destinations::rewind(const std::optional<Endpoint>& worked) {
  if (worked.has_value() && !hosts_.empty()) hosts_[index_].worked = worked;
  index_ = 0;
  endpoint_ = 0;
  is_looked_up_ = false;
}

std::size_t Destinations::size() const {
  std::size_t size = 0;
  for (const Host& host : hosts_) size += std::max<std::size_t>(host.endpoints.size(), 1);
  return size;
}

std::string Destinations::text() const {
  if (hosts_.empty()) return {};
  const Host& host = hosts_[index_];
  if (!host.name.has_value() || host.endpoints.empty()) return host.address;
  return host.address + " (" + tcp_detail::text_of(host.endpoints[endpoint_]) + ")";
}

}  // namespace synod
