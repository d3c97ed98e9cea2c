#include "host/posix/direct_write.hpp"

#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <array>

#include "host/posix/retried.hpp"

namespace synod::posix {

bool is_refusal(int code) {
  constexpr std::array kRefusals = {EINVAL, EOPNOTSUPP, ENOSYS, EPERM,     EACCES,
                                    EAGAIN, EINTR,      ENOMEM, ECANCELED, EFAULT};
  return std::ranges::contains(kRefusals, code);
}

int write_directly(int file, std::uint64_t offset, std::span<const std::byte> bytes) {
  while (!bytes.empty()) {
    const iovec piece = {const_cast<std::byte*>(bytes.data()), bytes.size()};
    const ssize_t written =
        retried([&] { return ::pwritev2(file, &piece, 1, static_cast<off_t>(offset), RWF_DSYNC); });
    if (written <= 0) return written == 0 ? EIO : errno;
    offset += static_cast<std::uint64_t>(written);
    bytes = bytes.subspan(static_cast<std::size_t>(written));
  }
  return 0;
}

}  // namespace synod::posix
