/** Tests how the workers' entries are delivered to a client in pages. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { completeValues } from "../../../../src/storm/results/fetch-listings.ts";
import { Listings } from "../../../../src/storm/results/listings.ts";
import type { ListingRequest, WorkerResults } from "../../../../src/storm/results/types.ts";

const cut = { values: { text: "cut" }, omitted: { text: { entries: 0, sum: 0 } } };
const createWorker = (port: number): WorkerResults => ({ port, state: "running", isJava: false, printed: [], ...cut });

it("paged results are complete for a slow worker, and truncated for one that restarts or never responds", async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "node1" });
  const text = "a🐂".repeat(600_000);
  let reads = 0;
  const read = async () => JSON.stringify({ reads: ++reads, report: { results: { text: [text] } } });
  const late = new Listings(runtime, read);
  let asks = 0;
  const ask = async (request: ListingRequest) => {
    const part = JSON.parse(JSON.stringify(await late.readPart(request)));
    const restarted = await new Listings(runtime, async () => text).readPart(request);
    const first = ++asks < 3 ? createWorker(1) : { ...createWorker(1), listing: part };
    return [{ host: "h", workers: [first, { ...createWorker(2), listing: restarted }, createWorker(3)] }];
  };
  const nodes = [{ host: "h", workers: [1, 2, 3].map(createWorker) }];
  const [node] = await world.finish(completeValues(runtime, nodes, ask), { what: "the listings" });
  const [whole, ...others] = node?.workers ?? [];
  assert.ok(whole?.values.text === text);
  assert.deepEqual(whole.omitted, {});
  assert.deepEqual(others, [2, 3].map(createWorker));
  assert.equal(reads, 1);
});
