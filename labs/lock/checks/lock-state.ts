/** Reads the lock's waiters, watches and past holders from the student's ZooKeeper. */
import {
  connectToZooKeeper,
  decodeText,
  type FolderCheckContext,
  queryZooKeeper,
  type ZooKeeperReader,
} from "storm-lab/lab";

/** A node below /lock. */
export interface Place {
  readonly name: string;
  /** The owning session. 0 means that the node is persistent. */
  readonly owner: bigint;
  readonly createdZxid: number;
  readonly createdMs: number;
  /** The names of the queue's znodes that the owning session watches. */
  readonly watches: readonly string[];
}

/** One period in which a seller held the lock. Overlapping turns are detected by their zxids, without a clock. */
export interface Turn {
  readonly seller: string;
  readonly session: bigint;
  /** The children of /lock when the turn began. */
  readonly queue: readonly string[];
  readonly firstZxid: number;
  /** The zxid of the seller's last heartbeat in this turn. */
  readonly lastZxid: number;
  readonly firstMs: number;
  readonly lastMs: number;
}

export interface LockState {
  /** The lock's znodes, oldest first. */
  readonly queue: readonly Place[];
  /** The zxid at which a node last joined or left the queue. */
  readonly changedZxid: number;
  /** How many watches wait for a change among the children of any node. */
  readonly childWatches: number;
  /** The recorded periods in which a program held the lock, oldest first. For the shop, only its last run counts. */
  readonly turns: readonly Turn[];
  readonly stock: string;
}

const host = "127.0.0.1";
const timeoutMs = 2000;

/** Reads the ZooKeeper port from the student's file, because it may differ from the lab's default. */
export async function readPort({ runtime, folder }: FolderCheckContext): Promise<number> {
  const text = decodeText(await runtime.fs.readFile(`${folder}/zoo.cfg`), "zoo.cfg");
  return Number(/^clientPort=(\d+)/m.exec(text)?.[1]);
}

/** Reads the lock's state. Returns null if no server responds, or the server does not report its watches. */
export async function readLockState(
  { runtime }: FolderCheckContext,
  port: number,
  turnsPath: string,
): Promise<LockState | null> {
  const ask = (word: string) => queryZooKeeper(runtime, port, word, timeoutMs).catch(() => null);
  const watchCount = /^zk_watch_count\t(\d+)/m.exec((await ask("mntr")) ?? "")?.[1];
  if (watchCount === undefined) return null;
  const watchList = await ask("wchp");
  if (watchList === null) return null;
  const watches = parseWatches(watchList);
  await using client = connectToZooKeeper(runtime, `${host}:${port}`, timeoutMs);
  const nodes = await readChildren(client, "/lock");
  const isWatched = (name: string, by: bigint) =>
    watches.some(({ path, session }) => path === `/lock/${name}` && session === by);
  return {
    queue: nodes.map(({ name, stat }) => ({
      name,
      owner: stat.ephemeralOwner,
      createdZxid: stat.czxid,
      createdMs: stat.ctimeMs,
      watches: nodes.map((other) => other.name).filter((other) => isWatched(other, stat.ephemeralOwner)),
    })),
    changedZxid: (await client.exists("/lock"))?.pzxid ?? 0,
    // `mntr` counts all watches and `wchp` lists only data watches, so the difference is the child watches.
    childWatches: Number(watchCount) - watches.length,
    turns: (await readChildren(client, turnsPath)).map(({ data, stat }) => {
      const [seller = "", session = "0", ...queue] = String(data).trim().split(" ");
      const times = { firstMs: stat.ctimeMs, lastMs: stat.mtimeMs };
      return { seller, session: parseSession(session), queue, firstZxid: stat.czxid, lastZxid: stat.mzxid, ...times };
    }),
    stock: String((await client.getData("/stock"))?.data),
  };
}

/** Returns the oldest child first. */
async function readChildren(client: ZooKeeperReader, path: string) {
  const names = (await client.getChildren(path))?.children ?? [];
  const nodes = await Promise.all(names.map(async (name) => ({ name, node: await client.getData(`${path}/${name}`) })));
  return nodes
    .flatMap(({ name, node }) => (node === null ? [] : [{ name, ...node }]))
    .sort((a, b) => a.stat.czxid - b.stat.czxid);
}

/** `wchp` prints each path, and below it an indented line for each session. */
function parseWatches(answer: string): { readonly path: string; readonly session: bigint }[] {
  return [...answer.matchAll(/^(\/.*)\n((?:\t.*\n)+)/gm)].flatMap(([, path = "", sessions = ""]) =>
    (sessions.match(/0x\w+/g) ?? []).map((session) => ({ path, session: parseSession(session) })),
  );
}

function parseSession(text: string): bigint {
  return /^0x[\da-f]+$/.test(text) ? BigInt.asIntN(64, BigInt(text)) : 0n;
}
