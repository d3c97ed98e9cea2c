#include "client/port_book.hpp"

#include <variant>

#include <synod/fields.hpp>

#include "host/tcp/tcp_address.hpp"
#include "requests/client_requests.hpp"

namespace synod::client_detail {
namespace {

constexpr Duration kFirstRepeat = std::chrono::milliseconds(30);

// Without its host, if that means all interfaces.
std::string without_wildcard(const std::string& address) {
  const auto parts = tcp_detail::parse_address(address);
  const auto endpoint = parts.has_value() ? tcp_detail::numeric_endpoint(*parts) : std::nullopt;
  return endpoint.has_value() && endpoint->address().is_unspecified() ? ":" + parts->port : address;
}

}  // namespace

std::string refusal_to_advertise(const std::string& address) {
  const bool is_sound =
      address.size() <= kAddressBytesMax && tcp_detail::parse_address(address).has_value();
  if (is_sound || address.empty()) return {};
  return address + " is not of the form HOST:PORT, with at most 256 bytes";
}

void PortBook::advertise(const std::string& address) {
  own_ = without_wildcard(address);
  confirmed_.clear();
  ask_soon();
}

std::string PortBook::address_of(NodeId node, const Cluster* members) const {
  const auto found = others_.find(node);
  std::string address = node == self_ ? own_ : "";
  if (found != others_.end()) address = found->second;
  if (!address.starts_with(':')) return address;
  const Member* const member = members != nullptr ? members->find(node) : nullptr;
  if (member == nullptr) return {};
  address.insert(0, member->address.substr(0, member->address.rfind(':')));
  return address.starts_with(':') || address.size() > kAddressBytesMax ? "" : address;
}

void PortBook::ask_soon() {
  due_ = Timestamp();
  repeats_ = 0;
}

void PortBook::on_event(DecorationContext& /*context*/, const Event& event) {
  if (std::holds_alternative<ClusterChanged>(event)) ask_soon();
}

void PortBook::on_message(DecorationContext& context, NodeId from,
                          std::span<const std::byte> bytes) {
  AddressNote note;
  if (!from_bytes(bytes, note)) return;
  if (!note.own.empty()) others_[from] = note.own;
  if (note.asks) {
    context.send({&from, 1}, to_payload(AddressNote{false, own_, note.own}).bytes());
  } else if (note.yours == own_) {
    confirmed_.insert(from);
  }
}

void PortBook::on_deadline(DecorationContext& context) {
  due_ = own_.empty() ? Timestamp::max() : context.now().after(doubled(kFirstRepeat, repeats_++));
  const std::shared_ptr<const Cluster> members = context.replica().cluster;
  if (own_.empty() || members == nullptr || members->find(self_) == nullptr) return;
  std::erase_if(confirmed_, [&](NodeId id) { return members->find(id) == nullptr; });
  std::vector<NodeId> unaware;
  for (const Member& member : members->members) {
    if (member.id != self_ && !confirmed_.contains(member.id)) unaware.push_back(member.id);
  }
  if (unaware.empty()) {
    due_ = Timestamp::max();
  } else {
    context.send(unaware, to_payload(AddressNote{true, own_}).bytes());
  }
}

}  // namespace synod::client_detail
