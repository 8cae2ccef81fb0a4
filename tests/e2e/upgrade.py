#!/usr/bin/env python3
"""Upgrades released chains to this binary and its rules, following docs/operations/upgrades.md.

Both parts run under load and faults; without an argument, both run.

    newest  a rolling upgrade of the newest release's sample market, and a rollback of two nodes
    older   five voters, then the sample market of each older release: all nodes stop, and the rules are upgraded

The test is skipped unless the releases are beside the source directory. It stops only the processes that it started.
"""
import argparse
import contextlib
import http.client
import json
import lzma
import os
import shutil
import signal
import subprocess
import sys
import tarfile
import tempfile
import threading
import time
from pathlib import Path

RELEASED = Path(__file__).resolve().parents[3] / "shared/released"
RULES_1_RELEASE, RULES_2_RELEASE = RELEASED / "2e88c48", RELEASED / "42b35b3"
RULES_3_RELEASE, RULES_4_RELEASE = RELEASED / "550f5a5", RELEASED / "812d8a4"
NEWEST_RELEASE = RELEASED / "2d0d311"
NEWEST_RULES = 5
PATIENCE = 120  # seconds; no verdict depends on how fast the machine is
circula = os.environ["CIRCULA_BINARY"]


def run(*words, program=circula):
    done = subprocess.run([program, *map(str, words)], capture_output=True, text=True, timeout=2 * PATIENCE)
    if done.returncode != 0:
        raise AssertionError(f"{' '.join(map(str, words))}: exit {done.returncode}\n{done.stdout}{done.stderr}")
    return done.stdout


def answer(*words, program=circula):
    return json.loads(run(*words, "--json", program=program))


def eventually(what, condition):
    until = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < until, f"not in {PATIENCE} s: {what}"
        time.sleep(0.2)
    print(f"ok    {what}", flush=True)


class Cluster:
    """What `circula up` made in a directory: its nodes by their ids, and a home for each member."""

    def __init__(self, directory):
        self.directory = directory
        nodes = json.loads((directory / "cluster.json").read_text())["nodes"]
        self.ports = {node["id"]: node["http_port"] for node in nodes}
        self.learners = [node["id"] for node in nodes if not node["voter"]]

    def home(self, member):
        return self.directory / "homes" / member

    def urls(self):
        return [f"http://127.0.0.1:{port}" for port in self.ports.values()]

    def ask(self, node, path):
        """The node's answer, None when it gives none."""
        connection = http.client.HTTPConnection("127.0.0.1", self.ports[node], timeout=PATIENCE)
        try:
            connection.request("GET", path)
            reply = connection.getresponse()
            return json.load(reply) if reply.status == 200 else None
        except (OSError, http.client.HTTPException):
            return None
        finally:
            connection.close()

    def process(self, node):
        return int((self.directory / str(node) / "node.pid").read_text().split()[0])

    def stop(self, node, how):
        process = self.process(node)
        os.kill(process, how)
        eventually(f"node {node} ends by {how.name}", lambda: not Path(f"/proc/{process}").exists())

    @contextlib.contextmanager
    def paused(self, node):
        process = self.process(node)
        os.kill(process, signal.SIGSTOP)
        try:
            yield
        finally:
            os.kill(process, signal.SIGCONT)

    def is_whole(self, node):
        """Ready, its word counts, and it has what was final at another node."""
        other = self.ask(next(other for other in self.ports if other != node), "/v1/status")
        status = self.ask(node, "/v1/status")
        return (other and status and status["ready"] and not status["in_doubt"]
                and int(status["checkpoint"]["height"]) >= int(other["checkpoint"]["height"]))

    def restart(self, node, program):
        """Starts a stopped node with `program`, and waits until it has caught up."""
        if program != circula:  # a downgrade
            for store in "state", "index", "views":
                shutil.rmtree(self.directory / str(node) / store, ignore_errors=True)
        run("up", "--dir", self.directory, program=program)
        version = answer("version", program=program)["version"]
        eventually(f"node {node} has caught up with {version}", lambda: self.is_whole(node))
        status = self.ask(node, "/v1/status")
        assert status["version"] == version, status

    def leader(self):
        return self.ask(min(self.ports), "/v1/status")["leader"]

    def plan_rules_2(self):
        """The plan, signed by all who have a say."""
        plan = self.directory / "rules.json"
        eventually("all nodes have said that they have rules 2", lambda: not answer(
            "rules", "plan", 2, "-o", plan, "--home", self.home("regulator"))["not_ready"])
        for officer in ("regulator", "exchange-a", "exchange-b", "exchange-c", "exchange-d"):
            run("sign", plan, "--yes", "--home", self.home(officer))
        return plan

    def submit_plan(self, plan):
        run("submit", plan, "--url", ",".join(self.urls()))

    def wait_for_rules(self, number, nodes):
        for node in nodes:
            eventually(f"rules {number} are in force at node {node}",
                       lambda: self.ask(node, "/v1/rules")["in_force"] == number)

    def upgrade_rules(self, nodes=None):
        result = answer("rules", "upgrade", "--yes", "--home", self.home("regulator"), "--url", ",".join(self.urls()))
        assert (result["status"], result["in_force"]) == ("complete", NEWEST_RULES), result
        self.wait_for_rules(NEWEST_RULES, nodes or self.ports)

    def expect_rules_of_blocks(self, versions):
        found, path = set(), "/v1/entries?first=0&limit=1000"
        while path:
            page = self.ask(1, path)
            found |= {entry["rules"] for entry in page["entries"] if entry["kind"] == "block"}
            path = page.get("next")
        assert sorted(found) == versions, found
        print(f"ok    blocks have only rules {versions}", flush=True)

    def audit(self, *nodes):
        """Executes everything again from genesis; the nodes must have come to one state, and accused nobody."""
        assert not list(self.directory.glob("*/evidence/*"))
        audits = [answer("audit", "--dir", self.directory / str(node)) for node in nodes]
        assert all(audit["findings"] == 0 for audit in audits), audits
        assert len({(audit["log_root"], audit["state_root"]) for audit in audits}) == 1, audits
        print(f"ok    the audit of {audits[0]['entries']} entries has no finding", flush=True)


@contextlib.contextmanager
def running(directory, *options, program=circula):
    """Nodes that `program` starts. The present one ends them: it knows the processes that either has started."""
    try:
        run("up", "--dir", directory, *options, program=program)
        yield Cluster(directory)
    finally:
        subprocess.run([circula, "down", "--dir", directory], stdout=subprocess.DEVNULL)


class Writer(threading.Thread):
    """A member that writes one record after the other until it is told to stop, each through another node. When that
    one does not answer, the program asks the next."""

    def __init__(self, cluster, member, program):
        super().__init__()
        self.cluster, self.member, self.program = cluster, member, program
        self.acknowledged = []  # record, index
        self.unanswered = 0
        self.is_over = threading.Event()

    def run(self):
        urls = self.cluster.urls()
        while not self.is_over.is_set():
            urls.append(urls.pop(0))
            name = f"{self.member} {len(self.acknowledged) + self.unanswered}"
            done = subprocess.run([self.program, "submit", "org", "update", "--name", name, "--url", ",".join(urls),
                                   "--home", self.cluster.home(self.member), "--json"], capture_output=True, text=True)
            said = json.loads(done.stdout or "{}")
            if done.returncode == 0 and said["status"] == "final":
                self.acknowledged.append((said["record"], said["index"]))
            else:
                self.unanswered += 1
                print(f"      {name} was not acknowledged: {done.stdout}{done.stderr}", flush=True)


@contextlib.contextmanager
def writing(writers):
    for writer in writers:
        writer.start()
    try:
        yield
    finally:
        for writer in writers:
            writer.is_over.set()
        for writer in writers:
            writer.join()


def records_go_on(writers):
    """The second record from now on was begun after now."""
    before = [len(writer.acknowledged) for writer in writers]
    eventually("records go on", lambda: all(len(w.acknowledged) >= n + 2 for w, n in zip(writers, before)))


def upgrade_one_by_one(cluster, writers):
    """The leader first wherever it still has the released program: that is the hardest order."""
    old = set(cluster.ports)
    for how in (signal.SIGTERM, signal.SIGKILL, signal.SIGTERM, signal.SIGKILL, signal.SIGTERM):
        leader = cluster.leader()
        node = leader if leader in old else min(old)
        old.remove(node)
        if len(old) == 2:  # too few are left for finality, so records wait
            with cluster.paused(min(old)):
                cluster.stop(node, how)
                time.sleep(3)
        else:
            cluster.stop(node, how)
        cluster.restart(node, circula)
        records_go_on(writers)


def roll_back(cluster, writers, released):
    """The released binary takes over from a killed leader and a stopped learner. Returns the leader's id."""
    leader = cluster.leader()
    for node, how in ((leader, signal.SIGKILL), (cluster.learners[0], signal.SIGTERM)):
        cluster.stop(node, how)
        cluster.restart(node, released)
        records_go_on(writers)
    return leader


def go_over_without_leader(cluster):
    """The voter that leads is killed, and comes back when the others have new rules."""
    plan = cluster.plan_rules_2()
    leader = cluster.leader()
    cluster.stop(leader, signal.SIGKILL)
    cluster.submit_plan(plan)
    cluster.wait_for_rules(2, set(cluster.ports) - {leader})
    run("up", "--dir", cluster.directory)
    cluster.wait_for_rules(2, {leader})


def upgrade_rules_between_kills(cluster):
    """The leader misses the upgrade, and another voter is killed just after it."""
    leader = cluster.leader()
    others = set(cluster.ports) - {leader}
    cluster.stop(leader, signal.SIGKILL)
    cluster.upgrade_rules(others)
    cluster.stop(min(others), signal.SIGKILL)
    run("up", "--dir", cluster.directory)
    cluster.wait_for_rules(NEWEST_RULES, cluster.ports)


def check_acknowledged(cluster, writers):
    """Every node has each record where its writer was told that it is."""
    records = [record for writer in writers for record in writer.acknowledged]
    last = max(int(index) for _, index in records)
    for node in cluster.ports:
        eventually(f"node {node} has all", lambda: int(cluster.ask(node, "/v1/status")["checkpoint"]["size"]) > last)
        for record, index in records:
            found = cluster.ask(node, f"/v1/records/{record}/status")
            assert found["status"] == "final" and found["records"][0]["index"] == index, (node, record, index, found)
    print(f"ok    {len(records)} acknowledged records are at their places on every node; "
          f"{sum(writer.unanswered for writer in writers)} were not acknowledged", flush=True)


def refuse_old_program(cluster, released):
    """What new rules wrote, the released program leaves as it is."""
    place = cluster.directory / "1"

    def stored():
        return {file: file.read_bytes() for store in ("chain", "meta", "state", "index")
                for file in (place / store).iterdir()}

    before = stored()
    done = subprocess.run([released, "node", "run", "--config", place / "node.toml"], capture_output=True, text=True,
                          timeout=PATIENCE)
    assert done.returncode == 9 and f"rules {NEWEST_RULES}" in done.stderr, (done.returncode, done.stderr)
    assert stored() == before, "the released program has changed a directory that it does not know"
    versions = {file.parent.name: content for file, content in before.items() if file.name == "VERSION"}
    assert len(versions) == 4 and all(b"rules %d" % NEWEST_RULES in version for version in versions.values()), versions
    print("ok    the released program refuses the directories, and touches nothing", flush=True)


def upgrade_five_voters(directory, released):
    with running(directory, "--voters", 5, "--learners", 0, program=released) as cluster:
        before = [Writer(cluster, "provider", released)]
        with writing(before):
            records_go_on(before)
    with running(directory) as cluster:
        writers = [Writer(cluster, "buyer", circula), Writer(cluster, "merchant", circula)]
        with writing(writers):
            records_go_on(writers)
            go_over_without_leader(cluster)
            records_go_on(writers)
            cluster.upgrade_rules()
            records_go_on(writers)
        check_acknowledged(cluster, before + writers)
    cluster.audit(1, 5)
    refuse_old_program(cluster, released)


def trade(cluster, scratch):
    """vendor-b sells from a listing of then, and is paid; the proof of its account is verified."""
    paper = scratch / "paper.txt"
    paper.write_text("what the parties keep\n")

    def submit(member, *words):
        return answer("submit", *words, "--home", cluster.home(member)).get("id")

    listing, price = "ls-e1xqkw33rvhm7qkszmn5sj0fx8", 861622
    order = submit("buyer", "order", "place", listing, "--purpose", "research", "--through", "2023-11-30")
    submit("vendor-b", "order", "accept", order)
    draft = scratch / "contract.json"
    run("draft", "contract", "sign", order, "--acts", "derive,process", "--through", "2024-06-30", "--instalment",
        "8616.22@2023-10-09", "--acceptance-days", 5, "--forum", "@arbitrator", "--text", paper, "-o", draft,
        "--home", cluster.home("vendor-b"))
    for party in ("vendor-b", "buyer", "exchange-a"):
        run("sign", draft, "--yes", "--home", cluster.home(party))
    contract = submit("vendor-b", draft)
    submit("bank", "funds-in", "@buyer", "--exchange", "@exchange-a", "--amount-minor", price, "--reference", "UPGRADE-1",
           "--value-date", "2023-07-28")
    submit("buyer", "hold", "place", contract, "--milestone", 1, "--through", "2023-11-30")
    submit("vendor-b", "delivery", "start", contract, "--provider-process", "out", "--consumer-process", "in")
    submit("vendor-b", "delivery", "complete", contract, "--content", paper)
    submit("buyer", "acceptance", "accept", contract, "--score-ppm", 980000)
    event = submit("exchange-a", "settle", contract, "--amount-minor", price, "--invoice", paper)

    proof = scratch / "account.json"
    account = answer("statement", "--account", "--exchange", "@exchange-a", "--proof", proof,
                     "--home", cluster.home("vendor-b"))
    assert account["lines"][-1]["reference"] == event, account
    run("verify", proof, "--policy", cluster.directory / "policy.txt")
    print("ok    a trade under the newest rules, from the order to a proven account", flush=True)


def refuse_early_plan(cluster):
    early = subprocess.run([circula, "rules", "plan", "3", "--from", "2023-08-01", "--home", cluster.home("regulator")],
                           capture_output=True, text=True, cwd=cluster.directory, timeout=PATIENCE)
    assert early.returncode != 0 and "or later, to give the members time" in early.stderr, early


def unpack(release, scratch):
    binary = scratch / f"circula-{release.name}"
    if not binary.exists():
        binary.write_bytes(lzma.decompress((release / "circula.xz").read_bytes()))
        binary.chmod(0o755)
    return str(binary)


def unpack_market(release, scratch):
    directory = scratch / release.name
    with tarfile.open(release / "cluster.tar.xz") as archive:
        archive.extractall(directory)
    return directory


def upgrade_market(release, rules, scratch):
    with running(unpack_market(release, scratch)) as cluster:
        writers = [Writer(cluster, "provider", circula), Writer(cluster, "buyer", circula)]
        with writing(writers):
            records_go_on(writers)
            if rules == 1:
                refuse_early_plan(cluster)
            if rules < 3:
                cluster.upgrade_rules()
            else:
                upgrade_rules_between_kills(cluster)
            records_go_on(writers)
        check_acknowledged(cluster, writers)
        cluster.expect_rules_of_blocks([1, NEWEST_RULES] if rules == 1 else list(range(rules, NEWEST_RULES + 1)))
        if rules == 1:
            trade(cluster, scratch)
    cluster.audit(1, 5)
    refuse_old_program(cluster, unpack(release, scratch))


@contextlib.contextmanager
def scratch_directory():
    if not RELEASED.exists():
        print(f"SKIPPED: what the released program left is not in {RELEASED}")
        sys.exit(77)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that what was started ends, too
    place = Path(circula).parent.parent / "scratch"
    place.mkdir(exist_ok=True)
    scratch = Path(tempfile.mkdtemp(prefix="upgrade-", dir=place))
    os.environ.update(CIRCULA_HOME=str(scratch / "home"), LC_ALL="C.UTF-8")
    try:
        yield scratch
    finally:
        shutil.rmtree(scratch)


def upgrade_newest(scratch):
    directory, released = unpack_market(NEWEST_RELEASE, scratch), unpack(NEWEST_RELEASE, scratch)
    with running(directory, program=released) as cluster:
        writers = [Writer(cluster, "provider", released), Writer(cluster, "buyer", circula)]
        with writing(writers):
            records_go_on(writers)
            upgrade_one_by_one(cluster, writers)
            rolled_back = roll_back(cluster, writers, released)
            for node in rolled_back, cluster.learners[0]:
                cluster.stop(node, signal.SIGKILL)
                cluster.restart(node, circula)
            records_go_on(writers)
        check_acknowledged(cluster, writers)
    cluster.audit(cluster.learners[0], rolled_back)
    continued = answer("audit", "--dir", directory / str(rolled_back), "--continue", directory / "files/last.audit")
    assert continued["findings"] == 0, continued
    print("ok    an audit that the release saved continues on rebuilt stores", flush=True)


def refuse_old_node(scratch):
    with running(scratch / "old", "--voters", 1, "--learners", 0, program=unpack(RULES_4_RELEASE, scratch)) as cluster:
        words = circula, "statement", "--home", cluster.home("provider")
        done = subprocess.run(words, capture_output=True, text=True, timeout=PATIENCE)
        assert done.returncode == 6 and "runs version 0.4.0, which is too old" in " ".join(done.stderr.split()), done


def upgrade_older(scratch):
    refuse_old_node(scratch)
    upgrade_five_voters(scratch / "voters", unpack(RULES_1_RELEASE, scratch))
    for rules, release in enumerate((RULES_1_RELEASE, RULES_2_RELEASE, RULES_3_RELEASE, RULES_4_RELEASE), 1):
        upgrade_market(release, rules, scratch)


def main():
    parts = {"newest": upgrade_newest, "older": upgrade_older}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("part", nargs="?", choices=parts)
    chosen = parser.parse_args().part
    with scratch_directory() as scratch:
        for part in [chosen] if chosen else parts:
            started = time.monotonic()
            parts[part](scratch)
            print(f"ok    {part}: {time.monotonic() - started:.0f} s", flush=True)


if __name__ == "__main__":
    main()
