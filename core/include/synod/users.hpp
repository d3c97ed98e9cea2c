// File: users.hpp
//
// The users of a cluster, their rights and their passwords. The functions need synod::tls, and may
// run on any thread. See docs/how-to/tls.md.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/detail/printing.hpp>

namespace synod {

// kAdmin may read and write, and with a certificate also use `synod --connect`.
enum class Access : std::uint8_t { kRead, kReadWrite, kAdmin };

// The user who holds the file of a cluster. That file can issue any certificate, so this user has
// the right kAdmin, whatever the list of users says.
inline constexpr char kOperator[] = "@operator";

// A user proves their name with a certificate, or with any one of their passwords.
struct User {
  User(Access rights = Access::kRead, std::vector<std::string> hashes = {})
      : access(rights), password_hashes(std::move(hashes)) {}

  Access access;
  std::vector<std::string> password_hashes;  // List two while you replace a password.
};
using Users = std::map<std::string, User>;  // By name.

// A new password with 256 random bits.
[[nodiscard]] absl::StatusOr<std::string> generate_password();
// The first line of the file that is not blank, without the blanks around it. An error names the
// file.
[[nodiscard]] absl::StatusOr<std::string> read_password(const std::string& path);
// SHA-256, as 64 hexadecimal digits in lower case. It is fast, so it protects only passwords that
// cannot be guessed.
[[nodiscard]] std::string hash_password(std::string_view password);
// The user's rights; nullopt if the user is not listed, or the password is wrong or empty. It
// computes one hash, even for an unknown name, and compares hashes in constant time.
[[nodiscard]] std::optional<Access> authenticate(const Users& users, std::string_view name,
                                                 std::string_view password);

SYNOD_PRINTS_NAMES(Access);

}  // namespace synod
