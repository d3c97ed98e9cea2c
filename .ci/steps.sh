# Sourced by .ci/run at the top of the tree: what CI builds, and what it checks.
# shellcheck shell=bash
# shellcheck disable=SC2034  # .ci/run reads the two lists.

jobs=${SYNOD_JOBS:-$(nproc)}
# Most steps leave these to `slow`: they repeat one kind of run many times, or do not depend on the preset.
repeats='^integration\.(.*\.Long|refused|run_script_test)'

# Steps that often wait come early, while there is still something to compile beside them.
all_steps=(format syntax tests slow released boost tsan programs release bench asan packaging headers fuzz mutants
  seeds subsets lint)
# The builds that each step needs.
declare -A needs=([tests]=dev [slow]=dev [released]=dev [subsets]=subsets [lint]=lint [asan]=asan [tsan]=tsan
  [programs]=programs [release]=release [bench]=release [packaging]=release [headers]=headers [fuzz]=asan
  [mutants]=asan [seeds]='dev asan' [boost]=dev [aarch64]=dev [neighbour]=dev [long]='dev fuzz'
  [applications]=dev [store_upgrade]=dev)

# --- The builds: each has a folder of its own ------------------------------------------------------

build_dev() { build dev tests_quick; }  # No more than tests/run builds. Later steps add what they need.
build_asan() { build asan; }
build_tsan() { build tsan tests_unit_host tests_integration groups_{host,client,operate,backup}_test; }
build_programs() { build asan-programs tests_integration checked_example_test docs_programs; }
build_release() { build release bench/all tests_integration synod-calculator synod-abcast synod-store; }
build_headers() { build_in build/headers dev synod_headers; }
build_fuzz() { build fuzz wire_fuzz store_{frames,requests,scripts}_fuzz; }
# These two only fill the caches while other steps wait. Their steps report the errors.
build_subsets() { for subset in $(subsets); do build_subset "$subset" || true; done; }
build_lint() { tests/lint/run || true; }

# --- The steps -------------------------------------------------------------------------------------

step_tests() { ./tests/run; }
step_slow() { ./tests/run --slow; }

# Other versions of clang-format break some lines differently.
step_format() {
  find core decorations examples tests bench -name build -prune -o -name '*.[ch]pp' -print0 |
    xargs -0 -P "$jobs" -n 100 clang-format-14 --dry-run --Werror
}

# The linters and the type checker, on the files that the release 0.2 did not have. First, that they find planted faults.
step_lint() { tests/lint/lint_test.py && tests/lint/run; }

# Programs, scripts and data of the release 0.2 work with the installed package.
step_released() {
  build dev synod_installed synod-store synod-console synod-abcast synod-chat-{server,client,harness} || return 1
  rm -rf build/released-prefix
  cmake --install build/dev --prefix "$PWD/build/released-prefix" >/dev/null &&
    tests/released/run build/released-prefix build/dev
}

# Each public header compiles by itself. The build is the whole check.
step_headers() { echo 'each header compiles by itself'; }

# The whole library under clang's AddressSanitizer and UndefinedBehaviorSanitizer. Of the simulations, which
# `tests` and `slow` run too, it leaves out the longest, and takes every third of the others.
# `ctest --preset asan` runs everything.
step_asan() {
  # The simulator runs a third faster with these options. Run a test without them to get a longer report.
  export ASAN_OPTIONS=detect_stack_use_after_return=0:malloc_context_size=2:quarantine_size_mb=16
  local store='Stays?Equal(OnAllNodes|ThroughFaults)|store_test.RunScript|store_clients_test.(Tours|Benchmark)'
  store+='|store_import_test|store_applications_test|EndlessScripts|store_cluster_test.LongRequests'
  export SYNOD_COMMANDS=30000  # For the store's comparison with Redis; `slow` sends a million.
  local long="$repeats|LinkGraphs.FiveNodes|MinimizeTest.KeepsOnly|tool_test.Minimize|FaultPair|diagram_test|$store"
  run_ctest build/asan -LE 'models|tidy|fuzz|simulation' -E "$long" &&
    run_ctest build/asan -L simulation -E "$long" -I 1,,3 &&
    run_ctest build/asan -R 'LongStrangers|LongCrashes'
}

# g++ 12 miscompiles some coroutines. So the programs run under its AddressSanitizer too, with the ordinary
# library.
step_programs() {
  run_ctest build/asan-programs/tests/integration -E '^integration' &&
    run_ctest build/asan-programs -R 'calculator_test.Answers|^Shop|^docs.program'
}

# Only the hosts have threads: their unit tests and the tests on real sockets and files.
step_tsan() {
  local folder status=0
  for folder in unit/host unit/groups/{host,client,operate,backup} integration; do
    run_ctest "build/tsan/tests/$folder" -E "$repeats" || status=1
  done
  return "$status"
}

# What users optimise: the templates of nodes and clients, the benchmarks, and the calculator from end to end.
# The library is the one that tests/run tested.
step_release() {
  run_ctest build/release/tests/integration -E '^integration' || return 1
  bench/instructions.py build/release/bench/synod-bench-step || return 1
  # As the README of the broadcast says. The script builds its program.
  (mkdir -p build/broadcast && cd build/broadcast && ../../examples/broadcast/run.sh ../../examples/broadcast 10000 &&
    ../../examples/broadcast/check_all.sh) || return 1
  [ -x examples/calculator/run ] || return 0
  local answer
  answer=$(printf 'add 5\nmul 3\nsub 1\ndiv 2\n' | timeout 300 ./examples/calculator/run --port 17100) || return 1
  printf 'the calculator answers:\n%s\n' "$answer"
  [ "$answer" = $'5\n15\n14\n7' ]
}

# Every benchmark runs, however slowly.
step_bench() (
  set -e
  programs=build/release/bench/synod-bench
  for name in step codec journal resp; do "$programs-$name" --benchmark_min_time=0.01; done
  "$programs-cluster" --seconds 0.05 --warm 0.05 --repeats 1 --tries 1
  "$programs-reads"
  "$programs-groups" 50 0.1
  rm -rf build/large-state
  "$programs-large-state" 8 20 build/large-state
  for database in sqlite rocksdb; do
    for kind in 'size 5 --seconds 1' 'writes --entries 2000' 'rate --seconds 1 --repeats 1'; do
      # shellcheck disable=SC2086  # Several words.
      bench/disk.py "$programs-disk" "$database" $kind
    done
  done
  bench/failover.py build/release/examples/calculator/synod-calculator kill 1
  bench/delegation.py build/release/examples/calculator/synod-calculator 100
  bench/broadcast.py build/release/examples/broadcast/synod-abcast "$programs-multicast" 1
  store=build/release/examples/store/synod-store
  bench/store.py "$store" speed 2000 1
  bench/store.py "$store" memory 1000
  bench/store.py "$store" large 100000
  bench/store.py "$store" applications 50 1
  bench/store.py "$store" against "$store" 1000 1
  # Installing the package would start a service.
  . core/cmake/install-packages.sh
  [ -x build/etcd/usr/bin/etcd ] || synod_unpack_package etcd-server build/etcd
  bench/etcd.py "$store" build/etcd/usr/bin/etcd --requests 10 --rounds 1
)

# Each parser gets its corpus, and 200,000 new inputs.
step_fuzz() { run_ctest build/asan -L fuzz; }

# That the traces and the simulator find every seeded bug.
step_mutants() { ./tests/mutants/kill_mutants.py build/asan --jobs "$jobs" --seconds 150; }

# No decoration, and each one alone. All share one folder, so only what knows the subset is compiled again.
# Without decorations, the tests of the programs run as well.
step_subsets() {
  local subset status=0
  for subset in $(subsets); do
    printf '\n--- decorations: %s ---\n' "$subset"
    build_subset "$subset" &&
      run_ctest build/subsets/tests/decorations &&
      run_ctest build/subsets/tests/integration -R calculator_test.Decorations &&
      build/subsets/bin/synod-simulate --decorations --seeds 20 --entries 200 \
        --processes "$jobs" --quiet || status=1
    [ "$subset" = none ] || continue
    run_ctest build/subsets -L 'integration|docs' -E "$repeats|calculator_test.(Clients|Disk|Hostility)" || status=1
  done
  return "$status"
}

step_packaging() { ./tests/packaging/run; }

# The newest g++, Asio, Abseil and OpenSSL accept the sources of a node and a client. Skipped without micromamba.
step_syntax() { tests/toolchains/run syntax; }

# They build it through FetchContent, and the quick tests pass. Only on request.
step_newest() { tests/toolchains/run newest; }

# The unit tests and some seeds on another processor, under qemu-user. Only on request.
step_aarch64() { build dev synod-simulate && tests/toolchains/run aarch64 build/dev/bin/synod-simulate; }

# A program on Boost.Asio embeds a node.
step_boost() {
  build dev synod-boost-counter &&
    python3 -B tests/toolchains/boost_test.py build/dev/examples/boost_asio/synod-boost-counter
}

# Sidekiq, Celery, socket.io and other libraries against the store. Only on request: it installs Ruby and Celery.
step_applications() (
  . core/cmake/install-packages.sh
  synod_install_packages python3-celery ruby-sidekiq && build dev synod-store || exit 1
  export SYNOD_STORE=$PWD/build/dev/examples/store/synod-store
  folder=tests/store/programs/applications test=$PWD/examples/store/tests/programs/applications/store_applications_test.py
  cd "build/dev/$folder" && python3 -B "$test" -v
)

# A cluster of the store of Synod 0.2 is upgraded node by node. Only on request: it needs the history, and compiles
# that library.
step_store_upgrade() {
  local old=build/released-store store=build/dev/examples/store/synod-store
  mkdir -p "$old" && git archive 10fef325 | tar -x -C "$old" &&
    (cd "$old" && CCACHE_BASEDIR=$PWD build dev synod-store) && build dev synod-store synod-command || return 1
  SYNOD_RELEASED_STORE=$PWD/$old/$store run_ctest build/dev -R store_cluster_test.Upgrade
}

# The Conan recipe and the vcpkg port. Only on request: it needs both tools in PATH, and VCPKG_ROOT.
step_ports() { ./tests/packaging/ports; }

# Each source of the library includes what it needs. Only on request: it takes ten minutes.
step_sources() {
  cmake -S . -B build/sources -G Ninja -DCMAKE_BUILD_TYPE=None -DCMAKE_UNITY_BUILD=OFF -DSYNOD_WERROR=ON -DSYNOD_TESTS=OFF &&
    cmake --build build/sources --parallel "$jobs"
}

# This tree's calculator and one of the previous format, in one cluster. Only on request: it needs the
# history, and compiles the library again.
step_neighbour() {
  local old=build/neighbour format_7
  format_7=$(git log --format=%H --diff-filter=A -- core/include/synod/version.hpp)
  mkdir -p "$old" && git archive "$format_7^" | tar -x -C "$old" &&
    (cd "$old" && CCACHE_BASEDIR=$PWD build dev synod-calculator) || return 1
  local calculator=build/dev/examples/calculator/synod-calculator
  SYNOD_OLD_CALCULATOR=$PWD/$old/$calculator SYNOD_CALCULATOR=$PWD/$calculator SYNOD_COMMAND=$PWD/build/dev/bin/synod \
    python3 -B tests/integration/upgrade_test.py OldProgram
}

# Simulated clusters: a third of the fixed seeds. Each failure prints how to replay it.
step_seeds() { same_histories && ./tests/simulation/play_seeds.py build/dev --jobs "$jobs" --third; }

# What a release must pass besides: ten million inputs for the parsers that face the network, all fixed seeds,
# and new ones.
step_long() {
  local name status=0
  for name in wire store_frames store_requests store_scripts; do
    tests/fuzz/run --long --seed 0 "build/fuzz/tests/fuzz/${name}_fuzz" || status=1
  done
  ./tests/simulation/play_seeds.py build/dev --jobs "$jobs" || status=1
  ./tests/simulation/play_seeds.py build/dev --jobs "$jobs" --fresh && return "$status"
}

# One seed is one history, whatever the compiler, the optimisation and the sanitizers.
same_histories() {
  local preset hashes=()
  for preset in dev asan; do
    hashes+=("$(hashes_of "$preset" --seeds 40 && hashes_of "$preset" --seeds 10 --groups 4)") || return 1
  done
  [ "${hashes[0]}" = "${hashes[1]}" ] || { echo 'the two builds play different histories' && return 1; }
  echo 'two builds play 50 seeds alike'
}

# hashes_of PRESET FLAG…
hashes_of() { "build/$1/bin/synod-simulate" --entries 200 "${@:2}" | grep -o 'hash [0-9a-f]*'; }

# --- What they use ---------------------------------------------------------------------------------

subsets() { echo none && basename -a decorations/*/ | grep -vx recommended; }

build_subset() {
  local targets=(decorations_test synod-calculator synod-simulate)
  [ "$1" != none ] || targets+=(all)
  cmake --preset dev -B build/subsets -Wno-dev -DCMAKE_CXX_COMPILER_LAUNCHER=ccache -DSYNOD_DECORATIONS="$1" &&
    cmake --build build/subsets --parallel "$jobs" -- "${targets[@]}"
}

# build PRESET [TARGET…]: presets that compile the library with the same flags share it through ccache.
build() { build_in "build/$1" "$@"; }

# build_in FOLDER PRESET [TARGET…]
build_in() (
  mkdir -p "$1" && exec 9>"$1/build.lock" && flock 9 || exit 1  # The examples' scripts build too.
  configure=(cmake --preset "$2" -B "$1" -Wno-dev -DCMAKE_CXX_COMPILER_LAUNCHER=ccache)
  "${configure[@]}" || exit 1
  # If the folder had another compiler, CMake has dropped the rest of the preset, sanitizers and all.
  grep -q '^SYNOD_WERROR:BOOL=ON' "$1/CMakeCache.txt" || "${configure[@]}" || exit 1
  without_aslr cmake --build "$1" --parallel "$jobs" -- "${@:3}"
)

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
