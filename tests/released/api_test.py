"""Programs that were written against the release compile, link and pass with the installed package."""
from case import PREFIX, RELEASE, WORK, Case, free_ports


class Programs(Case):
    def test_they_build_and_pass(self):
        folder = WORK / "api"
        self.build(RELEASE / "api", folder, "-Usynod_DIR", f"-DCMAKE_PREFIX_PATH={PREFIX}")
        self.assertIn(f"synod_DIR:PATH={PREFIX}/", (folder / "CMakeCache.txt").read_text())
        self.call("ctest", "--test-dir", folder, "--output-on-failure", "--no-tests=error", "--timeout", 180,
                  environment={"COMPAT_FIRST_PORT": free_ports(17)[0]}, patience=1800, group=True)
