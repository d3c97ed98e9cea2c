#include "client/port_directory.hpp"

#include <utility>

#include <synod/fields.hpp>
#include <synod/status.hpp>

namespace synod::client_detail {
namespace {

Payload member_ports_of(const NodeCore& node, const PortBook* book) {
  MemberPorts ports;
  const std::shared_ptr<const Cluster> cluster = node.view().cluster;
  if (cluster == nullptr) return to_payload(ports);
  for (const Member& member : cluster->members) {
    ports.members.push_back(
        {member.id, book != nullptr ? book->address_of(member.id, cluster.get()) : ""});
  }
  return to_payload(ports);
}

}  // namespace

PortDirectory::PortDirectory(const NodeCorePtr& node)
    : node_(node),
      book_(dynamic_cast<PortBook*>(node->find_or_add(std::make_unique<PortBook>()))) {}

void PortDirectory::advertise(std::string address) const {
  const NodeCorePtr node = node_.lock();
  if (node == nullptr || book_ == nullptr) return;
  node->run([book = book_, address = std::move(address)] { book->advertise(address); });
}

void PortDirectory::answer(const Request& request, ClientService::Done done) const {
  const NodeCorePtr node = node_.lock();
  if (node == nullptr) return done(absl::CancelledError("the node has stopped"));
  Request named = request;
  named.name = request.query()->query.text();
  if (const auto refusal = misdirected(named, node->cluster_name(), node->cluster_id()))
    return done(to_status(*refusal));
  if (request.query()->stale) return done(member_ports_of(*node, book_));
  ReadOptions how(kLinearizable);
  how.timeout = request.within;
  // The node calls the function, so it lives.
  node->post(&NodeCore::read, how,
             [core = node.get(), book = book_, done = std::move(done)](absl::Status read) mutable {
               read.ok() ? done(member_ports_of(*core, book)) : done(std::move(read));
             });
}

}  // namespace synod::client_detail
