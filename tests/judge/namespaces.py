"""Gives a trial a network and a /dev/shm of its own, in which it makes those of its machines."""
import os
import pathlib
import subprocess
import sys

_PROBE = "import computer, subprocess, sys; sys.exit(subprocess.call(computer.Computer().command(*sys.argv[1:])))"


def launcher() -> list[str]:
    """The words before a command that gets these, and ends with this program at the latest."""
    return ["unshare", "--net", "--mount", *([] if os.geteuid() == 0 else ["--map-root-user"]),
            "sh", "-c", 'mount -t tmpfs judge /dev/shm && exec "$@"', "sh", "setpriv", "--pdeathsig", "KILL"]


def refusal() -> str | None:
    """Why this system cannot give a machine its network device, its memory or its boot."""
    probe = subprocess.run([*launcher(), sys.executable, "-B", "-c", _PROBE, "ip", "tuntap", "add", "mode", "tun"],
                           env=os.environ | {"PATH": f"{os.environ['PATH']}:/usr/sbin:/sbin"},
                           cwd=pathlib.Path(__file__).parent, capture_output=True, text=True, check=False)
    if probe.returncode == 0:
        return None
    return f"the judge needs network and mount namespaces, and /dev/net/tun: {probe.stderr.strip()}"
