"""Interrupts processes at chosen system calls, with strace's fault injection."""
import itertools
import os
import signal
import subprocess
import unittest
from collections.abc import Callable

from connector_market import ENVIRONMENT
from one_node import PATIENCE, circula

# A kill precedes its call, so a file that was just created is seen at its first write or sync.
WRITES = """write pwrite64 writev copy_file_range ftruncate fsync fdatasync syncfs utimensat
            mkdir mkdirat link linkat rename renameat renameat2 unlink unlinkat rmdir""".split()


def killing(call: str, n: int) -> list[str]:
    """strace counts each call separately, in each thread. With `?`, it ignores one that the architecture lacks."""
    return ["strace", "-f", "-o", os.devnull, f"--trace=?{call}", f"--inject=?{call}:signal=KILL:when={n}"]


def kill_at_every_write(is_killed: Callable[[list[str]], bool], calls: list[str] = WRITES) -> int:
    """`is_killed` runs an operation under this strace command, and checks the result. Returns the number of kills."""
    kills = 0
    for call in calls:
        for n in itertools.count(1):
            try:
                if not is_killed(killing(call, n)):
                    break
            except AssertionError as failure:
                failure.add_note(f"with a kill at call {n} of {call}")
                raise
            kills += 1
    print(f"{kills} kills")
    return kills


def is_command_killed(strace: list[str], *words: object) -> bool:
    command = [*strace, circula, *map(str, words), "--json", "--quiet"]
    done = subprocess.run(command, env=ENVIRONMENT, capture_output=True, text=True, timeout=PATIENCE)
    assert done.returncode in (0, -signal.SIGKILL), f"exit {done.returncode}\n{done.stdout}{done.stderr}"
    return done.returncode != 0


def is_server_killed(strace: list[str], server: subprocess.Popen[bytes], operation: Callable[[], object]) -> bool:
    """Attaches to a running server, so that the calls of its start do not count."""
    with subprocess.Popen([*strace, "-p", str(server.pid)], stderr=subprocess.PIPE, text=True) as tracer:
        try:
            if "attached" not in (message := tracer.stderr.readline()):
                raise unittest.SkipTest(f"this system does not let strace attach: {message}")
            operation()
            return False
        except ConnectionError:
            assert server.wait(PATIENCE) == -signal.SIGKILL
            return True
        finally:
            tracer.terminate()
