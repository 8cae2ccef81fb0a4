"""The messages of the .proto files: reads their fields out of them and writes samples.

Sample values follow from the fields alone, so that another program can make the same ones; `Schema.value` says how.
"""

import re

from formats import ROOT, data, element, number, packed, repeated, varint

UNSIGNED = ("uint32", "uint64")
SIGNED = ("int32", "int64")
ZIGZAG = ("sint32", "sint64")
SCALARS = UNSIGNED + SIGNED + ZIGZAG + ("bool", "string", "bytes")


class Field:
    def __init__(self, text, one_of):
        match = re.fullmatch(r"(?:optional |(repeated ))?(?:[a-z.]+\.)?(\w+) (\w+) = (\d+)", text)
        if not match:
            raise ValueError(f"no field: {text}")
        self.repeated, self.type, self.name, self.number = bool(match[1]), match[2], match[3], int(match[4])
        self.one_of = one_of

    def described(self):
        words = [str(self.number), self.name, "repeated" if self.repeated else "", self.type]
        return " ".join(word for word in words if word) + (f" of {self.one_of}" if self.one_of else "")


class Message:
    def __init__(self, body):
        choice = re.search(r"oneof (\w+) \{([^{}]*)\}", body)
        members = split(choice[2]) if choice else []
        self.fields = [Field(text, choice[1]) for text in members]
        self.fields += [Field(text, "") for text in split(body.replace(choice[0], "") if choice else body)]
        self.fields.sort(key=lambda field: field.number)
        self.variants = max(1, len(members))


def split(text):
    return [part.strip() for part in text.split(";") if part.strip()]


def enum_values(name, body):
    """By their names without the enum's: CONTRACT_STATUS_SIGNED is SIGNED of ContractStatus. 0 says nothing."""
    prefix = re.sub(r"(?<=.)([A-Z])", r"_\1", name).upper() + "_"
    values = {}
    for key, _, value in (part.partition(" = ") for part in split(body)):
        if not key.startswith(prefix):
            raise ValueError(f"{key} does not begin with {prefix}")
        if value != "0":
            values[key[len(prefix) :]] = int(value)
    return values


class Schema:
    def __init__(self):
        self.messages, self.enums = {}, {}
        self.layers = {}  # of each message

    def read(self, layer):
        for path in sorted((ROOT / layer).rglob("*.proto")):
            if path.parent == ROOT / "node" / "views":  # rows that a node keeps for itself, and makes again
                continue
            text = " ".join(re.sub(r"//.*", "", path.read_text(encoding="utf-8")).split())
            for what, name, body in re.findall(r"\b(message|enum) (\w+) \{((?:[^{}]|\{[^{}]*\})*)\}", text):
                if name in self.messages or name in self.enums:
                    raise ValueError(f"{path}: there are two {name}")
                if what == "enum":
                    self.enums[name] = enum_values(name, body)
                else:
                    self.messages[name] = Message(body)
                    self.layers[name] = layer

    def encode(self, name, **values):
        """A message out of Python values; enums by name."""
        message, content = self.messages[name], b""
        for field in message.fields:
            value = values.pop(field.name, None)
            if value is None:
                continue
            if field.type in self.messages:
                content += repeated(field.number, value) if field.repeated else element(field.number, value)
            elif field.type in ("string", "bytes"):
                content += data(field.number, value)
            else:
                value = self.enums[field.type][value] if field.type in self.enums else value
                value = (value << 1) ^ (value >> 63) if field.type in ZIGZAG else value
                content += number(field.number, value % (1 << 64))
        if values:
            raise ValueError(f"{name} has no {', '.join(values)}")
        return content

    def scalar(self, field, second):
        """The number, as it stands in a varint."""
        if field.type in UNSIGNED:
            return 0 if second else 300 + field.number
        if field.type in SIGNED:
            return (1 if second else -field.number) % (1 << 64)
        if field.type in ZIGZAG:
            return 2 if second else 2 * (300 + field.number) - 1
        if field.type == "bool":
            return 0 if second else 1
        values = self.enums[field.type].values()
        return min(values) if second else max(values)

    def value(self, field, second=False):
        """The value of a field, or of the second element of a repeated one.

        Numbers are 300 + the field's number, minus the field's number for int and minus 300 less the number for
        sint; then 0, 1 and 1. An enum has its largest value, then its smallest. Text is the field's name, then
        empty; bytes are the name, 0x00 and 0xff, then empty. A message is a sample of its first variant, then of
        its last if it has a oneof, and otherwise without fields.
        """
        if field.type == "string":
            return b"" if second else field.name.encode()
        if field.type == "bytes":
            return b"" if second else field.name.encode() + b"\x00\xff"
        message = self.messages[field.type]
        if not second:
            return self.sample(field.type, 0)
        return self.sample(field.type, message.variants - 1) if message.variants > 1 else b""

    def sample(self, name, variant):
        """All fields, of a oneof the member number `variant`."""
        message = self.messages[name]
        members = [field for field in message.fields if field.one_of]
        content = b""
        for field in message.fields:
            if field.one_of and field is not members[variant]:
                continue
            if field.type in self.messages or field.type in ("string", "bytes"):
                if field.repeated:
                    content += repeated(field.number, [self.value(field), self.value(field, True)])
                elif field.one_of:
                    content += element(field.number, self.value(field))
                else:
                    content += data(field.number, self.value(field))
            elif field.repeated:
                content += packed(field.number, [self.scalar(field, False), self.scalar(field, True)])
            else:
                content += number(field.number, self.scalar(field, False))
        return content


def make_messages():
    schema = Schema()
    schema.read("ledger")
    schema.read("node")
    made = {"enums": [], "ledger": [], "peer": []}
    for name, values in schema.enums.items():
        made["enums"].append({"name": name, "values": [f"{value} {key}" for key, value in values.items()]})
    for name, message in schema.messages.items():
        made["peer" if schema.layers[name] == "node" else "ledger"].append(
            {
                "name": name,
                "fields": [field.described() for field in message.fields],
                "samples": [schema.sample(name, variant) for variant in range(message.variants)],
            }
        )
    return made


def make_frames(content):
    """Section 12: what two nodes say when they meet, and a message. `content` is a PeerMessage."""
    u64 = lambda value: value.to_bytes(8, "big")  # noqa: E731
    payloads = [
        ("hello", 0, b"\x01" + u64(0x0102030405060708)),
        ("choose", 0, b"\x02" + u64(0x0102030405060708) + u64(7)),
        ("ping", 0, b"\x03"),
        ("bye", 0, b"\x04"),
        ("message", 1, content),
        ("empty", 255, b""),
    ]
    return [
        {"name": name, "kind": kind, "payload": payload, "bytes": frame(kind, payload)}
        for name, kind, payload in payloads
    ]


def frame(kind, payload):
    return (1 + len(payload)).to_bytes(4, "big") + bytes([kind]) + payload
