#include "http/key_shelves.hpp"

#include <array>
#include <string>

#include <openssl/sha.h>

#include <synod/origin.hpp>

#include "requests/serve.hpp"

namespace synod::http_detail {
namespace {

constexpr std::uint64_t kFirstOfLabel = (std::uint64_t{1} << 63) + 1;  // Above all keys.
constexpr unsigned kLabelBits = 25;
constexpr std::chrono::seconds kBlankLabel((1 << kLabelBits) - 1);
static_assert(kBlankLabel > kSessionTimeoutMax);

using Digest = std::array<unsigned char, SHA256_DIGEST_LENGTH>;

// Callers choose their keys, so a hash that is only fast would let one aim at another's.
Digest sha256_of(std::string_view text) {
  Digest digest{};
  SHA256(reinterpret_cast<const unsigned char*>(text.data()), text.size(), digest.data());
  return digest;
}

// From 1 to 2^63.
std::uint64_t entry_number_in(std::span<const unsigned char> digest) {
  std::uint64_t number = 0;
  for (const unsigned char byte : digest.first(sizeof(number))) number = number << 8 | byte;
  return (number >> 1) + 1;
}

std::string with_length(std::string_view text) {
  return std::to_string(text.size()).append(":").append(text);
}

}  // namespace

KeyNumbers numbers_of(std::string_view user, std::string_view key,
                      std::span<const std::byte> entry) {
  std::string text = with_length(user) + with_length(key);
  const Digest of_key = sha256_of(text);
  text += with_length({reinterpret_cast<const char*>(entry.data()), entry.size()});
  return {of_key.back() % kBuckets, entry_number_in(of_key), entry_number_in(sha256_of(text)),
          entry_number_in(std::span(of_key).subspan(sizeof(std::uint64_t)))};
}

std::uint64_t nonce_of_shelf(std::uint32_t bucket, std::uint32_t slot) {
  static_assert(((kBuckets - 1) << 8 | (kShelvesMax - 1)) == client_detail::kShelfFreeBits);
  return client_detail::kShelfNonce + (std::uint64_t{bucket} << 8) + slot;
}

std::vector<std::uint64_t> label_of(std::chrono::seconds lifetime) {
  std::vector<std::uint64_t> numbers;
  for (unsigned bit = 0; bit < kLabelBits; ++bit) {
    if ((lifetime.count() >> bit & 1) == 0) numbers.push_back(kFirstOfLabel + bit);
  }
  return numbers;
}

std::optional<std::chrono::seconds> lifetime_in_label(
    absl::FunctionRef<bool(std::uint64_t number)> is_closed) {
  std::chrono::seconds lifetime = kBlankLabel;
  for (unsigned bit = 0; bit < kLabelBits; ++bit) {
    if (is_closed(kFirstOfLabel + bit)) lifetime -= std::chrono::seconds(1 << bit);
  }
  return lifetime != kBlankLabel ? std::optional(lifetime) : std::nullopt;
}

std::pair<std::size_t, std::size_t> ShelfLoads::of(const SessionId& shelf, std::uint32_t bucket,
                                                   const std::string& user) const {
  const std::lock_guard lock(mutex_);
  const auto found = loads_.find({shelf.cluster, bucket});
  if (found == loads_.end() || found->second.shelf != shelf.origin.round) return {};
  const Load& load = found->second;
  return {load.bytes, load.by_user.contains(user) ? load.by_user.at(user) : 0};
}

void ShelfLoads::add(const SessionId& shelf, std::uint32_t bucket, const std::string& user,
                     std::size_t bytes) {
  const std::lock_guard lock(mutex_);
  Load& load = loads_[{shelf.cluster, bucket}];
  if (shelf.origin.round > load.shelf) load = {shelf.origin.round};
  if (shelf.origin.round != load.shelf) return;
  load.bytes += bytes;
  load.by_user[user] += bytes;
}

}  // namespace synod::http_detail
