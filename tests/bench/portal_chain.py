"""The chain of portal.py: one voter with a scripted clock, and members that each sell a product to their neighbour."""
import base64
import hashlib
import json
import os
import time
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_pem_private_key
from metered_month import field, id_text, merkle_root

from api_client import Client, KeyFile
from whole_market import Market

CODE_CHARACTERS = "0123456789ABCDEFGHJKLMNPQRTUWXY"
MEMBERS_PER_ENVELOPE = 31  # an envelope has up to 32 signatures
HOUR_S, DAY_S = 3600, 86400
ORG, KEY, ORDER, APPROVAL = 1, 2, 16, 40
KINDS = bytes([7, 8, 10])  # provider, buyer and assessor


def number(tag, value):
    """A Protobuf varint field."""
    encoded = [tag << 3]
    while value > 127:
        encoded.append(value & 127 | 128)
        value >>= 7
    return bytes([*encoded, value])


def record_id(record):
    return hashlib.sha256(b"\0" + record).digest()


def derived_key(name):
    return Ed25519PrivateKey.from_private_bytes(hashlib.sha256(name.encode()).digest())


class Signer:
    def __init__(self, key):
        self.sign = key.sign
        self.public = key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)


class Member(Signer):
    """Signs with its CDO key. Its code and keys follow from its index."""

    def __init__(self, index):
        super().__init__(derived_key(f"cdo {index}"))
        self.officer = Signer(derived_key(f"officer {index}"))
        code = f"91990001{index:09}"
        total = sum(CODE_CHARACTERS.index(character) * 3**at for at, character in enumerate(code))
        self.index, self.oid = index, code + CODE_CHARACTERS[-total % 31]


def key_in(path):
    return Signer(load_pem_private_key(path.read_bytes(), None))


def batches(items, size):
    return (items[at : at + size] for at in range(0, len(items), size))


class PortalChain(Market):
    aborts_on_rule_fault = False
    copies_per_envelope = MEMBERS_PER_ENVELOPE

    def __init__(self, directory: Path, members: int):
        super().__init__(directory)
        self.members = [Member(index) for index in range(members)]

    def start(self):
        self.directory.mkdir(parents=True, exist_ok=True)
        self.run(
            "", "up", "--dir", self.net, "--voters", 1, "--learners", 0, "--clock", "scripted", "--time", "2026-03-02"
        )
        cluster = json.loads((self.net / "cluster.json").read_text())
        self.node, self.operator = (Client(cluster["nodes"][0][port]) for port in ("http_port", "operator_port"))
        self.chain_id = bytes.fromhex(self.node.json("/v1/status")["chain_id"])
        self.read_clock()

    def stop(self):
        self.run("", "down", "--dir", self.net)

    def buyer_of(self, seller):
        return self.members[seller.index - 1]

    def read_clock(self):
        self.now_s = int(self.node.json("/v1/clock")["ledger_time_ms"]) // 1000

    def advance(self, seconds):
        self.run("exchange-a", "clock", "advance", "--by", f"{seconds}s")
        self.read_clock()

    def record(self, author, type, body, signer=None):
        """Valid for an hour."""
        keys = field(1, author.public) + (field(2, signer.public) if signer else b"")
        times = number(3, self.now_s * 1000) + number(4, (self.now_s + HOUR_S) * 1000)
        return keys + times + field(5, os.urandom(16)) + number(9, type) + number(10, 1) + field(11, body)

    def statement(self, records):
        root = merkle_root(list(map(record_id, records)))
        return b"circula/v1/envelope\n" + self.chain_id + len(records).to_bytes(4, "big") + root

    def send(self, records, signers):
        """Returns the ids of the records' objects, once they are final."""
        statement = self.statement(records)
        envelope = b"\x08\x01" + b"".join(field(2, record) for record in records)
        for _, signer in sorted({signer.public: signer for signer in signers}.items()):
            envelope += field(3, field(1, signer.public) + field(2, signer.sign(statement)))
        target = "/v1/records?wait=final&timeout_ms=60000"
        while (answer := self.node.ask("POST", target, envelope, "application/octet-stream")).status == 429:
            time.sleep(0.1)
        assert answer.status < 300, answer.body[:1000]
        assert {record["code"] for record in json.loads(answer.body)["records"]} == {"E_OK"}, answer.body[:1000]
        return [record_id(record)[:16] for record in records]

    def order(self, seller, until_s, signer=None):
        terms = field(1, self.listings[seller.index]) + number(2, 1) + number(3, 1) + number(4, 100_00)
        return self.record(self.buyer_of(seller), ORDER, field(1, terms + number(7, until_s)), signer)

    def place_orders(self, sellers, until_s, each=1):
        ids = []
        for some in batches(sellers, MEMBERS_PER_ENVELOPE):
            records = [self.order(seller, until_s) for seller in some for _ in range(each)]
            ids += self.send(records, map(self.buyer_of, some))
        return [id_text("or", id) for id in ids]

    def request_signature(self, member):
        asker = self.buyer_of(member)
        draft = self.order(member, self.now_s + HOUR_S, signer=member)
        signature = field(1, asker.public) + field(2, asker.sign(self.statement([draft])))
        self.send([self.record(asker, APPROVAL, field(1, field(1, draft) + field(2, signature)))], [asker])
        return id_text("ap", record_id(draft)[:16])

    def accredit(self, member, until_s):
        """The member has the task of renewing this credential during its last 30 days."""
        end = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(until_s))
        self.submit(
            "regulator",
            *f"attest credential {member.oid} --for valuation --through {end}".split(),
            "--document",
            self.file(end),
        )

    def count_tasks(self):
        """Also waits until the node has indexed them."""
        client = Client(self.node.port, KeyFile(self.net / "homes/exchange-a/keys/officer.pem"))
        count, target = 0, "/v1/tasks?limit=1000"
        while target:
            while (answer := client.ask("GET", target)).status in (429, 503):
                time.sleep(1)
            assert answer.status == 200, answer.body
            page = json.loads(answer.body)
            count, target = count + sum(len(subject["tasks"]) for subject in page["subjects"]), page.get("next")
        return count

    def admit_members(self):
        exchange = key_in(self.net / "homes/exchange-a/keys/officer.pem")
        for some in batches(self.members, MEMBERS_PER_ENVELOPE):
            admissions, keys = [], []
            for member in some:
                oid, officer = member.oid.encode(), member.officer
                possession = b"circula/v1/possession\n" + self.chain_id + oid
                profile = field(1, oid) + field(2, KINDS) + field(3, field(1, b"Member %d" % member.index))
                first_key = field(4, officer.public) + field(5, officer.sign(possession))
                admissions.append(self.record(exchange, ORG, field(1, profile + first_key)))
                cdo_key = field(1, member.public) + number(2, 2) + field(5, member.sign(possession))
                keys.append(self.record(officer, KEY, field(1, cdo_key)))
            self.send(admissions, [exchange])
            self.send(keys, [member.officer for member in some])

    def copy_for_members(self, who, words, own):
        """Submits a record about the provider, and a copy for each member. `own` maps each value of the provider's to
        the members' values, and gains the id of the record's object, which is also returned."""
        self.run(who, "draft", *words.split(), "-o", "model.json")
        draft = json.loads((self.directory / "model.json").read_text())
        model, nonce = base64.urlsafe_b64decode(draft["records"][0] + "=="), bytes.fromhex(draft["view"][0]["nonce"])
        keys = {key.public.hex(): key for key in map(key_in, self.net.glob("homes/*/keys/*.pem"))}
        signers = [keys[signer["key"]] for signer in draft["required"]]
        others = [signer for signer in signers if signer.public not in own]

        def copy(member):
            copied = model.replace(nonce, os.urandom(16))
            for old, new in own.items():
                copied = copied.replace(old, new[member.index])
            return copied

        ids = []
        for some in batches(self.members, self.copies_per_envelope):
            ids += self.send(list(map(copy, some)), others if others == signers else others + some)
        [id] = self.send([model], signers)
        own[id] = ids
        return id

    def list_products(self, titles=()):
        """Each member registers an asset and a product, and lists the product at 100.00. `titles` are of equal size."""
        provider = self.run("provider", "context", "show")["oid"]
        own = {provider.encode(): [member.oid.encode() for member in self.members]}
        for path in self.net.glob("homes/provider/keys/*.pem"):
            own[key_in(path).public] = [member.public for member in self.members]
        file = self.file("content").name
        own[hashlib.sha256(b"content").digest()] = [os.urandom(32) for _ in self.members]
        name = os.urandom(len(titles[0]) // 2).hex() if titles else "Routes"
        if titles:
            own[name.encode()] = titles

        def certified(prefix, words):
            title = id_text(prefix, self.copy_for_members("provider", words, own))
            self.copy_for_members("registrar", f"certify notice {title}", own)
            terms = "--through 2028-12-31 --holders @provider=1000000"
            self.copy_for_members("registrar", f"certify issue {title} {terms}", own)
            return title

        asset = certified("as", f"asset --title Buses --content {file}")
        product = certified("pd", f"product --title {name} --kind dataset --input {asset} --process {file}")
        steps = [{"split": {"payees": [{"party": "@provider", "share_ppm": 1_000_000}]}}]
        terms = {"rounding": "largest_remainder", "steps": steps}
        body = self.file({"register": {"version": 1, "product": product, "currency": "CNY", "terms": terms}})
        agreement = id_text("ag", self.copy_for_members("provider", f"agreement {body.name}", own))
        offer = f"--exchange @exchange-a --agreement {agreement} --price 100.00 --offer {file}"
        return own[self.copy_for_members("provider", f"listing list {product} {offer}", own)]

    def prepare(self, tasks):
        """Each task is an open purchase order. A directory that has been prepared is used again."""
        saved = self.directory / "prepared.json"
        if not saved.exists():
            self.admit_members()
            self.listings = self.list_products()
            self.place_orders(self.members, self.now_s + 365 * DAY_S, each=tasks // len(self.members))
            saved.write_text(json.dumps({"tasks": tasks, "listings": [id.hex() for id in self.listings]}))
        prepared = json.loads(saved.read_text())
        self.listings = list(map(bytes.fromhex, prepared["listings"]))
        size = len(self.listings), prepared["tasks"]
        assert size == (len(self.members), tasks), f"{self.directory} has {size[0]} members and {size[1]} tasks"
