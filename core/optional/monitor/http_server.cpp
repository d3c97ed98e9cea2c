#include "monitor/http_server.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>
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
  const char* const host = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, "Host");
  const HttpRequest request{
      path, host != nullptr ? host : "",
      MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd};
  HttpResponse answer = reads ? (*static_cast<HttpServer::Handler*>(handler))(request)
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

// 0 if the descriptor is not open.
ino_t inode_of(int descriptor) {
  struct stat file = {};
  return ::fstat(descriptor, &file) == 0 && S_ISSOCK(file.st_mode) ? file.st_ino : 0;
}

}  // namespace

HttpServer::HttpServer(int socket, Handler handler) : handler_(std::move(handler)) {
  const posix::BlockedSignals blocked;
  const ino_t inode = inode_of(socket);
  errno = 0;
  daemon_ = MHD_start_daemon(MHD_USE_POLL_INTERNAL_THREAD | MHD_USE_ITC, 0, nullptr, nullptr,
                             on_request, &handler_, MHD_OPTION_LISTEN_SOCKET, socket,
                             MHD_OPTION_CONNECTION_LIMIT, kConnectionsMax,
                             MHD_OPTION_PER_IP_CONNECTION_LIMIT, kConnectionsOfOneHostMax,
                             MHD_OPTION_CONNECTION_TIMEOUT, kIdleSecondsMax, MHD_OPTION_END);
  error_ = errno;
  // The library closes the socket after only some of its failures.
  if (daemon_ == nullptr && inode_of(socket) == inode) ::close(socket);
}

std::string HttpServer::failure() const {
  const std::string guess = "the process may lack threads or file descriptors";
  return error_ != 0 ? guess + " (" + std::generic_category().message(error_) + ')' : guess;
}

HttpServer::~HttpServer() {
  if (daemon_ != nullptr) MHD_stop_daemon(daemon_);
}

}  // namespace synod::monitor_detail
