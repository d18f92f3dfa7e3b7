/** Notices that a task has moved to a host that does not have the files it was reading. */
import { isSameMachine, requireDataHost, type SystemContext } from "../../storm/topology/index.ts";
import type { Offset } from "./file-offsets.ts";
import { reopenFile } from "./reopen-file.ts";

/**
 * Throws SL-DATA-ELSEWHERE unless this host has at least one of the files that another host was reading, as in a shared
 * folder. A copy does not count, because it has another inode and does not grow.
 */
export async function requireFilesHost(context: SystemContext, offsets: readonly Offset[]): Promise<void> {
  const { host, runtime } = context;
  if (host === null) return;
  const present = offsets.filter(({ missingMs }) => missingMs === undefined);
  for (const [dataHost, files] of Map.groupBy(present, (offset) => offset.host ?? host)) {
    if (isSameMachine(dataHost, host) || (await hasAny(runtime.fs, files))) continue;
    requireDataHost(context, files[0]?.path ?? "", dataHost);
  }
}

async function hasAny(fs: SystemContext["runtime"]["fs"], files: readonly Offset[]): Promise<boolean> {
  for (const offset of files) if (await reopenFile(fs, offset, async () => true)) return true;
  return false;
}
