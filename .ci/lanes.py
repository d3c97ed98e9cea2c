"""Runs steps in two lanes that share the processors, so that the compiler fills the time in which tests wait.

One lane runs the background steps, at the lowest priority and into their logs. The other runs the rest, and shows
their output. A step waits for those that it needs. A failure stops only the steps that need the failed one.
"""
import concurrent.futures
import contextlib
import dataclasses
import enum
import math
import os
import pathlib
import signal
import subprocess
import threading
import time
from collections.abc import Callable

from plan import Step

LOGS = pathlib.Path("build/ci")
PROGRESS_SECONDS = 30
STEP_SECONDS_MAX = 87 * 60  # For each step that has a budget.


class End(enum.Enum):
    OK = "ok"
    FAILED = "FAILED"
    LATE = "OUT OF TIME"
    BLOCKED = "NOT RUN"  # A step that it needs has not passed.


@dataclasses.dataclass(frozen=True)
class Result:
    name: str
    end: End
    log: str = ""
    seconds: float = 0
    processor_seconds: float = 0


def log_of(name: str) -> pathlib.Path:
    return LOGS / f"{name}.log"


def say(line: str) -> None:
    """In one write, so that the line of another thread cannot get into it."""
    print(line + "\n", end="", flush=True)


def wait_for(process: subprocess.Popen[bytes]) -> float:
    """Also ends the processes that it leaves behind in its group. Returns its processor time."""
    os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)  # So far, no other process can get its id.
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    return float(usage.ru_utime + usage.ru_stime)


class Lanes:
    def __init__(self, steps: dict[str, Step], seconds_max: float) -> None:
        """`steps` are in an order in which each follows those that it needs."""
        self.steps = steps
        self.deadline = time.monotonic() + seconds_max
        self.results = {name: concurrent.futures.Future[Result]() for name in steps}
        self.running: dict[str, subprocess.Popen[bytes]] = {}
        self.starting = threading.Lock()

    def run(self, on_end: Callable[[Result], None]) -> None:
        """Calls `on_end` on this thread, once for each step."""
        LOGS.mkdir(parents=True, exist_ok=True)
        for is_background in (False, True):
            threading.Thread(target=self.run_lane, args=[is_background], daemon=True).start()
        left = list(self.results.values())
        try:
            while left:
                ended, _ = concurrent.futures.wait(left, PROGRESS_SECONDS, concurrent.futures.FIRST_COMPLETED)
                for result in [each for each in left if each in ended]:
                    left.remove(result)
                    on_end(result.result())
                if not ended:
                    self.show_progress()
        finally:
            self.starting.acquire()  # For good: after an interruption, no further step may start.
            for process in list(self.running.values()):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(process.pid, signal.SIGTERM)

    def show_progress(self) -> None:
        for name in list(self.running):
            if self.steps[name].is_background:
                lines = log_of(name).read_text(errors="replace").splitlines() or ["running"]
                say(f"{name}: {lines[-1][:120]}")

    def run_lane(self, is_background: bool) -> None:
        for name, step in self.steps.items():
            if step.is_background == is_background:
                try:
                    is_ready = all(self.results[each].result().end is End.OK for each in step.after.split())
                    result = self.run_step(name) if is_ready else Result(name, End.BLOCKED)
                except OSError as error:
                    result = Result(name, End.FAILED, f"error: {error}\n")
                self.results[name].set_result(result)

    def run_step(self, name: str) -> Result:
        step, began = self.steps[name], time.monotonic()
        seconds_max = min(self.deadline - began, STEP_SECONDS_MAX if step.minutes else math.inf)
        if seconds_max <= 0:
            return Result(name, End.LATE)
        # timeout gives the step a group of processes, and passes a signal on to all of them.
        limit = ["timeout", "--kill-after=10", str(seconds_max)]
        priority = ["nice", "-n", "19", "ionice", "-t", "-c", "3"] if step.is_background else []
        command = ["bash", "-uo", "pipefail", "-c", f". .ci/steps.sh && step_{name.replace('-', '_')}"]
        say(f"\n=== {name}{', into ' + str(log_of(name)) if step.is_background else ''} ===")
        with log_of(name).open("wb") as log, self.starting:
            process = subprocess.Popen([*limit, *priority, *command], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
            self.running[name] = process
        follow = ["tail", "-n", "+1", "-f", "-s", "0.05", f"--pid={process.pid}", str(log_of(name))]
        with contextlib.ExitStack() as shown:
            if not step.is_background:
                shown.enter_context(subprocess.Popen(follow))
            processor_seconds = wait_for(process)
            del self.running[name]
        seconds = time.monotonic() - began
        end = End.OK if process.returncode == 0 else End.LATE if seconds >= seconds_max else End.FAILED
        return Result(name, end, log_of(name).read_text(errors="replace"), seconds, processor_seconds)
