// A decoration that carries the notes of server/peers/notes.hpp between the nodes.
#pragma once

#include <functional>

#include <synod/decoration.hpp>

#include "store/server/backend.hpp"

namespace store {

class Courier final : public synod::Decoration {
 public:
  // It runs inside a hook of the node.
  using Receiver = std::function<void(std::uint64_t from, Note note)>;

  void set_receiver(Receiver receiver) { receiver_ = std::move(receiver); }
  // These do nothing unless the node runs.
  void send(synod::NodeId to, const Note& note) {
    synod::Bytes bytes;
    if (context_ != nullptr && synod::encode_value(note, bytes)) context_->send({&to, 1}, bytes);
  }
  [[nodiscard]] std::vector<synod::PeerStatus> peers() const {
    return context_ != nullptr ? context_->peers() : std::vector<synod::PeerStatus>();
  }

  [[nodiscard]] std::string_view name() const override { return "store_courier"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  void on_start(synod::DecorationContext& context) override { context_ = &context; }
  void on_shut_down(synod::DecorationContext& /*context*/) override { context_ = nullptr; }
  void on_message(synod::DecorationContext& /*context*/, synod::NodeId from,
                  std::span<const std::byte> bytes) override {
    Note note;
    if (receiver_ && synod::decode_value(bytes, note).empty())
      receiver_(from.value(), std::move(note));
  }

 private:
  synod::DecorationContext* context_ = nullptr;
  Receiver receiver_;
};

}  // namespace store
