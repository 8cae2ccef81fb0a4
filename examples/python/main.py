"""Registers a dataset, or verifies a receipt offline (docs/guides/java-python.md)."""
import sys
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import load_pem_private_key
from ledger.assets import asset_pb2 as asset
from ledger.format.common_pb2 import DataDigest

from client import Client
from formats import SUITE, require, sha256
from policy import Policy
from receipt import verify_receipt

USAGE = "usage: main.py register POLICY URL KEY.pem TITLE FILE\n       main.py verify POLICY RECEIPT"
ASSET_REGISTER = 6


def register(client: Client, policy: Policy, title: str, file: Path) -> None:
    print("Signed in as", client.sign_in())
    cursor = client.latest_cursor()
    record_id = client.submit(ASSET_REGISTER, 1, describe(title, file).SerializeToString())
    print("Submitted record", record_id)

    receipt = client.receipt(record_id)
    proven = verify_receipt(receipt, policy)
    require(proven.record_id == record_id and proven.outcome == 0, f"unexpected receipt: {proven}")
    Path(f"{file}.receipt.json").write_bytes(receipt)
    print("Verified:", proven)

    for page in client.follow(cursor):
        for change in page["changes"]:
            print("Changed:", change["kind"], change["id"], "version", change["version"])
        if int(page["after"]) >= proven.index:
            break


def describe(title: str, file: Path) -> asset.AssetRegister:
    description = asset.AssetDescription(
        title=title,
        summary=title,
        asset_class=asset.ASSET_CLASS_ENTERPRISE,
        form=asset.ASSET_FORM_DATASET,
        grade=1,
        personal_information=asset.PERSONAL_INFORMATION_NONE,
        update=asset.UPDATE_RHYTHM_ONCE,
        content=DataDigest(suite=SUITE, digest=sha256(file.read_bytes())),
        rights_claimed=[asset.RIGHT_KIND_HOLDING, asset.RIGHT_KIND_USE, asset.RIGHT_KIND_OPERATION],
    )
    return asset.AssetRegister(description=description)


def read_key(file: Path) -> Ed25519PrivateKey:
    pem = file.read_bytes()
    key = load_pem_private_key(pem, password=None) if b"BEGIN PRIVATE KEY" in pem else None
    if not isinstance(key, Ed25519PrivateKey):
        raise ValueError(f"{file} is not an unencrypted Ed25519 private key")
    return key


def main(arguments: list[str]) -> None:
    match arguments:
        case ["register", policy_file, url, key_file, title, file]:
            policy = Policy(Path(policy_file).read_text("utf-8"))
            register(Client(url, policy.chain_id, read_key(Path(key_file))), policy, title, Path(file))
        case ["verify", policy_file, file]:
            policy = Policy(Path(policy_file).read_text("utf-8"))
            print("Verified:", verify_receipt(Path(file).read_bytes(), policy))
        case _:
            sys.exit(USAGE)


if __name__ == "__main__":
    try:
        main(sys.argv[1:])
    except (OSError, ValueError) as error:
        sys.exit(f"error: {error}")
