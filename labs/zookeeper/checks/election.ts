/** Checks the student's leader election by inspecting the znodes that it creates. */

import { connectToZooKeeper, type FolderCheckContext, refuse, type StepResult } from "storm-lab/lab";
import { readClientPort } from "./one-server.ts";
import { readValidConfigs } from "./server-configs.ts";
import { fetchStatuses, isServing } from "./servers.ts";

const folder = "/election";
const timeoutMs = 2000;

export async function checkTakeover(context: FolderCheckContext): Promise<StepResult> {
  const server = (await fetchStatuses(context.runtime, await readValidConfigs(context))).find(isServing);
  const address = `127.0.0.1:${server?.port ?? (await readClientPort(context)).port}`;
  const found =
    server === undefined
      ? { met: false, seen: { reason: "not-serving", en: "no server is serving clients", zh: "没有服务器在提供服务" } }
      : await inspectElection(context.runtime, address);
  return {
    ...found,
    expected: {
      en: "a candidate has become the leader because the previous leader left",
      zh: "原来的 leader 离开，另一个候选者接替",
    },
    where: `storm-lab zk ls ${folder} --server ${address}`,
  };
}

async function inspectElection(
  runtime: FolderCheckContext["runtime"],
  servers: string,
): Promise<Pick<StepResult, "met" | "seen">> {
  await using client = connectToZooKeeper(runtime, servers, timeoutMs);
  const election = await client.getChildren(folder);
  const names = [...(election?.children ?? [])].sort();
  const nodes = await Promise.all(names.map((name) => client.getData(`${folder}/${name}`)));
  const stays = nodes.findIndex((node) => node?.stat.ephemeralOwner === 0n);
  if (stays >= 0)
    return refuse({
      reason: "persistent-node",
      en: `znode ${names[stays]} is persistent, so it remains after its program exits`,
      zh: `程序结束后，${names[stays]} 还会留着`,
    });
  const [first] = nodes;
  if (!election || !first)
    return refuse({ reason: "no-candidate", en: `there are no candidates in ${folder}`, zh: `${folder} 里没有候选者` });
  const text = (first.data ?? "").toString();
  if (!text.endsWith(" leads"))
    return refuse({
      reason: "first-not-leading",
      en: `candidate "${text}" is first in line but has not become the leader`,
      zh: `${text} 排在第一，却没有当 leader`,
    });
  // If the first candidate joined before the last membership change and became leader after it, another candidate has
  // left.
  const { czxid, mzxid } = first.stat;
  const met = czxid < election.stat.pzxid && election.stat.pzxid < mzxid;
  return {
    met,
    seen: met
      ? {
          en: `the first znode contains "${text}", written after the previous leader left`,
          zh: `原来的 leader 离开后，${text}`,
        }
      : {
          reason: "no-takeover",
          en: `the first znode contains "${text}", but no previous leader has left`,
          zh: `${text}，但不是接替别人`,
        },
  };
}
