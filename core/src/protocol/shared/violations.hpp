// What stops a replica for good.
#pragma once

#include <string>

#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Keeps and reports the first violation only: later ones may be its effects.
class Violations {
 public:
  explicit Violations(Shared& shared) : shared_(shared) {}

  // Requires: `text` is not empty.
  void report(std::string text);
  // Two nodes, or two records, disagree about one round.
  void report_contradiction(const std::string& what);
  // The program does not support the cluster's version. Nothing is broken, so there is no event.
  void stop(const std::string& why) {
    if (!any()) first_ = why;
  }

  [[nodiscard]] bool any() const { return !first_.empty(); }
  [[nodiscard]] const std::string& first() const { return first_; }

 private:
  Shared& shared_;
  std::string first_;

  SYNOD_RECORDED(first_);
};

}  // namespace synod::protocol
