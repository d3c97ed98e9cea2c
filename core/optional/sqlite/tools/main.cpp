// synod-sqlite: moves a SQLite file into a cluster and out of it.
#include <algorithm>
#include <exception>
#include <string>

#include <absl/strings/numbers.h>

#include <synod/limits.hpp>
#include <synod/text.hpp>

#include "host/tcp/dialled_address.hpp"
#include "serve/config/typed_text.hpp"
#include "sqlite/tools/verbs.hpp"
#include "tools/shared/flags.hpp"
#include "tools/shared/output.hpp"

namespace synod::sqlite_tool {
namespace {

constexpr const char* kUsage = R"(usage: synod-sqlite VERB ...

  found FILE --into DIR --name NAME --cluster ID=HOST:PORT,... [--state-version N]
      Writes the directory with which the first of these nodes begins a new cluster. Its state has
      the tables of FILE, which stays as it is. The state's create() does not run. NAME is the
      cluster's name in your program.
  export SOURCE FILE
      Writes one commit as a plain SQLite file. SOURCE is a backup, or the database of a node, which
      may be running, but may then lag behind the others.
  rewrite DATABASE [--trust]
      Compacts the database of a stopped node, and gives its pages checksums. Run it as the node's
      user. --trust takes a damaged or edited database as it is, and the node may then pass it on:
      use that only if no sound copy is left.

If indexes use your own collations or functions, give found and rewrite --extension LIBRARY, a
loadable extension of SQLite that defines them. Otherwise the pages get no checksums.
Only their owner may read new files, and also the group in a directory with the mode 0750.
The exit status is 0, 1 after a failure, or 2 for wrong arguments.
)";

struct Arguments {
  Founding founding;
  std::string into;
  std::string extension;
  bool trusts = false;
  bool wants_help = false;
};

bool read_members(std::string_view list, std::vector<Member>& members) {
  members.clear();
  for (const std::string& each : split_list(list)) {
    const std::size_t sign = each.find('=');
    std::uint64_t id = 0;
    if (sign == std::string::npos || !absl::SimpleAtoi(each.substr(0, sign), &id)) return false;
    const std::string address = each.substr(sign + 1);
    if (id == 0 || !tcp_detail::refusal_to_dial(address).empty()) return false;
    if (std::ranges::contains(members, NodeId(id), &Member::id)) return false;
    if (std::ranges::contains(members, address, &Member::address)) return false;
    members.push_back({.id = NodeId(id), .address = address});
  }
  return !members.empty() && members.size() <= Limits().members_max;
}

bool read_state_version(std::string_view text, StateVersion& version) {
  std::uint32_t number = 0;
  if (!absl::SimpleAtoi(std::string(text), &number) || number > UINT16_MAX) return false;
  version = StateVersion(number);
  return true;
}

tools::Syntax syntax_of(Arguments& given) {
  return {.flags = {
              tools::text_flag("--into", "a new directory", given.into),
              tools::text_flag("--name", "the cluster's name", given.founding.name),
              {"--cluster", "a list of ID=HOST:PORT, each id once and with an address of its own",
               [&](std::string_view list) { return read_members(list, given.founding.members); }},
              {"--state-version", "a number up to 65535",
               [&](std::string_view text) {
                 return read_state_version(text, given.founding.state_version);
               }},
              tools::text_flag("--extension", "a loadable extension of SQLite", given.extension),
              tools::switch_flag("--trust", given.trusts),
              tools::switch_flag("--help", given.wants_help),
          }};
}

void report_founding(const Founded& founded, const Arguments& given, tools::Output& output) {
  for (const std::string& warning : founded.warnings) {
    output.remark("synod-sqlite: warning: %s\n", printable_text(warning).c_str());
  }
  const std::string cluster = to_string(founded.cluster);
  output.print(
      "The new cluster id is %s.\n"
      "1. Start node %s with %s and this cluster id. It serves reads at once.\n"
      "2. Start every other member with an empty directory and this cluster id. They join once\n"
      "   all of them run. Writes wait until then.\n\ncluster_id=%s\n",
      cluster.c_str(), to_string(given.founding.members.front().id).c_str(), given.into.c_str(),
      cluster.c_str());
}

// False if the arguments fit no verb.
bool run_verb(const tools::Words& words, const Arguments& given, tools::Output& output) {
  const Founding& founding = given.founding;
  const int parts = !given.into.empty() + !founding.name.empty() + !founding.members.empty();
  if (words.size() == 2 && words[0] == "found" && parts == 3 && !given.trusts) {
    report_founding(found(words[1], given.into, founding, given.extension), given, output);
  } else if (words.size() == 3 && words[0] == "export" && parts == 0 && !given.trusts) {
    const Exported exported = export_plain(words[1], words[2]);
    if (exported.completeness == journal_format::Completeness::kKnownStale) {
      output.print_line(words[1] + " is " + explain_completeness(exported.completeness));
    }
    if (!exported.warning.empty()) {
      output.remark("synod-sqlite: warning: %s\n", printable_text(exported.warning).c_str());
    }
  } else if (words.size() == 2 && words[0] == "rewrite" && parts == 0) {
    rewrite(words[1], given.trusts, given.extension);
  } else {
    return false;
  }
  return true;
}

// What the parser of flags does not see.
std::string slip_in(const tools::Words& operands, const Arguments& given) {
  if (const std::string flaw = typed_text::flaw_in_name(given.founding.name); !flaw.empty())
    return "--name " + flaw;
  for (std::size_t place = 1; place < operands.size(); ++place) {
    if (const std::string flaw = typed_text::flaw_in_path(operands[place]); !flaw.empty())
      return quote_text(operands[place]) + ' ' + flaw;
  }
  return {};
}

int run(const tools::Words& words) {
  tools::StandardOutput output;
  Arguments given;
  tools::CommandLine line = tools::parse_flags(words, syntax_of(given));
  if (line.mistake.empty()) line.mistake = slip_in(line.operands, given);
  if (given.wants_help) {
    output.print("%s", kUsage);
    return 0;
  }
  try {
    if (line.mistake.empty() && run_verb(line.operands, given, output)) return 0;
  } catch (const std::exception& error) {
    output.remark("synod-sqlite: %s\n", printable_text(error.what()).c_str());
    return 1;
  }
  output.remark("synod-sqlite: %s\n%s",
                line.mistake.empty() ? "wrong arguments" : line.mistake.c_str(), kUsage);
  return 2;
}

}  // namespace
}  // namespace synod::sqlite_tool

int main(int count, char** words) {
  return synod::sqlite_tool::run(synod::tools::arguments_of(count, words));
}
