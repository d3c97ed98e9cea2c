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
  explicit DescriptorWatch(const Strand& strand)
      : strand_(strand), watched_(strand.get_inner_executor()) {}
  ~DescriptorWatch() { (void)watched_.release(); }
  DescriptorWatch(const DescriptorWatch&) = delete;
  DescriptorWatch& operator=(const DescriptorWatch&) = delete;

  // After an error, `ready` comes too early. The file system then asks again.
  void await(int descriptor, absl::AnyInvocable<void()> ready) {
    asio::error_code ignored;
    if (!watched_.is_open()) (void)watched_.assign(descriptor, ignored);
    auto on_ready = [ready = std::move(ready)](const asio::error_code& error) mutable {
      if (error != asio::error::operation_aborted) ready();
    };
    strand_.with_handler(std::move(on_ready), [this](auto handler) {
      watched_.async_wait(asio::posix::descriptor_base::wait_read, std::move(handler));
    });
  }

 private:
  QuickStrand strand_;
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
