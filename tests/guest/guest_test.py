#!/usr/bin/env python3
"""A plain node or client changes nothing that belongs to its process, and works in unusual ones.

guest_test.py PREFIX [TEST…]; Synod is installed at PREFIX. One object with hidden visibility becomes a program that
uses libsynod.so, and a module that contains the static libraries.
"""
import os
import pathlib
import resource
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
BUILD = HERE.parents[1] / "build/guest"
LIBRARIES = next(pathlib.Path(sys.argv.pop(1)).resolve().glob("lib*/**/libsynod.so")).parent
PROGRAM = [str(BUILD / "guest")]
PYTHON = [sys.executable, "-B", str(HERE / "python_host.py"), str(BUILD / "guest.so")]
PATIENCE = 180


def flags_of(*words: str) -> list[str]:
    environment = dict(os.environ, PKG_CONFIG_PATH=str(LIBRARIES / "pkgconfig"))
    return subprocess.check_output(["pkg-config", *words], env=environment, text=True).split()


def build(*words: str) -> None:
    launcher = ["ccache"] if shutil.which("ccache") else []
    subprocess.run([*launcher, "c++", *words], cwd=BUILD, check=True)


def setUpModule() -> None:
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    BUILD.mkdir(parents=True, exist_ok=True)
    build("-std=c++23", "-O0", "-fPIC", "-fvisibility=hidden", "-ffunction-sections", "-fdata-sections",
          *flags_of("--cflags", "synod"), "-c", str(HERE / "guest.cpp"))
    build("guest.o", "-o", "guest", *flags_of("--libs", "synod"), f"-Wl,-rpath,{LIBRARIES}")
    # glibc never unloads a module that exports the static variables of inline functions.
    (BUILD / "exports").write_text("{ global: guest_*; local: *; };")
    archives = [str(path) for path in sorted(LIBRARIES.glob("libsynod_*.a")) if "monitor" not in path.name]
    build("-shared", "guest.o", "-o", "guest.so", "-Wl,--version-script=exports,--gc-sections,--start-group",
          *archives, "-Wl,--end-group", *flags_of("--libs", "absl_statusor", "absl_time", "libisal", "liburing"))


class Guest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = self.enterContext(tempfile.TemporaryDirectory())

    def play(self, host: list[str], scenario: str, status: int = 0, **environment: str) -> str:
        """Returns the output of the scenario, which must end with `status`."""
        with subprocess.Popen([*host, scenario, self.folder], env=os.environ | environment, start_new_session=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace") as process:
            try:
                output = process.communicate(timeout=PATIENCE)[0]
            except subprocess.TimeoutExpired:
                os.killpg(process.pid, signal.SIGKILL)
                raise
        self.assertEqual(process.returncode, status, output)
        return output

    def play_in_locale(self, name: str, encoding: str) -> None:
        locales = self.enterContext(tempfile.TemporaryDirectory())
        subprocess.run(["localedef", "-i", name, "-f", encoding, f"{locales}/{name}"], check=True)
        output = self.play(PROGRAM, "locale", LOCPATH=locales, LC_ALL=name)
        self.assertRegex(output, r"\b5678\b")
        metrics = [line for line in output.splitlines() if line.startswith("synod_")]
        self.assertRegex(output, r'synod_leader_id\{.*"1234"\} 1234\n')
        for line in metrics:
            self.assertRegex(line, r"^\w+(\{.*\})? -?\d+(\.\d+)?(e[-+]\d+)?$")
            self.assertNotRegex(line, r'le="\d+,')

    def test_a_child_works_and_exits_after_its_parent_has_used_futures(self) -> None:
        self.assertIn("the child has worked", self.play(PROGRAM, "fork-afterwards"))

    def test_a_child_works_and_logs_while_its_parent_runs_a_node_and_writes_a_line(self) -> None:
        self.assertIn("own writer: the child has worked", self.play(PROGRAM, "fork-meanwhile"))

    def test_the_threshold_of_malloc_rises_only_on_request(self) -> None:
        self.play(PROGRAM, "heap")

    def test_no_signal_gets_a_handler_and_no_thread_a_signal_stack(self) -> None:
        self.play(PROGRAM, "signals")

    def test_the_third_start_holds_before_an_entry_that_has_killed_two(self) -> None:
        self.play(PROGRAM, "append-fatal", -signal.SIGABRT)
        self.play(PROGRAM, "meet-fatal", -signal.SIGABRT)
        self.play(PROGRAM, "meet-fatal")

    def test_a_locale_with_a_decimal_comma_and_a_dotless_i(self) -> None:
        self.play_in_locale("tr_TR", "ISO-8859-9")

    def test_a_locale_with_spaces_between_thousands(self) -> None:
        self.play_in_locale("fr_FR", "UTF-8")

    def test_a_module_leaves_no_thread_and_can_be_loaded_again(self) -> None:
        self.play(PYTHON, "reload")

    def test_a_module_stays_loaded_while_one_of_its_threads_hangs(self) -> None:
        self.play(PYTHON, "hang")

    def test_a_crash_reaches_the_handler_of_the_host_after_the_module_is_gone(self) -> None:
        self.assertIn("Fatal Python error", self.play(PYTHON, "crash", -signal.SIGSEGV))


if __name__ == "__main__":
    unittest.main()
