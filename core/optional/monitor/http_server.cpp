#include "monitor/http_server.hpp"

#include <utility>

#include <microhttpd.h>

#include "host/posix/blocked_signals.hpp"

namespace synod::monitor_detail {
namespace {

// The node needs the other file descriptors.
constexpr unsigned kConnectionsMax = 48;
constexpr unsigned kConnectionsOfOneHostMax = 16;
constexpr unsigned kIdleSecondsMax = 5;

MHD_Result on_request(void* handler, MHD_Connection* connection, const char* path,
                      const char* method, const char* /*version*/, const char* /*upload*/,
                      std::size_t* /*upload_size*/, void** /*state*/) {
  const bool reads = method == std::string_view("GET") || method == std::string_view("HEAD");
  HttpResponse answer = reads ? (*static_cast<HttpServer::Handler*>(handler))(path)
                              : HttpResponse{405, "this port serves only GET and HEAD\n"};
  MHD_Response* const response = MHD_create_response_from_buffer(
      answer.body.size(), answer.body.data(), MHD_RESPMEM_MUST_COPY);
  if (response == nullptr) return MHD_NO;
  MHD_add_response_header(response, "Allow", "GET, HEAD");
  MHD_add_response_header(response, "Cache-Control", "no-store");
  MHD_add_response_header(response, "Content-Type", answer.type);
  // Events can contain text from strangers.
  MHD_add_response_header(response, "Content-Security-Policy",
                          "default-src 'self'; style-src 'unsafe-inline'; img-src data:");
  MHD_add_response_header(response, "X-Content-Type-Options", "nosniff");
  const MHD_Result queued = MHD_queue_response(connection, answer.status, response);
  MHD_destroy_response(response);
  return queued;
}

}  // namespace

HttpServer::HttpServer(int socket, Handler handler) : handler_(std::move(handler)) {
  const posix::BlockedSignals blocked;
  daemon_ = MHD_start_daemon(MHD_USE_POLL_INTERNAL_THREAD | MHD_USE_ITC, 0, nullptr, nullptr,
                             on_request, &handler_, MHD_OPTION_LISTEN_SOCKET, socket,
                             MHD_OPTION_CONNECTION_LIMIT, kConnectionsMax,
                             MHD_OPTION_PER_IP_CONNECTION_LIMIT, kConnectionsOfOneHostMax,
                             MHD_OPTION_CONNECTION_TIMEOUT, kIdleSecondsMax, MHD_OPTION_END);
}

HttpServer::~HttpServer() {
  if (daemon_ != nullptr) MHD_stop_daemon(daemon_);
}

}  // namespace synod::monitor_detail
