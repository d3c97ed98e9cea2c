// The switches that the example programs have in common: see README.md in this folder.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <synod/fault_injector.hpp>
#include <synod/log.hpp>
#include <synod/node_options.hpp>
#include <synod/tracer.hpp>

#include "common/command_line.hpp"

namespace examples {

struct Switches {
  std::string transport = "tcp";  // Or "multicast", or "memory".
  std::string interface = "127.0.0.1";
  std::string data_dir = {};  // Empty: in memory.
  std::string sync = "group";
  synod::FaultOptions faults = {};
  std::string cut_file = {};
  std::string stats_file = {};
  std::uint64_t verbosity = 0;
  std::string (*wording)(const synod::Traffic&) = synod::describe;  // For -v.
  std::shared_ptr<synod::Tls> tls = nullptr;                        // For TCP.
  bool allow_plain = false;  // As in synod::TcpOptions and synod::MulticastOptions.

  [[nodiscard]] bool is_durable() const { return !data_dir.empty() && sync != "none"; }
};

// Each function adds some of the switches. Set a program's own defaults in `switches` before.

// -v. `help` says what it logs.
void add_verbosity(CommandLine& line, std::uint64_t& verbosity, const std::string& help);
// --transport with these choices, and --interface.
void add_transport_switches(CommandLine& line, Switches& switches,
                            std::vector<std::string> transports);
// --insecure, for a program that does not use synod::ServerConfig, which has that flag itself.
void add_insecure_switch(CommandLine& line, Switches& switches);
// --data-dir and --sync.
void add_storage_switches(CommandLine& line, Switches& switches);
// -v, --stats, and the switches that inject faults. Add these last: they have their own heading.
void add_testing_switches(
    CommandLine& line, Switches& switches,
    const std::string& verbosity_help = "Log every message; -vv also logs heartbeats");

// A journal in the data directory, or in its subdirectory `name`; or memory. With --sync none, the
// factory fails if a journal is there: the node would forget its votes.
[[nodiscard]] synod::StorageFactory storage_of(const Switches& switches,
                                               const std::string& name = {});

// Writes a record to the log of the process. Text of the form "[SOURCE: ]warning: …" is a warning.
void log_line(const std::string& text);
void log_of_node(synod::NodeId node, synod::LogLevel level, std::string text);

}  // namespace examples
