// multiply.cpp
#include "append.hpp"

int main(int argc, char** argv) { return argc == 2 ? append(Multiply{std::stoll(argv[1])}) : 2; }
