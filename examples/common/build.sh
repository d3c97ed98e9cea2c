# Sourced, never run: builds an example for the scripts that start it.
# shellcheck shell=bash

synod_root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd) || exit 1

# synod_build EXAMPLE PROGRAM: installs what is missing, builds, and prints the program's path. It shows
# the output of the build only if that fails. Several scripts may call it at once.
synod_build() {
  local folder=$synod_root/build/release output
  compgen -G "$folder/examples/$1/$2*" >/dev/null || echo "building $2; the first time takes a few minutes" >&2
  mkdir -p "$folder" || return 1
  if ! output=$(synod_build_in "$folder" "$2" 9>"$folder/build.lock" </dev/null 2>&1); then
    printf '%s\nthe build of %s failed\n' "$output" "$2" >&2
    return 1
  fi
  echo "$folder/examples/$1/$2"
}

synod_build_in() {
  flock 9 || return 1
  cd "$synod_root" || return 1
  . core/cmake/install-packages.sh
  synod_install_packages "${SYNOD_BUILD_PACKAGES[@]}" || return 1
  # The flags of the presets, so that tests/run finds the library in ccache.
  local options=(-S . -B "$1" -G Ninja -Wno-dev -DCMAKE_BUILD_TYPE=Release -DSYNOD_PRECOMPILE=ON
    '-DCMAKE_CXX_FLAGS_RELEASE=-O3 -g1 -DNDEBUG')
  # A folder that the preset configured already keeps what it has.
  [ -e "$1/build.ninja" ] || options+=(-DSYNOD_TESTS=OFF -DSYNOD_BENCH=OFF)
  if command -v ccache >/dev/null; then
    options+=(-DCMAKE_CXX_COMPILER_LAUNCHER=ccache)
    . core/cmake/share-ccache.sh
  fi
  cmake "${options[@]}" && cmake --build "$1" --parallel "${SYNOD_JOBS:-$(nproc)}" --target "$2"
}
