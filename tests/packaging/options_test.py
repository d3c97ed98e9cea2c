#!/usr/bin/env python3
"""Each CMake option takes effect or causes a warning, and a build without a type is optimised. It only configures."""
import pathlib
import re
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
# The options, and the warning that they cause.
IGNORED = {
    "SYNOD_DECORATIONS=delegation,window SYNOD_LEASES=ON SYNOD_WINDOW=OFF SYNOD_GROUPS=ON": [
        "SYNOD_LEASES=ON has no effect, because SYNOD_DECORATIONS does not name leases. Add it to that list.",
        "SYNOD_DECORATIONS names window, which is not built, because SYNOD_WINDOW is OFF.",
        "SYNOD_GROUPS=ON has no effect, because the decoration membership is not built."],
    "SYNOD_FUZZ=ON SYNOD_TEST_FLAGS=-O0 SYNOD_PROGRAM_FLAGS=-O1 SYNOD_INSTALL=OFF SYNOD_SHARED=ON": [
        "SYNOD_FUZZ=ON has no effect, because it needs SYNOD_TESTS.",
        "SYNOD_TEST_FLAGS=-O0 has no effect, because it needs SYNOD_TESTS.",
        "SYNOD_PROGRAM_FLAGS=-O1 has no effect, because it needs SYNOD_EXAMPLES or SYNOD_TESTS.",
        "SYNOD_SHARED=ON has no effect, because it needs SYNOD_INSTALL."],
    "SYNOD_EXAMPLES=ON SYNOD_CONFIG=OFF SYNOD_UNOPTIMISED=synod_hots SYNOD_TLS=flase SYNOD_WERROR=of": [
        "SYNOD_EXAMPLES=ON has no effect, because the examples need SYNOD_CONFIG, and so spdlog and toml++.",
        "SYNOD_UNOPTIMISED names synod_hots, which is no target of this build.",
        "SYNOD_TLS=flase counts as ON. Give AUTO, ON or OFF.",
        "SYNOD_WERROR=of counts as ON. Give ON or OFF."],
    "SYNOD_TLS= SYNOD_DECORATIONS= SYNOD_SQLITE=auto CMAKE_BUILD_TYPE=Relase STORE_TESTS=ON SYNOD_EXAMPLES=ON": [
        "SYNOD_TLS is empty, which counts as OFF. Give AUTO, ON or OFF.",
        "SYNOD_DECORATIONS is empty, which counts as none. Give all, recommended, none, or a list of names.",
        "STORE_TESTS has no effect in Synod's build. SYNOD_TESTS builds the store's tests.",
        "CMAKE_BUILD_TYPE=Relase has no flags, so the build is not optimised. "
        "Give Release, RelWithDebInfo, Debug, MinSizeRel or None."],
}


class Options(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))

    def configure(self, options="", source=ROOT, *words):
        """The warnings, and the rules of the build."""
        build = self.folder / source.name
        # One folder for all, so that CMake examines the compiler only once.
        command = ["cmake", "-S", source, "-B", build, "-G", "Ninja", "-Wno-author", "-USYNOD_*", "-USTORE_*",
                   "-DCMAKE_BUILD_TYPE=", "-DCMAKE_CXX_FLAGS=", "-DSYNOD_TESTS=OFF",
                   "-DSYNOD_EXAMPLES=OFF", *words]
        done = subprocess.run([*command, *(f"-D{each}" for each in options.split())], capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.printed = done.stdout
        warnings = re.findall(r"(?m)^CMake Warning.*\n((?:  .*\n)+)", done.stderr)
        return [" ".join(each.split()) for each in warnings], (build / "build.ninja").read_text()

    def test_an_option_without_effect_causes_a_warning(self):
        for options, expected in IGNORED.items():
            with self.subTest(options):
                self.assertCountEqual(self.configure(options)[0], expected)

    def test_a_list_of_decorations_is_optimised_and_causes_none(self):
        warnings, rules = self.configure("SYNOD_DECORATIONS=delegation,leases, SYNOD_LEASES=ON SYNOD_WINDOW=OFF")
        self.assertEqual((warnings, " -O3" in rules), ([], True))
        self.assertEqual([f"libsynod_{name}.a" in rules for name in ("delegation", "leases", "window", "groups")],
                         [True, True, False, False])

    def test_the_recommended_decorations_can_be_named_and_the_choice_is_printed(self):
        self.assertEqual(self.configure("SYNOD_DECORATIONS=recommended,autofill SYNOD_WINDOW=OFF SYNOD_TLS=OFF")[0], [])
        self.assertRegex(self.printed,
                         r"decorations: autofill, catch_up, .* \(left out: master_leases, snapshots, window\)")
        self.assertRegex(self.printed, r"optional parts: .*groups.* \(left out: .*tls")

    def test_the_optimisation_that_a_user_chooses_stays(self):
        for options in ("CMAKE_BUILD_TYPE=Debug", "CMAKE_CXX_FLAGS=-O0"):
            with self.subTest(options):
                self.assertEqual(re.findall(r" -O[1-3]", self.configure(options)[1]), [])

    def test_a_project_around_synod_keeps_its_build_type_and_its_variables_count(self):
        source = self.folder / "source/outer"
        source.mkdir(parents=True)
        (source / "CMakeLists.txt").write_text(
            "cmake_minimum_required(VERSION 3.16)\nproject(outer CXX)\nset(SYNOD_GROUPS OFF)\nset(SYNOD_TLS OFF)\n"
            f'set(SYNOD_WINDOW OFF)\nadd_subdirectory("{ROOT}" synod)\n')
        warnings, rules = self.configure(source=source)
        self.assertEqual((warnings, re.findall(r" -O[1-3]", rules)), ([], []))
        self.assertEqual([f"libsynod_{name}.a" in rules for name in ("leases", "window", "groups", "tls")],
                         [True, False, False, False])


if __name__ == "__main__":
    unittest.main()
