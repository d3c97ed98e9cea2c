// Any bytes as the requests of a connection, and as JSON. How the bytes are split changes no
// request, and a value that was read survives another trip through JSON.
#include <synod/detail/check.hpp>

#include <string>
#include <vector>

#include "http/route.hpp"
#include "support/allocation_bound.hpp"
#include "unit/http/parcel.hpp"

namespace {

using namespace synod;
using namespace synod::http_detail;

// A token takes two bytes of text and twelve in memory, and a vector that grows holds three times
// its content. The constant is for the levels of a text, and for an exception.
constexpr testing::Allowance kAllowance{.factor = 32, .constant = 16u << 10};

std::vector<HttpRequest> requests_in(std::string_view text, std::size_t step) {
  RequestReader reader(200);
  std::vector<HttpRequest> requests;
  auto progress = RequestReader::Progress::kInHead;
  for (std::size_t at = 0; at < text.size() && progress != RequestReader::Progress::kRefused;
       at += step) {
    reader.add(text.substr(at, step));
    while ((progress = reader.read()) == RequestReader::Progress::kComplete)
      requests.push_back(reader.take());
  }
  return requests;
}

void check_json_of(const Problem& problem) {
  const auto read_all = [](json::Reader& reader) { (void)reader.raw(); };
  SYNOD_CHECK(!json::read_text(json_of(problem), read_all).has_value(), "a problem is JSON");
}

void check_request(const HttpRequest& request, bool serves_groups) {
  const std::variant<Route, Problem> route = route_of(request, serves_groups);
  if (const auto* const problem = std::get_if<Problem>(&route)) check_json_of(*problem);
  if (const auto problem = refusal_of_address(request)) check_json_of(*problem);
  if (const auto problem = refusal_of_origin(request, {})) check_json_of(*problem);
  if (const auto problem = refusal_of_host(request, {})) check_json_of(*problem);
  (void)login_of(request);
  SYNOD_CHECK(request.origin.value_or("").find_first_of("\r\n") == std::string::npos,
              "a header is one line");
}

void fuzz_requests(std::string_view text) {
  const std::vector<HttpRequest> requests = requests_in(text, text.size());
  SYNOD_CHECK(requests == requests_in(text, 1 + text.size() % 7), "splitting changes no request");
  for (const HttpRequest& request : requests) check_request(request, text.size() % 2 == 0);
}

void fuzz_json(std::string_view text) {
  const absl::StatusOr<post::Parcel> parcel = [text] {
    const testing::AllocationBound bound(text.size(), kAllowance);
    return from_json<post::Parcel>(text);
  }();
  if (!parcel.ok()) return check_json_of({.detail = std::string(parcel.status().message())});
  const std::string written = to_json(*parcel).value();
  SYNOD_CHECK(to_json(from_json<post::Parcel>(written).value()).value() == written,
              "JSON keeps a value");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* input, std::size_t size) {
  const std::string_view text(reinterpret_cast<const char*>(input), size);
  fuzz_requests(text);
  fuzz_json(text);
  return 0;
}
