"""sanitized.py fails a story on any report, even though the story kills its service and ignores the exit status."""
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SERVICE = """
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
int total = 1, is_done;
void* add(void* unused) {
  ++total;
  __atomic_store_n(&is_done, 1, __ATOMIC_RELAXED);
  return unused;
}
int main(int count, char** words) {
  pthread_t thread;
  pthread_create(&thread, 0, add, 0);
  while (!__atomic_load_n(&is_done, __ATOMIC_RELAXED)) {}
  if (!strcmp(words[2], "race")) ++total;
  pthread_join(thread, 0);
  if (!strcmp(words[2], "bounds")) ((char*)malloc(1))[count] = 0;
  if (!strcmp(words[2], "overflow")) total += 2147483647;
  if (time(0) < 5000000000) abort();
  raise(SIGKILL);
}
"""


class Reports(unittest.TestCase):
    def build(self, sanitizers: str) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(suffix=" build")))
        (self.folder / "bin").mkdir()
        (self.folder / "bin/circula").symlink_to("/bin/true")
        (self.folder / "shift").write_bytes((4 * 10**18).to_bytes(8, sys.byteorder))
        command = f"clang++-22 -g -fsanitize={sanitizers} -fno-sanitize-recover=undefined -o service -x c++ -"
        subprocess.run(command.split(), input=SERVICE, cwd=self.folder, text=True, check=True)

    def expect(self, words: str, status: int, error: str, story_status: int = 0) -> None:
        clock = 'SHIFTED_CLOCK=shift LD_PRELOAD="$SHIFTED_CLOCK_LIBRARY"'  # as in portal_limits.py
        story = f'env -i {clock} "$CIRCULA_BINARY" {words} 2>/dev/null; exit {story_status}'
        command = sys.executable, Path(__file__).with_name("sanitized.py"), "service", "sh", "-c", story
        variables = os.environ | {"CIRCULA_BINARY": "bin/circula"}
        done = subprocess.run(command, cwd=self.folder, env=variables, capture_output=True, text=True)
        self.assertEqual(done.returncode, status, done.stderr)
        self.assertRegex(done.stderr, f"(?s){error}")

    def test_thread_sanitizer(self) -> None:
        self.build("thread")
        self.expect("portal run", 0, "")
        self.expect("portal run", 3, "", story_status=3)
        self.expect("portal race", 1, r"ThreadSanitizer: data race.* add\(void\*\) at ")
        self.expect("node race", 1, "no sanitized process")

    def test_address_and_undefined_behaviour_sanitizers(self) -> None:
        self.build("address,undefined")
        self.expect("connector run", 0, "")
        self.expect("connector bounds", 1, "heap-buffer-overflow.* main at ", story_status=77)
        self.expect("connector overflow", 1, "signed integer overflow")


unittest.main()
