"""Runs clang-tidy on new C++ files, with the compile commands of the preset `clang`."""
import json
import os
import re
import shlex
import subprocess

BUILD = "build/lint"
CONFIGURE = ["cmake", "--preset", "clang", "-B", BUILD, "-Wno-dev", "-DCMAKE_UNITY_BUILD=OFF", "-DSYNOD_BENCH=ON"]
DIAGNOSTIC = re.compile(r"(?m)^(?=\S[^\n]*:\d+:\d+: (?:warning|error): )")
INCLUDED = re.compile(r"(?m)^\.+ (.*)$")  # What the compiler's -H prints.


def flags_in(entry):
    """The flags of a compile command that matter to the parser, each as one word."""
    words = shlex.split(re.sub(r" (-isystem|-include) ", r" \1", entry["command"]))
    return [word for word in words if word.startswith(("-I", "-isystem", "-include", "-D", "-U", "-std="))]


def compile_flags():
    """For each source that a target of the preset has, its flags. Raises CalledProcessError."""
    subprocess.run(CONFIGURE, check=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    with open(f"{BUILD}/compile_commands.json", encoding="utf-8") as commands:
        return {relative(entry["file"]): flags_in(entry) for entry in json.load(commands)}


def relative(path):
    return os.path.relpath(os.path.realpath(path))


def flags_for(path, known):
    """A header, or a source of no target, gets the flags of all targets. Where they differ, the nearest wins."""
    if path in known:
        return known[path]
    flags = {}
    for source in sorted(known, key=lambda source: -len(os.path.commonpath([source, path]))):
        for flag in known[source]:
            if not flag.startswith("-include"):
                flags.setdefault(flag.partition("=")[0], flag)
    return ["-xc++", *flags.values()]  # With -xc++-header, clang-tidy 16 drops all flags.


def is_header(path):
    return path.endswith((".hpp", ".h"))


def tidy(path, flags, headers):
    """Checks `path`, and those of `headers` that it includes. Returns the diagnostics of each of these files."""
    names = "|".join(re.escape(os.path.basename(header)) for header in headers)
    command = ["clang-tidy-16", "--quiet", "--config-file=.clang-tidy", f"--header-filter=(^|/)({names or '/'})$",
               path, "--", *flags, "-H"]
    done = subprocess.run(command, capture_output=True, text=True, errors="replace")
    included = {relative(header) for header in INCLUDED.findall(done.stderr)}
    found = {checked: [] for checked in [path, *included.intersection(headers)]}
    for diagnostic in DIAGNOSTIC.split(done.stdout):
        place = relative(diagnostic.partition(":")[0] or ".")
        if place in found:
            found[place].append(diagnostic.rstrip())
    # It could not compile the file, or could not read its configuration.
    if done.returncode != 0 and not found[path] or ".clang-tidy:" in done.stderr:
        found[path].append(f"{done.stdout}{INCLUDED.sub('', done.stderr).strip()}\n{path}: clang-tidy failed")
    return found


def check(paths, pool):
    """For each of `paths`, its diagnostics. A header gets a run of its own only if no other run has covered it."""
    try:
        known = compile_flags() if paths else {}
    except subprocess.CalledProcessError as error:
        return {"configuring": [error.stdout]}
    headers = [path for path in paths if is_header(path)]
    found = {}
    for group in ([path for path in paths if not is_header(path)], headers):
        left = [path for path in group if path not in found]
        for result in pool.map(lambda path: tidy(path, flags_for(path, known), headers), left):
            for path, diagnostics in result.items():
                found[path] = list(dict.fromkeys(found.get(path, []) + diagnostics))
    return found
