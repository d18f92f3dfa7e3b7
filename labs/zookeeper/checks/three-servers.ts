/** The checks of the lab's second half: three servers with a zoo.cfg in three folders. */

import type { FolderCheckContext, Observation, StepResult } from "storm-lab/lab";
import { quoteTypedArg } from "storm-lab/lab";
import { readClientPort } from "./one-server.ts";
import { expectedServers, findMistake, readServerConfigs, readValidConfigs } from "./server-configs.ts";
import { fetchMode, fetchStatuses, isServing, type Mode, readNode, type ServerStatus } from "./servers.ts";

const node = "/lab";

export async function checkConfigsWritten(context: FolderCheckContext): Promise<StepResult> {
  const found = await readServerConfigs(context);
  const wrong = findMistake(found);
  const ports = found.flatMap((server) => ("id" in server ? [server.clientPort] : []));
  const modes = await Promise.all(ports.map((port) => fetchMode(context.runtime, port)));
  const old = ports[modes.indexOf("standalone")];
  const count = `${found.length} of ${expectedServers}`;
  let seen: Observation = {
    reason: "missing-configs",
    en: `${count} configurations are correct`,
    zh: `${expectedServers} 份配置中有 ${found.length} 份正确`,
  };
  if (wrong !== null) seen = wrong.mistake;
  else if (old !== undefined)
    seen = {
      reason: "standalone-running",
      en: `the first server is still running on port ${old}. Stop it with Ctrl-C`,
      zh: `第一个服务器还占着端口 ${old}：请按 Ctrl-C`,
    };
  return {
    met: wrong === null && old === undefined && found.length === expectedServers,
    expected: {
      en: "3 folders each contain a zoo.cfg with the same server.N lines, and the myid files contain 1, 2 and 3",
      zh: "3 个文件夹各有一个 zoo.cfg，server 行完全相同，myid 分别是 1、2、3",
    },
    seen,
    where: wrong?.file ?? "storm-lab lab show",
  };
}

export function checkWaitsAlone(context: FolderCheckContext): Promise<StepResult> {
  return checkAlone(context, {
    en: "one server is running, and the others have not been started yet",
    zh: "只有一个服务器在运行，其他的还没启动",
  });
}

export function checkMajorityLost(context: FolderCheckContext): Promise<StepResult> {
  return checkAlone(context, {
    en: "only one server is still running, and it is not serving clients",
    zh: "只剩一个服务器，而且不再提供服务",
  });
}

/** Checks that one server is running, but is not serving clients. */
async function checkAlone(context: FolderCheckContext, expected: StepResult["expected"]): Promise<StepResult> {
  const { statuses, ...observation } = await observeEnsemble(context);
  const running = statuses.filter(({ mode }) => mode !== "silent");
  const met = running.length === 1 && running[0]?.mode === "waits";
  return { ...observation, met, expected, ...(met ? { actual: "2" } : {}) };
}

export async function checkLeader(context: FolderCheckContext): Promise<StepResult> {
  const { statuses, ...observation } = await observeEnsemble(context);
  const leader = statuses.find(({ mode }) => mode === "leader");
  return {
    ...observation,
    met: leader !== undefined,
    expected: { en: "the ensemble has elected a leader", zh: "选出一个 leader" },
    ...(leader === undefined ? {} : { actual: String(leader.id) }),
  };
}

/** Checks that the last server joins as a follower, although its id is the highest. */
export async function checkFollower(context: FolderCheckContext): Promise<StepResult> {
  const { statuses, ...observation } = await observeEnsemble(context);
  const met = statuses.length === expectedServers && statuses.every(isServing);
  return {
    ...observation,
    met,
    expected: { en: "three servers are running, and one of them is the leader", zh: "三个服务器，其中一个是 leader" },
    ...(met ? { actual: statuses.at(-1)?.mode === "leader" ? "1" : "2" } : {}),
  };
}

export async function checkNodeCopied(context: FolderCheckContext): Promise<StepResult> {
  const { runtime } = context;
  const answers = (await fetchStatuses(runtime, await readValidConfigs(context))).filter(isServing);
  const texts = await Promise.all(answers.map(({ port }) => readNode(runtime, port, node)));
  const [first = null] = texts;
  const met = texts.length === expectedServers && first !== null && texts.every((text) => text === first);
  return {
    met,
    expected: { en: `znode ${node} exists on all three servers`, zh: `三个服务器上都有 ${node}` },
    seen: texts.every((text) => text === null)
      ? { reason: "missing-znode", en: `znode ${node} does not exist`, zh: `没有节点 ${node}` }
      : {
          reason: "not-replicated",
          en: answers.map(({ id }, index) => `server ${id}: "${texts[index]}"`).join(", "),
          zh: answers.map(({ id }, index) => `服务器 ${id}："${texts[index]}"`).join("，"),
        },
    where: `storm-lab zk get ${node} --server 127.0.0.1:${answers.at(-1)?.port ?? (await readClientPort(context)).port}`,
  };
}

/** Returns the ensemble's present value, or null if no server answers. */
export async function readEnsembleNode(context: FolderCheckContext): Promise<string | null> {
  const serving = (await fetchStatuses(context.runtime, await readValidConfigs(context))).find(isServing);
  return serving === undefined ? null : readNode(context.runtime, serving.port, node);
}

/** Returns the ensemble's present value, and the number of its leader. */
export async function readEnsemble(
  context: FolderCheckContext,
): Promise<{ readonly text: string | null; readonly leader?: number | undefined }> {
  const { statuses } = await observeEnsemble(context);
  return { text: await readEnsembleNode(context), leader: statuses.find(({ mode }) => mode === "leader")?.id };
}

export async function checkStillWrites(context: FolderCheckContext): Promise<StepResult> {
  const { statuses, ...observation } = await observeEnsemble(context);
  const text = await readEnsembleNode(context);
  const before = context.baselines.get("lose-one") as Awaited<ReturnType<typeof readEnsemble>> | null | undefined;
  const isLess = statuses.filter(isServing).length === expectedServers - 1;
  const kept = statuses.find(({ id, mode }) => id === before?.leader && mode === "leader");
  const advice =
    isLess && kept !== undefined
      ? {
          reason: "follower-stopped",
          en: `. You stopped a follower. Restart it and stop server ${kept.id} instead`,
          zh: `。你停掉的是 follower。请重新启动它，再停掉服务器 ${kept.id}`,
        }
      : { en: "", zh: "" };
  return {
    ...observation,
    met: isLess && kept === undefined && text !== null && text !== before?.text,
    expected: {
      en: `two servers are running, and znode ${node} has new data`,
      zh: `剩下两个服务器，并且 ${node} 有了新内容`,
    },
    seen: {
      reason: [observation.seen.reason, advice.reason],
      en: `${observation.seen.en}; znode ${node} contains "${text}"${advice.en}`,
      zh: `${observation.seen.zh}；${node} 的内容是 "${text}"${advice.zh}`,
    },
  };
}

export async function checkMajorityBack(context: FolderCheckContext): Promise<StepResult> {
  const { statuses, ...observation } = await observeEnsemble(context);
  const text = await readEnsembleNode(context);
  const before = context.baselines.get("lose-two") ?? null;
  const isServed = statuses.filter(isServing).length >= expectedServers - 1;
  const rest =
    text === null
      ? { en: "", zh: "" }
      : { en: `; znode ${node} contains "${text}"`, zh: `；${node} 的内容是 "${text}"` };
  return {
    ...observation,
    met: isServed && text !== null && text === before,
    expected: {
      en: `two servers are serving clients, and znode ${node} still contains "${before}"`,
      zh: `两个服务器在服务，${node} 的内容仍是 "${before}"`,
    },
    seen: { reason: observation.seen.reason, en: observation.seen.en + rest.en, zh: observation.seen.zh + rest.zh },
  };
}

async function observeEnsemble(
  context: FolderCheckContext,
): Promise<{ readonly statuses: readonly ServerStatus[] } & Pick<StepResult, "seen" | "where">> {
  const statuses = await fetchStatuses(context.runtime, await readValidConfigs(context));
  const hosts = statuses.map(({ port }) => `127.0.0.1:${port}`).join(",");
  return {
    statuses,
    seen: {
      reason: statuses.map(({ id, mode }) => `server-${id}-${mode}`),
      en: statuses.map(({ id, mode }) => `server ${id}: ${modes[mode].en}`).join(", "),
      zh: `服务器 ${statuses.map(({ id, mode }) => `${id} ${modes[mode].zh}`).join("，")}`,
    },
    where: `storm-lab zk four-letter srvr --server ${quoteTypedArg(hosts)}`,
  };
}

const modes: Readonly<Record<Mode, Observation>> = {
  leader: { en: "leader", zh: "是 leader" },
  follower: { en: "follower", zh: "是 follower" },
  standalone: { en: "standalone", zh: "单独服务" },
  waits: { en: "no quorum (LOOKING)", zh: "在等待其他服务器" },
  silent: { en: "not responding", zh: "没有应答" },
};
