"""A host that loads and unloads the module of guest.cpp: python_host.py MODULE SCENARIO DIRECTORY."""
import ctypes
import faulthandler
import os
import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from processes import wait_until  # noqa: E402

MODULE, SCENARIO, DIRECTORY = sys.argv[1:]


def await_end_of_threads() -> None:
    """The kernel lists even a joined thread for a moment longer."""
    wait_until(lambda: len(os.listdir("/proc/self/task")) == 1, "the module's threads end")


def unload(module: ctypes.CDLL) -> bool:
    """Returns whether the module's code is gone."""
    assert ctypes.CDLL(None).dlclose(ctypes.c_void_p(module._handle)) == 0
    return MODULE not in pathlib.Path("/proc/self/maps").read_text()


def visit(name: str) -> None:
    module = ctypes.CDLL(MODULE)
    module.guest_visit(f"{DIRECTORY}/{name}".encode())
    await_end_of_threads()
    assert unload(module)


def reload_and_fork() -> None:
    visit("first")
    visit("second")
    if os.fork() == 0:
        visit("child")
        sys.exit()
    assert os.wait()[1] == 0


def unload_while_log_hangs() -> None:
    reading, writing = os.pipe()
    module = ctypes.CDLL(MODULE)
    module.guest_block_log(reading)
    assert not unload(module)
    os.write(writing, b"x")
    await_end_of_threads()


def crash_afterwards() -> None:
    faulthandler.enable()
    visit("first")
    ctypes.string_at(0)


{"reload": reload_and_fork, "hang": unload_while_log_hangs, "crash": crash_afterwards}[SCENARIO]()
