// What keeps a cluster from a version, for the operator's upgrade and for the leader's own.
#pragma once

#include <string>

#include <synod/version.hpp>

namespace synod {

// Names each member that is not ready for `wanted`, with the reason. Empty if all are.
[[nodiscard]] std::string obstacles_to(Version wanted, const VersionReport& report);

}  // namespace synod
