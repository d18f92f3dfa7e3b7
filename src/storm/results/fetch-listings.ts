/**
 * Replaces the cut values of workers by whole ones. It fetches the listings of all workers side by side,
 * one part after the other.
 */
import { type Runtime, waitFor } from "../../runtime/index.ts";
import type { ListingRequest, NodeResults, WorkerResults } from "./types.ts";
import { mergeSaved, type SavedReport } from "./values.ts";

/**
 * The characters of one answer of nimbus, over all workers.
 * Each may take several bytes, and a frame of Thrift has 16 MB.
 */
const charactersMax = 2_000_000;
/** A worker answers nothing while it makes a large listing. It has this long for a part. */
const partMsMax = 30_000;
const retryMs = 200;

type Ask = (listing: ListingRequest) => Promise<readonly NodeResults[]>;

/** A worker that does not hand over all parts keeps its cut values, and their note. */
export async function completeValues(
  runtime: Runtime,
  nodes: readonly NodeResults[],
  ask: Ask,
): Promise<NodeResults[]> {
  const workers = [...indexWorkers(nodes)];
  const cut = workers.filter(([, { state, omitted }]) => state === "running" && Object.keys(omitted).length > 0);
  const length = Math.ceil(charactersMax / Math.max(1, workers.length));
  const listings = await fetchListings(runtime, new Set(cut.map(([slot]) => slot)), length, ask);
  return nodes.map(({ host, workers: own }) => ({
    host,
    workers: own.map((worker) => {
      const text = listings.get(`${host}:${worker.port}`);
      if (text === undefined) return worker;
      return { ...worker, ...mergeSaved([(JSON.parse(text) as { report: SavedReport }).report]) };
    }),
  }));
}

/** Returns the listings that have come whole, by slot. */
async function fetchListings(
  runtime: Runtime,
  slots: ReadonlySet<string>,
  length: number,
  ask: Ask,
): Promise<Map<string, string>> {
  const id = Buffer.from(runtime.random.bytes(8)).toString("hex");
  const open = new Map([...slots].map((slot) => [slot, ""]));
  const whole = new Map<string, string>();
  for (let offset = 0; open.size > 0; offset += length) {
    const awaited = new Set(open.keys());
    const wait = {
      what: "the workers' results",
      intervalMs: retryMs,
      timeoutMs: partMsMax,
      progress: () => awaited.size,
    };
    await waitFor(runtime, wait, async () => {
      for (const [slot, { listing }] of indexWorkers(await ask({ id, offset, length }))) {
        if (listing === undefined || !awaited.delete(slot)) continue;
        const text = `${open.get(slot)}${listing?.text ?? ""}`;
        if (text.length === listing?.size) whole.set(slot, text);
        if (listing === null || whole.has(slot)) open.delete(slot);
        else open.set(slot, text);
      }
      return awaited.size === 0;
    });
    for (const slot of awaited) open.delete(slot);
  }
  return whole;
}

function indexWorkers(nodes: readonly NodeResults[]): Map<string, WorkerResults> {
  return new Map(nodes.flatMap(({ host, workers }) => workers.map((worker) => [`${host}:${worker.port}`, worker])));
}
