#!/usr/bin/python3
"""Who can open which upload, and that every document of a record can be opened through some object."""
import functools
import json
import re
import unittest
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import unquote

from api_client import Client, KeyFile
from connector_deals import salted
from connector_market import ROOT, sha256
from metered_market import SIDES
from portal_market import Caller, Members, Portal, PortalTest, digest_of, new_oid
from whole_market import empty_market

FIELDS = re.findall(
    r"`(\w+)`", (ROOT / "docs/reference/portal.md").read_text().split("digest fields:")[1].split(".")[0]
)


class Documents(PortalTest):
    def setUp(self) -> None:
        super().setUp()
        self.portal.start()
        self.file = self.seller.document()
        self.digest = sha256(self.file)

    def status(self, caller: Caller, subject: str, digest: str = "") -> str:
        return caller.documents(subject).get(digest or self.digest, {}).get("status", "unlisted")

    def assert_opens(self, caller: Caller, subject: str = "") -> None:
        self.assertEqual(caller.download(self.digest, subject).body, self.file.read_bytes())

    def assert_closed(self, caller: Caller, subject: str = "", outcome: str = "E_NOT_FOUND") -> None:
        self.assertEqual(caller.download(self.digest, subject).outcome, outcome)

    def signed_contract(self) -> str:
        return "contract/" + self.seller.sign_and_submit(self.seller.contract_draft(self.offer, self.file), *SIDES)

    def test_signing_a_record_discloses_an_upload_to_the_objects_readers(self) -> None:
        stored = self.provider.upload(self.file, "合同 (final).pdf").json
        wanted = {"digest": self.digest, "status": "stored", "name": "合同 (final).pdf"}
        wanted |= {"size_bytes": str(self.file.stat().st_size), "uploaded_by": self.seller.oid("provider")}
        self.assertEqual(stored, wanted)
        self.assert_opens(self.provider)
        self.assert_closed(self.buyer)
        contract = self.signed_contract()
        self.assertEqual(self.buyer.documents(contract), {self.digest: wanted | {"field": "text"}})
        for reader in self.buyer, self.exchange, self.portal.member("regulator"):
            self.assert_opens(reader, contract)
        self.assert_closed(self.buyer)
        self.assert_closed(self.rival, contract, "E_NOT_PARTY")

    def test_any_signer_can_supply_a_missing_file_later(self) -> None:
        contract, regulator = self.signed_contract(), self.portal.member("regulator")
        missing = {"digest": self.digest, "field": "text", "status": "missing"}
        self.assertEqual(self.buyer.documents(contract)[self.digest], missing | {"can_upload": True})
        self.assertFalse(regulator.documents(contract)[self.digest].get("can_upload"))
        for outsider in self.rival, regulator:
            outsider.upload(self.file, "Misleading.exe").json
        self.assert_closed(self.provider, contract)
        self.buyer.upload(self.file, "Contract.pdf").json
        self.assert_opens(self.provider, contract)
        self.assertEqual(self.provider.documents(contract)[self.digest]["name"], "Contract.pdf")

    def test_a_copied_digest_discloses_nothing(self) -> None:
        self.provider.upload(self.file).json
        self.signed_contract()
        objection = f"objection open {self.seller.asset()} --ground source --evidence"
        copy = "objection/" + self.seller.submit("vendor-b", objection, self.file)
        for caller in self.rival, self.portal.stranger:
            self.assertEqual(self.status(caller, copy), "missing")
            self.assert_closed(caller, copy)
        self.assert_closed(self.rival, f"listing/{self.offer.listing}")
        self.assertEqual(
            self.rival.get("/v1/documents", of=f"listing/{self.offer.listing}", digests=self.digest).body.count(
                b"name"
            ),
            0,
        )
        enquiry = f"{self.offer.listing}.{self.seller.oid('vendor-b')}"
        self.assertGreaterEqual(self.rival.write(enquiry, document=self.digest).status, 400)
        self.assert_closed(self.rival, f"thread/{enquiry}")

    def test_a_later_signature_on_the_object_does_not_disclose_a_copied_digest(self) -> None:
        """The provider's reply changes an object that contains the digest, but its record does not."""
        self.provider.upload(self.file).json
        objection = f"objection open {self.seller.asset()} --ground source --evidence"
        copy = self.seller.submit("vendor-b", objection, self.file)
        self.seller.submit("provider", f"objection reply {copy} --note No --evidence", self.seller.document())
        self.assert_closed(self.rival, f"objection/{copy}")

    def test_the_portal_does_not_reveal_whether_another_member_has_a_file(self) -> None:
        def probe() -> list[object]:
            responses = self.rival.download(self.digest), self.rival.get("/v1/documents", digests=self.digest)
            return [json.loads(response.body) | {"trace": ""} for response in responses]

        before = probe()
        self.provider.upload(self.file, "Secret.pdf", restricted="1").json
        self.assertEqual(probe(), before)
        own = self.rival.upload(self.file, "Guess.pdf").json
        self.assertEqual((own["name"], own["uploaded_by"]), ("Guess.pdf", self.seller.oid("vendor-b")))

    def test_only_the_parties_of_a_bank_account_open_its_details(self) -> None:
        self.file.write_text("HARBOUR_DATA|ICBC|622200004711")
        registering = "payout-account register --exchange @exchange-a --bank ICBC --last-four 4711 --details"
        self.seller.submit("provider", registering, self.file)
        self.digest = salted(self.file)
        self.provider.upload(self.file, salt=Path(f"{self.file}.salt").read_text().strip()).json
        accounts = f"payout_accounts/{self.seller.oid('provider')}@{self.seller.oid('exchange-a')}/CNY"
        self.assert_opens(self.portal.member("bank"), accounts)
        self.assert_closed(self.rival, accounts, "E_NOT_PARTY")
        self.assert_closed(self.rival)

    def test_a_signature_request_discloses_its_makers_upload(self) -> None:
        self.provider.upload(self.file).json
        draft = self.seller.contract_draft(self.offer, self.file)
        request = "approval/" + self.seller.request_signatures("provider", draft)
        for signer in self.buyer, self.exchange:
            self.assert_opens(signer, request)
        self.assert_closed(self.rival, request, "E_NOT_PARTY")

    def test_being_asked_to_sign_discloses_nothing_until_one_signs(self) -> None:
        self.buyer.upload(self.file).json
        draft = self.seller.contract_draft(self.offer, self.file)
        request = self.seller.request_signatures("provider", draft)
        self.assert_closed(self.provider, f"approval/{request}")
        self.market.run("buyer", "approval", "give", request, "--yes")
        self.assert_opens(self.provider, f"approval/{request}")

    def test_declining_to_sign_discloses_nothing(self) -> None:
        self.buyer.upload(self.file).json
        request = self.seller.request_signatures("provider", self.seller.contract_draft(self.offer, self.file))
        self.market.run("buyer", "approval", "decline", request, "--reason", "No", "--yes")
        self.assert_closed(self.provider, f"approval/{request}")

    def test_an_upload_for_the_signers_of_a_draft_file(self) -> None:
        self.provider.upload(self.file, for_=self.seller.oid("buyer")).json
        self.assert_opens(self.buyer)
        self.assert_closed(self.exchange)
        self.provider.upload(self.file, for_=self.seller.oid("exchange-a")).json
        self.assert_opens(self.exchange)
        self.assert_opens(self.buyer)
        self.assert_closed(self.rival)
        enquiry = f"{self.offer.listing}.{self.seller.oid('buyer')}"
        self.assertGreaterEqual(self.buyer.write(enquiry, document=self.digest).status, 400)  # not its own upload
        self.provider.upload(b"many", for_=",".join(new_oid() for _ in range(32))).json
        for codes in "buyer", ",".join(new_oid() for _ in range(33)):
            self.assert_invalid(self.provider.upload(b"too many", for_=codes))

    def test_the_document_of_a_public_object_is_public_unless_it_is_restricted(self) -> None:
        self.provider.upload(self.offer.terms).json
        listing = f"listing/{self.offer.listing}"
        self.assertEqual(self.portal.stranger.download(sha256(self.offer.terms), listing).status, 200)

        self.rival.upload(self.file, restricted="1").json
        self.rival.upload(self.file).json
        opening = f"objection open {self.seller.asset()} --ground source --evidence"
        objection = "objection/" + self.seller.submit("vendor-b", opening, self.file)
        for outsider in self.buyer, self.portal.stranger:
            document = outsider.documents(objection)[self.digest]
            self.assertEqual(document, {"digest": self.digest, "field": "evidence", "status": "restricted"})
            self.assert_closed(outsider, objection, "E_NOT_PARTY")
        for who in "vendor-b", "regulator", "provider", "registrar":
            with self.subTest(who):  # the provider must reply, and the registrar decides
                self.assert_opens(self.portal.member(who), objection)

    def test_objecting_to_a_title_does_not_open_its_restricted_documents(self) -> None:
        self.provider.upload(self.file, restricted="1").json
        adoption = (
            "certify adopt --applicant @provider --national-no SJ3512026070043 --through 2030-06-30 --title Roads"
        )
        files = "--holding", "@provider=1000000", "--extract", self.file, "--content", self.seller.document()
        title = self.market.agree(["registrar", "provider"], *adoption.split(), *files)
        self.assert_opens(self.provider, f"title/{title}")
        objection = self.seller.submit("vendor-b", f"objection open {title} --ground source --note Ours")
        self.seller.submit("vendor-b", f"objection withdraw {objection}")
        self.assert_closed(self.rival, f"title/{title}", "E_NOT_PARTY")

    def test_an_upload_for_a_signer_does_not_stand_in_for_the_objects_document(self) -> None:
        """The signer would see a stranger's name for it, and would not know that the other readers lack it."""
        contract = self.signed_contract()
        self.rival.upload(self.file, "Misleading.exe", for_=self.seller.oid("provider")).json
        self.assertEqual(self.status(self.provider, contract), "missing")
        self.assertEqual(self.provider.upload(self.file, "Own.pdf").json["name"], "Own.pdf")
        [own] = self.provider.get("/v1/documents", digests=self.digest).json["documents"]
        self.assertEqual(own["name"], "Own.pdf")

    def test_a_salted_document_is_restricted_and_comes_with_its_salt(self) -> None:
        asset = self.market.submit(
            "provider", *"asset --title Loans --personal personal --content".split(), self.seller.document()
        )
        filing = f"attest basis {asset} --ground consent --persons 100 --purposes research --document"
        self.market.submit("provider", *filing.split(), self.file)
        plain, self.digest, salt = self.digest, salted(self.file), Path(f"{self.file}.salt").read_text().strip()
        regulator, self.portal = self.portal.member("regulator"), self.new_portal("regulator")
        self.portal.start()
        self.provider, self.buyer, regulator = map(self.portal.member, ("provider", "buyer", "regulator"))
        self.assertEqual(self.provider.upload(self.file, salt=salt).json["digest"], self.digest)
        subject = f"filing/{asset}/basis"
        self.assertEqual(regulator.documents(subject)[self.digest]["salt"], salt)
        self.assert_opens(regulator, subject)
        self.assert_closed(self.buyer, subject, "E_NOT_PARTY")
        for body in regulator.get("/v1/documents", of=subject).body, regulator.download(self.digest, subject).headers:
            self.assertNotIn(plain, str(body))
        for wrong in salt[:-2], "z" * 64:
            self.assert_invalid(self.provider.upload(self.file, salt=wrong))

    def test_data_is_not_a_document(self) -> None:
        self.provider.upload(self.file).json
        asset = "asset/" + self.seller.submit("provider", "asset --title Buses --content", self.file)
        self.assertEqual(self.status(self.provider, asset), "unlisted")
        self.assert_closed(self.buyer, asset)

    def test_a_file_is_served_only_as_a_download(self) -> None:
        page = b"<!doctype html><script>alert(1)</script>"
        for number, name in enumerate(("index.html", 'a"; filename="b.html', "图 100%;.svg", "é" * 100)):
            content = page + b" " * number
            response = self.buyer.download(self.buyer.upload(content, name).json["digest"])
            self.assertEqual((response.body, response.headers["Content-Type"]), (content, "application/octet-stream"))
            self.assertEqual(response.headers["X-Content-Type-Options"], "nosniff")
            self.assertRegex(response.headers["Cache-Control"], "no-store|private")
            disposition = response.headers["Content-Disposition"]
            self.assertRegex(disposition, r"""^attachment(; filename="[^"\\]*")?; filename\*=UTF-8''[\w%.~-]+$""")
            self.assertEqual(unquote(disposition.split("''")[1]), name)
        self.assertRegex(self.portal.stranger.get("/circula.html").headers["Content-Disposition"], "^attachment")

    def test_malformed_requests(self) -> None:
        for name in "", ".profile", "../a", "a/b", "a\r\nSet-Cookie: a=b", "a\0b", "a\x7fb", "a" * 201:
            with self.subTest(name=name):
                self.assert_invalid(self.buyer.upload(b"1", name))
        for query in "", "?name=%FF", "?name=a&name=b", "?name=a&restricted=no", "?name=a&restrcted=1":
            with self.subTest(query=query):
                self.assert_invalid(self.buyer.post(f"/v1/documents{query}", b"1"))
        for target in (
            "/v1/documents/..%2Fportal.sqlite",
            f"/v1/documents/{self.digest[:8]}",
            "/v1/documents?of=contract",
            "/v1/documents?of=contract/ct-1%26keys=",
            "/v1/documents?of=../../status",
            "/v1/documents?digests=" + ",".join(digest_of(bytes([n])) for n in range(33)),
        ):
            with self.subTest(target=target):
                self.assertIn(self.buyer.get(target).status, (400, 404, 422))
        self.assertEqual([path for path in self.portal.store.glob("files/*") if path.is_file()], [])

    def test_a_reader_passes_an_object_to_a_portal_whose_operator_is_no_party(self) -> None:
        contract, operator = self.signed_contract(), self.seller.new_institution("exchange")
        other = self.new_portal(operator)
        other.start()
        other.member("provider").upload(self.file).json
        target, root = f"/v1/documents/{self.digest}?of={contract}", history_root(self.seller, contract)
        self.assertEqual(other.member("buyer").ask("GET", target, Circula_Pass=root).body, self.file.read_bytes())
        self.assert_outcomes(
            (other.member("buyer").ask("GET", target, Circula_Pass="ab" * 32), "E_NOT_PARTY"),
            (other.member("vendor-b").ask("GET", target, Circula_Pass=root), "E_NOT_PARTY"),
            (other.member(operator).ask("GET", target, Circula_Pass=root), "E_NOT_PARTY"),
        )

    def test_without_a_pass_a_portal_covers_only_what_its_operator_can_read(self) -> None:
        contract, other = self.signed_contract(), self.new_portal(self.seller.new_institution("exchange"))
        other.start()
        buyer = other.member("buyer")
        self.assert_outcomes(
            (buyer.get("/v1/documents", of=contract), "E_NOT_PARTY"),
            (buyer.write(contract.split("/")[1], "Hello"), "E_NOT_PARTY"),
        )


def digests_in(value: Any, path: str = "") -> Iterator[tuple[str, str]]:
    """The field paths and digests in a view of a message."""
    if isinstance(value, dict) and "suite" in value and "digest" in value:
        yield path, value["digest"]
    elif isinstance(value, dict):
        for name, member in value.items():
            yield from digests_in(member, f"{path}.{name}")
    elif isinstance(value, list):
        for element in value:
            yield from digests_in(element, path)


@functools.cache
def regulators_node(seller: Members) -> Client:
    return Client(seller.node_ports[0], KeyFile(seller.homes / "regulator/keys/officer.pem"))


def history_root(seller: Members, subject: str) -> str:
    return regulators_node(seller).json(f"/v1/subjects/{subject}")["history_root"]


def records(seller: Members) -> Iterator[Any]:
    node, after = regulators_node(seller), "0"
    while (page := node.json(f"/v1/events?limit=1000&after={after}"))["events"]:
        yield from (node.json(f"/v1/records/{event['record']}") for event in page["events"] if "record" in event)
        after = page["after"]


class EveryRecord(PortalTest):
    def test_the_reference_classifies_every_digest_field(self) -> None:
        schemas = "".join(path.read_text() for path in ROOT.glob("ledger/*/*.proto"))
        data = {"content", "endpoint", "log"}
        references = {"account", "bank_reference", "contact", "reference"}
        self.assertEqual(set(re.findall(r"DataDigest (\w+) =", schemas)) - data - references, set(FIELDS))

    def test_every_document_opens_through_an_object_that_its_record_changed(self) -> None:
        market = self.enterContext(empty_market())
        market.fill()
        self.add_what_the_whole_market_lacks()
        opened = [path for seller in (Members(market), self.seller) for path in self.open_documents(seller)]
        self.assertEqual({path.split(".")[-1] for path in opened}, set(FIELDS) - {"supplement"})  # only in effects

    def open_documents(self, seller: Members) -> Iterator[str]:
        """Each author uploads its documents to two portals, where they survive its erasure. Yields their fields."""
        auditors, exchanges = portals = Portal(seller, "auditor"), Portal(seller)
        for portal in portals:
            self.addCleanup(portal.kill)
            portal.start()
        files = {sha256(path): (path, {}) for path in seller.directory.glob("*.txt")}
        for salt in seller.directory.glob("*.txt.salt"):
            files[salted(salt.with_suffix(""))] = salt.with_suffix(""), {"salt": salt.read_text().strip()}
        homes = {seller.oid(home.name): home.name for home in seller.homes.iterdir()}
        for record in records(seller):
            for path, digest in digests_in(record["body"], record["type_name"]):
                if path.split(".")[-1] not in FIELDS or digest not in files:
                    continue
                for portal in portals:
                    portal.member(homes[record["author"]["oid"]]).upload(files[digest][0], **files[digest][1]).json
                subjects = [f"{effect['subject'].split('/')[0]}/{effect['id']}" for effect in record["effects"]]
                opening = [of for of in subjects if auditors.member("regulator").download(digest, of).status == 200]
                with self.subTest(path):
                    self.assertTrue(opening, subjects)
                    self.check_readers(seller, exchanges, digest, opening, homes)
                yield path
        disclosed = auditors.sql("SELECT DISTINCT digest FROM uploads")
        for (owner,) in auditors.sql("SELECT DISTINCT owner FROM uploads"):
            auditors.member(homes[owner]).upload(b"in no record").json
            auditors.command("erase", "--organisation", owner, "--yes")
        self.assertCountEqual(auditors.sql("SELECT DISTINCT digest FROM uploads"), disclosed)
        for portal in portals:
            portal.stop()

    def check_readers(self, seller: Members, portal: Portal, digest: str, subjects: list[str], homes: dict) -> None:
        """At a portal whose operator may be no party, a private object's readers open it, and nobody else."""
        node = regulators_node(seller)
        circles = [node.json(f"/v1/readers?of={of}&documents=1") for of in subjects]
        circles = [one for one in circles if any(document["digest"] == digest for document in one["documents"])]
        passes = {of: history_root(seller, of) for of in subjects}

        def outcomes(who: str) -> set[str]:
            member = portal.member(who)
            return {
                member.ask("GET", f"/v1/documents/{digest}?of={of}", Circula_Pass=passes[of]).outcome for of in subjects
            }

        parties = {homes[oid] for one in circles if not one["public"] for oid in one["parties"] if oid in homes}
        for who in parties | {"regulator"}:
            self.assertIn("200", outcomes(who), (who, subjects))
        if not any(one["public"] for one in circles):
            stranger = next(who for who in ("merchant", "vendor-b", "broker") if who not in parties)
            self.assertLessEqual(outcomes(stranger), {"E_NOT_PARTY", "E_NOT_FOUND"}, (stranger, subjects))

    def add_what_the_whole_market_lacks(self) -> None:
        seller, paper = self.seller, self.seller.document

        def submit(who: str, words: str) -> str:
            """Each {} is a new file."""
            return seller.submit(who, words.format(*(paper() for _ in range(words.count("{}")))))

        def digest() -> dict[str, object]:
            return {"suite": 1, "digest": sha256(paper())}

        description = {"asset_class": "enterprise", "form": "dataset", "title": "Tides", "grade": 1}
        description |= {"personal_information": "none", "update": "once", "rights_claimed": ["holding"]}
        description |= {"content": digest(), "schema": digest(), "evidence": [digest(), digest()]}
        description["sources"] = [{"how": "collected", "evidence": digest()}]
        seller.submit("provider", "asset --from-file", self.market.file({"description": description}))
        seller.submit(
            "buyer",
            "record 1 --author-usage officer",
            self.market.file({"update": {"oid": "@buyer", "profile": {"name": "buyer", "licence": digest()}}}),
        )
        adoption = "--national-no SJ3512026070042 --through 2030-06-30 --title Roads --holding @provider=1000000"
        self.market.agree(
            ["registrar", "provider"],
            *f"certify adopt --applicant @provider {adoption}".split(),
            "--extract",
            paper(),
            "--content",
            paper(),
        )
        submit(
            "provider", f"product --title Stops --kind dataset --input {self.offer.asset} --process {{}} --schema {{}}"
        )
        version = f"product version {self.offer.product} --title Routes --kind dataset --input {self.offer.asset}"

        contract = seller.delivered_contract(self.offer, paper())
        submit("buyer", f"acceptance reject {contract} --findings {{}}")
        dispute = submit("buyer", f"dispute open {contract} --ground quality --price 0.00 --evidence {{}}")
        submit("provider", f"dispute reply {dispute} --evidence {{}}")
        self.market.agree(SIDES, "dispute", "agree", contract, "--price", "50.00", "--document", paper())
        submit("buyer", f"acceptance accept {seller.delivered_contract(self.offer, paper())} --findings {{}}")
        submit("provider", version + " --process {} --schema {}")

        request = seller.share_request(seller.catalogue_entry(), paper())
        submit("department", f"share ask {request} --reason Plan")
        submit("tax-authority", f"share complete {request} --document {{}}")
        submit("department", f"share grant {request}")
        submit("department", f"share provided {request} --document {{}}")

        objection = submit("vendor-b", f"objection open {seller.asset()} --ground source --evidence {{}}")
        submit("provider", f"objection reply {objection} --note No --evidence {{}}")
        submit("registrar", f"objection resolve {objection} --uphold --reason Proven --document {{}}")
        submit("registrar", f"certify revoke {seller.asset()} --reason ruling --document {{}}")
        submit("regulator", "attest credential @assessor --for valuation --document {}")
        valuation = f"attest valuation {self.offer.asset} --client @provider --value 1000.00 --methods cost,income"
        self.market.agree(["assessor", "provider"], *valuation.split(), "--document", paper())
        pledging = f"pledge open {self.offer.asset} --right O --ppm 1000 --lender @bank --secures 1.00 --due 2026-03-03"
        released, enforced = (self.market.agree(["provider", "bank", "registrar"], *pledging.split()) for _ in range(2))
        submit("bank", f"pledge release {released} --document {{}}")
        seller.advance("--by", "3d")
        self.market.agree(
            ["bank", "vendor-b", "provider", "registrar"],
            "pledge",
            "enforce",
            enforced,
            "--to",
            "@vendor-b",
            "--document",
            paper(),
        )


if __name__ == "__main__":
    unittest.main()
