"""One connection to a Redis or to a node. Names and values stay bytes, and nothing is repeated unasked."""
import os
import urllib.parse
from typing import Any, Sequence

import redis  # type: ignore[import]

Words = tuple[str | bytes | int, ...]
SWITCHES = "true", "false", "yes", "no", "1", "0"


class Stop(Exception):
    """The import cannot go on."""


class Lost(Stop):
    """The connection has failed."""


class Refused(Stop):
    """An error reply."""


def quoted(name: bytes) -> str:
    """A name for one line of output."""
    return repr(name[:200].decode(errors="backslashreplace")) + ("..." if len(name) > 200 else "")


def checked(reply: Any) -> Any:
    if isinstance(reply, Refused):
        raise reply
    return reply


def as_map(reply: list[Any]) -> dict[str, Any]:
    return {name.decode(): value for name, value in zip(reply[::2], reply[1::2])}


def check_address(parts: urllib.parse.SplitResult) -> None:
    """Raises ValueError for what redis-py would ignore, or take for something else."""
    if parts.fragment or "@" in parts.query.partition("=")[0]:
        raise ValueError("in a password, write # as %23, and ? as %3F")
    if parts.scheme == "unix":
        if parts.netloc.rpartition("@")[2] or not parts.path:
            raise ValueError("a socket needs its whole path, as in unix:///run/redis.sock")
    elif not (parts.hostname and parts.port):
        raise ValueError("it needs a host and a port")
    elif parts.path.strip("/") and not parts.path[1:].isdecimal():
        raise ValueError("a database is a number")
    given = {"db"} if parts.scheme != "unix" and parts.path.strip("/") else set()
    for name, value in urllib.parse.parse_qsl(parts.query, keep_blank_values=True):
        if not value:
            raise ValueError("an option after the ? has no value")
        if name in given:
            raise ValueError(f"it names {'the database' if name == 'db' else name} twice")
        if name == "ssl_check_hostname" and value.lower() not in SWITCHES:
            raise ValueError(f"{name} is true or false")
        if name == "decode_responses":
            raise ValueError(f"it takes no {name}")
        given.add(name)


class Link:
    def __init__(self, url: str, password_variable: str, patience: int) -> None:
        try:
            parts = urllib.parse.urlsplit(url)
            check_address(parts)
            options: dict[str, Any] = {"socket_timeout": patience, "password": os.environ.get(password_variable)}
            options |= redis.connection.parse_url(url)
            if parts.scheme == "rediss":  # The certificates of `synod cert` have no host names.
                options.setdefault("ssl_check_hostname", "ssl_ca_certs" not in options)
            self.database: int | None = options.pop("db", None)
            self.connection = redis.ConnectionPool(**options).make_connection()
        except (ValueError, TypeError) as error:
            # Python's complaint about a port would show a password that has a slash.
            reason = "its port is no number" if str(error).startswith("Port") else error
            raise Stop(f"an address must be like redis://HOST:PORT: {reason}") from None
        self.name = parts.path if parts.scheme == "unix" else parts.netloc.rpartition("@")[2]

    def close(self) -> None:
        self.connection.disconnect()

    def ask_all(self, requests: Sequence[Words]) -> list[Any]:
        """Sends a pipeline. Each error is a Refused among the replies."""
        if not requests:
            return []
        try:
            self.connection.send_packed_command(self.connection.pack_commands(requests))
            return [self.read() for _ in requests]
        except (redis.RedisError, OSError) as error:
            self.close()
            raise Lost(f"{self.name}: {error}") from None

    def read(self) -> Any:
        try:
            return self.connection.read_response()
        except redis.exceptions.TryAgainError as error:  # Newer releases of redis-py remove the first word.
            return Refused(f"TRYAGAIN {error}")
        except redis.ResponseError as error:
            return Refused(str(error))

    def ask(self, *words: str | bytes | int) -> Any:
        return checked(self.ask_all([words])[0])

    def info(self, section: str) -> dict[str, str]:
        lines = self.ask("INFO", section).decode(errors="replace").splitlines()
        return dict(line.split(":", 1) for line in lines if ":" in line)

    def keyspace(self) -> dict[int, dict[str, int]]:
        """For each database that has keys: `keys`, `expires` and others."""
        return {int(name[2:]): {field: int(count) if count.isdecimal() else 1  # So an odd field is not 0.
                                for field, count in urllib.parse.parse_qsl(line, separator=",")}
                for name, line in self.info("keyspace").items() if name.startswith("db")}
