/** Runs one seed: an ensemble, clients and faults. In the end it checks all invariants. */
import { getErrorMessage } from "../../../src/platform/base/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import type { Database } from "../../../src/zookeeper/server/disk/database.ts";
import type { RoleHost } from "../../../src/zookeeper/server/role.ts";
import { folders, lists, registers, SimulatedClient } from "./client.ts";
import { formatLine, SimulatedEnsemble } from "./ensemble.ts";
import { isPowerSeed, makeGood, planFaults, scheduleFaults } from "./faults.ts";
import { History, toHex } from "./history.ts";
import { ZabMonitor } from "./zab-monitor.ts";

export interface SeedOptions {
  /** The number of servers, 3 or 5. By default, the seed decides. */
  readonly size?: number;
  /** The virtual time with faults. The default is 12,000. */
  readonly faultyMs?: number;
  /** Whether to inject faults. By default, the seed decides. */
  readonly faults?: boolean;
  readonly wrapDatabase?: (server: string, database: Database) => Database;
  readonly wrapHost?: (server: string, database: Database, host: RoleHost) => RoleHost;
  /** Gets every log line of the run. */
  readonly print?: (line: string) => void;
}

export interface SeedResult {
  readonly seed: number;
  /** The invariant violations that were found. */
  readonly violations: readonly string[];
  readonly counts: History["counts"] & { readonly committed: number; readonly modelled: number };
  readonly trace: string;
}

const tickMs = 200;
const clientCount = 4;
const sessionTimeoutMs = 1600;
/** The time allowed after all repairs for the election, synchronization and pending responses. */
const recoveryMs = 30_000;

export async function runSeed(seed: number, options: SeedOptions = {}): Promise<SeedResult> {
  const history = new History();
  const monitor = new ZabMonitor(history);
  const size = options.size ?? (seed % 3 === 0 ? 5 : 3);
  const world: SimulatedWorld = new SimulatedWorld({
    seed,
    profile: { disk: { syncMs: isPowerSeed(seed) ? { min: 10, max: 80 } : { min: 0.2, max: 3 } } },
    ...(options.print === undefined
      ? { logLevel: "error" as const }
      : { log: (line, process) => options.print?.(formatLine(world.nowMs, line, process)) }),
  });
  const ensemble = new SimulatedEnsemble({
    world,
    size,
    // One server of five may be an observer.
    observers: size === 5 && seed % 2 === 0 ? 1 : 0,
    tickMs,
    // Some seeds take snapshots all the time, so that learners receive snapshots and logs are short.
    settings: seed % 5 === 0 ? ["snapCount=40"] : [],
    wrapDatabase: (server, database) => options.wrapDatabase?.(server, database) ?? database,
    wrapHost: (server, database, host) => {
      const watched = monitor.wrapHost(server, database, host);
      return options.wrapHost?.(server, database, watched) ?? watched;
    },
  });
  let modelled = 0;
  try {
    ensemble.startAll();
    const clients = await setUp(ensemble, history);
    const startMs = world.nowMs;
    const untilMs = startMs + (options.faultyMs ?? 12_000);
    const hosts = Array.from({ length: clientCount }, (_, index) => `client-${index}`);
    if (options.faults !== false) {
      const plan = planFaults(seed, size, untilMs).filter(({ atMs }) => atMs > startMs);
      scheduleFaults(ensemble, plan, hosts);
    }
    await world.run({ untilMs });
    await settle(ensemble, clients, history);
    const model = monitor.replay();
    if (model !== null) modelled = 1;
    compare(ensemble, history, model?.nodes ?? null);
  } catch (error) {
    history.recordViolation(getErrorMessage(error));
  }
  return {
    seed,
    violations: history.violations,
    counts: { ...history.counts, committed: monitor.committedCount, modelled },
    trace: world.trace.hash,
  };
}

/** Creates the nodes that all clients use, and then the clients. */
async function setUp(ensemble: SimulatedEnsemble, history: History): Promise<SimulatedClient[]> {
  const { world } = ensemble;
  await world.until(() => ensemble.leader !== null && ensemble.serving.length > ensemble.members.length / 2, {
    what: "a first leader",
    deadlineMs: 20_000,
  });
  const clients: SimulatedClient[] = [];
  let ready = false;
  for (let index = 0; index < clientCount; index++) {
    world.start({
      host: `client-${index}`,
      program: async (runtime) => {
        const name = `c${index}`;
        const client = new SimulatedClient(runtime, {
          name,
          servers: ensemble.addresses,
          sessionTimeoutMs,
          history,
          thinkMs: 60,
        });
        clients.push(client);
        client.active = index === 0 ? false : ready;
        const running = client.run();
        if (index === 0) {
          await client.prepare([...registers, ...lists, ...folders]);
          ready = true;
          for (const each of clients) each.active = true;
        }
        return running;
      },
    });
  }
  await world.until(() => ready, { what: "the nodes of the test", deadlineMs: 20_000 });
  return clients;
}

/** Ends the faults, and waits until every server and client has recovered. */
async function settle(
  ensemble: SimulatedEnsemble,
  clients: readonly SimulatedClient[],
  history: History,
): Promise<void> {
  const { world } = ensemble;
  makeGood(ensemble);
  // Wait until every follower must have noticed a lost leader.
  await world.run({ forMs: 6 * tickMs });
  await world.until(() => ensemble.isHealthy, { what: "all servers serve under one leader", deadlineMs: recoveryMs });
  const { writes } = history.counts;
  await world.until(() => history.counts.writes >= writes + 5 && clients.every(({ connected }) => connected), {
    what: "every client is connected and writes are acknowledged",
    deadlineMs: recoveryMs,
  });
  for (const client of clients) client.active = false;
  // Wait until pending requests have finished, and sessions without a client have expired.
  await world.run({ forMs: 3 * sessionTimeoutMs });
  await world.until(() => ensemble.isHealthy, { what: "all servers serve under one leader", deadlineMs: recoveryMs });
}

function compare(
  ensemble: SimulatedEnsemble,
  history: History,
  model: ReadonlyMap<string, { readonly value: string; readonly version: number; readonly owner: bigint }> | null,
): void {
  const trees = ensemble.members.map((member) => member.server!.database);
  const expected = describe(trees[0]!);
  for (const [index, database] of trees.entries()) {
    const found = describe(database);
    if (found !== expected)
      history.recordViolation(`zk${index + 1} and zk1 hold different trees:\n${describeDifference(found, expected)}`);
    for (const [path, node] of database.tree.nodes) {
      if (node.owner !== 0n && path.startsWith("/eph") && !database.sessions.has(node.owner)) {
        history.recordViolation(`${path} outlives its session on zk${index + 1}`);
      }
    }
  }
  const { tree } = trees[0]!;
  for (const [path, ids] of history.appended) {
    const value = tree.get(path)?.data?.toString() ?? "";
    const present = value.split(",");
    if (new Set(present).size !== present.length) history.recordViolation(`${path} holds an append twice`);
    for (const id of ids) if (!present.includes(id)) history.recordViolation(`${path} has lost the acknowledged ${id}`);
  }
  const numbers = new Set<string>();
  for (const { path, zxid } of history.sequential) {
    if (numbers.has(path)) history.recordViolation(`${path} was given twice`);
    numbers.add(path);
    if (tree.get(path) === undefined) history.recordViolation(`${path}, acknowledged with ${toHex(zxid)}, is lost`);
  }
  const inOrder = [...history.sequential].sort((a, b) => a.zxid - b.zxid).map(({ path }) => path);
  if (inOrder.join() !== [...inOrder].sort().join())
    history.recordViolation("sequential numbers do not grow with zxids");
  if (model !== null) compareModel(trees[0]!, history, model);
}

function compareModel(
  database: Database,
  history: History,
  model: ReadonlyMap<string, { readonly value: string; readonly version: number; readonly owner: bigint }>,
): void {
  for (const [path, { value, version, owner }] of model) {
    const node = database.tree.get(path);
    const same = node !== undefined && (node.data?.toString() ?? "") === value && node.version === version;
    if (!same || node.owner !== owner)
      history.recordViolation(`${path} is not what the committed transactions make of it`);
  }
  for (const path of database.tree.nodes.keys()) {
    if (path !== "/" && !path.startsWith("/zookeeper") && !model.has(path)) {
      history.recordViolation(`${path} comes from no committed transaction`);
    }
  }
}

function describe(database: Database): string {
  const lines: string[] = [];
  for (const [path, node] of database.tree.nodes) {
    const { czxid, mzxid, pzxid, version, cversion, owner, data } = node;
    lines.push([path, czxid, mzxid, pzxid, version, cversion, owner, data?.toString() ?? "-"].join(" "));
  }
  for (const [id, timeoutMs] of database.sessions) lines.push(`session ${id} ${timeoutMs}`);
  return lines.sort().join("\n");
}

function describeDifference(found: string, expected: string): string {
  const mine = found.split("\n");
  const theirs = expected.split("\n");
  const listOnlyIn = (a: string[], b: string[], sign: string) =>
    a.filter((line) => !b.includes(line)).map((line) => `  ${sign} ${line.slice(0, 160)}`);
  return [...listOnlyIn(mine, theirs, "+"), ...listOnlyIn(theirs, mine, "-")].slice(0, 6).join("\n");
}
