#line 89 "docs/how-to/state.md"
#include <cereal/types/optional.hpp>
#include <synod/state.hpp>

struct Lock {
  using Entry = std::int64_t;  // Who wants it.
  using Outcome = bool;

  bool apply(const synod::ApplyContext& context, Entry who) {
    if (until.has_value() && who != holder) return false;
    holder = who;
    until = context.after(std::chrono::seconds(30));
    return true;
  }
  std::optional<synod::LogTime> wake_at() const { return until; }
  void on_time(const synod::ApplyContext&) { until.reset(); }
  void serialize(auto& archive) { archive(holder, until); }

  std::int64_t holder = 0;
  std::optional<synod::LogTime> until;
};
