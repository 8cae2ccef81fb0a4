"""A local chain with a scripted clock, which admits further institutions and members as the manual describes."""
import contextlib
import json
import os
import signal
import sys
import tempfile
from pathlib import Path

from api_client import Client, KeyFile
from one_node import circula, eventually, run
from whole_market import Market

sys.path.append(str(Path(__file__).parent.parent / "vectors"))
import formats  # noqa: E402


class GrowingMarket(Market):
    def __init__(self, directory):
        super().__init__(directory)
        self.nodes = dict(enumerate(json.loads((self.net / "cluster.json").read_text())["nodes"], 1))
        self.oids = json.loads((self.home("provider") / "aliases.json").read_text())
        self.port = self.nodes[1]["http_port"]  # of the node that every home uses

    def home(self, who):
        return self.net / "homes" / who

    def options(self, who, words):
        return [*words, "--home", self.home(who), *([] if "--url" in words else ["--url", self.url()])]

    def url(self, port=None):
        return f"http://127.0.0.1:{port or self.port}"

    def text(self, who, *words):
        return super().text("", *self.options(who, words))

    def output(self, who, *words, expected=0):
        """Both streams."""
        return run(*self.options(who, words), expected=expected)

    def key(self, who, usage="officer"):
        return KeyFile(self.home(who) / f"keys/{usage}.pem")

    def client(self, who=None):
        return Client(self.port, who and self.key(who))

    def create_home(self, name, kind):
        number = f"91350100MA{len(self.oids):07}"
        self.oids[name] = number + formats.gb32100_check(number)
        self.run(name, "org", "init", "--name", f"{name} Ltd", "--oid", self.oids[name], "--kind", kind)
        chain = json.loads((self.home("bank") / "settings.json").read_text())["chain_id"]
        self.run(name, "context", "set", "--node", self.url(), "--chain", chain, "--trust", "../../policy.txt")
        self.run(name, "context", "set", "--clock", "scripted")
        for home in (self.net / "homes").iterdir():
            (home / "aliases.json").write_text(json.dumps(self.oids))

    def decide(self, proposer, *words):
        """Has a proposal signed by the officers that its draft requires."""
        draft = self.file("").with_suffix(".json")
        self.run(proposer, *words, "-o", draft)
        required = [one["key"] for one in json.loads(draft.read_text())["required"]]
        for home in (self.net / "homes").iterdir():
            if self.key(home.name).public.hex() in required:
                self.run(home.name, "sign", draft, "--yes")
        self.run(proposer, "submit", draft)

    def admit_institution(self, name, kind):
        self.create_home(name, kind)
        self.decide("exchange-a", "decide", "admit", self.home(name) / "member.json")

    def admit_member(self, exchange, name, kind):
        self.create_home(name, kind)
        key = self.run(name, "key", "show", "officer", "--possession", self.oids[name])
        member = ["--oid", self.oids[name], "--name", f"{name} Ltd", "--kind", kind]
        self.submit(exchange, "org", "register", *member, "--first-key", key["key"], "--possession", key["possession"])
        for usage in "cdo", "finance", "finance-2":
            self.submit(name, "key", "add", usage)

    def list_product(self, title, *options):
        """Of "provider", at 1,000.00, with 30% for "vendor-b". Returns the ids."""
        terms = ["--price", "1000.00", "--share", "@vendor-b=30%", "--exchange", "@exchange-a", *options]
        sale = ["sell", self.file(f"data {self.files}"), "--title", title, *terms]
        return json.loads(
            Market.text(
                self,
                "provider",
                *sale,
                "--with",
                "registrar,vendor-b,exchange-a",
                "--url",
                self.url(),
                "--yes",
                "--json",
            )
        )

    def deposit(self, member, amount, reference):
        options = ["--amount", amount, "--reference", reference, "--value-date", "2026-04-27"]
        return self.submit("bank", "funds-in", f"@{member}", "--exchange", "@exchange-a", *options)

    def contract(self, listing, buyer):
        order = self.submit(buyer, "order", "place", listing, "--purpose", "research", "--through", "2029-12-31")
        self.submit("provider", "order", "accept", order)
        terms = [
            "--acts",
            "derive",
            "--through",
            "2029-12-31",
            "--instalment",
            "1000.00@2028-12-31",
            "--acceptance-days",
            5,
        ]
        papers = ["--forum", "@arbitrator", "--text", self.file("contract")]
        return self.agree(["provider", buyer, "exchange-a"], "contract", "sign", order, *terms, *papers)

    def reload(self, node, event="reloaded"):
        log = self.net / f"{node}/node.log"
        before = log.read_text().count(f'"{event}"')
        os.kill(int((self.net / f"{node}/node.pid").read_text()), signal.SIGHUP)
        eventually(f"node {node} logs {event}", lambda: log.read_text().count(f'"{event}"') > before)


@contextlib.contextmanager
def growing_market(voters=1, learners=0, clock=("--clock", "scripted", "--time", "2026-04-28T08:00:00+08:00")):
    scratch = Path(circula).parent.parent / "scratch"
    scratch.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=scratch, prefix="market-") as name:
        founder = Market(Path(name))
        founder.run("", "up", "--dir", founder.net, "--voters", voters, "--learners", learners, *clock)
        try:
            yield GrowingMarket(Path(name))
        finally:
            founder.run("", "down", "--dir", founder.net)
