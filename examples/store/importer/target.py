"""Writes to the store. Each transaction has a number in a session, so that it takes effect once, even if it is
repeated at another node."""
import contextlib
import sys
import time
from typing import Any, Callable, Sequence, TypeVar

from .link import Link, Lost, Refused, Stop, Words, as_map, checked

Result = TypeVar("Result")


def size_of(words: Words) -> int:
    """At least its bytes in a request."""
    return 16 + sum(16 + (len(word) if isinstance(word, bytes) else 48) for word in words)


def is_passing(reply: Any) -> bool:
    return isinstance(reply, Refused) and str(reply).startswith(("TRYAGAIN", "UNKNOWN"))


def check_room(error: Exception) -> None:
    if "'maxmemory'" in str(error):
        raise Stop("the store is full: raise --max-memory at all nodes")


class Target:
    def __init__(self, links: list[Link], patience: int) -> None:
        if len({link.database for link in links}) > 1:
            raise Stop("the addresses of the nodes name different databases")
        self.links, self.patience = links, patience
        self.database = 0
        self.selected: int | None = None  # At links[0].
        self.session: bytes | None = None
        self.number = 0
        self.find_node()
        limits = as_map(self.links[0].ask("CONFIG", "GET", "proto-max-bulk-len", "databases"))
        self.value_bytes_max, self.database_count = int(limits["proto-max-bulk-len"]), int(limits["databases"])

    def find_node(self) -> None:
        """Tries each once, so that a wrong address or password fails at once."""
        errors = []
        for _ in range(len(self.links)):
            try:
                if self.links[0].info("server").get("server_name") != "synod-store":
                    raise Stop(f"{self.links[0].name} is no node of the store: name the source first")
                return
            except Lost as error:
                errors.append(str(error))
                self.turn()
        raise Stop("; ".join(errors))

    def turn(self) -> None:
        self.links[0].close()
        self.links, self.selected = self.links[1:] + self.links[:1], None

    def close(self) -> None:
        if self.session is not None and self.selected is not None:
            self.links[0].close()  # It can be in the middle of a transaction.
            with contextlib.suppress(Stop):
                self.links[0].ask("SYNOD", "END", self.session)

    def insist(self, action: Callable[[Link], Result]) -> Result:
        """Repeats the action until the cluster answers."""
        deadline = None
        while True:
            try:
                if self.selected != self.database:
                    self.links[0].ask("SELECT", self.database)
                    self.selected = self.database
                return action(self.links[0])
            except (Lost, Refused) as error:
                if isinstance(error, Refused) and not is_passing(error):
                    check_room(error)
                    raise Stop(f"the store refuses: {error}") from None
                if deadline is None:
                    print(f"import: trying again after: {error}", file=sys.stderr)
                    deadline = time.monotonic() + self.patience
                if time.monotonic() > deadline:
                    raise Stop(f"the store has not answered for {self.patience} s: {error}") from None
            self.turn()
            time.sleep(0.1)

    def ask(self, *words: str | bytes | int) -> Any:
        def send(link: Link) -> Any:
            return link.ask(*words)
        return self.insist(send)

    def read_all(self, requests: Sequence[Words]) -> list[Any]:
        """As Link.ask_all(), for requests that can be repeated."""
        def send(link: Link) -> list[Any]:
            replies = link.ask_all(requests)
            for reply in filter(is_passing, replies):
                raise reply
            return replies
        return self.insist(send)

    def counts(self) -> tuple[int, int]:
        """The database's keys without an expiry, and those with one."""
        def count(link: Link) -> dict[str, int]:
            link.ask("DBSIZE")  # INFO shows the node's own copy, which has caught up after a read.
            return link.keyspace().get(self.database, {"keys": 0, "expires": 0})
        found = self.insist(count)
        return found["keys"] - found["expires"], found["expires"]

    def run(self, commands: list[Words]) -> list[Any]:
        """Their replies must be short, so that the session keeps them."""
        session = self.session = self.session or self.ask("SYNOD", "SESSION")
        self.number += 1

        def transact(link: Link) -> list[Any]:
            replies = link.ask_all([("MULTI",), *commands, ("SYNOD", "ONCE", session, self.number, "EXEC")])
            for reply in replies:
                checked(reply)
            return list(replies[-1])
        return self.insist(transact)
