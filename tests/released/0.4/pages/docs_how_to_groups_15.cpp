#line 15 "docs/how-to/groups.md"
#include <iostream>
#include <map>
#include <string>

#include <cereal/types/map.hpp>

#include <synod/decorations/membership.hpp>
#include <synod/groups/config.hpp>
#include <synod/groups/group_client.hpp>

namespace groups = synod::groups;

struct Stock {
  using Entry = std::uint64_t;    // One more piece of this article.
  using Outcome = std::uint64_t;  // How many there are now.
  Outcome apply(const synod::ApplyContext&, Entry article) { return ++pieces[article]; }
  template <class Archive>
  void serialize(Archive& archive, std::uint32_t /*version*/) { archive(pieces); }
  auto components() { return std::tie(members); }

  std::map<std::uint64_t, std::uint64_t> pieces;
  synod::Membership members;  // Lets the group move.
};

int add(std::uint64_t article) {
  asio::io_context io;
  groups::GroupClient client(io.get_executor(), {.nodes = {"127.0.0.1:7201", "127.0.0.1:7202"}, .cluster = "stock"});
  const groups::GroupId group(1 + article % 100);
  absl::StatusOr<std::uint64_t> pieces;
  client.group<Stock>(group).async_append(article, [&](absl::StatusOr<std::uint64_t> outcome) {
    pieces = std::move(outcome);
    client.async_close([](const absl::Status&) {});
  });
  io.run();
  pieces.ok() ? std::cout << *pieces << "\n" : std::cerr << pieces.status().message() << "\n";
  return pieces.ok() ? 0 : 1;
}

int main(int count, char** words) {
  if (count == 1) {
    std::cout << "usage: stock add ARTICLE, or stock FLAGS for a server\n";
    return 0;
  }
  if (count == 3 && words[1] == std::string("add")) return add(std::stoull(words[2]));
  return groups::serve(count, words, {.kinds = {groups::kind<Stock>("stock")}, .server = {.node = {.cluster = "stock"}}});
}
