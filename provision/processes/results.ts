/** Reads the results that a topology's workers have published, from their files on this machine. */
import { listFolderIfExists, type Runtime, readTextIfExists } from "../../src/runtime/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import type { WorkerReport } from "../site/site.ts";
import { listProcesses } from "./list-processes.ts";

/** Returns a report for each running worker that has written one. Files left by dead workers are ignored. */
export async function readWorkerReports(
  context: ProvisionContext,
  layout: ClusterLayout,
  topologyId: string,
): Promise<WorkerReport[]> {
  const [texts, rows] = await Promise.all([
    readWorkerResults(context, layout, topologyId, true),
    listProcesses(context.runtime, layout),
  ]);
  const living = new Set(rows.flatMap(({ topology, pid }) => (topology === topologyId ? [pid] : [])));
  const saved = texts.map((text) => JSON.parse(text) as SavedResults).filter(({ pid }) => living.has(pid));
  return [...Map.groupBy(saved, ({ pid }) => pid).values()].map(mergeReports);
}

/** Merges the per-task reports of an Apache Storm worker into one report. */
function mergeReports(saved: readonly SavedResults[]): WorkerReport {
  const results: Record<string, unknown[]> = {};
  for (const { report } of saved)
    for (const [name, values] of Object.entries(report.results)) results[name] = [...(results[name] ?? []), ...values];
  return { results, tasks: saved.flatMap(({ report }) => report.tasks) };
}

/**
 * Returns the text of each worker's `results.json` (on Apache Storm, one per component process). Large values are
 * truncated to their largest entries. With `isWhole`, the remaining entries are fetched if they are still available.
 */
export async function readWorkerResults(
  context: ProvisionContext,
  layout: ClusterLayout,
  topologyId: string,
  isWhole: boolean,
): Promise<string[]> {
  const texts: string[] = [];
  for (const { folder } of layout.nodes) {
    const root = `${folder}/logs/workers-artifacts/${topologyId}`;
    const ports = await listFolderIfExists(context.runtime.fs, root);
    for (const port of ports) {
      for (const name of await listFolderIfExists(context.runtime.fs, `${root}/${port}`)) {
        const text = resultsFile.test(name)
          ? await readTextIfExists(context.runtime.fs, `${root}/${port}/${name}`)
          : null;
        if (text === null) continue;
        const address = { artifacts: `${root}/${port}`, topologyId, port: Number(port) };
        texts.push(isWhole ? await completeResults(context.runtime, address, text) : text);
      }
    }
  }
  return texts;
}

/** Fetches the truncated entries from the worker, or from the file that it wrote during a graceful shutdown. */
async function completeResults(
  runtime: Runtime,
  address: { readonly artifacts: string; readonly topologyId: string; readonly port: number },
  text: string,
): Promise<string> {
  const { pid, report } = JSON.parse(text) as SavedResults;
  if (report.omitted === undefined) return text;
  const { fetchListing, wholeResultsFile } = await import("../../src/storm/results/index.ts");
  const listing = await fetchListing(runtime, address);
  if (listing !== null) return listing;
  const saved = await readTextIfExists(runtime.fs, `${address.artifacts}/${wholeResultsFile}`);
  return saved !== null && (JSON.parse(saved) as SavedResults).pid === pid ? saved : text;
}

interface SavedResults {
  readonly pid: number;
  readonly report: WorkerReport & { readonly omitted?: object };
}

const resultsFile = /^results(-\d+)?\.json$/;
