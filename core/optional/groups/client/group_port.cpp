#include <synod/groups/group_port.hpp>

#include <utility>

#include "client/client_router.hpp"
#include "client/port_book.hpp"
#include "groups/client/group_dispatcher.hpp"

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
  void administer(const std::string& user, const std::string& line,
                  absl::AnyInvocable<void(std::string)> done) override {
    AdminPort::log_command(machines(), "user " + user, line);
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

ClientPortOptions advertising(ClientPortOptions options, const std::string& address) {
  if (!address.empty()) options.advertise = address;
  return options;
}

}  // namespace

GroupPort::GroupPort(Host& host, GroupPortOptions options)
    : advertise_(std::move(options.advertise)),
      dispatcher_(std::make_shared<GroupDispatcher>(host, options)),
      port_(host.core()->executor(), std::make_unique<MachinesService>(dispatcher_, options),
            advertising(std::move(options.port), advertise_)) {
  port_.close_with(host.core());
}

void GroupPort::add(const std::string& kind, ServiceMaker maker) {
  dispatcher_->offer(kind, maker);
}

absl::Status GroupPort::listen(const std::string& address) {
  if (const std::string why = client_detail::refusal_to_advertise(advertise_); !why.empty())
    return absl::InvalidArgumentError("GroupPortOptions::advertise: " + why);
  return port_.listen(address);
}

}  // namespace synod::groups
