#!/usr/bin/env python3
"""An extent manager for Stowage's JSON API, with the standard library only. See docs/coding/https.md.

It keeps extents of three replicas, rebuilds them after a loss, moves them off draining chunks, and repairs their spread.
Each replica is a small file below --data, where a real service would call its storage daemons.

It has one request in flight, and ends each batch of work with a full report. That makes every retry safe: the report
releases whatever a lost reply had reserved.

The server records each version of the table, and refuses an empty, outdated or foreign one. If a wrong table starts all
the same, the replicas that it does not explain are reported, and no replica is deleted while they exist.
"""

import argparse
import collections
import contextlib
import fcntl
import http.client
import json
import os
import random
import re
import ssl
import time
import urllib.parse
import uuid
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Json = dict[str, Any]
Chunk = Json  # a row of /v1/chunks
Replica = tuple[int, int]  # an extent and a chunk

SPACE_CLASS: Json = {"tier": "CAPACITY", "provision": "THICK"}
REPLICAS = 3
WRITE_QUORUM = (REPLICAS + 1) // 2
BATCH = 16
CHUNKS_PER_REQUEST = 256
MAX_CHUNK_ID = 2**31 - 1
RANDOM_BITS = 24  # the lower bits of a table version; the upper ones count its changes
LEVELS = ("zone", "rack", "brick", "node", "chunk")


class Refused(Exception):
    """The leader has refused a request. The argument is its reply."""


class Cluster:
    """Sends each request to one member after the other, until the leader answers it."""

    def __init__(self, members: list[str], ca: Path, secrets: Path) -> None:
        tls = ssl.create_default_context(cafile=ca)
        addresses = [urllib.parse.urlsplit("//" + member.strip()) for member in members]
        self.members = collections.deque(
            http.client.HTTPSConnection(each.hostname or "", each.port or 5709, timeout=15, context=tls) for each in addresses
        )
        lines = [line.strip() for line in secrets.read_text(encoding="utf-8-sig").splitlines()]
        secret = next((line for line in lines if line.upper().startswith("EXTENT_MANAGER")), None)
        if secret is None:
            raise SystemExit(f"{secrets} has no line EXTENT_MANAGER=...")
        self.headers = {"Authorization": "Bearer " + secret}

    def get(self, query: str, **fields: Any) -> Json:
        return self.send("GET", f"/v1/{query}?{urllib.parse.urlencode(fields)}", None)

    def send(self, method: str, path: str, body: Json | None) -> Json:
        headers = {**self.headers, "Idempotency-Key": str(uuid.uuid4())}  # with it, a retry reserves nothing twice
        while True:
            member = self.members[0]
            try:
                member.request(method, path, None if body is None else json.dumps(body), headers)
                reply: Json = json.load(member.getresponse())
                if reply["result"] in ("OK", "RESYNC") or "items" in reply:  # each item has its own result
                    return reply
                if reply["result"] not in ("NOT_LEADER", "OUTCOME_UNKNOWN"):
                    raise Refused(reply)
            except (OSError, http.client.HTTPException) as failure:
                print(f"{member.host}:{member.port}: {failure}", flush=True)
            member.close()
            self.members.rotate()
            time.sleep(0.3)


def write_durably(file: Path, data: bytes) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    with file.with_suffix(".new").open("wb") as new:
        new.write(data)
        new.flush()
        os.fsync(new.fileno())
    file.with_suffix(".new").replace(file)
    for parent in (file.parent, file.parent.parent):
        directory = os.open(parent, os.O_RDONLY)
        os.fsync(directory)
        os.close(directory)


def domain(chunk: Chunk, level: str) -> int:
    return int(chunk[level] or -chunk["node"])  # a node without a brick counts as one


def is_reachable(chunk: Chunk) -> bool:
    return chunk["health"] in ("HEALTHY", "WARNING")


@contextlib.contextmanager
def locked(directory: Path) -> Iterator[None]:
    descriptor = os.open(directory, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)


class Table:
    """The extent table. Its identity is in the same file, so that no backup can separate the two."""

    def __init__(self, file: Path) -> None:
        self.file = file
        self.stored = self.read()
        try:
            saved = {} if self.stored is None else json.loads(self.stored)
        except ValueError as damage:
            raise SystemExit(f"{file} is damaged: {damage}") from None
        self.incarnation: int = saved.get("incarnation", 0)
        self.extents: list[list[int]] = saved.get("extents", [])  # the chunk IDs of each extent
        self.segment_bytes: int = saved.get("segment_bytes", 0)
        self.identity: Json = saved.get("identity", {})  # tableSender, tableId and tableVersion
        # Replicas that are being written or were replaced. Only these are ever deleted.
        self.leftovers: set[Replica] = {(extent, chunk) for extent, chunk in saved.get("leftovers", [])}

    def read(self) -> bytes | None:
        return self.file.read_bytes() if self.file.exists() else None

    def save(self) -> None:
        table: Json = {"incarnation": self.incarnation, "segment_bytes": self.segment_bytes, "extents": self.extents}
        table |= {"identity": self.identity, "leftovers": sorted(self.leftovers)}
        self.stored = json.dumps(table).encode()
        write_durably(self.file, self.stored)

    @contextlib.contextmanager
    def owned(self) -> Iterator[None]:
        """Guards a change of the table or the replicas, since a process may be replaced between any two requests."""
        with locked(self.file.parent):
            if self.read() != self.stored:
                raise SystemExit(f"{self.file} was replaced, probably by a newer process of this extent manager")
            yield

    def replicas(self) -> set[Replica]:
        return {(extent, chunk) for extent, chunks in enumerate(self.extents) for chunk in chunks}

    def claim(self, files: set[Replica]) -> Json:
        """The fields that present this table to the server."""
        if self.identity:
            return {"tableState": "IDENTIFIED", **self.identity}
        state = "UNMARKED" if self.extents else "EMPTY_WITH_SEGMENTS" if files else "EMPTY"
        # A hash gives it the same name at each start, so that an operator can accept it.
        return {"tableState": state, "tableVersion": zlib.crc32(json.dumps(self.extents).encode()) % 2**RANDOM_BITS | 1}

    def advance(self, after: int) -> None:
        self.identity["tableVersion"] = ((after >> RANDOM_BITS) + 1) << RANDOM_BITS | random.getrandbits(RANDOM_BITS)

    def succeed(self, em: int, recorded_id: int, recorded_version: int) -> None:
        """Makes this table the successor of the one that the server had recorded. Both numbers are 0 if there was none."""
        is_own = self.identity.get("tableSender") == em and recorded_id in (0, self.identity["tableId"])
        if not is_own:
            self.identity = {"tableSender": em, "tableId": recorded_id or random.getrandbits(63) | 1, "tableVersion": 0}
        version = self.identity["tableVersion"]
        is_newest = version == recorded_version or version >> RANDOM_BITS == (recorded_version >> RANDOM_BITS) + 1
        if not (recorded_id and is_newest):
            self.leftovers.clear()  # a newer table may use them
        self.advance(max(version, recorded_version))


class ExtentManager:
    def __init__(self, cluster: Cluster, em: int, data: Path) -> None:
        """Takes over from the previous process. If the table is refused, no file changes and that process continues."""
        self.cluster, self.em, self.data = cluster, em, data
        self.chunks: dict[int, Chunk] = {}
        self.version = self.safety_version = 0
        self.server_checks_tables = False  # true from feature level 6
        data.mkdir(parents=True, exist_ok=True)
        with locked(data):
            self.table = Table(data / "table.json")
            self.table.incarnation += 1  # fences the previous process
            self.list_chunks()
            self.check_table()
            reply = self.connect()
            self.table.succeed(em, reply["tableId"], reply["tableVersion"])
            self.table.save()
            self.record("START")

    def post(self, command: str, **fields: Any) -> Json:
        return self.cluster.send("POST", "/v1/" + command, {"em": self.em, "incarnation": self.table.incarnation, **fields})

    def directory(self, chunk: int) -> Path:
        return self.data / f"chunk-{chunk}"

    def replica(self, extent: int, chunk: int) -> Path:
        return self.directory(chunk) / f"extent-{extent}"

    def list_replicas(self) -> set[Replica]:
        # Unlike glob, iterdir fails for an unreadable directory, which must not count as empty.
        paths = (f"{each.name}/{file.name}" for each in self.data.glob("chunk-*") if each.is_dir() for file in each.iterdir())
        return {(int(name[2]), int(name[1])) for path in paths if (name := re.fullmatch(r"chunk-(\d+)/extent-(\d+)", path))}

    def unlisted_chunks(self) -> list[int]:
        """A chunk without a directory is not known to be empty: its mount may have failed."""
        return [chunk for chunk in self.chunks if not self.directory(chunk).is_dir()]

    def unexplained(self, files: set[Replica]) -> set[Replica]:
        return {(extent, chunk) for extent, chunk in files - self.table.replicas() if chunk in self.chunks}

    def check_table(self) -> None:
        """Precedes connectEm, which would refuse an old table for its incarnation, and knows nothing of unlisted chunks."""
        claim = self.table.claim(self.list_replicas())
        silent = self.unlisted_chunks()
        try:
            self.post("checkTable", mode="CHECK", silentChunks=len(silent), silent=silent[:CHUNKS_PER_REQUEST], **claim)
        except Refused as refusal:
            if refusal.args[0].get("reason") not in ("NOT_AVAILABLE", "UNKNOWN_TEMPLATE"):
                raise
            if claim["tableState"] == "EMPTY_WITH_SEGMENTS":
                raise SystemExit(f"TABLE_EMPTY: {self.table.file} has no extents, but replicas exist") from None
            if claim.get("tableSender", self.em) != self.em:
                raise SystemExit(f"TABLE_FOREIGN: {self.table.file} belongs to extent manager {claim['tableSender']}") from None
        for row in self.cluster.get("ems")["rows"]:
            if row["em"] != self.em:
                continue
            if row.get("tableVersion") or row.get("acceptedTable") == claim["tableVersion"]:
                self.table.incarnation = max(self.table.incarnation, row["incarnation"] + 1)
            elif self.table.incarnation < row["incarnation"]:  # without a recorded table, the only sign of an old one
                changes, bits = divmod(claim["tableVersion"], 2**RANDOM_BITS)
                raise SystemExit(
                    f"INCARNATION_TOO_OLD: {self.table.file} is outdated; start with the newest table. Only if that is lost,"
                    f" run 'stowage em accept-table --force {self.em} {changes}-{bits:06x}'"
                )

    def connect(self) -> Json:
        # The lock on the data directory shuts out a replaced process. Storage daemons need real fencing: then send PRESENT.
        reply = self.post("connectEm", fencing="WAIVED", **self.table.claim(self.list_replicas()))
        self.version = max(self.version, reply["lastVersion"])
        self.server_checks_tables = reply["checksTables"]
        return reply

    def record(self, mode: str) -> None:
        if self.server_checks_tables:
            self.post("checkTable", mode=mode, tableState="IDENTIFIED", **self.table.identity)

    def commit(self) -> None:
        """Saves the table and then records it, so that a crash in between leaves it ahead of the server, never behind."""
        with self.table.owned():
            if self.server_checks_tables:
                self.table.advance(self.table.identity["tableVersion"])
            self.table.save()
        self.record("CHANGE")

    def write_replicas(self, contents: dict[Replica, bytes]) -> None:
        """Writes new replicas for the caller to commit. If it crashes first, the next process deletes them."""
        self.table.leftovers.update(contents)
        self.commit()
        with self.table.owned():
            for replica, data in contents.items():
                write_durably(self.replica(*replica), data)
        self.table.leftovers.difference_update(contents)

    def delete_leftovers(self) -> None:
        """Deletes the leftovers whose replacements exist. The server must have recorded the table."""
        with self.table.owned():
            files = self.list_replicas()
            self.table.leftovers &= files
            if self.unexplained(files) - self.table.leftovers:
                return  # the table may be wrong
            incomplete = {extent for extent, chunk in self.table.replicas() - files if chunk in self.survivors(extent)}
            for extent, chunk in sorted(self.table.leftovers - self.table.replicas()):
                was_allocated = extent < len(self.table.extents)
                if not was_allocated or (extent not in incomplete and self.survivors(extent)):
                    self.replica(extent, chunk).unlink()
                    self.table.leftovers.remove((extent, chunk))

    def report_findings(self, is_starting: bool) -> Json:
        """Reports the unexplained replicas, which block removals and stop checks. Returns the heartbeat's fields for them."""
        unexplained = self.unexplained(self.list_replicas())
        counts = collections.Counter(chunk for _, chunk in unexplained)
        # A count of 0 keeps what the server knows. At the start, its totals may still be those of another table.
        chunks = sorted({*counts, *(self.chunks if is_starting else self.unlisted_chunks())})
        examples = [{"kind": "SEGMENTS_UNKNOWN", "extent": each} for each in sorted({extent for extent, _ in unexplained})[:3]]
        last = 0
        while self.server_checks_tables and last < MAX_CHUNK_ID:
            page, chunks = chunks[:CHUNKS_PER_REQUEST], chunks[CHUNKS_PER_REQUEST:]
            first, last = last + 1, page[-1] if chunks else MAX_CHUNK_ID
            self.post(
                "reportFindings", listingDisks=is_starting, unexplainedFrom=first, unexplainedTo=last,
                unexplained=[{"chunk": chunk, "segments": counts[chunk]} for chunk in page], examples=examples,
            )  # fmt: skip
        return {"unknownSegments": len(unexplained), "unknownChunk": max(counts, key=lambda each: counts[each], default=0)}

    def report(self) -> None:
        """Releases every reservation that is not in the table, and every slot, since no copy is running."""
        self.version += 1
        held = collections.Counter(chunk for extent in self.table.extents for chunk in extent)
        rows = [{**SPACE_CLASS, "chunk": chunk, "segments": n, "bytes": n * self.table.segment_bytes} for chunk, n in held.items()]
        self.post("reportSpace", version=self.version, rows=rows, widths=[REPLICAS])
        self.post("endRepositions", version=self.version, ended=[{"first": 1, "last": 2**63 - 1}])

    def list_chunks(self) -> None:
        page = self.cluster.get("chunks", after=0)
        self.safety_version, rows = page["safetyVersion"], page["rows"]
        while page["next"]:
            page = self.cluster.get("chunks", after=page["next"])
            rows += page["rows"]
        self.chunks = {row["chunk"]: row for row in rows}

    def allocate(self, count: int) -> bool:
        first = len(self.table.extents)
        count = min([count, *(extent - first for extent, _ in self.list_replicas() if extent >= first)])
        if count == 0:
            print(f"cannot allocate extent {first}: it has replicas that are not in the table", flush=True)
            return False
        item = {**SPACE_CLASS, "replicas": REPLICAS, "extents": count, "segmentBytes": self.table.segment_bytes, "partial": True}
        reply = self.post("reserveForAllocation", version=self.version, items=[item])
        granted = reply["items"][0]
        if granted["locations"]:
            new = [(extent, chunk) for extent, chunks in enumerate(granted["locations"], first) for chunk in chunks]
            self.write_replicas({(extent, chunk): f"data of extent {extent}".encode() for extent, chunk in new})
            self.table.extents += granted["locations"]
            self.table.segment_bytes = granted["segmentBytes"]
            self.commit()
        print(f"{len(self.table.extents)} extents", reply.get("message", ""), flush=True)
        return bool(granted["locations"])

    def plan(self) -> dict[str, list[tuple[int, int]]]:
        """At most one (extent, chunk to leave) for each extent, by cause. The most endangered extents come first."""
        usable = [chunk for chunk in self.chunks.values() if chunk["health"] != "LOST" and chunk["adminState"] == "IN_USE"]
        possible = {level: min(REPLICAS, len({domain(chunk, level) for chunk in usable})) for level in LEVELS}
        work: dict[str, list[tuple[int, int]]] = {"rebuild": [], "drain": [], "spread": []}
        count = len(self.table.extents)
        shuffled = random.sample(range(count), count)  # so that refused extents do not block others
        for extent in sorted(shuffled, key=lambda each: len(self.survivors(each))):
            chunks = [self.chunks[chunk] for chunk in self.table.extents[extent]]
            leaving = [("rebuild", chunk) for chunk in chunks if chunk["health"] == "LOST" and self.survivors(extent)]
            leaving += [("drain", chunk) for chunk in chunks if chunk["adminState"] == "REMOVING"]
            for level in LEVELS:
                counts = collections.Counter(domain(chunk, level) for chunk in chunks)
                if len(counts) < possible[level]:
                    leaving.append(("spread", random.choice([chunk for chunk in chunks if counts[domain(chunk, level)] > 1])))
            if leaving:
                work[leaving[0][0]].append((extent, leaving[0][1]["chunk"]))
        return work

    def survivors(self, extent: int) -> list[int]:
        return [chunk for chunk in self.table.extents[extent] if self.chunks[chunk]["health"] != "LOST"]

    def reposition(self, cause: str, batch: list[tuple[int, int]]) -> bool:
        """Copies the segments that the server grants. Returns whether there were any."""
        unexplained = self.unexplained(self.list_replicas())
        items = [
            {**SPACE_CLASS, "replicas": REPLICAS, "segmentBytes": self.table.segment_bytes, "replace": old,
             "sources": [chunk for chunk in self.table.extents[extent] if chunk != old],
             "exclude": [chunk for each, chunk in unexplained if each == extent],
             "redundancyLeft": max(0, len(self.survivors(extent)) - 1), "goal": "SPREAD" if cause == "spread" else "NONE"}
            for extent, old in batch
        ]  # fmt: skip
        kind = "RECOVER" if cause == "rebuild" else "MIGRATE"
        reply = self.post("reserveForReposition", version=self.version, kind=kind, takesSlots=True, items=items)
        moved = False
        for (extent, old), item in zip(batch, reply["items"], strict=True):
            source = next((chunk for chunk in item["ranked"] if self.replica(extent, chunk).exists()), None)
            if item["result"] == "OK" and source is not None and not self.replica(extent, item["destination"]).exists():
                new, moved = item["destination"], True
                self.write_replicas({(extent, new): self.replica(extent, source).read_bytes()})
                self.table.extents[extent] = [new if chunk == old else chunk for chunk in self.table.extents[extent]]
                self.table.leftovers.add((extent, old))
                self.commit()
                print(f"{cause}: extent {extent} from chunk {old} to {new}", flush=True)
        return moved

    def report_spread(self, work: dict[str, list[tuple[int, int]]]) -> None:
        """Counts which failures the extents survive, and answers the stop checks of `stowage node may-stop`."""
        copies = [
            [self.chunks[chunk] for chunk in chunks if is_reachable(self.chunks[chunk]) and self.replica(extent, chunk).exists()]
            for extent, chunks in enumerate(self.table.extents)
        ]
        row: Json = {"tier": "CAPACITY", "movesWaiting": len(work["spread"]), "rebuilds": len(work["rebuild"])}
        row |= {"unreadable": copies.count([]), "degraded": sum(len(each) < REPLICAS for each in copies)}
        for level in LEVELS:
            domains = (len({domain(chunk, level) for chunk in each}) for each in copies)
            row[level + "s"] = collections.Counter(("none", "none", "one", "two", "more")[min(n, 4)] for n in domains)
        checks = []
        for check in range(8):
            if stopping := {number for number, chunk in self.chunks.items() if chunk["stopping"] >> check & 1}:
                left = {
                    extent: sum(chunk["chunk"] not in stopping and chunk["isolation"] != "MAINTENANCE" for chunk in each)
                    for extent, each in enumerate(copies)
                    # An unreadable extent may need any of its replicas to return.
                    if stopping.intersection([chunk["chunk"] for chunk in each] or self.table.extents[extent])
                }
                lost = [extent for extent, n in left.items() if n == 0]
                last = list(left.values()).count(1)
                answer = {"check": check, "unreadable": len(lost), "lastCopy": last, "example": min(lost, default=0)}
                checks.append(answer | {"unwritable": sum(0 < n < WRITE_QUORUM for n in left.values())})
        self.post("reportSpread", safetyVersion=self.safety_version, rows=[row] if copies else [], checks=checks)

    def serve(self, wanted: int) -> None:
        self.connect()
        events = self.cluster.get("events", em=self.em)  # before the listing, so that no change is missed
        self.list_chunks()
        self.report_findings(is_starting=True)
        self.report()
        self.delete_leftovers()
        while True:
            findings = self.report_findings(is_starting=False)
            work = self.plan()
            missing = collections.Counter(len(self.survivors(extent)) for extent in range(len(self.table.extents)))
            heartbeat = self.post(
                "emHeartbeat", reportsSpread=True, needsRecover=bool(work["rebuild"]), missingAtRisk=2 * missing[1],
                missingOneLeft=missing[2], unrecoverable=REPLICAS * missing[0], **findings,
            )  # fmt: skip
            if heartbeat["checksTables"] and not self.server_checks_tables:  # the feature level has risen
                self.connect()
                self.commit()
            if self.safety_version:  # 0 below feature level 4
                self.report_spread(work)
            done = [self.reposition(cause, segments[:BATCH]) for cause, segments in work.items() if segments]
            if len(self.table.extents) < wanted:
                done.append(self.allocate(min(wanted - len(self.table.extents), 1024)))
            if self.table.leftovers:
                self.delete_leftovers()
                self.report_findings(is_starting=False)  # before the report makes their chunks look empty
            if done or heartbeat["reportWanted"]:
                self.report()
            wait_ms = 0 if any(done) else 1000 if done else 5000
            events = self.cluster.get("events", em=self.em, after=events["position"], time=events["time"], waitMs=wait_ms)
            names = {event["event"] for event in events.get("events", [])}
            if any(done) or events["result"] == "RESYNC" or names & {"chunkStateChanged", "topologyChanged", "safetyChanged"}:
                self.list_chunks()


def main() -> None:
    parser = argparse.ArgumentParser(description="An example extent manager for Stowage.")
    parser.add_argument("--members", required=True, help="all TLS listeners, as HOST[:PORT],...")
    parser.add_argument("--ca", required=True, type=Path, help="the CA that signed their certificates")
    parser.add_argument("--secrets", required=True, type=Path, help="a secrets file with the role EXTENT_MANAGER")
    parser.add_argument("--em", required=True, type=int, help="an extent manager ID that no other program uses")
    parser.add_argument("--data", required=True, type=Path, help="the directory for the extent table and the replicas")
    parser.add_argument("--extents", type=int, default=12, help="how many extents to keep")
    options = parser.parse_args()
    if options.em < 1 or not options.ca.is_file() or not options.secrets.is_file():
        parser.error("--em must be at least 1, and --ca and --secrets must be files")
    cluster = Cluster(options.members.split(","), options.ca, options.secrets)
    manager = None
    while True:
        try:
            manager = manager or ExtentManager(cluster, options.em, options.data)
            manager.serve(options.extents)
        except Refused as refusal:
            reply = refusal.args[0]
            if reply.get("reason", "").startswith("TABLE_"):
                message = reply["message"].replace("accept-table EM", f"accept-table {options.em}")
                raise SystemExit(f"{reply['reason']}: {message}") from None
            if reply["result"] == "NOT_AUTHORISED" or reply.get("reason") == "INCARNATION_TOO_OLD":
                raise SystemExit(reply["message"]) from None
            print(f"{reply['result']}: {reply['message']}", flush=True)
            time.sleep(1)  # connecting and reporting again repairs the rest


if __name__ == "__main__":
    main()
