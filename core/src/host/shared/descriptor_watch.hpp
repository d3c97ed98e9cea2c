// Lets a file system wait for its ring among the node's sockets.
#pragma once

#include <synod/asio_runtime.hpp>
#include <synod/posix_file_system.hpp>

namespace synod {

// Call and destroy the result on `strand`.
[[nodiscard]] PosixOptions::Watch watch_on(const Strand& strand);

}  // namespace synod
