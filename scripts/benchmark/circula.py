"""Three voters of Circula, new ones or with a ledger that was made in one process."""
import json
import os
import subprocess
import time
from pathlib import Path

BUILT = os.path.abspath(os.environ.get("CIRCULA_BIN", "build/optimised/bin"))
CIRCULA = f"{BUILT}/circula"
COLUMNS = ("records", "executing_us", "flushing_us", "background_us", "all_us", "longest_ms", "written", "memory_mib")


def grow(place, records, *options):
    """Makes the ledger, unless it has been made there; what a record took as it grew, a row for each line of circula-grow."""
    growth = f"{place}/growth.txt"
    if not os.path.exists(growth):
        lines = []
        with subprocess.Popen([f"{BUILT}/circula-grow", place, str(records), *options], stdout=subprocess.PIPE, text=True) as making:
            for line in making.stdout:
                print(f"    {line}", end="", flush=True)
                lines.append(line)
        if making.returncode:
            raise subprocess.CalledProcessError(making.returncode, making.args)
        with open(growth, "w", encoding="utf-8") as file:
            file.writelines(lines)
    with open(growth, encoding="utf-8") as file:
        return [dict(zip(COLUMNS, map(float, line.split()))) for line in file if line.split()[0].isdigit()]


class Circula:
    def __init__(self, place, views=True):
        """`views`: whether the voters have them."""
        self.place = place
        self.views = views

    def _run(self, *words):
        # Contexts of whoever calls this stay as they are.
        home = {**os.environ, "CIRCULA_HOME": f"{self.place}/homes/bench"}
        done = subprocess.run([CIRCULA, *words, "--dir", self.place, "--json", "--quiet"], env=home,
                              stdout=subprocess.PIPE, check=True)
        return json.loads(done.stdout)

    def _nodes(self):
        return json.loads(Path(self.place, "cluster.json").read_text(encoding="utf-8"))["nodes"]

    def _configure(self):
        off = "views = false\n"
        for folder in self.folders():
            config = Path(folder, "node.toml")
            config.write_text(("" if self.views else off) + config.read_text(encoding="utf-8").removeprefix(off), encoding="utf-8")

    def __enter__(self):
        try:
            if not os.path.exists(f"{self.place}/cluster.json"):
                self._run("up", "--voters", "3", "--learners", "0")
                self._run("down")
            self._configure()
            self._run("up")
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        if os.path.exists(f"{self.place}/cluster.json"):
            self._run("down")

    def start_again(self):
        """The seconds of the start."""
        self._run("down")
        began = time.monotonic()
        self._run("up")
        return time.monotonic() - began

    def url(self):
        return f"http://127.0.0.1:{self._nodes()[0]['http_port']}"

    def folders(self):
        return [f"{self.place}/{node['id']}" for node in self._nodes() if node["voter"]]

    def pids(self):
        pids = []
        for folder in self.folders():
            with open(f"{folder}/node.pid", encoding="utf-8") as file:
                pids.append(int(file.read().split()[0]))
        return pids

    def load(self, way, seconds):
        """The answer of `circula bench`, which fails when an acknowledged record is missing anywhere."""
        return self._run("bench", "--clients", str(way.clients), "--records-per-envelope", str(way.batch),
                         "--seconds", str(seconds))

    def trade(self, records):
        """The mix, on the assets that are there and on new ones: its records a second, of the last 100,000 at the most."""
        fed = subprocess.run([f"{BUILT}/circula-feed", self.place, str(records)], stdout=subprocess.PIPE, text=True, check=True)
        return float(fed.stdout.splitlines()[-1].split()[1])

    def load_steadily(self, rate, seconds):
        return self._run("bench", "--rate", str(rate), "--seconds", str(seconds))
