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
  summary: { en: "the node to cut off, such as node2", zh: "要隔离的节点，例如 node2" },
} as const satisfies ArgumentSpec;
const others = {
  name: "[others...]",
  summary: {
    en: "cut it off from these nodes only. Default: all other nodes",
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
    en: "break something on purpose: kill, pause, partition, delay; heal undoes it",
    zh: "故意制造故障：kill、pause、partition、delay；heal 恢复一切",
  },
  subcommands: [
    createSubcommand(kill, {
      name: "kill",
      summary: { en: "kill processes immediately, like kill -9", zh: "立即结束进程，和 kill -9 一样" },
      examples: [
        [
          "fault kill worker",
          { en: "kill all workers; their supervisors restart them", zh: "杀掉所有 worker；supervisor 会重新启动它们" },
        ],
        ["fault kill nimbus", { en: "kill nimbus, and print how to undo it", zh: "杀掉 nimbus，并显示如何恢复" }],
        [
          "fault kill count",
          { en: "kill the workers that run the component count", zh: "杀掉运行组件 count 的 worker" },
        ],
      ],
      args: [
        { ...target, summary: { en: `${target.summary.en}, or a component`, zh: `${target.summary.zh}或一个组件` } },
      ],
    }),
    createSubcommand(pause, {
      name: "pause",
      summary: {
        en: "freeze processes: their connections stay open, but they do not respond",
        zh: "冻结进程：连接还在，但不再应答",
      },
      examples: [["fault pause supervisor1", { en: "it stops sending heartbeats", zh: "它不再发心跳" }]],
      args: [target],
    }),
    createSubcommand(createNetworkAction("partition"), {
      name: "partition",
      summary: { en: "cut the network between nodes", zh: "切断节点之间的网络" },
      examples: [
        ["fault partition node2", { en: "from all others", zh: "断开与其他所有节点的连接" }],
        ["fault partition node2 node3", { en: "from node3 only", zh: "只断开与 node3 的连接" }],
      ],
      args: [one, others],
    }),
    createSubcommand(createNetworkAction("delay"), {
      name: "delay",
      summary: { en: "slow the network between nodes", zh: "让节点之间的网络变慢" },
      examples: [["fault delay node2 200", { en: "200 milliseconds each way", zh: "单程 200 毫秒" }]],
      args: [
        one,
        {
          name: "<milliseconds>",
          type: milliseconds,
          summary: { en: "the delay in each direction", zh: "单程的毫秒数" },
        },
        others,
      ],
    }),
    createSubcommand(list, {
      name: "list",
      summary: {
        en: "list the active faults: partitions, delays, and paused or killed processes",
        zh: "列出现有的故障：断网、延迟、暂停或杀掉的进程",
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
        ["fault heal 1", { en: "heal number 1 of fault list", zh: "恢复 fault list 里的 1 号故障" }],
      ],
      args: [
        {
          name: "[id]",
          type: integer(1),
          summary: {
            en: "a number that fault list shows. Default: all faults",
            zh: "fault list 里的编号；省略时全部恢复",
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
