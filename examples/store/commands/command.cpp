#include "store/commands/command.hpp"

#include <unordered_map>

#include "store/commands/script_commands.hpp"
#include "store/streams/commands.hpp"

namespace store {
namespace {

struct InAnyCase {
  std::size_t operator()(Text name) const {
    std::uint64_t letters = 0;
    for (const char each : name.substr(0, 32)) letters = 33 * letters + (each & 0x1f);
    return synod::mix(letters);
  }
  bool operator()(Text a, Text b) const {
    return std::ranges::equal(a, b, {}, absl::ascii_tolower, absl::ascii_tolower);
  }
};

}  // namespace

const Commands& all_commands() {
  static const Commands kAll = [] {
    Commands all;
    for (const auto group :
         {bit_commands, expiry_commands, hash_commands, key_commands, lcs_commands, list_commands,
          script_commands, set_algebra_commands, set_commands, sort_commands, sorted_range_commands,
          sorted_set_commands, stream_entry_commands, stream_group_commands, stream_info_commands,
          stream_pending_commands, stream_read_commands, string_commands}) {
      std::ranges::copy(group(), std::back_inserter(all));
    }
    return all;
  }();
  return kAll;
}

const Command* find_command(Text name) {
  static const auto kByName = [] {
    std::unordered_map<Text, const Command*, InAnyCase, InAnyCase> index;
    for (const Command& command : all_commands()) index[command.name] = &command;
    return index;
  }();
  static thread_local const Command* last = nullptr;  // A pipeline mostly repeats its command.
  if (last != nullptr && is(name, last->name)) return last;
  const auto found = kByName.find(name);
  return last = found == kByName.end() ? nullptr : found->second;
}

}  // namespace store
