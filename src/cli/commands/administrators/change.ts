/** `storm-lab scale` and `storm-lab upgrade` change a running cluster. */

import type { ProvisionContext, ScaleChange, UpCallbacks, UpOptions, UpResult } from "../../../../provision/index.ts";
import type { CommandContext } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import {
  acceptStateLossOption,
  clusterOption,
  dryRunOption,
  openProvisionContext,
  resolveTargetCluster,
  retainOption,
  yesOption,
} from "../cluster/provision-context.ts";
import type { UpInput } from "../cluster/up.ts";
import { parseUpOptions } from "../cluster/up.ts";
import { badOptionError } from "../shared/option-values.ts";

export const scaleCommand = defineCommand({
  name: "scale",
  examples: [
    ["scale supervisor=+1", { en: "add one supervisor", zh: "增加一个 supervisor" }],
    [
      "scale zookeeper=5 --dry-run",
      { en: "preview a change to five ZooKeeper servers", zh: "查看改为五台 ZooKeeper 会有哪些变化" },
    ],
  ],
  summary: {
    en: "change the number of supervisors, nimbuses, or ZooKeeper, DRPC or UI servers",
    zh: "改变 supervisor、ZooKeeper、nimbus、DRPC 或 UI 服务器的数量",
  },
  args: [
    {
      name: "<changes...>",
      type: { parse: parseChange },
      summary: {
        en: "such as supervisor=+1, supervisor=4, zookeeper=5",
        zh: "例如 supervisor=+1、supervisor=4、zookeeper=5",
      },
    },
  ],
  options: [clusterOption, dryRunOption, yesOption, acceptStateLossOption, retainOption],
  run: async (context, input) => {
    const { scaleCluster } = await import("../../../../provision/index.ts");
    const { changes } = input.args;
    return runChange(context, input, "scale", (provisionContext, name, options, callbacks) =>
      scaleCluster(provisionContext, name, changes, options, callbacks),
    );
  },
});

export const upgradeCommand = defineCommand({
  name: "upgrade",
  examples: [["upgrade --yes", { en: "topologies keep running during the upgrade", zh: "期间 topology 继续运行" }]],
  summary: {
    en: "upgrade a running cluster to this version of storm-lab, one node at a time",
    zh: "把运行中的集群逐个节点升级到当前版本的 storm-lab",
  },
  description: {
    en: `Restarts the processes on one node at a time, waiting for the cluster to recover before moving on to the next. \
Topologies that store their positions, and Java topologies, finish their pending tuples first and are paused meanwhile.`,
    zh: "每次重启一个节点的进程，等集群恢复正常再处理下一个节点。保存了读取位置的 topology 和 Java topology 会先处理完在途的 tuple，并在升级期间暂停。",
  },
  options: [clusterOption, dryRunOption, yesOption, acceptStateLossOption],
  run: async (context, input) =>
    runChange(context, input, "upgrade", (await import("../../../../provision/index.ts")).upgrade),
});

async function runChange(
  context: CommandContext,
  input: UpInput,
  command: string,
  change: (
    provisionContext: ProvisionContext,
    name: string,
    options: UpOptions,
    callbacks: UpCallbacks,
  ) => Promise<UpResult>,
): Promise<void> {
  const { createUpCallbacks, printUpResult } = await import("../cluster/up-output.ts");
  const provisionContext = openProvisionContext(context, command);
  const name = await resolveTargetCluster(provisionContext, input);
  printUpResult(context, await change(provisionContext, name, parseUpOptions(input), createUpCallbacks(context)));
}

const roles = ["supervisor", "supervisors", "slots", "zookeeper", "nimbus", "drpc", "ui"] as const;

/** Parses an argument such as `supervisor=4` or `supervisor=+1`. Throws SL-COMMAND-VALUE. */
function parseChange(arg: string): ScaleChange {
  const [, name, sign = "", digits = ""] = /^(\w+)=([+-]?)(\d{1,4})$/.exec(arg) ?? [];
  const role = roles.find((each) => each === name);
  if (role === undefined)
    throw badOptionError("<changes...>", arg, {
      en: `of the form supervisor=4, supervisor=+1 or supervisor=-1; the roles are ${roles.join(", ")}`,
      zh: ` supervisor=4、supervisor=+1 或 supervisor=-1 这样的形式；角色有 ${roles.join("、")}`,
    });
  return { role: role === "supervisor" ? "supervisors" : role, count: Number(sign + digits), isRelative: sign !== "" };
}
