// Reaches a node on another machine: at its client port, over mutual TLS (ADR 54).
//
// The node speaks first, because in TLS 1.3 the caller's handshake ends before its certificate is
// checked. The node refuses a remote `backup`, because that could write to any path of its account.
#include "tools/command/command.hpp"

#ifdef SYNOD_HAS_TLS

#include <algorithm>

#include <asio/io_context.hpp>
#include <asio/read_until.hpp>
#include <asio/write.hpp>

#include <synod/destinations.hpp>
#include <synod/text.hpp>

#include "host/shared/reactor.hpp"
#include "host/tcp/name_lookup.hpp"
#include "host/tcp/stream.hpp"
#include "host/tcp/tcp_address.hpp"

namespace synod::command {
namespace {

constexpr std::size_t kTlsBufferBytes = 16u << 10;
constexpr std::chrono::seconds kAddressPatience(2);  // If the name has another address to try.

// One connection, for one command. Each step returns what went wrong, or an empty text.
class RemoteNode {
 public:
  explicit RemoteNode(std::chrono::seconds timeout)
      : deadline_(std::chrono::steady_clock::now() + timeout) {}

  std::string connect(const tcp_detail::HostAndPort& where) {
    if (const absl::Status opened = open_reactor(strand_); !opened.ok()) {
      return std::string(opened.message());
    }
    const auto left = std::chrono::ceil<Duration>(deadline_ - std::chrono::steady_clock::now());
    const tcp_detail::Endpoints found =
        tcp_detail::NameLookup(where).take(left).value_or(tcp_detail::unanswered_lookup(where));
    if (!found.ok()) return std::string(found.status().message());
    std::string causes;
    for (const asio::ip::tcp::endpoint& endpoint : *found) {
      const auto soon = std::chrono::steady_clock::now() + kAddressPatience;
      std::string cause =
          dial(endpoint, endpoint == found->back() ? deadline_ : std::min(soon, deadline_));
      if (cause.empty() || found->size() == 1) return cause;
      causes += (causes.empty() ? "" : "; ") + tcp_detail::text_of(endpoint) + ": " + cause;
    }
    return causes;
  }

  std::string secure(Tls& tls) {
    stream_->secure(tls.begin(TlsRole::kDialsAdmin), kTlsBufferBytes, on_done());
    if (std::string trouble = wait(); !trouble.empty()) {
      if (stream_->refusal().has_value()) return trouble;
      return "the TLS handshake failed (" + trouble + "): name a client port that uses TLS";
    }
    if (stream_->tls()->is_for_admin()) return {};
    return "it offers no administration there: name its client port, or upgrade it";
  }

  std::string send(const std::string& line) {
    asio::async_write(*stream_, std::vector<asio::const_buffer>{asio::buffer(line)}, on_done());
    return wait();
  }

  std::string receive(std::string& line) {
    asio::async_read_until(*stream_, asio::dynamic_buffer(received_, kAnswerBytesMax), '\n',
                           on_done());
    std::string trouble = wait();
    line = received_.substr(0, received_.find('\n'));
    received_.erase(0, line.size() + 1);
    return trouble;
  }

 private:
  struct Completion {
    void operator()(const asio::error_code& error, const auto&... /*more*/) const {
      *result = error;
    }
    std::optional<asio::error_code>* result;
  };
  Completion on_done() { return {&result_}; }

  std::string dial(const asio::ip::tcp::endpoint& endpoint,
                   std::chrono::steady_clock::time_point until) {
    stream_ = std::make_shared<tcp_detail::Stream>(strand_);
    stream_->connect(endpoint, on_done());
    io_.restart();
    io_.run_until(until);
    if (result_.has_value()) return wait();
    stream_->close();
    io_.restart();
    io_.run();
    result_.reset();
    return "no answer";
  }

  std::string wait() {
    io_.restart();
    while (!result_.has_value()) {
      if (io_.run_one_until(deadline_) == 0) return "no answer within --timeout";
    }
    const asio::error_code error = *std::exchange(result_, std::nullopt);
    if (!error) return {};
    return stream_->refusal() ? stream_->refusal()->text : error.message();
  }

  std::chrono::steady_clock::time_point deadline_;
  asio::io_context io_{1};
  Strand strand_{io_.get_executor()};
  std::shared_ptr<tcp_detail::Stream> stream_;
  std::string received_;
  std::optional<asio::error_code> result_;
};

}  // namespace

Answer ask_over_tls(const Call& call, const std::string& verb, const std::string& request) {
  const auto where = tcp_detail::parse_address(trim_blanks(call.connect));
  if (!where.has_value() || where->host.empty())
    return {kError, "--connect needs the HOST:PORT of one node, not " + quote_text(call.connect)};
  if (call.tls.empty())
    return {kError,
            "--connect needs a user's certificate: add --tls DIR, or --tls FILE for the cluster's "
            "file"};
  const auto tls = load_tls(TlsFiles::in(call.tls));
  if (!tls.ok()) return {kFailed, std::string(tls.status().message())};
  if ((*tls)->name().user.empty()) {
    return {kError, "--tls needs the files of a user, not of " + describe((*tls)->name())};
  }
  RemoteNode node(call.timeout);
  std::string line;
  std::string trouble = node.connect(*where);
  if (trouble.empty()) trouble = node.secure(**tls);
  // The node speaks first. So a refusal is certain, because the command has not left yet.
  if (trouble.empty()) trouble = node.receive(line);
  if (!trouble.empty()) return {kFailed, "cannot reach " + call.connect + ": " + trouble};
  if (line != "ok") return {kFailed, printable_text(line.substr(line.find(' ') + 1))};
  trouble = node.send(request);
  if (trouble.empty()) trouble = node.receive(line);
  return trouble.empty() ? parse_answer(verb, line) : without_answer(trouble);
}

}  // namespace synod::command

#else

synod::command::Answer synod::command::ask_over_tls(const Call& call, const std::string& /*verb*/,
                                                    const std::string& /*request*/) {
  return run_cert(call);
}

#endif
