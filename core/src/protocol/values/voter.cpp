#include <synod/voter.hpp>

#include <algorithm>

namespace synod {

const VoteSection* find_section(const VoteSections& sections, std::string_view name) {
  const auto found = std::ranges::find(sections, name, &VoteSection::name);
  return found != sections.end() ? &*found : nullptr;
}

}  // namespace synod
