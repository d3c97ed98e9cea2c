// File: config/start_check.hpp
//
// What --check-config can foresee of a start, without opening a port or a directory. It looks at
// the paths, but opens no port: a check also runs beside the server that has the ports. It looks
// up the name of a port that has no TLS.
#pragma once

#include <string>

#include <synod/serve.hpp>

namespace synod::config_detail {

// Why a server would not start or not make its backups, as a sentence; empty if nothing shows.
[[nodiscard]] std::string foreseen_trouble(const ServeOptions& options, const std::string& monitor,
                                           bool has_tls);

}  // namespace synod::config_detail
