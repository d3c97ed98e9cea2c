// The connections of operators: one line in, one line out, over a Unix socket or over TLS.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <asio/local/stream_protocol.hpp>

#include "host/tcp/stream.hpp"

namespace synod {

class AdminTalk;

// A limited number of connections. Each works on one line at a time, so it holds one line and one
// answer at most. Everything runs on the executor of the connections.
class AdminTalks {
 public:
  // Takes an answer, without a newline.
  using Done = absl::AnyInvocable<void(std::string)>;
  // Runs a command. It is not called after close().
  using Run = std::function<void(const std::string& line, Done done)>;

  void admit(asio::local::stream_protocol::socket socket, Run run);
  // For a user who has proved their name and right. Greets them first, and refuses `backup`.
  void admit(std::shared_ptr<tcp_detail::Stream> stream, Run run);
  // A command that is under way still gets its answer.
  void close();

 private:
  void add(const std::shared_ptr<AdminTalk>& talk);

  std::vector<std::weak_ptr<AdminTalk>> talks_;  // The oldest first.
};

}  // namespace synod
