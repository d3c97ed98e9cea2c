// Answers GET requests on a thread of its own. libmicrohttpd does the work.
#pragma once

#include <functional>
#include <string>
#include <string_view>

struct MHD_Daemon;

namespace synod::monitor_detail {

struct HttpRequest {
  std::string_view path;
  std::string_view host;  // The header Host. It is empty if the request has none.
  int socket;
};

struct HttpResponse {
  unsigned status = 200;
  std::string body;
  const char* type = "text/plain; charset=utf-8";
};

class HttpServer {
 public:
  using Handler = std::function<HttpResponse(const HttpRequest&)>;

  // Takes over a socket that listens.
  HttpServer(int socket, Handler handler);
  // Closes all connections, and waits for a handler that is running.
  ~HttpServer();
  HttpServer(const HttpServer&) = delete;
  HttpServer& operator=(const HttpServer&) = delete;

  [[nodiscard]] bool is_running() const { return daemon_ != nullptr; }
  // Why it does not run.
  [[nodiscard]] std::string failure() const;

 private:
  Handler handler_;
  MHD_Daemon* daemon_ = nullptr;
  int error_ = 0;
};

}  // namespace synod::monitor_detail
