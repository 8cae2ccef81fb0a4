#!/usr/bin/env python3
"""A node behind nginx as docs/reference/deployment.md tells operators, with the configuration that stands there.

Only ports, paths and the name are others. nginx is a process of this test, with a directory of its own. Without nginx
the test is skipped.
"""
import contextlib
import json
import random
import re
import shutil
import socket
import subprocess
import sys
from pathlib import Path

from one_node import PATIENCE, connect, eventually, is_ready, make_certificate, one_node, run

PAGE = Path(__file__).resolve().parents[2] / "docs/reference/deployment.md"
NODE_PROXY = (PAGE.parents[2] / "scripts/packaging/node-nginx.conf").read_text()
STATEMENT = "statement", "--account", "--exchange", "@exchange-a", "--json"


def blocks_of_the_manual():
    """What stands there to be copied: node.toml, the site, a command for a certificate, the other way to the node."""
    section = PAGE.read_text().split("\n### A node behind a reverse proxy\n")[1].split("\n### ")[0]
    found = re.findall(r"```(\w+)\n(.*?)```", section, re.S)
    assert [language for language, _ in found] == ["toml", "sh", "nginx"], found
    return [found[0][1], NODE_PROXY, found[1][1], found[2][1]]


def replaced(text, *pairs):
    for old, new in pairs:
        assert old in text, f"the manual has no {old}"
        text = text.replace(old, str(new))
    return text


UNUSED_PORTS = iter(random.SystemRandom().sample(range(16100, 20000), 3900))


def free_port():
    """Below the ephemeral range, so that no client takes the port of a stopped service."""
    for port in UNUSED_PORTS:
        with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", port)):
            return port


@contextlib.contextmanager
def nginx(directory, site):
    folders = "".join(f"{kind}_temp_path {directory}/{kind}; "
                      for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    file = directory / "nginx.conf"
    file.write_text(f"daemon off; pid {directory}/nginx.pid; events {{}}\nhttp {{ access_log off; {folders}\n{site}}}\n")
    process = subprocess.Popen(["nginx", "-p", directory, "-e", "stderr", "-c", file])
    try:
        yield
    finally:
        process.terminate()
        process.wait(PATIENCE)


class Client:
    """Who knows the proxy alone."""

    def __init__(self, node, port, trusted):
        self.node, self.port, self.trusted, self.url = node, port, trusted, f"https://localhost:{port}"

    def run(self, member, *words, expected=0):
        return run(*words, "--home", self.node.homes / member, "--url", self.url, expected=expected,
                   SSL_CERT_FILE=str(self.trusted))

    def wait(self):
        eventually("/readyz answers through the proxy", lambda: is_ready(self.port, self.trusted))

    def check(self):
        self.wait()
        assert json.loads(self.run("vendor-b", *STATEMENT))
        print("ok    a vendor logs in and reads its statement", flush=True)
        with contextlib.closing(connect(self.port, self.trusted)) as listening:
            listening.request("GET", "/v1/events?after=latest", headers={"Accept": "text/event-stream"})
            events = listening.getresponse()
            assert events.status == 200, events.read()
            self.run("exchange-a", "submit", "org", "update", "--name", "Another name")
            while not events.readline().startswith(b"event: "):
                pass
        print("ok    an event comes while its stream is open", flush=True)


def main():
    if not shutil.which("nginx"):
        print("SKIPPED: nginx is not installed: scripts/setup test-all")
        return 77
    toml, site, _, other_machine = blocks_of_the_manual()
    with one_node() as node:
        trusted, key = make_certificate(node.directory, "proxy", "localhost")
        client = Client(node, free_port(), trusted)
        site = replaced(site, ("listen [::]:443 ssl;", ""))
        site = replaced(site, ("listen 443", f"listen 127.0.0.1:{client.port}"),
                        ("/etc/letsencrypt/live/ledger.example.org/fullchain.pem", trusted),
                        ("/etc/letsencrypt/live/ledger.example.org/privkey.pem", key),
                        ("ledger.example.org", "localhost"), ("127.0.0.1:8400", f"127.0.0.1:{node.port}"))
        with nginx(node.directory, site):
            with node.running():
                client.wait()
                said = client.run("vendor-b", *STATEMENT, expected=5)
                assert f'http.origin = \\"{client.url}\\"' in said, said
                print("ok    a node that was not told of the proxy says what it lacks", flush=True)
            node.configure(replaced(toml[toml.index("[http]"):], ("https://ledger.example.org", client.url)))
            with node.running():
                client.check()

        served, served_key = make_certificate(node.directory, "node-https", "circula-node")
        node.configure(f'certificate = "{served}"\nprivate_key = "{served_key}"\n')
        site = replaced(site, (f"        proxy_pass http://127.0.0.1:{node.port};\n", replaced(
            other_machine, ("10.0.0.7:8400", f"127.0.0.1:{node.port}"), ("/etc/nginx/node-https.pem", served))))
        print("with TLS between proxy and node:", flush=True)
        with nginx(node.directory, site), node.running():
            client.check()
    return 0


if __name__ == "__main__":
    sys.exit(main())
