#include "tls/byte_queue.hpp"

#include <algorithm>
#include <utility>

namespace synod::tls_detail {
namespace {

ByteQueue& queue_of(BIO* bio) { return *static_cast<ByteQueue*>(BIO_get_data(bio)); }

// No exception may pass through OpenSSL, so a lack of memory ends the program here.
int write_to_queue(BIO* bio, const char* bytes, std::size_t size, std::size_t* written) noexcept {
  queue_of(bio).push(std::as_bytes(std::span(bytes, size)));
  *written = size;
  return 1;
}

int read_from_queue(BIO* bio, char* room, std::size_t size, std::size_t* read) {
  BIO_clear_retry_flags(bio);
  *read = queue_of(bio).pop(std::as_writable_bytes(std::span(room, size)));
  if (*read > 0) return 1;
  BIO_set_retry_read(bio);
  return 0;
}

// NOLINTNEXTLINE(google-runtime-int): OpenSSL prescribes the types.
long control_queue(BIO* /*bio*/, int command, long /*number*/, void* /*pointer*/) {
  return command == BIO_CTRL_FLUSH ? 1 : 0;
}

BIO_METHOD* make_queue_method() {
  BIO_METHOD* const method = BIO_meth_new(BIO_TYPE_SOURCE_SINK, "synod");
  if (method == nullptr) return nullptr;
  BIO_meth_set_write_ex(method, write_to_queue);
  BIO_meth_set_read_ex(method, read_from_queue);
  BIO_meth_set_ctrl(method, control_queue);
  return method;
}

}  // namespace

BIO* ByteQueue::make_bio() {
  // It is never freed, because a session may end while the program does.
  static const BIO_METHOD* const kMethod = make_queue_method();
  BIO* const bio = kMethod != nullptr ? BIO_new(kMethod) : nullptr;
  if (bio == nullptr) return nullptr;
  BIO_set_data(bio, this);
  BIO_set_init(bio, 1);
  return bio;
}

void ByteQueue::push(std::span<const std::byte> bytes) {
  drop_popped();
  bytes_.append_range(bytes);
}

std::size_t ByteQueue::pop(std::span<std::byte> room) {
  const std::size_t count = std::min(room.size(), size());
  std::copy_n(bytes_.data() + popped_, count, room.data());
  popped_ += count;
  return count;
}

void ByteQueue::pop_all(Bytes& out) {
  drop_popped();
  if (bytes_.empty()) return;
  if (out.empty()) return out.swap(bytes_);
  out.append_range(bytes_);
  bytes_.clear();
}

void ByteQueue::drop_popped() {
  bytes_.erase(bytes_.begin(),
               bytes_.begin() + static_cast<std::ptrdiff_t>(std::exchange(popped_, 0)));
}

}  // namespace synod::tls_detail
