// add.cpp
#include "append.hpp"

int main(int argc, char** argv) { return argc == 2 ? append(Add{std::stoll(argv[1])}) : 2; }
