#include "store/server/peers/sentinel.hpp"

#include <absl/strings/str_cat.h>

#include "store/server/handler.hpp"

namespace store {

const Hello* Sentinel::name_master() {
  is_in_use_ = true;
  master_ = choose();
  const auto found = peers_.find(master_);
  (found != peers_.end() ? found->second.is_named : is_named_) = true;
  return found != peers_.end() ? &found->second.hello : nullptr;
}

// The leader answers fastest. The leader itself names the member after it.
std::uint64_t Sentinel::choose() const {
  for (const std::uint64_t id : {master_, outlook_.leader}) {
    if (peers_.contains(id) && serves(peers_.at(id))) return id;
  }
  std::optional<std::uint64_t> lowest;
  for (const auto& [id, peer] : peers_) {
    if (!serves(peer)) continue;
    if (id > outlook_.node) return id;
    lowest = lowest.value_or(id);
  }
  return lowest.value_or(outlook_.node);
}

void Sentinel::on_hello(std::uint64_t from, Hello hello) {
  if (!outlook_.others.contains(from)) return;
  Peer& sender = peers_[from];
  // A member that was removed has no address. The news of its failure needs the last one.
  if (hello.host.empty() && !sender.hello.host.empty()) {
    hello.host = sender.hello.host;
    hello.port = sender.hello.port;
    hello.is_serving = false;
  }
  sender.hello = std::move(hello);
  sender.silent_ticks = 0;
  // The sender may not have noticed a failure yet.
  for (const std::uint64_t id : sender.hello.named) {
    is_in_use_ |= outlook_.is_serving;
    if (peers_.contains(id)) peers_[id].is_named |= serves(peers_[id]);
  }
}

void Sentinel::on_tick(Outlook outlook) {
  const bool has_news = outlook.is_serving != outlook_.is_serving;
  outlook_ = std::move(outlook);
  is_named_ &= outlook_.is_serving;
  for (auto& [id, peer] : peers_) count_silence(id, peer);
  for (auto& [id, peer] : peers_) {
    if (!serves(peer) && std::exchange(peer.is_named, false)) announce_failure(peer.hello);
  }
  std::erase_if(peers_, [this](const auto& each) { return !outlook_.others.contains(each.first); });
  if (++ticks_ % 2 == 0 || has_news) say_hello();
}

// Without a quorum, it is more likely this node that is cut off. Its clients must not follow it.
void Sentinel::count_silence(std::uint64_t id, Peer& peer) const {
  const auto member = outlook_.others.find(id);
  const bool is_gone =
      member == outlook_.others.end() ||
      (outlook_.hears_quorum && !member->second && peer.silent_ticks >= kLateTicks);
  if (is_gone) peer.silent_ticks = patience_;
  if (peer.silent_ticks < patience_ - (outlook_.hears_quorum ? 0 : kLateTicks)) ++peer.silent_ticks;
}

// These are the messages of Redis Sentinel. Some clients act on the first, and some on the last.
void Sentinel::announce_failure(const Hello& failed) {
  if (!outlook_.is_serving) return;
  constexpr std::array<Text, 3> kChannels{"+sdown", "+odown", "+switch-master"};
  const auto is_heard = [this](Text each) {
    return subscriptions_.count_receivers(each, false) > 0;
  };
  if (std::ranges::none_of(kChannels, is_heard)) return;
  const Hello own{.host = outlook_.host, .port = outlook_.port};
  const Hello* named = name_master();
  const Hello& next = named != nullptr ? *named : own;
  if (next.host.empty()) return;
  const std::string old = absl::StrCat(name_, " ", failed.host, " ", failed.port);
  const std::size_t quorum = (outlook_.others.size() + 1) / 2 + 1;
  subscriptions_.deliver(kChannels[0], "master " + old, false);
  subscriptions_.deliver(kChannels[1],
                         absl::StrCat("master ", old, " #quorum ", quorum, "/", quorum), false);
  subscriptions_.deliver(kChannels[2], absl::StrCat(old, " ", next.host, " ", next.port), false);
}

void Sentinel::say_hello() {
  Hello hello{outlook_.host, outlook_.port, run_id(), outlook_.is_serving};
  if (is_named_) hello.named.push_back(outlook_.node);
  for (const auto& [id, peer] : peers_) {
    if (peer.is_named) hello.named.push_back(id);
  }
  for (const auto& [id, is_connected] : outlook_.others) backend_.tell(id, hello);
}

}  // namespace store
