/**
 * `npm run bench -- stored-results [--rounds N] [--keys N] [--seconds N]` measures how much an open web page slows down
 * a topology that writes to a Redis with a million keys. Periods with and without the page's requests take turns. It
 * fails if they cost more than 5 % of the rate. It needs redis-server, and port 6379 must be free.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { createRealRuntime } from "../../src/runtime/index.ts";
import type { UiResults } from "../../src/storm/client/index.ts";
import { BenchCluster } from "../cluster/lab.ts";
import { describeMachine, median, print } from "../kit.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: "string", default: "7" },
    keys: { type: "string", default: "1000000" },
    seconds: { type: "string", default: "6" },
  },
});
const shareMin = 0.95;
/** The page's polling interval. */
const everyMs = 1000;
const keysAtOnce = 10_000;
const looksMax = 60;

print(describeMachine());
await using lab = await BenchCluster.make();
await lab.run("up", "--zookeeper", "1", "--supervisors", "1", "--ports", "free", "--with", "redis", "--yes");
const { databases } = createRealRuntime({ name: "bench", self: { command: [] }, level: "error" });
await using stack = new AsyncDisposableStack();
const redis = stack.adopt(await databases.open("redis://127.0.0.1:6379"), (own) => own.close());
// A rewrite of Redis's log would affect only some periods, and skew the comparison.
await redis.run([
  ["CONFIG", "SET", "auto-aof-rewrite-percentage", 0],
  ["CONFIG", "SET", "save", ""],
]);
for (let first = 0; first < Number(values.keys); first += keysAtOnce)
  await redis.run([["MSET", ...Array.from({ length: keysAtOnce }, (_, at) => [`user:${first + at}`, at]).flat()]]);
const submitted = await lab.run("submit", fileURLToPath(new URL("topology.ts", import.meta.url)));
const path = `topology/${/as (totals-[\d-]+)/.exec(submitted)?.[1]}`;
const api = `${(await lab.run("open", "--print")).trim()}api/v1/`;
/** The page's other requests, with their polling intervals in seconds. */
const otherRequests = [
  [path, 1],
  [`storm-lab/${path}/streams?sys=true`, 1],
  [`storm-lab/${path}/pipeline`, 2],
  [`${path}/visualization?sys=true`, 5],
  [`storm-lab/${path}/curves`, 5],
] as const;
for (let look = 0; look < looksMax && !(await hasChart()); look++) await sleep(everyMs);
await measureRate(true);
const shares: number[] = [];
for (let round = 0; round < Number(values.rounds); round++) {
  const rates = { open: 0, closed: 0 };
  for (const page of round % 2 === 0 ? (["open", "closed"] as const) : (["closed", "open"] as const))
    rates[page] = await measureRate(page === "open");
  shares.push(rates.open / rates.closed);
  print(`tuples a second: ${rates.closed.toFixed(0)} without the page, ${rates.open.toFixed(0)} with it`);
}
print(`With the page, the topology has ${median(shares).toFixed(3)} of its rate (median). It must have ${shareMin}.`);
if (!(median(shares) >= shareMin)) process.exitCode = 1;

async function get(request: string): Promise<unknown> {
  const response = await fetch(api + request);
  if (!response.ok) throw new Error(`${request} has the status ${response.status}`);
  return response.json();
}

async function hasChart(): Promise<boolean> {
  const { tables } = (await get(`storm-lab/${path}/results`)) as UiResults;
  return tables.some(({ name }) => name === "totals (Redis)");
}

async function countWrites(): Promise<number> {
  return Number(/cmdstat_hset:calls=(\d+)/.exec(String(await redis.run([["INFO", "commandstats"]])))?.[1]);
}

async function measureRate(isOpen: boolean): Promise<number> {
  const before = await countWrites();
  const startMs = performance.now();
  for (let second = 0; second < Number(values.seconds); second++) {
    const others = otherRequests.filter(([, secs]) => isOpen && second % secs === 0).map(([request]) => get(request));
    const [isShown] = await Promise.all([isOpen ? hasChart() : null, sleep(everyMs), ...others]);
    if (isShown === false) throw new Error("the page shows no chart");
  }
  return (((await countWrites()) - before) * 1000) / (performance.now() - startMs);
}
