// The entries of the batch that a leader is making.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include <synod/detail/recorded.hpp>
#include <synod/entry.hpp>

#include "protocol/values/packed_entries.hpp"

namespace synod::protocol {

// A batch that is exactly one run shares it. A part of a run is copied, because the batch would
// keep all of the run in memory, beyond what the limits count.
class GatheredEntries {
 public:
  [[nodiscard]] std::size_t size() const { return whole_.size() + copies_.size(); }

  void add(Entry&& entry) {
    if (!whole_.empty()) copy_whole();
    copies_.push_back(std::move(entry));
  }
  // Adds `count` entries of `run`, beginning at `from`.
  [[gnu::noinline]] void add(const EntryRun& run, std::size_t from, std::size_t count) {
    if (size() == 0 && count == run.size()) {
      whole_ = run;
      return;
    }
    if (copies_.empty()) copies_.reserve(size() + count);
    copy_whole();
    copies_.insert(copies_.end(), run.begin() + from, run.begin() + from + count);
  }
  // Leaves none. The leader encodes the batch here, once for its journal and for all frames.
  [[nodiscard]] EntryRun take() {
    if (copies_.empty()) return packed(std::exchange(whole_, {}));
    // A lone entry needs no vector, so the next batch can use this one.
    EntryRun run =
        copies_.size() == 1 ? EntryRun(std::move(copies_[0])) : packed(std::move(copies_));
    copies_.clear();
    return run;
  }
  void shrink_to_fit() { copies_.shrink_to_fit(); }

 private:
  [[gnu::noinline]] void copy_whole() {
    const EntryRun whole = std::exchange(whole_, {});
    copies_.append_range(whole);
  }

  // At most one of them has entries.
  EntryRun whole_;
  std::vector<Entry> copies_;

  SYNOD_RECORDED(whole_, copies_);
};

}  // namespace synod::protocol
