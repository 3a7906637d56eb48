// A client whose types all come from the server's OpenAPI description. It reserves an extent, reports it, and waits for a lost chunk.
// See docs/coding/https.md.
import { randomUUID } from "node:crypto";
import createClient from "openapi-fetch";
import type { paths } from "./stowage.js";

const stowage = createClient<paths>({
  baseUrl: process.env.SERVER,
  headers: { Authorization: `Bearer ${process.env.SECRET}` },
});
const em = 9;
const thick = { tier: "CAPACITY", provision: "THICK" } as const;

// This client stores no data. A real extent manager presents its table here, and fences its disks.
const connected = await stowage.POST("/v1/connectEm", { body: { em, tableIdentity: "WAIVED" } });
if (connected.error) throw new Error(connected.error.message);
const version = connected.data.lastVersion + 1;

const reserved = await stowage.POST("/v1/reserveForAllocation", {
  params: { header: { "Idempotency-Key": randomUUID() } },
  body: { em, version, items: [{ ...thick, replicas: 3 }] },
});
if (reserved.error) throw new Error(reserved.error.message);
const { locations, segmentBytes } = reserved.data.items[0];

const rows = locations[0].map((chunk) => ({ ...thick, chunk, segments: 1, bytes: segmentBytes }));
const reported = await stowage.POST("/v1/reportSpace", { body: { em, version: version + 1, rows } });
if (reported.error) throw new Error(reported.error.message);
console.log(`reported an extent on chunks ${locations[0]}`);

let after = reported.data.position;
let time: number | undefined;
for (let lost = false; !lost; ) {
  const { data, error } = await stowage.GET("/v1/events", { params: { query: { em, after, time, waitMs: 30_000 } } });
  if (error) throw new Error(error.message);
  for (const event of data.events) {
    if (event.event === "chunkStateChanged" && event.health === "LOST") {
      console.log(`chunk ${event.chunk} is lost`);
      lost = true;
    }
  }
  ({ position: after, time } = data);
}

const listed = await stowage.GET("/v1/chunks", { params: { query: { health: ["LOST"] } } });
if (listed.error) throw new Error(listed.error.message);
console.log(`lost chunks: ${listed.data.rows.map((row) => row.chunk)}`);
