#include <synod/decorations/membership.hpp>

#include <synod/fields.hpp>

#include "roster.hpp"

namespace synod {

bool Membership::apply(RoundNum /*round*/, const Payload& payload) {
  membership::Versioned entry;
  if (!from_bytes(payload.bytes(), entry)) return false;
  if (entry.version != version_ + 1) return true;
  version_ = entry.version;
  roster_ = std::make_shared<const Roster>(std::move(entry.roster));
  return true;
}

Payload Membership::save() const {
  return roster_ == nullptr ? Payload() : to_payload(membership::Versioned{version_, *roster_});
}

bool Membership::load(const Payload& saved) {
  membership::Versioned content;
  if (!from_bytes(saved.bytes(), content)) return false;
  version_ = content.version;
  roster_ = std::make_shared<const Roster>(std::move(content.roster));
  return true;
}

std::shared_ptr<const Cluster> Membership::cluster() const {
  return roster_ == nullptr ? nullptr : std::shared_ptr<const Cluster>(roster_, &roster_->cluster);
}

Roster membership::roster_of(const DecorationContext& context) {
  const Membership* const component = context.component<Membership>();
  if (component != nullptr && component->roster() != nullptr) return *component->roster();
  if (const auto own = context.state().cluster()) return {*own, {}};
  return {context.replica().genesis->cluster(), {}};
}

}  // namespace synod
