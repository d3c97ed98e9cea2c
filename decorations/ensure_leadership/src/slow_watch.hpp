// Tells the operator which members are slow, before a second fault makes a quorum wait for them.
#pragma once

#include <map>
#include <string>

#include <synod/decoration.hpp>

#include "lead_rule.hpp"
#include "suspicion.hpp"

namespace synod::lead_choice {

// Such as "12 ms".
[[nodiscard]] std::string in_milliseconds(Duration time);

// It warns once when a member has been slow for some seconds, and says when that has ended.
class SlowWatch {
 public:
  void look(DecorationContext& context, const Survey& survey);
  [[nodiscard]] bool names_any() const;

 private:
  struct Watched {
    Suspicion suspicion{std::chrono::seconds(5)};
    bool is_named = false;
  };

  std::map<NodeId, Watched> members_;
};

}  // namespace synod::lead_choice
