#include "groups/recovery/recovery_parts.hpp"

#include <span>

#include <synod/fields.hpp>

namespace synod::groups {

void RecoveryParts::after(Duration delay, std::weak_ptr<void> owner, Task task) const {
  shared().after(delay, [owner = std::move(owner), task = std::move(task)]() mutable {
    if (const std::shared_ptr<void> alive = owner.lock()) task();
  });
}

void RecoveryParts::send(NodeId to, const CopyNote& note) const {
  const Mailbox& mailbox = machine.mailbox();
  const Payload bytes = to_payload(note);
  if (to == shared().options.id) return mailbox.receive(to, bytes.bytes());
  if (mailbox.context != nullptr) mailbox.context->send(std::span(&to, 1), bytes.bytes());
}

void RecoveryParts::remove_file(std::string name, std::weak_ptr<void> owner, Task done) const {
  auto remove = [folder = files, name = std::move(name)] {
    folder->remove(name);
    return absl::OkStatus();
  };
  auto go_on = [done = std::move(done)](const absl::Status& /*status*/) mutable { done(); };
  process.run_aside(std::move(remove), back<absl::Status>(std::move(owner), std::move(go_on)));
}

}  // namespace synod::groups
