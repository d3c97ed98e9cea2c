// File: main.cpp
//
// synod-calculator: a calculator that several machines keep in step.
#include <iostream>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "client_command.hpp"
#include "command_line.hpp"
#include "common/lack.hpp"
#include "node_command.hpp"

int main(int count, char** words) {
  const std::vector<std::string> arguments(words + 1, words + count);
  const calculator::Command command = calculator::parse_command(arguments);
  if (const auto* node = std::get_if<std::unique_ptr<calculator::NodeCommand>>(&command)) {
    return calculator::run_node(**node);
  }
  if (const auto* client = std::get_if<calculator::ClientCommand>(&command)) {
    return examples::reporting_lack("synod-calculator", [client] {
      return calculator::run_client(*client, std::cout, std::cerr);
    });
  }
  return std::get<calculator::Exit>(command).status;
}
