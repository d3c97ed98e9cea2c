// Counts what happens at a node, for its status.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include <absl/status/status.h>

#include <synod/event.hpp>
#include <synod/node_status.hpp>

namespace synod {

class ActivityRecord {
 public:
  void on_appends_ended(const absl::Status& result, Duration time, std::uint64_t count);
  void on(const Event& event);
  // Returns whether to warn. Any program can cause refusals, so each kind warns once a minute.
  [[nodiscard]] bool on_client_refused(RefusalReason reason, Timestamp now);

  // Its history never changes, so any thread may read it.
  [[nodiscard]] NodeActivity activity() const;

 private:
  void remember(const Event& event);

  NodeActivity activity_;  // Without the history.
  std::shared_ptr<std::vector<PastEvent>> history_ = std::make_shared<std::vector<PastEvent>>();
  mutable bool is_history_lent_ = false;
  NodeId last_leader_;
  bool last_was_snapshot_ = false;
  std::map<RefusalReason, Timestamp> quiet_until_;
};

}  // namespace synod
