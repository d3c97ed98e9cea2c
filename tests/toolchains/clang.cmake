# A toolchain file: clang 22 with the standard library of the g++ in PATH. By itself, clang would take Debian's.
execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
cmake_path(GET libgcc PARENT_PATH gcc_folder)
cmake_path(NORMAL_PATH gcc_folder)
# Since version 18, clang gives some templates other symbols than those that Debian's Abseil has.
set(CMAKE_CXX_COMPILER clang++-22 --gcc-install-dir=${gcc_folder} -fclang-abi-compat=17)
