#include <synod/users.hpp>

#include <array>

#include <absl/strings/escaping.h>
#include <openssl/rand.h>

#include <synod/detail/check.hpp>
#include <synod/text.hpp>
#include <synod/text_file.hpp>

#include "tls/openssl.hpp"

namespace synod {
namespace {

using Bits256 = std::array<unsigned char, 32>;

std::string digits_of(const Bits256& bits) {
  return absl::BytesToHexString({reinterpret_cast<const char*>(bits.data()), bits.size()});
}

}  // namespace

// With the prefix, a password cannot pass for a hash in a list of users.
absl::StatusOr<std::string> generate_password() {
  Bits256 bits;
  if (RAND_priv_bytes(bits.data(), sizeof(bits)) == 1) return "synod-" + digits_of(bits);
  return absl::InternalError("cannot make a password: " + tls_detail::take_error());
}

absl::StatusOr<std::string> read_password(const std::string& path) {
  const absl::StatusOr<std::string> text = read_text_file(path);
  if (!text.ok()) return text.status();
  const std::string_view lines = trim_blanks(*text);
  if (lines.empty()) return absl::InvalidArgumentError(printable_text(path) + " has no password");
  return std::string(trim_blanks(lines.substr(0, lines.find('\n'))));
}

std::string hash_password(std::string_view password) {
  Bits256 hash;
  const int result =
      EVP_Digest(password.data(), password.size(), hash.data(), nullptr, EVP_sha256(), nullptr);
  SYNOD_CHECK(result == 1, "OpenSSL cannot compute SHA-256");
  return digits_of(hash);
}

std::optional<Access> authenticate(const Users& users, std::string_view name,
                                   std::string_view password) {
  const std::string hash = hash_password(password);
  const auto user = users.find(std::string(name));
  if (user == users.end() || password.empty()) return std::nullopt;
  bool matches = false;
  for (const std::string& listed : user->second.password_hashes) {
    matches |=
        listed.size() == hash.size() && CRYPTO_memcmp(listed.data(), hash.data(), hash.size()) == 0;
  }
  return matches ? std::optional(user->second.access) : std::nullopt;
}

}  // namespace synod
