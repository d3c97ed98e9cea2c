// Starts three processes with one node each, gives them work, kills them, and starts them again.
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <stdexcept>
#include <string>
#include <vector>

#include "node_process.hpp"

namespace board {
namespace {

constexpr const char* kHelp = R"(Usage: board [-v]
Runs a notice board on three processes, in a temporary directory, and prints what happens.
  -v, --verbose  Log every message to standard error
  -h, --help     Print this help
)";

// A child process that runs a node. The destructor kills it.
class Child {
 public:
  Child(std::uint64_t id, const Settings& settings) {
    int input[2], output[2];
    if (pipe(input) != 0 || pipe(output) != 0 || (pid_ = fork()) < 0) {
      throw std::runtime_error("cannot start a process");
    }
    if (pid_ == 0) {
      dup2(input[0], STDIN_FILENO);
      dup2(output[1], STDOUT_FILENO);
      closefrom(STDERR_FILENO + 1);
      run_node(id, settings);
    }
    close(input[0]);
    close(output[1]);
    input_ = input[1];
    output_ = output[0];
  }
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;
  ~Child() {
    kill(pid_, SIGKILL);
    waitpid(pid_, nullptr, 0);
    close(input_);
    close(output_);
  }

  std::string next_line() const {
    std::string line;
    for (char letter = 0; read(output_, &letter, 1) == 1; line += letter) {
      if (letter == '\n') return line;
    }
    throw std::runtime_error("a node has ended");
  }
  std::string ask(const std::string& line) const {
    dprintf(input_, "%s\n", line.c_str());
    return next_line();
  }

 private:
  pid_t pid_ = -1;
  int input_ = -1;
  int output_ = -1;
};

class Processes {
 public:
  explicit Processes(const Settings& settings)
      : children_{Child(1, settings), Child(2, settings), Child(3, settings)} {
    for (std::uint64_t id = 1; id <= kNodes; ++id)
      say(id, "hears " + children_[id - 1].next_line());
  }
  void post(std::uint64_t id, const std::string& text) const {
    say(id, "posts \"" + text + "\": " + children_[id - 1].ask(text));
  }
  void show(std::uint64_t id) const { say(id, "reads " + children_[id - 1].ask("")); }

 private:
  static void say(std::uint64_t id, const std::string& text) {
    std::cout << "node " << id << " " << text << std::endl;
  }

  std::array<Child, kNodes> children_;
};

void tell_story(const Settings& settings) {
  {
    const Processes nodes(settings);
    nodes.post(3, "I am the boss");
    nodes.post(1, "Lunch is at noon");
    nodes.post(1, "Lunch is at noon, and there will be cake");
    nodes.post(1, "Lunch is at noon");
  }
  std::cout << "all three processes are killed, and start again" << std::endl;
  const Processes nodes(settings);
  nodes.post(2, "Bring a fork");
  nodes.show(3);
}

// Returns the exit status.
int run(bool is_verbose) {
  const char* const variable = std::getenv("TMPDIR");
  const std::string parent = variable != nullptr ? variable : "/tmp";
  Settings settings{parent + "/board-XXXXXX", is_verbose};
  if (mkdtemp(settings.directory.data()) == nullptr) {
    std::cerr << "board: cannot create a directory in " << parent
              << ": set TMPDIR to another one\n";
    return 3;
  }
  int status = 0;
  try {
    tell_story(settings);
  } catch (const std::runtime_error& error) {
    std::cerr << "board: " << error.what() << '\n';
    status = 1;
  }
  std::filesystem::remove_all(settings.directory);
  return status;
}

}  // namespace
}  // namespace board

int main(int count, char** words) {
  bool is_verbose = false;
  for (const std::string& word : std::vector<std::string>(words + 1, words + count)) {
    if (word == "-h" || word == "--help") {
      std::cout << board::kHelp;
      return 0;
    }
    if (word != "-v" && word != "--verbose") {
      std::cerr << "board: unknown argument " << word << ": run `board --help` for the options\n";
      return 2;
    }
    is_verbose = true;
  }
  std::signal(SIGPIPE, SIG_IGN);  // A child that has ended is reported as an error.
  return board::run(is_verbose);
}
