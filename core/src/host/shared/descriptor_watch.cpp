#include "host/shared/descriptor_watch.hpp"

#include <memory>
#include <utility>

#include <asio/posix/basic_stream_descriptor.hpp>

#include "host/shared/quick_strand.hpp"

namespace synod {
namespace {

// It does not own the descriptor.
class DescriptorWatch {
 public:
  using Ready = absl::AnyInvocable<void()>;

  explicit DescriptorWatch(const Strand& strand)
      : strand_(strand), watched_(strand.get_inner_executor()) {}
  ~DescriptorWatch() { (void)watched_.release(); }
  DescriptorWatch(const DescriptorWatch&) = delete;
  DescriptorWatch& operator=(const DescriptorWatch&) = delete;

  // After an error, `ready` comes too early. The file system then asks again. It waits for one
  // thing only, so a call replaces an earlier one.
  void await(int descriptor, Ready&& ready) {
    if (!watched_.is_open()) {
      asio::error_code ignored;
      (void)watched_.assign(descriptor, ignored);
    }
    *ready_ = std::move(ready);
    auto on_ready = [latest = ready_](const asio::error_code& error) {
      if (error != asio::error::operation_aborted && *latest) std::exchange(*latest, nullptr)();
    };
    strand_.with_handler(std::move(on_ready), [this](auto handler) {
      watched_.async_wait(asio::posix::descriptor_base::wait_read, std::move(handler));
    });
  }

 private:
  QuickStrand strand_;
  // Not in the handler, which Asio moves about ten times.
  std::shared_ptr<Ready> ready_ = std::make_shared<Ready>();
  // With the strand as its executor, it would copy that several times for each wait.
  asio::posix::basic_stream_descriptor<> watched_;
};

}  // namespace

PosixOptions::Watch watch_on(const Strand& strand) {
  return [watch = std::make_unique<DescriptorWatch>(strand)](int descriptor,
                                                             absl::AnyInvocable<void()> ready) {
    watch->await(descriptor, std::move(ready));
  };
}

}  // namespace synod
