"""A chain of one voter for stories about how a node is run: its configuration, its process, its clients."""
import contextlib
import http.client
import json
import os
import signal
import ssl
import subprocess
import tempfile
import time
from pathlib import Path

PATIENCE = 120  # seconds; no verdict depends on how fast the machine is
circula = os.environ["CIRCULA_BINARY"]


def run(*words, expected=0, **variables):
    done = subprocess.run([circula, *map(str, words)], capture_output=True, text=True, timeout=2 * PATIENCE,
                          env={"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "CIRCULA_ABORT_ON_RULE_FAULT": "1",
                               **variables})
    assert done.returncode == expected, f"{words}: exit {done.returncode}\n{done.stdout}{done.stderr}"
    return done.stdout + done.stderr


def eventually(what, condition):
    until = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < until, f"not in {PATIENCE} s: {what}"
        time.sleep(0.05)
    print(f"ok    {what}", flush=True)


def make_certificate(directory, name, host):
    """Its two files, the certificate's own first."""
    files = directory / f"{name}.pem", directory / f"{name}.key"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                    "-days", "2", "-subj", f"/CN={host}", "-addext", f"subjectAltName=DNS:{host}",
                    "-out", files[0], "-keyout", files[1]], check=True, capture_output=True)
    return files


def connect(port, trusted=None):
    """To localhost; over TLS when there is a certificate to trust."""
    if trusted is None:
        return http.client.HTTPConnection("localhost", port, timeout=PATIENCE)
    context = ssl.create_default_context(cafile=trusted)
    return http.client.HTTPSConnection("localhost", port, timeout=PATIENCE, context=context)


def is_ready(port, trusted=None):
    with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(connect(port, trusted)) as asking:
        asking.request("GET", "/readyz")
        return asking.getresponse().status == 200
    return False


class OneNode:
    """Not running yet."""

    def __init__(self, directory):
        self.directory = directory
        self.homes = directory / "net/homes"
        self.config = directory / "net/1/node.toml"
        self.log = directory / "node.log"
        cluster = "--dir", directory / "net"
        run("up", *cluster, "--voters", 1, "--learners", 0, CIRCULA_HOME=str(directory))
        run("down", *cluster)
        self.port = json.loads((directory / "net/cluster.json").read_text())["nodes"][0]["http_port"]
        self.process = None

    def configure(self, text):
        self.config.write_text(self.config.read_text() + "\n" + text)

    @contextlib.contextmanager
    def running(self):
        with open(self.log, "a") as log:
            self.process = subprocess.Popen([circula, "node", "run", "--config", self.config], stdout=log, stderr=log)
        try:
            yield
        finally:
            self.process.send_signal(signal.SIGTERM)
            assert self.process.wait(PATIENCE) == 0, self.log.read_text()[-3000:]

    def said(self, event):
        """The lines of the log about it."""
        text = self.log.read_text() if self.log.exists() else ""
        lines = [json.loads(line) for line in text.splitlines() if line.startswith("{")]
        return [line for line in lines if line["event"] == event]


@contextlib.contextmanager
def one_node():
    scratch = Path(circula).parent.parent / "scratch"
    scratch.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=scratch, prefix="node-") as name:
        yield OneNode(Path(name))
