// One connection of HTTP/1.1 with TLS. Synod's port and etcd's gateway both get their load from it.
#pragma once

#include <charconv>
#include <cstdint>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

#include <asio/ip/tcp.hpp>
#include <asio/read.hpp>
#include <asio/read_until.hpp>
#include <asio/ssl.hpp>
#include <asio/write.hpp>

#include "width/load.hpp"

namespace synod::bench {

class HttpsCaller {
 public:
  // It reaches only this machine, and does not check the server's certificate.
  HttpsCaller(asio::io_context& io, asio::ssl::context& tls, std::uint16_t port)
      : stream_(io, tls) {
    stream_.next_layer().connect({asio::ip::address_v4::loopback(), port});
    stream_.next_layer().set_option(asio::ip::tcp::no_delay(true));
    stream_.handshake(asio::ssl::stream_base::client);
  }

  // `key` may be empty.
  void post(std::string_view path, std::string_view key, std::string_view body, Load::Done done) {
    done_ = std::move(done);
    request_.assign("POST ").append(path).append(" HTTP/1.1\r\nHost: 127.0.0.1\r\n");
    if (!key.empty()) request_.append("Idempotency-Key: ").append(key).append("\r\n");
    request_.append("Content-Type: application/json\r\nContent-Length: ");
    request_.append(std::to_string(body.size())).append("\r\n\r\n").append(body);
    asio::async_write(stream_, asio::buffer(request_), [this](std::error_code error, std::size_t) {
      if (error) give_up(error.message());
      read_head();
    });
  }

 private:
  void read_head() {
    response_.clear();
    asio::async_read_until(stream_, asio::dynamic_buffer(response_), "\r\n\r\n",
                           [this](std::error_code error, std::size_t head_bytes) {
                             if (error) give_up(error.message());
                             read_body(head_bytes);
                           });
  }

  void read_body(std::size_t head_bytes) {
    constexpr std::string_view kLength = "\r\nContent-Length: ";
    const std::size_t at = response_.find(kLength);
    if (!response_.starts_with("HTTP/1.1 200") || at >= head_bytes) give_up(response_);
    std::size_t body_bytes = 0;
    std::from_chars(&response_[at + kLength.size()], &response_[head_bytes], body_bytes);
    asio::async_read(stream_, asio::dynamic_buffer(response_),
                     asio::transfer_exactly(head_bytes + body_bytes - response_.size()),
                     [this](std::error_code error, std::size_t) {
                       if (error) give_up(error.message());
                       std::exchange(done_, nullptr)();
                     });
  }

  asio::ssl::stream<asio::ip::tcp::socket> stream_;
  std::string request_;
  std::string response_;
  Load::Done done_;
};

}  // namespace synod::bench
