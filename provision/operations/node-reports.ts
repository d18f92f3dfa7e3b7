/**
 * Lets the ui daemon see the processes and disks of the other nodes, although it cannot log in to their machines. It
 * asks their access daemons, which keep running whatever happens to the cluster's own daemons.
 */
import { readJson, writeJson } from "../../src/platform/base/index.ts";
import {
  type AccessKey,
  type Runtime,
  readFreeBytes,
  readTextIfExists,
  sendRequest,
  stretchTimeout,
  withTimeout,
} from "../../src/runtime/index.ts";
import type { Problem } from "../../src/storm/health/index.ts";
import { getNodePartPath } from "../cluster/files.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { getNodeHostName } from "../cluster/node-part.ts";
import type { MachineFacts } from "../host-problems/machine-facts.ts";
import { checkResources } from "../host-problems/resource-rules.ts";
import { listProcesses } from "../processes/list-processes.ts";
import type { ProcessRow } from "../site/site.ts";
import { readOwnResources } from "./probe-resources.ts";

/** As for the probe of a daemon. */
const responseTimeoutMs = 2000;

/** Answers `processes`, or `resources` followed by the ids of the daemons that are alive, with JSON. Never rejects. */
export async function describeOwnNode(
  runtime: Runtime,
  folder: string,
  [what, ...alive]: readonly string[],
): Promise<string> {
  const describe = async () => {
    const part = readJson(Buffer.from(await runtime.fs.readFile(getNodePartPath(folder))).toString()) as ClusterLayout;
    return what === "processes"
      ? listProcesses(runtime, part)
      : readOwnResources({ runtime, readFreeBytes }, part, alive);
  };
  // Best effort: other hosts depend on this daemon, and the diagnosis treats a missing answer as unknown.
  return writeJson(await describe().catch(() => null));
}

/** `part` is the layout of this node, and `whole` that of the cluster. Nodes that don't answer are left out. */
export async function listOtherProcesses(
  runtime: Runtime,
  part: ClusterLayout,
  whole: ClusterLayout,
): Promise<ProcessRow[]> {
  return (await askOtherNodes<ProcessRow[]>(runtime, part, whole, ["processes"])).flatMap(({ answer }) => answer);
}

/** Like `findResourceProblems`, for all nodes as seen from one of them. */
export async function checkAllResources(
  runtime: Runtime,
  part: ClusterLayout,
  whole: ClusterLayout,
  alive: readonly string[],
): Promise<Problem[]> {
  const [own, others] = await Promise.all([
    readOwnResources({ runtime, readFreeBytes }, part, alive),
    askOtherNodes<MachineFacts>(runtime, part, whole, ["resources", ...alive]),
  ]);
  return [{ node: part.nodes[0]?.name ?? "", answer: own }, ...others].flatMap(({ node, answer }) =>
    checkResources(answer).map((problem) => ({ ...problem, on: getNodeHostName(whole, node) })),
  );
}

async function askOtherNodes<Answer>(
  runtime: Runtime,
  part: ClusterLayout,
  whole: ClusterLayout,
  words: readonly string[],
) {
  const { fs, timers } = runtime;
  const file = part.accessDaemons?.[0]?.configFiles[0];
  const config = file === undefined ? null : await readTextIfExists(fs, file);
  if (config === null) return [];
  const { port, key } = readJson(config) as AccessKey;
  const ask = async (host: string) => {
    const { response, socket } = await sendRequest(runtime, { host, port, key }, ["node", ...words]);
    socket.destroy();
    return readJson(response.join(" ")) as Answer | null;
  };
  const asking = whole.nodes
    .filter(({ name }) => name !== part.nodes[0]?.name)
    .map(async ({ name: node, address }) => {
      // Best effort: the survey of the hosts finds out why a node doesn't answer.
      const answer = await withTimeout(
        timers,
        stretchTimeout(timers, responseTimeoutMs),
        ask(address).catch(() => null),
        () => null,
      );
      return answer === null ? [] : [{ node, answer }];
    });
  return (await Promise.all(asking)).flat();
}
