#include <synod/roster.hpp>

#include <synod/fields.hpp>

namespace synod {
namespace {

constexpr std::size_t kAuthorsKept = 64;

struct SavedMembership {
  std::uint64_t version = 0;
  std::vector<std::uint64_t> authors;
  Roster roster;

  static auto fields(auto& m) { return std::tie(m.version, m.authors, m.roster); }
};

}  // namespace

std::unique_ptr<Membership> Membership::implied() {
  auto made = std::make_unique<Membership>();
  made->is_implied_ = true;
  return made;
}

bool Membership::apply(RoundNum /*round*/, const Payload& payload) {
  Membership::Versioned entry;
  if (!from_bytes(payload.bytes(), entry)) return false;
  if (entry.version != version_ + 1) return true;
  version_ = entry.version;
  roster_ = std::make_shared<const Roster>(std::move(entry.roster));
  if (authors_.size() >= kAuthorsKept) authors_.erase(authors_.begin());
  authors_.push_back(entry.author);
  return true;
}

std::optional<std::uint64_t> Membership::author_of(std::uint64_t version) const {
  if (version > version_ || version_ - version >= authors_.size()) return std::nullopt;
  return authors_[authors_.size() - 1 - (version_ - version)];
}

Payload Membership::save() const {
  return roster_ == nullptr ? Payload() : to_payload(SavedMembership{version_, authors_, *roster_});
}

bool Membership::load(const Payload& saved) {
  SavedMembership content;
  if (!from_bytes(saved.bytes(), content)) return false;
  version_ = content.version;
  authors_ = std::move(content.authors);
  roster_ = std::make_shared<const Roster>(std::move(content.roster));
  return true;
}

std::shared_ptr<const Cluster> Membership::cluster() const {
  return roster_ == nullptr ? nullptr : std::shared_ptr<const Cluster>(roster_, &roster_->cluster);
}

}  // namespace synod
