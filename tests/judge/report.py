"""Plays a trial to its end, and prints for main.py how it went."""
import os
import resource
import threading
import traceback
from collections.abc import Callable

from cluster import Cluster
from story import Guilty

PASSED, GUILTY, BROKEN = range(3)  # The exit statuses. With the last, the judge itself has failed.


def conclude(cluster: Cluster, play: Callable[[], str]) -> int:
    """`play` returns what a trial that passes has shown. That gets one line, and any other trial its whole story."""
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))  # The traps abort many processes.
    threading.excepthook = _end_after_error_in_thread
    try:
        shown = play()
        print(f"passed in {cluster.time}; {shown}")
        return PASSED
    except Guilty as guilt:
        print(f"{cluster.story.path.read_text()}FAILED after {cluster.time}: {guilt}")
        _note_statuses(cluster)
        return GUILTY
    except Exception:
        print(f"{cluster.story.path.read_text()}{traceback.format_exc()}"
              f"FAILED after {cluster.time}: the judge itself has an error")
        return BROKEN
    finally:
        for machine in cluster.members:
            machine.kill()


def _note_statuses(cluster: Cluster) -> None:
    for machine in cluster.members:
        lines = [machine.ask("status", log) for log in sorted({0, *cluster.logs})]
        (machine.folder / "status").write_text("\n".join([*lines, str(machine.synod("wait", patience=1)), ""]))


def _end_after_error_in_thread(error: threading.ExceptHookArgs) -> None:
    """Without its clients or its network, a trial would show nothing."""
    traceback.print_exception(error.exc_value)
    os._exit(BROKEN)
