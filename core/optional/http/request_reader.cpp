#include "http/request_reader.hpp"

#include <utility>

// The linker keeps one copy of each inline function, and the program's Boost may be another release
// or have other macros. Boost's headers extend this namespace instead, which has other symbols.
inline namespace synod_private {
namespace boost {}
}  // namespace synod_private

// Beast asserts more than it needs: a valid last chunk that comes in parts would end the process.
#define BOOST_DISABLE_ASSERTS  // NOLINT(readability-identifier-naming): Boost chose this name.
#include <boost/beast/http/basic_parser.hpp>

namespace synod::http_detail {

namespace beast = boost::beast;
namespace http = beast::http;

class RequestReader::Parser final : public http::basic_parser<true> {
 public:
  explicit Parser(std::size_t body_bytes_max) {
    header_limit(kHeadBytesMax);
    body_limit(body_bytes_max);
  }

  HttpRequest request;

 private:
  using Text = beast::string_view;
  using Error = beast::error_code;

  void on_request_impl(http::verb /*verb*/, Text method, Text target, int version,
                       Error& /*error*/) override {
    request.method = std::string(method);
    request.is_old = version < 11;
    const std::size_t scheme = target.find("://");
    if (scheme != Text::npos && (beast::iequals(target.substr(0, scheme), "http") ||
                                 beast::iequals(target.substr(0, scheme), "https"))) {
      target.remove_prefix(scheme + 3);
      request.authority = std::string(target.substr(0, target.find_first_of("/?")));
      target.remove_prefix(request.authority->size());
    }
    request.target = std::string(target);
  }
  // A proxy may read a repeated header, or an unknown encoding, in another way. It would then take
  // a part of one request for the next.
  void on_field_impl(http::field field, Text name, Text value, Error& error) override {
    if (request.has_head) return;  // A trailer has no say.
    if (field == http::field::expect)
      request.expects_continue = !request.is_old && beast::iequals(value, "100-continue");
    if (field == http::field::transfer_encoding &&
        (request.is_old || !beast::iequals(value, "chunked")))
      error = http::error::bad_transfer_encoding;
    std::optional<std::string>* const kept = place_of(field, name);
    if (kept == nullptr) return;
    if (kept->has_value()) error = http::error::bad_field;
    *kept = std::string(value);
  }
  // Only newer releases of Beast have this function. Older ones give a trailer to on_field_impl().
  // NOLINTNEXTLINE(modernize-use-override,readability-convert-member-functions-to-static)
  void on_trailer_field_impl(http::field /*field*/, Text /*name*/, Text /*value*/,
                             Error& /*error*/) {}
  std::optional<std::string>* place_of(http::field field, Text name) {
    switch (field) {
      case http::field::host:
        return &request.host;
      case http::field::origin:
        return &request.origin;
      case http::field::authorization:
        return &request.authorization;
      case http::field::content_type:
        return &request.content_type;
      case http::field::content_encoding:
        return &request.content_encoding;
      case http::field::content_length:
      case http::field::transfer_encoding:
        return &framing_;
      default:
        break;
    }
    if (beast::iequals(name, "Idempotency-Key")) return &request.idempotency_key;
    return beast::iequals(name, "Last-Event-ID") ? &request.last_event_id : nullptr;
  }
  void on_header_impl(Error& /*error*/) override {
    request.has_head = true;
    request.keeps_alive = keep_alive();
  }
  std::size_t on_body_impl(Text part, Error& /*error*/) override {
    request.body.append(part.data(), part.size());
    return part.size();
  }
  std::size_t on_chunk_body_impl(std::uint64_t /*left*/, Text part, Error& error) override {
    return on_body_impl(part, error);
  }
  void on_response_impl(int /*code*/, Text /*reason*/, int /*version*/, Error& /*error*/) override {
  }
  void on_body_init_impl(const boost::optional<std::uint64_t>& /*bytes*/,
                         Error& /*error*/) override {}
  void on_chunk_header_impl(std::uint64_t /*bytes*/, Text /*extensions*/,
                            Error& /*error*/) override {}
  void on_finish_impl(Error& /*error*/) override {}

  std::optional<std::string> framing_;  // The one header that says where the body ends.
};

RequestReader::RequestReader(std::size_t body_bytes_max)
    : body_bytes_max_(body_bytes_max), parser_(std::make_unique<Parser>(body_bytes_max)) {}

RequestReader::~RequestReader() = default;

const HttpRequest& RequestReader::request() const { return parser_->request; }

RequestReader::Progress RequestReader::read() {
  beast::error_code error;
  std::size_t used = 0;
  // Some clients send an empty line after a body (RFC 9112, section 2.2).
  if (parsed_bytes_ == 0) {
    while (input_.compare(used, 2, "\r\n") == 0) used += 2;
    input_.erase(0, std::exchange(used, 0));
    if (input_ == "\r") return Progress::kInHead;
  }
  bool is_head_long = false;
  while (!error && !is_head_long && used < input_.size() && !parser_->is_done()) {
    const bool is_in_head = !parser_->is_header_done();
    used += parser_->put(boost::asio::const_buffer(input_.data(), input_.size()) + used, error);
    // The parser's own limit counts only the lines that it has not parsed yet.
    is_head_long = is_in_head && parsed_bytes_ + used > kHeadBytesMax;
  }
  input_.erase(0, used);
  parsed_bytes_ += used;
  const bool needs_more = error == http::error::need_more;
  if (is_head_long || error == http::error::header_limit ||
      (needs_more && input_.size() > kHeadBytesMax)) {
    return refuse(Code::kHeadTooLarge,
                  "the headers have more than " + std::to_string(kHeadBytesMax) + " bytes");
  }
  if (error == http::error::body_limit) {
    return refuse(Code::kContentTooLarge,
                  "the body is longer than ClientPortOptions::request_bytes_max, " +
                      std::to_string(body_bytes_max_) + " bytes");
  }
  if (error && !needs_more)
    return refuse(Code::kBadRequest, "this is not HTTP/1.1: " + error.message());
  if (parser_->is_done()) return Progress::kComplete;
  return parser_->is_header_done() ? Progress::kInBody : Progress::kInHead;
}

RequestReader::Progress RequestReader::refuse(Code code, std::string why) {
  refusal_ = {code, std::move(why)};
  return Progress::kRefused;
}

HttpRequest RequestReader::take() {
  parsed_bytes_ = 0;
  return std::move(std::exchange(parser_, std::make_unique<Parser>(body_bytes_max_))->request);
}

}  // namespace synod::http_detail
