/** The exercise of this lab: which traces have the student's faults left in ZooKeeper? */
import {
  type Action,
  type CheckContext,
  createAnswerAction,
  type Observation,
  type Question,
  waitFor,
  type ZooKeeperReader,
} from "storm-lab/lab";
import { topology } from "./checks.ts";

/** Apache Storm's supervisor is slow to register. */
const registration = { what: "the supervisor's registration", intervalMs: 500, timeoutMs: 60_000 };

export const question: Question = {
  asks: [
    { en: "the ID of the supervisor that registered most recently", zh: "最后登记的 supervisor 的 id" },
    { en: "the session that owns that supervisor's znode", zh: "它的登记所依赖的会话" },
    {
      en: `the zxid of the last write that moved a worker of topology "${topology}"`,
      zh: `最近一次移动 ${topology} 的 worker 的那次写入的 zxid`,
    },
  ],
  method: {
    en:
      "Run `storm-lab zk stat` on each znode under /storm/supervisors. Take the name and ephemeralOwner of the one with " +
      "the highest cZxid, and then the mZxid of the topology's znode under /storm/assignments.",
    zh:
      "用 storm-lab zk stat 查看 /storm/supervisors 下的各个节点，取 cZxid 最大的那个的名字和 ephemeralOwner；" +
      "再取 /storm/assignments 下这个 topology 的节点的 mZxid。",
  },
  findAnswer,
};

/** Like `createAnswerAction`, but waits for the answer, because a supervisor registers after it has started. */
export function createWaitingAnswerAction(change?: (values: readonly string[]) => readonly string[]): Action {
  const waitForAnswer = async (context: CheckContext) => {
    await waitFor(context.runtime, registration, async () => Array.isArray(await findAnswer(context)));
    return findAnswer(context);
  };
  return createAnswerAction({ ...question, findAnswer: waitForAnswer }, change);
}

async function findAnswer({ cluster }: CheckContext): Promise<readonly string[] | Observation> {
  const daemons = (await cluster.listProcesses()).filter(({ role }) => role !== "worker");
  const stopped = daemons.flatMap(({ id, state }) => (state === "running" ? [] : [id]));
  if (stopped.length > 0)
    return {
      reason: "daemons-down",
      en: `some daemons are not running: ${stopped.join(", ")}. Run \`storm-lab start\``,
      zh: `没有运行：${stopped.join("、")}。请输入 storm-lab start`,
    };
  const running = await cluster.findTopology(topology);
  const supervisors = daemons.filter(({ role }) => role === "supervisor").length;
  return cluster.readZooKeeper((client, root) => readTraces(client, root, running?.id, supervisors));
}

/** Returns the right answer, or why there is none. `supervisors` is the number of those that run. */
export async function readTraces(
  client: Pick<ZooKeeperReader, "exists" | "getChildren">,
  root: string,
  topologyId: string | undefined,
  supervisors: number,
): Promise<readonly string[] | Observation> {
  const assignment = topologyId === undefined ? null : await client.exists(`${root}/assignments/${topologyId}`);
  if (assignment === null || assignment.mzxid === assignment.czxid)
    return {
      reason: "no-worker-moved",
      en: `topology "${topology}" is not running, or none of its workers has moved. Resubmit it if necessary, then move a worker as before`,
      zh: `${topology} 已经不在了，或者它的 worker 还没有搬动过。如有必要请重新提交，再像刚才那样让一个 worker 搬走`,
    };
  const entries = [];
  for (const id of (await client.getChildren(`${root}/supervisors`))?.children ?? []) {
    const stat = await client.exists(`${root}/supervisors/${id}`);
    if (stat !== null) entries.push({ id, ...stat });
  }
  const [newest] = entries.sort((a, b) => b.czxid - a.czxid);
  if (newest === undefined || entries.length < supervisors)
    return {
      reason: "supervisor-unregistered",
      en: "a supervisor has not registered yet",
      zh: "有一个 supervisor 还没有登记",
    };
  return [newest.id, formatHex(newest.ephemeralOwner), formatHex(assignment.mzxid)];
}

/** Formats a number as `storm-lab zk stat` does. */
function formatHex(value: bigint | number): string {
  return `0x${BigInt.asUintN(64, BigInt(value)).toString(16)}`;
}
