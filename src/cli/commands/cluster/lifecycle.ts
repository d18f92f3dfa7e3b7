/**
 * `storm-lab start|stop|resume|restart [what]` acts on a whole cluster, a node, a role or one process.
 * All files are kept.
 */

import type { ProcessRow } from "../../../../provision/index.ts";
import type { CommandSpec } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { type CommandTextKey, getCommandTranslator, printResult } from "../shared/texts.ts";
import {
  acceptStateLossOption,
  clusterOption,
  openProvisionContext,
  resolveTargetCluster,
} from "./provision-context.ts";
import type { Selection } from "./stop-processes.ts";

type MessageKey = CommandTextKey<"ids">;

interface Lifecycle extends Pick<CommandSpec, "name" | "summary" | "examples" | "hidden"> {
  /** The success message, and the message for when no process matched, if any. */
  readonly messageKeys: readonly [done: MessageKey, nothing?: MessageKey];
  /** True if the action may terminate a worker, and so lose in-memory state. Default: false. */
  readonly endsProcesses?: boolean;
  /** Rejects if the action cannot succeed. It runs before the user has to accept any loss. */
  readonly validate?: (selection: Selection) => Promise<void>;
  /** Performs the action, and returns the ids of the affected processes. */
  readonly action: (selection: Selection) => Promise<string[]>;
}

export const lifecycleCommands: readonly CommandSpec[] = [
  createLifecycleCommand({
    name: "start",
    summary: { en: "start stopped processes with their existing data", zh: "启动已停止的进程，保留原有数据" },
    examples: [
      ["start", { en: "start all stopped processes", zh: "启动所有已停止的进程" }],
      ["start supervisor1", { en: "start one process", zh: "启动一个进程" }],
    ],
    messageKeys: ["started", "nothingToStart"],
    action: ({ site, rows }) => site.start(rows),
  }),
  createLifecycleCommand({
    name: "stop",
    summary: { en: "stop processes and keep their files", zh: "停止进程，保留文件" },
    examples: [
      [
        "stop",
        {
          en: "stop the whole cluster; `storm-lab start` starts it again",
          zh: "停止整个集群；storm-lab start 可以重新启动",
        },
      ],
      ["stop node2", { en: "stop all processes on one node", zh: "停止一个节点上的所有进程" }],
    ],
    messageKeys: ["stopped", "nothingToStop"],
    endsProcesses: true,
    action: async (selection) => (await import("./stop-processes.ts")).drainAndStop(selection),
  }),
  createLifecycleCommand({
    name: "restart",
    summary: { en: "stop processes and start them again", zh: "重启进程" },
    examples: [["restart nimbus", { en: "restart to reload the configuration", zh: "重启以重新加载配置" }]],
    messageKeys: ["restarted", "nothingToRestart"],
    endsProcesses: true,
    validate: ({ site, rows }) => site.requireRestartable(rows),
    action: async (selection) => {
      const { context, site, rows, runtime, layout } = selection;
      const { restartProcesses } = await import("../../../../provision/index.ts");
      const { withDrainedWorkers } = await import("./drain-workers.ts");
      return withDrainedWorkers(context, selection, () => restartProcesses(runtime, site, rows, layout.spec.name));
    },
  }),
  createLifecycleCommand({
    name: "resume",
    summary: { en: "resume processes paused by `fault pause`", zh: "恢复被 `fault pause` 暂停的进程" },
    examples: [["resume", { en: "resume all paused processes", zh: "恢复所有被暂停的进程" }]],
    messageKeys: ["resumed", "nothingToResume"],
    action: ({ site, rows }) => site.signal(rows.filter(isPaused), "SIGCONT"),
  }),
  createLifecycleCommand({
    name: "stop-drained",
    hidden: true,
    summary: {
      en: "for stop-all.sh: let the topologies finish their pending tuples, and stop their workers",
      zh: "供 stop-all.sh 使用：让各 topology 处理完剩余的 tuple，再停止其 worker",
    },
    messageKeys: ["stopped"],
    action: async (selection) => (await (await import("./stop-processes.ts")).stopDrainedWorkers(selection)) ?? [],
  }),
];

/** Throws SL-APACHE-EXPOSED if one of the processes is Apache's, and cluster.yaml lacks the consent. */
async function requireApacheConsent({ layout, rows }: Selection): Promise<void> {
  const { apacheExposedError, describeUnagreedExposure } = await import("../../../../provision/index.ts");
  const exposure = describeUnagreedExposure(layout.spec);
  const ids = layout.daemons.flatMap(({ id, args }) => (args.includes("--apache") ? [id] : []));
  if (exposure !== null && rows.some(({ id }) => ids.includes(id))) throw apacheExposedError(exposure);
}

function isPaused({ state }: ProcessRow): boolean {
  return state === "paused";
}

function createLifecycleCommand({
  messageKeys: [done, nothing],
  endsProcesses = false,
  validate,
  action,
  ...spec
}: Lifecycle): CommandSpec {
  return defineCommand({
    ...spec,
    args: [
      {
        name: "[what]",
        summary: {
          en: "node2, supervisor, nimbus1 … (default: the whole cluster)",
          zh: "node2、supervisor、nimbus1……；省略时表示全部",
        },
        completes: "process",
      },
    ],
    options: [clusterOption, ...(endsProcesses ? [acceptStateLossOption] : [])],
    run: async (context, input) => {
      const { fetchWorkerLosses, confirmLosses, getTraits, startForwarder, stopForwarder, withClusterLock } =
        await import("../../../../provision/index.ts");
      const { createConsent } = await import("./confirm.ts");
      const { selectProcesses } = await import("./stop-processes.ts");
      const provisionContext = openProvisionContext(context, spec.name);
      const name = await resolveTargetCluster(provisionContext, input);
      // stop-all.sh never asks.
      const consent = createConsent(context, !endsProcesses || input.options.acceptStateLoss);
      return withClusterLock(provisionContext, name, async () => {
        const selection = await selectProcesses(context, provisionContext, name, { what: input.args.what, consent });
        const { layout, selector, rows } = selection;
        const isStart = spec.name === "start" || spec.name === "restart";
        if (isStart) await requireApacheConsent(selection);
        await validate?.(selection);
        if (!consent.isGiven)
          await confirmLosses(name, await fetchWorkerLosses(provisionContext, layout, rows), consent);
        const endsForwarder = spec.name === "stop" && selector === undefined && getTraits(layout.spec).usesHostList;
        // The forwarder also ends if one of the hosts is off.
        const ids = await action(selection).finally(() => endsForwarder && stopForwarder(provisionContext, name));
        if (isStart) await startForwarder(provisionContext, layout);
        const key = ids.length === 0 ? nothing : done;
        const message = key === undefined ? "" : `${getCommandTranslator(context)(key, { ids: ids.join(", ") })}\n`;
        printResult(context, { [done]: ids }, message);
      });
    },
  });
}
