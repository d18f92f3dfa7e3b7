/**
 * Replaces truncated results with complete ones. It fetches each worker's listing, a JSON snapshot of all its published
 * values, in chunks and in parallel.
 */
import { type Runtime, waitFor } from "../../runtime/index.ts";
import type { ListingRequest, NodeResults, WorkerResults } from "./types.ts";
import { mergeSaved, type SavedReport } from "./values.ts";

/** The character limit per response, over all workers. A character may take several bytes of a 16 MB Thrift frame. */
const charactersMax = 2_000_000;
/** The timeout per chunk. It is long because a worker does not respond while it builds a large listing. */
const partMsMax = 30_000;
const retryMs = 200;

type Ask = (listing: ListingRequest) => Promise<readonly NodeResults[]>;

/** If a worker does not return all chunks, its values stay truncated and are marked as such. */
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

/** Returns the listings that were received completely, by slot. */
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
