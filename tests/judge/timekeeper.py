"""How much of a run went into faults, and whether the judge got the processor when it needed it.

The judge also carries all packets. While it waits for a processor, the nodes meet a fault that no story tells.
"""
import contextlib
import threading
import time
from collections.abc import Iterator

TICK_SECONDS = 0.05
STALL_SECONDS = 1  # After so long a silence, the nodes take each other for dead.
LATE_SHARE_MAX = 0.1


class Timekeeper:
    def __init__(self) -> None:
        self._began = time.monotonic()
        self._seconds_on_faults = self._seconds_late = self._longest_stall = 0.0
        threading.Thread(target=self._tick, daemon=True).start()

    @property
    def seconds(self) -> float:
        return time.monotonic() - self._began

    @property
    def share_on_faults(self) -> float:
        return self._seconds_on_faults / self.seconds

    @property
    def is_starved(self) -> bool:
        return self._longest_stall >= STALL_SECONDS or self._seconds_late > LATE_SHARE_MAX * self.seconds

    @contextlib.contextmanager
    def on_faults(self) -> Iterator[None]:
        """The block begins with a fault, and ends when the cluster has got over it. Blocks must not be nested."""
        began = time.monotonic()
        try:
            yield
        finally:
            self._seconds_on_faults += time.monotonic() - began

    def __str__(self) -> str:
        starved = "the judge itself was starved: it" if self.is_starved else "the judge"
        return (f"{self.seconds:.0f} s, {self.share_on_faults:.0%} of them on faults ({starved} was late for "
                f"{self._seconds_late:.0f} s in all, and for {self._longest_stall:.1f} s at once)")

    def _tick(self) -> None:
        last = self._began
        while True:
            time.sleep(TICK_SECONDS)
            now = time.monotonic()
            late, last = now - last - TICK_SECONDS, now
            self._seconds_late += late
            self._longest_stall = max(self._longest_stall, late)
