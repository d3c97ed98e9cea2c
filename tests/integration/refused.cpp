// Does not compile, and says why: see the CMakeLists.txt beside this file.
#include <synod/node.hpp>

#include "integration/items.hpp"

void use(synod::Node<synod::test::Items>& node) {
  // error: wrong parameter type
  node.async_append(synod::test::Put{"k", "v"}, [](int) {});
  // error: wrong parameter type
  node.async_start([](std::string) {});
}
