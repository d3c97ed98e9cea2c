#include "tls/pem.hpp"

#include <filesystem>
#include <utility>
#include <vector>

#include <absl/strings/str_join.h>
#include <openssl/err.h>

#include <synod/detail/check.hpp>
#include <synod/text.hpp>
#include <synod/text_file.hpp>

namespace synod::tls_detail {
namespace {

constexpr std::string_view kPemBegin = "-----BEGIN ";

// OpenSSL silently skips a block whose first line is indented, and takes an empty line for the end
// of a block's headers.
std::string with_trimmed_lines(const std::string& text) {
  std::vector<std::string> lines = split_list(text, '\n');
  std::erase(lines, "");
  return absl::StrJoin(lines, "\n");
}

Owned<BIO> reader_of(const std::string& text) {
  ERR_clear_error();
  return Owned<BIO>(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
}

// Without this, OpenSSL would ask at the terminal.
int note_password(char* /*buffer*/, int /*size*/, int /*writes*/, void* is_wanted) {
  if (is_wanted != nullptr) *static_cast<bool*>(is_wanted) = true;
  return -1;
}

std::string found_instead(const std::string& text) {
  if (text.empty()) return "it is empty";
  if (text.starts_with("LS0tLS1CRUdJTi")) return "it is in Base64 once more: use `base64 -d`";
  const std::size_t begin = text.find(kPemBegin);
  if (begin == text.npos) return "no line begins with -----BEGIN";
  const std::string label = text.substr(begin + kPemBegin.size(), 40);
  return "its first block is " + quote_text(label.substr(0, label.find_first_of("-\n")));
}

int count_of(std::string_view part, const std::string& text) {
  int count = 0;
  for (std::size_t at = text.find(part); at != text.npos; at = text.find(part, at + 1)) ++count;
  return count;
}

std::string written_by(auto write) {
  const Owned<BIO> memory(BIO_new(BIO_s_mem()));
  const bool is_written = memory != nullptr && write(memory.get()) == 1;
  SYNOD_CHECK(is_written, "out of memory");
  char* text = nullptr;
  const long size = BIO_get_mem_data(memory.get(), &text);
  return {text, static_cast<std::size_t>(size)};
}

}  // namespace

std::string pem_of(const X509* certificate) {
  return written_by([&](BIO* out) { return PEM_write_bio_X509(out, certificate); });
}

std::string pem_of(const EVP_PKEY* key) {
  return written_by([&](BIO* out) {
    return PEM_write_bio_PrivateKey(out, key, nullptr, nullptr, 0, nullptr, nullptr);
  });
}

absl::Status wrong_file(const std::string& path, const std::string& why) {
  return absl::InvalidArgumentError(printable_text(path) + ": " + why);
}

absl::StatusOr<std::string> read_small_file(const std::string& path) {
  std::error_code missing;
  // A pipe would block the node's thread, and has no content for a second reading.
  if (std::filesystem::is_other(path, missing)) {
    return absl::UnavailableError("cannot read " + printable_text(path) +
                                  ": it is not a regular file");
  }
  absl::StatusOr<std::string> text = read_text_file(path);
  if (!absl::IsInvalidArgument(text.status())) return text;
  return absl::InvalidArgumentError(std::string(text.status().message()) +
                                    ". Convert DER or PKCS #12 to the PEM format");
}

absl::StatusOr<Owned<Chain>> parse_certificates(const std::string& text, const std::string& path) {
  const std::string tidy = with_trimmed_lines(text);
  const Owned<BIO> in = reader_of(tidy);
  Owned<Chain> chain(sk_X509_new_null());
  while (X509* const next = PEM_read_bio_X509(in.get(), nullptr, note_password, nullptr)) {
    sk_X509_push(chain.get(), next);
  }
  const bool is_at_end = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  const std::string error = take_error();
  const int count = sk_X509_num(chain.get());
  // OpenSSL also skips a block that follows other text in its line. An authority would be missing.
  const bool has_skipped = count < count_of("BEGIN CERTIFICATE-", tidy);
  if (is_at_end && count > 0 && !has_skipped) return chain;
  const std::string damaged = "certificate " + std::to_string(count + 1) + " is cut off or damaged";
  const std::string cause = !is_at_end    ? damaged + " (" + error + ")"
                            : has_skipped ? "a -----BEGIN CERTIFICATE----- is not a line of its own"
                                          : found_instead(tidy);
  return wrong_file(path,
                    "the file must contain complete certificates in the PEM format, but " + cause);
}

absl::StatusOr<Owned<EVP_PKEY>> parse_key(const std::string& text, const std::string& path) {
  const std::string tidy = with_trimmed_lines(text);
  bool wants_password = false;
  Owned<EVP_PKEY> key(
      PEM_read_bio_PrivateKey(reader_of(tidy).get(), nullptr, note_password, &wants_password));
  const std::string error = take_error();
  if (key != nullptr) return key;
  // Only a key that is encrypted in the old way has headers.
  if (wants_password || tidy.contains("Proc-Type: 4,ENCRYPTED")) {
    return wrong_file(path, "the key is encrypted with a password: remove it with `openssl pkey`");
  }
  const std::string cause = count_of("PRIVATE KEY-----", tidy) > 0
                                ? "OpenSSL cannot read the key (" + error + ")"
                                : found_instead(tidy);
  return wrong_file(path, "the file must contain a private key in the PEM format, but " + cause);
}

}  // namespace synod::tls_detail
