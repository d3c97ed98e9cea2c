// The description of a port's routes, in OpenAPI 3.1.
#pragma once

#include <string>

#include <synod/http/detail/http_codec.hpp>

namespace synod::http_detail {

// One line of JSON. For a group, the paths take its id as a parameter, so the document serves all
// groups of that kind.
[[nodiscard]] std::string openapi_of(const Codec& codec, bool is_group);

}  // namespace synod::http_detail
