#include "impl/server/http_server.h"

#include <arpa/inet.h>
#include <microhttpd.h>
#include <netinet/in.h>

#include <cstddef>
#include <cstdint>

#include "impl/rpc/address.h"
#include "impl/server/posix.h"

namespace kelpie::server {
namespace {

constexpr unsigned kHttpConnectionsMax = 32;
constexpr unsigned kHttpIdleSeconds = 10;
constexpr std::size_t kHttpRequestBytesMax = std::size_t{16} * 1024;

MHD_Result AnswerHttp(void* handler, MHD_Connection* connection, const char* path, const char* method,
                      const char* /*version*/, const char* /*body*/, std::size_t* /*body_size*/, void** /*context*/) {
  const bool is_read = method == std::string_view("GET") || method == std::string_view("HEAD");
  HttpPage page = is_read ? (*static_cast<HttpServer::Handler*>(handler))(path) : HttpPage{405, "use GET\n"};
  MHD_Response* response = MHD_create_response_from_buffer(page.text.size(), page.text.data(), MHD_RESPMEM_MUST_COPY);
  if (response == nullptr) return MHD_NO;
  MHD_add_response_header(response, "Content-Type", "text/plain; version=0.0.4; charset=utf-8");
  if (!is_read) MHD_add_response_header(response, "Allow", "GET, HEAD");
  const MHD_Result result = MHD_queue_response(connection, page.status, response);
  MHD_destroy_response(response);
  return result;
}

}  // namespace

tl::expected<std::unique_ptr<HttpServer>, std::string> HttpServer::Start(const std::string& address, Handler handler) {
  const auto parsed = rpc::ParseAddress(address, false);
  if (!parsed) return tl::make_unexpected(parsed.error());
  const std::size_t colon = parsed->rfind(':');
  const std::string host = parsed->substr(0, colon);
  const auto port = static_cast<std::uint16_t>(std::stoi(parsed->substr(colon + 1)));
  sockaddr_in v4{};
  v4.sin_family = AF_INET;
  v4.sin_port = htons(port);
  const bool is_v4 = inet_pton(AF_INET, host.c_str(), &v4.sin_addr) == 1;
  sockaddr_in6 v6{};
  v6.sin6_family = AF_INET6;
  v6.sin6_port = htons(port);
  v6.sin6_addr = in6addr_loopback;
  const void* socket_address = is_v4 ? static_cast<const void*>(&v4) : &v6;

  std::unique_ptr<HttpServer> server(new HttpServer(std::move(handler)));
  unsigned flags = MHD_USE_INTERNAL_POLLING_THREAD | MHD_USE_POLL | MHD_USE_ITC;
  if (!is_v4) flags |= MHD_USE_IPv6;
  server->daemon_ = MHD_start_daemon(flags, port, nullptr, nullptr, AnswerHttp, &server->handler_,  //
                                     MHD_OPTION_SOCK_ADDR, socket_address,                          //
                                     MHD_OPTION_CONNECTION_LIMIT, kHttpConnectionsMax,              //
                                     MHD_OPTION_CONNECTION_TIMEOUT, kHttpIdleSeconds,               //
                                     MHD_OPTION_CONNECTION_MEMORY_LIMIT, kHttpRequestBytesMax, MHD_OPTION_END);
  if (server->daemon_ == nullptr) return tl::make_unexpected(SystemError("cannot serve HTTP on " + *parsed));
  server->address_ = host + ":" + std::to_string(MHD_get_daemon_info(server->daemon_, MHD_DAEMON_INFO_BIND_PORT)->port);
  return server;
}

HttpServer::~HttpServer() {
  if (daemon_ != nullptr) MHD_stop_daemon(daemon_);
}

}  // namespace kelpie::server
