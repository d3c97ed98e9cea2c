#line 8 "docs/how-to/decoration.md"
#include <synod/decoration.hpp>
#include <synod/retry.hpp>

class KeepAwake final : public synod::Decoration {
 public:
  struct Options {
    synod::Duration pause = std::chrono::milliseconds(500);
  };
  explicit KeepAwake(Options options) : options_(options) {}

  std::string_view name() const override { return "keep_awake"; }
  void on_start(synod::DecorationContext& context) override { rearm(context); }
  void on_event(synod::DecorationContext& context, const synod::Event& event) override {
    if (std::holds_alternative<synod::Applied>(event)) rearm(context);
  }
  synod::Timestamp deadline() const override { return due_; }
  void on_deadline(synod::DecorationContext& context) override {
    synod::AppendRequest noop;
    noop.importance = synod::Importance::kMaintainLeadership;  // Never campaigns.
    noop.retry = synod::do_not_retry();
    context.append(std::move(noop));
    rearm(context);
  }

 private:
  void rearm(synod::DecorationContext& context) { due_ = context.now().after(options_.pause); }

  Options options_;
  synod::Timestamp due_ = synod::Timestamp::max();
};
