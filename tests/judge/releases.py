"""A second release of SQLite, with which half of the computers run."""
import pathlib
import re
import shutil
import subprocess
from collections.abc import Iterable

LIBRARY = "libsqlite3.so.0"


def install(folder: pathlib.Path) -> None:
    """Fills the folder with that library alone, so that the system's others stay in use. Or it says why it cannot."""
    if (folder / LIBRARY).exists():
        return
    if not shutil.which("micromamba"):
        print("a second release of SQLite needs micromamba, which is not installed", flush=True)
        return
    packages = folder.with_name(f"{folder.name}-packages")
    shutil.rmtree(packages, ignore_errors=True)
    done = subprocess.run(["micromamba", "create", "--quiet", "--yes", "--prefix", packages, "--override-channels",
                           "--channel", "conda-forge", "libsqlite"], capture_output=True, text=True, check=False)
    if done.returncode != 0:
        print(f"micromamba cannot install a second release of SQLite: {done.stderr.strip()}", flush=True)
        return
    folder.mkdir(exist_ok=True)
    shutil.copy(packages / "lib" / LIBRARY, folder / "unfinished")
    (folder / "unfinished").replace(folder / LIBRARY)
    shutil.rmtree(packages)


def named_in(logs: Iterable[str]) -> list[str]:
    """The releases that the service's processes have really loaded."""
    return sorted({release for log in logs for release in re.findall(r"(?m)^this process has SQLite (\S+)$", log)})


def summary(releases: list[str]) -> str:
    if len(releases) > 1:
        return f"it mixed SQLite {' and '.join(releases)}"
    return "it did not mix releases of SQLite"
