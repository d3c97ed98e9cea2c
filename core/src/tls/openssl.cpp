#include "tls/openssl.hpp"

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <system_error>

#include <openssl/err.h>

namespace synod::tls_detail {
namespace {

Owned<BIO> reader_of(std::string_view text) {
  ERR_clear_error();
  return Owned<BIO>(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
}

// Without this, OpenSSL would ask at the terminal.
int no_password(char* /*buffer*/, int /*size*/, int /*writes*/, void* /*context*/) { return -1; }

}  // namespace

absl::StatusOr<std::string> read_small_file(const std::string& path) {
  const auto failed = [&](const std::string& why) {
    return absl::UnavailableError("cannot read " + path + ": " + why);
  };
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  if (error) return failed(error.message());
  if (size > 1u << 20) return failed("it is larger than 1 MiB");
  std::string text(size, '\0');
  std::FILE* const file = std::fopen(path.c_str(), "re");
  if (file == nullptr) return failed(std::generic_category().message(errno));
  text.resize(std::fread(text.data(), 1, text.size(), file));
  std::fclose(file);
  return text;
}

Owned<Chain> parse_certificates(std::string_view pem) {
  const Owned<BIO> in = reader_of(pem);
  Owned<Chain> chain(sk_X509_new_null());
  while (X509* const next = PEM_read_bio_X509(in.get(), nullptr, no_password, nullptr)) {
    sk_X509_push(chain.get(), next);
  }
  const bool is_at_end = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  ERR_clear_error();
  return is_at_end && sk_X509_num(chain.get()) > 0 ? std::move(chain) : nullptr;
}

Owned<EVP_PKEY> parse_key(std::string_view pem) {
  Owned<EVP_PKEY> key(PEM_read_bio_PrivateKey(reader_of(pem).get(), nullptr, no_password, nullptr));
  ERR_clear_error();
  return key;
}

std::string take_error() {
  const char* const reason = ERR_reason_error_string(ERR_peek_error());
  ERR_clear_error();
  return reason != nullptr ? reason : "unknown error";
}

}  // namespace synod::tls_detail
