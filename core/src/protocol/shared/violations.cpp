#include "protocol/shared/violations.hpp"

#include <utility>

#include <synod/detail/check.hpp>

namespace synod::protocol {

void Violations::report(std::string text) {
  SYNOD_CHECK(!text.empty(), "an empty text would not stop the node");
  if (any()) return;
  first_ = std::move(text);
  shared_.outbox.event(Violation{first_});
}

void Violations::report_contradiction(const std::string& what) {
  report(
      what +
      ". The nodes' directories contradict each other. Stop all nodes, and delete nothing: if some "
      "directories were restored from earlier copies, docs/how-to/recover.md says what to do; "
      "otherwise report this as a bug, with the logs of all nodes");
}

}  // namespace synod::protocol
