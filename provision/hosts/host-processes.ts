/** Finds and removes what a cluster has on a host, with shell scripts that need neither storm-lab nor pid files. */
import { defineError, exitCodes } from "../../src/platform/base/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { ClusterPart } from "../cluster/node-part.ts";
import type { Host } from "../site/host.ts";
import type { MarkedProcess } from "../site/marked-processes.ts";
import { endMarkedProcesses, findMarkedProcesses } from "../site/orphans.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { openPartHost } from "./cluster-parts.ts";
import { changeService, planService } from "./host-service.ts";
import { writeRefusedError } from "./ssh/errors.ts";

/** Rejects with SL-HOST-PROCESSES. */
export async function listHostProcesses(
  { runtime }: ProvisionContext,
  host: Host,
  { folder }: ClusterLayout,
): Promise<MarkedProcess[]> {
  const found = await findMarkedProcesses(runtime, () => Promise.resolve(host), folder);
  if (found === null) throw searchFailedError(host.name);
  return found;
}

/**
 * Resolves when the cluster has no systemd unit and no process on the host and, unless `keepData`, no folder. Rejects
 * with SL-HOST-PROCESSES, SL-PROCESS-SIGNAL, SL-HOST-FILE and the host's errors.
 */
export async function clearHost(context: ProvisionContext, part: ClusterPart, keepData: boolean): Promise<void> {
  const { folder } = part.layout;
  const host = await openPartHost(context, part);
  for (const action of await planService(host, part.layout, "gone")) {
    const trouble = await changeService(host, action);
    if (trouble !== null) throw writeRefusedError(host.name, action.unit, trouble);
  }
  // Otherwise keep-running.sh would restart the daemons.
  await host.run(["sh", "-c", 'rm -f "$1"/run/*.keep', "sh", folder]);
  const isEnded = await endMarkedProcesses(context.runtime, () => Promise.resolve(host), folder);
  if (!isEnded) throw searchFailedError(host.name);
  if (keepData) return;
  const { code, stderr } = await host.run(["sh", "-c", 'rm -rf "$1"', "sh", folder]);
  if (code !== 0) throw writeRefusedError(host.name, folder, stderr.trim().split("\n")[0] ?? "");
}

const searchFailedError = defineError({
  code: "SL-HOST-PROCESSES",
  meaning: {
    en: "storm-lab could not determine which of the cluster's processes are running on a host.",
    zh: "storm-lab 无法查明集群在某台主机上有哪些进程在运行。",
  },
  hint: {
    en: "check that you can log in to the host and run `ps` there, then try again",
    zh: "确认能登录这台主机并在上面运行 ps，然后重试",
  },
  exitCode: exitCodes.access,
  describe: (host: string) => ({
    what: { en: `could not list the processes on ${host}`, zh: `无法列出 ${host} 上的进程` },
    why: { en: "the search was interrupted or timed out", zh: "查找被中断或超时了" },
  }),
});
