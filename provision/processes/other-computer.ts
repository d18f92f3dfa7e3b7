/**
 * Detects that a cluster of processes runs on another computer. In a classroom, all computers may share one home
 * folder, and a pid file means nothing on another computer.
 */

import { defineError, exitCodes, formatRemoveCommand, suggest } from "../../src/platform/base/index.ts";
import { readTextIfExists, replaceFile } from "../../src/runtime/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { getComputerFilePath } from "../cluster/machine-guard.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { observeProcesses } from "./observe.ts";

/** Records that the cluster runs on this computer. Call it before starting a daemon. */
export async function recordComputer({ runtime, hostName }: ProvisionContext, layout: ClusterLayout): Promise<void> {
  if (!getTraits(layout.spec).sharesMachine) return;
  const path = getComputerFilePath(layout.folder);
  if ((await readTextIfExists(runtime.fs, path))?.trim() === hostName) return;
  await runtime.fs.makeDirectory(`${layout.folder}/run`);
  await replaceFile(runtime.fs, path, Buffer.from(`${hostName}\n`));
}

/** Lets any computer start the cluster again, if no daemon runs any more. */
export async function releaseComputer({ runtime }: ProvisionContext, layout: ClusterLayout): Promise<void> {
  if ((await observeProcesses(runtime, layout.folder)).running.size === 0)
    await runtime.fs.remove(getComputerFilePath(layout.folder));
}

/** Returns the name of another computer on which the cluster was started and not stopped, or null. */
export async function findOtherComputer(
  { runtime, hostName }: ProvisionContext,
  layout: ClusterLayout,
): Promise<string | null> {
  const recorded = (await readTextIfExists(runtime.fs, getComputerFilePath(layout.folder)))?.trim() ?? hostName;
  if (recorded === hostName) return null;
  // A laptop's host name can change with the network while its daemons keep running.
  return (await observeProcesses(runtime, layout.folder)).running.size > 0 ? null : recorded;
}

/** Throws SL-CLUSTER-ELSEWHERE. */
export async function refuseOtherComputer(context: ProvisionContext, layout: ClusterLayout): Promise<void> {
  const computer = await findOtherComputer(context, layout);
  if (computer === null) return;
  const { name } = layout.spec;
  throw clusterElsewhereError({ name, computer, hostName: context.hostName, home: context.home, layout });
}

const clusterElsewhereError = defineError({
  code: "SL-CLUSTER-ELSEWHERE",
  meaning: {
    en: "Two computers share the cluster folder, and the cluster is running on the other one.",
    zh: "两台电脑共用这个集群的文件夹，而集群运行在另一台上。",
  },
  hint: {
    en: "Use the cluster from that computer. To run a cluster on this one, set STORM_LAB_HOME to a separate folder.",
    zh: "请在那台电脑上使用这个集群。要在本机创建集群，请把 STORM_LAB_HOME 设为单独的文件夹。",
  },
  exitCode: exitCodes.conflict,
  describe: ({
    name,
    computer,
    hostName,
    home,
    layout,
  }: {
    name: string;
    computer: string;
    hostName: string;
    home: string;
    layout: ClusterLayout;
  }) => ({
    what: {
      en: `cluster "${name}" was started on computer ${computer}, but this computer is ${hostName}`,
      zh: `集群“${name}”是在电脑 ${computer} 上启动的，而本机是 ${hostName}`,
    },
    why: {
      en: `both computers use the folder ${home}, and the cluster was not stopped on the other one`,
      zh: `两台电脑都使用文件夹 ${home}，且另一台电脑上的集群尚未停止`,
    },
    hint: suggest(
      {
        en: `run \`{0}\` on ${computer}; if that computer is off, or is this computer under an old name, run: {1}`,
        zh: `请在 ${computer} 上运行 \`{0}\`；如果该电脑已关机，或就是改名前的本机，请运行：{1}`,
      },
      `storm-lab stop --cluster ${name}`,
      formatRemoveCommand(getComputerFilePath(layout.folder)),
    ),
  }),
});
