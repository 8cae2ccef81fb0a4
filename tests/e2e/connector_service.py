#!/usr/bin/env python3
"""The guide's production set-up, the exit codes on which the systemd service relies, and the alerts' metrics."""
import json
import os
import re
import shlex
import shutil
import subprocess
import unittest

from connector_market import ENVIRONMENT, ROOT, TLS_HOST, ConnectorTest, ask, await_value, tool
from one_node import PATIENCE, circula, run
from reverse_proxy import replaced

GUIDE = (ROOT / "docs/guides/delivery.md").read_text().split("## Run it in production")[1]
UNIT = (ROOT / "scripts/packaging/circula-connector.service").read_text()


class Service(ConnectorTest):
    def test_the_production_steps(self) -> None:
        commands, settings = re.findall(r"```(?:sh|toml)\n(.*?)```", GUIDE, re.S)[:2]
        for command in commands.strip().splitlines():
            self.market.text("provider", *shlex.split(command)[1:])
        connector = self.new_connector(tls=True)
        for name in "fullchain.pem", "key.pem":
            shutil.copy(connector.home / name, self.seller.directory / "circula-connector")
        shutil.rmtree(connector.home)
        shutil.move(self.seller.directory / "circula-connector", connector.home)
        (connector.home / "connector.toml").write_text(
            replaced(
                settings,
                ("https://node1.example.org", f"http://127.0.0.1:{self.connector.port}"),  # it is down
                ("https://node2.example.org", f"http://127.0.0.1:{self.seller.node_ports[0]}"),
                ('"0.0.0.0:8490"', f'"{TLS_HOST}:{connector.port}"\noperator = "127.0.0.1:{connector.operator_port}"'),
                ("https://data.example.org:8490", connector.origin),
            )
        )
        # The data's host has nothing but the new home.
        policy = self.market.net / "policy.txt"
        self.assertNotIn(str(self.market.net), (connector.home / "settings.json").read_text())
        self.assertIn(policy.read_text(), [path.read_text() for path in connector.home.glob("*.txt")])
        self.connector = connector
        _, contract = self.sell(self.seller.file("a.csv", b"1"))
        self.assertEqual(self.download(contract, SSL_CERT_FILE=str(connector.certificate)).read_bytes(), b"1")
        self.assertEqual(
            tool("curl", "-sS", "--cacert", connector.certificate, f"{connector.origin}/readyz"), "ready\n"
        )

        metrics = ask(connector.operator_port, "/metrics").body.decode()
        for page in "monitoring/alerts.yml", "docs/reference/metrics.md":
            for name in re.findall(r"circula_connector_\w+", (ROOT / page).read_text()):
                self.assertRegex(metrics, f"(?m)^{name}[ {{]")

    @unittest.skipUnless(os.geteuid() == 0, "only root can write to another user's store")
    def test_root_does_not_publish_files_that_the_service_could_not_read(self) -> None:
        self.connector.store.mkdir()
        shutil.chown(self.connector.store, "nobody")
        publishing = "connector", "publish", self.seller.document(), "--for", self.seller.asset()
        self.assertIn("sudo -u", run(*publishing, "--home", self.connector.home, expected=9))
        self.assertEqual(list(self.connector.store.iterdir()), [])

    def test_systemd_restarts_it_only_after_passing_faults(self) -> None:
        permanent = re.findall(r"RestartPreventExitStatus=(.*)", UNIT)[0].split()
        arguments = re.findall(r"ExecStart=/usr/bin/circula (.*)", UNIT)[0]

        def is_restarted(home: object) -> bool:
            command = [circula, *replaced(arguments, ("/var/lib/circula-connector", home)).split()]
            done = subprocess.run(command, env=ENVIRONMENT, capture_output=True, text=True, timeout=PATIENCE)
            print(done.returncode, done.stderr)
            return str(done.returncode) not in permanent

        home = self.connector.home
        settings, [key] = json.loads((home / "settings.json").read_text()), home.glob("keys/*.pem")
        for name, content in (
            ("connector.toml", "cache_seconds = 1"),
            ("connector.toml", 'http = {origin = "https://127.0.0.2", certificate = "none", private_key = "none"}'),
            (
                "settings.json",
                json.dumps(settings | {"profile": "production", "clock": "wall"}),
            ),  # it requires http.origin
            ("settings.json", json.dumps(settings | {"chain_id": ""})),
            ("settings.json", json.dumps(settings | {"oid": ""})),
            (settings["policy"], "damaged"),
            (f"keys/{key.name}", "damaged"),
        ):
            with self.subTest(name=name, content=content):
                broken = shutil.copytree(home, self.seller.folder() / "home")
                (broken / name).write_text(content)
                self.assertFalse(is_restarted(broken))

        copy = shutil.copytree(home, self.seller.folder() / "home")
        self.connector.start()
        await_value(lambda: self.connector.get("/readyz").status, 200)
        self.assertFalse(is_restarted(home))  # the store is locked
        self.assertTrue(is_restarted(copy))  # the port is in use
        self.connector.stop()


if __name__ == "__main__":
    unittest.main()
