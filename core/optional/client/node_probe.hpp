// A client's further connection to a node, on which it only measures how fast that node is.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <synod/asio_runtime.hpp>
#include <synod/listener.hpp>

#include "client/client_dialler.hpp"

namespace synod::client_detail {

// It asks for a linearizable read, which takes the way to the node, the node's processor, and its
// links to a quorum, and calls none of the state's code. Everything happens on the strand.
class NodeProbe final : public std::enable_shared_from_this<NodeProbe>,
                        private ClientDialler::Owner {
 public:
  NodeProbe(ClientOptions options, const Strand& strand, const Destinations::Endpoint& endpoint)
      : options_(std::move(options)), dialler_(options_, {address_text(endpoint)}, strand, *this) {
    options_.trace = nullptr;
  }

  // Dials, or reads again after rest().
  void look() {
    dialler_.look();
    is_connected() ? dialler_.link()->resume() : dialler_.connect();
  }
  // Keeps no executor busy until the next look().
  void rest() { is_connected() ? dialler_.link()->rest() : hang_up(); }
  void hang_up() { dialler_.hang_up(); }
  // Without a connection, the question stays unanswered.
  void ask(ClusterId cluster) {
    answered_at_.reset();
    has_asked_ = is_connected();
    if (!has_asked_) return;
    ++unanswered_;
    dialler_.ask_for_members(cluster, kLinearizable);
  }

  [[nodiscard]] bool is_connected() const { return dialler_.link() != nullptr; }
  // A dial has failed, or a connection has ended.
  [[nodiscard]] bool was_cut_off() const { return was_cut_off_; }
  // The node has answered with an error, as one of Synod 0.3 does.
  [[nodiscard]] bool was_refused() const { return was_refused_; }
  // When the answer to the last ask() came.
  [[nodiscard]] const std::optional<Timestamp>& answered_at() const { return answered_at_; }

 private:
  void on_members(const Answer& answer) override {
    if (answer.error.has_value() || unanswered_ == 0) {
      was_refused_ = true;
    } else if (--unanswered_ == 0 && has_asked_) {
      answered_at_ = AsioRuntime::boot_time();
    }
  }
  // Any other answer is a refusal of the user.
  void on_answer(Answer /*answer*/) override { was_refused_ = true; }
  void on_left(const std::string& /*trouble*/, bool /*ends_name*/) override {
    was_cut_off_ = true;
    unanswered_ = 0;
  }
  [[nodiscard]] std::shared_ptr<void> kept_alive() override { return shared_from_this(); }
  void on_progress() override {}
  void on_heard() override {}
  void on_query(std::uint64_t /*number*/, QueryNews /*news*/,
                const std::string& /*node*/) override {}
  bool takes_late_answer(std::uint64_t /*number*/) override { return false; }
  std::optional<Request> repeat_of(std::uint64_t /*number*/) override { return std::nullopt; }

  ClientOptions options_;
  ClientDialler dialler_;
  std::size_t unanswered_ = 0;
  bool has_asked_ = false;  // The last ask() had a connection.
  std::optional<Timestamp> answered_at_;
  bool was_cut_off_ = false;
  bool was_refused_ = false;
};

}  // namespace synod::client_detail
