// Counts what happens at a node, for its status.
#pragma once

#include <map>

#include <absl/status/status.h>

#include <synod/event.hpp>
#include <synod/node_status.hpp>

namespace synod {

class ActivityRecord {
 public:
  ActivityRecord() { activity_.history = std::make_shared<std::vector<PastEvent>>(); }

  void on_appends_ended(const absl::Status& result, Duration time, std::uint64_t count);
  void on(const Event& event);
  // Returns whether to warn. Any program can cause refusals, so each kind warns once a minute.
  [[nodiscard]] bool on_client_refused(RefusalReason reason, Timestamp now);

  [[nodiscard]] const NodeActivity& activity() const { return activity_; }

 private:
  void remember(const Event& event);

  NodeActivity activity_;
  NodeId last_leader_;
  bool last_was_snapshot_ = false;
  std::map<RefusalReason, Timestamp> quiet_until_;
};

}  // namespace synod
