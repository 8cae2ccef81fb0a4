"""scripts/build recovers from a system update, on a small project with a system directory of its own."""
import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

PROJECT = """
cmake_minimum_required(VERSION 4.4)
project(small C)
option(CIRCULA_JEMALLOC "" ON)
find_program(GENERATOR small-generator REQUIRED)
find_library(LIBRARY NAMES libsmall-1.a libsmall-2.a REQUIRED)
add_custom_command(OUTPUT generated.h COMMAND ${GENERATOR} > generated.h DEPENDS ${GENERATOR})
add_executable(small main.c generated.h)
target_include_directories(small SYSTEM PRIVATE ${CMAKE_PREFIX_PATH}/include ${CMAKE_BINARY_DIR})
target_precompile_headers(small PRIVATE <small.h>)
target_link_libraries(small ${LIBRARY})
"""
MAIN = '#include <stdio.h>\n#include <generated.h>\nint main() { printf("%d%d%d", HEADER, COMPILER, GENERATOR); }\n'


class SystemUpdate(unittest.TestCase):
    def setUp(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.clone, self.system, self.packaged_s = folder / "a clone", folder / "usr", 10**9
        (self.clone / "scripts").mkdir(parents=True)
        shutil.copy(Path(__file__).parents[2] / "scripts/build", self.clone / "scripts")
        variables = {"CMAKE_PREFIX_PATH": str(self.system), "CMAKE_C_COMPILER": f"{self.system}/bin/cc"}
        configure = {"name": "release", "generator": "Ninja", "binaryDir": "build/release", "cacheVariables": variables}
        build = {"name": "release", "configurePreset": "release"}
        presets = {"version": 6, "configurePresets": [configure], "buildPresets": [build]}
        (self.clone / "CMakePresets.json").write_text(json.dumps(presets))
        (self.clone / "CMakeLists.txt").write_text(PROJECT)
        self.install("include/small.h", "#define HEADER 1\n")
        self.install("bin/cc", '#!/bin/sh\nexec clang-22 -DCOMPILER=1 "$@"\n')
        self.install("bin/small-generator", "#!/bin/sh\necho '#define GENERATOR 1'\n")
        self.install("lib/libsmall-1.a", "INPUT(-lm)\n")

    def install(self, name: str, text: str) -> None:
        """As with dpkg, the file has the time at which it was packaged."""
        path = self.system / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        path.chmod(0o755)
        self.packaged_s += 1
        os.utime(path, (self.packaged_s, self.packaged_s))

    def upgrade(self, name: str, old: str, new: str) -> None:
        self.install(name, (self.system / name).read_text().replace(old, new))

    def build(self, expected: str | None) -> str:
        """`expected` is the program's output, or None if the build must fail."""
        done = subprocess.run([self.clone / "scripts/build"], capture_output=True, text=True)
        self.assertEqual(done.returncode != 0, expected is None, done.stdout + done.stderr)
        if expected:
            self.assertEqual(subprocess.check_output([self.clone / "build/release/small"], text=True), expected)
        return done.stdout

    def test_rebuilds_after_each_kind_of_update_and_only_then(self) -> None:
        (self.clone / "main.c").write_text("a failed build also leaves a precompiled header")
        configure = "cmake --preset release -DCIRCULA_JEMALLOC=OFF"
        subprocess.run(configure.split(), cwd=self.clone, capture_output=True, check=True)
        self.build(None)
        (self.clone / "main.c").write_text(MAIN)
        self.upgrade("include/small.h", "1", "2")
        self.build("211")
        self.upgrade("bin/cc", "=1", "=2")
        self.build("221")
        self.upgrade("bin/small-generator", "1", "2")
        self.build("222")
        (self.system / "lib/libsmall-1.a").rename(self.system / "lib/libsmall-2.a")
        self.build("222")
        self.assertIn("CIRCULA_JEMALLOC:BOOL=OFF", (self.clone / "build/release/CMakeCache.txt").read_text())

        self.install("include/unrelated.h", "")
        self.assertIn("no work to do", self.build("222"))
        (self.clone / "main.c").write_text(MAIN + "\n")
        self.assertNotIn("cmake_pch", self.build("222"))


unittest.main()
