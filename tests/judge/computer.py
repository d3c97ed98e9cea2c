"""What stays behind when a disk moves: the shared memory, the boot and the installed release of SQLite.

A process gets these in a mount namespace of its own. They are kept in the trial's /dev/shm, and vanish with it.
"""
import pathlib
import shutil
import tempfile
import uuid

_ENTER = 'mount --bind "$0/boot" /proc/sys/kernel/random/boot_id && mount --bind "$0/memory" /dev/shm && exec "$@"'


class Computer:
    """No process may run on it while it reboots, or while its memory is emptied."""

    def __init__(self, libraries: pathlib.Path | None = None) -> None:
        self.libraries = libraries  # A folder whose libraries take the place of the system's.
        self._folder = pathlib.Path(tempfile.mkdtemp(prefix="computer-", dir="/dev/shm"))
        self.memory = self._folder / "memory"  # Its /dev/shm.
        self.memory.mkdir()
        self.reboot()

    def reboot(self) -> None:
        self.empty_memory()
        (self._folder / "boot").write_text(f"{uuid.uuid4()}\n")

    def empty_memory(self) -> None:
        """As in a new container, the boot stays the same."""
        shutil.rmtree(self.memory)
        self.memory.mkdir()

    def command(self, *words: object) -> list[str]:
        """Runs the words on this computer. All programs on the way keep the process, so signals reach the last."""
        environment = ["env", f"LD_LIBRARY_PATH={self.libraries}"] if self.libraries else []
        return ["unshare", "--mount", "sh", "-c", _ENTER, str(self._folder), *environment, *map(str, words)]
