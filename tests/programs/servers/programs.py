"""Where the programs are, and how the tests of this folder call them."""
import os
import pathlib
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "tests"))
from support.processes import PATIENCE, ProcessCase  # noqa: E402

EXAMPLES, SYNOD = pathlib.Path(os.environ["SYNOD_EXAMPLES"]), os.environ["SYNOD_COMMAND"]
ABCAST = EXAMPLES / "broadcast/synod-abcast"
CALCULATOR = EXAMPLES / "calculator/synod-calculator"
CONSOLE = EXAMPLES / "console/synod-console"
LEDGER = EXAMPLES / "ledger/synod-ledger"


class Case(ProcessCase):
    def call(self, *words, environment=None):
        return subprocess.run([str(word) for word in words], cwd=self.folder, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=PATIENCE, check=False,
                              env=os.environ | (environment or {}))
