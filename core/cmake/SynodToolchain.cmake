# Refuses an older toolchain than Synod needs, both in Synod's build and in a project that finds the installed package.
if(CMAKE_VERSION VERSION_LESS 4.4)
  message(FATAL_ERROR "Synod needs CMake 4.4 or newer, but this is CMake ${CMAKE_VERSION}.")
endif()

# It asks the standard library, because clang takes that of whichever GCC it finds.
try_compile(synod_has_gcc_16 SOURCE_FROM_CONTENT gcc_16.cpp [[
  #include <cstddef>
  #if _GLIBCXX_RELEASE < 16 || (defined(__clang__) && __clang_major__ < 22)
  #error
  #endif
  int main() {}
]] NO_CACHE)
if(NOT synod_has_gcc_16)
  message(FATAL_ERROR "Synod needs GCC 16 or newer (or clang 22 with its standard library), but the compiler is "
                      "${CMAKE_CXX_COMPILER} (${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}).")
endif()
