"""A customer who trades while hosts are destroyed, and books that are kept outside the ledger."""
import itertools
import json
import re
import threading
import time
from collections import Counter
from collections.abc import Callable
from pathlib import Path
from typing import Any

from clock import wait_until
from machines import DOMAIN
from network import ask, json_of
from operator_steps import Operator
from portal_market import Key, new_oid

SITE = f"https://www.{DOMAIN}"
NODES = ",".join(f"https://node{number}.{DOMAIN}" for number in (1, 2, 3))
DEPOSIT_FEN, PAYOUT_FEN = 101_00, 50


class Trade:
    """Each round deposits, buys and withdraws. Other threads upload documents and download a purchase."""

    def __init__(self, operator: Operator) -> None:
        self.operator, self.oid, self.numbers = operator, new_oid(), itertools.count(1)
        self.arrived: list[str] = []  # the references of the deposits that the bank has received
        self.paid: Counter[str] = Counter()  # the bank's transfers, by the customer's reference
        self.orders: dict[str, str] = {}  # those references, by payout
        self.acknowledged: list[tuple[float, str, Any]] = []  # time, reference and result
        self.documents: list[tuple[float, str]] = []
        self.successes: dict[str, list[float]] = {"ledger": [], "site": [], "downloads": []}
        self.threads: list[threading.Thread] = []
        self.is_running = False
        self.join()

    def join(self) -> None:
        run, own = self.operator.run, "--home customer"
        run(f"circula org init --name Tidewater --oid {self.oid} --kind buyer {own}")
        run("cp deployment/policy.txt customer")
        run(f"circula context set --node {NODES} --trust policy.txt {own}")
        key = self.operator.json(f"key show officer --possession {self.oid} {own}")
        first = f"--first-key {key['key']} --possession {key['possession']}"
        run(f"circula submit org register --oid {self.oid} --name Tidewater --kind buyer {first} --yes")
        run(f"for key in cdo finance finance-2; do circula submit key add $key --yes {own} || exit; done")
        [self.listing] = set(re.findall(r"ls-\w{26}", ask(f"https://node1.{DOMAIN}/v1/catalogue").body.decode()))
        self.deposit()
        contract = self.buy()["id"]
        run(f"circula download {contract} -o bought {own}")
        self.link = self.operator.json(f"token {contract} --link {own}")["link"] + ".sha256sums"

    def attempt(self, words: str) -> Any:
        """The answer or the error."""
        lines = self.operator.run(f"circula {words} --json --quiet --yes", None).splitlines()
        return json.loads(next(line for line in reversed(lines) if line.startswith("{")))

    def submit(self, reference: str, words: str, home: str = "customer") -> Any:
        result = self.attempt(f"submit {words} --home {home}")
        if result.get("status") == "final" and result["code"] == "E_OK":
            self.acknowledged.append((time.time(), reference, result))
            self.successes["ledger"].append(time.time())
        return result

    def credit(self, reference: str) -> Any:
        words = f"funds-in {self.oid} --amount-minor {DEPOSIT_FEN} --reference {reference} --value-date $(date +%F)"
        return self.submit(reference, words, ".circula")

    def deposit(self) -> None:
        self.arrived.append(f"D-{next(self.numbers)}")
        self.credit(self.arrived[-1])

    def buy(self) -> Any:
        return self.submit("purchase", f"contract buy {self.listing} --purpose research")

    def order_payout(self, reference: str) -> Any:
        result = self.submit(
            reference, f"payout order --amount-minor {PAYOUT_FEN} --account 4711 --reference {reference}"
        )
        if "id" in result:
            self.orders[result["id"]] = reference
        return result

    def payouts_due(self) -> list[str]:
        subjects = self.attempt("tasks").get("subjects", [])
        return [
            one["id"] for one in subjects for task in one["tasks"] if task["action"] == "pay" and "blocked" not in task
        ]

    def confirm(self, payout: str) -> None:
        wait_until("the payout is confirmed", lambda: self.record_paid(payout))

    def record_paid(self, payout: str) -> bool:
        result = self.submit(
            "confirmation", f"payout paid {payout} --reference B-{self.orders.get(payout, payout)}", ".circula"
        )
        return result["code"] in ("E_OK", "E_STATE", "E_BANK_REF")

    def pay(self) -> None:
        """The clerk trusts the task."""
        for payout in self.payouts_due():
            self.paid[self.orders.setdefault(payout, payout)] += 1
            self.confirm(payout)

    def move_money(self) -> None:
        self.deposit()
        self.buy()
        self.order_payout(f"W-{next(self.numbers)}")
        self.pay()

    def portal(self, path: str, home: str = "customer", body: object = None, **headers: str) -> Any:
        return ask(SITE + path, Key(self.operator.files / home / "keys/cdo.pem").token(SITE), body, **headers)

    def upload(self) -> None:
        reply = self.portal("/v1/documents", body=f"{time.time()}".encode(), Circula_File_Name="note.txt")
        if reply.status == 201:
            self.documents.append((time.time(), json_of(reply)["digest"]))
            self.successes["site"].append(time.time())

    def download(self) -> None:
        if ask(self.link).status == 200:
            self.successes["downloads"].append(time.time())

    def start(self) -> None:
        def repeat(step: Callable[[], None]) -> None:
            while self.is_running:
                step()
                time.sleep(1)

        self.is_running, began = True, time.time()
        steps = self.move_money, self.upload, self.download
        self.threads = [threading.Thread(target=repeat, args=[step], daemon=True) for step in steps]
        for thread in self.threads:
            thread.start()
        self.await_service(began)

    def await_service(self, since: float) -> None:
        for name, times in self.successes.items():
            wait_until(f"the customer reaches the {name}", lambda: times and times[-1] > since)

    def stop(self) -> None:
        self.is_running = False
        while self.threads:
            self.threads[-1].join()
            self.threads.pop()

    def longest_gaps(self, since: float) -> dict[str, int]:
        """In seconds, including the pause between attempts."""
        self.await_service(time.time())
        return {
            name: round(max(later - earlier for earlier, later in itertools.pairwise(times) if later > since))
            for name, times in self.successes.items()
        }

    def lost_records(self) -> list[tuple[float, str, Any]]:
        def status(record: str) -> str:
            return json_of(ask(f"https://node1.{DOMAIN}/v1/records/{record}/status"))["status"]

        return [one for one in self.acknowledged if status(one[2]["record"]) == "unknown"]

    def lost_seconds_of_documents(self, until: float) -> int:
        def is_kept(digest: str) -> bool:
            return self.portal(f"/v1/documents/{digest}").status == 200

        return round(
            until - next(when for when, digest in reversed(self.documents) if when < until and is_kept(digest))
        )

    def hand_in(self, result: Any) -> Any:
        receipt = (
            self.operator.files / Path(result["receipt"]).relative_to(Path("/home/admin") / self.operator.directory)
            if result["receipt"].startswith("/")
            else self.operator.files / result["receipt"]
        )
        return self.portal("/v1/lost-records", body=receipt.read_bytes())

    def check_books(self) -> None:
        """Records the deposits that arrived during an outage first."""
        for reference in self.arrived:
            if reference not in [one[1] for one in self.acknowledged]:
                assert self.credit(reference)["code"] in ("E_OK", "E_BANK_REF")
        self.pay()
        assert set(self.paid.values()) == {1}, self.paid
        totals = self.operator.json("statement --account --home customer")["totals"]
        amounts = {one["kind"]: int(one["amount_minor"]) for one in totals}
        assert amounts["deposits"] == DEPOSIT_FEN * len(self.arrived), amounts
        assert amounts["payouts ordered"] == -PAYOUT_FEN * self.paid.total(), (amounts, self.paid)
