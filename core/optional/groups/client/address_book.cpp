#include "groups/client/address_book.hpp"

#include <utility>
#include <variant>

#include <synod/fields.hpp>

#include "requests/client_requests.hpp"

namespace synod::groups {
namespace {

constexpr Duration kFirstRepeat = std::chrono::milliseconds(30);

}  // namespace

void AddressBook::advertise(std::string address) {
  own_ = std::move(address);
  confirmed_.clear();
  ask_soon();
}

std::string AddressBook::address_of(NodeId machine, const Cluster* machines) const {
  const auto found = others_.find(machine);
  std::string address = machine == self_ ? own_ : "";
  if (found != others_.end()) address = found->second;
  if (!address.starts_with(':')) return address;
  const Member* const member = machines != nullptr ? machines->find(machine) : nullptr;
  if (member == nullptr) return {};
  address.insert(0, member->address.substr(0, member->address.rfind(':')));
  return address.starts_with(':') || address.size() > kAddressBytesMax ? "" : address;
}

void AddressBook::ask_soon() {
  due_ = Timestamp();
  repeats_ = 0;
}

void AddressBook::on_event(DecorationContext& /*context*/, const Event& event) {
  if (std::holds_alternative<ClusterChanged>(event)) ask_soon();
}

void AddressBook::on_message(DecorationContext& context, NodeId from,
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

void AddressBook::on_deadline(DecorationContext& context) {
  due_ = own_.empty() ? Timestamp::max()
                      : context.now().after(client_detail::doubled(kFirstRepeat, repeats_++));
  const std::shared_ptr<const Cluster> machines = context.replica().cluster;
  if (own_.empty() || machines == nullptr || machines->find(self_) == nullptr) return;
  std::erase_if(confirmed_, [&](NodeId id) { return machines->find(id) == nullptr; });
  std::vector<NodeId> unaware;
  for (const Member& member : machines->members) {
    if (member.id != self_ && !confirmed_.contains(member.id)) unaware.push_back(member.id);
  }
  if (unaware.empty()) {
    due_ = Timestamp::max();
  } else {
    context.send(unaware, to_payload(AddressNote{true, own_}).bytes());
  }
}

}  // namespace synod::groups
