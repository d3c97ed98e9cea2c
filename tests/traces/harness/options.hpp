// key=value words of the story language.
#pragma once

#include <string>
#include <vector>

#include "traces/harness/actor.hpp"

namespace synod::traces {

// "100ms", "2s", "50us"; a bare number is milliseconds.
[[nodiscard]] Duration duration_of(std::string text);
[[nodiscard]] std::vector<std::string> words_of(const std::string& line);
// The value of `key` among key=value words, or `otherwise`.
[[nodiscard]] std::string value_of(const std::vector<std::string>& words, const std::string& key,
                                   const std::string& otherwise = {});
// The cluster and the settings that `nodes A B C key=value …` asks for.
//
// `idle` is an hour by default, so there are no beats, and `quorum_timeout` follows it. With
// `on_command=AB`, these nodes found only on command. With `doubt=yes`, nodes can become unsure;
// with `doubt=at-starts-only`, not while they run. `spelling=112` says how each node's list spells
// the addresses.
[[nodiscard]] Casting casting_of(const std::vector<std::string>& words, std::string& letters);
// Sets the members' roles, as in "pal,al,l": proposes, accepts, learns. The entry
// `members=ABD:pal,al,l` gives roles in this way, and `members=ABD!3/1` gives quorums.
void set_roles(const std::string& text, Cluster& cluster);
// A->B, A->*, *->B and an optional kind.
[[nodiscard]] bool selection_of(const std::vector<std::string>& words, struct Selection& selection);

}  // namespace synod::traces
