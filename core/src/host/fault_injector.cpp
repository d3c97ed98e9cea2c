#include <synod/fault_injector.hpp>

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

#include <synod/communicator_wrapper.hpp>
#include <synod/hash.hpp>
#include <synod/prng.hpp>

namespace synod {
namespace {

class FaultInjector final : public CommunicatorWrapper {
 public:
  FaultInjector(std::unique_ptr<Communicator> inner, Strand strand, FaultOptions options)
      : CommunicatorWrapper(std::move(inner)),
        options_(std::move(options)),
        seen_(options_.type_losses.size()),
        runtime_(std::move(strand)) {
    runtime_.on_wake([this] { release({}); });
  }

  void start(const LocalIdentity& self, Receiver& receiver) override {
    prng_ = Prng(mix(options_.seed) ^ self.id.value());
    CommunicatorWrapper::start(self, receiver);
  }
  void stop() override {
    waiting_.clear();
    runtime_.rest();
    CommunicatorWrapper::stop();
  }

 private:
  static constexpr std::size_t kWaitingMax = 65'536;
  static constexpr Duration kReorderingMax = std::chrono::milliseconds(10);

  void receive(std::span<Received> received) override {
    std::vector<Received> passed;
    for (Received& each : received) {
      if (is_cut(each.from) || is_lost(each.message)) {
        if (options_.on_loss) options_.on_loss(each);
        continue;
      }
      if (prng_.chance(options_.duplication)) pass(each, passed);
      pass(std::move(each), passed);
    }
    release(std::move(passed));
  }
  // A node does not see the end of a process behind a cut link.
  void gone(NodeId node) override {
    if (!is_cut(node)) CommunicatorWrapper::gone(node);
  }

  [[nodiscard]] bool is_cut(NodeId from) const { return options_.is_cut && options_.is_cut(from); }

  bool is_lost(const Message& message) {
    bool lost = prng_.chance(options_.loss);
    for (std::size_t i = 0; i < seen_.size(); ++i) {
      const TypeLoss& rule = options_.type_losses[i];
      if (rule.type != type_of(message)) continue;
      const bool applies = rule.first == 0 || seen_[i]++ < rule.first;
      lost = (applies && prng_.chance(rule.probability)) || lost;
    }
    return lost;
  }

  void pass(Received message, std::vector<Received>& passed) {
    Duration delay =
        prng_.between(options_.delay_min, std::max(options_.delay_min, options_.delay_max));
    if (prng_.chance(options_.reordering)) delay += prng_.between(Duration(1), kReorderingMax);
    if (delay <= Duration::zero()) return passed.push_back(std::move(message));
    if (waiting_.size() >= kWaitingMax) return;
    waiting_.emplace(runtime_.now().after(delay), std::move(message));
  }

  // Hands the node `passed`, and the messages whose wait is over.
  void release(std::vector<Received> passed) {
    while (!waiting_.empty() && waiting_.begin()->first <= runtime_.now()) {
      passed.push_back(std::move(waiting_.extract(waiting_.begin()).mapped()));
    }
    if (!waiting_.empty()) runtime_.wake_at(waiting_.begin()->first);
    CommunicatorWrapper::receive(passed);
  }

  FaultOptions options_;
  std::vector<std::uint64_t> seen_;  // The messages that each of the type losses has seen.
  Prng prng_{0};
  std::multimap<Timestamp, Received> waiting_;
  AsioRuntime runtime_;
};

}  // namespace

std::unique_ptr<Communicator> with_faults(std::unique_ptr<Communicator> inner, Strand strand,
                                          FaultOptions options) {
  return std::make_unique<FaultInjector>(std::move(inner), std::move(strand), std::move(options));
}

CommunicatorFactory with_faults(CommunicatorFactory inner, FaultOptions options) {
  return [inner = std::move(inner), options = std::move(options)](
             const HostContext& context) mutable -> absl::StatusOr<std::unique_ptr<Communicator>> {
    auto made = inner(context);
    if (!made.ok()) return made;
    return with_faults(*std::move(made), context.strand, options);
  };
}

}  // namespace synod
