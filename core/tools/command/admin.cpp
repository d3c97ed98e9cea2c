// Commands that go to a node's admin port.
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <thread>

#include <absl/cleanup/cleanup.h>
#include <absl/functional/function_ref.h>
#include <absl/strings/str_join.h>

#include <synod/text.hpp>

#include "serve/config/typed_text.hpp"
#include "tools/command/command.hpp"

namespace synod::command {
namespace {

Answer read_answer(int port, const std::string& verb) {
  std::string line;
  char part[4096];
  while (!line.ends_with('\n')) {
    const ssize_t bytes = ::recv(port, part, sizeof(part), 0);
    if (bytes == 0) return without_answer("the node closed the connection");
    if (bytes < 0)
      return without_answer(errno == EAGAIN ? "no answer within --timeout" : std::strerror(errno));
    if (line.size() > kAnswerBytesMax) return without_answer("the answer exceeds 1 MiB");
    line.append(part, bytes);
  }
  return parse_answer(verb, line.substr(0, line.find('\n')));
}

Answer ask(const Call& call, const Words& words) {
  const std::string request =
      (call.group.empty() ? "" : "group " + call.group + ' ') + absl::StrJoin(words, " ") + '\n';
  if (!call.connect.empty()) return ask_over_tls(call, words.front(), request);
  sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = {}};
  if (call.admin.empty()) {
    return {
        kError,
        "name the node's directory or admin port with --admin, or in SYNOD_ADMIN. For a node on "
        "another machine, use --connect and --tls"};
  }
  std::error_code ignored;
  const std::string path =
      std::filesystem::is_directory(call.admin, ignored) ? call.admin + "/admin.sock" : call.admin;
  if (path.size() >= sizeof(address.sun_path))
    return {kError, "the path of the admin port is too long: use a relative one"};
  path.copy(address.sun_path, path.size());
  const int port = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (port < 0) return {kFailed, std::string("cannot open a socket: ") + std::strerror(errno)};
  const absl::Cleanup closer = [port] { ::close(port); };
  const timeval limit = {call.timeout.count(), 0};
  for (const int option : {SO_RCVTIMEO, SO_SNDTIMEO})
    ::setsockopt(port, SOL_SOCKET, option, &limit, sizeof(limit));
  if (::connect(port, reinterpret_cast<const sockaddr*>(&address), sizeof(address)) != 0 ||
      ::send(port, request.data(), request.size(), MSG_NOSIGNAL) != std::ssize(request)) {
    const int error = errno;
    return {kFailed,
            "cannot reach " + path + " (" + std::strerror(error) + "): " +
                (error == EACCES ? "run this command as the node's user"
                                 : "check that the node runs, and has its admin port there")};
  }
  return read_answer(port, words.front());
}

// Empty if the members are settled and up.
std::string trouble_in_members(Json fields) {
  if (fields["pending"].is_string()) return fields["pending"];
  for (Json& member : fields["members"]) {
    const std::string node = "node " + member["id"].dump() + " is ";
    if (member["role"] != "voter" && member["role"] != "learner")
      return node + member["role"].dump();
    if (member["health"] != "self" && member["health"] != "up")
      return node + member["health"].dump();
  }
  return {};
}

std::string trouble_in_status(Json fields) {
  for (const char* const key :
       {"stall_detail", "failure_detail", "divergence", "snapshot_failure", "tls_problem"}) {
    if (fields[key].is_string()) return fields[key];
  }
  if (fields["participation"] != "active")
    return "this node does not vote: " +
           fields[fields["detail"].is_null() ? "reason" : "detail"].dump();
  if (fields["status"] == "no-state") return "this node has no state: " + fields["detail"].dump();
  if (fields["detail"].is_string()) return fields["detail"];
  if (fields["votes"] == "unsure") return "this node waits to be admitted again";
  if (fields["leader"].is_null()) return "this node reaches no leader";
  if (fields["status"] != "leading" && fields["status"] != "following")
    return "this node is behind";
  if (fields["members_detail"].is_string()) return fields["members_detail"];
  for (Json& peer : fields["peers"]) {
    if (peer["link"] != "up") {
      return "node " + peer["id"].dump() +
             " does not answer: start it, check the network, or remove it if it is gone";
    }
    if (peer.contains("passive")) return "node " + peer["id"].dump() + " is passive";
    if (peer.contains("unsure")) return "node " + peer["id"].dump() + " is unsure of its votes";
    if (peer.contains("behind")) return "node " + peer["id"].dump() + " is behind";
  }
  for (const char* const key : {"groups_trouble", "groups_incomplete"}) {
    if (fields[key].is_string()) return fields[key];
  }
  return {};
}

std::string trouble_in_versions(const Json& fields) {
  for (const auto& field : fields.items()) {
    const std::string said = field.value().dump();
    if (said.ends_with(",no-state\"")) return "node " + field.key().substr(4) + " has no state";
    if (!said.ends_with(",state-failed\"")) continue;
    return "node " + field.key().substr(4) +
           " could not read an entry or a snapshot. Read its log, remove the cause, and restart it";
  }
  return {};
}

Answer check_health(const Call& call) {
  const Answer status = ask(call, {"status"});
  if (status.result != kOk) return status;
  std::string trouble = trouble_in_status(status.fields);
  if (!trouble.empty()) return {kFailed, trouble};
  // A node without the decoration membership answers kError.
  const Answer members = ask(call, {"members"});
  if (members.result == kFailed || members.result == kUnknown) return members;
  if (members.result == kOk) trouble = trouble_in_members(members.fields);
  if (!trouble.empty()) return {kFailed, trouble};
  const Answer versions = ask(call, {"versions"});  // A program of format 6 answers kError.
  if (versions.result == kFailed || versions.result == kUnknown) return versions;
  trouble = trouble_in_versions(versions.fields);
  return trouble.empty() ? Answer{kOk, "healthy"} : Answer{kFailed, trouble};
}

// The last answer: one that `is_final`, a mistake in the command, or the one at the deadline.
Answer repeat_until(std::chrono::steady_clock::time_point deadline,
                    absl::FunctionRef<Answer()> attempt,
                    absl::FunctionRef<bool(const Answer&)> is_final) {
  while (true) {
    Answer answer = attempt();
    if (is_final(answer) || answer.result == kError) return answer;
    if (std::chrono::steady_clock::now() >= deadline) return answer;
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
  }
}

bool is_ok(const Answer& answer) { return answer.result == kOk; }

Answer await_health(const Call& call, std::chrono::steady_clock::time_point deadline) {
  const Answer health = repeat_until(deadline, [&] { return check_health(call); }, is_ok);
  if (health.result == kOk || health.result == kError) return health;
  return {kFailed, "not healthy within --timeout: " + printable_text(health.text)};
}

}  // namespace

Answer without_answer(const std::string& cause) {
  return {kUnknown, cause + ". The command may still take effect: check before you repeat it"};
}

Answer ask_node(const Call& call) {
  Words words = call.words;
  if (words[0] == "ask") words.erase(words.begin());
  if (words.empty()) return {kError, "`synod ask help` lists the node's commands"};
  if (words[0] == "members" && words.size() > 1) words[0] = "member";
  if (std::error_code ignored; words[0] == "backup" && words.size() > 1) {
    if (const std::string flaw = typed_text::flaw_in_path(words[1]); !flaw.empty())
      return {kError, "the directory " + flaw};
    words[1] = std::filesystem::absolute(words[1], ignored);
  }
  for (std::string& word : words) {
    if (!word.empty() && word.find_first_of(" \t\r\n") == word.npos) continue;
    if (words[0] == "backup" && &word == &words[1] && word.find_first_of("\"\t\r\n") == word.npos) {
      word = '"' + word + '"';
      continue;
    }
    if (words[0] == "backup" && word.contains('"'))
      return {kError, "the path of a backup must not contain both a space and a quote: " + word};
    return {kError, "an argument must not be empty or contain white space: \"" + word + '"'};
  }
  return ask(call, words);
}

Answer wait_until_healthy(const Call& call) {
  if (call.words.size() > 1) return {kError, "`wait` takes no arguments. Did you mean --timeout?"};
  return await_health(call, std::chrono::steady_clock::now() + call.timeout);
}

// The nodes may have been started a moment ago, so it waits for the port and for the founders.
Answer found_cluster(const Call& call) {
  const auto deadline = std::chrono::steady_clock::now() + call.timeout;
  const Answer status = repeat_until(deadline, [&] { return ask(call, {"status"}); }, is_ok);
  if (status.result != kOk) return status;
  const Answer founded = repeat_until(
      deadline, [&] { return ask_node(call); },
      [](const Answer& answer) { return !answer.text.contains("the command has expired"); });
  if (founded.result != kOk) return founded;
  const Answer health = await_health(call, deadline);
  if (health.result == kOk) return founded;
  return {kFailed, founded.text + " was founded, but is " + health.text};
}

}  // namespace synod::command
