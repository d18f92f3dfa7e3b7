/** Reads what the workers of a topology have published from their files on this machine. */
import { listFolderIfExists, type Runtime, readTextIfExists } from "../../src/runtime/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { ProvisionContext } from "../site/provision-context.ts";

/**
 * Returns the texts of `results.json`, one for each worker that has written it. With Apache Storm, each component's process writes one.
 * A file has only the largest entries of a large value. With `isWhole`, the others are fetched, as far as they still exist.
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

/** Asks the worker for what its file lacks. A worker that has ended in good order has left it in another file. */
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
  readonly report: { readonly omitted?: object };
}

const resultsFile = /^results(-\d+)?\.json$/;
