// Decides which of a client's requests the state runs, and how many of them share one job.
#pragma once

#include "store/server/client.hpp"

namespace store {

// Null unless the state runs this request, in a cluster of that version.
[[nodiscard]] const Command* state_command(Words words, synod::StateVersion version);
// Throws an Error if the command needs a database, and the client has none.
void check_database(const Client& client, const Command& command);

struct PipelineRules {
  synod::StateVersion version;
  std::size_t bytes_max;  // One more request or transaction may follow.
  bool takes_writes;
};

// Takes requests and whole transactions from the start of the client's input; perhaps none. The
// parser has just found the first request, of `size` bytes. Afterwards it has no words.
[[nodiscard]] Draft draft_pipeline(Client& client, RequestParser& parser, std::size_t size,
                                   PipelineRules rules);
// Replies to all its requests as if each command and each EXEC had got the error.
void fail_pipeline(Client& client, const Draft& draft, Text error);

}  // namespace store
