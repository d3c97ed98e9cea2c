"""Precompiles the third-party headers that many runs of clang-tidy read, once in each process."""
import functools
import hashlib
import pathlib
import subprocess
import tempfile
import threading

import llvm

# A run that reads the file on the left gets the headers on the right.
HEADERS = {
    "/absl/status/statusor.h": "algorithm chrono deque functional map memory optional set span string variant vector"
                               " absl/functional/any_invocable.h absl/status/statusor.h",
    "/include/asio/any_io_executor.hpp": "filesystem fstream asio.hpp",
    "/gtest/gtest.h": "gmock/gmock.h",
}
FLAGS_THAT_MATTER = ("--gcc-install-dir=", "-std=", "-isystem", "-D_GLIBCXX_", "-DASIO_", "-DGTEST_")

FOLDER = tempfile.TemporaryDirectory()
LOCK = threading.Lock()


@functools.cache
def precompile(names, flags):
    source = pathlib.Path(FOLDER.name, hashlib.sha256(repr((names, flags)).encode()).hexdigest())
    source.write_text("".join(f"#include <{name}>\n" for name in names), encoding="utf-8")
    subprocess.run([llvm.COMPILER, "-xc++-header", *flags, "-fpch-instantiate-templates", source,
                    "-o", f"{source}.pch"], check=True)
    return f"{source}.pch"


def flags_for(files, flags):
    """The additional flags for a run that has these flags and reads these files."""
    names = " ".join(names for sign, names in HEADERS.items() if any(name.endswith(sign) for name in files)).split()
    if not names:
        return []
    with LOCK:
        path = precompile(tuple(names), tuple(flag for flag in flags if flag.startswith(FLAGS_THAT_MATTER)))
    return ["-include-pch", path]
