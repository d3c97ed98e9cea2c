// The commands that only show something.
#include <algorithm>

#include <absl/strings/str_cat.h>

#include "console.hpp"

namespace console {

void Console::status(Words& /*words*/) {
  print(absl::StrCat("Instance ", cluster_.instance(), ". A majority is ", cluster_.size() / 2 + 1,
                     " of ", cluster_.size(), "."));
  for (std::uint64_t id = 1; id <= cluster_.size(); ++id) {
    print(absl::StrCat("Server #", id, ": ", status_of(synod::NodeId(id)), "."));
  }
  for (const auto& [a, b] : cluster_.links().cuts()) {
    print("The link between " + name_of(a) + " and " + name_of(b) + " is cut.");
  }
}

std::string Console::status_of(synod::NodeId id) const {
  if (!cluster_.servers().contains(id)) return "down";
  const Server& server = cluster_.server(id);
  const synod::CoordNum promised = server.view().promised;
  const synod::PlacedEntry* const accepted = server.accepted();
  return absl::StrCat(
      "up, promised ", promised == synod::CoordNum() ? "None" : to_string(promised), ", accepted ",
      accepted == nullptr ? "None" : cluster_.trace().wording().of_accepted(*accepted),
      ", learned ", printable(server.learned().value_or("None")));
}

void Console::stats(Words& /*words*/) {
  examples::Network& network = cluster_.network();
  // This process holds both ends of each connection.
  const std::uint64_t ends = network.connections_opened();
  print(absl::StrCat("connections opened: ", ends / 2, " (--stats counts their ", ends, " ends)"));
  print(absl::StrCat("disk syncs: ", cluster_.syncs()));
  print(absl::StrCat("rejected: ", network.rejected()));
  for (const auto& [type, counts] : network.counters().types()) {
    print(absl::StrCat(type, ": sent ", counts.sent, ", received ", counts.received, ", repeated ",
                       counts.repeated));
  }
}

examples::Figures Console::figures() const {
  examples::Figures figures{.role = "console", .fsyncs = cluster_.syncs()};
  synod::CoordNum promised;
  for (const auto& [id, server] : cluster_.servers()) {
    promised = std::max(promised, server.view().promised);
    figures.decided = std::max(figures.decided, server.view().applied.value());
    figures.delivered += server.learned() ? 1 : 0;
  }
  figures.ballot = to_string(promised);
  return figures;
}

void Console::trace(Words& words) {
  const std::string choice = words.keyword();
  words.expect_end();
  if (choice != "on" && choice != "off") words.refuse("the trace is either on or off");
  cluster_.trace().turn(choice == "on");
}

void Console::help(Words& /*words*/) {
  for (const Command& command : kCommands) {
    std::string line = std::string(command.alias) + (command.alias.empty() ? "   " : ", ");
    line += command.usage();
    line.resize(32, ' ');
    print(line.append(command.help));
  }
}

}  // namespace console
