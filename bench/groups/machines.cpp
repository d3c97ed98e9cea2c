#include "groups/machines.hpp"

#include <filesystem>
#include <vector>

#include "cluster/free_ports.hpp"

namespace synod::bench {

Machines::Machines(const std::string& directory, bool is_alone) {
  std::vector<Member> machines;
  for (const std::uint16_t port : free_ports(kCount)) {
    machines.push_back(
        {.id = NodeId(machines.size() + 1), .address = "127.0.0.1:" + std::to_string(port)});
  }
  std::filesystem::create_directories(directory);
  for (std::size_t place = 0; place < kCount; ++place) {
    const NodeId id = machines[place].id;
    plans_[place] = {id, machines, directory + "/" + to_string(id), is_alone};
    start(place);
  }
}

void Machines::start(std::size_t place) {
  processes_[place].emplace(Process::kAnyCpu,
                            [&](Control& control) { run_machine(control, plans_[place]); });
  (void)processes_[place]->answer();
}

Machines::Samples Machines::ask_all(Command command) const {
  Samples samples;
  for (const auto& process : processes_) {
    if (process.has_value()) process->send(command);
  }
  for (std::size_t place = 0; place < kCount; ++place) {
    if (processes_[place].has_value()) samples[place] = processes_[place]->answer();
  }
  return samples;
}

}  // namespace synod::bench
