"""Opens an exchange as the manual describes, destroys its machines and brings it back. See README.md."""
import contextlib
import json
import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from socketserver import ThreadingUnixStreamServer
from typing import Any

from actions import Handler
from clock import wait_until
from connector_market import ROOT
from machines import DOMAIN, NAMES, World
from network import ask, json_of
from operator_steps import Operator, blocks_under
from portal_market import Key, new_oid
from processes import Process
from trade import SITE, Trade

ACCESS = f"https://data.{DOMAIN}/v1/access"
LOSS_SECONDS_MAX = 300
UNITS = "circula circula-portal circula-connector"


class Actions:
    def __init__(self, world: World) -> None:
        self.world = world

    def help(self) -> list[str]:
        """Lists the actions."""
        return [f"{name}: {action.__doc__}" for name, action in vars(Actions).items() if not name.startswith("_")]

    def describe(self) -> object:
        """Returns the addresses and accounts that an operator has prepared."""
        mail = self.world.mail
        return {
            "url": SITE,
            "names": {f"{name}.{DOMAIN}": host for name, host in NAMES.items()},
            "hosts": {"a": "10.0.0.1", "b": "10.0.0.2", "c": "10.0.0.3"},
            "smtp": {"url": f"smtps://{mail.address}:{mail.port}", "user": mail.user, "password": mail.password},
            "acme": f"https://{mail.address}:14000/dir",
            "backup volume": "/mnt/backup",
            "unused credit code": new_oid(),
            "operator's home directory": str(self.world.operator.root / "home/admin"),
            "trust": "--ignore-certificate-errors",
        }

    def oid(self) -> str:
        """Returns an unused credit code."""
        return new_oid()

    def mails(self, address: str) -> list[str]:
        """ADDRESS: returns its mails, oldest first."""
        return [f"{mail.subject}\n{mail.text}" for mail in self.world.mail.mails if address in mail.recipients]

    def operator(self, command: str) -> list[str]:
        """COMMAND: runs it in a new shell on the operator's machine, and returns the lines of its output."""
        return self.world.operator.run(f"{{ {command}\n}}; echo exit $?", None, "admin").splitlines()

    def destroy(self, host: str) -> None:
        """HOST: replaces a, b or c with an empty machine."""
        self.world.machines[host].destroy()


def passed(what: str) -> None:
    print(f"ok    {what}")


def in_browser(operator: Operator, test: str) -> dict[str, str]:
    """Returns what the customers keep between the tests."""
    world = operator.world
    variables = {"CIRCULA_SITE": str(world.directory / "customers"), "CIRCULA_OPERATOR": str(operator.files)}
    command = [ROOT / "scripts/web", "run", "npx", "vitest", "run", "with_nodes/opening", "--testNamePattern", test]
    subprocess.run(
        command, check=True, cwd=ROOT, env=os.environ | variables | {"CIRCULA_BIN": os.environ["CIRCULA_BINARY"]}
    )
    return json.loads((operator.files / "customer.json").read_text())


def back_up(world: World, hosts: str) -> None:
    for host in hosts:
        world.machines[host].run("circula-backup")


def repeats_without_change(operator: Operator) -> None:
    host = operator.world.machines["a"]
    processes = host.run(f"systemctl show --property MainPID {UNITS}")
    assert operator.json("deploy write exchange.toml")["changes"] == []
    operator.install("a")
    assert host.run(f"systemctl show --property MainPID {UNITS}") == processes
    passed("writing and installing again change nothing")

    served = operator.world.certificate("www")
    host.run("systemctl is-enabled certbot.timer && certbot renew --force-renewal --no-random-sleep-on-renew")
    wait_until("nginx serves the renewed certificate", lambda: operator.world.certificate("www") != served)
    host.run("logrotate --force /etc/logrotate.d/circula")
    operator.run(f"circula statement --income --url https://node1.{DOMAIN}")
    host.run("test -s /var/log/circula/access.log && test -s /var/log/circula/access.log.1")
    assert host.run(f"systemctl show --property MainPID {UNITS}") == processes
    passed("certificates renew and logs rotate without a restart")


def is_monitored(operator: Operator) -> None:
    world, directory = operator.world, operator.world.directory / "prometheus"
    directory.mkdir()
    for file in operator.files / "deployment/prometheus.yml", ROOT / "monitoring/alerts.yml":
        (directory / file.name).write_text(file.read_text())
    options = f"--config.file={directory}/prometheus.yml", f"--storage.tsdb.path={directory}/data"
    server = Process(world, "prometheus", "prometheus", *options, "--web.listen-address=127.0.0.1:9090")

    def targets_up() -> int:
        reply = ask("http://127.0.0.1:9090/api/v1/query?query=up==1")
        return len(json_of(reply)["data"]["result"]) if reply.status == 200 else 0

    wait_until("Prometheus scrapes 3 nodes, the portal, the connector and their backups", lambda: targets_up() == 10)
    server.stop()
    assert ask(f"{SITE}/.well-known/circula/metrics", "guess").status == 401
    passed("Prometheus scrapes every service, and nobody else can")


def check_finds_faults(operator: Operator) -> None:
    world, host = operator.world, operator.world.machines["b"]
    host.run("systemctl stop circula-backup.timer circula-backup.service && echo 1 >/var/www/circula/node.backup")
    world.set_names(NAMES | {"node3": "a"})
    world.mail.stop()
    failed = operator.failed_checks()
    assert failed == {("node2", "backup"), ("node3", "name"), ("www", "mail")}, failed
    world.mail.start()
    world.set_names(NAMES)
    host.power_off()
    host.boot()
    wait_until("the timer backs up after a reboot", lambda: host.run("cat /var/www/circula/node.backup") != "1\n")
    passed("the check finds an old backup, a wrong DNS record and a mail outage")


def upload(operator: Operator, name: str) -> str:
    """Returns the document's URL."""
    token = Key(operator.files / ".circula/keys/cdo.pem").token(SITE)
    return (
        f"{SITE}/v1/documents/"
        + json_of(ask(f"{SITE}/v1/documents", token, name.encode(), Circula_File_Name=name))["digest"]
    )


def has_document(operator: Operator, url: str) -> bool:
    return ask(url, Key(operator.files / ".circula/keys/cdo.pem").token(SITE)).status == 200


def register(operator: Operator, title: str) -> str:
    """Returns the receipt's path."""
    operator.run(f"echo {title} >{title}.txt")
    return operator.json(f"submit asset --title {title} --content {title}.txt --yes")["receipt"]


def stop_backups(world: World, hosts: str) -> None:
    for host in hosts:
        world.machines[host].run("systemctl stop circula-backup.timer circula-backup.service")


@contextlib.contextmanager
def between_backups(world: World, host: str, service: str) -> Iterator[None]:
    """Begins after one of the timer's backups, and ends shortly before the next, when the most can be lost."""

    def began() -> int:
        return int(world.machines[host].run(f"cat /var/www/circula/{service}.backup"))

    now = time.time()  # a backup that is already running lacks what has just happened
    while began() <= now and time.time() < now + 120:  # the timer's period
        time.sleep(1)
    wait_until("the next backup has ended", lambda: began() > now)
    last = began()
    yield
    time.sleep(max(0, last + 110 - time.time()))


def loses_a_node(operator: Operator, trade: Trade) -> None:
    began = time.time()
    operator.world.machines["c"].destroy()
    [step] = operator.json("deploy replace exchange.toml c")["steps"]
    operator.run(f"circula {' '.join(step['command'])} --yes")
    operator.install("c")
    assert operator.failed_checks() == set()
    gaps = trade.longest_gaps(began)
    assert max(gaps.values()) <= 15 and trade.lost_records() == [], gaps
    passed(f"a node's host is replaced during trade; longest gaps in seconds: {gaps}")


def loses_a_host(operator: Operator, trade: Trade, api_key: str) -> None:
    world = operator.world
    with between_backups(world, "a", "portal"):
        in_browser(operator, "revoke")
        assert ask(ACCESS, api_key).status == 401
        erased = upload(operator, "erased")
        erase = f"circula portal erase --document {erased[-64:]} --home /var/lib/circula-portal --yes"
        world.machines["a"].run(f"runuser -u circula-portal -- {erase}")
        for service in "connector", "portal":
            closures = f"circula-backup restic {service} dump --tag closures latest closures.log"
            wait_until("the closure has left the host", lambda: '"closed"' in world.machines["a"].run(closures, None))
    began = time.time()
    world.machines["a"].destroy()
    assert "has run before" in operator.install("a", expected=1)
    count = operator.follow(blocks_under("runbook.md", "Loss of a host")[0])
    assert count <= 5 and "hosts/b" not in operator.printed[0], "restarting a second voter would end the quorum"
    gaps, loss = trade.longest_gaps(began), trade.lost_seconds_of_documents(began)
    assert loss <= LOSS_SECONDS_MAX and gaps["ledger"] <= 15 and trade.lost_records() == [], (loss, gaps)
    assert ask(ACCESS, api_key).status == 401
    assert trade.portal("/v1/documents", ".circula", b"erased", Circula_File_Name="again").status == 409
    assert trade.oid in trade.portal("/v1/members-without-account", ".circula").body.decode()
    in_browser(operator, "returns")
    passed(f"the site's host returns with {count} commands; it loses {loss} s; longest gaps in seconds: {gaps}")


def moves_the_portal(operator: Operator) -> None:
    newest, line = upload(operator, "newest"), f'portal = "www.{DOMAIN}"'
    operator.edit((line, "#"), ("[hosts.b]", f"[hosts.b]\n{line}"))
    operator.run("circula deploy write exchange.toml")
    operator.install("a")
    operator.world.set_names(NAMES | {"www": "b"})
    operator.install("b")
    assert operator.failed_checks() == set() and has_document(operator, newest)
    passed("the portal moves to another host, and loses nothing")


def reconciles(operator: Operator, trade: Trade, lost: list[tuple[float, str, Any]]) -> None:
    """As under "After a restart"."""
    operator.run("circula policy renew --recovery deployment/recovery-*.json --home customer")
    kept = trade.acknowledged[0][2]
    trade.acknowledged = [one for one in trade.acknowledged if one not in lost]
    withdrawals = [(reference, result) for _, reference, result in lost if reference.startswith("W-")]
    assert withdrawals and trade.hand_in(kept).status == 409
    assert {trade.hand_in(result).status for _, result in withdrawals} == {201}
    claims = json_of(trade.portal("/v1/lost-records", ".circula"))["records"]
    assert {one["record"] for one in claims} == {result["record"] for _, result in withdrawals}
    assert trade.portal(f"/v1/lost-records/{claims[0]['record']}", ".circula", {"answer": "Paid"}).status == 204
    assert json_of(trade.portal("/v1/lost-records"))["records"][-1]["answer"] == "Paid"
    wait_until(
        "the site's customers are told",
        lambda: any("账本" in mail.text and "重启" in mail.text for mail in operator.world.mail.mails),
    )

    for reference in trade.arrived:
        assert trade.credit(reference)["code"] in ("E_OK", "E_BANK_REF")
    for reference, _ in withdrawals:
        assert trade.order_payout(reference)["code"] == "E_OK"
    assert trade.payouts_due() == [], "the bank would pay again"
    for one in operator.json("tasks")["subjects"]:
        if trade.orders.get(one["id"]) in trade.paid:
            assert trade.record_paid(one["id"])
    operator.edit(
        ("[backup]", f"[node]\nreconciled_restart = {operator.json('status')['restart']['height']}\n[backup]")
    )
    operator.run("circula deploy write exchange.toml")
    for host in "abc":
        operator.install(host)


def loses_every_host(operator: Operator, trade: Trade, database: Any) -> None:
    world = operator.world
    stop_backups(world, "ac")
    trade.start()
    with between_backups(world, "b", "node"):
        trade.await_service(time.time())
    stop_backups(world, "b")  # the customer's last round must not reach another
    trade.stop()
    began = time.time()
    for host in "abc":
        world.machines[host].destroy()
    operator.follow(blocks_under("runbook.md", "Loss of a host")[1][:1])
    assert "host b " in operator.printed[0]
    operator.run("circula deploy replace exchange.toml a b c --backup chain --yes")
    database.execute("ALTER SCHEMA circula RENAME TO before_restart")
    for host in "abc":
        operator.install(host)
    for step in operator.json("deploy check exchange.toml", 8)["steps"]:
        command = f"circula {' '.join(step['command'])} --yes"
        wait_until("ledger time has passed the last change", lambda: "E_CONFLICT" not in operator.run(command, None))
        wait_until("the change takes effect", lambda: not operator.json("voter list")["next"])
    assert operator.failed_checks() == set() and operator.json("status")["voters_up"] == 3
    downtime, lost = round(time.time() - began), trade.lost_records()
    loss = round(began - lost[0][0])
    assert loss <= LOSS_SECONDS_MAX, loss
    reconciles(operator, trade, lost)
    trade.start()
    trade.stop()
    trade.check_books()
    assert database.rows("SELECT FROM subjects WHERE subject LIKE 'contract/%'")
    in_browser(operator, "returns")
    passed(f"three destroyed hosts return in {downtime} s; they lose {loss} s, and nothing is paid twice")


def three_hosts(world: World) -> None:
    operator, database = Operator(world, "exchange"), world.database.database("market")
    feed = '[feed]\ndatabase = "postgresql:///market?host=/run/database&user=admin"'
    count = operator.open_exchange("abc")
    assert count < 12, "an exchange with staff also sets the policy"
    passed(f"a website with three voters opens with {count} commands")
    customer = in_browser(operator, "sells")
    assert operator.failed_checks(f"--link '{customer['link']}'") == set()
    status = customer["link"].split("/v1/")[0] + "/v1/status"
    assert [check for _, check in operator.failed_checks(f"--link {status}")] == ["download"]
    passed("a stranger downloads its purchase, and nobody has typed a command")
    repeats_without_change(operator)
    is_monitored(operator)
    operator.edit(("[hosts.c]", f"{feed}\n[hosts.c]\nfeed = true"))
    [step] = operator.json("deploy write exchange.toml")["steps"]
    operator.run(f"circula {' '.join(step['command'])} --yes")
    operator.install("c")
    wait_until("the feed has its tables", lambda: database.rows("SELECT FROM pg_views WHERE viewname = 'sales'"))
    wait_until(
        "the feed has the purchase", lambda: database.rows("SELECT FROM subjects WHERE subject LIKE 'contract/%'")
    )
    passed("a feed is added later")
    check_finds_faults(operator)
    trade = Trade(operator)
    trade.start()
    loses_a_host(operator, trade, customer["key"])
    loses_a_node(operator, trade)
    trade.stop()
    trade.check_books()
    moves_the_portal(operator)
    loses_every_host(operator, trade, database)


def verifiers_notice_the_restart(operator: Operator) -> None:
    node, policy = f"--url https://node1.{DOMAIN} --home stranger", "--policy stranger/policy.txt"
    operator.run("mkdir stranger && cp deployment/policy.txt deployment/genesis.json stranger")
    renew = f"circula policy renew {node} {policy} --genesis stranger/genesis.json"
    assert "recovery" in operator.run(f"! {renew}")
    operator.run(f"{renew} --recovery deployment/recovery-*.json")
    operator.world.machines["a"].run("circula-backup")
    operator.run("sudo deployment/hosts/a/circula-backup fetch node restarted")
    assert "recover" in operator.run("circula audit restarted/chain.export --genesis deployment/genesis.json")
    passed("a verifier must accept the restart, and the audit reports it")


def uses_the_spare_key(operator: Operator) -> None:
    lost = [
        (operator.files / f".circula/keys/{name}.pub").read_text().split()[0] for name in ("officer", "second-officer")
    ]
    operator.run("rm .circula/keys/*officer.*")
    for words in "key new second", "submit key add second --yes", *(f"submit key revoke {key} --yes" for key in lost):
        operator.run(f"circula {words} --home deployment/spare")
    operator.run("circula key move second .circula --home deployment/spare")
    operator.run("circula submit org update --name Harbour --yes")
    passed("the spare key replaces both lost officer keys")


def one_host(world: World) -> None:
    operator = Operator(world, "alone")
    operator.open_exchange("a")
    assert "would lose its majority" in operator.run("! circula deploy replace exchange.toml a")
    operator.edit(("[backup]", '[node]\nhttp.filing_number = "No. 1"\n[backup]'))
    operator.run("circula deploy write exchange.toml")
    assert "not ready" not in operator.install("a") and operator.json("status")["filing_number"] == "No. 1"
    kept, document = register(operator, "before-the-backup"), upload(operator, "kept")
    stop_backups(world, "a")
    back_up(world, "a")
    lost = register(operator, "after-the-backup")
    world.machines["a"].destroy()
    assert "has run before" in operator.install("a", expected=1)
    count = operator.follow(blocks_under("runbook.md", "Loss of a host")[1])
    assert count <= 5 and has_document(operator, document)
    found = operator.run("circula find the-backup")
    assert "before-the-backup" in found and "after-the-backup" not in found
    for receipt in kept, lost:
        operator.run(f"circula verify {receipt}")
    passed(f"a lone host returns with {count} commands")
    verifiers_notice_the_restart(operator)
    uses_the_spare_key(operator)


def nightly_audit(world: World) -> None:
    """Follows the regulator's guide on a sample chain. It also does the Debian package's part."""
    regulator, machine, home = Operator(world, "regulator"), world.operator, "/var/lib/circula-audit"
    machine.run(
        "mkdir /opt/circula && tar -xf ~admin/circula-*.tar.gz -C /opt/circula --strip-components 1 && "
        "cp /opt/circula/lib/systemd/system/circula-audit.* /etc/systemd/system && systemctl daemon-reload && "
        "useradd --system --user-group circula-audit"
    )
    prefix = "export PATH=/opt/circula/bin:$PATH CIRCULA_HOME=net/homes/regulator && "
    regulator.run(f"{prefix}circula up --dir net --voters 1")
    regulator.follow([prefix + line for line in blocks_under("../guides/audit.md", "Audit every night")[0]])
    machine.run(
        f"cp -r ~admin/regulator/circula-audit {home} && cp /opt/circula/share/circula/send {home} && "
        f"echo AUDIT_MAIL_TO=you@{DOMAIN} >{home}/options && chown -R circula-audit: {home} && "
        "systemctl enable --now circula-audit.timer"
    )
    assert "circula-audit.service" in machine.run("systemctl list-timers")

    metrics, sendmail = "/var/cache/circula-audit/audit.prom", machine.root / "usr/sbin/sendmail"
    assert "circula_audit_complete 1" in machine.run(f"systemctl start circula-audit && cat {metrics}")
    assert machine.run(f"stat -c %a {metrics} {home}/audit.html").split() == ["640", "600"]
    sendmail.write_text(f"#!/bin/sh\ncat >{home}/mail\n")
    sendmail.chmod(0o755)
    regulator.run(f"{prefix}circula down --dir net")
    assert f"To: you@{DOMAIN}" in machine.run(f"! systemctl start circula-audit && cat {home}/mail")
    passed("the nightly audit runs under systemd, and reports its failure by mail")


def main(directory: Path, image: Path, tarball: Path, story: str) -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    with World(directory, image, tarball) as world, ThreadingUnixStreamServer(
        str(directory / "customers/actions"), Handler
    ) as server:
        world.start()
        Handler.actions = Actions(world)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        if story == "serve":
            print("The machines are running.")
            signal.pause()
        if story in ("all", "three"):
            three_hosts(world)
        if story == "all":
            world.set_names(NAMES)
            for machine in "abc":
                world.machines[machine].destroy()
        if story in ("all", "one"):
            one_host(world)
        if story in ("all", "audit"):
            nightly_audit(world)


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:4]), sys.argv[4])
