"""Runs `circula feed`, directly or through a dishonest node."""
import contextlib
import http.server
import json
import signal
import subprocess
import threading

from feed_totals import voter_client
from one_node import PATIENCE, circula, eventually, run


def feed(market, *words, who="regulator", expected=0, **variables):
    return run("feed", "--once", "--home", market.net / "homes" / who, *words, expected=expected, **variables)


@contextlib.contextmanager
def following(market, url):
    command = [circula, "feed", "--home", market.net / "homes/regulator", "--to", url]
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True, env={}) as process:
        try:
            yield process
            assert process.poll() is None, process.stderr.read()
        finally:
            process.kill()


def await_message(process, text):
    signal.signal(signal.SIGALRM, signal.default_int_handler)
    signal.alarm(PATIENCE)
    assert any(text in line for line in process.stderr), f"the feed ended with {process.wait()} before: {text}"
    signal.alarm(0)


def register(market, title):
    return market.submit("provider", "asset", "--title", title, "--content", market.file(title))


def await_title(database, asset, title):
    query = f"SELECT name FROM titles WHERE id = '{asset}'"
    eventually(f"the database has {title}", lambda: database.rows(query) == [{"name": title}])


@contextlib.contextmanager
def altering(market, alter, who="regulator", limit=10000):
    """A dishonest node: it accepts any login, and relays the voter's pages of changes through `alter`."""
    node = voter_client(market, who)

    class Proxy(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            if self.path.startswith(("/v1/proofs/", "/tile/")):  # public, and verified byte for byte
                return self.respond(200, node.ask("GET", self.path).body)
            page = node.json(self.path.replace("limit=10000", f"limit={limit}"))
            if self.path == "/v1/session/challenge":
                page["origin"] = "http://" + self.headers["Host"]
            if self.path.startswith("/v1/changes"):
                alter(page)
            self.respond(200, page)

        def do_POST(self):
            self.rfile.read(int(self.headers["Content-Length"]))
            self.respond(201, {"token": "any"})

        def respond(self, status, page):
            body = page if isinstance(page, bytes) else json.dumps(page).encode()
            self.send_response_only(status)
            self.send_header("Content-Length", len(body))
            self.end_headers()
            self.wfile.write(body)

    with http.server.HTTPServer(("127.0.0.1", 0), Proxy) as proxy:
        threading.Thread(target=proxy.serve_forever, args=[0.01], daemon=True).start()
        try:
            yield f"http://127.0.0.1:{proxy.server_port}"
        finally:
            proxy.shutdown()
