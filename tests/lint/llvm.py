"""The programs of clang, and the flag that gives them the standard library of the g++ in PATH instead of Debian's."""
import functools
import os
import subprocess

COMPILER = "clang++-22"
TIDY = "clang-tidy-22"


@functools.cache
def library_flag():
    libgcc = subprocess.run(["g++", "-print-libgcc-file-name"], check=True, capture_output=True, text=True).stdout
    return f"--gcc-install-dir={os.path.normpath(os.path.dirname(libgcc))}"
