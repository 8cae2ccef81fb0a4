"""Three members of etcd, as Debian has it and with its defaults."""
import contextlib
import json
import os
import shutil
import socket
import subprocess
import time
import urllib.request

from benchmark import processes

UNPACKED = "build/etcd"
START_PATIENCE_S = 30


def program():
    """Unpacked and not installed: Debian would start it as a service."""
    path = shutil.which("etcd") or f"{UNPACKED}/usr/bin/etcd"
    if not os.path.exists(path):
        os.makedirs(UNPACKED, exist_ok=True)
        subprocess.run(["apt-get", "-qq", "download", "etcd-server"], cwd=UNPACKED, stderr=subprocess.DEVNULL, check=True)
        package = next(name for name in os.listdir(UNPACKED) if name.endswith(".deb"))
        subprocess.run(["dpkg-deb", "-x", package, "."], cwd=UNPACKED, check=True)
    return os.path.abspath(path)


def version():
    return subprocess.run([program(), "--version"], stdout=subprocess.PIPE, check=True).stdout.decode().split()[2]


def free_ports(count):
    with contextlib.ExitStack() as sockets:
        taken = [sockets.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(count)]
        return [each.getsockname()[1] for each in taken]


class Etcd:
    def __init__(self, place):
        ports = free_ports(6)
        self.endpoints = [f"127.0.0.1:{port}" for port in ports[:3]]
        peers = [f"http://127.0.0.1:{port}" for port in ports[3:]]
        members = ",".join(f"n{at}={peer}" for at, peer in enumerate(peers))
        self.members = []
        for at, (endpoint, peer) in enumerate(zip(self.endpoints, peers)):
            client = f"http://{endpoint}"
            self.members.append(subprocess.Popen(  # pylint: disable=consider-using-with
                [program(), "--name", f"n{at}", "--data-dir", f"{place}/{at}", "--initial-cluster", members,
                 "--initial-advertise-peer-urls", peer, "--listen-peer-urls", peer,
                 "--advertise-client-urls", client, "--listen-client-urls", client],
                stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True))

    def __enter__(self):
        try:
            for endpoint in self.endpoints:
                self._wait_for(endpoint)
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        for member in self.members:
            member.kill()  # what it has written is removed
        for member in self.members:
            member.wait()

    @staticmethod
    def _wait_for(endpoint):
        deadline = time.monotonic() + START_PATIENCE_S
        while True:
            with contextlib.suppress(OSError, ValueError):
                with urllib.request.urlopen(f"http://{endpoint}/health", timeout=2) as answer:
                    if json.load(answer).get("health") == "true":
                        return
            if time.monotonic() > deadline:
                raise TimeoutError(f"etcd at {endpoint} was not ready in {START_PATIENCE_S} s")
            time.sleep(0.1)

    def pids(self):
        return [member.pid for member in self.members]

    def load(self, way, seconds):
        """As `circula bench --json` answers."""
        before = sum(map(processes.cpu_seconds, self.pids()))
        done = subprocess.run(["build/optimised/bin/circula-etcd-load", ",".join(self.endpoints), str(way.clients),
                               str(way.batch), str(seconds)], stdout=subprocess.PIPE, check=True)
        answer = json.loads(done.stdout)
        spent = sum(map(processes.cpu_seconds, self.pids())) - before
        answer["cpu_us_per_record_and_node"] = spent * 1e6 / answer["acknowledged"] / len(self.members)
        return answer
