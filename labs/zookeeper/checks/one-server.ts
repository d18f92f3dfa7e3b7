/** The checks of the lab's first half: one server with the folder's own zoo.cfg. */
import type { FolderCheckContext, Observation, StepResult } from "storm-lab/lab";
import { readServerConfig } from "./server-configs.ts";
import { fetchMode, type Mode, queryServer, readNode } from "./servers.ts";

const node = "/lab";

/** Returns the client port from zoo.cfg, or from the sample if zoo.cfg does not exist yet. */
export async function readClientPort(
  context: FolderCheckContext,
): Promise<{ readonly port: number; readonly mistake: Observation | null }> {
  const server = await readServerConfig(context, "zoo.cfg");
  if ("id" in server) return { port: server.clientPort, mistake: null };
  const sample = await readServerConfig(context, "zoo_sample.cfg");
  return { port: "id" in sample ? sample.clientPort : 0, mistake: server.mistake };
}

/** Called before the step: returns whether clients are refused, and why. */
export async function isRefused(
  context: FolderCheckContext,
): Promise<{ readonly refused: boolean; readonly noFile: boolean }> {
  const { port, mistake } = await readClientPort(context);
  return { refused: (await fetchMode(context.runtime, port)) === "silent", noFile: mistake !== null };
}

export async function checkStandalone(context: FolderCheckContext): Promise<StepResult> {
  const { port, mistake } = await readClientPort(context);
  const mode = await fetchMode(context.runtime, port);
  const before = context.baselines.get("one") as Awaited<ReturnType<typeof isRefused>> | undefined;
  const silent = { reason: "no-response", en: `no server is responding on port ${port}`, zh: `端口 ${port} 没有应答` };
  const modeTexts: Readonly<Record<Mode, Observation>> = {
    standalone: {
      reason: "standalone",
      en: `a standalone server is serving clients on port ${port}`,
      zh: `服务器正在端口 ${port} 提供服务`,
    },
    silent,
    waits: {
      reason: "no-quorum",
      en: `the server on port ${port} is running, but has no quorum`,
      zh: `端口 ${port} 的服务器在等待其他服务器`,
    },
    leader: {
      reason: "in-ensemble",
      en: `the server on port ${port} is part of an ensemble`,
      zh: `端口 ${port} 属于一个多服务器集群`,
    },
    follower: {
      reason: "in-ensemble",
      en: `the server on port ${port} is part of an ensemble`,
      zh: `端口 ${port} 属于一个多服务器集群`,
    },
  };
  const { reason, en, zh } = modeTexts[mode];
  return {
    met: mode === "standalone" && mistake === null,
    expected: { en: "a ZooKeeper server is serving clients", zh: "一个为客户端服务的 ZooKeeper 服务器" },
    seen:
      mistake === null
        ? modeTexts[mode]
        : { reason: [mistake.reason, reason], en: `${mistake.en}; ${en}`, zh: `${mistake.zh}；${zh}` },
    where: formatFourLetterCommand("srvr", port),
    ...(before?.refused === true && before.noFile ? { actual: "2" } : {}),
  };
}

export async function checkNode(context: FolderCheckContext): Promise<StepResult> {
  const { port } = await readClientPort(context);
  const text = await readNodeIfServing(context, port);
  return {
    met: text !== null,
    expected: { en: `znode ${node} exists on the server at port ${port}`, zh: `端口 ${port} 上有节点 ${node}` },
    seen:
      text === null
        ? { reason: "missing-znode", en: `znode ${node} does not exist`, zh: `没有节点 ${node}` }
        : { en: `znode ${node} contains "${text}"`, zh: `${node} 的内容是 "${text}"` },
    where: `storm-lab zk ls / --server 127.0.0.1:${port}`,
  };
}

export async function readNodeBaseline(context: FolderCheckContext): Promise<string | null> {
  return readNodeIfServing(context, (await readClientPort(context)).port);
}

export async function checkImok(context: FolderCheckContext): Promise<StepResult> {
  const { port } = await readClientPort(context);
  const answer = (await queryServer(context.runtime, port, "ruok"))?.trim() ?? null;
  const text = answer === "imok" ? await readNodeIfServing(context, port) : null;
  const kept = context.baselines.get("ruok") ?? null;
  const rest =
    text === null
      ? {
          reason: "znode-lost",
          en: `, but znode ${node} no longer exists. Is dataDir the same as before?`,
          zh: `；但 ${node} 不见了。dataDir 和原来一样吗？`,
        }
      : { en: `; znode ${node} contains "${text}"`, zh: `；${node} 的内容是 "${text}"` };
  const silent = { reason: "no-response", en: `no server is responding on port ${port}`, zh: `端口 ${port} 没有应答` };
  return {
    met: answer === "imok" && text !== null && (kept === null || text === kept),
    expected: {
      en: `the server responds with "imok", and znode ${node} is unchanged`,
      zh: `imok，并且 ${node} 和原来一样`,
    },
    seen:
      answer === null
        ? silent
        : {
            reason: answer === "imok" ? rest.reason : "not-imok",
            en: answer === "imok" ? `the server responded with "imok"${rest.en}` : answer,
            zh: answer + (answer === "imok" ? rest.zh : ""),
          },
    where: formatFourLetterCommand("ruok", port),
  };
}

async function readNodeIfServing({ runtime }: FolderCheckContext, port: number): Promise<string | null> {
  return (await fetchMode(runtime, port)) === "standalone" ? readNode(runtime, port, node) : null;
}

function formatFourLetterCommand(word: string, port: number): string {
  return `storm-lab zk four-letter ${word} --server 127.0.0.1:${port}`;
}
