// The databases of the groups on one simulated machine. They outlive its process.
#pragma once

#include <map>

#include "groups/tools/simulate/site.hpp"
#include "simulation/database/simulated_database.hpp"

namespace synod::groups::simulated {

class MachineDatabases {
 public:
  using Copy = std::map<GroupId, simulation::SimulatedDatabase::Content>;

  explicit MachineDatabases(Site& site) : site_(site) {}

  // For a new node of the group.
  [[nodiscard]] simulation::SimulatedDatabase& open(GroupId group);
  // They hold for all databases, also for later ones.
  void set_faults(const simulation::DatabaseFaults& faults);
  [[nodiscard]] Copy copy() const;

  // These require that no node has the databases open.
  // As a program's Host::on_erase().
  void erase(GroupId group);
  void lose_power();
  // The shared journal is another one, and the databases become `copy`.
  void become(const Copy& copy);

 private:
  Site& site_;
  simulation::DatabaseFaults faults_;
  std::map<GroupId, simulation::SimulatedDatabase> databases_;
};

}  // namespace synod::groups::simulated
