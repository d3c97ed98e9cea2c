"""Where the programs under test are, and how the tests of this folder run them."""
import dataclasses
import json
import os
import pathlib
import shutil
import subprocess
import sys
import urllib.error
import urllib.request

HERE = pathlib.Path(__file__).resolve().parent
sys.path += [str(HERE.parent), str(HERE.parents[1] / "examples/store/tests/programs")]
from resp import Connection  # noqa: E402
from support.processes import PATIENCE, ProcessCase, free_ports, multicast_group, wait_until  # noqa: E402

__all__ = ["Connection", "PATIENCE", "free_ports", "multicast_group", "wait_until"]

ROOT = HERE.parents[1]
NEWEST_FORMAT = 11  # Of today's tree.
PREFIX, BUILD = (pathlib.Path(os.environ[name]) for name in ("SYNOD_PREFIX", "SYNOD_BUILD"))
WORK = pathlib.Path(os.environ.get("SYNOD_RELEASED_WORK", BUILD / "released")).resolve()
EXAMPLES = {"synod-calculator": "calculator", "synod-store": "store", "synod-abcast": "broadcast",
            "synod-console": "console", "synod-chat-server": "chat", "synod-chat-client": "chat",
            "synod-chat-harness": "chat", "synod-ledger": "ledger", "synod-shards-server": "shards",
            "synod-shards-client": "shards", "synod-sql": "sql", "synod-jobs": "jobs"}


@dataclasses.dataclass(frozen=True)
class Release:
    name: str
    commit: str

    @property
    def folder(self):
        return HERE / self.name


V0_2 = Release("0.2", "10fef325")
EC18C245 = Release("ec18c245", "ec18c245")
V0_3 = Release("0.3", "9df0711b")
V0_4 = Release("0.4", "10221981")
RELEASES = (V0_2, EC18C245, V0_3, V0_4)  # The oldest first. The data of 0.1 needs a migration, and has its own tests.
LATEST = RELEASES[-1]
CCACHE = ["ccache"] if shutil.which("ccache") else []


def path_of(program):
    """Of a program under test, by its name. Any other program keeps its name or path."""
    if program in EXAMPLES:
        return BUILD / "examples" / EXAMPLES[program] / program
    return PREFIX / "bin" / program if str(program).startswith("synod") else program


def local(port):
    return f"127.0.0.1:{port}"


def fetch(port, route, body=None, headers=None):
    """The status, the media type and the text of an answer over HTTP. With a body of JSON, the request is a POST."""
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    request = urllib.request.Request(f"http://{local(port)}{route}", body and body.encode(),
                                     {"Content-Type": "application/json"} | (headers or {}))
    try:
        answer = direct.open(request, timeout=2 * PATIENCE)
    except urllib.error.HTTPError as refusal:
        answer = refusal
    with answer:
        return answer.status, answer.headers.get_content_type(), answer.read().decode()


class Case(ProcessCase):
    maxDiff = None
    built = set()

    def attempt(self, program, *words, given="", patience=2 * PATIENCE, **options):
        """The exit status and both outputs."""
        process = self.spawn(path_of(program), *words, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                             stderr=subprocess.PIPE, text=True, errors="replace", **options)
        output, errors = process.communicate(given, patience)
        return process.close(), output, errors

    def call(self, program, *words, status=0, **options):
        """The standard output of a command that must end with this status."""
        ended, output, errors = self.attempt(program, *words, **options)
        command = " ".join(map(str, (program, *words)))
        self.assertEqual(ended, status, f"{command}\n{output[-6000:]}\n{errors[-3000:]}")
        return output

    def synod(self, *words, **options):
        return json.loads(self.call("synod", "--json", *words, **options))

    def start(self, program, *words, **options):
        return self.spawn(path_of(program), *words, log=self.folder / f"{len(list(self.folder.glob('*.log')))}.log",
                          **options)

    def wait(self, what, condition, *servers):
        """As wait_until, but it fails at once if a server ends, and shows the servers' logs."""
        try:
            wait_until(lambda: condition() or not all(each.is_running() for each in servers), what)
            self.assertEqual([each.poll() for each in servers], [None] * len(servers), f"exit before {what}")
        except AssertionError as error:
            raise AssertionError("\n".join([str(error), *(each.output()[-3000:] for each in servers)])) from None

    def wait_until_healthy(self, admin, *servers):
        self.wait(f"the cluster of {admin} is healthy",
                  lambda: self.attempt("synod", "--admin", admin, "--timeout", 1, "wait")[0] == 0, *servers)

    def build(self, source, folder, *options, targets=()):
        """Configures and builds a CMake project as cheaply as possible, once in each run."""
        if (folder, options, *targets) in Case.built:
            return
        # With the map and the variables, ccache finds what another clone compiled. With the parameter, g++ collects
        # less garbage.
        flags = f'-O0 -g0 "-fmacro-prefix-map={ROOT}/=" --param=ggc-min-heapsize=1000000'
        shared = {"CCACHE_BASEDIR": ROOT, "CCACHE_NOHASHDIR": 1}
        self.call("cmake", "-S", source, "-B", folder, "-G", "Ninja", "-Wno-author", f"-DCMAKE_CXX_FLAGS={flags}",
                  *(f"-DCMAKE_CXX_COMPILER_LAUNCHER={each}" for each in CCACHE), *options)
        self.call("cmake", "--build", folder, "--parallel", os.environ.get("SYNOD_JOBS", os.cpu_count()), "--",
                  *targets, patience=3600, group=True, environment=shared)
        Case.built.add((folder, options, *targets))

    def program(self):
        """Builds programs/ with the installed package, and returns the path of the result."""
        folder = WORK / "programs"
        self.build(HERE / "programs", folder, "-Usynod_DIR", f"-DCMAKE_PREFIX_PATH={PREFIX}")
        self.assertIn(f"synod_DIR:PATH={PREFIX}/", (folder / "CMakeCache.txt").read_text())
        return str(folder / "program")

    def build_latest(self, *targets):
        """Builds these targets of the latest release, and returns the build folder, unless a variable names one."""
        commit = LATEST.commit
        if given := os.environ.get(f"SYNOD_BUILD_{commit}"):
            return pathlib.Path(given).resolve()
        source, build = WORK / commit / "source", WORK / commit / "build"
        if not source.exists():
            status, _, errors = self.attempt("git", "-C", ROOT, "archive", "-o", self.folder / "source.tar", commit)
            self.assertEqual(status, 0, f"this clone lacks the commit {commit}: run `git fetch --unshallow`\n{errors}")
            shutil.unpack_archive(self.folder / "source.tar", source.with_suffix(".new"))
            source.with_suffix(".new").rename(source)
        options = ("TESTS=OFF", "INSTALL=OFF", "HTTP=ON", "ROCKSDB=OFF", "TLS=ON", "MONITOR=ON", "SQLITE=ON")
        self.build(source, build, *(f"-DSYNOD_{each}" for each in options), targets=targets)
        return build
