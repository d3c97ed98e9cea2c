"""The installed package under judgement, and the judge's service built against it."""
import dataclasses
import fcntl
import hashlib
import pathlib
import shutil
import subprocess
import sys

import releases

HERE = pathlib.Path(__file__).resolve().parent
TOP = HERE.parents[1]
BUILD = TOP / "build/judge"
SECOND_SQLITE = BUILD / "second-sqlite"
JOBS = TOP / "examples/jobs"


@dataclasses.dataclass(frozen=True)
class Package:
    prefix: pathlib.Path

    @property
    def command(self) -> pathlib.Path:
        return self.prefix / "bin/synod"

    @property
    def service(self) -> pathlib.Path:
        return BUILD / f"service-{hashlib.sha256(bytes(self.prefix)).hexdigest()[:8]}" / "lists"

    @property
    def jobs(self) -> pathlib.Path:
        return BUILD / f"jobs-{hashlib.sha256(bytes(self.prefix)).hexdigest()[:8]}" / "synod-jobs"

    @property
    def second_sqlite(self) -> pathlib.Path | None:
        """The folder with its library."""
        return SECOND_SQLITE if (SECOND_SQLITE / releases.LIBRARY).exists() else None


def prepare(prefix: pathlib.Path | None, over_http: bool = False) -> Package:
    """Builds what is missing or outdated. Without a prefix, it builds and installs this tree."""
    BUILD.mkdir(parents=True, exist_ok=True)
    with open(BUILD / "lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        package = Package(prefix or _install_this_tree())
        if not package.command.exists():
            sys.exit(f"{package.prefix} holds no installed Synod: {package.command} is missing")
        source, program = (JOBS, package.jobs) if over_http else (HERE / "service", package.service)
        _build(source, program.parent, program.name, f"-DCMAKE_PREFIX_PATH={package.prefix}")
        if not over_http:
            releases.install(SECOND_SQLITE)
    return package


def _install_this_tree() -> pathlib.Path:
    print("building and installing Synod, which takes a while the first time", flush=True)
    _run("bash", "-c", '. core/cmake/install-packages.sh && synod_install_packages "${SYNOD_BUILD_PACKAGES[@]}"'
                       " libsqlite3-dev iproute2")
    _build(TOP, BUILD / "synod", "synod_installed", "-DSYNOD_TESTS=OFF", "-DSYNOD_EXAMPLES=OFF", "-DSYNOD_SQLITE=ON")
    _run("cmake", "--install", BUILD / "synod", "--prefix", BUILD / "prefix")
    return BUILD / "prefix"


def _build(source: pathlib.Path, folder: pathlib.Path, target: str, *options: str) -> None:
    if not (folder / "build.ninja").exists():
        launcher = ["-DCMAKE_CXX_COMPILER_LAUNCHER=ccache"] if shutil.which("ccache") else []
        _run("cmake", "-S", source, "-B", folder, "-G", "Ninja", *launcher, *options)
    _run("cmake", "--build", folder, "--target", target)


def _run(*command: object) -> None:
    words = [str(word) for word in command]
    done = subprocess.run(words, cwd=TOP, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode != 0:
        sys.exit(f"{done.stdout}\nthis command has failed: {' '.join(words)}")
