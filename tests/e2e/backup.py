#!/usr/bin/env python3
"""The drill of docs/operations/runbook.md: every voter's disk is lost, and only the learner's copy is left."""
import contextlib
import hashlib
import json
import shutil
import subprocess
import urllib.request

from one_node import PATIENCE, circula, eventually, one_node, run

LEARNER = 5
STORES = ("chain", "meta", "state", "index", "views")
CHAIN_HEADER = b"circula/v1/chain\n"


class Cluster:
    """Four voters and a learner, all stopped."""

    def __init__(self, directory):
        self.directory = directory
        run("up", "--dir", directory, "--voters", 4, "--learners", 1, CIRCULA_HOME=str(directory.parent))
        run("down", "--dir", directory)
        nodes = json.loads((directory / "cluster.json").read_text())["nodes"]
        self.urls = {number: f"http://127.0.0.1:{node['http_port']}" for number, node in enumerate(nodes, 1)}

    def data(self, node):
        return self.directory / str(node)

    def at(self, node, *words, expected=0):
        return run(*words, "--config", self.data(node) / "node.toml", expected=expected)

    def member(self, name, *words):
        return run(*words, "--yes", "--home", self.directory / "homes" / name, "--url", self.urls[1])

    def status(self, node):
        with contextlib.suppress(OSError), urllib.request.urlopen(f"{self.urls[node]}/v1/status") as response:
            return json.load(response)
        return {}

    def final_size(self, node):
        with contextlib.suppress(OSError), urllib.request.urlopen(f"{self.urls[node]}/checkpoint") as response:
            return int(response.read().splitlines()[1])
        return 0

    @contextlib.contextmanager
    def running(self, *nodes):
        processes = [
            subprocess.Popen([circula, "node", "run", "--config", self.data(node) / "node.toml"]) for node in nodes
        ]
        try:
            eventually(f"nodes {nodes} respond", lambda: all(self.status(node) for node in nodes))
            yield
        finally:
            # The learner first: stopping a leader adds a block, which it might execute without its checkpoint.
            for process in reversed(processes):
                process.terminate()
                process.wait(PATIENCE)
            assert not any(process.returncode for process in processes)

    def rename_provider(self, name):
        """Returns once the record is final on the learner."""
        eventually("node 1 knows a leader", lambda: self.status(1).get("leader"))
        self.member("provider", "submit", "org", "update", "--name", name)
        size = self.final_size(1)
        eventually("the learner follows", lambda: self.final_size(LEARNER) >= size)

    def lose_disk(self, node):
        for store in STORES:
            shutil.rmtree(self.data(node) / store, ignore_errors=True)

    def recover(self, plan, lost):
        self.at(1, "recover", "plan", "--lost", lost.replace(" ", ""), "-o", plan)
        self.at(LEARNER, "recover", "check", plan)
        for officer in ("exchange-a", "regulator"):
            self.member(officer, "sign", plan)
        self.at(1, "recover", "apply", plan, "--confirm", f"without {lost}")
        self.at(LEARNER, "recover", "accept", plan, "--yes")

    def assert_cannot_vote(self, *nodes):
        with self.running(*nodes):
            eventually("status points to recovery", lambda: "circula recover" in self.status(1)["summary"]["en"])
            for node in nodes:
                status = self.status(node)
                assert status["in_doubt"] and "restored from a backup" in status["why_in_doubt"], status
            # The advice can change briefly while the nodes connect.
            eventually("the command points to recovery", lambda: "recover" in run("status", "--url", self.urls[1]))


def without_last_block(chain):
    """A well-formed chain file with a correct checksum."""
    starts = [len(CHAIN_HEADER)]
    while starts[-1] < len(chain):
        starts.append(starts[-1] + 5 + int.from_bytes(chain[starts[-1] + 1 : starts[-1] + 5], "big"))
    kept = chain[: starts[-3]]
    return kept + b"Z\0\0\0\x20" + hashlib.sha256(kept).digest()


def refuses_bad_backups(cluster, good, older, foreign):
    chain, voters = (good / "chain.export").read_bytes(), (good / "voters.json").read_bytes()
    signature = len(voters) - 30
    forged = voters[:signature] + b"QUFBQUFB" + voters[signature + 8 :]
    before = sorted(cluster.data(1).iterdir())
    for name, content, code, message in [
        ("chain.export", chain[:-100], 4, "unexpected end of file"),
        ("chain.export", chain.replace(b"Second name", b"Forged name"), 7, "invalid backup: block"),
        ("chain.export", without_last_block(chain), 7, "do not produce the root hash"),
        ("chain.export", (older / "chain.export").read_bytes(), 7, "different checkpoints"),
        ("voters.json", voters[:-100], 7, "malformed"),
        ("voters.json", forged, 7, "invalid backup: members"),
    ]:
        bad = shutil.copytree(good, good.with_name("bad"), dirs_exist_ok=True)
        (bad / name).write_bytes(content)
        assert message in cluster.at(1, "restore", bad, expected=code), message
    (bad / "voters.json").unlink()
    assert "not a complete backup" in cluster.at(1, "restore", bad, expected=9)
    assert "another chain" in cluster.at(1, "restore", foreign, expected=4)
    assert sorted(cluster.data(1).iterdir()) == before
    assert "not a member" in cluster.at(4, "restore", good, expected=9)
    assert "already contains" in cluster.at(LEARNER, "restore", good, expected=9)


def drill(directory, foreign):
    cluster = Cluster(directory / "cluster")
    older, latest, recovered = (directory / name for name in ("older", "latest", "recovered"))
    removal, first, second = (directory / f"{name}.json" for name in ("removal", "first", "second"))
    with cluster.running(1, 2, 3, 4, LEARNER):
        cluster.rename_provider("First name")
        cluster.at(1, "backup", older)
        assert older.stat().st_mode & 0o077 == 0
        assert "already exists" in cluster.at(1, "backup", older, expected=9)
        # The backup must also preserve the proof of a change of voters.
        cluster.member("exchange-a", "voter", "remove", 4, "-o", removal)
        for officer in ("exchange-a", "exchange-b", "exchange-c"):
            cluster.member(officer, "sign", removal)
        cluster.member("exchange-a", "submit", removal)
        eventually("node 4 has left", lambda: cluster.status(4)["role"] == "left")
        cluster.rename_provider("Second name")

    with cluster.running(1, LEARNER):
        eventually("the learner reaches a voter", lambda: cluster.status(LEARNER)["voters_up"] == 1)
        assert "no working quorum" in cluster.status(LEARNER)["not_ready"]
        assert "no leader could confirm" in run("audit", "--home", cluster.directory / "homes/regulator", expected=6)
        cluster.at(1, "rejections")
        assert (cluster.data(1) / "operator.token").stat().st_mode & 0o077 == 0

    for voter in (1, 2, 3, 4):
        cluster.lose_disk(voter)
    assert "circula restore" in cluster.at(1, "node", "run", expected=20)
    with cluster.running(LEARNER):
        cluster.at(LEARNER, "backup", latest)
        damaged = shutil.copytree(latest, directory / "damaged")
        whole = (latest / "chain.export").read_bytes()
        (damaged / "chain.export").write_bytes(whole.replace(b"First name", b"Wrong name"))
        for number, earlier in enumerate([older, damaged, foreign, directory / "absent"]):
            cluster.at(LEARNER, "backup", directory / f"reusing-{number}", "--reuse", earlier)
            assert (directory / f"reusing-{number}/chain.export").read_bytes() == whole, earlier
    refuses_bad_backups(cluster, latest, older, foreign)

    # No voter is left to contradict them, so only the restore itself keeps them from forming a majority.
    for voter in (1, 2, 3):
        cluster.at(voter, "restore", latest)
    cluster.assert_cannot_vote(1, 2, 3)
    cluster.recover(first, "2, 3")
    with cluster.running(1, LEARNER):
        assert "Second name" in cluster.member("provider", "show", "@provider")
        cluster.rename_provider("Third name")
        cluster.at(1, "backup", recovered)

    # The only voter and the learner lose their disks before more voters are added.
    cluster.lose_disk(1)
    cluster.at(1, "restore", latest)
    assert "already applied" in cluster.at(1, "recover", "apply", first, "--confirm", "without 2, 3", expected=4)
    for node in (1, LEARNER):
        cluster.lose_disk(node)
        assert "--recovery" in cluster.at(node, "restore", recovered, expected=2)
        cluster.at(node, "restore", recovered, "--recovery", first)
    cluster.assert_cannot_vote(1)
    cluster.recover(second, "none")
    with cluster.running(1, LEARNER):
        assert "Third name" in cluster.member("provider", "show", "@provider")
        cluster.rename_provider("Fourth name")
        cluster.member("provider", "policy", "renew", "--recovery", first, "--recovery", second)
    run("audit", "--dir", cluster.data(1))


with one_node() as other:
    with other.running():
        eventually("the other chain has started", lambda: other.said("leadership_begins") and other.said("node_ready"))
        run("submit", "org", "update", "--name", "Other", "--home", other.homes / "provider")
        assert "cannot resume" not in run("backup", other.directory / "foreign", "--config", other.config)
    drill(other.directory, other.directory / "foreign")
