/** Measures what the account check costs: tuples between workers, and DRPC calls with and without new connections. */
import { request } from "node:http";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { BenchCluster } from "../cluster/lab.ts";
import { measureWordCount } from "../cluster/throughput.ts";
import type { Figures } from "../comparison.ts";
import { checkout } from "../kit.ts";

const warmUpMs = 4000;
const measureMs = 8000;
const exclamation = join(checkout, "labs/drpc/solution/exclamation.ts");
const drpcHttpPort = 3774;

/** `executable` is the storm-lab that runs the cluster. */
export async function measureWords(executable: string): Promise<Figures> {
  await using cluster = await BenchCluster.make(executable);
  await cluster.run("up", "--ports", "free");
  return {
    "word count, 2 workers, sentences/s": await measureWordCount(cluster, [], warmUpMs, measureMs),
    "word count, 2 workers, acked, sentences/s": await measureWordCount(cluster, ["--acked"], warmUpMs, measureMs),
  };
}

/** Runs lab 6's first function with its default of three workers. The classic ports must be free. */
export async function measureDrpc(executable: string): Promise<Figures> {
  await using cluster = await BenchCluster.make(executable);
  await cluster.run("up", "--ports", "classic");
  await cluster.run("submit", exclamation, "exclamation");
  await cluster.run("drpc", "call", "exclamation", "hello");
  const callByThrift = async (clients: number, ms: number) => {
    const load = ["--clients", `${clients}`, "--calls", "100000000", "--seconds", `${ms / 1000}`];
    return (JSON.parse(await cluster.run("drpc", "bench", "-o", "json", ...load)) as Figures).callsPerSecond ?? 0;
  };
  await callByThrift(32, warmUpMs);
  return {
    "DRPC, 1 client, calls/s": await callByThrift(1, measureMs),
    "DRPC, 32 clients, calls/s": await callByThrift(32, measureMs),
    "HTTP, new connections, 1 client, calls/s": await callByHttp(1),
    "HTTP, new connections, 16 clients, calls/s": await callByHttp(16),
  };
}

/** Returns the calls per second. Throws at a wrong result. */
async function callByHttp(clients: number): Promise<number> {
  let calls = 0;
  let isOver = false;
  const loops = Array.from({ length: clients }, async () => {
    for (; !isOver; calls++) {
      const result = await fetchOnNewConnection("/drpc/exclamation/hello");
      if (result !== "hello!") throw new Error(`the function returned "${result}"`);
    }
  });
  const timer = sleep(measureMs).then(() => (isOver = true));
  await Promise.all([timer, ...loops]);
  return calls / (measureMs / 1000);
}

function fetchOnNewConnection(path: string): Promise<string> {
  return new Promise((resolve, reject) => {
    request({ host: "127.0.0.1", port: drpcHttpPort, path, agent: false }, (response) => {
      response
        .setEncoding("utf8")
        .toArray()
        .then((chunks) => resolve(chunks.join("")), reject);
    })
      .on("error", reject)
      .end();
  });
}
