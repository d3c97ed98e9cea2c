// Gathers the named clients of the other nodes for CLIENT LIST. Queue libraries find their workers
// in that list, by their names.
#pragma once

#include <functional>
#include <map>

#include "store/server/backend.hpp"

namespace store {

class RollCall {
 public:
  using Done = std::function<void(const std::string& lines)>;

  explicit RollCall(Backend& backend) : backend_(backend) {}

  // Calls `done` when all have answered, or after a second. Requires: `nodes` is not empty.
  void ask(const std::vector<std::uint64_t>& nodes, ListRequest request, Done done);
  void answer(std::uint64_t node, const ListRequest& request, Text lines);
  void on_part(std::uint64_t from, const ListPart& part);
  // Call this ten times a second.
  void on_tick();

 private:
  struct Question {
    Done done;
    std::map<std::uint64_t, std::uint64_t> awaited = {};  // How many parts each node has sent.
    std::string lines = {};
    int ticks_left = 10;
  };

  void finish(std::uint64_t number);

  Backend& backend_;
  std::map<std::uint64_t, Question> questions_;
  std::uint64_t last_number_ = 0;
};

}  // namespace store
