#include "impl/rpc/transport.h"

#include <grpcpp/generic/async_generic_service.h>
#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/security/server_credentials.h>
#include <grpcpp/server.h>
#include <grpcpp/server_builder.h>

#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

#include "impl/rpc/address.h"
#include "impl/rpc/channel.h"
#include "impl/rpc/grpc_log.h"

namespace kelpie::rpc {
namespace {

constexpr const char* kMethod = "/kelpie.wire.Node/Exchange";

std::shared_ptr<grpc::ServerCredentials> ServerCredentialsOf(const std::optional<Tls>& tls) {
  if (!tls) return grpc::InsecureServerCredentials();
  grpc::SslServerCredentialsOptions options(GRPC_SSL_REQUEST_AND_REQUIRE_CLIENT_CERTIFICATE_AND_VERIFY);
  options.pem_root_certs = tls->authority;
  options.pem_key_cert_pairs.push_back({tls->key, tls->certificate});
  return grpc::SslServerCredentials(options);
}

}  // namespace

enum class Operation : std::uint8_t { kStart, kRead, kWrite, kFinish };

class Stream;

// What the completion queue hands back.
struct Completion {
  Stream* stream;
  Operation operation;
};

// One side of a connection. It has at most one operation of each kind in flight, and must outlive them.
class Stream {
 public:
  explicit Stream(Connection connection) : connection_(connection) {}
  virtual ~Stream() = default;

  [[nodiscard]] Connection connection() const { return connection_; }
  [[nodiscard]] bool is_open() const { return is_started_ && !is_closing_; }
  [[nodiscard]] bool is_done() const { return is_finishing_ && in_flight_ == 0; }

  void Send(std::string message) {
    if (is_closing_ || queued_bytes_ + message.size() > kSendQueueBytesMax) return;
    queued_bytes_ += message.size();
    queue_.push_back(std::move(message));
    Proceed();
  }

  void Close() {
    is_closing_ = true;
    if (!connection_.is_inbound) Abort();
    Proceed();
  }

  void Abort() {
    is_closing_ = true;
    queue_.clear();
    if (is_started_ || !connection_.is_inbound) Cancel();
  }

  // Returns the message of a read. The caller goes on with ReadNext and Proceed.
  std::optional<std::string> Complete(Operation operation, bool is_ok) {
    --in_flight_;
    if (operation == Operation::kWrite) is_writing_ = false;
    if (operation == Operation::kStart) {
      is_started_ = is_ok || !connection_.is_inbound;
      is_finishing_ = !is_started_;  // the server has shut down, and there is no call to finish
    }
    if (!is_ok || operation == Operation::kFinish) Abort();
    if (operation != Operation::kRead || !is_open()) return std::nullopt;
    grpc::Slice slice;
    if (!incoming_.DumpToSingleSlice(&slice).ok()) return "";
    return std::string(slice.begin(), slice.end());
  }

  void ReadNext() {
    if (is_open()) Read(&incoming_, Begin(Operation::kRead));
  }

  void Proceed() {
    if (!is_started_ || is_writing_ || is_finishing_) return;
    if (!queue_.empty()) {
      const grpc::Slice slice(queue_.front());
      queued_bytes_ -= slice.size();
      queue_.pop_front();
      is_writing_ = true;
      // gRPC keeps a message back while more follow, so that a burst takes one system call.
      const auto options = queue_.empty() ? grpc::WriteOptions() : grpc::WriteOptions().set_buffer_hint();
      Write(grpc::ByteBuffer(&slice, 1), options, Begin(Operation::kWrite));
    } else if (is_closing_) {
      is_finishing_ = true;
      Finish(Begin(Operation::kFinish));
    }
  }

 protected:
  void* Begin(Operation operation) {
    ++in_flight_;
    return &completions_[static_cast<std::size_t>(operation)];
  }

 private:
  virtual void Read(grpc::ByteBuffer* buffer, void* tag) = 0;
  virtual void Write(const grpc::ByteBuffer& buffer, grpc::WriteOptions options, void* tag) = 0;
  virtual void Finish(void* tag) = 0;
  virtual void Cancel() = 0;

  Connection connection_;
  Completion completions_[4] = {
      {this, Operation::kStart}, {this, Operation::kRead}, {this, Operation::kWrite}, {this, Operation::kFinish}};
  int in_flight_ = 0;
  bool is_started_ = false;
  bool is_writing_ = false;
  bool is_closing_ = false;
  bool is_finishing_ = false;
  grpc::ByteBuffer incoming_;
  std::deque<std::string> queue_;
  std::size_t queued_bytes_ = 0;
};

class InboundStream final : public Stream {
 public:
  InboundStream(std::uint64_t id, grpc::AsyncGenericService& service, grpc::ServerCompletionQueue& queue)
      : Stream({id, true}) {
    service.RequestCall(&context_, &stream_, &queue, &queue, Begin(Operation::kStart));
  }

  [[nodiscard]] const std::string& method() const { return context_.method(); }

  // Only the first end counts.
  void End(grpc::StatusCode code, std::string bytes) {
    if (!is_open()) return;
    const bool is_reply = code == grpc::StatusCode::OK;
    if (is_reply && bytes.size() > kMessageBytesMax) {
      status_ = {grpc::StatusCode::RESOURCE_EXHAUSTED, "the reply is too large; ask for less"};
    } else {
      status_ = {code, is_reply ? "" : bytes};
      if (is_reply) Send(std::move(bytes));
    }
    Close();
  }

 private:
  void Read(grpc::ByteBuffer* buffer, void* tag) override { stream_.Read(buffer, tag); }
  void Write(const grpc::ByteBuffer& buffer, grpc::WriteOptions options, void* tag) override {
    stream_.Write(buffer, options, tag);
  }
  void Finish(void* tag) override { stream_.Finish(status_, tag); }
  void Cancel() override { context_.TryCancel(); }

  grpc::GenericServerContext context_;
  grpc::GenericServerAsyncReaderWriter stream_{&context_};
  grpc::Status status_{grpc::StatusCode::UNAVAILABLE, ""};
};

class OutboundStream final : public Stream {
 public:
  OutboundStream(std::uint64_t id, const std::shared_ptr<grpc::Channel>& channel, grpc::CompletionQueue& queue)
      : Stream({id, false}), stub_(channel), stream_(stub_.PrepareCall(&context_, kMethod, &queue)) {
    stream_->StartCall(Begin(Operation::kStart));
  }

  // Requires: the stream is done.
  [[nodiscard]] std::string refusal() const { return CertificateRefusalIn(status_.error_message()); }

 private:
  void Read(grpc::ByteBuffer* buffer, void* tag) override { stream_->Read(buffer, tag); }
  void Write(const grpc::ByteBuffer& buffer, grpc::WriteOptions options, void* tag) override {
    stream_->Write(buffer, options, tag);
  }
  void Finish(void* tag) override { stream_->Finish(&status_, tag); }
  void Cancel() override { context_.TryCancel(); }

  grpc::GenericStub stub_;
  grpc::ClientContext context_;
  std::unique_ptr<grpc::GenericClientAsyncReaderWriter> stream_;
  grpc::Status status_;
};

class Transport::Impl : public std::enable_shared_from_this<Impl> {
 public:
  Impl(TransportHandlers handlers, std::optional<Tls> tls) : handlers_(std::move(handlers)), tls_(std::move(tls)) {
    FilterGrpcLog();
    queue_ = builder_.AddCompletionQueue();
    thread_ = std::thread([this] { Poll(); });
  }

  void Shutdown() {
    std::unique_lock lock(mutex_);
    is_ending_ = true;
    for (auto& [id, stream] : streams_) {
      stream->Abort();
      stream->Proceed();
    }
    lock.unlock();
    if (server_) server_->Shutdown(gpr_now(GPR_CLOCK_MONOTONIC));
    lock.lock();
    stream_ended_.wait(lock, [this] { return streams_.empty(); });
    lock.unlock();
    queue_->Shutdown();
    thread_.join();
  }

  tl::expected<std::string, std::string> Listen(const std::string& address) {
    const auto numeric = Resolve(address);
    if (!numeric) return tl::make_unexpected(numeric.error());
    int port = 0;
    builder_.AddListeningPort(*numeric, ServerCredentialsOf(tls_), &port);
    builder_.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIME_MS, kKeepaliveMs);
    builder_.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, kKeepaliveMs);
    builder_.AddChannelArgument(GRPC_ARG_HTTP2_MIN_RECV_PING_INTERVAL_WITHOUT_DATA_MS, kKeepaliveMs / 2);
    builder_.AddChannelArgument(GRPC_ARG_ALLOW_REUSEPORT, 0);
    builder_.SetMaxReceiveMessageSize(static_cast<int>(kMessageBytesMax));
    builder_.RegisterAsyncGenericService(&service_);
    server_ = builder_.BuildAndStart();
    if (!server_) {
      return tl::make_unexpected("cannot listen on " + address +
                                 ": the port is in use or the address is not available" +
                                 (tls_ ? ", or the TLS key does not fit the certificate" : ""));
    }
    const std::lock_guard lock(mutex_);
    AcceptNext();
    return address.substr(0, address.rfind(':') + 1) + std::to_string(port);
  }

  tl::expected<Connection, std::string> Connect(const std::string& address) {
    const std::lock_guard lock(mutex_);
    if (is_ending_) return tl::make_unexpected("the process is shutting down");
    const std::uint64_t id = ++last_id_;
    return streams_
        .emplace(id, std::make_unique<OutboundStream>(id, ChannelTo(address, tls_, kMessageBytesMax), *queue_))
        .first->second->connection();
  }

  [[nodiscard]] bool has_tls() const { return tls_.has_value(); }

  template <typename Action>
  void WithStream(Connection connection, const Action& action) {
    const std::lock_guard lock(mutex_);
    const auto found = streams_.find(connection.id);
    if (found != streams_.end()) action(*found->second);
  }

 private:
  using UnaryHandler = UnaryMethods::mapped_type;

  // The handler of a unary call that has started; otherwise null.
  [[nodiscard]] const UnaryHandler* UnaryHandlerOf(const Stream& stream) const {
    const auto found = unary_calls_.find(stream.connection().id);
    return found == unary_calls_.end() ? nullptr : found->second;
  }

  // Unary calls have a limit of their own, so that clients cannot keep other nodes out.
  void Admit(InboundStream& stream) {
    if (const auto unary = handlers_.unary.find(stream.method()); unary != handlers_.unary.end()) {
      unary_calls_.emplace(stream.connection().id, &unary->second);
      if (unary_calls_.size() > kUnaryCallsMax) stream.End(grpc::StatusCode::RESOURCE_EXHAUSTED, "too many open calls");
    } else if (stream.method() != kMethod) {
      stream.End(grpc::StatusCode::UNIMPLEMENTED, "");
    } else if (inbound_count_ - unary_calls_.size() > kInboundConnectionsMax) {
      stream.Close();
    }
  }

  [[nodiscard]] UnaryAnswer AnswerOf(Connection connection) {
    UnaryAnswer answer = [self = weak_from_this(), connection](UnaryResult result) {
      const auto impl = self.lock();
      if (!impl) return;
      impl->WithStream(connection, [&result](Stream& stream) {
        static_cast<InboundStream&>(stream).End(static_cast<grpc::StatusCode>(result.code), std::move(result.bytes));
      });
    };
    const std::shared_ptr<void> unanswered(nullptr, [answer](void*) {
      answer({Code::kUnavailable, "the server dropped the request, because it is overloaded or stopping"});
    });
    return [answer, unanswered](UnaryResult result) { answer(std::move(result)); };
  }

  void AcceptNext() {
    if (is_ending_) return;
    const std::uint64_t id = ++last_id_;
    streams_.emplace(id, std::make_unique<InboundStream>(id, service_, *queue_));
    ++inbound_count_;
  }

  void Poll() {
    void* tag = nullptr;
    bool is_ok = false;
    while (queue_->Next(&tag, &is_ok)) Handle(*static_cast<Completion*>(tag), is_ok);
  }

  // Only this thread removes streams, so one stays valid while the lock is released.
  void Handle(Completion completion, bool is_ok) {
    Stream& stream = *completion.stream;
    const Connection connection = stream.connection();
    std::unique_lock lock(mutex_);
    std::optional<std::string> message = stream.Complete(completion.operation, is_ok);
    if (completion.operation == Operation::kStart && connection.is_inbound && is_ok) {
      Admit(static_cast<InboundStream&>(stream));
      AcceptNext();
    }
    const UnaryHandler* unary = UnaryHandlerOf(stream);
    if (message) {
      lock.unlock();
      unary != nullptr ? (*unary)(*message, AnswerOf(connection))
                       : handlers_.on_message(connection, std::move(*message));
      lock.lock();
    }
    const bool reads_on = completion.operation == Operation::kRead && unary == nullptr;
    if (completion.operation == Operation::kStart || reads_on) stream.ReadNext();
    stream.Proceed();
    if (!stream.is_done()) return;
    const std::string refusal = connection.is_inbound ? "" : static_cast<OutboundStream&>(stream).refusal();
    if (connection.is_inbound) --inbound_count_;
    unary_calls_.erase(connection.id);
    streams_.erase(connection.id);
    lock.unlock();
    if (!refusal.empty() && handlers_.on_refused) handlers_.on_refused(connection, refusal);
    stream_ended_.notify_all();
    if (unary == nullptr) handlers_.on_closed(connection);
  }

  TransportHandlers handlers_;
  std::optional<Tls> tls_;
  grpc::ServerBuilder builder_;
  grpc::AsyncGenericService service_;
  std::unique_ptr<grpc::ServerCompletionQueue> queue_;
  std::unique_ptr<grpc::Server> server_;
  std::mutex mutex_;
  std::condition_variable stream_ended_;
  std::map<std::uint64_t, std::unique_ptr<Stream>> streams_;
  std::map<std::uint64_t, const UnaryHandler*> unary_calls_;  // the streams that are such calls
  std::uint64_t last_id_ = 0;
  std::size_t inbound_count_ = 0;  // with the one that waits for the next client
  bool is_ending_ = false;
  std::thread thread_;
};

Transport::Transport(TransportHandlers handlers, std::optional<Tls> tls)
    : impl_(std::make_shared<Impl>(std::move(handlers), std::move(tls))) {}

Transport::~Transport() { impl_->Shutdown(); }

tl::expected<std::string, std::string> Transport::Listen(const std::string& address) {
  return ParseAddress(address, impl_->has_tls()).and_then([this](const std::string& parsed) {
    return impl_->Listen(parsed);
  });
}

tl::expected<Connection, std::string> Transport::Connect(const std::string& address) {
  return ParseAddress(address, impl_->has_tls()).and_then([this](const std::string& parsed) {
    return impl_->Connect(parsed);
  });
}

void Transport::Send(Connection connection, std::string message) {
  impl_->WithStream(connection, [&message](Stream& stream) { stream.Send(std::move(message)); });
}

void Transport::Close(Connection connection) {
  impl_->WithStream(connection, [](Stream& stream) { stream.Close(); });
}

}  // namespace kelpie::rpc
