// Where a node looks for the others.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include <synod/cluster.hpp>

namespace synod {

// A member is at the address that the state gives, or at the one in this node's own list. The
// state's comes first: otherwise an old machine that returns would be taken for the one that
// replaced it. The last 128 nodes that have left stay in the book, because they may still ask.
class AddressBook {
 public:
  // `founders` and `peers` are from the node's options.
  AddressBook(std::vector<Member> founders, const std::vector<Member>& peers);

  // `wanted` may be null. True if the communicator must be told of members().
  [[nodiscard]] bool follow(const std::shared_ptr<const Cluster>& cluster, const Cluster* wanted);
  // An id appears once for each of its addresses.
  [[nodiscard]] const std::vector<Member>& members() const { return members_; }

 private:
  void add(const Member& member);

  std::vector<Member> listed_;
  std::vector<Member> members_;
  std::shared_ptr<const Cluster> cluster_;
  std::optional<Cluster> wanted_;
};

}  // namespace synod
