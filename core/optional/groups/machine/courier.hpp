// The decoration of group 0 through which a recovery reads the copies on other machines.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string_view>
#include <utility>

#include <synod/decoration.hpp>

namespace synod::groups {

// A machine and its courier share it, on the thread of group 0.
struct Mailbox {
  DecorationContext* context = nullptr;  // While the node of group 0 runs.
  // Gets each note, inside a turn of group 0. While it is null, notes are dropped.
  std::function<void(NodeId, std::span<const std::byte>)> receive;
};

// Programs without it ignore its notes. Another encoding needs another name.
class Courier final : public Decoration {
 public:
  explicit Courier(std::shared_ptr<Mailbox> mailbox) : mailbox_(std::move(mailbox)) {}
  ~Courier() override { mailbox_->context = nullptr; }
  Courier(const Courier&) = delete;
  Courier& operator=(const Courier&) = delete;

  [[nodiscard]] std::string_view name() const override { return "groups/copy"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  void on_start(DecorationContext& context) override { mailbox_->context = &context; }
  void on_message(DecorationContext& /*context*/, NodeId from,
                  std::span<const std::byte> bytes) override {
    if (mailbox_->receive != nullptr) mailbox_->receive(from, bytes);
  }
  void on_shut_down(DecorationContext& /*context*/) override { mailbox_->context = nullptr; }

 private:
  std::shared_ptr<Mailbox> mailbox_;
};

}  // namespace synod::groups
