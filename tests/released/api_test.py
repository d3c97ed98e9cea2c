"""Programs that were written against the releases compile, link and pass with the installed package."""
from case import LATEST, PREFIX, RELEASE, WORK, Case, free_ports


class Consumer(Case):
    def build_with_package(self, source, folder):
        self.build(source, folder, "-Usynod_DIR", f"-DCMAKE_PREFIX_PATH={PREFIX}")
        self.assertIn(f"synod_DIR:PATH={PREFIX}/", (folder / "CMakeCache.txt").read_text())


class Programs(Consumer):
    def build_0_2(self):
        self.build_with_package(RELEASE / "api", WORK / "api")

    def test_they_build_and_pass(self):
        self.build_0_2()
        self.call("ctest", "--test-dir", WORK / "api", "--output-on-failure", "--no-tests=error", "--timeout", 180,
                  environment={"COMPAT_FIRST_PORT": free_ports(17)[0]}, patience=1800, group=True)


class WithProgram(Consumer):
    """For the program of ec18c245."""

    def build_program(self):
        self.build_with_package(LATEST / "api", WORK / "api-ec18c245")

    def run_program(self, *words, status=0):
        self.build_program()
        return self.call(WORK / "api-ec18c245/program", *words, status=status,
                         environment={"COMPAT_FIRST_PORT": free_ports(3)[0]}).split()


class Latest(WithProgram):
    def check(self, part):
        self.assertEqual(self.run_program(part)[-1], "passed")

    def test_databases(self):
        self.check("databases")

    def test_settings_streams_feed_and_cancellation(self):
        self.check("server")

    def test_host_of_groups(self):
        self.check("host")

    def test_server_of_groups(self):
        self.check("groups-server")
