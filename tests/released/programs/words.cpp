// A node that counts words in RocksDB. Its state has no components and no fields.
//
//   program words ADDRESS WORD...   counts each word, or only reads `?WORD`, and prints the count;
//                                   `kill` ends the process at once
#include <csignal>

#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>
#include <cereal/types/string.hpp>
#include <synod/decorations/recommended.hpp>
#include <synod/node.hpp>
#include <synod/rocksdb.hpp>

#include "programs.hpp"

namespace released {
namespace {

// Counts the first word of each entry.
struct WordCounts {
  using Database = synod::RocksDb;
  using Entry = std::string;
  using Outcome = std::int64_t;
  Outcome apply(const synod::ApplyContext& /*context*/, const Entry& entry, Database& db) {
    const std::string word = entry.substr(0, entry.find(' '));
    const std::int64_t count = std::stoll(db.get(word).value_or("0")) + 1;
    db.put(word, std::to_string(count));
    return count;
  }
};

}  // namespace

int run_words(const Words& words) {
  asio::thread_pool pool(1);
  synod::Node<WordCounts> node(pool.get_executor(), only_node("released", words[0]),
                               synod::tcp(words[0]), synod::journal("data/journal"),
                               synod::rocksdb("data/words"));
  synod::decorate_recommended(node);
  must(node.async_start(asio::use_future).get());
  for (const std::string& word : std::span(words).subspan(1)) {
    if (word == "kill") std::raise(SIGKILL);
    const auto read = [&](const WordCounts& /*state*/, synod::RocksDb::View& view) {
      return std::int64_t{std::stoll(view.get(word.substr(1)).value_or("0"))};
    };
    const std::int64_t count = must(
        word.starts_with('?') ? node.async_read(synod::kLinearizable, read, asio::use_future).get()
                              : node.async_append(word, asio::use_future).get());
    std::cout << count << '\n' << std::flush;
  }
  must(node.async_shut_down(asio::use_future).get());
  return 0;
}

}  // namespace released
