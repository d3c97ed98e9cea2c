#include "store/keys/collections.hpp"

namespace store {

void SortedSet::put(Text member, double score) {
  if (score == 0) score = 0;  // Not -0.
  if (const double* old = find(member)) ranks_.erase(Ranked(*old, member));
  scores_.put(member, score);
  ranks_.insert(Ranked(score, member));
}

bool SortedSet::erase(Text member) {
  if (const double* score = find(member)) ranks_.erase(Ranked(*score, member));
  return scores_.erase(member);
}

}  // namespace store
