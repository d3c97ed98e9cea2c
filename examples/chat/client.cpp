// synod-chat-client: reads commands, and prints one line for each.
#include <algorithm>
#include <chrono>
#include <iostream>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>
#include <synod/status.hpp>
#include <synod/status_line.hpp>

#include "chat/connection.hpp"
#include "common/command_line.hpp"
#include "common/exit_status.hpp"
#include "common/lack.hpp"
#include "common/member_switches.hpp"
#include "common/prompt.hpp"
#include "common/switches.hpp"

namespace chat {
namespace {

using namespace std::chrono_literals;

constexpr char kCommands[] =
    "connect, c PORT|HOST:PORT[,...]  use these servers\n"
    "disconnect, d                    stop using them\n"
    "put, p TEXT                      add the rest of the line to the chat\n"
    "get, g                           print all messages\n"
    "help, h                          print this list\n"
    "quit, q                          end the program";

class Session {
 public:
  Session(ConnectionOptions options, bool is_strict)
      : options_(std::move(options)), is_strict_(is_strict) {}

  // False after `quit`.
  bool execute(std::string line) {
    if (line.ends_with('\r')) line.pop_back();
    const std::pair<std::string, std::string> parts = absl::StrSplit(
        absl::StripLeadingAsciiWhitespace(line), absl::MaxSplits(absl::ByAnyChar(" \t"), 1));
    if (line.size() <= examples::kLineBytesMax) return dispatch(parts.first, parts.second);
    refuse("the line is longer than 1 MiB: send a shorter message");
    return true;
  }

  int finish() {
    hang_up();
    return exit_status_;
  }

 private:
  bool dispatch(const std::string& command, const std::string& rest) {
    const auto is = [word = absl::AsciiStrToLower(command)](const std::string& name) {
      return word == name || word == name.substr(0, 1);
    };
    const std::string argument(absl::StripAsciiWhitespace(rest));
    if (is("put")) {
      put(rest);
    } else if (is("connect")) {
      connect(argument);
    } else if (!argument.empty() && (is("get") || is("disconnect"))) {
      refuse(command + " takes no argument");
    } else if (is("get")) {
      get();
    } else if (is("disconnect")) {
      disconnect();
    } else if (is("help")) {
      std::cout << kCommands << std::endl;
    } else if (!command.empty() && !is("quit")) {
      refuse("unknown command " + excerpt(command) + ": type help");
    }
    return !is("quit");
  }

  void connect(const std::string& list) {
    options_.servers = parse_addresses(list);
    if (options_.servers.empty()) return refuse("connect needs PORT or HOST:PORT, such as 10000");
    hang_up();
    if (!find_server()) return fail("no server at " + excerpt(list) + within());
    connection_.emplace(io_, options_);
    const Address& first = options_.servers.front();
    respond("connected to server at " +
            (first.host == "127.0.0.1" ? absl::StrCat("port ", first.port) : first.text()));
  }

  // Moves a server that listens to the front. It waits for servers that are still starting.
  bool find_server() {
    std::vector<Address>& servers = options_.servers;
    const auto end = std::chrono::steady_clock::now() + options_.timeout;
    while (!is_listening(servers.front(), options_.timeout / std::ssize(servers))) {
      if (std::chrono::steady_clock::now() >= end) return false;
      std::ranges::rotate(servers, servers.begin() + 1);
      std::this_thread::sleep_for(10ms / servers.size());
    }
    return true;
  }

  void disconnect() {
    if (!check_connected()) return;
    hang_up();
    respond("disconnected");
  }

  void put(const std::string& message) {
    if (message.empty()) return refuse("put needs a message, such as: put hello");
    if (!check_connected()) return;
    connection_->put(message, options_.timeout, [this](const absl::StatusOr<std::uint64_t>& slot) {
      if (slot.ok()) return respond(absl::StrCat("message stored in slot ", *slot));
      fail(reason(slot.status()) + fate(slot.status()));
    });
    wait_for_answer();
  }

  void get() {
    if (!check_connected()) return;
    connection_->get(options_.timeout, [this](const absl::StatusOr<Messages>& messages) {
      messages.ok() ? respond(list_text(*messages)) : fail(reason(messages.status()));
    });
    wait_for_answer();
  }

  std::string reason(const absl::Status& status) const {
    if (!absl::IsDeadlineExceeded(status)) return synod::one_line(std::string(status.message()));
    std::cerr << "synod-chat-client: " + synod::reason_line(status) + "\n";
    return (is_unanswered(status) ? "no answer from a server" : "no majority") + within();
  }

  // If no server gave a reason, the error's detail says what went wrong at an address.
  bool is_unanswered(const absl::Status& status) const {
    const std::string detail = synod::append_error(status).value_or(synod::AppendError()).detail;
    return std::ranges::any_of(options_.servers, [&detail](const Address& server) {
      return detail.starts_with(server.text() + ": ");
    });
  }

  static std::string fate(const absl::Status& status) {
    const synod::Fate known = synod::append_error(status).value_or(synod::AppendError()).fate;
    if (known == synod::Fate::kDidNotHappen) return "; the message was not stored";
    return known == synod::Fate::kHappened ? "; the message was stored"
                                           : "; the message may still be stored";
  }

  std::string within() const { return absl::StrCat(" within ", options_.timeout / 1ms, " ms"); }

  bool check_connected() {
    if (!connection_.has_value()) refuse("not connected: type connect PORT");
    return connection_.has_value();
  }

  void wait_for_answer() {
    io_.restart();
    for (is_answered_ = false; !is_answered_;) io_.run_one();
  }

  // Returns when the session has ended.
  void hang_up() {
    connection_.reset();
    io_.restart();
    io_.run();
  }

  void print(const std::string& line) {
    std::cout << line << std::endl;
    is_answered_ = true;
  }

  void respond(const std::string& text) { print("[RESPONSE]: " + text); }

  // For a command that is wrong.
  void refuse(const std::string& why) {
    print("[ERROR]: " + why);
    if (is_strict_) exit_status_ = examples::kFailed;
  }

  // For a command that the servers did not carry out.
  void fail(const std::string& why) {
    refuse(why);
    exit_status_ = examples::kFailed;
  }

  ConnectionOptions options_;
  bool is_strict_;
  asio::io_context io_{1};
  std::optional<Connection> connection_;
  bool is_answered_ = false;
  int exit_status_ = examples::kFine;
};

std::vector<std::string_view> complete(std::string_view line) {
  std::vector<std::string_view> words = {"connect", "disconnect", "put", "get", "help", "quit"};
  std::erase_if(words, [line](std::string_view word) { return !word.starts_with(line); });
  return words;
}

int talk(Session& session, const std::vector<std::string>& commands) {
  for (const std::string& command : commands) {
    if (!session.execute(command)) break;
  }
  while (commands.empty()) {
    const std::optional<std::string> line = examples::read_line("> ", complete);
    if (!line.has_value() || !session.execute(*line)) break;
  }
  return session.finish();
}

}  // namespace
}  // namespace chat

int main(int count, char** words) {
  chat::ConnectionOptions options{.servers = {}, .timeout = std::chrono::seconds(2)};
  std::string servers;
  std::vector<std::string> commands;
  std::uint64_t verbosity = 0;
  bool is_strict = false;
  examples::CommandLine line("synod-chat-client", "A client of a replicated chat room.",
                             std::string("Commands:\n") + chat::kCommands);
  line.number({"-i,--id", "ID", "Names this client in the log (default 0)"}, options.id, 0,
              UINT64_MAX);
  line.add({"--connect", "PORT|HOST:PORT[,...]", "Begin with this connect command"},
           [&servers](const std::string& value) {
             servers = value;
             return chat::parse_addresses(value).empty() ? "ports, or HOST:PORT" : "";
           });
  chat::add_name(line, options.name);
  line.milliseconds({"--timeout", "MS", "How long a command may take (default 2000)"},
                    options.timeout);
  line.texts({"--exec", "COMMAND", "Run these commands instead of reading standard input"},
             commands);
  add_insecure_client(line, options.allow_plain);
  line.flag("--strict", "End with status 1 after a wrong command, too", is_strict);
  examples::add_verbosity(line, verbosity, "Log every request and answer");
  if (const std::optional<int> status = line.parse({words + 1, words + count})) return *status;

  options.is_traced = verbosity > 0;
  return examples::reporting_lack("synod-chat-client", [&] {
    chat::Session session(std::move(options), is_strict);
    if (!servers.empty()) session.execute("connect " + servers);
    return chat::talk(session, commands);
  });
}
