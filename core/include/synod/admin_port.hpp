// File: admin_port.hpp
//
// Lets an operator look at a node and steer it, with lines of text on a Unix socket:
//
//   synod::AdminPort admin(node);
//   const absl::Status listening = admin.listen("data/admin.sock");
//
//   $ echo 'member add 4=10.0.0.4:7101' | nc -NU data/admin.sock
//
// It works for any state. Decorations bring commands of their own: docs/reference/command.md.
// A ClientPort with TLS offers the same commands to users with Access::kAdmin.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <asio/ip/tcp.hpp>

#include <synod/node.hpp>
#include <synod/tls_session.hpp>

namespace synod {

// Closes when the node stops. Its calls may come from any thread. The commands run on the node's
// strand, but the watchdog's thread serves the socket: while the node's thread is stuck, `status`
// and `skip` still work there, and other commands fail with the cause.
class AdminPort {
 public:
  template <class S>
  explicit AdminPort(const Node<S>& node) : AdminPort(node.core()) {}
  ~AdminPort();
  AdminPort(const AdminPort&) = delete;
  AdminPort& operator=(const AdminPort&) = delete;

  // Creates a socket at `path` that only this process's user may open, and removes it at the end.
  // It replaces a socket that a killed process has left, and no other file. Call it at most once.
  //
  // The socket serves 16 connections, and closes the oldest for a new one. A line has up to 4096
  // bytes. In a line, `members add` and its relatives are spelled `member add`, and `backup` needs
  // an absolute path, in double quotes if it has spaces. After the answer `unknown`, a
  // `leader transfer` can still succeed within 30 seconds.
  [[nodiscard]] absl::Status listen(const std::string& path);

  // Runs one command, for a program that has a port of its own; listen() is not needed for it.
  // Completes with the answer, one line without a newline: void(std::string). The command `backup`
  // writes files, so do not pass it on from a network. The log names `who`, such as "user ann".
  template <class Token>
  auto async_ask(const std::string& who, const std::string& line, Token&& token) {
    const auto start = [who](auto handler, const NodeCorePtr& core, std::string command) {
      log_command(*core, who, command);
      ask(core, std::move(command),
          bind_handler<std::string>(std::move(handler), core->executor()));
    };
    return initiate<std::string>(token, start, core_, line);
  }
  // The same, for a command that the program gives by itself.
  template <class Token>
  auto async_ask(const std::string& line, Token&& token) {
    return async_ask("the program", line, std::forward<Token>(token));
  }

  // Serves `synod --connect` for a program with a TLS port of its own; listen() is not needed for
  // it. Unlike the other calls, it must come from the node's strand. Requires: the session is open,
  // all its output is sent, it is_for_admin(), and its peer() is a user who may administer. Refuse
  // any other user with a line that begins with "failed ". Before each command, `may_administer`
  // says whether the user still has that right.
  void serve(asio::ip::tcp::socket socket, std::unique_ptr<TlsSession> session,
             std::function<bool()> may_administer);

  // Not for applications.
  static void ask(const NodeCorePtr& core, std::string line,
                  absl::AnyInvocable<void(std::string)> done);
  // Likewise: logs who runs the command, unless it only shows something.
  static void log_command(const NodeCore& core, const std::string& who, const std::string& line);
  // Likewise: listen() and serve() run `commands` on the strand of `core`, where they must answer.
  using Commands =
      std::function<void(const std::string& line, absl::AnyInvocable<void(std::string)> done)>;
  AdminPort(NodeCorePtr core, Commands commands);

 private:
  class Listener;
  struct RemoteCallers;
  explicit AdminPort(const NodeCorePtr& core);

  NodeCorePtr core_;
  Commands commands_;
  std::shared_ptr<Listener> listener_;
  std::shared_ptr<RemoteCallers> remote_;
};

}  // namespace synod
