// A TLS session that one thread may write to while another reads from it.
#pragma once

#include <cstddef>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <utility>

#include <synod/tls_session.hpp>

namespace synod::client_detail {

// A port reads on its strand, but announces a query on the thread that answers it. The peer's name
// is constant after the handshake. Only call refusal() while no other thread can write.
class LockedTlsSession final : public TlsSession {
 public:
  explicit LockedTlsSession(std::unique_ptr<TlsSession> session) : session_(std::move(session)) {}

  void add_input(std::span<const std::byte> encrypted) override {
    const std::lock_guard lock(mutex_);
    session_->add_input(encrypted);
  }
  void take_output(Bytes& encrypted) override {
    const std::lock_guard lock(mutex_);
    session_->take_output(encrypted);
  }
  std::size_t read(std::span<std::byte> plain) override {
    const std::lock_guard lock(mutex_);
    return session_->read(plain);
  }
  void write(std::span<const std::byte> plain) override {
    const std::lock_guard lock(mutex_);
    session_->write(plain);
  }
  void notify_close() override {
    const std::lock_guard lock(mutex_);
    session_->notify_close();
  }
  [[nodiscard]] Phase phase() const override {
    const std::lock_guard lock(mutex_);
    return session_->phase();
  }

  void shake_hands() override { session_->shake_hands(); }
  [[nodiscard]] const CertificateName& peer() const override { return session_->peer(); }
  [[nodiscard]] const std::optional<RefusedConnection>& refusal() const override {
    return session_->refusal();
  }
  [[nodiscard]] bool is_for_admin() const override { return session_->is_for_admin(); }

 private:
  mutable std::mutex mutex_;
  const std::unique_ptr<TlsSession> session_;
};

}  // namespace synod::client_detail
