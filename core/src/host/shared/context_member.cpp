#include "host/shared/context_member.hpp"

#include <chrono>
#include <mutex>
#include <set>

#include <asio/execution/context.hpp>
#include <asio/execution_context.hpp>

#include "host/posix/errand.hpp"

namespace synod {

class ContextMember::Members final : public asio::execution_context::service {
 public:
  static inline asio::execution_context::id id;

  explicit Members(asio::execution_context& context) : asio::execution_context::service(context) {}
  // The end of the context is the first moment at which a wait holds up none of its handlers.
  ~Members() override { posix::await_errands(kErrandPatience); }
  Members(const Members&) = delete;
  Members& operator=(const Members&) = delete;

  void add(ContextMember& member) {
    const std::lock_guard lock(mutex_);
    members_.insert(&member);
  }
  void remove(ContextMember& member) {
    const std::lock_guard lock(mutex_);
    members_.erase(&member);
  }

 private:
  static constexpr std::chrono::milliseconds kErrandPatience{500};

  // One member may own others.
  void shutdown() override {
    while (!members_.empty()) {
      ContextMember& member = **members_.begin();
      remove(member);
      member.drop();
    }
  }

  std::mutex mutex_;
  std::set<ContextMember*> members_;
};

ContextMember::ContextMember(const asio::any_io_executor& executor)
    : members_(asio::use_service<Members>(asio::query(executor, asio::execution::context))) {
  members_.add(*this);
}
ContextMember::~ContextMember() { members_.remove(*this); }

}  // namespace synod
