/** `storm-lab fault …` injects a fault, and prints the command that undoes it. */

import type { ClusterLayout, NetworkFault, ProcessRow, ProvisionContext, Site } from "../../../../provision/index.ts";
import type { ArgumentSpec, CommandSpec, ValueType } from "../../command.ts";
import { defineCommand, type Input } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";
import { type CommandTranslator, getCommandTranslator, getResultTranslator, printResult } from "../shared/texts.ts";
import { clusterOption, openProvisionContext, resolveLayout } from "./provision-context.ts";

interface FaultContext {
  readonly t: CommandTranslator;
  readonly provision: typeof import("../../../../provision/index.ts");
  readonly provisionContext: ProvisionContext;
  readonly layout: ClusterLayout;
  readonly site: Site;
}
/** A description of the fault, and the command that undoes it. */
interface FaultResult {
  readonly text: string;
  readonly undo: string | null;
}
type FaultAction<Args> = (doing: FaultContext, args: Args) => Promise<FaultResult>;

const target = {
  name: "<target>",
  summary: { en: "node2, supervisor1, worker, nimbus …", zh: "node2、supervisor1、worker、nimbus……" },
  completes: "process",
} as const satisfies ArgumentSpec;
const one = {
  name: "<node>",
  summary: { en: "the node to isolate, such as node2", zh: "要隔离的节点，例如 node2" },
} as const satisfies ArgumentSpec;
const others = {
  name: "[others...]",
  summary: {
    en: "isolate it from these nodes only (default: all other nodes)",
    zh: "只断开与这些节点的连接；省略时断开与其他所有节点的连接",
  },
} as const satisfies ArgumentSpec;

/** A duration in milliseconds, with an optional unit, as in `200ms`. */
const milliseconds: ValueType<number> = {
  parse: (text, name) => integer(1, 999_999).parse(text.replace(/ms$/, ""), name),
};

export const faultCommand = defineCommand({
  name: "fault",
  summary: {
    en: "inject faults (kill, pause, partition, delay) and heal them",
    zh: "注入故障（kill、pause、partition、delay），或用 heal 恢复",
  },
  subcommands: [
    createSubcommand(kill, {
      name: "kill",
      summary: { en: "kill processes immediately, like kill -9", zh: "立即杀掉进程，相当于 kill -9" },
      examples: [
        [
          "fault kill worker",
          { en: "kill all workers; their supervisors restart them", zh: "杀掉所有 worker；supervisor 会重新启动它们" },
        ],
        ["fault kill nimbus", { en: "kill nimbus and show how to undo it", zh: "杀掉 nimbus，并显示如何恢复" }],
        ["fault kill count", { en: 'kill the workers that run component "count"', zh: "杀掉运行组件 count 的 worker" }],
      ],
      args: [
        { ...target, summary: { en: `${target.summary.en}, or a component`, zh: `${target.summary.zh}或一个组件` } },
      ],
    }),
    createSubcommand(pause, {
      name: "pause",
      summary: {
        en: "freeze processes: their connections stay open, but they do not respond",
        zh: "冻结进程：连接保持打开，但不再响应",
      },
      examples: [
        [
          "fault pause supervisor1",
          { en: "pause a supervisor so that it stops sending heartbeats", zh: "暂停 supervisor，使其停止发送心跳" },
        ],
      ],
      args: [target],
    }),
    createSubcommand(createNetworkAction("partition"), {
      name: "partition",
      summary: { en: "create a network partition between nodes", zh: "在节点之间制造网络分区" },
      examples: [
        ["fault partition node2", { en: "isolate node2 from all other nodes", zh: "断开 node2 与其他所有节点的连接" }],
        ["fault partition node2 node3", { en: "isolate node2 from node3 only", zh: "只断开 node2 与 node3 的连接" }],
      ],
      args: [one, others],
    }),
    createSubcommand(createNetworkAction("delay"), {
      name: "delay",
      summary: { en: "add network latency between nodes", zh: "增加节点之间的网络延迟" },
      examples: [
        ["fault delay node2 200", { en: "add 200 milliseconds in each direction", zh: "每个方向增加 200 毫秒延迟" }],
      ],
      args: [
        one,
        {
          name: "<milliseconds>",
          type: milliseconds,
          summary: { en: "the delay in each direction", zh: "单向延迟" },
        },
        others,
      ],
    }),
    createSubcommand(list, {
      name: "list",
      summary: {
        en: "list the active faults: partitions, delays, and paused or killed processes",
        zh: "列出当前的故障：网络分区、延迟、被暂停或杀掉的进程",
      },
      examples: [["fault list", { en: "list the faults with their numbers", zh: "列出故障及其编号" }]],
    }),
    createSubcommand(heal, {
      name: "heal",
      summary: {
        en: "restore the network, resume paused processes and start killed ones",
        zh: "恢复网络，恢复暂停的进程，重启被杀掉的进程",
      },
      examples: [
        ["fault heal", { en: "heal all faults", zh: "全部恢复" }],
        ["fault heal 1", { en: "heal fault 1, as numbered by `fault list`", zh: "恢复 `fault list` 中的 1 号故障" }],
      ],
      args: [
        {
          name: "[id]",
          type: integer(1),
          summary: {
            en: "a fault number from `fault list` (default: all faults)",
            zh: "`fault list` 中的故障编号（默认：全部故障）",
          },
        },
      ],
    }),
  ],
});

function createSubcommand<const Arg extends ArgumentSpec = never>(
  action: FaultAction<NoInfer<Input<Arg, never>["args"]>>,
  spec: Omit<CommandSpec, "args"> & { readonly args?: readonly Arg[] },
): CommandSpec {
  return defineCommand({
    ...spec,
    options: [clusterOption],
    run: async (context, input) => {
      const provision = await import("../../../../provision/index.ts");
      const provisionContext = openProvisionContext(context, "fault");
      const layout = await resolveLayout(provisionContext, input);
      const faultContext = {
        t: getResultTranslator(context),
        provision,
        provisionContext,
        layout,
        site: provision.createSite(provisionContext, layout),
      };
      const { text, undo: undoCommand } = await action(faultContext, input.args);
      const undo = undoCommand === null ? null : context.formatCommand(undoCommand);
      const undoLine = undo === null ? "" : `${getCommandTranslator(context)("undo")}  ${undo}\n`;
      printResult(context, { text, undo }, `${text}\n${undoLine}`);
    },
  });
}

async function kill(
  { t, provision, provisionContext, layout, site }: FaultContext,
  args: { readonly target: string },
): Promise<FaultResult> {
  const selector = args.target;
  const rows = await provision.chooseProcessesOrComponent(
    provisionContext.runtime,
    layout,
    await site.list(),
    selector,
  );
  const ids = await site.signal(rows, "SIGKILL");
  if (ids.length === 0) return { text: t("noneRuns", { what: selector }), undo: null };
  const onlyWorkers = rows.every(({ role }) => role === "worker");
  const undo = onlyWorkers ? null : `storm-lab start ${selector}`;
  return { text: t(onlyWorkers ? "killedWorkers" : "killed", { ids: ids.join(", ") }), undo };
}

async function pause(
  { t, provision, layout, site }: FaultContext,
  args: { readonly target: string },
): Promise<FaultResult> {
  const selector = args.target;
  const rows = provision.chooseProcesses(await site.list(), provision.toNodeName(layout.spec, selector));
  const ids = await site.signal(rows, "SIGSTOP");
  if (ids.length === 0) return { text: t("noneRuns", { what: selector }), undo: null };
  return { text: t("paused", { ids: ids.join(", ") }), undo: `storm-lab resume ${selector}` };
}

function createNetworkAction(
  kind: NetworkFault["kind"],
): FaultAction<{ readonly node: string; readonly others: readonly string[]; readonly milliseconds?: number }> {
  return async ({ t, provision, provisionContext, layout }, args) => {
    const delayMs = args.milliseconds ?? 0;
    const wanted = { kind, delayMs, a: [args.node], b: args.others };
    const { fault, isForAll } = await provision.addNetworkFault(provisionContext, layout, wanted);
    const text = t(isForAll ? "firewalls" : "inProcessFault", { fault: describeFault(fault, t) });
    return { text, undo: `storm-lab fault heal ${fault.id}` };
  };
}

async function list({ t, provision, provisionContext, layout, site }: FaultContext): Promise<FaultResult> {
  const faults = await provision.readNetworkFaults(provisionContext, layout);
  const rows = (await site.list()).filter(isFaulty);
  const lines = [
    ...faults.map((fault) => `${fault.id}  ${describeFault(fault, t)}`),
    ...rows.map(({ id, state }) => t(state === "paused" ? "processPaused" : "hasDied", { id })),
  ];
  return { text: lines.join("\n") || t("noFaults"), undo: lines.length === 0 ? null : "storm-lab fault heal" };
}

async function heal(
  { t, provision, provisionContext, layout, site }: FaultContext,
  args: { readonly id: number | undefined },
): Promise<FaultResult> {
  const id = args.id ?? null;
  const network = await provision.healNetwork(provisionContext, layout, id);
  const rows = id === null ? (await site.list()).filter(isFaulty) : [];
  const healed = [
    ...network.map((fault) => describeFault(fault, t)),
    ...(await provision.healProcesses(provisionContext, layout, rows)),
  ];
  return {
    text: healed.length === 0 ? t("nothingToHeal") : t("healed", { faults: healed.join("; ") }),
    undo: null,
  };
}

/** A process that the user stopped with `stop` does not count as faulty. */
function isFaulty({ state, hasDied }: ProcessRow): boolean {
  return state === "paused" || hasDied === true;
}

function describeFault({ kind, a, b, delayMs }: NetworkFault, t: CommandTranslator): string {
  const ends = { a: a.join(", "), b: b.join(", ") };
  return kind === "partition" ? t("cut", ends) : t("slowed", { ...ends, ms: delayMs });
}
