# Sourced, never run: which Debian packages the project needs, and how missing ones get in.
# shellcheck shell=bash

# To build the library and the examples. Debian 12 has no GCC 16, CMake 4.4 or Node.js 26: see docs/how-to/install.md.
SYNOD_BUILD_PACKAGES=(binutils libc6-dev ninja-build ccache libasio-dev libcereal-dev libabsl-dev libisal-dev
  libedit-dev libcli11-dev nlohmann-json3-dev libssl-dev prometheus-cpp-dev libmicrohttpd-dev libsimdjson-dev
  libspdlog-dev libtomlplusplus-dev libsqlite3-dev liburing-dev liblua5.1-0-dev lua-bitop-dev libboost-dev)
# To build and run the tests besides.
SYNOD_TEST_PACKAGES=(libgtest-dev libgmock-dev python3 mold spin chromium curl openssl iproute2
  sqlite3 librocksdb-dev libprotobuf-dev protobuf-compiler libfuse3-dev e2fsprogs xfsprogs python3-jsonschema)
# Redis and its clients, for the tests of the store.
SYNOD_STORE_PACKAGES=(redis-tools python3-redis python3-rq libhiredis-dev)
# To build the manual as a site.
SYNOD_SITE_PACKAGES=(mkdocs mkdocs-material doxygen doxygen-awesome-css)
# What .ci/run needs besides: clang for the fuzzers, with its run-time libraries, the benchmarks, the formatter,
# the linters, ZeroMQ, and the tools for packages. The sanitizers get the names of functions from llvm-22.
SYNOD_CI_PACKAGES=(clang-22 libclang-rt-22-dev llvm-22 libbenchmark-dev valgrind clang-format-22 dpkg-dev file
  pkgconf git clang-tidy-22 flake8 mypy shellcheck nghttp2-client
  abigail-tools cppzmq-dev libzmq3-dev "${SYNOD_STORE_PACKAGES[@]}" "${SYNOD_SITE_PACKAGES[@]}")

# synod_install_packages PACKAGE…: installs those that are missing, and says which. Needs root or
# sudo only where something is missing. Everything it says goes to standard error.
synod_install_packages() {
  local package missing=() as_root=()
  if ! command -v dpkg-query >/dev/null; then
    echo "This is no Debian: make sure that these, or their like, are installed: $*" >&2
    return 0
  fi
  for package in "$@"; do
    dpkg-query -W -f='${Status}\n' "$package" 2>/dev/null | grep -q '^install ok installed$' ||
      missing+=("$package")
  done
  [ ${#missing[@]} -eq 0 ] && return 0
  if [ "$(id -u)" -ne 0 ]; then
    if ! command -v sudo >/dev/null; then
      echo "Missing, and there is no sudo to install them with: ${missing[*]}" >&2
      return 1
    fi
    as_root=(sudo)
  fi
  echo "Installing: ${missing[*]}" >&2
  "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -q update </dev/null >&2 &&
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -q install -y --no-install-recommends \
      "${missing[@]}" </dev/null >&2
}

# synod_unpack_package PACKAGE FOLDER: puts the package's files there, without installing it. Needs no root.
synod_unpack_package() (
  mkdir -p "$2/lists/partial" && cd "$2" || exit 1
  own=(-q -o "Dir::State::Lists=$PWD/lists" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=)
  apt-get "${own[@]}" update && apt-get "${own[@]}" download "$1" && dpkg-deb -x "$1"_*.deb .
)
