#!/usr/bin/env python3
"""Prints the commands or events in a node's folder as JSON lines.

It needs the standard library, the SBE schemas and docs/reference/protocol.md, and no generated code.
It checks the numbers and the running hash of the events.
Prices and quantities are whole numbers of the instrument's smallest unit.
Amounts are whole numbers of the asset's smallest unit, some of up to 256 bits.
Limits and percentages are whole numbers of 0.0001.
Exit codes: 0 done, 1 damaged or missing record, 2 wrong usage.
"""

import argparse
import functools
import io
import json
import os
import struct
import sys
from pathlib import Path
from xml.etree import ElementTree

LOG_STREAM, EVENT_STREAM = 100, 7110
CLUSTER_SCHEMA, CLIENT_MESSAGE = 111, 1
SBE_HEADER = struct.Struct("<4H")
AERON_HEADER = struct.Struct("<iBBH8xi12x")
BUNDLE_HEADER = SBE_HEADER.pack(1, 52, 710, 2)
MAX_BUNDLE_COUNT, MAX_MESSAGE_LENGTH = 64, 1024
PLAIN_ROWS, MARKED_ROWS = (SBE_HEADER.pack(20, 53, 710, version) for version in (3, 4))
# The first version of the rules that takes rows with each header.
RULES_OF_ROWS = {PLAIN_ROWS: 4, MARKED_ROWS: 5}
# The flag that an option stands for in a new order.
ORDER_FLAGS = dict(postOnly="postOnly", shortSale="shortSale")
ORDER_MARKS = dict(byOrderId="mmp", totalQuantity="keepOnDisconnect")
ROW_MESSAGES = dict(CANCEL="OrderCancelRequest", REPLACE="OrderCancelReplaceRequest", REDUCE="OrderReduceRequest")
TIMES_IN_FORCE = dict(goodTillCancel="GTC", immediateOrCancel="IOC", fillOrKill="FOK")
# The template of a frame's header, and its format.
PLAIN_FRAME, JOINED_FRAME = (1, 1), (3, 2)
WIDE_NUMBERS = ("WideAmount", "WideQuantity")
FORMATS = dict(char="B", int8="b", uint8="B", int16="h", uint16="H", int32="i", uint32="I", int64="q", uint64="Q")


class RecordError(Exception):
    """The folder does not hold what was asked for, or its bytes break the protocol."""


class Schema:
    """Decodes the messages of one SBE schema file."""

    def __init__(self, path):
        root = ElementTree.parse(path).getroot()
        included = [ElementTree.parse(path.parent / e.get("href")).getroot() for e in root.findall("{*}include")]
        for field in root.iter("field"):
            # Only C and C# need the underscore that ends some names.
            field.set("name", field.get("name").rstrip("_"))
        self.id = int(root.get("id"))
        self.types = {name: ElementTree.Element("type", primitiveType=name) for name in FORMATS}
        self.types.update({t.get("name"): t for types in included + root.findall("types") for t in types})
        self.messages = {int(m.get("id")): m for m in root.findall("{*}message")}

    def decode(self, data):
        """Returns the message and its length. One that the schema does not know has the name None."""
        length, template, schema, version = SBE_HEADER.unpack_from(data)
        if schema != self.id or template not in self.messages:
            return {"message": None, "templateId": template}, len(data)
        fields, end = self._block(self.messages[template], data, SBE_HEADER.size, length, version)
        return {"message": self.messages[template].get("name"), **fields}, end

    def make(self, name, values):
        """Returns a message with those of the values that it has fields for. Its other fields are absent."""
        element = next(m for m in self.messages.values() if m.get("name") == name)
        names = [field.get("name") for field in element.findall("field")]
        return {"message": name, **{field: values.get(field) for field in names}}

    def _block(self, element, data, at, length, version):
        fields, end = {}, at + length
        for field in element.findall("field"):
            if int(field.get("sinceVersion", 0)) <= version and at < end:
                fields[field.get("name")], at = self._value(field, data, at)
        for group in element.findall("group"):
            if int(group.get("sinceVersion", 0)) > version:
                continue
            size, end = self._value(self.types[group.get("dimensionType")], data, end)
            entries = fields[group.get("name")] = []
            for _ in range(size["numInGroup"]):
                entry, end = self._block(group, data, end, size["blockLength"], version)
                entries.append(entry)
        return fields, end

    def _value(self, member, data, at):
        kind = self.types[member.get("type")] if member.tag in ("field", "ref") else member
        if kind.tag == "composite":
            parts = {}
            for part in kind:
                parts[part.get("name")], at = self._value(part, data, at)
            return parts, at
        primitive = kind.get("primitiveType") or kind.get("encodingType")
        layout = struct.Struct("<" + kind.get("length", "") + FORMATS[primitive])
        numbers = layout.unpack_from(data, at)
        value, bits = numbers[0], 8 * layout.size
        if member.get("name") == "token":
            value = "***"
        elif kind.tag == "enum":
            code = chr(value) if primitive == "char" else str(value)
            value = next((v.get("name") for v in kind if v.text == code), None)
        elif kind.tag == "set":
            value = [choice.get("name") for choice in kind if value >> int(choice.text) & 1]
        elif primitive == "char":
            value = bytes(numbers).split(b"\0")[0].decode("latin-1")
        elif kind.get("name") in WIDE_NUMBERS:
            value = int.from_bytes(bytes(numbers), "little", signed=True)
        elif len(numbers) > 1:
            value = data[at : at + layout.size].hex()
        elif "optional" in (member.get("presence"), kind.get("presence")):
            null = 2**bits - 1 if primitive.startswith("u") else -(2 ** (bits - 1))
            value = None if value == int(kind.get("nullValue", null)) else value
        return value, at + layout.size


def xxh64(data, seed):
    """XXH64 by its specification, as a signed number like the schema's Hash64."""
    p1, p2, p3 = 0x9E3779B185EBCA87, 0xC2B2AE3D27D4EB4F, 0x165667B19E3779F9
    p4, p5, mask = 0x85EBCA77C2B2AE63, 0x27D4EB2F165667C5, 2**64 - 1

    def rotate(value, bits):
        return (value << bits | (value & mask) >> (64 - bits)) & mask

    def mix(value, word):
        return rotate(value + word * p2, 31) * p1

    stripes, words, halves = (len(data) // size * size for size in (32, 8, 4))
    h = seed + p5
    if stripes:
        lanes = [seed + p1 + p2, seed + p2, seed, seed - p1]
        for stripe in struct.iter_unpack("<4Q", data[:stripes]):
            lanes = list(map(mix, lanes, stripe))
        h = sum(map(rotate, lanes, (1, 7, 12, 18)))
        for lane in lanes:
            h = (h ^ mix(0, lane)) * p1 + p4
    h += len(data)
    for (word,) in struct.iter_unpack("<Q", data[stripes:words]):
        h = rotate(h ^ mix(0, word), 27) * p1 + p4
    for (half,) in struct.iter_unpack("<I", data[words:halves]):
        h = rotate(h ^ half * p1, 23) * p2 + p3
    for byte in data[halves:]:
        h = rotate(h ^ byte * p5, 11) * p1
    h &= mask
    for shift, factor in ((33, p2), (29, p3), (32, 1)):
        h = (h ^ h >> shift) * factor & mask
    return h - (h >> 63 << 64)


def payloads(folder, stream):
    """Yields the Aeron messages of a stream from the archive's segment files, each with the position of its end."""
    files = sorted((folder / "archive").glob("[0-9]*-[0-9]*.rec"), key=lambda f: int(f.stem.split("-")[1]))
    message, reached = b"", 0
    for path in files:
        with path.open("rb") as file:
            while len(header := file.read(AERON_HEADER.size)) == AERON_HEADER.size:
                length, _, flags, kind, stream_id = AERON_HEADER.unpack(header)
                if length < AERON_HEADER.size or stream_id != stream:
                    break
                body = file.read(length - AERON_HEADER.size)
                position = int(path.stem.split("-")[1]) + file.seek(-length % 32, os.SEEK_CUR)
                if kind == 1 and position > reached:
                    message, reached = body if flags & 0x80 else message + body, position
                    if flags & 0x40:
                        yield position, message
    if not reached:
        raise RecordError(f"no recording of stream {stream}; name a node's folder, such as CLUSTER/node-0")


def unpack_message(packed, earlier):
    """Reads one message of a bundle. Returns its length, and its bytes filled up to whole steps of 16."""
    distance, length = divmod(int.from_bytes(packed.read(2), "little"), 2**11)
    if not SBE_HEADER.size <= length <= MAX_MESSAGE_LENGTH or distance > len(earlier):
        raise ValueError
    base, message = earlier[-distance][1] if distance else b"", b""
    while len(message) < length:
        (sizes,) = packed.read(1)
        for size in (sizes & 15, sizes >> 4):
            if size > 8 or len(low := packed.read(size)) < size:
                raise ValueError
            word = int.from_bytes(low, "little")
            word = (word >> 1 | (word & 1) << 63) ^ int.from_bytes(base[len(message) : len(message) + 8], "little")
            message += word.to_bytes(8, "little")
    if message.startswith(BUNDLE_HEADER):
        raise ValueError
    return length, message


def unbundled(data):
    """Returns the messages of a well-formed bundle. Anything else is one message."""
    if not data.startswith(BUNDLE_HEADER) or len(data) > MAX_MESSAGE_LENGTH:
        return [data]
    packed, messages = io.BytesIO(data[SBE_HEADER.size :]), []
    try:
        (count,) = packed.read(1)
        for _ in range(count):
            messages.append(unpack_message(packed, messages))
    except ValueError:
        return [data]
    if not 1 <= count <= MAX_BUNDLE_COUNT or packed.read():
        return [data]
    return [message[:length] for length, message in messages]


def row_command(schema, header, row, order_flags):
    """Returns the message that a row stands for, or None if the row is damaged."""
    kind, options, quantity = row["rowKind"], row["options"], row["quantity"]
    values = dict(row, header=header, instrumentId=row["rowInstrumentId"], orderQty=quantity, reduceQty=quantity)
    times = [TIMES_IN_FORCE[option] for option in options if option in TIMES_IN_FORCE]
    if kind in ("BUY", "SELL"):
        flags = [order_flags[option] for option in options if option in order_flags]
        if len(times) > 1 or len(times + flags) < len(options):
            return None
        values.update(clOrdId=row["id"], side=kind, ordType="LIMIT", timeInForce=(times or ["DAY"])[0], flags=flags)
        return schema.make("NewOrderSingle", values)
    is_total = "totalQuantity" in options
    has_surplus = kind != "REPLACE" and (is_total or row["price"] is not None)
    if kind is None or times or ORDER_FLAGS.keys() & options or has_surplus or (kind == "CANCEL" and quantity is not None):
        return None
    values["orderId" if "byOrderId" in options else "origClOrdId"] = row["id"]
    values.update(kind=kind, quantityMeaning="TOTAL" if is_total else "OPEN", origClOrdText="", clOrdText="")
    return schema.make("OrderChangeRequest" if "changeRequest" in options else ROW_MESSAGES[kind], values)


def expanded(schema, data):
    """Returns the commands of well-formed rows, or None."""
    count, rest = divmod(len(data) - 32, 32)
    if rest or not 1 <= count <= 30 or data[28:32] != struct.pack("<2H", 32, count):
        return None
    rows, _ = schema.decode(data)
    header = dict(token="***", clientSeq=None, transactTime=None, sessionId=rows["sessionId"])
    order_flags = {**ORDER_FLAGS, **ORDER_MARKS} if data.startswith(MARKED_ROWS) else ORDER_FLAGS
    messages = [
        row_command(schema, dict(header, clientSeq=seq), row, order_flags)
        for seq, row in enumerate(rows["rows"], rows["firstClientSeq"])
    ]
    return messages if all(messages) else None


@functools.lru_cache(maxsize=None)
def first_position_of_rules(folder, schemas, version):
    """The first log position under this version of the rules or a later one; 0 if no event tells of older rules."""
    schema, is_older = Schema(schemas / "events.xml"), False
    for position, data in payloads(folder, EVENT_STREAM):
        frame, _ = frame_header(schema, data, position)
        if frame["rulesVersion"] >= version:
            return frame["logPosition"] if is_older else 0
        is_older = True
    return float("inf")


def command(schema, data):
    if data.startswith((PLAIN_ROWS, MARKED_ROWS)):
        # The exchange has refused these rows as a whole.
        return {"message": None}
    try:
        return schema.decode(data)[0]
    except struct.error:
        # The log also holds what the exchange refused as too short.
        return {"message": None}


def commands(folder, schemas):
    schema = Schema(schemas / "order-entry.xml")
    for end, entry in payloads(folder, LOG_STREAM):
        length, template, schema_id, _ = SBE_HEADER.unpack_from(entry)
        if (schema_id, template) == (CLUSTER_SCHEMA, CLIENT_MESSAGE):
            data = entry[SBE_HEADER.size + length :]
            rules = RULES_OF_ROWS.get(bytes(data[: SBE_HEADER.size]))
            are_rows = rules and end >= first_position_of_rules(folder, schemas, rules)
            messages = (are_rows and expanded(schema, data)) or [command(schema, each) for each in unbundled(data)]
            for position, message in enumerate(messages, end - len(messages) + 1):
                yield {"logPosition": position, **message}


def frame_header(schema, data, position):
    """Returns the header of a frame, and where its events begin."""
    length, template, schema_id, version = SBE_HEADER.unpack_from(data)
    frame, at = schema.decode(SBE_HEADER.pack(length, PLAIN_FRAME[0], schema_id, version) + data[SBE_HEADER.size :])
    if (template, frame.get("format")) not in (PLAIN_FRAME, JOINED_FRAME):
        raise RecordError(f"the frame that ends at {position} is damaged, or of a newer format")
    return frame, at


def events(folder, schemas):
    schema = Schema(schemas / "events.xml")
    seq, running_hash = None, 0
    for position, data in payloads(folder, EVENT_STREAM):
        frame, at = frame_header(schema, data, position)
        if seq not in (None, frame["firstSeq"]):
            raise RecordError(f"the frame that ends at {position} does not begin with event {seq or 1}")
        # After a purge, nothing tells the seed of the first frame.
        if (seq or frame["firstSeq"] == 1) and xxh64(data[at:], running_hash) != frame["runningHash"]:
            raise RecordError(f"the running hash is wrong in the frame of event {frame['firstSeq']}")
        seq, running_hash = frame["firstSeq"], frame["runningHash"]
        cause = {name: frame[name] for name in ("logPosition", "engineTime", "causeSessionId", "causeClientSeq")}
        for _ in range(frame["count"]):
            length, step = struct.unpack_from("<HxB", data, at)
            if step:
                if frame["format"] != JOINED_FRAME[1] or seq == frame["firstSeq"] or cause["causeClientSeq"] is None:
                    raise RecordError(f"event {seq} has a step where no transaction can begin")
                cause = {**cause, **{name: cause[name] + step for name in ("logPosition", "causeClientSeq")}}
            yield {"seq": seq, "frame": cause, **schema.decode(data[at + 4 : at + length])[0]}
            seq, at = seq + 1, at + length


def session_ids(folder, schemas, name):
    names = {e["sessionId"]: e["name"] for e in events(folder, schemas) if e["message"] == "SessionCreated"}
    ids = {number for number in names if name in (names[number], str(number))}
    if not ids:
        raise RecordError(f"no session {name}; it has: {', '.join(list(names.values())[:20]) or 'none'}")
    return ids


def concerns(row, ids):
    parts = [row, *(part for part in row.values() if isinstance(part, dict))]
    return any(part.get(name) in ids for part in parts for name in ("sessionId", "causeSessionId", "targetSessionId"))


def plain(text):
    """Escapes what could steer a terminal."""
    return "".join(c if c.isprintable() else ascii(c)[1:-1] for c in text)


class Parser(argparse.ArgumentParser):
    def error(self, message):
        super().error(plain(message))


def main():
    here = Path(__file__).resolve().parent
    installed = here.parent / "schemas"
    parser = Parser(description=__doc__)
    parser.add_argument("what", choices=("commands", "events"))
    parser.add_argument("folder", type=Path, help="of a node, or a copy of it")
    parser.add_argument("--session", help="only what concerns the session of this name or number")
    parser.add_argument("--schemas", type=Path, help="folder of the schemas; default: those of this release")
    args = parser.parse_args()
    schemas = args.schemas or (installed if installed.is_dir() else here / "../../codecs/src/main/resources/sbe")
    try:
        ids = args.session and session_ids(args.folder, schemas, args.session)
        for row in (commands if args.what == "commands" else events)(args.folder, schemas):
            if not ids or concerns(row, ids):
                print(json.dumps(row, separators=(",", ":")))
        sys.stdout.flush()
    except BrokenPipeError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
    except KeyboardInterrupt:
        sys.exit(130)
    except (RecordError, OSError, struct.error) as e:
        sys.exit(plain(f"{args.folder}: {e}"))


if __name__ == "__main__":
    main()
