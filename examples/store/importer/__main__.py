"""Copies the keys of a Redis, with their expiry times, into the store.

  import dump.rdb redis://10.0.0.1:6379
  import redis://old.example:6379 redis://10.0.0.1:6379 redis://10.0.0.2:6379

Stop the programs that write to either side first. An address is one of:

  redis://[USER[:PASSWORD]@]HOST:PORT[/DATABASE]
  rediss://...?ssl_ca_certs=FILE[&ssl_certfile=FILE&ssl_keyfile=FILE]      with TLS
  unix:///PATH

Without a database, it copies all of them. The variables SOURCE_PASSWORD and STORE_PASSWORD keep passwords out of the
list of processes. TLS checks the host's name, unless you name your own certificate authority.

It reads each key back from the store, and compares it.

The exit status is 0 if the store has everything, 1 if it lacks what the output names, and 2 if the import has stopped.
"""
import argparse
import contextlib
import signal
import sys

from .link import Link, Stop
from .rdb import serve_file
from .source import Source
from .target import Target
from .transfer import copy_all


def main() -> int:
    parser = argparse.ArgumentParser("import", description=__doc__, allow_abbrev=False,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("source", help="an RDB file, or the address of a Redis")
    parser.add_argument("nodes", nargs="+", metavar="node", help="a node's address; the next takes over if it fails")
    parser.add_argument("--flush", action="store_true", help="first remove all keys from the databases that it fills")
    parser.add_argument("--patience", type=int, default=120, metavar="SECONDS",
                        help="how long it waits for either side (default 120)")
    options = parser.parse_args()
    if not 0 < options.patience < 600:  # The store ends an idle session after ten minutes.
        parser.error("--patience takes 1 to 599 seconds")

    with contextlib.ExitStack() as stack:
        target = Target([Link(node, "STORE_PASSWORD", options.patience) for node in options.nodes], options.patience)
        stack.callback(target.close)
        if "://" in options.source:
            link = Link(options.source, "SOURCE_PASSWORD", options.patience)
        else:
            link = stack.enter_context(serve_file(options.source, options.patience))
        is_complete = copy_all(Source(link), target, options.flush)
    return 0 if is_complete else 1


if __name__ == "__main__":
    for each in signal.SIGTERM, signal.SIGHUP:
        signal.signal(each, signal.default_int_handler)  # So that the reader of the file ends too.
    try:
        sys.exit(main())
    except (Stop, KeyboardInterrupt) as reason:
        print(f"import: {str(reason) or 'interrupted'}", file=sys.stderr)
        sys.exit(2)
