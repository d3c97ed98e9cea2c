#!/usr/bin/env python3
"""A script that builds shows how far it is, while the build runs. The build is a small one that waits for the test."""
import os
import pathlib
import pty
import shutil
import subprocess
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests"))
from support.processes import ProcessCase, wait_until  # noqa: E402

CMAKE = """cmake_minimum_required(VERSION 4.4)
project(small NONE)
file(GLOB all CONFIGURE_DEPENDS *.txt)
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/examples/small)
add_custom_command(OUTPUT first COMMAND touch first)
add_custom_command(OUTPUT last DEPENDS first
                   COMMAND sh ${CMAKE_SOURCE_DIR}/gate COMMAND touch last examples/small/small)
add_custom_target(small DEPENDS last)
"""


class Script(ProcessCase):
    def setUp(self):
        super().setUp()
        for path in ("examples/common/build.sh", "core/cmake/compile.sh", "core/cmake/share-ccache.sh"):
            (self.folder / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / path, self.folder / path)
        (self.folder / "core/cmake/install-packages.sh").write_text(
            'synod_install_packages() { [ -e installed ] || echo "Installing: some" >&2; touch installed; }\n')
        (self.folder / "CMakeLists.txt").write_text(CMAKE)
        os.mkfifo(self.folder / "gate")

    def start(self, errors):
        return self.spawn("bash", "-c", ". examples/common/build.sh && synod_build small small", group=True,
                          stdout=subprocess.PIPE, stderr=errors, text=True)

    def finish(self, script, last_step):
        (self.folder / "gate").write_text(last_step)
        return script.communicate()[0], script.close()

    def start_with_log(self):
        log = self.folder / "log"
        script = self.start(self.enterContext(log.open("w")))
        wait_until(lambda: "[1/2] first\n" in log.read_text(), "the log shows the first step")
        return script, log

    def test_a_log_gets_lines_and_a_second_run_is_silent(self):
        script, log = self.start_with_log()
        self.assertRegex(log.read_text(), r"Installing: some\n(building.*\n)*building, \d+:\d\d \[1/2\] first\n")
        self.assertEqual(self.finish(script, "true"), (f"{self.folder}/build/release/examples/small/small\n", 0))
        self.assertNotRegex(log.read_text(), "[\r\033]")
        self.assertEqual(self.start(subprocess.PIPE).communicate()[1], "")

    def test_a_failure_shows_its_cause(self):
        script, log = self.start_with_log()
        self.assertEqual(self.finish(script, "echo no such header; false"), ("", 1))
        self.assertRegex(log.read_text(), "(?s)\nno such header\n.*the build of small failed\n$")

    def test_a_terminal_gets_one_line_that_is_repeated_while_a_step_runs(self):
        screen, terminal = pty.openpty()
        self.addCleanup(os.close, screen)
        self.addCleanup(os.close, terminal)
        os.set_blocking(screen, False)
        script, shown = self.start(terminal), bytearray()

        def repeats():
            try:
                shown.extend(os.read(screen, 4096))
            except BlockingIOError:
                pass
            return shown.count(b"[1/2] first") >= 2

        wait_until(repeats, "the line is repeated")
        self.assertNotIn(b"\n", shown[shown.index(b"[1/2]"):])
        self.assertEqual(self.finish(script, "true")[1], 0)


if __name__ == "__main__":
    unittest.main()
