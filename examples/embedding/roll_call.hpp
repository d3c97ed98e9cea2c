// A decoration with which the members tell each other who they are.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <synod/decoration.hpp>
#include <synod/fields.hpp>

namespace board {

class RollCall final : public synod::Decoration {
 public:
  using Roll = std::map<synod::NodeId, std::string>;  // The labels of the other members.
  struct Options {
    std::string label;  // Of this node.
    // Called once, on the node's thread, when the node has heard all other members.
    std::function<void(const Roll&)> on_complete = nullptr;
    synod::Duration pause = std::chrono::milliseconds(200);
  };

  explicit RollCall(Options options) : options_(std::move(options)) {}

  [[nodiscard]] std::string_view name() const override { return "roll_call"; }
  void on_start(synod::DecorationContext& context) override { due_ = context.now(); }
  [[nodiscard]] synod::Timestamp deadline() const override { return due_; }

  // A note may be lost, and a node that restarts has forgotten it. So the node repeats its label.
  void on_deadline(synod::DecorationContext& context) override {
    std::vector<synod::NodeId> others;
    for (const synod::PeerStatus& peer : context.peers()) others.push_back(peer.id);
    context.send(others, synod::to_payload(options_.label).bytes());
    due_ = context.now().after(options_.pause);
  }

  // A repeated note changes nothing.
  void on_message(synod::DecorationContext& context, synod::NodeId from,
                  std::span<const std::byte> bytes) override {
    std::string label;
    if (!synod::from_bytes(bytes, label)) return;
    roll_[from] = std::move(label);
    if (options_.on_complete != nullptr && roll_.size() == context.peers().size()) {
      std::exchange(options_.on_complete, nullptr)(roll_);
    }
  }

 private:
  Options options_;
  synod::Timestamp due_ = synod::Timestamp::max();
  Roll roll_;
};

}  // namespace board
