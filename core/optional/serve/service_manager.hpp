// Tells systemd about the server's life, by the protocol of sd_notify(3). Each function does
// nothing unless NOTIFY_SOCKET is set, and none blocks.
#pragma once

namespace synod::service_manager {

// Also ends a reload.
void report_ready();
void report_reloading();
void report_stopping();

}  // namespace synod::service_manager
