#include <synod/groups/group_port.hpp>

#include <utility>

#include "client/client_router.hpp"
#include "groups/client/group_dispatcher.hpp"
#include "host/tcp/tcp_address.hpp"

namespace synod::groups {
namespace {

// To the port, the machines are one cluster: their name is in the certificates.
class MachinesService final : public client_detail::ClientRouter {
 public:
  MachinesService(std::shared_ptr<GroupDispatcher> dispatcher, const GroupPortOptions& options)
      : dispatcher_(std::move(dispatcher)), administer_(options.administer) {}

  [[nodiscard]] const std::string& name() const override { return machines().cluster_name(); }
  // Only a group's own answers have an identity.
  [[nodiscard]] ClusterId cluster() const override { return {}; }
  [[nodiscard]] bool uses_tls() const override { return machines().uses_tls(); }
  void on_refused(RefusalReason reason, std::string text) override {
    machines().post(&NodeCore::on_client_refused, reason, std::move(text));
  }
  void administer(const std::string& line, absl::AnyInvocable<void(std::string)> done) override {
    if (administer_) return administer_(line, std::move(done));
    AdminPort::ask(dispatcher_->machines(), line, std::move(done));
  }
  [[nodiscard]] std::uint64_t part_of(const client_detail::Request& request) const override {
    return target_in(request.name, name()).value_or(GroupTarget()).group.value();
  }
  void route(const client_detail::Request& request, AdminCheck check, Reply reply,
             QueryObserverPtr observer) override {
    dispatcher_->route(request, check, std::move(reply), std::move(observer));
  }

 private:
  [[nodiscard]] NodeCore& machines() const { return *dispatcher_->machines(); }

  std::shared_ptr<GroupDispatcher> dispatcher_;
  Administer administer_;
};

// Without its host, if that means all interfaces.
std::string without_wildcard(const std::string& address) {
  const auto parts = tcp_detail::parse_address(address);
  const auto endpoint = parts.has_value() ? tcp_detail::numeric_endpoint(*parts) : std::nullopt;
  return endpoint.has_value() && endpoint->address().is_unspecified() ? ":" + parts->port : address;
}

bool can_be_advertised(const std::string& address) {
  return address.size() <= kAddressBytesMax && tcp_detail::parse_address(address).has_value();
}

}  // namespace

GroupPort::GroupPort(Host& host, GroupPortOptions options)
    : advertise_(std::move(options.advertise)),
      dispatcher_(std::make_shared<GroupDispatcher>(host, options)),
      port_(host.core()->executor(), std::make_unique<MachinesService>(dispatcher_, options),
            std::move(options.port)) {
  port_.close_with(host.core());
  if (can_be_advertised(advertise_)) dispatcher_->advertise(without_wildcard(advertise_));
}

void GroupPort::add(const std::string& kind, ServiceMaker maker) {
  dispatcher_->offer(kind, maker);
}

absl::Status GroupPort::listen(const std::string& address) {
  if (!advertise_.empty() && !can_be_advertised(advertise_)) {
    return absl::InvalidArgumentError("GroupPortOptions::advertise: " + advertise_ +
                                      " is not of the form HOST:PORT, with at most 256 bytes");
  }
  absl::Status listening = port_.listen(address);
  if (listening.ok() && advertise_.empty())
    dispatcher_->advertise(without_wildcard(port_.address()));
  return listening;
}

}  // namespace synod::groups
