"""The clients' own records of what they paid and received, and their comparison with the deployment."""
import gzip
import re
import statistics
from collections import Counter

import clock
from consortium import Consortium
from mail_server import Mail
from portal_market import REPEAT
from processes import Machine
from services import Feed

FILE_PRICE_MINOR, CALL_PRICE_MINOR, MONTHLY_BUDGET_MINOR, VENDOR_PERCENT = 100_00, 10, 300_00, 30
MONTH_PRICE_MINOR = 50_00  # of a folder
REFUND_MINOR, PAYOUT_MINOR = 40_00, 25_00


class Books:
    def __init__(self) -> None:
        self.deposits_minor: Counter[str] = Counter()  # by member, less its payouts
        self.buyers: dict[str, str] = {}  # by contract
        self.sellers: dict[str, str] = {}  # by contract, for folders
        self.subscribed: set[tuple[str, int]] = set()  # the milestones of these contracts
        self.refunded: set[tuple[str, int]] = set()
        self.paid: set[str] = set()  # contracts for a file
        self.received: set[str] = set()
        self.calls: Counter[tuple[str, int]] = Counter()  # successful ones, by contract and milestone
        self.tasks: set[tuple[str, str]] = set()  # the mailbox and link of each notice that is due
        self.late: set[tuple[str, str]] = set()  # the mailboxes of both parties to a late task, and its subject
        self.announced: set[tuple[str, str]] = set()
        self.notices: Counter[tuple[str, str, str]] = Counter()
        self.secrets: set[str] = set()
        self.faults: list[str] = []

    def expect(self, description: str, found: object, wanted: object) -> None:
        """A difference fails the test at its end, so that one run reports every fault."""
        if isinstance(found, dict) and isinstance(wanted, dict):
            keys = [key for key in found | wanted if found.get(key) != wanted.get(key)]
            found, wanted = ({key: one.get(key) for key in keys} for one in (found, wanted))
        if found != wanted:
            self.faults.append(f"{clock.now():%F %R} {description}: {found} instead of {wanted}")
            print(f"FAULT {self.faults[-1]}")

    def receive(self, mail: Mail) -> None:
        for text, link in re.findall(r"^To do: (.*?)/#/(\S+)", mail.text, re.M | re.S):
            self.announced.add((mail.recipients[0], link))
            self.notices[mail.recipients[0], link, text] += REPEAT not in mail.subject
        for subject in re.findall(r"^(?:Late|Another party is late): .*?/#/\S*?(\w\w-\w{26})", mail.text, re.M | re.S):
            self.announced.add((mail.recipients[0], subject))

    def unannounced(self) -> set[tuple[str, str]]:
        return (self.tasks | self.late) - self.announced

    def check_notices(self) -> None:
        self.expect("some tasks became late", bool(self.late), True)
        self.expect("tasks without a notice", self.unannounced(), set())
        self.expect("unmarked repeats", [notice for notice, count in self.notices.copy().items() if count > 1], [])

    def check_money(self, chain: Consortium, feed: Feed, seller: str, vendor: str, open_milestone: int) -> None:
        """The open month has no bill yet, and each subscriber's budget for it is still held."""
        self.expect("paid orders without a download", self.paid - self.received, set())
        owed = {(contract, 1): FILE_PRICE_MINOR for contract in self.received}
        owed |= {month: calls * CALL_PRICE_MINOR for month, calls in self.calls.items() if month[1] < open_milestone}
        owed |= dict.fromkeys(self.subscribed, MONTH_PRICE_MINOR)
        owed |= {milestone: owed[milestone] - REFUND_MINOR for milestone in self.refunded}
        sales = feed.database.rows("SELECT contract, milestone, sum(net_minor) FROM sales GROUP BY 1, 2")
        self.expect("settlements", {(sale["contract"], sale["milestone"]): sale["sum"] for sale in sales}, owed)
        balances = self.deposits_minor.copy()
        balances.subtract({self.buyers[contract]: MONTHLY_BUDGET_MINOR for contract, _ in self.calls})
        for (contract, _), amount in owed.items():
            share = amount * VENDOR_PERCENT // 100
            payee = self.sellers.get(contract, seller)
            balances.update({self.buyers[contract]: -amount, vendor: share, payee: amount - share})
        for owner, balance in balances.items():
            statement = chain.regulator.run(f"statement --account --org {owner} --exchange {chain.exchange.oid}")
            self.expect(f"balance of {owner}", sum(int(line["amount_minor"]) for line in statement["lines"]), balance)

    def check_database(self, chain: Consortium, feed: Feed) -> None:
        """Every subject has the ledger's value, and one change for each version."""
        changes = "SELECT count(*) FROM changes WHERE subject = s.subject"
        stored = feed.database.pairs(f"SELECT subject, json_build_array(version, ({changes}), value) FROM subjects s")
        paths = chain.read("/v1/openapi.json")["paths"]
        ledger = {
            one["subject"]: [int(one["version"]), int(one["version"]), one["fields"]]
            for kind in {path.split("/")[3] for path in paths if path.startswith("/v1/subjects/")} - {"replay"}
            for one in chain.subjects(f"/v1/state?prefix={kind}/&view=1")
        }
        self.expect("subjects in SQL", stored, ledger)

    def check_logs(self, machine: Machine) -> None:
        secret = re.compile("|".join([r"eyJ[\w-]{20}", *map(re.escape, self.secrets)]).encode())
        for log in *machine.logs.rglob("*.log*"), *machine.directory.rglob("transfers.log*"):
            text = gzip.decompress(log.read_bytes()) if log.suffix == ".gz" else log.read_bytes()
            self.expect(f"salts and tokens in {log.name}", len(secret.findall(text)), 0)

    def check_resources(self, machine: Machine) -> None:
        """Compares the medians of the first and the last third of each process's life."""
        for process in machine.processes:
            for unit, samples, slack in (
                ("MiB", process.memory_mib, process.memory_slack_mib),
                ("open files", process.open_files, process.open_files_slack),
            ):
                if third := len(samples) // 3:
                    early, late = statistics.median(samples[:third]), statistics.median(samples[-third:])
                    print(f"{process.name}: from {early:.0f} to {late:.0f} {unit}")
                    self.expect(f"growth of {process.name} beyond {slack} {unit}", max(late - early - slack, 0), 0)
