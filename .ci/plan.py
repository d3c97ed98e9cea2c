"""What CI runs, and when. steps.sh has the commands: the step `a-b` is its function `step_a_b`.

Budgets are processor minutes from an empty cache, on two virtual cores. Those of `due` come from one run of all pieces
on an AMD EPYC, where a step finds in ccache what an earlier one has compiled. The others come from a slower Xeon.
"""
import dataclasses

DEFAULT_MINUTES = 55  # For the default run: half an hour on two cores.
DUE_MINUTES = 240  # For all pieces of `due`, with their builds: two hours on two cores.
PIECE_MINUTES = 50  # For each piece of `due`, with its builds.
# Without a record, the default run looks back only as far as the changes fit into these two.
PARTS_MINUTES = 4  # The share of the optional parts in DEFAULT_MINUTES.
LINTED_SOURCES_MAX = 20  # About what fits into the budget of lint-changed.


@dataclasses.dataclass(frozen=True)
class Step:
    minutes: float
    after: str = ""  # The steps that must have passed before it.
    is_background: bool = False  # It only computes, so it runs beside the others, at the lowest priority.


@dataclasses.dataclass(frozen=True)
class Group:
    """Steps, and the files and folders whose change calls for them."""
    steps: str
    files: str = ""


def build(minutes: float, after: str = "") -> Step:
    return Step(minutes, after, is_background=True)


def headers(names: str) -> str:
    return " ".join(f"core/include/synod/{name}.hpp" for name in names.split())


def cases(names: str) -> str:
    return " ".join(f"tests/integration/{name}_test.py" for name in names.split())


STEPS = {
    # The preset dev.
    "build-library": build(11.6),
    "build-tests": build(10.7, "build-library"),
    "build-examples": build(2.6, "build-library"),
    "build-released": build(1.5, "build-examples"),
    "format": Step(0.2),
    "site": Step(0.3),
    "seeds-third": Step(5.6, "build-library"),
    "tests": Step(5.7, "build-tests"),
    "released": Step(1.3, "build-released"),
    "lint-changed": build(3),
    # The short tests of the optional parts, with what they build.
    **{f"short-{name}": Step(minutes, "build-tests build-examples") for name, minutes in {
        "tls": 0.3, "monitor": 0.3, "serve": 0.1, "ledger": 0.3, "rocksdb": 0.8, "groups": 0.5, "entries": 0.6,
        "store": 3.5, "chat": 0.6, "console": 0.3, "broadcast": 0.8, "models": 6, "http": 0.9, "jobs": 1}.items()},
    "short-boost": Step(0.2, "build-library"),
    # The long tests.
    "build-long": build(2.3, "build-tests build-examples"),
    "long-core": Step(5.5, "build-long"),
    "build-paxos": build(0.5, "build-library"),
    "paxos": Step(0.4, "build-paxos"),
    "tutorial": Step(0.9, "build-examples"),
    "build-long-examples": build(1.1, "build-examples"),
    "long-examples": Step(7.8, "build-long-examples"),
    "build-bench": build(6.8, "build-examples"),
    "bench": Step(2.1, "build-bench"),
    "kills": Step(0.2, "build-tests build-examples"),
    "judge": Step(3.6, "build-examples"),
    "judge-http": Step(0.9, "build-examples"),
    "mixed": Step(12.8, "build-examples"),
    "seeds": Step(14.5, "build-library"),
    "pairs": Step(1.7, "build-library"),
    "lint": build(33),
    # The sanitizers.
    "build-asan-library": build(11.2),
    "build-asan-unit": build(9.9, "build-asan-library"),
    "asan-unit": Step(5.3, "build-asan-unit"),
    "build-asan-simulation": build(2.5, "build-asan-library"),
    "asan-simulation": Step(14.2, "build-asan-simulation"),
    "build-asan-paxos": build(0.3, "build-asan-library"),
    "mutants": Step(2.8, "build-asan-simulation build-asan-paxos"),
    "histories": Step(0.8, "build-library build-asan-library"),
    "build-asan-programs": build(5.2, "build-asan-library"),
    "asan-programs": Step(6.7, "build-asan-programs"),
    "build-fuzz": build(3, "build-asan-library"),
    "fuzz": Step(3.9, "build-fuzz"),
    "build-tsan": build(11.7),
    "tsan": Step(5.9, "build-tsan"),
    # Packages, and other ways to build.
    "packaging": Step(8.3, "build-library"),
    "guest": Step(0.2, "build-examples"),
    "headers": build(3.5, "build-library"),
    "listings": build(5, "build-examples"),
    "syntax": build(2.7),
    "subsets": Step(10.3, "build-library"),
    # Before a release.
    **{name: Step(0, "build-library") for name in (
        "optimised", "all-subsets", "fresh-seeds", "aarch64", "applications", "store-upgrade")},
    **{name: Step(0) for name in ("long-fuzz", "newest", "sources", "ports", "packaging-lto", "containers")},
}

# The default run also has the steps of the PARTS that have changed.
DEFAULT = "format site seeds-third tests released lint-changed"

# `./tests/run` has the unit tests of most folders of core/optional. These are their tests on real processes.
PARTS = [
    Group("short-tls", f"core/optional/tls {headers('tls authority users')} {cases('tls certificates')}"),
    Group("short-monitor", f"core/optional/monitor {headers('monitor')} {cases('live_page')}"),
    Group("short-serve", f"core/optional/serve {headers('serve config settings')} {cases('config service')}"),
    Group("short-ledger", "core/optional/follow core/src/journal/follow core/optional/sqlite core/optional/database"
                          " examples/ledger examples/sql examples/common/*.sh"
                          f" {headers('feed sql sql_state sqlite database')}"
                          f" {cases('ledger sql')}"),
    Group("short-http", "core/optional/http core/optional/client/client_gate.?pp"
                        f" core/optional/client/*port*.cpp {headers('http json*')} core/include/synod/http"
                        " tests/unit/http tests/programs/http docs/formats/client.md"),
    Group("short-jobs", f"examples/jobs tests/programs/jobs {headers('leader_work in_process_cluster')}"),
    Group("short-rocksdb", "core/optional/rocksdb core/optional/database tests/unit/rocksdb"
                           f" {headers('rocksdb database')}"),
    Group("short-groups", "core/optional/groups core/include/synod/groups examples/shards tests/programs/shards"),
    Group("short-entries", f"{headers('value_format detail/protobuf_message')} tests/unit/entries"),
    Group("short-store", "examples/store"),
    Group("short-chat", "examples/chat examples/common tests/unit/chat tests/programs/chat"),
    Group("short-console", "examples/console examples/common tests/programs/console"),
    Group("short-broadcast", "examples/broadcast examples/common tests/unit/broadcast tests/programs/broadcast"),
    Group("short-models", "tests/models"),
    Group("short-boost", "examples/boost_asio"),
]

ASAN_FLAGS = "CMakePresets.json tests/toolchains/clang.cmake tests/toolchains/ubsan-ignorelist.txt"

# The pieces of `due`.
PIECES = {
    "package": Group("packaging", "CMakeLists.txt core/cmake core/include/synod/release.hpp tests/packaging"
                                  " examples/embedding examples/store/CMakeLists.txt examples/calculator/deploy"),
    "variants": Group("subsets headers listings syntax",
                      "decorations/CMakeLists.txt core/optional/CMakeLists.txt tests/toolchains tests/tidy/headers.py"),
    "guest": Group("guest", f"tests/guest core/src/host core/optional/client {headers('detail/bound_handler')}"),
    "long-core": Group("long-core tutorial",
                       "docs/tutorial*.md examples/jobs tests/docs tests/integration/*.py tests/support"),
    "long-examples": Group("long-examples short-boost bench",
                           "bench tests/programs examples/store/tests/programs examples/common/*.sh"),
    "judge": Group("judge judge-http kills",
                   "tests/judge docs/guarantees.md core/src/protocol/doubt core/src/journal"
                   " core/optional/sqlite core/optional/groups/recovery core/src/protocol/log/key*"),
    "mixed": Group("mixed", "core/src/wire core/src/protocol/values core/optional/requests core/src/host/tcp"
                            " core/optional/sqlite/entry core/optional/sqlite/functions core/optional/sqlite/guard.cpp"
                            f" {headers('message version')} tests/released/mixed_*.py"),
    "paxos": Group("paxos", "core/src/protocol/paxos core/src/protocol/proposer/promise_joiner.?pp tests/paxos"
                            " core/src/protocol/shared/electorate.?pp core/src/protocol/shared/turnout.hpp"),
    "seeds": Group("seeds histories", "tests/simulation/play_seeds.py"),
    "pairs": Group("pairs", "tests/simulation/play_pairs.py core/optional/simulation/faults"),
    "lint": Group("lint", ".clang-tidy tests/lint"),
    "asan-unit": Group("asan-unit", f"core/src/wire core/src/journal {ASAN_FLAGS}"),
    "asan-simulation": Group("asan-simulation", ASAN_FLAGS),
    "mutants": Group("mutants", "tests/mutants tests/paxos core/src/protocol/paxos"),
    "asan-programs": Group("asan-programs", f"core/src/host core/optional/client {ASAN_FLAGS}"),
    "fuzz": Group("fuzz", "core/src/wire core/src/journal/format.cpp core/src/journal/reading tests/fuzz"
                          " examples/store/resp core/optional/http"),
    "tsan": Group("tsan", "core/src/host core/optional/disk core/optional/client core/optional/groups/*.?pp"
                          " core/optional/groups/client CMakePresets.json"),
}

# What `release` runs after the default run and all pieces.
RELEASE = ("optimised all-subsets fresh-seeds long-fuzz newest aarch64 sources ports applications"
           " store-upgrade packaging-lto containers")


def with_needs(names: list[str]) -> list[str]:
    """These steps and all that they need, each once, and after those that it needs."""
    return list(dict.fromkeys(each for name in names for each in [*with_needs(STEPS[name].after.split()), name]))


def minutes_of(names: list[str]) -> float:
    return sum(STEPS[name].minutes for name in names)
