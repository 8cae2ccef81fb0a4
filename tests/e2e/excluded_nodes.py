#!/usr/bin/env python3
"""The runbook's "Censoring leader" with real processes, and learners that are removed or isolated."""
import contextlib
import json
import signal
import subprocess
import tempfile
import urllib.request
from pathlib import Path

from one_node import PATIENCE, circula, eventually, is_ready, run


class Cluster:
    """Created stopped."""

    def __init__(self, directory, voters, learners):
        self.directory = directory
        self.processes = {}
        run("up", "--dir", directory, "--voters", voters, "--learners", learners, CIRCULA_HOME=str(directory.parent))
        run("down", "--dir", directory)
        nodes = json.loads((directory / "cluster.json").read_text())["nodes"]
        self.ports = {number: node["http_port"] for number, node in enumerate(nodes, 1)}

    def url(self, node):
        return f"http://127.0.0.1:{self.ports[node]}"

    def config(self, node):
        return self.directory / f"{node}/node.toml"

    def start(self, *nodes):
        for node in nodes:
            with open(self.directory / f"{node}.log", "a") as log:
                command = circula, "node", "run", "--config", self.config(node)
                self.processes[node] = subprocess.Popen(command, stdout=log, stderr=log)

    def stop(self, *nodes):
        for process in map(self.processes.pop, nodes):
            process.terminate()
            process.wait(PATIENCE)

    def close(self):
        self.stop(*self.processes)

    def has_logged(self, node, text):
        return text in (self.directory / f"{node}.log").read_text()

    def status(self, node):
        with contextlib.suppress(OSError), urllib.request.urlopen(f"{self.url(node)}/v1/status") as response:
            return json.load(response)
        return {"role": "", "leader": 0, "findings": []}

    def findings(self, node):
        return [(finding["finding"], finding["node_id"]) for finding in self.status(node)["findings"]]

    def member(self, name, node, *words, expected=0):
        home = self.directory / "homes" / name
        return run(*words, "--yes", "--home", home, "--url", self.url(node), expected=expected)

    def rename(self, node, name, expected=0):
        return self.member("provider", node, "submit", "org", "update", "--name", name, expected=expected)

    def remove(self, node, through, officers):
        draft = self.directory / f"remove-{node}.json"
        self.member(officers[0], through, "voter", "remove", node, "-o", draft)
        for officer in officers[:-1]:
            self.member(officer, through, "sign", draft)
        return self.member(officers[-1], through, "sign", draft, "--submit")


def ignore_leader(cluster):
    cluster.start(1, 2, 3, 4)
    eventually("the voters are ready", lambda: all(map(is_ready, cluster.ports.values())))
    cluster.rename(1, "Before")
    ignored = cluster.status(1)["leader"] or 1
    others = [node for node in cluster.ports if node != ignored]
    for node in others:
        cluster.config(node).write_text(f"ignore_voters = [{ignored}, 9]\n" + cluster.config(node).read_text())
        cluster.processes[node].send_signal(signal.SIGHUP)
    eventually("all report it", lambda: all(("voter_ignored", ignored) in cluster.findings(node) for node in others))
    eventually("another voter leads", lambda: all(cluster.status(node)["leader"] in others for node in others))
    first = others[0]
    eventually("the unknown id is logged", lambda: cluster.has_logged(first, "lists node 9, which is not a voter"))
    assert not cluster.has_logged(first, "needs_restart")

    cluster.stop(first)
    cluster.start(first)
    eventually("it applies after a restart", lambda: ("voter_ignored", ignored) in cluster.findings(first))
    cluster.rename(first, "During")
    cluster.remove(ignored, first, [f"exchange-{'abcd'[node - 1]}" for node in others])
    eventually("the voter is removed", lambda: cluster.status(first)["voters"] == 3)
    eventually("the finding ends", lambda: ("voter_ignored", ignored) not in cluster.findings(first))
    cluster.rename(first, "After")


def exclude_learners(cluster):
    cluster.start(2)
    eventually("a learner alone reports its isolation", lambda: cluster.findings(2) == [("isolated", 2)])
    shown = run("status", "--url", cluster.url(2))
    assert "no contact with any voter" in shown and "recover" not in shown and "stopped" not in shown, shown
    assert not is_ready(cluster.ports[2])
    cluster.start(1, 3)
    eventually("all are ready", lambda: all(map(is_ready, cluster.ports.values())))

    assert "succeeded and is final" in cluster.remove(2, 2, ["exchange-a", "regulator"])
    eventually("the running learner has left", lambda: cluster.status(2)["role"] == "left")
    cluster.stop(3)
    cluster.rename(1, "Before")
    cluster.remove(3, 1, ["exchange-a", "auditor"])
    eventually("the learner is removed", lambda: cluster.status(1)["learners"] == 0)
    cluster.rename(1, "After")
    cluster.start(3)
    eventually("the returning learner has left", lambda: cluster.status(3)["role"] == "left")
    show = "show", "@provider", "--allow-stale"
    eventually("it has the earlier blocks", lambda: "Before" in cluster.member("provider", 3, *show))
    for learner in 2, 3:
        assert not is_ready(cluster.ports[learner])
        assert "After" not in cluster.member("provider", learner, *show)
    assert "has left the chain" in cluster.rename(3, "Refused", expected=6)


for story, voters, learners in (ignore_leader, 4, 0), (exclude_learners, 1, 2):
    with tempfile.TemporaryDirectory() as name, contextlib.closing(Cluster(Path(name, "net"), voters, learners)) as net:
        story(net)
