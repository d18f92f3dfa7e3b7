/** The checks of the lab's first half: one server with the folder's own zoo.cfg. */
import type { Evidence, FolderAsked } from "../engine/index.ts";
import { readSeat } from "./seats.ts";
import { askWord, type Mode, modeOf, readNode } from "./servers.ts";

const node = "/lab";

/** Returns the port for clients from zoo.cfg, or from the sample before there is one. */
async function portOf(
  asked: FolderAsked,
): Promise<{ readonly port: number; readonly mistake: Evidence["seen"] | null }> {
  const seat = await readSeat(asked, "zoo.cfg");
  if ("id" in seat) return { port: seat.clientPort, mistake: null };
  const sample = await readSeat(asked, "zoo_sample.cfg");
  return { port: "id" in sample ? sample.clientPort : 0, mistake: seat.mistake };
}

/** Called before the step: returns whether clients are refused, and why. */
export async function isRefused(asked: FolderAsked): Promise<{ readonly refused: boolean; readonly noFile: boolean }> {
  const { port, mistake } = await portOf(asked);
  return { refused: (await modeOf(asked.runtime, port)) === "silent", noFile: mistake !== null };
}

export async function servesAlone(asked: FolderAsked): Promise<Evidence> {
  const { port, mistake } = await portOf(asked);
  const mode = await modeOf(asked.runtime, port);
  const before = asked.baselines.get("one") as Awaited<ReturnType<typeof isRefused>> | undefined;
  const silent = { en: `nothing answers on port ${port}`, zh: `端口 ${port} 没有应答` };
  const told: Readonly<Record<Mode, Evidence["seen"]>> = {
    standalone: { en: `a server serves on port ${port}`, zh: `服务器正在端口 ${port} 提供服务` },
    silent,
    waits: { en: `the server on port ${port} waits for others`, zh: `端口 ${port} 的服务器在等待其他服务器` },
    leader: { en: `port ${port} belongs to an ensemble`, zh: `端口 ${port} 属于一个多服务器集群` },
    follower: { en: `port ${port} belongs to an ensemble`, zh: `端口 ${port} 属于一个多服务器集群` },
  };
  const { en, zh } = told[mode];
  return {
    met: mode === "standalone" && mistake === null,
    expected: { en: "a ZooKeeper server that serves clients", zh: "一个为客户端服务的 ZooKeeper 服务器" },
    seen: mistake === null ? { en, zh } : { en: `${mistake.en}; ${en}`, zh: `${mistake.zh}；${zh}` },
    where: four("srvr", port),
    ...(before?.refused === true && before.noFile ? { reality: "2" } : {}),
  };
}

export async function holdsNode(asked: FolderAsked): Promise<Evidence> {
  const { port } = await portOf(asked);
  const text = await nodeIfServed(asked, port);
  return {
    met: text !== null,
    expected: { en: `a node ${node} on port ${port}`, zh: `端口 ${port} 上有节点 ${node}` },
    seen:
      text === null
        ? { en: `there is no node ${node}`, zh: `没有节点 ${node}` }
        : { en: `${node} holds "${text}"`, zh: `${node} 的内容是 "${text}"` },
    where: `storm-lab zk ls / --server 127.0.0.1:${port}`,
  };
}

export async function keepsNode(asked: FolderAsked): Promise<string | null> {
  return nodeIfServed(asked, (await portOf(asked)).port);
}

export async function saysImok(asked: FolderAsked): Promise<Evidence> {
  const { port } = await portOf(asked);
  const answer = (await askWord(asked.runtime, port, "ruok"))?.trim() ?? null;
  const text = answer === "imok" ? await nodeIfServed(asked, port) : null;
  const kept = asked.baselines.get("ruok") ?? null;
  const rest =
    text === null
      ? {
          en: `; but ${node} is gone. Is dataDir the same as before?`,
          zh: `；但 ${node} 不见了。dataDir 和原来一样吗？`,
        }
      : { en: `; ${node} holds "${text}"`, zh: `；${node} 的内容是 "${text}"` };
  const silent = { en: `nothing answers on port ${port}`, zh: `端口 ${port} 没有应答` };
  return {
    met: answer === "imok" && text !== null && (kept === null || text === kept),
    expected: { en: `imok, and ${node} as it was`, zh: `imok，并且 ${node} 和原来一样` },
    seen:
      answer === null
        ? silent
        : { en: answer + (answer === "imok" ? rest.en : ""), zh: answer + (answer === "imok" ? rest.zh : "") },
    where: four("ruok", port),
  };
}

async function nodeIfServed({ runtime }: FolderAsked, port: number): Promise<string | null> {
  return (await modeOf(runtime, port)) === "standalone" ? readNode(runtime, port, node) : null;
}

function four(word: string, port: number): string {
  return `storm-lab zk four-letter ${word} --server 127.0.0.1:${port}`;
}
