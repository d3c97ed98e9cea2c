# How the steps build, and run ctest. Sourced at the top of the tree.
# shellcheck shell=bash
. core/cmake/progress.sh
. core/cmake/share-ccache.sh

jobs=${SYNOD_JOBS:-$(nproc)}
options=()  # For CMake, beside those of the preset.
export UBSAN_OPTIONS=print_stacktrace=1

# build PRESET [TARGET…]: presets that compile the library with the same flags share it through ccache.
build() { build_in "build/$1" "$@"; }

# build_in FOLDER PRESET [TARGET…]
build_in() (
  synod_lock "$1" || exit 1
  # Tests may be running in this folder, so it is configured again only if the command or the presets differ.
  configure=(cmake --preset "$2" -B "$1" -Wno-dev -DCMAKE_CXX_COMPILER_LAUNCHER=ccache "${options[@]}")
  wanted="${configure[*]} $(cksum <CMakePresets.json)"
  if [ "$(cat "$1/configured" 2>/dev/null)" != "$wanted" ]; then
    rm -f "$1/configured" && "${configure[@]}" || exit 1
    # If the folder had another compiler, CMake has dropped the rest of the preset, sanitizers and all.
    grep -q '^SYNOD_WERROR:BOOL=ON' "$1/CMakeCache.txt" || "${configure[@]}" || exit 1
    echo "$wanted" >"$1/configured"
  fi
  without_aslr cmake --build "$1" --parallel "$jobs" -- "${@:3}" 2>&1 | tee "$1/build.log" | synod_show_progress || exit 1
  # The cache may have an object from a build without -Werror. It then repeats the warnings.
  if grep -qE ':[0-9]+: warning: ' "$1/build.log"; then
    sed -n 's/.*:[0-9]*: warning: /error: a warning from the cache: /p' "$1/build.log"
    ninja -C "$1" -t clean >/dev/null  # Otherwise the next run would not see them.
    exit 1
  fi
)

# test_folders PRESET FOLDERS [ARGUMENT…]: runs the tests of each folder of that list, also after a failure.
test_folders() {
  local folder status=0
  for folder in $2; do run_ctest "build/$1/$folder" "${@:3}" || status=1; done
  return "$status"
}

# run_ctest FOLDER [ARGUMENT…]
run_ctest() {
  without_aslr ctest --test-dir "$1" --parallel "$jobs" --output-on-failure --no-tests=error "${@:2}"
}

# ThreadSanitizer of this age cannot start where the kernel spreads addresses widely.
without_aslr() {
  if setarch "$(uname -m)" -R true 2>/dev/null; then
    setarch "$(uname -m)" -R "$@"
  else
    "$@"
  fi
}
