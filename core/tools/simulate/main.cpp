// Plays simulated clusters from the command line.
#include "tools/simulate/tool.hpp"

int main(int count, char** words) { return synod::simulation::tool::run(count, words); }
