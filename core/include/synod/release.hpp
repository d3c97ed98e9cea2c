// File: release.hpp
//
// The number of this release of Synod. The build and the packages read it from here.
#pragma once

#include <string_view>

namespace synod {

// MAJOR.MINOR.PATCH. Before 1.0, each minor version has its own binary interface.
inline constexpr std::string_view kRelease = "0.5.0";

}  // namespace synod
