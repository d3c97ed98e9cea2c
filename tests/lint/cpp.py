"""Runs clang-tidy on new C++ files, with the compile commands of the preset `clang`.

Most of the time goes into third-party headers, so sources that the build compiles as one are checked as one.
A missing include can then pass; `.ci/run sources` finds it.
The largest of those headers are precompiled. A clean run is not repeated while nothing that it depends on changes.
"""
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import tempfile

import cache
import llvm
import precompiled

BUILD = "build/lint"
CONFIGURE = ["cmake", "--preset", "clang", "-B", BUILD, "-Wno-author", "-DCMAKE_UNITY_BUILD=ON", "-DSYNOD_BENCH=ON"]
OWN_FILES = [".clang-tidy", __file__, precompiled.__file__]  # Every result depends on these.
DIAGNOSTIC = re.compile(r"(?m)^(?=\S[^\n]*:\d+:\d+: (?:warning|error): )")
INCLUDED = re.compile(r"(?m)^\.+ (.*)$")  # What the compiler's -H prints.
# The checks for unused aliases and for redundant conditions look only at the file that clang-tidy is given.
NEEDS_OWN_RUN = re.compile(rb"(?m)^\s*(namespace \w+ =|#\s*if)")


def flags_in(entry):
    """The flags of a compile command that matter to the parser, each as one word."""
    words = shlex.split(re.sub(r" (-isystem|-include) ", r" \1", entry["command"]))
    kept = [word for word in words if word.startswith(("-I", "-isystem", "-include", "-D", "-U", "-std="))]
    return [llvm.library_flag(), *kept]


def sources_in(entry):
    """The source of a compile command, or those that CMake has joined in it."""
    path = pathlib.Path(entry["file"])
    if path.parent.name != "Unity":
        return [relative(path)]
    return [relative(name) for name in re.findall(r'(?m)^#include "(.*)"$', path.read_text(encoding="utf-8"))]


def compile_commands():
    """The sources and the flags of each command of the preset. Raises CalledProcessError."""
    subprocess.run(CONFIGURE, check=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    with open(f"{BUILD}/compile_commands.json", encoding="utf-8") as commands:
        readable = (entry for entry in json.load(commands) if "-freflection" not in entry["command"])
        return [(sources_in(entry), flags_in(entry)) for entry in readable]


def relative(path):
    return os.path.relpath(os.path.realpath(path))


def flags_for(path, commands):
    """A header, or a source of no target, gets the flags of all targets. Where they differ, the nearest wins."""
    known = {source: flags for sources, flags in commands for source in sources}
    flags = {}
    for source in sorted(known, key=lambda source: -len(os.path.commonpath([source, path]))):
        for flag in known[source]:
            if not flag.startswith("-include"):
                flags.setdefault(flag.partition("=")[0], flag)
    return ["-xc++", *flags.values()]  # With -xc++-header, clang-tidy drops all flags.


def is_header(path):
    return path.endswith((".hpp", ".h"))


def tool_version():
    """Its file tells apart the revisions of a package, which print the same version."""
    program = os.stat(shutil.which(llvm.TIDY))
    return program.st_size, program.st_mtime


def joining(paths):
    return "".join(f'#include "{os.path.abspath(path)}"\n' for path in paths)


def run_tidy(paths, flags, headers):
    names = "|".join(re.escape(os.path.basename(path)) for path in [*paths, *headers])
    with tempfile.NamedTemporaryFile("w", encoding="utf-8", dir=BUILD, suffix=".cpp") as joined:
        joined.write(joining(paths))
        joined.flush()
        command = [llvm.TIDY, "--quiet", "--config-file=.clang-tidy", f"--header-filter=(^|/)({names})$",
                   joined.name if len(paths) > 1 else paths[0], "--", *flags, "-H"]
        return subprocess.run(command, capture_output=True, text=True, errors="replace")


def tidy(paths, flags, headers):
    """Checks `paths`, and those of `headers` that they include. Returns the diagnostics of each of these files."""
    done = run_tidy(paths, flags, headers)
    included = {relative(header) for header in INCLUDED.findall(done.stderr)}
    found = {checked: [] for checked in [*paths, *included.intersection(headers)]}
    for diagnostic in DIAGNOSTIC.split(done.stdout):
        place = relative(diagnostic.partition(":")[0] or ".")
        if place in found:
            found[place].append(diagnostic.rstrip())
    # It could not compile the files, or could not read its configuration.
    if done.returncode != 0 and not any(map(found.get, paths)) or ".clang-tidy:" in done.stderr:
        found[paths[0]].append(f"{done.stdout}{INCLUDED.sub('', done.stderr).strip()}\n{paths[0]}: clang-tidy failed")
    return found


def files_read(paths, flags):
    """Each file that clang-tidy would read now, or find with __has_include. None if the preprocessor fails."""
    command = [llvm.COMPILER, "-xc++", *flags, "-D__clang_analyzer__", "-M", "-MT", "unit", "-"]
    done = subprocess.run(command, input=joining(paths), capture_output=True, text=True)
    files = [name.replace("\\ ", " ") for name in re.findall(r"(?:\\ |[^\s\\])+", done.stdout)[1:]]
    return files if done.returncode == 0 and all(map(os.path.isfile, files)) else None


def cache_entry(paths, flags, headers, files):
    """It depends on whole files, because comments, layout and skipped lines can change a result too."""
    def in_any_clone(word):
        return f"{word}/".replace(f"{os.getcwd()}/", "./")

    contents = [(in_any_clone(name), cache.digest_of(name)) for name in [*OWN_FILES, *files]]
    checked = sorted(set(map(relative, files)).intersection(headers))
    return cache.entry(tool_version(), paths, checked, list(map(in_any_clone, flags)), contents)


def cached_tidy(paths, flags, headers):
    """As tidy(). The cache has the names of the files that each clean run has covered."""
    files = files_read(paths, flags)
    if not files:
        return tidy(paths, flags, headers)
    entry = cache_entry(paths, flags, headers, files)
    if entry.exists():
        return {path: [] for path in json.loads(entry.read_bytes())}
    found = tidy(paths, [*flags, *precompiled.flags_for(files, flags)], headers)
    # A file may have been edited during the run.
    if not any(found.values()) and entry == cache_entry(paths, flags, headers, files):
        cache.store(entry, json.dumps(list(found)).encode())
    return found


def runs_for(paths, commands):
    """The files and the flags of each run, so that each of `paths` is in one."""
    left = set(paths)
    for sources, flags in commands:
        chosen = [source for source in sources if source in left]
        left.difference_update(chosen)
        alone = [source for source in chosen if NEEDS_OWN_RUN.search(pathlib.Path(source).read_bytes())]
        yield from (([source], flags) for source in alone)
        if together := [source for source in chosen if source not in alone]:
            yield together, flags
    for path in sorted(left):
        yield [path], flags_for(path, commands)


def check(paths, pool):
    """For each of `paths`, its diagnostics. A header gets a run of its own only if no other run has covered it."""
    if not paths:
        return {}
    cache.prepare()
    try:
        commands = compile_commands()
    except subprocess.CalledProcessError as error:
        return {"configuring": [error.stdout]}
    headers = [path for path in paths if is_header(path)]
    found = {}
    for group in ([path for path in paths if not is_header(path)], headers):
        runs = list(runs_for([path for path in group if path not in found], commands))
        for result in pool.map(lambda run: cached_tidy(*run, headers), runs):
            for path, diagnostics in result.items():
                found[path] = list(dict.fromkeys(found.get(path, []) + diagnostics))
    return found
