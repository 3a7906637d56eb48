#!/usr/bin/env python3
"""An extent manager for Stowage's JSON API, with the standard library only. See docs/coding/https.md.

It keeps extents of three replicas, rebuilds them after a loss, moves them off draining chunks, and repairs their spread.
Each replica is a small file below --data, where a real service would call its storage daemons.

It has one request in flight, and ends each batch of work with a full report. That makes every retry safe: the report
releases whatever a lost reply had reserved.
"""

import argparse
import collections
import http.client
import json
import os
import random
import ssl
import time
import urllib.parse
from pathlib import Path
from typing import Any

Json = dict[str, Any]
Chunk = Json  # a row of /v1/chunks

SPACE_CLASS: Json = {"tier": "CAPACITY", "provision": "THICK"}
REPLICAS = 3
BATCH = 16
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
        while True:
            member = self.members[0]
            try:
                member.request(method, path, None if body is None else json.dumps(body), self.headers)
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


class ExtentManager:
    def __init__(self, cluster: Cluster, em: int, data: Path) -> None:
        self.cluster, self.em, self.data = cluster, em, data
        self.table = data / "table.json"
        saved = json.loads(self.table.read_bytes()) if self.table.exists() else {}
        self.incarnation: int = saved.get("incarnation", 0) + 1  # fences the previous process
        self.extents: list[list[int]] = saved.get("extents", [])  # the chunk IDs of each extent
        self.segment_bytes: int = saved.get("segment_bytes", 0)
        self.chunks: dict[int, Chunk] = {}
        self.version = self.safety_version = 0
        self.save()

    def post(self, command: str, **fields: Any) -> Json:
        return self.cluster.send("POST", "/v1/" + command, {"em": self.em, "incarnation": self.incarnation, **fields})

    def replica(self, extent: int, chunk: int) -> Path:
        return self.data / f"chunk-{chunk}" / f"extent-{extent}"

    def save(self) -> None:
        table = {"incarnation": self.incarnation, "segment_bytes": self.segment_bytes, "extents": self.extents}
        write_durably(self.table, json.dumps(table).encode())

    def report(self) -> None:
        """Releases every reservation that is not in the table, and every slot, since no copy is running."""
        self.version += 1
        held = collections.Counter(chunk for extent in self.extents for chunk in extent)
        rows = [{**SPACE_CLASS, "chunk": chunk, "segments": n, "bytes": n * self.segment_bytes} for chunk, n in held.items()]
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
        item = {**SPACE_CLASS, "replicas": REPLICAS, "extents": count, "segmentBytes": self.segment_bytes, "partial": True}
        reply = self.post("reserveForAllocation", version=self.version, items=[item])
        granted = reply["items"][0]
        for chunks in granted["locations"]:
            for chunk in chunks:
                write_durably(self.replica(len(self.extents), chunk), f"data of extent {len(self.extents)}".encode())
            self.extents.append(chunks)
            self.segment_bytes = granted["segmentBytes"]
        print(f"{len(self.extents)} extents", reply.get("message", ""), flush=True)
        self.save()
        return bool(granted["locations"])

    def plan(self) -> dict[str, list[tuple[int, int]]]:
        """At most one (extent, chunk to leave) for each extent, by cause. The most endangered extents come first."""
        usable = [chunk for chunk in self.chunks.values() if chunk["health"] != "LOST" and chunk["adminState"] == "IN_USE"]
        possible = {level: min(REPLICAS, len({domain(chunk, level) for chunk in usable})) for level in LEVELS}
        work: dict[str, list[tuple[int, int]]] = {"rebuild": [], "drain": [], "spread": []}
        shuffled = random.sample(range(len(self.extents)), len(self.extents))  # so that refused extents do not block others
        for extent in sorted(shuffled, key=lambda each: len(self.survivors(each))):
            chunks = [self.chunks[chunk] for chunk in self.extents[extent]]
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
        return [chunk for chunk in self.extents[extent] if self.chunks[chunk]["health"] != "LOST"]

    def reposition(self, cause: str, batch: list[tuple[int, int]]) -> bool:
        """Copies the segments that the server grants. Returns whether there were any."""
        items = [
            {**SPACE_CLASS, "replicas": REPLICAS, "segmentBytes": self.segment_bytes, "replace": old,
             "sources": [chunk for chunk in self.extents[extent] if chunk != old],
             "redundancyLeft": max(0, len(self.survivors(extent)) - 1), "goal": "SPREAD" if cause == "spread" else "NONE"}
            for extent, old in batch
        ]  # fmt: skip
        kind = "RECOVER" if cause == "rebuild" else "MIGRATE"
        reply = self.post("reserveForReposition", version=self.version, kind=kind, takesSlots=True, items=items)
        moved = False
        for (extent, old), item in zip(batch, reply["items"], strict=True):
            source = next((chunk for chunk in item["ranked"] if self.replica(extent, chunk).exists()), None)
            if item["result"] == "OK" and source is not None:
                new, moved = item["destination"], True
                write_durably(self.replica(extent, new), self.replica(extent, source).read_bytes())
                self.extents[extent] = [new if chunk == old else chunk for chunk in self.extents[extent]]
                self.save()  # before the old replica is deleted
                if new != old:
                    self.replica(extent, old).unlink(missing_ok=True)
                print(f"{cause}: extent {extent} from chunk {old} to {new}", flush=True)
        return moved

    def report_spread(self, work: dict[str, list[tuple[int, int]]]) -> None:
        """Counts which failures the extents survive, and answers the stop checks of `stowage node may-stop`."""
        copies = [
            [self.chunks[chunk] for chunk in chunks if is_reachable(self.chunks[chunk]) and self.replica(extent, chunk).exists()]
            for extent, chunks in enumerate(self.extents)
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
                    if any(chunk["chunk"] in stopping for chunk in each)
                }
                lost = [extent for extent, n in left.items() if n == 0]
                last = list(left.values()).count(1)
                checks.append({"check": check, "unreadable": len(lost), "lastCopy": last, "example": min(lost, default=0)})
        self.post("reportSpread", safetyVersion=self.safety_version, rows=[row] if copies else [], checks=checks)

    def serve(self, wanted: int) -> None:
        self.version = max(self.version, self.post("connectEm")["lastVersion"])
        self.report()
        events = self.cluster.get("events", em=self.em)  # before the listing, so that no change is missed
        self.list_chunks()
        while True:
            work = self.plan()
            missing = collections.Counter(len(self.survivors(extent)) for extent in range(len(self.extents)))
            heartbeat = self.post(
                "emHeartbeat", reportsSpread=True, needsRecover=bool(work["rebuild"]), missingAtRisk=2 * missing[1],
                missingOneLeft=missing[2], unrecoverable=REPLICAS * missing[0],
            )  # fmt: skip
            if self.safety_version:  # 0 below feature level 4
                self.report_spread(work)
            done = [self.reposition(cause, segments[:BATCH]) for cause, segments in work.items() if segments]
            if len(self.extents) < wanted:
                done.append(self.allocate(min(wanted - len(self.extents), 1024)))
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
    manager = ExtentManager(Cluster(options.members.split(","), options.ca, options.secrets), options.em, options.data)
    while True:
        try:
            manager.serve(options.extents)
        except Refused as refusal:
            reply = refusal.args[0]
            if reply["result"] == "NOT_AUTHORISED" or reply.get("reason") == "INCARNATION_TOO_OLD":
                raise SystemExit(reply["message"]) from None
            print(f"{reply['result']}: {reply['message']}", flush=True)
            time.sleep(1)  # connecting and reporting again repairs the rest


if __name__ == "__main__":
    main()
