// The decoration of group 0 through which the machines exchange their bulletins.
#pragma once

#include <map>
#include <memory>
#include <string_view>
#include <utility>

#include <synod/decoration.hpp>

#include "groups/catalog/machines.hpp"

namespace synod::groups {

// A machine and its herald share it, on the thread of group 0.
struct BulletinBoard {
  struct Posted {
    Bulletin bulletin;
    Timestamp at;
  };

  DecorationContext* context = nullptr;  // While the node of group 0 runs.
  std::map<NodeId, Posted> posted;       // The last one of each machine.
};

// Programs without it ignore its notes. Another encoding needs another name.
class Herald final : public Decoration {
 public:
  explicit Herald(std::shared_ptr<BulletinBoard> board) : board_(std::move(board)) {}
  ~Herald() override { board_->context = nullptr; }
  Herald(const Herald&) = delete;
  Herald& operator=(const Herald&) = delete;

  [[nodiscard]] std::string_view name() const override { return "groups/bulletin"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  void on_start(DecorationContext& context) override { board_->context = &context; }
  void on_message(DecorationContext& context, NodeId from,
                  std::span<const std::byte> bytes) override;
  void on_shut_down(DecorationContext& /*context*/) override { board_->context = nullptr; }

 private:
  std::shared_ptr<BulletinBoard> board_;
};

}  // namespace synod::groups
