#!/usr/bin/env python3
"""Four voters whose rules have bugs (with_bugs/rule_book.cpp) keep ordering, restart and pass the audit. A failure that
only one node has stops that node, and names the entry."""
import json
import resource
import shutil
import signal
import subprocess
import tempfile
import urllib.request
from pathlib import Path

from one_node import PATIENCE, circula, eventually, is_ready, run
from whole_market import Market

VOTERS = (1, 2, 3, 4)


class Cluster(Market):
    aborts_on_rule_fault = False

    def __init__(self, directory):
        super().__init__(directory)
        self.processes = {}
        self.run("", "up", "--dir", self.net, "--learners", 0, "--clock", "scripted", "--time", "2026-04-28T08:00:00Z")
        self.run("", "down", "--dir", self.net)
        self.ports = {
            one["id"]: one["http_port"] for one in json.loads((self.net / "cluster.json").read_text())["nodes"]
        }
        assert tuple(self.ports) == VOTERS

    def text(self, who, *words):
        """Everybody uses one node, because another may not have executed the previous record yet."""
        return super().text(who, *words, *(["--url", self.url(1)] if who else []))

    def url(self, node):
        return f"http://127.0.0.1:{self.ports[node]}"

    def start(self, node, failure=""):
        with open(self.directory / f"{node}.log", "w") as log:
            words = [circula, "node", "run", "--config", self.net / f"{node}/node.toml"]
            self.processes[node] = subprocess.Popen(words, stdout=log, stderr=log, env={"PLANTED_FAILURE": failure})

    def start_all(self, failure_of_last=""):
        for node in VOTERS:
            self.start(node, failure_of_last if node == VOTERS[-1] else "")
        eventually("the voters are ready", lambda: all(map(is_ready, self.ports.values())))

    def kill_all(self):
        for process in self.processes.values():
            process.kill()
            process.wait()

    def events(self, node, name):
        lines = (self.directory / f"{node}.log").read_text().split("\n")[:-1]
        return [event for line in lines if line.startswith("{") and (event := json.loads(line))["event"] == name]

    def status(self, node):
        with urllib.request.urlopen(f"{self.url(node)}/v1/status", timeout=PATIENCE) as response:
            return json.load(response)

    def findings(self, node):
        return [one["text"] for one in self.status(node)["findings"] if one["finding"] == "rule_fault"]

    def expect_finding(self, entry, count):
        text = f"a bug in a rule failed log entry {entry}; such entries on this chain: {count}"
        eventually(f"every voter reports: {text}", lambda: all(self.findings(node) == [text] for node in VOTERS))

    def expect_logged(self, activity):
        """The one such event of each voter, which must name the same entry."""

        def of(node):
            return [event for event in self.events(node, "rule_fault") if event["activity"] == activity]

        eventually(f"every voter logs the fault in the {activity}", lambda: all(map(of, VOTERS)))
        (event,) = of(1)
        assert all([other["entry"] for other in of(node)] == [event["entry"]] for node in VOTERS)
        assert event["cause"].endswith(f"planted in a {activity}"), event
        return event

    def attempt(self, member, *words):
        """Runs a command that may fail or warn."""
        command = [circula, *map(str, words), "--home", self.net / "homes" / member, "--url", self.url(1)]
        return subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE, env={})


def funded_contract(cluster):
    """With a hold that expires on 15 May."""
    text = cluster.file("text")
    asset = cluster.submit("provider", "asset", "--title", "Bus GPS", "--content", text)
    cluster.certify(asset)
    product = cluster.submit(
        "provider", "product", "--title", "Index", "--kind", "index", "--input", asset, "--process", text
    )
    cluster.certify(product)
    terms = {
        "rounding": "largest_remainder",
        "steps": [{"split": {"payees": [{"party": "@provider", "share_ppm": 10**6}]}}],
    }
    register = {"version": 1, "product": product, "currency": "CNY", "terms": terms}
    agreement = cluster.submit("provider", "agreement", cluster.file({"register": register}))
    offer = "--exchange", "@exchange-a", "--agreement", agreement, "--price", "10.00", "--offer", text
    listing = cluster.agree(["provider", "exchange-a"], "listing", "list", product, *offer)
    order = cluster.submit("buyer", "order", "place", listing, "--purpose", "research", "--through", "2026-04-30")
    cluster.submit("provider", "order", "accept", order)
    sale = "--acts", "derive", "--through", "2026-12-31", "--instalment", "10.00@2026-04-30", "--acceptance-days", 5
    parties = ["provider", "buyer", "exchange-a"]
    contract = cluster.agree(parties, "contract", "sign", order, *sale, "--forum", "@arbitrator", "--text", text)
    deposit = "--exchange", "@exchange-a", "--amount", "10.00", "--reference", "T-1", "--value-date", "2026-04-28"
    cluster.submit("bank", "funds-in", "@buyer", *deposit)
    cluster.submit("buyer", "hold", "place", contract, "--through", "2026-05-14")
    return contract


def fail_a_record(cluster):
    # A command sends its record despite the dry run if no leader confirms the latest block, as just after a start.
    cluster.submit("broker", "org", "update", "--name", "Sound")
    rename = "submit", "org", "update", "--name", "Faulty"

    def is_dry_run_logged():
        predicted = cluster.attempt("broker", *rename).stderr
        assert "E_RULE_FAULT" in predicted and "nothing was sent" in predicted, predicted
        return any(event["activity"] == "dry run" for event in cluster.events(1, "rule_fault"))

    # A node logs one such fault a second, and can meet the bug in tasks first.
    eventually("the voter logs the fault in the dry run", is_dry_run_logged)
    refused = cluster.attempt("broker", *rename, "--anyway")
    assert refused.returncode == 4 and "E_RULE_FAULT" in refused.stdout + refused.stderr, refused
    event = cluster.expect_logged("record")
    cluster.expect_finding(event["entry"], 1)
    return event


def fail_a_deadline(cluster):
    contract = funded_contract(cluster)
    tasks = cluster.attempt("buyer", "tasks", "--all")
    assert tasks.returncode == 0 and contract[:9] in tasks.stdout and "the list is incomplete" in tasks.stderr, tasks
    assert "the list is incomplete" in cluster.attempt("auditor", "overdue").stderr
    cluster.run("exchange-a", "clock", "advance", "--by", "20d")
    event = cluster.expect_logged("deadline")
    assert event["rule"] == 1901 and cluster.run("buyer", "show", event["subject"])["fields"]["pinned"], event
    cluster.expect_finding(event["entry"], 2)
    return contract, event


def verify_proofs(cluster, record):
    for name, words in ("receipt", ["proof", record]), ("bundle", ["proof", "config/faults"]):
        cluster.run("broker", *words, "-o", f"{name}.json")
        cluster.run("broker", "verify", f"{name}.json")
    account = "--account", "--exchange", "@exchange-a", "--year", 2026
    assert cluster.run("buyer", "statement", *account, "--proof", "statement.json")["closing_minor"] == "1000"
    cluster.run("buyer", "verify", "statement.json")
    assert "config/faults/" in cluster.text("auditor", "feed", "--format", "jsonl", "--once")


def stop_one_node(cluster, deadline):
    def expect_exit(code, logged_codes, *entries):
        def names(event):
            return [event.get(name) for name in ("block", "entry", "record", "rule", "subject")]

        assert cluster.processes[4].wait(PATIENCE) == code
        assert [event["code"] for event in cluster.events(4, "node_stops")] == logged_codes
        assert list(map(names, cluster.events(4, "execution_failed"))) == list(map(names, entries))

    done = cluster.run("broker", "submit", "org", "update", "--name", "Fatal")
    record = {"block": int(done["height"]), "entry": int(done["index"]), "record": done["record"]}
    expect_exit(22, [22], record)
    cluster.start(4)
    eventually("the node is ready", lambda: is_ready(cluster.ports[4]))
    eventually("it has caught up", lambda: int(cluster.status(4)["checkpoint"]["height"]) >= record["block"])
    cluster.processes[4].terminate()
    expect_exit(0, [])
    # Without state/ and index/, the node executes all final blocks again while it starts.
    for failure, *expected in [
        ("memory", 22, [22], record),
        ("storage", 21, [], record),
        ("exception", -signal.SIGABRT, [134], record),
        ("abort", -signal.SIGABRT, [134], record),
        ("segfault", -signal.SIGSEGV, [139], record),
        ("deadline", -signal.SIGABRT, [134], deadline),
        ("memory elsewhere", 22, [22]),
    ]:
        for store in "state", "index":
            shutil.rmtree(cluster.net / "4" / store)
        cluster.start(4, failure)
        expect_exit(*expected)
        print(f"ok    {failure}", flush=True)


def main(cluster):
    cluster.start_all()
    record = fail_a_record(cluster)
    contract, deadline = fail_a_deadline(cluster)

    cluster.kill_all()
    cluster.start_all(failure_of_last="memory")
    cluster.expect_finding(deadline["entry"], 2)
    cluster.submit("buyer", "hold", "release", contract)
    verify_proofs(cluster, record["record"])
    audit = cluster.run("auditor", "audit")
    observed = [int(one["entry"]) for one in audit["observed"] if one["pattern"] == "rule_fault"]
    assert observed[:2] == [record["entry"], deadline["entry"]], audit
    assert "hides the duties" in audit["observed"][-1]["text"], audit
    run("audit", "--home", cluster.net / "homes/auditor", expected=-signal.SIGABRT)  # as in every other test

    cluster.run("exchange-a", "clock", "advance", "--by", "7d")
    eventually("the finding ends", lambda: not any(map(cluster.findings, VOTERS)))
    stop_one_node(cluster, deadline)


if __name__ == "__main__":
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    scratch = Path(circula).parent.parent / "scratch"
    scratch.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=scratch, prefix="faults-") as name:
        voters = Cluster(Path(name))
        try:
            main(voters)
        finally:
            voters.kill_all()
