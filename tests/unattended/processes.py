"""Long-running programs, with their logs and their use of memory and open files."""
import contextlib
import os
import re
import signal
import subprocess
from collections.abc import Iterator
from pathlib import Path

from clock import wait_until
from network import Authority, ask
from one_node import PATIENCE


class Machine(contextlib.ExitStack):
    """Owns the files and processes of a run."""

    def __init__(self, directory: Path, authority: Authority) -> None:
        super().__init__()
        self.directory, self.authority, self.logs = directory, authority, directory / "log"
        self.processes: list[Process] = []
        (self.logs / "nginx").mkdir(parents=True)

    def inspect(self) -> None:
        for process in self.processes:
            if process.is_up:
                process.sample()


class Process:
    """Starts at once. Nothing restarts it if it exits."""

    memory_slack_mib, open_files_slack = 8, 8

    def __init__(self, machine: Machine, name: str, *command: object) -> None:
        self.name, self.command, self.log = name, list(map(str, command)), machine.logs / f"{name}.log"
        self.start()
        machine.processes.append(self)
        machine.callback(self.kill)

    def start(self) -> None:
        with self.log.open("a") as log:
            self.child = subprocess.Popen(self.command, stdout=log, stderr=log)
        self.is_up = True
        self.memory_mib: list[float] = []
        self.open_files: list[int] = []

    def stop(self, how: signal.Signals = signal.SIGTERM) -> None:
        self.is_up = False
        self.child.send_signal(how)
        self.child.wait(PATIENCE)

    def kill(self) -> None:
        self.stop(signal.SIGKILL)

    def reload(self) -> None:
        self.child.send_signal(signal.SIGHUP)

    @contextlib.contextmanager
    def hung(self) -> Iterator[None]:
        self.is_up = False
        self.child.send_signal(signal.SIGSTOP)
        yield
        self.child.send_signal(signal.SIGCONT)
        self.is_up = True

    def is_running(self) -> bool:
        assert self.child.poll() is None, f"{self.name} exited with {self.child.returncode}"
        return True

    def await_ready(self, url: str) -> None:
        wait_until(f"{self.name} is ready", lambda: self.is_running() and ask(f"{url}/readyz").status == 200)

    def sample(self) -> None:
        assert self.is_running()
        status = Path(f"/proc/{self.child.pid}/status").read_text()
        self.memory_mib.append(int(re.findall(r"RssAnon:\s*(\d+)", status)[0]) / 1024)
        self.open_files.append(len(os.listdir(f"/proc/{self.child.pid}/fd")))


class Nginx(Process):
    """As in Debian's nginx.conf, a site inherits an access log and an error log."""

    def __init__(self, machine: Machine, name: str, site: str) -> None:
        home = machine.directory / name
        home.mkdir()
        self.pid_file = home / "nginx.pid"
        folders = "".join(f"{one}_temp_path {one};\n" for one in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        http = f"access_log /var/log/nginx/access.log;\n{folders}{site}".replace("/var/log", str(machine.logs))
        (home / "nginx.conf").write_text(f"daemon off;\npid {self.pid_file};\nevents {{}}\nhttp {{\n{http}}}\n")
        super().__init__(machine, name, "nginx", "-p", home, "-e", "stderr", "-c", "nginx.conf")

    def start(self) -> None:
        super().start()
        wait_until(f"{self.name} listens", lambda: self.is_running() and self.pid_file.exists())

    def kill(self) -> None:
        """SIGKILL would leave its worker running."""
        self.stop()
