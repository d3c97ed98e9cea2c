"""Installs the locked packages of a folder of sources."""
import filecmp
import shutil
import subprocess

from support.processes import exclusive


def install(sources, folder):
    """Installs them in `folder`, unless they are there. Returns the value for NODE_PATH."""
    installed = folder.resolve() / "node_modules" / ".installed"
    with exclusive(f"npm-{sources.name}"):  # Cases share the folder.
        if not installed.exists() or not filecmp.cmp(installed, sources / "package-lock.json"):
            folder.mkdir(parents=True, exist_ok=True)
            for name in "package.json", "package-lock.json":
                shutil.copyfile(sources / name, folder / name)
            subprocess.run(["npm", "ci", "--engine-strict", "--ignore-scripts", "--no-audit", "--no-fund"], cwd=folder,
                           check=True, stdout=subprocess.DEVNULL)
            shutil.copyfile(sources / "package-lock.json", installed)
    return str(installed.parent)
