// Any text as the URI in a certificate. Each name has one spelling.
#include <synod/detail/check.hpp>

#include "support/allocation_bound.hpp"
#include "tls/certificate.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* input, std::size_t size) {
  using namespace synod::tls_detail;
  if (size == 0) return 0;
  // The first byte chooses a sound beginning.
  constexpr const char* kBeginnings[] = {"",
                                         "urn:synod:", "urn:synod:a:node:", "urn:synod:a:user:"};
  std::string uri = kBeginnings[input[0] % 4];
  uri.append(reinterpret_cast<const char*>(input + 1), size - 1);
  const synod::testing::AllocationBound bound(uri.size());
  const auto name = parse_uri(uri);
  SYNOD_CHECK(!name.has_value() || uri_of(*name) == uri, "a name has one spelling");
  return 0;
}
