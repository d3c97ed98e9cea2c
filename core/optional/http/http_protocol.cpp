// HTTP as a protocol of the client port.
#include <utility>

#include "client/port_protocol.hpp"
#include "http/http_dialogue.hpp"

namespace synod::http_detail {
namespace {

// The first request in `input`, as far as it is there.
struct Introduction {
  explicit Introduction(std::span<const std::byte> input) {
    reader.add({reinterpret_cast<const char*>(input.data()), input.size()});
    progress = reader.read();
  }

  RequestReader reader{SIZE_MAX};
  RequestReader::Progress progress;
};

class HttpProtocol final : public client_detail::PortProtocol {
 public:
  HttpProtocol(const HttpOptions& options, const std::vector<Codec>& codecs,
               std::size_t body_bytes_max)
      : site_(std::make_shared<const Site>(Site{options, codecs, body_bytes_max, translators_})) {}

  [[nodiscard]] std::shared_ptr<client_detail::Dialogue> begin(client_detail::Seat& seat) override {
    return std::make_shared<HttpDialogue>(site_, seat);
  }
  // This runs after each read, so it only searches, and parses nothing.
  [[nodiscard]] bool is_introduced(std::span<const std::byte> input) const override {
    const std::string_view text(reinterpret_cast<const char*>(input.data()), input.size());
    return text.contains("\r\n\r\n");
  }
  [[nodiscard]] std::optional<client_detail::Login> login_in(
      std::span<const std::byte> input) const override {
    return login_of(Introduction(input).reader.request());
  }
  // A client may wait for the 401 before it sends its password (RFC 9110, section 11.6.1).
  [[nodiscard]] bool precedes_login(std::span<const std::byte> input) const override {
    const Introduction first(input);
    const HttpRequest& request = first.reader.request();
    return first.progress != RequestReader::Progress::kRefused &&
           !request.authorization.has_value() &&
           !refusal_of_origin(request, site_->options.origins).has_value();
  }
  // A browser sends no password when it asks what a page may send.
  [[nodiscard]] Bytes denial(std::span<const std::byte> input,
                             const std::string& why) const override {
    const Introduction first(input);
    Envelope envelope = envelope_for(first.reader.request(), site_->options);
    envelope.keeps_alive = false;
    if (first.progress == RequestReader::Progress::kRefused)
      return envelope.with(first.reader.refusal());
    if (first.reader.request().method == "OPTIONS") return envelope.for_preflight();
    return envelope.with({input.empty() ? Code::kForbidden : Code::kUnauthorized, why});
  }
  [[nodiscard]] Bytes apology(const std::string& why) const override {
    return Envelope().with({Code::kUnavailable, why, Fate::kUnknown, AppendErrorKind::kOverloaded});
  }

 private:
  // Each translation takes some times the size of its value, so few run at once.
  std::shared_ptr<JobPool> translators_ =
      std::make_shared<JobPool>(JobPool::Size{.jobs_max = 2, .threads_max = 2});
  std::shared_ptr<const Site> site_;
};

}  // namespace

HttpOptions with_codecs(HttpOptions options, std::vector<Codec> codecs) {
  options.protocol = [codecs = std::move(codecs)](const HttpOptions& chosen,
                                                  std::uint32_t request_bytes_max) {
    return std::make_shared<HttpProtocol>(chosen, codecs, request_bytes_max);
  };
  return options;
}

}  // namespace synod::http_detail
