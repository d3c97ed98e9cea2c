// The settings that are plain fields of a server's options.
#pragma once

#include <synod/client_port.hpp>
#include <synod/node_options.hpp>
#include <synod/settings.hpp>

namespace synod::config_detail {

// All of NodeOptions but the id, the cluster's name and the members.
void add_node_settings(Settings& settings, NodeOptions& node);
void add_client_port_settings(Settings& settings, ClientPortOptions& port);

}  // namespace synod::config_detail
