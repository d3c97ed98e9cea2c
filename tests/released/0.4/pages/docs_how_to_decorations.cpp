#include "prelude.hpp"
using namespace std::chrono_literals;
namespace docs_how_to_decorations_32 {
#line 32 "docs/how-to/decorations.md"
absl::Status decorate(synod::Node<MyState>& node) {
  absl::StatusOr<synod::DecorationList> list = synod::choose_decorations({.with = "snapshots", .without = "heartbeats"});
  if (!list.ok()) return list.status();
  synod::set_options<synod::Delegation>(*list, {.resend_after = 500ms});
  synod::decorate_with(node, *std::move(list));
  return absl::OkStatus();
}
}  // namespace
namespace docs_how_to_decorations_161 {
#line 161 "docs/how-to/decorations.md"
struct Shop : MyState {
  auto components() { return std::tie(members); }
  synod::Membership members;
};
}  // namespace
namespace docs_how_to_decorations_202 {
#line 202 "docs/how-to/decorations.md"
struct Shop : MyState {
  using Entry = std::uint64_t;  // A sale, with the seller's token.
  using Outcome = bool;
  bool apply(const synod::ApplyContext&, const Entry& token) { return leases.is_held("till", token); }
  auto components() { return std::tie(leases); }
  synod::Leases leases;
};

asio::awaitable<void> sell(synod::Node<Shop>& node) {
  absl::StatusOr<synod::Lease> till = co_await synod::async_take_lease(node, "till", 5s, asio::use_awaitable);
  if (!till.ok() || !till->is_held()) co_return;
  const absl::StatusOr<bool> sold = co_await node.async_append(till->token(), asio::use_awaitable);
}  // The destructor releases the lease.
}  // namespace
