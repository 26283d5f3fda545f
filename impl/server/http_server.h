// A read-only HTTP server on the loopback interface; the libmicrohttpd wrapper.
//
//   auto server = HttpServer::Start("127.0.0.1:0", [](std::string_view path) { return HttpPage{200, "ok\n"}; });
//
// It answers GET and HEAD, on one thread of its own. It has no TLS and no authentication.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <utility>

struct MHD_Daemon;

namespace kelpie::server {

struct HttpPage {
  unsigned status = 200;
  std::string text;
};

class HttpServer {
 public:
  using Handler = std::function<HttpPage(std::string_view path)>;

  // Port 0 picks a free port.
  [[nodiscard]] static tl::expected<std::unique_ptr<HttpServer>, std::string> Start(const std::string& address,
                                                                                    Handler handler);
  // Returns after the last call of the handler.
  ~HttpServer();
  HttpServer(const HttpServer&) = delete;
  HttpServer& operator=(const HttpServer&) = delete;

  [[nodiscard]] const std::string& address() const { return address_; }

 private:
  explicit HttpServer(Handler handler) : handler_(std::move(handler)) {}

  Handler handler_;
  std::string address_;
  MHD_Daemon* daemon_ = nullptr;
};

}  // namespace kelpie::server
