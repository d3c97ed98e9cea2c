"""The Conan 2 recipe. docs/how-to/install.md says how to use it, and how far we have tried it."""
import os
import re

from conan import ConanFile
from conan.errors import ConanInvalidConfiguration
from conan.tools.build import check_min_cppstd
from conan.tools.cmake import CMake, CMakeDeps, CMakeToolchain, cmake_layout
from conan.tools.files import copy, load, rmdir

required_conan_version = ">=2"


class Synod(ConanFile):
    name = "synod"
    description = "Multi-Paxos for C++23"
    license = "MIT"
    package_type = "static-library"
    settings = "os", "arch", "compiler", "build_type"
    options = {"tls": [True, False], "monitor": [True, False], "command": [True, False], "config": [True, False],
               "http": [True, False]}
    default_options = {"tls": False, "monitor": False, "command": False, "config": False, "http": False}
    exports_sources = "CMakeLists.txt", "LICENSE", "README.md", "CHANGELOG.md", "core/*", "decorations/*", "docs/*"

    def set_version(self):
        header = load(self, os.path.join(self.recipe_folder, "core/include/synod/release.hpp"))
        self.version = re.search(r'kRelease = "(.*)"', header)[1]

    def requirements(self):
        linked = ["abseil/[>=20220623.1]", "asio/[>=1.22.1 <2]", "cereal/[>=1.3.2 <2]", "isa-l/[>=2.30.0 <3]"]
        if self.options.tls or self.options.http:
            linked += ["openssl/[>=3 <4]"]
        if self.options.http:
            linked += ["simdjson/[>=3.0.1 <5]"]
        if self.options.monitor:
            linked += ["prometheus-cpp/[>=1.0.1 <2]", "libmicrohttpd/[>=0.9.75 <2]"]
        if self.options.config:
            linked += ["spdlog/[>=1.10.0 <2]", "tomlplusplus/[>=3.3.0 <4]"]
        self.requires("cli11/[>=2.1.2 <3]")
        for reference in linked:
            # find_package(synod) looks for all of them, and for their headers.
            self.requires(reference, transitive_headers=True, transitive_libs=True)
        if self.options.http:
            self.requires("boost/[>=1.74.0 <2]", options={"header_only": True})
        if self.options.command:
            self.requires("nlohmann_json/[>=3.11.2 <4]")

    def validate(self):
        if self.settings.os != "Linux":
            raise ConanInvalidConfiguration("Synod needs Linux")
        check_min_cppstd(self, 23)

    def layout(self):
        cmake_layout(self, build_folder="build/conan")

    def generate(self):
        toolchain = CMakeToolchain(self)
        toolchain.cache_variables.update(
            SYNOD_TESTS=False, SYNOD_EXAMPLES=False, SYNOD_SHARED=False, SYNOD_TLS=bool(self.options.tls),
            SYNOD_MONITOR=bool(self.options.monitor), SYNOD_COMMAND=bool(self.options.command),
            SYNOD_HTTP=bool(self.options.http),
            SYNOD_CONFIG=bool(self.options.config), SYNOD_SQLITE=False, SYNOD_ROCKSDB=False, SYNOD_IO_URING=False)
        toolchain.generate()
        CMakeDeps(self).generate()

    def build(self):
        cmake = CMake(self)
        cmake.configure()
        cmake.build()

    def package(self):
        CMake(self).install()
        rmdir(self, os.path.join(self.package_folder, "share"))
        copy(self, "LICENSE", self.source_folder, os.path.join(self.package_folder, "licenses"))

    def package_info(self):
        # Consumers read Synod's own CMake files, so this recipe need not repeat the list of libraries.
        self.cpp_info.set_property("cmake_find_mode", "none")
        self.cpp_info.builddirs = ["lib/cmake/synod"]
