// Nodes and clients in a process that is not theirs. guest_test.py links this file as a program,
// whose arguments are a scenario and a directory, and as a module for Python.
#include <malloc.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdlib>
#include <future>
#include <iostream>
#include <locale>
#include <map>
#include <memory>
#include <source_location>
#include <string>
#include <thread>
#include <vector>

#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>

#include <synod/client.hpp>
#include <synod/client_port.hpp>
#include <synod/heap.hpp>
#include <synod/log.hpp>
#include <synod/monitor.hpp>
#include <synod/node.hpp>

namespace {

constexpr int kFatalEntry = -1;
constexpr std::chrono::minutes kPatience(1);
constexpr synod::NodeId kId(1234);  // Many locales would group these digits.

void require(bool holds, std::source_location where = std::source_location::current()) {
  if (holds) return;
  std::cerr << "the requirement in line " << where.line() << " does not hold\n";
  std::_Exit(1);
}

struct Sum {
  using Entry = int;
  using Outcome = int;
  int apply(const synod::ApplyContext& /*context*/, int entry) {
    if (entry == kFatalEntry) std::abort();
    return value += entry;
  }
  void serialize(auto& archive) { archive(value); }
  int value = 0;
};

synod::NodeOptions options_of_only_node() {
  synod::NodeOptions options{.id = kId,
                             .cluster = "guest",
                             .found_alone = true,
                             .founding_delay = {},
                             .found = synod::Found::kAutomatically};
  options.members = {{.id = kId, .address = "127.0.0.1:1"}};  // A node never dials itself.
  return options;
}

// A cluster of one node, with a thread of its own.
struct Guest {
  explicit Guest(const std::string& directory)
      : node(pool, options_of_only_node(), synod::tcp("127.0.0.1:0"), synod::journal(directory)) {
    require(node.async_start(asio::use_future).get().ok());
  }
  ~Guest() { node.async_shut_down(asio::use_future).wait(); }
  Guest(const Guest&) = delete;
  Guest& operator=(const Guest&) = delete;

  // Appends 1000 at the node, and 1000 through a client that must look up a name. Returns the sum.
  int work() {
    const auto is_ok = [](const absl::StatusOr<int>& sum) { return sum.ok(); };
    require(node.async_append(1000, asio::use_future(is_ok)).get());
    synod::ClientPort port(node);
    require(port.listen("localhost:0").ok());
    const std::string address = "localhost" + port.address().substr(port.address().rfind(':'));
    synod::Client<Sum> client(pool, {.nodes = {address}, .cluster = "guest", .timeout = kPatience});
    const int sum = client.async_append(1000, asio::use_future).get().value();
    require(client.async_close(asio::use_future).get().ok());
    return sum;
  }

  asio::thread_pool pool{1};
  synod::Node<Sum> node;
};

void log_error(const char* text) {
  synod::write_log({.level = synod::LogLevel::kError, .text = text});
}

// Keeps the log's thread in the writer until a byte arrives at `descriptor`.
void block_log(int descriptor) {
  const auto has_blocked = std::make_shared<std::promise<void>>();
  synod::set_log_writer([descriptor, has_blocked](const synod::LogRecord& record) {
    if (record.text != "block")
      return synod::write_to_standard_error("own writer: " + record.text + "\n");
    has_blocked->set_value();
    char byte = 0;
    return ::read(descriptor, &byte, 1) == 1;
  });
  log_error("block");
  has_blocked->get_future().wait();
}

void visit(const std::string& directory) { require(Guest(directory).work() == 2000); }

void visit_in_child(const std::string& directory) {
  const pid_t child = ::fork();
  if (child == 0) {
    visit(directory);
    log_error("the child has worked");
    require(synod::flush_log(kPatience));
    std::exit(0);
  }
  int status = -1;
  require(::waitpid(child, &status, 0) == child && status == 0);
}

void fork_afterwards(const std::string& directory) {
  visit(directory + "/parent");
  visit_in_child(directory + "/child");
}

void fork_meanwhile(const std::string& directory) {
  Guest guest(directory + "/parent");
  require(guest.work() == 2000);
  std::array<int, 2> ends = {};
  require(::pipe(ends.data()) == 0);
  block_log(ends[0]);
  visit_in_child(directory + "/child");
  require(::write(ends[1], "x", 1) == 1);
  require(guest.work() == 4000);
}

std::vector<sighandler_t> signal_handlers() {
  std::vector<sighandler_t> handlers;
  for (int signal = 1; signal < NSIG; ++signal) {
    struct sigaction action = {};
    ::sigaction(signal, nullptr, &action);
    handlers.push_back(action.sa_handler);
  }
  return handlers;
}

bool has_signal_stack() {
  stack_t stack = {};
  ::sigaltstack(nullptr, &stack);
  return stack.ss_flags != SS_DISABLE;
}

void compare_signals(const std::string& directory) {
  const std::vector<sighandler_t> before = signal_handlers();
  Guest guest(directory);
  guest.work();
  require(signal_handlers() == before);
  require(!has_signal_stack());
  require(!asio::post(guest.pool, std::packaged_task<bool()>(has_signal_stack)).get());
}

// glibc maps a block by itself if it is above the threshold. Freeing it would raise the threshold.
bool is_mapped_by_itself(std::vector<char>& block) {
  const std::size_t before = ::mallinfo2().hblks;
  block.reserve(15U << 20);
  return ::mallinfo2().hblks > before;
}

void compare_heap(const std::string& directory) {
  std::vector<char> first;
  std::vector<char> second;
  visit(directory);
  require(is_mapped_by_itself(first));
  synod::keep_heap_warm();
  require(!is_mapped_by_itself(second));
}

void work_in_locale(const std::string& directory) {
  std::locale::global(std::locale(""));
  require(!std::use_facet<std::numpunct<char>>(std::locale()).grouping().empty());
  visit(directory);
  Guest again(directory);
  require(again.work() == 4000);
  require(again.node.async_take_snapshot(asio::use_future).get().ok());
  std::cout << synod::Member{.id = kId, .weight = 5678} << '\n'
            << synod::metrics_text(again.node.async_status(asio::use_future).get());
}

void append_fatal_entry(const std::string& directory) {
  Guest(directory).node.async_append(kFatalEntry, asio::use_future).wait();
}

// The append makes the node lead, and so reach the fatal entry.
void meet_fatal_entry(const std::string& directory) {
  Guest guest(directory);
  require(!guest.node.async_append(1, asio::use_future).get().ok());
  require(guest.node.async_status(asio::use_future).get().failure != nullptr);
}

}  // namespace

// A module stays loaded while a thread lives that has called it, so these two use another thread.
extern "C" [[gnu::visibility("default")]] void guest_visit(const char* directory) {
  std::thread(visit, std::string(directory)).join();
}

extern "C" [[gnu::visibility("default")]] void guest_block_log(int descriptor) {
  std::thread(block_log, descriptor).join();
}

int main(int count, char** words) {
  const std::map<std::string, void (*)(const std::string&)> scenarios = {
      {"fork-afterwards", fork_afterwards}, {"fork-meanwhile", fork_meanwhile},
      {"signals", compare_signals},         {"heap", compare_heap},
      {"locale", work_in_locale},           {"append-fatal", append_fatal_entry},
      {"meet-fatal", meet_fatal_entry},
  };
  require(count == 3);
  scenarios.at(words[1])(words[2]);
}
