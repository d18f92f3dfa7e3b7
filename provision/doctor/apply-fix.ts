/** Applies the fixes that cannot destroy anything. */
import { dirname } from "../../src/platform/base/paths.ts";
import type { CodeFix, SafeFix } from "../../src/storm/health/index.ts";
import {
  createSite,
  forgetTopology,
  loadCluster,
  type ProvisionContext,
  removeStalePidFile,
  restoreCode,
  withClusterLock,
} from "../index.ts";

/** Applies one safe fix. It takes the cluster's lock if the fix concerns a process. */
export async function applyFix(context: ProvisionContext, one: SafeFix): Promise<void> {
  const { fs } = context.runtime;
  if (one.kind === "remove-pid-file") await removeStalePidFile(context.runtime, one.path);
  else if (one.kind === "write-file") await writeNew(context, one.path, Buffer.from(one.text));
  else if (one.kind === "copy-file") await writeNew(context, one.path, await fs.readFile(one.from));
  else if (one.kind === "restore-code" || one.kind === "forget-topology") await repairLostCode(context, one);
  else await wake(context, one);
}

/** Creates a new file, and never overwrites one that somebody has written meanwhile. */
async function writeNew({ runtime: { fs } }: ProvisionContext, path: string, bytes: Uint8Array): Promise<void> {
  await fs.makeDirectory(dirname(path));
  const file = await fs.open(path, "create-new");
  try {
    await file.write(bytes, 0);
  } finally {
    await file.close();
  }
}

async function wake(
  context: ProvisionContext,
  fix: Extract<SafeFix, { kind: "start" | "start-all" | "resume" }>,
): Promise<void> {
  const { cluster } = fix;
  const layout = await loadCluster(context, cluster);
  await withClusterLock(context, cluster, async () => {
    const site = createSite(context, layout);
    const rows = (await site.list()).filter((row) => fix.kind === "start-all" || row.id === fix.process);
    if (fix.kind === "resume") await site.signal(rows, "SIGCONT");
    else await site.start(rows);
  });
}

async function repairLostCode(context: ProvisionContext, fix: CodeFix): Promise<void> {
  const layout = await loadCluster(context, fix.cluster);
  await withClusterLock(context, fix.cluster, async () => {
    if (fix.kind === "restore-code") await restoreCode(context, layout, fix.id, fix.node);
    else await forgetTopology(context, layout, fix.id);
  });
}
