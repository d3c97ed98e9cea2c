// The chat's name, which its servers and clients must share. It is the name of their cluster.
#pragma once

#include <algorithm>
#include <string>

#include <absl/strings/ascii.h>

#include "common/command_line.hpp"

namespace chat {

inline constexpr char kDefaultName[] = "chat";

// --name. It becomes part of a directory's name.
inline void add_name(examples::CommandLine& line, std::string& name) {
  const auto read = [&name](const std::string& value) {
    const auto is_plain = [](char each) { return absl::ascii_isalnum(each) || each == '-'; };
    name = value;
    const bool fits = !name.empty() && name.size() <= 64 && std::ranges::all_of(name, is_plain);
    return fits ? "" : "1 to 64 letters, digits or hyphens";
  };
  line.add({"name", "--name", "NAME",
            "The chat's name, the same for its servers and clients (default chat)"},
           {.read = read, .show = [&name] { return name; }});
}

}  // namespace chat
