// PUBSUB's answers, from the counts of the cluster or from those of one node.
#pragma once

#include "store/commands/shared.hpp"

namespace store {

// `counts` has of(topic), a map by name, and count(topic, name).
void answer_pubsub(Arguments& words, Reply& reply, const auto& counts, Work& work) {
  const Text question = words.next();
  const Topic topic = lower(question).starts_with("shard") ? kShardChannel : kChannel;
  if (is(question, "numpat") && words.left() == 0) return reply.integer(counts.of(kPattern).size());
  if (is(question, "numsub") || is(question, "shardnumsub")) {
    reply.array(2 * words.left());
    for (const Text name : words.rest()) {
      reply.string(name);
      reply.integer(counts.count(topic, name));
    }
    return;
  }
  require((is(question, "channels") || is(question, "shardchannels")) && words.left() <= 1,
          "ERR unknown subcommand or wrong number of arguments for '" + excerpt(question) +
              "'. Try PUBSUB HELP.");
  const Text pattern = words.left() == 1 ? to_pattern(words[2]) : "*";
  std::vector<Text> names;
  for (const auto& [name, subscribers] : counts.of(topic)) {
    work.spend(matching_work(pattern, name));
    if (words.left() == 0 || matches(pattern, name)) names.push_back(name);
  }
  reply.strings(names);
}

}  // namespace store
