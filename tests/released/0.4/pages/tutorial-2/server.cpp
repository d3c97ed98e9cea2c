// server.cpp
#include <synod/config.hpp>
#include "counter.hpp"

int main(int argc, char** argv) { return synod::serve<Counter>(argc, argv, {.node = {.cluster = "counter"}}); }
