/**
 * Provides ports that belong to one test process. A program may open its port a minute after the test has chosen it.
 * Until then no other test and no outgoing connection may take the port.
 */
import { createServer, type Server } from "node:net";

/** The start of the test port range, below the ephemeral ranges that begin at 16000 or 32768. */
const firstPort = 10_000;
/**
 * The size of a block of ports. `up --ports free` claims the same blocks in the same way, so it never collides with a
 * test.
 */
const blockPorts = 200;
const blocks = 30;

let block: Promise<number> | undefined;
let given = 0;

/** Returns `count` distinct free loopback ports, which no other test process will be given. */
export async function findFreePorts(count: number): Promise<number[]> {
  block ??= claimBlock((first) => isFree(first + blockPorts - 1));
  const first = await block;
  const ports: number[] = [];
  for (let tries = 0; ports.length < count && tries < blockPorts; tries++) {
    const port = first + 1 + (given++ % (blockPorts - 1));
    if (await isFree(port)) ports.push(port);
  }
  if (ports.length < count) throw new Error(`fewer than ${count} free ports from ${first} on`);
  return ports;
}

export async function findFreePort(): Promise<number> {
  const [port = 0] = await findFreePorts(1);
  return port;
}

/**
 * Returns the first port of a whole free block, for `--ports` or `--port-base`.
 * It belongs to this process until it ends.
 */
export function findFreeBlock(): Promise<number> {
  return claimBlock(async (first) => {
    for (let port = first + 1; port < first + blockPorts; port++) if (!(await isFree(port))) return false;
    return true;
  });
}

/**
 * Reserves the block that contains `port`, so that other tests cannot take a cluster's ports while it is stopped. It
 * occupies the last port, because the cluster's next `up` claims the first.
 */
export async function reserveBlock(port: number): Promise<Disposable> {
  const claim = port < firstPort ? null : await listen(port - (port % blockPorts) + blockPorts - 1);
  claim?.unref();
  return { [Symbol.dispose]: () => void claim?.close() };
}

/** Takes a block of ports for this process. The process listens on the first port of the block until it ends. */
async function claimBlock(isGood: (first: number) => Promise<boolean>): Promise<number> {
  for (let tries = 0; tries < blocks; tries++) {
    const first = firstPort + ((process.pid + tries) % blocks) * blockPorts;
    const claim = await listen(first);
    if (claim === null) continue;
    claim.unref();
    if (await isGood(first)) return first;
    claim.close();
  }
  throw new Error(`other processes listen on port ${firstPort} and on each ${blockPorts}th port after it`);
}

async function isFree(port: number): Promise<boolean> {
  const server = await listen(port);
  if (server !== null) await new Promise((closed) => server.close(closed));
  return server !== null;
}

/** Listens on the port. Returns null if the port is in use. */
function listen(port: number): Promise<Server | null> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once("error", (error: NodeJS.ErrnoException) =>
      error.code === "EADDRINUSE" ? resolve(null) : reject(error),
    );
    server.listen(port, "127.0.0.1", () => resolve(server));
  });
}
