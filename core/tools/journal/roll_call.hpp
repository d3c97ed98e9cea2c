// Decides whether some directories of a stopped cluster hold all that it has acknowledged.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "journal/image.hpp"
#include "old_data/attendance.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"
#include "tools/shared/output.hpp"

namespace synod::tools {

// It takes every proposal about members as if it was chosen, which can only demand more.
class RollCall {
 public:
  void add(const Snapshot& snapshot);
  // `scan` is that of the image's files in place.
  void add(const std::string& directory, const journal_format::Image& image,
           const journal_format::Scan& scan);

  enum class Verdict : std::uint8_t {
    kQuorum,      // Of every set of members that they know of since the newest snapshot.
    kAllInVain,   // Every acceptor's directory is given, but too few of them count.
    kIncomplete,  // They are no quorum, and the directory of an acceptor may be missing.
  };
  // Without a quorum, it says which nodes do not count.
  [[nodiscard]] Verdict verdict(Output& output) const;
  [[nodiscard]] bool has_directories() const { return !given_.empty(); }
  // The directories whose files are not those that their node wrote.
  [[nodiscard]] const std::vector<std::string>& copies() const { return copies_; }

 private:
  void note(const PlacedEntry& placed);
  void note(const Record& record);
  [[nodiscard]] bool has_all_acceptors(const Cluster& cluster) const;

  migrate::Attendance attendance_;
  protocol::SnapshotHead head_;  // The newest one.
  std::multimap<RoundNum, Entry> proposals_;
  std::vector<std::string> copies_;
  std::set<NodeId> given_;  // The owners of the directories, in whatever condition.
};

}  // namespace synod::tools
