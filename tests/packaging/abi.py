#!/usr/bin/env python3
"""Fails if the shared library has the SONAME of a release, but another binary interface.

Only additions are allowed under one SONAME. If the SONAMEs differ, it builds nothing.
"""
import argparse
import os
import pathlib
import re
import subprocess
import sys

LAST_RELEASE = "10221981"
# abidiff reads the types from the debugging information.
OPTIONS = ["-G", "Ninja", "-Wno-author", "--log-level=WARNING", "-DCMAKE_BUILD_TYPE=Debug", "-DSYNOD_TESTS=OFF",
           "-DSYNOD_EXAMPLES=OFF", "--no-warn-unused-cli"]


def run(*command, **options):
    return subprocess.run(command, check=True, **options)


def unpack(repository, commit, folder):
    folder.mkdir(parents=True, exist_ok=True)
    run("tar", "-x", "-C", folder, input=run("git", "-C", repository, "archive", commit, stdout=subprocess.PIPE).stdout)
    return folder


def configure(source, build):
    """Returns the SONAME."""
    run("cmake", "-S", source, "-B", build, *OPTIONS)
    return re.search(r"(?m)^ *SONAME = (libsynod\.so\S*)", (build / "build.ninja").read_text())[1]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("commit", nargs="?", default=LAST_RELEASE)
    parser.add_argument("--source", type=pathlib.Path, default=pathlib.Path(__file__).resolve().parents[2])
    given = parser.parse_args()
    work = given.source / "build/abi"
    old, new = work / given.commit / "build", work / "present"
    soname = configure(given.source, new)
    released = configure(unpack(given.source, given.commit, work / given.commit / "source"), old)
    if soname != released:
        print(f"{soname} may differ from {released} of {given.commit}")
        return 0
    for build in (old, new):
        run("cmake", "--build", build, "--target", "synod_shared", "--parallel",
            os.environ.get("SYNOD_JOBS", str(os.cpu_count())))
    if subprocess.run(["abidiff", "--no-added-syms", "--fail-no-debug-info", old / soname, new / soname]).returncode:
        print(f"{soname} differs from that of {given.commit}: raise the minor version in synod/release.hpp")
        return 1
    print(f"{soname} has the binary interface of {given.commit}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
