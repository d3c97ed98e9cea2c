"""Programs that were written against the releases compile, link and pass with the installed package."""
from case import EC18C245, PREFIX, V0_2, V0_3, WORK, Case, free_ports, since


class Consumer(Case):
    def build_with_package(self, source, folder):
        self.build(source, folder, "-Usynod_DIR", f"-DCMAKE_PREFIX_PATH={PREFIX}")
        self.assertIn(f"synod_DIR:PATH={PREFIX}/", (folder / "CMakeCache.txt").read_text())


class Programs(Consumer):
    def build_0_2(self):
        self.build_with_package(V0_2.folder / "api", WORK / "api")

    def test_they_build_and_pass(self):
        self.build_0_2()
        self.call("ctest", "--test-dir", WORK / "api", "--output-on-failure", "--no-tests=error", "--timeout", 180,
                  environment={"COMPAT_FIRST_PORT": free_ports(17)[0]}, patience=1800, group=True)


class WithProgram(Consumer):
    """Each release after 0.2 has one program."""
    release = None

    def program_of(self, release):
        self.build_with_package(release.folder / "api", WORK / f"api-{release.name}")
        return str(WORK / f"api-{release.name}/program")

    def build_programs(self):
        for release in since(EC18C245):
            self.program_of(release)

    def run_program(self, *words, status=0):
        return self.call(self.program_of(self.release), *words, status=status,
                         environment={"COMPAT_FIRST_PORT": free_ports(3)[0]}).split()

    def check(self, part):
        self.assertEqual(self.run_program(part)[-1], "passed")


class Program_ec18c245(WithProgram):
    release = EC18C245

    def test_databases(self):
        self.check("databases")

    def test_settings_streams_feed_and_cancellation(self):
        self.check("server")

    def test_host_of_groups(self):
        self.check("host")

    def test_server_of_groups(self):
        self.check("groups-server")


class Program_0_3(WithProgram):
    release = V0_3

    def test_voter_communicator_skip_and_feed(self):
        self.check("node")

    def test_racks_and_suspended_groups(self):
        self.check("host")
