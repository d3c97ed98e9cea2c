#include "groups/tools/simulate/machine_databases.hpp"

namespace synod::groups::simulated {

simulation::SimulatedDatabase& MachineDatabases::open(GroupId group) {
  databases_.try_emplace(group, site_.state_on_disk()->make_files(), site_.prng.next());
  simulation::SimulatedDatabase& database = databases_.at(group);
  database.process_ended();
  database.faults() = faults_;
  return database;
}

void MachineDatabases::set_faults(const simulation::DatabaseFaults& faults) {
  faults_ = faults;
  for (auto& [group, database] : databases_) database.faults() = faults;
}

MachineDatabases::Copy MachineDatabases::copy() const {
  Copy copy;
  for (const auto& [group, database] : databases_) copy[group] = database.copy();
  return copy;
}

void MachineDatabases::erase(GroupId group) {
  if (!databases_.contains(group)) return;
  databases_.at(group).become({});
  databases_.at(group).synced();
}

void MachineDatabases::lose_power() {
  for (auto& [group, database] : databases_) database.lose_power();
}

void MachineDatabases::become(const Copy& copy) {
  for (auto& [group, database] : databases_) {
    database.become(copy.contains(group) ? copy.at(group) : Copy::mapped_type());
    database.synced();
  }
}

}  // namespace synod::groups::simulated
