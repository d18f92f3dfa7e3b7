/** Reads what the workers of a topology have published from their files on this machine. */
import { listFolderIfExists, readTextIfExists } from "../../src/runtime/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { ProvisionContext } from "../site/provision-context.ts";

/** Returns the texts of `results.json`, one for each worker that has written it. With Apache Storm, each component's process writes one. */
export async function readWorkerResults(
  context: ProvisionContext,
  layout: ClusterLayout,
  topologyId: string,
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
        if (text !== null) texts.push(text);
      }
    }
  }
  return texts;
}

const resultsFile = /^results(-\d+)?\.json$/;
