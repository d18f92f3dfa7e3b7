/** `storm-lab start|stop|pause|resume|restart [what]` acts on a whole cluster, a node, a role or one process. All data is kept. */
import type { ProcessRow, Site } from "../../../../provision/index.ts";
import type { CommandSpec } from "../../command.ts";
import { answer, type CommandSay, commandSay } from "../texts.ts";
import { clusterOption, meantCluster, openPlace } from "./place.ts";

type Word = Parameters<CommandSay>[0];

interface Lifecycle extends Required<Pick<CommandSpec, "name" | "summary" | "examples">> {
  /** The answer, and the answer when no process was concerned. */
  readonly words: readonly [done: Word, nothing: Word];
  /** Returns the ids of the processes that it acted on. */
  readonly act: (site: Site, rows: readonly ProcessRow[]) => Promise<string[]>;
}

export const lifecycleCommands: readonly CommandSpec[] = [
  lifecycleCommand({
    name: "start",
    summary: { en: "start stopped processes with the data that they had", zh: "启动没有在运行的进程；数据保持不变" },
    examples: [
      ["start", { en: "everything that does not run", zh: "所有没有在运行的进程" }],
      ["start supervisor1", { en: "one process", zh: "一个进程" }],
    ],
    words: ["started", "nothingToStart"],
    act: (site, rows) => site.start(rows),
  }),
  lifecycleCommand({
    name: "stop",
    summary: { en: "end processes and keep their data", zh: "结束进程，保留数据" },
    examples: [
      [
        "stop",
        {
          en: "stop the whole cluster; storm-lab start starts it again",
          zh: "停止整个集群；storm-lab start 可以重新启动",
        },
      ],
      ["stop node2", { en: "what runs on a node", zh: "一个节点上运行的所有进程" }],
    ],
    words: ["stopped", "nothingToStop"],
    act: (site, rows) => site.stop(rows),
  }),
  lifecycleCommand({
    name: "restart",
    summary: { en: "end processes and start them again", zh: "结束进程，再重新启动" },
    examples: [["restart nimbus", { en: "it reads its configuration again", zh: "重新读取配置" }]],
    words: ["restarted", "nothingToRestart"],
    act: async (site, rows) => {
      await site.stop(rows);
      const ids = new Set(rows.map(({ id }) => id));
      return site.start((await site.list()).filter(({ id }) => ids.has(id)));
    },
  }),
  lifecycleCommand({
    name: "pause",
    summary: {
      en: "freeze processes: they hold their connections and answer nobody",
      zh: "冻结进程：连接还在，但不再应答",
    },
    examples: [
      [
        "pause zookeeper2",
        { en: "the others think it is dead, but it only waits", zh: "其他进程会以为它死了，其实只是暂停" },
      ],
    ],
    words: ["paused", "nothingToPause"],
    act: (site, rows) => site.signal(rows, "SIGSTOP"),
  }),
  lifecycleCommand({
    name: "resume",
    summary: { en: "let paused processes go on", zh: "让暂停的进程继续运行" },
    examples: [["resume", { en: "all that was paused", zh: "所有被暂停的进程" }]],
    words: ["resumed", "nothingToResume"],
    act: (site, rows) => site.signal(rows.filter(isPaused), "SIGCONT"),
  }),
];

function isPaused({ state }: ProcessRow): boolean {
  return state === "paused";
}

function lifecycleCommand({ words: [done, nothing], act, ...spec }: Lifecycle): CommandSpec {
  return {
    ...spec,
    args: [
      {
        name: "[what]",
        summary: {
          en: "node2, supervisor, nimbus1 … Default: the whole cluster",
          zh: "node2、supervisor、nimbus1……；省略时表示全部",
        },
        completes: "process",
      },
    ],
    options: [clusterOption],
    run: async (context, input) => {
      const { chooseProcesses, loadCluster, siteOf, withClusterLock } = await import("../../../../provision/index.ts");
      const place = openPlace(context, spec.name);
      const name = await meantCluster(place, input);
      const site = siteOf(place, await loadCluster(place, name));
      return withClusterLock(place, name, async () => {
        const word = input.args.what === undefined ? undefined : String(input.args.what);
        const ids = await act(site, chooseProcesses(await site.list(), word));
        const told = commandSay(context)(ids.length === 0 ? nothing : done, { ids: ids.join(", ") });
        answer(context, { [done]: ids }, `${told}\n`);
      });
    },
  };
}
