#include <synod/detail/component_set.hpp>

#include <algorithm>
#include <utility>

#include <synod/detail/service/apply_link.hpp>
#include <synod/fields.hpp>
#include <synod/roster.hpp>

namespace synod {
namespace {

struct SavedComponent {
  ComponentTag tag = 0;
  Payload bytes;

  static auto fields(auto& m) { return std::tie(m.tag, m.bytes); }
};

std::string lacks_component(ComponentTag tag) {
  return "no component of this state has the tag " + std::to_string(tag) +
         ": start a release whose components() lists it";
}

std::string component_cannot_read(ComponentTag tag) {
  return "the component with the tag " + std::to_string(tag) +
         " cannot read its bytes: perhaps a newer release wrote them";
}

}  // namespace

Component* ComponentSet::find(ComponentTag tag) const {
  const auto found = std::ranges::find(components_, tag, &Component::tag);
  return found != components_.end() ? *found : nullptr;
}

ApplyResult ComponentSet::apply(RoundNum round, const Entry& entry) {
  if (entry.is_upgrade()) return {};
  Component* const component = find(entry.tag);
  if (component == nullptr) return {true, lacks_component(entry.tag)};
  if (!component->apply(round, entry.payload)) return {true, component_cannot_read(entry.tag)};
  return {};
}

void ComponentSet::pass(RoundNum round, const Entry& entry) {
  TimeStep step;
  if (!decode(entry.payload, step)) return;
  for (Component* component : components_) component->pass(round, step);
}

std::shared_ptr<const Cluster> ComponentSet::cluster() const {
  for (const Component* component : components_) {
    if (auto cluster = component->cluster()) return cluster;
  }
  return nullptr;
}

std::optional<std::uint64_t> ComponentSet::concurrency() const {
  for (const Component* component : components_) {
    if (const auto rounds = component->concurrency()) return rounds;
  }
  return std::nullopt;
}

bool ComponentSet::may_change_members() const {
  return std::ranges::any_of(components_, &Component::may_change_members);
}

Duration ComponentSet::shortest_timeout() const {
  Duration shortest = Duration::max();
  for (const Component* component : components_) {
    shortest = std::min(shortest, component->shortest_timeout());
  }
  return shortest;
}

Bytes ComponentSet::save(const StateClock* clock) const {
  std::vector<SavedComponent> used;
  if (clock != nullptr && (clock->runs() || clock->date().has_value()))
    used.push_back({StateClock::kTag, clock->save()});
  for (const Component* component : components_) {
    Payload bytes = component->save();
    if (bytes.size() > 0) used.push_back({component->tag(), std::move(bytes)});
  }
  std::ranges::sort(used, {}, &SavedComponent::tag);
  Bytes bytes;
  ByteWriter out(bytes);
  if (!used.empty()) FieldWriter(out).put(used);
  return bytes;
}

std::string ComponentSet::load(ByteReader& in, StateClock* clock) {
  std::vector<SavedComponent> used;
  FieldReader(in).get(used);
  if (!in.ok()) return "its list of components is damaged";
  for (const SavedComponent& saved : used) {
    Component* const component = find(saved.tag);
    const bool is_clock = clock != nullptr && saved.tag == StateClock::kTag;
    if (component == nullptr && !is_clock) return lacks_component(saved.tag);
    const bool loads =
        component != nullptr ? component->load(saved.bytes) : clock->load(saved.bytes);
    if (!loads) return component_cannot_read(saved.tag);
  }
  return {};
}

bool ComponentSet::may_be_listed_in(ByteReader in) const {
  std::vector<SavedComponent> listed;
  FieldReader(in).get(listed);
  const auto is_known = [this](const SavedComponent& saved) { return find(saved.tag) != nullptr; };
  return in.ok() && !listed.empty() && std::ranges::all_of(listed, is_known);
}

ComponentSet ImpliedMembership::added_to(ComponentSet own) const {
  if (!own.may_change_members() && own.find(kMembershipTag) == nullptr)
    own.components_.push_back(component_.get());
  return own;
}

void ImpliedMembership::clear() { component_ = Membership::implied(); }

}  // namespace synod
