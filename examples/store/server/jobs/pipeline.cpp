#include "store/server/jobs/pipeline.hpp"

#include "store/commands/shared.hpp"
#include "store/server/handler.hpp"

namespace store {
namespace {

constexpr std::size_t kPublishesPerPipeline = 128;  // Each can have thousands of subscribers.
constexpr std::size_t kEnclosedBytesMax = 128u << 10;

bool lacks_database(const Client& client, const Command& command) {
  return !client.has_database && !has_gap(&command) && command.name != "pubsub" &&
         command.name != "time";
}

class Drafter {
 public:
  Drafter(Client& client, RequestParser& parser, std::size_t size, PipelineRules rules)
      : client_(client),
        parser_(parser),
        input_(client.input.front()),
        size_(size),
        rules_(rules),
        is_blank_(client.transaction.is_blank()) {}

  Draft run() && {
    try {
      while (size_ > 0 && (is_word("multi") ? add_transaction() : add_command())) {
        if (draft_.bytes >= rules_.bytes_max || draft_.job.version > rules_.version) break;
        if (draft_.gap_requests.size() >= kPublishesPerPipeline) break;
        size_ = parser_.parse(input_.substr(draft_.bytes));
      }
    } catch (const Error&) {  // NOLINT(bugprone-empty-catch)
      // The parser meets the error again when the requests before it have their replies.
    }
    parser_.restart();
    draft_.job.batch.requests = input_.substr(0, draft_.bytes);
    return std::move(draft_);
  }

 private:
  [[nodiscard]] bool is_word(Text name) const {
    return parser_.words().size() == 1 && is(parser_.words()[0], name);
  }

  // Null unless the state can run the request that was just parsed.
  [[nodiscard]] const Command* runnable() const {
    const Words words = parser_.words();
    const Command* command = words.empty() ? nullptr : state_command(words, rules_.version);
    if (command == nullptr || lacks_database(client_, *command)) return nullptr;
    if (command->effect != kReads && !rules_.takes_writes) return nullptr;
    return Handler{.in_state = command}.refusal(client_, words).empty() ? command : nullptr;
  }

  bool add_command() {
    const Command* command = runnable();
    if (command == nullptr) return false;
    const Text request = input_.substr(draft_.bytes, size_);
    // The cluster may refuse it, and that must not concern the others.
    const bool is_too_new = version_needed_by(*command, request) > rules_.version;
    if (is_too_new && draft_.count > 0) return false;
    if (command->name == "select") {
      if (draft_.count == 0 && !is_too_new) return false;  // It needs no job.
      (void)to_database(parser_.words()[1]);               // Nothing may run after a refused one.
    }
    is_blank_ &= command->name != "watch";
    client_.last_command = command->name;
    draft_.note(command, request);
    return true;
  }

  // Takes a transaction if it has arrived whole, and the node has no part in it.
  bool add_transaction() {
    if (rules_.version == 0 || !is_blank_) return false;
    const Text multi = input_.substr(draft_.bytes, size_);
    std::vector<std::pair<const Command*, Text>> queued;
    for (Text rest = input_.substr(draft_.bytes + size_, kEnclosedBytesMax);;
         rest.remove_prefix(size_)) {
      size_ = parser_.parse(rest);
      if (size_ == 0) return false;
      if (is_word("exec") && !queued.empty()) {
        draft_.note_bracket("multi", multi);
        for (const auto& [command, request] : queued) draft_.note(command, request);
        draft_.note_bracket("exec", rest.substr(0, size_));
        client_.last_command = "exec";
        return true;
      }
      const Command* command = runnable();
      if (command == nullptr || command->name == "watch" || command->name == "select") return false;
      queued.emplace_back(command, rest.substr(0, size_));
    }
  }

  Client& client_;
  RequestParser& parser_;
  Text input_;
  std::size_t size_;  // Of the request that was just parsed.
  PipelineRules rules_;
  bool is_blank_;  // No key is watched.
  Draft draft_{.is_pipeline = true};
};

}  // namespace

// The node answers some commands of version 1 as far as version 0 did.
const Command* state_command(Words words, synod::StateVersion version) {
  const Command* command = find_command(words[0]);
  if (command == nullptr || command->since == 0 || words.size() == 1) return command;
  if (command->name == "select" && version == 0 && words[1] == "0") return nullptr;
  if (command->name != "pubsub") return command;
  const Handler handler = Handler::of(words);
  const bool is_question = handler.in_state == nullptr && has_arity(words, handler.arity());
  return version >= 1 && is_question ? command : nullptr;
}

void check_database(const Client& client, const Command& command) {
  require(!lacks_database(client, command),
          "ERR this connection has no database, because its last SELECT failed: send SELECT again");
}

Draft draft_pipeline(Client& client, RequestParser& parser, std::size_t size, PipelineRules rules) {
  if (client.transaction.is_open()) return {};
  return Drafter(client, parser, size, rules).run();
}

void fail_pipeline(Client& client, const Draft& draft, Text error) {
  RequestParser parser;
  bool is_enclosed = false;
  auto database = static_cast<std::uint8_t>(client.database);
  for (Text rest = draft.job.batch.requests; !rest.empty();) {
    rest.remove_prefix(parser.parse(rest));
    const Words words = parser.words();
    if (is(words[0], "multi")) {
      is_enclosed = true;
      client.reply().ok();
      continue;
    }
    is_enclosed &= !is(words[0], "exec");
    is_enclosed ? client.reply().status("QUEUED") : client.reply().error(error);
    if (is(words[0], "select")) database = static_cast<std::uint8_t>(to_database(words[1]));
    if (!is(words[0], "watch")) continue;
    for (const Text key : words.subspan(1)) client.transaction.lose_watch(database, key);
  }
}

}  // namespace store
