#include "http/stored_keys.hpp"

#include <array>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include <openssl/sha.h>

#include "host/hosted_node.hpp"
#include "requests/serve.hpp"

namespace synod::http_detail {
namespace {

using StoredDigest = std::array<unsigned char, SHA256_DIGEST_LENGTH>;

StoredDigest stored_digest_of(std::initializer_list<std::string_view> texts) {
  std::string all;
  for (const std::string_view text : texts)
    all.append(std::to_string(text.size())).append(":").append(text);
  StoredDigest digest{};
  SHA256(reinterpret_cast<const unsigned char*>(all.data()), all.size(), digest.data());
  return digest;
}

std::uint64_t stored_number_in(const StoredDigest& digest) {
  std::uint64_t number = 0;
  for (const unsigned char byte : std::span(digest).first(sizeof(number))) {
    number = number << 8 | byte;
  }
  return (number >> 1) + 1;
}

// Empty unless an entry has taken effect with the key.
std::optional<absl::StatusOr<Payload>> stored_answer(const protocol::Replica& replica,
                                                     const KeyedOrder& order) {
  constexpr std::uint64_t kStoredBuckets = 32;
  constexpr std::uint64_t kSessionsOfBucket = 8;
  const std::string& user = order.options.caller->user;
  const std::string& key = order.options.key;
  const StoredDigest digest = stored_digest_of({user, key});
  const std::uint64_t first = client_detail::kShelfNonce + (digest.back() % kStoredBuckets << 8);
  for (std::uint64_t nonce = first; nonce < first + kSessionsOfBucket; ++nonce) {
    const EntryId id{replica.origin_of(nonce).value_or(OriginId()), stored_number_in(digest)};
    if (id.origin.is_nil() || replica.fate_of(id) != EntryFate::kHappened) continue;
    const auto is_marked = [&](const Payload& bytes) {
      const std::uint64_t mark = stored_number_in(stored_digest_of({user, key, bytes.text()}));
      return replica.fate_of({id.origin, mark}) == EntryFate::kClosed;
    };
    if (!is_marked(order.entry) && !is_marked(order.body))
      return to_status({.kind = AppendErrorKind::kReused, .fate = Fate::kDidNotHappen});
    if (std::optional<Payload> outcome = replica.outcome_of(id)) return *std::move(outcome);
    return to_status({.kind = AppendErrorKind::kAlreadyApplied, .fate = Fate::kHappened});
  }
  return std::nullopt;
}

void look_up_later(KeyedOrder order, bool has_caught_up);

// A node that has applied the format with keys knows all stored ones. Any other must catch up.
void look_up_stored(const HostedNode& node, KeyedOrder order, bool has_caught_up) {
  if (const protocol::Replica* const replica = node.replica()) {
    if (auto answer = stored_answer(*replica, order)) return order.done(*std::move(answer));
    const ReplicaView view = replica->view();
    if (view.cluster_id != ClusterId() && view.version.format >= kEnvelopeFormat)
      return order.service->append(order.entry, order.options, std::move(order.done));
  }
  if (has_caught_up) return order.done(to_status(Upgrades::too_early_for_keys()));
  ReadOptions options(kLinearizable);
  options.timeout = order.options.timeout;
  const NodeCorePtr core = order.service->core();
  core->post(&NodeCore::read, options, [own = std::move(order)](const absl::Status& read) mutable {
    if (read.ok()) return look_up_later(std::move(own), true);
    AppendError error = append_error(read).value_or(AppendError());
    error.fate = Fate::kUnknown;
    own.done(to_status(error));
  });
}

// The table may be read only on the node's strand, and outside of its turn.
void look_up_later(KeyedOrder order, bool has_caught_up) {
  const NodeCorePtr core = order.service->core();
  auto& node = dynamic_cast<HostedNode&>(*core);
  node.run([&node, own = std::move(order), has_caught_up]() mutable {
    look_up_stored(node, std::move(own), has_caught_up);
  });
}

}  // namespace

void append_unless_stored(KeyedOrder order) { look_up_later(std::move(order), false); }

}  // namespace synod::http_detail
