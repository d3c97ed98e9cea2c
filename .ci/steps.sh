# The command of each step. plan.py says when it runs, and after which others. Sourced at the top of the tree.
# shellcheck shell=bash
. .ci/builds.sh

# These repeat one kind of run many times, or do not depend on the preset. The sanitizers leave them out.
repeats='^integration\.(.*\.Long|refused|run_script_test)'
# The folders with the tests of the store, the chat, the console, the broadcast and the shards.
example_tests=(tests/store tests/programs tests/unit/{chat,broadcast})
# These take too long for the default run and for the sanitizers.
long_store_cases='Stays?Equal(OnAllNodes|ThroughFaults)|store_test.RunScript|store_clients_test.(Tours|Benchmark)'
long_store_cases+='|store_import_test|store_applications_test|store_sentinel_test|EndlessScripts|store_cluster_test.LongRequests'

# --- The default run -------------------------------------------------------------------------------

step_build_library() { build dev synod_installed; }
step_build_tests() { build dev tests_quick; }
step_build_examples() {
  build dev synod-{store,console,abcast,ledger,sql,shards,jobs} synod-chat-{server,client,harness} forgetful_disk || return 1
  (synod_lock build/dev && rm -rf build/released-prefix &&
    cmake --install build/dev --prefix "$PWD/build/released-prefix" >/dev/null)
}

# Other versions of clang-format break some lines differently.
step_format() {
  find core decorations examples tests bench -name build -prune -o -name '*.[ch]pp' -print0 |
    xargs -0 -P "$jobs" -n 100 clang-format-22 --dry-run --Werror
}

# The manual builds as a site, without a warning or a dead link.
step_site() { docs/build; }

# A third of the fixed seeds, and all that once found a bug. Each failure prints how to replay it.
step_seeds_third() { ./tests/simulation/play_seeds.py build/dev --jobs "$jobs" --third; }

step_tests() { ./tests/run; }

# The last release's manual, and the data of all releases, work with the installed package.
step_build_released() { tests/released/run build/released-prefix build/dev --compile; }
step_released() {
  basename -s .py tests/released/*_test.py | grep -v ^mixed_ | xargs tests/released/run build/released-prefix build/dev
}

# main.py lists the files.
step_lint_changed() { xargs -0 tests/lint/run tests/lint/exempt.txt <build/ci/changed; }

# --- The short tests of the optional parts ---------------------------------------------------------

step_short_tls() { run_ctest build/dev/tests/integration -R 'tls_test|certificates_test|one_file_test'; }
step_short_monitor() { run_ctest build/dev/tests/integration -R live_page_test; }
step_short_serve() { run_ctest build/dev/tests/programs/servers -R '(config|service|deployment)_test'; }
step_short_ledger() { run_ctest build/dev/tests/integration -R 'ledger_test.LongScript|sql_test.(Moving|Differential)'; }
step_short_rocksdb() { short_tests tests/unit/rocksdb; }
step_short_groups() { short_tests tests/programs/shards; }
step_short_entries() { short_tests tests/unit/entries; }
step_short_http() { short_tests tests/{unit,programs}/http; }
step_short_jobs() { short_tests tests/programs/jobs; }
step_short_chat() { short_tests tests/{unit,programs}/chat; }
step_short_console() { short_tests tests/programs/console; }
step_short_broadcast() { short_tests tests/{unit,programs}/broadcast; }
step_short_models() { short_tests tests/models; }
step_short_store() {
  build dev tests/store/all &&
    SYNOD_COMMANDS=30000 run_ctest build/dev/tests/store -E "$repeats|$long_store_cases"
}

# A program on Boost.Asio embeds a node.
step_short_boost() {
  build dev synod-boost-counter &&
    python3 -B tests/toolchains/boost_test.py build/dev/examples/boost_asio/synod-boost-counter
}

# short_tests FOLDER…
short_tests() { build dev "${@/%//all}" && test_folders dev "$*" -E "$repeats"; }

# --- The long tests --------------------------------------------------------------------------------

# All that `./tests/run --slow` runs, but for the examples and the step paxos. The code in the documents compiles.
step_build_long() { build dev tests/{unit/rocksdb,unit/entries,unit/http,docs}/all docs_snippets; }
step_long_core() {
  local examples='^(integration\.)?(store|shards|jobs|http_test|client_format_test|console|chat|broadcast|kit_test|checker_test)'
  examples+='|(power|mistakes|queries|ways_out|typed_values|deployment|lack|callers|both_kinds|sockets|transport|life)_test|_test.Long(Store|Chat|LargeEntries)$'
  run_ctest build/dev -R "$(tests/run --list-slow)" -E "$examples|^paxos\."
}

# Every order of messages and crashes over the rules of Paxos, in the larger clusters.
step_build_paxos() { build dev paxos_search; }
step_paxos() { build/dev/tests/paxos/paxos_search large; }

step_tutorial() { python3 -B tests/docs/tutorial_test.py "$PWD/build/released-prefix"; }

step_build_long_examples() { build dev "${example_tests[@]/%//all}"; }
step_long_examples() { test_folders dev "${example_tests[*]}"; }

# The ledger and the shards under load, while their processes are killed and lose what they have not synced.
step_kills() { run_ctest build/dev -R '(ledger|shards)_crash_test.LongStrikes'; }

# Five minutes of paired faults for each set-up. A system without network namespaces skips it, with status 77.
# Without Synod's guards, the judge must find the losses.
step_judge() {
  local judge=(tests/judge/run --prefix build/released-prefix)
  { "${judge[@]}" --minutes 5 && "${judge[@]}" --controls --minutes 3; } || [ $? -eq 77 ]
}

# Appends over HTTP are retried under kills and partitions. Without their keys, the judge must find one doubled.
step_judge_http() {
  local judge=(tests/judge/run --prefix build/released-prefix) folder report
  "${judge[@]}" --http --minutes 1.3 || { [ $? -eq 77 ] && return 0 || return 1; }
  folder=$(mktemp -d) && report=$(TMPDIR=$folder "${judge[@]}" --http without-keys --minutes 0.1)
  rm -rf "$folder"
  sed '$d' <<<"$report"  # Its last line would count the wanted failure as one of this step.
  grep -q 'FAILED.*has taken effect twice' <<<"$report"
}

# Nodes of the last release and of today in one cluster. It builds that release.
step_mixed() { tests/released/run build/released-prefix build/dev mixed_test mixed_groups_test mixed_sql_test; }

# Each listing of the last release's manual compiles with only its own includes.
step_listings() { tests/released/run build/released-prefix build/dev pages_test.Listings.compile_each_alone; }

step_pairs() { ./tests/simulation/play_pairs.py build/dev --jobs "$jobs"; }
step_seeds() { ./tests/simulation/play_seeds.py build/dev --jobs "$jobs"; }

# The linters and the type checker, on the files that the release 0.2 did not have. First, that they find planted faults.
step_lint() { tests/lint/lint_test.py && ${CCACHE_PREFIX:-} tests/lint/run; }

# build_release TARGET…: without link-time optimisation, so it shares the library with the preset dev.
build_release() {
  local options=(-DSYNOD_LTO=OFF)
  build_in build/bench release "$@"
}

step_build_bench() (
  . examples/common/build.sh
  build_release bench/all width synod-abcast && synod_build calculator synod-calculator demo
)

# The scripts of the broadcast and the calculator, as their pages say.
scripts_work() {
  (mkdir -p build/broadcast && cd build/broadcast && ../../examples/broadcast/run.sh ../../examples/broadcast 10000 &&
    ../../examples/broadcast/check_all.sh) || return 1
  local answer
  answer=$(printf 'add 5\nmul 3\nsub 1\ndiv 2\n' | timeout 300 ./examples/calculator/run --port 17100) || return 1
  printf 'the calculator answers:\n%s\n' "$answer"
  [ "$answer" = $'5\n15\n14\n7' ]
}

# Every benchmark runs, however slowly, and the counted instructions keep their budgets.
step_bench() (
  set -e
  scripts_work
  bench/instructions.py build/bench/bench/synod-bench-step
  programs=build/bench/bench/synod-bench
  for name in step codec journal resp; do "$programs-$name" --benchmark_min_time=0.01; done
  "$programs-cluster" --seconds 0.05 --warm 0.05 --repeats 1 --tries 1
  "$programs-reads"
  "$programs-groups" 50 0.1
  # Installing the package would start a service.
  . core/cmake/install-packages.sh
  [ -x build/etcd/usr/bin/etcd ] || synod_unpack_package etcd-server build/etcd
  # It mostly waits for clusters to start, so it runs beside the next ones.
  bench/width.py build/bench --brief --etcd build/etcd/usr/bin/etcd &
  width=$!
  rm -rf build/large-state
  "$programs-large-state" 8 20 build/large-state
  for database in sqlite rocksdb; do
    for kind in 'size 5 --seconds 1' 'writes --entries 2000' 'rate --seconds 1 --repeats 1'; do
      # shellcheck disable=SC2086  # Several words.
      bench/disk.py "$programs-disk" "$database" $kind
    done
  done
  bench/failover.py build/bench/examples/calculator/synod-calculator kill 1
  bench/delegation.py build/bench/examples/calculator/synod-calculator 100
  bench/broadcast.py build/bench/examples/broadcast/synod-abcast "$programs-multicast" 1
  store=build/bench/examples/store/synod-store
  bench/store.py "$store" speed 2000 1
  bench/store.py "$store" memory 1000
  bench/store.py "$store" large 100000
  bench/store.py "$store" applications 50 1
  bench/store.py "$store" against "$store" 1000 1
  wait "$width"
  bench/gray.py build/bench/examples/calculator/synod-calculator build/etcd/usr/bin/etcd --rows proxy read-far --jobs 4
)

# --- The sanitizers --------------------------------------------------------------------------------

# The preset asan has clang's AddressSanitizer and UndefinedBehaviorSanitizer, the fuzz targets and the mutants.
step_build_asan_library() { build asan synod-command synod-simulate; }

unit_tests() { dirname tests/unit/*/CMakeLists.txt; }
step_build_asan_unit() {
  local folders
  mapfile -t folders < <(unit_tests)
  build asan "${folders[@]/%//all}"
}
step_asan_unit() { asan_tests "$(unit_tests)"; }

simulations=(tests/{traces,decorations,simulation} examples/checked)
step_build_asan_simulation() { build asan "${simulations[@]/%//all}"; }
step_asan_simulation() { asan_tests "${simulations[*]}"; }

# The traces and the simulator find every seeded bug, and the exhaustive search finds those in the rules of Paxos.
step_build_asan_paxos() { build asan paxos_search; }
step_mutants() { ./tests/mutants/kill_mutants.py build/asan --jobs "$jobs" --seconds 150; }

programs=(tests/{integration,programs,store,docs})
step_build_asan_programs() { build asan "${programs[@]/%//all}"; }
step_asan_programs() {
  SYNOD_COMMANDS=30000 asan_tests "${programs[*]}" && run_ctest build/asan -R 'LongStrangers|LongCrashes'
}

# asan_tests FOLDERS: all but the longest, which `ctest --preset asan` runs too.
asan_tests() {
  # The simulator runs a third faster with these options. Run a test without them to get a longer report.
  export ASAN_OPTIONS=detect_stack_use_after_return=0:malloc_context_size=2:quarantine_size_mb=16
  local longest='LinkGraphs.FiveNodes|MinimizeTest.KeepsOnly|tool_test.Minimize|FaultPair|LongSqlite|diagram_test'
  longest+='|TenReservesAreMadeUp|UsesTheLinksOfAllPeers|AMillionReads|ANodeThatAnswersWithoutAsking'
  longest+='|AStateThatChangesItsMembers'
  test_folders asan "$1" -E "$repeats|$longest|$long_store_cases"
}

# Each parser gets its corpus, and 200,000 new inputs.
step_build_fuzz() { build asan tests/fuzz/all; }
step_fuzz() { run_ctest build/asan/tests/fuzz; }

# One seed is one history, whatever the compiler, the optimisation and the sanitizers.
step_histories() {
  local flags dev asan
  for flags in '--seeds 30' '--seeds 5 --decorations' '--seeds 5 --on-disk' '--seeds 7 --groups 4' \
    '--seeds 3 --groups 4 --on-disk'; do
    # shellcheck disable=SC2086  # Several words.
    dev=$(hashes_of dev $flags) && asan=$(hashes_of asan $flags) || return 1
    [ "$dev" = "$asan" ] || { echo "the two builds play different histories with $flags" && return 1; }
  done
  echo 'two builds play 50 seeds alike'
}

# hashes_of PRESET FLAG…
hashes_of() { "build/$1/bin/synod-simulate" --entries 200 "${@:2}" | grep -o 'hash [0-9a-f]*'; }

# Only the hosts have threads: their unit tests and the tests on real sockets and files.
threaded_groups=(tests/unit/groups/{host,client,operate,backup})
step_build_tsan() { build tsan tests_unit_host tests_integration "${threaded_groups[@]/%//all}"; }
step_tsan() { test_folders tsan "tests/unit/host ${threaded_groups[*]} tests/integration" -E "$repeats"; }

# --- Packages, and other ways to build -------------------------------------------------------------

step_packaging() { ./tests/packaging/run; }

# Nodes and clients after a fork, in a module of Python, with hidden visibility, and in other locales.
step_guest() (
  . core/cmake/install-packages.sh
  synod_install_packages locales && python3 -B tests/guest/guest_test.py build/released-prefix
)

# Each public header compiles by itself.
step_headers() { tests/tidy/headers.py build/dev; }

# The newest g++, Asio, Abseil and OpenSSL accept the sources of a node and a client. Skipped without micromamba.
step_syntax() { tests/toolchains/run syntax; }

step_subsets() { with_subsets none membership; }

# with_subsets LIST…: builds with only these decorations. All subsets share one folder, so only what knows the subset
# is compiled again. Without decorations, the tests of the programs and the documents run as well.
with_subsets() {
  local subset status=0
  for subset; do
    printf '\n--- decorations: %s ---\n' "$subset"
    local options=(-DSYNOD_DECORATIONS="$subset")
    build_in build/subsets dev decorations_test synod-calculator synod-simulate &&
      run_ctest build/subsets/tests/decorations &&
      run_ctest build/subsets/tests/integration -R calculator_test.Decorations &&
      build/subsets/bin/synod-simulate --decorations --seeds 20 --entries 200 --processes "$jobs" --quiet || status=1
    [ "$subset" = none ] || continue
    build_in build/subsets dev &&
      run_ctest build/subsets -L 'integration|docs' -E "$repeats|calculator_test.(Clients|Disk|Hostility)" || status=1
  done
  return "$status"
}

# --- Before a release ------------------------------------------------------------------------------

# The templates of nodes and clients, optimised as users do.
step_optimised() { build_release tests_integration && run_ctest build/bench/tests/integration -E '^integration'; }

# The Debian packages as they are published, with link-time optimisation.
step_packaging_lto() { SYNOD_LTO=ON ./tests/packaging/run; }

# Each decoration alone.
step_all_subsets() {
  local names
  mapfile -t names < <(basename -a decorations/*/ | grep -vx recommended)
  with_subsets "${names[@]}"
}

step_fresh_seeds() { ./tests/simulation/play_seeds.py build/dev --jobs "$jobs" --fresh; }

# Ten million inputs for each parser that faces the network.
step_long_fuzz() {
  local name status=0
  build fuzz wire_fuzz store_{frames,requests,scripts}_fuzz || return 1
  for name in wire store_frames store_requests store_scripts; do
    tests/fuzz/run --long --seed 0 "build/fuzz/tests/fuzz/${name}_fuzz" || status=1
  done
  return "$status"
}

# The newest g++ and libraries build it through FetchContent, and the quick tests pass.
step_newest() { tests/toolchains/run newest; }

# The unit tests and some seeds on another processor, under qemu-user.
step_aarch64() { tests/toolchains/run aarch64 build/dev/bin/synod-simulate; }

# Sidekiq, Celery, socket.io and other libraries against the store. It installs Ruby and Celery.
step_applications() (
  . core/cmake/install-packages.sh
  synod_install_packages python3-celery ruby-sidekiq && build dev synod-store || exit 1
  export SYNOD_STORE=$PWD/build/dev/examples/store/synod-store
  test=$PWD/examples/store/tests/programs/applications/store_applications_test.py
  cd build/dev/tests/store/programs/applications && python3 -B "$test" -v
)

# A cluster of the store of the last release is upgraded node by node. It needs the history, and compiles that library.
step_store_upgrade() {
  local old=build/released-store store=build/dev/examples/store/synod-store
  mkdir -p "$old" && git archive 10221981 | tar -x -C "$old" &&
    (cd "$old" && CCACHE_BASEDIR=$PWD build dev synod-store) && build dev synod-store synod-command || return 1
  SYNOD_RELEASED_STORE=$PWD/$old/$store run_ctest build/dev -R store_cluster_test.Upgrade
}

# The Conan recipe and the vcpkg port. It needs both tools in PATH, and VCPKG_ROOT.
step_ports() { ./tests/packaging/ports; }

# The stages of the Dockerfile, and the Compose file. It needs root.
step_containers() { ./tests/packaging/containers; }

# Each source of the library includes what it needs.
step_sources() {
  cmake -S . -B build/sources -G Ninja -DCMAKE_BUILD_TYPE=None -DCMAKE_UNITY_BUILD=OFF -DSYNOD_WERROR=ON \
    -DSYNOD_TESTS=OFF && synod_compile build/sources
}
