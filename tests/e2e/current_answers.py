"""A proven answer is current and continues what its home has seen, or the command fails."""
import json
import os
import shutil
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

from one_node import circula, eventually, is_ready, run

STORES = ("chain", "index", "meta", "state", "views")
UNAVAILABLE, UNTRUSTED = 6, 7


class Chain:
    def __init__(self, directory, learners=0, voters=1):
        self.directory = directory
        self.net = directory / "net"
        self.config = "--config", self.net / "1/node.toml"
        self.up(
            "--voters", voters, "--learners", learners, "--clock", "scripted", "--time", "2027-03-01T09:00:00+08:00"
        )
        self.nodes = json.loads((self.net / "cluster.json").read_text())["nodes"]

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.down()

    def up(self, *options):
        run("up", "--dir", self.net, *options, CIRCULA_HOME=str(self.directory))

    def down(self):
        run("down", "--dir", self.net)

    def url(self, node):
        return f"http://127.0.0.1:{self.nodes[node - 1]['http_port']}"

    def run(self, member, *words, expected=0):
        return " ".join(run(*words, "--home", self.net / "homes" / member, expected=expected).split())

    def register(self, title):
        content = self.directory / f"{title}.csv"
        content.write_text(title)
        return json.loads(
            self.run("provider", "submit", "asset", "--title", title, "--content", content, "-y", "--json")
        )

    def prove(self, member, *options, expected=0):
        return self.run(member, "proof", "config/chain", *options, expected=expected)


class ChainTest(unittest.TestCase):
    def setUp(self):
        scratch = Path(circula).parent.parent / "scratch"
        scratch.mkdir(exist_ok=True)
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory(dir=scratch, prefix="current-")))


class Outages(ChainTest):
    def test_a_node_without_a_quorum_gives_old_state_only_on_request(self):
        with Chain(self.directory, learners=1) as chain:
            learner = "--url", chain.url(2)
            asset = chain.register("Roads")["id"]
            eventually("the learner is ready", lambda: is_ready(chain.nodes[1]["http_port"]))
            chain.run("provider", "title", asset, *learner)
            os.kill(int((chain.net / "1/node.pid").read_text()), signal.SIGKILL)
            for command in (["title", asset], ["history", asset], ["show", asset], ["proof", asset], ["market"]):
                said = chain.run("regulator", *command, *learner, expected=UNAVAILABLE)
                assert "can be proven is as of 2027-03-01T09:00" in said and "--allow-stale" in said, said
            assert "Roads" in chain.run("regulator", "title", asset, *learner, "--allow-stale")

    def test_a_command_leaves_a_stalled_node(self):
        with Chain(self.directory, voters=3) as chain:
            stalled, urls = int((chain.net / "1/node.pid").read_text()), ",".join(map(chain.url, (1, 2, 3)))
            os.kill(stalled, signal.SIGSTOP)
            try:
                others = [one["http_port"] for one in chain.nodes[1:]]
                eventually("the others have a quorum", lambda: all(map(is_ready, others)))
                # A request's own limit is 70 seconds.
                command = [circula, "proof", "config/chain", "--url", urls, "--home", chain.net / "homes/buyer"]
                subprocess.run(command, check=True, timeout=60, stdout=subprocess.DEVNULL)
            finally:
                os.kill(stalled, signal.SIGCONT)


class Restarts(ChainTest):
    def test_a_restart_from_a_backup_stops_reading_until_it_is_accepted(self):
        with Chain(self.directory) as chain:
            backup, plan = self.directory / "backup", self.directory / "recovery.json"
            chain.run("exchange-a", "key", "new", "second")
            chain.run("exchange-a", "submit", "key", "add", "second", "-y")
            chain.prove("buyer")
            deposit = "@buyer --exchange @exchange-a --amount 100.00 --reference D-1 --value-date 2027-03-01"
            chain.run("bank", "submit", "funds-in", *deposit.split(), "-y")
            payout = "--amount 100.00 --account 4711 --exchange @exchange-a"
            chain.run("buyer", "submit", "payout", "order", *payout.split(), "-y")
            last = json.loads(chain.run("exchange-a", "status", "--json"))["executed_height"]
            chain.run("exchange-a", "backup", backup, *chain.config)
            for title in ("Roads", "Rails", "Ports"):
                lost = chain.register(title)
            # An ordinary member knows only the chain id.
            (chain.net / "homes/visitor").mkdir()
            policy = shutil.copy(chain.net / "policy.txt", self.directory)
            chain.run("visitor", "context", "set", "--node", chain.url(1), "--trust", policy)
            chain.prove("visitor")
            chain.run("visitor", "policy", "renew")

            chain.down()
            for store in STORES:
                shutil.rmtree(chain.net / "1" / store)
            chain.run("exchange-a", "restore", backup, *chain.config, "-y")
            chain.run("exchange-a", "recover", "plan", *chain.config, "--lost", "none", "-o", plan, "-y")
            for key in ("officer", "second"):
                chain.run("exchange-a", "sign", plan, "--key", key, "-y")
            chain.run("exchange-a", "recover", "apply", plan, *chain.config, "--confirm", "without none")
            chain.up()

            # The buyer saw nothing that was lost, and the provider saw it only in a receipt.
            for member in ("visitor", "buyer", "provider"):
                for options in ([], ["--allow-stale"]):
                    said = chain.prove(member, *options, expected=UNTRUSTED)
                    assert "the chain was restarted" in said and "--recovery" in said, said
            chain.run("visitor", "policy", "renew", expected=UNTRUSTED)
            chain.run("visitor", "policy", "renew", "--recovery", plan)
            chain.prove("visitor")
            chain.prove("buyer", expected=UNTRUSTED)
            assert "VERIFIED" in chain.run("provider", "verify", lost["receipt"]), "saved files verify at any age"

            def bank_tasks():
                subjects = json.loads(chain.run("bank", "tasks", "--json"))["subjects"]
                return {task["action"]: "blocked" in task for one in subjects for task in one["tasks"]}

            chain.run("bank", "policy", "renew", "--recovery", plan)
            assert f"records after block {last} " in chain.run("bank", "status")
            waiting = {"pay": True, "reconcile_restart": False}
            assert bank_tasks() == waiting, bank_tasks()
            config = chain.config[1]
            settings = config.read_text()
            # A setting that remains from an earlier restart releases no payout.
            for height, expected in (int(last), waiting), (int(last) + 1, {"pay": False}):
                chain.down()
                config.write_text(f"reconciled_restart = {height}\n{settings}")
                chain.up()
                assert bank_tasks() == expected, (height, bank_tasks())


class Forks(ChainTest):
    def test_a_voter_that_signs_a_second_history_is_refused(self):
        with Chain(self.directory) as chain:
            chain.down()
            shutil.copytree(chain.net / "1", self.directory / "copy")
            chain.up()
            chain.register("Roads")
            chain.prove("regulator")
            chain.down()
            shutil.rmtree(chain.net / "1")
            shutil.copytree(self.directory / "copy", chain.net / "1")
            chain.up()
            assert "were already verified" in chain.prove("regulator", expected=UNAVAILABLE)
            for title in ("Rails", "Ports"):
                assert not chain.register(title)["verified"]
            assert "does not extend" in chain.prove("regulator", expected=UNTRUSTED)
            chain.prove("buyer")


if __name__ == "__main__":
    unittest.main()
