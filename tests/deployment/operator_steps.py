"""What the operator types: the manual's commands, with the test's names in place of the examples."""
import itertools
import json
import re
from typing import Any

from connector_market import ROOT
from machines import DOMAIN, GATEWAY, World
from mail_server import USER
from portal_market import new_oid
from reverse_proxy import replaced

CHECKS = itertools.count()


def blocks_under(page: str, heading: str) -> list[list[str]]:
    section = (ROOT / "docs/operations" / page).read_text().split(f"\n## {heading}\n")[1].split("\n## ")[0]
    blocks = re.findall(r"```sh\n(.*?) *```", section.replace("example.org", DOMAIN), re.S)
    return [[line.strip() for line in block.splitlines()] for block in blocks]


class Operator:
    def __init__(self, world: World, directory: str) -> None:
        self.world, self.directory = world, directory
        world.operator.run(f"mkdir -p {directory}", user="admin")
        self.files = world.operator.root / "home/admin" / directory

    def run(self, command: str, expected: int | None = 0) -> str:
        return self.world.operator.run(f"cd {self.directory} && {command}", expected, "admin")

    def json(self, words: str, expected: int | None = 0) -> Any:
        return json.loads(self.run(f"circula {words} --json 2>/dev/null", expected))

    def follow(self, commands: list[str]) -> int:
        self.printed = []
        for command in commands:
            self.printed.append(self.run(command))
            print(f"$ {command}\n{self.printed[-1]}")
        return len(commands)

    def edit(self, *changes: tuple[str, str]) -> None:
        description = self.files / "exchange.toml"
        description.write_text(replaced(description.read_text(), *changes))

    def describe(self, hosts: str) -> None:
        sample, mail = (self.files / "exchange.toml").read_text(), self.world.mail
        unwanted = [
            (re.findall(rf"\[hosts.{host}\]\n.*?\n\n", sample, re.S)[0], "") for host in set("abc") - set(hosts)
        ]
        self.edit(
            *unwanted,
            (re.findall(r"\n\[staff\]\n.*?\n\n", sample, re.S)[0], "\n"),
            ("# one_person_pilot", "one_person_pilot"),
            ("notice_days = 5", "notice_days = 0"),
            ('switches = ["all"]', 'switches = ["none"]'),
            ('oid = ""', f'oid = "{new_oid()}"'),
            ('registrar_code = ""', 'registrar_code = "HDE"'),
            ('# server = "https://acme.example.org/directory"', f'server = "https://{GATEWAY}:14000/dir"'),
            ('repository = "s3:https://s3.example.org/circula"\nenvironment', 'repository = "/mnt/backup"\n# '),
            ("mail.example.org:465", f"{GATEWAY}:{mail.port}"),
            ('user = "portal@example.org"', f'user = "{USER}"'),
            ('password = ""', f'password = "{mail.password}"'),
            ('number = ""', 'number = "6222 0000 1111"'),
            ("example.org", DOMAIN),
            ("示例", "港城"),
        )

    def open_exchange(self, hosts: str) -> int:
        """Returns the number of commands."""
        unpack, write, install = blocks_under("install.md", "Install")
        count = self.follow(unpack)
        self.describe(hosts)
        omitted = ["approval-policy", *(f"node{number}." for number, host in enumerate("abc", 1) if host not in hosts)]
        return count + self.follow(write + [one for one in install if not any(word in one for word in omitted)])

    def install(self, host: str, expected: int = 0) -> str:
        login = f"root@node{'abc'.index(host) + 1}.{DOMAIN}"
        return self.run(f"scp -r deployment/hosts/{host} {login}: && ssh {login} {host}/install", expected)

    def failed_checks(self, options: str = "") -> set[tuple[str, str]]:
        """Uses a new mail address each time, because one address gets only 3 codes in 10 minutes."""
        usual, new = 'email = "ops@', f'email = "ops{next(CHECKS)}@'
        self.edit((usual, new))
        checks = self.json(f"deploy check exchange.toml {options}", None)["checks"]
        self.edit((new, usual))
        assert ("mail", "skipped") not in [(one["check"], one["verdict"]) for one in checks], checks
        return {
            (one["subject"].removeprefix("https://").split(".")[0], one["check"])
            for one in checks
            if one["verdict"] == "failed"
        }
